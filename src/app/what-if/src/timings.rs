//! Repeats an election, a failed write or a race from just before its cause, with other random timings.

use explanation::{Span, Subject, start_of_election};
use session::{Input, Rebase, RebaseError, Session};
use units::{Arrange as _, Micros, Names};

use crate::{
    Change, Finding, Outcome, Replay, Task,
    probe::{ElectionProbe, Probe, Write, WriteProbe},
};

pub const REPLAYS: u64 = 100;

const EVENTS_PER_STEP: usize = 16;

/// The replays that had one outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally {
    pub outcome: Outcome,
    pub count: u64,
    /// The seed of the first such replay, if there was one.
    pub example: Option<u64>,
}

struct Finished {
    outcome: Outcome,
    /// The time since the latest fault of the replay, if it has one.
    took: Option<Micros>,
    probe: Probe,
}

pub struct Timings {
    start: Rebase,
    probe: Probe,
    /// The replay at index `i` has the seed `i + 1`.
    finished: Vec<Finished>,
    attempt: Option<(Rebase, Probe)>,
}

fn has_failed(session: &Session, write: Write) -> bool {
    let is_error = session
        .recent_call((write.run, write.call))
        .is_some_and(|(_, result)| matches!(result, Some(Err(_))));
    let is_unanswered = write
        .trail(session.world())
        .map(|trail| trail.answered.is_none());
    is_unanswered.unwrap_or(
        is_error
            && matches!(
                write.rpc,
                etcd::api::Rpc::Put | etcd::api::Rpc::DeleteRange | etcd::api::Rpc::Txn
            ),
    )
}

/// Sorts a finding by whether all `values` are equal.
fn compare<T: PartialEq>(
    values: &[T],
    held: impl FnOnce(&T) -> Option<Finding>,
    varied: Finding,
    findings: &mut (Vec<Finding>, Vec<Finding>),
) {
    match values.first() {
        Some(first) if values.iter().all(|value| value == first) => findings.0.extend(held(first)),
        Some(_) => findings.1.push(varied),
        None => {}
    }
}

impl Timings {
    /// Whether the subject is an election, a write that got no definite result, or one that raced with another.
    pub fn applies_to(session: &Session, subject: &Subject) -> bool {
        matches!(subject, Subject::Election { .. })
            || Write::of_subject(subject).is_some_and(|write| {
                has_failed(session, write) || !write.racers(session).is_empty()
            })
    }

    /// # Errors
    /// Fails if the session cannot be replayed from the subject's cause.
    pub fn new(session: &Session, subject: &Subject) -> Result<Self, RebaseError> {
        let (start, probe) = if let Subject::Election { candidate, round } = *subject {
            let cause = session.position_before_time(start_of_election(session, candidate, round));
            // Before the first input, the cluster was still starting.
            let first_input = session
                .position_before_input(0)
                .filter(|first| first.stamp.time <= round.at);
            let start = Rebase::at(session, cause.max(first_input.unwrap_or_default()))?;
            let probe = ElectionProbe::new(start.session(), round.at);
            (start, Probe::Election(probe))
        } else {
            let write = Write::of_subject(subject).ok_or(RebaseError::NotEditable)?;
            let racers = write.racers(session);
            let first = racers
                .iter()
                .fold(write.sent, |first, racer| first.min(racer.sent));
            let start = Rebase::at(session, session.position_before_time(first))?;
            (start, Probe::Write(WriteProbe::new(session, write, racers)))
        };
        Ok(Self {
            start,
            probe,
            finished: Vec::new(),
            attempt: None,
        })
    }

    fn rebase(&self, seed: u64) -> Rebase {
        self.start.clone().with_input(Input::Reseed(seed))
    }

    /// Starts a whole replay with one seed. `session` is the one that these timings are of.
    pub fn replay(&self, session: &Session, seed: u64) -> Replay {
        Replay::new(
            session,
            self.rebase(seed),
            Change::Timings(seed),
            Some(self.probe.clone()),
        )
    }

    /// Returns the names with which the outcomes and findings are drawn.
    pub fn names(&self) -> Names {
        self.start.session().names()
    }

    /// Returns the number of replays that have finished.
    pub const fn count(&self) -> u64 {
        self.finished.len() as u64
    }

    pub(crate) fn latest_outcome(&self) -> Option<&Outcome> {
        self.finished.last().map(|finished| &finished.outcome)
    }

    fn elections(&self) -> impl Iterator<Item = &ElectionProbe> {
        self.finished
            .iter()
            .filter_map(|finished| match (&finished.probe, &finished.outcome) {
                (Probe::Election(probe), Outcome::Winner(_)) => Some(probe),
                _ => None,
            })
    }

