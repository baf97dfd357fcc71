//! A file that was found: its pages stay where they are.

use super::{Free, Leaf, Pages, Span, Store};
use units::Arrange;

/// How the pages of a file are used.
#[derive(Clone, Debug, Default)]
pub(crate) struct Layout {
    pub(crate) total: u64,
    /// The leaves of the bucket `key`, in order.
    pub(crate) leaves: Vec<KeyLeaf>,
    pub(crate) branches: Vec<Span>,
    /// Those of the root and of the other buckets.
    pub(crate) others: Vec<Span>,
}

/// A leaf of the bucket `key`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct KeyLeaf {
    pub(crate) changes: usize,
    pub(crate) span: Span,
}

impl Pages {
    /// The file of a store that was read from it; `None` if they don't belong together.
    pub(crate) fn found(store: &Store, layout: Layout) -> Option<Self> {
        let Layout {
            total,
            leaves,
            branches,
            others,
        } = layout;
        let mut pages = Self {
            total,
            branches,
            others,
            through: store.last_position(),
            compacted: store.compacted_position(),
            ..Self::empty()
        };
        let mut from = 1;
        for KeyLeaf { changes, span } in leaves {
            pages.leaves.push_back(Leaf { from, span });
            from += u32::try_from(changes).ok()?;
        }
        pages.free = pages.gaps();
        pages.spare = pages.free.len();
        (from == pages.through + 1).then_some(pages)
    }

    /// What is used for nothing, but for the two first pages.
    fn gaps(&self) -> Free {
        let leaves = self.leaves.iter().map(|leaf| leaf.span);
        let others = self.branches.iter().chain(&self.others).copied();
        let mut taken: Vec<Span> = leaves.chain(others).collect();
        taken.arrange();
        let (mut free, mut next) = (Free::new(), 2);
        let end = Span {
            first: self.total,
            pages: 0,
        };
        for span in taken.into_iter().chain([end]) {
            free.leave(Span {
                first: next,
                pages: span.first.saturating_sub(next),
            });
            next = next.max(span.first + span.pages);
        }
        free.release();
        free
    }
}
