//! The cluster's events. Each is a typed claim, whose members and leases get their names when it is drawn. Text
//! in backticks is code.

use bytes::Bytes;
use units::{LeaseId, MemberIndex, MemberSet, Say, Speech, Term, sentences};

use super::VoteReason;

const QUOTED_CHARS_MAX: usize = 40;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    /// The winner, its term and its voters.
    Elected(MemberIndex, Term, MemberSet),
    /// These voters refused or ignored a candidate, for one reason.
    Refused(MemberSet, Candidacy, VoteReason),
    /// A round has too few votes, and no answer from these voters.
    TooFewVotes(Candidacy, VoteCount, MemberSet, Shortfall),
    /// A leader heard from only this many voters, of so many.
    QuorumLost(MemberIndex, u32, u32),
    /// A leader read a message from this member, with this newer term.
    Deposed(MemberIndex, MemberIndex, Term),
    /// A leader does not commit an entry of this older term.
    OldEntryWaits(MemberIndex, Term),
    /// A write was applied, but its client had no result.
    CommittedLate(LoggedWrite),
    /// A member replaced a write with the entries of this leader.
    Discarded(MemberIndex, LoggedWrite, MemberIndex),
    LostInCrash(MemberIndex, LoggedWrite),
    /// A change to a member's data directory removed a write from its log.
    Erased(MemberIndex, LoggedWrite),
    LeaseExpired(LeaseId, Keys),
    AutoCompacted(i64),
    MajorityLost,
    MajorityRegained,
}

/// What a member asks votes for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Candidacy {
    pub member: MemberIndex,
    pub term: Term,
    pub is_pre_vote: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VoteCount {
    pub votes: usize,
    pub needed: usize,
}

/// Where a round stands that has too few votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shortfall {
    /// It can no longer be won.
    Lost,
    /// The candidate started another round while answers were on their way.
    TooSlow,
    /// It can still be won, but its messages are stalled, on hold or unread by a frozen member.
    Waiting,
}

/// A client's write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoggedWrite {
    pub request: u64,
    pub kind: WriteKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WriteKind {
    Put(Bytes),
    Delete(Bytes),
    Txn,
}

/// The first of the keys that a lease had.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Keys(pub Vec<Bytes>);

/// Makes user text fit between the backticks of a sentence.
fn shorten(parts: &[&[u8]], separator: &str) -> String {
    let bytes = parts.join(separator.as_bytes());
    let text = String::from_utf8_lossy(&bytes);
    let ellipsis = text.chars().nth(QUOTED_CHARS_MAX).map(|_| '…');
    let kept = text.chars().take(QUOTED_CHARS_MAX).chain(ellipsis);
    crate::replace_control_chars(&kept.filter(|ch| *ch != '`').collect::<String>())
}

impl Say for LoggedWrite {
    fn say(&self, _: Speech<'_>) -> String {
        match &self.kind {
            WriteKind::Put(key) => shorten(&[b"put", key], " "),
            WriteKind::Delete(key) => shorten(&[b"del", key], " "),
            WriteKind::Txn => "txn".to_owned(),
        }
    }
}

impl Say for Keys {
    fn say(&self, _: Speech<'_>) -> String {
        shorten(&Vec::from_iter(self.0.iter().map(AsRef::as_ref)), ", ")
    }
}

