//! The replicated log: one strip per member on one index axis, so that lag is a visible gap.
//!
//! It draws what `session` says and decides nothing. [`strips::strips`] is the drawing as a pure
//! function; [`Log`] reads the host, measures, scrolls and follows.

use std::{cmp::Reverse, rc::Rc};

use wasm_bindgen::JsCast;
use web_sys::{Element, SvgElement};
use yew::prelude::*;

use super::{
    Pane,
    follow::Thing,
    geometry::{
        Size,
        strips::{COLUMNS_MAX, Columns, Rows, heights, sheets},
    },
    i18n,
    measure::use_size,
    terms::{FieldTerm, explained},
    use_pane,
};
use session::{
    PaneData,
    view::{self, Entry},
};
use units::{Index, Term};

pub mod axis;
pub mod detail;
pub mod dropped;
pub mod name;
pub mod progress;
pub mod strips;

use detail::detail;
use strips::{Head, Scroll, Strips, strips};

/// What is drawn before the panel is measured, and in tests.
pub const SIZE: Size = Size::new(640.0, 180.0);

/// What stands before the rows.
fn heads(cluster: &view::Cluster) -> Vec<Head> {
    let head = |member: &view::Member| Head {
        name: member.name.clone().into(),
        role: member.role,
        power: member.power,
    };
    cluster.members.iter().map(head).collect()
}

/// Where a key leads from an entry: a row and an index.
pub fn step(key: &str, (row, index): (usize, Index), view: &view::Log) -> Option<(usize, Index)> {
    let entries = |row: usize| Some(view.rows.get(row)?.entries.iter().map(|entry| entry.index));
    // What a member has in its snapshot, or not yet, has no cell: the nearest one is beside it.
    let nearest = |row: usize, index: Index| {
        let near = entries(row)?.min_by_key(|entry| entry.0.abs_diff(index.0))?;
        Some((row, near))
    };
    let beside = |index: Index| {
        let there = entries(row)?.any(|entry| entry == index);
        there.then_some((row, index))
    };
    match key {
        "ArrowLeft" => beside(index.prev()),
        "ArrowRight" => beside(index.next()),
        "ArrowUp" => nearest(row.saturating_sub(1), index),
        "ArrowDown" => nearest((row + 1).min(view.rows.len().checked_sub(1)?), index),
        "Home" => nearest(row, view.first),
        "End" => nearest(row, view.last),
        _ => None,
    }
}

/// The row and index of the entry that has the focus, and its term.
fn focused(event: &KeyboardEvent) -> Option<((usize, Index), Term)> {
    let element = event.target()?.dyn_into::<Element>().ok()?;
    let number = |name: &str| element.get_attribute(name)?.parse().ok();
    let row = usize::try_from(number("data-row")?).ok()?;
    Some((
        (row, Index(number("data-index")?)),
        Term(number("data-of")?),
    ))
}

/// Gives the focus to an entry, if it is drawn.
fn focus(drawing: &NodeRef, (row, index): (usize, Index)) -> Option<()> {
    let selector = format!("[data-row=\"{row}\"][data-index=\"{}\"]", index.0);
    let entry = drawing
        .cast::<Element>()
        .and_then(|element| element.query_selector(&selector).ok()?);
    entry?.dyn_into::<SvgElement>().ok()?.focus().ok()
}

/// One line of the key.
fn key(term: FieldTerm, glyph: Html, name: &'static str) -> Html {
    html! {
        <li data-explains={term.name()}>
            <svg class="glyph-box" viewBox="-9 -9 18 18">{ glyph }</svg>{ name }
        </li>
    }
}

