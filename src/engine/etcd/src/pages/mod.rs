//! The backend's file in pages, as etcd's database takes and frees them (`go.etcd.io/bbolt`,
//! `mvcc/backend`): what `dbSize`, `dbSizeInUse` and the quota go by. It must not know what stands
//! in the pages, only how large it is.
//!
//! Nothing is written over. A batch writes each page that it changes anew, into one that is free
//! or at the end of the file, and what it leaves is free for the next batch. So the file grows by
//! more than what is put into it, and shrinks only when it is rewritten.

mod free;
mod layout;

use self::free::Free;
pub(super) use self::{
    free::Span,
    layout::{KeyLeaf, Layout},
};
use super::{State, store::Store};
use bbolt::node;
use units::{List, StateHash};

/// Bytes of a page.
pub(super) const PAGE: u64 = 4096;
/// A bucket up to this size stands in its entry among the others.
const INLINE: u64 = PAGE / 4;
/// Pages of a file with nothing in it: two that say where everything is, and two that the first
/// batch leaves.
const EMPTY: u64 = 4;
/// Pages of the file of a member that has just begun, after its first batches.
const BEGUN: u64 = 7;
/// How full the first of two leaves gets at most, in tenths, as keys come in order.
const TENTHS: u64 = 9;
/// Children of a branch that is full.
const CHILDREN: usize = 111;

/// What a page is for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PageKind {
    /// Holds changes, or the way to them.
    Key,
    /// Holds the other buckets, or says where everything is.
    Other,
    /// Left by the last batch, free for the next.
    Left,
    #[default]
    Free,
}

/// A leaf of the bucket `key`.
#[derive(Clone, Copy, Debug)]
struct Leaf {
    /// The place in the history of the first change in it.
    from: u32,
    span: Span,
}

/// The file.
#[derive(Clone, Debug)]
pub(super) struct Pages {
    /// How many it has.
    total: u64,
    /// Those that the last batch found free and did not take.
    spare: u64,
    free: Free,
    /// The leaves of the bucket `key`, in order.
    leaves: List<Leaf>,
    /// The branches above them.
    branches: Vec<Span>,
    /// The root with the small buckets in it, and what other buckets have.
    others: Vec<Span>,
    /// The last change of the history that stands in the file.
    through: u32,
    /// The last change that a compaction saw when the last batch was written.
    compacted: u32,
}

impl Default for Pages {
    fn default() -> Self {
        let mut pages = Self::empty();
        let root = pages.take(1);
        pages.others.push(root);
        pages.lengthen(BEGUN);
        pages.spare = 1;
        pages
    }
}

impl Pages {
    const fn empty() -> Self {
        Self {
            total: EMPTY,
            spare: 0,
            free: Free::new(),
            leaves: List::new(),
            branches: Vec::new(),
            others: Vec::new(),
            through: 0,
            compacted: 0,
        }
    }

    /// A file that is written at once, of at least `total` pages.
    pub(super) fn packed(store: &Store, others: usize, total: u64) -> Self {
        let mut pages = Self::empty();
        pages.write(store, others);
        pages.lengthen(total);
        pages.spare = pages.free.len();
        pages
    }

    /// Makes room at the end, and of the pages that an empty file had.
    fn lengthen(&mut self, total: u64) {
        let total = total.max(self.total);
        for (first, end) in [(2, EMPTY), (self.total, total)] {
            let pages = end - first;
            self.free.leave(Span { first, pages });
        }
        self.total = total;
        self.free.release();
    }

    /// Bytes of the file.
    pub(super) const fn size(&self) -> u64 {
        self.total * PAGE
    }

    /// Bytes of it that are in use, or were when the last batch was written.
    pub(super) const fn in_use(&self) -> u64 {
        (self.total - self.spare) * PAGE
    }

    /// What its pages are for, as pages in a row: first, how many, what; in no order.
    pub(super) fn uses(&self) -> impl Iterator<Item = (u64, u64, PageKind)> {
        let of = |kind: PageKind| move |span: &Span| (span.first, span.pages, kind);
        let leaves = self.leaves.iter().map(|leaf| &leaf.span);
        let keys = leaves.chain(&self.branches).map(of(PageKind::Key));
        let others = self.others.iter().map(of(PageKind::Other));
        let (free, left) = self.free.parts();
        let free = free.iter().map(of(PageKind::Free));
        let meta = std::iter::once((0, 2, PageKind::Other));
        meta.chain(keys)
            .chain(others)
            .chain(free)
            .chain(left.iter().map(of(PageKind::Left)))
    }

