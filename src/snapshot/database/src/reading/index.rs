//! All keys that were seen, with all their changes: what a large database is asked again and again,
//! in some bytes for each.

use units::Revision;

use super::{
    change::Change,
    groups::Groups,
    shelf::{Name, Names, Shelf},
};

/// No place in a list.
const NONE: u32 = u32::MAX;

/// What is kept of a change.
#[derive(Clone, Copy, Debug)]
pub(super) struct Kept {
    pub(super) revision: Revision,
    /// Those of the pair in the database, and by the top bit whether it is a deletion.
    size: u32,
    key: u32,
    /// The change of the same key that was seen before.
    before: u32,
}

/// What is kept of a key.
#[derive(Clone, Copy, Debug)]
pub(super) struct Key {
    hash: u64,
    name: Name,
    pub(super) group: u32,
    /// Its last change.
    pub(super) last: u32,
    /// The change that was seen last.
    seen: u32,
    pub(super) revisions: u32,
    /// One more than the place of its lease; 0 without one.
    lease: u32,
    /// Those of all its changes.
    pub(super) bytes: u64,
    pub(super) created: u64,
    /// etcd's `version` at the last change.
    pub(super) writes: u64,
    /// The oldest put that is kept, and the puts that a compaction removed before it.
    oldest_put: u32,
    compacted_puts: u64,
    kept_puts: u32,
    /// The puts after [`Index::history_start`].
    pub(super) recent_puts: u32,
}

impl Key {
    /// Returns how often the key was put, including compacted puts and those before a deletion.
    /// Returns `None` if only a tombstone is left, which doesn't record that.
    pub(super) fn total_writes(&self) -> Option<u64> {
        let total = self.compacted_puts.saturating_add(self.kept_puts.into());
        (self.kept_puts > 0).then_some(total.max(self.writes))
    }
}

/// A lease, and what hangs on it.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Lease {
    pub(super) id: i64,
    pub(super) ttl: i64,
    pub(super) keys: u64,
    /// The first revision that is kept of a key with it; 0 without one.
    pub(super) first: u64,
}

#[derive(Default)]
pub(super) struct Index {
    pub(super) keys: Shelf<Key>,
    pub(super) changes: Shelf<Kept>,
    pub(super) groups: Groups,
    /// In the order of their ids.
    pub(super) leases: Vec<Lease>,
    /// The file holds every change after this revision, that of its last compaction.
    pub(super) history_start: u64,
    names: Names,
    /// Places of keys, each near where its hash points; at most half of them are taken.
    table: Vec<u32>,
}

impl Kept {
    const DELETION: u32 = 1 << 31;

    pub(super) const fn is_deletion(&self) -> bool {
        self.size & Self::DELETION != 0
    }

    pub(super) const fn bytes(&self) -> u64 {
        (self.size & !Self::DELETION) as u64
    }
}

/// The same natively and in the page, eight bytes at a time.
fn hash(name: &[u8]) -> u64 {
    const FACTOR: u64 = 0x9e37_79b9_7f4a_7c15;
    let mut hash = name.len() as u64;
    for part in name.chunks(8) {
        let mut word = [0; 8];
        word[..part.len()].copy_from_slice(part);
        hash = (hash ^ u64::from_le_bytes(word)).wrapping_mul(FACTOR);
        hash ^= hash >> 32;
    }
    hash
}

impl Index {
    /// An index for a database with these leases.
    pub(super) fn new(mut leases: Vec<Lease>, history_start: u64) -> Self {
        leases.sort_unstable_by_key(|lease| lease.id);
        Self {
            leases,
            history_start,
            ..Self::default()
        }
    }

    pub(super) fn name(&self, key: &Key) -> &[u8] {
        self.names.get(key.name)
    }

    /// The name of the key that changed.
    pub(super) fn name_of(&self, kept: &Kept) -> &[u8] {
        let key = self.keys.get(kept.key);
        key.map_or(&[], |key| self.name(key))
    }

    /// The group of the key that changed.
    pub(super) fn group_of(&self, kept: &Kept) -> Option<u32> {
        Some(self.keys.get(kept.key)?.group)
    }

    /// The place of a key, or where in the table it belongs.
    fn find(&self, name: &[u8], hash: u64) -> Result<u32, usize> {
        let mask = self.table.len().wrapping_sub(1);
        let mut at = hash as usize & mask;
        while let Some(place) = self.table.get(at).filter(|place| **place != NONE) {
            let same = |key: &&Key| key.hash == hash && self.name(key) == name;
            if self.keys.get(*place).filter(same).is_some() {
                return Ok(*place);
            }
            at = (at + 1) & mask;
        }
        Err(at)
    }

    pub(super) fn key(&self, name: &[u8]) -> Option<&Key> {
        self.keys.get(self.find(name, hash(name)).ok()?)
    }

    /// Makes room for one more key.
    fn grow(&mut self) {
        if (self.keys.len() + 1) * 2 <= self.table.len() {
            return;
        }
        let length = (self.table.len() * 2).max(64);
        let mut table = vec![NONE; length];
        for (place, key) in self.keys.iter().enumerate() {
            let mut at = key.hash as usize & (length - 1);
            while table[at] != NONE {
                at = (at + 1) & (length - 1);
            }
            table[at] = place as u32;
        }
        self.table = table;
    }

