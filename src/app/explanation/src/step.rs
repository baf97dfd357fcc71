//! The rows of an explanation. Text in backticks is code.
//!
//! Steps are in the past tense, so that `who` can name one member or several.

use session::model::Candidacy;
use units::{Index, MemberIndex, MemberSet, Term, sentences};

use crate::{Failure, Loss, Span, Win};

sentences! {
    /// One row of an explanation.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Step;

    Asked(member: MemberIndex) "The client sent its request to {member}.", "客户端把请求发给 {member}。";
    Unreachable "The client could connect to none of its endpoints.", "客户端连不上它的任何一个 endpoint。";
    ConnectionBroke(member: MemberIndex) "The client’s connection to {member} broke.", "客户端与 {member} 的连接断开。";
    GaveUp(waited: Span) "The client gave up after {waited}.", "客户端等了 {waited}后放弃。";
    Replied(who: MemberIndex) "{who} replied to the client.", "{who} 回复客户端。";
    RepliedWithError(who: MemberIndex, error: Failure) "{who} replied `{error}`.", "{who} 回复 `{error}`。";
    Decided(who: MemberIndex, decision: etcd::Decision) "{who}: {decision}", "{who}：{decision}";
    WaitedForLeader(who: MemberIndex) "{who} knew no leader, and held the request back.", "{who} 不知道谁是 Leader，请求被挂起。";
    DroppedProposal(who: MemberIndex) "{who} dropped the request instead of adding it to a log.", "{who} 丢弃了请求，没有把它写入日志。";
    Forwarded(who: MemberIndex, leader: MemberIndex) "{who} forwarded the request to {leader}, which it regarded as the leader.", "{who} 把请求转发给它认定的 Leader {leader}。";
    AnsweredMember(who: MemberIndex, member: MemberIndex) "{who} answered {member}.", "{who} 回答了 {member}。";

    Appended(who: MemberIndex, index: Index, term: Term, has_copies: bool)
        "{who} appended the request to its log, as entry {index} of term {term}{has_copies||, and sent copies}.",
        "{who} 把请求追加到日志，成为任期 {term} 的条目 {index}{has_copies||，并复制给 Follower}。";
    SentCopy(who: MemberIndex, member: MemberIndex) "{who} sent the entry to {member}.", "{who} 把条目发给 {member}。";
    Synced(who: MemberIndex) "{who} saved the entry on its own disk.", "{who} 把条目写入自己的磁盘。";
    Confirmed(who: MemberSet, is_synced: bool)
        "{who} {is_synced|confirmed the entry before it was on disk|saved the entry on disk, and confirmed it}.",
        "{who} {is_synced|在条目落盘之前就发出了确认|把条目落盘，然后发出确认}。";
    ConfirmedToNewLeader(who: MemberSet, leader: MemberIndex)
        "{who} confirmed to the new leader {leader} that the entry was on disk.",
        "{who} 向新 Leader {leader} 确认：这个条目已经落盘。";
    ConfirmedAgain(who: MemberSet) "{who} confirmed the entry again.", "{who} 再次确认了这个条目。";
    ConfirmedLate(who: MemberIndex, member: MemberIndex) "{who} got the confirmation of {member} only after the commit.", "{who} 在提交之后才收到 {member} 的确认。";
    AppendedOwnEntry(who: MemberIndex) "Like every new leader, {who} appended an empty entry of its own term.", "和每个新 Leader 一样，{who} 追加了一个自己任期的空条目。";
    Committed(who: MemberIndex, index: Index, confirmed: MemberSet, voters: usize) [who, index, confirmed = confirmed.len(), voters]
        "{who} committed entry {index}: it knew that {confirmed} of {voters} voting members had it, a majority.",
        "{who} 提交了条目 {index}：它已得知 {voters} 个投票成员中有 {confirmed} 个存下，达到多数派。";
    CommittedOlder(who: MemberIndex, index: Index, term: Term)
        "{who}, now the leader of term {term}, committed the older entry {index} that it had in its log.",
        "{who} 作为任期 {term} 的 Leader，提交了它日志里的旧条目 {index}。";
    CommittedWithOwn(who: MemberIndex, index: Index, term: Term)
        "{who}, now the leader of term {term}, committed an entry of its own term, and with it the older entry {index}.",
        "{who} 作为任期 {term} 的 Leader 提交了自己任期的条目，旧条目 {index} 随之提交。";
    CommittedAnother(who: MemberIndex, index: Index)
        "{who} did not have the request, and committed another entry as number {index}.",
        "{who} 没有这个请求，它把另一个条目提交为第 {index} 条。";
    DidNotCommit(who: MemberIndex, index: Index, term: Term)
        "A majority had confirmed entry {index}, but {who} did not commit it, because it was of the older term {term}.",
        "多数派已确认条目 {index}，但它属于旧任期 {term}，所以 {who} 没有提交它。";
    AnnouncedCommit(who: MemberIndex, member: MemberIndex) "{who} told {member} that the entry was committed.", "{who} 通知 {member}：条目已提交。";
    MadeRevision(who: MemberIndex, revision: u64) "{who} applied the entry, which made revision {revision}.", "{who} 应用了条目，产生 revision {revision}。";
    Applied(who: MemberIndex) "{who} applied the entry, which changed no key.", "{who} 应用了条目，没有 key 被修改。";
    ToldWatch(who: MemberIndex, revision: u64) "{who} had applied the write as revision {revision}, and told a watch.", "{who} 已把写入应用为 revision {revision}，并通知了监听方。";
    Overwritten(who: MemberSet, leader: MemberIndex, index: Index, term: Term)
        "{who} discarded the entry: from entry {index} on, the log of {leader}, the leader of term {term}, was different.",
        "{who} 丢弃了这个条目：从条目 {index} 起，任期 {term} 的 Leader {leader} 的日志与它不同。";
    LostFromLog(member: MemberIndex, index: Index, is_crash: bool)
        "{member} lost the request’s entry {index}{is_crash||, because its disk did not have it}.",
        "{member} 丢了这个请求的条目 {index}{is_crash||，因为它的磁盘上没有}。";

    AskedForReadIndex(who: MemberIndex, leader: MemberIndex) "{who} asked {leader} how far the log was committed.", "{who} 问 {leader}：日志提交到了哪里。";
    CheckedLeadership(who: MemberIndex) "{who} sent heartbeats, to check that it was still the leader.", "{who} 发出心跳，确认自己仍是 Leader。";
    StillFollowed(who: MemberSet) "{who} responded as a follower of the same term.", "{who} 以同一任期的 Follower 身份回应。";
    ConfirmedLeadership(who: MemberIndex, acks: u32, voters: u32)
        "{who} counted {acks} of {voters} voting members, itself included, and allowed the read.",
        "算上自己，{who} 得到了 {voters} 个投票成员中 {acks} 个的确认，于是允许这次读。";
    SkippedCheck(who: MemberIndex) "{who} allowed the read without asking another member.", "{who} 没有询问其他成员就允许了这次读。";
    ToldReadIndex(who: MemberIndex, member: MemberIndex, index: Index) "{who} told {member} to answer once it had applied entry {index}.", "{who} 告诉 {member}：应用到条目 {index} 之后就可以回答。";
    DroppedRead(who: MemberIndex) "{who} knew no leader, so it could not check that its data was up to date.", "{who} 不知道谁是 Leader，无法确认自己的数据是最新的。";

    LastContact(who: MemberIndex, member: MemberIndex)
        "This message from {who} was the last that {member} got from a leader before it asked for votes.",
        "{member} 发起投票之前，最后一次收到 Leader {who} 的消息。";
    DelayedContact(who: MemberIndex, leader: MemberIndex, has_entries: bool)
        "An old message from {leader}, which had been stalled on its link, reached {who} only now, and restarted its election timer.{has_entries|| The stalled messages also carried log entries.}",
        "{leader} 的一条旧消息滞留在链路上，这时才到达 {who}，重置了它的选举计时器。{has_entries||滞留的消息还带来了日志条目。}";
    TimedOutAndPolled(who: MemberIndex)
        "The random election timer of {who} ran out, so it asked for pre-votes.",
        "{who} 的随机选举计时器到期，于是发起预投票。";
    TimedOutAndCampaigned(who: MemberIndex, term: Term)
        "The random election timer of {who} ran out, so it started term {term} and asked for votes.",
        "{who} 的随机选举计时器到期，于是进入任期 {term} 并发起投票。";
    Polled(who: MemberIndex) "{who} asked for pre-votes.", "{who} 发起预投票。";
    Campaigned(who: MemberIndex, term: Term, is_transfer: bool)
        "{who} {is_transfer||was told to take over, }started term {term}, and asked for votes.",
        "{who} {is_transfer||被要求接任，}进入任期 {term} 并发起投票。";
    Voted(who: MemberSet, candidacy: Candidacy, log: LogEnd) [who, candidate = candidacy.member, term = candidacy.term, is_pre_vote = candidacy.is_pre_vote, log]
        "{who} gave {candidate} a {is_pre_vote|vote in term {term}|pre-vote}: {candidate}’s log, ending at {log}, was not behind.",
        "{who} {is_pre_vote|在任期 {term} 投票给 {candidate}|在预投票中同意了 {candidate}}：{candidate} 的日志止于{log}，并不落后。";
    CountedEarlierVote(who: MemberIndex, voter: MemberIndex)
        "{who} counted the yes with which {voter} had answered an earlier request.",
        "{who} 计入了 {voter} 对更早一次请求的同意。";
    VotedUnchecked(who: MemberSet, candidate: MemberIndex)
        "{who} said yes although {candidate}’s log was behind, because that rule was disabled.",
        "虽然 {candidate} 的日志落后，{who} 还是同意了，因为这条规则被禁用。";
    Refused(who: MemberSet, candidacy: Candidacy, why: Refusal)
        [who, candidate = candidacy.member, is_pre_vote = candidacy.is_pre_vote, why, is_ignored = why.is_ignored(), has_reason = *why != Refusal::Unknown]
        "{who} {is_ignored|refused|ignored} {candidate}’s {is_pre_vote|vote|pre-vote} request{has_reason||: {why}}.",
        "{who} {is_ignored|拒绝了|没有理会} {candidate} 的{is_pre_vote|投票|预投票}请求{has_reason||：{why}}。";
    Elected(win: Win) [who = win.member, term = win.term, votes = win.votes.len(), voters = win.voters]
        "{who} became the leader of term {term} as soon as it had {votes} of {voters} votes.",
        "{who} 一拿到 {voters} 票中的 {votes} 票，就成为任期 {term} 的 Leader。";
    RivalLost(loss: Loss) "{loss}";
    HasEveryCommittedEntry(member: MemberIndex)
        "{member} has every committed write: each is on a majority, any two majorities share a member, and no member votes for a log that is behind its own.",
        "{member} 拥有所有已提交的写入：每个写入都在多数派上，任意两个多数派必有共同成员，而成员不会投票给日志比自己落后的候选人。";

    SteppedDown(who: MemberIndex) "{who} stepped down.", "{who} 退位。";
    LastResponse(who: MemberSet) "This was the last response from {who} that reached the leader in time.", "这是 Leader 及时收到的、来自 {who} 的最后一次回应。";
    KeptSendingHeartbeats(who: MemberIndex) "{who} kept sending heartbeats.", "{who} 继续发送心跳。";
    LostQuorum(who: MemberIndex, active: u32, voters: u32)
        "{who} had heard from only {active} of {voters} voting members, counting itself, and became a follower.",
        "算上自己，{who} 只联系到 {voters} 个投票成员中的 {active} 个，于是变为 Follower。";
    SentNewerTerm(who: MemberIndex, term: Term) "{who} sent a message of term {term}.", "{who} 发出一条任期 {term} 的消息。";
    FollowedNewerTerm(who: MemberIndex, from: MemberIndex, term: Term) "{who} read a message of term {term} from {from}, and became a follower.", "{who} 读到 {from} 发来的任期 {term} 的消息，变为 Follower。";
    TwoLeaders(old: MemberIndex, old_term: Term, new: MemberIndex, new_term: Term, overlap: Span)
        "Two members believed that they led, for {overlap}: {old} in term {old_term}, and {new} in term {new_term}.",
        "两个成员都以 Leader 自居，持续了 {overlap}：任期 {old_term} 的 {old}，和任期 {new_term} 的 {new}。";

    OldLeaderWasHarmless(old: MemberIndex, term: Term)
        "A majority had moved on to term {term}, so {old} could not commit a write that it received from then on.",
        "多数派已经进入任期 {term}，{old} 此后收到的写入都无法提交。";

    Granted(who: MemberIndex, ttl: Span) "{who} created the lease, and started a countdown of {ttl}.", "{who} 创建了租约，开始 {ttl}的倒计时。";
    LastRenewal(who: MemberIndex, ttl: Span) "{who} got the last renewal, and restarted the countdown at {ttl}. Any earlier renewals are not shown.", "{who} 收到最后一次续约，把倒计时重置为 {ttl}。更早的续约（如有）没有列出。";
    RenewalUnanswered(member: MemberIndex) "The client sent a renewal to {member}, and had no reply when the lease expired.", "客户端把续约发给 {member}，直到租约到期都没有得到回复。";
    RestartedCountdown(who: MemberIndex, ttl: Span, grace: Span, left: Span)
        "Only a leader counts down, so the new leader {who} started again: the full {ttl} plus a grace period of {grace}. That left {left}.",
        "倒计时只在 Leader 上进行，所以新 Leader {who} 从头计时：完整的 {ttl}加 {grace}宽限期，共 {left}。";
    FoundExpired(who: MemberIndex, overdue: Span)
        "{who} checks leases twice a second. It found this one {overdue} overdue, and proposed to revoke it.",
        "{who} 每秒检查两次租约，发现这个租约已过期 {overdue}，于是提议撤销它。";

    WaitedForDisk(member: MemberIndex, left: Span) "{member} was waiting for its slow disk, which needed another {left}.", "{member} 在等它的慢磁盘，还需要 {left}。";
    Stopped(members: MemberSet) "{members} went down.", "{members} 停止运行。";
    Started(members: MemberSet) "{members} started.", "{members} 启动。";
    Restarted(members: MemberSet) "{members} restarted.", "{members} 重启。";
    Froze(members: MemberSet) "{members} froze.", "{members} 被冻结。";
    Thawed(members: MemberSet) "{members} resumed.", "{members} 恢复运行。";
    LinksCut(links: Vec<CutLink>) "From here on, these links were cut: {links}.", "从这时起，这些链路是断的：{links}。";
    CutOff(member: MemberIndex) "{member} was cut off from the other members.", "{member} 与其他成员的网络被切断。";
    Healed "Every link was healed.", "所有链路都已恢复。";
}

