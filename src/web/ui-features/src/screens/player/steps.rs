//! Moves between the steps of the open lesson: jumping, retrying and starting again.

use wasm_bindgen_futures::spawn_local;

use super::{
    Focus,
    actions::{AutoplayPhase, LessonAction, LessonController},
    homework, opening,
    sessions::{self, Pass},
};
use crate::{
    homework::part_of,
    screens::{library, navigation},
};
use lesson::Lesson;
use session::{
    Session,
    play::{self, LessonSource, Player, Standing},
};

impl LessonController {
    /// Switches to the lesson variant `name`, which differs from the current lesson in whether a
    /// Raft rule is enabled. The variant opens in a new session, at the start of the same step.
    pub(super) fn switch_rule_variant(&self, name: String) {
        let Some((_, current_step)) = self.current_lesson_and_step() else {
            return;
        };
        let controller = self.clone();
        spawn_local(async move {
            let source = LessonSource::Course(name);
            match library::load(&source).await {
                Some(lesson) => controller.start_new_pass(
                    &lesson,
                    &source,
                    current_step.min(lesson.steps.len().saturating_sub(1)),
                ),
                None => controller
                    .host
                    .set_screen_error(Some(navigation::load_failed())),
            }
            controller.redraw.force_update();
        });
    }

    /// Whether any step that leads to this one is unfinished. Always `false` while viewing the
    /// past, since those steps may be finished later in the session.
    pub(super) fn has_unfinished_earlier_steps(&self, step: usize) -> bool {
        let Some((lesson, _)) = self.current_lesson_and_step() else {
            return false;
        };
        let lesson = self.state.borrow().progress.renumbered().unwrap_or(lesson);
        self.host.read(|session| {
            let done = play::progress(session, &lesson);
            !session.is_in_past()
                && lesson
                    .prerequisite_steps(step)
                    .iter()
                    .any(|before| !done[*before])
        })
    }

    /// Starts running the current step's commands automatically, after playing any unfinished steps
    /// before it.
    pub(super) fn start_autoplay(&self) {
        let current_step = self.state.borrow().progress.latest().current_step;
        if self.has_unfinished_earlier_steps(current_step) {
            self.restart_at_step(current_step);
        }
        // If the user paused during a command, let that command finish first.
        let host = &self.host;
        if host.read(Session::is_any_shell_busy) && !host.clock().is_running() {
            host.with_player(Player::resume);
        }
        self.state.borrow_mut().autoplay = Some((current_step, AutoplayPhase::Ready));
    }

    /// Shows the step at `index`. A task is shown as the user left it. A guided step is shown with the cluster in
    /// the state that it starts from. When going back, the user's later actions are kept on a separate branch. When
    /// going forward, the skipped steps are played in a new session.
    pub(super) fn go_to_step(&self, index: usize) {
        let (host, source) = (&self.host, self.host.read(Session::lesson));
        let (Some((lesson, current)), Some(source)) = (self.current_lesson_and_step(), source)
        else {
            return;
        };
        let (is_task, pass) = (
            lesson.steps[index].task.is_some(),
            Pass::current(host, &lesson),
        );
        // Homework's guided steps are done in order, because a jump would play the earlier ones for the student.
        let is_finished = self.state.borrow().progress.latest().is_finished();
        let is_next = is_finished && index == current + 1;
        let done = pass
            .homework
            .as_ref()
            .filter(|_| !is_task && !is_next)
            .map(|answers| answers.steps_done(&lesson));
        let index = done
            .and_then(|done| done[..index].iter().position(|is_done| !is_done))
            .unwrap_or(index);
        let is_in_part = match is_task {
            true => host.read(|session| play::task_status(session, &lesson.steps[index]).is_some()),
            false => sessions::active_part(host, &lesson) == 0,
        };
        if is_in_part {
            return match is_task {
                true if index != current => self.show_step(&lesson, index),
                true if !is_finished => {}
                _ => self.go_to_start_of_step(&lesson, index),
            };
        }
        let is_kept = (pass.homework.as_ref())
            .is_some_and(|answers| answers.script(part_of(&lesson, index)).is_some());
        if pass.resume(host, &lesson, index) {
            self.enter_part(&lesson, index);
        } else if is_kept {
            let controller = self.clone();
            spawn_local(async move {
                match homework::open_part(&controller.host, &pass, &lesson, &source, index).await {
                    Ok(()) => controller.enter_part(&lesson, index),
                    Err(message) => controller.host.set_screen_error(Some(message)),
                }
                controller.redraw.force_update();
            });
        } else {
            self.open_new_session_at_step(&lesson, index);
        }
    }

