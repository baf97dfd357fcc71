//! A table of the leases in expiry heap order. Unlike the diagram, it works with screen readers and
//! can be copied.

use yew::prelude::*;

use super::panel::LeasePanel;
use crate::i18n::StoreStrings as _;
use session::view::Lease;
use ui_base::{
    drawing::{
        formatting::{escape_bytes, format_countdown},
        geometry::text::elide_middle,
        glossary::{FieldTerm, render_glossary_term},
        lookup::find_lease,
    },
    i18n::Strings,
};
use units::Micros;

/// The maximum number of keys that a table row lists by name.
const MAX_LISTED_KEYS: usize = 3;
/// The maximum number of characters shown of a key in a table row.
const MAX_KEY_CHARS: usize = 20;

/// Renders the table cell that lists a lease's keys and notes whether it is being revoked or kept
/// alive.
fn render_keys_cell(lease: &Lease, strings: &'static Strings) -> Html {
    let strings = strings.leases();
    let named = lease.keys.iter().take(MAX_LISTED_KEYS).map(|content| {
        let key = escape_bytes(content);
        html! { <><code title={key.clone()}>{ elide_middle(&key, MAX_KEY_CHARS) }</code>{ " " }</> }
    });
    let more = lease
        .keys_count
        .saturating_sub(lease.keys.len().min(MAX_LISTED_KEYS));
    html! {
        <td>
            if lease.keys_count == 0 {
                <span class="muted">{ strings.no_keys }</span>
            }
            { for named }
            if more > 0 {
                <span class="muted">{ (strings.more_keys)(more) }</span>
            }
            if lease.revoking {
                <span class="lease-note warn">{ strings.revoking }</span>
            } else if lease.kept_alive {
                <span class="lease-note">{ strings.kept_alive }</span>
            }
        </td>
    }
}

/// Formats the time until `expires` in seconds, or says that it is unknown or has passed.
fn format_time_left(panel: &LeasePanel, expires: Option<Micros>) -> String {
    let strings = panel.words.leases();
    match expires {
        None => strings.unknown.to_owned(),
        Some(at) if at <= panel.now => strings.expired.to_owned(),
        Some(at) => format!("{} s", format_countdown(at.since(panel.now))),
    }
}

fn render_lease_row(panel: &LeasePanel, heap_index: Option<usize>, lease: &Lease) -> Html {
    let id = lease.id;
    let followed = panel.followed == Some(id);
    let onclick = panel.on_follow.reform(move |_: MouseEvent| id);
    let letter = panel
        .lease_letter
        .as_ref()
        .map(|letter| letter.emit(id))
        .unwrap_or_default();
    let heap_index = heap_index.map_or_else(String::new, |heap_index| format!("[{heap_index}]"));
    html! {
        <tr key={id.0} data-followed={followed.to_string()} {onclick}>
            <td class="muted">{ heap_index }</td>
            <td>
                <button type="button" class="link" aria-pressed={followed.to_string()}>
                    <b>{ letter }</b>{ " " }<code>{ id.to_string() }</code>
                </button>
            </td>
            <td class="number">{ format!("{} s", lease.ttl_seconds) }</td>
            <td class="number">{ format_time_left(panel, lease.expires.filter(|_| panel.view.primary)) }</td>
            { render_keys_cell(lease, panel.words) }
        </tr>
    }
}

/// Renders the lease table with at most `max_rows` rows.
pub fn render_lease_table(panel: &LeasePanel, max_rows: usize) -> Html {
    let strings = panel.words.leases();
    let view = &panel.view;
    // Only the primary lessor has an expiry heap. Other members list their leases by ID.
    let heap = view.heap.iter().enumerate().filter(|_| view.primary);
    let mut rows: Vec<Html> = heap
        .take(max_rows)
        .filter_map(|(heap_index, node)| {
            Some(render_lease_row(
                panel,
                Some(heap_index),
                find_lease(view, node.lease)?,
            ))
        })
        .collect();
    if rows.is_empty() {
        rows.extend(
            view.leases
                .iter()
                .take(max_rows)
                .map(|lease| render_lease_row(panel, None, lease)),
        );
    }
    html! {
        <table class="dense-table lease-table">
            <thead>
                <tr>
                    <th scope="col">{ strings.heap_index }</th>
                    <th scope="col">{ render_glossary_term(FieldTerm::Lease, strings.lease) }</th>
                    <th scope="col" class="number">{ render_glossary_term(FieldTerm::Ttl, strings.ttl) }</th>
                    <th scope="col" class="number">{ strings.time_left }</th>
                    <th scope="col">{ strings.keys }</th>
                </tr>
            </thead>
            <tbody>{ for rows }</tbody>
        </table>
    }
}
