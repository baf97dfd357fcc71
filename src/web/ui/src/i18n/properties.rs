//! What each property of [`proof::judges`] says, by name.

use proof::judges::Property;

/// In English, from the judges' own table, and in Chinese; none if no property has that name.
pub fn property(name: &str) -> Option<(&'static str, &'static str)> {
    let found = Property::ALL
        .iter()
        .find(|property| property.name() == name)?;
    let chinese = CHINESE.iter().find(|row| row.0 == name);
    Some((found.statement(), chinese.map_or("", |row| row.1)))
}

/// Name and what it says.
const CHINESE: &[(&str, &str)] = &[
    ("election-safety", "一个任期最多一个成员当 Leader"),
    ("leader-append-only", "Leader 只往自己的日志后面追加"),
    (
        "log-matching",
        "两份日志若有索引和任期相同的条目，到它为止都相同",
    ),
    (
        "leader-completeness",
        "某任期提交的内容在以后每个 Leader 的日志里",
    ),
    (
        "state-machine-safety",
        "任何两个成员（包括重启）不会在同一索引提交不同条目",
    ),
    (
        "equal-stores",
        "应用到同一索引的成员有相同的 key、租约和成员表",
    ),
    (
        "one-vote-per-term",
        "一个成员在一个任期只投给一个 Candidate，重启后也是",
    ),
    ("durable-promises", "投票和确认都要等相应内容落盘后才发出"),
    ("monotonic", "任期、提交索引和应用索引从不后退"),
    (
        "index-order",
        "已应用 ≤ 已提交 ≤ 最后一条，只有写入磁盘的才算稳定",
    ),
    ("quorum-commit", "已提交的条目在当前配置的多数派磁盘上"),
    ("own-term-commit", "Leader 只靠计数提交自己任期的条目"),
    (
        "one-change-at-a-time",
        "有成员变更未应用时，Leader 不追加另一个",
    ),
    (
        "change-after-election",
        "Leader 应用完当选时的日志之后才追加成员变更",
    ),
    (
        "configuration-steps",
        "每次应用的变更只增减一个投票成员，或进入、离开联合配置",
    ),
    ("durability", "已确认的写入一直在，无论谁崩溃"),
    (
        "read-safety",
        "线性一致读能看到它开始之前任何成员已应用的内容",
    ),
    (
        "linearizability",
        "所有客户端收到的响应，都符合全部操作的同一个顺序",
    ),
    ("no-disruption", "Leader 有活动的多数派时，没有成员抬高任期"),
    ("lease-not-early", "租约在存活时间过完之前不会因到期被撤销"),
    (
        "lease-not-late",
        "租约到期后，在任的 Leader 很快就提议撤销它",
    ),
    ("lease-by-leader", "只有 Leader 让租约到期"),
    ("watch-ordered", "watch 按 revision 的顺序推送事件"),
    ("watch-unique", "watch 不会把同一事件推送两次"),
    ("watch-atomic", "同一 revision 的事件在同一条消息里"),
    ("watch-reliable", "watch 不会漏掉其范围内的事件"),
    (
        "watch-resumable",
        "断开后继续的 watch 会接着上次的位置推送，一个不漏",
    ),
    (
        "watch-bookmarkable",
        "收到进度通知后，不会再收到该 revision 及更早的事件",
    ),
    (
        "watch-from-start",
        "watch 不会推送起始 revision 之前的事件或进度通知",
    ),
    (
        "liveness",
        "全部修复或移交 Leader 后十个选举超时之内，有一个 Leader，其余都是 Follower",
    ),
    (
        "convergence",
        "全部修复后二十个选举超时之内，所有日志相等，且不在联合配置",
    ),
    (
        "recovery",
        "全部修复后，每个请求都能得到正常响应，移交 Leader 期间除外",
    ),
];

/// What one would see if a property broke, in both languages; none if none has that name.
pub fn broken(name: &str) -> Option<(&'static str, &'static str)> {
    let row = BROKEN.iter().find(|row| row.0 == name)?;
    Some((row.1, row.2))
}

