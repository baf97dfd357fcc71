//! The words of the log.

use crate::thread::command;

texts! {
    /// Texts of the log.
    pub struct Log;

    /// The strips' group.
    title: &'static str = "Replicated log", "复制日志";

    /// Key: the commit index.
    commit: &'static str = "commit", "提交";

    /// Key: the applied index.
    applied: &'static str = "applied", "已应用";

    /// Whose Match and Next are shown.
    seen_by: fn(&str) -> String =
        |leader| format!("{leader}'s view"),
        |leader| format!("{leader} 的视角");

    /// The axis of indexes.
    index: &'static str = "index", "索引";

    /// Why entries are folded that were there before anybody did anything.
    start_up: &'static str = "start-up", "启动";

    /// Shows them: the last one's index.
    from_start: fn(u64) -> String =
        |last| format!("Entries 1 to {last} are from the cluster's start-up. Show them"),
        |last| format!("条目 1 到 {last} 在集群启动时写入。点击显示");

    /// The axis of store revisions.
    revision: &'static str = "revision", "revision";

    /// An entry's accessible name: index, term, kind.
    entry: fn(u64, u64, &str) -> String =
        |index, term, kind| format!("entry {index}, term {term}, {kind}"),
        |index, term, kind| format!("条目 {index}，任期 {term}，{kind}");

    /// Behind an entry's name: it was appended, and no member knows it to be committed.
    uncommitted_yet: &'static str = ", not committed", "，未提交";

    /// Behind it: others know that it is committed, this member doesn't yet.
    unknown_on: fn(&str) -> String =
        |member| format!(", not yet known committed on {member}"),
        |member| format!("，{member} 尚不知已提交");

    /// Behind it: the leader has it, this member lacks it.
    missing_on: fn(&str) -> String =
        |member| format!(", missing on {member}"),
        |member| format!("，{member} 缺少");

    /// Behind it: the leader has another in its place.
    conflict_on: fn(&str) -> String =
        |member| format!(", about to be overwritten on {member}"),
        |member| format!("，{member} 上的这条即将被覆盖");

    /// Behind it: what this member had there before, and its term.
    replaces: fn(&str, u64) -> String =
        |asked, term| format!(", in place of {} of term {term}, which is lost", command(asked)),
        |asked, term| format!("，覆盖了任期 {term} 的 {}（已丢失）", command(asked));

    /// Behind a lost entry: the leader whose log had another one, and its term.
    overwritten_by: fn(&str, u64) -> String =
        |leader, term| format!(", overwritten by {leader} in term {term}"),
        |leader, term| format!("，被 {leader} 在任期 {term} 覆盖");

    /// In a room: what an entry looks like that is committed, and one that isn't.
    committed: &'static str = "committed", "已提交";

    /// The same.
    not_committed: &'static str = "not committed", "未提交";

    /// An entry that a member lacks, to a room.
    not_there: &'static str = "not there yet", "还没收到";

    /// Between two entries that were lost.
    also: &'static str = "; ", "；";

    /// Kind: a membership change.
    conf_change: &'static str = "conf change", "成员变更";

    /// Kind: a new leader's empty entry.
    empty: &'static str = "empty", "空条目";

    /// Kind: a member publishes its name and URLs.
    publish: &'static str = "publish", "发布成员信息";

    /// Kind: the cluster version.
    cluster_version: &'static str = "cluster version", "集群版本";

    /// Kind: a put.
    put: &'static str = "put", "put";

    /// Kind: a delete.
    delete: &'static str = "delete", "delete";

    /// Kind: a transaction.
    txn: &'static str = "txn", "txn";

    /// Kind: a lease grant.
    lease_grant: &'static str = "lease grant", "创建租约";

    /// Kind: a lease revoke.
    lease_revoke: &'static str = "lease revoke", "撤销租约";

    /// Kind: a compaction.
    compaction: &'static str = "compaction", "压缩";

    /// Kind: users and roles.
    auth: &'static str = "auth", "认证";

    /// Kind: an alarm.
    alarm: &'static str = "alarm", "告警";

    /// An entry is here and not known committed.
    appended: &'static str = "appended, not known committed", "已追加，尚不知是否提交";

    /// No member knows it to be committed.
    uncommitted: &'static str = "not committed", "未提交";

    /// The leader has it, this member lacks it.
    missing: fn(&str) -> String =
        |member| format!("{member} lacks it"),
        |member| format!("{member} 还没有它");

    /// It will be overwritten.
    conflict: fn(&str) -> String =
        |member| format!("about to be overwritten on {member}"),
        |member| format!("{member} 上的这条即将被覆盖");

    /// How many members know it committed, how many have applied it, of how many.
    spread: fn(usize, usize, usize) -> String =
        |committed, applied, members| {
            format!("committed on {committed} of {members}, applied on {applied}")
        },
        |committed, applied, members| {
            format!("{members} 个成员中 {committed} 个已提交，{applied} 个已应用")
        };

    /// What to do with the strips, while nothing is looked at.
    hint: &'static str =
        "Choose an entry: it is explained here and marked everywhere.",
        "选择一个条目：这里会说明它，所有视图都会标出它。";

    /// The log before anything is in it.
    nothing: &'static str =
        "Every write becomes an entry in the log of each member.",
        "每次写入都会成为每个成员日志中的一个条目。";

    /// Shows earlier entries: first and last index.
    earlier: fn(u64, u64) -> String =
        |first, last| format!("Show entries {first} to {last}"),
        |first, last| format!("显示条目 {first} 到 {last}");

    /// Goes back to the newest entry.
    newest: &'static str = "Newest", "回到最新";

    /// Entries that are only in a member's snapshot: name, last index.
    snapshot: fn(&str, u64) -> String =
        |member, last| format!("{member} has a snapshot up to #{last}"),
        |member, last| format!("{member} 的快照到 #{last}");

    /// Legend: entries of the log.
    legend: &'static str = "Log", "日志";

    /// Legend: an entry of an even term.
    even_term: &'static str = "entry, even term", "偶数任期的条目";

    /// Legend: an entry of an odd term.
    odd_term: &'static str = "entry, odd term", "奇数任期的条目";

    /// Legend: appended, not committed.
    is_appended: &'static str = "appended, not committed", "已追加，未提交";

    /// Legend: the leader has it, this member lacks it.
    is_missing: &'static str = "the others have it, this member lacks it", "其他成员有，此成员缺少";

    /// Legend: about to be overwritten.
    is_conflict: &'static str = "about to be overwritten", "即将被覆盖";

    /// Legend: a folded range.
    folded: &'static str = "folded range", "折叠的区间";

    /// Legend: the followed thing.
    followed: &'static str = "followed", "正在追踪";
}
