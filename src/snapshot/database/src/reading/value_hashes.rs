//! Hashes the current value of each key, for comparing two databases. The main scan skips values, so
//! this reads the leaves a second time.

use std::collections::BTreeMap;

use sha2::{Digest as _, Sha256};
use units::Revision;

use super::{DatabaseReader, Stage, change::Change, pages::LoadedPage, store::KeyBucket};
use crate::{MissingBytes, PartialFile, file::try_map_collecting_missing_ranges};

/// The number of bytes that one step reads, unless a single leaf is larger.
const BYTES_PER_STEP: usize = 4 << 20;

#[derive(Default)]
pub(super) struct ValueHashes {
    next_leaf: usize,
    is_complete: bool,
    by_revision: BTreeMap<Revision, u64>,
}

impl ValueHashes {
    /// Returns the hash of the value that was written at `revision`, if it is current and has been read.
    pub(super) fn get(&self, revision: Revision) -> Option<u64> {
        self.by_revision.get(&revision).copied()
    }
}

impl DatabaseReader {
    /// Hashes the next values. Call this after the scan and the WAL, until it returns `true`, so that
    /// [`crate::compare`] also finds keys whose revision is the same, but whose value is not.
    ///
    /// # Errors
    /// Returns [`MissingBytes::Wanted`] with the ranges to load before retrying.
    pub fn hash_values(&mut self, file: &PartialFile) -> Result<bool, MissingBytes> {
        let is_due = self.stage == Stage::Complete && !self.value_hashes.is_complete;
        let Some(store) = self.store.as_ref().filter(|_| is_due) else {
            return Ok(true);
        };
        let (pager, mut bytes) = (store.pager(file), 0);
        let leaves = self.leaves[self.value_hashes.next_leaf..]
            .iter()
            .take_while(|leaf| {
                let has_room = bytes < BYTES_PER_STEP;
                bytes += leaf.pages as usize * store.page_size;
                has_room
            });
        let mut pages = try_map_collecting_missing_ranges(leaves, |leaf| {
            Ok(pager.load_page(leaf.page, false)?.unwrap_or_default())
        })?;
        let next_leaf = self.value_hashes.next_leaf + pages.len();
        let is_complete = next_leaf == self.leaves.len();
        if let Some(KeyBucket::Inline(leaf)) = &store.keys {
            pages.push(leaf.clone());
        }
        let of_page = |page: LoadedPage| {
            let changes = pager.read_changes(&page)?.0.into_iter();
            Ok(changes.map(move |change| (page.clone(), change)))
        };
        let from_wal = self.wal_changes.iter().filter(|_| is_complete);
        let changes = try_map_collecting_missing_ranges(pages, of_page)?
            .into_iter()
            .flatten();
        let changes = changes.chain(from_wal.flat_map(|late| late.latest_changes(usize::MAX)));
        let current = changes.filter(|(_, change)| self.is_current(change));
        let hashes = try_map_collecting_missing_ranges(current, |(page, change)| {
            let digest = Sha256::digest(pager.read_value(&page, &change)?);
            let hash = digest
                .iter()
                .take(8)
                .fold(0, |hash, byte| hash << 8 | u64::from(*byte));
            Ok((change.mod_revision, hash))
        })?;
        self.value_hashes.by_revision.extend(hashes);
        (self.value_hashes.next_leaf, self.value_hashes.is_complete) = (next_leaf, is_complete);
        Ok(is_complete)
    }

    fn is_current(&self, change: &Change) -> bool {
        let key = self.index.key(&change.key);
        let latest = key.and_then(|key| self.index.changes.get(key.latest_change));
        !change.is_deletion && latest.is_some_and(|latest| latest.revision() == change.mod_revision)
    }
}
