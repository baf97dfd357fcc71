//! The leaves that a compaction leaves: etcd deletes what was overwritten, a thousand revisions in
//! a transaction (`scheduleCompaction`), and bbolt joins pages that are nearly empty.

use bbolt::{ELEMENT, node};

use super::Size;

/// Revisions of one transaction (`CompactionBatchLimit`).
const REVISIONS_MAX: u64 = 1000;

/// How full the parts of a joined node get, in tenths.
const TENTHS: u64 = 5;

/// How the pages of a file are used.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Pages {
    pub page_bytes: u64,
    /// All up to the last one in use.
    pub all: u64,
    pub in_use: u64,
    /// Branches of the bucket `key`, among them.
    pub branches: u64,
}

/// A bucket `key` from which revisions are deleted, from its first leaf on.
pub struct Compacted {
    before: Pages,
    /// Pages of the file, which grows if too few are free.
    all: u64,
    in_use: u64,
    leaves_before: u64,
    leaves: u64,
    seen: u64,
    /// Leaves that this transaction may still change.
    window: Vec<Leaf>,
}

struct Leaf {
    elements: Vec<u64>,
    pages: u64,
    /// Something was deleted from it.
    is_smaller: bool,
    is_written: bool,
}

impl Compacted {
    pub const fn new(before: Pages) -> Self {
        Self {
            before,
            all: before.all,
            in_use: before.in_use,
            leaves_before: 0,
            leaves: 0,
            seen: 0,
            window: Vec::new(),
        }
    }

    /// The next leaf: its pages, the revisions on it, and the bytes of each pair that stays.
    pub fn leaf(&mut self, pages: u64, revisions: u64, stay: &[u64]) {
        let is_smaller = stay.len() as u64 != revisions;
        self.window.push(Leaf {
            elements: stay.iter().map(|bytes| ELEMENT as u64 + bytes).collect(),
            pages,
            is_smaller,
            is_written: is_smaller,
        });
        self.leaves_before += 1;
        self.seen += revisions;
        if self.seen >= REVISIONS_MAX {
            self.seen = 0;
            self.commit();
            // The next one may still be joined to the last.
            let done = self.window.len().saturating_sub(1);
            self.leaves += done as u64;
            self.window.drain(..done);
        }
    }

    /// What the file is in the end, once something else was written.
    pub fn size(mut self) -> Size {
        self.commit();
        self.leaves += self.window.len() as u64;
        let gone = self.leaves_before.saturating_sub(self.leaves);
        let gone = self.before.branches * gone / self.leaves_before.max(1);
        Size {
            bytes: self.all * self.before.page_bytes,
            in_use_bytes: self.in_use.saturating_sub(gone) * self.before.page_bytes,
        }
    }

    fn commit(&mut self) {
        let before: u64 = self.window.iter().map(|leaf| leaf.pages).sum();
        let mut written = 1;
        let mut leaves = Vec::new();
        for leaf in joined(std::mem::take(&mut self.window), self.before.page_bytes) {
            if !leaf.is_written {
                leaves.push(leaf);
                continue;
            }
            for part in node::split(&leaf.elements, self.before.page_bytes, TENTHS) {
                let pages = node::pages(part, self.before.page_bytes);
                written += pages;
                leaves.push(Leaf {
                    elements: part.to_vec(),
                    pages,
                    is_smaller: false,
                    is_written: false,
                });
            }
        }
        // New pages are written before old ones are free.
        self.all = self.all.max(self.in_use + written);
        let after: u64 = leaves.iter().map(|leaf| leaf.pages).sum();
        self.in_use = (self.in_use + after).saturating_sub(before);
        self.window = leaves;
    }
}

/// Joins leaves that are nearly empty to the one before them (`node.rebalance`).
fn joined(window: Vec<Leaf>, page_bytes: u64) -> Vec<Leaf> {
    let mut leaves: Vec<Leaf> = Vec::new();
    let mut first_waits = false;
    for leaf in window {
        let is_small = leaf.is_smaller
            && (leaf.elements.len() <= 1 || node::bytes(&leaf.elements) <= page_bytes / 4);
        match leaves.last_mut() {
            _ if is_small && leaf.elements.is_empty() => {}
            Some(last) if is_small || first_waits => {
                last.elements.extend(leaf.elements);
                last.is_written = true;
                first_waits = false;
            }
            _ => {
                first_waits = is_small;
                leaves.push(leaf);
            }
        }
    }
    leaves
}
