//! The store picture: each key's values along the revision axis, and to the right of *now*, the
//! leases as bars that drain.
//!
//! [`Picture`] draws a [`StoreView`] as SVG and needs no browser. The [`Store`] component reads the
//! session, measures its size, and handles input.

mod axis;
pub mod callouts;
mod internals;
pub mod labels;
mod lanes;
pub mod layout;
mod lease_bars;
mod prose;
pub mod state;

use std::rc::Rc;

use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::{
    Pane, browser, focus,
    geometry::{Size, number},
    host::Session,
    i18n::store::Store as Words,
    measure::use_size,
    motion::use_motion,
    svg, use_pane,
    voice::{Aloud, Cause},
};
use callouts::Presentation;
use internals::Internals;
pub(crate) use internals::describe;
use layout::Layout;
use session::{
    PaneData,
    view::{StoreQuery, StoreRow, StoreView},
};
use state::{Selection, State};
use units::Micros;

/// The size of the lanes' area until it is measured.
const SIZE: Size = Size::new(860.0, 300.0);

/// Everything that one drawing of the store depends on.
pub struct Picture<'a> {
    pub view: &'a StoreView,
    pub layout: &'a Layout,
    pub words: &'static Words,
    pub now: Micros,
    /// The read line's revision, which lies in the window. `None` is now.
    pub read: Option<u64>,
    pub selected: Option<&'a Selection>,
    pub is_filtered: bool,
    /// Set while a lesson step presents the store.
    pub presentation: Option<&'a Presentation>,
}

impl Picture<'_> {
    fn read_revision(&self) -> u64 {
        self.read.unwrap_or(self.view.window.1)
    }

    fn is_selected(&self, row: &StoreRow, revision: u64) -> bool {
        self.selected
            .is_some_and(|(key, at)| *key == row.key && *at == revision)
    }

    /// Everything below the axis, back to front.
    pub fn body(&self) -> Html {
        let (view, layout, height) = (self.view, self.layout, self.layout.size.h);
        let watches = view.watches.iter().zip(&layout.watches);
        let is_empty = view.rows.is_empty() && view.watches.is_empty() && view.leases.is_empty();
        let shows_now = view.window.1 == view.revision && view.revision > 1;
        let layers = [
            Some(self.backdrop()),
            layout.scale.map(|scale| self.lease_area(scale, height)),
            self.read
                .map(|read| svg::vertical("store-read-line", layout.x(read), 0.0, height)),
            is_empty.then(|| self.placeholder()),
            Some(svg::group(
                "store-lanes",
                (0..view.rows.len()).map(|index| self.lane(index)).collect(),
            )),
            Some(self.shared_revisions()),
            Some(svg::group(
                "store-watches",
                watches.map(|(watch, y)| self.watch(watch, *y)).collect(),
            )),
            shows_now.then(|| svg::vertical("store-now", layout.now_x, 0.0, height)),
            layout.scale.map(|scale| self.lease_bars(scale)),
            self.presentation.map(|step| self.callouts(&step.callouts)),
        ];
        html! { <g aria-hidden="true">{ for layers.map(Option::unwrap_or_default) }</g> }
    }
}

/// Applies changes to the component's state.
#[derive(Clone)]
struct Controls {
    state: UseStateHandle<State>,
    view: Rc<StoreView>,
}

