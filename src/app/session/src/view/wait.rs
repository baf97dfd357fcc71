//! Explanations of what a pending command or log entry is waiting for. See [`super`].

use units::{Index, StateHash, Term, sentences};

/// Why an entry of a leader's log is not committed yet (`raft.go`, `maybeCommit`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wait {
    /// The leader doesn't yet know of a quorum of voters that have stored the entry.
    Quorum {
        /// The index of the uncommitted entry.
        index: Index,
        /// The number of voters that the leader knows to have the entry on disk.
        acks: usize,
        /// The quorum size.
        needed: usize,
        /// The names of the voters that haven't acknowledged the entry.
        missing: Vec<String>,
    },
    /// A quorum has the entry, but it is from an earlier term. A leader commits only entries of its
    /// own term by counting replicas (Raft paper §5.4.2).
    OwnTerm {
        /// The index of the uncommitted entry.
        index: Index,
        term: Term,
        /// The leader's current term.
        own: Term,
    },
}

impl Wait {
    /// Returns the index of the uncommitted entry.
    pub const fn index(&self) -> Index {
        match self {
            Self::Quorum { index, .. } | Self::OwnTerm { index, .. } => *index,
        }
    }
}

impl Waiting {
    /// Whether the command cannot get a response unless something changes.
    pub const fn is_stuck(&self) -> bool {
        matches!(
            self,
            Self::Connection { .. } | Self::Tls { .. } | Self::Leader { .. } | Self::Lost
        )
    }

    /// Hashes the fields that change during the wait.
    pub fn hash_into(&self, hash: &mut StateHash) {
        match self {
            Self::Connection { .. } => hash.u64(1),
            Self::Leader { .. } => hash.u64(2),
            Self::Commit(Wait::Quorum { index, missing, .. }) => {
                hash.u64(3).u64(index.0).len(missing.len())
            }
            Self::Commit(Wait::OwnTerm { index, own, .. }) => hash.u64(4).u64(index.0).u64(own.0),
            Self::NextRound { .. } => hash.u64(5),
            Self::ReadIndex { .. } => hash.u64(6),
            Self::OwnTerm { term, .. } => hash.u64(7).u64(term.0),
            Self::Leadership { acks, .. } => hash.u64(8).len(*acks),
            Self::Apply { applied, index, .. } => hash.u64(9).u64(applied.0).u64(index.0),
            Self::Answer => hash.u64(10),
            Self::Forwarded { .. } => hash.u64(11),
            Self::Arrival { .. } => hash.u64(12),
            Self::Lost => hash.u64(13),
            Self::Tls { .. } => hash.u64(14),
        };
    }
}

/// The reason why a pending command has no response yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Waiting {
    /// None of the command's endpoints responds.
    Connection {
        /// The endpoints that the client tried, separated by commas.
        endpoints: String,
        /// The names of the members at those endpoints that are down.
        down: Vec<String>,
    },
    /// TLS cannot succeed: the members use plain HTTP, or the handshake fails.
    Tls {
        /// The endpoints that the client tried, separated by commas.
        endpoints: String,
        /// Whether the command has a timeout.
        ends: bool,
        /// Whether the member uses TLS. [`crate::Session::tls_hint`] says why the handshake fails.
        asks: bool,
    },
    /// The member has no leader to send the proposal or read to.
    Leader {
        /// The name of the member that received the request.
        member: String,
    },
    /// The member has forwarded the request to its last known leader.
    Forwarded {
        /// The name of the member that received the request.
        member: String,
        /// The name of the leader.
        leader: String,
    },
    /// The request's entry has been proposed but is not committed yet.
    Commit(Wait),
    /// A read is queued behind the `ReadIndex` round of earlier reads.
    NextRound {
        /// The name of the member that received the read.
        member: String,
    },
    /// A read's `ReadIndex` request or response is in flight.
    ReadIndex {
        /// The name of the leader.
        leader: String,
    },
    /// A read is waiting for the leader to commit an entry in its own term (etcd's
    /// `pendingReadIndexMessages`).
    OwnTerm {
        /// The name of the leader.
        leader: String,
        term: Term,
    },
    /// A read is waiting for a quorum to confirm that the leader is still the leader (Raft thesis
    /// §6.4).
    Leadership {
        /// The name of the leader.
        leader: String,
        /// The number of voters that have responded, including the leader.
        acks: usize,
        /// The quorum size.
        needed: usize,
    },
    /// A read waits for the member to apply entries up to the read index.
    Apply {
        /// The name of the member that received the read.
        member: String,
        /// The member's applied index.
        applied: Index,
        /// The read index, which the applied index must reach.
        index: Index,
    },
    /// The request is in flight.
    Arrival {
        /// The name of the member that the request was sent to.
        member: String,
    },
    /// The proposal never reached a leader, or its entry was overwritten.
    Lost,
    /// The response is in flight.
    Answer,
}

