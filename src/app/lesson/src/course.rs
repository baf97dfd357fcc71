//! The built-in lessons, in the catalog's order.
//!
//! The app embeds only each lesson's header, which is extracted at compile time. It fetches the
//! full text when a lesson is opened.

use super::{Door, Text, Track, parse_head};

/// A part of the lesson catalog, which groups several [`Track`]s.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// Lessons about keys, revisions, leases and watches.
    Store,
    /// Lessons about how the members of a cluster work together.
    Cluster,
    /// Lessons about use cases of etcd.
    Scenes,
}

impl Part {
    pub const ALL: [Self; 3] = [Self::Store, Self::Cluster, Self::Scenes];

    const fn for_track(track: Track) -> Self {
        match track {
            Track::Keys | Track::Leases => Self::Store,
            Track::Go | Track::Redis => Self::Scenes,
            _ => Self::Cluster,
        }
    }
}

/// The metadata of a lesson that the catalog shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonSummary {
    /// The name of the lesson's file, without the extension.
    pub name: String,
    pub track: Track,
    pub part: Part,
    pub title: Text,
    pub about: Text,
    /// The values of the `door` URL parameter that link directly to this lesson's track (its group
    /// of related lessons).
    pub doors: Vec<Door>,
    /// The file name of the snapshot that the lesson's members start from, if any.
    pub database: Option<String>,
    /// The number of steps in the lesson.
    pub steps: usize,
    /// Maps each step's position when the lesson was first published to its current one-based
    /// number. Empty if the steps were never rearranged. See [`super::Lesson::moved`].
    pub moved: Vec<usize>,
}

/// Returns the estimated duration of some steps, at a minute and a half each.
pub(crate) const fn estimated_minutes(steps: usize) -> usize {
    (steps * 3).div_ceil(2)
}

impl LessonSummary {
    /// Returns what a core lesson teaches the reader to do. In an elective, `about` is the answer to its
    /// title, and is not shown before the end.
    pub fn skill(&self) -> Option<&Text> {
        (self.track == Track::Core).then_some(&self.about)
    }

    pub const fn estimated_minutes(&self) -> usize {
        estimated_minutes(self.steps)
    }

    /// Converts a step index from the lesson's first published version to the current index, since
    /// steps may have been rearranged. An index past the last step stays past the last step.
    pub fn current_index(&self, released: usize) -> usize {
        match self.moved.get(released) {
            Some(number) => number - 1,
            None if self.moved.is_empty() => released,
            None => self.steps,
        }
    }
}

macro_rules! course {
    ([$($core:literal)+] $($track:ident $($name:literal)+;)+ [$($figure:literal)+]) => {
        /// The names of the core course's lessons, which come first in every list of lessons.
        pub const CORE: &[&str] = &[$($core),+];

        /// The names of the lessons in the track [`Track::Paper`].
        pub const FIGURES: &[&str] = &[$($figure),+];

        course! { @all Core $($core)+; $($track $($name)+;)+ Paper $($figure)+; }
    };
    (@all $($track:ident $($name:literal)+;)+) => {
        /// Each lesson's file name and text.
        pub const FILES: &[(&str, &str)] = &[$($((
            concat!($name, ".story"),
            include_str!(concat!("course/", $name, ".story")),
        ),)+)+];

        /// The app checks names at startup, when `HEADS` has not been downloaded yet.
        const NAMES: &[&str] = &[$($($name,)+)+];

        /// Each lesson's name, track, header text and number of steps.
        const HEADS: &[(&str, Track, &str, usize)] = &[$($({
            const TEXT: &str = include_str!(concat!("course/", $name, ".story"));
            const CUT: [u8; summary_lines::<0>(TEXT).1] = summary_lines(TEXT).0;
            ($name, Track::$track, bytes_to_str(&CUT), count_steps(TEXT))
        },)+)+];
    };
}

course! {
    ["core-keys" "core-revisions" "core-leases" "core-watches" "core-transactions" "core-locks"
        "core-elections" "core-partitions" "core-go" "core-redis"]
    Keys "one-put" "leases" "watch";
    Leases "use-cases" "discovery" "lock" "leader" "queue";
    Faults "election" "partition" "catchup";
    Go "article" "go-register" "go-watch" "go-retry" "go-paging" "go-restore";
    Operations "space" "full" "disk" "replace" "members" "alone" "damaged" "roles";
    Kubernetes "kubernetes" "pods" "backup";
    Outages "outage-partition" "outage-frozen";
    Redis "redis-keys" "redis-disk";
    ["paper-election" "paper-split" "paper-disk" "paper-matching" "paper-commit" "paper-read"
        "paper-members" "paper-compaction" "paper-client" "paper-lease"]
}

