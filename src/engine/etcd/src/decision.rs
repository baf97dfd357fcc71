//! What a server decides besides Raft, with the numbers it used.
//!
//! A decision is noted where it is made. Each names etcd's place ([`Decision::source`]).

use raft::places;
use units::{Index, LeaseId, Micros, sentences};

/// A decision of one member's server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    /// Too much is committed here and not applied: nothing more is proposed.
    TooManyRequests {
        /// The commit index.
        committed: Index,
        applied: Index,
        /// How far they may be apart.
        max: u64,
    },
    /// A request is too large to be proposed.
    RequestTooLarge {
        /// Bytes at most.
        max: u64,
    },
    /// The backend has no room for a request: an alarm is raised.
    NoSpace {
        /// Bytes of the backend.
        size: u64,
        /// What the request is charged with.
        cost: u64,
        /// Bytes that the backend may have.
        quota: u64,
    },
    /// A request waits here: no leader is known to propose it to.
    WaitsForLeader {
        /// How long the server waits at most.
        patience: Micros,
    },
    /// A request was proposed, or waited for a leader, for too long.
    GivesUp {
        /// How long it took.
        waited: Micros,
        /// How long the server waits.
        patience: Micros,
        /// Whether it never was proposed.
        blocked: bool,
    },
    /// A learner answers only reads of its own store and questions about itself.
    LearnerRefuses,
    /// Watches are ended: their member has known no leader for too long.
    WatchesEnd {
        /// How many streams.
        streams: u32,
        /// Since when no leader is known.
        leaderless: Micros,
        /// How long that may be.
        patience: Micros,
    },
    /// A new leader watches over leases: each gets its full time again, and more.
    LeasesExtended {
        /// How many.
        leases: u64,
        /// How much more.
        extension: Micros,
    },
    /// A lease ran out; its revocation is proposed.
    LeaseExpired {
        lease: LeaseId,
        /// The time it was granted, in seconds.
        ttl: i64,
        /// How long ago it ran out.
        overdue: Micros,
    },
    /// A change of members is refused: too few would have started.
    TooFewStarted {
        /// Voters that have started.
        started: u32,
        voters: u32,
    },
    /// A change of members is refused: too few have been connected for a while.
    TooFewHealthy {
        /// Voters that are healthy, itself included.
        healthy: u32,
        voters: u32,
        /// How many the change takes.
        needed: u32,
    },
    /// A learner is not promoted: it lacks too much of the leader's log.
    LearnerLags {
        matched: Index,
        /// What the leader holds.
        own: Index,
    },
}

const V3: &str = "etcdserver/v3_server.go";
const SERVER: &str = "etcdserver/server.go";

impl Decision {
    places! {
        Self::TooManyRequests { .. } => "too-many-requests", V3, "processInternalRaftRequestOnce";
        Self::RequestTooLarge { .. } => "request-too-large", V3, "processInternalRaftRequestOnce";
        Self::NoSpace { .. } => "no-space", "api/v3rpc/quota.go", "check";
        Self::WaitsForLeader { .. } => "waits-for-leader", "raft/node.go", "stepWait";
        Self::GivesUp { .. } => "gives-up", SERVER, "parseProposeCtxErr";
        Self::LearnerRefuses =>
            "learner-refuses", "api/v3rpc/interceptor.go", "newUnaryInterceptor";
        Self::WatchesEnd { .. } => "watches-end", "api/v3rpc/interceptor.go", "monitorLeader";
        Self::LeasesExtended { .. } => "leases-extended", "lease/lessor.go", "Promote";
        Self::LeaseExpired { .. } => "lease-expired", "lease/lessor.go", "revokeExpiredLeases";
        Self::TooFewStarted { .. } => "too-few-started", SERVER, "mayAddMember, mayRemoveMember";
        Self::TooFewHealthy { .. } => "too-few-healthy", SERVER, "mayAddMember, mayRemoveMember";
        Self::LearnerLags { .. } => "learner-lags", SERVER, "isLearnerReady";
    }
}

sentences! { Decision:
    Self::TooManyRequests { committed, applied, max } => [committed, applied, max]
        "Proposes nothing more: {committed} is committed and {applied} applied, more than {max} \
         apart.",
        "不再提议：已提交到 {committed}，只应用到 {applied}，相差超过 {max}。";
    Self::RequestTooLarge { max } => [max]
        "Refuses a request of more than {max} bytes.",
        "拒绝超过 {max} 字节的请求。";
    Self::NoSpace { size, cost, quota } => [size, cost, quota]
        "Refuses a request and raises the alarm: {size} bytes and {cost} more are not below \
         {quota}.",
        "拒绝请求并触发告警：已用 {size} 字节，再加 {cost} 就达到上限 {quota}。";
    Self::WaitsForLeader { patience } => [patience]
        "A request waits, for {patience} ms at most: no leader is known to propose it to.",
        "还不知道谁是 Leader：请求最多等待 {patience} 毫秒。";
    Self::GivesUp { waited, patience, blocked } => [waited, patience, blocked]
        "Gives up on a request after {waited} ms of {patience} ms: it {blocked|was proposed but \
         not applied|never was proposed}.",
        "放弃一个请求，已过 {waited} 毫秒，限度 {patience} 毫秒：它{blocked|已提议但没有应用|从未被提议}。";
    Self::LearnerRefuses =>
        "Refuses a request: a learner answers only for its own store.",
        "拒绝请求：Learner 只响应对自己存储的读取。";
    Self::WatchesEnd { streams, leaderless, patience } => [streams, leaderless, patience]
        "Ends {streams} watches: no leader for {leaderless} ms, {patience} ms are allowed.",
        "结束 {streams} 个监听：已 {leaderless} 毫秒没有 Leader，限度 {patience} 毫秒。";
    Self::LeasesExtended { leases, extension } => [leases, extension]
        "Watches over {leases} leases from now on: each has its full time again, and {extension} \
         ms more.",
        "接管 {leases} 个租约：TTL 全部重新计时，并多给 {extension} 毫秒。";
    Self::LeaseExpired { lease, ttl, overdue } => [lease, ttl, overdue]
        "Revokes lease {lease}: its {ttl} s ran out {overdue} ms ago.",
        "撤销租约 {lease}：它的 {ttl} 秒在 {overdue} 毫秒前用完。";
    Self::TooFewStarted { started, voters } => [started, voters]
        "Refuses a member change: {started} of {voters} voters have started, too few for a quorum \
         after it.",
        "拒绝成员变更：{voters} 个投票成员中只有 {started} 个已启动，变更后不足多数派。";
    Self::TooFewHealthy { healthy, voters, needed } => [healthy, voters, needed]
        "Refuses a member change: {healthy} of {voters} voters have been connected for long \
         enough, and it takes {needed}.",
        "拒绝成员变更：{voters} 个投票成员中有 {healthy} 个连通得够久，需要 {needed} 个。";
    Self::LearnerLags { matched, own } => [matched, own]
        "Does not promote a learner: it holds {matched}, less than nine tenths of {own}.",
        "不提升 Learner：它持有到 {matched}，不到 {own} 的九成。";
}
