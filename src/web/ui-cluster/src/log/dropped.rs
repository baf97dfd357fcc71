//! Marks the log positions where a member dropped a client's uncommitted entry, so that lost writes
//! stay visible.

use yew::prelude::*;

use super::grid::GridRow;
use crate::i18n::ClusterStrings as _;
use session::view::DroppedEntry;
use ui_base::{
    drawing::{formatting::format_seconds, geometry::svg_number},
    i18n::Strings,
};

/// Describes a dropped entry: its command, index and term, which leader overwrote it, and when.
pub fn describe_dropped_entry(entry: &DroppedEntry, strings: &Strings) -> String {
    let name = (strings.write_outcome.dropped)(&entry.asked, entry.index.0, entry.term.0);
    let by = entry.by.as_ref();
    let by = by.map(|(leader, term)| (strings.log().overwritten_by)(leader, term.0));
    let at = format_seconds(entry.at);
    format!(
        "{name}{}{}{at} s",
        by.unwrap_or_default(),
        strings.stage().comma
    )
}

/// Renders a marker for each dropped entry in a row, at the corner of the cell that the entry
/// occupied.
pub(super) fn render_dropped_markers(row: &GridRow<'_>) -> Html {
    let columns = &row.columns;
    let is_visible =
        |entry: &&DroppedEntry| columns.first <= entry.index.0 && entry.index.0 <= columns.last;
    let mark = |dropped_entry: &DroppedEntry| {
        let entry = (dropped_entry.index, dropped_entry.term);
        let name = describe_dropped_entry(dropped_entry, row.grid.words);
        let onclick = row.grid.on_follow.reform(move |_: MouseEvent| entry);
        let x = columns.right_edge(dropped_entry.index.0) - 4.0;
        html! {
            <g key={format!("{}/{}", entry.0, entry.1)} class="dropped" role="button" tabindex="-1"
                data-row={row.row_index.to_string()}
                data-testid={format!("dropped-{}-{}", row.header.name, dropped_entry.index.0)}
                data-index={dropped_entry.index.0.to_string()}
                data-of={dropped_entry.term.0.to_string()}
                data-followed={(row.grid.followed == Some(entry)).to_string()}
                transform={format!("translate({} 2)", svg_number(x))} {onclick}>
                <title>{ name }</title>
                <circle r="6" /><path d="M-2.5-2.5l5 5M2.5-2.5l-5 5" />
            </g>
        }
    };
    row.log
        .dropped
        .iter()
        .filter(is_visible)
        .map(mark)
        .collect()
}
