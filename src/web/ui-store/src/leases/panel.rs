//! The text part of the Leases tab: header, table and notes. It renders from the view model alone.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    notes::{render_last_expiry, render_lease_notes},
    table::render_lease_table,
};
use crate::i18n::StoreStrings as _;
use session::view::Leases;
use ui_base::{
    drawing::{lookup::find_lease, pieces::render_empty_state},
    i18n::Strings,
};
use units::{LeaseId, Micros};

/// The data and callbacks needed to render the text part of the Leases tab.
#[derive(Default)]
pub struct LeasePanel {
    pub view: Rc<Leases>,
    /// The name of the member whose leases are shown.
    pub member: AttrValue,
    /// The simulated time that countdowns are computed from.
    pub now: Micros,
    pub followed: Option<LeaseId>,
    pub words: &'static Strings,
    /// Returns the letter that labels a lease in the store diagram.
    pub lease_letter: Option<Callback<LeaseId, String>>,
    pub on_follow: Callback<LeaseId>,
    /// Runs a command in the terminal.
    pub on_run_command: Callback<&'static str>,
}

/// The number of table rows shown at first, and added by each click on the button for more.
const ROWS_PER_PAGE: usize = 50;

/// Counts the heap nodes whose lease no longer exists. Returns `None` if there are none, or if the
/// view lists only some of the leases.
fn count_stale_heap_nodes(view: &Leases) -> Option<usize> {
    let nodes = view.heap.iter();
    let gone = nodes
        .filter(|node| find_lease(view, node.lease).is_none())
        .count();
    Some(gone).filter(|gone| *gone > 0 && view.count == view.leases.len())
}

/// Renders the header, which shows the number of leases and of stale nodes in the expiry heap. If
/// the member is not the primary lessor (the leader, which expires leases), it says that instead.
fn render_header(panel: &LeasePanel) -> Html {
    let strings = panel.words.leases();
    html! {
        <p class="lease-head">
            if panel.view.primary {
                <strong>{ (strings.header)(panel.view.count, &panel.member) }</strong>
                if let Some(gone) = count_stale_heap_nodes(&panel.view) { { " " }{ (strings.stale_heap_entries)(gone) } }
                { " " }{ strings.followers }
            } else {
                { (strings.no_leader)(&panel.member) }
            }
        </p>
    }
}

/// Renders the button that shows more rows, or nothing if all leases are shown.
fn render_show_more_button(panel: &LeasePanel, rows: &UseStateHandle<usize>) -> Html {
    let remaining = panel.view.leases.len().saturating_sub(**rows);
    if remaining == 0 {
        return html! {};
    }
    let onclick = {
        let rows = rows.clone();
        Callback::from(move |_: MouseEvent| rows.set(*rows + ROWS_PER_PAGE))
    };
    html! {
        <button class="button lease-more" type="button" {onclick}>
            { (panel.words.leases().more_rows)(remaining.min(ROWS_PER_PAGE)) }
        </button>
    }
}

/// Renders the lease panel. This is a hook rather than a component, so the number of visible rows
/// is stored in the calling component's state.
#[hook]
pub fn use_lease_panel(panel: &LeasePanel) -> Html {
    let rows = use_state_eq(|| ROWS_PER_PAGE);
    let strings = panel.words.leases();
    if panel.view.leases.is_empty() {
        let command = "etcdctl lease grant 60";
        let instruction = match panel.view.ended {
            Some(_) => strings.run_again,
            None => strings.run_this,
        };
        return html! {
            <>
                { render_last_expiry(&panel.view, panel.words) }
                { render_empty_state(strings.empty_state, instruction, command, &panel.on_run_command) }
            </>
        };
    }
    html! {
        <>
            { render_header(panel) }
            { render_lease_table(panel, *rows) }
            { render_show_more_button(panel, &rows) }
            { render_lease_notes(panel) }
        </>
    }
}
