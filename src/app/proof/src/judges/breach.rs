//! What exactly is wrong, as values.

use crate::linear::Explanation;
use etcd::api::EventType;
use raft::Configuration;
use units::{Index, LeaseId, NodeId, Term, sentences};

sentences! {
    /// Who broke a property, and how.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Breach;

    Log(breach: LogBreach) "{breach}";
    Client(untruth: Untruth) "{untruth}";

    NoLeader(within: u64, all: Vec<String>)
        "{within} election timeouts after all is repaired: {all}",
        "全部修复 {within} 个选举超时之后：{all}";
    LogsDiffer(within: u64, id: NodeId, has: Index, before: Index, common: Index)
        "{within} election timeouts after all is repaired {id} has committed {has}; {before} was \
         before, or its log differs at {common}",
        "全部修复 {within} 个选举超时之后，{id} 已提交到 {has}，而之前已提交到 {before}；\
         或者它的日志在 {common} 处不同";
    StaysJoint "a joint configuration is not left", "没有离开联合配置";
    Waits "a question is still open", "还有请求没有得到响应";
    NotOneLeader "not exactly one member leads", "Leader 不是正好一个";
    Lags "a member lags", "有成员落后";
    Differ "members differ", "各成员的内容不同";

    SecondChange(name: String, index: Index, other: Index)
        "{name} appends a change at {index} while the one at {other} is not applied",
        "{name} 在 {index} 追加成员变更，而 {other} 的变更还没有应用";
    EarlyChange(name: String, index: Index, applied: Index, elected: Index)
        "{name} appends a change at {index} with {applied} applied, elected with {elected}",
        "{name} 在 {index} 追加成员变更时只应用到 {applied}，而当选时的日志到 {elected} 为止";
    ChangesAlone(name: String)
        "the configuration of {name} changes, and it applied no change",
        "{name} 的配置变了，却没有应用任何成员变更";
    StepsTooFar(name: String, old: Configuration, new: Configuration)
        [name, old = format!("{old:?}"), new = format!("{new:?}")]
        "{name} steps from {old} to {new} with one change",
        "{name} 只用一次变更就从 {old} 变为 {new}";

    ExpiresUnled(name: String, id: LeaseId)
        "{name} lets lease {id} run out and does not lead",
        "{name} 不是 Leader，却让租约 {id} 到期";
    ExpiresEarly(name: String, id: LeaseId, now: u64, since: u64, ttl: u64)
        "{name} lets lease {id} run out at {now} us, renewed at {since} us for {ttl} s",
        "{name} 在 {now} µs 让租约 {id} 到期，而它在 {since} µs 续租了 {ttl} 秒";
    ForgetsLease(name: String, id: LeaseId, end: u64)
        "{name} leads and forgets lease {id}, due by {end} us",
        "{name} 是 Leader，却漏掉了租约 {id}：最晚应在 {end} µs 撤销它";

    BothLead(name: String, other: NodeId, term: Term)
        "{name} and {other} both lead t{term}",
        "{name} 和 {other} 都是 t{term} 的 Leader";
    VotesTwice(name: String, first: NodeId, to: NodeId, term: Term)
        "{name} voted for {first} and for {to} in t{term}",
        "{name} 在 t{term} 既投给 {first}，又投给 {to}";
    VotesTooSoon(name: String, to: NodeId, term: Term, vote: NodeId, on_disk: Term)
        "the vote of {name} for {to} in t{term} leaves while its disk says {vote} in t{on_disk}",
        "{name} 在 t{term} 投给 {to} 的票已发出，而它的磁盘上还是在 t{on_disk} 投给 {vote}";
    VotesAnyway(name: String, to: NodeId, term: Term)
        "{name} grants {to} a vote for t{term} although it hears a leader",
        "{name} 仍能收到 Leader 的消息，却在 t{term} 投票给 {to}";
    AcknowledgesTooSoon(name: String, index: Index, term: Term, on_disk: Term)
        "{name} acknowledges {index} in t{term} before it is on its disk, which is in t{on_disk}",
        "{name} 在 t{term} 确认 {index} 时，它还没有落盘：磁盘上的任期是 t{on_disk}";
    Disrupts(name: String, term: Term, leader: String)
        "{name} raises the term to t{term} although a quorum hears {leader}",
        "多数派仍能收到 {leader} 的消息，{name} 却把任期抬高到 t{term}";
}

impl From<LogBreach> for Breach {
    fn from(breach: LogBreach) -> Self {
        Self::Log(breach)
    }
}

impl From<Untruth> for Breach {
    fn from(untruth: Untruth) -> Self {
        Self::Client(untruth)
    }
}

