//! Storage for consecutive log entries. Logs and simulated disks that hold the same entries share
//! one copy.

use super::Entry;
use units::{
    Index,
    shared_list::{Position, SharedList},
};

/// A sequence of log entries with consecutive indexes.
#[derive(Clone, Debug)]
pub struct Entries {
    list: SharedList<Entry>,
    /// The index just before the first entry.
    origin: Index,
}

impl Entries {
    /// Creates an empty sequence whose first entry will have the index after `origin`.
    #[must_use]
    pub fn starting_after(origin: Index) -> Self {
        let list = SharedList::new();
        Self { list, origin }
    }

    /// Returns the index of the last entry, or the index just before the first if the sequence is
    /// empty.
    pub fn last_index(&self) -> Index {
        Index(self.origin.0 + u64::from(self.list.last_position()))
    }

    /// Returns the entry at `index`, or `None` if the index is out of range or was dropped by
    /// `forget`.
    pub fn get(&self, index: Index) -> Option<&Entry> {
        self.list.get(self.position(index))
    }

    /// Iterates over the entries with indexes in `from..=to`.
    pub fn range(&self, from: Index, to: Index) -> impl Iterator<Item = &Entry> {
        self.slices(from, to).flatten()
    }

    /// Iterates over the entries with indexes in `from..=to` as contiguous slices.
    pub fn slices(&self, from: Index, to: Index) -> impl Iterator<Item = &[Entry]> {
        self.list.slices(self.position(from), self.position(to))
    }

    /// Appends an entry, which must have the next index.
    #[inline]
    pub fn push(&mut self, entry: Entry) {
        self.list.push(entry);
    }

    /// Removes all entries after index `last`.
    pub fn truncate(&mut self, last: Index) {
        self.list.truncate(self.position(last));
    }

    /// Allows the entries up to index `until` to be freed. Some may remain, but callers must not
    /// rely on them.
    pub fn forget(&mut self, until: Index) {
        self.list.forget(self.position(until));
    }

    fn position(&self, index: Index) -> Position {
        let offset = index.0.saturating_sub(self.origin.0);
        Position::try_from(offset).unwrap_or(Position::MAX)
    }
}

impl Extend<Entry> for Entries {
    fn extend<I: IntoIterator<Item = Entry>>(&mut self, entries: I) {
        for entry in entries {
            self.push(entry);
        }
    }
}

impl FromIterator<Entry> for Entries {
    fn from_iter<I: IntoIterator<Item = Entry>>(entries: I) -> Self {
        let mut entries = entries.into_iter().peekable();
        let first = entries.peek().map_or(Index(1), |entry| entry.index);
        let mut all = Self::starting_after(first.prev());
        all.extend(entries);
        all
    }
}
