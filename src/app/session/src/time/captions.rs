//! The author's remarks on moments of a branch.
//!
//! A caption is not an input, so editing one affects neither the state nor the fork points. A fork starts with a
//! copy of the captions up to its position.

use std::sync::Arc;

use super::{Position, ReplayTarget};
use crate::{Refusal, Session, Stamp, event_log::Body, play};
use units::Micros;

pub const CAPTION_CHARS_MAX: usize = 300;

/// The maximum number of captions in a branch.
pub(crate) const CAPTIONS_MAX: usize = 500;

/// The time in which the effects of a console entry reach the followers and the clients.
pub(super) const SETTLING_TIME: Micros = Micros::from_ms(50);

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    pub at: Position,
    pub text: Arc<str>,
}

impl Caption {
    /// Returns the text of a comment that stands alone, such as `# The leader dies now`.
    pub fn text_in(typed: &str) -> Option<&str> {
        let typed = typed.trim();
        let text = typed.trim_start_matches(['#', '＃']);
        let is_comment = text.len() < typed.len() && !text.contains('\n');
        Some(text.trim()).filter(|text| is_comment && !text.is_empty())
    }

    /// Whether one of the sentences ends in a question mark.
    pub fn is_question(&self) -> bool {
        self.text.ends_with('?') || self.text.contains("? ") || self.text.contains('？')
    }

    /// Returns the text on one line.
    pub(crate) fn validate(text: &str) -> Result<Arc<str>, Refusal> {
        if text.chars().nth(CAPTION_CHARS_MAX).is_some() {
            return Err(Refusal::CaptionTooLong(CAPTION_CHARS_MAX));
        }
        Ok(text.replace(char::is_control, " ").trim().into())
    }
}

impl Session {
    /// Returns the current branch's captions in order, including those after the playhead.
    pub fn captions(&self) -> &[Caption] {
        &self.branches[self.current_branch].captions
    }

    /// Adds a caption after any others at the same position. Blank text adds none.
    ///
    /// # Errors
    /// Fails if the text is too long, or the branch has too many captions.
    pub fn add_caption(&mut self, at: Position, text: &str) -> Result<(), Refusal> {
        let text = Caption::validate(text)?;
        if self.captions().len() >= CAPTIONS_MAX {
            return Err(Refusal::TooManyCaptions(CAPTIONS_MAX));
        }
        let mut captions = self.captions().to_vec();
        let index = captions.partition_point(|caption| caption.at <= at);
        captions.insert(index, Caption { at, text });
        self.replace_captions(captions);
        Ok(())
    }

    /// Changes the caption with this index. Blank text removes it.
    ///
    /// # Errors
    /// Fails if the text is too long.
    pub fn change_caption(&mut self, index: usize, text: &str) -> Result<(), Refusal> {
        let (text, mut captions) = (Caption::validate(text)?, self.captions().to_vec());
        if let Some(caption) = captions.get_mut(index) {
            caption.text = text;
        }
        self.replace_captions(captions);
        Ok(())
    }

    /// A redo would bring back the earlier captions, so there is none afterward.
    pub(crate) fn replace_captions(&mut self, mut captions: Vec<Caption>) {
        captions.retain(|caption| !caption.text.is_empty());
        self.branches[self.current_branch].captions = captions.into();
        self.undone.clear();
        self.navigation_count += 1;
    }

    /// Returns the position for a caption above a console entry. An event's caption comes as early as possible, so
    /// that a question does not show how long the event took.
    pub fn caption_position(&self, id: u64) -> Option<Position> {
        let log = self.event_log();
        let entry = log.entry_with_id(id)?;
        let previous = id.checked_sub(1).and_then(|id| log.entry_with_id(id));
        let is_command = matches!(&entry.body, Body::Output(output) if output.typed.is_some());
        let cause = self.position_before_input(entry.at.inputs.checked_sub(1)?)?;
        let has_own_input = is_command && previous.is_none_or(|previous| previous.at <= cause);
        if cause.stamp.events == entry.at.stamp.events || has_own_input {
            return Some(play::before_preparations(self, cause));
        }
        let stamp = Stamp {
            events: entry.at.stamp.events - 1,
            ..entry.at.stamp
        };
        let latest = Position { stamp, ..entry.at };
        let Some(previous) = previous.filter(|_| !is_command) else {
            return Some(latest);
        };
        let settled = previous.last_position(latest).max(cause).stamp.time + SETTLING_TIME;
        let mut copy = self.without_other_branches();
        copy.seek_to_target(ReplayTarget::Time(settled));
        Some(copy.position().min(latest))
    }
}
