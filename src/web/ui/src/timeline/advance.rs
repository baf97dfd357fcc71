//! Moves what moves with each frame: the playhead, its flag's text, and the veils.
//!
//! It sets what the compositor can move and reads no layout.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::{
    look::Look,
    playhead::{FLAG, line, now_room},
};
use crate::{browser, figures::moment, geometry::number, motion::Frame};
use units::Micros;

/// As wide as a label of the ruler is.
const LABEL: f64 = 36.0;

/// How long the browser carries something on by itself: as long as `style/timeline.css` says.
const GLIDE: Micros = Micros::from_ms(70);

/// Moves an element sideways; it is a layer of its own, so nothing is painted.
fn put(parts: &Element, selector: &str, x: f64) -> Option<HtmlElement> {
    let part = parts.query_selector(selector).ok()??;
    let part: HtmlElement = part.unchecked_into();
    let at = format!("translateX({}px)", number(x));
    let style = part.style();
    if style.get_property_value("transform").as_deref() != Ok(at.as_str()) {
        drop(style.set_property("transform", &at));
    }
    Some(part)
}

/// Where the flag stands beside its line, so that no edge cuts it.
fn flag(x: f64, width: f64) -> f64 {
    x.min((width - FLAG).max(0.0)).max(FLAG.min(width)) - x
}

/// Hides the ruler's labels that the playhead's flag would cut.
fn uncover(parts: &Element, middle: f64) {
    let Ok(labels) = parts.query_selector_all(".ruler text") else {
        return;
    };
    for label in (0..labels.length()).filter_map(|place| labels.get(place)) {
        let label: Element = label.unchecked_into();
        let x = label.get_attribute("x").and_then(|text| text.parse().ok());
        let near = x.is_some_and(|x: f64| x < middle + FLAG && x + LABEL > middle - FLAG);
        browser::put_attribute(&label, "data-near", &near.to_string());
    }
}

/// Where the playhead and the branch's now stand, in whole pixels, the moment on the flag, and
/// whether they are carried on from there.
pub type Placed = Option<(f64, f64, String, bool)>;

/// Moves everything to the moment of a frame; `placed` is where it stands.
pub fn advance(
    drawing: &NodeRef,
    look: &Look,
    frame: &Frame,
    end: Micros,
    width: f64,
    placed: &mut Placed,
) {
    let now = frame.now;
    let Some(parts) = drawing.cast::<Element>() else {
        return;
    };
    // While time flows the browser carries on what has its place to where it will be when the flag
    // is written next: nothing needs to be done in the frames between.
    let glides = frame.playing && placed.is_some();
    if !frame.texts && placed.as_ref().is_some_and(|placed| placed.3 && glides) {
        return;
    }
    let ahead = if glides {
        Micros(GLIDE.0.saturating_mul(frame.speed) / 1_000)
    } else {
        Micros::ZERO
    };
    let live = if end > now { Micros::ZERO } else { ahead };
    let place = |at: Micros| line(look.lens, at, width).round();
    let (x, now_x) = (place(now + ahead), place(end + live));
    let there = Some((x, now_x, moment(now), glides));
    if *placed == there {
        return;
    }
    *placed = there;
    browser::put_attribute(&parts, "data-glides", &glides.to_string());
    put(&parts, ".playhead", x);
    put(&parts, ".veil-later", x.max(0.0));
    put(&parts, ".veil-future", now_x.max(0.0));
    if let Some(now) = put(&parts, ".now", now_x) {
        let (from, to) = now_room(end, now_x, width);
        browser::put_attribute(&now, "data-turned", &(from < now_x).to_string());
        // Where the playhead's flag stands over them, its moment is enough.
        let middle = x + flag(x, width);
        let near = middle + FLAG > from && middle - FLAG < to;
        browser::put_attribute(&now, "data-near", &near.to_string());
    }
    uncover(&parts, x + flag(x, width));
    if let Some(flag) = put(&parts, ".flag", flag(x, width)) {
        browser::write(&flag, &moment(now));
    }
}
