//! Parts of the view models of the store diagram and the Raft log: values, watches and entries.

use bytes::Bytes;

use units::{Index, LeaseId, Micros, Revision, Term};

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
