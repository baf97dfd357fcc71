//! One place of the heap: a ring of the time left, the seconds in it, its lease beside it.

use yew::prelude::*;

use super::{
    heap::Heap,
    left::{part, soon, tail},
};
use crate::{
    figures::{bytes, countdown},
    geometry::{Point, dash, number, text::shorten},
};
use session::view::{HeapNode, Lease};

/// One place.
pub struct HeapPlace<'a> {
    pub heap: &'a Heap<'a>,
    /// Its place in the array.
    pub place: usize,
    pub node: HeapNode,
    pub lease: Option<&'a Lease>,
    /// Where it is drawn.
    pub at: Point,
    /// Radius of the ring.
    pub radius: f64,
    /// Width of its column.
    pub column: f64,
    /// Whether it is on the last level: its label then hangs below it.
    pub deepest: bool,
}

impl HeapPlace<'_> {
    fn is_retry(&self) -> bool {
        self.heap.panel.view.is_retry(&self.node)
    }
}

/// The keys of a lease in few characters.
fn keys(spot: &HeapPlace<'_>, room: usize) -> String {
    let words = &spot.heap.panel.words.leases;
    let Some(lease) = spot.lease.filter(|_| !spot.is_retry()) else {
        return words.gone.to_owned();
    };
    let Some(first) = lease.keys.first() else {
        return words.no_keys.to_owned();
    };
    let more = lease.keys_count.saturating_sub(1);
    let first = bytes(first);
    if more == 0 {
        return shorten(&first, room);
    }
    let more = (words.more_keys)(more);
    format!(
        "{} {more}",
        shorten(&first, room.saturating_sub(more.len() + 1).max(4))
    )
}

/// The label: as much as its place has room for.
fn label(spot: &HeapPlace<'_>) -> Html {
    let id = spot.node.lease;
    let beside = spot.column / 2.0 - spot.radius - 8.0;
    let under = spot.radius + 15.0;
    let (x, y, anchor, digits, with_keys) = if beside >= 80.0 {
        (spot.radius + 8.0, -3.0, "start", 8, true)
    } else if spot.deepest && spot.column >= 84.0 {
        (0.0, under, "middle", 8, true)
    } else if spot.deepest && spot.column >= 44.0 {
        (0.0, under, "middle", 4, false)
    } else if !spot.deepest && beside >= 36.0 {
        (spot.radius + 5.0, 4.0, "start", 4, false)
    } else {
        return html! {};
    };
    let room = if anchor == "start" {
        beside
    } else {
        spot.column - 8.0
    };
    // A character of 11.5 px mono is 7 px wide; the room is positive here.
    let room = (room / 7.0) as usize;
    html! {
        <g class="heap-label" text-anchor={anchor}>
            <text class="heap-id" x={number(x)} y={number(y)}>{ tail(id, digits) }</text>
            if with_keys {
                <text class="heap-keys" x={number(x)} y={number(y + 15.0)}>
                    { keys(spot, room) }
                </text>
            }
        </g>
    }
}

/// The seconds left: tenths where there is room.
fn seconds(spot: &HeapPlace<'_>) -> String {
    let left = spot.node.expires.since(spot.heap.panel.now);
    if spot.is_retry() {
        "0".to_owned()
    } else if spot.radius < 15.0 {
        left.as_secs().to_string()
    } else {
        countdown(left)
    }
}

pub fn heap_place(spot: &HeapPlace<'_>) -> Html {
    let r = number(spot.radius);
    let (id, place) = (spot.node.lease, spot.place);
    let panel = spot.heap.panel;
    let part = part(&spot.node, spot.lease, panel.now);
    let soon = !spot.is_retry() && soon(&spot.node, spot.lease, panel.now);
    let followed = (panel.followed == Some(id)).to_string();
    let onclick = panel.on_follow.reform(move |_: MouseEvent| id);
    let onkeydown = spot
        .heap
        .on_key
        .reform(move |event: KeyboardEvent| (place, event));
    let beside = spot.radius + if spot.radius > 20.0 { 7.0 } else { 4.0 };
    let left = countdown(spot.node.expires.since(spot.heap.panel.now));
    let detail = match spot.is_retry() {
        true => (panel.words.leases.retry_detail)(place),
        false => (panel.words.leases.node_detail)(place, &left),
    };
    html! {
        <g key={place} class="heap-node" data-soon={soon.to_string()}
            data-small={(spot.radius < 15.0).to_string()}
            data-gone={spot.is_retry().then_some("true")}
            data-followed={followed.clone()}
            transform={format!("translate({})", spot.at.words())} {onclick} {onkeydown}>
            <g aria-hidden="true">
                <title>{ detail.clone() }</title>
                <circle class="heap-ground" r={r.clone()} />
                <circle class="heap-run" {r} transform="rotate(-90)"
                    stroke-dasharray={dash(spot.radius, part)} />
                <text class="heap-seconds" y="4.5" text-anchor="middle">{ seconds(spot) }</text>
                if spot.radius > 15.0 {
                    <text class="heap-place" x={number(-beside)} y="4"
                        text-anchor="end">{ format!("[{place}]") }</text>
                }
                { label(spot) }
            </g>
            // The button is a shape without a text of its own: one that counts down would never be
            // quiet.
            <circle class="heap-hit" r={number(spot.radius + 4.0)} role="button"
                tabindex={if spot.heap.tab_stop == place { "0" } else { "-1" }}
                aria-label={(panel.words.leases.node)(&id.to_string())}
                aria-description={detail} aria-pressed={followed}
                data-place={place.to_string()} data-testid={format!("lease-{id}")} />
        </g>
    }
}