impl Controls {
    fn on<E: 'static>(&self, change: impl Fn(&mut State, &StoreView, E) + 'static) -> Callback<E> {
        let Self { state, view } = self.clone();
        Callback::from(move |event| {
            let mut next = (*state).clone();
            change(&mut next, &view, event);
            state.set(next);
        })
    }

    fn on_key(&self, handle: fn(&mut State, &str, &StoreView) -> bool) -> Callback<KeyboardEvent> {
        self.on(move |state, view, event: KeyboardEvent| {
            if handle(state, &event.key(), view) {
                event.prevent_default();
                event.stop_propagation();
            }
        })
    }

    /// Moves the read line to the pointer while its button is down.
    fn on_drag(&self, header: &NodeRef, layout: &Rc<Layout>) -> Callback<PointerEvent> {
        let (header, layout) = (header.clone(), layout.clone());
        self.on(move |state, view, event: PointerEvent| {
            let Some(header) = header.cast::<Element>() else {
                return;
            };
            if event.type_() == "pointerdown" {
                drop(header.set_pointer_capture(event.pointer_id()));
            } else if !header.has_pointer_capture(event.pointer_id()) {
                return;
            }
            let area = header.get_bounding_client_rect();
            let x = (f64::from(event.client_x()) - area.x()) * layout.size.w / area.width();
            state.read_at(layout.revision_at(x), view);
        })
    }

    fn on_click(&self) -> Callback<MouseEvent> {
        self.on(|state, view, event: MouseEvent| {
            let target = focus::element(event.target());
            let number = |name: &str| {
                let element = focus::around(target.as_ref()?, &format!("[{name}]"))?;
                element.get_attribute(name)?.parse::<u64>().ok()
            };
            let row =
                number("data-row").and_then(|index| view.rows.get(usize::try_from(index).ok()?));
            let latest = |row: &StoreRow| row.values.last().map_or(0, |value| value.mod_revision);
            match row {
                Some(row) => {
                    state.activate(row, number("data-revision").unwrap_or_else(|| latest(row)))
                }
                None => state.selected = None,
            }
        })
    }

    /// The filter and the overview, which appear once the store is crowded.
    fn toolbar(&self, words: &'static Words) -> Html {
        let (view, state) = (&self.view, &self.state);
        let (first, last) = view.window;
        let scrolls = first > view.oldest || last < view.revision;
        let value = |event: InputEvent| {
            event
                .target_dyn_into::<HtmlInputElement>()
                .map(|input| input.value())
        };
        let on_filter =
            self.on(move |state, _, event| state.filter = value(event).unwrap_or_default());
        let on_scroll = self.on(move |state, view, event| {
            if let Some(until) = value(event).and_then(|text| text.parse().ok()) {
                state.show_until(until, view);
            }
        });
        let filters = view.is_folded || !state.filter.is_empty();
        html! {
            if filters || scrolls {
                <div class="store-tools">
                    if filters {
                        <input type="search" aria-label={words.filter} placeholder={words.filter}
                            value={state.filter.clone()} oninput={on_filter} />
                        <span>{ (words.key_count)(view.key_count, view.omitted_keys) }</span>
                    }
                    if scrolls {
                        <input type="range" aria-label={words.overview} oninput={on_scroll}
                            min={(view.oldest + last - first).to_string()}
                            max={view.revision.to_string()} value={last.to_string()} />
                        <span>{ (words.window)(first, last, view.revision) }</span>
                    }
                </div>
            }
        }
    }
}

/// The sentence about the latest change, or the command of the read line.
fn caption(picture: &Picture<'_>, sentence: &str) -> Html {
    let Some((command, revision)) = picture.read_command().zip(picture.read) else {
        return html! { <p class="store-sentence" data-testid="store-sentence">{ sentence }</p> };
    };
    let line = command.clone();
    let onclick = move |_| browser::type_in("command", &line);
    html! {
        <button type="button" class="store-command" {onclick}>
            <b>{ (picture.words.reading)(revision) }</b>{ " " }<code>{ command }</code>
        </button>
    }
}

/// Reads the view again only when the session or the query has changed, not for the read line.
#[hook]
fn use_view(pane: &Pane, state: &State, width: f64) -> Rc<StoreView> {
    let query = StoreQuery {
        member: pane.host.read(Session::informed),
        filter: state.filter.clone(),
        until: state.until,
        span: layout::window_span(width),
        toggled: state.toggled.clone(),
    };
    let stamp = (
        pane.host.visit(),
        pane.host.read(|session| session.store_stamp(query.member)),
    );
    let host = pane.host.clone();
    use_memo((stamp, query), move |(_, query)| {
        host.read(|session| session.store_view(query))
    })
}

