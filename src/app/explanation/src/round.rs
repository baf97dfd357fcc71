//! Finds the messages and decisions of one round of votes, and adds their rows.

use raft::{Body, Decision, VoteRefusal};
use session::model::Round;
use units::{MemberIndex, MemberSet, NodeId};

use crate::{
    Fate, LogEnd, Refusal, Step,
    builder::Builder,
    recording::{At, END, MessageAt, Recording, raft_decision},
};

/// A round that began during a recording.
pub(crate) struct RecordedRound<'a> {
    pub(crate) round: &'a Round,
    pub(crate) at: At,
    /// The end of the step in which it ended.
    pub(crate) end: At,
    pub(crate) is_transfer: bool,
    pub(crate) requests: Vec<MessageAt<'a>>,
}

/// A voter's decision about a request.
struct Ballot {
    at: At,
    voter: usize,
    /// For a yes, the logs of the candidate and of the voter.
    result: Result<[LogEnd; 2], VoteRefusal>,
}

/// Returns the rounds in the order in which they began.
pub(crate) fn find_rounds(recording: &Recording) -> Vec<RecordedRound<'_>> {
    let mut unassigned = recording.sent(&|_, message| matches!(message.body, Body::Vote { .. }));
    let mut rounds = Vec::new();
    for (round, moment) in recording.rounds.values() {
        let Some(at) = recording.place_of(round.id) else {
            continue;
        };
        let (candidate, candidacy) = (round.candidate(), round.candidacy);
        let stop = (at.0..recording.moments.len())
            .find(|moment| recording.moments[*moment].has_stopped(candidate));
        // A slow disk can hold the requests back until the next round has begun, but they leave in order.
        let mut asked = MemberSet::EMPTY;
        let requests = unassigned.extract_if(.., |sent| {
            let is_own = sent.at > at
                && stop.is_none_or(|stop| sent.at.0 <= stop)
                && (sent.packet.from, sent.message.term) == (candidate, candidacy.term)
                && matches!(sent.message.body, Body::Vote { pre, .. } if pre == candidacy.is_pre_vote)
                && !asked.contains(sent.packet.to);
            if is_own {
                asked.insert(sent.packet.to);
            }
            is_own
        });
        rounds.push(RecordedRound {
            round,
            at,
            end: round.end.map_or(END, |_| (*moment, usize::MAX)),
            is_transfer: matches!(
                raft_decision(&recording.moments[at.0].facts[at.1]),
                Some((.., Decision::Campaigns { transfer: true, .. }))
            ),
            requests: requests.collect(),
        });
    }
    rounds
}

impl Ballot {
    /// Whether the voter sends no response.
    const fn is_ignored(&self) -> bool {
        matches!(self.result, Err(VoteRefusal::LeaderAlive { .. }))
    }
}

