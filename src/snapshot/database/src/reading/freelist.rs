//! Reads the list of free pages, if the database stores one. etcd stores none on Linux.

use bbolt::{FREELIST, HEADER, Page, number};

use super::{pages::Paged, walk::Walk};
use crate::{Absent, Span};

/// A stored freelist.
pub(super) struct Freelist {
    /// The list's own first page, and how many pages it takes.
    page: u64,
    length: u64,
    /// Sorted page IDs.
    free: Vec<u64>,
}

impl Freelist {
    /// Reads the freelist at page `id`. Returns `None` if that page is not a valid freelist.
    pub(super) fn read(paged: &Paged<'_>, id: u64) -> Result<Option<Self>, Absent> {
        if !(2..paged.pages).contains(&id) {
            return Ok(None);
        }
        let from = id * paged.page_size as u64;
        let read = |bytes| paged.file.read(Span { from, bytes });
        let head = read(HEADER as u64 + 8)?;
        let is_valid = |page: &Page<'_>| {
            page.id == id && page.flags == FREELIST && page.overflow < paged.pages - id
        };
        let Some(page) = Page::read(&head, paged.page_size).filter(is_valid) else {
            return Ok(None);
        };
        // A count that doesn't fit into the header is stored as the first entry.
        let entries = match page.count {
            0xFFFF => number(&head, HEADER).unwrap_or_default().min(paged.pages) + 1,
            count => count as u64,
        };
        let bytes = read((HEADER as u64 + 8 * entries).min(page.size as u64))?;
        let free = Page::read(&bytes, paged.page_size).and_then(Page::free);
        Ok(free.map(|mut free| {
            free.sort_unstable();
            Self {
                page: id,
                length: 1 + page.overflow,
                free,
            }
        }))
    }

    /// Returns whether the list names exactly the pages that a finished walk did not reach.
    pub(super) fn matches(&self, walk: &Walk, pages: u64) -> bool {
        let own = self.page..self.page + self.length;
        let unused = (2..pages).filter(|page| !walk.is_used(*page) && !own.contains(page));
        unused.eq(self.free.iter().copied()) && !own.clone().any(|page| walk.is_used(page))
    }
}
