//! The store diagram's event handlers, and the controls that choose what it shows: the key filter,
//! the overview slider, and the buttons that page through the history.

use std::rc::Rc;

use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::{
    layout::StoreLayout,
    state::{DiagramState, Selection, nearest_change},
    workbench::WorkbenchOptions,
};
use session::view::StoreView;
use ui_base::{
    drawing::icon::{Glyph, icon},
    i18n::store::Store as Words,
    platform::focus,
};
use ui_host::follow::{SharedSelection, TraceTarget};
use units::LeaseId;

/// The toolbar shows the overview slider, which scrolls through the history, when the store has
/// more readable revisions than this.
const OVERVIEW_MIN_REVISIONS: u64 = 50;

#[derive(Clone)]
pub(super) struct StoreControls {
    pub(super) state: UseStateHandle<DiagramState>,
    pub(super) view: Rc<StoreView>,
    /// The selection that the panels of the Workbench view share, so that selecting a revision
    /// highlights it everywhere. `None` in other views.
    pub(super) follow: Option<SharedSelection>,
}

/// Converts a selection in the store diagram to the target that all panels should highlight. No
/// selection gives `TraceTarget::Nothing`. Returns `None` if the selection is not a revision in the
/// view, as for a prefix row.
fn trace_target_for_selection(
    selection: Option<&Selection>,
    view: &StoreView,
) -> Option<TraceTarget> {
    let Some((key, main)) = selection else {
        return Some(TraceTarget::Nothing);
    };
    let rows = view.rows.iter().filter(|row| row.key == key);
    let mut changes = rows.flat_map(|row| row.changes().chain(row.newest));
    let change = changes.find(|change| change.main == *main)?;
    Some(TraceTarget::Revision(key.clone(), change))
}

/// Parses an attribute of the event's target or of its nearest ancestor that has it.
fn parse_closest_attribute<T: std::str::FromStr>(event: &MouseEvent, name: &str) -> Option<T> {
    let element = focus::closest(
        &focus::target_element(event.target())?,
        &format!("[{name}]"),
    )?;
    element.get_attribute(name)?.parse().ok()
}

fn input_value(event: &InputEvent) -> String {
    event.target_unchecked_into::<HtmlInputElement>().value()
}

