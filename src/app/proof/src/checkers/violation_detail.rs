//! The details of an invariant violation, with English and Chinese messages.

use crate::linearizability::Explanation;
use etcd::api::EventType;
use raft::Configuration;
use units::{Index, LeaseId, NodeId, Term, sentences};

sentences! {
    /// The details of an invariant violation: the member or request involved, and what went wrong.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum ViolationDetail;

    Log(breach: LogViolation) "{breach}";
    Client(untruth: ClientViolation) "{untruth}";

    NoLeader(within: u64, all: Vec<String>)
        "the members still do not agree on a leader {within} election timeouts after all faults \
         were healed: {all}",
        "所有故障恢复后已过 {within} 个选举超时，各成员仍未就 Leader 达成一致：{all}";
    LogsDiffer(within: u64, id: NodeId, has: Index, before: Index, common: Index)
        "{id} has not caught up {within} election timeouts after all faults were healed: its \
         commit index ({has}) is below {before}, or its log differs at entry {common}",
        "所有故障恢复后已过 {within} 个选举超时，{id} 仍未追上：它的提交索引（{has}）低于 \
         {before}，或者日志在条目 {common} 处不一致";
    StaysJoint "the cluster is stuck in a joint configuration", "集群一直没有退出联合配置";
    Waits "a request is still pending", "还有请求没有得到响应";
    NotOneLeader "the cluster does not have exactly one leader", "集群没有 Leader，或有多个 Leader";
    Lags "a member has not caught up", "有成员落后";
    Differ "the members have different data", "各成员的数据不一致";

    SecondChange(name: String, index: Index, other: Index)
        "{name} appended a membership change at index {index} before the previous change at index \
         {other} was applied",
        "{name} 在索引 {index} 追加了成员变更，而索引 {other} 的上一次变更尚未应用";
    EarlyChange(name: String, index: Index, applied: Index, elected: Index)
        "{name} appended a membership change at index {index} before applying all entries from \
         before its election (applied up to {applied} of {elected})",
        "{name} 还没应用完当选前的条目，就在索引 {index} 追加了成员变更（需要应用到 {elected}，\
         实际只到 {applied}）";
    ChangesAlone(name: String)
        "{name}'s configuration changed although it applied no membership change",
        "{name} 的配置变了，却没有应用任何成员变更";
    StepsTooFar(name: String, old: Configuration, new: Configuration)
        [name, old = format!("{old:?}"), new = format!("{new:?}")]
        "{name} went from configuration {old} to {new} in a single membership change",
        "{name} 只用一次成员变更就从配置 {old} 变为 {new}";

    ExpiresUnled(name: String, id: LeaseId)
        "{name} expired lease {id} although it is not the leader",
        "{name} 不是 Leader，却让租约 {id} 到期";
    ExpiresEarly(name: String, id: LeaseId, now: u64, since: u64, ttl: u64)
        "{name} expired lease {id} too early, at {now} µs: it was renewed at {since} µs with a TTL \
         of {ttl} s",
        "{name} 在 {now} µs 提前让租约 {id} 到期：该租约在 {since} µs 续约过，TTL 为 {ttl} 秒";
    ForgetsLease(name: String, id: LeaseId, end: u64)
        "leader {name} did not revoke expired lease {id} by the deadline of {end} µs",
        "Leader {name} 没有在 {end} µs 的期限前撤销已到期的租约 {id}";

    BothLead(name: String, other: NodeId, term: Term)
        "{name} and {other} were both elected leader in term {term}",
        "{name} 和 {other} 都当选了任期 {term} 的 Leader";
    VotesTwice(name: String, first: NodeId, to: NodeId, term: Term)
        "{name} voted for both {first} and {to} in term {term}",
        "{name} 在任期 {term} 既投票给 {first}，又投票给 {to}";
    VotesTooSoon(name: String, to: NodeId, term: Term, vote: NodeId, on_disk: Term)
        "{name} sent its vote for {to} in term {term} before saving it to disk (on disk: vote \
         {vote}, term {on_disk})",
        "{name} 在任期 {term} 投给 {to} 的票还没落盘就发出了（磁盘上：投给 {vote}，任期 \
         {on_disk}）";
    VotesAnyway(name: String, to: NodeId, term: Term)
        "{name} voted for {to} in term {term} while still in contact with a leader",
        "{name} 仍能收到 Leader 的消息，却在任期 {term} 投票给 {to}";
    AcknowledgesTooSoon(name: String, index: Index, term: Term, on_disk: Term)
        "{name} acknowledged entry {index} in term {term} before saving it to disk (the term on \
         disk is {on_disk})",
        "{name} 在任期 {term} 确认了尚未落盘的条目 {index}（磁盘上的任期是 {on_disk}）";
    Disrupts(name: String, term: Term, leader: String)
        "{name} increased the term to {term} while leader {leader} still had an active quorum",
        "Leader {leader} 仍与多数成员保持联系，{name} 却把任期增加到 {term}";
}

impl From<LogViolation> for ViolationDetail {
    fn from(violation: LogViolation) -> Self {
        Self::Log(violation)
    }
}

impl From<ClientViolation> for ViolationDetail {
    fn from(violation: ClientViolation) -> Self {
        Self::Client(violation)
    }
}

