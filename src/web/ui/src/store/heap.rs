//! Draws the leader's lease heap under the bars. A node's x is its time left, on the scale of the
//! bars, and its y is its level. The `motion` module moves the nodes to their [`positions`].

use yew::prelude::*;

use super::{Internals, Picture, layout::LeaseScale};
use crate::{
    geometry::{Point, text::sans},
    svg,
};
use units::{LeaseId, Micros};

/// The entries in the four levels that are drawn.
pub(super) const ENTRIES_MAX: usize = 15;
const RADIUS: f64 = 10.5;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct HeapEntry {
    pub(super) lease: LeaseId,
    pub(super) letter: String,
    /// `None` if the entry only remains to retry a revocation.
    pub(super) expires: Option<Micros>,
}

impl HeapEntry {
    pub(super) fn time_left(&self, now: Micros) -> Micros {
        self.expires.map_or(Micros::ZERO, |at| at.since(now))
    }
}

/// The root is on level 0.
fn level(index: usize) -> u32 {
    (index + 1).ilog2()
}

pub(super) fn parent(index: usize) -> Option<usize> {
    index.checked_sub(1).map(|index| index / 2)
}

/// The center of each node. Nodes of one level that would overlap are moved apart.
pub(super) fn positions(heap: &[HeapEntry], scale: LeaseScale, now: Micros) -> Vec<Point> {
    let pitch = if heap.len() > 7 { 22.0 } else { 31.0 };
    let position = |(index, entry): (usize, &HeapEntry)| {
        let x = scale.left + scale.length(entry.time_left(now));
        Point::new(x, 17.0 + f64::from(level(index)) * pitch)
    };
    let mut points: Vec<Point> = heap.iter().enumerate().map(position).collect();
    for level in points.chunk_by_mut(|one, next| (one.y - next.y).abs() < 1.0) {
        let gap = (2.0 * RADIUS + 1.0).min(scale.width / (level.len() - 1).max(1) as f64);
        let mut from_left: Vec<&mut Point> = Vec::new();
        for point in level {
            from_left.insert(from_left.partition_point(|other| other.x <= point.x), point);
        }
        let mut limit = scale.left + scale.width;
        for (count, point) in from_left.into_iter().enumerate().rev() {
            point.x = point.x.max(scale.left + count as f64 * gap).min(limit);
            limit = point.x - gap;
        }
    }
    points
}

impl Picture<'_> {
    pub(super) fn heap(&self, internals: &Internals) -> Html {
        let (words, origin) = (self.words, Point::new(0.0, 0.0));
        let kind = |index: usize| match (internals.heap[index].expires, index) {
            (None, _) => "retry",
            (_, 0) => "root",
            _ => "",
        };
        let node = |(index, entry): (usize, &HeapEntry)| {
            let note = match kind(index) {
                "retry" => words.retry,
                "root" => words.root,
                _ => "",
            };
            html! {
                <g class={classes!("store-heap-node", kind(index))}>
                    { svg::circle("store-heap-disc", origin, RADIUS) }
                    { svg::text("store-heap-text middle", origin, 12.0, entry.letter.clone()) }
                    { svg::text("store-note end on-left", origin.moved(-16.0, 0.0), 12.0, note) }
                    { svg::text("store-note on-right", origin.moved(16.0, -5.0), 12.0, note) }
                </g>
            }
        };
        let indexes = || 0..internals.heap.len();
        let drop = |index| html! { <path class={classes!("store-heap-drop", kind(index))} /> };
        let title = Point::new(self.layout.now_x + 10.0, internals.height() - 12.0);
        let note = match internals.deeper {
            0 => words.heap_order.to_owned(),
            count => (words.deeper)(count),
        };
        let beside = title.moved(sans(words.min_heap, 13.0) + 14.0, 0.0);
        html! {
            <g class="store-heap">
                { svg::text("store-title", title, 12.5, words.min_heap) }
                if beside.x + sans(&note, 12.0) <= self.layout.size.w {
                    { svg::text("store-note", beside, 12.0, note) }
                }
                <g>{ for indexes().map(drop) }</g>
                <g>{ for indexes().skip(1).map(|_| svg::path("store-heap-edge", String::new())) }</g>
                <g>{ for internals.heap.iter().enumerate().map(node) }</g>
            </g>
        }
    }
}
