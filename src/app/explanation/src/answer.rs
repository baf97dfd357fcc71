//! The heading of an explanation, and the advice below it. Text in backticks is code.

use session::model::{Candidacy, Round, RoundEnd, VoteCount, VoteReason};
use units::{Between, Index, MemberIndex, MemberSet, Term, sentences};

use crate::{Condition, Failure, Quoted, Span};

sentences! {
    /// The heading of an explanation.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Answer;

    Unknown "The replay did not find the cause.", "重放没有找到原因。";

    Committed(leader: MemberIndex, confirmed: MemberSet, voters: usize) [leader, confirmed = confirmed.len(), voters]
        "The request succeeded, because the leader {leader} committed it once {confirmed} of {voters} voting members had confirmed it.",
        "请求成功：{voters} 个投票成员中已有 {confirmed} 个确认存下这个请求，达到多数派，Leader {leader} 随即提交。";
    CommittedInLaterTerm(leader: MemberIndex, term: Term)
        "The request succeeded after an election: {leader} had it in its log, and committed it as the leader of term {term}.",
        "请求在一次选举之后成功：{leader} 的日志里有它，并作为任期 {term} 的 Leader 提交了它。";
    CommittedAgain(old: MemberIndex, member: MemberIndex, leader: MemberIndex, term: Term)
        "The request succeeded after an election: {old} had committed it, but {member} learned of no commit until {leader}, the leader of term {term}, had committed it too.",
        "请求在一次选举之后成功：{old} 已经提交了它，但直到任期 {term} 的 Leader {leader} 也提交了它，{member} 才得知已提交。";
    FailedWhenApplied(error: Failure)
        "The request was committed, but failed when it was applied: `{error}`.",
        "请求已经提交，但在应用时失败：`{error}`。";
    CommittedUnheard(has_failed: bool)
        "The request was committed {has_failed|without a reply to its client so far|although its client got an error}, because it still reached a majority.",
        "{has_failed|客户端还没有收到回复|客户端收到的是错误}，但请求最终复制到了多数派，已经提交。";
    CommittedUnapplied(lacks_majority: bool)
        "The request was committed, so it is safe. It is not applied yet, because no running member knows of the commit{lacks_majority||, and none can learn of it until a majority is back}.",
        "请求已经提交，不会丢失。但正在运行的成员都不知道它已提交，所以还没有应用{lacks_majority||；要等多数派恢复才行}。";
    Safe(holders: MemberSet, lacks_majority: bool)
        "The request is safe, but not committed yet: it is on the disks of {holders}, so no member without it can be elected.{lacks_majority|| It cannot be applied until a majority is back.}",
        "请求不会丢失，但还没有提交：它已在 {holders} 上落盘，没有它的成员无法当选。{lacks_majority||要等多数派恢复才能应用。}";
    Undecided(holders: MemberSet)
        "The request is undecided: it is in the log of {holders}, but no leader has committed it.",
        "请求结果待定：它在 {holders} 的日志里，但还没有 Leader 提交它。";
    UndecidedWithoutMajority(holders: MemberSet, member: MemberIndex, others: MemberSet)
        "The request is undecided: it is in the log of {holders}, but {member} has no majority without {others}.",
        "请求结果待定：它在 {holders} 的日志里，但缺了 {others}，{member} 凑不齐多数派。";
    LeaseGranted(leader: MemberIndex, ttl: i64)
        "A majority stored the new lease, and only the leader {leader} counts down its TTL of {ttl} s.",
        "多数派存下了这个新租约；它 {ttl} 秒的 TTL 只由 Leader {leader} 倒计时。";
    OnItsWay "The request is undecided: it is in no log, but can still reach one.", "请求结果待定：它不在任何日志里，但仍有可能进入。";
    WaitsForLeader(member: MemberIndex) "The request is waiting, because {member} knows no leader.", "请求在等待，因为 {member} 不知道谁是 Leader。";
    NeverProposed(member: MemberIndex)
        "The request had no effect, because {member} knew no leader for as long as it had the request.",
        "请求没有生效，因为 {member} 持有它的期间，一直不知道谁是 Leader。";
    InNoLog "The request had no effect, because it reached no member’s log.", "请求没有生效，因为它没有进入任何成员的日志。";
    Replaced(term: Term)
        "The request had no effect: it was never committed, and the leader of term {term} was elected without it.",
        "请求没有生效：它从未被提交，任期 {term} 的 Leader 当选时没有它。";
    LostWithMembers
        "The request had no effect: it was never applied, and the members that had it lost it.",
        "请求没有生效：它从未被应用，持有它的成员也把它丢了。";
    EntryApplied(index: Index) "The leader made entry {index} itself, and it was applied like any write.", "条目 {index} 由 Leader 自己发起，和其他写入一样被应用。";

    Compared(has_succeeded: bool)
        "{has_succeeded|A comparison was false|Every comparison was true}, so the transaction took its {has_succeeded|failure|success} branch.",
        "{has_succeeded|有比较不成立|所有比较都成立}，所以事务执行了{has_succeeded|失败|成功}分支。";
    ComparisonHeld(condition: Condition)
        "The transaction took its success branch, because `{condition}` was true.",
        "事务执行了成功分支，因为 `{condition}` 成立。";
    WasFirstInLine(key: Quoted)
        "The client did not have to wait, because its key `{key}` was the oldest under its prefix.",
        "客户端不用等待，因为它的 key `{key}` 是该前缀下最早创建的。";
    ComparisonFailed(condition: Condition) [condition, exists = condition.0.found.is_some(), found = condition.0.found.clone().map(Quoted)]
        "The transaction took its failure branch, because `{condition}` was false: {exists|the key did not exist|etcd found `{found}`}.",
        "事务执行了失败分支，因为 `{condition}` 不成立：{exists|这个 key 不存在|实际值是 `{found}`}。";
    WaitsBehind(key: Quoted)
        "The client has to wait for `{key}` to be deleted, because that key is before its own in the lock’s queue.",
        "客户端要等 `{key}` 被删除，因为在锁队列里那个 key 排在它前面。";
    WaitEnded(key: Quoted, revision: u64)
        "The client waited until revision {revision} deleted `{key}`, the key before its own in the lock’s queue.",
        "客户端一直等到 revision {revision} 删除了 `{key}`，也就是锁队列里排在它前面的 key。";

    ReadConfirmed(leader: MemberIndex, acks: u32, voters: u32)
        "The read was linearizable, so the member had every earlier write before it answered: {acks} of {voters} voting members first confirmed that {leader} still led.",
        "这是线性一致读，成员在响应前已经拥有此前的所有写入：{voters} 个投票成员中有 {acks} 个先确认了 {leader} 仍是 Leader。";
    ReadUnconfirmed(leader: MemberIndex)
        "The leader {leader} allowed the read without asking another member.",
        "Leader {leader} 没有询问其他成员就允许了这次读。";
    ReadOwnCopy(member: MemberIndex, revision: u64)
        "The read was serializable: {member} answered from its own copy without a check, and its revision {revision} happened to be the newest on any member.",
        "这是串行化读：{member} 不做确认，直接用自己的副本作答；它的 revision {revision} 恰好是所有成员中最新的。";
    ReadBehind(member: MemberIndex, revision: u64, newest: u64)
        "This serializable read was right, although {member} was behind: its own copy was at revision {revision}, but revision {newest} gives the same result.",
        "这次串行化读的结果是对的，虽然 {member} 落后了：它的副本只到 revision {revision}，但在 revision {newest} 读到的结果也一样。";
    ReadStale(member: MemberIndex, revision: u64, newest: u64)
        "This serializable read was stale: {member} answered from its own copy at revision {revision}, while another member had a different result at revision {newest}.",
        "这次串行化读是过时的：{member} 不做确认，直接用自己的副本作答；它只到 revision {revision}，另一个成员已到 revision {newest}，结果不同。";
    AskedLeader(member: MemberIndex, leader: MemberIndex) "{member} passed the request to the leader {leader}, and relayed its answer.", "{member} 把请求交给 Leader {leader}，再转达它的回答。";
    AnsweredAlone(member: MemberIndex) "{member} handled the request itself, without a log entry.", "{member} 自己处理了这个请求，没有写日志。";
    Answered(member: MemberIndex) "{member} answered the request.", "{member} 回答了这个请求。";

    Watching(member: MemberIndex, key: Quoted)
        "{member} accepted the watch on `{key}`, and serves it from its own copy.",
        "{member} 接受了对 `{key}` 的监听，并用自己的副本提供服务。";
    WatchEvent(member: MemberIndex, revision: u64, is_live: bool)
        "{member} served the watch, and sent the event {is_live|from its history of|as it applied} revision {revision}.",
        "{member} 负责这个监听，{is_live|从它的历史中取出|在应用时发出了} revision {revision} 的事件。";
    Renewed(leader: MemberIndex, ttl: i64)
        "The leader {leader} restarted the lease’s countdown at {ttl} s, without a log entry.",
        "Leader {leader} 把租约的倒计时重置为 {ttl} 秒，没有写日志。";
    RenewedByOldLeader(old: MemberIndex, new: MemberIndex)
        "{old} confirmed the renewal, but it had no effect on the countdown of the newer leader {new}.",
        "{old} 确认了续约，但这对新 Leader {new} 的倒计时没有影响。";
    TimeLeft(leader: MemberIndex, ttl: i64)
        "The {ttl} s came from the countdown on the leader {leader}, which starts again after each renewal and each change of leader.",
        "剩余的 {ttl} 秒来自 Leader {leader} 上的倒计时；每次续约或更换 Leader，它都会从头开始。";
    NoSuchLease "The leader had no such lease: it had expired, was revoked or was never granted.", "Leader 上没有这个租约：它已到期、已被撤销，或从未创建。";
    LeaseWasGone "The renewal failed, because the lease had expired or did not exist.", "续约失败，因为租约已经到期或不存在。";

    Rejected(member: MemberIndex, error: Failure) "{member} rejected the request: `{error}`.", "{member} 拒绝了请求：`{error}`。";
    Failed(member: MemberIndex, error: Failure) "The request to {member} failed: `{error}`.", "发给 {member} 的请求失败：`{error}`。";
    TimedOutOverElection(member: MemberIndex, leader: MemberIndex, waited: Span)
        "The request to {member} timed out during a change of leader: {leader} was elected {waited} after the client had sent it.",
        "发给 {member} 的请求在更换 Leader 期间超时：客户端发出请求 {waited}之后，{leader} 才当选。";
    NoReplyYet(member: MemberIndex) "The client has had no reply from {member}.", "客户端还没有收到 {member} 的回复。";
    Abandoned(member: MemberIndex) "The client stopped waiting before it had a reply from {member}.", "客户端还没收到 {member} 的回复就不再等待了。";
    NoEndpoint "The client could connect to none of its endpoints.", "客户端连不上它的任何一个 endpoint。";
    MemberStopped(member: MemberIndex, is_frozen: bool) "The client got no result, because {member} was {is_frozen|down|frozen}.", "客户端没有得到结果，因为 {member} {is_frozen|没有运行|被冻结了}。";
    NoMajority(member: MemberIndex, others: MemberSet)
        "{member} could not serve the request, because it had no majority without {others}.",
        "{member} 无法处理请求，因为缺了 {others}，它凑不齐多数派。";

    Won(win: Win) [member = win.member, term = win.term, votes = win.votes.len(), voters = win.voters]
        "{member} won term {term}, because it was the first to reach a majority, {votes} of {voters} votes.",
        "{member} 在任期 {term} 当选，因为它最先拿到多数派的票：{voters} 票中的 {votes} 票。";
    WonFirst(win: Win) [member = win.member, term = win.term, votes = win.votes.len(), voters = win.voters]
        "{member} won term {term}, because its random timer ran out first, and it reached a majority, {votes} of {voters} votes.",
        "{member} 在任期 {term} 当选，因为它的随机计时器最先到期，并拿到了多数派的票：{voters} 票中的 {votes} 票。";
    WonAlone(win: Win) [member = win.member, term = win.term]
        "{member} won term {term} with its own vote, because it counted itself as the only voting member.",
        "{member} 凭自己的一票在任期 {term} 当选，因为在它的成员名单里只有它一个投票成员。";
    WonByTransfer(win: Win) [member = win.member, term = win.term, votes = win.votes.len(), voters = win.voters]
        "{member} won term {term}, because the leader told it to take over, and it reached a majority, {votes} of {voters} votes.",
        "{member} 在任期 {term} 当选，因为原 Leader 让它接任，它也拿到了多数派的票：{voters} 票中的 {votes} 票。";
    WonOverStaleLog(win: Win, rival: MemberIndex) [member = win.member, term = win.term, rival]
        "{member} won term {term}: {rival} asked before it, but was refused, because {rival}’s log was behind.",
        "{member} 在任期 {term} 当选：{rival} 在它之前拉过票，但因日志落后而被拒绝。";
    WonPreVote(win: Win) [member = win.member, term = win.term, votes = win.votes.len(), voters = win.voters]
        "{member} won this pre-vote in the end, with {votes} of {voters} voting members, and started term {term}.",
        "{member} 最终赢得了这次预投票（{voters} 个投票成员中的 {votes} 个），随即进入任期 {term}。";
    StillOpen(candidacy: Candidacy, count: VoteCount, silent: MemberSet)
        [member = candidacy.member, is_pre_vote = candidacy.is_pre_vote, votes = count.votes, needed = count.needed, silent, is_any_silent = !silent.is_empty()]
        "This round is not over: {member} has {votes} of the {needed} {is_pre_vote|votes|pre-votes} that it needs{is_any_silent||, and no answer from {silent} yet}.",
        "这一轮还没有结束：{member} 需要 {needed} {is_pre_vote|票|张预投票}，目前有 {votes} {is_pre_vote|票|张}{is_any_silent||，{silent} 还没有回应}。";
    Lost(loss: Loss) "{loss}";
    LostQuorum(member: MemberIndex, silent: MemberSet, waited_for_disk: bool)
        "{member} stepped down, because it had no response from {silent} for an election timeout.{waited_for_disk|| Its own slow disk had held up its heartbeats.}",
        "{member} 退位，因为整整一个选举超时都没有收到 {silent} 的回应。{waited_for_disk||它自己的慢磁盘拖住了它的心跳。}";
    Deposed(member: MemberIndex, from: MemberIndex, term: Term)
        "{member} stepped down, because a message from {from} had the newer term {term}.",
        "{member} 退位，因为 {from} 的消息带着更新的任期 {term}。";
    Reach(group: usize, voters: usize) [group, voters, needed = voters / 2 + 1]
        "A majority is {needed} of the {voters} voting members, and the best connected one reached {group}, counting itself.",
        "多数派是 {voters} 个投票成员中的 {needed} 个，而连通最好的成员算上自己能联系到 {group} 个。";
    NobodyRuns "No voting member was running.", "没有任何投票成员在运行。";
    MembershipDisputed
        "The running members had different lists of voting members, so each counted its own majority.",
        "正在运行的成员各自的投票成员名单不同，所以各算各的多数派。";
    OldEntryWaits(leader: MemberIndex, term: Term)
        "{leader} did not commit the entry of term {term} yet: a leader counts copies only for entries of its own term, because an older one could still be overwritten.",
        "{leader} 暂不提交任期 {term} 的条目：Leader 只为自己任期的条目数副本，因为旧任期的条目仍可能被覆盖。";
    Expired(ttl: Span)
        "The lease expired, because the leader got no renewal within its TTL of {ttl}.",
        "租约到期，因为 Leader 在 {ttl}的 TTL 内没有收到续约。";
    /// `lived` ends when the lease was removed.
    ExpiredLate(ttl: Span, lived: Option<Span>, was_renewed: bool)
        [ttl, is_known = lived.is_some(), lived, was_renewed]
        "The lease outlived its TTL of {ttl}{is_known||, lasting {lived} from its {was_renewed|grant|last renewal}}, because a new leader restarted the countdown.",
        "租约的 TTL 是 {ttl}，却{is_known|活得更久|在{was_renewed|创建|最后一次续约}后存活了 {lived}}，因为新 Leader 重置了倒计时。";
    /// `others` is empty if the leader had its majority.
    RevokeWaited(waited: Span, leader: MemberIndex, others: MemberSet) [waited, leader, others, lacked_majority = !others.is_empty()]
        "The lease lasted another {waited} after {leader} found it expired, because removing it is a write, {lacked_majority|which was committed only after an election|and {leader} had no majority without {others}}.",
        "{leader} 发现租约到期之后，它又存在了 {waited}，因为撤销租约也是一次写入，{lacked_majority|要等一次选举之后才得以提交|而缺了 {others}，{leader} 凑不齐多数派}。";
}

