//! Extracts part of a database for simulated members to start from: the current values of the keys
//! with a prefix, plus the other buckets. It is read in steps, so only the extracted data is held
//! in memory.

use std::{cmp::Reverse, collections::BTreeSet};

use bytes::Bytes;
use etcd::backend::{Bucket, Buckets};
use kubernetes::Filter;
use units::Revision;

use super::{
    DatabaseReader, Stage,
    change::parse_revision_key,
    queries::describe_key,
    store::KeyBucket,
    walk::{BYTES_PER_STEP, RANGES_PER_STEP, coalesce_ranges, require_loaded},
};
use crate::{
    MissingBytes, PartialFile, QueryResult, escape_key, file::try_map_collecting_missing_ranges,
    unescape_key,
};

/// An incremental extraction of the live keys that have a given prefix.
pub struct Excerpt {
    prefix: Vec<u8>,
    revisions: BTreeSet<Revision>,
    /// The page IDs of the leaves to read, in file order.
    pages: Vec<u64>,
    pages_read: usize,
    /// The extracted entries of the `key` bucket, each a revision key and an encoded `KeyValue`.
    pairs: Vec<(Bytes, Bytes)>,
}

impl DatabaseReader {
    /// Starts extracting the live keys that have `prefix`. If the database has not been read
    /// completely yet, the returned `Excerpt` contains no keys.
    pub fn start_excerpt(&self, prefix: &[u8]) -> Excerpt {
        let index = &self.index;
        let last_changes = self
            .live_keys_with_prefix(prefix)
            .map(|key| key.latest_change);
        let mut change_indexes: Vec<u32> = last_changes
            .filter(|_| self.stage == Stage::Complete)
            .collect();
        change_indexes.sort_unstable();
        let changes = change_indexes
            .iter()
            .filter_map(|change_index| index.changes.get(*change_index));
        let revisions = changes.map(|change| change.revision()).collect();
        let leaf = |change_index: &u32| {
            let next = self
                .leaves
                .partition_point(|leaf| leaf.first_change <= *change_index);
            Some(self.leaves.get(next.checked_sub(1)?)?.page)
        };
        let mut pages: Vec<u64> = change_indexes.iter().filter_map(leaf).collect();
        pages.sort_unstable();
        pages.dedup();
        Excerpt {
            prefix: prefix.to_vec(),
            revisions,
            pages,
            pages_read: 0,
            pairs: Vec::new(),
        }
    }

    fn live_keys_with_prefix(
        &self,
        prefix: &[u8],
    ) -> impl Iterator<Item = &super::index::IndexedKey> {
        let index = &self.index;
        let is_below = move |key: &&super::index::IndexedKey| {
            index.is_key_live(key) && index.key_name(key).starts_with(prefix)
        };
        index.keys.iter().filter(is_below)
    }

    /// Returns the key prefix that `selector` (a path or Kubernetes resource) stands for, with the
    /// count and total size of the live keys under that prefix.
    pub(super) fn measure_excerpt(&self, selector: &str) -> QueryResult {
        let prefix = self.selector_to_key_prefix(selector);
        let (mut keys, mut bytes) = (0, 0);
        for key in self.live_keys_with_prefix(&prefix) {
            keys += 1;
            let last = self.index.changes.get(key.latest_change);
            bytes += last.map_or(0, |change| change.bytes());
        }
        QueryResult::Part {
            prefix: escape_key(&prefix),
            keys,
            bytes,
        }
    }

    /// Resolves a selector to a key prefix. A path is used as it is. Otherwise the largest matching
    /// resource is chosen, so `pods -n shop` becomes `/registry/pods/shop/`.
    fn selector_to_key_prefix(&self, selector: &str) -> Vec<u8> {
        let path = unescape_key(selector.trim());
        let mut filter = Filter::parse(selector);
        if self.live_keys_with_prefix(&path).next().is_some() || matches!(filter, Filter::Path(_)) {
            return path;
        }
        let mut rest = String::new();
        if let Filter::Objects {
            namespace, names, ..
        } = &mut filter
        {
            if !namespace.is_empty() {
                rest = std::mem::take(namespace) + "/";
            }
            rest.extend(names.drain(..).take(1));
        }
        let groups = self.index.groups.iter();
        let matching = groups.filter(|(prefix, ..)| {
            let (text, named) = describe_key(prefix);
            named.is_some() && filter.matches(&text)
        });
        let largest = matching.min_by_key(|(_, _, sum)| Reverse(sum.live_bytes));
        largest.map_or(path, |(prefix, ..)| [prefix, rest.as_bytes()].concat())
    }
}

impl Excerpt {
    /// Reads the next leaves of the excerpt. Returns `true` once all of them have been read.
    ///
    /// # Errors
    /// Returns [`MissingBytes::Wanted`] with the ranges to load before retrying.
    pub fn step(
        &mut self,
        reading: &DatabaseReader,
        file: &PartialFile,
    ) -> Result<bool, MissingBytes> {
        let Some(store) = &reading.store else {
            return Ok(true);
        };
        let (pager, rest) = (store.pager(file), &self.pages[self.pages_read..]);
        let (spans, count) = coalesce_ranges(rest, &pager, BYTES_PER_STEP, RANGES_PER_STEP);
        require_loaded(&pager, &spans)?;
        let mut found =
            try_map_collecting_missing_ranges(&rest[..count], |page| pager.load_page(*page, true))?;
        if let Some(KeyBucket::Inline(leaf)) = &store.keys {
            found = vec![Some(leaf.clone())];
        }
        let pairs = found
            .iter()
            .flatten()
            .filter_map(|found| found.leaf_entries());
        for (name, value) in pairs.flatten() {
            if parse_revision_key(&name)
                .is_some_and(|(revision, _)| self.revisions.contains(&revision))
            {
                // Copy the bytes, so that the page they came from can be freed.
                let copy = |bytes: Bytes| Bytes::copy_from_slice(&bytes);
                self.pairs.push((copy(name), copy(value)));
            }
        }
        self.pages_read += count;
        Ok(self.pages_read == self.pages.len())
    }

    /// Encodes the extracted data as a standalone etcd snapshot.
    ///
    /// # Errors
    /// Returns [`MissingBytes::Wanted`] with the ranges to load before retrying.
    pub fn to_snapshot(
        &self,
        reading: &DatabaseReader,
        file: &PartialFile,
    ) -> Result<Bytes, MissingBytes> {
        let mut buckets = match &reading.store {
            Some(store) => store.small_buckets(file)?,
            None => Vec::new(),
        };
        buckets.push(Bucket {
            name: Bytes::from_static(b"key"),
            pairs: self.pairs.clone(),
        });
        Ok(Buckets(buckets).excerpt(&self.prefix, Some(reading.revision)))
    }
}
