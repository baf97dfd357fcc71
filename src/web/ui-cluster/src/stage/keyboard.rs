//! Keyboard control of the cluster diagram. The arrow keys move the focus between the clickable
//! objects, Enter or Space clicks the focused one, and letter keys act on the focused member.

use wasm_bindgen::JsCast;
use web_sys::{Element, SvgElement};
use yew::prelude::*;

use crate::diagram::{node_menu::MemberAction, overlay::StageAction};
use session::view::Cluster;
use ui_base::platform::{focus::navigation::dispatch_click, keys::key_name};

/// The CSS selector of the members, which come first in the focus order. Links, cuts, messages and
/// glossary terms follow in document order.
const MEMBER_SELECTOR: &str = "[data-member]";
const OTHER_FOCUSABLE_SELECTOR: &str = ".link, .wall, .message, [data-explains][tabindex]";

/// Moves the focus within the diagram for an arrow, Home or End key. Returns `None` for other keys.
/// It also returns `None` for an arrow key that would move past the first or last object, so that
/// the key can leave the diagram.
fn move_focus_within_diagram(drawing: &NodeRef, key: &str) -> Option<()> {
    let drawing = drawing.cast::<Element>()?;
    let mut focusable = Vec::new();
    for selector in [MEMBER_SELECTOR, OTHER_FOCUSABLE_SELECTOR] {
        let all = drawing.query_selector_all(selector).ok()?;
        focusable.extend(
            (0..all.length()).filter_map(|index| all.get(index)?.dyn_into::<SvgElement>().ok()),
        );
    }
    let active = drawing.owner_document()?.active_element();
    let current = focusable
        .iter()
        .position(|element| active.as_ref() == Some(element));
    let next = match key {
        "ArrowRight" | "ArrowDown" => current.map_or(0, |index| index + 1),
        "ArrowLeft" | "ArrowUp" => current.map_or(Some(0), |index| index.checked_sub(1))?,
        "Home" => 0,
        "End" => focusable.len().checked_sub(1)?,
        _ => return None,
    };
    focusable.get(next)?.focus().ok()
}

/// Handles a key press in the cluster diagram. Returns `None` if the key has no effect there.
pub fn handle_cluster_diagram_key(
    event: &KeyboardEvent,
    view: &Cluster,
    drawing: &NodeRef,
    on_action: &Callback<StageAction>,
) -> Option<()> {
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return None;
    }
    let key = key_name(event);
    if matches!(key.as_str(), "Enter" | " ") {
        return dispatch_click(event.target());
    }
    move_focus_within_diagram(drawing, &key).or_else(|| {
        let target = event.target()?.dyn_into::<Element>().ok()?;
        let member_index = target.get_attribute("data-member")?.parse().ok()?;
        on_action.emit(MemberAction::from_shortcut(&key)?.to_stage_action(view, member_index));
        Some(())
    })
}
