//! Which pages come next: level by level down the tree, each level in the order of the file, so
//! that few large pieces are read. Each page comes once, whatever points at it.

use super::pages::Paged;
use crate::{Absent, Span};

/// Holes up to this size are read along.
const GAP: u64 = 64 << 10;

/// Read behind the last page of a piece, for what it runs over into.
const TAIL: u64 = 32 << 10;

/// The longest piece, unless a page is longer.
const PIECE: u64 = 8 << 20;

/// What a step reads at most: bytes, and pieces.
pub(super) const STEP: u64 = 8 << 20;
pub(super) const PIECES: usize = 256;

/// A set of pages.
#[derive(Default)]
struct Pages {
    words: Vec<u64>,
}

/// The way through a tree.
#[derive(Default)]
pub(super) struct Walk {
    /// This level, and how far it was looked at.
    level: Vec<u64>,
    done: usize,
    /// Pages that wait for more than was read of them.
    late: Vec<u64>,
    below: Vec<u64>,
    /// Pages that something points at, and those that are in use.
    claimed: Pages,
    used: Pages,
}

impl Pages {
    fn new(pages: u64) -> Self {
        let words = usize::try_from(pages.div_ceil(64)).unwrap_or(0);
        Self {
            words: vec![0; words],
        }
    }

    /// Whether a page of the file was not in it yet; now it is.
    fn insert(&mut self, page: u64) -> bool {
        let word = usize::try_from(page / 64).ok();
        let word = word.and_then(|word| self.words.get_mut(word));
        let bit = 1 << (page % 64);
        word.is_some_and(|word| std::mem::replace(word, *word | bit) & bit == 0)
    }

    fn contains(&self, page: u64) -> bool {
        let word = usize::try_from(page / 64).ok();
        let word = word.and_then(|word| self.words.get(word));
        word.is_some_and(|word| word & 1 << (page % 64) != 0)
    }
}

impl Walk {
    /// A way through a file of so many pages.
    pub(super) fn new(pages: u64) -> Self {
        Self {
            claimed: Pages::new(pages),
            used: Pages::new(pages),
            ..Self::default()
        }
    }

    /// Notes that something points at these pages; how many of them can't be meant.
    pub(super) fn claim(&mut self, pages: impl IntoIterator<Item = u64>, end: u64) -> u64 {
        let mut lost = 0;
        for page in pages {
            if page >= 2 && page < end && self.claimed.insert(page) {
                self.below.push(page);
            } else {
                lost += 1;
            }
        }
        lost
    }

    /// Notes that a page with those that it runs over into is in use; whether none was.
    pub(super) fn take(&mut self, page: u64, length: u64) -> bool {
        let mut free = true;
        for page in page..page + length {
            free &= self.used.insert(page);
        }
        free
    }

    /// Returns whether a bucket uses this page, as far as the walk has come.
    pub(super) fn is_used(&self, page: u64) -> bool {
        self.used.contains(page)
    }

    /// Pages of this level.
    pub(super) fn level(&self) -> &[u64] {
        &self.level
    }

    /// How far it is in the file.
    pub(super) fn place(&self) -> u64 {
        let next = self.level.get(self.done).or(self.level.last());
        next.copied().unwrap_or_default()
    }

    /// Whether this level was looked at; then the next one begins, if there is any.
    pub(super) fn descend(&mut self) -> bool {
        if self.done < self.level.len() || !self.late.is_empty() {
            return false;
        }
        self.level = std::mem::take(&mut self.below);
        self.level.sort_unstable();
        self.done = 0;
        true
    }

    /// Begins anew with all pages that are not in use.
    pub(super) fn search(&mut self, end: u64) {
        self.below = (2..end).filter(|page| !self.used.contains(*page)).collect();
        self.descend();
    }

    /// The pages to look at now.
    pub(super) fn next(&mut self, paged: &Paged<'_>) -> Result<Vec<u64>, Absent> {
        if !self.late.is_empty() {
            return Ok(std::mem::take(&mut self.late));
        }
        let rest = &self.level[self.done..];
        let (pieces, count) = pieces(rest, paged, STEP, PIECES);
        read(paged, &pieces)?;
        self.done += count;
        Ok(rest[..count].to_vec())
    }

    /// A page needs more than was read.
    pub(super) fn wait(&mut self, page: u64) {
        self.late.push(page);
    }
}

/// Wants the pieces that aren't there yet.
pub(super) fn read(paged: &Paged<'_>, pieces: &[Span]) -> Result<(), Absent> {
    let absent = |piece: &&Span| matches!(paged.file.read(**piece), Err(Absent::Wanted(_)));
    let wanted: Vec<Span> = pieces.iter().filter(absent).copied().collect();
    match wanted.is_empty() {
        true => Ok(()),
        false => Err(Absent::Wanted(wanted)),
    }
}

/// The pieces of the file that hold the first of these pages, which are in order, and how many
/// pages that are.
pub(super) fn pieces(
    pages: &[u64],
    paged: &Paged<'_>,
    bytes: u64,
    most: usize,
) -> (Vec<Span>, usize) {
    let size = paged.page_size as u64;
    let (mut pieces, mut count, mut total) = (Vec::new(), 0, 0);
    while let Some(first) = pages
        .get(count)
        .filter(|_| total < bytes && pieces.len() < most)
    {
        let from = first * size;
        let (mut end, mut next) = (from + size, None);
        for page in &pages[count..] {
            let at = page * size;
            if at > end + GAP || at + size > from + PIECE.max(size) {
                next = Some(at);
                break;
            }
            end = at + size;
            count += 1;
        }
        let end = next.unwrap_or(u64::MAX).min(end + TAIL);
        let bytes = end.min(paged.file.bytes()) - from;
        pieces.push(Span { from, bytes });
        total += bytes;
    }
    (pieces, count)
}
