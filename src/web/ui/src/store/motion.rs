//! Places the parts of the store picture that move with time: lease bars, their labels and the
//! heap. It sets attributes after each render and on each frame, without rendering again.
//!
//! These parts follow simulated time. When a renewal or a sift makes one jump, it glides to its new
//! position in wall time, even while the simulation is paused.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

use super::{
    Picture,
    heap::{self, HeapEntry},
    labels,
    layout::LeaseScale,
    lease_bars::LABEL_FONT,
};
use crate::{
    browser::{self, put_attribute},
    geometry::{Point, number, text::sans},
    host::Host,
    i18n::store::Store as Words,
    motion::{Frame, use_motion},
};
use session::view::LeaseBar;
use units::{LeaseId, Micros};

const REFILL_MS: f64 = 400.0;
const SIFT_MS: f64 = 700.0;
const FRAME_MS: i32 = 16;

/// What a frame needs to know about the picture that was rendered last.
pub(super) struct MovingParts {
    leases: Vec<LeaseBar>,
    heap: Vec<HeapEntry>,
    scale: LeaseScale,
    /// For each lease, whether its label is above its bar.
    labels_above: Vec<bool>,
    words: &'static Words,
}

impl Picture<'_> {
    pub(super) fn moving_parts(&self) -> Option<MovingParts> {
        Some(MovingParts {
            scale: self.layout.scale?,
            leases: self.view.leases.clone(),
            heap: self
                .internals
                .map(|internals| internals.heap.clone())
                .unwrap_or_default(),
            labels_above: self
                .layout
                .leases
                .iter()
                .map(|y| self.has_label_above(*y))
                .collect(),
            words: self.words,
        })
    }
}

/// One bar's or node's way from where it was last drawn to its target.
#[derive(Clone, Copy)]
struct Glide {
    lease: LeaseId,
    /// The expiry and the heap index. A new glide starts when these change.
    cause: (Option<Micros>, usize),
    from: Point,
    drawn: Point,
    started_ms: f64,
}

impl Glide {
    fn new(lease: LeaseId, cause: (Option<Micros>, usize), from: Point, now_ms: f64) -> Self {
        Self {
            lease,
            cause,
            from,
            drawn: from,
            started_ms: now_ms,
        }
    }

    /// Continues this lease's glide from the previous frame, if there was one.
    fn resume(mut self, previous: &[Self]) -> Self {
        match previous.iter().find(|glide| glide.lease == self.lease) {
            Some(glide) if glide.cause == self.cause => return *glide,
            Some(glide) => self.from = glide.drawn,
            None => {}
        }
        self
    }

    /// Moves toward `target`. Returns whether it is still on its way.
    fn advance(&mut self, target: Point, now_ms: f64, duration_ms: f64) -> bool {
        let progress = match duration_ms > 0.0 {
            true => ((now_ms - self.started_ms) / duration_ms).min(1.0),
            false => 1.0,
        };
        self.drawn = self
            .from
            .between(target, progress * progress * (3.0 - 2.0 * progress));
        progress < 1.0
    }
}

#[derive(Default)]
struct Glides {
    bars: Vec<Glide>,
    nodes: Vec<Glide>,
    is_frame_requested: bool,
}

fn select_all(root: &Element, selector: &str) -> Vec<Element> {
    let Ok(all) = root.query_selector_all(selector) else {
        return Vec::new();
    };
    let nodes = (0..all.length()).filter_map(|index| all.get(index));
    nodes.map(JsCast::unchecked_into).collect()
}

fn put_line(path: &Element, from: Point, to: Point) {
    put_attribute(path, "d", &format!("M{}L{}", from.words(), to.words()));
}

impl MovingParts {
    /// Returns whether a bar is still refilling.
    fn move_bars(&self, root: &Element, frame: &Frame, glides: &mut Vec<Glide>) -> bool {
        let (now_ms, previous) = (browser::wall_ms(), std::mem::take(glides));
        let [fills, texts, drops] = [".store-fill", ".store-left", ".store-drop"]
            .map(|selector| select_all(root, selector));
        let mut is_moving = false;
        for (index, (lease, (fill, text))) in
            self.leases.iter().zip(fills.iter().zip(&texts)).enumerate()
        {
            // Without a leader nobody counts down, and the next leader restores the full TTL.
            let left = lease.expires.map_or(lease.ttl, |at| at.since(frame.now));
            let target = Point::new(self.scale.length(left), 0.0);
            let mut glide =
                Glide::new(lease.id, (lease.expires, 0), target, now_ms).resume(&previous);
            let is_refill = glide.from.x < target.x && !frame.reduced;
            let is_refilling =
                glide.advance(target, now_ms, if is_refill { REFILL_MS } else { 0.0 });
            is_moving |= is_refilling;
            glides.push(glide);

            let length = glide.drawn.x;
            put_attribute(fill, "width", &number(length));
            put_attribute(
                fill,
                "data-refilling",
                if is_refilling { "true" } else { "false" },
            );
            self.move_label(text, index, left, length);
            if let Some(drop) = drops.get(index) {
                put_attribute(
                    drop,
                    "transform",
                    &format!("translate({} 0)", number(self.scale.left + length)),
                );
            }
        }
        is_moving
    }

