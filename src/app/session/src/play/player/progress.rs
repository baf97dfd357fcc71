//! Derives the reader's progress through a lesson's steps from the session.

use super::{Improvisation, Player, Standing, task::solution_runs};
use crate::{
    Session,
    play::{self, Awaited, ExecutedCommand, TaskStatus, detour::script_lease},
};
use lesson::{Lesson, Target};
use units::{LeaseId, Micros};

/// A snapshot of the user's progress through the open lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// Whether each step is done. A step that the reader has not reached never is.
    pub steps_done: Vec<bool>,
    /// The index of the step being shown: the one the user selected, or else the first that was
    /// unfinished when the lesson was opened.
    pub current_step: usize,
    /// For each command of the current step, its run since the step was opened, or `None` if it
    /// hasn't been run.
    pub command_runs: Vec<Option<ExecutedCommand>>,
    /// The index of the correct answer to the step's question, as determined by what happened in
    /// the cluster. `None` until the step is done.
    pub correct_answer: Option<usize>,
    /// The lease that the current step's commands refer to.
    pub lease: Option<LeaseId>,
    /// The time at which a read revealed data loss. Set only in the last step of a lesson whose
    /// Raft rule is disabled.
    pub data_loss_at: Option<Micros>,
    /// Whether a command is running.
    pub is_busy: bool,
    /// Whether the running command is the reader's own.
    pub is_exploring: bool,
    /// Whether the reader's commands met the step's conditions, but the script's are needed too.
    pub has_reached_goal_early: bool,
    pub standing: Standing,
    pub improvisation: Option<Improvisation>,
    pub can_restore_improvisation: bool,
    /// The attempt at the current step, if that is a task that has begun.
    pub task: Option<TaskStatus>,
    /// Whether the player has just returned to the script.
    pub has_rewound: bool,
    /// The event that the current step is waiting for, if any.
    pub awaited: Option<Awaited>,
    /// The shell name and line ID of the terminal output that the step highlights.
    pub highlighted_output: Option<(String, u64)>,
}

impl Progress {
    /// Returns the index of the first command that has not been run.
    pub fn next_command(&self) -> Option<usize> {
        self.command_runs.iter().position(Option::is_none)
    }

    pub fn has_run_any_command(&self) -> bool {
        self.command_runs.iter().any(Option::is_some)
    }

    /// Whether the step's goal is reached and no more commands need to run. Once the user has run
    /// any of the step's commands, all of them must finish, even if the goal was reached earlier.
    pub fn is_finished(&self) -> bool {
        let is_pending = (self.is_busy && !self.is_exploring) || self.next_command().is_some();
        let has_more = match self.standing {
            _ if self.task.is_some() => self.is_busy,
            Standing::Following => self.has_run_any_command() && is_pending,
            Standing::OwnWay => false,
            Standing::OffScript(step, _) if step == self.current_step => true,
            _ => is_pending,
        };
        self.steps_done.get(self.current_step) == Some(&true) && !has_more
    }
}

/// The time at which a step was opened, and how often each of its commands had already been typed
/// at that same instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct StepOpening {
    pub(super) at: Micros,
    times_typed: Vec<usize>,
}

/// Returns the opening of a step whose first command has already been run, as after a reload or a rewind.
fn opening_from_history(session: &Session, lesson: &Lesson, index: usize) -> Option<StepOpening> {
    let (step, positions) = (
        &lesson.steps[index],
        play::step_command_positions(session, lesson, index),
    );
    let at = positions.first()?.stamp.time;
    let already_run = &step.lines[..positions.len()];
    let typed_earlier = |(line, times): (_, usize)| {
        times.saturating_sub(already_run.iter().filter(|ran| *ran == line).count())
    };
    let times_typed = step
        .lines
        .iter()
        .zip(play::times_typed(session, step, at))
        .map(typed_earlier)
        .collect();
    Some(StepOpening { at, times_typed })
}

