//! Starts the playground over, on an empty cluster or a scene. The cluster that is left stays open,
//! so that Undo or the menu can return to it, and the user's Go programs come along.

use super::{
    Action, Host, PlaybackClock, Session, saved::read_state, session_switch::InactiveSession,
};
use inspect::scene::Scene;

/// The panel state that marks a cluster that was left here. Its value is the session's key.
const LEFT_KEY: &str = "reset";
/// The panel state with the key of the session that Undo returns to.
const PREVIOUS_KEY: &str = "previous";
/// The panel state with the key of the session that an undo has left, and this one's number of inputs then.
const UNDONE_KEY: &str = "undone";
/// The panel state with the scene's name, and the number of inputs that set it up.
const SCENE_KEY: &str = "scene";

fn key_if_left(parked: &InactiveSession) -> Option<String> {
    Some(read_state(&parked.terminal.drafts, LEFT_KEY)).filter(|key| !key.is_empty())
}

impl Host {
    /// Switches to a new, empty cluster.
    pub fn reset_cluster(&self, config: sim::Config) {
        self.start_over(Session::with_ready_cluster(config));
    }

    /// Switches to a new cluster on which the scene's commands have run. Its clock runs only for
    /// commands, so that no lease expires while the user reads.
    pub fn open_scene(&self, scene: Scene, config: sim::Config) {
        match scene.build(config) {
            Ok(session) => self.start_over(session),
            Err(error) => return self.report_rejected_action(error),
        }
        self.set_panel_state(
            SCENE_KEY,
            format!("{} {}", scene.name(), self.input_count()),
        );
        self.set_clock(PlaybackClock::wait_for_reader);
    }

    /// Returns the scene that the active session began with.
    pub fn scene(&self) -> Option<Scene> {
        Scene::from_name(self.panel_state(SCENE_KEY).split_once(' ')?.0)
    }

    fn setup_input_count(&self) -> usize {
        self.panel_state(SCENE_KEY)
            .split_once(' ')
            .and_then(|(_, count)| count.parse().ok())
            .unwrap_or(0)
    }

    fn start_over(&self, session: Session) {
        let programs = self.program_drafts();
        let previous = if self.mark_as_left_if_used() {
            let key = self.session_key();
            self.switch_session(|_| false, || Some(session));
            key
        } else {
            let key = self.panel_state(PREVIOUS_KEY);
            self.replace_session(session);
            key
        };
        self.set_panel_state(PREVIOUS_KEY, previous);
        self.add_drafts(programs);
    }

    /// Whether the last thing that the user did here was to start over or to open a scene.
    pub fn has_just_started_over(&self) -> bool {
        let has_commands = |session: &Session| {
            let own = self.input_count().saturating_sub(self.setup_input_count());
            let journal = session.journal();
            let mut entries = journal.entries.iter().rev().take(own);
            entries.any(|entry| {
                matches!(
                    entry.action,
                    Action::Submit { .. } | Action::Run { .. } | Action::Fault(_)
                )
            })
        };
        (self.scene().is_some() || self.is_parked(&self.panel_state(PREVIOUS_KEY)))
            && !self.read(Session::is_in_past)
            && !self.read(has_commands)
    }

    /// Returns to the cluster before this one, or to an empty one.
    pub(super) fn undo_start(&self) {
        let (key, programs) = (self.session_key(), self.program_drafts());
        self.set_panel_state(LEFT_KEY, key.clone());
        let previous = self.panel_state(PREVIOUS_KEY);
        if !(self.is_parked(&previous) && self.resume_session(&previous)) {
            let config = self.read(|session| session.world().config().clone());
            self.switch_session(|_| false, || Some(Session::with_ready_cluster(config)));
            self.add_drafts(programs);
        }
        self.set_panel_state(UNDONE_KEY, format!("{key} {}", self.input_count()));
        self.notify_changed();
    }

    /// Returns the key of the session that the latest undo has left, if nothing has happened since.
    pub fn undone_start(&self) -> Option<String> {
        let state = self.panel_state(UNDONE_KEY);
        let (key, inputs) = state.split_once(' ')?;
        (inputs.parse() == Ok(self.input_count()) && self.is_parked(key)).then(|| key.to_owned())
    }

    /// Reverses [`Self::undo_start`].
    pub(super) fn redo_start(&self, key: &str) {
        let previous = self.session_key();
        self.return_to_cluster(key);
        self.set_panel_state(PREVIOUS_KEY, previous);
    }

    fn is_parked(&self, key: &str) -> bool {
        let parked = self.inner.sessions.parked.borrow();
        !key.is_empty()
            && parked
                .iter()
                .any(|parked| key_if_left(parked).is_some_and(|left| left == key))
    }

    /// Returns the key, number of members and revision of each cluster that was left, latest first.
    pub fn earlier_clusters(&self) -> Vec<(String, usize, u64)> {
        let describe = |parked: &InactiveSession| {
            let (key, cluster) = (key_if_left(parked)?, parked.session.cluster());
            Some((key, cluster.voters, cluster.revision))
        };
        let parked = self.inner.sessions.parked.borrow();
        parked.iter().rev().filter_map(describe).collect()
    }

    /// Switches to one of the [`Self::earlier_clusters`].
    pub fn return_to_cluster(&self, key: &str) {
        self.set_panel_state(UNDONE_KEY, String::new());
        self.mark_as_left_if_used();
        self.resume_session(key);
    }

    fn mark_as_left_if_used(&self) -> bool {
        let is_used = self.input_count() > self.setup_input_count()
            || self.is_foreign_session()
            || !self.edited_programs().is_empty();
        if is_used {
            self.set_panel_state(LEFT_KEY, self.session_key());
        }
        is_used
    }
}
