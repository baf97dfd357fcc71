//! What commands and entries wait for. Plain values; see [`super`].

use units::{Index, StateHash, Term, sentences};

/// Why an entry of a leader's log is not committed yet (`raft.go`, `maybeCommit`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wait {
    /// Too few voters are known to hold it.
    Quorum {
        /// The entry.
        index: Index,
        /// Voters that hold it durably, as the leader knows.
        acks: usize,
        /// How many are needed.
        needed: usize,
        /// The others, by name.
        missing: Vec<String>,
    },
    /// A quorum holds it, but only entries of the leader's own term are counted (paper §5.4.2).
    OwnTerm {
        /// The entry.
        index: Index,
        term: Term,
        /// The leader's term.
        own: Term,
    },
}

impl Wait {
    /// The entry.
    pub const fn index(&self) -> Index {
        match self {
            Self::Quorum { index, .. } | Self::OwnTerm { index, .. } => *index,
        }
    }
}

impl Waiting {
    /// Whether no answer comes while all stays as it is.
    pub const fn is_stuck(&self) -> bool {
        matches!(
            self,
            Self::Connection { .. } | Self::Tls { .. } | Self::Leader { .. } | Self::Lost
        )
    }

    /// Folds in what changes while it waits.
    pub fn fold(&self, hash: &mut StateHash) {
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

/// What a waiting command waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Waiting {
    /// A connection: none of its endpoints answers.
    Connection {
        /// The endpoints tried.
        endpoints: String,
        /// The members there that are down, by name.
        down: Vec<String>,
    },
    /// TLS, which the members here don't speak, or speak with those alone who show a certificate.
    Tls {
        /// The endpoints tried.
        endpoints: String,
        /// Whether it gives up by itself.
        ends: bool,
        /// Whether a member asks for certificates.
        asks: bool,
    },
    /// A leader: the member has none to propose to, or to read from.
    Leader {
        /// The member asked, by name.
        member: String,
    },
    /// The leader that the member knows: it has passed the request on.
    Forwarded {
        /// The member asked, by name.
        member: String,
        /// The leader it knows, by name.
        leader: String,
    },
    /// Its entry: proposed and not yet committed.
    Commit(Wait),
    /// A read: the member asks on behalf of earlier ones, and will ask for this one then.
    NextRound {
        /// The member asked, by name.
        member: String,
    },
    /// A read: its question, or the answer, is on the way to the leader or back.
    ReadIndex {
        /// The leader, by name.
        leader: String,
    },
    /// A read: its leader has committed nothing in its own term (`pendingReadIndexMessages`).
    OwnTerm {
        /// The leader, by name.
        leader: String,
        term: Term,
    },
    /// A read: its leader asks a quorum whether it still leads (thesis §6.4).
    Leadership {
        /// The leader, by name.
        leader: String,
        /// Voters that answered, the leader included.
        acks: usize,
        /// How many are needed.
        needed: usize,
    },
    /// A read: it may be answered from what was committed when it came, once that is applied.
    Apply {
        /// The member asked, by name.
        member: String,
        /// What it has applied.
        applied: Index,
        /// What it must apply.
        index: Index,
    },
    /// Its own request to arrive.
    Arrival {
        /// The member asked, by name.
        member: String,
    },
    /// Nothing that can come: another entry stands in its place. It ends at its time limit.
    Lost,
    /// The answer, which is on its way.
    Answer,
}

sentences! { Wait:
    Self::Quorum { acks, needed, missing, .. } => [acks, needed, missing]
        "{acks} of {needed} acks, waiting for {missing}",
        "确认 {acks}/{needed}，等待 {missing}";
    Self::OwnTerm { term, own, .. } => [term, own]
        "a quorum holds it but it is of term t{term}: only entries of the leader's own term t{own} \
         count",
        "多数派已持有，但它属于任期 t{term}：只有 Leader 自己任期 t{own} 的条目才算数";
}

sentences! { Waiting:
    Self::Connection { endpoints, down } if down.is_empty() => [endpoints]
        "Nobody answers at {endpoints}.",
        "{endpoints} 没有响应。";
    Self::Connection { endpoints, down } => [endpoints, down, count = down.len()]
        "{down} {count||is|are} down: nobody answers at {endpoints}.",
        "{down} 已停止：{endpoints} 没有响应。";
    Self::Tls { endpoints, ends, asks: true } => [endpoints, ends]
        "The member at {endpoints} lets in who shows a certificate that it knows: no answer can \
         come{ends|, and there is no time limit: Ctrl-C ends it|}.",
        "{endpoints} 的成员只接受持有有效证书的客户端：不会有响应{ends|，命令也没有时限：按 Ctrl-C 结束|}。";
    Self::Tls { endpoints, ends, .. } => [endpoints, ends]
        "The members speak http, and this asks {endpoints}: no answer can come{ends|, and it has \
         no time limit: Ctrl-C ends it|}.",
        "成员使用 http，而命令访问的是 {endpoints}：不会有响应{ends|，命令也没有时限：按 Ctrl-C 结束|}。";
    Self::Forwarded { member, leader } => [member, leader]
        "{member} passes it on to {leader}, the leader it knows.",
        "{member} 正把请求转给它所知的 Leader：{leader}。";
    Self::Leader { member } => [member] "{member} knows no leader.", "{member} 不知道谁是 Leader。";
    Self::Commit(wait) => [wait, index = wait.index()]
        "Proposed as {index}, {wait}.",
        "已提议为 {index}，{wait}。";
    Self::NextRound { member } => [member]
        "{member} asks for an earlier read first, then for this one.",
        "{member} 正在为更早的读取询问，之后轮到这次。";
    Self::ReadIndex { leader } => [leader]
        "The read asks {leader} what is committed.",
        "读取正在询问 {leader}：已提交到哪里。";
    Self::OwnTerm { leader, term } => [leader, term]
        "The read waits until {leader} has committed an entry of its own term t{term}.",
        "读取在等 {leader} 先提交一个自己任期 t{term} 的条目。";
    Self::Leadership { leader, acks, needed } => [leader, acks, needed]
        "The read waits until {leader} is sure to lead: {acks} of {needed} acks.",
        "读取在等 {leader} 确认自己仍是 Leader：确认 {acks}/{needed}。";
    Self::Apply { member, applied, index } => [member, applied, index]
        "The read waits until {member} has applied {index}: it is at {applied}.",
        "读取在等 {member} 应用到 {index}：现在是 {applied}。";
    Self::Arrival { member } => [member]
        "The request is on its way to {member}.",
        "请求正在前往 {member}。";
    Self::Lost =>
        "Its entry was replaced: no answer will come, and it ends at its time limit.",
        "它的条目已被替换：不会再有响应，命令到时限就结束。";
    Self::Answer => "The answer is on its way.", "响应正在路上。";
}
