//! Plays lesson steps automatically, as their buttons would, so that a link can open a lesson at
//! any step.

use super::expectations::first_printed_at;
use crate::{Input, Refusal, Session, play, time::Position};
use lesson::{Lesson, Step};
use units::Micros;

/// Returns whether `session` has completed the steps that lead to the given step, but not that
/// step itself.
pub fn is_at_step(lesson: &Lesson, session: &Session, step_index: usize) -> bool {
    if let Some(step) = lesson
        .steps
        .get(step_index)
        .filter(|step| step.task.is_some())
    {
        return play::task_status(session, step).is_some_and(|status| !status.is_solved());
    }
    let done = play::progress(session, lesson);
    lesson
        .prerequisite_steps(step_index)
        .iter()
        .all(|step| done[*step])
        && done.get(step_index) != Some(&true)
}

/// Opens a session at the start of the given step, by playing the steps that lead to it.
///
/// # Errors
/// Fails if the session rejects one of the commands.
pub fn open_at_step(lesson: &Lesson, step_index: usize) -> Result<Session, Refusal> {
    play_to_step(lesson, step_index, play::open(lesson)?)
}

/// Opens a session at the start of the given step of a custom lesson, whose source is `text`.
///
/// # Errors
/// Fails like [`crate::play::open_custom`] and [`crate::play::open_at_step`].
pub fn open_custom_at_step(
    lesson: &Lesson,
    text: &str,
    step_index: usize,
) -> Result<Session, Refusal> {
    play_to_step(lesson, step_index, play::open_custom(lesson, text)?)
}

fn play_to_step(
    lesson: &Lesson,
    step_index: usize,
    mut session: Session,
) -> Result<Session, Refusal> {
    for step in lesson.prerequisite_steps(step_index) {
        play_step_with_programs(lesson, &lesson.steps[step], &mut session)?;
    }
    if let Some(step) = lesson
        .steps
        .get(step_index)
        .filter(|step| step.task.is_some())
    {
        prepare_step(lesson, step, &mut session)?;
    }
    Ok(session)
}

/// Plays one of this lesson's steps, after creating the Go programs that the step runs.
///
/// # Errors
/// Fails if the session rejects one of the commands.
pub fn play_step_with_programs(
    lesson: &Lesson,
    step: &Step,
    session: &mut Session,
) -> Result<(), Refusal> {
    prepare_step(lesson, step, session)?;
    play_step(session, step)
}

/// Creates the Go programs that the step runs, and runs its setup.
pub(super) fn prepare_step(
    lesson: &Lesson,
    step: &Step,
    session: &mut Session,
) -> Result<(), Refusal> {
    for (name, text) in &lesson.programs {
        if step.lines.iter().any(|line| line.runs_program(name)) {
            let (path, bytes) = (name.clone(), text.clone().into_bytes().into());
            session.apply_input(Input::File { path, bytes })?;
        }
    }
    step.task
        .iter()
        .try_for_each(|task| play::set_up_task(session, task))
}

impl Session {}

/// Plays a lesson step: first its guided stages (scripted parts that play in sequence), then
/// its commands. Then advances time until the step is complete or the wait times out.
///
/// # Errors
/// Fails if the session rejects one of the commands.
pub fn play_step(session: &mut Session, step: &Step) -> Result<(), Refusal> {
    for stage in &step.stages {
        play::play_stage(session, stage);
    }
    for line in &step.lines {
        for input in play::inputs_for_command(line, session) {
            session.apply_input(input)?;
        }
        play::wait_until_met(session, &[]);
    }
    play::wait_until_met(session, &step.expects);
    Ok(())
}

/// Returns the position just before the user last began running `step`'s commands. Different
/// steps may start with the same command, so this picks the sequence of typed commands that
/// matches the most of this step's commands.
pub fn step_start_position(session: &Session, step: &Step) -> Option<Position> {
    let typed = session.submitted_lines();
    let matching_lines = |index: usize| {
        let lines = typed[index..].iter().zip(&step.lines);
        lines
            .take_while(|((_, typed), line)| line.matches_typed(typed))
            .count()
    };
    let candidates = (0..typed.len()).filter(|index| matching_lines(*index) > 0);
    candidates
        .max_by_key(|index| matching_lines(*index))
        .map(|index| typed[index].0)
}

/// For a lesson played with a Raft safety rule disabled, returns the time when the output first
/// showed the resulting damage. Returns `None` if the rule is enabled, an earlier step is
/// incomplete, or that output has not appeared yet.
pub fn violation_observed_at(session: &Session, lesson: &Lesson) -> Option<Micros> {
    let last = lesson.steps.len().checked_sub(1);
    let last = last.filter(|_| lesson.is_rule_disabled())?;
    let mut since = Micros::ZERO;
    for step in lesson.prerequisite_steps(last) {
        let step = &lesson.steps[step];
        if !step
            .expects
            .iter()
            .all(|expect| play::has_happened(session, expect))
        {
            return None;
        }
        // Output from before the earlier steps ran proves nothing.
        let ran = step
            .lines
            .last()
            .and_then(|line| session.first_typed_at(line));
        since = since.max(ran.unwrap_or_default());
    }
    first_printed_at(&session.scene, since, &lesson.steps[last].damage)
}
