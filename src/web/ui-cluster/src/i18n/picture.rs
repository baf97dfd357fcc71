//! Strings for the cluster picture.

use ui_base::i18n::labels::{self, Labels};

ui_base::texts! {
    pub struct Picture;

    /// The labels that the picture shares with other panels.
    labels: &'static Labels = &labels::EN, &labels::ZH;

    cluster: &'static str = "Cluster", "集群";
    you: &'static str = "you", "你";
    slow: &'static str = "slow", "慢";
    lossy: &'static str = "lossy", "丢包";
    /// Takes the number of messages that wait for a cut link to be healed.
    stalled: fn(usize) -> String =
        |count| format!("Messages that wait until this link is healed: {count}"),
        |count| format!("等待链路恢复的消息：{count} 条");
    /// The role of a member whose election timer has run out, before it becomes a candidate.
    leaderless: &'static str = "no leader", "无 Leader";
    empty_disk: &'static str = "no data", "没有数据";
    damaged_log: &'static str = "damaged WAL", "WAL 损坏";
    /// A network link's accessible name. Takes its two members and whether it is cut.
    link: fn(&str, &str, bool) -> String =
        |a, b, is_cut| format!("Link between {a} and {b}{}", if is_cut { ", cut" } else { "" }),
        |a, b, is_cut| format!("{a} 与 {b} 之间的链路{}", if is_cut { "，已切断" } else { "" });
    vote_request: &'static str = "Vote for me?", "请投我一票";
    short_vote_request: &'static str = "Vote?", "投我？";
    /// The labels of a granted and a rejected vote, in that order.
    vote_answers: [&'static str; 2] = ["Yes", "No"], ["同意", "拒绝"];
    /// The label of a follower's acknowledgment of a write.
    saved: &'static str = "saved", "已保存";
    clients: &'static str = "Clients", "客户端";
    /// Takes the number of rows that are out of view.
    no_other_clients: &'static str = "Each watch, lease renewal or lock gets a row here.", "每个监听、续约或锁都会在这里占一行。";

    more_clients: fn(usize) -> String = |count| format!("Scroll for {count} more"), |count| format!("滚动查看其余 {count} 个");
    /// The tooltip of a client's row. Takes its name and its member.
    connected_to: fn(&str, &str) -> String =
        |name, member| format!("{name}, connected to {member}"),
        |name, member| format!("{name}，已连接到 {member}");
    reconnecting: &'static str = "reconnecting", "正在重连";
    unanswered: &'static str = "no response", "没有响应";
    ended: &'static str = "ended", "已结束";
    stop_client: &'static str = "Stop", "停止";
    kill_client: &'static str = "Kill", "杀掉";
    start_again: &'static str = "Start again", "重新启动";
    dismiss: &'static str = "Dismiss", "移除";
    timed_out: &'static str = "timed out", "请求超时";
    crashed: &'static str = "crashed", "已崩溃";
    dropped: fn(&str) -> String =
        |command| format!("Dropped without being committed: {command}"),
        |command| format!("未提交就被丢弃：{command}");
    /// The items of a member's menu, in order: kill, restart, freeze, thaw, isolate, heal.
    member_actions: [&'static str; 6] =
        ["Kill", "Restart", "Freeze", "Thaw", "Isolate", "Heal its links"],
        ["杀掉进程", "重启", "冻结", "解冻", "隔离", "恢复它的链路"];
    /// The label of a member that does not have the selected key.
    /// Stands for a value that is too long for a member's label.
    value_of: fn(i64) -> String = |revision| format!("from rev {revision}"), |revision| format!("rev {revision} 的值");
    absent: &'static str = "absent", "不存在";
    /// The tooltip of a member's revision. Takes the member, its revision and the cluster's.
    applied: fn(&str, u64, u64) -> String =
        |member, own, newest| match own < newest {
            true => format!("{member} is behind: it has revision {own} of {newest}"),
            false => format!("{member} has every change up to revision {own}"),
        },
        |member, own, newest| match own < newest {
            true => format!("{member} 落后了：它在 revision {own}，集群在 {newest}"),
            false => format!("{member} 已有 revision {own} 及之前的全部修改"),
        };
    /// The tooltip of a member's value. Takes the member and the key.
    local_read: fn(&str, &str) -> String =
        |member, key| format!("What {member} has applied, and returns for get {key} --consistency=s"),
        |member, key| format!("{member} 已应用的值，也就是 get {key} --consistency=s 在这里的结果");
    cut_link: &'static str = "Cut this link", "切断这条链路";
    repair_link: &'static str = "Heal this link", "恢复这条链路";
    link_faults: &'static str = "Delay, loss, one direction…", "延迟、丢包、单向切断…";
    partition: &'static str = "Partition the cluster…", "网络分区…";
    leader_cut_off: fn(&str) -> String =
        |leader| format!("{leader} leads, but reaches no majority"),
        |leader| format!("Leader {leader} 连不上多数成员");
    /// The connectivity status. Takes the number of voters that can reach each other, the total
    /// number of voters and the quorum size.
    connected: fn(usize, usize, usize) -> String =
        |count, all, needed| match count < needed {
            true => format!("{count} of {all} connected: requests wait"),
            false => format!("{count} of {all} connected, {needed} needed"),
        },
        |count, all, needed| match count < needed {
            true => format!("{all} 台中仅 {count} 台连通：读写都要等待"),
            false => format!("{count}/{all} 连通，至少需 {needed} 台"),
        };
    /// The replication status of the latest write. Takes the number of members that have it, the
    /// number of voters and whether it is committed.
    copies: fn(usize, usize, bool) -> String =
        |count, all, is_committed| match is_committed {
            true if count == all => format!("Latest write: saved on all {all}"),
            true => format!("{count} of {all} confirmed: committed"),
            false => format!("{count} of {all} confirmed: not committed"),
        },
        |count, all, is_committed| match is_committed {
            true if count == all => format!("最新的写入：{all} 台都已保存"),
            true => format!("{all} 台中 {count} 台已确认：已提交"),
            false => format!("{all} 台中 {count} 台已确认：尚未提交"),
        };
    /// The status of an election. Takes the candidate's vote count and the number of voters.
    votes: fn(usize, usize) -> String =
        |count, all| format!("Election: {count} of {all} votes"),
        |count, all| format!("选举：{all} 票中已得 {count} 票");
    /// The result of an election. Takes the winner, the number of votes that it needed and the
    /// number of voters.
    elected: fn(&str, usize, usize) -> String =
        |name, count, all| format!("{name} won with {count} of {all} votes"),
        |name, count, all| format!("{name} 当选：{all} 票中得到 {count} 票");
    no_leader: &'static str = "No leader: writes must wait", "没有 Leader：写入只能等待";
    /// Takes the quorum size and the number of voters.
    no_quorum: fn(usize, usize) -> String =
        |needed, all| format!("No quorum: requests need {needed} of {all} members"),
        |needed, all| format!("没有多数派：读写需要 {all} 个成员中的 {needed} 个");
    kill_leader: &'static str = "Kill the leader", "杀掉 Leader";
    repair: &'static str = "Repair everything", "全部修复";
    needs_leader: &'static str =
        "There is no leader right now. Electing one takes a majority of the members.",
        "现在没有 Leader。多数成员连通时，才能选出新的 Leader。";
    stale_read: fn(&str, &str) -> String =
        |member, value| format!("{member} returned the stale value {value}"),
        |member, value| format!("{member} 返回了过时的值 {value}");
}
