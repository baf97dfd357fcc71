//! Animates the parts of the store diagram that move with time: the lease bars and their labels.
//! It sets SVG attributes after each render and on each frame, without
//! re-rendering.
//!
//! These parts follow simulated time. When a lease renewal would make a bar jump,
//! the bar grows smoothly to its new length in wall-clock time, even while the
//! simulation is paused.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

use super::{StoreDiagram, layout::LeaseScale, lease_bars::LABEL_FONT};
use crate::i18n::store::Store as Words;
use session::model::{LeaseModel, Renewal};
use ui_base::{
    drawing::geometry::{Point, svg_number, text::sans_width},
    labels,
    platform::browser::{self, set_attribute_if_changed},
};
use ui_host::host::{
    Host,
    motion::{AnimationFrame, use_animation},
};
use units::{LeaseId, Micros};

const REFILL_MS: f64 = 400.0;
const FRAME_MS: i32 = 16;
/// A lease is marked as expiring in the last third of its TTL, but for at most this long.
const EXPIRING_FOR: Micros = Micros::from_secs(10);

/// The data from the last render that the animation needs on each frame.
pub(super) struct AnimatedParts {
    leases: Vec<LeaseModel>,
    scale: LeaseScale,
    /// For each lease, whether its label is above its bar, and how many more leases its row has.
    labels: Vec<(bool, usize)>,
    strings: &'static Words,
    /// Looked up once after each render, so that a frame in which no bar changes touches no element.
    bars: RefCell<Option<Bars>>,
}

/// The elements of the lease bars, and what was last written to them.
struct Bars {
    fills: Vec<Element>,
    texts: Vec<Element>,
    drawn: Vec<Option<DrawnBar>>,
}

#[derive(Clone, Copy, PartialEq)]
struct DrawnBar {
    quarter_pixels: u32,
    seconds: u64,
    is_refilling: bool,
    is_expiring: bool,
}

impl StoreDiagram<'_> {
    pub(super) fn animated_parts(&self) -> Option<AnimatedParts> {
        let scale = self.layout.scale?;
        let label = |lease: &LeaseModel| {
            let row = self
                .view
                .rows
                .iter()
                .find(|row| row.lease == Some(lease.id));
            let more = row
                .and_then(|row| row.group.as_ref())
                .map_or(0, |group| group.leases.len().saturating_sub(1));
            (self.has_labels_above(), more)
        };
        Some(AnimatedParts {
            scale,
            leases: self.view.leases.clone(),
            labels: self.view.leases.iter().map(label).collect(),
            strings: self.strings,
            bars: RefCell::default(),
        })
    }
}

/// The animated movement of one lease bar toward its target length.
#[derive(Clone, Copy)]
struct Transition {
    lease: LeaseId,
    /// The lease's expiry time. A new transition starts when it changes.
    trigger: Option<Micros>,
    from: Point,
    current: Point,
    started_ms: f64,
}

impl Transition {
    fn new(lease: LeaseId, trigger: Option<Micros>, from: Point, now_ms: f64) -> Self {
        Self {
            lease,
            trigger,
            from,
            current: from,
            started_ms: now_ms,
        }
    }

    /// Continues this lease's transition from the previous frame if the lease's expiry time
    /// is unchanged. Otherwise returns `self` as a new transition that starts at the
    /// last drawn position, if any.
    fn continue_from_previous_frame(mut self, previous: &[Self]) -> Self {
        match previous
            .iter()
            .find(|transition| transition.lease == self.lease)
        {
            Some(transition) if transition.trigger == self.trigger => return *transition,
            Some(transition) => self.from = transition.current,
            None => {}
        }
        self
    }

    /// Moves the position toward `target` with easing. Returns whether the transition is still in
    /// progress.
    fn advance(&mut self, target: Point, now_ms: f64, duration_ms: f64) -> bool {
        let progress = match duration_ms > 0.0 {
            true => ((now_ms - self.started_ms) / duration_ms).min(1.0),
            false => 1.0,
        };
        self.current = self
            .from
            .lerp(target, progress * progress * (3.0 - 2.0 * progress));
        progress < 1.0
    }
}

#[derive(Default)]
struct Transitions {
    bars: Vec<Transition>,
    is_frame_requested: bool,
}

pub(super) fn select_all(root: &Element, selector: &str) -> Vec<Element> {
    let Ok(all) = root.query_selector_all(selector) else {
        return Vec::new();
    };
    let nodes = (0..all.length()).filter_map(|index| all.get(index));
    nodes.map(JsCast::unchecked_into).collect()
}

pub(super) fn is_expiring(lease: &LeaseModel, time_left: Micros) -> bool {
    lease.renewal != Renewal::Active && time_left < EXPIRING_FOR.min(Micros(lease.ttl.0 / 3))
}