sentences! { Event:
    Self::Elected(member, term, voters) => [member, term, voters]
        "{member} is the leader of term {term}, with the votes of {voters}.",
        "{member} 当选 Leader（任期 {term}），{voters} 投了票。";

    Self::Refused(voters, Candidacy { member, is_pre_vote, .. }, VoteReason::LogBehind) => [voters, member, is_pre_vote]
        "{voters} refused {member}’s {is_pre_vote|vote|pre-vote} request: {member}’s log is behind.",
        "{voters} {is_pre_vote|拒绝给 {member} 投票|拒绝了 {member} 的预投票请求}：{member} 的日志落后。";
    Self::Refused(voters, Candidacy { member, is_pre_vote, .. }, VoteReason::LogOlder(term)) => [voters, member, is_pre_vote, term]
        "{voters} refused {member}’s {is_pre_vote|vote|pre-vote} request: {member}’s log is behind, and ends in the older term {term}.",
        "{voters} {is_pre_vote|拒绝给 {member} 投票|拒绝了 {member} 的预投票请求}：{member} 的日志落后，最后一条还是旧任期 {term} 的。";
    Self::Refused(voters, Candidacy { member, is_pre_vote, .. }, VoteReason::LeaderAlive(leader)) => [voters, member, is_pre_vote, leader]
        "{voters} ignored {member}’s {is_pre_vote|vote|pre-vote} request, still regarding {leader} as the leader.",
        "{voters} 不理会 {member} 的{is_pre_vote|拉票|预投票请求}：仍然认为 {leader} 是 Leader。";
    Self::Refused(voters, Candidacy { member, term, .. }, VoteReason::VotedFor(other)) => [voters, member, term, other]
        "{voters} refused {member}’s vote request: the vote for term {term} already went to {other}.",
        "{voters} 拒绝给 {member} 投票：任期 {term} 的票已经投给了 {other}。";
    Self::Refused(voters, Candidacy { member, term, .. }, VoteReason::HasLeader(leader)) => [voters, member, term, leader]
        "{voters} refused {member}’s vote request, having heard that {leader} leads term {term}.",
        "{voters} 拒绝给 {member} 投票：已经知道任期 {term} 的 Leader 是 {leader}。";
    Self::Refused(voters, Candidacy { member, term, is_pre_vote }, VoteReason::TermTaken) => [voters, member, term, is_pre_vote]
        "{voters} refused {member}’s {is_pre_vote|vote|pre-vote} request: term {term} {is_pre_vote|is over|has already begun}.",
        "{voters} {is_pre_vote|拒绝给 {member} 投票|拒绝了 {member} 的预投票请求}：任期 {term} 已经{is_pre_vote|过去|开始}了。";
    Self::Refused(voters, Candidacy { member, is_pre_vote, .. }, VoteReason::Unknown) => [voters, member, is_pre_vote]
        "{voters} refused {member}’s {is_pre_vote|vote|pre-vote} request.",
        "{voters} {is_pre_vote|拒绝给 {member} 投票|拒绝了 {member} 的预投票请求}。";

    Self::TooFewVotes(Candidacy { member, is_pre_vote, .. }, VoteCount { votes, needed }, silent, Shortfall::Waiting) =>
        [member, is_pre_vote, votes, needed, silent]
        "{member} has {votes} of the {needed} {is_pre_vote|votes that it needs|pre-votes that it needs to start an election}, and is waiting for {silent}.",
        "{member} 需要 {needed} {is_pre_vote|票|张预投票才能发起选举}，目前只有 {votes} {is_pre_vote|票|张}，还在等 {silent}。";
    Self::TooFewVotes(Candidacy { member, is_pre_vote, .. }, VoteCount { votes, needed }, silent, shortfall) =>
        [member, is_pre_vote, votes, needed, silent, is_any_silent = !silent.is_empty(), is_slow = *shortfall == Shortfall::TooSlow]
        "{member} got {votes} of the {needed} {is_pre_vote|votes that it needs|pre-votes that it needs to start an election}{is_any_silent||: no answer from {silent}{is_slow|| before it asked again}}.",
        "{member} 需要 {needed} {is_pre_vote|票|张预投票才能发起选举}，只得到 {votes} {is_pre_vote|票|张}{is_any_silent||：{is_slow|{silent} 没有回应|还没等到 {silent} 的回应，它就重新发起了}}。";

    Self::QuorumLost(member, active, voters) => [member, active, voters]
        "{member} stepped down: it heard from only {active} of {voters} members in time, counting itself.",
        "{member} 主动退位：算上自己，{voters} 个成员里只有 {active} 个及时回应。";
    Self::Deposed(member, from, term) => [member, from, term]
        "{member} stepped down: {from} told it of the newer term {term}.",
        "{member} 退位：它从 {from} 那里得知已有更新的任期 {term}。";
    Self::OldEntryWaits(member, term) => [member, term]
        "{member} does not commit the entry from term {term}: it counts copies only for entries of its own term.",
        "{member} 不提交任期 {term} 的条目：只有自己任期的条目才能靠数副本来提交。";
    Self::CommittedLate(write) => [write]
        "`{write}` is committed, although its client was never told.",
        "`{write}` 提交了，但客户端并不知情。";
    Self::Discarded(member, write, leader) => [member, write, leader]
        "{member} discarded `{write}`: the leader {leader} has another entry in its place.",
        "{member} 丢弃了 `{write}`：该位置已被 Leader {leader} 的日志覆盖。";
    Self::LostInCrash(member, write) => [member, write]
        "{member} lost `{write}`: it was not on disk.",
        "{member} 丢了 `{write}`：它没有落盘。";
    Self::Erased(member, write) => [member, write]
        "{member} no longer has `{write}` in its log.",
        "{member} 的日志里不再有 `{write}`。";
    Self::LeaseExpired(lease, keys) if keys.0.is_empty() => [lease]
        "Lease {lease} expired. It had no keys.",
        "租约 {lease} 已到期，它没有关联的 key。";
    Self::LeaseExpired(lease, keys) => [lease, keys]
        "Lease {lease} expired, so etcd deleted `{keys}`.",
        "租约 {lease} 已到期，etcd 删除了 `{keys}`。";
    Self::AutoCompacted(revision) => [revision]
        "etcd compacted the history before revision {revision} automatically.",
        "etcd 自动压缩了 revision {revision} 之前的历史。";
    Self::MajorityLost =>
        "Quorum lost: no majority of the voting members is running and connected.",
        "失去多数派：正常运行且互相连通的投票成员没有过半。";
    Self::MajorityRegained =>
        "Quorum regained: a majority of the voting members is running and connected.",
        "恢复多数派：过半投票成员正常运行且互相连通。";
}

