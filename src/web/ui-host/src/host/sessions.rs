//! Opens foreign sessions, such as shared links, without overwriting the user's own work.

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use ui_base::command::UiCommand;

use super::{
    Document, Host, ReplayOutcome, RestoreStatus, Session, SessionOrigin,
    external_files::ExternalFiles, input_queue::TerminalState, session_switch::InactiveSession,
};
use session::link::LinkError;
use ui_base::platform::{route::Route, storage::Key};
use units::StateHash;

/// The status of opening a session other than the user's own, usually from a shared link.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum OpenStatus {
    /// No session is being opened, or there is nothing more to report.
    #[default]
    Idle,
    /// The shared session is being replayed. Holds the progress in percent.
    Opening(u64),
    /// The shared session is open. Holds the outcome of its replay.
    Opened(ReplayOutcome),
    /// The link could not be opened. Holds the error and the link or script text.
    Failed(LinkError, Rc<str>),
    /// The script of an example session could not be downloaded.
    DownloadFailed,
    /// A database file could not be opened because the snapshot viewer failed to load.
    ViewerUnavailable,
    /// The "Save a picture" dialog failed to load.
    PictureDialogUnavailable,
    /// Some cluster settings in the URL did not take effect as written.
    UnusableSettings(Vec<session::script::SettingProblem>),
    /// A new cluster with custom settings is open.
    CustomSettings,
    /// A counterexample that the search found is open.
    Counterexample,
    /// A copy of a real etcd database is open.
    DatabaseCopy,
}

/// The host's inactive sessions, and the status of opening and restoring sessions.
#[derive(Default)]
pub(super) struct Sessions {
    open_status: RefCell<OpenStatus>,
    /// Counts attempts to open a link, so that only the latest attempt takes effect.
    open_attempt: Cell<u64>,
    /// All sessions except the active one, in the order in which they were left.
    pub(super) inactive: RefCell<Vec<InactiveSession>>,
    /// The sessions that have been closed since the last save.
    pub(super) closed: RefCell<Vec<InactiveSession>>,
    /// The active session's document.
    pub(super) document: RefCell<Document>,
    /// The ID of the session that was most recently opened from a link or another foreign source.
    last_opened_id: Cell<Option<u32>>,
    /// The ID of the last session that was opened from a file.
    last_dropped_id: Cell<Option<u32>>,
    /// The value of [`Host::page_id`] when that session was opened.
    last_opened_page_id: Cell<Option<u32>>,
    pub(super) restore_status: Cell<RestoreStatus>,
    pub(super) external_files: ExternalFiles,
    /// Whether the user dismissed the notice about the open session. `None` until it is read from storage.
    notice_dismissed: Cell<Option<bool>>,
}

impl Sessions {
    pub(super) fn new(first: &Session) -> Self {
        Self {
            document: Document::placeholder(first).into(),
            ..Self::default()
        }
    }
}

/// Returns a short text that identifies a link by its URL fragment.
pub fn link_id(fragment: &str) -> String {
    let mut hash = StateHash::new();
    hash.bytes(fragment.as_bytes());
    hash.finish().to_string()
}

/// Returns whether the user dismissed the notice while the URL had this fragment.
pub(super) fn was_notice_dismissed_for(fragment: &str) -> bool {
    Key::HiddenNotice
        .get()
        .is_some_and(|id| id == link_id(fragment))
}

impl Host {
    /// Returns the status of opening a session that is not the user's own, such as one from a
    /// shared link.
    pub fn open_status(&self) -> OpenStatus {
        self.inner.sessions.open_status.borrow().clone()
    }

    /// Sets the open status. If a session was opened, also records its origin and shows the notice
    /// again.
    pub fn set_open_status(&self, status: OpenStatus) {
        let origin = match status {
            OpenStatus::Opened(_) => Some(SessionOrigin::Link),
            OpenStatus::CustomSettings => Some(SessionOrigin::CustomSettings),
            OpenStatus::Counterexample => Some(SessionOrigin::Counterexample),
            OpenStatus::DatabaseCopy => Some(SessionOrigin::DatabaseCopy),
            OpenStatus::Idle
            | OpenStatus::Opening(_)
            | OpenStatus::Failed(..)
            | OpenStatus::DownloadFailed
            | OpenStatus::UnusableSettings(_)
            | OpenStatus::PictureDialogUnavailable
            | OpenStatus::ViewerUnavailable => None,
        };
        self.inner.sessions.open_status.replace(status);
        if let Some(origin) = origin {
            self.set_origin(origin);
            self.inner.sessions.notice_dismissed.set(Some(false));
            Key::HiddenNotice.remove();
        }
        self.notify_changed();
    }

    /// Hides the notice about the opened session in this browser tab, until another one is opened.
    /// The session that was set aside is kept.
    pub fn dismiss_session_notice(&self) {
        if self.earlier_release_notice().is_some() {
            self.set_panel_state(super::saved::EARLIER_RELEASE_STATE, "seen".to_owned());
            self.notify_changed();
        }
        self.inner.sessions.notice_dismissed.set(Some(true));
        Key::HiddenNotice.set(&link_id(&Route::current().fragment().unwrap_or_default()));
        self.set_open_status(OpenStatus::Idle);
    }

    /// Returns whether the user dismissed the notice about the opened session.
    pub fn is_session_notice_dismissed(&self) -> bool {
        let cached = &self.inner.sessions.notice_dismissed;
        let is_dismissed = cached
            .get()
            .unwrap_or_else(|| Key::HiddenNotice.get().is_some());
        cached.set(Some(is_dismissed));
        is_dismissed
    }

