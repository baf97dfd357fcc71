//! Draws the leader's lease expiry heap below the lease bars. A node's x coordinate is its
//! remaining time, on the same scale as the bars, and its y coordinate is its depth in the heap.
//! The `motion` module moves the nodes to their [`node_positions`].

use yew::prelude::*;

use super::{StoreDiagram, StoreInternals, layout::LeaseScale};
use ui_base::drawing::{
    geometry::{Point, text::sans_width},
    svg,
};
use units::{LeaseId, Micros};

/// The maximum number of heap entries to draw, which is four full levels.
pub(super) const MAX_HEAP_ENTRIES: usize = 15;
const NODE_RADIUS: f64 = 10.5;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct HeapEntry {
    pub(super) lease: LeaseId,
    pub(super) letter: String,
    /// The lease's expiry time, or `None` if the entry remains in the heap only to retry a
    /// revocation.
    pub(super) expires: Option<Micros>,
}

impl HeapEntry {
    pub(super) fn time_left(&self, now: Micros) -> Micros {
        self.expires.map_or(Micros::ZERO, |at| at.since(now))
    }
}

/// Returns the depth of a heap index. The root is at level 0.
fn heap_level(index: usize) -> u32 {
    (index + 1).ilog2()
}

pub(super) fn parent_index(index: usize) -> Option<usize> {
    index.checked_sub(1).map(|index| index / 2)
}

/// Returns the center of each heap node. Nodes on the same level that would overlap are moved
/// apart.
pub(super) fn node_positions(heap: &[HeapEntry], scale: LeaseScale, now: Micros) -> Vec<Point> {
    let pitch = if heap.len() > 7 { 22.0 } else { 31.0 };
    let position = |(index, entry): (usize, &HeapEntry)| {
        let x = scale.left + scale.bar_length(entry.time_left(now));
        Point::new(x, 17.0 + f64::from(heap_level(index)) * pitch)
    };
    let mut points: Vec<Point> = heap.iter().enumerate().map(position).collect();
    for level in points.chunk_by_mut(|current, next| (current.y - next.y).abs() < 1.0) {
        let gap = (2.0 * NODE_RADIUS + 1.0).min(scale.width / (level.len() - 1).max(1) as f64);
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

impl StoreDiagram<'_> {
    pub(super) fn render_lease_heap(&self, internals: &StoreInternals) -> Html {
        let (strings, origin) = (self.strings, Point::new(0.0, 0.0));
        let kind = |index: usize| match (internals.heap[index].expires, index) {
            (None, _) => "retry",
            (_, 0) => "root",
            _ => "",
        };
        let node = |(index, entry): (usize, &HeapEntry)| {
            let note = match kind(index) {
                "retry" => strings.retry,
                "root" => strings.root,
                _ => "",
            };
            html! {
                <g class={classes!("store-heap-node", kind(index))}>
                    { svg::circle("store-heap-disc", origin, NODE_RADIUS) }
                    { svg::text("store-heap-text middle", origin, 12.0, entry.letter.clone()) }
                    { svg::text("store-note end on-left", origin.translated(-16.0, 0.0), 12.0, note) }
                    { svg::text("store-note on-right", origin.translated(16.0, -5.0), 12.0, note) }
                </g>
            }
        };
        let indexes = || 0..internals.heap.len();
        let drop = |index| html! { <path class={classes!("store-heap-drop", kind(index))} /> };
        let title = Point::new(self.layout.now_x + 10.0, internals.height() - 12.0);
        let note = match internals.hidden_heap_entries {
            0 => strings.heap_order.to_owned(),
            count => (strings.deeper)(count),
        };
        let beside = title.translated(sans_width(strings.min_heap, 13.0) + 14.0, 0.0);
        html! {
            <g class="store-heap">
                { svg::text("store-title", title, 12.5, strings.min_heap) }
                if beside.x + sans_width(&note, 12.0) <= self.layout.size.w {
                    { svg::text("store-note", beside, 12.0, note) }
                }
                <g>{ for indexes().map(drop) }</g>
                <g>{ for indexes().skip(1).map(|_| svg::path("store-heap-edge", String::new())) }</g>
                <g>{ for internals.heap.iter().enumerate().map(node) }</g>
            </g>
        }
    }
}
