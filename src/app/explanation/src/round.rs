//! One round of votes or pre-votes: its requests, each voter's decision, and why it was lost.

use raft::{Body, Decision, Role, VoteRefusal};
use sim::Power;
use units::{Index, Micros, NodeId, Term};

use crate::{
    Answer, Fate, Lane, Step,
    builder::Builder,
    recording::{At, Moment, Recording, Sent, raft_decision},
};

/// One request for votes or pre-votes to all other voters.
pub(crate) struct Round<'a> {
    pub(crate) at: At,
    /// The start of the candidate's next round.
    until: At,
    pub(crate) candidate: usize,
    pub(crate) term: Term,
    pub(crate) is_pre_vote: bool,
    is_transfer: bool,
    pub(crate) requests: Vec<Sent<'a>>,
}

/// A voter's decision about a request. `refusal` is `None` for a yes.
struct Ballot {
    at: At,
    voter: usize,
    /// The term and index of the last entry of the candidate and of the voter, for a yes.
    logs: Option<[(Term, Index); 2]>,
    refusal: Option<VoteRefusal>,
}

pub(crate) fn find_rounds(recording: &Recording) -> Vec<Round<'_>> {
    let requests = recording.sent(&|_, message| matches!(message.body, Body::Vote { .. }));
    let mut rounds: Vec<Round<'_>> = Vec::new();
    for (at, candidate, _, decision) in recording.decisions() {
        if let Decision::Campaigns {
            term,
            pre,
            transfer,
        } = decision
        {
            if let Some(previous) = rounds
                .iter_mut()
                .rfind(|round| round.candidate == candidate)
            {
                previous.until = at;
            }
            let (until, requests) = ((usize::MAX, 0), Vec::new());
            rounds.push(Round {
                at,
                until,
                candidate,
                term,
                is_pre_vote: pre,
                is_transfer: transfer,
                requests,
            });
        }
    }
    for round in &mut rounds {
        for sent in &requests {
            // A step sends its messages after its decisions. A link can duplicate a request.
            let is_own = (round.at..round.until).contains(&sent.at)
                && (sent.packet.from, sent.message.term) == (round.candidate, round.term)
                && matches!(sent.message.body, Body::Vote { pre, .. } if pre == round.is_pre_vote);
            if is_own
                && round
                    .requests
                    .iter()
                    .all(|known| known.packet.to != sent.packet.to)
            {
                round.requests.push(*sent);
            }
        }
    }
    rounds
}

