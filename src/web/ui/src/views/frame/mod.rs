//! Draws a [`Frame`] (`style/frame.css`).
//!
//! The places are flat children in a fixed order, so a panel keeps its state when the arrangement changes. A
//! place that the frame omits keeps its size and scroll position, but is hidden.

mod sheet;
pub(super) mod splitters;

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use ui_base::{
    command::frame::{Frame, Place, Size},
    drawing::measure::root_font_scale,
    platform::browser,
};
use ui_host::PanelProps;

/// The window that is assumed outside a browser.
const DEFAULT_WINDOW: Size = Size::new(1_366, 650);

fn measure_window() -> Option<Size> {
    let (window, scale) = (browser::window()?, root_font_scale().unwrap_or(1.0));
    let [width, height] = [window.inner_width(), window.inner_height()]
        .map(|pixels| Some((pixels.ok()?.as_f64()? / scale) as i32));
    Some(Size::new(width?, height?))
}

/// Returns the window's size. Presenting enlarges the type, so the window then counts as smaller.
#[hook]
pub(super) fn use_window_size(is_presenting: bool) -> Size {
    let resizes = use_state(|| 0.0);
    let setter = resizes.setter();
    use_effect_with((), |()| {
        let listener = browser::window().map(|window| {
            EventListener::new(&window, "resize", move |event| {
                setter.set(event.time_stamp());
            })
        });
        move || drop(listener)
    });
    *use_memo((*resizes, is_presenting), |_| {
        measure_window().unwrap_or(DEFAULT_WINDOW)
    })
}

#[derive(PartialEq, Properties)]
struct PositionsProps {
    root: NodeRef,
    frame: Frame,
}

/// Moves the places. It does so while it renders, which is after their elements exist, but before any
/// panel's effect measures or scrolls. The Content-Security-Policy allows no `style` attribute.
#[component]
fn Positions(PositionsProps { root, frame }: &PositionsProps) -> Html {
    let set = |element: Option<Element>, property: &str, value: &str| {
        let element: HtmlElement = element?.unchecked_into();
        element.style().set_property(property, value).ok()
    };
    if let Some(root) = root.cast::<Element>() {
        for (place, area) in &frame.places {
            let selector = browser::attribute_selector("data-place", place.as_str());
            let element = root.query_selector(&selector).ok().flatten();
            set(element, "--area", &area.to_inset());
        }
        for (property, length) in [
            ("--margin", frame.margin),
            ("--least-height", frame.least_height),
        ] {
            set(
                Some(root.clone()),
                property,
                &format!("calc({length}rem / 16)"),
            );
        }
    }
    Html::default()
}

/// Renders each of `panels` in its place, in this order.
#[hook]
pub(super) fn use_frame(pane: &PanelProps, frame: &Frame, panels: Vec<(Place, Html)>) -> Html {
    let root = use_node_ref();
    let handle = sheet::use_handle(pane, frame.sheet);
    let slot = |(place, panel): (Place, Html)| {
        let is_sheet = frame.sheet.is_some_and(|sheet| sheet.place == place);
        html! {
            <div class="place" data-place={place.as_str()} data-sheet={is_sheet.then_some("true")} inert={frame.area(place).is_none()}>
                { if is_sheet { handle.clone() } else { Html::default() } }
                { panel }
            </div>
        }
    };
    html! {
        <main class="frame" ref={&root} data-flush={(frame.margin == 0).then_some("true")}
            data-above-keyboard={frame.is_above_keyboard.then_some("true")}>
            <Positions root={&root} frame={frame.clone()} />
            { for panels.into_iter().map(slot) }
        </main>
    }
}
