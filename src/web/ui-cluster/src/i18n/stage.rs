//! Strings for the cluster diagram, its menus and its legend.

ui_base::texts! {
    /// Strings for the cluster diagram.
    pub struct Stage;

    /// The legend's button and title.
    legend: &'static str = "Legend", "图例";

    /// A member's accessible name. Takes its name, role and term.
    member: fn(&str, &str, u64) -> String =
        |name, role, term| format!("{name}, {role}, term {term}"),
        |name, role, term| format!("{name}，{role}，任期 {term}");

    /// The label of the leader role.
    leader: &'static str = "leader", "Leader";

    /// The label of the follower role.
    follower: &'static str = "follower", "Follower";

    /// The label of the candidate role.
    candidate: &'static str = "candidate", "Candidate";

    /// The label of the learner (non-voting) role.
    learner: &'static str = "learner", "Learner";

    /// State of a member that was added but has never started.
    waiting: &'static str = "added", "已添加";

    /// State of a member whose process is not running.
    down: &'static str = "down", "已宕机";

    /// Takes the milliseconds until a member's election timeout.
    timer: fn(u64) -> String =
        |left| format!("timeout in {left} ms"),
        |left| format!("{left} ms 后超时");

    /// Status line: the candidate this member voted for in the current term.
    voted: fn(&str) -> String =
        |name| format!("voted for {name}"),
        |name| format!("已投给 {name}");

    /// Formats a candidate's status line. Takes the number of votes granted and the number needed.
    votes: fn(usize, usize) -> String =
        |granted, needed| format!("{granted} of {needed} votes"),
        |granted, needed| format!("得票 {granted}/{needed}");

    /// A message's accessible name. Takes its type, payload, sender and recipient.
    message: fn(&str, &str, &str, &str) -> String =
        |name, carries, from, to| {
            let space = if carries.is_empty() { "" } else { " " };
            format!("{name}{space}{carries}, {from} to {to}")
        },
        |name, carries, from, to| {
            let comma = if carries.is_empty() { "" } else { "，" };
            format!("{name}{comma}{carries}，{from} 到 {to}")
        };

    /// Describes the term that a message carries.
    with_term: fn(u64) -> String = |term| format!("term {term}"), |term| format!("任期 {term}");

    /// Describes the entries that a message carries. Takes the first and last index.
    with_entries: fn(u64, u64) -> String =
        |first, last| {
            if first == last {
                format!("entry {first}")
            } else {
                format!("entries {first} to {last}")
            }
        },
        |first, last| {
            if first == last {
                format!("条目 {first}")
            } else {
                format!("条目 {first} 到 {last}")
            }
        };

    /// The accessible name of several messages drawn as one symbol. Takes their count, sender and
    /// recipient.
    grouped: fn(usize, &str, &str) -> String =
        |count, from, to| format!("{count} messages, {from} to {to}"),
        |count, from, to| format!("{count} 条消息，{from} 到 {to}");

    /// The label of a cut link that has not lost any messages yet. Takes the time of the cut.
    cut_since: fn(&str) -> String =
        |since| format!("cut since {since}"),
        |since| format!("自 {since} 起切断");

    /// Accessible name of a member's menu.
    actions: fn(&str) -> String = |name| format!("{name} actions"), |name| format!("{name} 的操作");

    /// The menu item that shuts the member down gracefully.
    stop: &'static str = "Stop", "正常停止";

    /// The menu item that kills the member's process.
    kill: &'static str = "Kill", "杀掉进程";

    /// The menu item that restarts the member.
    restart: &'static str = "Restart", "重启";

    /// The menu item that suspends the member's process.
    freeze: &'static str = "Freeze", "冻结";

    /// The menu item that resumes a frozen member.
    thaw: &'static str = "Thaw", "解冻";

    /// The menu item that cuts the member's links to all its peers.
    isolate: &'static str = "Isolate", "隔离";

    /// The menu item that heals the member's links.
    heal: &'static str = "Heal its links", "恢复它的链路";

    connect_here: &'static str = "Connect here in a new shell", "在新终端中连接它";

    /// Why a menu item is disabled: the member is running.
    is_running: &'static str = "running", "运行中";

    /// Why a menu item is disabled: the member is not running.
    not_running: &'static str = "not running", "未运行";

    /// Why a menu item is disabled: the member is frozen.
    is_frozen: &'static str = "frozen", "已冻结";

    /// Why a menu item is disabled: the member is not frozen.
    not_frozen: &'static str = "not frozen", "未冻结";

    /// Why a menu item is disabled: all of the member's links are already cut.
    is_isolated: &'static str = "already isolated", "已隔离";

    /// Why a menu item is disabled: there is no fault to heal.
    not_cut: &'static str = "no faults", "没有故障";

    /// Label in a member's menu: last log index.
    fact_log: &'static str = "log", "日志";

    /// Label in a member's menu: commit index.
    fact_commit: &'static str = "commit", "提交";

    /// Label in a member's menu: applied index.
    fact_applied: &'static str = "applied", "已应用";

    /// Label in a member's menu: revision.
    fact_revision: &'static str = "revision", "revision";

    /// Shown in an in-flight message's menu. Takes the milliseconds until it arrives, and the
    /// arrival time.
    arrives: fn(&str, &str) -> String =
        |ms, at| format!("arrives in {ms} ms, at {at}"),
        |ms, at| format!("{ms} ms 后到达，时刻 {at}");

    /// Shown in a lost message's menu. Takes the time at which it was lost.
    lost_at: fn(&str) -> String = |at| format!("lost at {at}"), |at| format!("丢失于 {at}");

    /// Legend: introduces the number prefixes, such as `#28` and `r14`.
    numbers: &'static str = "Number formats:", "编号格式：";

    number_index: &'static str = "Raft index", "Raft 索引";

    number_revision: &'static str = "revision", "revision";

    number_sub: &'static str = "sub-revision", "sub revision";

    number_version: &'static str = "version", "version（写入次数）";

    number_term: &'static str = "term", "任期 term";

    legend_messages: &'static str =
        "Messages (filled: request, hollow: response)",
        "消息：实心是请求，空心是响应";

    legend_members: &'static str = "Members", "成员";

    legend_lost: &'static str = "lost message (crossed out)", "丢失的消息（带划线）";

    legend_lease: &'static str = "lease renewal over HTTP", "经 HTTP 转发的续约";

    legend_timer: &'static str = "election timer", "选举计时";

    legend_heartbeat: &'static str = "heartbeat interval", "心跳间隔";

    legend_cut: &'static str = "cut link", "被切断的链路";

    /// The label of the button for cutting links, and the title of its dialog.
    cut_links: &'static str = "Cut links", "切断链路";

    /// The heading of the member list in the "Cut links" dialog.
    one_side: &'static str = "Members to cut off", "要隔开的成员";

    /// The "Cut links" dialog's preview while the selection is not a valid partition.
    choose_some: &'static str = "Select at least one member, but not all.", "请至少选择一个成员，但不能全选。";

    /// The button that applies the partition in the "Cut links" dialog.
    do_partition: &'static str = "Partition", "分区";

    /// The partition preview's label for a group that still has a majority.
    keeps_quorum: &'static str = "keeps quorum", "仍满足多数派";

    /// The partition preview's label for a group without a majority.
    no_quorum: &'static str = "no quorum", "不满足多数派";

    /// Hint while the dragged line does not cross any link.
    draw_across: &'static str = "Drag across links to cut them", "拖动划过链路即可切断";

    /// Preview of a dragged line that cuts links without creating a partition. The parameter lists
    /// the links.
    cuts: fn(&str) -> String = |links| format!("cuts {links}"), |links| format!("切断 {links}");

    /// Separator between a name and its description.
    colon: &'static str = ": ", "：";

    /// Separator between list items.
    comma: &'static str = ", ", "，";

    /// The name of one direction of a link. Takes the sender and the recipient.
    link: fn(&str, &str) -> String =
        |from, to| format!("Link from {from} to {to}"),
        |from, to| format!("链路：{from} 到 {to}");

    /// The label of the menu row for the link to another member. Takes that member's name.
    link_to: fn(&str) -> String =
        |other| format!("Link to {other}"),
        |other| format!("到 {other} 的链路");

    /// The short label of the button that cuts a link, in a member's menu.
    cut_link: &'static str = "Cut", "切断";

    /// The short label of the button that heals a link, in a member's menu.
    heal_link: &'static str = "Heal", "恢复";

    /// The short label of the button that opens a link's own menu, in a member's menu.
    more: &'static str = "More…", "更多…";

    /// Shown in the menu of a link without faults.
    healthy: &'static str = "This link is healthy.", "此链路正常。";

    /// Formats the label for the percentage of messages that a link drops.
    loses: fn(&str) -> String = |part| format!("{part} loss"), |part| format!("丢失 {part}");

    /// Formats the label for the percentage of messages that a link delivers twice.
    repeats: fn(&str) -> String = |part| format!("{part} duplicated"), |part| format!("重复 {part}");

    /// Formats the label for the percentage of messages that a link reorders.
    reorders: fn(&str) -> String = |part| format!("{part} reordered"), |part| format!("乱序 {part}");

    /// The menu item that cuts one direction of a link.
    cut_direction: &'static str = "Cut this direction", "切断这个方向";

    /// The menu item that heals one direction of a link.
    heal_direction: &'static str = "Heal this direction", "恢复这个方向";

    /// The menu item that cuts both directions of a link.
    cut_both: &'static str = "Cut both directions", "双向切断";

    /// The menu item that heals both directions of a link.
    heal_both: &'static str = "Heal both directions", "双向恢复";

    /// The menu item that opens the menu of a link's opposite direction. Takes that direction's
    /// sender and recipient.
    reverse_direction: fn(&str, &str) -> String =
        |from, to| format!("Reverse direction: {from} → {to}"),
        |from, to| format!("反方向：{from} → {to}");

    /// The label of the message delay setting in a link's menu.
    delay: &'static str = "Delay", "延迟";

    /// The label of the message loss setting in a link's menu.
    loss: &'static str = "Loss", "丢失";

    /// The label of the message duplication setting in a link's menu.
    duplicates: &'static str = "Duplicates", "重复";

    /// The label of the message reordering setting in a link's menu.
    reordering: &'static str = "Reordering", "乱序";

    /// Menu: note below the duplicate and reordering options.
    beyond_tcp: &'static str =
        "A real TCP connection never duplicates or reorders messages.",
        "真实的 TCP 连接不会出现消息重复或乱序。";

    /// Menu: the option that turns a fault off.
    none: &'static str = "none", "无";

    /// The label of the menu item that drops a message.
    drop: &'static str = "Drop", "丢弃";

    /// The label of the menu item that sends a second copy of a message.
    duplicate: &'static str = "Duplicate", "重复发送";

    /// The label of the menu item that delivers a message immediately.
    deliver: &'static str = "Deliver now", "立即送达";

    /// The label of the menu item that holds a message until it is released.
    hold: &'static str = "Hold until released", "拦下，等待放行";

    /// The label of the menu item that releases a held message.
    release: &'static str = "Release", "放行";

    /// Shown in a held message's menu. Takes the time at which the hold began.
    held_since: fn(&str) -> String =
        |at| format!("held since {at}"),
        |at| format!("自 {at} 起被拦下");

    /// Why a menu item is disabled: the message was lost.
    is_lost: &'static str = "lost", "已丢失";

    /// Why a menu item is disabled: the message's link is cut.
    is_cut: &'static str = "link is cut", "链路已切断";

    /// The sentence at the end of a message's menu text, which says that the simulation is paused
    /// while the menu is open.
    paused_note: &'static str = ". The simulation is paused while this menu is open.", "。菜单打开期间模拟暂停。";

    /// Legend: a held message.
    legend_held: &'static str = "message held until you release it", "被拦下、等待放行的消息";

    /// Legend: several messages drawn as one symbol with a count.
    legend_grouped: &'static str = "number of messages in flight on a link", "链路上正在传输的消息数";
}
