//! A popover that is anchored to an element of a diagram and joined to it by a thin line.
//!
//! It opens in the browser's top layer, so that no panel clips it. It is positioned through the
//! CSSOM, and repositioned when the window is resized. Escape, a click outside or tabbing out
//! closes it.

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::{
    drawing::geometry::{Rect, Size, menu, svg_number},
    platform::{browser, focus, keys::key_name},
};

/// The properties of the `Popover` component.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// The diagram that contains the anchor element.
    pub drawing: NodeRef,
    /// A CSS selector for the anchor element within `drawing`.
    pub object: String,
    /// A CSS selector for other elements that the popover should avoid covering.
    pub others: &'static str,
    pub role: &'static str,
    /// The popover's accessible name.
    pub label: String,
    pub children: Html,
    /// Called when the popover should be closed.
    pub on_close: Callback<()>,
    /// Called for each key other than Escape that is pressed in the popover.
    #[prop_or_default]
    pub onkeydown: Callback<KeyboardEvent>,
}

/// Returns an element's bounding rectangle in viewport coordinates.
fn bounding_rect(element: &Element) -> Rect {
    let rect = element.get_bounding_client_rect();
    Rect {
        x: rect.x(),
        y: rect.y(),
        w: rect.width(),
        h: rect.height(),
    }
}

fn window_size() -> Option<Size> {
    let window = web_sys::window()?;
    let w = window.inner_width().ok()?.as_f64()?;
    let h = window.inner_height().ok()?.as_f64()?;
    Some(Size::new(w, h))
}

/// Sets CSS properties of an element to values in pixels.
pub fn set_pixel_styles(element: &HtmlElement, properties: &[(&str, f64)]) {
    for (name, value) in properties {
        drop(
            element
                .style()
                .set_property(name, &format!("{}px", svg_number(*value))),
        );
    }
}

/// Shows a popover in the browser's top layer, above all other content.
pub fn show_in_top_layer(popover: &HtmlElement) {
    // Browsers without the Popover API show the element in place.
    if js_sys::Reflect::has(popover, &"showPopover".into()).unwrap_or(false) {
        drop(popover.show_popover());
    }
}

/// Shows and positions the popover, and moves the focus into it.
fn open_popover(popover: &HtmlElement, props: &Props) {
    show_in_top_layer(popover);
    position_popover(popover, props);
    focus::focus_popover(popover);
}

/// Positions the popover next to its anchor element. Returns `None` if the anchor is not found.
fn position_popover(popover: &HtmlElement, props: &Props) -> Option<()> {
    let drawing = props.drawing.cast::<Element>()?;
    let anchor = drawing.query_selector(&props.object).ok()??;
    let others = drawing.query_selector_all(props.others).ok()?;
    let others: Vec<Rect> = (0..others.length())
        .filter_map(|index| others.get(index)?.dyn_into::<Element>().ok())
        .map(|element| bounding_rect(&element))
        .collect();
    position_popover_beside_anchor(popover, &anchor, &others)
}

/// Positions a popover next to `anchor` so that it overlaps as few of `obstacles` as possible. Also
/// positions the line that joins the popover to the anchor.
pub fn position_popover_beside_anchor(
    popover: &HtmlElement,
    anchor: &Element,
    obstacles: &[Rect],
) -> Option<()> {
    let popover_rect = bounding_rect(popover);
    let placed = menu::place_menu(
        bounding_rect(anchor),
        Size::new(popover_rect.w, popover_rect.h),
        window_size()?,
        obstacles,
    );
    set_pixel_styles(
        popover,
        &[("left", placed.top_left.x), ("top", placed.top_left.y)],
    );
    if let Ok(Some(hairline)) = popover.query_selector(".hairline") {
        let rect = placed.connector;
        let properties = [
            ("left", rect.x),
            ("top", rect.y),
            ("width", rect.w),
            ("height", rect.h),
        ];
        set_pixel_styles(hairline.unchecked_ref(), &properties);
    }
    Some(())
}

/// Repositions the popover after a short delay, which gives the diagram time to adapt to the new
/// window size.
fn reposition_after_resize(popover: NodeRef, props: Props) {
    spawn_local(async move {
        browser::sleep_ms(100).await;
        if let Some(popover) = popover.cast::<HtmlElement>() {
            position_popover(&popover, &props);
        }
    });
}

/// Returns whether the popover is still in the document but does not contain the focus.
fn has_lost_focus(popover: &NodeRef) -> bool {
    let active = browser::document().and_then(|document| document.active_element());
    let popover = popover
        .cast::<Element>()
        .filter(|element| element.is_connected());
    popover.is_some_and(|popover| !popover.contains(active.as_ref().map(AsRef::as_ref)))
}

/// A popover anchored to an element of a diagram. It closes on Escape or when it loses the focus.
#[component]
pub fn Popover(props: &Props) -> Html {
    let node = use_node_ref();
    {
        let props = props.clone();
        let node = node.clone();
        use_effect_with(props.object.clone(), move |_| {
            if let Some(popover) = node.cast::<HtmlElement>() {
                open_popover(&popover, &props);
            }
            let resize_listener = browser::window().map(|window| {
                EventListener::new(&window, "resize", move |_| {
                    reposition_after_resize(node.clone(), props.clone());
                })
            });
            move || drop(resize_listener)
        });
    }
    let onfocusout = {
        let (node, on_close) = (node.clone(), props.on_close.clone());
        Callback::from(move |_: FocusEvent| {
            let (node, on_close) = (node.clone(), on_close.clone());
            // Re-rendering an item also fires `focusout`, so wait and check where the focus ends
            // up.
            spawn_local(async move {
                browser::sleep_ms(0).await;
                if has_lost_focus(&node) {
                    on_close.emit(());
                }
            });
        })
    };
    // A mouse press must not move the focus, or the menu would close before the click fires.
    let onmousedown = Callback::from(|event: MouseEvent| event.prevent_default());
    let onkeydown = {
        let (on_close, on_key) = (props.on_close.clone(), props.onkeydown.clone());
        Callback::from(move |event: KeyboardEvent| {
            if key_name(&event) == "Escape" {
                event.stop_propagation();
                on_close.emit(());
            } else if key_name(&event).starts_with("Page") {
                // A presenter's clicker has no Escape key.
                on_close.emit(());
            } else {
                on_key.emit(event);
            }
        })
    };
    html! {
        <div class="menu beside" popover="manual" ref={node} role={props.role}
            aria-label={props.label.clone()} {onfocusout} {onmousedown} {onkeydown}>
            <span class="hairline" aria-hidden="true" />
            { props.children.clone() }
        </div>
    }
}
