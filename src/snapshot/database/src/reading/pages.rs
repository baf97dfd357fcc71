//! Pages of a database by their numbers, and what stands on them. Of a page that isn't there, or
//! isn't what it should be, there is nothing.

use std::{collections::BTreeSet, ops::Range};

use bbolt::{BRANCH, LEAF, Page};
use bytes::Bytes;

use super::{
    change::{Change, Headless, head, lease_in_tail, revision},
    order::KeyRange,
};
use crate::{Absent, File, Span, file::all};

/// What is read of a page at once at most: headers, and a small bucket's pairs. Values may be
/// longer.
const PAGE_MAX: usize = 4 << 20;

/// The most pages that are read of a bucket other than `key`, because they are all held in memory.
/// It is enough for about five million leases.
const SMALL_MAX: usize = 1 << 17;

/// Read first of a change that its page runs over with.
const HEAD: usize = 512;

/// A file with pages.
#[derive(Clone, Copy)]
pub(super) struct Paged<'a> {
    pub(super) file: &'a File,
    pub(super) page_size: usize,
    /// Those up to the last one in use that lie in the file.
    pub(super) pages: u64,
}

/// A page, the beginning of it at least, and where it lies.
#[derive(Clone, Debug, Default)]
pub(super) struct Found {
    pub(super) bytes: Bytes,
    pub(super) at: u64,
    pub(super) page_size: usize,
}

/// A tree that was read whole.
#[derive(Default)]
pub(super) struct Small {
    pub(super) pairs: Vec<(Bytes, Bytes)>,
    /// Number and length of its pages.
    pub(super) pages: Vec<(u64, u64)>,
    pub(super) lost: u64,
    /// The number of pages whose keys are out of order.
    pub(super) unordered: u64,
}

/// What the leaves of a tree must hold. etcd doesn't nest buckets.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Holds {
    Buckets,
    Values,
}

impl Small {
    /// Adds the pairs of a leaf. Returns `false` if the page is not a readable leaf.
    pub(super) fn add_leaf(
        &mut self,
        found: &Found,
        range: &KeyRange<Bytes>,
        holds: Holds,
    ) -> bool {
        let page = found.page().filter(|page| page.flags == LEAF);
        let Some((page, pairs)) = page.zip(found.pairs()) else {
            return false;
        };
        let mut leaves = page.leaves().into_iter().flatten().flatten();
        let is_misflagged = leaves.any(|leaf| leaf.is_bucket != (holds == Holds::Buckets));
        self.lost += u64::from(is_misflagged);
        self.unordered += u64::from(!range.admits(pairs.iter().map(|(key, _)| key.clone())));
        self.pairs.extend(pairs);
        true
    }
}

impl Found {
    pub(super) fn page(&self) -> Option<Page<'_>> {
        Page::read(&self.bytes, self.page_size)
    }

    /// Returns the children of a branch page, and their keys if those all lie within the page.
    /// A branch has at least one child.
    pub(super) fn branch(&self) -> Option<(Vec<u64>, Option<Vec<Bytes>>)> {
        let page = self.page();
        let page = page.filter(|page| page.flags == BRANCH && page.count > 0)?;
        let keys = page.child_keys()?;
        let keys = keys.map(|key| Some(self.bytes.slice_ref(key?))).collect();
        Some((page.children()?.collect(), keys))
    }

    /// The pairs of a leaf that is there as a whole.
    pub(super) fn pairs(&self) -> Option<Vec<(Bytes, Bytes)>> {
        let page = self.page().filter(Page::is_whole)?;
        let pair = |leaf: Option<bbolt::Leaf>| {
            let leaf = leaf?;
            Some((self.bytes.slice(leaf.key), self.bytes.slice(leaf.value)))
        };
        page.leaves()?.map(pair).collect()
    }
}

