//! *Undo* and *Redo*.

use super::{Host, PlaybackClock, Seek, ServerStatus, Session};
use session::play;

impl Host {
    /// Whether there is a command to undo. External clients have already seen their responses, which
    /// an undo cannot take back. A lesson's player goes back by itself.
    pub fn can_undo(&self) -> bool {
        !self.serves_external_clients()
            && !self.read(Session::is_guided)
            && (self.has_just_started_over()
                || self.read(play::ends_with_caption)
                || (self.read(play::can_undo) && !self.is_last_command_of_scene()))
    }

    pub fn can_redo(&self) -> bool {
        !self.serves_external_clients()
            && (self.read(play::can_redo) || self.undone_start().is_some())
    }

    /// Takes back the last command, fault, stop or caption, or else the switch to this cluster. Returns whether there was one.
    pub fn undo(&self) -> bool {
        if self.can_undo() && self.has_just_started_over() {
            self.undo_start();
            return true;
        }
        self.can_undo() && self.change_history(&play::undo)
    }

    /// Whether the command of a console entry can be undone together with everything after it.
    pub fn can_undo_from_entry(&self, id: u64) -> bool {
        let position = self.read(|session| play::position_before_entry(session, id));
        !self.serves_external_clients()
            && !self.read(Session::is_guided)
            && position.is_some_and(|at| at.inputs >= self.setup_input_count())
    }

    /// Undoes the command of a console entry and everything after it. Returns whether that is possible.
    pub fn undo_from_entry(&self, id: u64) -> bool {
        if !self.can_undo_from_entry(id) {
            return false;
        }
        // The clock goes on as it did before a rewind.
        self.seek(Seek::Now);
        self.change_history(&|session| play::undo_from_entry(session, id))
    }

    /// Plays the session again from just before the command of a console entry.
    pub fn replay_from_entry(&self, id: u64) {
        if let Some(at) = self.read(|session| play::position_before_entry(session, id)) {
            self.seek(Seek::At(at));
            self.set_clock(PlaybackClock::play);
        }
    }

    /// Reverses the latest undo. Returns whether there was one.
    pub fn redo(&self) -> bool {
        if let Some(key) = self.undone_start().filter(|_| self.can_redo()) {
            self.redo_start(&key);
            return true;
        }
        self.can_redo() && self.change_history(&play::redo)
    }

    pub fn serves_external_clients(&self) -> bool {
        self.server_status() == ServerStatus::ConnectedHere
    }

    pub(super) fn change_history(&self, change: &dyn Fn(&mut Session) -> bool) -> bool {
        self.discard_queued_commands();
        self.forget_undone_start();
        self.begin_navigation();
        self.update_document();
        let has_changed = change(&mut self.inner.session.borrow_mut());
        self.set_clock(PlaybackClock::forget_history);
        has_changed
    }
}
