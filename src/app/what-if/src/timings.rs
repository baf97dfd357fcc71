//! Repeats an election, a failed write or a race from just before its cause, with other random timings.

use explanation::{Span, Subject};
use session::{
    Input, Position, Rebase, RebaseError, Session,
    model::{ConsoleQuery, EntryContent},
    play::narration::Event,
};
use units::{Arrange as _, Micros};

use crate::{
    Change, Finding, Outcome, Replay, Task,
    probe::{ElectionProbe, Probe, Write, WriteProbe},
};

pub const REPLAYS: u64 = 100;

/// A replay starts at most this many election timeouts before its subject.
const LOOKBACK_TIMEOUTS: u64 = 10;

/// A command that began this shortly before a write can race with it.
const RACE_TIME: Micros = Micros::from_ms(200);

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
    took: Micros,
    probe: Probe,
}

pub struct Timings {
    start: Rebase,
    probe: Probe,
    /// The replay at index `i` has the seed `i + 1`.
    finished: Vec<Finished>,
    attempt: Option<(Rebase, Probe)>,
}

/// Returns the position before the fault that led to an election which ended at `time`.
///
/// A timer runs for at least one timeout, so a later fault is the cause only if there is no earlier one.
fn before_election(session: &Session, time: Micros) -> Position {
    let timeout = session.world().config().flags.election;
    let earliest = time.since(Micros(LOOKBACK_TIMEOUTS * timeout.0));
    let (mut cause, mut query) = (None, ConsoleQuery::latest(64));
    loop {
        let console = session.console(&query);
        let entries = console
            .entries
            .iter()
            .rev()
            .filter(|entry| !entry.is_later && entry.at.stamp.time < time);
        for entry in entries {
            let at = entry.at.stamp.time;
            match &entry.content {
                _ if at < earliest => {
                    return cause.unwrap_or_else(|| session.position_before_time(earliest));
                }
                EntryContent::Event(event, _) if matches!(**event, Event::Elected(..)) => {
                    return cause.unwrap_or(entry.at);
                }
                EntryContent::Fault(_) => {
                    let input = session
                        .input_of_entry(entry.id)
                        .and_then(|input| session.position_before_input(input));
                    cause = input
                        .filter(|input| input.stamp.time >= earliest)
                        .or_else(|| Some(session.position_before_time(at)));
                    if let Some(cause) = cause
                        .filter(|_| at + timeout <= time + session.world().config().flags.heartbeat)
                    {
                        return cause;
                    }
                }
                _ => {}
            }
        }
        match console
            .entries
            .first()
            .filter(|first| console.has_earlier && first.id < query.end_id)
        {
            Some(first) => query.end_id = first.id,
            // Earlier than this, the cluster was still starting.
            None => {
                return cause.unwrap_or_else(|| {
                    session
                        .position_before_input(0)
                        .unwrap_or_default()
                        .max(session.position_before_time(earliest))
                });
            }
        }
    }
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
            || Write::of_subject(subject)
                .is_some_and(|write| has_failed(session, write) || write.is_racing(session.world()))
    }

    /// # Errors
    /// Fails if the session cannot be replayed from the subject's cause.
    pub fn new(session: &Session, subject: &Subject) -> Result<Self, RebaseError> {
        let (start, probe) = if let Subject::Election { at, .. } = subject {
            let start = Rebase::at(session, before_election(session, *at))?;
            let probe = ElectionProbe::new(start.session(), *at);
            (start, Probe::Election(probe))
        } else {
            let write = Write::of_subject(subject).ok_or(RebaseError::NotEditable)?;
            let start = Rebase::at(
                session,
                session.position_before_time(write.sent.since(RACE_TIME)),
            )?;
            (
                start,
                Probe::Write(WriteProbe::new(
                    session,
                    write,
                    write.is_racing(session.world()),
                )),
            )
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
            .map(|(name, _)| (Outcome::Winner(name.clone()), None));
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
        tallies.arrange_by_key(|tally| {
            (
                !matches!(tally.outcome, Outcome::Winner(_)),
                tally.outcome.to_string(),
            )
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
        let is_won = |finished: &&Finished| finished.outcome != Outcome::NoWinner;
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
                Finding::SameOutcome(Outcome::NoWinner)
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
            .extend(always_behind.map(|(name, _)| Finding::LogBehind(name.clone())));
        let times = || won.iter().map(|finished| finished.took);
        if let Some((least, most)) = times()
            .min()
            .zip(times().max())
            .filter(|(least, most)| Span(*least).to_string() != Span(*most).to_string())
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
                self.finished.push(Finished {
                    outcome,
                    took: rebase.progress().0,
                    probe,
                });
                return true;
            }
        }
        self.attempt = Some((rebase, probe));
        true
    }
}
