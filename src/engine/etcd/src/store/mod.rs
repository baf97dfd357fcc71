//! One member's multi-version key-value store. It does not depend on Raft, clients or lease expiry.
//!
//! The store is an append-only history of changes with a small index: the keys in order, and the
//! position of each key's latest change, which links back to its earlier changes. Clones share all
//! data and are cheap; a later write copies a few hundred bytes at a time. etcd's own structures,
//! the tree index with its generations and the bucket keyed by revision, are both derived from this
//! history (see [`Generation`] and [`Store::changes_in_revision_range`]).
//!
//! Compaction is only logical: compacted changes can't be read by clients, but stay in the history
//! so that diagrams can show them. A long-running server frees them by rebuilding the store.

mod bucket;
mod count;
mod go_pdqsort;
mod go_quicksort;
mod history;
mod items;
mod read;
mod record;
mod restore;
mod write;

#[cfg(test)]
mod tests;

use std::fmt;

use bytes::Bytes;

pub use history::{Change, Generation, KeyVersion};
pub use read::in_range;
pub use write::Transaction;

use self::record::{History, KeyId, Record};
use crate::{api::Error, quirks::Quirks};
use units::{
    List, Release, StateHash,
    shared_list::{Position, SharedList},
};

/// The revision of an empty store.
const FIRST_REVISION: u64 = 1;

/// A multi-version key-value store that can be read at any revision since the last compaction.
#[derive(Clone)]
pub struct Store {
    history: History,
    /// The ID of every key ever written, sorted by key.
    key_index: im::OrdMap<Bytes, KeyId>,
    /// Every key ever written, in ID order.
    keys_by_id: SharedList<Bytes>,
    /// The history position of each key's latest change, indexed by key ID.
    heads: List<Position, 1_024>,
    revision: u64,
    compacted: i64,
    /// The history position of the last change at or below the compacted revision.
    compacted_through: Position,
    alive: usize,
    hash: StateHash,
    /// The etcd release whose behavior the store follows.
    pub(super) release: Release,
}

impl Default for Store {
    fn default() -> Self {
        Self::new()
    }
}

impl fmt::Debug for Store {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Store")
            .field("revision", &self.revision)
            .field("compacted", &self.compacted)
            .field("alive", &self.alive)
            .finish_non_exhaustive()
    }
}

impl Store {
    /// Creates an empty store at revision 1.
    #[must_use]
    pub fn new() -> Self {
        Self {
            history: History::default(),
            key_index: im::OrdMap::new(),
            keys_by_id: SharedList::new(),
            heads: List::new(),
            revision: FIRST_REVISION,
            compacted: -1,
            compacted_through: 0,
            alive: 0,
            hash: StateHash::new(),
            release: Release::default(),
        }
    }

    /// Returns the current main revision.
    pub const fn revision(&self) -> u64 {
        self.revision
    }

    /// Returns the compacted revision, or -1 before the first compaction.
    pub const fn compacted(&self) -> i64 {
        self.compacted
    }

    /// Returns the number of keys that exist at the current revision.
    pub const fn alive(&self) -> usize {
        self.alive
    }

    /// Returns a hash of all changes and compactions so far. It is equal on members that have
    /// applied the same entries.
    pub const fn hash(&self) -> u64 {
        self.hash.finish()
    }

    /// Compacts the history, dropping the changes that are not needed for reads at `revision` or
    /// later.
    ///
    /// Each key retains its newest change at or below `revision`, unless that is a tombstone. A
    /// tombstone exactly at `revision` is dropped in 3.5.1, but stays until the next compaction in
    /// later releases.
    ///
    /// # Errors
    /// Returns [`Error::Compacted`] if `revision` is already compacted, and
    /// [`Error::FutureRevision`] if it is above the current revision.
    pub fn compact(&mut self, revision: i64) -> Result<(), Error> {
        if revision <= self.compacted {
            return Err(Error::Compacted);
        }
        let main = revision.max(0).cast_unsigned();
        if main > self.revision {
            return Err(Error::FutureRevision);
        }
        self.compacted = revision;
        self.compacted_through = self.history.last_position_at(main);
        self.hash.u64(u64::MAX).i64(revision);
        Ok(())
    }

    /// Returns the key that has this ID.
    fn key_by_id(&self, key: KeyId) -> &Bytes {
        self.keys_by_id
            .get(key + 1)
            .expect("the key ID belongs to this store")
    }

    /// Returns the history position of a key's latest change, or 0 if it has none.
    fn latest_change_position(&self, key: KeyId) -> Position {
        self.heads.get(key as usize).copied().unwrap_or(0)
    }

    /// Returns the newest change of `key` at or before position `bound`, or `None` if the key did
    /// not exist then.
    fn live_record_at(&self, key: KeyId, bound: Position) -> Option<&Record> {
        let position = self.history.seek(self.latest_change_position(key), bound);
        self.history
            .get(position)
            .filter(|record| !record.is_tombstone())
    }

    /// Whether `record` is a tombstone at the compacted revision that this release retains.
    fn is_retained_tombstone(&self, record: &Record) -> bool {
        record.is_tombstone()
            && Quirks::for_release(self.release).keeps_last_tombstones
            && record.revision.main.cast_signed() == self.compacted
    }

    /// Whether a compaction dropped the change at `position`.
    fn is_compacted(&self, position: Position, record: &Record) -> bool {
        position <= self.compacted_through
            && (record.is_tombstone() && !self.is_retained_tombstone(record)
                || self.history.seek(
                    self.latest_change_position(record.key),
                    self.compacted_through,
                ) != position)
    }
}