impl RecordedRound<'_> {
    /// Returns the decisions about the candidate's requests for this term, from the round's start on.
    fn ballots(&self, recording: &Recording) -> Vec<Ballot> {
        let candidacy = self.round.candidacy;
        let ballots = recording
            .decisions()
            .filter_map(|(at, voter, _, decision)| {
                let (to, term, pre, result) = match decision {
                    Decision::VoteGranted {
                        to,
                        term,
                        pre,
                        candidate,
                        own,
                        ..
                    } => (
                        to,
                        term,
                        pre,
                        Ok([candidate, own].map(|(term, index)| LogEnd(term, index))),
                    ),
                    Decision::VoteRefused { to, term, pre, why } => (to, term, pre, Err(why)),
                    _ => return None,
                };
                let is_own = (recording.member_with_id(to), term, pre)
                    == (
                        Some(candidacy.member),
                        candidacy.term,
                        candidacy.is_pre_vote,
                    );
                (is_own && at > self.at).then_some(Ballot { at, voter, result })
            });
        ballots.collect()
    }

    /// Returns the response that reports `ballot`. A voter sends it once its disk is synced, so it is the
    /// voter's next one, unless the voter stopped or had an earlier one to send.
    fn response<'a>(&self, recording: &'a Recording, ballot: &Ballot) -> Option<MessageAt<'a>> {
        let candidacy = self.round.candidacy;
        let responses = recording.sent(&|packet, message| {
            (packet.from, packet.to) == (ballot.voter, candidacy.member.0)
                && message.body
                    == Body::VoteAnswer {
                        pre: candidacy.is_pre_vote,
                        reject: ballot.result.is_err(),
                    }
                && (ballot.result.is_err() || message.term == candidacy.term)
        });
        let next = responses.into_iter().find(|sent| sent.at > ballot.at)?;
        let is_lost = recording.moments[ballot.at.0..next.at.0]
            .iter()
            .any(|moment| moment.has_stopped(ballot.voter));
        (!is_lost && !ballot.is_ignored()).then_some(next)
    }

    /// A single voter wins its pre-vote and starts a term in one step, and only the first follows the timeout.
    pub(crate) fn follows_timeout(&self, recording: &Recording) -> bool {
        let earlier = recording
            .facts_in(self.at.0)
            .filter(|(at, _)| *at < self.at);
        let mut decisions = earlier.filter_map(|(_, fact)| Some(raft_decision(fact)?.2));
        let start = decisions.rfind(|decision| {
            matches!(
                decision,
                Decision::ElectionTimeout { .. } | Decision::Campaigns { .. }
            )
        });
        matches!(start, Some(Decision::ElectionTimeout { .. }))
    }

    /// Adds the requests and each voter's decision. What comes after `end` is a detail.
    pub(crate) fn add_rows(&self, builder: &mut Builder<'_>, end: At) {
        let (recording, candidacy) = (builder.recording, self.round.candidacy);
        let (mut arrows, mut agreed) = (recording.arrows(&self.requests), Vec::new());
        for ballot in self.ballots(recording) {
            let is_request = |sent: &MessageAt<'_>| {
                sent.packet.to == ballot.voter
                    && recording
                        .delivery(sent.packet.id)
                        .is_some_and(|at| at.0 == ballot.at.0)
            };
            let request = self.requests.iter().position(is_request);
            // A request of an earlier round matters only if this one was still open.
            if request.is_none() && ballot.at > self.end {
                continue;
            }
            if ballot.is_ignored() {
                add_delayed_contact(builder, ballot.voter, ballot.at);
            }
            // The voter's row says what it did. The arrow has to say why that came so late.
            if let Some(index) = request.filter(|index| {
                ballot.result.is_err() && !recording.was_stalled(self.requests[*index].packet.id)
            }) {
                arrows[index].fate = if ballot.is_ignored() {
                    Fate::Ignored
                } else {
                    Fate::Refused
                };
            }
            let response = self.response(recording, &ballot);
            agreed.extend(
                response
                    .filter(|_| ballot.result.is_ok())
                    .map(|sent| sent.packet.id),
            );
            if !builder.has_row_at(ballot.at) {
                builder
                    .member(ballot.at, ballot.voter, self.describe(recording, &ballot))
                    .arrows(recording.arrows(response.as_slice()))
                    .detail_if(ballot.at > end);
            }
        }
        self.add_earlier_votes(builder, &agreed);
        let (who, term) = (candidacy.member, candidacy.term);
        let step = match (self.follows_timeout(recording), candidacy.is_pre_vote) {
            (true, true) => Step::TimedOutAndPolled(who),
            (true, false) => Step::TimedOutAndCampaigned(who, term),
            (false, true) => Step::Polled(who),
            (false, false) => Step::Campaigned(who, term, self.is_transfer),
        };
        builder.member(self.at, who.0, step).arrows(arrows);
    }

    /// Adds the votes that were given before the round began. `shown` has the IDs of the other responses.
    fn add_earlier_votes(&self, builder: &mut Builder<'_>, shown: &[u64]) {
        let (recording, candidacy) = (builder.recording, self.round.candidacy);
        let answers = recording.read(&|packet, message| {
            packet.to == candidacy.member.0
                && message.body
                    == Body::VoteAnswer {
                        pre: candidacy.is_pre_vote,
                        reject: false,
                    }
        });
        // The candidate does not count an answer of an older term.
        let is_counted = |read: &&MessageAt<'_>| {
            (self.at..self.end).contains(&read.at)
                && recording.facts_in(read.at.0).any(|(_, fact)| {
                    matches!(
                        raft_decision(fact),
                        Some((.., Decision::VoteCounted { granted: true, .. }))
                    )
                })
        };
        for voter in self.round.votes.iter() {
            let own = answers.iter().filter(|read| read.packet.from == voter);
            let first = own.filter(is_counted).min_by_key(|read| read.at);
            if let Some(read) = first.filter(|read| {
                shown
                    .iter()
                    .all(|id| recording.delivery(*id) != Some(read.at))
            }) {
                let step = Step::CountedEarlierVote(candidacy.member, MemberIndex(voter));
                builder
                    .member(read.at, candidacy.member.0, step)
                    .arrows(recording.arrows(&[*read]));
            }
        }
    }

    fn describe(&self, recording: &Recording, ballot: &Ballot) -> Step {
        let (who, candidacy) = (MemberSet::of(ballot.voter), self.round.candidacy);
        let why =
            match ballot.result {
                Ok([log, own]) if log < own => return Step::VotedUnchecked(who, candidacy.member),
                Ok([log, _]) => return Step::Voted(who, candidacy, log),
                Err(VoteRefusal::StaleLog { candidate, own }) => Some(Refusal::LogBehind(
                    LogEnd(candidate.0, candidate.1),
                    LogEnd(own.0, own.1),
                )),
                Err(VoteRefusal::LeaderAlive { leader, .. }) => recording
                    .member_with_id(leader)
                    .map(|leader| match leader.0 == ballot.voter {
                        true => Refusal::IsLeader,
                        false => Refusal::LeaderAlive(leader),
                    }),
                Err(VoteRefusal::AlreadyVoted { .. }) if candidacy.is_pre_vote => {
                    Some(Refusal::TermTaken(candidacy.term))
                }
                Err(VoteRefusal::AlreadyVoted {
                    vote: NodeId::NONE,
                    leader,
                }) => recording
                    .member_with_id(leader)
                    .map(|leader| Refusal::HasLeader(leader, candidacy.term)),
                Err(VoteRefusal::AlreadyVoted { vote, .. }) => recording
                    .member_with_id(vote)
                    .map(|other| Refusal::Voted(other, candidacy.term)),
                Err(VoteRefusal::OldTerm { own, .. }) => Some(Refusal::TermTaken(own)),
            };
        Step::Refused(who, candidacy, why.unwrap_or(Refusal::Unknown))
    }
}

