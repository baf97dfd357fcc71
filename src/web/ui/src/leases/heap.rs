//! The lease heap drawn as the binary tree it is; the array index stands beside each node.

use yew::prelude::*;

use super::{
    heap_node::{HeapPlace, heap_place},
    left::find,
    panel::LeasePanel,
};
use crate::geometry::{
    curve::line,
    heap::{HeapLayout, layout, level, parent},
    number,
};

/// The heap.
pub struct Heap<'a> {
    pub panel: &'a LeasePanel,
    /// Width of the drawing.
    pub width: f64,
    /// The place that Tab comes to.
    pub tab_stop: usize,
    /// A key was pressed on a place.
    pub on_key: Callback<(usize, KeyboardEvent)>,
    pub drawing: NodeRef,
}

/// The edge from a place to its parent.
fn edge(layout: &HeapLayout, place: usize) -> Option<Html> {
    let own = *layout.places.get(place)?;
    let above = *layout.places.get(parent(place)?)?;
    let along = above.direction(own);
    let reach = layout.radius + 3.0;
    let start = above.moved(along.x * reach, along.y * reach);
    let end = own.moved(-along.x * reach, -along.y * reach);
    Some(html! { <path class="heap-edge" key={place} d={line(start, end)} /> })
}

/// One place.
fn node(heap: &Heap<'_>, layout: &HeapLayout, place: usize) -> Option<Html> {
    let node = *heap.panel.view.heap.get(place)?;
    Some(heap_place(&HeapPlace {
        heap,
        place,
        node,
        lease: find(&heap.panel.view, node.lease),
        at: *layout.places.get(place)?,
        radius: layout.radius,
        column: heap.width / f64::from(1_u32 << level(place)),
        deepest: level(place) == level(layout.places.len() - 1),
    }))
}

pub fn heap(heap: &Heap<'_>) -> Html {
    let layout = layout(heap.width, heap.panel.view.heap.len());
    let (w, h) = (number(layout.size.w), number(layout.size.h));
    let words = &heap.panel.words.leases;
    let count = layout.places.len();
    let view = &heap.panel.view;
    let root_label = match view.heap.first() {
        Some(root) if view.is_retry(root) => words.root_retry,
        _ => words.root,
    };
    html! {
        <svg class="heap" ref={heap.drawing.clone()} role="group" aria-label={words.title}
            width={w.clone()} height={h.clone()} viewBox={format!("0 0 {w} {h}")}>
            { for (1..count).filter_map(|place| edge(&layout, place)) }
            if let Some(root) = layout.places.first() {
                <text class="heap-root" x={number(root.x - layout.radius - 26.0)}
                    y={number(root.y + 4.0)} text-anchor="end">{ root_label }</text>
            }
            { for (0..count).filter_map(|place| node(heap, &layout, place)) }
            if layout.hidden > 0 {
                <text class="heap-more" x={number(heap.width - 8.0)}
                    y={number(layout.size.h - 3.0)} text-anchor="end">
                    { (words.deeper)(layout.hidden) }
                </text>
            }
        </svg>
    }
}
