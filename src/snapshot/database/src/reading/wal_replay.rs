//! Replays the writes that are in a member's WAL but not yet in its database. The result matches
//! what the member would have after a restart.

use bytes::Bytes;
use etcd::{
    api::KeyValue,
    backend::{Bucket, Buckets, Tail, TailChanges as Added},
};
use prost::Message as _;

use super::{
    Damage, DatabaseReader, Stage,
    change::{Change, parse_key_value, parse_revision_key},
    index::IndexedKey,
    pages::LoadedPage,
};
use crate::{
    MissingBytes, PartialFile, Source, SpaceUsage, file::try_map_collecting_missing_ranges,
};

/// The changes that replaying the WAL added on top of the database file.
pub(super) struct WalChanges {
    changes: Vec<(LoadedPage, Change)>,
    /// The latest revision in the database file itself.
    database_revision: u64,
    /// The latest revision that is known to be committed.
    committed_revision: u64,
    /// The space usage of the database file, measured before the WAL changes were added.
    pub(super) space: SpaceUsage,
}

impl WalChanges {
    /// Returns whether a revision comes from the database, from a committed WAL entry, or from an
    /// unconfirmed WAL entry.
    pub(super) const fn source_of(&self, revision: u64) -> Source {
        match revision {
            revision if revision <= self.database_revision => Source::Database,
            revision if revision <= self.committed_revision => Source::Log,
            _ => Source::Unconfirmed,
        }
    }

    /// Returns up to `limit` of the latest changes, newest first.
    pub(super) fn latest_changes(
        &self,
        limit: usize,
    ) -> impl Iterator<Item = (LoadedPage, Change)> {
        self.changes.iter().rev().take(limit).cloned()
    }

    /// Returns the value that the WAL wrote to `key` at `revision`, if any.
    pub(super) fn value_at(&self, key: &[u8], revision: u64) -> Option<Bytes> {
        let is_match = |(_, change): &&(LoadedPage, Change)| {
            change.mod_revision.main == revision && change.key == key && !change.is_deletion
        };
        let (found, change) = self.changes.iter().find(is_match)?;
        Some(found.bytes.slice(change.value.clone()))
    }

    pub(super) const fn len(&self) -> usize {
        self.changes.len()
    }
}

impl DatabaseReader {
    /// Returns the index of the last Raft entry that was applied to the database. Pass it to
    /// [`Tail::after`].
    pub fn consistent_index(&self) -> u64 {
        self.store
            .as_ref()
            .map_or(0, |store| store.consistent_index)
    }

    /// Applies the WAL entries that are newer than the database. Does nothing unless the database
    /// has been read completely.
    ///
    /// # Errors
    /// Returns [`MissingBytes::Wanted`] with the ranges to load before retrying.
    pub fn apply_wal(&mut self, file: &PartialFile, wal: &Tail) -> Result<(), MissingBytes> {
        if self.stage != Stage::Complete || self.store.is_none() {
            return Ok(());
        }
        if self.wal_changes.is_none() {
            let added = match wal.is_empty() {
                true => None,
                false => Some(self.replay_wal(file, wal)?),
            };
            if wal.has_gap() || matches!(added, Some(None)) {
                self.damage.push(Damage::Log);
            }
            let Some(added) = added.flatten() else {
                return Ok(());
            };
            self.index_wal_changes(&added);
        }
        // The busiest key may have changed. Its value may have to be loaded, so this step also runs
        // on a retry.
        self.top_writer = self.busiest_writer(file)?;
        Ok(())
    }

    /// Replays the WAL entries against a copy of only the keys they need. Returns `None` if they
    /// can't be replayed.
    fn replay_wal(&self, file: &PartialFile, wal: &Tail) -> Result<Option<Added>, MissingBytes> {
        let Some(store) = &self.store else {
            return Ok(None);
        };
        let needs = wal.required_keys();
        let is_needed = |key: &&IndexedKey| {
            let name = self.index.key_name(key);
            self.index.is_key_live(key) && needs.contains(name, self.index.lease_id(key))
        };
        let needed = self.index.keys.iter().filter(is_needed);
        let mut pairs =
            try_map_collecting_missing_ranges(needed, |key| self.encode_current_entry(file, key))?;
        pairs.sort_unstable();
        let mut buckets = store.small_buckets(file)?;
        buckets.push(Bucket {
            name: Bytes::from_static(b"key"),
            pairs,
        });
        Ok(wal.replay(&Buckets(buckets), self.revision))
    }

