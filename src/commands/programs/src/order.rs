//! Puts things in order: one sort for all, since each that is made for a type of its own costs the
//! page some kilobytes.

use std::cmp::Ordering;

/// The places of so many things in their order; equal ones keep theirs.
pub(super) fn places(count: usize, order: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut places: Vec<usize> = (0..count).collect();
    places.sort_by(|left, right| order(*left, *right));
    places
}

/// Things in their order.
pub(super) fn sorted<T: Clone>(things: &[T], order: &dyn Fn(&T, &T) -> Ordering) -> Vec<T> {
    let places = places(things.len(), &|left, right| {
        order(&things[left], &things[right])
    });
    places
        .into_iter()
        .map(|place| things[place].clone())
        .collect()
}
