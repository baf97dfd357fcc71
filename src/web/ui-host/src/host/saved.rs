//! The host state that survives a reload: the active session and the inactive ones. This module
//! must not know where sessions are stored or how they are encoded.

use super::{
    Drafts, Host, OpenStatus, Session, SessionOrigin, Speed, input_queue::TerminalState,
    session_switch::InactiveSession,
};
use session::script::Playback;
use units::StateHash;

/// The status of restoring the session that was last open in this browser tab.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RestoreStatus {
    /// There is no saved session, or nothing more to report about it.
    #[default]
    Idle,
    /// A saved session exists, and the user can choose to restore it.
    Available {
        /// Whether the app crashed or hung during that session.
        crashed: bool,
    },
    /// The saved session is being replayed.
    Restoring {
        /// The replay's progress, from 0 to 100.
        percent: u64,
        /// Whether the user requested the restore, as opposed to it starting automatically.
        requested: bool,
    },
    /// The saved session was restored and is active.
    Restored {
        /// The value of [`Host::session_id`] just after the restore.
        session_id: u32,
        /// The number of inputs that the session had when it was restored.
        inputs: usize,
        outcome: ReplayOutcome,
        /// Whether another saved session could be restored.
        has_other_saved: bool,
    },
    /// The saved session was restored but is inactive, because the user started a new one in the
    /// meantime.
    RestoredInBackground,
    /// The saved session can't be replayed completely. Its data is still stored.
    Damaged {
        /// The number of the invalid script line, or `None` if no inputs precede it.
        line: Option<usize>,
        /// Whether another saved session could be restored.
        has_other_saved: bool,
    },
    /// The saved session needs a file that it doesn't embed. Its data is still stored.
    NeedsFile,
    /// The user left this session for a new one, so it must not be saved again.
    Abandoned,
    /// Browser storage is full or blocked, so some of the user's work will not outlast its tab.
    StorageFull,
}

/// The result of replaying a saved or shared session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplayOutcome {
    Identical,
    /// The replay produced different results than the original session.
    Diverged,
    /// The script was written by hand, and names no etcd release.
    LacksRelease,
    /// The script stops at this line without an `end` line, so it may have been cut off.
    Unfinished(usize),
    /// The replay stopped at this script line, which is invalid.
    StoppedAtLine(usize),
}

impl ReplayOutcome {
    /// Returns the outcome of a finished replay.
    pub fn from_playback(playback: &Playback) -> Self {
        match playback.error() {
            Some(error) => Self::StoppedAtLine(error.line),
            None if playback.has_hash_mismatch() => Self::Diverged,
            // The readers of an embed can do nothing about its author's script.
            None if let Some(line) = playback.unfinished_at()
                && !ui_base::platform::browser::is_in_iframe() =>
            {
                Self::Unfinished(line)
            }
            None if playback.lacks_release() => Self::LacksRelease,
            None => Self::Identical,
        }
    }
}

/// The role of a saved session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SessionSlot {
    Active {
        /// Whether the session is not the user's own, for example because it came from a shared
        /// link.
        foreign: bool,
        /// The playback speed, or `None` if the session is paused.
        speed: Option<Speed>,
    },
    /// Written only by releases up to `2926b7da`: the user's own session while a shared one is shown,
    /// or the other way around. Holds whether it is playing.
    SetAside(bool),
    /// An inactive session. Holds whether it is playing.
    Parked(bool),
}

/// The key prefix under which a panel's view state is stored in the map of unsent input. Entries
/// with this prefix do not count as user work that is worth saving.
const PANEL_STATE_PREFIX: &str = "looked/";

impl SessionSlot {
    /// Returns whether the session in this slot is playing rather than paused.
    const fn is_playing(self) -> bool {
        match self {
            Self::Active { speed, .. } => speed.is_some(),
            Self::SetAside(playing) | Self::Parked(playing) => playing,
        }
    }
}

/// A restored session, with its role (active or in the background) and the unsubmitted text at its
/// prompts.
pub type ReplayedSession = (SessionSlot, Session, Drafts);

impl Host {
    /// Returns the status of restoring the last saved session.
    pub fn restore_status(&self) -> RestoreStatus {
        self.inner.sessions.restore_status.get()
    }

    /// Sets the restore status, and notifies listeners if it changed.
    pub fn set_restore_status(&self, status: RestoreStatus) {
        if self.inner.sessions.restore_status.replace(status) != status {
            self.notify_changed();
        }
    }

    /// Returns a hash that changes, barring collisions, whenever the user acts or edits a draft.
    pub fn activity_hash(&self) -> u64 {
        let mut hash = StateHash::new();
        hash.u64(self.inner.render_schedule.action_count());
        for (shell, draft) in self.drafts().borrow().iter() {
            hash.bytes(shell.as_bytes()).bytes(draft.as_bytes());
        }
        hash.finish()
    }

    /// Returns the saved view state of a panel, such as its selected tab. It is empty if none was
    /// saved.
    pub fn panel_state(&self, panel: &str) -> String {
        read_state(&self.drafts(), panel)
    }

