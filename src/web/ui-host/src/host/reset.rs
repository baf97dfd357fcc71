//! Starts the playground over, on an empty cluster or a scene. The cluster that is left stays open,
//! so that Undo can return to it. The user's Go programs come along.

use super::{Host, Input, PlaybackClock, Session};
use playground_logic::scene::PlaygroundScene;

/// The panel state with the key of the session that Undo returns to.
const PREVIOUS_KEY: &str = "previous";
/// The panel state with the key of the session that an undo has left, and this one's number of inputs then.
const UNDONE_KEY: &str = "undone";
/// The panel state with the scene's name, and the number of inputs that set it up. A prepared cluster and a
/// demonstration have an empty name.
pub(super) const SCENE_KEY: &str = "scene";
/// Starts the line with that state in a link's script. Older versions read it as a comment.
const SCRIPT_PREFIX: &str = "#scene ";
/// The panel state with the name of the untouched scene that this session replaced. Undo builds it again.
const REPLACED_KEY: &str = "replaced";

impl Host {
    /// Switches to a new, empty cluster.
    pub fn reset_cluster(&self, config: sim::Config) {
        self.start_over(Session::with_ready_cluster(config));
    }

    /// Switches to a new cluster on which the scene's commands have run. Its clock is
    /// paused, so that no lease expires while the user reads.
    pub fn open_scene(&self, scene: PlaygroundScene, config: sim::Config) {
        match scene.build(config, &[]) {
            Ok(session) => self.start_over(session),
            Err(error) => return self.report_rejected_action(error),
        }
        self.mark_as_scene(scene.name());
        if let Some(program) = scene.program() {
            program.clone_into(
                self.drafts()
                    .borrow_mut()
                    .entry(super::PROGRAM_DRAFT_PREFIX),
            );
            // Nothing expires before the program runs, and then its lease has to.
            self.set_clock(PlaybackClock::play);
            self.dispatch(ui_base::command::UiCommand::ShowEditor(true));
            self.notify_changed();
        }
    }

    /// Switches to a replayed cluster, which then behaves like a scene.
    pub fn open_prepared_cluster(&self, session: Session) {
        self.start_over(session);
        self.mark_as_scene("");
    }

    pub(super) fn mark_as_scene(&self, name: &str) {
        self.set_panel_state(SCENE_KEY, format!("{name} {}", self.input_count()));
        self.set_clock(PlaybackClock::wait_for_reader);
    }

    /// Returns the scene that the active session began with.
    pub fn scene(&self) -> Option<PlaygroundScene> {
        PlaygroundScene::from_name(self.panel_state(SCENE_KEY).split_once(' ')?.0)
    }

    /// Returns the line that a link's script needs in order to show the scene's title and task, if there is a scene.
    pub fn scene_for_script(&self) -> String {
        let line = |_| format!("{SCRIPT_PREFIX}{}\n", self.panel_state(SCENE_KEY));
        self.scene().map(line).unwrap_or_default()
    }

    pub(super) fn restore_scene_from_script(&self, script: &str) {
        let mut lines = script.lines();
        let state = lines.find_map(|line| line.strip_prefix(SCRIPT_PREFIX)?.split_once(' '));
        if let Some((name, count)) = state
            && PlaygroundScene::from_name(name).is_some()
            && count
                .parse()
                .is_ok_and(|count: usize| count <= self.input_count())
        {
            self.set_panel_state(SCENE_KEY, format!("{name} {count}"));
        }
    }

    pub(super) fn setup_input_count(&self) -> usize {
        self.panel_state(SCENE_KEY)
            .split_once(' ')
            .and_then(|(_, count)| count.parse().ok())
            .unwrap_or(0)
    }

    /// Returns the time of the last command that set up the scene, if the session began with one.
    pub fn last_setup_time(&self) -> Option<units::Micros> {
        let index = self.setup_input_count().checked_sub(1)?;
        self.read(|session| session.input_times().nth(index))
    }

    /// Whether the session has no inputs but those of its scene, if any.
    pub(super) fn is_untouched(&self) -> bool {
        self.input_count() == self.setup_input_count()
            && self.read(|session| session.branch_names().len() == 1)
    }

    fn is_blank(&self) -> bool {
        self.is_untouched() && self.read(|session| session.captions().is_empty())
    }

