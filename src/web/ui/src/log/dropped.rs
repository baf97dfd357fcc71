//! A mark where a member dropped a client's entry: what was lost stays in sight.

use yew::prelude::*;

use super::strips::Row;
use crate::{figures::moment, geometry::number, i18n::Words};
use session::view::DroppedEntry;

/// What a mark is called.
pub fn name(entry: &DroppedEntry, words: &Words) -> String {
    let name = (words.fate.dropped)(&entry.asked, entry.index.0, entry.term.0);
    let by = entry.by.as_ref();
    let by = by.map(|(leader, term)| (words.log.overwritten_by)(leader, term.0));
    let at = moment(entry.at);
    format!(
        "{name}{}{}{at} s",
        by.unwrap_or_default(),
        words.stage.comma
    )
}

/// The marks of a row, at the corners of the places that the entries had.
pub(super) fn dropped(row: &Row<'_>) -> Html {
    let columns = &row.columns;
    let shown =
        |entry: &&DroppedEntry| columns.first <= entry.index.0 && entry.index.0 <= columns.last;
    let mark = |dropped_entry: &DroppedEntry| {
        let entry = (dropped_entry.index, dropped_entry.term);
        let name = name(dropped_entry, row.strips.words);
        let onclick = row.strips.on_follow.reform(move |_: MouseEvent| entry);
        let x = columns.end(dropped_entry.index.0) - 4.0;
        html! {
            <g key={format!("{}/{}", entry.0, entry.1)} class="dropped" role="button" tabindex="-1"
                data-row={row.nth.to_string()}
                data-testid={format!("dropped-{}-{}", row.head.name, dropped_entry.index.0)}
                data-index={dropped_entry.index.0.to_string()}
                data-of={dropped_entry.term.0.to_string()}
                data-followed={(row.strips.followed == Some(entry)).to_string()}
                transform={format!("translate({} 2)", number(x))} {onclick}>
                <title>{ name }</title>
                <circle r="6" /><path d="M-2.5-2.5l5 5M2.5-2.5l-5 5" />
            </g>
        }
    };
    row.log.dropped.iter().filter(shown).map(mark).collect()
}
