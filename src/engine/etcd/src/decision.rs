//! Decisions that the etcd server makes outside Raft, with the values behind them.
//!
//! Each decision is recorded where it is made. [`Decision::source`] names the matching file and
//! function in etcd.

use raft::places;
use units::{Index, LeaseId, Micros, sentences};

/// A record of a choice that a member's etcd server made outside Raft, such as rejecting a request
/// or revoking an expired lease, with the values behind that choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Decision {
    /// A request is rejected because too many committed entries are waiting to be applied.
    TooManyRequests {
        /// The commit index.
        committed: Index,
        applied: Index,
        /// The largest allowed gap between the two indexes.
        max: u64,
    },
    /// A request is too large to be proposed.
    RequestTooLarge {
        /// The size limit in bytes.
        max: u64,
    },
    /// A request would exceed the backend quota, so the NOSPACE alarm is raised.
    NoSpace {
        /// The backend size in bytes.
        size: u64,
        /// The estimated size of the request in bytes.
        cost: u64,
        /// The backend quota in bytes.
        quota: u64,
    },
    /// A request is waiting because there is no known leader.
    WaitsForLeader {
        /// The request timeout.
        patience: Micros,
    },
    /// A request timed out, either after being proposed or while waiting for a leader.
    GivesUp {
        /// How long the request waited.
        waited: Micros,
        /// The request timeout.
        patience: Micros,
        /// True if the request was never proposed.
        blocked: bool,
    },
    /// A request is rejected because this member is a learner. Learners serve only serializable
    /// reads and status, health, metrics and snapshot requests.
    LearnerRefuses,
    /// Watch streams are closed because the member has had no leader for too long.
    WatchesEnd {
        /// The number of streams closed.
        streams: u32,
        /// How long the member has had no leader.
        leaderless: Micros,
        /// How long streams stay open without a leader.
        patience: Micros,
    },
    /// A new leader takes over the leases, resets each TTL and extends it.
    LeasesExtended {
        /// The number of leases.
        leases: u64,
        /// The time added to each TTL.
        extension: Micros,
    },
    /// A lease expired, and the leader proposes revoking it.
    LeaseExpired {
        lease: LeaseId,
        /// The granted TTL in seconds.
        ttl: i64,
        /// How long ago the lease expired.
        overdue: Micros,
    },
    /// A membership change is rejected because the started voters would not form a quorum.
    TooFewStarted {
        /// Voters that have started.
        started: u32,
        voters: u32,
    },
    /// A membership change is rejected because too few voters have been connected long enough.
    TooFewHealthy {
        /// The number of healthy voters, including this member.
        healthy: u32,
        voters: u32,
        /// The number of healthy voters that the change requires.
        needed: u32,
    },
    /// A learner is not promoted because its log is too far behind the leader's.
    LearnerLags {
        matched: Index,
        /// The leader's own match index.
        own: Index,
    },
}

const V3_SERVER_GO: &str = "etcdserver/v3_server.go";
const SERVER_GO: &str = "etcdserver/server.go";

impl Decision {
    places! {
        Self::TooManyRequests { .. } => "too-many-requests", V3_SERVER_GO, "processInternalRaftRequestOnce";
        Self::RequestTooLarge { .. } => "request-too-large", V3_SERVER_GO, "processInternalRaftRequestOnce";
        Self::NoSpace { .. } => "no-space", "api/v3rpc/quota.go", "check";
        Self::WaitsForLeader { .. } => "waits-for-leader", "raft/node.go", "stepWait";
        Self::GivesUp { .. } => "gives-up", SERVER_GO, "parseProposeCtxErr";
        Self::LearnerRefuses =>
            "learner-refuses", "api/v3rpc/interceptor.go", "newUnaryInterceptor";
        Self::WatchesEnd { .. } => "watches-end", "api/v3rpc/interceptor.go", "monitorLeader";
        Self::LeasesExtended { .. } => "leases-extended", "lease/lessor.go", "Promote";
        Self::LeaseExpired { .. } => "lease-expired", "lease/lessor.go", "revokeExpiredLeases";
        Self::TooFewStarted { .. } => "too-few-started", SERVER_GO, "mayAddMember, mayRemoveMember";
        Self::TooFewHealthy { .. } => "too-few-healthy", SERVER_GO, "mayAddMember, mayRemoveMember";
        Self::LearnerLags { .. } => "learner-lags", SERVER_GO, "isLearnerReady";
    }
}

