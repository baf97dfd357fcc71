//! The leases as a table, in the heap's order: for reading aloud and copying.

use yew::prelude::*;

use super::{left::find, panel::LeasePanel};
use crate::{
    figures::{bytes, countdown},
    geometry::text::shorten,
    i18n::Words,
    terms::{FieldTerm, explained},
};
use session::view::Lease;
use units::Micros;

/// Keys named in a row.
const KEYS_MAX: usize = 3;
/// Characters of a key in a row.
const KEY_MAX: usize = 20;

/// The keys and what happens to the lease.
fn keys(lease: &Lease, words: &'static Words) -> Html {
    let words = &words.leases;
    let named = lease.keys.iter().take(KEYS_MAX).map(|content| {
        let key = bytes(content);
        html! { <><code title={key.clone()}>{ shorten(&key, KEY_MAX) }</code>{ " " }</> }
    });
    let more = lease
        .keys_count
        .saturating_sub(lease.keys.len().min(KEYS_MAX));
    html! {
        <td>
            if lease.keys_count == 0 {
                <span class="dim">{ words.no_keys }</span>
            }
            { for named }
            if more > 0 {
                <span class="dim">{ (words.more_keys)(more) }</span>
            }
            if lease.revoking {
                <span class="lease-note warn">{ words.revoking }</span>
            } else if lease.kept_alive {
                <span class="lease-note">{ words.kept_alive }</span>
            }
        </td>
    }
}

/// The time left in words.
fn left(panel: &LeasePanel, expires: Option<Micros>) -> String {
    let words = &panel.words.leases;
    match expires {
        None => words.unknown.to_owned(),
        Some(at) if at <= panel.now => words.ran_out.to_owned(),
        Some(at) => format!("{} s", countdown(at.since(panel.now))),
    }
}

fn row(panel: &LeasePanel, place: Option<usize>, lease: &Lease) -> Html {
    let id = lease.id;
    let followed = panel.followed == Some(id);
    let onclick = panel.on_follow.reform(move |_: MouseEvent| id);
    let letter = panel
        .letter
        .as_ref()
        .map(|letter| letter.emit(id))
        .unwrap_or_default();
    let place = place.map_or_else(String::new, |place| format!("[{place}]"));
    html! {
        <tr key={id.0} data-followed={followed.to_string()} {onclick}>
            <td class="dim">{ place }</td>
            <td>
                <button type="button" class="link" aria-pressed={followed.to_string()}>
                    <b>{ letter }</b>{ " " }<code>{ id.to_string() }</code>
                </button>
            </td>
            <td class="number">{ format!("{} s", lease.ttl_seconds) }</td>
            <td class="number">{ left(panel, lease.expires.filter(|_| panel.view.primary)) }</td>
            { keys(lease, panel.words) }
        </tr>
    }
}

/// The table, with at most so many rows.
pub fn table(panel: &LeasePanel, rows_max: usize) -> Html {
    let words = &panel.words.leases;
    let view = &panel.view;
    // A member that isn't primary has no heap: its leases stand by id.
    let heap = view.heap.iter().enumerate().filter(|_| view.primary);
    let mut rows: Vec<Html> = heap
        .take(rows_max)
        .filter_map(|(place, node)| Some(row(panel, Some(place), find(view, node.lease)?)))
        .collect();
    if rows.is_empty() {
        rows.extend(
            view.leases
                .iter()
                .take(rows_max)
                .map(|lease| row(panel, None, lease)),
        );
    }
    html! {
        <table class="lease-table">
            <thead>
                <tr>
                    <th scope="col">{ words.place }</th>
                    <th scope="col">{ explained(FieldTerm::Lease, words.lease) }</th>
                    <th scope="col" class="number">{ explained(FieldTerm::Ttl, words.ttl) }</th>
                    <th scope="col" class="number">{ words.left }</th>
                    <th scope="col">{ words.keys }</th>
                </tr>
            </thead>
            <tbody>{ for rows }</tbody>
        </table>
    }
}
