//! The strips as one drawing: a pure function of the view, a width and what is looked at. It is a
//! table: each member has a row, each of its entries a cell.

use std::rc::Rc;

use yew::prelude::*;

use super::{axis::axis, dropped::dropped, name::name, progress};
use crate::{
    geometry::{
        number,
        strips::{self, CELL, Columns, NAME_X, Rows, capacity},
        text::{sans, shorten},
    },
    i18n::Words,
    stage::role_glyph::role_glyph,
    terms::FieldTerm,
};
use raft::Role;
use session::view::{Entry, EntryState, Log, LogRow, Power};
use units::{Index, Term};

/// The strips.
#[derive(Default)]
pub struct Strips {
    pub view: Rc<Log>,
    /// What stands before each row, by place in the members.
    pub heads: Rc<Vec<Head>>,
    /// Width of the sheet.
    pub width: f64,
    pub rows: Rows,
    pub scroll: Scroll,
    /// The row and index that Tab comes to.
    pub tab_stop: Option<(usize, Index)>,
    /// The entry that is followed.
    pub followed: Option<(Index, Term)>,
    pub words: &'static Words,
    /// Follows an entry.
    pub on_follow: Callback<(Index, Term)>,
    /// An entry is pointed at or has the focus.
    pub on_look: Callback<(usize, Entry)>,
    /// Shows earlier entries.
    pub on_earlier: Callback<()>,
    /// A key was pressed.
    pub onkeydown: Callback<KeyboardEvent>,
    pub drawing: NodeRef,
}

/// What is shown of a long log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Scroll {
    /// How many of the newest columns are out of sight.
    pub back: u64,
    /// Whether the entries that nobody caused show as well.
    pub start: bool,
}

/// Width that the names take.
pub fn names(heads: &[Head]) -> f64 {
    let widths = heads.iter().map(|head| sans(&head.name, NAME_SIZE));
    strips::names(widths.fold(0.0, f64::max))
}

/// The columns that are shown; none while all entries are folded.
pub fn columns(view: &Log, width: f64, rows: Rows, names: f64, scroll: Scroll) -> Columns {
    let fits = capacity(width, names, view.last.0, rows);
    let folded = if scroll.start { 0 } else { view.start.0 };
    let oldest = view.first.0.max(folded + 1);
    let last = view
        .last
        .0
        .saturating_sub(scroll.back)
        .max((oldest + fits - 1).min(view.last.0));
    let first = (last + 1).saturating_sub(fits).max(oldest);
    Columns::new(names, first, last.max(first - 1))
}

pub fn strips(strips: &Strips) -> Html {
    let sizes = strips.rows;
    let width = strips.width;
    let names = names(&strips.heads);
    let columns = columns(&strips.view, width, sizes, names, strips.scroll);
    let height = sizes.top(strips.view.rows.len()) + 2.0;
    let rows = strips.view.rows.iter().enumerate().map(|(nth, log)| Row {
        strips,
        columns,
        log,
        nth,
        head: strips.heads.get(log.member).cloned().unwrap_or_default(),
    });
    let rows: Vec<Row<'_>> = rows.collect();
    let words = strips.words;
    html! {
        <svg class="strips" ref={strips.drawing.clone()} role="group"
            preserveAspectRatio="xMinYMin"
            viewBox={format!("0 0 {} {}", number(width), number(height))}
            onkeydown={strips.onkeydown.clone()}>
            { axis(&strips.view, columns, sizes, width, strips.followed, words) }
            <g role="grid" aria-label={words.log.title}
                aria-colcount={(strips.view.last.0 + 1).to_string()}>
                { for rows.iter().map(member_row) }
            </g>
            // A table has nothing but rows, a row nothing but cells.
            { for rows.iter().map(member_marks) }
        </svg>
    }
}

/// What stands before a row.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Head {
    /// The member's name.
    pub name: AttrValue,
    pub role: Role,
    /// Whether it runs.
    pub power: Power,
}

/// One row.
pub struct Row<'a> {
    /// All of them.
    pub strips: &'a Strips,
    pub columns: Columns,
    /// The member's log.
    pub log: &'a LogRow,
    /// Its place among the rows.
    pub nth: usize,
    pub head: Head,
}

/// Size of a member's name, as in `style/log.css`.
const NAME_SIZE: f64 = 12.5;
/// Top of the entries inside the row.
const TOP: f64 = 3.0;
/// The rail of applied entries.
const RAIL: f64 = TOP + CELL + 4.0;

/// The indexes left of the window: how many, and whether they are only in a snapshot.
fn fold(row: &Row<'_>) -> Html {
    let columns = &row.columns;
    if columns.fold <= 0.0 {
        return html! {};
    }
    let last = columns.first - 1;
    let words = &row.strips.words.log;
    let kept = row.log.first.0 <= last;
    let width = columns.fold - 6.0;
    let first = row.log.first.0;
    let label = if !kept {
        (words.snapshot)(&row.head.name, first.saturating_sub(1))
    } else if last == row.strips.view.start.0 {
        (words.from_start)(last)
    } else {
        (words.earlier)(first.max(1), last)
    };
    // Where there is nothing else, Tab comes here.
    let alone = row.nth == 0 && row.strips.tab_stop.is_none();
    let onclick = row.strips.on_earlier.reform(|_: MouseEvent| ());
    html! {
        <g role="gridcell" aria-colindex="2" aria-colspan={last.to_string()}>
            <g class="fold" role="button" tabindex={if alone { "0" } else { "-1" }} {onclick}
                data-snapshot={(!kept).to_string()}
                transform={format!("translate({} {})", number(columns.names), number(TOP))}>
                <title>{ label }</title>
                <rect width={number(width)} height={number(CELL)} rx="3" />
                <text x={number(width / 2.0)} y="14" text-anchor="middle" aria-hidden="true">
                    { if last == 1 { "#1".to_owned() } else { format!("#1–{last}") } }
                </text>
            </g>
        </g>
    }
}

