//! A session records its edition in an input that writes [`EDITION_FILE`], so the edition survives
//! in every format that stores a session. A session without that input has the first edition.

use crate::{Input, Refusal, Session, script::Script};
use lesson::FIRST_EDITION;

const EDITION_FILE: &str = ".lesson-edition";

/// The edition is a session's first input, or follows the inputs that load the lesson's snapshot.
const INPUTS_TO_SEARCH: usize = 8;

impl Input {
    /// Returns the lesson edition that this input records, if it is such an input.
    pub(crate) fn lesson_edition(&self) -> Option<u32> {
        match self {
            Self::File { path, bytes } if path == EDITION_FILE => {
                str::from_utf8(bytes).ok()?.parse().ok()
            }
            _ => None,
        }
    }
}

fn find_edition<'a>(inputs: impl Iterator<Item = &'a Input>) -> Option<u32> {
    inputs
        .take(INPUTS_TO_SEARCH)
        .find_map(Input::lesson_edition)
}

impl Session {
    /// Returns the edition of the built-in lesson that this session is running. Neither rewinding
    /// nor any command changes it.
    pub fn lesson_edition(&self) -> u32 {
        self.branches
            .iter()
            .find_map(|branch| find_edition(branch.entries.iter().map(|entry| &entry.input)))
            .unwrap_or(FIRST_EDITION)
    }

    pub(super) fn record_lesson_edition(&mut self, edition: u32) -> Result<(), Refusal> {
        if edition != FIRST_EDITION {
            self.apply_input(Input::File {
                path: EDITION_FILE.to_owned(),
                bytes: edition.to_string().into(),
            })?;
        }
        Ok(())
    }
}

impl Script {
    /// Returns [`Session::lesson_edition`] without replaying the session.
    pub(crate) fn lesson_edition(&self) -> u32 {
        self.branches
            .iter()
            .find_map(|branch| find_edition(branch.inputs.iter().map(|recorded| &recorded.input)))
            .unwrap_or(FIRST_EDITION)
    }
}
