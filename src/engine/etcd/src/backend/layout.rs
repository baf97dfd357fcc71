//! Where a database's pages lie. It must not know what stands in its buckets, only which is `key`.

use bbolt::{BRANCH, LEAF, Page, number};

use super::{
    Image,
    image::{inline, leaves},
};
use crate::pages::{KeyLeaf, Layout, PAGE, Span};

impl Image {
    /// How the pages of a whole database are used; `None` where its pages are smaller than ours.
    pub(super) fn layout(&self) -> Option<Layout> {
        if !(self.meta.page_size as u64).is_multiple_of(PAGE) {
            return None;
        }
        let mut layout = Layout {
            total: self.size() / PAGE,
            ..Layout::default()
        };
        let mut buckets = Vec::new();
        self.walk(self.meta.root, &mut |id, page| {
            layout.others.push(self.span(id, page));
            if page.flags & LEAF != 0 {
                buckets.extend(leaves(&self.bytes, page).into_iter().flatten());
            }
        })?;
        for bucket in buckets.iter().filter(|leaf| leaf.is_bucket) {
            let is_key = bucket.key == b"key"[..];
            match number(&bucket.value, 0)? {
                0 if is_key => layout.leaves.push(KeyLeaf {
                    changes: inline(&bucket.value.slice(16..))?.len(),
                    span: Span::default(),
                }),
                0 => {}
                root => self.walk(root, &mut |id, page| {
                    let span = self.span(id, page);
                    if !is_key {
                        layout.others.push(span);
                    } else if page.flags & LEAF != 0 {
                        let changes = page.count;
                        layout.leaves.push(KeyLeaf { changes, span });
                    } else {
                        layout.branches.push(span);
                    }
                })?,
            }
        }
        Some(layout)
    }

    /// Shows all pages below one, in order. There are no circles in what was read whole.
    fn walk(&self, root: u64, show: &mut impl FnMut(u64, Page<'_>)) -> Option<()> {
        let mut waiting = vec![root];
        while let Some(id) = waiting.pop() {
            let page = self.page(id)?;
            show(id, page);
            if page.flags & BRANCH != 0 {
                waiting.extend(page.children()?.rev());
            }
        }
        Some(())
    }

    /// A page's place in pages of ours.
    const fn span(&self, id: u64, page: Page<'_>) -> Span {
        let each = self.meta.page_size as u64 / PAGE;
        Span {
            first: id * each,
            pages: (page.overflow + 1) * each,
        }
    }
}
