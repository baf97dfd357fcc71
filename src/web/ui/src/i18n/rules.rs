//! The words of the rules that can be forgotten, of judges, of settings and of the search.

use super::properties;
use crate::work::Found;

texts! {
    /// Texts of the dialog about rules.
    pub struct Rules;

    /// The button that leads to the rules: what one gets there, in short and in full.
    title: [&'static str; 2] =
        ["What if…?", "What if a rule were missing?"],
        ["如果……？", "如果少了一条规则，会怎样？"];

    /// The tab of settings.
    settings: &'static str = "Settings", "设置";

    /// The tab of the search.
    find: &'static str = "Find a counterexample", "搜索反例";

    /// What switching a rule off means.
    intro: &'static str =
        "Switch one off, and all members forget it at once. The world is not etcd any more, and \
         says so, until every rule is on again.",
        "关闭一条规则后，所有成员立即不再遵守。这时运行的已不是 etcd，页面会一直标明，\
         直到规则全部恢复。";

    /// What a rule protects, by its name; empty if there is none of that name.
    protects: fn(&str) -> &'static str =
        |name| row(name).map_or("", |row| row.2),
        |name| row(name).map_or("", |row| row.3);

    /// What a property says, by its name.
    property: fn(&str) -> &'static str =
        |name| properties::property(name).map_or("", |row| row.0),
        |name| properties::property(name).map_or("", |row| row.1);

    /// A world that follows not all rules; which it forgot.
    not_etcd: fn(&str) -> String =
        |rules| format!("Not etcd: this world forgot {rules}."),
        |rules| format!("这已不是 etcd：关闭了 {rules}。");

    /// Why nothing is lost without a rule.
    harmless: fn(&str) -> &'static str =
        |name| match name {
            "changes-wait-for-commit" => "Nothing is lost without it. Here etcd differs from the \
                paper, where a change counts as soon as it is in the log (thesis §4.1).",
            _ => "Nothing is lost without it: in etcd a change counts once it is applied, and two \
                leaders can't have different ones. In the paper, where it counts at once, they \
                can.",
        },
        |name| match name {
            "changes-wait-for-commit" => "没有它也不会丢什么。这是 etcd 与论文不同的地方：论文里，变更\
                一进日志就生效（博士论文 §4.1）。",
            _ => "没有它也不会丢什么：etcd 的变更在应用后才生效，两个 Leader 不会各有一套成员。论文里\
                变更立即生效，就有可能。",
        };

    /// Shows what is lost if a rule is forgotten.
    without: &'static str = "See what breaks without it", "看看没有它会怎样";

    /// The counterexample is a file that could not be fetched.
    missing: &'static str =
        "It did not come. Try again, or reload the page.",
        "没有取到这段过程。请重试，或刷新页面。";

    /// The judge is at work.
    judging: &'static str = "Judging…", "正在检查…";

    /// Nothing was broken until then.
    kept: fn(&str) -> String =
        |at| format!("Nothing broken up to {at}."),
        |at| format!("到 {at} 为止没有违反任何性质。");

    /// What was done against a property, and when.
    broken: fn(&str, &str) -> String =
        |says, at| format!("Broken at {at}: {says}"),
        |says, at| format!("在 {at} 违反了性质：{says}");

    /// Looks at that moment.
    look: &'static str = "Look at it", "查看那一刻";

    /// Judges the visit.
    judge: &'static str = "Judge this visit", "检查本次实验";

    /// What the judge does.
    judge_intro: &'static str =
        "It is played again beside the page, and every property is checked after every \
                      event.",
        "在后台重放一遍，每个事件之后都检查所有性质。";

    /// The visit's beginning is forgotten.
    forgotten: &'static str =
        "The beginning of this visit is forgotten, so it cannot be judged.",
        "本次实验最早的部分已不再保留，无法检查。";

    /// What settings are.
    settings_intro: &'static str =
        "A cluster has its settings from the start, as processes have their flags. A \
                         new one opens beside this visit, which stays as it is.",
        "集群的设置在创建时就定下，就像进程的启动参数。新集群会另外打开，\
                         当前实验不受影响。";

    /// A setting, by its word.
    setting: fn(&str) -> &'static str =
        |name| setting(name).map_or("", |row| row.0),
        |name| setting(name).map_or("", |row| row.1);

    /// A setting that no etcd has.
    library: fn(&str) -> &'static str =
        |name| match name {
            "raft" => "the paper's begins with an empty log, without PreVote and CheckQuorum",
            _ => "an option of the Raft library that no etcd sets",
        },
        |name| match name {
            "raft" => "论文的：日志从空开始，没有 PreVote 和 CheckQuorum",
            _ => "Raft 库的选项，各版本的 etcd 都没有使用",
        };

    /// A number that each release has its own of.
    releases_own: &'static str = "the release's own", "该版本的默认值";

    open_new: &'static str = "Open a cluster with these settings", "用这些设置打开集群";

    /// A cluster with chosen settings is shown.
    made: &'static str =
        "A new cluster with the settings you chose. Your own visit is untouched.",
        "这是按所选设置新建的集群，你自己的实验不受影响。";

    /// Back to the visit that was made or found.
    other: &'static str = "Back to the other visit", "回到另一个实验";

    /// A counterexample that was found is shown.
    opened: &'static str =
        "A counterexample that the search found. Your own visit is untouched.",
        "这是搜索找到的复现步骤，你自己的实验不受影响。";

    /// What a search does.
    find_intro: &'static str =
        "Random worlds with random faults, judged after every event, until one breaks a \
                     property; then the shortest lines that break it. With all rules on, none is \
                     expected.",
        "随机生成场景和故障，每个事件之后都检查；一旦违反某条性质，就给出最短的复现步骤。\
                     规则全部开启时，应当找不到。";

    /// The choice of the rule to forget.
    forget: &'static str = "Forget", "关闭规则";

    /// None.
    no_rule: &'static str = "nothing: etcd as it is", "不关闭（原版 etcd）";

    /// The choice of members.
    members: &'static str = "Members", "成员数";

    /// The choice of faults.
    faults: &'static str = "Faults", "故障";

    all_faults: &'static str = "all", "全部";

    no_faults: &'static str = "none", "无";

    start: &'static str = "Search", "开始搜索";

    stop: &'static str = "Stop", "停止";

    /// So many worlds and events, so many events a second.
    progress: fn(u64, u64, u64) -> String =
        |seeds, events, rate| format!("{seeds} worlds, {events} events, {rate} a second"),
        |seeds, events, rate| format!("{seeds} 个场景，{events} 个事件，每秒 {rate} 个");

    /// So many lines are left of a counterexample that is shortened.
    shortening: fn(u64) -> String =
        |left| format!("One broke a property. Shortening it: {left} lines left."),
        |left| format!("找到一个反例，正在精简复现步骤：还剩 {left} 行。");

    /// Nothing was found.
    nothing: &'static str = "No world broke a property.", "没有找到反例。";

    /// A counterexample was found: its seed and lines.
    found: fn(u64, u64) -> String =
        |seed, lines| format!("World {seed} breaks a property. {lines} lines are enough."),
        |seed, lines| format!("场景 {seed} 违反了性质，复现步骤共 {lines} 行。");

    /// What exactly it breaks.
    says: fn(&Found) -> &str = |found| &found.english, |found| &found.chinese;

    /// What stands above the counterexample: the property's name, what it says, and what exactly it
    /// breaks.
    notes: fn(&str, &str, &str) -> String =
        |name, property, says| format!("# breaks {name}: {property}\n# {says}\n"),
        |name, property, says| format!("# 违反 {name}：{property}\n# {says}\n");

    open: &'static str = "Open it", "打开它";

    /// The counterexample's lines.
    counterexample: &'static str = "Counterexample", "反例";

    /// The visit has more inputs than the judge takes.
    too_long: &'static str =
        "This visit is too long to be judged.",
        "本次实验太长，无法检查。";

    /// There is no worker, and why.
    failed: fn(&str) -> String =
        |why| format!("The browser lets this page have no worker. {why}"),
        |why| format!("浏览器不允许本页使用 worker。{why}");
}

/// A rule: name, where it is written down, what it protects in English and Chinese.
type Row = (&'static str, &'static str, &'static str, &'static str);

fn row(name: &str) -> Option<&'static Row> {
    ROWS.iter().find(|row| row.0 == name)
}

