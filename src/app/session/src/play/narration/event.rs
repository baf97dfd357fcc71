//! The sentences of the narrated log. Text in backticks is code.

use units::sentences;

sentences! {
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Event;

    Elected(member: String, term: u64, voters: String)
        "{member} is the leader of term {term}, with the votes of {voters}.",
        "{member} 当选 Leader（任期 {term}），{voters} 投了票。";
    NotElected(member: String, votes: usize, needed: usize)
        "{member} asked for votes, and got {votes} of the {needed} that it needs.",
        "{member} 发起选举，需要 {needed} 票，只得到 {votes} 票。";
    Unanswered(member: String, votes: usize, needed: usize, silent: String)
        "{member} got {votes} of the {needed} votes that it needs: no answer from {silent}.",
        "{member} 需要 {needed} 票，只得到 {votes} 票：{silent} 没有回应。";
    LogBehind(voters: String, member: String)
        "{voters} refused {member}’s vote request: {member}’s log is behind.",
        "{voters} 拒绝给 {member} 投票：{member} 的日志落后。";
    LogOlder(voters: String, member: String, term: u64)
        "{voters} refused {member}’s vote request: {member}’s log is behind, and ends in the older term {term}.",
        "{voters} 拒绝给 {member} 投票：{member} 的日志落后，最后一条还是旧任期 {term} 的。";
    LeaderAlive(voters: String, member: String, leader: String)
        "{voters} ignored {member}’s vote request, still regarding {leader} as the leader.",
        "{voters} 不理会 {member} 的拉票：仍然认为 {leader} 是 Leader。";
    AlreadyVoted(voters: String, member: String, term: u64, other: String)
        "{voters} refused {member}’s vote request: the vote for term {term} already went to {other}.",
        "{voters} 拒绝给 {member} 投票：任期 {term} 的票已经投给了 {other}。";
    HasLeader(voters: String, member: String, term: u64, leader: String)
        "{voters} refused {member}’s vote request, having heard that {leader} leads term {term}.",
        "{voters} 拒绝给 {member} 投票：已经知道任期 {term} 的 Leader 是 {leader}。";
    OldTerm(voters: String, member: String, term: u64)
        "{voters} refused {member}’s vote request: term {term} is over.",
        "{voters} 拒绝给 {member} 投票：任期 {term} 已经过去了。";
    PreVoteLost(member: String, votes: usize, needed: usize)
        "{member} got {votes} of the {needed} pre-votes that it needs to start an election.",
        "{member} 需要 {needed} 张预投票才能发起选举，只得到 {votes} 张。";
    PreVoteUnanswered(member: String, votes: usize, needed: usize, silent: String)
        "{member} got {votes} of the {needed} pre-votes that it needs to start an election: no answer from {silent}.",
        "{member} 需要 {needed} 张预投票才能发起选举，只得到 {votes} 张：{silent} 没有回应。";
    PreVoteLogBehind(voters: String, member: String)
        "{voters} refused {member}’s pre-vote request: {member}’s log is behind.",
        "{voters} 拒绝了 {member} 的预投票请求：{member} 的日志落后。";
    PreVoteLogOlder(voters: String, member: String, term: u64)
        "{voters} refused {member}’s pre-vote request: {member}’s log is behind, and ends in the older term {term}.",
        "{voters} 拒绝了 {member} 的预投票请求：{member} 的日志落后，最后一条还是旧任期 {term} 的。";
    PreVoteLeaderAlive(voters: String, member: String, leader: String)
        "{voters} ignored {member}’s pre-vote request, still regarding {leader} as the leader.",
        "{voters} 不理会 {member} 的预投票请求：仍然认为 {leader} 是 Leader。";
    PreVoteTermTaken(voters: String, member: String, term: u64)
        "{voters} refused {member}’s pre-vote request: term {term} has already begun.",
        "{voters} 拒绝了 {member} 的预投票请求：任期 {term} 已经开始了。";
    QuorumLost(member: String, active: u32, voters: u32)
        "{member} stepped down: it reaches only {active} of {voters} members, counting itself.",
        "{member} 主动退位：算上自己，{voters} 个成员里只联系得上 {active} 个。";
    Deposed(member: String, from: String, term: u64)
        "{member} stepped down: {from} told it of the newer term {term}.",
        "{member} 退位：它从 {from} 那里得知已有更新的任期 {term}。";
    StillLeads(member: String) "{member} still reaches a majority, and stays the leader.", "{member} 仍能联系到多数派，继续当 Leader。";
    NoticedNothing(member: String) "{member} has heard of no newer term, and still leads.", "{member} 没听说有新任期，仍以 Leader 自居。";
    ForgotVote(member: String, candidate: String) "{member} has forgotten that it voted for {candidate}.", "{member} 忘了自己投过 {candidate}。";
    EchoIgnored "Its second delivery made no revision.", "第二遍送达没有产生 revision。";
    EchoWrote(revision: u64) "Its second delivery made revision {revision}.", "第二遍送达产生了 revision {revision}。";
    NoLeader "Nothing is copied, because there is no leader.", "现在没有 Leader，所以不会复制任何日志。";

    Committed(write: String) "`{write}` is committed, and its client is told OK.", "`{write}` 已提交，客户端收到 OK。";
    CommittedLate(write: String) "`{write}` is committed, although its client was never told.", "`{write}` 提交了，但客户端并不知情。";
    Pending(write: String, holders: String)
        "`{write}` is pending in the log of {holders}: no majority has confirmed it.",
        "`{write}` 悬在 {holders} 的日志里：还没有得到多数派确认。";
    ReachedNoLog(write: String, member: String) "`{write}` reached no log: {member} cannot reach a leader.", "`{write}` 没有进入任何日志：{member} 联系不上 Leader。";
    NotReached(write: String, members: String) "`{write}` did not reach {members}.", "{members} 没有收到 `{write}`。";
    OnlyInMemory(members: String) "On {members}, it is not on disk yet.", "在 {members} 上，它还没有落盘。";
    Copied(write: String, members: String) "The leader copied `{write}` to {members}.", "Leader 把 `{write}` 复制给了 {members}。";
    OldEntryWaits(member: String, term: u64)
        "{member} does not commit the entry from term {term}: it counts copies only for entries of its own term.",
        "{member} 不提交任期 {term} 的条目：只有自己任期的条目才能靠数副本来提交。";
    Discarded(member: String, write: String, leader: String)
        "{member} discarded `{write}`: the leader {leader} has another entry in its place.",
        "{member} 丢弃了 `{write}`：该位置已被 Leader {leader} 的日志覆盖。";
    LostInCrash(member: String, write: String) "{member} lost `{write}`: it was not on disk.", "{member} 丢了 `{write}`：它没有落盘。";
    LeaseExpired(lease: String, keys: String) "Lease {lease} expired, so etcd deleted `{keys}`.", "租约 {lease} 已到期，etcd 删除了 `{keys}`。";
    EmptyLeaseExpired(lease: String) "Lease {lease} expired. It had no keys.", "租约 {lease} 已到期，它没有关联的 key。";
    AutoCompacted(revision: i64)
        "etcd compacted the history before revision {revision} automatically.",
        "etcd 自动压缩了 revision {revision} 之前的历史。";
    MajorityLost
        "Quorum lost: no majority of the voting members is running and connected.",
        "失去多数派：正常运行且互相连通的投票成员没有过半。";
    MajorityRegained
        "Quorum regained: a majority of the voting members is running and connected.",
        "恢复多数派：过半投票成员正常运行且互相连通。";

    Read(client: String, pairs: String) "{client} read `{pairs}`", "{client} 读到 `{pairs}`";
    Missing(client: String, key: String) "{client} did not find `{key}`", "{client} 没有读到 `{key}`";
    Wrote(client: String, pair: String) "{client} wrote `{pair}`", "{client} 写入 `{pair}`";
    Deleted(client: String, key: String) "{client} deleted `{key}`", "{client} 删除 `{key}`";
    Compacted(client: String, revision: String) "{client} compacted the history before revision {revision}", "{client} 压缩了 revision {revision} 之前的历史";
    TxnSucceeded(client: String, pairs: String) "{client}’s transaction succeeded: `{pairs}`", "{client} 的事务成功：`{pairs}`";
    TxnRefused(client: String, pairs: String) "{client}’s comparison failed, so etcd refused `{pairs}`", "{client} 的比较不成立，etcd 拒绝了 `{pairs}`";
    WatchesFromNow(client: String, key: String) "{client} watches `{key}` from now on", "{client} 从现在起监听 `{key}`";
    Watches(client: String, key: String, revision: String) "{client} watches `{key}` from revision {revision}", "{client} 从 revision {revision} 起监听 `{key}`";
    Received(client: String, event: String) "{client} received `{event}`", "{client} 收到事件 `{event}`";
    TimedOut(client: String, request: String) "{client} timed out on `{request}`", "{client} 的请求超时：`{request}`";
    Failed(client: String, error: String) "{client} got an error: `{error}`", "{client} 收到错误：`{error}`";
    Reported(client: String, text: String) "{client} reports `{text}`", "{client} 报告 `{text}`";
}