/// Returns the last message from a leader that restarted the timer of `member` before `end`, and where it was
/// read. Returns `None` if the member has restarted since.
pub(crate) fn last_contact(recording: &Recording, member: usize, end: At) -> Option<MessageAt<'_>> {
    let mut contacts =
        recording.read(&|packet, message| packet.to == member && message.is_from_leader());
    contacts.retain(|read| {
        let state = recording.moments[read.at.0].before.get(member);
        let mut terms = read
            .packet
            .messages()
            .filter(|message| message.is_from_leader())
            .map(|message| message.term);
        read.at < end && state.is_some_and(|state| terms.any(|term| term >= state.term))
    });
    let last = contacts.into_iter().max_by_key(|read| read.at)?;
    let has_restarted = recording.moments[last.at.0..end.0]
        .iter()
        .any(|moment| moment.has_stopped(member));
    (!has_restarted).then_some(last)
}

/// Adds a member's last contact with a leader if that message had been stalled. Returns whether it was.
pub(crate) fn add_delayed_contact(builder: &mut Builder<'_>, member: usize, end: At) -> bool {
    let recording = builder.recording;
    let Some(read) =
        last_contact(recording, member, end).filter(|read| recording.was_stalled(read.packet.id))
    else {
        return false;
    };
    let appends = recording.read(&|packet, message| {
        (packet.from, packet.to) == (read.packet.from, member)
            && recording.was_stalled(packet.id)
            && matches!(&message.body, Body::Append { entries, .. } if !entries.is_empty())
    });
    let has_entries = appends.iter().any(|append| append.at < end);
    let resumed = recording
        .moments
        .partition_point(|moment| moment.time < read.packet.leg.0);
    builder.start = builder.start.into_iter().chain([resumed]).min();
    if !builder.has_row_at(read.at) {
        let step = Step::DelayedContact(
            MemberIndex(member),
            MemberIndex(read.packet.from),
            has_entries,
        );
        builder
            .member(read.at, member, step)
            .arrows(recording.arrows(&[read]));
    }
    true
}
