//! The file that a defragmentation leaves: etcd puts all pairs into a new one, in their order
//! (`defragdb`), and bbolt lays them out.

use std::mem;

use bbolt::node;

use super::Size;

/// Puts of one transaction (`defragLimit`).
const PUTS_MAX: u64 = 10_000;

/// How full pages get, in tenths (`FillPercent`).
const TENTHS: u64 = 9;

/// Bytes that an element's header takes, and those of a bucket's.
const HEADER: u64 = bbolt::ELEMENT as u64;

/// Bytes of an element on a branch above revisions: its header and 17 bytes of a key.
const BRANCH_ELEMENT: u64 = HEADER + 17;

/// A new file under way. Of each level of a tree only the last node may still change, so no more is
/// kept.
pub struct Defragmented {
    page_bytes: u64,
    pages: u64,
    free: u64,
    /// Pages that are free once the transaction has ended.
    left: u64,
    puts: u64,
    buckets: Vec<Bucket>,
    /// Buckets that stay as they are from now on.
    settled: usize,
    /// Pages that name the buckets.
    root: u64,
}

struct Bucket {
    name_bytes: u64,
    /// The last node of each level, the leaf first.
    levels: Vec<Node>,
}

#[derive(Default)]
struct Node {
    elements: Vec<u64>,
    /// What it takes in the file, if it stands there already.
    pages: u64,
}

impl Defragmented {
    pub const fn new(page_bytes: u64) -> Self {
        Self {
            page_bytes,
            // Two meta pages, a free list and an empty leaf, which the first transaction leaves.
            pages: 4,
            free: 0,
            left: 2,
            puts: 0,
            buckets: Vec::new(),
            settled: 0,
            root: 0,
        }
    }

    /// Begins the next bucket.
    pub fn bucket(&mut self, name: &str) {
        self.buckets.push(Bucket {
            name_bytes: name.len() as u64,
            levels: vec![Node::default()],
        });
    }

    /// Puts the next pair, of so many bytes, into the bucket that was begun last.
    pub fn pair(&mut self, bytes: u64) {
        self.puts += 1;
        if self.puts > PUTS_MAX {
            self.commit();
            self.settled = self.buckets.len().saturating_sub(1);
            self.puts = 0;
        }
        let leaf = self
            .buckets
            .last_mut()
            .and_then(|bucket| bucket.levels.first_mut());
        if let Some(leaf) = leaf {
            leaf.elements.push(HEADER + bytes);
        }
    }

    /// What the file is in the end.
    pub fn size(mut self) -> Size {
        self.commit();
        Size {
            bytes: self.pages * self.page_bytes,
            in_use_bytes: (self.pages - self.free) * self.page_bytes,
        }
    }

    fn commit(&mut self) {
        let mut buckets = mem::take(&mut self.buckets);
        for bucket in &mut buckets[self.settled..] {
            if !bucket.is_inline(self.page_bytes) {
                self.spill(bucket);
            }
        }
        let elements = buckets.iter().map(|bucket| bucket.element(self.page_bytes));
        let elements: Vec<u64> = elements.collect();
        self.left += self.root;
        self.root = node::pages(&elements, self.page_bytes);
        self.take(self.root);
        self.free += mem::take(&mut self.left);
        self.buckets = buckets;
    }

    /// Writes what changed of a tree: the last node of each level, cut into pages.
    fn spill(&mut self, bucket: &mut Bucket) {
        let mut level = 0;
        while let Some(node) = bucket.levels.get_mut(level) {
            let parts = node::split(&node.elements, self.page_bytes, TENTHS);
            let more = parts.len() - 1;
            self.left += node.pages;
            for part in &parts {
                node.pages = node::pages(part, self.page_bytes);
                self.take(node.pages);
            }
            node.elements = parts.last().map(|part| part.to_vec()).unwrap_or_default();
            level += 1;
            match bucket.levels.get_mut(level) {
                Some(above) => above
                    .elements
                    .resize(above.elements.len() + more, BRANCH_ELEMENT),
                None if more > 0 => bucket.levels.push(Node {
                    elements: vec![BRANCH_ELEMENT; more + 1],
                    pages: 0,
                }),
                None => {}
            }
        }
    }

    /// Free pages are taken first.
    const fn take(&mut self, pages: u64) {
        match self.free.checked_sub(pages) {
            Some(free) => self.free = free,
            None => self.pages += pages,
        }
    }
}

impl Bucket {
    /// Whether it stands in its own entry (`inlineable`).
    fn is_inline(&self, page_bytes: u64) -> bool {
        let [leaf] = &self.levels[..] else {
            return false;
        };
        leaf.pages == 0 && node::bytes(&leaf.elements) <= page_bytes / 4
    }

    /// What its entry takes among the others.
    fn element(&self, page_bytes: u64) -> u64 {
        let inline = match self.levels.first() {
            Some(leaf) if self.is_inline(page_bytes) => node::bytes(&leaf.elements),
            _ => 0,
        };
        2 * HEADER + self.name_bytes + inline
    }
}
