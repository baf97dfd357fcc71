//! Time travel in the web app: moving the playhead, switching branches, and actions that need a
//! fork first.

use super::{Host, Input, Navigation, PlaybackClock, Seek, Session};
use session::Refusal;
use units::Micros;

/// An action that was attempted while rewound. It runs once the user agrees to fork a new branch.
#[derive(Clone, Debug, PartialEq)]
pub enum DeferredAction {
    Input(Input),
    /// Command lines to run in a shell.
    Lines {
        shell: String,
        lines: Vec<String>,
    },
}

impl Host {
    /// Moves the playhead. The clock pauses in the past, and seeking back to the present restores
    /// its previous state.
    pub fn seek(&self, seek: Seek) {
        let diagram_hash = self.read(Session::cluster_view_digest);
        self.navigate(Navigation::Seek(seek));
        if let Seek::Back | Seek::Forward = seek {
            self.step_until_visible_change(&|session| session.seek(seek), diagram_hash);
        }
    }

    /// Moves the playhead one step back or forward. In a lesson, it skips
    /// individual messages and stops at the next visible state change.
    pub fn step_through_history(&self, forward: bool) {
        let skips_messages = self.read(Session::is_lesson);
        self.seek(match forward {
            _ if skips_messages => Seek::Change { forward },
            true => Seek::Forward,
            false => Seek::Back,
        });
    }

    /// Switches to the end of the named branch.
    pub fn switch_branch(&self, name: &str) {
        let name = name.to_owned();
        self.navigate(Navigation::Switch { name });
    }

    /// Creates a new branch at the playhead.
    pub fn fork(&self) {
        self.navigate(Navigation::Fork { name: None });
    }

    /// Applies a seek or branch action and discards any deferred action. Prints the error in the
    /// first shell if the action is rejected.
    pub(super) fn navigate(&self, navigation: Navigation) {
        if let Err(error) = self.try_navigate(navigation) {
            self.report_rejected_action(error);
        }
    }

    /// Applies a seek or branch action, discards any deferred action, and pauses or resumes the
    /// clock to match.
    ///
    /// # Errors
    /// As [`Session::navigate`].
    pub fn try_navigate(&self, navigation: Navigation) -> Result<(), Refusal> {
        self.begin_navigation();
        let was_past = self.read(Session::is_in_past);
        // Stepping forward doesn't resume playback, and forking does so only if the clock is not steady.
        let forward = matches!(navigation, Navigation::Seek(Seek::Forward));
        let restores_playback = !forward
            && (!self.has_steady_clock() || !matches!(navigation, Navigation::Fork { .. }));
        let result = self.navigate_session(navigation);
        match (was_past, self.read(Session::is_in_past)) {
            (false, true) => self.set_clock(PlaybackClock::pause_for_rewind),
            (true, true) if self.clock().is_running() => self.set_clock(PlaybackClock::pause),
            (true, false) if restores_playback => {
                self.set_clock(PlaybackClock::restore_after_rewind);
            }
            (true, false) if forward => self.set_clock(PlaybackClock::stay_paused_after_rewind),
            _ => {}
        }
        result
    }

    /// Renames a branch. Unlike [`Self::navigate`], this keeps the clock and any deferred action.
    pub fn rename_branch(&self, from: String, to: String) {
        if let Err(error) = self.navigate_session(Navigation::RenameBranch { from, to }) {
            self.report_rejected_action(error);
        }
    }

    fn navigate_session(&self, navigation: Navigation) -> Result<(), Refusal> {
        let is_seek = matches!(navigation, Navigation::Seek(_));
        let result = self.inner.session.borrow_mut().navigate(navigation);
        if is_seek {
            self.notify_playhead_moved();
        } else {
            self.notify_changed();
        }
        self.request_frame();
        result
    }

    pub(super) fn begin_navigation(&self) {
        self.inner.fork_offer.take();
        self.inner.seek_count.set(self.navigation_count() + 1);
        self.close_explanation();
    }

    /// Returns how many times the user has sought, stepped or changed branches.
    pub fn navigation_count(&self) -> u32 {
        self.inner.seek_count.get()
    }

    /// Returns the virtual time at the playhead and at the end of the current branch.
    pub fn playhead_and_branch_end(&self) -> (Micros, Micros) {
        self.read(|session| (session.now(), session.end_time()))
    }

    /// Returns the action that is waiting for the user to agree to a fork, if any.
    pub fn deferred_action(&self) -> Option<DeferredAction> {
        self.inner.fork_offer.borrow().clone()
    }

    /// Stores an action until the user agrees to fork a new branch.
    pub(super) fn defer_until_fork(&self, deferred: DeferredAction) {
        self.inner.fork_offer.replace(Some(deferred));
        self.notify_changed();
    }

    /// Forks a new branch and runs the deferred action on it, if there is one. The clock stays
    /// paused.
    pub fn fork_and_run_deferred(&self) {
        let Some(deferred) = self.inner.fork_offer.take() else {
            return;
        };
        self.fork();
        match deferred {
            DeferredAction::Input(input) => self.apply(input),
            // Don't queue faults: they would be stuck behind a command that is waiting for the
            // paused clock.
            DeferredAction::Lines { lines, .. }
                if !self.has_named_shells() || self.are_all_fault_commands(&lines) =>
            {
                self.run_lines(lines);
            }
            DeferredAction::Lines { shell, lines } => self.type_lines(&shell, lines),
        }
    }

    pub(super) fn are_all_fault_commands(&self, lines: &[String]) -> bool {
        let is_fault = |line: &String| self.read(|session| session.parse_faults(line)).is_some();
        lines.iter().all(is_fault)
    }

    pub fn discard_deferred_action(&self) {
        if self.inner.fork_offer.take().is_some() {
            self.notify_changed();
        }
    }
}
