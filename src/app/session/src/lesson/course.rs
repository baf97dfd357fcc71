//! The course: its lessons in their order.
//!
//! The page carries only what its map shows of them, cut out while compiling, and fetches a text
//! when its lesson is opened.

use super::{Door, Text, parse_head};

/// A part of the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The article, and the store from inside.
    Store,
    /// What several members do together.
    Cluster,
    /// What etcd is used for.
    Scenes,
}

impl Part {
    /// All parts, in the map's order.
    pub const ALL: [Self; 3] = [Self::Store, Self::Cluster, Self::Scenes];
}

/// A lesson as the map shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Head {
    /// The name of its file, and of its world.
    pub name: String,
    pub part: Part,
    pub title: Text,
    pub about: Text,
    /// Who finds it among the first.
    pub doors: Vec<Door>,
    /// The file of the database that its members begin with.
    pub database: Option<String>,
    /// How many steps it has.
    pub steps: usize,
}

macro_rules! course {
    ($($part:ident $($name:literal)+;)+ [$($figure:literal)+]) => {
        /// The lessons: file and text.
        pub const FILES: &[(&str, &str)] = &[
            $($((
                concat!($name, ".story"),
                include_str!(concat!("course/", $name, ".story")),
            ),)+)+
            $((
                concat!($figure, ".story"),
                include_str!(concat!("course/", $figure, ".story")),
            ),)+
        ];

        /// The Raft paper, figure by figure: the names of its lessons. Their index shows them, not
        /// the map.
        pub const FIGURES: &[&str] = &[$($figure),+];

        /// File, part, what stands above the first step, and steps.
        const HEADS: &[(&str, Part, &str, usize)] = &[$($({
            const TEXT: &str = include_str!(concat!("course/", $name, ".story"));
            const CUT: [u8; head_end(TEXT)] = beginning(TEXT);
            assert!(has_doors(&CUT), "a lesson of the course has doors: write doors see");
            (concat!($name, ".story"), Part::$part, as_text(&CUT), steps(TEXT))
        },)+)+];
    };
}

course! {
    Store "article" "leases" "revisions" "watch" "txn" "roles" "space";
    Cluster "election" "quorum" "partition" "repair" "catchup" "reads" "backup" "replace"
        "members" "damaged" "alone" "disk" "kubernetes" "pods" "full";
    Scenes "redis" "redis-keys" "redis-feeds" "redis-disk" "discovery" "config" "lock" "leader"
        "queue" "balance";
    ["paper-election" "paper-split" "paper-disk" "paper-matching" "paper-commit" "paper-read"
        "paper-members" "paper-compaction" "paper-client" "paper-lease"]
}

/// Rules of `raft::Rules`, each with the lesson that shows what is lost without it. A rule that is
/// not here loses nothing; a test holds that the lessons say the same.
const LOSSES: &[(&str, &str)] = &[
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

/// The lesson that shows what is lost without a rule.
pub fn loss(rule: &str) -> Option<&'static str> {
    let found = LOSSES.iter().find(|(known, _)| *known == rule);
    found.map(|(_, lesson)| *lesson)
}

/// What the map shows, in its order; a test shows that all can be read.
pub fn heads() -> Vec<Head> {
    let head = |(file, part, text, steps): &(&str, Part, &str, usize)| {
        let lesson = parse_head(file, text).ok()?;
        Some(Head {
            name: lesson.name,
            part: *part,
            title: lesson.title,
            about: lesson.about,
            doors: lesson.doors,
            database: lesson.database.map(|database| database.file),
            steps: *steps,
        })
    };
    HEADS.iter().filter_map(head).collect()
}

/// Whether a lesson of that name is in the course.
pub(super) fn has(name: &str) -> bool {
    let mut files = HEADS.iter().map(|pair| pair.0);
    FIGURES.contains(&name) || files.any(|file| file.strip_suffix(".story") == Some(name))
}

/// Whether a line begins at a place, with these letters.
const fn line_begins(text: &[u8], at: usize, word: &[u8]) -> bool {
    if at + word.len() >= text.len() || (at > 0 && text[at - 1] != b'\n') {
        return false;
    }
    let mut place = 0;
    while place < word.len() {
        if text[at + place] != word[place] {
            return false;
        }
        place += 1;
    }
    true
}

/// Whether a line begins at a place, and is this word.
const fn line_is(text: &[u8], at: usize, word: &[u8]) -> bool {
    line_begins(text, at, word) && text[at + word.len()] == b'\n'
}

/// Whether a head names the lesson's doors.
const fn has_doors(head: &[u8]) -> bool {
    let mut at = 0;
    while at < head.len() {
        if line_begins(head, at, b"doors ") {
            return true;
        }
        at += 1;
    }
    false
}

/// Where the prelude begins, else the first step.
const fn head_end(text: &str) -> usize {
    let text = text.as_bytes();
    let mut at = 0;
    while at < text.len() && !line_is(text, at, b"prelude") && !line_is(text, at, b"step") {
        at += 1;
    }
    at
}

const fn steps(text: &str) -> usize {
    let text = text.as_bytes();
    let (mut at, mut steps) = (0, 0);
    while at < text.len() {
        if line_is(text, at, b"step") {
            steps += 1;
        }
        at += 1;
    }
    steps
}

const fn beginning<const N: usize>(text: &str) -> [u8; N] {
    let mut cut = [0; N];
    let mut at = 0;
    while at < N {
        cut[at] = text.as_bytes()[at];
        at += 1;
    }
    cut
}

const fn as_text(bytes: &'static [u8]) -> &'static str {
    match str::from_utf8(bytes) {
        Ok(text) => text,
        Err(_) => panic!("a lesson's head ends within a letter"),
    }
}