impl Step {
    /// Returns the members that take a step, if several can share one row for it.
    pub(crate) const fn group_mut(&mut self) -> Option<&mut MemberSet> {
        match self {
            Self::Confirmed(who, _)
            | Self::ConfirmedAgain(who)
            | Self::ConfirmedToNewLeader(who, _)
            | Self::StillFollowed(who)
            | Self::Overwritten(who, ..)
            | Self::Voted(who, ..)
            | Self::VotedUnchecked(who, _)
            | Self::Refused(who, ..)
            | Self::LastResponse(who) => Some(who),
            _ => None,
        }
    }
}

sentences! {
    /// Why a voter said no to a candidate, or sent no response.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Refusal;

    LogBehind(log: LogEnd, own: LogEnd) "the candidate’s log ended at {log}, which is behind {own}", "候选人的日志止于{log}，落后于{own}";
    LeaderAlive(leader: MemberIndex)
        "by the voter’s clock, less than an election timeout had passed since it heard from {leader}",
        "按投票方的时钟，距上次收到 {leader} 的消息还不到一个选举超时";
    IsLeader "it was a leader itself", "它自己就是 Leader";
    HasLeader(leader: MemberIndex, term: Term) "the voter had heard that {leader} led term {term}", "已经知道任期 {term} 的 Leader 是 {leader}";
    Voted(other: MemberIndex, term: Term) "the vote of term {term} had already gone to {other}", "任期 {term} 的票已经投给了 {other}";
    TermTaken(term: Term) "the voter had already reached term {term}", "投票方已经进入任期 {term}";
    Unknown "", "";
}

impl Refusal {
    pub const fn is_ignored(&self) -> bool {
        matches!(self, Self::LeaderAlive(_) | Self::IsLeader)
    }
}

/// The last entry of a log. A greater one is more up to date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogEnd(pub Term, pub Index);

sentences! { LogEnd:
    Self(term, index) => [term, index] "entry {index} of term {term}", "任期 {term} 的条目 {index}";
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CutLink {
    pub from: MemberIndex,
    pub to: MemberIndex,
    pub is_two_way: bool,
}

sentences! { CutLink:
    Self { from, to, is_two_way } => [from, to, is_two_way] "{from}{is_two_way|→|–}{to}";
}
