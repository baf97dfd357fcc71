//! A part of a database, for members to begin with: the keys below a prefix as they are now, and
//! what stands beside all keys. It is read in steps, so that no more than the part itself is held.

use std::{cmp::Reverse, collections::BTreeSet};

use bytes::Bytes;
use etcd::backend::{Bucket, Buckets};
use kubernetes::Filter;
use units::Revision;

use super::{
    Reading, Stage,
    answer::shown,
    change::revision,
    store::Keys,
    walk::{PIECES, STEP, pieces, read},
};
use crate::{Absent, Answer, File, file::all, from_text, to_text};

/// A part of a database, as far as it was read.
pub struct Excerpt {
    prefix: Vec<u8>,
    revisions: BTreeSet<Revision>,
    /// Leaves that are still to be read, in the order of the file.
    pages: Vec<u64>,
    done: usize,
    /// Revisions, and what was written there.
    pairs: Vec<(Bytes, Bytes)>,
}

impl Reading {
    /// The part below a prefix. It has no keys before all was read.
    pub fn excerpt(&self, prefix: &[u8]) -> Excerpt {
        let index = &self.index;
        let below = self.below(prefix).map(|key| key.last);
        let mut places: Vec<u32> = below.filter(|_| self.stage == Stage::Complete).collect();
        places.sort_unstable();
        let changes = places.iter().filter_map(|place| index.changes.get(*place));
        let revisions = changes.map(|kept| kept.revision).collect();
        let leaf = |place: &u32| {
            let next = self.leaves.partition_point(|leaf| leaf.first <= *place);
            Some(self.leaves.get(next.checked_sub(1)?)?.page)
        };
        let mut pages: Vec<u64> = places.iter().filter_map(leaf).collect();
        pages.sort_unstable();
        pages.dedup();
        Excerpt {
            prefix: prefix.to_vec(),
            revisions,
            pages,
            done: 0,
            pairs: Vec::new(),
        }
    }

    /// Keys that are there below a prefix.
    fn below(&self, prefix: &[u8]) -> impl Iterator<Item = &super::index::Key> {
        let index = &self.index;
        let is_below =
            move |key: &&super::index::Key| index.lives(key) && index.name(key).starts_with(prefix);
        index.keys.iter().filter(is_below)
    }

    /// How large the part is that a path or a kind means.
    pub(super) fn part(&self, of: &str) -> Answer {
        let prefix = self.prefix(of);
        let (mut keys, mut bytes) = (0, 0);
        for key in self.below(&prefix) {
            keys += 1;
            let last = self.index.changes.get(key.last);
            bytes += last.map_or(0, |kept| kept.bytes());
        }
        Answer::Part {
            prefix: to_text(&prefix),
            keys,
            bytes,
        }
    }

    /// What keys begin with: a path as it is, else the largest resource that is meant, as
    /// `pods -n shop` means `/registry/pods/shop/`.
    fn prefix(&self, of: &str) -> Vec<u8> {
        let path = from_text(of.trim());
        let mut kind = Filter::read(of);
        if self.below(&path).next().is_some() || matches!(kind, Filter::Path(_)) {
            return path;
        }
        let mut rest = String::new();
        if let Filter::Objects {
            namespace, names, ..
        } = &mut kind
        {
            if !namespace.is_empty() {
                rest = std::mem::take(namespace) + "/";
            }
            rest.extend(names.drain(..).take(1));
        }
        let groups = self.index.groups.iter();
        let meant = groups.filter(|(prefix, ..)| {
            let (text, named) = shown(prefix);
            named.is_some() && kind.lets(&text)
        });
        let largest = meant.min_by_key(|(_, _, sum)| Reverse(sum.live_bytes));
        largest.map_or(path, |(prefix, ..)| [prefix, rest.as_bytes()].concat())
    }
}

impl Excerpt {
    /// Reads on; whether all is there.
    ///
    /// # Errors
    /// [`Absent::Wanted`].
    pub fn step(&mut self, reading: &Reading, file: &File) -> Result<bool, Absent> {
        let Some(store) = &reading.store else {
            return Ok(true);
        };
        let (paged, rest) = (store.paged(file), &self.pages[self.done..]);
        let (spans, count) = pieces(rest, &paged, STEP, PIECES);
        read(&paged, &spans)?;
        let mut found = all(&rest[..count], |page| paged.page(*page, true))?;
        if let Some(Keys::Inline(leaf)) = &store.keys {
            found = vec![Some(leaf.clone())];
        }
        let pairs = found.iter().flatten().filter_map(|found| found.pairs());
        for (name, value) in pairs.flatten() {
            if revision(&name).is_some_and(|(revision, _)| self.revisions.contains(&revision)) {
                // A copy, so that the page around it goes.
                let own = |bytes: Bytes| Bytes::copy_from_slice(&bytes);
                self.pairs.push((own(name), own(value)));
            }
        }
        self.done += count;
        Ok(self.done == self.pages.len())
    }

    /// All that was read, as a snapshot of its own.
    ///
    /// # Errors
    /// [`Absent::Wanted`].
    pub fn snapshot(&self, reading: &Reading, file: &File) -> Result<Bytes, Absent> {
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
