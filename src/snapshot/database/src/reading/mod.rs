//! Reads a database incrementally. It first opens the metadata and then walks all pages of the
//! `key` bucket in bounded steps.
//!
//! Each call takes the [`PartialFile`] and either completes or returns the byte ranges it needs
//! first ([`MissingBytes::Wanted`]). `PartialFile::run_with_reader` runs that retry loop. Loaded
//! bytes may be dropped after each successful call.

mod change;
mod chunked;
mod damage;
mod deleted;
mod digest;
mod early_advice;
mod excerpt;
mod freelist;
mod groups;
mod index;
mod key_table;
mod order;
mod pages;
mod queries;
mod report;
mod sample;
mod state;
mod store;
mod suggest;
mod timeline;
mod value_hashes;
mod wal_replay;
mod walk;
mod writers;

use std::collections::{BTreeMap, BTreeSet};

use bbolt::LEAF;
use bytes::Bytes;
use units::Revision;

pub use damage::Damage;
pub use excerpt::Excerpt;
pub(crate) use pages::MAX_SMALL_BUCKET_PAGES;
pub(crate) use state::KeyState;
pub(crate) use store::{read_outline, used_bytes};

use self::{
    change::{Change, SortKey, parse_revision_key, sort_key},
    digest::DigestCheck,
    index::Index,
    order::KeyRange,
    pages::{LoadedPage, Pager},
    sample::Sample,
    store::{KeyBucket, Store},
    timeline::{TimelineBuilder, TimestampSource},
    value_hashes::ValueHashes,
    wal_replay::WalChanges,
    walk::TreeWalk,
    writers::WriterScan,
};
use crate::{Advice, Digest, MissingBytes, PartialFile};

/// The progress of reading a database.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    #[default]
    Closed,
    /// The metadata has been read: the etcd release, alarms and leases.
    Open,
    /// Space usage has been estimated from a sample of the leaves.
    Estimated,
    /// Reading is finished.
    Complete,
}

/// An incremental reader of an etcd database, with everything it has learned so far.
#[derive(Default)]
pub struct DatabaseReader {
    stage: Stage,
    file_bytes: u64,
    store: Option<Store>,
    /// The revision of the latest change.
    revision: u64,
    index: Index,
    clock: TimelineBuilder,
    walk: TreeWalk,
    /// Whether the B+tree walk has just reached a new level. If that level has enough pages, leaves
    /// are sampled from it for an early size estimate.
    may_sample_level: bool,
    sample: Option<Sample>,
    is_walked: bool,
    leaves: Vec<Leaf>,
    /// The number of leaf pages visited in the `key` bucket, including overflow pages.
    leaf_pages: u64,
    branch_pages: u64,
    damage: Vec<Damage>,
    unreadable_pages: u64,
    unreadable_changes: u64,
    /// For each page that a branch points to but that has not been visited yet, the range of keys
    /// that the page may contain. Keyed by page ID.
    ranges: BTreeMap<u64, KeyRange<SortKey>>,
    unordered_pages: u64,
    /// The revisions found so far. It is set only when the tree is damaged and the whole file is
    /// scanned for leaves.
    salvaged_revisions: Option<BTreeSet<Revision>>,
    check_digest: DigestCheck,
    digest: Digest,
    advice: Vec<Advice>,
    top_writer: Option<String>,
    wal_changes: Option<WalChanges>,
    writer_scan: Option<WriterScan>,
    value_hashes: ValueHashes,
}

/// A leaf of the `key` bucket: its page ID, its length in pages, and the index of its first change
/// in `Index::changes`.
#[derive(Clone, Copy, Debug)]
struct Leaf {
    page: u64,
    pages: u32,
    first_change: u32,
}

impl DatabaseReader {
    /// Returns how far reading has progressed.
    pub const fn stage(&self) -> Stage {
        self.stage
    }

