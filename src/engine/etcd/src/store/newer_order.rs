//! The order in which Go leaves what it sorts since 1.19, which is the order of etcd 3.7's answers:
//! as in [`super::order`] the exchanges must be those of `sort.Sort`, which is a quicksort that
//! breaks patterns (Orson Peters, "Pattern-defeating Quicksort", 2021).

use std::ops::Range;

use super::order::{Less, heap};

/// Up to so many are inserted one by one.
const INSERTED_TO: usize = 12;
/// From so many on the pivot is a median of medians, and what is nearly in order is mended.
const MANY: usize = 50;
/// So many places that are out of order are mended before the slice is parted after all.
const MENDED_MAX: usize = 5;

/// What choosing a pivot tells of the order of a slice.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Hint {
    Rises,
    Falls,
    Unknown,
}

/// A slice that is being sorted: what stands before a part says whether its pivot is its least.
struct Sorting<'a, T> {
    items: &'a mut [T],
    less: Less<'a, T>,
}

/// Sorts as `sort.Sort` of Go 1.19 and later does, to the last of equal ones.
pub(super) fn sort_as_newer_go<T>(items: &mut [T], less: Less<'_, T>) {
    let (all, bad) = (0..items.len(), usize::BITS - items.len().leading_zeros());
    Sorting { items, less }.sort(all, bad);
}

impl<T> Sorting<'_, T> {
    fn before(&self, left: usize, right: usize) -> bool {
        (self.less)(&self.items[left], &self.items[right])
    }

    /// Sorts a part; after so many bad pivots with a heap.
    fn sort(&mut self, mut part: Range<usize>, mut bad: u32) {
        let (mut balanced, mut parted) = (true, true);
        while part.len() > INSERTED_TO {
            if bad == 0 {
                return heap(&mut self.items[part], self.less);
            }
            if !balanced {
                self.scatter(&part);
                bad -= 1;
            }
            let (mut pivot, mut hint) = self.pivot(&part);
            if hint == Hint::Falls {
                self.items[part.clone()].reverse();
                pivot = (part.end - 1) - (pivot - part.start);
                hint = Hint::Rises;
            }
            if balanced && parted && hint == Hint::Rises && self.mend(&part) {
                return;
            }
            if part.start > 0 && !self.before(part.start - 1, pivot) {
                part.start = self.skip_equals(&part, pivot);
                continue;
            }
            let (middle, was_parted) = self.part(&part, pivot);
            parted = was_parted;
            let (left, right) = (part.start..middle, middle + 1..part.end);
            // The pivot counts to the right side.
            let (left_size, right_size) = (left.len(), right.len() + 1);
            balanced = left_size.min(right_size) >= part.len() / 8;
            let (first, rest) = if left_size < right_size {
                (left, right)
            } else {
                (right, left)
            };
            self.sort(first, bad);
            part = rest;
        }
        for end in part.start + 1..part.end {
            self.sink_left(end, part.start);
        }
    }

    /// Brings one to the left for as long as it is less than its neighbour.
    fn sink_left(&mut self, mut at: usize, first: usize) {
        while at > first && self.before(at, at - 1) {
            self.items.swap(at, at - 1);
            at -= 1;
        }
    }

    /// Whether a part is in order, once few places of it are mended.
    fn mend(&mut self, part: &Range<usize>) -> bool {
        let mut at = part.start + 1;
        for _ in 0..MENDED_MAX {
            while at < part.end && !self.before(at, at - 1) {
                at += 1;
            }
            if at == part.end {
                return true;
            }
            if part.len() < MANY {
                return false;
            }
            self.items.swap(at, at - 1);
            if at - part.start >= 2 {
                self.sink_left(at - 1, 0);
            }
            let mut right = at + 1;
            while right < part.end && self.before(right, right - 1) {
                self.items.swap(right, right - 1);
                right += 1;
            }
        }
        false
    }

    /// Exchanges three in the middle with others, by a number that only the length decides.
    fn scatter(&mut self, part: &Range<usize>) {
        let size = part.len();
        let mask = (1usize << (usize::BITS - size.leading_zeros())) - 1;
        let mut number = size as u64;
        let middle = part.start + size / 4 * 2;
        for at in middle - 1..=middle + 1 {
            number ^= number << 13;
            number ^= number >> 7;
            number ^= number << 17;
            #[expect(
                clippy::cast_possible_truncation,
                reason = "the mask is far below 32 bits"
            )]
            let other = number as usize & mask;
            let other = if other >= size { other - size } else { other };
            self.items.swap(at, part.start + other);
        }
    }

    fn pivot(&self, part: &Range<usize>) -> (usize, Hint) {
        let step = part.len() / 4;
        let mut swaps = 0;
        let mut places = [1, 2, 3].map(|count| part.start + step * count);
        if part.len() >= MANY {
            places = places.map(|place| self.median([place - 1, place, place + 1], &mut swaps));
        }
        let middle = self.median(places, &mut swaps);
        let hint = match swaps {
            0 => Hint::Rises,
            12 => Hint::Falls,
            _ => Hint::Unknown,
        };
        (middle, hint)
    }

    fn median(&self, [mut a, mut b, mut c]: [usize; 3], swaps: &mut u32) -> usize {
        let mut order = |left: &mut usize, right: &mut usize| {
            if self.before(*right, *left) {
                *swaps += 1;
                std::mem::swap(left, right);
            }
        };
        order(&mut a, &mut b);
        order(&mut b, &mut c);
        order(&mut a, &mut b);
        b
    }

    /// Parts by a pivot: gives where it is now, and whether nothing had to be exchanged.
    fn part(&mut self, part: &Range<usize>, pivot: usize) -> (usize, bool) {
        let first = part.start;
        self.items.swap(first, pivot);
        let (mut low, mut high) = (first + 1, part.end - 1);
        let mut was_parted = true;
        loop {
            while low <= high && self.before(low, first) {
                low += 1;
            }
            while low <= high && !self.before(high, first) {
                high -= 1;
            }
            if low > high {
                self.items.swap(high, first);
                return (high, was_parted);
            }
            self.items.swap(low, high);
            (low, high, was_parted) = (low + 1, high - 1, false);
        }
    }

    /// Brings what is equal to the pivot, the least there is, to the front; gives where it ends.
    fn skip_equals(&mut self, part: &Range<usize>, pivot: usize) -> usize {
        let first = part.start;
        self.items.swap(first, pivot);
        let (mut low, mut high) = (first + 1, part.end - 1);
        loop {
            while low <= high && !self.before(first, low) {
                low += 1;
            }
            while low <= high && self.before(first, high) {
                high -= 1;
            }
            if low > high {
                return low;
            }
            self.items.swap(low, high);
            (low, high) = (low + 1, high - 1);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use units::Rng;

    #[test]
    fn sorts_all_sizes() {
        for size in 0..300usize {
            for kinds in [1, 2, 7, 1_000] {
                let mut rng = Rng::new(size as u64);
                let mut items: Vec<u64> = (0..size).map(|_| rng.below(kinds)).collect();
                for step in 0..3 {
                    let mut sorted = items.clone();
                    sorted.sort_unstable();
                    sort_as_newer_go(&mut items, &|a, b| a < b);
                    assert_eq!(items, sorted, "{size} of {kinds} kinds, {step}");
                    items.reverse();
                    if step == 1 && size > 1 {
                        items.swap(0, size / 2);
                    }
                }
            }
        }
    }
}
