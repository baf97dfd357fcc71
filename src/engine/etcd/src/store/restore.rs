//! Rebuilds a store from the changes in a backend's `key` bucket (`mvcc/kvstore.go`, `restore`).

use bytes::Bytes;

use super::{Store, record::NewChange};
use crate::api::KeyValue;
use units::{LeaseId, Revision};

impl Store {
    /// Builds a store from changes in revision order. A change without a key-value pair is a
    /// tombstone. `compacted` is the compacted revision, or 0 if there is none.
    ///
    /// Returns `None` if the revisions are not strictly increasing or are out of range.
    pub fn restore(
        changes: impl Iterator<Item = (Revision, Bytes, Option<KeyValue>)>,
        compacted: u64,
    ) -> Option<Self> {
        let mut store = Self::new();
        let mut last = Revision::default();
        for (revision, key, pair) in changes {
            if revision <= last || i64::try_from(revision.main).is_err() {
                return None;
            }
            last = revision;
            store.restore_change(revision, key, pair);
        }
        store.revision = store.revision.max(compacted);
        if compacted > 0 {
            store.compact(i64::try_from(compacted).ok()?).ok()?;
        }
        Some(store)
    }

    /// Returns a copy that holds only the changes that compaction has kept. It serves the same reads
    /// and watches, and has the same hashes. Returns `None` if that would free too little to be worth
    /// the copy.
    pub(crate) fn without_compacted_changes(&self) -> Option<Self> {
        // Compaction keeps at most one change per key.
        let dropped = (self.compacted_through as usize).saturating_sub(self.total_keys_written());
        if dropped <= self.last_position() as usize / 4 {
            return None;
        }
        let changes = self.changes_in_revision_range(0..=self.revision);
        let kept = changes
            .filter(|change| !change.is_compacted())
            .map(|change| {
                let pair = change.event().kv.filter(|_| !change.is_tombstone());
                (change.revision(), change.key().clone(), pair)
            });
        Some(Self {
            revision: self.revision,
            hash: self.hash,
            release: self.release,
            ..Self::restore(kept, self.compacted.cast_unsigned())?
        })
    }

    /// Raises the current revision to at least `revision`, for a store that was restored from only
    /// some of its changes.
    pub fn advance_revision_to(&mut self, revision: u64) {
        self.revision = self.revision.max(revision);
    }

    fn restore_change(&mut self, revision: Revision, key: Bytes, pair: Option<KeyValue>) {
        let id = self.intern_key(key);
        let head = self.latest_change_position(id);
        let before = self.history.get(head).filter(|last| !last.is_tombstone());
        let existed = before.is_some();
        let (create, version) = match &pair {
            Some(pair) => (
                pair.create_revision.cast_unsigned(),
                u32::try_from(pair.version).unwrap_or(u32::MAX).max(1),
            ),
            None => (before.map_or(revision.main, |last| last.create_revision), 0),
        };
        match (existed, pair.is_some()) {
            (false, true) => self.alive += 1,
            (true, false) => self.alive -= 1,
            _ => {}
        }
        let lease = pair
            .as_ref()
            .map_or(LeaseId::NONE, |pair| LeaseId(pair.lease));
        let change = NewChange {
            revision,
            key: id,
            value: pair.map(|pair| pair.value),
            lease,
        };
        let position = self
            .history
            .append_with_version(head, change, create, version);
        self.heads[id as usize] = position;
        self.revision = revision.main;
        self.add_change_to_hash(position);
    }
}