#[derive(Clone, PartialEq, Properties)]
pub struct StoreProps {
    pub pane: Pane,
    #[prop_or_default]
    pub presentation: Option<Presentation>,
}

#[component]
pub fn Store(StoreProps { pane, presentation }: &StoreProps) -> Html {
    // Watch events and renewals reach clients without a change to the store.
    let pane = &use_pane(pane, PaneData::Whole);
    let words = &pane.words.store;
    let state = use_state_eq(State::default);
    {
        let (state, step) = (state.setter(), presentation.as_ref());
        use_effect_with(step.map(|step| (step.step, step.read)), move |step| {
            state.set(State {
                read: step.and_then(|(_, read)| read),
                ..State::default()
            });
        });
    }
    let shows_internals = use_state_eq(|| false);
    let (header, body) = (use_node_ref(), use_node_ref());
    let measured = use_size(&body, SIZE);
    // On a large screen the whole picture grows, text included.
    let zoom = if measured.w > 1_300.0 { 1.25 } else { 1.0 };
    let size = Size::new(measured.w / zoom, (measured.h / zoom).floor());
    let view = use_view(pane, &state, size.w);
    let layout = Rc::new(Layout::new(&view, size));
    {
        let (view, scale, body) = (view.clone(), layout.scale, body.clone());
        use_motion(&pane.host, move |frame| {
            if let Some((body, scale)) = body.cast::<Element>().zip(scale) {
                lease_bars::drain(&body, &view.leases, scale, frame.now, words);
            }
        });
    }
    let picture = Picture {
        view: &view,
        layout: &layout,
        words,
        now: pane.host.now(),
        read: state
            .read
            .filter(|read| *read < view.revision)
            .map(|read| read.clamp(view.window.0, view.window.1)),
        selected: state.selected.as_ref(),
        is_filtered: !state.filter.is_empty(),
        presentation: presentation.as_ref(),
    };
    let controls = Controls {
        state: state.clone(),
        view: view.clone(),
    };
    let has_internals = !layout.is_narrow && presentation.is_none();
    let internals = (*shows_internals && has_internals).then(|| {
        pane.host
            .read(|session| Internals::read(session, layout.now_x))
    });
    let on_internals = {
        let shows = shows_internals.clone();
        move |_| shows.set(!*shows)
    };
    let (sentence, on_drag) = (picture.sentence(), controls.on_drag(&header, &layout));
    let view_box = |height: f64| format!("0 0 {} {}", number(size.w), number(height));
    html! {
        <section class="store" aria-label={words.title} data-testid="store">
            { controls.toolbar(words) }
            <svg class="store-axis" ref={header} viewBox={view_box(axis::HEIGHT)} role="group"
                aria-label={words.revision} onpointerdown={on_drag.clone()} onpointermove={on_drag}>
                { picture.axis() }
                if picture.has_handle() { { picture.handle(controls.on_key(State::slider_key)) } }
            </svg>
            <div class="store-main">
                <div class="store-body" ref={body} tabindex="0" role="group" aria-label={words.lanes}
                    onkeydown={controls.on_key(State::lanes_key)} onclick={controls.on_click()}>
                    <svg viewBox={view_box(layout.size.h)}>{ picture.body() }</svg>
                </div>
                { picture.detail(controls.on(|state, _, _| state.selected = None)).unwrap_or_default() }
            </div>
            if let Some(internals) = &internals {
                <svg class="store-below" viewBox={view_box(internals.height())} role="group"
                    aria-label={words.internals} data-testid="internals">
                    { picture.internals(internals) }
                </svg>
            }
            <div class="store-foot">
                { caption(&picture, &sentence) }
                if has_internals {
                    <button type="button" class="store-switch" role="switch"
                        aria-checked={shows_internals.to_string()} onclick={on_internals}>
                        { words.internals }<i />
                    </button>
                }
            </div>
            { picture.table() }
            <Aloud text={sentence} cause={Cause::Happened} />
            <Aloud text={picture.selection_summary()} />
        </section>
    }
}