    /// Reads the next part of the database, at most a few mebibytes. Call this until it returns
    /// [`Stage::Complete`].
    ///
    /// # Errors
    /// Returns [`MissingBytes::Wanted`] with the ranges to load before retrying.
    pub fn step(&mut self, file: &PartialFile) -> Result<Stage, MissingBytes> {
        match self.stage {
            Stage::Closed => self.open(file)?,
            Stage::Complete => {}
            _ if self.is_walked => {
                self.top_writer = self.busiest_writer(file)?;
                self.advice = self.recommend_cleanup();
                self.stage = Stage::Complete;
            }
            _ if self.may_sample_level && self.sample.is_none() => {
                self.estimate_from_sample(file)?;
            }
            _ => self.walk_next_pages(file)?,
        }
        Ok(self.stage)
    }

    /// Runs one step of verifying the snapshot's SHA-256. Returns the digest status and the number
    /// of bytes hashed so far.
    ///
    /// # Errors
    /// Returns [`MissingBytes::Wanted`] with the ranges to load before retrying.
    pub fn check_digest(&mut self, file: &PartialFile) -> Result<(Digest, u64), MissingBytes> {
        if self.digest == Digest::Unchecked
            && let Some(digest) = self.check_digest.step(file)?
        {
            self.digest = digest;
        }
        Ok((self.digest, self.check_digest.bytes_hashed()))
    }

    fn open(&mut self, file: &PartialFile) -> Result<(), MissingBytes> {
        self.file_bytes = file.bytes();
        let store = match Store::open(file)? {
            Ok(store) => store,
            Err(damage) => {
                self.damage.push(damage);
                self.stage = Stage::Complete;
                return Ok(());
            }
        };
        let pager = store.pager(file);
        self.revision = store.last_revision(&pager)?.unwrap_or(1);
        self.index = Index::new(store.leases.clone(), store.compacted);
        self.clock = TimelineBuilder::new(store.compacted, self.revision);
        self.walk = TreeWalk::new(store.pages);
        self.digest = store.digest;
        self.damage.clone_from(&store.damage);
        for (page, length) in &store.other_bucket_pages {
            self.unreadable_pages += u64::from(!self.walk.mark_used(*page, *length));
        }
        match &store.keys {
            Some(KeyBucket::Tree(root)) => {
                self.unreadable_pages += self.walk.enqueue([*root], store.pages);
            }
            Some(KeyBucket::Inline(found)) => {
                let (changes, lost) = pager.read_changes(found)?;
                self.unreadable_changes += lost;
                self.check_leaf_key_order(&KeyRange::ALL, &changes);
                self.index_changes(&pager, found, &changes, store.compacted);
            }
            None => {}
        }
        self.store = Some(store);
        self.stage = Stage::Open;
        Ok(())
    }

    fn estimate_from_sample(&mut self, file: &PartialFile) -> Result<(), MissingBytes> {
        let Some(store) = &self.store else {
            return Ok(());
        };
        let (pager, compacted) = (store.pager(file), store.compacted);
        let drawn = match self.walk.current_level().len() >= sample::SAMPLED_BRANCHES {
            true => sample::sample_leaves(&pager, self.walk.current_level())?,
            false => None,
        };
        self.may_sample_level = false;
        let Some(drawn) = drawn else {
            return Ok(());
        };
        let mut sample = Sample {
            index: Index::new(Vec::new(), compacted),
            leaf_count: drawn.leaves.len() as u64,
            leaf_pages: 0,
            leaf_layout: Vec::new(),
            estimated_total_leaves: drawn.estimated_total_leaves,
            branches: self.branch_pages + self.walk.current_level().len() as u64,
        };
        for (found, changes) in &drawn.leaves {
            let pages = found.parse().map_or(1, |page| 1 + page.overflow);
            sample.leaf_pages += pages;
            let first = sample.index.changes.len() as u32;
            sample.leaf_layout.push((pages, first));
            for change in changes {
                sample.index.add_change(change, compacted);
                record_timestamps(&mut self.clock, &pager, found, change);
            }
        }
        self.sample = Some(sample);
        self.advice = self.recommend_cleanup_from_sampled_leaves();
        self.stage = Stage::Estimated;
        Ok(())
    }

