//! The whole panel of leases: header, heap, table and notes, from the view alone.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, SvgElement};
use yew::prelude::*;

use super::{
    heap::{Heap, heap},
    left::find,
    notes::{gone, notes},
    table::table,
};
use crate::{
    geometry::heap::{PLACES_MAX, parent},
    i18n::Words,
    pieces::empty,
};
use session::view::Leases;
use units::{LeaseId, Micros};

/// The panel.
#[derive(Default)]
pub struct LeasePanel {
    pub view: Rc<Leases>,
    /// The name of the member whose leases these are.
    pub member: AttrValue,
    /// The moment of drawing.
    pub now: Micros,
    pub width: f64,
    pub followed: Option<LeaseId>,
    pub words: &'static Words,
    pub on_follow: Callback<LeaseId>,
    /// Runs a line.
    pub run: Callback<&'static str>,
}

/// Rows that a page of the table has.
const PAGE: usize = 50;
/// Left and right of the heap.
const MARGIN: f64 = 16.0;

/// Where a key leads from a place of the heap.
pub fn step(key: &str, place: usize, count: usize) -> Option<usize> {
    let drawn = count.min(PLACES_MAX);
    let to = match key {
        "ArrowUp" => parent(place)?,
        "ArrowDown" => 2 * place + 1,
        "ArrowLeft" => place.checked_sub(1)?,
        "ArrowRight" => place + 1,
        "Home" => 0,
        "End" => drawn.checked_sub(1)?,
        _ => return None,
    };
    (to < drawn).then_some(to)
}

/// Gives the focus to a place of the heap.
fn focus(drawing: &NodeRef, place: usize) {
    let selector = format!("[data-place=\"{place}\"]");
    let node = drawing
        .cast::<Element>()
        .and_then(|element| element.query_selector(&selector).ok()?);
    if let Some(node) = node.and_then(|node| node.dyn_into::<SvgElement>().ok()) {
        drop(node.focus());
    }
}

/// How many places of the heap stand for leases that have ended; none if that is not known.
fn ended(view: &Leases) -> Option<usize> {
    let nodes = view.heap.iter();
    let gone = nodes
        .filter(|node| find(view, node.lease).is_none())
        .count();
    Some(gone).filter(|gone| *gone > 0 && view.count == view.leases.len())
}

/// The header: how many leases on whose heap.
fn header(panel: &LeasePanel) -> Html {
    let words = &panel.words.leases;
    html! {
        <p class="lease-head">
            if panel.view.primary {
                <strong>{ (words.on_heap)(panel.view.count, &panel.member) }</strong>
                if let Some(gone) = ended(&panel.view) { { " " }{ (words.gone_on_heap)(gone) } }
                { " " }{ words.followers }
            } else {
                { (words.no_primary)(&panel.member) }
            }
        </p>
    }
}

/// The button that shows more rows.
fn more(panel: &LeasePanel, rows: &UseStateHandle<usize>) -> Html {
    let left = panel.view.leases.len().saturating_sub(**rows);
    if left == 0 {
        return html! {};
    }
    let onclick = {
        let rows = rows.clone();
        Callback::from(move |_: MouseEvent| rows.set(*rows + PAGE))
    };
    html! {
        <button type="button" class="button lease-more" {onclick}>
            { (panel.words.leases.more_rows)(left.min(PAGE)) }
        </button>
    }
}

/// The panel. It is drawn inside the component that reads the host, and keeps its state there.
#[hook]
pub fn use_panel(panel: &LeasePanel) -> Html {
    let rows = use_state_eq(|| PAGE);
    let tab_stop = use_state_eq(|| 0_usize);
    let drawing = use_node_ref();
    let words = &panel.words.leases;
    if panel.view.leases.is_empty() {
        let line = "etcdctl lease grant 60";
        let how = match panel.view.ended {
            Some(_) => words.run_again,
            None => words.run_this,
        };
        return html! {
            <>
                { gone(&panel.view, panel.words) }
                { empty(words.nothing, how, line, &panel.run) }
            </>
        };
    }
    let count = panel.view.heap.len();
    let on_key = {
        let (stop, drawing, follow) = (tab_stop.setter(), drawing.clone(), panel.on_follow.clone());
        let view = panel.view.clone();
        Callback::from(move |(place, event): (usize, KeyboardEvent)| {
            let key = event.key();
            if let ("Enter" | " ", Some(node)) = (key.as_str(), view.heap.get(place)) {
                event.prevent_default();
                follow.emit(node.lease);
            } else if let Some(to) = step(&key, place, count) {
                event.prevent_default();
                stop.set(to);
                focus(&drawing, to);
            }
        })
    };
    let tab_stop = (*tab_stop).min(count.saturating_sub(1));
    html! {
        <>
            { header(panel) }
            if count > 0 && panel.view.primary {
                { heap(&Heap {
                    panel, width: (panel.width - 2.0 * MARGIN).max(200.0), tab_stop, on_key,
                    drawing,
                }) }
            }
            { table(panel, *rows) }
            { more(panel, &rows) }
            { notes(panel) }
        </>
    }
}