impl Event {
    /// Whether the event belongs to a failed election, which recurs until something changes.
    pub const fn may_repeat(&self) -> bool {
        matches!(
            self,
            Self::NotElected(..)
                | Self::Unanswered(..)
                | Self::LogBehind(..)
                | Self::LogOlder(..)
                | Self::LeaderAlive(..)
                | Self::AlreadyVoted(..)
                | Self::HasLeader(..)
                | Self::OldTerm(..)
                | Self::PreVoteLost(..)
                | Self::PreVoteUnanswered(..)
                | Self::PreVoteLogBehind(..)
                | Self::PreVoteLogOlder(..)
                | Self::PreVoteLeaderAlive(..)
                | Self::PreVoteTermTaken(..)
                | Self::OldEntryWaits(..)
        )
    }

    /// Whether a puzzle lists the event. Working out who has a majority is left to the player.
    pub(super) const fn is_narrated(&self) -> bool {
        !matches!(
            self,
            Self::MajorityLost | Self::MajorityRegained | Self::EmptyLeaseExpired(_)
        )
    }

    /// Returns `"good"` for a result, `"bad"` for a refusal or a loss, and otherwise `None`.
    pub const fn tone(&self) -> Option<&'static str> {
        match self {
            Self::Elected(..)
            | Self::Committed(_)
            | Self::CommittedLate(_)
            | Self::MajorityRegained
            | Self::Reported(..) => Some("good"),
            Self::LogBehind(..)
            | Self::LogOlder(..)
            | Self::LeaderAlive(..)
            | Self::AlreadyVoted(..)
            | Self::HasLeader(..)
            | Self::OldTerm(..)
            | Self::PreVoteLogBehind(..)
            | Self::PreVoteLogOlder(..)
            | Self::PreVoteLeaderAlive(..)
            | Self::PreVoteTermTaken(..)
            | Self::QuorumLost(..)
            | Self::Deposed(..)
            | Self::Discarded(..)
            | Self::LostInCrash(..)
            | Self::LeaseExpired(..)
            | Self::MajorityLost
            | Self::TxnRefused(..)
            | Self::TimedOut(..)
            | Self::Failed(..) => Some("bad"),
            _ => None,
        }
    }
}
