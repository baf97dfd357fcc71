//! A generic append-only list whose clones share their history.
//!
//! A clone consists of pointers to the shared chunks, a length, and a private tail that is shorter
//! than a block. Each full block is written once, by the first clone to fill it. The other clones
//! end before that block, so a clone only ever sees values that it pushed or inherited.
//!
//! A clone that later fills the same block with equal values continues in the same chunk, and then
//! in the same next chunk. The members of a cluster, and replays of a simulation, therefore store
//! their common history only once. A clone with different values copies that one chunk and
//! continues in the copy.

#![expect(
    clippy::disallowed_types,
    reason = "clones share blocks through write-once cells"
)]

use std::{
    fmt, iter, mem,
    sync::{Arc, OnceLock, Weak},
};

/// The number of values in a block, the unit of sharing. Sharing each value separately would cost
/// more than the list operations themselves.
const BLOCK_LEN: usize = 16;

const BLOCKS_PER_CHUNK: usize = 16;

/// The number of values in a chunk, which is the most that a diverging clone has to copy.
const CHUNK_LEN: usize = BLOCK_LEN * BLOCKS_PER_CHUNK;

/// A weak link to the following chunk. The first clone of the list that needs that chunk sets the
/// link.
type NextChunk<T> = OnceLock<Weak<Chunk<T>>>;

/// `BLOCK_LEN` values. A full tail becomes a block without being copied.
type Block<T> = Box<[T]>;

struct Chunk<T> {
    blocks: [OnceLock<Block<T>>; BLOCKS_PER_CHUNK],
    next: NextChunk<T>,
}

/// A 1-based position in a [`SharedList`]. Zero means "none".
pub type Position = u32;

/// An append-only list whose clones share storage for as long as they push equal values.
#[derive(Clone)]
pub struct SharedList<T> {
    /// The link through which all clones of an empty list find the same first chunk.
    first: Arc<NextChunk<T>>,
    chunks: Arc<Vec<Arc<Chunk<T>>>>,
    /// The number of leading chunks that `forget` has dropped.
    dropped_chunks: usize,
    /// The number of values in full blocks, including dropped ones.
    shared_len: usize,
    /// The values after the last full block. They are private to this clone.
    tail: Vec<T>,
}

impl<T> fmt::Debug for SharedList<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SharedList")
            .field("len", &(self.shared_len + self.tail.len()))
            .finish_non_exhaustive()
    }
}

impl<T: Clone + PartialEq> Default for SharedList<T> {
    fn default() -> Self {
        Self::new()
    }
}

impl<T: Clone + PartialEq> SharedList<T> {
    /// Creates an empty list.
    pub fn new() -> Self {
        Self {
            first: Arc::default(),
            chunks: Arc::default(),
            dropped_chunks: 0,
            shared_len: 0,
            tail: Vec::new(),
        }
    }

    /// Returns the position of the last value, or 0 if the list is empty.
    pub const fn last_position(&self) -> Position {
        (self.shared_len + self.tail.len()) as Position
    }

    /// Returns the value at `position`, or `None` if the position is out of range or was dropped by
    /// `forget`.
    pub fn get(&self, position: Position) -> Option<&T> {
        self.slice_at((position as usize).checked_sub(1)?)?.first()
    }

    /// Iterates over the values at positions `from..=to` as contiguous slices, skipping any that
    /// `forget` has dropped.
    pub fn slices(&self, from: Position, to: Position) -> impl Iterator<Item = &[T]> {
        let mut index = (from.max(1) as usize - 1).max(self.dropped_chunks * CHUNK_LEN);
        let end = to.min(self.last_position()) as usize;
        iter::from_fn(move || {
            let left = end.checked_sub(index).filter(|left| *left > 0)?;
            let piece = self.slice_at(index)?;
            let piece = &piece[..piece.len().min(left)];
            index += piece.len();
            Some(piece)
        })
    }

    /// Returns the values from the given zero-based index to the end of its block, or to the end of
    /// the tail.
    fn slice_at(&self, index: usize) -> Option<&[T]> {
        if index >= self.shared_len {
            return self.tail.get(index - self.shared_len..);
        }
        let chunk = (index / CHUNK_LEN).checked_sub(self.dropped_chunks)?;
        let block = self.chunks.get(chunk)?.blocks[index % CHUNK_LEN / BLOCK_LEN].get();
        block.map(|block| &block[index % BLOCK_LEN..])
    }

    /// Appends `value` and returns its position.
    // A call would pass the value through the stack, which costs more than the push itself.
    #[inline(always)]
    pub fn push(&mut self, value: T) -> Position {
        if self.tail.len() == self.tail.capacity() {
            self.tail.reserve_exact(BLOCK_LEN - self.tail.len());
        }
        self.tail.push(value);
        if self.tail.len() == BLOCK_LEN {
            self.move_tail_to_shared_chunk();
        }
        self.last_position()
    }

