//! A popover beside an object of the drawing, joined to it by a hairline.
//!
//! It opens in the browser's top layer, so that no panel cuts it; it is placed through CSSOM, and
//! again when the window has another size. Escape, a click elsewhere or leaving with Tab closes it.

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::{
    browser, focus,
    geometry::{Rect, Size, menu, number},
};

/// A popover.
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// The drawing that holds the object.
    pub drawing: NodeRef,
    /// The object, as a selector inside the drawing.
    pub object: String,
    /// What else it should not cover, as a selector.
    pub others: &'static str,
    pub role: &'static str,
    /// Its accessible name.
    pub label: String,
    pub children: Html,
    /// It wants to be closed.
    pub on_close: Callback<()>,
    /// A key was pressed in it.
    #[prop_or_default]
    pub onkeydown: Callback<KeyboardEvent>,
}

/// Where an element is on the screen.
fn rect(element: &Element) -> Rect {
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

/// Moves an element.
fn set(element: &HtmlElement, place: &[(&str, f64)]) {
    for (name, value) in place {
        drop(
            element
                .style()
                .set_property(name, &format!("{}px", number(*value))),
        );
    }
}

/// Brings a popover before everything else.
pub(crate) fn raise(popover: &HtmlElement) {
    // Browsers without popovers show the element where it stands.
    if js_sys::Reflect::has(popover, &"showPopover".into()).unwrap_or(false) {
        drop(popover.show_popover());
    }
}

/// Opens and places the popover; the focus goes to its first button.
fn open(popover: &HtmlElement, props: &Props) {
    raise(popover);
    place(popover, props);
    focus::enter(popover);
}

/// Places the popover beside its object.
fn place(popover: &HtmlElement, props: &Props) -> Option<()> {
    let drawing = props.drawing.cast::<Element>()?;
    let object = drawing.query_selector(&props.object).ok()??;
    let others = drawing.query_selector_all(props.others).ok()?;
    let others: Vec<Rect> = (0..others.length())
        .filter_map(|place| others.get(place)?.dyn_into::<Element>().ok())
        .map(|element| rect(&element))
        .collect();
    put(popover, &object, &others)
}

/// Puts a popover beside an object, where it covers least of others.
pub(crate) fn put(popover: &HtmlElement, object: &Element, others: &[Rect]) -> Option<()> {
    let own = rect(popover);
    let placed = menu::place(
        rect(object),
        Size::new(own.w, own.h),
        window_size()?,
        others,
    );
    set(popover, &[("left", placed.at.x), ("top", placed.at.y)]);
    if let Ok(Some(hairline)) = popover.query_selector(".hairline") {
        let rect = placed.hairline;
        let place = [
            ("left", rect.x),
            ("top", rect.y),
            ("width", rect.w),
            ("height", rect.h),
        ];
        set(hairline.unchecked_ref(), &place);
    }
    Some(())
}

/// The same once the drawing has its new size, too.
fn place_again(popover: NodeRef, props: Props) {
    spawn_local(async move {
        browser::pause(100).await;
        if let Some(popover) = popover.cast::<HtmlElement>() {
            place(&popover, &props);
        }
    });
}

/// Whether the focus has left a popover that still stands.
fn is_left(popover: &NodeRef) -> bool {
    let active = browser::document().and_then(|document| document.active_element());
    let popover = popover
        .cast::<Element>()
        .filter(|element| element.is_connected());
    popover.is_some_and(|popover| !popover.contains(active.as_ref().map(AsRef::as_ref)))
}

/// The popover.
#[component]
pub fn Popover(props: &Props) -> Html {
    let node = use_node_ref();
    {
        let props = props.clone();
        let node = node.clone();
        use_effect_with(props.object.clone(), move |_| {
            if let Some(popover) = node.cast::<HtmlElement>() {
                open(&popover, &props);
            }
            let resized = browser::window().map(|window| {
                EventListener::new(&window, "resize", move |_| {
                    place_again(node.clone(), props.clone());
                })
            });
            move || drop(resized)
        });
    }
    let onfocusout = {
        let (node, on_close) = (node.clone(), props.on_close.clone());
        Callback::from(move |_: FocusEvent| {
            let (node, on_close) = (node.clone(), on_close.clone());
            // An item that is drawn anew loses it, too: only what comes next tells.
            spawn_local(async move {
                browser::pause(0).await;
                if is_left(&node) {
                    on_close.emit(());
                }
            });
        })
    };
    // A press must not take the focus from where it is: the menu would close before the click.
    let onmousedown = Callback::from(|event: MouseEvent| event.prevent_default());
    let onkeydown = {
        let (on_close, on_key) = (props.on_close.clone(), props.onkeydown.clone());
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.stop_propagation();
                on_close.emit(());
            } else {
                on_key.emit(event);
            }
        })
    };
    html! {
        <div class="beside" popover="manual" ref={node} role={props.role}
            aria-label={props.label.clone()} {onfocusout} {onmousedown} {onkeydown}>
            <span class="hairline" aria-hidden="true" />
            { props.children.clone() }
        </div>
    }
}
