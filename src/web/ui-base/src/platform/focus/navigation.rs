//! Keyboard navigation: F6 moves between regions, and the arrow keys move between the controls of a
//! region.

use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlTextAreaElement, Node};

use super::{closest, focus_without_scrolling, target_element};

/// The selector for the regions that F6 cycles through. The console has three: its header or toolbar,
/// its transcript and its prompt.
const REGION_SELECTOR: &str = "[data-tab=playground] > .header, .notice-bar, .lesson, \
                       .terminal > .panel__head, .shell, .composer, .time-bar, [data-place=toolbar], \
                       [data-place=editor], [data-place=inspector], [data-place=tabs], \
                       [data-place=picture], [data-place=cluster]";
/// The selector suffix for the endpoint picker and the end of the time bar, which only F6 treats as
/// separate regions. Arrow keys can't leave the prompt or the slider.
const F6_ONLY_REGIONS: &str = ", .endpoint, .time-bar__state";
/// The selector for the element that gets the focus on entering a region. Regions without one use
/// their first tab stop.
const REGION_ENTRY_POINTS: &str =
    "#command, .scene .learn-member, .log [data-index][tabindex=\"0\"]";
/// The selector for the elements that the Tab key can reach.
const TAB_STOPS: &str = "[tabindex=\"0\"], textarea, input, select, summary, a[href], \
                     button:not([tabindex=\"-1\"], :disabled)";
/// The selector for glossary terms outside the cluster diagram, which navigates its own. Arrow keys
/// stop on a term to show its explanation, but entering a region never focuses one.
const GLOSSARY_TERMS: &str = "[data-explains][tabindex]:not(.scene *)";

/// Whether an element is visible. A covered place and the content of a closed `<details>` still have a size.
pub fn is_visible(element: &Element) -> bool {
    element.get_bounding_client_rect().width() > 0.0
        && closest(element, "[inert], details:not([open]) > :not(summary)").is_none()
}

/// Returns the visible descendants of `element` that match `selector`.
fn visible_descendants_matching(element: &Element, selector: &str) -> Vec<Element> {
    let Ok(all) = element.query_selector_all(selector) else {
        return Vec::new();
    };
    let all = (0..all.length()).filter_map(|position| all.get(position));
    let all = all.map(JsCast::unchecked_into::<Element>);
    all.filter(is_visible).collect()
}

/// Returns the first visible tab stop inside `element`.
pub(super) fn first_tab_stop(element: &Element) -> Option<Element> {
    visible_descendants_matching(element, TAB_STOPS)
        .into_iter()
        .next()
}

/// Whether an element is a textarea that arrow keys couldn't leave: a prompt, or one that contains
/// text.
fn traps_arrow_keys(element: &Element) -> bool {
    let field = element.dyn_ref::<HtmlTextAreaElement>();
    field.is_some_and(|field| !field.value().is_empty() || closest(field, ".prompt").is_some())
}

/// Whether an element uses horizontal or vertical arrow keys itself.
fn handles_arrow_key(element: &Element, is_horizontal: bool) -> bool {
    let matches = |selector: &str| element.matches(selector).unwrap_or(false);
    let scrolls = || match is_horizontal {
        true => element.scroll_width() > element.client_width(),
        false => element.scroll_height() > element.client_height(),
    };
    traps_arrow_keys(element)
        || (matches("pre") && scrolls())
        || matches("[type=radio], [popover]:not(.legend) *")
        || (is_horizontal && matches("input, [role=slider]"))
        || (!is_horizontal && matches("select"))
}

/// Handles F6: focuses the next visible region, or the previous one if `backward` is set.
pub fn focus_adjacent_region(document: &Document, backward: bool) -> Option<()> {
    let all = document.query_selector_all(&format!("{REGION_SELECTOR}{F6_ONLY_REGIONS}"));
    let (all, active) = (all.ok()?, document.active_element());
    let (mut entries, mut current) = (Vec::new(), None);
    for index in 0..all.length() {
        let region: Element = all.get(index)?.unchecked_into();
        let entry = region
            .query_selector(REGION_ENTRY_POINTS)
            .ok()
            .flatten()
            .filter(is_visible);
        let is_control = region.matches("select").ok()? && is_visible(&region);
        let entry = entry.or_else(|| is_control.then(|| region.clone()));
        let Some(entry) = entry.or_else(|| first_tab_stop(&region)) else {
            continue;
        };
        if region.contains(active.as_ref().map(AsRef::as_ref)) {
            current = Some(entries.len());
        }
        entries.push(entry);
    }
    let count = entries.len();
    let next = match (current, backward) {
        (None, false) => 0,
        (None, true) => count.checked_sub(1)?,
        (Some(current), false) => (current + 1) % count,
        (Some(current), true) => (current + count - 1) % count,
    };
    focus_without_scrolling(entries.get(next)?);
    Some(())
}

/// Handles an arrow key that the focused element doesn't use: focuses the next or previous control
/// of the region. Returns `None` if the focus doesn't move.
pub fn focus_adjacent_control(document: &Document, key: &str) -> Option<()> {
    let backward = match key {
        "ArrowUp" | "ArrowLeft" => true,
        "ArrowDown" | "ArrowRight" => false,
        _ => return None,
    };
    let active = document.active_element()?;
    if handles_arrow_key(&active, matches!(key, "ArrowLeft" | "ArrowRight")) {
        return None;
    }
    let region = closest(&active, REGION_SELECTOR)?;
    let selector = format!("{TAB_STOPS}, {GLOSSARY_TERMS}");
    // An element that only an SVG diagram's own navigation reaches counts as the whole diagram.
    let current = if active.matches(&selector).ok()? {
        active
    } else {
        closest(&active, "svg").unwrap_or(active)
    };
    let direction = if backward {
        Node::DOCUMENT_POSITION_PRECEDING
    } else {
        Node::DOCUMENT_POSITION_FOLLOWING
    };
    let within = Node::DOCUMENT_POSITION_CONTAINS | Node::DOCUMENT_POSITION_CONTAINED_BY;
    // Skip fields that would trap the arrow keys. F6 reaches them.
    let mut stops = visible_descendants_matching(&region, &selector);
    stops.retain(|stop| !traps_arrow_keys(stop));
    if backward {
        stops.reverse();
    }
    let next = stops.iter().find(|stop| {
        let position = current.compare_document_position(stop);
        position & direction != 0 && position & within == 0
    });
    focus_without_scrolling(next?);
    Some(())
}

/// Dispatches a click event on the target. SVG elements have no `click` method.
pub fn dispatch_click(target: Option<web_sys::EventTarget>) -> Option<()> {
    let click = web_sys::MouseEvent::new("click").ok()?;
    click.init_mouse_event_with_can_bubble_arg("click", true);
    target_element(target)?.dispatch_event(&click).ok()?;
    Some(())
}