impl Event {
    /// Whether the event belongs to a failed election, which recurs until something changes.
    pub const fn may_repeat(&self) -> bool {
        matches!(
            self,
            Self::Refused(..) | Self::TooFewVotes(..) | Self::OldEntryWaits(..)
        )
    }

    /// Returns the write that the event happened to.
    pub const fn write(&self) -> Option<&LoggedWrite> {
        match self {
            Self::CommittedLate(write)
            | Self::Discarded(_, write, _)
            | Self::LostInCrash(_, write)
            | Self::Erased(_, write) => Some(write),
            _ => None,
        }
    }

    /// Whether `self` repeats `earlier`. Each failed vote has a new term, which only some sentences name.
    pub(crate) fn repeats(&self, earlier: &Self) -> bool {
        let without_term = |event: &Self| {
            let mut event = event.clone();
            if let Self::TooFewVotes(candidacy, ..)
            | Self::Refused(
                _,
                candidacy,
                VoteReason::LogBehind | VoteReason::LogOlder(_) | VoteReason::LeaderAlive(_),
            ) = &mut event
            {
                candidacy.term = Term::default();
            }
            event
        };
        self.may_repeat() && without_term(self) == without_term(earlier)
    }

    /// Returns `"good"` for a result, `"bad"` for a refusal or a loss, and otherwise `None`.
    pub const fn tone(&self) -> Option<&'static str> {
        match self {
            Self::Elected(..) | Self::CommittedLate(_) | Self::MajorityRegained => Some("good"),
            Self::LeaseExpired(_, keys) if keys.0.is_empty() => None,
            Self::Refused(..)
            | Self::QuorumLost(..)
            | Self::Deposed(..)
            | Self::Discarded(..)
            | Self::LostInCrash(..)
            | Self::Erased(..)
            | Self::LeaseExpired(..)
            | Self::MajorityLost => Some("bad"),
            Self::TooFewVotes(..) | Self::OldEntryWaits(..) | Self::AutoCompacted(_) => None,
        }
    }
}
