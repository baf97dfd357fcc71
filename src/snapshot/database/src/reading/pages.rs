//! Loads bbolt pages by ID and parses their entries. A page that is missing or malformed yields
//! `None` instead of an error.

use std::{collections::BTreeSet, ops::Range};

use bbolt::{BRANCH, LEAF, Page};
use bytes::Bytes;

use super::{
    change::{
        Change, KeyValueError, parse_key_value, parse_lease_id_after_value, parse_revision_key,
    },
    order::KeyRange,
};
use crate::{ByteRange, MissingBytes, PartialFile, file::try_map_collecting_missing_ranges};

/// The maximum number of bytes loaded for a page's headers, or for a whole page of a bucket other
/// than `key`. Values in the `key` bucket may be longer.
const MAX_PAGE_READ_BYTES: usize = 4 << 20;

/// The maximum number of pages that are read from a bucket other than `key`, because they are all
/// held in memory. It is enough for about five million leases.
pub(crate) const MAX_SMALL_BUCKET_PAGES: usize = 1 << 17;

/// The minimum number of bytes first read from an entry that may extend into overflow pages.
const INITIAL_READ_BYTES: usize = 512;

/// A view of a file as a sequence of bbolt pages.
#[derive(Clone, Copy)]
pub(super) struct Pager<'a> {
    pub(super) file: &'a PartialFile,
    pub(super) page_size: usize,
    /// The number of pages below the high-water mark that are present in the file.
    pub(super) pages: u64,
}

/// The loaded bytes of a page, and the page's offset in the file. If the page has overflow pages,
/// `bytes` may hold just its beginning.
#[derive(Clone, Debug, Default)]
pub(super) struct LoadedPage {
    pub(super) bytes: Bytes,
    pub(super) offset: u64,
    pub(super) page_size: usize,
}

/// Some bytes of a page. Borrowing them, where possible, saves updating a reference count.
enum PageRange<'a> {
    /// The bytes lie within `LoadedPage::bytes`.
    InPage(&'a [u8]),
    /// The bytes extend into an overflow page.
    InFile(Bytes),
}

impl PageRange<'_> {
    fn as_slice(&self) -> &[u8] {
        match self {
            Self::InPage(bytes) => bytes,
            Self::InFile(bytes) => bytes,
        }
    }

    /// Returns a shared handle to a part of these bytes, which belong to `page`.
    fn share(&self, page: &LoadedPage, part: Range<usize>) -> Bytes {
        match self {
            Self::InPage(bytes) => page.bytes.slice_ref(&bytes[part]),
            Self::InFile(bytes) => bytes.slice(part),
        }
    }
}

/// The complete contents of the root bucket or of a bucket other than `key`.
#[derive(Default)]
pub(super) struct SmallBucket {
    /// Whether some leaves were not read, because there are too many.
    pub(super) is_partial: bool,
    pub(super) pairs: Vec<(Bytes, Bytes)>,
    /// The ID and length of each of the bucket's pages.
    pub(super) pages: Vec<(u64, u64)>,
    pub(super) unreadable: u64,
    /// The number of pages whose keys are out of order.
    pub(super) unordered: u64,
}

/// The kind of entry that the leaves of a tree must hold. etcd doesn't nest buckets, so only the
/// root holds buckets.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LeafContents {
    Buckets,
    Values,
}

impl SmallBucket {
    /// Adds the pairs of a leaf. Returns `false` if the page is not a readable leaf.
    pub(super) fn add_leaf(
        &mut self,
        found: &LoadedPage,
        range: &KeyRange<Bytes>,
        contents: LeafContents,
    ) -> bool {
        let page = found.parse().filter(|page| page.flags == LEAF);
        let Some((page, pairs)) = page.zip(found.leaf_entries()) else {
            return false;
        };
        let mut leaves = page.leaf_elements().into_iter().flatten().flatten();
        let is_misflagged =
            leaves.any(|leaf| leaf.is_bucket != (contents == LeafContents::Buckets));
        self.unreadable += u64::from(is_misflagged);
        self.unordered +=
            u64::from(!range.contains_in_order(pairs.iter().map(|(key, _)| key.clone())));
        self.pairs.extend(pairs);
        true
    }
}