impl Paged<'_> {
    /// The page of this number: all headers of its elements, and a branch, or what is to be
    /// `whole`, to its end.
    pub(super) fn page(&self, id: u64, whole: bool) -> Result<Option<Found>, Absent> {
        if id < 2 || id >= self.pages {
            return Ok(None);
        }
        let at = id * self.page_size as u64;
        let found = |bytes| Found {
            bytes,
            at,
            page_size: self.page_size,
        };
        let read = |bytes: usize| {
            let bytes = bytes as u64;
            self.file.read(Span { from: at, bytes })
        };
        let first = read(self.page_size)?;
        let Some(page) = Page::read(&first, self.page_size) else {
            return Ok(None);
        };
        let in_file = page.overflow < self.pages - id;
        let needed = match whole || page.flags & BRANCH != 0 {
            true => page.size,
            false => page.headers_end(),
        };
        if page.id != id || !in_file || needed > page.size.min(PAGE_MAX.max(self.page_size)) {
            return Ok(None);
        }
        if needed <= first.len() {
            return Ok(Some(found(first)));
        }
        Ok(Some(found(read(needed)?)))
    }

    /// Reads and checks all of a tree: that of any bucket but `key`, or the root, which `holds`
    /// buckets.
    pub(super) fn small(&self, root: u64, holds: Holds) -> Result<Small, Absent> {
        let (mut small, mut seen) = (Small::default(), BTreeSet::new());
        let mut level = vec![(root, KeyRange::ALL)];
        while !level.is_empty() {
            let count = level.len();
            level.retain(|(id, _)| seen.len() < SMALL_MAX && seen.insert(*id));
            small.lost += (count - level.len()) as u64;
            let pages = all(&level, |(id, _)| self.page(*id, true))?;
            let mut below = Vec::new();
            for ((id, range), found) in level.iter().zip(pages) {
                let found = found.unwrap_or_default();
                let is_readable = match found.branch() {
                    Some((children, keys)) => {
                        let ranges = keys.and_then(|keys| range.split(&keys));
                        small.unordered += u64::from(ranges.is_none());
                        let ranges = ranges.into_iter().flatten();
                        let ranges = ranges.chain(std::iter::repeat(KeyRange::ALL));
                        below.extend(children.into_iter().zip(ranges));
                        true
                    }
                    None => small.add_leaf(&found, range, holds),
                };
                let page = found.page().filter(|_| is_readable);
                small
                    .pages
                    .extend(page.map(|page| (*id, 1 + page.overflow)));
                small.lost += u64::from(!is_readable);
            }
            level = below;
        }
        Ok(small)
    }

    /// A part of a page, `most` bytes of it.
    fn part(&self, found: &Found, range: Range<usize>, most: usize) -> Result<Bytes, Absent> {
        let end = range.end.min(range.start.saturating_add(most));
        if end <= found.bytes.len() {
            return Ok(found.bytes.slice(range.start..end));
        }
        self.file.read(Span {
            from: found.at + range.start as u64,
            bytes: (end - range.start) as u64,
        })
    }

    /// The value of a change on this page.
    pub(super) fn value(&self, found: &Found, change: &Change) -> Result<Bytes, Absent> {
        self.part(found, change.value.clone(), usize::MAX)
    }

    /// The changes on a leaf, and how many elements of it are none. It may run over.
    pub(super) fn changes(&self, found: &Found) -> Result<(Vec<Change>, u64), Absent> {
        let Some(leaves) = found.page().and_then(Page::leaves) else {
            return Ok((Vec::new(), 1));
        };
        let changes = all(leaves, |leaf| match leaf {
            Some(leaf) if !leaf.is_bucket => self.change(found, leaf),
            _ => Ok(None),
        })?;
        let count = changes.len();
        let changes: Vec<Change> = changes.into_iter().flatten().collect();
        let lost = (count - changes.len()) as u64;
        Ok((changes, lost))
    }

    fn change(&self, found: &Found, leaf: bbolt::Leaf) -> Result<Option<Change>, Absent> {
        let name = self.part(found, leaf.key.clone(), HEAD)?;
        let Some((revision, is_deletion)) = revision(&name) else {
            return Ok(None);
        };
        let (from, whole) = (leaf.value.start, leaf.value.len());
        let mut most = HEAD.max(found.bytes.len().saturating_sub(from));
        let (wire, head) = loop {
            let wire = self.part(found, leaf.value.clone(), most)?;
            match head(&wire, whole) {
                Ok(head) => break (wire, head),
                Err(Headless::Short(more)) if more > most && more < PAGE_MAX => most = more,
                Err(_) => return Ok(None),
            }
        };
        let tail = from + head.tail.start..leaf.value.end;
        let lease = match head.tail.is_empty() {
            true => Some(head.lease),
            false => lease_in_tail(&self.part(found, tail, HEAD)?),
        };
        let Some(lease) = lease else {
            return Ok(None);
        };
        Ok(Some(Change {
            revision,
            is_deletion,
            bytes: (leaf.key.len() + whole) as u64,
            key: wire.slice(head.key),
            created: head.created,
            version: head.version,
            lease,
            value: from + head.value.start..from + head.value.end,
        }))
    }
}
