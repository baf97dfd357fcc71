//! The timeline's input handling: scrubbing, panning, zooming, seeking to a mark, and moving the
//! focus between marks.

use std::{cell::Cell, rc::Rc};

use wasm_bindgen::JsCast;
use web_sys::{Element, SvgElement};
use yew::prelude::*;

use super::state::SharedTimelineState;
use session::{Seek, view::Landmark};
use ui_base::{
    drawing::geometry::time::TimeWindow,
    platform::{browser, keys::key_name},
};
use ui_host::{
    follow::{SharedSelection, Subject},
    host::{Host, Session},
};
use units::{Index, LeaseId, Micros, Term};

/// The distance in pixels that the pointer must move before a press counts as a drag rather than a
/// click.
const DRAG_THRESHOLD_PX: f64 = 4.0;
/// The seek distance for Shift with an arrow key.
const SMALL_SEEK_STEP: Micros = Micros::from_ms(100);
/// The seek distance for Ctrl or Cmd with an arrow key.
const LARGE_SEEK_STEP: Micros = Micros::from_secs(1);

/// A pointer drag in progress.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Drag {
    /// The playhead follows the pointer.
    Scrub,
    /// The visible range follows the pointer. The fields are the x of the press, the range at that
    /// time, and whether the pointer has moved.
    Pan(f64, TimeWindow, bool),
}

/// The state that the timeline's event handlers share.
#[derive(Clone)]
pub struct TimelineEvents {
    pub host: Host,
    pub state: SharedTimelineState,
    pub follow: SharedSelection,
    /// The drag in progress, if any.
    pub drag: Rc<Cell<Option<Drag>>>,
    pub drawing: NodeRef,
    /// The width of the timeline's drawing area, in pixels.
    pub width: f64,
    /// Starts renaming the branch with the given index, or stops renaming if given `None`.
    pub rename: Callback<Option<usize>>,
    /// Re-renders the timeline.
    pub redraw: Callback<()>,
}

/// Parses an attribute of an element. Returns `None` if it is missing or invalid.
fn parse_attribute<T: std::str::FromStr>(element: &Element, name: &str) -> Option<T> {
    element.get_attribute(name)?.parse().ok()
}

impl TimelineEvents {
    /// Returns the pointer's x within the timeline's drawing area, correcting for any CSS scaling.
    fn pointer_x(&self, event: &MouseEvent) -> f64 {
        let Some(lanes) = self.drawing.cast::<Element>() else {
            return 0.0;
        };
        let rect = lanes.get_bounding_client_rect();
        (f64::from(event.client_x()) - rect.left()) * self.width / rect.width().max(1.0)
    }

    /// Changes the visible time range and re-renders. `change` receives the current range and the
    /// playhead's time.
    pub fn update_viewport(&self, change: impl FnOnce(TimeWindow, Micros) -> TimeWindow) {
        {
            let mut state = self.state.borrow_mut();
            let lens = change(state.lens, state.playhead_time());
            state.set_viewport(lens);
        }
        self.redraw.emit(());
    }

    /// Seeks to the time under the pointer.
    fn scrub(&self, event: &PointerEvent) {
        let lens = self.state.borrow().lens;
        self.host
            .seek(Seek::To(lens.x_to_time(self.pointer_x(event), self.width)));
    }

    /// Starts scrubbing when the primary button is pressed on the ruler.
    pub fn on_ruler_pointer_down(&self, event: &PointerEvent) {
        if event.button() == 0 {
            self.drag.set(Some(Drag::Scrub));
            let ruler = event.target().and_then(|target| target.dyn_into().ok());
            self.capture_pointer(event, ruler);
            self.scrub(event);
        }
    }

    /// Starts a possible pan when the primary button is pressed on one of the timeline's rows.
    pub fn on_rows_pointer_down(&self, event: &PointerEvent) {
        if event.button() == 0 {
            let lens = self.state.borrow().lens;
            self.drag
                .set(Some(Drag::Pan(self.pointer_x(event), lens, false)));
        }
    }

    /// Continues the current scrub or pan when the pointer moves.
    pub fn continue_drag(&self, event: &PointerEvent) {
        if event.buttons() == 0 {
            // The button was released outside the timeline.
            self.drag.set(None);
        }
        match self.drag.get() {
            None => {}
            Some(Drag::Scrub) => self.scrub(event),
            Some(Drag::Pan(from, lens, moved)) => {
                let dx = self.pointer_x(event) - from;
                if !moved && dx.abs() < DRAG_THRESHOLD_PX {
                    return;
                }
                if !moved {
                    self.capture_pointer(event, self.drawing.cast());
                    self.drag.set(Some(Drag::Pan(from, lens, true)));
                }
                self.update_viewport(|_, _| lens.panned(dx, self.width));
            }
        }
    }

    /// Routes all pointer events to an element until the pointer is released.
    fn capture_pointer(&self, event: &PointerEvent, element: Option<Element>) {
        if let Some(element) = element {
            // Capturing fails if the pointer is already gone.
            drop(element.set_pointer_capture(event.pointer_id()));
        }
    }

    /// Whether the focus is inside the timeline.
    fn has_focus(&self) -> bool {
        let panel = || self.drawing.cast::<Element>()?.closest(".timeline").ok()?;
        let active = browser::document().and_then(|document| document.active_element());
        panel().is_some_and(|element| element.contains(active.as_deref()))
    }

