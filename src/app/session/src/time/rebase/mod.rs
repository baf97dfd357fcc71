//! Changes the past: forks before an input, replaces it, removes it or inserts another, and applies the later
//! inputs again. It works on a copy, whose branch [`Session::adopt_branch`] can add to the session.
//!
//! The invariants are:
//!
//! 1. An input keeps its format, and its distance in time from the previous one. Until the run differs, that
//!    gives it its exact stamp.
//! 2. A command that had finished before an input arrived is waited for, which delays all later inputs.
//! 3. No input is invented, except the copy of a shell whose command no longer ends.

mod adapt;
mod edit;
mod ids;
mod pairing;
mod queries;

pub use adapt::{SkipReason, SkippedInput};
pub use ids::find_generated_ids;
pub(crate) use ids::{ids_in_inputs, replace_ids_in_input};
pub use pairing::Pairing;

use std::collections::VecDeque;

use super::{BRANCHES_MAX, Branch, Navigation, Position, Replay, Stop};
use crate::{
    Input, JournalEntry, Refusal, Seek, Session, Stamp, inputs::activity::Activity, scene::Scene,
    view::ShellState,
};
use sim::{CrashStep, Happened};
use units::{Map, Micros, sentences};

/// How long one command is waited for. After that, it counts as a job that keeps running.
const WAIT_MAX: Micros = Micros::from_secs(120);

sentences! {
    /// Why the past cannot be changed.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum RebaseError;

    ExternalClients
        "Real clients were connected after this point, and their responses to a change can’t be simulated.",
        "此后有真实客户端连接过，无法模拟它们对改动的反应。";
    HistoryDiscarded "This part of the session is no longer stored.", "这一段会话已经不再保存。";
    NotEditable "This entry has no command that can be changed.", "这一条没有可以修改的命令。";
    Incomplete
        "The command is incomplete. Close its quotes, its block or its here-document.",
        "命令没有写完。请补上引号、代码块或 here-document 的结尾。";
    ClockCommand
        "Commands that move the clock can’t be replayed. To let time pass, use `sleep`.",
        "控制时钟的命令无法重放。要让时间流逝，请用 `sleep`。";
}

/// A replay with one edit, in progress. A clone is cheap.
#[derive(Clone, Debug)]
pub struct Rebase {
    /// The copy, at the end of the new branch.
    session: Session,
    original: Branch,
    /// The end of the original branch, as if one more input arrived there.
    end: (Stamp, bool, Activity),
    /// The number of commands that the original branch has.
    original_runs: u64,
    /// The index of the next original input.
    next: usize,
    /// The new inputs that have not been applied yet.
    inserted: VecDeque<Input>,
    /// The indexes of the original inputs that the edit replaces or removes.
    replaced: Vec<usize>,
    /// The number of unchanged commands at the end of the replaced input.
    unchanged_tail: usize,
    is_changed: bool,
    /// How much later than in the original the next input is due.
    delay: Micros,
    /// When the wait for the next input began.
    waiting_since: Option<Micros>,
    /// The new inputs whose commands took longer than [`WAIT_MAX`].
    overdue: Vec<usize>,
    /// The new name of each shell that had to move.
    shell_names: Map<String, String>,
    pairing: Pairing,
    skipped: Vec<SkippedInput>,
    is_finished: bool,
}

impl Rebase {
    /// Forks a copy of the session's current branch at `at`, with no edit yet.
    ///
    /// # Errors
    /// Fails if the inputs from there on cannot be replayed.
    pub fn at(session: &Session, at: Position) -> Result<Self, RebaseError> {
        let original = session.branches[session.current_branch].clone();
        if at < original.keyframes.first().at {
            return Err(RebaseError::HistoryDiscarded);
        }
        let mut copy = session.without_other_branches();
        let forked = copy
            .seek(Seek::At(at))
            .and_then(|()| copy.navigate(Navigation::Fork { name: None }));
        forked.map_err(|_| RebaseError::HistoryDiscarded)?;
        let mut later = (at.inputs..).map_while(|index| original.input_at(index));
        if !copy.scene.external_calls.is_empty()
            || later.any(|entry| matches!(entry.input, Input::External { .. }))
        {
            return Err(RebaseError::ExternalClients);
        }
        let end = session.scene_at_branch_end();
        Ok(Self {
            pairing: Pairing::new(&copy, &original),
            next: copy.position().inputs,
            session: copy,
            original,
            end: (end.stamp(), end.has_no_due_events(), end.activity(None)),
            original_runs: end.runs,
            inserted: VecDeque::new(),
            replaced: Vec::new(),
            unchanged_tail: 0,
            is_changed: false,
            delay: Micros::ZERO,
            waiting_since: None,
            overdue: Vec::new(),
            shell_names: Map::new(),
            skipped: Vec::new(),
            is_finished: false,
        })
    }

