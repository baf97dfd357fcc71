//! Moves through steps that have no stages. The reader may type their commands instead of pressing
//! the button, so the player finds its place in the journal.

use super::{Playback, Player};
use crate::{Input, Refusal, Session, play};
use lesson::LEASE;
use units::Micros;

/// The simulated time after which a step stops waiting for its expectations.
const STEP_TIMEOUT: Micros = Micros::from_secs(120);

impl Player {
    /// Shows a step's text, and leaves the session as it is.
    pub fn show_step(&mut self, step: usize) {
        self.index = step.min(self.lesson.steps.len().saturating_sub(1));
    }

    /// Starts the step's next command, or else lets time pass.
    pub(super) fn press_step(&mut self, session: &mut Session) -> Result<(), Refusal> {
        let progress = self.progress_unreviewed(session);
        match progress.next_command().filter(|_| !progress.is_busy) {
            Some(command) => self.run_command(session, command).map(drop),
            None => self.resume(session),
        }
    }

    /// Starts one of the step's commands, and returns the name of its shell. After the last command,
    /// the playback lasts until the step is complete.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn run_command(
        &mut self,
        session: &mut Session,
        command: usize,
    ) -> Result<Option<String>, Refusal> {
        let lesson = self.lesson.clone();
        let step = &lesson.steps[self.index];
        let Some(line) = step.lines.get(command) else {
            return Ok(None);
        };
        if step.task.is_some() {
            if !self.progress_unreviewed(session).has_run_any_command() {
                self.begin_task(session, self.index)?;
            }
        } else if let Some(after) = step.after
            && !self.progress_unreviewed(session).has_run_any_command()
            && play::progress(session, &lesson)[after]
        {
            self.rewind_to_step(session, after)?;
        }
        self.leave_the_past(session)?;
        let mut line = line.clone();
        if let Some(lease) = self.progress_unreviewed(session).lease {
            line.text = line.text.replace(LEASE, &lease.to_string());
        }
        let mut used_shell = None;
        for input in play::inputs_for_command(&line, session) {
            if let Input::Submit { shell, .. } = &input {
                used_shell = Some(shell.clone());
            }
            session.apply_input(input)?;
        }
        let runs = self.progress_unreviewed(session).command_runs;
        let is_last = runs
            .iter()
            .enumerate()
            .all(|(index, run)| index == command || run.is_some());
        self.start_playback(session, is_last);
        Ok(used_shell)
    }

    /// Plays on without starting a command.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn resume(&mut self, session: &mut Session) -> Result<(), Refusal> {
        self.leave_the_past(session)?;
        let has_run_all = self.progress_unreviewed(session).next_command().is_none();
        self.start_playback(session, has_run_all);
        Ok(())
    }

    fn start_playback(&mut self, session: &Session, until_complete: bool) {
        let expects = if until_complete {
            &self.lesson.steps[self.index].expects[..]
        } else {
            &[]
        };
        // A reader who runs the next command early ends at the same time as one who waits.
        let started_at = self.playing_since().unwrap_or_else(|| session.now());
        self.playback = Some(Playback::until_met(
            expects,
            started_at,
            session.now() + STEP_TIMEOUT,
        ));
    }

    /// Ends the playback if it has reached its goal. An owner who advances the session itself calls
    /// this at each [`super::time_to_next_poll`], instead of [`Self::advance`].
    pub fn poll(&mut self, session: &mut Session) {
        self.playback
            .take_if(|playback| playback.check(session).is_some());
    }

    pub fn stop(&mut self) {
        self.playback = None;
    }

    /// Opens a step at its start. Going back keeps the later history on a branch. Returns `false` if
    /// the session does not contain that moment, so that the step needs [`play::open_at_step`].
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn go_to_step(&mut self, session: &mut Session, step: usize) -> Result<bool, Refusal> {
        if self.lesson.steps[step].task.is_some() {
            return self.begin_task(session, step);
        }
        if self.lesson.steps[step].after.is_some() || play::task::task_start(session).is_some() {
            return Ok(false);
        }
        if step <= self.index {
            self.rewind_to_step(session, step)?;
        }
        let progress = self.progress(session);
        let is_next = step == self.index + 1 && progress.is_finished();
        let is_at_step = is_next || play::is_at_step(&self.lesson, session, step);
        if is_at_step {
            self.reopen_step(step);
        }
        Ok(is_at_step)
    }

    /// Rewinds to just before a step's first command, if that has run.
    ///
    /// # Errors
    /// As for [`Self::press`].
    pub fn rewind_to_step(&mut self, session: &mut Session, step: usize) -> Result<(), Refusal> {
        self.stop();
        if self.lesson.steps[step].task.is_some() {
            return self.begin_task(session, step).map(drop);
        }
        let start = play::step_start_position(session, &self.lesson.steps[step]);
        start.map_or(Ok(()), |start| self.rewind_session(session, start))
    }

    /// Undoes the step's last command. At the start of a step, shows the end of the previous one.
    pub(super) fn back_one_command(&mut self, session: &mut Session) -> Result<(), Refusal> {
        if let Some(improvisation) = self.improvisation(session) {
            let last = play::undo_position(session).filter(|last| *last > improvisation.start);
            return self.undo_to(session, last.unwrap_or(improvisation.start));
        }
        let last = play::step_command_positions(session, &self.lesson, self.index).pop();
        self.reopen_step(self.index.saturating_sub(usize::from(last.is_none())));
        last.map_or(Ok(()), |last| {
            self.rewind_session(session, play::undo::before_preparations(session, last))
        })
    }

    pub(super) fn reopen_step(&mut self, step: usize) {
        self.stop();
        self.index = step;
        self.openings[step..].fill(None);
    }

    /// Makes the playhead the present. The later history is kept on a branch.
    fn leave_the_past(&mut self, session: &mut Session) -> Result<(), Refusal> {
        if session.is_in_past() {
            self.stop();
            session.navigate(crate::Navigation::Fork { name: None })?;
        }
        Ok(())
    }
}