    fn place_of(&mut self, change: &Change) -> u32 {
        let hash = hash(&change.key);
        self.grow();
        let at = match self.find(&change.key, hash) {
            Ok(place) => return place,
            Err(at) => at,
        };
        let place = self.keys.push(Key {
            hash,
            name: self.names.push(&change.key),
            group: self.groups.of(&change.key),
            last: NONE,
            seen: NONE,
            revisions: 0,
            lease: 0,
            bytes: 0,
            created: 0,
            writes: 0,
            oldest_put: NONE,
            compacted_puts: 0,
            kept_puts: 0,
            recent_puts: 0,
        });
        self.table[at] = place;
        place
    }

    /// Takes a change; they come in any order. `compacted` is the revision of the last compaction.
    pub(super) fn add(&mut self, change: &Change, compacted: u64) {
        if change.is_revision_marker() {
            return;
        }
        let place = self.place_of(change);
        let lease = change.lease.cast_signed();
        let lease = self.leases.binary_search_by_key(&lease, |lease| lease.id);
        let lease = lease.ok().filter(|_| change.lease != 0);
        if let Some(lease) = lease.and_then(|at| self.leases.get_mut(at)) {
            let first = Some(lease.first).filter(|first| *first != 0);
            lease.first = first.unwrap_or(u64::MAX).min(change.revision.main);
        }
        let Some(key) = self.keys.get_mut(place) else {
            return;
        };
        let deletion = if change.is_deletion {
            Kept::DELETION
        } else {
            0
        };
        let kept = Kept {
            revision: change.revision,
            size: (change.bytes as u32).min(Kept::DELETION - 1) | deletion,
            key: place,
            before: key.seen,
        };
        let now = self.changes.push(kept);
        key.seen = now;
        key.revisions += 1;
        key.bytes += change.bytes;
        if !change.is_deletion {
            key.kept_puts += 1;
            key.recent_puts += u32::from(change.revision.main > self.history_start);
            let oldest = self.changes.get(key.oldest_put);
            if oldest.is_none_or(|oldest| oldest.revision > change.revision) {
                (key.oldest_put, key.compacted_puts) = (now, change.version.saturating_sub(1));
            }
        }
        let sum = self.groups.sum(key.group);
        sum.count(change, compacted);
        let last = self.changes.get(key.last).copied();
        if last.is_some_and(|last| last.revision > change.revision) {
            return;
        }
        // What was its last change is history.
        if let Some(last) = last.filter(|last| !last.is_deletion()) {
            sum.keys -= 1;
            sum.live_bytes -= last.bytes();
        }
        if let Some(lease) = self.leases.get_mut((key.lease as usize).wrapping_sub(1)) {
            lease.keys -= 1;
        }
        (key.last, key.lease) = (now, 0);
        (key.created, key.writes) = (change.created, change.version);
        if !change.is_deletion {
            sum.keys += 1;
            sum.live_bytes += kept.bytes();
            if let Some(at) = lease {
                key.lease = at as u32 + 1;
                self.leases[at].keys += 1;
            }
        }
    }

    /// The id of the lease that a key hangs on; 0 for none.
    pub(super) fn lease_of(&self, key: &Key) -> i64 {
        let lease = self.leases.get((key.lease as usize).wrapping_sub(1));
        lease.map_or(0, |lease| lease.id)
    }

    /// Makes these the leases, by id and TTL; what hangs on one that stays goes on doing so.
    pub(super) fn set_leases(&mut self, leases: &[(i64, i64)]) {
        let known = std::mem::take(&mut self.leases);
        let place = |id| known.binary_search_by_key(&id, |lease: &Lease| lease.id);
        let lease = |&(id, ttl): &(i64, i64)| match place(id) {
            Ok(at) => known[at],
            Err(_) => Lease {
                id,
                ttl,
                ..Lease::default()
            },
        };
        self.leases = leases.iter().map(lease).collect();
        self.leases.sort_unstable_by_key(|lease| lease.id);
        for key in self.keys.iter_mut().filter(|key| key.lease > 0) {
            let id = known[key.lease as usize - 1].id;
            let now = self.leases.binary_search_by_key(&id, |lease| lease.id);
            key.lease = now.map_or(0, |at| at as u32 + 1);
        }
    }

    /// The changes of a key, the newest first.
    pub(super) fn history(&self, key: &Key) -> Vec<Kept> {
        let mut history = Vec::new();
        let mut next = key.seen;
        while let Some(kept) = self.changes.get(next) {
            history.push(*kept);
            next = kept.before;
        }
        history.sort_unstable_by_key(|kept| std::cmp::Reverse(kept.revision));
        history
    }

    /// The place of a key's change at a revision.
    pub(super) fn place(&self, key: &Key, revision: u64) -> Option<u32> {
        let mut place = key.seen;
        loop {
            let kept = self.changes.get(place)?;
            if kept.revision.main == revision {
                return Some(place);
            }
            place = kept.before;
        }
    }

    /// Whether a change is what its key holds now.
    pub(super) fn is_live(&self, place: u32, kept: &Kept) -> bool {
        !kept.is_deletion() && self.keys.get(kept.key).is_some_and(|key| key.last == place)
    }

    /// The bytes of a key's last change, if it is there.
    pub(super) fn live_bytes(&self, key: &Key) -> u64 {
        let last = self.changes.get(key.last);
        last.filter(|last| !last.is_deletion())
            .map_or(0, Kept::bytes)
    }

    /// Whether a key is there.
    pub(super) fn lives(&self, key: &Key) -> bool {
        let last = self.changes.get(key.last);
        last.is_some_and(|last| !last.is_deletion())
    }
}
