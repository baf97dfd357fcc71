//! The draft that earlier releases saved with a session's unsent input.

use ui_host::host::Host;

const SESSION_DRAFT_KEY: &str = "lesson/text";

/// Moves such a draft into *My work*.
pub(super) fn migrate_from_session(host: &Host) {
    let old = host.drafts().borrow().get(SESSION_DRAFT_KEY).cloned();
    if let Some(old) = old.filter(|text| !text.is_empty()) {
        super::draft::import(&old);
        host.drafts().borrow_mut().remove(SESSION_DRAFT_KEY);
    }
}