impl AnimatedParts {
    /// Updates the length and label of each lease bar. Returns whether any bar is still refilling
    /// after a renewal.
    fn move_bars(
        &self,
        root: &Element,
        frame: &AnimationFrame,
        transitions: &mut Vec<Transition>,
    ) -> bool {
        let (now_ms, previous) = (browser::wall_ms(), std::mem::take(transitions));
        if self.leases.is_empty() {
            return false;
        }
        let mut bars = self.bars.borrow_mut();
        let Bars {
            fills,
            texts,
            drawn,
        } = bars.get_or_insert_with(|| Bars {
            fills: select_all(root, ".store-fill"),
            texts: select_all(root, ".store-left"),
            drawn: vec![None; self.leases.len()],
        });
        let mut is_moving = false;
        for (index, (lease, (fill, text))) in self
            .leases
            .iter()
            .zip(fills.iter().zip(&*texts))
            .enumerate()
        {
            // Without a leader, leases don't count down, and the next leader restores the full TTL.
            let time_left = lease.expires.map_or(lease.ttl, |at| at.since(frame.now));
            let target = Point::new(self.scale.bar_length(time_left), 0.0);
            let mut transition = Transition::new(lease.id, lease.expires, target, now_ms)
                .continue_from_previous_frame(&previous);
            let is_refill = transition.from.x < target.x
                && !frame.reduced_motion
                && !browser::is_recording_figure();
            let is_refilling =
                transition.advance(target, now_ms, if is_refill { REFILL_MS } else { 0.0 });
            is_moving |= is_refilling;
            transitions.push(transition);

            let (length, is_expiring) = (transition.current.x, is_expiring(lease, time_left));
            let bar = DrawnBar {
                quarter_pixels: (length * 4.0) as u32,
                seconds: time_left.as_secs(),
                is_refilling,
                is_expiring,
            };
            if drawn[index].replace(bar) == Some(bar) {
                continue;
            }
            set_attribute_if_changed(fill, "width", &svg_number(length));
            set_attribute_if_changed(
                fill,
                "data-refilling",
                if is_refilling { "true" } else { "false" },
            );
            if let Some(bar) = fill.parent_element() {
                set_attribute_if_changed(
                    &bar,
                    "data-expiring",
                    if is_expiring { "true" } else { "false" },
                );
            }
            self.move_label(text, index, time_left, length);
        }
        is_moving
    }

    /// Updates the text and position of a lease bar's label. In order of preference, the label goes
    /// above the bar, inside it, after it or across it.
    fn move_label(&self, text: &Element, index: usize, time_left: Micros, length: f64) {
        /// How far a label above its bar may extend past either end of the scale.
        const OVERHANG: f64 = 14.0;
        let (lease, (is_above, more)) = (&self.leases[index], self.labels[index]);
        let mut time = match lease.expires {
            Some(_) => labels::format_duration(time_left, self.strings.units),
            None => self.strings.no_leader.to_owned(),
        };
        time.extend((more > 0).then(|| format!(" +{more}")));
        let label = format!("{} · {time}", (self.strings.labels.lease)(&lease.letter));
        // A post's picture may use a fallback font, which can be wider.
        let room = self.scale.width
            + if browser::is_in_iframe() {
                0.0
            } else {
                2.0 * OVERHANG
            };
        let long = Some(label).filter(|label| is_above && sans_width(label, LABEL_FONT) <= room);
        let label = long.unwrap_or_else(|| format!("{} · {time}", lease.letter));
        let (width, track) = (
            sans_width(&label, LABEL_FONT) + 6.0,
            self.scale.bar_length(lease.ttl),
        );
        let (position, x) = if is_above {
            (
                "above",
                (self.scale.width + OVERHANG + 6.0 - width).clamp(-OVERHANG, 0.0),
            )
        } else if lease.expires.is_none() {
            // Without a leader, all bars look alike, whatever their length.
            ("across", 5.0)
        } else if width + 4.0 <= length {
            ("inside", length - 5.0)
        } else if track + width <= self.scale.width + 8.0 {
            ("after", track + 6.0)
        } else if length + width <= self.scale.width + 8.0 {
            ("after", length + 6.0)
        } else {
            ("across", 5.0)
        };
        set_attribute_if_changed(text, "data-position", position);
        set_attribute_if_changed(text, "x", &svg_number(self.scale.left + x));
        // Yew keeps a handle to this text node, so modify it instead of replacing it.
        if let Some(node) = text
            .first_child()
            .filter(|node| node.node_value().as_ref() != Some(&label))
        {
            node.set_node_value(Some(&label));
        }
    }
}

#[hook]
pub(super) fn use_lease_motion(host: &Host, root: &NodeRef, parts: Option<AnimatedParts>) {
    let transitions: Rc<RefCell<Transitions>> = use_mut_ref(Transitions::default);
    let (own_host, root) = (host.clone(), root.clone());
    use_animation(host, move |frame| {
        let Some((parts, root)) = parts.as_ref().zip(root.cast::<Element>()) else {
            return;
        };
        let mut state = transitions.borrow_mut();
        let is_refilling = parts.move_bars(&root, frame, &mut state.bars);
        // The host produces no animation frames while it is paused, so schedule one here.
        if is_refilling && !frame.playing && !state.is_frame_requested {
            state.is_frame_requested = true;
            let (host, transitions) = (own_host.clone(), transitions.clone());
            spawn_local(async move {
                browser::sleep_ms(FRAME_MS).await;
                transitions.borrow_mut().is_frame_requested = false;
                host.animations().run_all(&host.animation_frame());
            });
        }
    });
}
