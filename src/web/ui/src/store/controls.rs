//! The store picture's event handlers, and the controls that choose what it shows: the filter, the
//! overview, and the buttons that page through the history.

use std::rc::Rc;

use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::{
    layout::Layout,
    state::{Selection, State, nearest},
    workbench::Workbench,
};
use crate::{
    focus,
    follow::{Follow, Thing},
    i18n::store::Store as Words,
    icon::{Glyph, icon},
};
use session::view::StoreView;
use units::LeaseId;

/// With more readable revisions than this, the toolbar has an overview.
const OVERVIEW_ABOVE: u64 = 50;

#[derive(Clone)]
pub(super) struct Controls {
    pub(super) state: UseStateHandle<State>,
    pub(super) view: Rc<StoreView>,
    /// Set in the Workbench, where selecting something also follows it.
    pub(super) follow: Option<Follow>,
}

/// What to follow for a selection. `None` for a prefix.
fn thing(selection: Option<&Selection>, view: &StoreView) -> Option<Thing> {
    let Some((key, main)) = selection else {
        return Some(Thing::Nothing);
    };
    let rows = view.rows.iter().filter(|row| row.key == key);
    let mut changes = rows.flat_map(|row| row.changes().chain(row.newest));
    let change = changes.find(|change| change.main == *main)?;
    Some(Thing::Revision(key.clone(), change))
}

/// Parses an attribute of the event's target or of its nearest ancestor that has it.
fn attribute<T: std::str::FromStr>(event: &MouseEvent, name: &str) -> Option<T> {
    let element = focus::around(&focus::element(event.target())?, &format!("[{name}]"))?;
    element.get_attribute(name)?.parse().ok()
}

fn input_value(event: &InputEvent) -> String {
    event.target_unchecked_into::<HtmlInputElement>().value()
}