/// A round that was won.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Win {
    pub member: MemberIndex,
    pub term: Term,
    pub votes: MemberSet,
    pub voters: usize,
}

impl Win {
    pub(crate) const fn of(round: &Round) -> Self {
        Self {
            member: round.candidacy.member,
            term: round.candidacy.term,
            votes: round.votes,
            voters: round.voters.len(),
        }
    }
}

/// A round that can no longer be won, with reasons that together account for that.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Loss {
    pub candidacy: Candidacy,
    pub round: sim::DecisionId,
    pub reasons: Vec<LossReason>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LossReason {
    Refused(MemberSet, VoteReason),
    Silent(MemberSet),
    Beaten(MemberIndex),
    /// The candidate started another round, while the answers of these voters could still come.
    AskedAgain(MemberSet),
    /// The candidate became a follower, without an answer from these voters.
    Followed(MemberSet),
    /// The candidate's process ended, without an answer from these voters.
    Stopped(MemberSet),
}

impl LossReason {
    pub(crate) const fn voter_count(&self) -> usize {
        match self {
            Self::Refused(voters, _) => voters.len(),
            _ => 0,
        }
    }
}

impl Loss {
    /// Returns `None` for a round that is open or won.
    pub(crate) fn of(round: &Round) -> Option<Self> {
        let (silent, count) = (round.silent(), round.count());
        let last = match round.end?.0 {
            RoundEnd::Won => return None,
            RoundEnd::Beaten(winner) => LossReason::Beaten(winner),
            RoundEnd::AskedAgain if count.votes + round.late.len() >= count.needed => {
                LossReason::AskedAgain(round.late)
            }
            RoundEnd::AskedAgain | RoundEnd::NoMajority => LossReason::Silent(silent),
            RoundEnd::Followed => LossReason::Followed(silent),
            RoundEnd::Stopped => LossReason::Stopped(silent),
        };
        // Refusals are no reason if the silent voters alone left no majority.
        let do_refusals_matter = last != LossReason::Silent(silent)
            || round.is_lost_by_refusals()
            || count.votes + round.refusals.len() >= count.needed;
        let refusals = round
            .refusals_by_reason()
            .into_iter()
            .filter(|_| do_refusals_matter);
        let refusals = refusals.map(|(voters, reason)| LossReason::Refused(voters, reason));
        Some(Self {
            candidacy: round.candidacy,
            round: round.id,
            reasons: refusals
                .chain((!round.is_lost_by_refusals()).then_some(last))
                .collect(),
        })
    }
}

