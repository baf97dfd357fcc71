//! The format of a bbolt database, etcd's backend, page by page: whoever reads one brings the bytes
//! of a page and learns where the next ones lie. It must not know what buckets mean.
//!
//! Any bytes may come: an element that does not lie within its page is damage, never a panic.

mod meta;
pub mod node;
mod page;

pub use meta::{ImageError, MAGIC, META, Meta, NO_FREELIST, VERSION, fnv};
pub use page::{BRANCH, ELEMENT, FREELIST, HEADER, LEAF, Leaf, META_PAGE, Page};

/// The little-endian number of 2 bytes at this place.
pub fn half(bytes: &[u8], at: usize) -> Option<u16> {
    let bytes = bytes.get(at..at.checked_add(2)?)?.try_into().ok()?;
    Some(u16::from_le_bytes(bytes))
}

/// The little-endian number of 4 bytes at this place.
pub fn word(bytes: &[u8], at: usize) -> Option<u32> {
    let bytes = bytes.get(at..at.checked_add(4)?)?.try_into().ok()?;
    Some(u32::from_le_bytes(bytes))
}

/// The little-endian number of 8 bytes at this place.
pub fn number(bytes: &[u8], at: usize) -> Option<u64> {
    let bytes = bytes.get(at..at.checked_add(8)?)?.try_into().ok()?;
    Some(u64::from_le_bytes(bytes))
}
