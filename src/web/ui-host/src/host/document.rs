//! How each open session relates to its saved copy, and which sessions need saving. This module must not
//! know where sessions are stored or how they are encoded.

use super::{
    Drafts, Host, Session, SessionOrigin, Speed, initial_session, input_queue::TerminalState,
    saved, session_switch::InactiveSession,
};
use ui_base::platform::browser;
use units::StateHash;

/// The number of a tab's sessions that a reload replays. The others open from *My work* or their lesson.
const MAX_RESTORED_SESSIONS: usize = 12;

/// The saved copy of an open session.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Document {
    /// Empty until the session is first saved.
    pub id: String,
    /// Whether the ID is that of an original which must not change, such as one that another tab has open.
    pub is_borrowed: bool,
    /// Whether the user has added an input, so that only they may delete the session.
    pub has_own_inputs: bool,
    /// The script that an earlier release stored, and a hash of the session's inputs when it was opened. That
    /// script stays in the store until the inputs change.
    pub original_script: Option<(std::rc::Rc<str>, u64)>,
    /// The number of inputs that the session was created or opened with, or last saved as work.
    initial_inputs: usize,
    /// Whether the session has been shown since it was last saved.
    is_outdated: bool,
    /// Whether this is the cluster that the page starts with, before anything is restored or opened.
    is_placeholder: bool,
}

impl Document {
    pub(super) fn new(session: &Session) -> Self {
        Self {
            initial_inputs: session.inputs().len(),
            ..Self::default()
        }
    }

    pub(super) fn placeholder(session: &Session) -> Self {
        Self {
            is_placeholder: true,
            ..Self::new(session)
        }
    }

    /// Returns the document of a session that was replayed from the store.
    pub fn stored(session: &Session, id: String, is_borrowed: bool, is_work: bool) -> Self {
        Self {
            id,
            is_borrowed,
            has_own_inputs: is_work && !is_borrowed,
            ..Self::new(session)
        }
    }

    pub fn mark_as_saved(&mut self, id: String, session: &Session) {
        (self.id, self.is_borrowed) = (id, false);
        if self.has_own_inputs {
            self.initial_inputs = session.inputs().len();
        }
    }

    /// Records that another tab has deleted the saved copy. It comes back only with a later input.
    pub fn mark_as_deleted(&mut self, session: &Session) {
        self.id.clear();
        self.has_own_inputs &= session.inputs().len() != self.initial_inputs;
    }
}

/// A session that was replayed from the store.
pub struct RestoredSession {
    pub session: Session,
    pub drafts: Drafts,
    /// The playback speed, or `None` if the session is paused.
    pub speed: Option<Speed>,
    pub document: Document,
}

/// A session that may have changed since it was last saved.
pub struct UnsavedSession<'a> {
    pub session: &'a Session,
    pub drafts: Drafts,
    /// The playback speed, or `None` if the session is paused.
    pub speed: Option<Speed>,
    pub document: &'a mut Document,
    /// Whether this tab has closed the session, so that it is not offered for saving again.
    pub is_closed: bool,
}

impl From<RestoredSession> for InactiveSession {
    fn from(restored: RestoredSession) -> Self {
        let (terminal, is_playing) = (
            TerminalState::new(restored.drafts),
            restored.speed.is_some(),
        );
        Self {
            document: restored.document,
            ..Self::new(restored.session, terminal, is_playing)
        }
    }
}

impl InactiveSession {
    pub(super) fn is_own_playground(&self) -> bool {
        self.origin() == SessionOrigin::Own && !self.session.is_guided()
    }

    pub(super) fn is_unused_placeholder(&self) -> bool {
        self.document.is_placeholder
            && self.session.inputs().len() == 0
            && self.session.captions().is_empty()
    }

    fn unsaved(&mut self, is_closed: bool) -> UnsavedSession<'_> {
        UnsavedSession {
            drafts: self.terminal.drafts_to_save(&self.session),
            speed: self.clock.playing.then_some(self.clock.speed),
            session: &self.session,
            document: &mut self.document,
            is_closed,
        }
    }
}

impl Host {
    /// Records that the user has added to the active session, wherever it is shown.
    pub fn mark_as_work(&self) {
        self.inner.sessions.document.borrow_mut().has_own_inputs = true;
    }

    /// Records that none of the active session's inputs so far is the user's own, unless they have said otherwise.
    pub(super) fn accept_inputs_as_given(&self) {
        self.inner.sessions.document.borrow_mut().initial_inputs = self.input_count();
    }

    /// Updates the active session's document, before it is saved or left.
    pub(super) fn update_document(&self) {
        // An embed's page runs commands by itself, and a lecture plays a new session for each part.
        let is_played = browser::is_in_iframe()
            || self.has_demonstration()
            || (browser::is_presenting()
                && (self.read(Session::is_guided) || self.setup_input_count() > 0));
        let mut document = self.inner.sessions.document.borrow_mut();
        document.has_own_inputs |= !is_played && self.input_count() != document.initial_inputs;
        document.is_outdated = true;
    }

