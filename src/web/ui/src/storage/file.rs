//! How far log, memory and file are, and what the file's pages are for.

use yew::prelude::*;

use crate::{
    geometry::number,
    i18n::Words,
    terms::{FieldTerm, explained},
};
use etcd::PageKind;
use session::view::{DatabaseFile, Storage};
use units::Index;

/// Entries that the axis shows at least.
const ENTRIES: u64 = 12;

/// Room for the names of the rows.
const NAMES: f64 = 128.0;

/// Room for what stands after a bar.
const AFTER: f64 = 96.0;

/// Height of a row, and of its bar.
const ROW: f64 = 22.0;
const BAR: f64 = 12.0;

/// Side of a square of the pages' map.
const CELL: f64 = 8.0;

/// What the rows are.
const PLACES: [FieldTerm; 3] = [FieldTerm::Wal, FieldTerm::Applied, FieldTerm::Database];

/// Three bars on one axis of entries: log, memory, file.
pub(super) fn reach(view: &Storage, name: &str, width: f64, words: &'static Words) -> Html {
    let (said, reach) = (&words.storage, &view.reach);
    let last = reach.written.max(reach.memory).0;
    let first = reach.file.0.min(last.saturating_sub(ENTRIES)) + 1;
    let column = (width - NAMES - AFTER) / (last + 1).saturating_sub(first).max(1) as f64;
    let x = |index: u64| NAMES + (index + 1).saturating_sub(first) as f64 * column;
    let bar = |row: usize, from: u64, to: Index, kind: &'static str| {
        let (from, to) = (x(from.max(first - 1)), x(to.0.max(first - 1)));
        let y = row as f64 * ROW + (ROW - BAR) / 2.0;
        html! {
            <rect class={kind} x={number(from)} y={number(y)} height={number(BAR)}
                width={number((to - from).max(0.0))} />
        }
    };
    let ends = [reach.written, reach.memory, reach.file];
    let waits = reach.written > reach.synced;
    let label = |(row, text): (usize, &&'static str)| {
        let y = number(row as f64 * ROW + 15.0);
        let known = view.runs || row != 1;
        let (end, at) = match ends[row] {
            _ if !known => ("–".to_owned(), NAMES),
            index if row == 0 && waits => (format!("{index} {}", said.unsynced), x(index.0)),
            index => (index.to_string(), x(index.0.max(first - 1))),
        };
        html! {
            <>
                <text x="0" y={y.clone()} data-explains={PLACES[row].name()}>{ *text }</text>
                <text class="reach-end" x={number(at + 6.0)} {y}
                    data-explains={(row == 2).then_some(FieldTerm::ConsistentIndex.name())}>
                    { end }
                </text>
            </>
        }
    };
    let height = number(ROW * 3.0);
    html! {
        <svg class="reach" role="img" aria-label={(said.left)(name, view.runs, reach)}
            width={number(width)} height={height.clone()}
            viewBox={format!("0 0 {} {height}", number(width))}>
            { bar(0, 0, reach.synced.min(reach.written), "reach-safe") }
            { bar(0, reach.synced.0, reach.written, "reach-unsynced") }
            if view.runs {
                { bar(1, 0, reach.memory, "reach-memory") }
            }
            { bar(2, 0, reach.file, "reach-safe") }
            { for said.places.iter().enumerate().map(label) }
        </svg>
    }
}

/// The map of the pages, in the order in which they lie in the file.
pub(super) fn pages(file: &DatabaseFile, width: f64, words: &'static Words) -> Html {
    let said = &words.storage;
    let columns = ((width / CELL) as usize).max(1);
    let rows = file.cells.len().div_ceil(columns).max(1);
    let path = |kind: PageKind| {
        let cells = file.cells.iter().enumerate().filter(|cell| *cell.1 == kind);
        let square = cells.map(|(place, _)| {
            let (x, y) = (
                (place % columns) as f64 * CELL,
                (place / columns) as f64 * CELL,
            );
            format!("M{} {}h7v7h-7z", number(x), number(y))
        });
        square.collect::<String>()
    };
    let height = number(rows as f64 * CELL);
    let kind = |(kind, count): &(PageKind, u64)| {
        html! {
            <li data-page={word(*kind)}>
                <b>{ count }</b>{ " " }
                if matches!(kind, PageKind::Left | PageKind::Free) {
                    { explained(FieldTerm::FreePage, (said.page)(*kind)) }
                } else {
                    { (said.page)(*kind) }
                }
            </li>
        }
    };
    html! {
        <section class="pages">
            <h3>
                <span data-explains={FieldTerm::Page.name()} role="button" tabindex="-1">
                    { (said.file)(file) }
                </span>
            </h3>
            <svg role="img" aria-label={(said.file)(file)} width={number(width)}
                height={height.clone()} viewBox={format!("0 0 {} {height}", number(width))}>
                { for file.uses.iter().map(|(kind, _)| html! {
                    <path data-page={word(*kind)} d={path(*kind)} />
                }) }
            </svg>
            <ul>{ for file.uses.iter().map(kind) }</ul>
            <p class="dim">
                { explained(FieldTerm::Compaction, "compaction") }{ said.frees[0] }
                { explained(FieldTerm::Defragmentation, "defrag") }{ said.frees[1] }
            </p>
        </section>
    }
}

const fn word(kind: PageKind) -> &'static str {
    match kind {
        PageKind::Key => "key",
        PageKind::Other => "other",
        PageKind::Left => "left",
        PageKind::Free => "free",
    }
}
