//! Opens a challenge, holds the user's attempt, and carries out the actions on it.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::{
    screens::{
        current::highlighted_tab,
        frame::Context,
        navigation::{Origin, Prepared, words},
        saved_progress::SavedProgress,
        session_local::SessionLocal,
    },
    share, share_url,
    tab::Tab,
};
use session::{
    Seek,
    task::{SEED_COUNT, START_TIME, Task, TaskKind, TaskResult},
};
use ui_base::{
    assets,
    platform::{
        browser,
        clipboard::PendingCopy,
        route::{Param, Route},
    },
};
use ui_host::host::{Host, PlaybackClock, Session};

/// The key under which the tab that a challenge was opened in is saved with its session.
const ORIGIN_STATE_KEY: &str = "challenge";

/// Returns the key in the saved progress that records that a challenge of this kind was solved.
pub(super) fn solved_progress_key(kind: TaskKind) -> String {
    format!("task-{}", kind.name())
}

pub(super) fn with_random_seed(kind: TaskKind) -> Task {
    // The product is below `SEED_COUNT`, so the cast only drops the fraction.
    let seed = (js_sys::Math::random() * SEED_COUNT as f64) as u64;
    Task { kind, seed }
}

/// The state of the active session's challenge.
#[derive(Clone, Default)]
pub(super) struct Attempt {
    /// The result at the time of submission.
    pub(super) result: Option<Rc<TaskResult>>,
    /// The session at that time, as the payload of a share link.
    result_payload: Option<Rc<Vec<u8>>>,
    /// The number of times that the challenge was graded.
    gradings: u32,
    pub(super) shows_hint: bool,
    /// Whether the user has revealed the solution.
    pub(super) gave_up: bool,
    /// Whether copying a link succeeded, or `None` if the user hasn't tried.
    pub(super) is_link_copied: Option<bool>,
}

thread_local! {
    static ATTEMPT: SessionLocal<Attempt> = SessionLocal::default();
}

/// An action that the user can take on a challenge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ChallengeAction {
    Submit,
    ToggleHint,
    /// Reveals a solution. Solving the challenge afterward is not recorded as progress.
    GiveUp,
    /// Restarts the challenge on a new branch.
    Retry,
    /// Copies a link to the unsolved challenge.
    ShareChallenge,
    /// Copies a link to the session as it was when the challenge was submitted.
    ShareResult,
}

#[derive(Clone)]
pub(super) struct Controller {
    host: Host,
    redraw: UseForceUpdateHandle,
    should_focus_result: Rc<std::cell::RefCell<bool>>,
}

/// Returns the controller of the active session's challenge. One from a share link is graded at once.
#[hook]
pub(super) fn use_controller(context: &Context) -> Controller {
    let controller = Controller {
        host: context.host.0.clone(),
        redraw: use_force_update(),
        should_focus_result: use_mut_ref(|| false),
    };
    let should_focus = controller.should_focus_result.clone();
    use_effect(move || {
        if should_focus.take() {
            browser::scroll_to_and_focus(".lesson .judged h3");
        }
    });
    controller
}

impl Controller {
    pub(super) fn attempt(&self) -> Attempt {
        ATTEMPT.with(|attempt| attempt.get(&self.host))
    }

    fn update(&self, change: impl FnOnce(&mut Attempt)) {
        ATTEMPT.with(|attempt| attempt.update(&self.host, change));
        self.redraw.force_update();
    }

    pub(super) fn on_click(&self, action: ChallengeAction) -> Callback<MouseEvent> {
        let controller = self.clone();
        Callback::from(move |_| controller.dispatch(action))
    }

    fn dispatch(&self, action: ChallengeAction) {
        let host = &self.host;
        match action {
            ChallengeAction::Submit => {
                let is_solved_unaided =
                    self.grade().is_some_and(|result| result.solved) && !self.attempt().gave_up;
                if let Some(task) = host.read(Session::task).filter(|_| is_solved_unaided) {
                    SavedProgress::load().record_step_count(&solved_progress_key(task.kind), 1);
                }
                self.should_focus_result.replace(true);
            }
            ChallengeAction::ToggleHint => self.update(|attempt| attempt.shows_hint ^= true),
            ChallengeAction::GiveUp => {
                self.update(|attempt| attempt.gave_up = true);
                ui_base::platform::browser::reveal_when_rendered(".judged pre".to_owned());
            }
            ChallengeAction::Retry => {
                host.seek(Seek::To(START_TIME));
                host.fork();
                host.clear_local_lines();
                host.set_clock(PlaybackClock::play);
                self.update(|attempt| attempt.result = None);
            }
            ChallengeAction::ShareChallenge => {
                let route = |task: Task| Route::default().with(Param::Task, &task.to_string());
                let link = host
                    .read(Session::task)
                    .and_then(|task| share_url::public_url(&route(task)));
                self.copy_link(async move { link });
            }
            ChallengeAction::ShareResult => {
                self.copy_link(share::url_for_payload(
                    self.attempt().result_payload.as_deref().cloned(),
                ));
            }
        }
    }

    /// Grades the challenge in its current state, and captures the session for a link to the result.
    fn grade(&self) -> Option<Rc<TaskResult>> {
        let result = Rc::new(self.host.read(Session::task_result)?);
        self.update(|attempt| {
            (attempt.result, attempt.is_link_copied) = (Some(result.clone()), None);
            attempt.result_payload = share::link_payload(&self.host).map(Rc::new);
            attempt.gradings += 1;
        });
        Some(result)
    }

    /// Copies a link to the clipboard once it is ready, and shows whether that succeeded.
    fn copy_link(&self, link: impl Future<Output = Option<String>> + 'static) {
        let (controller, pending) = (self.clone(), PendingCopy::start());
        spawn_local(async move {
            let is_copied = match link.await {
                Some(link) => pending.finish(&link).await,
                None => false,
            };
            controller.update(|attempt| attempt.is_link_copied = Some(is_copied));
        });
    }
}

/// Opens the named challenge. A URL does not restart the one that is already open.
pub(in crate::screens) async fn prepare(host: &Host, name: &str, origin: Origin) -> Prepared {
    let is_new = |task: &Task| match origin {
        Origin::Link => true,
        Origin::Url => host.read(Session::task) != Some(*task),
        Origin::History => false,
    };
    if let Some(task) = Task::from_name(name).filter(is_new) {
        let tab = highlighted_tab(host);
        open_session(host, task).await?;
        host.set_panel_state(ORIGIN_STATE_KEY, tab.as_str().to_owned());
    }
    Ok(None)
}

/// Whether the active session's challenge was opened in the Puzzles tab. The catalog lists challenges too.
pub(in crate::screens) fn is_from_puzzles(host: &Host) -> bool {
    host.panel_state(ORIGIN_STATE_KEY) == Tab::Puzzles.as_str()
}

/// Opens a new session for a challenge, fetching its database if needed. If the current session
/// is also a challenge, it is discarded.
pub(super) async fn open_session(host: &Host, task: Task) -> Result<(), String> {
    let database = match task.database_file_name() {
        Some(name) => assets::fetch_lesson_database(name).await,
        None => None,
    };
    let session = task
        .open(database.map(Into::into))
        .map_err(|error| words().language.localize(&error))?;
    match host.read(Session::task) {
        Some(_) => host.replace_session(session),
        None => _ = host.switch_session(|_| false, || Some(session)),
    }
    Ok(())
}
