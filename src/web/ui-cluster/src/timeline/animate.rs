//! Moves the timeline's animated parts on each frame: the playhead, its time flag, and the overlays
//! that dim later times.
//!
//! Parts are moved with CSS transforms, which the compositor handles. This module never reads
//! layout.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::{
    playhead::{FLAG_HALF_WIDTH, line_x, now_label_range},
    state::TimelineState,
};
use ui_base::{
    drawing::{formatting::format_seconds, geometry::svg_number},
    platform::browser,
};
use ui_host::host::motion::AnimationFrame;
use units::Micros;

/// The width of a ruler label, in pixels.
const RULER_LABEL_WIDTH: f64 = 36.0;

/// The duration of the CSS transition that moves the playhead. It must match `style/timeline.css`.
const GLIDE_DURATION: Micros = Micros::from_ms(70);

/// Translates the selected element horizontally and returns it. The element has its own layer, so
/// this causes no repaint.
fn move_element_horizontally(parts: &Element, selector: &str, x: f64) -> Option<HtmlElement> {
    let part = parts.query_selector(selector).ok()??;
    let part: HtmlElement = part.unchecked_into();
    let at = format!("translateX({}px)", svg_number(x));
    let style = part.style();
    if style.get_property_value("transform").as_deref() != Ok(at.as_str()) {
        drop(style.set_property("transform", &at));
    }
    Some(part)
}

/// Returns how far to shift the playhead's time label from the playhead line so that the label
/// stays inside the timeline.
fn playhead_label_offset(x: f64, width: f64) -> f64 {
    x.min((width - FLAG_HALF_WIDTH).max(0.0))
        .max(FLAG_HALF_WIDTH.min(width))
        - x
}

/// Hides the ruler labels that the playhead's time label would overlap.
fn hide_ruler_labels_under_playhead_label(parts: &Element, flag_center: f64) {
    let Ok(labels) = parts.query_selector_all(".ruler text") else {
        return;
    };
    for label in (0..labels.length()).filter_map(|index| labels.get(index)) {
        let label: Element = label.unchecked_into();
        let x = label.get_attribute("x").and_then(|text| text.parse().ok());
        let near = x.is_some_and(|x: f64| {
            x < flag_center + FLAG_HALF_WIDTH
                && x + RULER_LABEL_WIDTH > flag_center - FLAG_HALF_WIDTH
        });
        browser::set_attribute_if_changed(&label, "data-near", &near.to_string());
    }
}

/// What was last drawn, as a tuple: the playhead's x, the x of the branch's end (both in whole
/// pixels), the playhead's time label, and whether a CSS transition is moving them.
pub type Placement = Option<(f64, f64, String, bool)>;

/// Moves the playhead and the overlays to a frame's time. `placement` caches the last positions to
/// skip redundant updates.
pub fn position_moving_parts(
    drawing: &NodeRef,
    state: &TimelineState,
    frame: &AnimationFrame,
    end: Micros,
    width: f64,
    placement: &mut Placement,
) {
    let now = frame.now;
    let Some(parts) = drawing.cast::<Element>() else {
        return;
    };
    // While time runs, a CSS transition moves the parts to where they will be at the next flag
    // update, so the frames in between need no work.
    let glides = frame.playing && placement.is_some();
    if !frame.update_texts
        && placement
            .as_ref()
            .is_some_and(|placement| placement.3 && glides)
    {
        return;
    }
    let ahead = if glides {
        Micros(GLIDE_DURATION.0.saturating_mul(frame.speed) / 1_000)
    } else {
        Micros::ZERO
    };
    let live = if end > now { Micros::ZERO } else { ahead };
    let to_x = |at: Micros| line_x(state.lens, at, width).round();
    let (x, now_x) = (to_x(now + ahead), to_x(end + live));
    let new_placement = Some((x, now_x, format_seconds(now), glides));
    if *placement == new_placement {
        return;
    }
    *placement = new_placement;
    browser::set_attribute_if_changed(&parts, "data-glides", &glides.to_string());
    move_element_horizontally(&parts, ".playhead", x);
    move_element_horizontally(&parts, ".veil-later", x.max(0.0));
    move_element_horizontally(&parts, ".veil-future", now_x.max(0.0));
    if let Some(now) = move_element_horizontally(&parts, ".now", now_x) {
        let (from, to) = now_label_range(end, now_x, width);
        browser::set_attribute_if_changed(&now, "data-turned", &(from < now_x).to_string());
        // Hide the "now" label when the playhead's flag overlaps it.
        let middle = x + playhead_label_offset(x, width);
        let near = middle + FLAG_HALF_WIDTH > from && middle - FLAG_HALF_WIDTH < to;
        browser::set_attribute_if_changed(&now, "data-near", &near.to_string());
    }
    hide_ruler_labels_under_playhead_label(&parts, x + playhead_label_offset(x, width));
    if let Some(flag) = move_element_horizontally(&parts, ".flag", playhead_label_offset(x, width))
    {
        browser::set_node_text(&flag, &format_seconds(now));
    }
}
