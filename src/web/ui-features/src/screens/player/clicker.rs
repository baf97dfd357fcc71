//! Goes back through a presented lesson: through the presenter's own commands, the script's, and hints.

use super::{
    actions::LessonController,
    sessions::{Pass, new_session},
};
use crate::{
    homework::Answers,
    presentation::Direction,
    screens::{lecture::Place, navigation},
};
use lesson::{Lesson, Pace};
use session::{
    Session,
    play::{self, LessonSource, Player},
};

/// Returns a new session in which `step` has just been completed.
pub(in crate::screens) fn play_to_end_of_step(
    lesson: &Lesson,
    source: &LessonSource,
    step: usize,
) -> Option<Session> {
    let mut session = new_session(lesson, source, step)?;
    play::play_step_with_programs(lesson, &lesson.steps[step], &mut session).ok()?;
    Some(session)
}

impl LessonController {
    pub(super) fn leave_part(&self, direction: Direction) {
        if let Some(place) = Place::current() {
            place.leave(&self.host, direction);
        }
    }

    pub(super) fn is_waiting_at_normal_pace(&self) -> bool {
        let (host, clock) = (&self.host, self.host.clock());
        host.read(Session::is_any_shell_busy)
            && clock.lesson_run.is_some()
            && clock.lesson_pace() != Pace::Fast
    }

    pub(super) fn end_improvisation(&self) {
        self.state.borrow_mut().autoplay = None;
        self.host.discard_queued_commands();
        self.host.with_player(Player::end_improvisation);
    }

    /// Undoes the last command, fault or press.
    pub(super) fn step_back(&self) {
        let Some((lesson, index)) = self.current_lesson_and_step() else {
            return;
        };
        let (host, step, progress) = (
            &self.host,
            &lesson.steps[index],
            self.state.borrow().progress.latest(),
        );
        self.state.borrow_mut().autoplay = None;
        host.discard_queued_commands();
        let is_homework = Answers::of_session(host).is_some();
        if progress.has_run_any_command() && !step.hints.is_empty() && !is_homework {
            self.set_hints(step.hints.len() + 1);
        }
        let has_commands = progress.improvisation.is_some()
            || (step.task.is_none()
                && !host
                    .read(|session| play::step_command_positions(session, &lesson, index))
                    .is_empty());
        let first = Place::current()
            .and_then(|place| place.steps_of(&lesson.name))
            .map(|steps| *steps.start());
        if progress.task.as_ref().is_some_and(|task| task.has_moves) {
            host.with_player(Player::undo_move);
        } else if has_commands {
            host.with_player(Player::back);
        } else if self.hints() > 0 {
            self.set_hints(self.hints() - 1);
        } else if first.is_some_and(|first| index <= first) {
            self.leave_part(Direction::Backward);
        } else if index > 0 && is_homework && step.after.is_some() {
            self.go_to_step(index - 1);
        } else if index > 0 && step.after.is_some() {
            // This step has undone the one before it.
            self.open_at_end_of_step(&lesson, index - 1);
        } else if index > 0 {
            host.with_player(Player::back);
        }
    }

    fn open_at_end_of_step(&self, lesson: &Lesson, step: usize) {
        let source = self.host.read(Session::lesson);
        let is_at_end = |session: &Session| {
            let has_run_all = play::step_command_positions(session, lesson, step).len()
                == lesson.steps[step].lines.len();
            session.lesson() == source
                && has_run_all
                && play::progress(session, lesson).get(step..step + 2) == Some(&[true, false])
                && play::task_status(session, &lesson.steps[step + 1]).is_none()
        };
        let pass = Pass::current(&self.host, lesson);
        navigation::switch_session(&self.host, is_at_end, || {
            play_to_end_of_step(lesson, source.as_ref()?, step)
        });
        pass.adopt_active_session(&self.host, lesson);
        self.show_step(lesson, step);
    }
}
