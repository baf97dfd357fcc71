//! Strings for the diagrams that lessons show, and for the Go editor's annotations.

use lesson::Picture;

ui_base::texts! {
    pub struct Pictures;

    tabs: &'static str = "Pictures", "图";
    title: fn(Picture) -> &'static str =
        |picture| match picture {
            Picture::Store | Picture::Heap => "Store",
            Picture::Cluster => "Cluster",
            Picture::Log => "Raft log",
            Picture::Votes => "Votes",
            Picture::Majorities => "Two majorities",
            Picture::Request => "Request",
            Picture::Why => "Why?",
            Picture::Storage => "Storage",
            Picture::Pages => "Database file",
            Picture::Program => "Program",
            Picture::Redis => "etcd and Redis",
            Picture::Terminal => "Console",
        },
        |picture| match picture {
            Picture::Store | Picture::Heap => "存储",
            Picture::Cluster => "集群",
            Picture::Log => "Raft 日志",
            Picture::Votes => "投票",
            Picture::Majorities => "两个多数派",
            Picture::Request => "请求",
            Picture::Why => "为什么？",
            Picture::Storage => "存储结构",
            Picture::Pages => "数据库文件",
            Picture::Program => "程序",
            Picture::Redis => "etcd 与 Redis",
            Picture::Terminal => "控制台",
        };

    /// Describes a vote request. Takes the candidate, the term and whether it is a PreVote.
    asks_for_votes: fn(&str, u64, bool) -> String =
        |name, term, is_trial| match is_trial {
            true => format!("{name} asks if it could win term {term} (PreVote)"),
            false => format!("{name} asks for votes in term {term}"),
        },
        |name, term, is_trial| match is_trial {
            true => format!("{name} 询问自己能否赢得任期 {term}（PreVote）"),
            false => format!("{name} 请求任期 {term} 的投票"),
        };
    /// Describes a granted vote. Takes the voter and the candidate.
    grants: fn(&str, &str) -> String =
        |voter, candidate| format!("{voter} says yes to {candidate}"),
        |voter, candidate| format!("{voter} 同意 {candidate}");
    /// Describes a rejected vote. Takes the voter, the candidate and the reason.
    refuses: fn(&str, &str, &str) -> String =
        |voter, candidate, reason| format!("{voter} says no to {candidate}: {reason}"),
        |voter, candidate, reason| format!("{voter} 拒绝 {candidate}：{reason}");
    refusal_reasons: [&'static str; 4] =
        ["your log is behind mine", "I have already voted in this term", "I just heard from a leader", "your term is old"],
        ["你的日志比我的旧", "本任期我已经投过票", "我刚收到过 Leader 的消息", "你的任期已经过时"];
    /// Describes a won election. Takes the winner, the term, its vote count and the number of
    /// voters.
    wins: fn(&str, u64, u32, u32) -> String =
        |name, term, votes, all| format!("{name} won term {term} with {votes} of {all} votes"),
        |name, term, votes, all| format!("{name} 在任期 {term} 当选：{all} 票中得到 {votes} 票");

    no_votes: &'static str = "Vote requests and their answers will appear here.", "投票请求和回答会显示在这里。";
    no_event: &'static str = "There is no event or failed command to explain.", "没有可以解释的事件或失败的命令。";
    no_request: &'static str = "The next request will be traced here.", "下一个请求的路径会显示在这里。";

    /// The name and description of each storage structure: the WAL, the tree index and the
    /// database.
    structures: [[&'static str; 2]; 3] =
        [["WAL", "On disk: entries by index"], ["Tree index", "In memory: key → revisions"], ["bbolt", "On disk: revision → value"]],
        [["WAL", "磁盘：按索引排列的条目"], ["树索引", "内存：key → revision"], ["bbolt", "磁盘：revision → 值"]];
    not_synced: &'static str = "waiting for fsync", "等待 fsync";
    in_memory: &'static str = "only in memory", "还在内存里";

    /// The caption of the database file diagram. Takes the member, the file's size in kB and the
    /// number of pages per square.
    file: fn(&str, u64, u64) -> String =
        |name, size, each| format!("{name}: {size} kB. One square ≈ {} kB.", each * 4),
        |name, size, each| format!("{name}：{size} kB，每格约 {} kB", each * 4);
    page_uses: [&'static str; 3] = ["Pages with values:", "Bookkeeping:", "Free:"], ["存放值的页：", "元数据：", "空闲："];
}
