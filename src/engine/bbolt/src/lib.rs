//! The page format of bbolt, the database that etcd uses as its backend.
//!
//! This crate does no I/O. The caller passes in the bytes of a page, and `Meta` or `Page` reports
//! its contents and the pages it refers to. The crate must not depend on what etcd stores in its
//! buckets.
//!
//! The input is untrusted. An element that extends beyond its page is reported as corrupt and never
//! causes a panic.

mod meta;
pub mod node;
mod page;

pub use meta::{ImageError, MAGIC, META_CHECKSUMMED_BYTES, Meta, NO_FREELIST, VERSION, fnv};
pub use page::{
    BRANCH, ELEMENT_HEADER_BYTES, FREELIST, LEAF, Leaf, META_PAGE, PAGE_HEADER_BYTES, Page,
};

/// Reads a little-endian `u16` at the given offset, or returns `None` if it is out of bounds.
pub fn read_u16(bytes: &[u8], offset: usize) -> Option<u16> {
    let bytes = bytes.get(offset..offset.checked_add(2)?)?.try_into().ok()?;
    Some(u16::from_le_bytes(bytes))
}

/// Reads a little-endian `u32` at the given offset, or returns `None` if it is out of bounds.
pub fn read_u32(bytes: &[u8], offset: usize) -> Option<u32> {
    let bytes = bytes.get(offset..offset.checked_add(4)?)?.try_into().ok()?;
    Some(u32::from_le_bytes(bytes))
}

/// Reads a little-endian `u64` at the given offset, or returns `None` if it is out of bounds.
pub fn read_u64(bytes: &[u8], offset: usize) -> Option<u64> {
    let bytes = bytes.get(offset..offset.checked_add(8)?)?.try_into().ok()?;
    Some(u64::from_le_bytes(bytes))
}