    /// Zooms around the pointer on vertical scrolling, and pans on horizontal scrolling. Until the
    /// timeline has the focus, the wheel scrolls the surrounding page instead.
    pub fn on_wheel(&self, event: &WheelEvent) {
        if !self.has_focus() {
            return;
        }
        event.prevent_default();
        let (dx, dy) = (event.delta_x(), event.delta_y());
        if event.shift_key() || dx.abs() > dy.abs() {
            let delta = if dx == 0.0 { dy } else { dx };
            self.update_viewport(|lens, _| lens.panned(-delta, self.width));
        } else {
            let x = self.pointer_x(event);
            let percent = if dy > 0.0 { 125 } else { 80 };
            self.update_viewport(|lens, _| lens.zoomed(lens.x_to_time(x, self.width), percent));
        }
    }

    /// Scales the visible range to `percent` of its length, around the playhead or, if that is out
    /// of view, around the center.
    pub fn zoom(&self, percent: u64) {
        self.update_viewport(|lens, at| {
            let middle = lens.x_to_time(self.width / 2.0, self.width);
            lens.zoomed(if lens.contains(at) { at } else { middle }, percent)
        });
    }

    /// Zooms to show the entire branch.
    pub fn zoom_to_fit(&self) {
        let end = self.host.read(Session::end_time);
        self.update_viewport(|_, _| TimeWindow::covering(end));
    }

    /// Handles a click or Enter on the timeline. On a branch, switches to that branch. On an
    /// event's mark, seeks to its time and selects its log entry or lease. Returns `None` if
    /// nothing was activated.
    pub fn activate_mark(&self, target: Option<web_sys::EventTarget>) -> Option<()> {
        // Ignore the click that ends a pan.
        if let Some(Drag::Pan(_, _, true)) = self.drag.take() {
            return None;
        }
        let mark = target?.dyn_into::<Element>().ok()?;
        let mark = mark.closest("[role=button]").ok()??;
        if let Some(index) = parse_attribute::<usize>(&mark, "data-branch") {
            let name = self.state.borrow().view.branches.get(index)?.name.clone();
            self.host.switch_branch(&name);
            return Some(());
        }
        let at = parse_attribute(&mark, "data-at")?;
        if let Some((index, term)) =
            parse_attribute(&mark, "data-index").zip(parse_attribute(&mark, "data-of"))
        {
            let entry = Subject::Entry(Index(index), Term(term));
            self.follow.select.emit(Some(entry));
        }
        if let Some(lease) = parse_attribute(&mark, "data-lease") {
            self.follow
                .select
                .emit(Some(Subject::Lease(LeaseId(lease))));
        }
        self.host.seek(Seek::To(Micros(at)));
        Some(())
    }

    /// Seeks in response to a key press on the slider. Returns whether the key was handled.
    pub fn on_slider_keydown(&self, event: &KeyboardEvent) -> bool {
        let at = self.host.now();
        let span = match (event.shift_key(), event.ctrl_key() || event.meta_key()) {
            (true, false) => Some(SMALL_SEEK_STEP),
            (false, true) => Some(LARGE_SEEK_STEP),
            (_, _) => None,
        };
        let seek = match (key_name(event).as_str(), span) {
            ("ArrowLeft" | "ArrowDown", None) => Seek::Back,
            ("ArrowRight" | "ArrowUp", None) => Seek::Forward,
            ("ArrowLeft" | "ArrowDown", Some(span)) => Seek::To(at.since(span)),
            ("ArrowRight" | "ArrowUp", Some(span)) => Seek::To(at + span),
            ("Home", _) => Seek::To(self.state.borrow().view.kept_from),
            ("End", _) => Seek::Now,
            ("PageUp", _) => commit_seek_target(false),
            ("PageDown", _) => commit_seek_target(true),
            _ => return false,
        };
        event.prevent_default();
        self.host.seek(seek);
        true
    }

    pub fn on_mark_keydown(&self, event: &KeyboardEvent) {
        let key = key_name(event);
        let done = match key.as_str() {
            "Enter" | " " => self.activate_mark(event.target()),
            "F2" => self.start_renaming_focused_branch(event),
            _ => self.move_focus(event, &key),
        };
        if done.is_some() {
            event.prevent_default();
        }
    }

    /// Starts renaming the focused branch.
    fn start_renaming_focused_branch(&self, event: &KeyboardEvent) -> Option<()> {
        let mark = event.target()?.dyn_into::<Element>().ok()?;
        self.rename
            .emit(Some(parse_attribute(&mark, "data-branch")?));
        Some(())
    }

    /// Moves the focus to another mark in the same timeline row, or to the last mark of an adjacent
    /// row.
    fn move_focus(&self, event: &KeyboardEvent, key: &str) -> Option<()> {
        let mark = event.target()?.dyn_into::<Element>().ok()?;
        let lane = mark.parent_element()?;
        let next = match key {
            "ArrowRight" => mark.next_element_sibling(),
            "ArrowLeft" => mark.previous_element_sibling(),
            "Home" => lane.first_element_child(),
            "End" => lane.last_element_child(),
            "ArrowDown" | "ArrowUp" => self.last_mark_in_adjacent_row(&lane, key == "ArrowDown"),
            _ => return None,
        };
        let next = next?.dyn_into::<SvgElement>().ok()?;
        next.focus().ok()
    }

    /// Returns the last mark of the nearest non-empty timeline row above or below.
    fn last_mark_in_adjacent_row(&self, lane: &Element, below: bool) -> Option<Element> {
        let mut lane = lane.clone();
        loop {
            lane = if below {
                lane.next_element_sibling()?
            } else {
                lane.previous_element_sibling()?
            };
            if let Some(mark) = lane.query_selector("[role=button]:last-child").ok()? {
                return Some(mark);
            }
        }
    }
}

/// Returns the `Seek` that moves the playhead to the next or previous commit.
fn commit_seek_target(forward: bool) -> Seek {
    Seek::Landmark {
        which: Landmark::Commit,
        forward,
    }
}