    /// Moves the full tail into the shared chunk, where other clones can reuse it. Forks the chunk
    /// if another clone has already stored different values there.
    #[inline(never)]
    fn move_tail_to_shared_chunk(&mut self) {
        let block = mem::take(&mut self.tail).into_boxed_slice();
        let chunk = self.shared_len / CHUNK_LEN - self.dropped_chunks;
        if chunk == self.chunks.len() {
            let next = self.next_chunk();
            Arc::make_mut(&mut self.chunks).push(next);
        }
        let block_index = self.shared_len % CHUNK_LEN / BLOCK_LEN;
        let slot = &self.chunks[chunk].blocks[block_index];
        if let Err(block) = slot.set(block)
            && slot.get() != Some(&block)
        {
            self.fork_chunk(chunk, block_index, block);
        }
        self.shared_len += BLOCK_LEN;
    }

    /// Removes all values after `position`.
    pub fn truncate(&mut self, position: Position) {
        let len = position as usize;
        if len >= self.shared_len {
            self.tail.truncate(len - self.shared_len);
            return;
        }
        let shared = len - len % BLOCK_LEN;
        let rest = self.slices(shared as Position + 1, position);
        self.tail = rest.flatten().cloned().collect();
        self.shared_len = shared;
        let chunks = shared
            .div_ceil(CHUNK_LEN)
            .saturating_sub(self.dropped_chunks);
        if chunks < self.chunks.len() {
            Arc::make_mut(&mut self.chunks).truncate(chunks);
        }
    }

    /// Allows the values up to `position` to be freed. Only whole chunks are dropped, so some of
    /// those values may remain readable.
    pub fn forget(&mut self, position: Position) {
        let whole = self.shared_len.min(position as usize) / CHUNK_LEN;
        let more = whole
            .saturating_sub(self.dropped_chunks)
            .min(self.chunks.len());
        if more > 0 {
            Arc::make_mut(&mut self.chunks).drain(..more);
            self.dropped_chunks += more;
        }
    }

    /// Returns the chunk that follows this list's last chunk, creating it if no other clone holds
    /// one.
    fn next_chunk(&self) -> Arc<Chunk<T>> {
        let next = self.chunks.last().map_or(&*self.first, |chunk| &chunk.next);
        next.get().and_then(Weak::upgrade).unwrap_or_else(|| {
            let chunk = Arc::new(Chunk::new());
            // This fails if the linked chunk has been freed. The new chunk is then shared only with
            // future clones of this list.
            drop(next.set(Arc::downgrade(&chunk)));
            chunk
        })
    }

    /// Replaces a shared chunk with a private copy that ends in `block`, because another clone
    /// stored different values at that position.
    fn fork_chunk(&mut self, chunk: usize, block_index: usize, block: Block<T>) {
        let copy = Chunk::new();
        let before = self.chunks[chunk].blocks[..block_index].iter();
        let blocks = before.filter_map(|lock| lock.get().cloned()).chain([block]);
        for (slot, block) in copy.blocks.iter().zip(blocks) {
            drop(slot.set(block));
        }
        let chunks = Arc::make_mut(&mut self.chunks);
        chunks.truncate(chunk);
        chunks.push(Arc::new(copy));
    }

    /// Returns the first position whose value satisfies `after`, or one past the end if none does.
    /// All later values must satisfy `after` too. The search is fastest for positions near the end.
    pub fn first(&self, after: impl Fn(&T) -> bool) -> Position {
        let satisfies = |position| position != 0 && self.get(position).is_none_or(&after);
        let mut high = self.last_position() + 1;
        let mut step = 1;
        let mut low = self.last_position();
        while satisfies(low) {
            high = low;
            low = low.saturating_sub(step);
            step *= 2;
        }
        while high - low > 1 {
            let middle = low + (high - low) / 2;
            if satisfies(middle) {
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
            blocks: [const { OnceLock::new() }; BLOCKS_PER_CHUNK],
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
    fn clones_that_push_the_same_values_share_all_chunks() {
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
    fn diverging_clones_keep_their_own_values() {
        let mut rng = Rng::new(3);
        let mut lists = vec![(SharedList::new(), Vec::new())];
        for _ in 0..20_000 {
            let index = rng.below(lists.len() as u64) as usize;
            if rng.below(300) == 0 {
                let copy = lists[index].clone();
                let other = rng.below(8) as usize;
                match lists.get_mut(other) {
                    Some(pair) => *pair = copy,
                    None => lists.push(copy),
                }
            }
            let (list, model) = &mut lists[index];
            if rng.below(500) == 0 {
                let len = rng.below(1 + model.len() as u64) as usize;
                model.truncate(len);
                list.truncate(len as Position);
            }
            // Almost always the value that the other clones push at this position.
            let value = model.len() as u64 * 100 + u64::from(rng.below(2_000) == 0);
            model.push(value);
            assert_eq!(list.push(value) as usize, model.len());
        }
        for (list, model) in &lists {
            let all = (1..=list.last_position()).map(|at| list.get(at));
            assert!(all.eq(model.iter().map(Some)) && list.get(list.last_position() + 1).is_none());
            let (from, to) = (rng.below(1_000) as usize, rng.below(30_000) as usize);
            let pieces = list.slices(from as Position, to as Position).flatten();
            let expected = model.iter().take(to).skip(from.saturating_sub(1));
            assert!(pieces.eq(expected));
        }
    }

    #[test]
    fn forget_keeps_later_values_at_their_positions() {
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
        let kept: Vec<u64> = list.slices(1, 900).flatten().copied().collect();
        assert!(kept.iter().copied().eq(513..=900));
        assert_eq!(chunks(&list)[..], chunks(&whole)[2..]);
    }
}