impl StoreControls {
    /// Returns a callback that applies `change` to the diagram's UI state.
    pub(super) fn state_updater<E: 'static>(
        &self,
        change: impl Fn(&mut DiagramState, &StoreView, E) + 'static,
    ) -> Callback<E> {
        let Self { state, view, .. } = self.clone();
        Callback::from(move |event| {
            let mut next = (*state).clone();
            change(&mut next, &view, event);
            state.set(next);
        })
    }

    /// Returns a callback that applies `change` to the diagram's UI state. If that changes the
    /// selection, the other panels highlight the new selection too.
    pub(super) fn state_updater_that_shares_selection<E: 'static>(
        &self,
        change: impl Fn(&mut DiagramState, &StoreView, E) + 'static,
    ) -> Callback<E> {
        let follow = self.follow.clone();
        self.state_updater(move |state, view, event| {
            let before = state.selected.clone();
            change(state, view, event);
            if let Some(follow) = follow.as_ref().filter(|_| state.selected != before)
                && let Some(target) = trace_target_for_selection(state.selected.as_ref(), view)
            {
                follow.select.emit(target);
            }
        })
    }

    pub(super) fn keydown_handler(
        &self,
        handle: fn(&mut DiagramState, &str, &StoreView) -> bool,
    ) -> Callback<KeyboardEvent> {
        self.state_updater_that_shares_selection(move |state, view, event: KeyboardEvent| {
            let has_modifier = event.alt_key() || event.ctrl_key() || event.meta_key();
            if !has_modifier && handle(state, &event.key(), view) {
                event.prevent_default();
            }
        })
    }

    /// Returns the pointer handler that lets the user drag along the axis to pick the revision to
    /// read at.
    pub(super) fn axis_drag_handler(
        &self,
        header: &NodeRef,
        layout: &Rc<StoreLayout>,
    ) -> Callback<PointerEvent> {
        let (header, layout) = (header.clone(), layout.clone());
        self.state_updater(move |state, view, event: PointerEvent| {
            let Some(header) = header.cast::<Element>() else {
                return;
            };
            match event.type_().as_str() {
                "pointerdown" => drop(header.set_pointer_capture(event.pointer_id())),
                "pointermove" if header.has_pointer_capture(event.pointer_id()) => {}
                _ => return state.is_dragging = false,
            }
            let area = header.get_bounding_client_rect();
            let x = (f64::from(event.client_x()) - area.x()) * layout.size.w / area.width();
            state.is_dragging = true;
            state.set_read_revision(layout.revision_at(x), view);
        })
    }

    pub(super) fn diagram_click_handler(&self) -> Callback<MouseEvent> {
        let toggle = self.follow.as_ref().map(SharedSelection::toggle_callback);
        self.state_updater_that_shares_selection(move |state, view, event: MouseEvent| {
            if let Some((toggle, id)) = toggle
                .as_ref()
                .zip(parse_closest_attribute(&event, "data-lease"))
            {
                return toggle.emit(TraceTarget::Lease(LeaseId(id)));
            }
            let row = parse_closest_attribute::<usize>(&event, "data-row")
                .and_then(|index| view.rows.get(index));
            let Some(row) = row else {
                return state.selected = None;
            };
            let revision = parse_closest_attribute(&event, "data-revision");
            let at_read_line = || nearest_change(row, state.read.unwrap_or(view.window.1)).1;
            let revision = revision.unwrap_or_else(at_read_line);
            state.toggle_row(row, revision);
        })
    }

    /// Renders the buttons that move to earlier revisions or to the newest one. Each appears only
    /// if such revisions are outside the visible window.
    fn render_pager(&self, strings: &'static Words) -> Html {
        let (first, last) = self.view.window;
        let button = |label: &'static str, glyph: Glyph, until: u64| {
            let onclick =
                self.state_updater(move |state, view, _| state.set_window_end(until, view));
            html! {
                <button type="button" class="store-page" aria-label={label} {onclick}>
                    { icon(glyph) }<span>{ label }</span>
                </button>
            }
        };
        html! {
            <>
                if first > self.view.oldest { { button(strings.earlier, Glyph::Left, first) } }
                if last < self.view.revision { { button(strings.newest, Glyph::Right, u64::MAX) } }
            </>
        }
    }

    /// Renders the diagram's title and paging buttons, which overlay the top of the axis.
    pub(super) fn render_heading(
        &self,
        title: &'static str,
        strings: &'static Words,
        layout: &StoreLayout,
    ) -> Html {
        let shows_all_revisions = self.view.window == (self.view.oldest, self.view.revision);
        html! {
            <div class="store-heading">
                <b>{ title }</b>
                if layout.has_names_above && shows_all_revisions { <span>{ strings.revision }</span> }
                { self.render_pager(strings) }
            </div>
        }
    }

    fn render_filter(&self, strings: &'static Words) -> Html {
        let oninput = self.state_updater(|state, _, event| state.filter = input_value(&event));
        let onkeydown = self.keydown_handler(|state, key, view| match key {
            "Enter" => {
                let mut rows = view.rows.iter();
                if let Some(first) = rows.find_map(|row| Some((row.key.clone(), row.newest?.main)))
                {
                    state.select_and_reveal(first, view);
                }
                true
            }
            "Escape" => !std::mem::take(&mut state.filter).is_empty(),
            _ => false,
        });
        html! {
            <>
                <input type="text" aria-label={strings.filter} placeholder={strings.filter}
                    title={strings.filter_help} spellcheck="false" autocomplete="off"
                    autocapitalize="off" value={self.state.filter.clone()} {oninput} {onkeydown} />
                <span>{ (strings.key_count)(self.view.key_count, self.view.omitted_keys) }</span>
            </>
        }
    }

    fn render_overview_slider(&self, strings: &'static Words) -> Html {
        let (view, (first, last)) = (&self.view, self.view.window);
        let oninput = self.state_updater(|state, view, event| {
            if let Ok(until) = input_value(&event).parse() {
                state.set_window_end(until, view);
            }
        });
        let range = (strings.window)(first, last, view.revision);
        html! {
            <>
                <input type="range" aria-label={strings.overview} aria-valuetext={range.clone()}
                    min={(view.oldest + last - first).to_string()} max={view.revision.to_string()}
                    value={last.to_string()} {oninput} />
                <span class="store-range">{ range }</span>
            </>
        }
    }

    /// Renders the toolbar with the key filter and the overview slider. It appears only if the
    /// store has many keys or revisions, a filter is set, or a Workbench tab supplies its own
    /// controls.
    pub(super) fn render_toolbar(
        &self,
        strings: &'static Words,
        workbench: Option<&WorkbenchOptions>,
    ) -> Html {
        let view = &self.view;
        let tools = workbench.and_then(|workbench| workbench.tools.clone());
        let has_filter = tools.is_some() || view.is_folded || !self.state.filter.is_empty();
        let has_overview = view.revision - view.oldest >= OVERVIEW_MIN_REVISIONS;
        html! {
            if has_filter || has_overview {
                <div class="store-tools">
                    { tools.unwrap_or_default() }
                    if has_filter { { self.render_filter(strings) } }
                    if workbench.is_some() { { self.render_pager(strings) } }
                    if has_overview { { self.render_overview_slider(strings) } }
                </div>
            }
        }
    }
}
