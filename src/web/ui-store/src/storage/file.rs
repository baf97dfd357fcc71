//! Draws how far a member's WAL, in-memory state and database file have advanced, and what the
//! file's pages are used for.

use yew::prelude::*;

use crate::i18n::StoreStrings as _;
use etcd::PageKind;
use session::view::{DatabaseFile, Storage};
use ui_base::{
    drawing::{
        geometry::svg_number,
        glossary::{FieldTerm, render_glossary_term},
    },
    i18n::Strings,
};
use units::Index;

/// The minimum number of log entries that the axis spans, if the log is that long.
const MIN_AXIS_ENTRIES: u64 = 12;

/// The width reserved for the row labels, in pixels.
const ROW_LABEL_WIDTH: f64 = 128.0;

/// The width reserved for the index after each bar, in pixels.
const END_LABEL_WIDTH: f64 = 96.0;

/// The height of a row, in pixels.
const ROW_HEIGHT: f64 = 22.0;
const BAR_HEIGHT: f64 = 12.0;

/// The side length of a cell in the page map, in pixels.
const CELL_SIZE: f64 = 8.0;

/// The glossary term that explains each of the three rows.
const ROW_TERMS: [FieldTerm; 3] = [FieldTerm::Wal, FieldTerm::Applied, FieldTerm::Database];

/// Renders three bars on a shared log index axis: the last entry written to the WAL, applied in
/// memory, and stored in the database file.
pub(super) fn render_progress_bars(
    view: &Storage,
    name: &str,
    width: f64,
    app_strings: &'static Strings,
) -> Html {
    let (strings, reach) = (app_strings.storage(), &view.reach);
    let last = reach.written.max(reach.memory).0;
    let first = reach.file.0.min(last.saturating_sub(MIN_AXIS_ENTRIES)) + 1;
    let column = (width - ROW_LABEL_WIDTH - END_LABEL_WIDTH)
        / (last + 1).saturating_sub(first).max(1) as f64;
    let x = |index: u64| ROW_LABEL_WIDTH + (index + 1).saturating_sub(first) as f64 * column;
    let bar = |row: usize, from: u64, to: Index, kind: &'static str| {
        let (from, to) = (x(from.max(first - 1)), x(to.0.max(first - 1)));
        let y = row as f64 * ROW_HEIGHT + (ROW_HEIGHT - BAR_HEIGHT) / 2.0;
        html! {
            <rect class={kind} x={svg_number(from)} y={svg_number(y)} height={svg_number(BAR_HEIGHT)}
                width={svg_number((to - from).max(0.0))} />
        }
    };
    let ends = [reach.written, reach.memory, reach.file];
    let has_unsynced = reach.written > reach.synced;
    let label = |(row, text): (usize, &&'static str)| {
        let y = svg_number(row as f64 * ROW_HEIGHT + 15.0);
        let is_known = view.runs || row != 1;
        let (end, at) = match ends[row] {
            _ if !is_known => ("–".to_owned(), ROW_LABEL_WIDTH),
            index if row == 0 && has_unsynced => {
                (format!("{index} {}", strings.unsynced), x(index.0))
            }
            index => (index.to_string(), x(index.0.max(first - 1))),
        };
        html! {
            <>
                <text x="0" y={y.clone()} data-explains={ROW_TERMS[row].name()}>{ *text }</text>
                <text class="reach-end" x={svg_number(at + 6.0)} {y}
                    data-explains={(row == 2).then_some(FieldTerm::ConsistentIndex.name())}>
                    { end }
                </text>
            </>
        }
    };
    let height = svg_number(ROW_HEIGHT * 3.0);
    html! {
        <svg class="reach" role="img" aria-label={(strings.recovery)(name, view.runs, reach)}
            width={svg_number(width)} height={height.clone()}
            viewBox={format!("0 0 {} {height}", svg_number(width))}>
            { bar(0, 0, reach.synced.min(reach.written), "reach-safe") }
            { bar(0, reach.synced.0, reach.written, "reach-unsynced") }
            if view.runs {
                { bar(1, 0, reach.memory, "reach-memory") }
            }
            { bar(2, 0, reach.file, "reach-safe") }
            { for strings.bar_labels.iter().enumerate().map(label) }
        </svg>
    }
}

/// Renders a map of the database file's pages in file order, colored by their use, with a legend.
pub(super) fn render_page_map(
    file: &DatabaseFile,
    width: f64,
    app_strings: &'static Strings,
) -> Html {
    let strings = app_strings.storage();
    let columns = ((width / CELL_SIZE) as usize).max(1);
    let rows = file.cells.len().div_ceil(columns).max(1);
    let path = |kind: PageKind| {
        let cells = file.cells.iter().enumerate().filter(|cell| *cell.1 == kind);
        let square = cells.map(|(index, _)| {
            let (x, y) = (
                (index % columns) as f64 * CELL_SIZE,
                (index / columns) as f64 * CELL_SIZE,
            );
            format!("M{} {}h7v7h-7z", svg_number(x), svg_number(y))
        });
        square.collect::<String>()
    };
    let height = svg_number(rows as f64 * CELL_SIZE);
    let kind = |(kind, count): &(PageKind, u64)| {
        html! {
            <li data-page={page_kind_name(*kind)}>
                <b>{ count }</b>{ " " }
                if matches!(kind, PageKind::Left | PageKind::Free) {
                    { render_glossary_term(FieldTerm::FreePage, (strings.page)(*kind)) }
                } else {
                    { (strings.page)(*kind) }
                }
            </li>
        }
    };
    html! {
        <section class="pages">
            <h3>
                <span data-explains={FieldTerm::Page.name()} role="button" tabindex="-1">
                    { (strings.file)(file) }
                </span>
            </h3>
            <svg role="img" aria-label={(strings.file)(file)} width={svg_number(width)}
                height={height.clone()} viewBox={format!("0 0 {} {height}", svg_number(width))}>
                { for file.uses.iter().map(|(kind, _)| html! {
                    <path data-page={page_kind_name(*kind)} d={path(*kind)} />
                }) }
            </svg>
            <ul>{ for file.uses.iter().map(kind) }</ul>
            <p class="muted">
                { render_glossary_term(FieldTerm::Compaction, "compaction") }{ strings.compaction_note[0] }
                { render_glossary_term(FieldTerm::Defragmentation, "defrag") }{ strings.compaction_note[1] }
            </p>
        </section>
    }
}

const fn page_kind_name(kind: PageKind) -> &'static str {
    match kind {
        PageKind::Key => "key",
        PageKind::Other => "other",
        PageKind::Left => "left",
        PageKind::Free => "free",
    }
}
