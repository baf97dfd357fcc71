//! The text in the lesson editor, which is kept in browser storage. The draft that it last replaced
//! is kept too, so that opening a file or drafting from a session loses nothing.

use crate::homework::{Answers, version::LessonVersion};
use session::play::LessonSource;
use ui_base::platform::storage::Key;
use ui_host::host::Host;

/// The key under which earlier versions saved the draft with a session's unsent input.
const SESSION_DRAFT_KEY: &str = "lesson/text";

/// Moves a draft that an earlier version saved with the session into browser storage.
pub(super) fn migrate_from_session(host: &Host) {
    let old = host.drafts().borrow().get(SESSION_DRAFT_KEY).cloned();
    if let Some(old) = old.filter(|text| !text.is_empty()) {
        replace(&old);
        host.drafts().borrow_mut().remove(SESSION_DRAFT_KEY);
    }
}

pub(super) fn load() -> String {
    Key::LessonDraft.text()
}

pub(super) fn load_previous() -> String {
    Key::PreviousLessonDraft.text()
}

pub(super) fn save(text: &str) {
    Key::LessonDraft.set_persistently(text);
}

/// Starts a new draft, and keeps the current one as the previous draft.
pub(super) fn replace(text: &str) {
    let current = load();
    if current != text && !current.trim().is_empty() {
        Key::PreviousLessonDraft.set(&current);
    }
    save(text);
}

/// Returns the text of the open lesson if the user may edit it. A lesson from a link shows its
/// answers in the editor, so only its author is offered that.
pub(in crate::screens) fn editable_text(host: &Host) -> Option<String> {
    let version = host.read(LessonVersion::of)?;
    let is_received = host.is_foreign_session() || Answers::was_assigned(&version);
    let LessonSource::Own(text) = version.source else {
        return None;
    };
    (!is_received || text == load()).then_some(text)
}
