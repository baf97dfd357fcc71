//! The way by keys: F6 goes from region to region, arrows to everything in one.

use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlTextAreaElement, Node};

use super::{around, element, give};

/// The regions that F6 walks, in their order. A terminal has two: its tabs and its prompt.
const REGIONS: &str = ".bar, .notice, .not-etcd, .banner, .lesson, .panel.cluster, \
                       .terminal > .panel-head, .halves, .panel.inspector, .timeline, .places";
/// Only F6 knows the log as one of its own, and a third above a terminal's prompt: the tags of its
/// lines.
const MORE: &str = ", .log, [role=log]";
/// What a region begins with; others with their first stop.
const ENTRIES: &str = "#command, .member-hit[tabindex=\"0\"], .log [data-index][tabindex=\"0\"]";
/// What can take the focus: what Tab would come to.
const STOPS: &str = "[tabindex=\"0\"], textarea, input, select, summary, a[href], \
                     button:not([tabindex=\"-1\"], :disabled)";
/// Terms explain themselves to who comes by with arrows; nothing begins with one. The stage walks
/// its own.
const TERMS: &str = "[data-explains][tabindex]:not(.scene *)";

/// Whether an element shows at all; what a closed disclosure holds has a size all the same.
pub(crate) fn shows(element: &Element) -> bool {
    element.get_bounding_client_rect().width() > 0.0
        && around(element, "details:not([open]) > :not(summary)").is_none()
}

/// What can take the focus in an element.
fn stops(element: &Element, selector: &str) -> Vec<Element> {
    let Ok(all) = element.query_selector_all(selector) else {
        return Vec::new();
    };
    let all = (0..all.length()).filter_map(|place| all.get(place));
    let all = all.map(JsCast::unchecked_into::<Element>);
    all.filter(shows).collect()
}

/// The first of them.
pub(super) fn first_stop(element: &Element) -> Option<Element> {
    stops(element, STOPS).into_iter().next()
}

/// Whether a field would keep whoever passes by: a prompt, or one with a text to walk through.
fn keeps(element: &Element) -> bool {
    let field = element.dyn_ref::<HtmlTextAreaElement>();
    field.is_some_and(|field| !field.value().is_empty() || around(field, ".prompt").is_some())
}

/// Whether an element needs an arrow itself.
fn needs(element: &Element, sideways: bool) -> bool {
    let is = |selector: &str| element.matches(selector).unwrap_or(false);
    keeps(element)
        || is("pre, [type=radio], [popover]:not(.legend) *")
        || (sideways && is("input, [role=slider]"))
        || (!sideways && is("select"))
}

/// F6: the focus goes to the next region that shows, or to the one before.
pub fn to_region(document: &Document, back: bool) -> Option<()> {
    let all = document.query_selector_all(&format!("{REGIONS}{MORE}"));
    let (all, active) = (all.ok()?, document.active_element());
    let (mut entries, mut at) = (Vec::new(), None);
    for nth in 0..all.length() {
        let region: Element = all.get(nth)?.unchecked_into();
        let entry = region.query_selector(ENTRIES).ok().flatten().filter(shows);
        let Some(entry) = entry.or_else(|| first_stop(&region)) else {
            continue;
        };
        if region.contains(active.as_ref().map(AsRef::as_ref)) {
            at = Some(entries.len());
        }
        entries.push(entry);
    }
    let count = entries.len();
    let next = match (at, back) {
        (None, false) => 0,
        (None, true) => count.checked_sub(1)?,
        (Some(at), false) => (at + 1) % count,
        (Some(at), true) => (at + count - 1) % count,
    };
    give(entries.get(next)?);
    Some(())
}

/// An arrow that nothing else needs: to the next stop of the region, or to the one before.
pub fn to_stop(document: &Document, key: &str) -> Option<()> {
    let back = match key {
        "ArrowUp" | "ArrowLeft" => true,
        "ArrowDown" | "ArrowRight" => false,
        _ => return None,
    };
    let active = document.active_element()?;
    if needs(&active, matches!(key, "ArrowLeft" | "ArrowRight")) {
        return None;
    }
    let region = around(&active, REGIONS)?;
    let all = format!("{STOPS}, {TERMS}");
    // What only a drawing's own arrows reach is left with the whole drawing.
    let here = if active.matches(&all).ok()? {
        active
    } else {
        around(&active, "svg").unwrap_or(active)
    };
    let way = if back {
        Node::DOCUMENT_POSITION_PRECEDING
    } else {
        Node::DOCUMENT_POSITION_FOLLOWING
    };
    let within = Node::DOCUMENT_POSITION_CONTAINS | Node::DOCUMENT_POSITION_CONTAINED_BY;
    // F6 leads to those.
    let mut stops = stops(&region, &all);
    stops.retain(|stop| !keeps(stop));
    if back {
        stops.reverse();
    }
    let next = stops.iter().find(|stop| {
        let place = here.compare_document_position(stop);
        place & way != 0 && place & within == 0
    });
    give(next?);
    Some(())
}

/// Presses an element as a click does; a drawn one has no method for it.
pub fn press(target: Option<web_sys::EventTarget>) -> Option<()> {
    let click = web_sys::MouseEvent::new("click").ok()?;
    click.init_mouse_event_with_can_bubble_arg("click", true);
    element(target)?.dispatch_event(&click).ok()?;
    Some(())
}