    /// Writes a batch: all that changed since the last one.
    pub(super) fn write(&mut self, store: &Store, others: usize) {
        self.free.release();
        let (from, touched) = self.touched(store);
        self.write_leaves(store, from, &touched);
        let above = self.leaves.len() - from.min(self.leaves.len());
        let mut wanted = 0;
        let mut level = self.leaves.len();
        while level > 1 {
            level = level.div_ceil(CHILDREN);
            wanted += level;
        }
        let anew = if touched.is_empty() {
            0
        } else {
            above.div_ceil(CHILDREN) + 1
        };
        let branches = std::mem::take(&mut self.branches);
        self.branches = self.rewrite(branches, wanted, anew);
        let before = std::mem::take(&mut self.others);
        self.others = self.rewrite(before, others, 1);
        self.through = store.last_position();
        self.compacted = store.compacted_position();
        self.spare = self.free.len();
    }

    /// The leaves to write anew, in order, and the first of them.
    fn touched(&self, store: &Store) -> (usize, Vec<usize>) {
        let mut touched: Vec<usize> = store
            .dropped_since(self.compacted)
            .filter(|position| *position <= self.through)
            .map(|position| self.leaf_of(position))
            .collect();
        if store.last_position() > self.through {
            touched.push(self.leaves.len().saturating_sub(1));
        }
        touched.sort_unstable();
        touched.dedup();
        (
            touched.first().copied().unwrap_or(self.leaves.len()),
            touched,
        )
    }

    fn leaf_of(&self, position: u32) -> usize {
        let after = self.leaves.partition_point(|leaf| leaf.from <= position);
        after.saturating_sub(1)
    }

    fn write_leaves(&mut self, store: &Store, from: usize, touched: &[usize]) {
        let old: Vec<Leaf> = self.leaves.iter().skip(from).copied().collect();
        self.leaves.truncate(from);
        let last = store.last_position();
        let mut begin = old.first().map_or(self.through + 1, |leaf| leaf.from);
        for (place, leaf) in old.iter().enumerate() {
            let end = old.get(place + 1).map_or(last + 1, |next| next.from);
            let same = begin == leaf.from && touched.binary_search(&(from + place)).is_err();
            begin = if same {
                self.leaves.push_back(*leaf);
                end
            } else {
                self.free.leave(leaf.span);
                self.write_leaf(store, (begin, end), end > last)
            };
        }
        if old.is_empty() && begin <= last {
            self.write_leaf(store, (begin, last + 1), true);
        }
    }

    /// Writes the changes in `[from, end)`; gives where the next leaf begins.
    fn write_leaf(&mut self, store: &Store, (mut from, end): (u32, u32), at_end: bool) -> u32 {
        let mut items = store.items(from..end);
        if items.is_empty() {
            return end;
        }
        let size = node::bytes(&sizes(&items));
        if !at_end && (items.len() < 2 || size <= INLINE) {
            // Too little for a leaf goes to the one before it, or else to the one behind it.
            let Some(before) = self.leaves.pop_back() else {
                return from;
            };
            self.free.leave(before.span);
            from = before.from;
            items = store.items(from..end);
        }
        let alone = at_end && self.leaves.is_empty();
        let (sizes, mut place) = (sizes(&items), 0);
        for leaf in node::split(&sizes, PAGE, TENTHS) {
            let size = node::bytes(leaf);
            let inline = alone && size <= INLINE;
            let span = self.take(if inline { 0 } else { size.div_ceil(PAGE) });
            let from = items[place].0;
            self.leaves.push_back(Leaf { from, span });
            place += leaf.len();
        }
        end
    }

    /// Writes the last `anew` of some spans of one page each anew, and makes them `wanted`.
    fn rewrite(&mut self, mut spans: Vec<Span>, wanted: usize, anew: usize) -> Vec<Span> {
        let kept = spans.len().saturating_sub(anew).min(wanted);
        spans.drain(kept..).for_each(|span| self.free.leave(span));
        while spans.len() < wanted {
            spans.push(self.take(1));
        }
        spans
    }