/// Columns that this member only has in its snapshot.
fn snapshot(row: &Row<'_>) -> Html {
    let columns = &row.columns;
    if row.log.first.0 <= columns.first {
        return html! {};
    }
    let end = columns.x(row.log.first.0);
    html! {
        <rect class="snapshot" data-explains={FieldTerm::Snapshot.name()}
            x={number(columns.left)} y={number(TOP)}
            width={number(end - columns.left - 2.0)} height={number(CELL)} rx="3" />
    }
}

/// The commit flag and the rail of applied entries.
fn marks(row: &Row<'_>) -> Html {
    let columns = &row.columns;
    let commit = number(columns.end(row.log.commit.0));
    let start = number(columns.names);
    let applied = number(columns.end(row.log.applied.0));
    let foot = number(RAIL);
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

pub fn member_row(row: &Row<'_>) -> Html {
    let columns = &row.columns;
    // The room is a small positive number.
    let letters = ((columns.names - NAME_X) / sans("n", NAME_SIZE)) as usize;
    let shown = |entry: &&Entry| columns.first <= entry.index.0 && entry.index.0 <= columns.last;
    let cells = row.log.entries.iter().filter(shown);
    let cells = cells.map(|entry| cell(row, *entry));
    html! {
        <g key={row.head.name.to_string()} class="row" role="row"
            aria-label={row.head.name.clone()} transform={place(row)}
            data-power={if row.head.power == Power::Down { "down" } else { "up" }}>
            <g role="rowheader" aria-colindex="1" aria-label={row.head.name.clone()}>
                <g transform="translate(13 13)">
                    { role_glyph(row.head.role, row.head.power, 6.5) }
                </g>
                <text class="row-name" x={number(NAME_X)} y="17">
                    { shorten(&row.head.name, letters) }
                </text>
            </g>
            { fold(row) }
            { snapshot(row) }
            <g transform={format!("translate(0 {})", number(TOP))}>{ for cells }</g>
        </g>
    }
}

fn place(row: &Row<'_>) -> String {
    format!("translate(0 {})", number(row.strips.rows.top(row.nth)))
}

/// What is drawn over a row.
fn member_marks(row: &Row<'_>) -> Html {
    let columns = &row.columns;
    html! {
        <g key={format!("{} marks", row.head.name)} transform={place(row)}>
            { marks(row) }
            <g transform={format!("translate(0 {})", number(TOP))}>{ dropped(row) }</g>
            if let Some(progress) = row.log.progress.filter(|_| row.strips.rows.marked()) {
                { progress::marks(progress, *columns, row.strips.width) }
            }
        </g>
    }
}

/// The word that markup, style and tests use for an entry's standing.
fn state(state: EntryState) -> &'static str {
    match state {
        EntryState::Committed => "committed",
        EntryState::Appended => "appended",
        EntryState::Missing => "missing",
        EntryState::Conflict => "conflict",
    }
}

/// One entry.
pub fn cell(row: &Row<'_>, entry: Entry) -> Html {
    let (strips, columns, nth) = (row.strips, row.columns, row.nth);
    let odd = entry.term.0 % 2 == 1;
    let width = columns.width - 2.0;
    let followed = strips.followed == Some((entry.index, entry.term));
    let middle = number(width / 2.0);
    let onclick = strips
        .on_follow
        .reform(move |_: MouseEvent| (entry.index, entry.term));
    let onfocus = strips.on_look.reform(move |_: FocusEvent| (nth, entry));
    let onpointerenter = strips.on_look.reform(move |_: PointerEvent| (nth, entry));
    // What scrolls out on one side is drawn anew on the other.
    let key = entry.index.0 % (columns.last + 1 - columns.first);
    html! {
        <g {key} role="gridcell" aria-colindex={(entry.index.0 + 1).to_string()}>
            <g class="entry" role="button"
                tabindex={if strips.tab_stop == Some((nth, entry.index)) { "0" } else { "-1" }}
                aria-label={name(row, entry)} aria-pressed={followed.to_string()}
                data-testid={format!("entry-{}-{}", row.head.name, entry.index.0)}
                data-term={if odd { "odd" } else { "even" }} data-state={state(entry.state)}
                data-followed={followed.to_string()} data-row={nth.to_string()}
                data-index={entry.index.0.to_string()} data-of={entry.term.0.to_string()}
                transform={format!("translate({} 0)", number(columns.x(entry.index.0) + 1.0))}
                {onclick} {onfocus} {onpointerenter}>
                <rect width={number(width)} height={number(CELL)}
                    rx={if odd { "7" } else { "2" }} />
                if entry.state == EntryState::Conflict {
                    <path class="strike" d={format!("M1 19L{} 1", number(width - 1.0))} />
                }
                // As in the entry's name: who speaks to the page says what is seen.
                <text x={middle} y="14.5" text-anchor="middle">{ entry.term.0.to_string() }</text>
            </g>
        </g>
    }
}
