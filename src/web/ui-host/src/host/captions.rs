//! Adds and changes the captions of the playground's session.

use super::{Host, Session};
use session::{Caption, Refusal};
use ui_base::command::UiCommand;

/// The caption that the user writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CaptionTarget {
    /// A new one at the playhead.
    Here,
    /// A new one above the console entry with this ID.
    Entry(u64),
    /// The one with this index.
    Existing(usize),
}

impl Host {
    /// Whether the user is the session's author. In a lesson or a demonstration, a comment is only a comment.
    pub fn allows_captions(&self) -> bool {
        self.is_playground_shown()
            && !(self.read(Session::is_guided)
                || self.is_display_only()
                || self.has_demonstration())
    }

    /// A comment that is refused goes back to the prompt.
    pub(super) fn write_typed_caption(&self, line: &str) {
        let text = Caption::text_in(line).unwrap_or_default();
        if let Err(refusal) = self.write_caption(CaptionTarget::Here, text) {
            self.report_rejected_action(refusal);
            self.dispatch(UiCommand::FillPrompt(line.to_owned()));
        }
    }

    /// Blank text removes a caption.
    ///
    /// # Errors
    /// Fails if the text is too long, or the timeline has too many captions.
    pub fn write_caption(&self, target: CaptionTarget, text: &str) -> Result<(), Refusal> {
        let mut session = self.inner.session.borrow_mut();
        let position = match target {
            CaptionTarget::Here => Some(session.position()),
            CaptionTarget::Entry(id) => session.caption_position(id),
            CaptionTarget::Existing(index) => session.change_caption(index, text).map(|()| None)?,
        };
        position.map_or(Ok(()), |at| session.add_caption(at, text))?;
        drop(session);
        self.forget_undone_start();
        self.mark_as_work();
        self.notify_changed();
        Ok(())
    }
}
