//! An append-only list whose past is shared by all its clones; knows nothing of what it holds.
//!
//! A clone is a pointer, a length and the last few values, fewer than a block. A full block is
//! written once, by whoever first comes that far; everybody else's list ends before it, so nobody
//! sees a block he did not write or inherit. Who comes second with the same values goes on in the
//! same chunk, and from there into the same next one: the members of a cluster, and a world that is
//! replayed, keep their history once. Who comes second with others takes his own copy of that one
//! chunk and goes on from there.

#![expect(
    clippy::disallowed_types,
    reason = "the shared history publishes its cells to clones"
)]

use std::{
    fmt, iter, mem,
    sync::{Arc, OnceLock, Weak},
};

/// Values that are shared at once: each one alone would cost more than the list's own work.
const BLOCK: usize = 16;

/// Blocks in a chunk.
const BLOCKS: usize = 16;

/// Values in a chunk: what a fork copies at most.
const CHUNK: usize = BLOCK * BLOCKS;

/// What whoever first went beyond a chunk put there, for as long as somebody has it.
type Next<T> = OnceLock<Weak<Chunk<T>>>;

struct Chunk<T> {
    blocks: [OnceLock<[T; BLOCK]>; BLOCKS],
    next: Next<T>,
}

/// A place in a [`SharedList`], from 1; 0 means "none".
pub type Position = u32;

/// The list.
#[derive(Clone)]
pub struct SharedList<T> {
    /// Leads all clones of an empty list to the same first chunk.
    first: Arc<Next<T>>,
    chunks: Arc<Vec<Arc<Chunk<T>>>>,
    /// Chunks before those that were forgotten.
    forgotten: usize,
    /// Values in full blocks, the forgotten ones too.
    shared: usize,
    /// Those after them.
    tail: Vec<T>,
}

impl<T> fmt::Debug for SharedList<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SharedList")
            .field("len", &(self.shared + self.tail.len()))
            .finish_non_exhaustive()
    }
}

impl<T: Clone + PartialEq> Default for SharedList<T> {
    fn default() -> Self {
        Self::new()
    }
}

impl<T: Clone + PartialEq> SharedList<T> {
    /// An empty list.
    pub fn new() -> Self {
        Self {
            first: Arc::default(),
            chunks: Arc::default(),
            forgotten: 0,
            shared: 0,
            tail: Vec::new(),
        }
    }

    /// The last position; 0 when empty.
    pub const fn last(&self) -> Position {
        (self.shared + self.tail.len()) as Position
    }

    /// What stands at `position`, if that is within this list and not forgotten.
    pub fn get(&self, position: Position) -> Option<&T> {
        self.piece((position as usize).checked_sub(1)?)?.first()
    }

    /// What stands from one position to another, both included and not forgotten, in pieces as they
    /// are kept.
    pub fn pieces(&self, from: Position, to: Position) -> impl Iterator<Item = &[T]> {
        let mut place = (from.max(1) as usize - 1).max(self.forgotten * CHUNK);
        let end = to.min(self.last()) as usize;
        iter::from_fn(move || {
            let left = end.checked_sub(place).filter(|left| *left > 0)?;
            let piece = self.piece(place)?;
            let piece = &piece[..piece.len().min(left)];
            place += piece.len();
            Some(piece)
        })
    }

    /// From this place to the end of its block, or of the tail.
    fn piece(&self, place: usize) -> Option<&[T]> {
        if place >= self.shared {
            return self.tail.get(place - self.shared..);
        }
        let chunk = (place / CHUNK).checked_sub(self.forgotten)?;
        let block = self.chunks.get(chunk)?.blocks[place % CHUNK / BLOCK].get();
        block.map(|block| &block[place % BLOCK..])
    }

    /// Appends `value` and returns its position.
    pub fn push(&mut self, value: T) -> Position {
        if self.tail.capacity() == 0 {
            self.tail.reserve_exact(BLOCK);
        }
        self.tail.push(value);
        if self.tail.len() == BLOCK {
            self.share();
        }
        self.last()
    }

    /// Puts the full tail where all clones that come this far find it.
    fn share(&mut self) {
        let Ok(block) = <[T; BLOCK]>::try_from(mem::take(&mut self.tail)) else {
            return;
        };
        let chunk = self.shared / CHUNK - self.forgotten;
        if chunk == self.chunks.len() {
            let next = self.next();
            Arc::make_mut(&mut self.chunks).push(next);
        }
        let place = self.shared % CHUNK / BLOCK;
        let there = &self.chunks[chunk].blocks[place];
        if let Err(block) = there.set(block)
            && there.get() != Some(&block)
        {
            self.fork(chunk, place, block);
        }
        self.shared += BLOCK;
    }

    /// Drops everything after `position`.
    pub fn truncate(&mut self, position: Position) {
        let len = position as usize;
        if len >= self.shared {
            self.tail.truncate(len - self.shared);
            return;
        }
        let shared = len - len % BLOCK;
        let rest = self.pieces(shared as Position + 1, position);
        self.tail = rest.flatten().cloned().collect();
        self.shared = shared;
        let chunks = shared.div_ceil(CHUNK).saturating_sub(self.forgotten);
        if chunks < self.chunks.len() {
            Arc::make_mut(&mut self.chunks).truncate(chunks);
        }
    }

