//! The text in this tab's lesson editor. Each edit is also saved in *My work*.

use std::cell::RefCell;

use crate::homework::Answers;
use session::{Session, play::LessonSource};
use ui_base::platform::storage::{Key, saved_work::WorkKind};
use ui_host::host::Host;

thread_local! {
    /// The tab's storage may be blocked or full.
    static TEXT: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Returns the text that this tab had last, or else the latest saved draft.
pub(super) fn load() -> Option<String> {
    let own = TEXT
        .with_borrow(Clone::clone)
        .or_else(|| Key::EditorText.get());
    own.or_else(|| WorkKind::Draft.list().first()?.load())
}

/// Shows a text without saving it. An example is saved only once it is edited.
pub(super) fn show(text: &str) {
    TEXT.set(Some(text.to_owned()));
    Key::EditorText.set(text);
}

pub(super) fn import(text: &str) {
    WorkKind::Draft.add("", text);
    show(text);
}

pub(super) fn edit(old: &str, new: &str) {
    WorkKind::Draft.edit("", old, new);
    show(new);
}

/// Returns the text of the open lesson if the user may edit it. A lesson from a link shows its
/// answers in the editor, so only its author is offered that.
pub(in crate::screens) fn editable_text(host: &Host) -> Option<String> {
    let source = host.read(Session::lesson)?;
    let is_received = host.is_foreign_session() || Answers::was_assigned(&source);
    let LessonSource::Own(text) = source else {
        return None;
    };
    (!is_received || WorkKind::Draft.find(|draft| draft == text).is_some()).then_some(text)
}
