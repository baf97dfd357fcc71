//! The store diagram's event handlers, and the controls that choose what it shows: the key filter,
//! the overview slider, and the buttons that page through the history.

use std::{cell::RefCell, rc::Rc};

use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::{
    StoreDiagram,
    layout::StoreLayout,
    selection::Selection,
    state::{DiagramState, change_of, nearest_change},
};
use crate::i18n::store::Store as Words;
use playground_logic::Subject;
use session::model::StoreModel;
use ui_base::{
    components::{Button, Field, Size, Variant},
    drawing::icon::{Glyph, icon},
    platform::{browser, focus, keys::key_name},
};
use ui_host::host::{Goal, Host};
use units::{LeaseId, Micros};

/// The toolbar shows the overview slider, which scrolls through the history, when the store has
/// more readable revisions than this.
const OVERVIEW_MIN_REVISIONS: u64 = 50;

/// The diagram's UI state. Several changes between two renders build on each other.
#[derive(Clone)]
pub(super) struct StateHandle {
    pub(super) state: Rc<RefCell<DiagramState>>,
    pub(super) redraw: UseForceUpdateHandle,
}

impl StateHandle {
    pub(super) fn update(&self, change: impl FnOnce(&mut DiagramState)) {
        let mut next = self.state.borrow().clone();
        change(&mut next);
        if self.state.replace(next.clone()) != next {
            self.redraw.force_update();
        }
    }
}

#[derive(Clone)]
pub(super) struct StoreControls {
    pub(super) handle: StateHandle,
    pub(super) view: Rc<StoreModel>,
    pub(super) layout: Rc<StoreLayout>,
    pub(super) selection: Selection,
    /// Whether the inspector shows the revision that the user reads at, unless something else is selected.
    pub(super) inspects_revisions: bool,
    pub(super) can_look_ahead: bool,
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
    /// Applies `change` to the diagram's UI state, and selects the revision that the handle has
    /// come to rest at.
    pub(super) fn update(&self, change: impl FnOnce(&mut DiagramState, &StoreModel)) {
        let mut rests_at = None;
        self.handle.update(|state| {
            let before = (state.read, state.is_dragging);
            change(state, &self.view);
            let has_moved = (state.read, state.is_dragging) != before;
            rests_at = (has_moved && !state.is_dragging).then_some(state.read);
        });
        if let Some(read) = rests_at
            && self.inspects_revisions
            && matches!(self.selection.subject, None | Some(Subject::Revision(_)))
        {
            self.selection.set(read.map(Subject::Revision));
        }
    }