    /// Inserts an input at the fork.
    #[must_use]
    pub fn with_input(mut self, input: Input) -> Self {
        self.inserted.push_back(input);
        self.is_changed = true;
        self
    }

    /// Inserts a crash of the leader at a step of the call `call` of the command `run`.
    #[must_use]
    pub fn with_leader_crash(self, (run, call): (u64, u32), step: CrashStep) -> Self {
        let command = run.cast_signed() - self.session.scene.runs.cast_signed();
        self.with_input(Input::CrashLeader {
            step,
            command,
            call,
        })
    }

    /// Replays one event or input. Past the end of the original, time goes on. Returns `false` if nothing
    /// more can happen.
    pub fn advance(&mut self) -> bool {
        if !self.is_finished {
            self.is_finished = self.step().is_none();
            return true;
        }
        let has_event = self.session.next_event_time().is_some();
        if has_event {
            self.process_event();
        }
        has_event
    }

    /// Whether the replay has reached the end of the original.
    pub const fn is_finished(&self) -> bool {
        self.is_finished
    }

    /// Returns the virtual time that has been replayed, and the time to replay in all.
    pub fn progress(&self) -> (Micros, Micros) {
        let start = self.pairing.fork().stamp.time;
        (
            self.session.now().since(start),
            (self.end.0.time + self.delay).since(start),
        )
    }

    pub const fn session(&self) -> &Session {
        &self.session
    }

    pub const fn pairing(&self) -> &Pairing {
        &self.pairing
    }

    /// Whether the edit replaces or removes the original input with this index.
    pub fn replaces(&self, input: usize) -> bool {
        self.replaced.contains(&input)
    }

    pub fn skipped(&self) -> &[SkippedInput] {
        &self.skipped
    }

    fn next_entry(&self) -> Option<&JournalEntry> {
        self.original.input_at(self.next)
    }

    /// Whether the command of the new input `input` is new, or had finished when the next input arrived.
    fn had_finished(&self, input: usize) -> bool {
        let activity = self
            .next_entry()
            .map_or(&self.end.2, |entry| &entry.activity);
        let shell_of = |index: usize| self.original.input_at(index)?.input.target_shell();
        self.pairing.original_input(input).is_none_or(|original| {
            let is_ahead =
                |running: &usize| *running <= original && shell_of(*running) == shell_of(original);
            !activity.background.contains(&original) && !activity.foreground.iter().any(is_ahead)
        })
    }

    /// Returns the new inputs whose commands the next input must wait for.
    fn awaited_inputs(&self) -> Vec<usize> {
        let fed = self
            .next_entry()
            .filter(|entry| matches!(entry.input, Input::Submit { .. }))
            .and_then(|entry| entry.activity.recipient);
        let mut awaited = Vec::new();
        for shell in self.session.scene.shells() {
            let running = shell
                .foreground_input()
                .filter(|_| shell.state() == ShellState::Running);
            let is_about_to_read =
                |input: &usize| fed.is_some() && self.pairing.original_input(*input) == fed;
            awaited.extend(
                running.filter(|input| self.had_finished(*input) || is_about_to_read(input)),
            );
            let jobs = shell
                .background
                .iter()
                .filter(|job| !job.program.blocks_until_interrupted());
            awaited.extend(
                jobs.map(|job| job.record.submission.input)
                    .filter(|input| self.had_finished(*input)),
            );
        }
        awaited.retain(|input| !self.overdue.contains(input));
        awaited
    }

    /// Delays the next input until the next event, if it must wait. Returns whether it must.
    fn wait(&mut self) -> bool {
        let (awaited, now) = (self.awaited_inputs(), self.session.now());
        let since = self.waiting_since.take().unwrap_or(now);
        match self.session.next_event_time() {
            Some(next) if !awaited.is_empty() && now.since(since) < WAIT_MAX => {
                (self.delay, self.waiting_since) = (self.delay + next.since(now), Some(since));
                true
            }
            _ => {
                self.overdue.extend(awaited);
                false
            }
        }
    }

    /// Returns the run IDs of the commands that an original input completed.
    fn runs_of(&self, index: usize) -> impl Iterator<Item = u64> + use<> {
        let runs_before = |index| {
            self.original
                .input_at(index)
                .map_or(self.original_runs, |entry| entry.runs)
        };
        runs_before(index) + 1..=runs_before(index + 1)
    }

