//! The splitters between panels, following the ARIA window splitter pattern. Dragging or the arrow
//! keys resize a panel, and a double click or Delete resets its size.
//!
//! A position is a fraction of the frame. The places' areas read it from a CSS custom property
//! on the root element, so a drag renders no component until it ends and reports the size to `UiState`.

use std::{cell::Cell, rc::Rc};

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use ui_base::{
    command::{EdgePositions, Splitter, UiCommand},
    i18n::Strings,
    platform::{browser, keys::key_name},
};
use ui_host::host::Host;

/// The distance that an arrow key moves a splitter, in thousandths of the container.
const ARROW_KEY_STEP: f64 = 20.0;
/// The minimum size of a resized panel, in thousandths of the container.
const MIN_PANEL_SIZE: f64 = 50.0;
/// The maximum size of a resized panel, in thousandths of the container.
const MAX_PANEL_SIZE: f64 = 850.0;

/// Sets the size properties of all panels.
pub(in crate::views) fn show_edges(edges: &EdgePositions) {
    for property in Splitter::ALL.map(Splitter::css_property) {
        set_size_property(&property, edges.get(&property).map(f64::from));
    }
}

/// Sets a CSS size property on the root element. `size` is in thousandths of the container, and
/// `None` removes the property.
fn set_size_property(property: &str, size: Option<f64>) {
    let root = browser::document().and_then(|document| document.document_element());
    let Some(root) = root.and_then(|root| root.dyn_into::<HtmlElement>().ok()) else {
        return;
    };
    // Errors can be ignored: an unknown property is either rejected by the browser or never read.
    drop(match size {
        Some(size) => {
            let percent = format!("{}%", ui_base::drawing::geometry::svg_number(size / 10.0));
            root.style().set_property(property, &percent)
        }
        None => root.style().remove_property(property).map(drop),
    });
}

/// The measurements taken when the user starts to drag a splitter.
#[derive(Clone, Copy, Debug)]
struct DragStart {
    /// The pointer's coordinate along the drag axis when it was pressed, in pixels.
    pointer_start: f64,
    /// The panel's size when the drag started, in thousandths of the container.
    size: f64,
    /// The container's size along the drag axis, in pixels.
    container_px: f64,
}

/// Returns a splitter's position in thousandths of the frame, and the frame's size in pixels.
fn measure_panel(element: &Element, is_vertical: bool) -> Option<(f64, f64)> {
    let own = element.get_bounding_client_rect();
    let frame = element.closest(".frame").ok()??.get_bounding_client_rect();
    let (position, extent) = match is_vertical {
        true => (own.left() - frame.left(), frame.width()),
        false => (own.top() - frame.top(), frame.height()),
    };
    Some((position * 1_000.0 / extent.max(1.0), extent))
}

/// The state that all splitters share, with their event handlers.
#[derive(Clone)]
pub(super) struct Splitters {
    host: Host,
    /// The drag in progress, if any.
    drag_start: Rc<Cell<Option<DragStart>>>,
    strings: &'static Strings,
}

/// Returns the state for the splitters of one screen.
#[hook]
pub(super) fn use_splitters(host: &Host, strings: &'static Strings) -> Splitters {
    Splitters {
        host: host.clone(),
        drag_start: use_memo((), |()| Cell::default()),
        strings,
    }
}

impl Splitters {
    /// Reports a panel's new size. `None` restores its default.
    fn save_size(&self, splitter: Splitter, size: Option<f64>) {
        let size = size.map(|size| size.clamp(MIN_PANEL_SIZE, MAX_PANEL_SIZE).round() as u32);
        self.host.dispatch(UiCommand::MoveEdge(splitter, size));
    }

    /// Resizes the panel, within the allowed range, and updates the splitter's `aria-valuenow`.
    fn resize(&self, splitter: Splitter, element: &Element, size: f64) {
        let size = size.clamp(MIN_PANEL_SIZE, MAX_PANEL_SIZE);
        set_size_property(&splitter.css_property(), Some(size));
        drop(element.set_attribute("aria-valuenow", &format!("{}", (size / 10.0) as u32)));
    }

    /// Updates `aria-valuenow` when the splitter gains focus, so that screen readers announce the
    /// actual size.
    fn on_focus(&self, splitter: Splitter, event: &FocusEvent) -> Option<()> {
        let element: Element = event.target()?.dyn_into().ok()?;
        let (size, _) = measure_panel(&element, splitter != Splitter::Store)?;
        let percent = format!("{}", (size / 10.0) as u32);
        element.set_attribute("aria-valuenow", &percent).ok()
    }