    /// Encodes the current state of a key as an entry of the `key` bucket: a revision key and a
    /// `KeyValue`.
    fn encode_current_entry(
        &self,
        file: &PartialFile,
        key: &IndexedKey,
    ) -> Result<(Bytes, Bytes), MissingBytes> {
        let name = self.index.key_name(key);
        let last = self.index.changes.get(key.latest_change);
        let last_revision = last.map(|last| last.revision()).unwrap_or_default();
        let pair = KeyValue {
            key: Bytes::copy_from_slice(name),
            create_revision: key.create_revision.cast_signed(),
            mod_revision: last_revision.main.cast_signed(),
            version: key.version.cast_signed(),
            value: self
                .value_at(file, name, last_revision.main)?
                .unwrap_or_default(),
            lease: self.index.lease_id(key),
        };
        let name = etcd::backend::revision_key(last_revision);
        Ok((Bytes::copy_from_slice(&name), pair.encode_to_vec().into()))
    }

    fn index_wal_changes(&mut self, added: &Added) {
        let space = self.report().space;
        let changes = added.pairs.iter().filter_map(parse_wal_change);
        let changes: Vec<(LoadedPage, Change)> = changes.collect();
        self.index.set_leases(&added.leases);
        for (_, change) in &changes {
            self.index.add_change(change, added.compacted);
        }
        self.wal_changes = Some(WalChanges {
            changes,
            database_revision: self.revision,
            committed_revision: added.agreed,
            space,
        });
        self.revision = added.revision;
        self.writer_scan = None;
        if let Some(store) = &mut self.store {
            store.compacted = store.compacted.max(added.compacted);
        }
        self.advice = self.recommend_cleanup();
    }
}

/// Converts a replayed entry of the `key` bucket to a change. The entry is not in the file, so its
/// own bytes stand in for a page.
fn parse_wal_change((name, pair): &(Bytes, Bytes)) -> Option<(LoadedPage, Change)> {
    let (revision, is_deletion) = parse_revision_key(name)?;
    let head = parse_key_value(pair, pair.len()).ok()?;
    let found = LoadedPage {
        bytes: pair.clone(),
        offset: 0,
        page_size: pair.len(),
    };
    let change = Change {
        mod_revision: revision,
        is_deletion,
        bytes: (name.len() + pair.len()) as u64,
        key: pair.slice(head.key),
        create_revision: head.create_revision,
        version: head.version,
        lease: head.lease,
        value: head.value,
    };
    Some((found, change))
}

#[cfg(test)]
mod tests {
    use std::io::Read as _;

    use units::Revision;

    use super::*;
    use crate::ByteRange;

    /// Runs an operation against a file in memory, loading only the ranges that it requests.
    fn run_in_memory<T>(
        bytes: &Bytes,
        operation: impl FnMut(&PartialFile) -> Result<T, MissingBytes>,
    ) -> T {
        let offset = |at: u64| usize::try_from(at).expect("the offset fits in memory");
        let read_range = |span: ByteRange| {
            Ok::<_, ()>(bytes.slice(offset(span.from)..offset(span.from + span.bytes)))
        };
        let answer = PartialFile::new(bytes.len() as u64).run_with_reader(read_range, operation);
        answer
            .expect("reading from memory can't fail")
            .expect("the file is complete")
    }

    #[test]
    fn busiest_writer_is_updated_from_wal_changes() {
        let packed =
            include_bytes!("../../../../../tests/data/snapshots/kubernetes-full-3.7.db.gz");
        let mut bytes = Vec::new();
        let mut unpacking = flate2::read::GzDecoder::new(&packed[..]);
        unpacking
            .read_to_end(&mut bytes)
            .expect("the file is complete");
        let (bytes, mut reading) = (bytes.into(), DatabaseReader::default());
        while run_in_memory(&bytes, |file| reading.step(file)) != Stage::Complete {}
        assert_eq!(
            reading.report().busiest_writer.as_deref(),
            Some("order-operator")
        );
        let value = br#"{"apiVersion": "v1", "kind": "Report",
            "metadata": {"managedFields": [{"manager": "cron"}]}}"#;
        let stored = reading.revision;
        let revisions = stored + 1..stored + 1000;
        let pair = |main: u64| {
            let pair = KeyValue {
                key: "/registry/shop.example/reports/shop/nightly".into(),
                create_revision: stored.cast_signed() + 1,
                mod_revision: main.cast_signed(),
                version: (main - stored).cast_signed(),
                value: Bytes::from_static(value),
                lease: 0,
            };
            let name = etcd::backend::revision_key(Revision { main, sub: 0 });
            (Bytes::copy_from_slice(&name), pair.encode_to_vec().into())
        };
        reading.index_wal_changes(&Added {
            pairs: revisions.clone().map(pair).collect(),
            revision: revisions.end,
            agreed: revisions.end,
            ..Added::default()
        });
        run_in_memory(&bytes, |file| reading.apply_wal(file, &Tail::default()));
        assert_eq!(reading.report().busiest_writer.as_deref(), Some("cron"));
    }
}
