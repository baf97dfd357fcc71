//! Decides which part of the transcript is in view.
//!
//! The view follows the end until the user scrolls away. When a command finishes with more output
//! than fits, the view stays at the top of that output instead, until the user scrolls.
//! Output that a lesson highlights stays in view when only the layout changes.

use std::{cell::RefCell, rc::Rc};

use web_sys::Element;
use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use ui_base::{
    components::{self, Button},
    drawing::{geometry::Size, measure::use_size},
    i18n::Strings,
    platform::browser,
};

/// A position this close to the end counts as the end, in CSS pixels.
const END_TOLERANCE_PX: i32 = 24;

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Anchor {
    #[default]
    End,
    /// The top of the last command's output.
    OutputTop,
    /// The position that the user scrolled to.
    Free,
}

#[derive(Default)]
struct State {
    anchor: Anchor,
    /// The scroll offset that this module last set.
    last_scroll_top: i32,
    /// The height of the content at that time.
    last_scroll_height: i32,
    /// The next line ID and the view's height at the last update.
    last_view: Option<(u64, i32)>,
    /// The key of the last command's row.
    command: Option<String>,
    /// Whether the last command's output has yet to be measured.
    awaits_output: bool,
    /// Whether the user has yet to reach the end of a long output.
    has_more: bool,
    /// The line ID of the last command, and the first line ID that the user has not yet scrolled
    /// to.
    seen: (Option<u64>, u64),
}

/// The transcript's scroll position.
#[derive(Clone)]
pub(super) struct Scroll {
    scroller: NodeRef,
    state: Rc<RefCell<State>>,
    redraw: UseForceUpdateHandle,
}

/// The inputs that determine the scroll position.
pub(super) struct ScrollInput {
    /// The key and the ID of the last command.
    pub command: Option<(String, u64)>,
    /// The key of the first row.
    pub first_key: Option<String>,
    /// A number that grows with the output.
    pub next_id: u64,
    /// Whether the last command has finished.
    pub is_idle: bool,
    pub is_past: bool,
    /// Turns off automatic scrolling, as for the welcome text or the match of a search.
    pub is_held: bool,
}

/// Keeps the right part of the transcript in view as it changes.
#[hook]
pub(super) fn use_scroll(scroller: &NodeRef, content: &NodeRef, input: &ScrollInput) -> Scroll {
    let (key, id) = input.command.clone().unzip();
    let state = use_mut_ref(|| State {
        command: key.clone(),
        awaits_output: !input.is_idle,
        ..State::default()
    });
    {
        let mut state = state.borrow_mut();
        if key.is_none() {
            // A command that keeps printing has pushed its own row out of the rendered lines.
            state.awaits_output = false;
        } else if state.command != key {
            state.awaits_output = !input.is_past;
            state.command.clone_from(&key);
            // A user who starts a command wants to see what it prints.
            if id > state.seen.0 || state.has_more {
                (state.anchor, state.has_more) = (Anchor::End, false);
            }
        }
        state.seen.0 = id;
        if state.anchor != Anchor::Free {
            state.seen.1 = input.next_id;
        }
    }
    let scroll = Scroll {
        scroller: scroller.clone(),
        state,
        redraw: use_force_update(),
    };
    // Observed rather than read here, which would force a layout in the middle of rendering.
    let sizes = (
        use_size(content, Size::default()).h,
        use_size(scroller, Size::default()).h,
    );
    let first_key = input.first_key.clone();
    let (is_idle, is_held) = (input.is_idle, input.is_held);
    let (effect, next_id) = (scroll.clone(), input.next_id);
    use_effect_with((sizes, next_id, first_key, key, is_idle), move |_| {
        if !is_held {
            effect.update_position(next_id, is_idle);
        }
    });
    scroll
}

impl Scroll {
    fn element(&self) -> Option<Element> {
        browser::window()?;
        self.scroller.cast()
    }

    /// Scrolls to the anchor, but lets only new output push a highlight out of view.
    fn update_position(&self, next_id: u64, is_idle: bool) {
        let Some(scroller) = self.element() else {
            return;
        };
        let height = scroller.client_height();
        let last_view = self.state.borrow_mut().last_view.replace((next_id, height));
        let highlight = last_view
            .filter(|(last_id, _)| *last_id == next_id)
            .and_then(|(_, last_height)| highlight_in_view(&scroller, last_height.max(height)));
        self.scroll_to_anchor(&scroller, is_idle);
        if let Some((top, bottom)) = highlight {
            scroller.set_scroll_top(scroller.scroll_top().max(bottom - height).min(top));
        }
    }

    fn scroll_to_anchor(&self, scroller: &Element, is_idle: bool) {
        let mut state = self.state.borrow_mut();
        let top = match state.anchor {
            Anchor::OutputTop => top_of_long_output(scroller),
            Anchor::End if state.awaits_output => top_of_long_output(scroller),
            Anchor::End | Anchor::Free => None,
        };
        // If output overflows while its command is still running, as a watch's does, keep following
        // the end.
        state.awaits_output &= !is_idle && top.is_none();
        if state.anchor == Anchor::Free {
            return;
        }
        let top = top.filter(|_| is_idle);
        scroller.set_scroll_top(top.unwrap_or_else(|| end_offset(scroller)));
        state.last_scroll_top = scroller.scroll_top();
        state.last_scroll_height = scroller.scroll_height();
        state.anchor = top.map_or(Anchor::End, |_| Anchor::OutputTop);
        let changed = std::mem::replace(&mut state.has_more, top.is_some()) != top.is_some();
        drop(state);
        if changed {
            self.redraw.force_update();
        }
    }

