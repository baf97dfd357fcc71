//! Every revision of one key, oldest first, a block for each generation; then what comes later.

use yew::prelude::*;

use super::{card::Card, why::generation};
use crate::{
    figures::{excerpt, moment},
    geometry::text::shorten,
    i18n::Words,
};
use session::view::HistoryRow;

/// Rows shown: the newest.
const ROWS_MAX: usize = 50;
/// Characters of a value in a row.
const VALUE_MAX: usize = 30;

/// What a row's change was.
fn what(row: &HistoryRow, words: &'static Words) -> &'static str {
    let words = &words.revisions;
    match row {
        HistoryRow {
            compacted: true, ..
        } => words.compacted,
        HistoryRow {
            tombstone: true, ..
        } => words.deleted,
        HistoryRow { version: 1, .. } => words.created,
        HistoryRow { .. } => words.changed,
    }
}

/// Who asked for a row's change.
fn who(row: &HistoryRow, words: &'static Words) -> String {
    match &row.shell {
        Some(shell) => words.shell_name(shell),
        None if row.ran_out => words.keys.ran_out.to_owned(),
        None => String::new(),
    }
}

/// One row's cells after its revision.
fn cells(row: &HistoryRow, note: String, words: &'static Words) -> Html {
    let (value, more) = excerpt(&row.value, VALUE_MAX * 2);
    let more = if more > 0 { "…" } else { "" };
    html! {
        <>
            <td>{ if row.tombstone { "–".to_owned() } else { format!("v{}", row.version) } }</td>
            <td>
                if !row.tombstone && !row.compacted {
                    <code>{ format!("\"{}\"", shorten(&format!("{value}{more}"), VALUE_MAX)) }
                    </code>
                }
            </td>
            <td class="dim">{ what(row, words) }</td>
            <td class="dim">{ note }</td>
            <td class="number dim">{ row.time.map(moment).unwrap_or_default() }</td>
        </>
    }
}

fn row(card: &Card, row: &HistoryRow) -> Html {
    let (key, revision) = (card.detail.key.clone(), row.revision);
    let onclick = card
        .on_choose
        .reform(move |_: MouseEvent| (key.clone(), revision));
    html! {
        <tr key={revision.to_string()} {onclick} data-compacted={row.compacted.to_string()}
            aria-current={(revision == card.detail.at).then_some("true")}>
            <td><button type="button" class="link">{ revision.to_string() }</button></td>
            { cells(row, who(row, card.words), card.words) }
        </tr>
    }
}

/// One generation, of whose rows the newest are `shown`.
fn block(card: &Card, rows: &[HistoryRow], shown: &[HistoryRow]) -> Html {
    let (words, create) = (&card.words.keys, rows.first().map_or(0, |row| row.create));
    let (nth, _) = generation(&card.detail, create);
    let puts = rows.iter().filter(|row| !row.tombstone).count();
    let end = rows.last().filter(|row| row.tombstone);
    let mut title = (words.generation)(nth, &format!("r{create}"));
    title.push_str(" · ");
    title.push_str(&(words.versions)(puts));
    if let Some(end) = end {
        title.push_str(" · ");
        title.push_str(&(words.ended)(&end.revision.to_string()));
    }
    html! {
        <tbody key={create}>
            <tr class="generation-head"><th colspan="6" scope="rowgroup">{ title }</th></tr>
            { for shown.iter().map(|change| row(card, change)) }
        </tbody>
    }
}

/// What comes later on this branch, and what is planned.
fn later(card: &Card) -> Html {
    let words = &card.words.keys;
    let detail = &card.detail;
    let rows = detail.later.iter().map(|row| {
        let after = row.time.map(|time| moment(time.since(card.now)));
        let note = after.map(|text| (words.after)(&text)).unwrap_or_default();
        html! {
            <tr key={row.revision.to_string()} class="later">
                <td>{ row.revision.to_string() }</td>
                { cells(row, note, card.words) }
            </tr>
        }
    });
    html! {
        <>
            if !detail.later.is_empty() {
                <tbody>
                    <tr class="generation-head">
                        <th colspan="6" scope="rowgroup">{ (words.then_on)(&card.branch) }</th>
                    </tr>
                    { for rows }
                </tbody>
            } else if let Some(at) = detail.runs_out {
                <tbody>
                    <tr class="later">
                        <td>{ format!("≥ r{}", card.head + 1) }</td>
                        <td>{ "–" }</td><td><code>{ "DELETE" }</code></td>
                        <td class="dim" colspan="2">{ words.will_go }</td>
                        <td class="number dim">{ moment(at) }</td>
                    </tr>
                </tbody>
            }
        </>
    }
}

pub fn history(card: &Card) -> Html {
    let words = &card.words.revisions;
    let rows = &card.detail.history;
    let columns = words
        .columns
        .iter()
        .chain([&card.words.keys.who, &words.time])
        .map(|column| html! { <th scope="col">{ *column }</th> });
    let first = rows.len().saturating_sub(ROWS_MAX);
    let mut start = 0;
    let blocks = rows.chunk_by(|a, b| a.create == b.create).map(|rows| {
        let skip = first.saturating_sub(start).min(rows.len());
        start += rows.len();
        match &rows[skip..] {
            [] => html! {},
            shown => block(card, rows, shown),
        }
    });
    html! {
        <section class="history" aria-label={words.history}>
            <h3>{ words.history }</h3>
            <table>
                <thead class="unseen">
                    <tr>{ for columns }</tr>
                </thead>
                { for blocks }
                { later(card) }
            </table>
        </section>
    }
}
