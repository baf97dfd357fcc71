//! A compact in-memory index of every key and change that has been read. It uses a few dozen bytes
//! per entry, so repeated queries on a large database don't have to reread the file.

use units::Revision;

use super::{
    change::Change,
    chunked::{ChunkedVec, NameArena, NameRef},
    groups::Groups,
    key_table::{KeyTable, are_names_equal, hash_name},
};

/// The sentinel index that refers to no entry.
const NO_INDEX: u32 = u32::MAX;

/// The indexed metadata of one put or deletion.
#[derive(Clone, Copy, Debug)]
pub(super) struct IndexedChange {
    /// The revision is stored in two fields, because the padding in a `Revision` would make this
    /// struct a third larger.
    main_revision: u64,
    sub_revision: u32,
    /// The stored size of the entry in bytes. The top bit is set for a deletion.
    size: u32,
    key: u32,
    /// The index of the previously added change of the same key, or `NO_INDEX`. This links a key's
    /// changes in scan order.
    previous_seen: u32,
}

/// The indexed metadata of one key.
#[derive(Clone, Copy, Debug)]
pub(super) struct IndexedKey {
    name: NameRef,
    pub(super) group: u32,
    /// The index of the key's change with the highest revision.
    pub(super) latest_change: u32,
    /// The index of the key's most recently added change, which is the head of its linked list of
    /// changes.
    last_seen_change: u32,
    pub(super) revisions: u32,
    /// The index of the key's lease plus one, or 0 if the key has no lease.
    lease: u32,
    /// The total stored size of all of the key's changes.
    pub(super) bytes: u64,
    pub(super) create_revision: u64,
    /// etcd's `version` at the last change.
    pub(super) version: u64,
    /// The index in `Index::changes` of the key's oldest stored put. `compacted_puts` counts the
    /// earlier puts that compaction removed.
    oldest_put: u32,
    compacted_puts: u64,
    kept_puts: u32,
    /// The number of puts after [`Index::history_start`].
    pub(super) recent_puts: u32,
}

impl IndexedKey {
    /// Returns how often the key was put, including compacted puts and those before a deletion.
    /// Returns `None` if only a tombstone is left, because a tombstone doesn't record that number.
    pub(super) fn total_writes(&self) -> Option<u64> {
        let total = self.compacted_puts.saturating_add(self.kept_puts.into());
        (self.kept_puts > 0).then_some(total.max(self.version))
    }
}

/// A lease, with the number of live keys attached to it.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Lease {
    pub(super) id: i64,
    pub(super) ttl: i64,
    pub(super) keys: u64,
    /// The earliest stored revision that uses this lease, or 0 if there is none.
    pub(super) first_revision: u64,
}

#[derive(Default)]
pub(super) struct Index {
    pub(super) keys: ChunkedVec<IndexedKey>,
    pub(super) changes: ChunkedVec<IndexedChange>,
    pub(super) groups: Groups,
    /// The leases, sorted by ID.
    pub(super) leases: Vec<Lease>,
    /// The revision of the last compaction. The file holds every change after it.
    pub(super) history_start: u64,
    names: NameArena,
    table: KeyTable,
}

impl IndexedChange {
    const DELETION_BIT: u32 = 1 << 31;

    pub(super) const fn revision(&self) -> Revision {
        Revision {
            main: self.main_revision,
            sub: self.sub_revision,
        }
    }

    pub(super) const fn is_deletion(&self) -> bool {
        self.size & Self::DELETION_BIT != 0
    }

    pub(super) const fn bytes(&self) -> u64 {
        (self.size & !Self::DELETION_BIT) as u64
    }
}

impl Index {
    /// Creates an empty index for a database with these leases.
    pub(super) fn new(mut leases: Vec<Lease>, history_start: u64) -> Self {
        leases.sort_unstable_by_key(|lease| lease.id);
        Self {
            leases,
            history_start,
            ..Self::default()
        }
    }

    pub(super) fn key_name(&self, key: &IndexedKey) -> &[u8] {
        self.names.get(key.name)
    }

    /// Returns the name of the key that a change belongs to.
    pub(super) fn changed_key_name(&self, change: &IndexedChange) -> &[u8] {
        let key = self.keys.get(change.key);
        key.map_or(&[], |key| self.key_name(key))
    }

    /// Returns the group index of the key that a change belongs to.
    pub(super) fn changed_key_group(&self, change: &IndexedChange) -> Option<u32> {
        Some(self.keys.get(change.key)?.group)
    }

    /// Returns the index of the key with this name, given the name's hash.
    fn find_key(&self, name: &[u8], hash: u32) -> Option<u32> {
        let has_name = |key: &IndexedKey| are_names_equal(self.key_name(key), name);
        self.table
            .find(hash, |index| self.keys.get(index).is_some_and(has_name))
    }

    pub(super) fn key(&self, name: &[u8]) -> Option<&IndexedKey> {
        self.keys.get(self.find_key(name, hash_name(name))?)
    }

    fn find_or_insert_key(&mut self, change: &Change) -> u32 {
        let hash = hash_name(&change.key);
        if let Some(index) = self.find_key(&change.key, hash) {
            return index;
        }
        let index = self.keys.push(IndexedKey {
            name: self.names.push(&change.key),
            group: self.groups.index_for_key(&change.key),
            latest_change: NO_INDEX,
            last_seen_change: NO_INDEX,
            revisions: 0,
            lease: 0,
            bytes: 0,
            create_revision: 0,
            version: 0,
            oldest_put: NO_INDEX,
            compacted_puts: 0,
            kept_puts: 0,
            recent_puts: 0,
        });
        self.table.insert(hash, index);
        index
    }