    /// Shows a step after a switch to the session of its part.
    fn enter_part(&self, lesson: &Lesson, step: usize) {
        self.host.ensure_step_player(lesson);
        match lesson.steps[step].task {
            Some(_) => self.show_step(lesson, step),
            None => self.go_to_start_of_step(lesson, step),
        }
    }

    fn go_to_start_of_step(&self, lesson: &Lesson, step: usize) {
        let host = &self.host;
        match host.with_player(|player, session| player.go_to_step(session, step)) {
            Some(true) => self.show_step(lesson, step),
            _ => self.open_new_session_at_step(lesson, step),
        }
    }

    /// Before an action that continues a lesson, returns to the moment that the lesson depends on if
    /// that has passed. Returns whether the action still applies.
    pub(super) fn prepare_for(&self, action: &LessonAction) -> bool {
        let progress = self.state.borrow().progress.latest();
        let continues = match action {
            LessonAction::GoToStep(step) => *step == progress.current_step + 1,
            _ => matches!(
                action,
                LessonAction::RunCommand(_)
                    | LessonAction::RunNextCommand(_)
                    | LessonAction::RunAllCommands
                    | LessonAction::Continue
            ),
        };
        let must_return =
            continues && (progress.standing == Standing::Drifted || progress.is_exploring);
        !must_return || self.host.with_player(Player::prepare_press) != Some(false)
    }

    pub(super) fn return_to_script(&self) {
        let host = &self.host;
        host.with_player(Player::return_to_script);
        self.state.borrow_mut().pending_focus = Some(Focus::Heading);
        // The session may have no branch left, or no longer hold the moment to return to.
        if let Some(progress) = host
            .lesson_progress()
            .filter(|progress| progress.standing.needs_return())
        {
            self.restart_at_step(progress.current_step);
        }
    }

    /// Shows a step's text, and leaves the session as it is.
    pub(super) fn show_step(&self, lesson: &Lesson, step: usize) {
        self.state.borrow_mut().pending_focus = Some(Focus::Heading);
        self.host.set_screen_error(None);
        opening::show_step(&self.host, lesson, step);
    }

    /// Opens the current lesson in a new session at the start of `step`, playing the steps that
    /// lead to it.
    pub(super) fn restart_at_step(&self, step: usize) {
        if let Some((lesson, _)) = self.current_lesson_and_step() {
            self.open_new_session_at_step(&lesson, step);
        }
    }

    /// Opens the lesson again at its first step.
    pub(super) fn restart_lesson(&self) {
        if let Some(source) = self.host.read(Session::lesson)
            && let Some(lesson) = library::cached(&source)
        {
            self.start_new_pass(&lesson, &source, 0);
        }
    }

    /// Opens a lesson for practice, without the answers and the tasks' sessions so far.
    fn start_new_pass(&self, lesson: &Lesson, source: &LessonSource, step: usize) {
        self.host
            .switch_session(|_| false, || sessions::new_session(lesson, source, step));
        self.show_step(lesson, step);
    }

    /// Continues in a new session at the start of `step`. The current session is set aside.
    fn open_new_session_at_step(&self, lesson: &Lesson, step: usize) {
        let (host, source) = (&self.host, self.host.read(Session::lesson));
        let session = source.and_then(|source| sessions::new_session(lesson, &source, step));
        Pass::current(host, lesson).continue_in(host, lesson, session);
        self.show_step(lesson, step);
    }

    /// Rewinds to the start of the current step, so that the user can do it again on a new branch.
    pub(super) fn retry_current_step(&self) {
        if let Some((lesson, step)) = self.current_lesson_and_step() {
            self.host
                .with_player(|player, session| player.rewind_to_step(session, step));
            // A task's hints stay, since the user has read them.
            if lesson.steps[step].task.is_none() {
                self.show_step(&lesson, step);
            }
        }
    }
}