sentences! { Wait:
    Self::Quorum { acks, needed, missing, .. } => [acks, needed, missing]
        "{acks} confirmed, {needed} needed, waiting for {missing}",
        "已确认 {acks} 台，至少需 {needed} 台，等待 {missing}";
    Self::OwnTerm { term, own, .. } => [term, own]
        "stored on a majority. This entry is from term {term}, so the leader must first commit \
         one from term {own}",
        "已存到多数成员，但属于任期 {term}：Leader 必须先提交一个当前任期 {own} 的条目";
}

sentences! { Waiting:
    Self::Connection { endpoints, down } if down.is_empty() => [endpoints]
        "No response from {endpoints}.",
        "{endpoints} 没有响应。";
    Self::Connection { endpoints, down } => [endpoints, down, count = down.len()]
        "{down} {count||is|are} down. No response from {endpoints}.",
        "{down} 已停止：{endpoints} 没有响应。";
    Self::Tls { endpoints, ends, asks: true } => [endpoints, ends]
        "The command can't connect to {endpoints} with these TLS settings{ends|. The command has no timeout: press Ctrl-C to stop it|}.",
        "使用当前的 TLS 设置无法连接 {endpoints}{ends|。命令不会超时，请按 \
         Ctrl-C 结束|}。";
    Self::Tls { endpoints, ends, .. } => [endpoints, ends]
        "The cluster uses plain HTTP, so this TLS connection to {endpoints} can't succeed{ends|. \
         The command has no timeout: press Ctrl-C to stop it|}.",
        "集群使用明文 HTTP，无法与 {endpoints} 建立 TLS 连接{ends|。命令不会超时，请按 Ctrl-C \
         结束|}。";
    Self::Forwarded { member, leader } => [member, leader]
        "{member} is forwarding the request to {leader}, its last known leader.",
        "{member} 正在把请求转发给它认为的 Leader {leader}。";
    Self::Leader { member } => [member] "{member} has no leader.", "{member} 不知道谁是 Leader。";
    Self::Commit(wait) => [wait, index = wait.index()]
        "Proposed as entry {index}, {wait}.",
        "已提议为条目 {index}，{wait}。";
    Self::NextRound { member } => [member]
        "This read is queued on {member} behind an earlier ReadIndex request.",
        "这次读请求正在 {member} 上排队，等待更早的 ReadIndex 请求完成。";
    Self::ReadIndex { leader } => [leader]
        "The read is waiting for a ReadIndex response from {leader}.",
        "读请求正在等待 {leader} 的 ReadIndex 响应。";
    Self::OwnTerm { leader, term } => [leader, term]
        "The read is waiting for {leader} to commit an entry in its current term {term}.",
        "读请求正在等待 {leader} 提交一个当前任期 {term} 的条目。";
    Self::Leadership { leader, acks, needed } => [leader, acks, needed]
        "The read is waiting for {leader} to confirm that it is still the leader: {acks} of \
         {needed} acks.",
        "读请求正在等待 {leader} 确认自己仍是 Leader：确认 {acks}/{needed}。";
    Self::Apply { member, applied, index } => [member, applied, index]
        "The read is waiting for {member} to apply entry {index} (applied index: {applied}).",
        "读请求正在等待 {member} 应用条目 {index}（已应用到 {applied}）。";
    Self::Arrival { member } => [member]
        "The request is on its way to {member}.",
        "请求正在前往 {member}。";
    Self::Lost =>
        "The write was lost before it was committed, so the request will time out.",
        "这次写入在提交之前就已丢失，请求将会超时。";
    Self::Answer => "The response is on its way.", "响应正在返回。";
}