    /// Adds a change to the index. Changes may arrive in any order. `compacted` is the revision of
    /// the last compaction.
    pub(super) fn add_change(&mut self, change: &Change, compacted: u64) {
        if change.is_revision_marker() {
            return;
        }
        let index = self.find_or_insert_key(change);
        let lease = match change.lease.cast_signed() {
            0 => None,
            id => self.leases.binary_search_by_key(&id, |lease| lease.id).ok(),
        };
        if let Some(lease) = lease.and_then(|at| self.leases.get_mut(at)) {
            let first = Some(lease.first_revision).filter(|first| *first != 0);
            lease.first_revision = first.unwrap_or(u64::MAX).min(change.mod_revision.main);
        }
        let Some(key) = self.keys.get_mut(index) else {
            return;
        };
        let deletion = if change.is_deletion {
            IndexedChange::DELETION_BIT
        } else {
            0
        };
        let indexed = IndexedChange {
            main_revision: change.mod_revision.main,
            sub_revision: change.mod_revision.sub,
            size: (change.bytes as u32).min(IndexedChange::DELETION_BIT - 1) | deletion,
            key: index,
            previous_seen: key.last_seen_change,
        };
        let change_index = self.changes.push(indexed);
        key.last_seen_change = change_index;
        key.revisions += 1;
        key.bytes += change.bytes;
        if !change.is_deletion {
            key.kept_puts += 1;
            key.recent_puts += u32::from(change.mod_revision.main > self.history_start);
            let oldest = self.changes.get(key.oldest_put);
            if oldest.is_none_or(|oldest| oldest.revision() > change.mod_revision) {
                (key.oldest_put, key.compacted_puts) =
                    (change_index, change.version.saturating_sub(1));
            }
        }
        let totals = self.groups.totals_mut(key.group);
        totals.add_change(change, compacted);
        let last = self.changes.get(key.latest_change).copied();
        if last.is_some_and(|last| last.revision() > change.mod_revision) {
            return;
        }
        // This change supersedes the key's previous latest change.
        if let Some(last) = last.filter(|last| !last.is_deletion()) {
            totals.keys -= 1;
            totals.live_bytes -= last.bytes();
        }
        if let Some(lease) = self.leases.get_mut((key.lease as usize).wrapping_sub(1)) {
            lease.keys -= 1;
        }
        (key.latest_change, key.lease) = (change_index, 0);
        (key.create_revision, key.version) = (change.create_revision, change.version);
        if !change.is_deletion {
            totals.keys += 1;
            totals.live_bytes += indexed.bytes();
            if let Some(at) = lease {
                key.lease = at as u32 + 1;
                self.leases[at].keys += 1;
            }
        }
    }

    /// Returns the ID of the lease that a key is attached to, or 0 if it has none.
    pub(super) fn lease_id(&self, key: &IndexedKey) -> i64 {
        let lease = self.leases.get((key.lease as usize).wrapping_sub(1));
        lease.map_or(0, |lease| lease.id)
    }

    /// Replaces the leases with the given pairs of ID and TTL. Keys stay attached to the leases
    /// that still exist.
    pub(super) fn set_leases(&mut self, leases: &[(i64, i64)]) {
        let old_leases = std::mem::take(&mut self.leases);
        let index = |id| old_leases.binary_search_by_key(&id, |lease: &Lease| lease.id);
        let lease = |&(id, ttl): &(i64, i64)| match index(id) {
            Ok(at) => old_leases[at],
            Err(_) => Lease {
                id,
                ttl,
                ..Lease::default()
            },
        };
        self.leases = leases.iter().map(lease).collect();
        self.leases.sort_unstable_by_key(|lease| lease.id);
        for key in self.keys.iter_mut().filter(|key| key.lease > 0) {
            let id = old_leases[key.lease as usize - 1].id;
            let new_index = self.leases.binary_search_by_key(&id, |lease| lease.id);
            key.lease = new_index.map_or(0, |at| at as u32 + 1);
        }
    }

    /// Returns the changes of a key, newest first.
    pub(super) fn history(&self, key: &IndexedKey) -> Vec<IndexedChange> {
        let mut history = Vec::new();
        let mut next = key.last_seen_change;
        while let Some(change) = self.changes.get(next) {
            history.push(*change);
            next = change.previous_seen;
        }
        history.sort_unstable_by_key(|change| std::cmp::Reverse(change.revision()));
        history
    }

    /// Returns the index of the key's change at exactly this revision, if there is one.
    pub(super) fn change_index_at(&self, key: &IndexedKey, revision: u64) -> Option<u32> {
        let mut index = key.last_seen_change;
        loop {
            let change = self.changes.get(index)?;
            if change.revision().main == revision {
                return Some(index);
            }
            index = change.previous_seen;
        }
    }

    /// Returns whether the change at `index` holds the current value of its key.
    pub(super) fn is_current_value(&self, index: u32, change: &IndexedChange) -> bool {
        !change.is_deletion()
            && self
                .keys
                .get(change.key)
                .is_some_and(|key| key.latest_change == index)
    }

    /// Returns the stored size of the key's latest change, or 0 if the key is deleted.
    pub(super) fn live_bytes(&self, key: &IndexedKey) -> u64 {
        let last = self.changes.get(key.latest_change);
        last.filter(|last| !last.is_deletion())
            .map_or(0, IndexedChange::bytes)
    }

    /// Returns whether the key exists, which means that its latest change is not a deletion.
    pub(super) fn is_key_live(&self, key: &IndexedKey) -> bool {
        let last = self.changes.get(key.latest_change);
        last.is_some_and(|last| !last.is_deletion())
    }
}