/// What a room is told of the boxes.
fn room_key(words: &i18n::log::Log, view: &view::Log) -> Html {
    let has = |state: view::EntryState| {
        let mut all = view.rows.iter().flat_map(|row| &row.entries);
        all.any(|entry| entry.state == state)
    };
    let kind = |state: &'static str, name: &'static str| {
        html! {
            <li>
                <svg class="entry" data-state={state} data-term="even" viewBox="-1 -1 22 18">
                    <rect width="20" height="16" rx="2" />
                    if state == "conflict" {
                        <path class="strike" d="M1 15L19 1" />
                    }
                </svg>
                { name }
            </li>
        }
    };
    html! {
        <ul class="room-key" aria-hidden="true">
            { kind("committed", words.committed) }
            { kind("appended", words.not_committed) }
            if has(view::EntryState::Missing) {
                { kind("missing", words.not_there) }
            }
            if has(view::EntryState::Conflict) {
                { kind("conflict", words.is_conflict) }
            }
        </ul>
    }
}

/// The title row.
fn head(pane: &Pane, view: &view::Log, heads: &[Head], scroll: &UseStateHandle<Scroll>) -> Html {
    let words = &pane.words.log;
    let leader = view
        .seen_by
        .and_then(|seen_by| heads.get(seen_by))
        .map(|head| (words.seen_by)(&head.name));
    let newest = {
        let scroll = scroll.setter();
        Callback::from(move |_: MouseEvent| scroll.set(Scroll::default()))
    };
    let commit = html! {
        <><path class="commit" d="M4 8V-7" /><path class="commit-flag" d="M4-8h-7l7 7z" /></>
    };
    html! {
        <header class="log-head">
            <h3>{ explained(FieldTerm::Log, words.title) }</h3>
            if pane.room {
                { room_key(words, view) }
            }
            <ul class="key" aria-hidden="true">
                { key(FieldTerm::Committed, commit, words.commit) }
                { key(FieldTerm::Applied, html! { <path class="applied" d="M-8 0H8" /> },
                    words.applied) }
                { key(FieldTerm::Match, html! { <path class="match" d="M0-4l4.5 8h-9z" /> },
                    "Match") }
                { key(FieldTerm::Next, html! { <path class="next" d="M-4-4.5l8 4.5-8 4.5z" /> },
                    "Next") }
            </ul>
            <span class="grow" />
            if **scroll != Scroll::default() {
                <button type="button" class="button" data-kind="quiet" onclick={newest}>
                    { words.newest }
                </button>
            }
            if let Some(leader) = leader {
                <span class="log-view">{ leader }</span>
            }
        </header>
    }
}

/// The keys of the strips. What is in sight gets the focus at once: the next key may follow fast.
fn on_key(
    view: &Rc<view::Log>,
    drawing: NodeRef,
    wanted: UseStateSetter<Option<(usize, Index)>>,
    follow: Callback<Thing>,
) -> Callback<KeyboardEvent> {
    let view = view.clone();
    Callback::from(move |event: KeyboardEvent| {
        let Some((at, of)) = focused(&event) else {
            return;
        };
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            follow.emit(Thing::Entry(at.1, of));
        } else if let Some(to) = step(&event.key(), at, &view) {
            event.prevent_default();
            if focus(&drawing, to).is_none() {
                wanted.set(Some(to));
            }
        }
    })
}

/// Keeps the entry that a key led to in sight, and gives it the focus once.
#[hook]
fn use_walk(
    wanted: &UseStateHandle<Option<(usize, Index)>>,
    scroll: &UseStateHandle<Scroll>,
    shown: Columns,
    last: u64,
    drawing: &NodeRef,
) {
    let (walk, set, drawing) = (wanted.setter(), scroll.setter(), drawing.clone());
    use_effect_with(
        (**wanted, shown.first, shown.last, **scroll),
        move |(wanted, first, end, scroll)| {
            let Some((row, index)) = *wanted else { return };
            let back = if index.0 < *first && !scroll.start {
                scroll.back
            } else if index.0 < *first {
                scroll.back + (*first - index.0)
            } else if index.0 > *end {
                last.saturating_sub(index.0)
            } else {
                // What a key led to may be gone by now.
                let _ = focus(&drawing, (row, index));
                return walk.set(None);
            };
            let start = scroll.start || index.0 < *first;
            set.set(Scroll { back, start });
        },
    );
}

