//! One round of votes or pre-votes, from the candidate's requests to its end. The console's events and the
//! explanations both read it.
//!
//! A round is lost only when it can no longer be won: the candidate has left it, or too few of its messages
//! remain for a majority. No amount of time ends it.

use raft::{Body, Role, VoteRefusal};
use sim::{DecisionId, Power, UnreadMessage, World};
use units::{MemberIndex, MemberSet, Micros, NodeId, Term};

use super::{Candidacy, VoteCount};

/// Why a voter said no, or ignored a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoteReason {
    LogBehind,
    /// The candidate's log is no shorter, but ends in this older term.
    LogOlder(Term),
    /// The voter ignored the request, because it had recently heard from this leader.
    LeaderAlive(MemberIndex),
    VotedFor(MemberIndex),
    /// The voter knew this leader of the round's term.
    HasLeader(MemberIndex),
    /// The term was over or, for a pre-vote, had begun.
    TermTaken,
    /// The voter decided before the round began, or because of a member that is gone.
    Unknown,
}

impl VoteReason {
    pub(super) fn new(world: &World, why: VoteRefusal, is_pre_vote: bool) -> Self {
        let naming = |id, reason: fn(MemberIndex) -> Self| {
            world
                .member_index(id)
                .map_or(Self::Unknown, |member| reason(MemberIndex(member)))
        };
        match why {
            VoteRefusal::LeaderAlive { leader, .. } => naming(leader, Self::LeaderAlive),
            VoteRefusal::StaleLog { candidate, own } if candidate.1 >= own.1 => {
                Self::LogOlder(candidate.0)
            }
            VoteRefusal::StaleLog { .. } => Self::LogBehind,
            VoteRefusal::AlreadyVoted {
                vote: NodeId::NONE,
                leader,
            } if !is_pre_vote => naming(leader, Self::HasLeader),
            VoteRefusal::AlreadyVoted { vote, .. } if !is_pre_vote => naming(vote, Self::VotedFor),
            VoteRefusal::AlreadyVoted { .. } | VoteRefusal::OldTerm { .. } => Self::TermTaken,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RoundEnd {
    Won,
    /// The votes that could still arrive were too few for a majority.
    NoMajority,
    /// This rival won the same term.
    Beaten(MemberIndex),
    /// The candidate started another round.
    AskedAgain,
    /// The candidate heard of a leader or a newer term.
    Followed,
    /// The candidate's process ended.
    Stopped,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Round {
    /// The candidate's decision to start the round.
    pub id: DecisionId,
    pub candidacy: Candidacy,
    pub voters: MemberSet,
    /// The candidate, and the voters whose yes it has counted.
    pub votes: MemberSet,
    /// The voters that said no, in that order. The candidate may not have heard of it.
    pub refusals: Vec<(usize, VoteReason)>,
    /// How and when it ended.
    pub end: Option<(RoundEnd, Micros)>,
    /// The voters whose answer could still have come without any repair when it ended.
    pub late: MemberSet,
    /// The voters whose answer the candidate has counted, yes or no. It counts only the first.
    counted: MemberSet,
    epoch: u32,
}

impl Round {
    pub(super) fn new(world: &World, id: DecisionId, candidacy: Candidacy) -> Self {
        let node = world.node(candidacy.member.0);
        let voters = node.map(|node| match node.server() {
            Some(server) => server.raft().configuration().voters(),
            None => node.state().configuration().voters(),
        });
        Self {
            id,
            candidacy,
            voters: voters
                .into_iter()
                .flatten()
                .filter_map(|id| world.member_index(id))
                .collect(),
            votes: MemberSet::of(candidacy.member.0),
            refusals: Vec::new(),
            end: None,
            late: MemberSet::EMPTY,
            counted: MemberSet::EMPTY,
            epoch: node.map_or(0, sim::Node::epoch),
        }
    }

    pub const fn candidate(&self) -> usize {
        self.candidacy.member.0
    }

    pub const fn is_won(&self) -> bool {
        matches!(self.end, Some((RoundEnd::Won, _)))
    }

    pub const fn count(&self) -> VoteCount {
        VoteCount {
            votes: self.votes.len(),
            needed: self.voters.majority(),
        }
    }

    pub fn refusers(&self) -> MemberSet {
        self.refusals.iter().map(|(voter, _)| *voter).collect()
    }

    /// Returns the voters that have neither refused nor got their yes through.
    pub fn silent(&self) -> MemberSet {
        self.voters - self.votes - self.refusers()
    }

    /// Whether the refusals leave no majority, whatever the other voters do.
    pub fn is_lost_by_refusals(&self) -> bool {
        self.votes.len() + self.silent().len() < self.voters.majority()
    }

    /// Groups the refusals by their reasons, in the order in which each was first given.
    pub fn refusals_by_reason(&self) -> Vec<(MemberSet, VoteReason)> {
        let mut groups: Vec<(MemberSet, VoteReason)> = Vec::new();
        for (voter, reason) in &self.refusals {
            match groups.iter_mut().find(|group| group.1 == *reason) {
                Some(group) => group.0.insert(*voter),
                None => groups.push((MemberSet::of(*voter), *reason)),
            }
        }
        groups
    }

    /// Notes a voter's decision. `None` is a yes, which overrides its refusal of an earlier request.
    pub(super) fn add_decision(&mut self, voter: usize, refusal: Option<VoteReason>) {
        if !self.counted.contains(voter) {
            self.refusals.retain(|(other, _)| *other != voter);
            self.refusals.extend(refusal.map(|reason| (voter, reason)));
        }
    }

    pub(super) fn add_answer(&mut self, voter: usize, is_granted: bool) {
        if self.counted.contains(voter) || !self.voters.contains(voter) {
            return;
        }
        if is_granted {
            self.add_decision(voter, None);
            self.votes.insert(voter);
        } else if self
            .refusals
            .iter()
            .all(|(other, reason)| *other != voter || matches!(reason, VoteReason::LeaderAlive(_)))
        {
            self.add_decision(voter, Some(VoteReason::Unknown));
        }
        self.counted.insert(voter);
    }

    /// Returns the voter whose yes a message is, or may bring about. All pre-vote rounds for one term share
    /// their messages.
    fn voter_of(&self, world: &World, message: &raft::Message) -> Option<usize> {
        let (candidate, voter, pre) = match message.body {
            Body::Vote { pre, .. } => (message.from, message.to, pre),
            Body::VoteAnswer { pre, reject: false } => (message.to, message.from, pre),
            _ => return None,
        };
        let oldest = self.candidacy.term.0 - u64::from(pre);
        let is_own = pre == self.candidacy.is_pre_vote
            && (message.term.0 >= oldest || !world.rules().votes_count_in_their_term)
            && world.member_index(candidate) == Some(self.candidate());
        is_own.then(|| world.member_index(voter))?
    }

    fn voters_of<'a>(
        &self,
        world: &World,
        unread: impl Iterator<Item = UnreadMessage<'a>>,
    ) -> MemberSet {
        let voters = unread.filter_map(|unread| self.voter_of(world, unread.message));
        (voters.collect::<MemberSet>() & self.voters) - self.counted
    }

    pub(super) fn has_moving_messages(&self, world: &World) -> bool {
        let power = world.node(self.candidate()).map(sim::Node::power);
        // A frozen candidate does not know yet what it has got.
        power == Some(Power::Frozen) || !self.voters_of(world, world.moving_messages()).is_empty()
    }

    /// Returns the voters whose yes may still come, once a link is healed or a member resumes.
    pub(super) fn blocked_voters(&self, world: &World) -> MemberSet {
        self.voters_of(world, world.blocked_messages())
    }

    /// Returns why the candidate is no longer in this round, if it is not.
    pub(super) fn departure(&self, world: &World) -> Option<RoundEnd> {
        let node = world
            .node(self.candidate())
            .filter(|node| node.epoch() == self.epoch);
        match node
            .and_then(sim::Node::server)
            .map(|server| server.raft().role())
        {
            None => Some(RoundEnd::Stopped),
            Some(Role::Follower) => Some(RoundEnd::Followed),
            Some(_) => None,
        }
    }

    pub(super) fn finish(&mut self, world: &World, end: RoundEnd) {
        // What the candidate has not sent before now belongs to its next round, unless its disk holds up both.
        let awaits_disk = !self.counted.contains(self.candidate());
        let can_arrive = |unread: &UnreadMessage<'_>| {
            let is_request = matches!(unread.message.body, Body::Vote { .. });
            let receiver = world
                .member_index(unread.message.to)
                .and_then(|member| world.node(member));
            !is_request
                || receiver.is_some_and(|node| node.power() == Power::Up)
                    && unread.sent.map_or(awaits_disk, |sent| sent < world.now())
        };
        self.late =
            self.voters_of(world, world.moving_messages().filter(can_arrive)) & self.silent();
        self.end = Some((end, world.now()));
    }
}