sentences! { Decision:
    Self::TooManyRequests { committed, applied, max } => [committed, applied, max]
        "Rejects a request: the applied index ({applied}) is more than {max} entries behind the \
         commit index ({committed}).",
        "拒绝请求：应用索引（{applied}）落后提交索引（{committed}）超过 {max} 个条目。";
    Self::RequestTooLarge { max } => [max]
        "Rejects a request that exceeds the size limit of {max} bytes.",
        "拒绝请求：大小超过 {max} 字节的上限。";
    Self::NoSpace { size, cost, quota } => [size, cost, quota]
        "Rejects a request and raises the NOSPACE alarm: the database is {size} bytes, the request \
         needs {cost} more, and the quota is {quota} bytes.",
        "拒绝请求并触发 NOSPACE 告警：数据库已有 {size} 字节，请求还需要 {cost} 字节，而配额是 \
         {quota} 字节。";
    Self::WaitsForLeader { patience } => [patience]
        "Holds a request for up to {patience} ms while waiting for a leader.",
        "当前没有已知的 Leader，请求最多等待 {patience} 毫秒。";
    Self::GivesUp { waited, patience, blocked } => [waited, patience, blocked]
        "Gives up on a request after {waited} ms (the timeout is {patience} ms): the request \
         {blocked|was proposed but has not been applied|was never proposed}.",
        "等待 {waited} 毫秒后放弃请求（超时为 {patience} 毫秒）：该请求{blocked|已提议，\
         但尚未应用|从未被提议}。";
    Self::LearnerRefuses =>
        "Rejects a request: a learner serves only serializable reads and maintenance requests such \
         as status.",
        "拒绝请求：Learner 只处理串行化读和状态查询等维护请求。";
    Self::WatchesEnd { streams, leaderless, patience } => [streams, leaderless, patience]
        "Closes {streams} watch {streams|streams|stream|streams}: this member has had no leader \
         for {leaderless} ms (the limit is {patience} ms).",
        "关闭 {streams} 个监听流：已有 {leaderless} 毫秒没有 Leader（上限为 {patience} 毫秒）。";
    Self::LeasesExtended { leases, extension } => [leases, extension]
        "Takes over {leases} {leases|leases|lease|leases} as the new leader, resets \
         {leases|each|its|each} TTL and adds a grace period of {extension} ms.",
        "作为新 Leader 接管 {leases} 个租约：TTL 全部重新计时，并延长 {extension} 毫秒。";
    Self::LeaseExpired { lease, ttl, overdue } => [lease, ttl, overdue]
        "Revokes lease {lease}: its TTL of {ttl} s expired {overdue} ms ago.",
        "撤销租约 {lease}：它的 TTL（{ttl} 秒）已在 {overdue} 毫秒前到期。";
    Self::TooFewStarted { started, voters } => [started, voters]
        "Rejects a membership change: only {started} of {voters} voters {started|have|has|have} \
         started, too few for a quorum after the change.",
        "拒绝成员变更：{voters} 个投票成员中只有 {started} 个已启动，变更后达不到多数派。";
    Self::TooFewHealthy { healthy, voters, needed } => [healthy, voters, needed]
        "Rejects a membership change: it requires {needed} healthy voters, but only {healthy} of \
         {voters} {healthy|have|has|have} been connected long enough to count as healthy.",
        "拒绝成员变更：需要 {needed} 个健康的投票成员，但 {voters} 个中只有 {healthy} \
         个保持了足够长时间的连接。";
    Self::LearnerLags { matched, own } => [matched, own]
        "Does not promote a learner: the learner has less than 90% of the leader's log (the \
         learner is at entry {matched}, the leader at {own}).",
        "不提升 Learner：它只复制到条目 {matched}，不到 Leader 日志（截至条目 {own}）的 90%。";
}