/// Name, and what one would see if it broke.
const BROKEN: &[(&str, &str, &str)] = &[
    (
        "election-safety",
        "Two members lead in the same term.",
        "同一任期出现了两个 Leader。",
    ),
    (
        "leader-append-only",
        "An entry vanishes from a leader's own log.",
        "Leader 自己日志里的条目消失了。",
    ),
    (
        "log-matching",
        "Two members have the same entry, but something else before it.",
        "两个成员有同一个条目，它之前的内容却不同。",
    ),
    (
        "leader-completeness",
        "A new leader lacks an entry that was committed.",
        "新 Leader 缺少一个已提交的条目。",
    ),
    (
        "state-machine-safety",
        "One member applies one value where another applies another.",
        "同一索引处，两个成员应用了不同的值。",
    ),
    (
        "equal-stores",
        "`endpoint hashkv` gives other hashes for the same revision.",
        "同一 revision 的 `endpoint hashkv` 结果不同。",
    ),
    (
        "one-vote-per-term",
        "A member votes twice in one term, for two candidates.",
        "一个成员在同一任期投了两票，投给了两个 Candidate。",
    ),
    (
        "durable-promises",
        "A member says yes before its disk knows it.",
        "成员还没落盘就答复了。",
    ),
    (
        "monotonic",
        "A member's term or commit index jumps back.",
        "成员的任期或提交索引后退了。",
    ),
    (
        "index-order",
        "A member applies an entry that isn't committed.",
        "成员应用了尚未提交的条目。",
    ),
    (
        "quorum-commit",
        "An entry counts as committed while most disks lack it.",
        "多数磁盘上还没有的条目被当作已提交。",
    ),
    (
        "own-term-commit",
        "A leader commits an entry of an older term because most members have it.",
        "Leader 因为多数成员有旧任期的条目，就提交了它。",
    ),
    (
        "one-change-at-a-time",
        "A second member change begins before the first is applied.",
        "上一次成员变更还没应用，下一次就开始了。",
    ),
    (
        "change-after-election",
        "A new leader changes members before it knows who they are.",
        "新 Leader 还不清楚有哪些成员，就开始变更成员。",
    ),
    (
        "configuration-steps",
        "Two voting members come or go at once.",
        "一次增减了两个投票成员。",
    ),
    (
        "durability",
        "A put said OK, and after a crash its key is gone.",
        "put 返回了 OK，崩溃之后 key 却不见了。",
    ),
    (
        "read-safety",
        "A get gives the old value after another client's put said OK.",
        "别的客户端 put 已返回 OK，get 仍读到旧值。",
    ),
    (
        "linearizability",
        "No order of all requests explains what clients were told.",
        "没有任何顺序能解释客户端收到的响应。",
    ),
    (
        "no-disruption",
        "A member comes back, and a healthy leader has to step down.",
        "一个成员恢复连接后，正常的 Leader 被迫退位。",
    ),
    (
        "lease-not-early",
        "Keys are deleted while their lease still has time left.",
        "租约还有剩余时间，key 就被删除了。",
    ),
    (
        "lease-not-late",
        "A lease is long over, and its keys are still there.",
        "租约早已到期，key 却还在。",
    ),
    (
        "lease-by-leader",
        "A follower lets a lease run out by its own clock.",
        "Follower 按自己的时钟让租约到期了。",
    ),
    (
        "watch-ordered",
        "A watch tells r8 before r7.",
        "watch 先推送 r8，后推送 r7。",
    ),
    (
        "watch-unique",
        "A watch tells the same event twice.",
        "watch 把同一事件推送了两次。",
    ),
    (
        "watch-atomic",
        "One half of a transaction arrives before the other.",
        "一个事务的事件分两次到达。",
    ),
    (
        "watch-reliable",
        "An event never arrives.",
        "有一个事件始终没有到达。",
    ),
    (
        "watch-resumable",
        "After a break the events in between are missing.",
        "断开重连后，中间的事件丢了。",
    ),
    (
        "watch-bookmarkable",
        "After the notice “all up to r9” an event of r9 still comes.",
        "收到“已推送到 r9”的通知后，又来了 r9 的事件。",
    ),
    (
        "watch-from-start",
        "A watch from r100 is notified of progress to r9, and resumes there after a reconnect.",
        "从 r100 开始的 watch 收到了 r9 的进度通知，重连后便从那里继续。",
    ),
    (
        "liveness",
        "All is repaired, and still nobody leads.",
        "故障全部修复，仍然选不出 Leader。",
    ),
    (
        "convergence",
        "All is repaired, and the logs stay different.",
        "故障全部修复，各成员的日志仍不相同。",
    ),
    (
        "recovery",
        "All is repaired, and requests still fail.",
        "故障全部修复，请求仍然失败。",
    ),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_property_is_told_in_both_languages() {
        for of in Property::ALL {
            let name = of.name();
            let says = property(name).map_or("", |row| row.1);
            let seen = broken(name).unwrap_or_default();
            assert!(![says, seen.0, seen.1].contains(&""), "{name}");
        }
    }
}
