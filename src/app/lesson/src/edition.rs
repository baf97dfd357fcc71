//! Editions of the built-in lessons.
//!
//! Homework stores answers as indexes, and a session's progress is computed from the lesson's
//! `expect` lines. Both are meaningful only with the text that the student saw. When a released
//! lesson changes, its released text is therefore kept as `editions/NAME.NUMBER.story`, and the file
//! in `course/` becomes the next edition.

use super::{Lesson, base_lesson_name};

/// The edition of a lesson that has never changed, and of every custom lesson.
pub const FIRST_EDITION: u32 = 1;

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
    "alone" 1 2 3;
    "article" 1 2;
    "backup" 1;
    "balance" 1;
    "basics" 1;
    "catchup" 1 2;
    "config" 1 2;
    "core-elections" 1 2;
    "core-go" 1;
    "core-leases" 1 2 3;
    "core-locks" 1;
    "core-partitions" 1 2;
    "core-redis" 1 2;
    "core-revisions" 1 2 3;
    "core-transactions" 1;
    "core-watches" 1 2;
    "damaged" 1;
    "discovery" 1 2 3;
    "disk" 1 2;
    "election" 1;
    "full" 1;
    "go-connect" 1 2;
    "go-register" 1 2;
    "go-restore" 1;
    "go-retry" 1;
    "go-watch" 1 2;
    "kubernetes" 1;
    "leader" 1 2;
    "leases" 1 2 3;
    "lock" 1;
    "members" 1;
    "one-put" 1;
    "outage-frozen" 1;
    "outage-locks" 1;
    "outage-partition" 1 2;
    "paper-client" 1 2;
    "paper-commit" 1;
    "paper-compaction" 1;
    "paper-disk" 1;
    "paper-election" 1;
    "paper-lease" 1 2;
    "paper-matching" 1;
    "paper-members" 1;
    "paper-read" 1;
    "paper-split" 1;
    "partition" 1 2 3;
    "pods" 1;
    "queue" 1;
    "quorum" 1 2 3;
    "reads" 1 2;
    "redis" 1 2;
    "redis-disk" 1 2;
    "redis-feeds" 1 2;
    "redis-keys" 1;
    "repair" 1 2 3;
    "replace" 1;
    "revisions" 1;
    "roles" 1;
    "space" 1;
    "txn" 1;
    "watch" 1 2 3;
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
pub fn earlier_edition_text(name: &str, edition: u32) -> Option<&'static str> {
    let wanted = (base_lesson_name(name), edition);
    let found = TEXTS
        .iter()
        .find(|(name, number, _)| (*name, *number) == wanted);
    found.map(|(.., text)| *text)
}

impl Lesson {
    /// Marks the lesson as the given edition, so that the sessions that it opens have that edition.
    #[must_use]
    pub fn with_edition(mut self, edition: u32) -> Self {
        self.earlier_edition = (edition != current_edition(&self.name)).then_some(edition);
        self
    }

    /// Returns which edition of a built-in lesson this is.
    pub fn edition(&self) -> u32 {
        self.earlier_edition
            .unwrap_or_else(|| current_edition(&self.name))
    }
}