impl Controls {
    /// A callback that changes the state.
    pub(super) fn update<E: 'static>(
        &self,
        change: impl Fn(&mut State, &StoreView, E) + 'static,
    ) -> Callback<E> {
        let Self { state, view, .. } = self.clone();
        Callback::from(move |event| {
            let mut next = (*state).clone();
            change(&mut next, &view, event);
            state.set(next);
        })
    }

    /// Like [`Self::update`], and also follows what the change selects.
    pub(super) fn on<E: 'static>(
        &self,
        change: impl Fn(&mut State, &StoreView, E) + 'static,
    ) -> Callback<E> {
        let follow = self.follow.clone();
        self.update(move |state, view, event| {
            let before = state.selected.clone();
            change(state, view, event);
            if let Some(follow) = follow.as_ref().filter(|_| state.selected != before)
                && let Some(thing) = thing(state.selected.as_ref(), view)
            {
                follow.choose.emit(thing);
            }
        })
    }

    pub(super) fn on_key(
        &self,
        handle: fn(&mut State, &str, &StoreView) -> bool,
    ) -> Callback<KeyboardEvent> {
        self.on(move |state, view, event: KeyboardEvent| {
            let has_modifier = event.alt_key() || event.ctrl_key() || event.meta_key();
            if !has_modifier && handle(state, &event.key(), view) {
                event.prevent_default();
            }
        })
    }

    /// Moves the read line to the pointer while its button is down.
    pub(super) fn on_drag(&self, header: &NodeRef, layout: &Rc<Layout>) -> Callback<PointerEvent> {
        let (header, layout) = (header.clone(), layout.clone());
        self.update(move |state, view, event: PointerEvent| {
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
            state.read_at(layout.revision_at(x), view);
        })
    }

    pub(super) fn on_click(&self) -> Callback<MouseEvent> {
        let toggle = self.follow.as_ref().map(Follow::toggle);
        self.on(move |state, view, event: MouseEvent| {
            if let Some((toggle, id)) = toggle.as_ref().zip(attribute(&event, "data-lease")) {
                return toggle.emit(Thing::Lease(LeaseId(id)));
            }
            let row = attribute::<usize>(&event, "data-row").and_then(|index| view.rows.get(index));
            let Some(row) = row else {
                return state.selected = None;
            };
            let revision = attribute(&event, "data-revision");
            let at_read_line = || nearest(row, state.read.unwrap_or(view.window.1)).1;
            let revision = revision.unwrap_or_else(at_read_line);
            state.activate(row, revision);
        })
    }

    /// Buttons that show that revisions lie outside of the window, and lead to them.
    fn pager(&self, words: &'static Words) -> Html {
        let (first, last) = self.view.window;
        let button = |label: &'static str, glyph: Glyph, until: u64| {
            let onclick = self.update(move |state, view, _| state.show_until(until, view));
            html! {
                <button type="button" class="store-page" aria-label={label} {onclick}>
                    { icon(glyph) }<span>{ label }</span>
                </button>
            }
        };
        html! {
            <>
                if first > self.view.oldest { { button(words.earlier, Glyph::Left, first) } }
                if last < self.view.revision { { button(words.newest, Glyph::Right, u64::MAX) } }
            </>
        }
    }

    /// The title, which lies over the top of the axis.
    pub(super) fn heading(&self, words: &'static Words, layout: &Layout) -> Html {
        let is_whole = self.view.window == (self.view.oldest, self.view.revision);
        html! {
            <div class="store-heading">
                <b>{ words.title }</b>
                if layout.has_names_above && is_whole { <span>{ words.revision }</span> }
                { self.pager(words) }
            </div>
        }
    }

    fn filter(&self, words: &'static Words) -> Html {
        let oninput = self.update(|state, _, event| state.filter = input_value(&event));
        let onkeydown = self.on_key(|state, key, view| match key {
            "Enter" => {
                let mut rows = view.rows.iter();
                if let Some(first) = rows.find_map(|row| Some((row.key.clone(), row.newest?.main)))
                {
                    state.reveal(first, view);
                }
                true
            }
            "Escape" => !std::mem::take(&mut state.filter).is_empty(),
            _ => false,
        });
        html! {
            <>
                <input type="text" aria-label={words.filter} placeholder={words.filter}
                    title={words.filter_help} spellcheck="false" autocomplete="off"
                    autocapitalize="off" value={self.state.filter.clone()} {oninput} {onkeydown} />
                <span>{ (words.key_count)(self.view.key_count, self.view.omitted_keys) }</span>
            </>
        }
    }

    fn overview(&self, words: &'static Words) -> Html {
        let (view, (first, last)) = (&self.view, self.view.window);
        let oninput = self.update(|state, view, event| {
            if let Ok(until) = input_value(&event).parse() {
                state.show_until(until, view);
            }
        });
        let range = (words.window)(first, last, view.revision);
        html! {
            <>
                <input type="range" aria-label={words.overview} aria-valuetext={range.clone()}
                    min={(view.oldest + last - first).to_string()} max={view.revision.to_string()}
                    value={last.to_string()} {oninput} />
                <span class="store-range">{ range }</span>
            </>
        }
    }

    /// Appears once the store is crowded, unless a Workbench tab has controls for it.
    pub(super) fn toolbar(&self, words: &'static Words, workbench: Option<&Workbench>) -> Html {
        let view = &self.view;
        let tools = workbench.and_then(|workbench| workbench.tools.clone());
        let has_filter = tools.is_some() || view.is_folded || !self.state.filter.is_empty();
        let has_overview = view.revision - view.oldest >= OVERVIEW_ABOVE;
        html! {
            if has_filter || has_overview {
                <div class="store-tools">
                    { tools.unwrap_or_default() }
                    if has_filter { { self.filter(words) } }
                    if workbench.is_some() { { self.pager(words) } }
                    if has_overview { { self.overview(words) } }
                </div>
            }
        }
    }
}
