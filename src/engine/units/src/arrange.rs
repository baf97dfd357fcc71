//! Sorting whose code is there once, not for each type: every kind of slice that std sorts adds
//! 3 kB to the page.

use std::cmp::Ordering;

/// Sorts as [`slice::sort`] does: equals keep their order.
pub trait Arrange<T> {
    /// By what `compare` says.
    fn arrange_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    /// By a key of each item.
    fn arrange_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.arrange_by(|one, other| key(one).cmp(&key(other)));
    }

    /// From the least to the greatest.
    fn arrange(&mut self)
    where
        T: Ord,
    {
        self.arrange_by(T::cmp);
    }
}

impl<T> Arrange<T> for [T] {
    fn arrange_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        let mut order = order(self.len(), &|one, other| compare(&self[one], &self[other]));
        settle(&mut order, &mut |one, other| self.swap(one, other));
    }
}

/// The places of items in the order that they shall have.
fn order(len: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..len).collect();
    order.sort_by(|one, other| compare(*one, *other));
    order
}

/// Brings each item to its place, one circle of them after another.
fn settle(order: &mut [usize], swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..order.len() {
        let mut place = start;
        loop {
            let next = std::mem::replace(&mut order[place], place);
            if next == start {
                break;
            }
            swap(place, next);
            place = next;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Rng;

    #[test]
    fn sorts_as_std_does_and_keeps_equals_in_order() {
        let mut rng = Rng::new(7);
        for len in 0..200 {
            for kinds in [1, 3, 1_000] {
                let mut items: Vec<(u64, usize)> =
                    (0..len).map(|place| (rng.below(kinds), place)).collect();
                let mut wanted = items.clone();
                wanted.sort_by_key(|pair| std::cmp::Reverse(pair.0));
                items.arrange_by_key(|pair| std::cmp::Reverse(pair.0));
                assert_eq!(items, wanted, "{len} of {kinds} kinds");
                wanted.sort_unstable();
                items.arrange();
                assert_eq!(items, wanted, "{len} of {kinds} kinds");
            }
        }
    }
}
