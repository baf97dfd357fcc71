//! Editions of the built-in lessons.
//!
//! Homework stores answers as indexes, and a session's progress is computed from the lesson's
//! `expect` lines. Both are meaningful only with the text that the student saw. When a released
//! lesson changes, its released text is therefore kept as `editions/NAME.NUMBER.story`, and the file
//! in `course/` becomes the next edition.
//!
//! A session records its edition in an input that writes [`EDITION_FILE`], so the edition survives
//! in every format that stores a session. A session without that input has the first edition.

use super::{Lesson, base_lesson_name};
use crate::{Action, Refusal, Session, script::Recording};

/// The edition of a lesson that has never changed, and of every custom lesson.
pub const FIRST_EDITION: u32 = 1;

const EDITION_FILE: &str = ".lesson-edition";

/// The edition is a session's first input, or follows the inputs that load the lesson's snapshot.
const INPUTS_TO_SEARCH: usize = 8;

macro_rules! earlier_editions {
    ($($name:literal $($number:literal)+;)*) => {
        /// Each earlier edition's lesson name, number and text.
        const TEXTS: &[(&str, u32, &str)] = &[$($((
            $name,
            $number,
            include_str!(concat!("editions/", $name, ".", $number, ".story")),
        ),)+)*];

        /// [`TEXTS`] without the texts, which the web app fetches instead of embedding them.
        const NUMBERS: &[(&str, u32)] = &[$($(($name, $number),)+)*];
    };
}

// One line per lesson, such as `"quorum" 1 2;`.
earlier_editions! {
    "alone" 1;
    "backup" 1;
    "damaged" 1;
    "disk" 1;
    "election" 1;
    "full" 1;
    "go-register" 1;
    "go-retry" 1;
    "leases" 1;
    "outage-partition" 1;
    "paper-client" 1;
    "paper-lease" 1;
    "queue" 1;
    "quorum" 1;
    "redis-disk" 1;
    "repair" 1;
    "replace" 1;
    "space" 1;
    "watch" 1;
}

/// Returns the edition that new sessions of a built-in lesson use.
pub fn current_edition(name: &str) -> u32 {
    let name = base_lesson_name(name);
    let latest = NUMBERS.iter().rfind(|(lesson, _)| *lesson == name);
    latest.map_or(FIRST_EDITION, |(_, number)| number + 1)
}

/// Returns the name of the file that has an edition of a built-in lesson.
pub fn edition_file_name(name: &str, edition: u32) -> String {
    let name = base_lesson_name(name);
    match edition == current_edition(name) {
        true => format!("{name}.story"),
        false => format!("{name}.{edition}.story"),
    }
}

/// Returns the text of an edition that a newer one has replaced.
pub(crate) fn earlier_edition_text(name: &str, edition: u32) -> Option<&'static str> {
    let wanted = (base_lesson_name(name), edition);
    let found = TEXTS
        .iter()
        .find(|(name, number, _)| (*name, *number) == wanted);
    found.map(|(.., text)| *text)
}

impl Lesson {
    /// Marks the lesson as the given edition, so that the sessions that it opens have that edition.
    /// A parsed lesson is the current edition unless it is marked.
    #[must_use]
    pub fn with_edition(mut self, edition: u32) -> Self {
        // `Lesson` is released with public fields, so it cannot gain one. The number goes on a line
        // above the settings, which a lesson file has no way to write.
        if edition != self.edition() {
            self.world = format!("{edition}\n{}", self.cluster_settings());
        }
        self
    }

    /// Returns which edition of a built-in lesson this is.
    pub fn edition(&self) -> u32 {
        let marked = self.world.split_once('\n');
        let marked = marked.and_then(|(edition, _)| edition.parse().ok());
        marked.unwrap_or_else(|| current_edition(&self.name))
    }

    /// Returns the lesson file's `world` line.
    pub(super) fn cluster_settings(&self) -> &str {
        let marked = self.world.split_once('\n');
        marked.map_or(&self.world, |(_, settings)| settings)
    }
}

impl Action {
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

fn find_edition<'a>(inputs: impl Iterator<Item = &'a Action>) -> Option<u32> {
    inputs
        .take(INPUTS_TO_SEARCH)
        .find_map(Action::lesson_edition)
}

impl Session {
    /// Returns the edition of the built-in lesson that this session is running. Neither rewinding
    /// nor any command changes it.
    pub fn lesson_edition(&self) -> u32 {
        self.branches
            .iter()
            .find_map(|branch| find_edition(branch.entries.iter().map(|entry| &entry.action)))
            .unwrap_or(FIRST_EDITION)
    }

    pub(super) fn record_lesson_edition(&mut self, edition: u32) -> Result<(), Refusal> {
        if edition != FIRST_EDITION {
            self.apply(Action::File {
                path: EDITION_FILE.to_owned(),
                bytes: edition.to_string().into(),
            })?;
        }
        Ok(())
    }
}

impl Recording {
    /// Returns [`Session::lesson_edition`] without replaying the session.
    pub(crate) fn lesson_edition(&self) -> u32 {
        self.branches
            .iter()
            .find_map(|branch| find_edition(branch.inputs.iter().map(|input| &input.action)))
            .unwrap_or(FIRST_EDITION)
    }
}
