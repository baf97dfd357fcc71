//! *Undo* and *Redo*.

use super::{Host, ServerStatus, Session};
use session::play;

impl Host {
    /// Whether there is a command to undo. External clients have already seen their responses, which
    /// an undo cannot take back. A lesson's player goes back by itself.
    pub fn can_undo(&self) -> bool {
        !self.serves_external_clients()
            && !self.read(Session::is_guided)
            && self.read(play::can_undo)
    }

    pub fn can_redo(&self) -> bool {
        !self.serves_external_clients() && self.read(play::can_redo)
    }

    /// Takes back the last command or fault. Returns whether there was one.
    pub fn undo(&self) -> bool {
        self.can_undo() && self.change_history(play::undo)
    }

    /// Reverses the latest undo. Returns whether there was one.
    pub fn redo(&self) -> bool {
        self.can_redo() && self.change_history(play::redo)
    }

    pub fn serves_external_clients(&self) -> bool {
        self.server_status() == ServerStatus::ConnectedHere
    }

    fn change_history(&self, change: fn(&mut Session) -> bool) -> bool {
        self.discard_queued_commands();
        self.begin_navigation();
        self.inner.sessions.has_undone.set(true);
        let has_changed = change(&mut self.inner.session.borrow_mut());
        // A jump's goal and deadline belong to the history that was just replaced.
        self.set_clock(|clock| (clock.goal_run, clock.slowed_for) = (None, None));
        has_changed
    }
}