    fn walk_next_pages(&mut self, file: &PartialFile) -> Result<(), MissingBytes> {
        let Some(store) = &self.store else {
            return Ok(());
        };
        let (pager, compacted) = (store.pager(file), store.compacted);
        let mut missing = Vec::new();
        for page in self.walk.next_pages(&pager)? {
            if let Err(MissingBytes::Wanted(ranges)) = self.visit_page(&pager, page, compacted) {
                missing.extend(ranges);
                self.walk.retry_later(page);
            }
        }
        if !missing.is_empty() {
            return Err(MissingBytes::Wanted(missing));
        }
        if self.walk.descend() {
            self.may_sample_level = true;
            if self.walk.current_level().is_empty() {
                self.finish_walk(pager.pages);
            }
        }
        Ok(())
    }

    /// Returns whether keys may be missing, because the `key` bucket wasn't found or some of its
    /// pages are unreadable.
    fn has_unreadable_keys(&self) -> bool {
        let has_keys = |store: &Store| store.keys.is_some();
        self.unreadable_pages > 0 || !self.store.as_ref().is_some_and(has_keys)
    }

    /// Finishes the tree walk. If the tree is damaged, first starts a scan of all unvisited pages
    /// for leaves.
    fn finish_walk(&mut self, pages: u64) {
        if self.has_unreadable_keys() && self.salvaged_revisions.is_none() {
            let known = self.index.changes.iter().map(|change| change.revision());
            self.salvaged_revisions = Some(known.collect());
            self.walk.start_scan_of_unused_pages(pages);
            if !self.walk.current_level().is_empty() {
                return;
            }
        }
        // Pages below an unreadable branch would all count as missing from the freelist.
        let store = self
            .store
            .as_ref()
            .filter(|store| store.unreadable_pages == 0);
        let freelist = store.and_then(|store| store.freelist.as_ref());
        if !self.has_unreadable_keys()
            && freelist.is_some_and(|list| !list.lists_exactly_the_unused_pages(&self.walk, pages))
        {
            self.damage.push(Damage::Freelist);
        }
        self.sample = None;
        self.is_walked = true;
    }

    fn visit_page(
        &mut self,
        pager: &Pager<'_>,
        id: u64,
        compacted: u64,
    ) -> Result<(), MissingBytes> {
        let found = pager.load_page(id, false)?.unwrap_or_default();
        let page = found.parse();
        if let Some(known_revisions) = &mut self.salvaged_revisions {
            let Some(page) = page.filter(store::looks_like_key_leaf) else {
                return Ok(());
            };
            let (mut changes, _) = pager.read_changes(&found)?;
            changes.retain(|change| {
                // Free pages may still hold revisions that a compaction deleted.
                let key = self.index.key(&change.key);
                let last = key.and_then(|key| self.index.changes.get(key.latest_change));
                let is_superseded = last.is_some_and(|last| last.revision() > change.mod_revision);
                let is_compacted = is_superseded && change.mod_revision.main <= compacted;
                !is_compacted && known_revisions.insert(change.mod_revision)
            });
            if !changes.is_empty() && self.walk.mark_used(id, 1 + page.overflow) {
                if self.index.changes.len() == 0 {
                    // The latest revision is unknown, so assume that all revisions are near this
                    // one.
                    let (current, span) = (changes[0].mod_revision.main, self.file_bytes / 64);
                    self.clock = TimelineBuilder::new(
                        current.saturating_sub(span),
                        current.saturating_add(span),
                    );
                }
                self.add_leaf(pager, &found, id, &changes, compacted);
            }
            return Ok(());
        }
        match (page, found.branch_children()) {
            (Some(page), _) if page.flags == LEAF => {
                let (changes, lost) = pager.read_changes(&found)?;
                if self.walk.mark_used(id, 1 + page.overflow) {
                    self.unreadable_changes += lost;
                    let range = self.ranges.remove(&id).unwrap_or(KeyRange::ALL);
                    self.check_leaf_key_order(&range, &changes);
                    self.add_leaf(pager, &found, id, &changes, compacted);
                    return Ok(());
                }
            }
            (Some(page), Some((children, keys))) if self.walk.mark_used(id, 1 + page.overflow) => {
                self.branch_pages += 1 + page.overflow;
                self.check_branch_key_order(id, &children, keys.as_deref());
                self.unreadable_pages += self.walk.enqueue(children, pager.pages);
                return Ok(());
            }
            _ => {}
        }
        self.unreadable_pages += 1;
        Ok(())
    }

