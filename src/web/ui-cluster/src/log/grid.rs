//! Draws all members' logs as one SVG, as a pure function of the view model, the width and the
//! selection. It is an ARIA grid with a row for each member and a cell for each entry.

use std::rc::Rc;

use yew::prelude::*;

use super::{
    axis::render_axis, dropped::render_dropped_markers, labels::entry_aria_label, progress,
};
use crate::{diagram::member::render_role_glyph, i18n::ClusterStrings as _};
use raft::Role;
use session::view::{Entry, EntryState, Log, LogRow, Power};
use ui_base::{
    drawing::{
        geometry::{
            log_grid::{self, CELL_HEIGHT, ColumnLayout, NAME_X, RowLayout, column_capacity},
            svg_number,
            text::{elide_middle, sans_width},
        },
        glossary::FieldTerm,
    },
    i18n::Strings,
};
use units::{Index, Term};

/// The data and callbacks needed to render the log grid.
#[derive(Default)]
pub struct LogGrid {
    pub view: Rc<Log>,
    /// The row headers, by member index.
    pub headers: Rc<Vec<RowHeader>>,
    /// The width of the canvas.
    pub width: f64,
    pub rows: RowLayout,
    pub scroll: Scroll,
    /// The row and log index of the cell that Tab focuses.
    pub tab_stop: Option<(usize, Index)>,
    /// The index and term of the entry that the user selected. Every panel highlights this entry.
    pub followed: Option<(Index, Term)>,
    pub words: &'static Strings,
    /// Called with an entry's index and term to select the entry and highlight it in every panel.
    pub on_follow: Callback<(Index, Term)>,
    /// Called with the row index and the entry when an entry is hovered or focused.
    pub on_inspect: Callback<(usize, Entry)>,
    /// Called to scroll back to earlier entries.
    pub on_earlier: Callback<()>,
    /// The keyboard handler of the grid.
    pub onkeydown: Callback<KeyboardEvent>,
    pub svg_ref: NodeRef,
}

/// The scroll position of the log grid.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Scroll {
    /// The number of newest entries that are scrolled out of view.
    pub offset_from_end: u64,
    /// Whether the cluster's bootstrap entries are shown rather than collapsed.
    pub shows_bootstrap: bool,
}

/// Returns the width of the column of member names.
pub fn member_name_column_width(headers: &[RowHeader]) -> f64 {
    let widths = headers
        .iter()
        .map(|head| sans_width(&head.name, NAME_FONT_SIZE));
    log_grid::names_column_width(widths.fold(0.0, f64::max))
}

/// Returns the column layout for the visible range of log indexes. The range is empty if all
/// entries are collapsed.
pub fn visible_columns(
    view: &Log,
    width: f64,
    rows: RowLayout,
    names: f64,
    scroll: Scroll,
) -> ColumnLayout {
    let max_columns = column_capacity(width, names, view.last.0, rows);
    let folded = if scroll.shows_bootstrap {
        0
    } else {
        view.start.0
    };
    let oldest = view.first.0.max(folded + 1);
    let last = view
        .last
        .0
        .saturating_sub(scroll.offset_from_end)
        .max((oldest + max_columns - 1).min(view.last.0));
    let first = (last + 1).saturating_sub(max_columns).max(oldest);
    ColumnLayout::new(names, first, last.max(first - 1))
}

pub fn render_log_grid(grid: &LogGrid) -> Html {
    let sizes = grid.rows;
    let width = grid.width;
    let names = member_name_column_width(&grid.headers);
    let columns = visible_columns(&grid.view, width, sizes, names, grid.scroll);
    let height = sizes.row_top(grid.view.rows.len()) + 2.0;
    let rows = grid
        .view
        .rows
        .iter()
        .enumerate()
        .map(|(row_index, log)| GridRow {
            grid,
            columns,
            log,
            row_index,
            header: grid.headers.get(log.member).cloned().unwrap_or_default(),
        });
    let rows: Vec<GridRow<'_>> = rows.collect();
    let strings = grid.words;
    html! {
        <svg class="strips" ref={grid.svg_ref.clone()} role="group"
            preserveAspectRatio="xMinYMin"
            viewBox={format!("0 0 {} {}", svg_number(width), svg_number(height))}
            onkeydown={grid.onkeydown.clone()}>
            { render_axis(&grid.view, columns, sizes, width, grid.followed, strings) }
            <g role="grid" aria-label={strings.log().title}
                aria-colcount={(grid.view.last.0 + 1).to_string()}>
                { for rows.iter().map(render_member_row) }
            </g>
            // An ARIA grid may contain only rows, and a row only cells, so the markers go outside
            // it.
            { for rows.iter().map(render_row_overlay) }
        </svg>
    }
}

