//! Upgrades the question that earlier releases attached to a share link.

use crate::{CAPTION_CHARS_MAX, Session};

/// Makes the question a caption at the playhead. Text with control characters is UI state, and is ignored.
pub fn add_as_caption(session: &mut Session, question: &str) {
    if !question.contains(char::is_control) {
        let text: String = question.chars().take(CAPTION_CHARS_MAX).collect();
        // Such a session has no other captions, so there is room.
        drop(session.add_caption(session.position(), &text));
    }
}
