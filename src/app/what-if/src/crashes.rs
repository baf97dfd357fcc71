//! Kills the leader after each step of one write, and finds out what the client hears and what becomes of
//! the write.

use explanation::{Explanation, Lane, Step, Subject};
use raft::{Role, Rules};
use session::{Rebase, RebaseError, Session, view::WriteStatus};
use sim::{CrashStep, Power};
use units::{MemberIndex, MemberSet, Named};

use crate::{
    Change, Heard, Outcome, Replay, Survival, Task, WriteFate,
    probe::{Probe, Write, WriteProbe},
};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Crash {
    /// The index of the explanation's row after which the leader crashes.
    pub row: usize,
    pub step: CrashStep,
    /// `None` until it has been replayed, or if the replay never reached the step.
    pub result: Option<CrashResult>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CrashResult {
    pub heard: Heard,
    pub survival: Survival,
    /// What became of the write in this replay.
    pub fate: WriteFate,
}

struct Attempt {
    rebase: Rebase,
    probe: WriteProbe,
    /// Whether the write was certain to survive at the moment of the crash, once that has come.
    was_certain: Option<bool>,
    is_planned: bool,
}

pub struct Crashes {
    start: Rebase,
    probe: WriteProbe,
    leader: Named<MemberIndex>,
    crashes: Vec<Crash>,
    /// The number of crashes that have been replayed.
    done: usize,
    attempt: Option<Attempt>,
}

/// Returns the leader that appended the write, and a crash for each step during which it led.
fn plan(explanation: &Explanation) -> Option<(usize, Vec<Crash>)> {
    let rows = &explanation.rows;
    let appended = rows
        .iter()
        .find(|row| matches!(row.step, Step::Appended(..)))?;
    let [Lane::Member(leader)] = appended.actors[..] else {
        return None;
    };
    let has_one_attempt = rows
        .iter()
        .filter(|row| matches!(row.step, Step::Asked(_)))
        .map(|row| row.times)
        .sum::<usize>()
        == 1;
    let mut crashes = Vec::<Crash>::new();
    for (index, row) in rows.iter().enumerate() {
        let steps = match row.step {
            Step::Asked(_) if has_one_attempt => vec![CrashStep::Sent],
            Step::Forwarded(..) if has_one_attempt => vec![CrashStep::Forwarded],
            Step::Appended(.., true) => vec![CrashStep::Appended, CrashStep::Copied],
            Step::Appended(..) => vec![CrashStep::Appended],
            Step::SentCopy(..) => vec![CrashStep::Copied],
            Step::Synced(_) => vec![CrashStep::Synced],
            Step::Confirmed(..) => {
                let followers = u8::try_from((row.stored_on - MemberSet::of(leader)).len()).ok()?;
                Vec::from_iter((followers > 0).then_some(CrashStep::Confirmed(followers)))
            }
            Step::Committed(..) => vec![CrashStep::Committed],
            Step::AnnouncedCommit(..) => vec![CrashStep::Announced],
            Step::MadeRevision(..) | Step::Applied(_) => vec![CrashStep::Applied],
            Step::Replied(_) => vec![CrashStep::Replied],
            // A crash is planned for a call, and the plan ends with that.
            Step::RepliedWithError(..) | Step::GaveUp(_) => break,
            Step::ConnectionBroke(_) if row.at >= appended.at => break,
            _ => Vec::new(),
        };
        let is_leading = row.members.get(leader).is_some_and(|state| {
            (state.power, state.role, state.term)
                == (Power::Up, Some(Role::Leader), appended.members[leader].term)
        });
        for step in steps {
            if is_leading && crashes.iter().all(|crash| crash.step != step) {
                crashes.push(Crash {
                    row: index,
                    step,
                    result: None,
                });
            }
        }
    }
    Some((leader, crashes)).filter(|(_, crashes)| !crashes.is_empty())
}

/// Whether Raft's rules let no member win without a write.
fn is_certain(session: &Session, write: Write) -> bool {
    write.outcomes(session).any(|attempt| {
        matches!(attempt.outcome, WriteStatus::Committed { .. })
            && session.world().rules() == Rules::default()
            || attempt.is_safe
    })
}

impl Crashes {
    /// Whether the explanation is that of a write which a leader appended.
    pub fn applies_to(subject: &Subject, explanation: &Explanation) -> bool {
        Write::of_subject(subject).is_some() && plan(explanation).is_some()
    }

    /// # Errors
    /// Fails if the subject is no such write, or the session cannot be replayed from there.
    pub fn new(
        session: &Session,
        subject: &Subject,
        explanation: &Explanation,
    ) -> Result<Self, RebaseError> {
        let (write, (leader, crashes)) = Write::of_subject(subject)
            .zip(plan(explanation))
            .ok_or(RebaseError::NotEditable)?;
        let command = session
            .input_of_run(write.run)
            .and_then(|input| session.position_before_input(input));
        let at = session
            .position_before_time(write.sent)
            .max(command.unwrap_or_default());
        Ok(Self {
            start: Rebase::at(session, at)?,
            probe: WriteProbe::new(session, write, Vec::new()),
            leader: explanation.names.name(MemberIndex(leader)),
            crashes,
            done: 0,
            attempt: None,
        })
    }

    pub const fn leader(&self) -> &Named<MemberIndex> {
        &self.leader
    }

    pub fn crashes(&self) -> &[Crash] {
        &self.crashes
    }

    fn rebase(&self, step: CrashStep) -> Rebase {
        self.start
            .clone()
            .with_leader_crash((self.probe.write.run, self.probe.write.call), step)
    }

    /// Starts a whole replay of the crash with this index. `session` is the one that these crashes are of.
    pub fn replay(&self, session: &Session, index: usize) -> Option<Replay> {
        let step = self.crashes.get(index)?.step;
        let (change, probe) = (
            Change::Crash(self.leader.claim, step),
            Probe::Write(self.probe.clone()),
        );
        Some(Replay::new(session, self.rebase(step), change, Some(probe)))
    }
}

impl Task for Crashes {
    fn advance(&mut self) -> bool {
        let Some(step) = self.crashes.get(self.done).map(|crash| crash.step) else {
            return false;
        };
        if self.attempt.is_none() {
            self.attempt = Some(Attempt {
                rebase: self.rebase(step),
                probe: self.probe.clone(),
                was_certain: None,
                is_planned: false,
            });
        }
        let Some(Attempt {
            rebase,
            probe,
            was_certain,
            is_planned,
        }) = &mut self.attempt
        else {
            return false;
        };
        let is_over = !rebase.advance();
        let (session, world) = (rebase.session(), rebase.session().world());
        let has_ended = std::mem::replace(is_planned, world.has_planned_crash()) && !*is_planned;
        if has_ended
            && world
                .node(self.leader.claim.0)
                .is_some_and(|node| node.power() == Power::Down)
        {
            *was_certain = Some(
                probe
                    .write
                    .in_replay(rebase)
                    .is_some_and(|write| is_certain(session, write)),
            );
        }
        let Some(outcome) = probe.observe(rebase, is_over) else {
            return true;
        };
        if let (Outcome::Write(heard, fate, _), Some(was_certain)) = (outcome, *was_certain) {
            let has_reached_nobody = matches!(
                step,
                CrashStep::Sent | CrashStep::Forwarded | CrashStep::Appended
            );
            let is_acknowledged = !matches!(heard, Heard::Error(_) | Heard::Nothing)
                && world.rules() == Rules::default();
            let survival = match fate {
                _ if was_certain => Survival::Certain,
                _ if is_acknowledged => Survival::CommittedLater,
                WriteFate::Lost if has_reached_nobody => Survival::Lost,
                _ => Survival::Possible,
            };
            self.crashes[self.done].result = Some(CrashResult {
                heard,
                survival,
                fate,
            });
        }
        (self.done, self.attempt) = (self.done + 1, None);
        true
    }
}
