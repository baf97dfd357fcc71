//! A bbolt database image, opened as bbolt opens a file. It must not know what buckets mean.

use bytes::Bytes;

pub use bbolt::ImageError;
use bbolt::{Meta, Page};

/// What bbolt reads before it knows the size of a page.
const FIRST_READ: usize = 0x1000;

/// An open database.
#[derive(Clone, Debug)]
pub struct Image {
    pub(super) bytes: Bytes,
    pub(super) meta: Meta,
}

/// One element of a leaf.
pub(super) struct Leaf {
    pub(super) is_bucket: bool,
    pub(super) key: Bytes,
    pub(super) value: Bytes,
}

impl Image {
    /// Opens a database (`bbolt.Open`).
    ///
    /// # Errors
    /// [`ImageError`].
    pub fn open(bytes: Bytes) -> Result<Self, ImageError> {
        if bytes.is_empty() {
            return Err(ImageError::Empty);
        }
        if bytes.len() < FIRST_READ {
            return Err(ImageError::Invalid);
        }
        let first = Meta::read(&bytes);
        let page_size = first.map_or(FIRST_READ, |meta| meta.page_size);
        if bytes.len() < page_size * 2 {
            return Err(ImageError::TooSmall);
        }
        let meta = Meta::newer(first, Meta::read(&bytes[page_size..]))?;
        Ok(Self { bytes, meta })
    }

    /// Bytes of the database, as it says itself; the file may be longer.
    pub const fn size(&self) -> u64 {
        let page_size = self.meta.page_size as u64;
        self.meta.high_water.saturating_mul(page_size)
    }

    /// What newer releases of bbolt say of the first two pages where they are no pages at all.
    pub fn odd_meta_page(&self) -> Option<String> {
        let pages = [0, 1].into_iter().filter_map(|id| self.page(id));
        let odd = |page: &Page<'_>| !matches!(page.flags, 0x01 | 0x02 | 0x04 | 0x10);
        let Page { id, flags, .. } = pages.into_iter().find(odd)?;
        Some(format!(
            "assertion failed: page {id}: has unexpected type/flags: {flags:x}"
        ))
    }

    /// A page that lies within the file.
    pub(super) fn page(&self, id: u64) -> Option<Page<'_>> {
        let size = self.meta.page_size;
        let start = usize::try_from(id).ok()?.checked_mul(size)?;
        Page::read(self.bytes.get(start..)?, size).filter(Page::is_whole)
    }
}

/// The elements of a leaf within `bytes`; what they hold points there.
pub(super) fn leaves(bytes: &Bytes, page: Page<'_>) -> Option<Vec<Leaf>> {
    let part = |range| bytes.slice_ref(&page.bytes[range]);
    let leaf = |leaf: Option<bbolt::Leaf>| {
        let bbolt::Leaf {
            is_bucket,
            key,
            value,
        } = leaf?;
        Some(Leaf {
            is_bucket,
            key: part(key),
            value: part(value),
        })
    };
    page.leaves()?.map(leaf).collect()
}

/// The elements of the leaf in the value of an inline bucket.
pub(super) fn inline(value: &Bytes) -> Option<Vec<Leaf>> {
    // A page without an element may end with its header.
    let page = Page::read(value, value.len()).filter(Page::is_whole)?;
    leaves(value, page)
}
