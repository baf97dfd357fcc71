//! Strings for the Learn view's cluster picture.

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
    stalled: fn(usize) -> String = |count| format!("{count} stalled"), |count| format!("滞留 {count} 条");
    slow_disk: &'static str = "slow disk", "磁盘慢";
    empty_disk: &'static str = "no data", "没有数据";
    /// The long and the short label of a member that is down.
    kept_on_disk: [&'static str; 2] = ["data is on disk", "on disk"], ["数据仍在磁盘上", "在磁盘上"];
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
    timed_out: &'static str = "timed out", "请求超时";
    crashed: &'static str = "crashed", "已崩溃";
    dropped: fn(&str) -> String =
        |command| format!("Dropped without being committed: {command}"),
        |command| format!("未提交就被丢弃：{command}");
    /// The items of a member's menu, in order: kill, restart, freeze, thaw, isolate, heal.
    member_actions: [&'static str; 6] =
        ["Kill", "Restart", "Freeze", "Thaw", "Isolate", "Heal its links"],
        ["杀掉进程", "重启", "冻结", "解冻", "隔离", "恢复它的链路"];
    stop_client: &'static str = "Stop (Ctrl-C)", "停止（Ctrl-C）";
    crash_client: &'static str = "Kill (kill -9)", "杀掉进程（kill -9）";
    /// The label of a member that does not have the key. Takes the key.
    no_key: fn(&str) -> String = |key| format!("no {key}"), |key| format!("没有 {key}");
    /// The tooltip of a member's label. Takes the member and the key.
    local_read: fn(&str, &str) -> String =
        |member, key| format!("What {member} has applied, and returns for get {key} --consistency=s"),
        |member, key| format!("{member} 已应用的值，也就是 get {key} --consistency=s 在这里的结果");
    cut_link: &'static str = "Cut this link", "切断这条链路";
    repair_link: &'static str = "Heal this link", "恢复这条链路";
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
        |needed, all| format!("No quorum: writes need {needed} of {all} servers"),
        |needed, all| format!("没有多数派：写入需要 {all} 台中的 {needed} 台");
    kill_leader: &'static str = "Kill the leader", "杀掉 Leader";
    repair: &'static str = "Repair everything", "全部修复";
    needs_leader: &'static str =
        "There is no leader right now. Electing one takes a majority of the servers.",
        "现在没有 Leader。多数服务器连通时，才能选出新的 Leader。";
    stale_read: fn(&str, &str) -> String =
        |member, value| format!("{member} returned the stale value {value}"),
        |member, value| format!("{member} 返回了过时的值 {value}");
}
