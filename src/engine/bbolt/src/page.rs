//! Parses a bbolt page: its header, and the element headers that locate keys and values. The
//! overflow pages don't have to be loaded for this.

use std::ops::Range;

use super::{read_u16, read_u32, read_u64};

/// The size of a page header in bytes.
pub const PAGE_HEADER_BYTES: usize = 16;
/// The size of an element header in bytes, which is the same for branch and leaf pages.
pub const ELEMENT_HEADER_BYTES: usize = 16;

/// The page flag that marks a branch page. The following constants mark the other page types.
pub const BRANCH: u16 = 0x01;
pub const LEAF: u16 = 0x02;
pub const META_PAGE: u16 = 0x04;
pub const FREELIST: u16 = 0x10;

/// A bbolt page. Its bytes may be only partly loaded, starting from the header.
#[derive(Clone, Copy, Debug)]
pub struct Page<'a> {
    /// The page ID stored in the page header.
    pub id: u64,
    pub flags: u16,
    /// The number of elements on the page.
    pub count: usize,
    /// The number of overflow pages that follow this page and belong to it.
    pub overflow: u64,
    /// The size of the page in bytes, including its overflow pages.
    pub size: usize,
    /// The loaded bytes of the page, which may be fewer than `size`.
    pub bytes: &'a [u8],
}

/// An element of a leaf page, with the byte ranges of its key and value within the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leaf {
    pub is_bucket: bool,
    pub key: Range<usize>,
    pub value: Range<usize>,
}

impl<'a> Page<'a> {
    /// Parses the page that starts at `bytes`, ignoring any bytes past its end. Returns `None` if
    /// the header is incomplete or the page size overflows.
    pub fn read(bytes: &'a [u8], page_size: usize) -> Option<Self> {
        let overflow = u64::from(read_u32(bytes, 12)?);
        let size = usize::try_from(overflow + 1).ok()?.checked_mul(page_size)?;
        Some(Self {
            id: read_u64(bytes, 0)?,
            flags: read_u16(bytes, 8)?,
            count: usize::from(read_u16(bytes, 10)?),
            overflow,
            size,
            bytes: bytes.get(..size).unwrap_or(bytes),
        })
    }

    /// Returns whether all bytes of the page are loaded, including its overflow pages.
    pub const fn is_complete(&self) -> bool {
        self.bytes.len() == self.size
    }

    /// Returns the offset within the page at which the element headers end.
    pub const fn headers_end(&self) -> usize {
        PAGE_HEADER_BYTES + self.count * ELEMENT_HEADER_BYTES
    }

    /// Iterates over the element headers, or returns `None` if they are not all loaded.
    fn element_headers(
        self,
    ) -> Option<impl DoubleEndedIterator<Item = &'a [u8]> + ExactSizeIterator + Clone> {
        let headers = self.bytes.get(PAGE_HEADER_BYTES..self.headers_end())?;
        let (headers, _) = headers.as_chunks::<ELEMENT_HEADER_BYTES>();
        Some(headers.iter().map(|header| &header[..]))
    }

    /// Iterates over the child page IDs of a branch page, or returns `None` if the element headers
    /// are not all loaded.
    pub fn children(self) -> Option<impl DoubleEndedIterator<Item = u64> + use<'a>> {
        let child = |header: &[u8]| read_u64(header, 8).unwrap_or_default();
        Some(self.element_headers()?.map(child))
    }

    /// Iterates over the keys of a branch page. Each key is less than or equal to the first key of
    /// the child page that it points to. A key that lies outside the loaded bytes is yielded as
    /// `None`.
    pub fn child_keys(self) -> Option<impl Iterator<Item = Option<&'a [u8]>>> {
        let key = move |(index, header): (usize, &[u8])| {
            let from = (PAGE_HEADER_BYTES + index * ELEMENT_HEADER_BYTES)
                .checked_add(read_u32(header, 0)? as usize)?;
            let to = from.checked_add(read_u32(header, 4)? as usize)?;
            self.bytes.get(from..to)
        };
        Some(self.element_headers()?.enumerate().map(key))
    }

    /// Iterates over the elements of a leaf page, or returns `None` if the element headers are not
    /// all loaded. An element that doesn't fit in the page is yielded as `None` and ends the
    /// iteration.
    pub fn leaf_elements(self) -> Option<impl Iterator<Item = Option<Leaf>> + use<'a>> {
        // Elements never overlap, so their total size can't exceed the page size.
        let mut remaining = Some(self.size);
        let leaf = move |(index, header): (usize, &[u8])| {
            let part = |at| usize::try_from(read_u32(header, at)?).ok();
            let (position, key, value) = (part(4)?, part(8)?, part(12)?);
            remaining = remaining?.checked_sub(key.checked_add(value)?);
            remaining?;
            let key_from =
                (PAGE_HEADER_BYTES + index * ELEMENT_HEADER_BYTES).checked_add(position)?;
            let value_from = key_from.checked_add(key)?;
            let end = value_from.checked_add(value)?;
            (end <= self.size).then(|| Leaf {
                is_bucket: header[0] & 1 == 1,
                key: key_from..value_from,
                value: value_from..end,
            })
        };
        let mut intact = true;
        let until_damage =
            move |leaf: &Option<Leaf>| std::mem::replace(&mut intact, leaf.is_some());
        let leaves = self.element_headers()?.enumerate().map(leaf);
        Some(leaves.take_while(until_damage))
    }

    /// Returns the page IDs listed on a freelist page, or `None` if this is not a freelist page or
    /// the list is truncated.
    pub fn free_page_ids(self) -> Option<Vec<u64>> {
        let list = self.bytes.get(PAGE_HEADER_BYTES..)?;
        // If the length doesn't fit in the header's count field, it is stored as the first list
        // element.
        let (skip, count) = match self.count {
            0xFFFF => (1, usize::try_from(read_u64(list, 0)?).ok()?),
            count => (0, count),
        };
        if self.flags & FREELIST == 0 || count > list.len() / 8 {
            return None;
        }
        (skip..skip + count)
            .map(|at| read_u64(list, at * 8))
            .collect()
    }
}
