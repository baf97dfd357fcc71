//! *Undo* and *Redo*.

use super::{Host, ServerStatus, Session};
use session::play;

impl Host {
    /// Whether there is a command to undo. External clients have already seen their responses, which
    /// an undo cannot take back. A lesson's player goes back by itself.
    pub fn can_undo(&self) -> bool {
        !self.serves_external_clients()
            && !self.read(Session::is_guided)
            && (self.has_just_started_over()
                || (self.read(play::can_undo) && !self.is_last_command_of_scene()))
    }

    pub fn can_redo(&self) -> bool {
        !self.serves_external_clients()
            && (self.read(play::can_redo) || self.undone_start().is_some())
    }

    /// Takes back the last command or fault, or else the switch to this cluster. Returns whether there was one.
    pub fn undo(&self) -> bool {
        if self.can_undo() && self.has_just_started_over() {
            self.undo_start();
            return true;
        }
        self.can_undo() && self.change_history(play::undo)
    }

    /// Reverses the latest undo. Returns whether there was one.
    pub fn redo(&self) -> bool {
        if let Some(key) = self.undone_start().filter(|_| self.can_redo()) {
            self.redo_start(&key);
            return true;
        }
        self.can_redo() && self.change_history(play::redo)
    }

    pub fn serves_external_clients(&self) -> bool {
        self.server_status() == ServerStatus::ConnectedHere
    }

    fn change_history(&self, change: fn(&mut Session) -> bool) -> bool {
        self.discard_queued_commands();
        self.forget_undone_start();
        self.begin_navigation();
        self.inner.sessions.has_undone.set(true);
        let has_changed = change(&mut self.inner.session.borrow_mut());
        // A jump's goal and deadline belong to the history that was just replaced.
        self.set_clock(|clock| (clock.goal_run, clock.slowed_for) = (None, None));
        has_changed
    }
}