    /// Forgets most of what stands up to `position`: it may be gone from then on.
    pub fn forget(&mut self, position: Position) {
        let whole = self.shared.min(position as usize) / CHUNK;
        let more = whole.saturating_sub(self.forgotten).min(self.chunks.len());
        if more > 0 {
            Arc::make_mut(&mut self.chunks).drain(..more);
            self.forgotten += more;
        }
    }

    /// The chunk after the last one.
    fn next(&self) -> Arc<Chunk<T>> {
        let next = self.chunks.last().map_or(&*self.first, |chunk| &chunk.next);
        next.get().and_then(Weak::upgrade).unwrap_or_else(|| {
            let chunk = Arc::new(Chunk::new());
            // Nobody has the one that was there: from here on this list shares with its clones.
            drop(next.set(Arc::downgrade(&chunk)));
            chunk
        })
    }

    /// Another clone went on from here otherwise: leave it its chunk and take a copy.
    fn fork(&mut self, chunk: usize, place: usize, block: [T; BLOCK]) {
        let copy = Chunk::new();
        let before = self.chunks[chunk].blocks[..place].iter();
        let blocks = before.filter_map(|lock| lock.get().cloned()).chain([block]);
        for (slot, block) in copy.blocks.iter().zip(blocks) {
            drop(slot.set(block));
        }
        let chunks = Arc::make_mut(&mut self.chunks);
        chunks.truncate(chunk);
        chunks.push(Arc::new(copy));
    }

    /// The first position whose value satisfies `after`, given that all later ones do too; one past
    /// the end if none does. Looks near the end first.
    pub fn first(&self, after: impl Fn(&T) -> bool) -> Position {
        let holds = |position| position != 0 && self.get(position).is_none_or(&after);
        let mut high = self.last() + 1;
        let mut step = 1;
        let mut low = self.last();
        while holds(low) {
            high = low;
            low = low.saturating_sub(step);
            step *= 2;
        }
        while high - low > 1 {
            let middle = low + (high - low) / 2;
            if holds(middle) {
                high = middle;
            } else {
                low = middle;
            }
        }
        high
    }
}

impl<T> Chunk<T> {
    fn new() -> Self {
        Self {
            blocks: [const { OnceLock::new() }; BLOCKS],
            next: OnceLock::new(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Rng;

    fn chunks(list: &SharedList<u64>) -> Vec<*const Chunk<u64>> {
        list.chunks.iter().map(Arc::as_ptr).collect()
    }

    #[test]
    fn clones_that_go_on_alike_share_all_of_it() {
        let mut lists = vec![SharedList::new(); 3];
        for value in 0..1_000 {
            for list in &mut lists {
                list.push(value);
            }
        }
        assert_eq!(chunks(&lists[0]).len(), 4);
        assert!(lists.iter().all(|list| chunks(list) == chunks(&lists[0])));
    }

    #[test]
    fn clones_that_differ_keep_what_they_held() {
        let mut rng = Rng::new(3);
        let mut lists = vec![(SharedList::new(), Vec::new())];
        for _ in 0..20_000 {
            let place = rng.below(lists.len() as u64) as usize;
            if rng.below(300) == 0 {
                let copy = lists[place].clone();
                let other = rng.below(8) as usize;
                match lists.get_mut(other) {
                    Some(pair) => *pair = copy,
                    None => lists.push(copy),
                }
            }
            let (list, twin) = &mut lists[place];
            if rng.below(500) == 0 {
                let len = rng.below(1 + twin.len() as u64) as usize;
                twin.truncate(len);
                list.truncate(len as Position);
            }
            // Mostly what another one would push there, too.
            let value = twin.len() as u64 * 100 + u64::from(rng.below(2_000) == 0);
            twin.push(value);
            assert_eq!(list.push(value) as usize, twin.len());
        }
        for (list, twin) in &lists {
            let all = (1..=list.last()).map(|at| list.get(at));
            assert!(all.eq(twin.iter().map(Some)) && list.get(list.last() + 1).is_none());
            let (from, to) = (rng.below(1_000) as usize, rng.below(30_000) as usize);
            let pieces = list.pieces(from as Position, to as Position).flatten();
            let row = twin.iter().take(to).skip(from.saturating_sub(1));
            assert!(pieces.eq(row));
        }
    }

    #[test]
    fn what_is_not_forgotten_stays_where_it_was() {
        let mut list = SharedList::new();
        let whole = {
            (1..=1_000).for_each(|value| _ = list.push(value));
            list.clone()
        };
        list.forget(700);
        assert_eq!(chunks(&list).len(), 2);
        list.truncate(900);
        assert_eq!(list.push(901), 901);
        assert!((701..=901).all(|at| list.get(at) == Some(&u64::from(at))));
        assert_eq!((list.get(1), list.get(902)), (None, None));
        let kept: Vec<u64> = list.pieces(1, 900).flatten().copied().collect();
        assert!(kept.iter().copied().eq(513..=900));
        assert_eq!(chunks(&list)[..], chunks(&whole)[2..]);
    }
}