    /// Puts a bar's label above it, or else inside its fill, or else after that.
    fn move_label(&self, text: &Element, index: usize, left: Micros, length: f64) {
        let (lease, is_above) = (&self.leases[index], self.labels_above[index]);
        let time = match lease.expires {
            Some(_) => labels::duration(left, self.words.units),
            None => self.words.no_leader.to_owned(),
        };
        let long = format!("{} · {time}", (self.words.lease)(&lease.letter));
        let is_long = is_above && sans(&long, LABEL_FONT) <= self.scale.width;
        let label = if is_long {
            long
        } else {
            format!("{} · {time}", lease.letter)
        };
        let (width, track) = (sans(&label, LABEL_FONT) + 6.0, self.scale.length(lease.ttl));
        let (position, x) = if is_above {
            ("above", 0.0)
        } else if width + 4.0 <= length {
            ("inside", length - 5.0)
        } else if track + width <= self.scale.width + 8.0 {
            ("after", track + 6.0)
        } else if length + width <= self.scale.width + 8.0 {
            ("after", length + 6.0)
        } else {
            ("across", 5.0)
        };
        put_attribute(text, "data-position", position);
        put_attribute(text, "x", &number(self.scale.left + x));
        // Yew keeps a handle on this text node, so it is changed rather than replaced.
        if let Some(node) = text
            .first_child()
            .filter(|node| node.node_value().as_ref() != Some(&label))
        {
            node.set_node_value(Some(&label));
        }
    }

    /// Returns whether a node is still sifting.
    fn move_heap(&self, root: &Element, frame: &Frame, glides: &mut Vec<Glide>) -> bool {
        let (now_ms, previous) = (browser::wall_ms(), std::mem::take(glides));
        if self.heap.is_empty() {
            return false;
        }
        let targets = heap::positions(&self.heap, self.scale, frame.now);
        // A new entry starts at the bottom of the heap and sifts up.
        let bottom = targets.last().map_or(0.0, |last| last.y);
        let mut is_moving = false;
        for (index, (entry, target)) in self.heap.iter().zip(targets).enumerate() {
            let start = if previous.is_empty() {
                target
            } else {
                Point::new(target.x, bottom)
            };
            let mut glide =
                Glide::new(entry.lease, (entry.expires, index), start, now_ms).resume(&previous);
            is_moving |= glide.advance(target, now_ms, if frame.reduced { 0.0 } else { SIFT_MS });
            glides.push(glide);
        }
        let [nodes, edges, drops] = [".store-heap-node", ".store-heap-edge", ".store-heap-drop"]
            .map(|selector| select_all(root, selector));
        for (index, (glide, (node, drop))) in
            glides.iter().zip(nodes.iter().zip(&drops)).enumerate()
        {
            let (at, time_left) = (glide.drawn, self.heap[index].time_left(frame.now));
            put_attribute(node, "transform", &format!("translate({})", at.words()));
            put_attribute(
                node,
                "data-side",
                if at.x - self.scale.left > 34.0 {
                    "left"
                } else {
                    "right"
                },
            );
            put_line(
                drop,
                Point::new(self.scale.left + self.scale.length(time_left), 0.0),
                at,
            );
            if let Some((parent, edge)) =
                heap::parent(index).and_then(|parent| Some((parent, edges.get(index - 1)?)))
            {
                put_line(edge, glides[parent].drawn, at);
            }
        }
        is_moving
    }
}

#[hook]
pub(super) fn use_lease_motion(host: &Host, root: &NodeRef, parts: Option<MovingParts>) {
    let glides: Rc<RefCell<Glides>> = use_mut_ref(Glides::default);
    let (own_host, root) = (host.clone(), root.clone());
    use_motion(host, move |frame| {
        let Some((parts, root)) = parts.as_ref().zip(root.cast::<Element>()) else {
            return;
        };
        let mut state = glides.borrow_mut();
        let is_refilling = parts.move_bars(&root, frame, &mut state.bars);
        let is_sifting = parts.move_heap(&root, frame, &mut state.nodes);
        // The host draws no frames while it is paused.
        if (is_refilling || is_sifting) && !frame.playing && !state.is_frame_requested {
            state.is_frame_requested = true;
            let (host, glides) = (own_host.clone(), glides.clone());
            spawn_local(async move {
                browser::pause(FRAME_MS).await;
                glides.borrow_mut().is_frame_requested = false;
                host.movers().run(&host.frame());
            });
        }
    });
}
