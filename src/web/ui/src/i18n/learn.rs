//! The text of the Learn view and its cluster picture.

texts! {
    pub struct Learn;

    playground: &'static str = "Playground", "自由练习";
    introduction: &'static str =
        "Type any etcdctl command, click a value, or drag the revision handle into the past.",
        "输入任意 etcdctl 命令，点击一个值，或者把 revision 手柄拖回过去。";
    workbench: &'static str = "Workbench", "工作台";
    /// The name of the other language, in that language.
    other_language: &'static str = "中文", "EN";
    theme: &'static str = "Switch between light and dark", "切换浅色和深色";

    /// The accessible name of the list of buttons.
    suggestions: &'static str = "Things to try", "可以试试";
    write: &'static str = "Write a key", "写入 key";
    grant: &'static str = "Grant a lease", "创建租约";
    kill: &'static str = "Kill the leader", "杀掉 Leader";
    cut: &'static str = "Cut off the leader", "隔离 Leader";
    repair: &'static str = "Repair everything", "全部修复";

    cluster: &'static str = "The cluster", "集群";
    you: &'static str = "you", "你";
    leader: &'static str = "leader", "Leader";
    follower: &'static str = "follower", "Follower";
    candidate: &'static str = "candidate", "候选者";
    learner: &'static str = "learner", "Learner";
    down: &'static str = "down", "已宕机";
    frozen: &'static str = "frozen", "已冻结";
    /// A link's accessible name: its two members, and whether it is cut.
    link: fn(&str, &str, bool) -> String =
        |a, b, is_cut| format!("Link between {a} and {b}{}", if is_cut { ", cut" } else { "" }),
        |a, b, is_cut| format!("{a} 与 {b} 之间的链路{}", if is_cut { "，已切断" } else { "" });
    vote_request: &'static str = "Vote for me?", "请投我一票";
    /// Members that are reachable, and how many are needed.
    members_up: fn(usize, usize) -> String =
        |up, needed| format!("{up} server{} up, {needed} needed", if up == 1 { "" } else { "s" }),
        |up, needed| format!("{up} 台在线，需要 {needed} 台");
    /// Members that have the write, all voters, and whether it is committed.
    copies: fn(usize, usize, bool) -> String =
        |count, all, is_committed| {
            let state = if is_committed { "committed" } else { "not committed" };
            format!("{count} of {all} have it: {state}")
        },
        |count, all, is_committed| {
            format!("{all} 台中 {count} 台已有：{}", if is_committed { "已提交" } else { "尚未提交" })
        };
    /// A candidate's votes, and all voters.
    votes: fn(usize, usize) -> String =
        |count, all| format!("Election: {count} of {all} votes"),
        |count, all| format!("选举：{all} 票中已得 {count} 票");
    no_leader: &'static str = "No leader: no heartbeats", "没有 Leader，心跳已停止";

    rewind: &'static str = "Rewind the cluster", "回退整个集群";
    play: &'static str = "Let time run", "让时间继续";
    pause: &'static str = "Pause time", "暂停时间";
}