    /// Applies an input, which stands for the original input with the index `original`, if any.
    fn apply(&mut self, input: Input, original: Option<usize>) -> Result<(), Refusal> {
        self.session.apply_recorded_input(input)?;
        self.pairing.add_input(original);
        Ok(())
    }

    fn apply_inserted(&mut self) {
        let (old_runs, before) = (
            self.replaced
                .iter()
                .flat_map(|index| self.runs_of(*index))
                .collect::<Vec<_>>(),
            self.session.scene.runs,
        );
        let mut original = self.replaced.first().copied();
        while let Some(input) = self.inserted.pop_front() {
            if let Err(refusal) = self.apply(input.clone(), original.take()) {
                self.skip(input, SkipReason::Rejected(refusal));
            }
        }
        let new_runs: Vec<u64> = (before + 1..=self.session.scene.runs).collect();
        self.pairing
            .add_edited_runs(&old_runs, &new_runs, self.unchanged_tail);
    }

    fn apply_original(&mut self, entry: &JournalEntry) {
        let result = self.adapt(entry).and_then(|input| {
            let before = self.session.scene.runs;
            self.apply(input, Some(self.next))
                .map_err(SkipReason::Rejected)?;
            self.pairing.add_runs(
                self.runs_of(self.next)
                    .zip(before + 1..=self.session.scene.runs),
            );
            Ok(())
        });
        let is_of_removed_job = entry
            .activity
            .recipient
            .is_some_and(|job| self.pairing.new_input(job).is_none());
        if let Some(reason) = result.err().filter(|_| !is_of_removed_job) {
            self.skip(entry.input.clone(), reason);
        }
    }

    fn skip(&mut self, input: Input, reason: SkipReason) {
        let time = self
            .next_entry()
            .map_or(self.end.0, |entry| entry.stamp)
            .time;
        self.skipped.push(SkippedInput {
            index: self.next,
            time,
            input,
            reason,
        });
    }
}

impl Replay for Rebase {
    fn scene(&mut self) -> &mut Scene {
        &mut self.session.scene
    }

    fn next_stop(&self) -> Stop {
        if !self.inserted.is_empty() {
            return Stop::At(self.session.scene.stamp());
        }
        let (stamp, is_settled) = self.next_entry().map_or((self.end.0, self.end.1), |entry| {
            (entry.stamp, entry.settled)
        });
        let time = stamp.time + self.delay;
        // The event count only orders an input among the events that are due at its own time.
        let is_among_events = !is_settled
            && self.waiting_since.is_none()
            && self.session.next_event_time() == Some(time);
        match is_among_events {
            true => Stop::At(Stamp { time, ..stamp }),
            false => Stop::Time(time),
        }
    }

    fn process_event(&mut self) -> Happened {
        let happened = self.session.step_and_record();
        self.pairing.add_created_ids(&self.session);
        happened
    }

    fn apply_next_input(&mut self) -> bool {
        if !self.inserted.is_empty() {
            self.apply_inserted();
            return true;
        }
        if !self.replaced.contains(&self.next) {
            if self.wait() {
                return true;
            }
            let Some(entry) = self.next_entry().cloned() else {
                return false;
            };
            self.apply_original(&entry);
        }
        self.next += 1;
        true
    }
}

impl Session {
    /// Adds the branch of a finished [`Rebase`] of the current branch, and switches to it. A number is added
    /// to a name that is taken.
    ///
    /// # Errors
    /// Fails if the session has too many branches, or no room for the inputs.
    pub fn adopt_branch(&mut self, rebased: &Self, name: &str) -> Result<(), Refusal> {
        if self.branches.len() >= BRANCHES_MAX {
            return Err(Refusal::TooManyBranches(BRANCHES_MAX));
        }
        let mut branch = rebased.branches[rebased.current_branch].clone();
        let name = name.split_whitespace().collect::<Vec<_>>().join(" ");
        let numbered = (2..=BRANCHES_MAX + 1).map(|number| format!("{name} ({number})"));
        let free = [name.clone()]
            .into_iter()
            .chain(numbered)
            .find_map(|name| self.validate_new_branch_name(&name).ok());
        branch.name = free.ok_or(Refusal::EmptyName)?;
        branch.tip.get_or_insert_with(|| rebased.scene.clone());
        if let Some(fork) = &mut branch.parent {
            fork.branch = self.current_branch;
        }
        let name = branch.name.clone();
        let branches = [&self.branches[..], &[branch]].concat();
        self.check_branches(&branches)?;
        self.branches = branches;
        self.navigate(Navigation::Switch { name })
    }
}