/// The name, role and power state of a member, shown at the start of its row.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RowHeader {
    pub name: AttrValue,
    pub role: Role,
    /// Whether the member is up, down or frozen.
    pub power: Power,
}

/// The data needed to render one member's row of the log grid.
pub struct GridRow<'a> {
    /// The grid that this row belongs to.
    pub grid: &'a LogGrid,
    pub columns: ColumnLayout,
    pub log: &'a LogRow,
    /// The position of this row in the grid, from the top.
    pub row_index: usize,
    pub header: RowHeader,
}

/// The font size of a member's name. It must match `style/log.css`.
const NAME_FONT_SIZE: f64 = 12.5;
/// The offset of the entry cells from the top of their row.
const CELL_TOP: f64 = 3.0;
/// The offset from the top of a row of the line that underlines applied entries.
const APPLIED_LINE_Y: f64 = CELL_TOP + CELL_HEIGHT + 4.0;

/// Renders the button that stands in for the entries before the first visible column. It shows
/// their index range, and whether they exist only in a snapshot.
fn render_collapsed_entries(row: &GridRow<'_>) -> Html {
    let columns = &row.columns;
    if columns.collapsed_width <= 0.0 {
        return html! {};
    }
    let last = columns.first - 1;
    let strings = row.grid.words.log();
    let is_in_log = row.log.first.0 <= last;
    let width = columns.collapsed_width - 6.0;
    let first = row.log.first.0;
    let label = if !is_in_log {
        (strings.snapshot)(&row.header.name, first.saturating_sub(1))
    } else if last == row.grid.view.start.0 {
        (strings.from_start)(last)
    } else {
        (strings.earlier)(first.max(1), last)
    };
    // If no entry is visible, this button is the grid's tab stop.
    let is_tab_stop = row.row_index == 0 && row.grid.tab_stop.is_none();
    let onclick = row.grid.on_earlier.reform(|_: MouseEvent| ());
    html! {
        <g role="gridcell" aria-colindex="2" aria-colspan={last.to_string()}>
            <g class="fold" role="button" tabindex={if is_tab_stop { "0" } else { "-1" }} {onclick}
                data-snapshot={(!is_in_log).to_string()}
                transform={format!("translate({} {})", svg_number(columns.names_width), svg_number(CELL_TOP))}>
                <title>{ label }</title>
                <rect width={svg_number(width)} height={svg_number(CELL_HEIGHT)} rx="3" />
                <text x={svg_number(width / 2.0)} y="14" text-anchor="middle" aria-hidden="true">
                    { if last == 1 { "#1".to_owned() } else { format!("#1–{last}") } }
                </text>
            </g>
        </g>
    }
}

/// Renders a bar across the visible columns that this member has only in its snapshot.
fn render_snapshot_range(row: &GridRow<'_>) -> Html {
    let columns = &row.columns;
    if row.log.first.0 <= columns.first {
        return html! {};
    }
    let end = columns.left_edge(row.log.first.0);
    html! {
        <rect class="snapshot" data-explains={FieldTerm::Snapshot.name()}
            x={svg_number(columns.left)} y={svg_number(CELL_TOP)}
            width={svg_number(end - columns.left - 2.0)} height={svg_number(CELL_HEIGHT)} rx="3" />
    }
}

/// Renders the flag at a member's commit index and the line under its applied entries.
fn render_commit_and_applied_markers(row: &GridRow<'_>) -> Html {
    let columns = &row.columns;
    let commit = svg_number(columns.right_edge(row.log.commit.0));
    let start = svg_number(columns.names_width);
    let applied = svg_number(columns.right_edge(row.log.applied.0));
    let foot = svg_number(APPLIED_LINE_Y);
    html! {
        <>
            if row.log.applied.0 > 0 {
                <path class="applied" d={format!("M{start} {foot}H{applied}")} />
            }
            if row.log.commit.0 >= columns.first && row.log.commit.0 <= columns.last {
                <path class="commit" d={format!("M{commit} {foot}V-1")} />
                <path class="commit-flag" d={format!("M{commit}-2h-6l6 6z")} />
            }
        </>
    }
}

