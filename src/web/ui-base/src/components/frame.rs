//! Draws a [`Frame`] (`style/frame.css`).
//!
//! The places are flat, keyed children, so a panel keeps its state when the arrangement changes. A
//! place that the frame omits keeps its size and scroll position, but is hidden.

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::{
    command::frame::{Frame, Guided, Place, Screen, Size, arrange},
    drawing::measure::root_font_scale,
    platform::browser,
};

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
pub fn use_window_size(is_presenting: bool) -> Size {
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
        let find = |place: Place| {
            let selector = browser::attribute_selector("data-place", place.as_str());
            root.query_selector(&selector).ok().flatten()
        };
        for (place, area) in &frame.places {
            set(find(*place), "--area", &area.to_inset());
        }
        for (index, row) in frame.rows.iter().enumerate() {
            // A row of text shrinks only above a keyboard, where nothing else could scroll.
            let flex = match row.least_height {
                Some(height) => format!("{} 0 calc({height}rem / 16)", row.growth),
                None => format!("{} {} auto", row.growth, u8::from(frame.is_above_keyboard)),
            };
            set(find(row.place), "--row-size", &flex);
            set(find(row.place), "--row-order", &index.to_string());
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

/// Renders each of `panels` in its place, in this order. The frame's sheet gets `handle`.
#[hook]
pub fn use_frame(frame: &Frame, panels: Vec<(Place, Html)>, handle: &Html) -> Html {
    let root = use_node_ref();
    let slot = |(place, panel): (Place, Html)| {
        let is_sheet = frame.sheet.is_some_and(|sheet| sheet.place == place);
        html! {
            <div key={place.as_str()} class="place" data-place={place.as_str()} data-sheet={is_sheet.then_some("true")} inert={!frame.shows(place)}>
                { if is_sheet { handle.clone() } else { Html::default() } }
                { panel }
            </div>
        }
    };
    html! {
        <main class="frame" ref={&root} data-flush={(frame.margin == 0).then_some("true")}
            data-scrolls={(!frame.rows.is_empty()).then_some("true")} data-above-keyboard={frame.is_above_keyboard.then_some("true")}>
            <Positions root={&root} frame={frame.clone()} />
            { for panels.into_iter().map(slot) }
        </main>
    }
}

#[derive(PartialEq, Properties)]
pub struct GuidedFrameProps {
    pub guided: Guided,
    pub panels: Vec<(Place, Html)>,
}

/// The frame of a screen that has a guide.
#[component]
pub fn GuidedFrame(GuidedFrameProps { guided, panels }: &GuidedFrameProps) -> Html {
    let frame = arrange(
        Screen::Guided(*guided),
        use_window_size(guided.is_presenting),
    );
    use_frame(&frame, panels.clone(), &Html::default())
}