    /// Takes so many pages in a row.
    fn take(&mut self, pages: u64) -> Span {
        self.free.take(pages).unwrap_or_else(|| {
            let first = self.total;
            self.total += pages;
            Span { first, pages }
        })
    }

    pub(super) fn fold(&self, hash: &mut StateHash) {
        hash.u64(self.total).u64(self.spare).len(self.leaves.len());
        self.free.fold(hash);
    }
}

/// The bytes of each change.
fn sizes(items: &[(u32, u64)]) -> Vec<u64> {
    items.iter().map(|(_, size)| *size).collect()
}

/// Pages of all but the bucket `key`: buckets up to a quarter of a page stand in the root. Entries
/// are taken to be as long as they usually are.
pub(super) fn others_of(state: &State) -> usize {
    const LEASE: u64 = 37;
    const MEMBER: u64 = 170;
    const USER: u64 = 110;
    const ROLE: u64 = 70;
    let sizes = [
        state.lessor.len() as u64 * LEASE,
        state.stored.len() as u64 * MEMBER,
        state.auth.users.len() as u64 * USER,
        state.auth.roles.len() as u64 * ROLE,
    ];
    let large = sizes
        .iter()
        .filter(|size| **size > INLINE - node::bytes(&[]));
    // Leaves whose entries come in any order are three quarters full.
    let pages: u64 = large.map(|size| size.div_ceil(PAGE / 4 * 3)).sum();
    1 + usize::try_from(pages).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft::Configuration;
    use units::LeaseId;

    fn put(state: &mut State, bytes: usize) -> u64 {
        let value = vec![b'x'; bytes].into();
        state.store.begin().put("b".into(), value, LeaseId::NONE);
        state.commit();
        state.pages.total
    }

    fn begun() -> State {
        State::new(Configuration::default(), 2)
    }

    #[test]
    fn a_file_grows_as_etcds() {
        // What 3.5.1 had after each of as many batches of one put.
        for (bytes, etcds) in [
            (70_000, vec![25, 60, 112, 181, 181, 181]),
            (20_000, vec![12, 22, 37, 57]),
            (100, vec![7; 8]),
        ] {
            let mut state = begun();
            let pages: Vec<u64> = etcds.iter().map(|_| put(&mut state, bytes)).collect();
            assert_eq!(pages, etcds, "puts of {bytes} bytes");
        }
    }

    #[test]
    fn compaction_frees_and_only_a_rewrite_shrinks() {
        let mut state = begun();
        let grown = (0..500).map(|_| put(&mut state, 1_000)).last();
        let (size, used) = (state.pages.size(), state.pages.in_use());
        assert!(used > 500_000 && grown == Some(size / PAGE));
        state.store.compact(501).expect("there is such a revision");
        state.commit();
        put(&mut state, 1_000);
        assert_eq!(state.pages.size(), size);
        assert!(state.pages.in_use() < used / 10);
        state.pack(0);
        assert!(state.pages.size() < size / 10);
        let leaves: Vec<u32> = state.pages.leaves.iter().map(|leaf| leaf.from).collect();
        assert_eq!(leaves, [500], "what is left is in one leaf");
    }

    #[test]
    fn no_page_is_taken_twice() {
        let mut state = begun();
        let mut rng = units::Rng::new(7);
        for round in 0..400_i64 {
            for _ in 0..rng.below(9) {
                let key = format!("k{}", rng.below(40)).into();
                let value = vec![0; rng.below(3_000) as usize].into();
                let mut change = state.store.begin();
                change.put(key, value, LeaseId::NONE);
            }
            if round % 50 == 49 {
                let now = state.store.revision().cast_signed();
                let _done = state.store.compact(now - rng.below(20).cast_signed());
            }
            state.commit();
            let pages = &state.pages;
            let leaves = pages.leaves.iter().map(|leaf| &leaf.span);
            let taken = leaves.chain(&pages.branches).chain(&pages.others);
            let mut spans: Vec<Span> = taken.chain(pages.free.all()).copied().collect();
            spans.retain(|span| span.pages > 0);
            spans.sort_unstable();
            let mut next = 2;
            for span in spans {
                assert_eq!(span.first, next, "round {round}");
                next += span.pages;
            }
            assert_eq!(next, pages.total);
        }
    }
}