sentences! {
    /// A violation in a member's log, or in the state that the member built from it.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum LogViolation;

    OtherEntry(name: String, index: Index, term: Term)
        "entry {index} (term {term}) on {name} differs from the same entry on another member",
        "{name} 上的条目 {index}（任期 {term}）与另一个成员上的不一致";
    OtherBefore(name: String, index: Index, term: Term)
        "{name} and another member both have entry {index} (term {term}), but the preceding \
         entries differ",
        "{name} 和另一个成员都有条目 {index}（任期 {term}），但它的前一个条目不一致";
    CommitsOther(name: String, index: Index, term: Term, first: Term)
        "{name} committed an entry from term {term} at index {index}, where an entry from term \
         {first} was already committed",
        "{name} 在索引 {index} 提交了任期 {term} 的条目，而该索引之前已提交过任期 {first} 的条目";
    StoreDiffers(name: String, index: Index)
        "{name}'s data differs from another member's at the same applied index, {index}",
        "应用索引同为 {index} 时，{name} 的数据与另一个成员的不一致";

    GoesBack(what: MonotonicCounter, name: String, old: String, new: String)
        "{name}'s {what} decreased from {old} to {new}",
        "{name} 的{what}从 {old} 回退到 {new}";
    Rewrites(name: String, term: Term, last: Index)
        "{name}, the leader in term {term}, overwrote or deleted one of its own entries at or \
         before index {last}",
        "任期 {term} 的 Leader {name} 覆盖或删除了自己日志中索引 {last} 或更早的条目";
    Lacks(name: String, term: Term, index: Index, of: Term)
        "{name} is the leader in term {term} but is missing committed entry {index} (term {of})",
        "{name} 是任期 {term} 的 Leader，却缺少已提交的条目 {index}（任期 {of}）";
    CommitsUnled(name: String, to: Index)
        "{name} committed entry {to} before any leader had committed it",
        "{name} 提交了条目 {to}，而此前没有任何 Leader 提交过它";
    CommitsOld(name: String, term: Term, to: Index, of: Term)
        "{name}, the leader in term {term}, committed entry {to} from the earlier term {of} by \
         counting replicas",
        "任期 {term} 的 Leader {name} 仅凭副本数就提交了旧任期 {of} 的条目 {to}";
    CommitsAlone(name: String, index: Index, having: Vec<String>)
        "{name} committed entry {index} without a quorum (members that have it on disk: {having})",
        "{name} 未达到多数派就提交了条目 {index}（已落盘的成员：{having}）";
    OutOfOrder(name: String, applied: Index, state: Index, committed: Index, last: Index)
        "{name}'s indexes are out of order: applied {applied}, state machine {state}, committed \
         {committed}, last {last}",
        "{name} 的索引大小关系不对：应用索引 {applied}，状态机索引 {state}，提交索引 {committed}，\
         最后索引 {last}";
}

sentences! {
    /// A counter that must never decrease.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum MonotonicCounter;

    Disk "term on disk", "已落盘任期";
    Term "term", "任期";
    Committed "commit index", "提交索引";
    Applied "applied index", "应用索引";
    State "state machine index", "状态机索引";
}

sentences! {
    /// A violation that a client can observe: an incorrect or missing response or watch event.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum ClientViolation;

    Stale(call: u32, client: u64, revision: i64, seen: i64)
        "request {call} from client {client} returned revision {revision}, but revision {seen} was \
         already applied when the request was sent",
        "客户端 {client} 的请求 {call} 返回了 revision {revision}，而发出请求时 revision {seen} \
         已经应用";
    Fails(request: String, error: String)
        "{request} failed after all faults were healed: {error}",
        "所有故障恢复后，{request} 仍然失败：{error}";
    WroteBelow(request: String, revision: i64, floor: i64)
        "{request} created revision {revision}, but revision {floor} had already been observed",
        "{request} 生成了 revision {revision}，而此前已观察到 revision {floor}";
    AnsweredBelow(request: String, revision: i64, floor: i64)
        "{request} returned revision {revision}, but revision {floor} had already been observed",
        "{request} 返回了 revision {revision}，而此前已观察到 revision {floor}";
    Lost(write: String) "acknowledged write {write} was lost", "已确认的写入 {write} 丢失了";
    NeverSo(read: String, found: String)
        "a read returned {read}, but the store has {found} at that revision",
        "读取返回了 {read}，而存储在该 revision 的内容是 {found}";
    NoOrder(why: Explanation) "{why}";

    ToldTwice(event: DeliveredEvent) "a watch delivered {event} twice", "监听把 {event} 推送了两次";
    ToldAfter(event: DeliveredEvent, before: i64)
        "a watch delivered {event} out of order, after revision {before}",
        "监听的推送顺序有误：在 revision {before} 之后才推送 {event}";
    ToldAfterProgress(event: DeliveredEvent, to: i64)
        "a watch delivered {event} after a progress notification for revision {to}",
        "监听在 revision {to} 的进度通知之后才推送 {event}";
    BeforeStart(revision: i64, start: i64)
        "a watch that starts at revision {start} sent a response for revision {revision}",
        "从 revision {start} 开始的监听推送了 revision {revision} 的响应";
    ToldApart(event: DeliveredEvent)
        "a watch delivered {event} separately from the other events of the same revision",
        "监听没有把 {event} 与同一 revision 的其他事件一起推送";
    ToldWrong(
        key: String, from: u64, told: usize, wanted: usize, place: usize,
        next: Option<DeliveredEvent>, got: Option<DeliveredEvent>
    )
        "a watch on {key} from revision {from} delivered the wrong events ({told} delivered, \
         {wanted} expected): at position {place}, expected {next} but got {got}",
        "从 revision {from} 开始对 {key} 的监听推送有误（推送 {told} 个事件，应为 {wanted} 个）：\
         位置 {place} 应是 {next}，实际是 {got}";
}

/// An event that a watch delivered: its type, key and revision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeliveredEvent(pub EventType, pub String, pub i64);

sentences! { DeliveredEvent:
    Self(kind, key, revision) => [kind = format!("{kind:?}"), key, revision]
        "{kind} {key} (revision {revision})",
        "{kind} {key}（revision {revision}）";
}