pub(super) fn first_unfinished_step(session: &Session, lesson: &Lesson) -> usize {
    if let Some(start) =
        play::task::task_start(session).filter(|start| start.step < lesson.steps.len())
    {
        return start.step;
    }
    let done = play::progress(session, lesson);
    // A step with `after` leaves the steps that it replaces undone while it is in progress.
    let has_begun_alternative = |index: &usize| {
        lesson.steps[*index].task.is_none()
            && lesson.steps[*index].after.is_some()
            && !done[*index]
            && !play::step_command_positions(session, lesson, *index).is_empty()
    };
    let next = (0..done.len())
        .find(has_begun_alternative)
        .or_else(|| done.iter().position(|done| !done));
    let Some(next) = next else {
        return done.len().saturating_sub(1);
    };
    // The reader may not have seen the questions before a step that has not begun.
    let has_begun = !play::step_command_positions(session, lesson, next).is_empty();
    let earlier = lesson.steps[..next].iter().rev();
    next - earlier
        .take_while(|step| step.only_asks() && !has_begun)
        .count()
}

impl Player {
    /// Returns the progress at the playhead. The first call for a step marks it as opened.
    pub fn progress(&mut self, session: &Session) -> Progress {
        self.review(session);
        self.progress_unreviewed(session)
    }

    pub(super) fn progress_unreviewed(&mut self, session: &Session) -> Progress {
        let is_exploring = session.has_work_in_progress() && self.detours(session).is_running();
        let improvisation = (self.standing != Standing::Following)
            .then(|| self.improvisation(session))
            .flatten();
        let current_step = self.step();
        let (lesson, openings) = (&*self.lesson, &mut self.openings);
        let mut done = play::progress(session, lesson);
        let step = &lesson.steps[current_step];
        let now = session.now();
        // A step that is already done counts every command since the start.
        let opening = || match (
            opening_from_history(session, lesson, current_step),
            done[current_step] && self.standing == Standing::Following,
        ) {
            (Some(opening), _) => opening,
            (None, true) => StepOpening {
                at: Micros::ZERO,
                times_typed: Vec::new(),
            },
            (None, false) => StepOpening {
                at: now,
                times_typed: play::times_typed(session, step, now),
            },
        };
        let previous = openings[current_step]
            .take()
            .filter(|opening| opening.at <= now);
        let StepOpening {
            at: since,
            times_typed: typed,
        } = openings[current_step]
            .insert(previous.unwrap_or_else(opening))
            .clone();
        let question = step.question.as_ref();
        let question = question.filter(|question| done[current_step] && !question.is_conceptual());
        let output = step
            .highlights
            .iter()
            .find_map(|highlight| match &highlight.target {
                Target::Output(text) => session.find_output(text),
                _ => None,
            });
        // Time alone can meet a later step's expectations, but the reader has not got there yet.
        for later in (current_step + 1..done.len()).rev() {
            let has_begun = || {
                openings[later].is_some()
                    || !play::step_command_positions(session, lesson, later).is_empty()
            };
            if done[later] && has_begun() {
                break;
            }
            done[later] = false;
        }
        let task = play::task_status(session, step);
        let command_runs = match task {
            Some(_) => solution_runs(session, step),
            None => play::executed_commands_after(session, step, since, &typed),
        };
        Progress {
            current_step,
            task,
            highlighted_output: output,
            is_busy: session.has_work_in_progress(),
            has_reached_goal_early: self.has_reached_goal_early,
            is_exploring,
            improvisation,
            can_restore_improvisation: self.restorable_branch(session).is_some(),
            standing: self.standing.clone(),
            has_rewound: self.returned_at.is_some(),
            awaited: play::awaited(session, step, &command_runs),
            command_runs,
            correct_answer: question.and_then(|question| play::correct_choice(session, question)),
            lease: play::lease_for_step(session, step, since)
                .map(|newest| script_lease(session, lesson).unwrap_or(newest)),
            data_loss_at: play::violation_observed_at(session, lesson)
                .filter(|_| current_step + 1 == done.len()),
            steps_done: done,
        }
    }
}
