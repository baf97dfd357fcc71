//! Opens a challenge, and carries out the user's actions on it.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::attempt::{Submission, has_given_up, record_giving_up};
use crate::{
    persistence::{self, document::Activity},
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
    Navigation, Seek,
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
pub(super) struct Attempt {
    /// The result at the time of submission.
    pub(super) result: Option<Rc<TaskResult>>,
    /// Whether the user has revealed the solution.
    pub(super) gave_up: bool,
    pub(super) panel: PanelState,
}

/// What the challenge's panel may forget.
#[derive(Clone, Default)]
pub(super) struct PanelState {
    pub(super) shows_hint: bool,
    /// Whether copying a link succeeded, or `None` if the user hasn't tried.
    pub(super) is_link_copied: Option<bool>,
}

thread_local! {
    static PANEL: SessionLocal<PanelState> = SessionLocal::default();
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
    /// Copies a link to the session as it was when the challenge was submitted, without earlier tries.
    ShareResult,
}

#[derive(Clone)]
pub(super) struct Controller {
    host: Host,
    redraw: UseForceUpdateHandle,
    should_focus_result: Rc<std::cell::RefCell<bool>>,
    /// The result of a submission that was made since the screen opened. A lab sheet records only such a one.
    pub(super) new_result: Rc<std::cell::RefCell<Option<Rc<TaskResult>>>>,
}

/// Returns the controller of the active session's challenge.
#[hook]
pub(super) fn use_controller(context: &Context) -> Controller {
    let controller = Controller {
        host: context.host.0.clone(),
        redraw: use_force_update(),
        should_focus_result: use_mut_ref(|| false),
        new_result: use_mut_ref(|| None),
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
        Attempt {
            result: Submission::latest(&self.host).map(|submission| submission.result.clone()),
            gave_up: self.host.read(Session::task).is_some_and(has_given_up),
            panel: PANEL.with(|panel| panel.get(&self.host)),
        }
    }

    /// Changes the panel's state, and redraws the challenge.
    fn update(&self, change: impl FnOnce(&mut PanelState)) {
        PANEL.with(|panel| panel.update(&self.host, change));
        self.redraw.force_update();
    }

    pub(super) fn on_click(&self, action: ChallengeAction) -> Callback<MouseEvent> {
        let controller = self.clone();
        Callback::from(move |_| controller.dispatch(action))
    }

    fn dispatch(&self, action: ChallengeAction) {
        let host = &self.host;
        let Some(task) = host.read(Session::task) else {
            return;
        };
        match action {
            ChallengeAction::Submit => {
                let result = Submission::make(host).map(|made| made.result.clone());
                let is_solved = result.as_ref().is_some_and(|result| result.solved);
                self.new_result.replace(result);
                if is_solved && !has_given_up(task) {
                    SavedProgress::load().record_step_count(&solved_progress_key(task.kind), 1);
                }
                self.should_focus_result.replace(true);
                self.update(|panel| panel.is_link_copied = None);
            }
            ChallengeAction::ToggleHint => self.update(|panel| panel.shows_hint ^= true),
            ChallengeAction::GiveUp => {
                record_giving_up(task);
                self.redraw.force_update();
                ui_base::platform::browser::reveal_when_rendered(".judged pre".to_owned());
            }
            ChallengeAction::Retry => {
                host.seek(Seek::To(START_TIME));
                if let Err(refusal) = host.try_navigate(Navigation::Fork { name: None }) {
                    host.seek(Seek::Now);
                    return host.report_rejected_action(refusal);
                }
                host.clear_local_lines();
                host.set_clock(PlaybackClock::play);
                Submission::withdraw(host);
                self.new_result.take();
                self.redraw.force_update();
            }
            ChallengeAction::ShareChallenge => {
                let link =
                    share_url::public_url(&Route::default().with(Param::Task, &task.to_string()));
                self.copy_link(async move { link });
            }
            ChallengeAction::ShareResult => {
                let submission = Submission::latest(host);
                self.copy_link(async move {
                    share::link_to(&submission?.session.without_other_branches()).await
                });
            }
        }
    }

    /// Copies a link to the clipboard once it is ready, and shows whether that succeeded.
    fn copy_link(&self, link: impl Future<Output = Option<String>> + 'static) {
        let (controller, pending) = (self.clone(), PendingCopy::start());
        spawn_local(async move {
            let is_copied = match link.await {
                Some(link) => pending.finish(&link).await,
                None => false,
            };
            controller.update(|panel| panel.is_link_copied = Some(is_copied));
        });
    }
}

/// Opens the named challenge. A URL returns to the user's attempt at it, if there is one.
pub(in crate::screens) async fn prepare(host: &Host, name: &str, origin: Origin) -> Prepared {
    if let Some(task) = Task::from_name(name).filter(|_| origin == Origin::Url) {
        persistence::open_activity(host, Activity::Challenge(task.to_string())).await;
    }
    let is_new = |task: &Task| {
        let is_same = |session: &Session| session.task() == Some(*task);
        match origin {
            Origin::Link => true,
            Origin::Url => !host.read(is_same) && !host.switch_session(is_same, || None),
            Origin::History => false,
        }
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

/// Opens a new session for a challenge, fetching its database if needed. Back returns to the
/// previous session.
pub(super) async fn open_session(host: &Host, task: Task) -> Result<(), String> {
    let database = match task.database_file_name() {
        Some(name) => assets::fetch_lesson_database(name).await,
        None => None,
    };
    let session = task
        .open(database.map(Into::into))
        .map_err(|error| words().language.localize(&error))?;
    host.switch_session(|_| false, || Some(session));
    Ok(())
}