impl Round<'_> {
    fn ballot(&self, recording: &Recording, request: &Sent<'_>) -> Option<Ballot> {
        let delivery = recording.delivery(request.packet.id)?;
        let is_own = |to: NodeId, term, pre| {
            (to, term, pre) == (request.message.from, self.term, self.is_pre_vote)
        };
        recording
            .facts_in(delivery.0)
            .find_map(|(at, fact)| match raft_decision(fact)? {
                (
                    voter,
                    _,
                    Decision::VoteGranted {
                        to,
                        term,
                        pre,
                        candidate,
                        own,
                        ..
                    },
                ) if is_own(to, term, pre) => Some(Ballot {
                    at,
                    voter,
                    logs: Some([candidate, own]),
                    refusal: None,
                }),
                (voter, _, Decision::VoteRefused { to, term, pre, why })
                    if is_own(to, term, pre) =>
                {
                    Some(Ballot {
                        at,
                        voter,
                        logs: None,
                        refusal: Some(why),
                    })
                }
                _ => None,
            })
    }

    /// Returns the response that reports `ballot`. A voter sends it once its disk is synced, so it is the
    /// voter's next one, unless the voter stopped or had an earlier one to send.
    fn response<'a>(&self, recording: &'a Recording, ballot: &Ballot) -> Option<Sent<'a>> {
        let responses = recording.sent(&|packet, message| {
            (packet.from, packet.to) == (ballot.voter, self.candidate)
                && message.body
                    == Body::VoteAnswer {
                        pre: self.is_pre_vote,
                        reject: ballot.refusal.is_some(),
                    }
                && (ballot.refusal.is_some() || message.term == self.term)
        });
        let next = responses.into_iter().find(|sent| sent.at > ballot.at)?;
        let mut moments = recording.moments[ballot.at.0..next.at.0].iter();
        let is_lost = moments.any(|moment| has_stopped(moment, ballot.voter));
        (!is_lost && !is_ignored(ballot, self.is_pre_vote)).then_some(next)
    }

    fn ballots(&self, recording: &Recording) -> Vec<Ballot> {
        self.requests
            .iter()
            .filter_map(|request| self.ballot(recording, request))
            .collect()
    }

    /// A single voter wins its pre-vote and starts a term in one step, and only the first follows the timeout.
    pub(crate) fn follows_timeout(&self, recording: &Recording) -> bool {
        let earlier = recording
            .facts_in(self.at.0)
            .take(self.at.1)
            .filter_map(|(_, fact)| raft_decision(fact));
        let starts = earlier.filter(|found| {
            matches!(
                found.2,
                Decision::ElectionTimeout { .. } | Decision::Campaigns { .. }
            )
        });
        matches!(
            starts.last(),
            Some((_, _, Decision::ElectionTimeout { .. }))
        )
    }

    pub(crate) fn add_rows(&self, builder: &mut Builder<'_>, end: At) {
        let recording = builder.recording;
        let has_timed_out = self.follows_timeout(recording);
        let mut arrows = builder.arrows(&self.requests);
        for (arrow, request) in arrows.iter_mut().zip(&self.requests) {
            let Some(ballot) = self.ballot(recording, request) else {
                continue;
            };
            if matches!(ballot.refusal, Some(VoteRefusal::LeaderAlive { .. })) {
                add_delayed_contact(builder, ballot.voter, ballot.at);
            }
            // The voter's row says what it did. The arrow has to say why that came so late.
            if ballot.refusal.is_some() && !recording.was_stalled(request.packet.id) {
                arrow.fate = if is_ignored(&ballot, self.is_pre_vote) {
                    Fate::Ignored
                } else {
                    Fate::Refused
                };
            }
            let response = self.response(recording, &ballot);
            let is_late = ballot.at > end;
            let (step, arrows) = (
                self.describe(recording, &ballot),
                builder.arrows(response.as_slice()),
            );
            builder
                .member(ballot.at, ballot.voter, step)
                .arrows(arrows)
                .detail_if(is_late);
        }
        let (term, is_pre_vote, is_transfer) = (self.term.0, self.is_pre_vote, self.is_transfer);
        // The step has its name from the start, so that it is never folded with a rival's.
        let who = recording.name(self.candidate);
        let step = match (has_timed_out, is_pre_vote) {
            (true, true) => Step::TimedOutAndPolled(who),
            (true, false) => Step::TimedOutAndCampaigned(who, term),
            (false, true) => Step::Polled(who),
            (false, false) => Step::Campaigned(who, term, is_transfer),
        };
        builder
            .other(self.at, Some(Lane::Member(self.candidate)), step)
            .arrows(arrows);
    }

    fn describe(
        &self,
        recording: &Recording,
        ballot: &Ballot,
    ) -> impl Fn(String) -> Step + 'static {
        let (candidate, is_pre_vote, term) = (
            recording.name(self.candidate),
            self.is_pre_vote,
            self.term.0,
        );
        let (refusal, logs) = (ballot.refusal, ballot.logs.unwrap_or_default());
        let other = match refusal {
            Some(
                VoteRefusal::AlreadyVoted {
                    vote: NodeId::NONE,
                    leader,
                }
                | VoteRefusal::LeaderAlive { leader, .. },
            ) => recording.name_of_id(leader),
            Some(VoteRefusal::AlreadyVoted { vote, .. }) => recording.name_of_id(vote),
            _ => String::new(),
        };
        let is_leader = other == recording.name(ballot.voter);
        move |who| {
            let (candidate, other) = (candidate.clone(), other.clone());
            match refusal {
                None if logs[0] < logs[1] => Step::VotedUnchecked(who, candidate),
                None => Step::Voted(who, is_pre_vote, candidate, logs[0].1.0, logs[0].0.0),
                Some(VoteRefusal::StaleLog {
                    candidate: theirs,
                    own,
                }) => Step::RefusedLog(who, candidate, theirs.1.0, theirs.0.0, own.1.0, own.0.0),
                Some(VoteRefusal::LeaderAlive { .. }) if is_leader => Step::IgnoredAsLeader(who),
                Some(VoteRefusal::LeaderAlive { .. }) => Step::IgnoredRequest(who, other),
                Some(VoteRefusal::AlreadyVoted {
                    vote: NodeId::NONE, ..
                }) => Step::RefusedHasLeader(who, other, term),
                Some(VoteRefusal::AlreadyVoted { .. }) => Step::RefusedVoted(who, other, term),
                Some(VoteRefusal::OldTerm { .. }) => Step::RefusedOldTerm(who, term),
            }
        }
    }

    /// Returns where the round was won, with the number of votes and of voters.
    pub(crate) fn win(&self, recording: &Recording) -> Option<(At, u32, u32)> {
        let mut own = recording
            .decisions()
            .into_iter()
            .filter(|(at, member, ..)| {
                *member == self.candidate && (self.at..self.until).contains(at)
            });
        own.find_map(|(at, _, _, decision)| match decision {
            Decision::Elected {
                term,
                votes,
                voters,
            } if term == self.term => Some((at, votes, voters)),
            _ => None,
        })
    }

    /// Returns the voters that had neither refused nor got their yes through by `time`.
    fn silent_voters(&self, recording: &Recording, time: Micros) -> Vec<usize> {
        let is_silent = |request: &&Sent<'_>| {
            let Some(ballot) = self
                .ballot(recording, request)
                .filter(|ballot| recording.time(ballot.at) <= time)
            else {
                return true;
            };
            let delivery = || recording.delivery(self.response(recording, &ballot)?.packet.id);
            ballot.refusal.is_none()
                && delivery().is_none_or(|at| at > self.until || recording.time(at) > time)
        };
        self.requests
            .iter()
            .filter(is_silent)
            .map(|request| request.packet.to)
            .collect()
    }

    /// Says why the round had not been won by `time`.
    pub(crate) fn answer_loss(&self, recording: &Recording, time: Micros) -> Answer {
        let (name, ballots) = (recording.name(self.candidate), self.ballots(recording));
        let refusers = |is_wanted: fn(&VoteRefusal) -> bool| {
            let found = ballots.iter().filter(|ballot| {
                recording.time(ballot.at) <= time && ballot.refusal.as_ref().is_some_and(is_wanted)
            });
            Some(recording.names(&found.map(|ballot| ballot.voter).collect::<Vec<_>>()))
                .filter(|names| !names.is_empty())
        };
        let moments = recording.moments[self.at.0..]
            .iter()
            .take_while(|moment| moment.time <= time);
        let states: Vec<_> = moments.map(|moment| moment.after[self.candidate]).collect();
        let stopped = states
            .iter()
            .find(|state| state.power != Power::Up || state.epoch != states[0].epoch);
        let silent = self.silent_voters(recording, time);
        // Refusals are the cause only if the other votes could have made a majority.
        if 2 * silent.len() > self.requests.len() {
            return match stopped {
                Some(state) => Answer::CandidateStopped(name, state.power == Power::Frozen),
                None => Answer::NoResponses(name, recording.names(&silent)),
            };
        }
        if let Some(voters) = refusers(|why| matches!(why, VoteRefusal::StaleLog { .. })) {
            Answer::LogWasBehind(name, voters)
        } else if let Some(voters) = refusers(|why| matches!(why, VoteRefusal::LeaderAlive { .. }))
        {
            Answer::LeaderWasHeard(name, voters)
        } else if let Some(voters) = refusers(|_| true) {
            Answer::TermWasTaken(name, voters, self.term.0)
        } else if let Some(state) = stopped {
            Answer::CandidateStopped(name, state.power == Power::Frozen)
        } else if states
            .iter()
            .any(|state| state.role == Some(Role::Follower))
        {
            Answer::Withdrew(name)
        } else {
            Answer::Unknown
        }
    }
}

