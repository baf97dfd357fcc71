//! The keys of the stage: arrows walk to everything that a pointer reaches, Enter presses it,
//! letters act on the member in focus.

use wasm_bindgen::JsCast;
use web_sys::{Element, SvgElement};
use yew::prelude::*;

use super::{node_menu::Deed, open::Act};
use crate::focus::walk::press;
use session::view::Cluster;

/// The members come first, then links, cuts, messages and terms as they are drawn.
const MEMBERS: &str = "[data-member]";
const OTHERS: &str = ".link, .wall, .message, [data-explains][tabindex]";

/// Moves the focus in the drawing. From its ends an arrow leads out of it.
fn walk(drawing: &NodeRef, key: &str) -> Option<()> {
    let drawing = drawing.cast::<Element>()?;
    let mut spots = Vec::new();
    for kind in [MEMBERS, OTHERS] {
        let all = drawing.query_selector_all(kind).ok()?;
        spots.extend(
            (0..all.length()).filter_map(|place| all.get(place)?.dyn_into::<SvgElement>().ok()),
        );
    }
    let active = drawing.owner_document()?.active_element();
    let at = spots.iter().position(|spot| active.as_ref() == Some(spot));
    let next = match key {
        "ArrowRight" | "ArrowDown" => at.map_or(0, |place| place + 1),
        "ArrowLeft" | "ArrowUp" => at.map_or(Some(0), |place| place.checked_sub(1))?,
        "Home" => 0,
        "End" => spots.len().checked_sub(1)?,
        _ => return None,
    };
    spots.get(next)?.focus().ok()
}

/// Does what a key asks for in the drawing; none if it means nothing there.
pub fn pressed(
    event: &KeyboardEvent,
    view: &Cluster,
    drawing: &NodeRef,
    on_act: &Callback<Act>,
) -> Option<()> {
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return None;
    }
    let key = event.key();
    if matches!(key.as_str(), "Enter" | " ") {
        return press(event.target());
    }
    walk(drawing, &key).or_else(|| {
        let target = event.target()?.dyn_into::<Element>().ok()?;
        let nth = target.get_attribute("data-member")?.parse().ok()?;
        on_act.emit(Deed::of_key(&key)?.act(view, nth));
        Some(())
    })
}