/// Where a rule is written down: paper or thesis, and etcd's file and function.
pub fn source(name: &str) -> &'static str {
    row(name).map_or("", |row| row.1)
}

const ROWS: &[Row] = &[
    (
        "commit-own-term-only",
        "Raft §5.4.2 · log.go maybeCommit",
        "A leader counts copies only of entries of its own term. Without it, a committed entry can \
         still be overwritten (figure 8).",
        "Leader 只对自己任期的条目按副本数判定提交。否则，已提交的条目仍可能被覆盖（论文图 8）。",
    ),
    (
        "vote-is-durable",
        "Raft §5.2 · raft.go hardState",
        "A vote is on disk before it is given. Without it, a member that restarts votes twice in \
         one term, and two leaders can win it.",
        "选票先落盘再发出。否则，重启的成员会在同一任期投两次票，可能选出两个 Leader。",
    ),
    (
        "acknowledge-after-sync",
        "Raft figure 2 · etcdserver/raft.go start",
        "A member acknowledges only what its disk has synced. Without it, a crash loses writes \
         that clients were told are done.",
        "成员只确认已落盘的内容。否则，崩溃会丢失客户端已收到成功响应的写入。",
    ),
    (
        "check-log-match",
        "Raft §5.3 · raft.go handleAppendEntries",
        "Entries are taken only if the one before them matches. Without it, logs have gaps and \
         differ below the commit index.",
        "前一个条目一致，才接收后面的条目。否则，日志会有缺口，连已提交的部分也不一致。",
    ),
    (
        "votes-count-in-their-term",
        "Raft §5.2 · raft.go Step",
        "A vote counts only in the term it was given for. Without it, a late answer to an old \
         campaign can make a second leader.",
        "选票只在所投的任期内有效。否则，旧竞选迟到的响应可能选出第二个 Leader。",
    ),
    (
        "one-change-at-a-time",
        "Ongaro's thesis §4.1 · raft.go stepLeader",
        "A member change waits until the one before is applied. Without it, two majorities need \
         not share a member.",
        "上一次成员变更应用之后，才能开始下一次。否则，两个多数派可能没有共同成员。",
    ),
    (
        "change-after-own-commit",
        "raft-dev, 2015 · raft.go becomeLeader",
        "A new leader changes members only once an entry of its own term is committed. Without it, \
         two leaders' changes can part the majorities: the bug of 2015.",
        "新 Leader 先提交一个自己任期的条目，才变更成员。否则，两个 Leader 的变更会产生\
         互不相交的多数派（2015 年发现的 bug）。",
    ),
    (
        "changes-wait-for-commit",
        "unlike Ongaro's thesis §4.1 · raft.go switchToConfig",
        "A member change takes effect when it is applied. That is etcd's way: in Ongaro's thesis \
         it does so once it is in the log, and goes if its entry does. Without the rule it counts \
         from the log on, and stays.",
        "成员变更在应用时生效，这是 etcd 的做法：在 Ongaro 的论文里，它一进日志就生效，条目被覆盖时\
         随之撤回。关闭后，它也是一进日志就生效，但不会撤回。",
    ),
    (
        "refuse-old-snapshots",
        "Raft §7 · raft.go restore",
        "A snapshot older than the commit index is not taken. Without it, a member's state moves \
         back.",
        "不接收早于提交索引的快照。否则，成员的状态会倒退。",
    ),
    (
        "confirm-reads",
        "Ongaro's thesis §6.4 · read_only.go",
        "A read waits until a quorum confirms the leader. Without it, a leader that was deposed \
         answers with old values.",
        "读取要等多数派确认 Leader 仍在任。否则，已被取代的 Leader 会返回旧值。",
    ),
    (
        "leader-expires-leases",
        "lease/lessor.go Promote, revokeExpiredLeases",
        "Only the leader lets leases run out, after it has extended them. Without it, a follower \
         deletes keys that are kept alive.",
        "只有 Leader 让租约到期，而且上任时先把它们延长。否则，Follower 会删除仍在续租的 key。",
    ),
];

/// A setting: English, Chinese.
fn setting(name: &str) -> Option<(&'static str, &'static str)> {
    Some(match name {
        "release" => ("Release of etcd", "etcd 版本"),
        "members" => ("Members", "成员数"),
        "raft" => ("Whose Raft the members run", "成员运行谁的 Raft"),
        "pre-vote" => (
            "Ask before raising the term (--pre-vote)",
            "选举前先预投票（--pre-vote）",
        ),
        "read-only" => (
            "How a leader makes sure of itself before a read",
            "读取前 Leader 如何确认自己仍在任",
        ),
        "async-storage" => (
            "Disk writes and applies as two queues",
            "写盘和应用分成两个队列",
        ),
        "forward-proposals" => (
            "Followers send proposals on to the leader",
            "Follower 把提案转给 Leader",
        ),
        "step-down-on-removal" => (
            "A leader that is removed steps down",
            "被移除的 Leader 立即退位",
        ),
        "snapshot-count" => (
            "Entries between snapshots (--snapshot-count)",
            "两次快照之间的条目数（--snapshot-count）",
        ),
        "kept" => ("Entries kept behind a snapshot", "做完快照后保留的旧条目数"),
        _ => return None,
    })
}