fn has_stopped(moment: &Moment, member: usize) -> bool {
    let (before, after) = (moment.before.get(member), moment.after[member]);
    after.role.is_none() || before.is_some_and(|before| before.epoch != after.epoch)
}

/// Whether the voter sends no response.
const fn is_ignored(ballot: &Ballot, is_pre_vote: bool) -> bool {
    match ballot.refusal {
        Some(VoteRefusal::LeaderAlive { .. }) => true,
        Some(VoteRefusal::OldTerm { .. }) => !is_pre_vote,
        _ => false,
    }
}

/// Returns the last message from a leader that `member` read before `end`, and where it did. That message
/// restarted its timer, unless the member has restarted since.
pub(crate) fn last_contact(
    recording: &Recording,
    member: usize,
    end: At,
) -> Option<(At, Sent<'_>)> {
    let from_leader =
        recording.sent(&|packet, message| packet.to == member && message.is_from_leader());
    let delivered = from_leader.into_iter().filter_map(|sent| {
        Some((
            recording.delivery(sent.packet.id).filter(|at| *at < end)?,
            sent,
        ))
    });
    let has_run_since = |at: At| {
        recording.moments[at.0..end.0]
            .iter()
            .all(|moment| !has_stopped(moment, member))
    };
    delivered
        .max_by_key(|(at, _)| *at)
        .filter(|(at, _)| has_run_since(*at))
}

/// Adds a member's last contact with a leader if that message had been stalled. Returns whether it was.
pub(crate) fn add_delayed_contact(builder: &mut Builder<'_>, member: usize, end: At) -> bool {
    let recording = builder.recording;
    let Some((at, sent)) = last_contact(recording, member, end)
        .filter(|(_, sent)| recording.was_stalled(sent.packet.id))
    else {
        return false;
    };
    let appends = recording.sent(&|packet, message| {
        packet.to == member
            && matches!(&message.body, Body::Append { entries, .. } if !entries.is_empty())
    });
    let has_entries = appends.iter().any(|append| {
        recording.was_stalled(append.packet.id)
            && recording
                .delivery(append.packet.id)
                .is_some_and(|at| at < end)
    });
    let step = Step::DelayedContact(
        recording.name(member),
        recording.name(sent.packet.from),
        has_entries,
    );
    let is_link_change = |moment: &Moment| {
        moment.before.get(member).map(|state| state.cut_links)
            != moment.after.get(member).map(|state| state.cut_links)
    };
    let healed = recording.moments[..at.0].iter().rposition(is_link_change);
    builder.start = builder.start.into_iter().chain(healed).min();
    if !builder.has_step(at, &step) {
        builder
            .other(at, Some(Lane::Member(member)), step)
            .arrows([recording.arrow(sent.packet, sent.message.name())]);
    }
    true
}
