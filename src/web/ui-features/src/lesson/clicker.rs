//! Steps back through a lesson in presentation mode. Going forward is the player's main button.
//!
//! Each step has one screen before its commands and one after each command. Going back moves the
//! playhead and the shown step together, so the text always describes the picture.

use super::{LessonVersion, actions::LessonController};
use session::{
    Action, Seek,
    lesson::{Lesson, LessonSource},
};
use ui_host::host::{Host, Session};

/// The key under which the shown step is saved with the session.
const STEP_KEY: &str = "presented-step";

/// Returns the step that the session showed last.
pub(super) fn saved_step(host: &Host) -> Option<usize> {
    host.panel_state(STEP_KEY).parse().ok()
}

pub(super) fn save_step(host: &Host, step: usize) {
    host.set_panel_state(STEP_KEY, step.to_string());
}

impl LessonController {
    /// Undoes the step's last command. At the start of a step, shows the end of the previous one.
    pub(super) fn step_back(&self) {
        let Some((lesson, step)) = self.current_lesson_and_step() else {
            return;
        };
        let host = &self.pane.host;
        self.state.borrow_mut().autoplay = None;
        let commands = host.read(|session| session.step_command_positions(&lesson, step));
        if let Some(before_last) = commands.last() {
            host.seek(Seek::At(*before_last));
            self.state.borrow_mut().progress.reopen_step(step);
        } else if let Some(previous) = step.checked_sub(1) {
            if lesson.steps[step].after.is_some() {
                self.open_at_end_of_step(&lesson, previous);
            }
            let mut state = self.state.borrow_mut();
            state.selected_step = Some(previous);
            state.progress.reopen_step(previous);
        }
    }

    /// Switches to a session in which `step` has just been completed.
    fn open_at_end_of_step(&self, lesson: &Lesson, step: usize) {
        let version = self.pane.host.read(LessonVersion::of);
        let is_at_end = |session: &Session| {
            let has_run_all = session.step_command_positions(lesson, step).len()
                == lesson.steps[step].lines.len();
            LessonVersion::of(session) == version
                && has_run_all
                && session.progress(lesson).get(step..step + 2) == Some(&[true, false])
        };
        let play = || {
            let mut session = match version.as_ref().map(|version| &version.source) {
                Some(LessonSource::Own(text)) => lesson.open_custom_at_step(text, step).ok()?,
                _ => lesson.open_at_step(step).ok()?,
            };
            lesson
                .play_step_with_programs(&lesson.steps[step], &mut session)
                .ok()?;
            Some(session)
        };
        self.switch_session(is_at_end, play);
    }

    /// Makes the playhead the present, so that a command can run there. The later history is kept
    /// on a branch. If the session has no branch left, the step restarts in a new session, and this
    /// returns `false`.
    pub(super) fn leave_the_past(&self, step: usize) -> bool {
        let host = &self.pane.host;
        let is_present = !host.read(Session::is_in_past)
            || host.try_navigate(Action::Fork { name: None }).is_ok();
        if !is_present {
            self.restart_at_step(step);
        }
        is_present
    }
}