    /// Starts opening a new link, which supersedes any attempt in progress. Returns the new
    /// attempt's ID.
    pub fn begin_open_attempt(&self) -> u64 {
        let attempt = &self.inner.sessions.open_attempt;
        attempt.set(attempt.get() + 1);
        self.set_open_status(OpenStatus::Idle);
        attempt.get()
    }

    /// Returns whether `attempt` has not been superseded by a later attempt to open a link.
    pub(crate) fn is_current_open_attempt(&self, attempt: u64) -> bool {
        self.inner.sessions.open_attempt.get() == attempt
    }

    /// Returns the source of the active session.
    pub fn origin(&self) -> SessionOrigin {
        SessionOrigin::load(&self.drafts())
    }

    pub fn set_origin(&self, origin: SessionOrigin) {
        origin.store(&self.drafts());
    }

    /// Returns whether the active session is not the user's own, for example because it came from a
    /// shared link.
    pub fn is_foreign_session(&self) -> bool {
        self.origin().is_foreign()
    }

    /// Returns whether the active session was opened from a shared link or a similar source, and
    /// the user has not switched sessions since.
    pub fn is_newly_opened_session_active(&self) -> bool {
        self.inner.sessions.last_opened_id.get() == Some(self.session_id())
    }

    /// Makes the session that has just been opened stay in the view that the user is in.
    pub fn keep_view_for_opened_session(&self) {
        self.inner
            .sessions
            .last_dropped_id
            .set(Some(self.session_id()));
    }

    /// Returns whether the active session came from a link, which names its own view.
    pub fn is_newly_opened_link_active(&self) -> bool {
        self.is_newly_opened_session_active()
            && self.inner.sessions.last_dropped_id.get() != Some(self.session_id())
    }

    /// Returns whether the user has stayed on the page on which they last opened a foreign session.
    pub fn is_on_page_of_opening(&self) -> bool {
        self.inner.sessions.last_opened_page_id.get() == Some(self.page_id())
    }

    /// Returns the origin of the session that [`Self::swap_with_set_aside_session`] would activate.
    pub fn set_aside_origin(&self) -> Option<SessionOrigin> {
        let inactive = self.inner.sessions.inactive.borrow();
        let mut origins = inactive.iter().map(InactiveSession::origin);
        origins.rfind(|origin| origin.is_foreign() != self.is_foreign_session())
    }

    /// Whether this tab has an inactive session that the user created and has added to.
    pub fn has_own_session(&self) -> bool {
        let inactive = self.inner.sessions.inactive.borrow();
        let is_used = |other: &&InactiveSession| {
            other.session.inputs().len() > 0 || other.document.has_own_inputs
        };
        inactive
            .iter()
            .filter(is_used)
            .any(|other| !other.origin().is_foreign())
    }

    /// Switches to a session that is not the user's own, such as one from a shared link. That
    /// session starts paused. The user's own session stays open, and so does an earlier one of this kind
    /// that they have added to.
    pub fn open_foreign_session(&self, session: Session) {
        let previous = self.replace_active_session(InactiveSession::new(
            session,
            TerminalState::default(),
            false,
        ));
        self.inner
            .sessions
            .last_opened_id
            .set(Some(self.session_id()));
        self.inner
            .sessions
            .last_opened_page_id
            .set(Some(self.page_id()));
        self.set_origin(SessionOrigin::Link);
        // The way back leads to a restored playground rather than to the empty one that the page began with.
        let mut inactive = self.inner.sessions.inactive.borrow_mut();
        let index = match previous.is_unused_placeholder() {
            true => 0,
            false => inactive.len(),
        };
        inactive.insert(index, previous);
        drop(inactive);
        self.close_inactive_sessions(&|other| {
            other.origin().is_foreign() && !other.document.has_own_inputs
        });
        self.notify_changed();
    }

    /// Like `open_foreign_session`, but for a session that the user created in this app, such as a
    /// copy of a database. No link can reproduce such a session, so all its inputs count as work
    /// worth saving.
    pub fn open_user_created_session(&self, session: Session) {
        self.open_foreign_session(session);
        self.mark_as_work();
    }

    /// Switches between the foreign session and the one of their own that the user left last.
    pub fn swap_with_set_aside_session(&self) {
        let is_foreign = self.is_foreign_session();
        self.switch_session_by_origin(|_, origin| origin.is_foreign() != is_foreign, || None);
    }

    /// Activates `next` and returns the previously active session. Each session keeps its own
    /// clock, except for the speed settings.
    pub(super) fn replace_active_session(&self, next: InactiveSession) -> InactiveSession {
        self.update_document();
        self.inner.fork_offer.take();
        if !matches!(
            self.open_status(),
            OpenStatus::Opening(_) | OpenStatus::Failed(..)
        ) {
            self.inner.sessions.open_status.take();
        }
        self.inner.session_id.set(self.session_id() + 1);
        let clock = next
            .clock
            .with_speed_settings_of(&self.inner.clock.borrow());
        let previous = InactiveSession {
            session: self.inner.session.replace(next.session),
            terminal: self.inner.typed.replace(next.terminal),
            clock: self.inner.clock.replace(clock),
            document: self.inner.sessions.document.replace(next.document),
        };
        self.dispatch(UiCommand::SwitchSession);
        previous
    }
}
