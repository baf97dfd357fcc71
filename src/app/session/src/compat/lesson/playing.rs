//! The released methods that play and check a lesson. Each calls its namesake in `play`.

use super::*;
use crate::{Action, Position, Refusal, Session, play, view::LogEntry};
use sim::Config;
use units::{LeaseId, Micros};

impl Session {
    /// Returns, for each step of `lesson`, whether it is complete at the current playhead.
    pub fn progress(&self, lesson: &Lesson) -> Vec<bool> {
        play::progress(self, &lesson.to_model())
    }

    /// Returns the latest execution of each of the step's commands at or after `since`, or `None`
    /// for a command that has not run.
    pub fn executed_commands(&self, step: &Step, since: Micros) -> Vec<Option<ExecutedCommand>> {
        play::executed_commands(self, &step.to_model(), since)
    }

    /// Returns how many times each of the step's commands has been typed at or after `since`.
    pub fn times_typed(&self, step: &Step, since: Micros) -> Vec<usize> {
        play::times_typed(self, &step.to_model(), since)
    }

    /// Like [`Session::executed_commands`], but ignores the first `earlier[i]` executions of
    /// command `i`, as counted by [`Session::times_typed`].
    pub fn executed_commands_after(
        &self,
        step: &Step,
        since: Micros,
        earlier: &[usize],
    ) -> Vec<Option<ExecutedCommand>> {
        play::executed_commands_after(self, &step.to_model(), since, earlier)
    }

    /// Returns the lease that `$LEASE` refers to in `step`.
    pub fn lease_for_step(&self, step: &Step, since: Micros) -> Option<LeaseId> {
        play::lease_for_step(self, &step.to_model(), since)
    }

    /// Plays a lesson step: first its guided stages (scripted parts that play in sequence), then
    /// its commands.
    pub fn play_step(&mut self, step: &Step) -> Result<(), Refusal> {
        play::play_step(self, &step.to_model())
    }

    /// Returns the position just before the user last began running `step`'s commands.
    pub fn step_start_position(&self, step: &Step) -> Option<Position> {
        play::step_start_position(self, &step.to_model())
    }

    /// For a lesson played with a Raft safety rule disabled, returns the time when the output first
    /// showed the resulting damage.
    pub fn violation_observed_at(&self, lesson: &Lesson) -> Option<Micros> {
        play::violation_observed_at(self, &lesson.to_model())
    }

    /// Returns the position just before each of a step's commands, for as many as have been run in
    /// order.
    pub fn step_command_positions(&self, lesson: &Lesson, step: usize) -> Vec<Position> {
        play::step_command_positions(self, &lesson.to_model(), step)
    }

    /// Returns whether the step's diagrams currently contain `target`.
    pub fn is_target_visible(&self, step: &Step, target: &Target, program: &str) -> bool {
        play::is_target_visible(self, &step.to_model(), &target.to_model(), program)
    }

    /// Returns the first command in a shell that was rejected at or after `since`, and the first
    /// line of its error.
    pub fn find_rejected_command(
        &self,
        step: Option<&Step>,
        since: Micros,
    ) -> Option<(String, String)> {
        play::find_rejected_command(self, step.map(Step::to_model).as_ref(), since)
    }

    /// Returns what `step` is waiting for, or `None` if it is not waiting.
    pub fn awaited(&self, step: &Step, ran: &[Option<ExecutedCommand>]) -> Option<Awaited> {
        play::awaited(self, &step.to_model(), ran)
    }

    /// Returns whether the expectation `expect` is met at the current playhead.
    pub fn has_happened(&self, expect: &Expect) -> bool {
        play::has_happened(self, &expect.to_model())
    }

    /// Returns the index of the correct answer to a quiz question.
    pub fn correct_choice(&self, question: &Question) -> Option<usize> {
        play::correct_choice(self, &question.to_model())
    }

    /// Plays a stage (one scripted part of a guided lesson) to its end immediately, and returns
    /// whether it finished or failed.
    pub fn play_stage(&mut self, stage: &Stage) -> Outcome {
        play::play_stage(self, &stage.to_model())
    }
}

impl Lesson {
    /// Returns the lesson's cluster configuration: the tutorial's, changed by the lesson's `world`
    /// line.
    pub fn config(&self) -> Result<Config, String> {
        play::config(&self.to_model()).map(|settings| settings.config)
    }

    /// Creates a session for this lesson and runs the lesson's setup commands (its prelude).
    pub fn open(&self) -> Result<Session, Refusal> {
        play::open(&self.to_model())
    }

    /// Creates a session for a custom lesson and runs its prelude.
    pub fn open_custom(&self, text: &str) -> Result<Session, Refusal> {
        play::open_custom(&self.to_model(), text)
    }

    /// Returns whether `session` has completed the steps that lead to the given step, but not that
    /// step itself.
    pub fn is_at_step(&self, session: &Session, step_index: usize) -> bool {
        play::is_at_step(&self.to_model(), session, step_index)
    }

    /// Opens a session at the start of the given step, by playing the steps that lead to it.
    pub fn open_at_step(&self, step_index: usize) -> Result<Session, Refusal> {
        play::open_at_step(&self.to_model(), step_index)
    }

    /// Opens a session at the start of the given step of a custom lesson, whose source is `text`.
    pub fn open_custom_at_step(&self, text: &str, step_index: usize) -> Result<Session, Refusal> {
        play::open_custom_at_step(&self.to_model(), text, step_index)
    }

    /// Plays one of this lesson's steps, after creating the Go programs that the step runs.
    pub fn play_step_with_programs(
        &self,
        step: &Step,
        session: &mut Session,
    ) -> Result<(), Refusal> {
        play::play_step_with_programs(&self.to_model(), &step.to_model(), session)
    }

    /// Plays the lesson, and returns the terminal's text for each step.
    pub fn step_transcripts(&self) -> Vec<String> {
        play::step_transcripts(&self.to_model())
    }
}

impl LessonLine {
    /// Returns the command with `$LEASE` replaced by the lease granted last.
    pub fn text_with_lease(&self, session: &Session) -> Option<String> {
        play::text_with_lease(&self.to_model(), session)
    }

    /// Returns the actions that run this lesson command.
    pub fn actions(&self, session: &Session) -> Vec<Action> {
        let inputs = play::inputs_for_command(&self.to_model(), session);
        inputs.into_iter().filter_map(Action::from_input).collect()
    }
}

impl Target {
    pub fn matches_entry(&self, entry: &LogEntry) -> bool {
        play::matches_entry(&self.to_model(), entry)
    }
}