/// The text of the tour.
pub const TOUR: &str = include_str!("tour.story");

/// Maps each rule in `raft::Rules` to the lesson that shows what breaks without it. Disabling an
/// unlisted rule loses no data. A test checks that this table agrees with the lessons.
const LESSONS_BY_RULE: &[(&str, &str)] = &[
    ("commit-own-term-only", "paper-commit"),
    ("vote-is-durable", "paper-election"),
    ("acknowledge-after-sync", "paper-disk"),
    ("check-log-match", "paper-matching"),
    ("votes-count-in-their-term", "paper-split"),
    ("one-change-at-a-time", "paper-members"),
    ("refuse-old-snapshots", "paper-compaction"),
    ("confirm-reads", "paper-read"),
    ("leader-expires-leases", "paper-lease"),
];

/// Returns the name of the lesson that shows what breaks when `rule` is disabled, if there is one.
pub fn lesson_for_rule(rule: &str) -> Option<&'static str> {
    let found = LESSONS_BY_RULE.iter().find(|(known, _)| *known == rule);
    found.map(|(_, lesson)| *lesson)
}

/// Returns the summaries of all built-in lessons, in the catalog's order.
pub fn lesson_summaries() -> Vec<LessonSummary> {
    let head = |&(name, track, text, steps): &(&str, Track, &str, usize)| {
        let lesson = parse_head(name, text).ok()?;
        Some(LessonSummary {
            name: lesson.name,
            track,
            part: Part::for_track(track),
            title: lesson.title,
            about: lesson.about,
            doors: Vec::from_iter(track.door()),
            database: lesson.database.map(|database| database.file),
            steps,
            moved: lesson.moved,
        })
    };
    HEADS.iter().filter_map(head).collect()
}

/// Returns the number of steps in a built-in lesson.
pub(super) fn step_count(name: &str) -> Option<usize> {
    HEADS.iter().find(|head| head.0 == name).map(|head| head.3)
}

/// Returns whether there is a built-in lesson called `name`.
pub(super) fn contains_lesson(name: &str) -> bool {
    NAMES.contains(&name)
}

/// Returns whether the line at this byte offset starts with `prefix`.
const fn line_starts_with(text: &[u8], offset: usize, prefix: &[u8]) -> bool {
    if offset + prefix.len() >= text.len() {
        return false;
    }
    let mut index = 0;
    while index < prefix.len() {
        if text[offset + index] != prefix[index] {
            return false;
        }
        index += 1;
    }
    true
}

/// Returns whether the line at this byte offset is exactly `expected`.
const fn line_equals(text: &[u8], offset: usize, expected: &[u8]) -> bool {
    line_starts_with(text, offset, expected) && text[offset + expected.len()] == b'\n'
}

const fn next_line_start(text: &[u8], mut offset: usize) -> usize {
    while offset + 1 < text.len() && text[offset] != b'\n' {
        offset += 1;
    }
    offset + 1
}

/// Returns the byte offset where a lesson's header ends, which is at the first `prelude`, `step` or
/// `paper` line.
const fn lesson_header_end(text: &str) -> usize {
    let text = text.as_bytes();
    let mut offset = 0;
    while offset < text.len()
        && !line_equals(text, offset, b"prelude")
        && !line_equals(text, offset, b"step")
        && !line_starts_with(text, offset, b"paper ")
    {
        offset = next_line_start(text, offset);
    }
    offset
}

const fn count_steps(text: &str) -> usize {
    let text = text.as_bytes();
    let (mut offset, mut steps) = (0, 0);
    while offset < text.len() {
        if line_equals(text, offset, b"step") {
            steps += 1;
        }
        offset = next_line_start(text, offset);
    }
    steps
}

/// Returns the first `N` bytes of the header lines that a summary needs, and their full length.
const fn summary_lines<const N: usize>(text: &str) -> ([u8; N], usize) {
    let (end, text) = (lesson_header_end(text), text.as_bytes());
    let (mut lines, mut length, mut offset) = ([0; N], 0, 0);
    while offset < end {
        let next = next_line_start(text, offset);
        let is_unused = line_starts_with(text, offset, b"#")
            || line_starts_with(text, offset, b"keywords ")
            || line_starts_with(text, offset, b"recap ")
            || line_starts_with(text, offset, b"reference ");
        while !is_unused && offset < next {
            if length < N {
                lines[length] = text[offset];
            }
            (length, offset) = (length + 1, offset + 1);
        }
        offset = next;
    }
    (lines, length)
}

const fn bytes_to_str(bytes: &'static [u8]) -> &'static str {
    match str::from_utf8(bytes) {
        Ok(text) => text,
        Err(_) => panic!("a lesson's head ends in the middle of a UTF-8 character"),
    }
}
