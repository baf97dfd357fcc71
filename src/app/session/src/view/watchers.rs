//! Watchers over the revision axis: who holds them, who serves them, how far each is. Plain values;
//! see [`super`].

use bytes::Bytes;

use super::{Got, Heard};
use units::{Micros, Revision};

/// All watchers.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Watchers {
    /// The newest revision of the store.
    pub head: u64,
    /// In the order in which they were made.
    pub all: Vec<Watcher>,
    /// What clients got last comes first.
    pub events: Vec<WatchEvent>,
}

/// One watcher.
#[derive(Clone, Debug, PartialEq)]
pub struct Watcher {
    /// The shell that holds it, and what its tab says.
    pub shell: String,
    pub title: String,
    /// Place of the member that serves it.
    pub member: Option<usize>,
    pub pace: Pace,
    /// The first revision that its member hasn't sent it.
    pub next: u64,
    /// The first one that its client hasn't got.
    pub wants: u64,
    /// The first that it was to get.
    pub first: u64,
    /// Revisions below are compacted.
    pub compacted: u64,
    /// First and last revision of the axis.
    pub axis: (u64, u64),
    /// Changes of its keys on the axis; none where there are too many to tell apart.
    pub marks: Vec<WatchMark>,
    pub got: Got,
    /// What its client heard lately, the newest last.
    pub heard: Vec<Heard>,
}

/// How a watcher is served.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// It gets each revision as its member applies it; that member's own revision.
    Synced { member_at: u64 },
    /// It reads history, in batches.
    Unsynced,
    /// Its stream takes nothing.
    Victim,
    /// No member has it yet.
    Unserved,
}

/// A change on a watcher's axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WatchMark {
    pub main: u64,
    pub tombstone: bool,
    /// Whether its client has it.
    pub got: bool,
}

/// An event that a client got.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WatchEvent {
    pub at: Micros,
    pub key: Bytes,
    pub revision: Revision,
    /// How often the key was written since its creation, and its value; none where it was deleted.
    pub put: Option<(u64, Bytes)>,
}