sentences! { Loss:
    Self { candidacy: Candidacy { member, term, is_pre_vote }, reasons, .. } => [member, term, is_pre_vote, reasons = Between(["; ", "；"], reasons)]
        "{member} did not win {is_pre_vote|term {term}|this pre-vote}: {reasons}.",
        "{member} {is_pre_vote|没有在任期 {term} 当选|没有赢得这次预投票}：{reasons}。";
}

sentences! { LossReason:
    Self::Refused(voters, VoteReason::LogBehind | VoteReason::LogOlder(_)) => [voters] "its log was behind, so {voters} refused", "它的日志落后，所以 {voters} 拒绝了它";
    Self::Refused(voters, VoteReason::LeaderAlive(leader)) => [voters, leader]
        "{voters} ignored it, still regarding {leader} as the leader",
        "{voters} 仍然认为 {leader} 是 Leader，没有理会它";
    Self::Refused(voters, VoteReason::VotedFor(other)) => [voters, other] "{voters} had voted for {other}", "{voters} 已经投给了 {other}";
    Self::Refused(voters, VoteReason::HasLeader(leader)) => [voters, leader] "{voters} had heard that {leader} led that term", "{voters} 已经知道该任期的 Leader 是 {leader}";
    Self::Refused(voters, VoteReason::TermTaken) => [voters] "{voters} had already reached the term that it asked for", "{voters} 已经进入了它想要的任期";
    Self::Refused(voters, VoteReason::Unknown) => [voters] "{voters} refused", "{voters} 拒绝了它";
    Self::Silent(voters) => [voters] "it got no answer from {voters}", "它没有收到 {voters} 的回应";
    Self::Beaten(winner) => [winner] "{winner} reached a majority first", "{winner} 先拿到了多数派的票";
    Self::AskedAgain(late) => [late, is_any = !late.is_empty()]
        "it started another round before {is_any|its own vote was on disk|an answer from {late} could arrive}",
        "还没等到{is_any|自己的票落盘| {late} 的回应}，它就发起了下一轮";
    Self::Followed(silent) => [silent, is_any = !silent.is_empty()]
        "it heard of a leader or a newer term{is_any|| before it had an answer from {silent}}",
        "{is_any||还没收到 {silent} 的回应，}它就得知了 Leader 或更新的任期";
    Self::Stopped(silent) => [silent, is_any = !silent.is_empty()]
        "it went down{is_any|| before it had an answer from {silent}}",
        "{is_any||还没收到 {silent} 的回应，}它就停止了运行";
}

sentences! {
    /// What a real client or operator should do after a failure.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Advice;

    CheckBeforeRetrying
        "Unlike the simulator, a real client cannot tell whether such a write took effect. Repeat it only if that is harmless, or inside a transaction that compares the key’s revision.",
        "模拟器知道结果，真实的客户端却无法知道这样的写入是否生效。仅在操作幂等时直接重试；否则用事务比较 revision（CAS）后再写。";
    RestoreMajorityAndCheck
        "Use a member that reaches a majority, or restore one. A real client cannot tell whether the write took effect, so repeat it only if that is harmless.",
        "改用能联系到多数派的成员，或先恢复多数派。真实的客户端无法知道写入是否生效，所以仅在操作幂等时直接重试。";
    UseAllEndpoints
        "Connect to a member that is running, and retry there. A client can do that only if it has that member’s endpoint.",
        "连接到正在运行的成员再重试。客户端要有那个成员的 endpoint 才能做到。";
    StartMajority "Start or resume members until a majority is running, and then retry.", "先启动或恢复成员，直到多数派在运行，再重试。";
    RestoreMajority
        "Use a member that reaches a majority. If there is none, restart or reconnect members first.",
        "改用能联系到多数派的成员。如果没有，先重启成员或恢复网络。";
}