/// Where Tab enters the strips: the entry looked at while it is in sight, else the newest that is.
pub fn tab_stop(
    view: &view::Log,
    looked: Option<(usize, Entry)>,
    shown: Columns,
) -> Option<(usize, Index)> {
    let in_sight = |index: Index| shown.first <= index.0 && index.0 <= shown.last;
    let rows = view.rows.iter().enumerate();
    let all = rows.flat_map(|(row, log)| log.entries.iter().map(move |entry| (row, entry.index)));
    let looked = looked.map(|(row, entry)| (row, entry.index));
    // Of the newest, the one in the first row.
    all.filter(|(_, index)| in_sight(*index))
        .max_by_key(|place| (looked == Some(*place), place.1, Reverse(place.0)))
}

/// The sheet that the strips are drawn on.
fn sheet(pane: &Pane, panel: Size, view: &view::Log, names: f64) -> (Size, Rows) {
    let count = view.rows.len();
    if pane.room {
        return Rows::for_room(panel, count, names, view.last.0 - view.start.0);
    }
    let sheet = sheets(&heights(count)).for_panel(panel);
    (sheet, Rows::new(sheet, count))
}

/// The replicated log.
#[component]
pub fn Log(pane: &Pane) -> Html {
    let pane = &use_pane(pane, PaneData::Log);
    let scroll = use_state_eq(Scroll::default);
    let looked = use_state_eq(|| None::<(usize, Entry)>);
    let wanted = use_state_eq(|| None::<(usize, Index)>);
    let (body, drawing) = (use_node_ref(), use_node_ref());
    let size = use_size(&body, SIZE);
    let heads = Rc::new(heads(&pane.host.cluster()));
    // Enough columns for the widest panel, and some that a key may lead to.
    let ask = scroll.back + COLUMNS_MAX + 20;
    let view = Rc::new(pane.host.read(|session| session.log(ask)));
    let names = strips::names(&heads);
    let (sheet, rows) = sheet(pane, size, &view, names);
    let shown = strips::columns(&view, sheet.w, rows, names, *scroll);
    use_walk(&wanted, &scroll, shown, view.last.0, &drawing);
    let on_earlier = {
        let (setter, now, page) = (scroll.setter(), *scroll, shown.last + 1 - shown.first);
        let folded = shown.first == view.start.0 + 1 && !now.start;
        let back = now.back + if folded { 0 } else { page };
        Callback::from(move |()| setter.set(Scroll { back, start: true }))
    };
    let followed = pane.follow.thread.entry;
    let choose = pane.follow.toggle();
    let on_follow = choose.reform(|(index, term)| Thing::Entry(index, term));
    let look = looked.setter();
    let on_look = Callback::from(move |entry| look.set(Some(entry)));
    let unlook = looked.setter();
    let onpointerleave = Callback::from(move |_: PointerEvent| unlook.set(None));
    let tab_stop = tab_stop(&view, *looked, shown);
    let onkeydown = on_key(&view, drawing.clone(), wanted.setter(), choose);
    let looked = looked.or_else(|| detail::of(&view, followed?));
    let line = detail(&view, &heads, looked, pane.words);
    let count = heads.len().to_string();
    let heights = heights(view.rows.len());
    html! {
        <div class="log" data-rows={count} {onpointerleave}>
            { head(pane, &view, &heads, &scroll) }
            <div class="log-body" ref={body} data-sheets={sheets(&heights).words()}>
                if view.rows.is_empty() {
                    <p class="hint">{ pane.words.log.nothing }</p>
                } else {
                    { strips(&Strips {
                        view, heads, width: sheet.w, rows, scroll: *scroll, tab_stop, followed,
                        words: pane.words, on_follow, on_look, on_earlier, onkeydown, drawing,
                    }) }
                }
            </div>
            { line }
        </div>
    }
}
