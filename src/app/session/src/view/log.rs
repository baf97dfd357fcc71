//! The replicated log strips. Plain values; see [`super`].

use super::{DroppedEntry, RecordKind, Wait};
use raft::ProgressState;
use units::{Index, Term};

/// The replicated log on one index axis.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Log {
    /// First index of the window.
    pub first: Index,
    /// Last index of the window: the highest index any member holds.
    pub last: Index,
    /// The last entry that was there before anybody did anything, 0 without one: members, their
    /// first leader, their addresses and the cluster's version.
    pub start: Index,
    /// Bands above the entries: term, first and last index, name of that term's leader if known.
    pub terms: Vec<TermBand>,
    /// One row per member.
    pub rows: Vec<LogRow>,
    /// Whose `match` and `next` are shown: place in the members.
    pub seen_by: Option<usize>,
    /// What each entry of its log that is not committed waits for, by index.
    pub waits: Vec<Wait>,
}

/// A run of entries of one term.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct TermBand {
    pub term: Term,
    pub first: Index,
    pub last: Index,
    /// The leader's name, if known.
    pub leader: Option<String>,
}

/// One member's log.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LogRow {
    /// Place in the members.
    pub member: usize,
    /// First index it holds (after its snapshot).
    pub first: Index,
    /// Its entries within the window, and ghosts for those only the leader has.
    pub entries: Vec<Entry>,
    /// Commit index it knows.
    pub commit: Index,
    pub applied: Index,
    /// What the leader believes of it.
    pub progress: Option<Progress>,
    /// Clients' entries within the window that it dropped uncommitted, by index.
    pub dropped: Vec<DroppedEntry>,
}

/// What a leader believes of one peer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// Known to match up to here.
    pub matched: Index,
    /// Next index to send.
    pub next: Index,
    /// How it is sent to.
    pub state: ProgressState,
}

/// How an entry stands in one member's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryState {
    /// Known committed here.
    Committed,
    /// In the log, not known committed.
    Appended,
    /// The leader has it, this member lacks it.
    Missing,
    /// Differs from the leader's entry at this index: about to be overwritten.
    Conflict,
}

/// One entry of one member's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    pub index: Index,
    pub term: Term,
    pub kind: RecordKind,
    /// Standing.
    pub state: EntryState,
    /// The store revision it made when applied, if it made one.
    pub revision: Option<u64>,
}
