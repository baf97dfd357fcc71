//! The words of the stage.

texts! {
    /// Texts of the stage.
    pub struct Stage;

    /// The drawing's group.
    topology: &'static str = "Cluster topology", "集群拓扑";

    /// The legend's button and title.
    legend: &'static str = "Legend", "图例";

    /// The button that makes the cluster cover the other panels, and brings them back.
    large: &'static str = "Large view, and back", "放大集群，再按还原";

    /// Heals every link, clock and disk.
    heal_all: &'static str = "Heal all", "全部恢复";

    /// A member's accessible name: name, role, term.
    member: fn(&str, &str, u64) -> String =
        |name, role, term| format!("{name}, {role}, term {term}"),
        |name, role, term| format!("{name}，{role}，任期 {term}");

    /// Role.
    leader: &'static str = "leader", "Leader";

    /// Role.
    follower: &'static str = "follower", "Follower";

    /// Role.
    candidate: &'static str = "candidate", "Candidate";

    /// Role.
    pre_candidate: &'static str = "pre-candidate", "Pre-Candidate";

    /// Without a vote.
    learner: &'static str = "learner", "Learner";

    /// Added, its process never started.
    waiting: &'static str = "added", "已加入";

    /// No member any more.
    removed: &'static str = "removed", "已移除";

    /// Fact: added and not started.
    not_started: &'static str = "not started: sim start", "尚未启动：sim start";

    /// Not running.
    down: &'static str = "down", "已停机";

    /// Stopped.
    frozen: &'static str = "frozen", "已冻结";

    /// Under the last log index.
    log: &'static str = "log", "日志";

    /// Before a peer's port.
    peer: &'static str = "peer", "peer";

    /// Fact: the next heartbeat, in milliseconds.
    heartbeat_in: fn(u64) -> String =
        |ms| format!("heartbeat in {ms} ms"),
        |ms| format!("{ms} ms 后心跳");

    /// Fact, where time flows too fast to read that: how often.
    heartbeat_every: fn(u64) -> String =
        |ms| format!("heartbeat every {ms} ms"),
        |ms| format!("每 {ms} ms 心跳");

    /// Fact: the election timer, ticks elapsed and randomised timeout.
    timer: fn(u32, u32) -> String =
        |elapsed, timeout| format!("election timer {elapsed}/{timeout}"),
        |elapsed, timeout| format!("选举计时 {elapsed}/{timeout}");

    /// The same where there is little room.
    timer_short: fn(u32, u32) -> String =
        |elapsed, timeout| format!("timer {elapsed}/{timeout}"),
        |elapsed, timeout| format!("计时 {elapsed}/{timeout}");

    /// Fact: whom it gave its vote in this term.
    voted: fn(&str) -> String =
        |name| format!("voted for {name}"),
        |name| format!("已投给 {name}");

    /// Fact: entries it lacks.
    behind: fn(u64) -> String =
        |entries| format!("{entries} behind"),
        |entries| format!("落后 {entries} 条");

    /// Fact: votes granted and needed.
    votes: fn(usize, usize) -> String =
        |granted, needed| format!("{granted} of {needed} votes"),
        |granted, needed| format!("得票 {granted}/{needed}");

    /// Fact: frozen.
    stopped: &'static str = "stopped; nothing moves in it", "进程已暂停，内部静止";

    /// Fact: the WAL is syncing.
    syncing: &'static str = "WAL sync", "WAL 刷盘中";

    /// A message's accessible name: name, what it carries, from, to.
    message: fn(&str, &str, &str, &str) -> String =
        |name, carries, from, to| {
            let space = if carries.is_empty() { "" } else { " " };
            format!("{name}{space}{carries}, {from} to {to}")
        },
        |name, carries, from, to| {
            let comma = if carries.is_empty() { "" } else { "，" };
            format!("{name}{comma}{carries}，{from} 到 {to}")
        };

    /// What a message carries: a term.
    with_term: fn(u64) -> String = |term| format!("term {term}"), |term| format!("任期 {term}");

    /// What a message carries: entries, first and last.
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

    /// Many messages of a lane in one glyph: how many, from, to.
    grouped: fn(usize, &str, &str) -> String =
        |count, from, to| format!("{count} messages, {from} to {to}"),
        |count, from, to| format!("{count} 条消息，{from} 到 {to}");

    /// A cut: messages lost and since when.
    lost_since: fn(u64, &str) -> String =
        |lost, since| {
            let s = if lost == 1 { "" } else { "s" };
            format!("{lost} message{s} lost since {since}")
        },
        |lost, since| format!("自 {since} 起丢失 {lost} 条");

    /// The same where there is little room.
    lost: fn(u64) -> String = |lost| format!("{lost} lost"), |lost| format!("丢失 {lost} 条");

    /// A cut that has lost nothing yet.
    cut_since: fn(&str) -> String =
        |since| format!("cut since {since}"),
        |since| format!("自 {since} 起切断");

    /// A cut's accessible name: the groups.
    partition: fn(&str) -> String =
        |groups| format!("Partition: {groups}"),
        |groups| format!("网络分区：{groups}");

    /// One direction cut: from, to.
    one_way: fn(&str, &str) -> String =
        |from, to| format!("Cut: {from} to {to}"),
        |from, to| format!("切断：{from} 到 {to}");

    /// A client: its title and member.
    client: fn(&str, &str) -> String =
        |title, member| format!("{title}, connected to {member}"),
        |title, member| format!("{title}，客户端连到 {member}");

    /// Clients beyond those drawn.
    more_clients: fn(usize) -> String =
        |count| format!("{count} more"),
        |count| format!("还有 {count} 个");

    /// A member's menu.
    actions: fn(&str) -> String = |name| format!("{name} actions"), |name| format!("{name} 的操作");

    /// Menu: stop in order.
    stop: &'static str = "Stop", "正常停止";

    /// Menu: kill.
    kill: &'static str = "Kill", "kill 进程";

    /// Menu: restart.
    restart: &'static str = "Restart", "重新启动";

    /// Menu: freeze.
    freeze: &'static str = "Freeze process", "冻结进程";

    /// Menu: thaw.
    thaw: &'static str = "Thaw process", "解冻进程";

    /// Menu: isolate.
    isolate: &'static str = "Isolate from peers", "与其他成员隔离";

    /// Menu: heal this member's links.
    heal: &'static str = "Heal its links", "恢复它的链路";

    /// Why not: it runs.
    is_running: &'static str = "running", "运行中";

    /// Why not: it doesn't run.
    not_running: &'static str = "not running", "未运行";

    /// Why not: it is frozen already.
    is_frozen: &'static str = "frozen", "已冻结";

    /// Why not: it isn't frozen.
    not_frozen: &'static str = "not frozen", "未冻结";

    /// Why not: every link is cut already.
    is_isolated: &'static str = "cut off", "已隔离";

    /// Why not: no link is cut.
    not_cut: &'static str = "no fault", "没有故障";

    /// Fact of the menu: last index.
    fact_log: &'static str = "log", "日志";

    /// Fact of the menu: commit index.
    fact_commit: &'static str = "commit", "提交";

    /// Fact of the menu: applied index.
    fact_applied: &'static str = "applied", "已应用";

    /// Fact of the menu: revision.
    fact_revision: &'static str = "revision", "revision";

    /// A message's card: when it arrives, how many milliseconds from now.
    arrives: fn(&str, &str) -> String =
        |ms, at| format!("arrives in {ms} ms, at {at}"),
        |ms, at| format!("{ms} ms 后到达，时刻 {at}");

    /// A message's card: when it was lost.
    lost_at: fn(&str) -> String = |at| format!("lost at {at}"), |at| format!("丢失于 {at}");

    /// What the numbers mean, before the list of them.
    numbers: &'static str = "A number says what it is:", "各种编号的含义：";

    number_index: &'static str = "Raft index", "Raft 索引";

    number_revision: &'static str = "revision", "revision";

    number_sub: &'static str = "sub-revision", "sub revision";

    number_version: &'static str = "version", "version（写入次数）";

    number_term: &'static str = "term", "任期 term";

    legend_messages: &'static str = "Messages: filled asks, hollow answers", "消息：实心是请求，空心是响应";

    legend_members: &'static str = "Members", "成员";

    legend_lost: &'static str = "lost: any glyph, struck", "丢失：划掉的图形";

    legend_lease: &'static str = "lease renewal over HTTP", "经 HTTP 转发的续租";

    legend_timer: &'static str = "election timer", "选举计时";

    legend_heartbeat: &'static str = "heartbeat interval", "心跳间隔";

    legend_cut: &'static str = "cut, groups tinted", "切断，两侧着色";

    /// A cut's tooltip.
    click_heals: &'static str = "Click to heal", "点击恢复";

    /// The button and dialog that cut links.
    cut_links: &'static str = "Cut links", "切断链路";

    /// The dialog's choice.
    one_side: &'static str = "Members to cut off", "要隔开的成员";

    /// The dialog's preview while nothing can be cut.
    choose_some: &'static str = "Choose some members, not all.", "选择一部分成员，不能全选。";

    /// The dialog's button.
    do_partition: &'static str = "Partition", "分区";

    /// Of a group: it can go on.
    keeps_quorum: &'static str = "keeps quorum", "仍有多数派";

    /// Of a group: it can't.
    no_quorum: &'static str = "no quorum", "没有多数派";

    /// A line that crosses no link yet.
    draw_across: &'static str = "Draw across the links to cut", "画线划过要切断的链路";

    /// A line that cuts links but parts nobody: which.
    cuts: fn(&str) -> String = |links| format!("cuts {links}"), |links| format!("切断 {links}");

    /// Between a name and what is said of it.
    colon: &'static str = ": ", "：";

    /// Between two things said.
    comma: &'static str = ", ", "，";

    /// A direction of a link: from, to.
    link: fn(&str, &str) -> String =
        |from, to| format!("Link {from} to {to}"),
        |from, to| format!("链路：{from} 到 {to}");

    /// Menu: the row of the link to another member.
    link_to: fn(&str) -> String =
        |other| format!("Link to {other}"),
        |other| format!("到 {other} 的链路");

    /// Menu: cuts that link, in short.
    cut_link: &'static str = "Cut", "切断";

    /// Menu: heals that link, in short.
    heal_link: &'static str = "Heal", "恢复";

    /// Menu: opens that link's menu, in short.
    more: &'static str = "More…", "更多…";

    /// Nothing is in force on a link.
    healthy: &'static str = "No fault here.", "没有故障。";

    /// A link loses this part of its messages.
    loses: fn(&str) -> String = |part| format!("loses {part}"), |part| format!("丢失 {part}");

    /// A link delivers this part of its messages twice.
    repeats: fn(&str) -> String = |part| format!("repeats {part}"), |part| format!("重复 {part}");

    /// A link reorders this part of its messages.
    reorders: fn(&str) -> String = |part| format!("reorders {part}"), |part| format!("乱序 {part}");

    /// Menu: cuts this direction.
    cut_way: &'static str = "Cut this direction", "切断这个方向";

    /// Menu: heals this direction.
    heal_way: &'static str = "Heal this direction", "恢复这个方向";

    /// Menu: cuts both directions.
    cut_both: &'static str = "Cut both directions", "双向切断";

    /// Menu: heals both directions.
    heal_both: &'static str = "Heal both directions", "双向恢复";

    /// Menu: the menu of the way back: from, to.
    way_back: fn(&str, &str) -> String =
        |from, to| format!("Way back: {from} → {to}"),
        |from, to| format!("反方向：{from} → {to}");

    /// Menu: delay.
    delay: &'static str = "Delay", "延迟";

    /// Menu: loss.
    loss: &'static str = "Loss", "丢失";

    /// Menu: messages that arrive twice.
    duplicates: &'static str = "Duplicates", "重复";

    /// Menu: messages that are overtaken.
    overtaken: &'static str = "Reordering", "乱序";

    /// Menu: what TCP has to do with that.
    beyond_tcp: &'static str = "TCP would neither duplicate nor reorder.", "TCP 本身既不重复也不乱序。";

    /// Menu: no delay, no loss.
    none: &'static str = "none", "无";

    /// Menu: drops a message.
    drop: &'static str = "Drop", "丢弃";

    /// Menu: sends a message once more.
    duplicate: &'static str = "Duplicate", "重复发送";

    /// Menu: lets a message arrive now.
    deliver: &'static str = "Deliver now", "立即送达";

    /// Menu: holds a message up.
    hold: &'static str = "Hold until released", "拦下，等待放行";

    /// Menu: lets a held message go on.
    release: &'static str = "Release", "放行";

    /// A message is held up since.
    held_since: fn(&str) -> String =
        |at| format!("held up since {at}"),
        |at| format!("自 {at} 起被拦下");

    /// Why not: the message is lost.
    is_lost: &'static str = "lost", "已丢失";

    /// Why not: its link is cut.
    is_cut: &'static str = "link is cut", "链路已切断";

    /// What a message's menu does to the clock, after another sentence.
    stands: &'static str = ". The clock stands while this is open.", "。菜单打开期间时钟暂停。";

    /// Legend: a message held up.
    legend_held: &'static str = "held up by hand", "手动拦下";

    /// Legend: many messages in one glyph.
    legend_crowd: &'static str = "so many on one lane", "同一方向的消息数";

    legend_slow: &'static str = "slow, lossy, repeating or reordering link", "延迟、丢失、重复或乱序的链路";
}