    fn on_pointer_down(&self, splitter: Splitter, event: &PointerEvent) -> Option<()> {
        let element: Element = event.target()?.dyn_into().ok()?;
        let is_vertical = splitter != Splitter::Store;
        let (size, container_px) = measure_panel(&element, is_vertical)?;
        let pointer_start = pointer_position(event, is_vertical);
        self.drag_start.set(Some(DragStart {
            pointer_start,
            size,
            container_px,
        }));
        element.set_pointer_capture(event.pointer_id()).ok()
    }

    /// Returns the panel size that the pointer position implies, in thousandths of the container.
    /// Returns `None` if no drag is in progress or the pointer has not moved.
    fn dragged_size(&self, splitter: Splitter, event: &PointerEvent) -> Option<f64> {
        let drag_start = self.drag_start.get()?;
        let moved = (pointer_position(event, splitter != Splitter::Store)
            - drag_start.pointer_start)
            * 1_000.0
            / drag_start.container_px;
        (moved != 0.0).then_some(drag_start.size + moved)
    }

    fn on_pointer_move(&self, splitter: Splitter, event: &PointerEvent) -> Option<()> {
        let element: Element = event.target()?.dyn_into().ok()?;
        self.resize(splitter, &element, self.dragged_size(splitter, event)?);
        Some(())
    }

    fn on_pointer_up(&self, splitter: Splitter, event: &PointerEvent) -> Option<()> {
        let requested = self.dragged_size(splitter, event);
        self.drag_start.take()?;
        self.save_size(splitter, Some(requested?));
        Some(())
    }

    fn reset_size(&self, splitter: Splitter) {
        set_size_property(&splitter.css_property(), None);
        self.save_size(splitter, None);
    }

    fn on_key_down(&self, splitter: Splitter, event: &KeyboardEvent) -> Option<()> {
        let element: Element = event.target()?.dyn_into().ok()?;
        let is_vertical = splitter != Splitter::Store;
        let (size, _) = measure_panel(&element, is_vertical)?;
        let delta = match (key_name(event).as_str(), is_vertical) {
            ("ArrowRight", true) | ("ArrowDown", false) => ARROW_KEY_STEP,
            ("ArrowLeft", true) | ("ArrowUp", false) => -ARROW_KEY_STEP,
            ("Home", _) => -MAX_PANEL_SIZE,
            ("End", _) => MAX_PANEL_SIZE,
            ("Delete" | "Backspace", _) => {
                event.prevent_default();
                self.reset_size(splitter);
                return None;
            }
            _ => return None,
        };
        event.prevent_default();
        let size = size + delta;
        self.resize(splitter, &element, size);
        self.save_size(splitter, Some(size));
        Some(())
    }
}

/// Returns the pointer's coordinate along the drag axis: x for a vertical splitter, y for a
/// horizontal one.
fn pointer_position(event: &PointerEvent, is_vertical: bool) -> f64 {
    f64::from(if is_vertical {
        event.client_x()
    } else {
        event.client_y()
    })
}

pub(super) fn render_splitter(splitters: &Splitters, splitter: Splitter) -> Html {
    let [press, drag, release, reset, key, focus] = std::array::from_fn(|_| splitters.clone());
    let is_vertical = splitter != Splitter::Store;
    let strings = &splitters.strings.app;
    html! {
        <div class="seam" role="separator" tabindex="0" data-seam={splitter.css_name()}
            aria-orientation={if is_vertical { "vertical" } else { "horizontal" }}
            aria-label={strings.dividers[splitter as usize]} title={strings.edge_help}
            aria-valuemin="5" aria-valuemax="85" aria-valuenow="40"
            onfocus={move |event: FocusEvent| { focus.on_focus(splitter, &event); }}
            onpointerdown={move |event: PointerEvent| { press.on_pointer_down(splitter, &event); }}
            onpointermove={move |event: PointerEvent| { drag.on_pointer_move(splitter, &event); }}
            onpointerup={move |event: PointerEvent| { release.on_pointer_up(splitter, &event); }}
            ondblclick={move |_: MouseEvent| reset.reset_size(splitter)}
            onkeydown={move |event: KeyboardEvent| { key.on_key_down(splitter, &event); }} />
    }
}
