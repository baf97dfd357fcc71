//! The history table of one key: its revisions, oldest first and grouped by generation, followed by
//! its future changes.

use yew::prelude::*;

use super::{card::KeyValueCard, explanations::find_generation};
use session::view::HistoryRow;
use ui_base::{
    drawing::{
        formatting::{format_seconds, truncate_and_escape_bytes},
        geometry::text::elide_middle,
    },
    i18n::Strings,
};

/// The maximum number of past revisions in the table. The newest ones are shown.
const MAX_ROWS: usize = 50;
/// The maximum number of characters of a value that a row shows.
const MAX_VALUE_CHARS: usize = 30;

/// Returns the label for a row's kind of change: created, changed, deleted or compacted.
fn change_kind_label(row: &HistoryRow, strings: &'static Strings) -> &'static str {
    let strings = &strings.revisions;
    match row {
        HistoryRow {
            compacted: true, ..
        } => strings.compacted,
        HistoryRow {
            tombstone: true, ..
        } => strings.deleted,
        HistoryRow { version: 1, .. } => strings.created,
        HistoryRow { .. } => strings.changed,
    }
}

/// Returns the name of the shell that made the change, or a label for lease expiry. Returns an
/// empty string if the author is unknown.
fn author_label(row: &HistoryRow, strings: &'static Strings) -> String {
    match &row.shell {
        Some(shell) => strings.shell_name(shell),
        None if row.ran_out => strings.keys.lease_expired.to_owned(),
        None => String::new(),
    }
}

/// Renders the cells that follow the revision number: version, value, kind of change, `note` and
/// time.
fn render_history_cells(row: &HistoryRow, note: String, strings: &'static Strings) -> Html {
    let (value, more) = truncate_and_escape_bytes(&row.value, MAX_VALUE_CHARS * 2);
    let more = if more > 0 { "…" } else { "" };
    html! {
        <>
            <td>{ if row.tombstone { "–".to_owned() } else { format!("v{}", row.version) } }</td>
            <td>
                if !row.tombstone && !row.compacted {
                    <code>{ format!("\"{}\"", elide_middle(&format!("{value}{more}"), MAX_VALUE_CHARS)) }
                    </code>
                }
            </td>
            <td class="dim">{ change_kind_label(row, strings) }</td>
            <td class="dim">{ note }</td>
            <td class="number dim">{ row.time.map(format_seconds).unwrap_or_default() }</td>
        </>
    }
}

fn render_history_row(card: &KeyValueCard, row: &HistoryRow) -> Html {
    let (key, revision) = (card.detail.key.clone(), row.revision);
    let onclick = card
        .on_select_revision
        .reform(move |_: MouseEvent| (key.clone(), revision));
    html! {
        <tr key={revision.to_string()} {onclick} data-compacted={row.compacted.to_string()}
            aria-current={(revision == card.detail.at).then_some("true")}>
            <td><button type="button" class="link">{ revision.to_string() }</button></td>
            { render_history_cells(row, author_label(row, card.words), card.words) }
        </tr>
    }
}

/// Renders one generation of the key under a summary heading. `rows` has all of the generation's
/// changes, and `shown` has the newest ones, which get a table row.
fn render_generation(card: &KeyValueCard, rows: &[HistoryRow], shown: &[HistoryRow]) -> Html {
    let (strings, create) = (&card.words.keys, rows.first().map_or(0, |row| row.create));
    let (number, _) = find_generation(&card.detail, create);
    let puts = rows.iter().filter(|row| !row.tombstone).count();
    let tombstone = rows.last().filter(|row| row.tombstone);
    let mut title = (strings.generation)(number, &format!("r{create}"));
    title.push_str(" · ");
    title.push_str(&(strings.versions)(puts));
    if let Some(tombstone) = tombstone {
        title.push_str(" · ");
        title.push_str(&(strings.ended)(&tombstone.revision.to_string()));
    }
    html! {
        <tbody key={create}>
            <tr class="generation-head"><th colspan="6" scope="rowgroup">{ title }</th></tr>
            { for shown.iter().map(|change| render_history_row(card, change)) }
        </tbody>
    }
}

/// Renders the key's later changes on this branch while the user is viewing the past. If there are
/// none, renders the deletion that the expiry of the key's lease will cause, if any.
fn render_future_rows(card: &KeyValueCard) -> Html {
    let strings = &card.words.keys;
    let detail = &card.detail;
    let rows = detail.later.iter().map(|row| {
        let after = row.time.map(|time| format_seconds(time.since(card.now)));
        let note = after.map(|text| (strings.after)(&text)).unwrap_or_default();
        html! {
            <tr key={row.revision.to_string()} class="later">
                <td>{ row.revision.to_string() }</td>
                { render_history_cells(row, note, card.words) }
            </tr>
        }
    });
    html! {
        <>
            if !detail.later.is_empty() {
                <tbody>
                    <tr class="generation-head">
                        <th colspan="6" scope="rowgroup">{ (strings.later_changes)(&card.branch) }</th>
                    </tr>
                    { for rows }
                </tbody>
            } else if let Some(at) = detail.runs_out {
                <tbody>
                    <tr class="later">
                        <td>{ format!("≥ r{}", card.head_revision + 1) }</td>
                        <td>{ "–" }</td><td><code>{ "DELETE" }</code></td>
                        <td class="dim" colspan="2">{ strings.on_lease_expiry }</td>
                        <td class="number dim">{ format_seconds(at) }</td>
                    </tr>
                </tbody>
            }
        </>
    }
}

pub fn render_history(card: &KeyValueCard) -> Html {
    let strings = &card.words.revisions;
    let rows = &card.detail.history;
    let columns = strings
        .columns
        .iter()
        .chain([&card.words.keys.source, &strings.time])
        .map(|column| html! { <th scope="col">{ *column }</th> });
    let first = rows.len().saturating_sub(MAX_ROWS);
    let mut start = 0;
    let blocks = rows.chunk_by(|a, b| a.create == b.create).map(|rows| {
        let skip = first.saturating_sub(start).min(rows.len());
        start += rows.len();
        match &rows[skip..] {
            [] => html! {},
            shown => render_generation(card, rows, shown),
        }
    });
    html! {
        <section class="history" aria-label={strings.history}>
            <h3>{ strings.history }</h3>
            <table>
                <thead class="unseen">
                    <tr>{ for columns }</tr>
                </thead>
                { for blocks }
                { render_future_rows(card) }
            </table>
        </section>
    }
}