    /// Stores a panel's view state, so that it is restored with the session.
    pub fn set_panel_state(&self, panel: &str, state: String) {
        write_state(&self.drafts(), panel, state);
    }

    /// Returns whether there is user work to save: anything that a new session, or reopening the
    /// shared link, would not contain.
    pub fn is_worth_saving(&self) -> bool {
        let visits = &self.inner.sessions;
        let has_new_inputs = self.input_count() > visits.initial_input_count.get();
        let drafts = self.drafts();
        let has_drafts = drafts
            .borrow()
            .iter()
            .any(|(name, draft)| !name.starts_with(PANEL_STATE_PREFIX) && !draft.trim().is_empty());
        let has_parked = visits.parked.borrow().iter().any(|parked| {
            inputs(&parked.session) > 0
                || !(self.is_foreign_session() || parked.origin().is_foreign())
        });
        has_new_inputs || has_drafts || has_parked || visits.has_undone.get()
    }

    /// Returns the number of inputs in the active session.
    pub fn input_count(&self) -> usize {
        self.read(inputs)
    }

    /// Calls `map` on every session, starting with the active one, and collects the results.
    pub fn map_sessions<T>(&self, map: impl Fn(SessionSlot, &Session, &Drafts) -> T) -> Vec<T> {
        let clock = self.clock();
        let active_slot = SessionSlot::Active {
            foreign: self.is_foreign_session(),
            speed: clock.playing.then_some(clock.speed),
        };
        let mut results = vec![self.read(|session| {
            map(
                active_slot,
                session,
                &self.inner.typed.borrow().drafts_to_save(session),
            )
        })];
        let visits = &self.inner.sessions;
        for parked in visits.parked.borrow().iter() {
            let slot = SessionSlot::Parked(parked.clock.playing);
            results.push(map(
                slot,
                &parked.session,
                &parked.terminal.drafts_to_save(&parked.session),
            ));
        }
        results
    }

    /// Puts restored sessions back in their slots. `before_first_render` is set if nothing has been
    /// drawn yet.
    ///
    /// With `replace_current`, they replace all current sessions. Otherwise, a session that the
    /// user started in the meantime stays active, and the restored ones are parked. Returns
    /// `false` if the notice that would lead to them is in use for a foreign session.
    pub fn install_restored_sessions(
        &self,
        restored: Vec<ReplayedSession>,
        before_first_render: bool,
        replace_current: bool,
    ) -> bool {
        let visits = &self.inner.sessions;
        infer_missing_origins(&restored);
        if replace_current {
            visits.parked.take();
            visits.initial_input_count.set(0);
            self.set_open_status(OpenStatus::Idle);
        } else if self.input_count() > 0 {
            if self.is_foreign_session() || self.set_aside_origin().is_some() {
                return false;
            }
            // During a lesson, the restored session is the one to return to afterward.
            let is_superseded = !self.read(Session::is_guided);
            for (slot, session, drafts) in restored.into_iter().rev() {
                if is_superseded && matches!(slot, SessionSlot::Active { .. }) {
                    SessionOrigin::Earlier.store(&drafts);
                }
                let session =
                    InactiveSession::new(session, TerminalState::new(drafts), slot.is_playing());
                visits.parked.borrow_mut().push(session);
            }
            return true;
        }
        for (slot, session, drafts) in restored {
            let visit =
                InactiveSession::new(session, TerminalState::new(drafts), slot.is_playing());
            if let SessionSlot::Active { speed, .. } = slot {
                drop(self.replace_active_session(visit));
                self.set_clock(|clock| clock.speed = speed.unwrap_or(clock.speed));
            } else {
                visits.parked.borrow_mut().push(visit);
            }
        }
        if before_first_render {
            self.inner.session_id.set(0);
        }
        true
    }
}

fn inputs(session: &Session) -> usize {
    session.inputs().len()
}

pub(super) fn read_state(drafts: &Drafts, key: &str) -> String {
    let saved = drafts
        .borrow()
        .get(&format!("{PANEL_STATE_PREFIX}{key}"))
        .cloned();
    saved.unwrap_or_default()
}

pub(super) fn write_state(drafts: &Drafts, key: &str, state: String) {
    *drafts
        .borrow_mut()
        .entry(&format!("{PANEL_STATE_PREFIX}{key}")) = state;
}

/// Releases up to `2926b7da` saved only which of two sessions was not the user's own.
fn infer_missing_origins(restored: &[ReplayedSession]) {
    let foreign = restored.iter().find(|(slot, ..)| {
        matches!(
            slot,
            SessionSlot::Active { foreign: true, .. } | SessionSlot::SetAside(_)
        )
    });
    if let Some((_, session, drafts)) = foreign
        && SessionOrigin::load(drafts) == SessionOrigin::Own
    {
        let is_tour = read_state(drafts, "learn") == "tour" && !session.is_guided();
        if is_tour {
            SessionOrigin::Tour
        } else {
            SessionOrigin::Link
        }
        .store(drafts);
    }
}
