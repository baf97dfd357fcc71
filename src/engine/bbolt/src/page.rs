//! A page: its header, and its elements' headers with where their keys and values are. What it runs
//! over into need not be there for that.

use std::ops::Range;

use super::{half, number, word};

/// Bytes of a page's own header.
pub const HEADER: usize = 16;
/// Bytes of an element's header, on a branch and on a leaf.
pub const ELEMENT: usize = 16;

/// Flags of a page.
pub const BRANCH: u16 = 0x01;
pub const LEAF: u16 = 0x02;
pub const META_PAGE: u16 = 0x04;
pub const FREELIST: u16 = 0x10;

/// A page, of which the first bytes are there.
#[derive(Clone, Copy, Debug)]
pub struct Page<'a> {
    /// Its number, as it says itself.
    pub id: u64,
    pub flags: u16,
    /// Elements.
    pub count: usize,
    /// Pages behind it that are part of it.
    pub overflow: u64,
    /// All its bytes in the file.
    pub size: usize,
    /// Those that are there.
    pub bytes: &'a [u8],
}

/// An element of a leaf: where in its page key and value are.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leaf {
    pub is_bucket: bool,
    pub key: Range<usize>,
    pub value: Range<usize>,
}

impl<'a> Page<'a> {
    /// The page that begins with these bytes; those behind its end are left away.
    pub fn read(bytes: &'a [u8], page_size: usize) -> Option<Self> {
        let overflow = u64::from(word(bytes, 12)?);
        let size = usize::try_from(overflow + 1).ok()?.checked_mul(page_size)?;
        Some(Self {
            id: number(bytes, 0)?,
            flags: half(bytes, 8)?,
            count: usize::from(half(bytes, 10)?),
            overflow,
            size,
            bytes: bytes.get(..size).unwrap_or(bytes),
        })
    }

    /// Whether all its bytes are there.
    pub const fn is_whole(&self) -> bool {
        self.bytes.len() == self.size
    }

    /// Bytes that its elements' headers reach to.
    pub const fn headers_end(&self) -> usize {
        HEADER + self.count * ELEMENT
    }

    /// Its elements' headers.
    fn headers(self) -> Option<std::slice::ChunksExact<'a, u8>> {
        let headers = self.bytes.get(HEADER..self.headers_end())?;
        Some(headers.chunks_exact(ELEMENT))
    }

    /// Where the children of a branch are; nothing unless all headers are there.
    pub fn children(self) -> Option<impl DoubleEndedIterator<Item = u64> + use<'a>> {
        let child = |header: &[u8]| number(header, 8).unwrap_or_default();
        Some(self.headers()?.map(child))
    }

    /// The keys of a branch: each is at most the first one of its child. Nothing in the place of
    /// one that isn't there.
    pub fn child_keys(self) -> Option<impl Iterator<Item = Option<&'a [u8]>>> {
        let key = move |(place, header): (usize, &[u8])| {
            let from = (HEADER + place * ELEMENT).checked_add(word(header, 0)? as usize)?;
            let to = from.checked_add(word(header, 4)? as usize)?;
            self.bytes.get(from..to)
        };
        Some(self.headers()?.enumerate().map(key))
    }

    /// The elements of a leaf; nothing unless all headers are there. In the place of one that does
    /// not lie within the page stands nothing, and behind it none comes.
    pub fn leaves(self) -> Option<impl Iterator<Item = Option<Leaf>> + use<'a>> {
        // No two elements share bytes, so all of them are no more than the page.
        let mut room = Some(self.size);
        let leaf = move |(place, header): (usize, &[u8])| {
            let part = |at| usize::try_from(word(header, at)?).ok();
            let (position, key, value) = (part(4)?, part(8)?, part(12)?);
            room = room?.checked_sub(key.checked_add(value)?);
            room?;
            let key_from = (HEADER + place * ELEMENT).checked_add(position)?;
            let value_from = key_from.checked_add(key)?;
            let end = value_from.checked_add(value)?;
            (end <= self.size).then(|| Leaf {
                is_bucket: header[0] & 1 == 1,
                key: key_from..value_from,
                value: value_from..end,
            })
        };
        let mut sound = true;
        let until_damage = move |leaf: &Option<Leaf>| std::mem::replace(&mut sound, leaf.is_some());
        let leaves = self.headers()?.enumerate().map(leaf);
        Some(leaves.take_while(until_damage))
    }

    /// The numbers of the free pages that a freelist page names.
    pub fn free(self) -> Option<Vec<u64>> {
        let list = self.bytes.get(HEADER..)?;
        // A list too long for the count in the header begins with its length.
        let (skip, count) = match self.count {
            0xFFFF => (1, usize::try_from(number(list, 0)?).ok()?),
            count => (0, count),
        };
        if self.flags & FREELIST == 0 || count > list.len() / 8 {
            return None;
        }
        (skip..skip + count)
            .map(|at| number(list, at * 8))
            .collect()
    }
}
