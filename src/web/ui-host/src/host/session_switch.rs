//! Switches between the open sessions. One is active, and the
//! others stay unchanged, including their queued input and clocks.

use super::{
    Document, Host, PlaybackClock, Session, SessionOrigin, input_queue::TerminalState, saved,
};

/// The key under which [`Host::session_key`] is saved with the session.
const SESSION_KEY: &str = "key";

/// A session that is not being displayed, with its terminal state and clock.
#[derive(Debug)]
pub(super) struct InactiveSession {
    pub(super) session: Session,
    pub(super) terminal: TerminalState,
    pub(super) clock: PlaybackClock,
    pub(super) document: Document,
}

impl InactiveSession {
    pub(super) fn origin(&self) -> SessionOrigin {
        SessionOrigin::load(&self.terminal.drafts)
    }

    pub(super) fn session_key(&self) -> String {
        saved::read_state(&self.terminal.drafts, SESSION_KEY)
    }

    /// Wraps a session that has not been displayed yet. `playing` sets whether its clock runs once
    /// it is active, except in a lesson that pauses between steps.
    pub(super) fn new(session: Session, terminal: TerminalState, playing: bool) -> Self {
        let clock = PlaybackClock::for_session(playing, session.waits_for_reader());
        Self {
            document: Document::new(&session),
            session,
            terminal,
            clock,
        }
    }
}

impl Host {
    /// Activates the latest inactive session that passes `is_target`, or else the one that
    /// `create` returns, and keeps the previous session open. Returns `false` if there is no session to
    /// switch to.
    pub fn switch_session(
        &self,
        is_target: impl Fn(&Session) -> bool,
        create: impl FnOnce() -> Option<Session>,
    ) -> bool {
        self.switch_to(|other| is_target(&other.session), create)
    }

    /// Like [`Self::switch_session`], but `is_target` also gets the session's origin.
    pub fn switch_session_by_origin(
        &self,
        is_target: impl Fn(&Session, SessionOrigin) -> bool,
        create: impl FnOnce() -> Option<Session>,
    ) -> bool {
        self.switch_to(|other| is_target(&other.session, other.origin()), create)
    }

    /// Returns the key by which history entries refer to the active session, also after a reload.
    pub fn session_key(&self) -> String {
        if self.panel_state(SESSION_KEY).is_empty() {
            self.set_panel_state(SESSION_KEY, ui_base::platform::browser::random_id());
        }
        self.panel_state(SESSION_KEY)
    }

    /// Activates the session with this key. Returns `false` if it is no longer open.
    pub fn resume_session(&self, key: &str) -> bool {
        self.resume_session_with_state(SESSION_KEY, key)
    }

    /// Activates the latest session that has this panel state. Returns `false` if there is none.
    pub fn resume_session_with_state(&self, panel: &str, state: &str) -> bool {
        let has_state =
            |other: &InactiveSession| saved::read_state(&other.terminal.drafts, panel) == state;
        self.panel_state(panel) == state || self.switch_to(has_state, || None)
    }

    pub(super) fn switch_to(
        &self,
        is_target: impl Fn(&InactiveSession) -> bool,
        create: impl FnOnce() -> Option<Session>,
    ) -> bool {
        let other = {
            let mut waiting = self.inner.sessions.inactive.borrow_mut();
            let index = waiting.iter().rposition(is_target);
            index.map(|index| waiting.remove(index))
        };
        let wrap_new = |session| InactiveSession::new(session, TerminalState::default(), true);
        let Some(next) = other.or_else(|| create().map(wrap_new)) else {
            return false;
        };
        let previous = self.replace_active_session(next);
        self.inner.sessions.inactive.borrow_mut().push(previous);
        self.notify_changed();
        self.request_frame();
        true
    }

    /// Activates `session` and closes the current one. If the user has added to that, it stays in *My work*.
    pub fn replace_session(&self, session: Session) {
        let origin = self.origin();
        let next = InactiveSession::new(session, TerminalState::default(), true);
        let previous = self.replace_active_session(next);
        self.inner.sessions.closed.borrow_mut().push(previous);
        self.set_origin(origin);
        self.notify_changed();
        self.request_frame();
    }

    /// Returns a copy of the user's playground, even while another session is active. Of a demonstration, it is the whole recording.
    pub fn playground_session(&self) -> Option<Session> {
        let copy = |session: &Session, terminal: &TerminalState, origin| {
            let recorded = terminal
                .demonstration
                .as_ref()
                .map(|open| open.recording.recorded());
            let session = recorded.unwrap_or(session);
            let is_playground = !matches!(origin, SessionOrigin::Tour | SessionOrigin::Sheet);
            (is_playground && !session.is_guided()).then(|| session.clone())
        };
        let inactive = self.inner.sessions.inactive.borrow();
        let mut latest_first = inactive.iter().rev();
        self.read(|session| copy(session, &self.inner.typed.borrow(), self.origin()))
            .or_else(|| {
                latest_first.find_map(|other| copy(&other.session, &other.terminal, other.origin()))
            })
    }

    /// Returns an ID that changes whenever a different session becomes active. Components use it to
    /// reset their cached state.
    pub fn session_id(&self) -> u32 {
        self.inner.session_id.get()
    }
}
