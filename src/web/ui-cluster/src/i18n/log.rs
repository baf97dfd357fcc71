//! Strings for the replicated log panel.

use ui_base::drawing::formatting::short_command_label;

ui_base::texts! {
    /// Strings for the replicated log.
    pub struct Log;

    /// Accessible name of the log rows.
    title: &'static str = "Raft logs", "Raft 日志";

    /// Names the leader whose Match and Next indexes are shown.
    seen_by: fn(&str) -> String =
        |leader| format!("{leader}'s view"),
        |leader| format!("{leader} 的视角");

    /// Label of the index axis.
    index: &'static str = "index", "索引";

    /// The short label of a new leader's first entry.
    elected: &'static str = "elected", "当选";
    numbered: fn(u64) -> String = |index| format!("entry {index}"), |index| format!("条目 {index}");
    term: fn(u64) -> String = |term| format!("term {term}"), |term| format!("任期 {term}");
    voted_for: &'static str = "voted for", "投给了";
    /// The buttons that turn the page, in order: backward, forward.
    pages: [&'static str; 2] = ["Earlier entries", "Later entries"], ["更早的条目", "更新的条目"];
    entry_states: [&'static str; 2] = ["not committed", "committed"], ["未提交", "已提交"];
    commit_index: &'static str = "commit index", "提交索引";
    rejected: &'static str = "rejected", "被拒绝";
    /// The label of an entry that the member has discarded, or never had, because a snapshot covers
    /// it.
    in_snapshot: &'static str = "in snapshot", "在快照里";
    numbers_are_terms: &'static str = "Number in box = term", "方框里的数字是任期";

    /// An entry's accessible name. Takes its index, term and kind.
    entry: fn(u64, u64, &str) -> String =
        |index, term, kind| format!("entry {index}, term {term}, {kind}"),
        |index, term, kind| format!("条目 {index}，任期 {term}，{kind}");

    /// Appended to `entry` if no member knows that the entry is committed.
    uncommitted_yet: &'static str = ", not committed", "，未提交";

    /// Appended to `entry` if the entry is committed but this member doesn't know yet.
    unknown_on: fn(&str) -> String =
        |member| format!(", committed, but {member} doesn't know yet"),
        |member| format!("，已提交，但 {member} 尚未得知");

    /// Appended to `entry` if the leader has the entry and this member doesn't.
    missing_on: fn(&str) -> String =
        |member| format!(", missing on {member}"),
        |member| format!("，{member} 缺少此条目");

    /// Appended to `entry` if the leader has a different entry at this index.
    conflict_on: fn(&str) -> String =
        |member| format!(", about to be overwritten on {member}"),
        |member| format!("，{member} 上的此条目即将被覆盖");

    /// Appended to `entry` if it overwrote another entry. Takes the old entry's command and term.
    replaces: fn(&str, u64) -> String =
        |asked, term| format!(", overwrote {} from term {term}", short_command_label(asked)),
        |asked, term| format!("，覆盖了任期 {term} 的 {}", short_command_label(asked));

    /// Appended to the name of a lost entry. Takes the leader that overwrote it and that leader's
    /// term.
    overwritten_by: fn(&str, u64) -> String =
        |leader, term| format!(", overwritten by {leader} in term {term}"),
        |leader, term| format!("，被 {leader} 在任期 {term} 覆盖");

    /// Separator between two lost entries.
    separator: &'static str = "; ", "；";

    /// The label of a membership change entry.
    conf_change: &'static str = "conf change", "成员变更";

    /// The label of a new leader's empty entry.
    empty: &'static str = "empty", "空条目";

    /// The label of an entry in which a member publishes its name and URLs.
    publish: &'static str = "publish", "发布成员信息";

    /// The label of an entry that sets the cluster version.
    cluster_version: &'static str = "cluster version", "集群版本";

    /// The label of a put entry.
    put: &'static str = "put", "put";

    /// The label of a delete entry.
    delete: &'static str = "delete", "delete";

    /// The label of a transaction entry.
    txn: &'static str = "txn", "txn";

    /// The label of an entry that grants a lease.
    lease_grant: &'static str = "lease grant", "创建租约";

    /// The label of an entry that revokes a lease.
    lease_revoke: &'static str = "lease revoke", "吊销租约";

    /// The label of a compaction entry.
    compaction: &'static str = "compaction", "压缩";

    /// The label of an entry about authentication, users or roles.
    auth: &'static str = "auth", "认证";

    /// The label of an alarm entry.
    alarm: &'static str = "alarm", "告警";

    /// Entry details: this member has the entry, but it is not known to be committed.
    appended: &'static str = "appended, commit not yet confirmed", "已追加，尚未确认提交";

    /// Entry details: no member knows the entry to be committed.
    uncommitted: &'static str = "not committed", "未提交";

    /// Entry details: the leader has the entry and this member doesn't.
    missing: fn(&str) -> String =
        |member| format!("missing on {member}"),
        |member| format!("{member} 缺少此条目");

    /// Entry details: the entry will be overwritten on this member.
    conflict: fn(&str) -> String =
        |member| format!("about to be overwritten on {member}"),
        |member| format!("{member} 上的此条目即将被覆盖");

    /// Formats the status line of a log entry. Takes the number of members that know the entry is
    /// committed, the number that have applied it, and the total number of members.
    replication_status: fn(usize, usize, usize) -> String =
        |committed, applied, members| {
            format!("committed on {committed} of {members} members, applied on {applied}")
        },
        |committed, applied, members| {
            format!("{members} 个成员中 {committed} 个已提交，{applied} 个已应用")
        };

    /// Shown while no entry is selected.
    hint: &'static str =
        "Each write is copied into every member’s log. Select an entry for its details.",
        "每次写入都会复制到每个成员的日志里。选择一个条目可查看详情。";

    /// Shown while the log is empty.
    empty_state: &'static str =
        "Every write becomes an entry in the log of each member.",
        "每次写入都会成为每个成员日志中的一个条目。";

}