sentences! {
    /// What is wrong with a member's log, or with what it made of it.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum LogBreach;

    OtherEntry(name: String, index: Index, term: Term)
        "{name} has another entry {index} of t{term} than a member had",
        "{name} 的条目 {index}（t{term}）与另一个成员有过的不同";
    OtherBefore(name: String, index: Index, term: Term)
        "{name} has another one before entry {index} of t{term} than a member had",
        "{name} 的条目 {index}（t{term}）的前一条与另一个成员有过的不同";
    CommitsOther(name: String, index: Index, term: Term, first: Term)
        "{name} commits {index} of t{term}, which was committed of t{first} before",
        "{name} 在 {index} 提交了 t{term} 的条目，而之前提交的是 t{first} 的";
    StoreDiffers(name: String, index: Index)
        "{name} differs from what another member had at {index}",
        "{name} 应用到 {index} 时，内容与另一个成员当时的不同";

    GoesBack(what: Rising, name: String, old: String, new: String)
        "the {what} of {name} goes back from {old} to {new}",
        "{name} 的{what}从 {old} 退回到 {new}";
    Rewrites(name: String, term: Term, last: Index)
        "{name} leads t{term} and changed its log at or before {last}",
        "{name} 是 t{term} 的 Leader，却改动了日志中 {last} 或更早的条目";
    Lacks(name: String, term: Term, index: Index, of: Term)
        "{name} leads t{term} without {index} of t{of}, which was committed before",
        "{name} 是 t{term} 的 Leader，却没有之前已提交的 {index}（t{of}）";
    CommitsUnled(name: String, to: Index)
        "{name} commits {to}, and no leader did before",
        "{name} 提交了 {to}，而之前没有 Leader 提交过它";
    CommitsOld(name: String, term: Term, to: Index, of: Term)
        "{name} leads t{term} and commits {to} of t{of} by counting replicas",
        "{name} 是 t{term} 的 Leader，却靠计数提交了 t{of} 的 {to}";
    CommitsAlone(name: String, index: Index, having: Vec<String>)
        "{name} commits {index}, which is on the disks of {having} alone",
        "{name} 提交了 {index}，而磁盘上有它的只有 {having}";
    OutOfOrder(name: String, applied: Index, state: Index, committed: Index, last: Index)
        "{name} applied {applied} ({state}), committed {committed}, has {last}",
        "{name} 已应用 {applied}（{state}），已提交 {committed}，最后一条是 {last}";
}

sentences! {
    /// What must never go back.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Rising;

    Disk "disk", "磁盘";
    Term "term", "任期";
    Committed "commit index", "提交索引";
    Applied "applied index", "应用索引";
    State "state's index", "状态的索引";
}

sentences! {
    /// What a client was told and cannot be true, or was not told.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Untruth;

    Stale(call: u32, client: u64, revision: i64, seen: i64)
        "call {call} of client {client} is answered at revision {revision}, asked when {seen} was \
         applied",
        "客户端 {client} 的请求 {call} 在 revision {revision} 得到响应，而发出时已应用到 {seen}";
    Fails(request: String, error: String)
        "all is repaired, and {request} fails: {error}",
        "全部修复之后，{request} 失败：{error}";
    WroteBelow(request: String, revision: i64, floor: i64)
        "{request} made revision {revision}, after {floor} was seen",
        "{request} 写入 revision {revision}，而之前已见过 {floor}";
    AnsweredBelow(request: String, revision: i64, floor: i64)
        "{request} is answered at revision {revision}, after {floor} was seen",
        "{request} 在 revision {revision} 得到响应，而之前已见过 {floor}";
    Lost(write: String) "{write} was acknowledged and is lost", "{write} 已确认，却丢失了";
    NeverSo(read: String, found: String)
        "{read} was answered; the history says {found}",
        "响应是 {read}，而历史中是 {found}";
    NoOrder(why: Explanation) "{why}";

    ToldTwice(event: Told) "a watch tells {event} twice", "watch 把 {event} 推送了两次";
    ToldAfter(event: Told, before: i64)
        "a watch tells {event} after revision {before}",
        "watch 在 revision {before} 之后才推送 {event}";
    ToldAfterProgress(event: Told, to: i64)
        "a watch tells {event} after progress to {to}",
        "watch 在到 {to} 为止的进度通知之后才推送 {event}";
    BeforeStart(revision: i64, start: i64)
        "a watch that starts at revision {start} sent a response for revision {revision}",
        "从 revision {start} 开始的 watch 推送了 revision {revision} 的响应";
    ToldApart(event: Told)
        "a watch tells {event} in another message than its revision",
        "watch 把 {event} 与同一 revision 的事件分在不同的消息里";
    ToldWrong(
        key: String, from: u64, told: usize, wanted: usize, place: usize,
        next: Option<Told>, got: Option<Told>
    )
        "a watch of {key} from {from} told {told} events of {wanted}; event {place} is {next}, \
         told was {got}",
        "从 {from} 开始的 watch {key} 推送了 {told} 个事件，应有 {wanted} 个；\
         事件 {place} 应是 {next}，推送的是 {got}";
}

/// An event that a watch told: its kind, key and revision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Told(pub EventType, pub String, pub i64);

sentences! { Told:
    Self(kind, key, revision) => [kind = format!("{kind:?}"), key, revision]
        "{kind} {key} at {revision}",
        "{kind} {key}（revision {revision}）";
}