    pub(super) fn start_over(&self, session: Session) {
        let programs = self.program_drafts();
        let is_prepared =
            self.has_demonstration() || self.scene().is_none() && self.setup_input_count() > 0;
        if self.is_blank() && !self.is_foreign_session() && !is_prepared {
            let (previous, replaced) = (
                self.panel_state(PREVIOUS_KEY),
                self.scene().map_or("", PlaygroundScene::name),
            );
            self.replace_session(session);
            self.set_panel_state(PREVIOUS_KEY, previous);
            self.set_panel_state(REPLACED_KEY, replaced.to_owned());
        } else {
            let key = self.session_key();
            self.switch_session(|_| false, || Some(session));
            self.set_panel_state(PREVIOUS_KEY, key);
        }
        self.add_drafts(programs);
    }

    /// Whether the last thing that the user did here was to start over or to open a scene.
    pub fn has_just_started_over(&self) -> bool {
        (self.scene().is_some() || self.has_previous_session())
            && self.is_blank()
            && !self.read(Session::is_in_past)
            && !self.has_demonstration()
    }

    pub(super) fn has_previous_session(&self) -> bool {
        !self.panel_state(REPLACED_KEY).is_empty()
            || self.is_inactive(&self.panel_state(PREVIOUS_KEY))
    }

    /// Closes the active session, and returns to the one that it started over from. Returns whether there is one.
    pub(super) fn return_to_previous_session(&self) -> bool {
        let (key, has_previous) = (self.session_key(), self.has_previous_session());
        if has_previous {
            self.undo_start();
            self.forget_undone_start();
            self.close_inactive_sessions(&|other| other.session_key() == key);
        }
        has_previous
    }

    /// Whether the last command is one of the scene's, which Undo leaves alone.
    pub(super) fn is_last_command_of_scene(&self) -> bool {
        let Some(own) = Some(self.setup_input_count())
            .filter(|setup| *setup > 0)
            .and_then(|setup| self.input_count().checked_sub(setup))
        else {
            return false;
        };
        !self.read(|session| session.inputs().rev().take(own).any(Input::is_undo_step))
    }

    /// Returns to the cluster before this one, or to an empty one.
    pub(super) fn undo_start(&self) {
        let (key, programs, previous) = (
            self.session_key(),
            self.program_drafts(),
            self.panel_state(PREVIOUS_KEY),
        );
        let config = self.read(|session| session.world().config().clone());
        if let Some(scene) = PlaygroundScene::from_name(&self.panel_state(REPLACED_KEY)) {
            self.switch_session(
                |_| false,
                || {
                    Some(
                        scene
                            .build(config.clone(), &[])
                            .unwrap_or_else(|_| Session::with_ready_cluster(config)),
                    )
                },
            );
            self.set_panel_state(PREVIOUS_KEY, previous);
            self.mark_as_scene(scene.name());
        } else if !(self.is_inactive(&previous) && self.resume_session(&previous)) {
            self.switch_session(|_| false, || Some(Session::with_ready_cluster(config)));
        }
        self.add_drafts(programs);
        self.set_panel_state(UNDONE_KEY, format!("{key} {}", self.input_count()));
        self.notify_changed();
    }

    pub(super) fn forget_undone_start(&self) {
        self.set_panel_state(UNDONE_KEY, String::new());
    }

    /// Returns the key of the session that the latest undo has left, if nothing has happened since.
    pub fn undone_start(&self) -> Option<String> {
        let state = self.panel_state(UNDONE_KEY);
        let (key, inputs) = state.split_once(' ')?;
        (inputs.parse() == Ok(self.input_count()) && self.is_inactive(key)).then(|| key.to_owned())
    }

    /// Reverses [`Self::undo_start`].
    pub(super) fn redo_start(&self, key: &str) {
        let (previous, programs) = (self.session_key(), self.program_drafts());
        self.forget_undone_start();
        self.resume_session(key);
        self.set_panel_state(PREVIOUS_KEY, previous);
        self.set_panel_state(REPLACED_KEY, String::new());
        self.add_drafts(programs);
    }

    fn is_inactive(&self, key: &str) -> bool {
        let inactive = self.inner.sessions.inactive.borrow();
        !key.is_empty() && inactive.iter().any(|other| other.session_key() == key)
    }
}
