//! Labels of keys, leases, log entries, jobs and members that several panels show.

use lesson::Text;

/// Formats a number of keys in English, such as `1 key` or `2 keys`.
pub fn format_key_count(count: usize) -> String {
    format!("{count} key{}", if count == 1 { "" } else { "s" })
}

texts! {
    pub struct Labels;

    /// A shell's display name. Takes its number.
    shell: fn(&str) -> String = |number| format!("shell {number}"), |number| format!("终端 {number}");
    /// Returns this language's version of a lesson's bilingual text.
    text: fn(&Text) -> &str = |text| &text.en, |text| &text.zh;

    keys: fn(usize) -> String = format_key_count, |count| format!("{count} 个 key");
    lease: fn(&str) -> String = |letter| format!("Lease {letter}"), |letter| format!("租约 {letter}");
    /// The long and the short label of a value that equals the one of an earlier revision.
    same_as: fn(u64) -> [String; 2] =
        |revision| [format!("same as rev {revision}"), format!("= rev {revision}")],
        |revision| [format!("与 rev {revision} 相同"), format!("= rev {revision}")];
    /// Takes the number of further changed fields. Returns the text that follows the first, and one for all.
    more_changes: fn(usize) -> [String; 2] =
        |more| [format!(", {more} more"), format!("{} changes", more + 1)],
        |more| [format!(" 等 {} 处", more + 1), format!("{} 处修改", more + 1)];
    new_leader: &'static str = "new leader", "新 Leader";
    membership: &'static str = "members", "成员变更";
    bookkeeping: &'static str = "internal", "内部条目";
    write_rejected: &'static str = "Write rejected", "写入被拒绝";
    saved_with_error: &'static str = "Saved despite an error", "虽然报错，但已写入";
    deleted_nothing: &'static str = "No key matched: nothing deleted", "没有匹配的 key，未删除任何内容";
    /// Says which branch of a transaction ran, in order: failure, success.
    branches: [&'static str; 2] =
        ["Condition false: the Else branch ran", "Transaction: the Then branch ran"],
        ["条件不成立，执行了 Else 分支", "事务执行了 Then 分支"];

    /// Takes what a transaction compares, what it expects, and what is found if the key exists.
    compares: fn(&str, &str, Option<&str>) -> String =
        |subject, expected, found| format!("{subject}: expected {expected}, found {}.", found.unwrap_or("no key")),
        |subject, expected, found| format!("{subject}：期望 {expected}，实际 {}。", found.unwrap_or("key 不存在"));

    /// The name of a job that renews the lease with this label.
    renewing: fn(&str) -> String = |letter| format!("Renewing lease {letter}"), |letter| format!("为租约 {letter} 续约");
    renewing_key: fn(&str) -> String = |key| format!("Renewing {key}"), |key| format!("续约 {key}");
    /// The name of a watch or a keep-alive that gets no answers. Takes its key or its lease.
    stalled_job: fn(&str) -> String = |subject| format!("Stalled: {subject}"), |subject| format!("已停滞 {subject}");
    watching: fn(&str) -> String = |key| format!("Watching {key}"), |key| format!("监听 {key}");
    /// The name of `etcdctl lock`. Takes the label of its lease, and whether it is waiting.
    lock_job: fn(&str, bool) -> String =
        |letter, waits| format!("Lock {} {letter}", if waits { "waiter" } else { "holder" }),
        |letter, waits| format!("{} {letter}", if waits { "等待锁" } else { "持有锁" });
    election_job: fn(&str, bool) -> String =
        |letter, waits| format!("Election {} {letter}", if waits { "waiter" } else { "winner" }),
        |letter, waits| format!("{} {letter}", if waits { "等待当选" } else { "已当选" });

    leader: &'static str = "leader", "Leader";
    follower: &'static str = "follower", "Follower";
    candidate: &'static str = "candidate", "Candidate";
    /// The role of a pre-candidate, whose full name does not fit in a member.
    pre_vote: &'static str = "pre-vote", "预投票";
    learner: &'static str = "learner", "Learner";
    down: &'static str = "down", "已宕机";
    frozen: &'static str = "frozen", "已冻结";
}
