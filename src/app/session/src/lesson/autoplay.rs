//! Plays lesson steps automatically, as their buttons would, so that a link can open a lesson at
//! any step.

use super::{LEASE, Lesson, LessonLine, POLL_INTERVAL, Step, expectations::first_printed_at};
use crate::{Action, Refusal, Session, time::Position, view::LineKind};
use units::Micros;

/// The maximum virtual time to wait for a command to finish, or for a step's expectations to be
/// met.
const WAIT_TIMEOUT: Micros = Micros::from_secs(60);

impl Lesson {
    /// Returns the indexes of the steps that must be played to reach the given step, in order. An
    /// index past the last step means the end of the lesson.
    pub fn prerequisite_steps(&self, step_index: usize) -> Vec<usize> {
        let mut steps = Vec::new();
        let mut step_index = step_index.min(self.steps.len());
        loop {
            let after = self.steps.get(step_index).and_then(|step| step.after);
            let Some(previous) = after.unwrap_or(step_index).checked_sub(1) else {
                return steps;
            };
            steps.insert(0, previous);
            step_index = previous;
        }
    }

    /// Returns whether `session` has completed the steps that lead to the given step, but not that
    /// step itself.
    pub fn is_at_step(&self, session: &Session, step_index: usize) -> bool {
        let done = session.progress(self);
        self.prerequisite_steps(step_index)
            .iter()
            .all(|step| done[*step])
            && done.get(step_index) != Some(&true)
    }

    /// Opens a session at the start of the given step, by playing the steps that lead to it.
    ///
    /// # Errors
    /// Fails if the session rejects one of the commands.
    pub fn open_at_step(&self, step_index: usize) -> Result<Session, Refusal> {
        self.play_to_step(step_index, self.open()?)
    }

    /// Opens a session at the start of the given step of a custom lesson, whose source is `text`.
    ///
    /// # Errors
    /// Fails like [`Lesson::open_custom`] and [`Lesson::open_at_step`].
    pub fn open_custom_at_step(&self, text: &str, step_index: usize) -> Result<Session, Refusal> {
        self.play_to_step(step_index, self.open_custom(text)?)
    }

    fn play_to_step(&self, step_index: usize, mut session: Session) -> Result<Session, Refusal> {
        for step in self.prerequisite_steps(step_index) {
            self.play_step_with_programs(&self.steps[step], &mut session)?;
        }
        Ok(session)
    }

    /// Plays one of this lesson's steps, after creating the Go programs that the step runs.
    ///
    /// # Errors
    /// Fails if the session rejects one of the commands.
    pub fn play_step_with_programs(
        &self,
        step: &Step,
        session: &mut Session,
    ) -> Result<(), Refusal> {
        for (name, text) in &self.programs {
            if step.lines.iter().any(|line| line.runs_program(name)) {
                let (path, bytes) = (name.clone(), text.clone().into_bytes().into());
                session.apply(Action::File { path, bytes })?;
            }
        }
        session.play_step(step)
    }
}

impl Session {
    /// Plays a lesson step: first its guided stages (scripted parts that play in sequence), then
    /// its commands. Then advances time until the step is complete or the wait times out.
    ///
    /// # Errors
    /// Fails if the session rejects one of the commands.
    pub fn play_step(&mut self, step: &Step) -> Result<(), Refusal> {
        for stage in &step.stages {
            self.play_stage(stage);
        }
        for line in &step.lines {
            for action in line.actions(self) {
                self.apply(action)?;
            }
            self.advance_while(Self::has_work_in_progress)?;
        }
        self.advance_while(|session| {
            !step
                .expects
                .iter()
                .all(|expect| session.has_happened(expect))
        })
    }

    /// Returns whether no command has been typed in any open shell.
    pub fn has_no_typed_commands(&self) -> bool {
        let mut shells = self.scene.shells();
        shells.all(|shell| {
            let mut lines = shell.transcript.lines_from(0);
            lines.all(|line| line.kind != LineKind::Command)
        })
    }

    fn advance_while(&mut self, condition: impl Fn(&Self) -> bool) -> Result<(), Refusal> {
        let deadline = self.now() + WAIT_TIMEOUT;
        while condition(self) && self.now() < deadline {
            self.apply(Action::Advance(POLL_INTERVAL))?;
        }
        Ok(())
    }

    /// Returns the position just before the user last began running `step`'s commands. Different
    /// steps may start with the same command, so this picks the sequence of typed commands that
    /// matches the most of this step's commands.
    pub fn step_start_position(&self, step: &Step) -> Option<Position> {
        let typed = self.submitted_lines();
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
    pub fn violation_observed_at(&self, lesson: &Lesson) -> Option<Micros> {
        let last = lesson.steps.len().checked_sub(1);
        let last = last.filter(|_| lesson.is_rule_disabled())?;
        let mut since = Micros::ZERO;
        for step in lesson.prerequisite_steps(last) {
            let step = &lesson.steps[step];
            if !step.expects.iter().all(|expect| self.has_happened(expect)) {
                return None;
            }
            // Output from before the earlier steps ran proves nothing.
            let ran = step.lines.last().and_then(|line| self.first_typed_at(line));
            since = since.max(ran.unwrap_or_default());
        }
        first_printed_at(&self.scene, since, &lesson.steps[last].damage)
    }
}

impl LessonLine {
    /// Returns whether `typed` is this command, with any lease ID in place of `$LEASE`.
    pub(super) fn matches_typed(&self, typed: &str) -> bool {
        match self.text.split_once(LEASE) {
            Some((prefix, suffix)) => typed.starts_with(prefix) && typed.ends_with(suffix),
            None => typed == self.text,
        }
    }
}