    fn check_leaf_key_order(&mut self, range: &KeyRange<SortKey>, changes: &[Change]) {
        let keys = changes.iter();
        let keys = keys.map(|change| sort_key((change.mod_revision, change.is_deletion)));
        self.unordered_pages += u64::from(!range.contains_in_order(keys));
    }

    /// Checks the key order of a branch page, and records the range of keys that each child may
    /// hold.
    fn check_branch_key_order(&mut self, id: u64, children: &[u64], keys: Option<&[Bytes]>) {
        let range = self.ranges.remove(&id).unwrap_or(KeyRange::ALL);
        let parse = |key: &Bytes| parse_revision_key(key).map(sort_key);
        let keys: Option<Vec<SortKey>> = keys.and_then(|keys| keys.iter().map(parse).collect());
        match keys.and_then(|keys| range.split(&keys)) {
            Some(ranges) => self.ranges.extend(children.iter().copied().zip(ranges)),
            None => self.unordered_pages += 1,
        }
    }

    fn add_leaf(
        &mut self,
        pager: &Pager<'_>,
        found: &LoadedPage,
        id: u64,
        changes: &[Change],
        compacted: u64,
    ) {
        let pages = found.parse().map_or(1, |page| 1 + page.overflow);
        self.leaf_pages += pages;
        self.leaves.push(Leaf {
            page: id,
            pages: pages as u32,
            first_change: self.index.changes.len() as u32,
        });
        self.index_changes(pager, found, changes, compacted);
    }

    fn index_changes(
        &mut self,
        pager: &Pager<'_>,
        found: &LoadedPage,
        changes: &[Change],
        compacted: u64,
    ) {
        for change in changes {
            self.revision = self.revision.max(change.mod_revision.main);
            self.index.add_change(change, compacted);
            record_timestamps(&mut self.clock, pager, found, change);
        }
    }
}

/// Extracts a Kubernetes object's creation time, or a Kubernetes Lease's renewal time, from a
/// change's value, and adds it to the timeline that maps revisions to wall-clock times. Does
/// nothing unless the timeline needs a point near that revision.
fn record_timestamps(
    clock: &mut TimelineBuilder,
    pager: &Pager<'_>,
    found: &LoadedPage,
    change: &Change,
) {
    const LEASE_KEY_PREFIXES: [&[u8]; 2] =
        [b"/registry/leases/kube-", b"/kubernetes.io/leases/kube-"];
    if change.is_deletion {
        return;
    }
    let (revision, created) = (change.mod_revision.main, change.create_revision);
    let is_lease = LEASE_KEY_PREFIXES
        .iter()
        .any(|prefix| change.key.starts_with(prefix));
    let needs_renewal_time = is_lease && clock.needs_timestamp(revision, TimestampSource::Renewed);
    if !needs_renewal_time && !clock.needs_timestamp(created, TimestampSource::Created) {
        return;
    }
    // A timestamp isn't worth an extra read, so skip values that aren't loaded.
    let Ok(value) = pager.read_value(found, change) else {
        return;
    };
    if let Some(time) = kubernetes::renewed_at(&value).filter(|_| needs_renewal_time) {
        clock.record_timestamp(revision, time, TimestampSource::Renewed);
    }
    if let Some(time) = kubernetes::created_at(&value) {
        clock.record_timestamp(created, time.saturating_mul(1000), TimestampSource::Created);
    }
}
