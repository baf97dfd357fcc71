//! Descriptions of the invariants in [`proof::checkers`], shown in the Rules tab.

use proof::checkers::Invariant;

/// Returns an invariant's statement in English and Chinese, or `None` if the name is unknown.
/// The English text comes from [`Invariant::statement`].
pub fn invariant_statement(name: &str) -> Option<(&'static str, &'static str)> {
    let found = Invariant::ALL
        .iter()
        .find(|property| property.name() == name)?;
    let chinese = CHINESE_STATEMENTS.iter().find(|row| row.0 == name);
    Some((found.statement(), chinese.map_or("", |row| row.1)))
}

/// Each invariant's name and its statement in Chinese.
const CHINESE_STATEMENTS: &[(&str, &str)] = &[
    ("election-safety", "每个任期最多有一个 Leader"),
    ("leader-append-only", "Leader 只向自己的日志追加条目"),
    (
        "log-matching",
        "两份日志若有索引和任期都相同的条目，则到该条目为止完全一致",
    ),
    (
        "leader-completeness",
        "已提交的条目一定在之后每个任期的 Leader 的日志中",
    ),
    (
        "state-machine-safety",
        "各成员不会在同一索引提交不同的条目，重启后也是如此",
    ),
    (
        "equal-stores",
        "应用索引相同的成员，其 key、租约和成员列表也相同",
    ),
    (
        "one-vote-per-term",
        "每个成员在一个任期内最多投票给一个 Candidate，重启后也是如此",
    ),
    (
        "durable-promises",
        "成员先把选票或条目落盘，再发出投票或确认",
    ),
    ("monotonic", "任期、提交索引和应用索引不会回退"),
    (
        "index-order",
        "应用索引 ≤ 提交索引 ≤ 最后索引，且只有已落盘的条目才算持久化",
    ),
    ("quorum-commit", "已提交的条目已在当前多数投票成员上落盘"),
    (
        "own-term-commit",
        "Leader 只能随当前任期的条目一起提交旧任期的条目",
    ),
    (
        "one-change-at-a-time",
        "上一次成员变更应用之后，Leader 才开始下一次变更",
    ),
    (
        "change-after-election",
        "新 Leader 先应用完当选前的所有条目，才变更成员",
    ),
    (
        "configuration-steps",
        "除非使用联合共识，一次成员变更最多增减一个投票成员",
    ),
    ("durability", "已确认的写入不会因任何崩溃而丢失"),
    (
        "read-safety",
        "线性一致读能看到它开始之前任何成员已应用的写入",
    ),
    (
        "linearizability",
        "所有客户端收到的响应都符合同一个操作顺序",
    ),
    (
        "no-disruption",
        "Leader 与多数成员保持联系时，没有成员会增加任期",
    ),
    ("lease-not-early", "租约不会在 TTL 结束之前到期"),
    ("lease-not-late", "租约到期后，Leader 会很快提议吊销它"),
    ("lease-by-leader", "只有 Leader 能让租约到期"),
    ("watch-ordered", "监听按 revision 顺序推送事件"),
    ("watch-unique", "监听不会重复推送同一事件"),
    (
        "watch-atomic",
        "监听在同一个响应中推送同一 revision 的所有事件",
    ),
    ("watch-reliable", "监听不会漏掉其 key 范围内的事件"),
    ("watch-resumable", "监听断开后恢复时，会补上期间的所有事件"),
    (
        "watch-bookmarkable",
        "收到进度通知，说明该 revision 及之前的事件都已推送",
    ),
    (
        "watch-from-start",
        "监听不会推送起始 revision 之前的事件或进度通知",
    ),
    (
        "liveness",
        "所有故障恢复或移交领导权后，10 个选举超时内会有 Leader",
    ),
    (
        "convergence",
        "所有故障恢复后，20 个选举超时内所有日志一致，且已退出联合配置",
    ),
    (
        "recovery",
        "所有故障恢复后，请求都能成功，移交领导权期间除外",
    ),
];

/// Returns the symptom of a violation in English and Chinese, or `None` if the name is unknown.
pub fn violation_symptom(name: &str) -> Option<(&'static str, &'static str)> {
    let row = VIOLATION_SYMPTOMS.iter().find(|row| row.0 == name)?;
    Some((row.1, row.2))
}

