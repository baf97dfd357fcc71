//! The user's actions on a challenge, and their handlers.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;

use crate::{
    lesson::{
        HEADING_SELECTOR,
        actions::{LessonController, reveal_lesson_panel},
        panel::PanelView,
    },
    share, share_url,
};
use session::{
    Seek,
    sheet::Sheet,
    task::{SEED_COUNT, START_TIME, Task, TaskKind},
};
use ui_base::{
    assets,
    platform::{
        clipboard,
        route::{Param, Route},
    },
};
use ui_host::host::{PlaybackClock, Session};

/// Returns the key in the saved progress that records that a challenge of this kind was solved.
pub(super) fn solved_progress_key(kind: TaskKind) -> String {
    format!("task-{}", kind.name())
}

pub(super) fn with_random_seed(kind: TaskKind) -> Task {
    // The product is below `SEED_COUNT`, so the cast only drops the fraction.
    let seed = (js_sys::Math::random() * SEED_COUNT as f64) as u64;
    Task { kind, seed }
}

/// An action that the user can take on a challenge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in super::super) enum ChallengeAction {
    /// Opens a challenge of this kind with a random seed.
    OpenRandom(TaskKind),
    Open(Task),
    /// Opens a challenge as part of a lab sheet (a student assignment).
    OpenInSheet(Sheet, Task),
    Submit,
    /// Reveals a solution. Solving the challenge afterward is not recorded as progress.
    GiveUp,
    /// Restarts the challenge on a new branch.
    Retry,
    /// Copies a link to the unsolved challenge.
    ShareChallenge,
    /// Copies a link to the session as it was when the challenge was submitted.
    ShareResult,
}

impl LessonController {
    pub(in super::super) fn handle_challenge_action(&self, action: ChallengeAction) {
        let host = &self.pane.host;
        match action {
            ChallengeAction::OpenRandom(kind) => {
                self.open_challenge(with_random_seed(kind), PanelView::Session);
            }
            ChallengeAction::Open(task) => self.open_challenge(task, PanelView::Session),
            ChallengeAction::OpenInSheet(sheet, task) => {
                self.open_challenge(task, PanelView::Sheet(sheet));
            }
            ChallengeAction::Submit => {
                self.grade_challenge();
                let mut state = self.state.borrow_mut();
                let solved = state
                    .challenge_result
                    .as_ref()
                    .is_some_and(|verdict| verdict.solved);
                let solved_unaided = solved && !state.gave_up;
                if let Some(task) = host.read(Session::task).filter(|_| solved_unaided) {
                    Rc::make_mut(&mut state.saved_progress)
                        .record_step_count(&solved_progress_key(task.kind), 1);
                }
                state.pending_focus = Some(".lesson .judged h3");
            }
            ChallengeAction::GiveUp => self.state.borrow_mut().gave_up = true,
            ChallengeAction::Retry => {
                host.seek(Seek::To(START_TIME));
                host.fork();
                host.clear_local_lines();
                host.set_clock(PlaybackClock::play);
                self.state.borrow_mut().challenge_result = None;
            }
            ChallengeAction::ShareChallenge => {
                let route = |task: Task| Route::default().with(Param::Task, &task.to_string());
                let link = host
                    .read(Session::task)
                    .and_then(|task| share_url::public_url(&route(task)));
                self.copy_link(async move { link });
            }
            ChallengeAction::ShareResult => {
                let result = self.state.borrow().result_payload.clone();
                self.copy_link(share::url_for_payload(result));
            }
        }
    }

    /// Grades the challenge in its current state, and captures the session for a link to the
    /// result.
    fn grade_challenge(&self) {
        let host = &self.pane.host;
        let mut state = self.state.borrow_mut();
        (state.challenge_result, state.link_copied) =
            (host.read(Session::task_result).map(Rc::new), None);
        state.result_payload = state
            .challenge_result
            .as_ref()
            .and_then(|_| share::link_payload(host));
    }

    /// Updates the challenge result after a session switch. A session just opened from a link is
    /// graded immediately. Otherwise, the previous session's result is cleared.
    pub(in super::super) fn update_result_for_new_session(&self) {
        if self.pane.host.is_newly_opened_session_active() {
            self.grade_challenge();
            if self.state.borrow().challenge_result.is_some() {
                reveal_lesson_panel();
            }
        } else if self.state.borrow_mut().challenge_result.take().is_none() {
            return;
        }
        self.redraw.force_update();
    }

    /// Opens a new session for a challenge, fetching its database if needed. If the current session
    /// is also a challenge, it is discarded.
    fn open_challenge(&self, task: Task, view: PanelView) {
        let controller = self.clone();
        self.spawn_opening(async move {
            let database = match task.database_file_name() {
                Some(name) => assets::fetch_lesson_database(name).await,
                None => None,
            };
            let opened = task.open(database.map(Into::into));
            let host = &controller.pane.host;
            let mut error = None;
            match opened {
                Ok(session) if host.read(Session::task).is_some() => {
                    controller.reset_session_ui_state();
                    host.replace_session(session);
                }
                Ok(session) => controller.switch_session(|_| false, || Some(session)),
                Err(rejection) => error = Some(controller.pane.words.language.localize(&rejection)),
            }
            let mut state = controller.state.borrow_mut();
            (state.error, state.pending_focus, state.view) = (error, Some(HEADING_SELECTOR), view);
            drop(state);
        });
    }

    /// Copies a link to the clipboard once it is ready, and shows whether that succeeded.
    fn copy_link(&self, link: impl Future<Output = Option<String>> + 'static) {
        let controller = self.clone();
        spawn_local(async move {
            let copied = match link.await {
                Some(link) => clipboard::copy_to_clipboard(&link).await,
                None => false,
            };
            controller.state.borrow_mut().link_copied = Some(copied);
            controller.redraw.force_update();
        });
    }
}
