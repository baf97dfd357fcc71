//! Entries in a row. All logs and disks that hold the same ones keep them once.

use super::Entry;
use units::{
    Index,
    shared_list::{Position, SharedList},
};

/// Entries with indexes that follow each other.
#[derive(Clone, Debug)]
pub struct Entries {
    list: SharedList<Entry>,
    /// The index before the first one's.
    origin: Index,
}

impl Entries {
    /// None yet; the first will have the index after this one.
    #[must_use]
    pub fn after(origin: Index) -> Self {
        let list = SharedList::new();
        Self { list, origin }
    }

    /// The last one's index; where there is none, the one before the first.
    pub fn last_index(&self) -> Index {
        Index(self.origin.0 + u64::from(self.list.last()))
    }

    /// One entry, unless it is forgotten.
    pub fn get(&self, index: Index) -> Option<&Entry> {
        self.list.get(self.position(index))
    }

    /// Those from one index to another, both included.
    pub fn range(&self, from: Index, to: Index) -> impl Iterator<Item = &Entry> {
        self.pieces(from, to).flatten()
    }

    /// The same, in pieces as they are kept.
    pub fn pieces(&self, from: Index, to: Index) -> impl Iterator<Item = &[Entry]> {
        self.list.pieces(self.position(from), self.position(to))
    }

    /// Adds the one that follows the last.
    pub fn push(&mut self, entry: Entry) {
        self.list.push(entry);
    }

    /// Drops all after this index.
    pub fn truncate(&mut self, last: Index) {
        self.list.truncate(self.position(last));
    }

    /// Forgets most of those up to this index: nobody may ask for them any more.
    pub fn forget(&mut self, until: Index) {
        self.list.forget(self.position(until));
    }

    fn position(&self, index: Index) -> Position {
        let place = index.0.saturating_sub(self.origin.0);
        Position::try_from(place).unwrap_or(Position::MAX)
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
        let mut all = Self::after(first.prev());
        all.extend(entries);
        all
    }
}
