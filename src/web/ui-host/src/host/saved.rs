//! The state that is saved with a session besides its inputs, and the status of restoring a session.

use super::{Drafts, Host, input_queue::INTERRUPTED_INPUT_PREFIX};
use session::script::{EarlierRelease, Playback};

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
    },
    /// The saved session was restored and is active.
    Restored {
        /// The value of [`Host::session_id`] just after the restore.
        session_id: u32,
        /// The number of inputs that the session had when it was restored.
        inputs: usize,
        outcome: ReplayOutcome,
        /// For a user who has returned in a new tab, the number of other sessions in *My work*.
        others: usize,
    },
    /// The saved session can't be replayed completely. Its data is still stored.
    Damaged {
        /// The number of the invalid script line, or `None` if no inputs precede it.
        line: Option<usize>,
    },
    /// The saved session needs a file that it doesn't embed. Its data is still stored.
    NeedsFile,
    /// The page is about to reload with other sessions, so nothing more must be saved.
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
            None => Self::Identical,
        }
    }
}

/// The key prefix under which a panel's view state is stored in the map of unsent input. Entries
/// with this prefix do not count as user work that is worth saving.
const PANEL_STATE_PREFIX: &str = "looked/";

/// The panel state that is set once the user has dismissed [`Host::earlier_release_notice`].
pub(super) const EARLIER_RELEASE_STATE: &str = "earlier-release";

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

    /// Returns the saved view state of a panel, such as its selected tab. It is empty if none was
    /// saved.
    pub fn panel_state(&self, panel: &str) -> String {
        read_state(&self.drafts(), panel)
    }

    /// Stores a panel's view state, so that it is restored with the session.
    pub fn set_panel_state(&self, panel: &str, state: String) {
        write_state(&self.drafts(), panel, state);
    }

    /// Returns the notice that the session is from an earlier release, until the user dismisses it.
    pub fn earlier_release_notice(&self) -> Option<EarlierRelease> {
        let earlier = self.read(|session| session.earlier_release().cloned())?;
        // The readers of an embed can do nothing about a mere possibility.
        let is_wanted =
            earlier.has_known_difference() || !ui_base::platform::browser::is_in_iframe();
        (is_wanted && self.panel_state(EARLIER_RELEASE_STATE).is_empty()).then_some(earlier)
    }

    /// Returns the number of inputs in the active session.
    pub fn input_count(&self) -> usize {
        self.read(|session| session.inputs().len())
    }
}

/// Whether the drafts hold any text besides the panels' state.
pub(super) fn has_user_text(drafts: &Drafts) -> bool {
    has_draft(drafts, |name| !name.starts_with(PANEL_STATE_PREFIX))
}

/// Whether a prompt has unsent text, or commands are waiting for a shell.
pub fn has_unsent_commands(drafts: &Drafts) -> bool {
    has_draft(drafts, |name| {
        !name.contains('/') || name.starts_with(INTERRUPTED_INPUT_PREFIX)
    })
}

fn has_draft(drafts: &Drafts, is_wanted: fn(&str) -> bool) -> bool {
    let drafts = drafts.borrow();
    let mut drafts = drafts.iter();
    drafts.any(|(name, draft)| is_wanted(name) && !draft.trim().is_empty())
}

/// Returns a panel's saved state, or an empty string.
pub fn read_state(drafts: &Drafts, key: &str) -> String {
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