    /// Returns a callback that calls [`Self::update`].
    pub(super) fn updater<E: 'static>(
        &self,
        change: impl Fn(&mut DiagramState, &StoreModel, E) + 'static,
    ) -> Callback<E> {
        let controls = self.clone();
        Callback::from(move |event| controls.update(|state, view| change(state, view, event)))
    }

    fn keydown_handler(
        &self,
        handle: impl Fn(&mut DiagramState, &str, &StoreModel) -> bool + 'static,
    ) -> Callback<KeyboardEvent> {
        self.updater(move |state, view, event: KeyboardEvent| {
            let has_modifier = event.alt_key() || event.ctrl_key() || event.meta_key();
            if !has_modifier && handle(state, &key_name(&event), view) {
                event.prevent_default();
            }
        })
    }

    fn future_step(&self) -> Option<u64> {
        self.layout
            .scale
            .filter(|_| self.can_look_ahead)
            .map(|scale| scale.step_secs())
    }

    pub(super) fn slider_key_handler(&self) -> Callback<KeyboardEvent> {
        let future_step = self.future_step();
        self.keydown_handler(move |state, key, view| {
            state.handle_slider_key(key, view, future_step)
        })
    }

    /// Enter on a selected item moves the focus into the inspector.
    pub(super) fn rows_key_handler(&self) -> Callback<KeyboardEvent> {
        let selection = self.selection.clone();
        self.keydown_handler(move |state, key, view| {
            let mut selected = selection.subject.clone();
            let is_handled = state.handle_key_press_on_rows(key, &mut selected, view);
            let enters = !is_handled && matches!(key, "Enter" | " ") && selected.is_some();
            selection.set(selected);
            if enters {
                browser::reveal_when_rendered(".subject".to_owned());
            }
            is_handled || enters
        })
    }

    /// Returns the pointer handler that lets the user drag the handle along the axis.
    pub(super) fn axis_drag_handler(&self, header: &NodeRef) -> Callback<PointerEvent> {
        let (header, layout) = (header.clone(), self.layout.clone());
        let future_scale = layout.scale.filter(|_| self.can_look_ahead);
        self.updater(move |state, view, event: PointerEvent| {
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
            match future_scale.filter(|scale| x > scale.left && view.window.1 == view.revision) {
                Some(scale) => state.look_ahead(scale.seconds_at(x.min(layout.size.w))),
                None => state.set_read_revision(layout.revision_at(x), view),
            }
        })
    }

    pub(super) fn diagram_click_handler(&self) -> Callback<MouseEvent> {
        let selection = self.selection.clone();
        self.updater(move |state, view, event: MouseEvent| {
            let index = |name| parse_closest_attribute::<usize>(&event, name);
            if let Some(id) = parse_closest_attribute(&event, "data-lease") {
                selection.toggle(Subject::Lease(LeaseId(id)));
            } else if let Some(lane) =
                index("data-watch").and_then(|index| view.activity.watches.get(index))
            {
                selection.toggle(Subject::of_watch(lane));
            } else if let Some(row) = index("data-row").and_then(|index| view.rows.get(index)) {
                if row.group.is_some() && index("data-toggles").is_some() {
                    return state.toggle_group(&row.key);
                }
                let clicked = parse_closest_attribute(&event, "data-revision")
                    .map(|revision| change_of(row, revision));
                selection.toggle(
                    clicked.unwrap_or_else(|| {
                        nearest_change(row, state.read.unwrap_or(view.window.1))
                    }),
                );
            } else {
                selection.set(None);
            }
        })
    }

    /// Renders the buttons next to a sentence about another time: the way back, and the skip to the future.
    pub(super) fn render_time_buttons(&self, host: &Host, diagram: &StoreDiagram<'_>) -> Html {
        let skip = diagram.future.map(|future| {
            let (host, span) = (host.clone(), Micros::from_secs(future.seconds));
            let onclick = self.updater(move |state, _, _| {
                state.look_ahead(0);
                host.fast_forward_to(Goal::Time, span);
            });
            html! { <Button size={Size::Small} act="skip-to-future" {onclick}>{ (diagram.strings.skip)(&diagram.format_ahead(future)) }</Button> }
        });
        html! {
            <>
                if diagram.shows_past_window() || (skip.is_some() && !self.layout.is_narrow) {
                    <Button variant={Variant::Quiet} size={Size::Small} onclick={self.updater(|state, _, _| state.look_ahead(0))}>{ diagram.strings.back_to_now }</Button>
                }
                { skip }
            </>
        }
    }

    /// Renders the buttons that move to earlier revisions or to the newest one. Each appears only
    /// if such revisions are outside the visible window.
    fn render_pager(&self, strings: &'static Words) -> Html {
        let (first, last) = self.view.window;
        let button = |label: &'static str, glyph: Glyph, until: u64| {
            let onclick = self.updater(move |state, view, _| state.set_window_end(until, view));
            html! {
                <button type="button" class="button button--quiet button--small store-page" aria-label={label} {onclick}>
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
        tools: Option<Html>,
    ) -> Html {
        let shows_all_revisions = self.view.window == (self.view.oldest, self.view.revision);
        html! {
            <div class="store-heading">
                <b>{ title }</b>
                if self.layout.has_names_above && shows_all_revisions { <span>{ strings.revision }</span> }
                { self.render_pager(strings) }
                { tools }
            </div>
        }
    }

    fn render_filter(&self, strings: &'static Words) -> Html {
        let oninput = self.updater(|state, _, event| state.filter = input_value(&event));
        let selection = self.selection.clone();
        let onkeydown = self.keydown_handler(move |state, key, view| match key {
            "Enter" => {
                let first = view.rows.iter().find(|row| row.group.is_none());
                let subject = first.map(|row| Subject::latest(row.key.clone()));
                state.reveal(subject.as_ref(), view);
                selection.set(subject);
                true
            }
            "Escape" => !std::mem::take(&mut state.filter).is_empty(),
            _ => false,
        });
        html! {
            <>
                <Field><input type="text" aria-label={strings.filter} placeholder={strings.filter}
                    title={strings.filter_help} spellcheck="false" autocomplete="off"
                    autocapitalize="off" autocorrect="off" value={self.handle.state.borrow().filter.clone()} {oninput} {onkeydown} /></Field>
                <span>{ (strings.key_count)(self.view.key_count, self.view.omitted_keys) }</span>
            </>
        }
    }

    fn render_overview_slider(&self, strings: &'static Words) -> Html {
        let (view, (first, last)) = (&self.view, self.view.window);
        let oninput = self.updater(|state, view, event| {
            if let Ok(until) = input_value(&event).parse() {
                state.set_window_end(until, view);
            }
        });
        let range = (strings.window)(first, last, view.revision);
        html! {
            <>
                <input type="range" aria-label={strings.overview} aria-valuetext={range.clone()}
                    min={(view.oldest + view.columns.len() as u64 - 1).to_string()} max={view.revision.to_string()}
                    value={last.to_string()} {oninput} />
                <span class="store-range">{ range }</span>
            </>
        }
    }

    /// Renders the toolbar with the key filter and the overview slider. It appears only if the
    /// store has many keys or revisions, or a filter is set.
    pub(super) fn render_tools(&self, strings: &'static Words) -> Option<Html> {
        let view = &self.view;
        let has_filter = view.is_folded || !self.handle.state.borrow().filter.is_empty();
        let has_overview = view.revision - view.oldest >= OVERVIEW_MIN_REVISIONS
            && view.window != (view.oldest, view.revision);
        (has_filter || has_overview).then(|| {
            html! {
                <div class="store-tools">
                    if has_filter { { self.render_filter(strings) } }
                    if has_overview { { self.render_overview_slider(strings) } }
                </div>
            }
        })
    }
}