    /// Scrolls to the end and follows it from now on.
    pub(super) fn scroll_to_end_and_follow(&self) {
        // After a look at a wide table, later output would be out of view.
        self.element()
            .inspect(|scroller| scroller.set_scroll_left(0));
        if self.set_anchor(Anchor::End)
            && let Some(scroller) = self.element()
        {
            scroller.set_scroll_top(end_offset(&scroller));
            self.state.borrow_mut().last_scroll_top = scroller.scroll_top();
        }
    }

    /// Stays at the current position, because the user is about to read something there.
    pub(super) fn stop_following(&self) {
        self.set_anchor(Anchor::Free);
    }

    /// Sets the scroll anchor and returns whether it changed.
    fn set_anchor(&self, anchor: Anchor) -> bool {
        let mut state = self.state.borrow_mut();
        let changed = std::mem::replace(&mut state.anchor, anchor) != anchor;
        state.has_more &= anchor != Anchor::End;
        drop(state);
        if changed {
            self.redraw.force_update();
        }
        changed
    }

    pub(super) fn on_scroll(&self) -> Callback<Event> {
        let scroll = self.clone();
        Callback::from(move |_| {
            let Some(scroller) = scroll.element() else {
                return;
            };
            let top = scroller.scroll_top();
            // The event for our own scrolling may arrive after the content has grown again.
            let is_own = {
                let state = scroll.state.borrow();
                // When old rows are removed, the browser moves the offset, often to the very end.
                // Its event can arrive before `scroll_to_anchor` has run for the new content.
                let is_resized = scroller.scroll_height() != state.last_scroll_height;
                let shows_new_output = state.anchor == Anchor::OutputTop || state.awaits_output;
                state.anchor != Anchor::Free
                    && (top == state.last_scroll_top || (is_resized && shows_new_output))
            };
            if !is_own {
                let below = scroller.scroll_height() - top - scroller.client_height();
                let is_at_end = below <= END_TOLERANCE_PX;
                scroll.set_anchor(if is_at_end { Anchor::End } else { Anchor::Free });
            }
        })
    }

    /// Renders the button that scrolls to the end, if there is unread output.
    pub(super) fn render_scroll_to_end_button(&self, next_id: u64, strings: &Strings) -> Html {
        let state = self.state.borrow();
        let label = if state.has_more {
            strings.terminal().rest_of_output
        } else if next_id > state.seen.1 {
            strings.terminal().new_output
        } else {
            return Html::default();
        };
        let scroll = self.clone();
        html! {
            <div class="below">
                <Button size={components::Size::Small} onclick={move |_| scroll.scroll_to_end_and_follow()}>
                    { label }<span aria-hidden="true">{ " ↓" }</span>
                </Button>
            </div>
        }
    }
}

/// Returns the scroll offset that shows the newest output. In the past, a few of the later
/// entries are in view below it.
fn end_offset(scroller: &Element) -> i32 {
    let Ok(Some(later)) = scroller.query_selector(".entry[data-later]") else {
        return scroller.scroll_height();
    };
    let top = later.get_bounding_client_rect().top() - scroller.get_bounding_client_rect().top();
    scroller.scroll_top() + top as i32 - scroller.client_height() * 2 / 3
}

/// Returns the offsets of the top and bottom of the highlighted output, if a view of this height
/// shows its middle.
fn highlight_in_view(scroller: &Element, view_height: i32) -> Option<(i32, i32)> {
    let mark = scroller.query_selector("[data-spot] mark").ok()??;
    let bounds = mark.get_bounding_client_rect();
    let view_top = scroller.get_bounding_client_rect().top();
    let top = (bounds.top() - view_top).round() as i32;
    let bottom = (bounds.bottom() - view_top).round() as i32;
    let offset = scroller.scroll_top();
    (0..view_height)
        .contains(&top.midpoint(bottom))
        .then_some((offset + top, offset + bottom))
}

/// Returns the scroll offset that shows the last command's output from its top. Returns `None` if
/// the output fits in the view, or includes an error.
fn top_of_long_output(scroller: &Element) -> Option<i32> {
    let command = scroller
        .query_selector("[role=log] > :last-child > [data-kind=command]")
        .ok()??;
    let (mut first, mut last) = (None, None);
    let next = Element::next_element_sibling;
    for row in std::iter::successors(next(&command), next) {
        match row.get_attribute("data-kind").as_deref() {
            Some("out") => {
                first.get_or_insert_with(|| row.clone());
                last = Some(row);
            }
            // An error and its hint are at the end, and matter more than the output.
            Some("err") => return None,
            _ => {}
        }
    }
    let output_top = first?.get_bounding_client_rect().top();
    let output_bottom = last?.get_bounding_client_rect().bottom();
    let view_height = f64::from(scroller.client_height());
    if view_height == 0.0 || output_bottom - output_top + f64::from(END_TOLERANCE_PX) <= view_height
    {
        return None;
    }
    // Keep the command in view too, unless it would take up most of the space.
    let command_top = command.get_bounding_client_rect().top();
    let is_tall = output_top - command_top > view_height / 2.0;
    let top = if is_tall { output_top } else { command_top };
    Some(scroller.scroll_top() + (top - scroller.get_bounding_client_rect().top()).floor() as i32)
}
