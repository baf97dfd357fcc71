//! The view model of the store diagram: each key's values along the revision axis, with watches and
//! leases. It does not depend on the selected read revision, so dragging that selector needs no new
//! view.

use bytes::Bytes;

use units::{Index, LeaseId, Micros, Revision, Term};

/// Selects the part of a member's store to show.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoreQuery {
    pub member: usize,
    /// The key filter, in the syntax of `RevisionsQuery::filter`.
    pub filter: String,
    /// The last revision of the window. `None` follows the newest.
    pub until: Option<u64>,
    /// The maximum number of revisions in the window.
    pub span: u64,
    /// The prefixes that the user has expanded or collapsed.
    pub toggled: Vec<Bytes>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoreView {
    /// The member's current revision.
    pub revision: u64,
    /// The oldest revision that can still be read.
    pub oldest: u64,
    /// The first and last revision of the window. Both can still be read.
    pub window: (u64, u64),
    /// The rows, in key order. Keys that did not exist anywhere in the window have no row, unless
    /// they match a filter.
    pub rows: Vec<StoreRow>,
    /// The number of keys that match the filter and exist at the end of the window, including those
    /// omitted because of the limit on rows.
    pub key_count: usize,
    /// The number of qualifying keys that are omitted because of the limit on rows.
    pub omitted_keys: usize,
    /// Whether keys are grouped by prefix.
    pub is_folded: bool,
    pub watches: Vec<WatchRow>,
    /// The leases that the rows' keys are attached to, followed by a few leases that have no keys.
    pub leases: Vec<LeaseBar>,
    /// The latest change that the member applied.
    pub latest: Option<StoreEvent>,
}

/// One row of the store diagram: a single key, or all keys with a prefix.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoreRow {
    /// The row's key or prefix.
    pub key: Bytes,
    /// The row's nesting level below expanded prefixes.
    pub depth: usize,
    /// The number of leading bytes of `key` that the enclosing prefix row already shows.
    pub shown_above: usize,
    pub prefix: Option<PrefixRow>,
    /// The key's values within the window, oldest first. Empty for a prefix.
    pub values: Vec<KeyVersion>,
    /// The revision of the key's newest put or deletion, even if it is outside the window. `None`
    /// for a prefix.
    pub newest: Option<Revision>,
    /// The key's current lease. For a collapsed prefix, the lease that expires first among its
    /// keys.
    pub lease: Option<LeaseId>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PrefixRow {
    /// The number of keys with the prefix that exist at the end of the window.
    pub keys: usize,
    /// Whether the prefix is expanded, so that the rows of its keys follow it.
    pub is_open: bool,
    /// The revisions in the window that changed a key with this prefix.
    pub writes: Vec<u64>,
}

/// One value of a key, from its write until the key's next change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeyVersion {
    pub value: Bytes,
    pub create_revision: u64,
    pub mod_revision: u64,
    /// The position of the put among the changes of its revision.
    pub sub_revision: u32,
    pub version: u64,
    pub lease: LeaseId,
    /// The revision that overwrote or deleted this value, and which of the two happened. The
    /// revision may be beyond the window.
    pub end: Option<(u64, Ending)>,
    /// The position of the overwrite or deletion among the changes of its revision.
    pub end_sub_revision: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    Overwritten,
    Deleted,
    /// The key was deleted because its lease expired.
    Expired,
}

impl StoreRow {
    /// Returns the value that a read of this key yields at a revision in the window, or `None` if
    /// the key did not exist then.
    pub fn value_at(&self, revision: u64) -> Option<&KeyVersion> {
        self.values.iter().find(|value| value.exists_at(revision))
    }

    /// Returns the revisions of the puts and deletions in [`Self::values`], oldest first.
    pub fn changes(&self) -> impl DoubleEndedIterator<Item = Revision> {
        let changes = self.values.iter();
        let changes = changes.flat_map(|value| [Some(value.revision()), value.deletion()]);
        changes.flatten()
    }

    /// Returns whether a revision in the window changed this key, or a key under this prefix.
    pub fn is_changed_in(&self, revision: u64) -> bool {
        match &self.prefix {
            Some(prefix) => prefix.writes.contains(&revision),
            None => self.changes().any(|change| change.main == revision),
        }
    }
}

impl KeyVersion {
    pub const fn revision(&self) -> Revision {
        Revision {
            main: self.mod_revision,
            sub: self.sub_revision,
        }
    }

    /// Returns the revision that deleted this value, or `None` if it is still current or was
    /// overwritten.
    pub fn deletion(&self) -> Option<Revision> {
        let (main, ending) = self.end?;
        let sub = self.end_sub_revision;
        (ending != Ending::Overwritten).then_some(Revision { main, sub })
    }

    pub fn exists_at(&self, revision: u64) -> bool {
        self.mod_revision <= revision && self.end.is_none_or(|(end, _)| revision < end)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WatchRow {
    pub key: Bytes,
    pub range_end: Bytes,
    /// The watch's start revision.
    pub start: u64,
    /// The revisions in the window whose events the watch's client has received.
    pub received: Vec<u64>,
}

impl WatchRow {
    pub fn covers(&self, key: &[u8]) -> bool {
        etcd::store::in_range(&self.key, &self.range_end, key)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LeaseBar {
    pub id: LeaseId,
    /// A short label for the lease, assigned in grant order: `A`, `B`, …
    pub letter: String,
    pub ttl: Micros,
    /// The time at which the lease expires. `None` while there is no leader, because only the
    /// leader counts down.
    pub expires: Option<Micros>,
    pub key_count: usize,
}

/// A log entry that the member applied to its store or its leases.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoreEvent {
    pub action: EntryAction,
    /// The revision that the entry created, or `None` if it changed no key.
    pub revision: Option<u64>,
    /// The number of keys that the entry changed.
    pub changed: usize,
}

/// The operation that a Raft log entry performs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EntryAction {
    Put {
        key: Bytes,
        value: Bytes,
    },
    Delete {
        key: Bytes,
    },
    Txn,
    Grant {
        letter: String,
        id: LeaseId,
        ttl: Micros,
    },
    /// A client revoked the lease that is labeled `letter`.
    Revoke {
        letter: String,
    },
    /// The leader revoked the lease that is labeled `letter`, because it had expired.
    Expire {
        letter: String,
    },
    Compact {
        revision: i64,
    },
    /// The empty entry that a new leader appends.
    NewLeader,
    Membership,
    /// Any other entry, such as an alarm, an authentication change or etcd's own bookkeeping.
    Other,
}

/// The last entries of one member's Raft log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LogTail {
    pub member: usize,
    pub entries: Vec<LogEntry>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogEntry {
    pub index: Index,
    pub term: Term,
    pub action: EntryAction,
    /// Whether this member knows that the entry is committed.
    pub is_committed: bool,
    /// The revision that the entry created on this member, or `None` if it is not applied yet or
    /// changed no key.
    pub revision: Option<u64>,
}

impl LogEntry {
    /// Returns whether to draw the entry as committed. A member that is down cannot learn of a
    /// commit, so its entry also counts as committed if any of `logs` has it committed.
    pub fn is_drawn_committed(&self, is_down: bool, logs: &[LogTail]) -> bool {
        let mut entries = logs.iter().flat_map(|log| &log.entries);
        let is_same = |other: &Self| (other.index, other.term) == (self.index, self.term);
        self.is_committed || (is_down && entries.any(|other| other.is_committed && is_same(other)))
    }
}
