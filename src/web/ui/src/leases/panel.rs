//! The text of the Leases tab: header, table and notes, from the view alone.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    left::find,
    notes::{gone, notes},
    table::table,
};
use crate::{i18n::Words, pieces::empty};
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
    pub followed: Option<LeaseId>,
    pub words: &'static Words,
    /// Returns the letter that the store picture gives a lease.
    pub letter: Option<Callback<LeaseId, String>>,
    pub on_follow: Callback<LeaseId>,
    /// Runs a line.
    pub run: Callback<&'static str>,
}

/// Rows that a page of the table has.
const PAGE: usize = 50;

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
    html! {
        <>
            { header(panel) }
            { table(panel, *rows) }
            { more(panel, &rows) }
            { notes(panel) }
        </>
    }
}
