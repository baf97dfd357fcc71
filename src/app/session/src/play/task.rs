//! Sets up a lesson's task, and evaluates the reader's attempt.
//!
//! The setup ends with an input that writes [`START_FILE`]. The start of a task therefore
//! survives in every format that stores a session, and no command can change it.

use super::{
    are_met,
    expectations::{Discarded, evaluate},
    has_happened,
    progress::run_setup,
};
use crate::{Input, Position, Refusal, Seek, Session, analysis::newest_state};
use lesson::{Expect, Step, Task, Text, stored::current_task_step};

/// Holds the index of the task's step, and the store's revision after the setup.
const START_FILE: &str = ".lesson-task";

/// The most restores and wiped disks that an attempt is checked across. Each costs two replays.
const MAX_DATA_REPLACEMENTS: usize = 16;

#[derive(Clone, Copy)]
pub(super) struct TaskStart {
    pub(super) step: usize,
    pub(super) revision: u64,
    pub(super) position: Position,
}

/// The state of the reader's attempt at a task.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TaskStatus {
    /// Whether each of the step's `expects` is met.
    pub goals: Vec<bool>,
    /// Whether a `keep` condition was false at some time or cannot be checked, so that only undoing can help.
    pub is_broken: bool,
    /// What happened instead of the goal, if the lesson anticipates it.
    pub feedback: Option<Text>,
    /// Whether the reader has entered a command or injected a fault.
    pub has_moves: bool,
}

impl TaskStatus {
    pub fn is_solved(&self) -> bool {
        !self.is_broken && !self.goals.contains(&false)
    }
}

/// Returns the start of the task that the session is in at the playhead.
pub(super) fn task_start(session: &Session) -> Option<TaskStart> {
    let branch = &session.branches[session.current_branch];
    (branch.discarded_inputs..session.position().inputs).find_map(|index| {
        let entry = branch.input_at(index)?;
        let Input::File { path, bytes } = &entry.input else {
            return None;
        };
        let (step, revision) = str::from_utf8((path == START_FILE).then_some(bytes)?)
            .ok()?
            .split_once(' ')?;
        Some(TaskStart {
            step: current_task_step(&session.world().config().token, step.parse().ok()?),
            revision: revision.parse().ok()?,
            position: Position {
                stamp: entry.stamp,
                inputs: index + 1,
            },
        })
    })
}

/// Returns the step of the task that the session is in, and the number of inputs that set it up.
pub(crate) fn task_setup_inputs(session: &Session) -> Option<(usize, usize)> {
    task_start(session).map(|start| (start.step, start.position.inputs))
}

/// Returns the position before each command and fault since the start of the task, with the command.
pub(super) fn task_moves(session: &Session) -> Vec<(Position, &str)> {
    let (branch, end) = (
        &session.branches[session.current_branch],
        session.position().inputs,
    );
    let start = task_start(session).map_or(end, |start| start.position.inputs);
    (start..end)
        .filter_map(|inputs| {
            let entry = branch.input_at(inputs)?;
            let command = match &entry.input {
                Input::Submit { line, .. } if !line.trim().is_empty() => line,
                Input::Run { .. } | Input::Fault(_) => "",
                _ => return None,
            };
            Some((
                Position {
                    stamp: entry.stamp,
                    inputs,
                },
                command,
            ))
        })
        .collect()
}

/// Runs a task's setup on a newly opened lesson, unless it has run.
///
/// # Errors
/// Fails if the session rejects one of the commands.
pub fn set_up_task(session: &mut Session, task: &Task) -> Result<(), Refusal> {
    if task_start(session).is_some() {
        return Ok(());
    }
    run_setup(session, &task.setup)?;
    let revision = newest_state(&session.scene).map_or(0, |state| state.store.revision());
    session.apply_input(Input::File {
        path: START_FILE.to_owned(),
        bytes: format!("{} {revision}", task.step).into(),
    })
}

/// Returns whether the condition of a `keep` line has been true since the start of the task.
pub fn has_been_kept(session: &Session, condition: &Expect) -> bool {
    match condition {
        Expect::All(parts) => parts.iter().all(|part| has_been_kept(session, part)),
        Expect::There { key, value } => {
            let since = task_start(session).map_or(0, |start| start.revision);
            has_happened(session, condition)
                && newest_state(&session.scene).is_some_and(|state| {
                    let versions = state
                        .store
                        .key_versions(key.as_bytes(), since + 1..=u64::MAX);
                    versions.iter().all(|version| {
                        !version.is_tombstone()
                            && value
                                .as_ref()
                                .is_none_or(|value| version.value == value.as_bytes())
                    })
                })
        }
        // Anything else denies an event, and events do not go away.
        _ => has_happened(session, condition),
    }
}

/// Returns the moments before and after each time that the store's history may have been replaced, or `None`
/// if they are not available.
fn moments_around_replacements(session: &Session, start: Position) -> Option<Vec<Session>> {
    let replacements = || {
        let all = session.data_replacements(start.stamp.time);
        all.filter(|at| *at > start)
    };
    if replacements().count() > MAX_DATA_REPLACEMENTS {
        return None;
    }
    let mut moments = Vec::new();
    for at in replacements() {
        if at.stamp.time > start.stamp.time {
            moments.push(session.just_before(at.stamp.time)?);
        }
        let mut after = session.clone();
        after.seek(Seek::At(at)).ok()?;
        moments.push(after);
    }
    Some(moments)
}

/// Returns `None` unless `step` is a task, and the session is in it.
pub fn task_status(session: &Session, step: &Step) -> Option<TaskStatus> {
    let task = step.task.as_ref()?;
    let start = task_start(session).filter(|start| start.step == task.step)?;
    let earlier = match task.rules.is_empty() {
        true => Some(Vec::new()),
        false => moments_around_replacements(session, start.position),
    };
    let moments = || std::iter::once(session).chain(earlier.iter().flatten());
    let discarded = |condition| evaluate(session, condition).err();
    let broken = task.rules.iter().find(|rule| {
        moments().any(|moment| {
            !has_been_kept(moment, &rule.condition) && evaluate(moment, &rule.condition).is_ok()
        })
    });
    let unknown_rule = task
        .rules
        .iter()
        .find_map(|rule| moments().find_map(|moment| evaluate(moment, &rule.condition).err()))
        .or(earlier.is_none().then_some(Discarded::Data));
    let unknown = unknown_rule.or_else(|| step.expects.iter().find_map(discarded));
    let has_moves = !task_moves(session).is_empty();
    let has_missed = (task.puzzle.is_some() || has_moves && !session.has_work_in_progress())
        && !are_met(session, &step.expects);
    let mistake = || {
        task.mistakes
            .iter()
            .find(|mistake| has_missed && has_happened(session, &mistake.condition))
    };
    Some(TaskStatus {
        goals: step
            .expects
            .iter()
            .map(|goal| has_happened(session, goal))
            .collect(),
        is_broken: broken.is_some() || unknown_rule.is_some(),
        feedback: match (broken, unknown) {
            (None, Some(discarded)) => Some(discarded.feedback()),
            _ => broken.or_else(mistake).map(|check| check.feedback.clone()),
        },
        has_moves,
    })
}