/// Each invariant's name and the symptom of a violation, in English and Chinese.
const VIOLATION_SYMPTOMS: &[(&str, &str, &str)] = &[
    (
        "election-safety",
        "Two leaders are elected in the same term.",
        "同一任期出现了两个 Leader。",
    ),
    (
        "leader-append-only",
        "An entry disappears from the leader's own log.",
        "Leader 自己日志里的条目消失了。",
    ),
    (
        "log-matching",
        "Two logs contain the same entry, but their earlier entries differ.",
        "两个成员有同一个条目，它之前的内容却不同。",
    ),
    (
        "leader-completeness",
        "A new leader is missing a committed entry.",
        "新 Leader 缺少一个已提交的条目。",
    ),
    (
        "state-machine-safety",
        "Two members apply different entries at the same index.",
        "两个成员在同一索引处应用了不同的条目。",
    ),
    (
        "equal-stores",
        "`endpoint hashkv` returns different hashes for the same revision.",
        "同一 revision 的 `endpoint hashkv` 结果不同。",
    ),
    (
        "one-vote-per-term",
        "A member votes for two different candidates in one term.",
        "一个成员在同一任期投票给了两个 Candidate。",
    ),
    (
        "durable-promises",
        "A member sends a vote or acknowledgment before the data is on disk.",
        "成员在数据落盘之前就发出了投票或确认。",
    ),
    (
        "monotonic",
        "A member's term or commit index decreases.",
        "成员的任期或提交索引回退了。",
    ),
    (
        "index-order",
        "A member applies an entry that isn't committed.",
        "成员应用了尚未提交的条目。",
    ),
    (
        "quorum-commit",
        "An entry is committed before a majority has it on disk.",
        "条目还没在多数成员上落盘，就被提交了。",
    ),
    (
        "own-term-commit",
        "A leader commits an entry from an earlier term just because a majority has it.",
        "Leader 仅因多数成员已有某个旧任期的条目，就提交了它。",
    ),
    (
        "one-change-at-a-time",
        "A second membership change starts before the first is applied.",
        "上一次成员变更还没应用，下一次就开始了。",
    ),
    (
        "change-after-election",
        "A new leader changes membership based on an outdated member list.",
        "新 Leader 根据过时的成员列表变更成员。",
    ),
    (
        "configuration-steps",
        "Two voters are added or removed in one step.",
        "一次增减了两个投票成员。",
    ),
    (
        "durability",
        "A put returns OK, but the key is gone after a crash.",
        "put 返回了 OK，崩溃之后 key 却不见了。",
    ),
    (
        "read-safety",
        "A get returns the old value after another client's put returned OK.",
        "别的客户端 put 已返回 OK，get 仍读到旧值。",
    ),
    (
        "linearizability",
        "Clients receive responses that no order of operations can explain.",
        "客户端收到的响应无法用任何操作顺序解释。",
    ),
    (
        "no-disruption",
        "A member reconnects and forces a healthy leader to step down.",
        "一个成员恢复连接后，正常的 Leader 被迫退位。",
    ),
    (
        "lease-not-early",
        "Keys are deleted while their lease still has time left.",
        "租约还有剩余时间，key 就被删除了。",
    ),
    (
        "lease-not-late",
        "A lease expired long ago, but its keys still exist.",
        "租约早已到期，key 却还在。",
    ),
    (
        "lease-by-leader",
        "A follower expires a lease based on its own clock.",
        "Follower 按自己的时钟让租约到期了。",
    ),
    (
        "watch-ordered",
        "A watch delivers revision 8 before revision 7.",
        "监听先推送 revision 8，后推送 revision 7。",
    ),
    (
        "watch-unique",
        "A watch delivers the same event twice.",
        "监听把同一事件推送了两次。",
    ),
    (
        "watch-atomic",
        "The events of one transaction arrive in separate responses.",
        "同一事务的事件分在多个响应中到达。",
    ),
    (
        "watch-reliable",
        "A watch skips an event in its key range.",
        "监听漏掉了其 key 范围内的一个事件。",
    ),
    (
        "watch-resumable",
        "Events that occurred while the watch was disconnected are missing.",
        "监听断开期间发生的事件丢失了。",
    ),
    (
        "watch-bookmarkable",
        "An event from revision 9 arrives after a progress notification for revision 9.",
        "收到 revision 9 的进度通知后，又收到了 revision 9 的事件。",
    ),
    (
        "watch-from-start",
        "A watch that starts at revision 100 gets a progress notification for revision 9, and \
         resumes from that earlier point after reconnecting.",
        "从 revision 100 开始的监听收到了 revision 9 的进度通知，重连后便从那里继续。",
    ),
    (
        "liveness",
        "All faults are healed, but there is still no leader.",
        "所有故障都已恢复，仍然选不出 Leader。",
    ),
    (
        "convergence",
        "All faults are healed, but the members' logs still differ.",
        "所有故障都已恢复，各成员的日志仍不一致。",
    ),
    (
        "recovery",
        "All faults are healed, but requests still fail.",
        "所有故障都已恢复，请求仍然失败。",
    ),
];