    /// Returns a hash that changes, barring collisions, whenever the user acts or edits a draft, or a command
    /// prints something.
    pub fn activity_hash(&self) -> u64 {
        let mut hash = StateHash::new();
        hash.u64(self.inner.render_schedule.action_count())
            .len(self.input_count())
            .u64(self.read(Session::console_version));
        for (shell, draft) in self.drafts().borrow().iter() {
            hash.bytes(shell.as_bytes()).bytes(draft.as_bytes());
        }
        hash.finish()
    }

    /// Whether this tab has anything that its URL alone would not bring back.
    fn is_worth_saving(&self) -> bool {
        let sessions = &self.inner.sessions;
        let document = sessions.document.borrow();
        let has_others = sessions.inactive.borrow().iter().any(|other| {
            other.session.inputs().len() > 0
                || !(self.is_foreign_session() || other.origin().is_foreign())
        });
        document.has_own_inputs
            || !document.id.is_empty()
            || self.input_count() != document.initial_inputs
            || saved::has_user_text(&self.drafts())
            || has_others
    }

    /// Calls `save` for each session that may have changed, and last for the active one. Returns the IDs of
    /// the sessions that a reload should restore, latest first, or `None` if there is no need to.
    pub fn save_sessions(&self, save: &mut dyn FnMut(UnsavedSession<'_>)) -> Option<Vec<String>> {
        let sessions = &self.inner.sessions;
        self.update_document();
        for mut closed in sessions.closed.take() {
            save(closed.unsaved(true));
        }
        if !self.is_worth_saving() {
            return None;
        }
        let mut inactive = sessions.inactive.borrow_mut();
        for other in inactive.iter_mut() {
            if std::mem::take(&mut other.document.is_outdated) {
                save(other.unsaved(false));
            }
        }
        let (clock, mut document) = (self.clock(), sessions.document.borrow_mut());
        self.read(|session| {
            save(UnsavedSession {
                session,
                drafts: self.inner.typed.borrow().drafts_to_save(session),
                speed: clock.playing.then_some(clock.speed),
                document: &mut document,
                is_closed: false,
            });
        });
        let playground = inactive
            .iter()
            .rposition(InactiveSession::is_own_playground);
        let mut ids = vec![document.id.clone()];
        for (index, other) in inactive.iter().enumerate().rev() {
            if ids.len() < MAX_RESTORED_SESSIONS || Some(index) == playground {
                ids.push(other.document.id.clone());
            }
        }
        Some(ids)
    }

    /// Returns the ID of the active session, or an empty string if it has not been saved.
    pub fn document_id(&self) -> String {
        self.inner.sessions.document.borrow().id.clone()
    }

    pub fn is_document_open(&self, id: &str) -> bool {
        let inactive = self.inner.sessions.inactive.borrow();
        self.document_id() == id || inactive.iter().any(|other| other.document.id == id)
    }

    /// Activates the session with this ID. Returns `false` unless this tab has the original open.
    pub fn switch_to_document(&self, id: &str) -> bool {
        let is_original = |document: &Document| document.id == id && !document.is_borrowed;
        let is_active = is_original(&self.inner.sessions.document.borrow());
        is_active || self.switch_to(|other| is_original(&other.document), || None)
    }

    /// Closes a session that the user has deleted, without saving it again.
    pub fn discard_document(&self, id: &str) {
        if self.document_id() == id {
            self.close_staged_player();
            self.switch_to(InactiveSession::is_own_playground, || {
                Some(initial_session::new_session())
            });
        }
        let mut inactive = self.inner.sessions.inactive.borrow_mut();
        inactive.retain(|other| other.document.id != id);
    }

    /// Adds restored sessions, given latest first, behind those that are open.
    pub fn add_restored_sessions(&self, restored: Vec<RestoredSession>) {
        for session in restored.into_iter().map(InactiveSession::from) {
            if session.is_own_playground() {
                self.close_inactive_sessions(&InactiveSession::is_unused_placeholder);
            }
            self.inner.sessions.inactive.borrow_mut().insert(0, session);
        }
    }

    /// Activates a restored session. `before_first_render` is set if nothing has been drawn yet.
    pub fn show_restored_session(&self, restored: RestoredSession, before_first_render: bool) {
        let (speed, next) = (restored.speed, InactiveSession::from(restored));
        let sessions = &self.inner.sessions;
        let has_playground = next.is_own_playground()
            || (sessions.inactive.borrow().iter()).any(InactiveSession::is_own_playground);
        let previous = self.replace_active_session(next);
        match has_playground && previous.is_unused_placeholder() {
            true => &sessions.closed,
            false => &sessions.inactive,
        }
        .borrow_mut()
        .push(previous);
        self.set_clock(|clock| clock.speed = speed.unwrap_or(clock.speed));
        if before_first_render {
            self.inner.session_id.set(0);
        }
    }

    /// Closes the inactive sessions that pass the test. They are saved once more.
    pub(super) fn close_inactive_sessions(&self, should_close: &dyn Fn(&InactiveSession) -> bool) {
        let sessions = &self.inner.sessions;
        let mut inactive = sessions.inactive.borrow_mut();
        while let Some(index) = inactive.iter().position(should_close) {
            sessions.closed.borrow_mut().push(inactive.remove(index));
        }
    }
}