impl LoadedPage {
    pub(super) fn parse(&self) -> Option<Page<'_>> {
        Page::read(&self.bytes, self.page_size)
    }

    /// Returns the child page IDs of a branch page, and the children's keys (`None` if any key lies
    /// outside the page). Returns `None` if this is not a valid branch page with at least one
    /// child.
    pub(super) fn branch_children(&self) -> Option<(Vec<u64>, Option<Vec<Bytes>>)> {
        let page = self.parse();
        let page = page.filter(|page| page.flags == BRANCH && page.count > 0)?;
        let keys = page.child_keys()?;
        let keys = keys.map(|key| Some(self.bytes.slice_ref(key?))).collect();
        Some((page.children()?.collect(), keys))
    }

    /// Returns the key-value pairs of a leaf page, or `None` if it is malformed or not fully
    /// loaded.
    pub(super) fn leaf_entries(&self) -> Option<Vec<(Bytes, Bytes)>> {
        let page = self.parse().filter(Page::is_complete)?;
        let pair = |leaf: Option<bbolt::Leaf>| {
            let leaf = leaf?;
            Some((self.bytes.slice(leaf.key), self.bytes.slice(leaf.value)))
        };
        page.leaf_elements()?.map(pair).collect()
    }
}

impl Pager<'_> {
    /// Loads the page with this ID, at least through its element headers. A branch page is loaded
    /// completely, as is any page if `load_all` is set. Returns `None` if the page is invalid or
    /// too large.
    pub(super) fn load_page(
        &self,
        id: u64,
        load_all: bool,
    ) -> Result<Option<LoadedPage>, MissingBytes> {
        if id < 2 || id >= self.pages {
            return Ok(None);
        }
        let offset = id * self.page_size as u64;
        let found = |bytes| LoadedPage {
            bytes,
            offset,
            page_size: self.page_size,
        };
        let read = |bytes: usize| {
            let bytes = bytes as u64;
            self.file.read(ByteRange {
                from: offset,
                bytes,
            })
        };
        let first = read(self.page_size)?;
        let Some(page) = Page::read(&first, self.page_size) else {
            return Ok(None);
        };
        let in_file = page.overflow < self.pages - id;
        let needed = match load_all || page.flags & BRANCH != 0 {
            true => page.size,
            false => page.headers_end(),
        };
        if page.id != id
            || !in_file
            || needed > page.size.min(MAX_PAGE_READ_BYTES.max(self.page_size))
        {
            return Ok(None);
        }
        if needed <= first.len() {
            return Ok(Some(found(first)));
        }
        Ok(Some(found(read(needed)?)))
    }

    /// Reads and validates a whole B+tree, either the root bucket or a bucket other than `key`.
    pub(super) fn read_small_bucket(
        &self,
        root: u64,
        contents: LeafContents,
    ) -> Result<SmallBucket, MissingBytes> {
        let (mut bucket, mut seen) = (SmallBucket::default(), BTreeSet::new());
        let mut level = vec![(root, KeyRange::ALL)];
        while !level.is_empty() {
            let count = level.len();
            let room = MAX_SMALL_BUCKET_PAGES.saturating_sub(seen.len());
            level.retain(|(id, _)| *id < self.pages && seen.insert(*id));
            bucket.unreadable += (count - level.len()) as u64;
            // Only leaves can be this many. They are counted, but not read.
            let unread = level.split_off(room.min(level.len()));
            bucket.is_partial |= !unread.is_empty();
            bucket.pages.extend(unread.iter().map(|(id, _)| (*id, 1)));
            let pages =
                try_map_collecting_missing_ranges(&level, |(id, _)| self.load_page(*id, true))?;
            let mut next_level = Vec::new();
            for ((id, range), found) in level.iter().zip(pages) {
                let found = found.unwrap_or_default();
                let is_readable = match found.branch_children() {
                    Some((children, keys)) => {
                        let ranges = keys.and_then(|keys| range.split(&keys));
                        bucket.unordered += u64::from(ranges.is_none());
                        let ranges = ranges.into_iter().flatten();
                        let ranges = ranges.chain(std::iter::repeat(KeyRange::ALL));
                        next_level.extend(children.into_iter().zip(ranges));
                        true
                    }
                    None => bucket.add_leaf(&found, range, contents),
                };
                let page = found.parse().filter(|_| is_readable);
                bucket
                    .pages
                    .extend(page.map(|page| (*id, 1 + page.overflow)));
                bucket.unreadable += u64::from(!is_readable);
            }
            level = next_level;
        }
        Ok(bucket)
    }

    /// Returns up to `limit` bytes from a range within a page, and reads from the file if the
    /// page's loaded bytes don't cover them.
    fn read_page_range<'p>(
        &self,
        found: &'p LoadedPage,
        range: Range<usize>,
        limit: usize,
    ) -> Result<PageRange<'p>, MissingBytes> {
        let end = range.end.min(range.start.saturating_add(limit));
        if let Some(bytes) = found.bytes.get(range.start..end) {
            return Ok(PageRange::InPage(bytes));
        }
        let bytes = self.file.read(ByteRange {
            from: found.offset + range.start as u64,
            bytes: (end - range.start) as u64,
        });
        bytes.map(PageRange::InFile)
    }

    /// Returns the value of a change on this page.
    pub(super) fn read_value(
        &self,
        found: &LoadedPage,
        change: &Change,
    ) -> Result<Bytes, MissingBytes> {
        let value = self.read_page_range(found, change.value.clone(), usize::MAX)?;
        Ok(value.share(found, 0..change.value.len()))
    }

    /// Parses the changes on a leaf page, including any in overflow pages. Also returns the number
    /// of entries that are unreadable.
    pub(super) fn read_changes(
        &self,
        found: &LoadedPage,
    ) -> Result<(Vec<Change>, u64), MissingBytes> {
        let Some(leaves) = found.parse().and_then(Page::leaf_elements) else {
            return Ok((Vec::new(), 1));
        };
        let mut changes = Vec::with_capacity(leaves.size_hint().1.unwrap_or_default());
        let mut unreadable = 0;
        try_map_collecting_missing_ranges(leaves, |leaf| {
            let change = match leaf {
                Some(leaf) if !leaf.is_bucket => self.read_change(found, leaf)?,
                _ => None,
            };
            match change {
                Some(change) => changes.push(change),
                None => unreadable += 1,
            }
            Ok(())
        })?;
        Ok((changes, unreadable))
    }

    fn read_change(
        &self,
        found: &LoadedPage,
        leaf: bbolt::Leaf,
    ) -> Result<Option<Change>, MissingBytes> {
        let name = self.read_page_range(found, leaf.key.clone(), INITIAL_READ_BYTES)?;
        let Some((revision, is_deletion)) = parse_revision_key(name.as_slice()) else {
            return Ok(None);
        };
        let (from, total_len) = (leaf.value.start, leaf.value.len());
        let mut limit = INITIAL_READ_BYTES.max(found.bytes.len().saturating_sub(from));
        let (wire, head) = loop {
            let wire = self.read_page_range(found, leaf.value.clone(), limit)?;
            match parse_key_value(wire.as_slice(), total_len) {
                Ok(head) => break (wire, head),
                Err(KeyValueError::NeedBytes(needed))
                    if needed > limit && needed < MAX_PAGE_READ_BYTES =>
                {
                    limit = needed;
                }
                Err(_) => return Ok(None),
            }
        };
        let tail = from + head.tail.start..leaf.value.end;
        let lease = match head.tail.is_empty() {
            true => Some(head.lease),
            false => {
                let tail = self.read_page_range(found, tail, INITIAL_READ_BYTES)?;
                parse_lease_id_after_value(tail.as_slice())
            }
        };
        let Some(lease) = lease else {
            return Ok(None);
        };
        Ok(Some(Change {
            mod_revision: revision,
            is_deletion,
            bytes: (leaf.key.len() + total_len) as u64,
            key: wire.share(found, head.key),
            create_revision: head.create_revision,
            version: head.version,
            lease,
            value: from + head.value.start..from + head.value.end,
        }))
    }
}