    /// Returns the outcomes so far, in an order that later replays do not change. It includes the voters that
    /// have not won.
    pub fn tallies(&self) -> Vec<Tally> {
        let mut tallies: Vec<Tally> = Vec::new();
        let outcomes = self
            .finished
            .iter()
            .zip(1..)
            .map(|(finished, seed)| (finished.outcome.clone(), Some(seed)));
        let losers = self
            .elections()
            .flat_map(|probe| &probe.losers)
            .map(|(member, _)| (Outcome::Winner(*member), None));
        for (outcome, example) in outcomes.chain(losers) {
            let count = u64::from(example.is_some());
            match tallies.iter_mut().find(|tally| tally.outcome == outcome) {
                Some(tally) => tally.count += count,
                None => tallies.push(Tally {
                    outcome,
                    count,
                    example,
                }),
            }
        }
        tallies.arrange_by_key(|tally| match &tally.outcome {
            Outcome::Winner(member) => (member.0, None),
            Outcome::Write(.., Some((_, value))) => (usize::MAX, Some(value.0.clone())),
            _ => (usize::MAX, None),
        });
        tallies
    }

    /// Returns what held in every replay so far, and what varied.
    pub fn findings(&self) -> (Vec<Finding>, Vec<Finding>) {
        let mut findings = (Vec::new(), Vec::new());
        match self.probe {
            Probe::Election(_) => self.add_election_findings(&mut findings),
            Probe::Write(_) => self.add_write_findings(&mut findings),
        }
        findings
    }

    fn add_election_findings(&self, findings: &mut (Vec<Finding>, Vec<Finding>)) {
        let is_won = |finished: &&Finished| matches!(finished.outcome, Outcome::Winner(_));
        let won: Vec<&Finished> = self.finished.iter().filter(is_won).collect();
        let wins: Vec<bool> = self
            .finished
            .iter()
            .map(|finished| is_won(&finished))
            .collect();
        let elected = |is_won: &bool| {
            Some(if *is_won {
                Finding::LeaderElected
            } else {
                Finding::SameOutcome(self.finished.first()?.outcome.clone())
            })
        };
        compare(&wins, elected, Finding::WhetherElected, findings);
        let winners: Vec<&Outcome> = won.iter().map(|finished| &finished.outcome).collect();
        let is_always_won = won.len() == wins.len();
        compare(
            &winners,
            |winner| is_always_won.then(|| Finding::SameOutcome((*winner).clone())),
            Finding::Winner,
            findings,
        );
        let kept: Vec<bool> = self
            .elections()
            .map(|probe| probe.has_committed_entries)
            .collect();
        compare(
            &kept,
            |is_kept| is_kept.then_some(Finding::KeptCommittedEntries),
            Finding::WhetherEntriesKept,
            findings,
        );
        let losers = self
            .elections()
            .next()
            .into_iter()
            .flat_map(|probe| &probe.losers);
        let always_behind = losers
            .filter(|loser| loser.1 && self.elections().all(|probe| probe.losers.contains(loser)));
        findings
            .0
            .extend(always_behind.map(|(member, _)| Finding::LogBehind(*member)));
        let times = || won.iter().filter_map(|finished| finished.took);
        if let Some((least, most)) = times()
            .min()
            .zip(times().max())
            .filter(|(least, most)| Span(*least).rounded() != Span(*most).rounded())
        {
            findings
                .1
                .push(Finding::ElectionTime(Span(least), Span(most)));
        }
    }

    fn add_write_findings(&self, findings: &mut (Vec<Finding>, Vec<Finding>)) {
        let (mut replies, mut fates, mut values) = (Vec::new(), Vec::new(), Vec::new());
        for finished in &self.finished {
            let (reply, fate, value) = match &finished.outcome {
                Outcome::Write(heard, fate, value) => (Some(heard), Some(*fate), value.as_ref()),
                _ => (None, None, None),
            };
            replies.push(reply);
            fates.push(fate);
            values.extend(value);
        }
        compare(
            &replies,
            |reply| reply.cloned().map(Finding::SameReply),
            Finding::Reply,
            findings,
        );
        compare(
            &fates,
            |fate| fate.map(Finding::SameFate),
            Finding::Fate,
            findings,
        );
        compare(&values, |_| None, Finding::Value, findings);
    }
}

impl Task for Timings {
    fn advance(&mut self) -> bool {
        if self.count() == REPLAYS {
            return false;
        }
        let (mut rebase, mut probe) = self
            .attempt
            .take()
            .unwrap_or_else(|| (self.rebase(self.count() + 1), self.probe.clone()));
        for _ in 0..EVENTS_PER_STEP {
            let is_over = !rebase.advance();
            if let Some(outcome) = probe.observe(&rebase, is_over) {
                let (session, fork) = (rebase.session(), rebase.pairing().fork());
                let fault = session.fault_times(fork.stamp.time, session.now()).next();
                self.finished.push(Finished {
                    outcome,
                    took: fault.map(|time| session.now().since(time)),
                    probe,
                });
                return true;
            }
        }
        self.attempt = Some((rebase, probe));
        true
    }
}
