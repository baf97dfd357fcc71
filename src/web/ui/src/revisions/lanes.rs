//! All lanes as one drawing: a pure function of the view, a width and what is followed.

use std::rc::Rc;

use bytes::Bytes;
use yew::prelude::*;

use super::{
    lane::{LaneRow, lane},
    window::Window,
};
use crate::{
    geometry::{lanes::tall, number},
    i18n::Words,
    terms::FieldTerm,
};
use session::view::Revisions;
use units::Revision;

/// A revision of a key.
pub type Chosen = (Bytes, Revision);

/// The lanes.
#[derive(Default)]
pub struct Lanes {
    pub view: Rc<Revisions>,
    /// The revisions in sight.
    pub window: Rc<Window>,
    /// Width of the drawing.
    pub width: f64,
    pub read: u64,
    /// What the card shows: Tab comes to it.
    pub tab_stop: Option<Chosen>,
    /// The main revision that is followed.
    pub followed: Option<u64>,
    pub words: &'static Words,
    /// Chooses a revision.
    pub on_choose: Callback<Chosen>,
    /// Opens or folds a group.
    pub on_fold: Callback<Bytes>,
    /// A key was pressed.
    pub onkeydown: Callback<KeyboardEvent>,
    pub drawing: NodeRef,
}

/// Lanes drawn; more keys are counted.
pub const LANES_MAX: usize = 60;
/// What lies below the compaction's horizon, if it is in sight.
fn horizon(lanes: &Lanes, height: f64) -> Html {
    let Some(compacted) = lanes.view.compacted else {
        return html! {};
    };
    let window = &lanes.window;
    let below = window.below(compacted);
    // The line is in sight when some column lies on each side, or at the view's very start.
    if below == window.columns.count || (below == 0 && window.before) {
        return html! {};
    }
    let (left, x) = (window.columns.left(0), window.columns.left(below));
    html! {
        <g class="horizon">
            if below > 0 {
                <rect x={number(left)} width={number(x - left)} height={number(height - 18.0)} />
            }
            <path d={format!("M{} 0V{}", number(x), number(height))} />
            <text x={number(x + 5.0)} y={number(height - 5.0)}
                data-explains={FieldTerm::Compaction.name()}>
                { (lanes.words.revisions.horizon)(compacted) }
            </text>
        </g>
    }
}

/// The followed column, through all lanes.
fn cursor(lanes: &Lanes, height: f64) -> Html {
    let place = lanes
        .followed
        .and_then(|followed| lanes.window.place(followed));
    let Some(place) = place else { return html! {} };
    let columns = &lanes.window.columns;
    html! {
        <rect class="cursor" x={number(columns.left(place) + 0.5)} y="-8" rx="4"
            width={number((columns.width - 1.0).max(2.0))} height={number(height + 6.0)} />
    }
}

/// The line that is read at, and a veil over what comes after it.
fn reading(lanes: &Lanes, height: f64) -> Html {
    let window = &lanes.window;
    let x = window.read_line(lanes.read);
    let right = window.columns.right();
    html! {
        <g class="reading">
            if x < right {
                <rect x={number(x)} width={number(right - x)} height={number(height)} />
            }
            if lanes.read >= window.first && lanes.read <= window.last {
                <path d={format!("M{} 0V{}", number(x), number(height))} />
            }
        </g>
    }
}

pub fn lanes(lanes: &Lanes) -> Html {
    let shown = lanes.view.lanes.iter().take(LANES_MAX);
    let foot = if lanes.view.compacted.is_some() {
        20.0
    } else {
        4.0
    };
    let tall = tall(shown.len());
    let height = shown.len() as f64 * tall + foot;
    let (w, h) = (number(lanes.width), number(height));
    let rules: String = (1..=shown.len())
        .map(|count| format!("M0 {}H{w}", number(count as f64 * tall)))
        .collect();
    let rows = shown.enumerate().map(|(nth, shown)| {
        let chosen = lanes.tab_stop.as_ref().filter(|_| shown.group == 0);
        lane(&LaneRow {
            lanes,
            lane: shown,
            nth,
            tall,
            tab_stop: chosen.and_then(|(key, at)| (*key == shown.key).then_some(*at)),
        })
    });
    html! {
        <svg class="lanes" ref={lanes.drawing.clone()} role="group"
            width={w.clone()} height={h.clone()}
            viewBox={format!("0 0 {w} {h}")} onkeydown={lanes.onkeydown.clone()}>
            <defs>
                <pattern id="lanes-hatch" width="7" height="7" patternUnits="userSpaceOnUse"
                    patternTransform="rotate(45)">
                    <path class="hatch" d="M0 0V7" />
                </pattern>
            </defs>
            <path class="rules" d={rules} />
            { horizon(lanes, height) }
            <g role="grid" aria-label={lanes.words.revisions.title}
                aria-colcount={lanes.view.last.max(1).to_string()}>
                { for rows }
            </g>
            { reading(lanes, height) }
            { cursor(lanes, height) }
        </svg>
    }
}