pub fn render_member_row(row: &GridRow<'_>) -> Html {
    let columns = &row.columns;
    // The quotient is small and positive, so the cast is safe.
    let max_chars = ((columns.names_width - NAME_X) / sans_width("n", NAME_FONT_SIZE)) as usize;
    let is_visible =
        |entry: &&Entry| columns.first <= entry.index.0 && entry.index.0 <= columns.last;
    let cells = row.log.entries.iter().filter(is_visible);
    let cells = cells.map(|entry| render_entry_cell(row, *entry));
    html! {
        <g key={row.header.name.to_string()} class="row" role="row"
            aria-label={row.header.name.clone()} transform={row_transform(row)}
            data-power={if row.header.power == Power::Down { "down" } else { "up" }}>
            <g role="rowheader" aria-colindex="1" aria-label={row.header.name.clone()}>
                <g transform="translate(13 13)">
                    { render_role_glyph(row.header.role, row.header.power, 6.5) }
                </g>
                <text class="row-name" x={svg_number(NAME_X)} y="17">
                    { elide_middle(&row.header.name, max_chars) }
                </text>
            </g>
            { render_collapsed_entries(row) }
            { render_snapshot_range(row) }
            <g transform={format!("translate(0 {})", svg_number(CELL_TOP))}>{ for cells }</g>
        </g>
    }
}

fn row_transform(row: &GridRow<'_>) -> String {
    format!(
        "translate(0 {})",
        svg_number(row.grid.rows.row_top(row.row_index))
    )
}

/// Renders the markers over a member's row: commit and applied indexes, dropped entries, and
/// replication progress.
fn render_row_overlay(row: &GridRow<'_>) -> Html {
    let columns = &row.columns;
    html! {
        <g key={format!("{} marks", row.header.name)} transform={row_transform(row)}>
            { render_commit_and_applied_markers(row) }
            <g transform={format!("translate(0 {})", svg_number(CELL_TOP))}>{ render_dropped_markers(row) }</g>
            if let Some(progress) = row.log.progress.filter(|_| row.grid.rows.shows_progress_marks()) {
                { progress::render_progress_markers(progress, *columns, row.grid.width) }
            }
        </g>
    }
}

/// Returns the `data-state` value that the CSS and tests use for an entry's state.
fn entry_state_name(state: EntryState) -> &'static str {
    match state {
        EntryState::Committed => "committed",
        EntryState::Appended => "appended",
        EntryState::Missing => "missing",
        EntryState::Conflict => "conflict",
    }
}

/// Renders a log entry as a grid cell that shows its term.
pub fn render_entry_cell(row: &GridRow<'_>, entry: Entry) -> Html {
    let (grid, columns, row_index) = (row.grid, row.columns, row.row_index);
    let odd = entry.term.0 % 2 == 1;
    let width = columns.width - 2.0;
    let followed = grid.followed == Some((entry.index, entry.term));
    let middle = svg_number(width / 2.0);
    let onclick = grid
        .on_follow
        .reform(move |_: MouseEvent| (entry.index, entry.term));
    let onfocus = grid
        .on_inspect
        .reform(move |_: FocusEvent| (row_index, entry));
    let onpointerenter = grid
        .on_inspect
        .reform(move |_: PointerEvent| (row_index, entry));
    // An element must not be reused for another entry, because it may have the focus.
    let key = entry.index.0;
    html! {
        <g {key} role="gridcell" aria-colindex={(entry.index.0 + 1).to_string()}>
            <g class="entry" role="button"
                tabindex={if grid.tab_stop == Some((row_index, entry.index)) { "0" } else { "-1" }}
                aria-label={entry_aria_label(row, entry)} aria-pressed={followed.to_string()}
                data-testid={format!("entry-{}-{}", row.header.name, entry.index.0)}
                data-term={if odd { "odd" } else { "even" }} data-state={entry_state_name(entry.state)}
                data-followed={followed.to_string()} data-row={row_index.to_string()}
                data-index={entry.index.0.to_string()} data-of={entry.term.0.to_string()}
                transform={format!("translate({} 0)", svg_number(columns.left_edge(entry.index.0) + 1.0))}
                {onclick} {onfocus} {onpointerenter}>
                <rect width={svg_number(width)} height={svg_number(CELL_HEIGHT)}
                    rx={if odd { "7" } else { "2" }} />
                if entry.state == EntryState::Conflict {
                    <path class="strike" d={format!("M1 19L{} 1", svg_number(width - 1.0))} />
                }
                // The visible term also appears in the accessible name, so voice control users can
                // say what they see.
                <text x={middle} y="14.5" text-anchor="middle">{ entry.term.0.to_string() }</text>
            </g>
        </g>
    }
}
