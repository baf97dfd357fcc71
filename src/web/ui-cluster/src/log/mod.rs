//! The replicated log panel: one row per member on a shared index axis, so that replication lag
//! shows as a gap.
//!
//! The panel only renders the view model from `session`. `grid::render_log_grid` draws the grid as
//! a pure function. [`Log`] reads the host and handles measuring, scrolling and selection.

use std::{cmp::Reverse, rc::Rc};

use wasm_bindgen::JsCast;
use web_sys::{Element, SvgElement};
use yew::prelude::*;

use crate::i18n::ClusterStrings as _;
use session::{
    PaneData,
    view::{self, Entry},
};
use ui_base::{
    command::PanelId,
    components::{Button, Variant, render_maximize_button},
    drawing::{
        geometry::{
            Size,
            log_grid::{ColumnLayout, MAX_COLUMNS, RowLayout, canvas_heights, log_canvas_sizes},
        },
        glossary::{FieldTerm, render_glossary_term},
        measure::use_size,
    },
    platform::keys::key_name,
};
use ui_host::{PanelProps, follow::TraceTarget, use_panel_updates};
use units::{Index, Term};

pub mod axis;
pub mod detail;
pub mod dropped;
pub mod grid;
pub mod labels;
pub mod progress;

use detail::render_entry_detail;
use grid::{LogGrid, RowHeader, Scroll, render_log_grid};

/// The size assumed for the panel until it has been measured, and in tests.
pub const DEFAULT_SIZE: Size = Size::new(640.0, 180.0);

/// Returns the name, role and power state that label each member's row.
fn row_headers(cluster: &view::Cluster) -> Vec<RowHeader> {
    let head = |member: &view::Member| RowHeader {
        name: member.name.clone().into(),
        role: member.role,
        power: member.power,
    };
    cluster.members.iter().map(head).collect()
}

/// Returns the row and log index that an arrow, Home or End key moves to from the given entry.
/// Returns `None` for any other key, or if there is no entry to move to.
pub fn target_cell_for_navigation_key(
    key: &str,
    (row, index): (usize, Index),
    view: &view::Log,
) -> Option<(usize, Index)> {
    let entries = |row: usize| Some(view.rows.get(row)?.entries.iter().map(|entry| entry.index));
    // A member has no cell for entries that it has compacted or not yet received, so pick its
    // nearest entry.
    let nearest = |row: usize, index: Index| {
        let near = entries(row)?.min_by_key(|entry| entry.0.abs_diff(index.0))?;
        Some((row, near))
    };
    let in_same_row = |index: Index| {
        let exists = entries(row)?.any(|entry| entry == index);
        exists.then_some((row, index))
    };
    match key {
        "ArrowLeft" => in_same_row(index.prev()),
        "ArrowRight" => in_same_row(index.next()),
        "ArrowUp" => nearest(row.saturating_sub(1), index),
        "ArrowDown" => nearest((row + 1).min(view.rows.len().checked_sub(1)?), index),
        "Home" => nearest(row, view.first),
        "End" => nearest(row, view.last),
        _ => None,
    }
}

/// Returns the row, log index and term of the entry that a key event targets.
fn focused_entry(event: &KeyboardEvent) -> Option<((usize, Index), Term)> {
    let element = event.target()?.dyn_into::<Element>().ok()?;
    let number = |name: &str| element.get_attribute(name)?.parse().ok();
    let row = usize::try_from(number("data-row")?).ok()?;
    Some((
        (row, Index(number("data-index")?)),
        Term(number("data-of")?),
    ))
}

/// Focuses an entry's cell. Returns `None` if the cell is not rendered.
fn focus_entry(drawing: &NodeRef, (row, index): (usize, Index)) -> Option<()> {
    let selector = format!("[data-row=\"{row}\"][data-index=\"{}\"]", index.0);
    let entry = drawing
        .cast::<Element>()
        .and_then(|element| element.query_selector(&selector).ok()?);
    entry?.dyn_into::<SvgElement>().ok()?.focus().ok()
}

/// Renders one item of the legend: a symbol and its name.
fn render_legend_item(term: FieldTerm, glyph: Html, name: &'static str) -> Html {
    html! {
        <li data-explains={term.name()}>
            <svg class="glyph-box" viewBox="-9 -9 18 18">{ glyph }</svg>{ name }
        </li>
    }
}

/// Renders the log panel's title row: the legend, a button that jumps to the newest entries, and
/// the name of the leader whose replication progress is shown.
fn render_header(
    pane: &PanelProps,
    view: &view::Log,
    headers: &[RowHeader],
    scroll: &UseStateHandle<Scroll>,
) -> Html {
    let strings = pane.words.log();
    let leader = view
        .seen_by
        .and_then(|seen_by| headers.get(seen_by))
        .map(|head| (strings.seen_by)(&head.name));
    let newest = {
        let scroll = scroll.setter();
        Callback::from(move |_: MouseEvent| scroll.set(Scroll::default()))
    };
    let commit = html! {
        <><path class="commit" d="M4 8V-7" /><path class="commit-flag" d="M4-8h-7l7 7z" /></>
    };
    html! {
        <header class="panel__head log-head">
            <h3 class="panel__title">{ render_glossary_term(FieldTerm::Log, strings.title) }</h3>
            <ul class="key" aria-hidden="true">
                { render_legend_item(FieldTerm::Committed, commit, strings.commit) }
                { render_legend_item(FieldTerm::Applied, html! { <path class="applied" d="M-8 0H8" /> },
                    strings.applied) }
                { render_legend_item(FieldTerm::Match, html! { <path class="match" d="M0-4l4.5 8h-9z" /> },
                    "Match") }
                { render_legend_item(FieldTerm::Next, html! { <path class="next" d="M-4-4.5l8 4.5-8 4.5z" /> },
                    "Next") }
            </ul>
            <span class="grow" />
            if **scroll != Scroll::default() {
                <Button variant={Variant::Quiet} onclick={newest}>
                    { strings.newest }
                </Button>
            }
            if let Some(leader) = leader {
                <span class="log-view">{ leader }</span>
            }
            { render_maximize_button(PanelId::Log, strings.title, pane.words) }
        </header>
    }
}

/// Returns the key handler for the log grid. A visible entry is focused immediately, without
/// waiting for a render, because the next key may follow quickly.
fn keydown_handler(
    view: &Rc<view::Log>,
    drawing: NodeRef,
    pending_focus: UseStateSetter<Option<(usize, Index)>>,
    follow: Callback<TraceTarget>,
) -> Callback<KeyboardEvent> {
    let view = view.clone();
    Callback::from(move |event: KeyboardEvent| {
        let Some((at, term)) = focused_entry(&event) else {
            return;
        };
        if matches!(key_name(&event).as_str(), "Enter" | " ") {
            event.prevent_default();
            follow.emit(TraceTarget::Entry(at.1, term));
        } else if let Some(to) = target_cell_for_navigation_key(&key_name(&event), at, &view) {
            event.prevent_default();
            if focus_entry(&drawing, to).is_none() {
                pending_focus.set(Some(to));
            }
        }
    })
}

/// Scrolls until the entry that the user navigated to is visible, then focuses it once.
#[hook]
fn use_scroll_to_and_focus_entry(
    pending_focus: &UseStateHandle<Option<(usize, Index)>>,
    scroll: &UseStateHandle<Scroll>,
    shown: ColumnLayout,
    last: u64,
    drawing: &NodeRef,
) {
    let (set_pending_focus, set_scroll, drawing) =
        (pending_focus.setter(), scroll.setter(), drawing.clone());
    use_effect_with(
        (**pending_focus, shown.first, shown.last, **scroll),
        move |(pending_focus, first, end, scroll)| {
            let Some((row, index)) = *pending_focus else {
                return;
            };
            let back = if index.0 < *first && !scroll.shows_bootstrap {
                scroll.offset_from_end
            } else if index.0 < *first {
                scroll.offset_from_end + (*first - index.0)
            } else if index.0 > *end {
                last.saturating_sub(index.0)
            } else {
                // The entry may have been removed from the log in the meantime.
                let _ = focus_entry(&drawing, (row, index));
                return set_pending_focus.set(None);
            };
            let start = scroll.shows_bootstrap || index.0 < *first;
            set_scroll.set(Scroll {
                offset_from_end: back,
                shows_bootstrap: start,
            });
        },
    );
}

/// Returns the cell at which Tab enters the log grid: the inspected entry if it is visible, or else
/// the newest visible one.
pub fn tab_stop_cell(
    view: &view::Log,
    inspected: Option<(usize, Entry)>,
    shown: ColumnLayout,
) -> Option<(usize, Index)> {
    let is_visible = |index: Index| shown.first <= index.0 && index.0 <= shown.last;
    let rows = view.rows.iter().enumerate();
    let all = rows.flat_map(|(row, log)| log.entries.iter().map(move |entry| (row, entry.index)));
    let inspected = inspected.map(|(row, entry)| (row, entry.index));
    // If several rows have the newest entry, prefer the first row.
    all.filter(|(_, index)| is_visible(*index))
        .max_by_key(|cell| (inspected == Some(*cell), cell.1, Reverse(cell.0)))
}

/// Returns the canvas size and row layout for the log grid in a panel of the given size.
fn canvas_size_and_row_layout(panel: Size, count: usize) -> (Size, RowLayout) {
    let canvas = log_canvas_sizes(&canvas_heights(count)).for_panel(panel);
    (canvas, RowLayout::new(canvas, count))
}

/// The panel that shows every member's Raft log.
#[component]
pub fn Log(pane: &PanelProps) -> Html {
    let pane = &use_panel_updates(pane, PaneData::Log);
    let scroll = use_state_eq(Scroll::default);
    let inspected = use_state_eq(|| None::<(usize, Entry)>);
    let pending_focus = use_state_eq(|| None::<(usize, Index)>);
    let (body, drawing) = (use_node_ref(), use_node_ref());
    let size = use_size(&body, DEFAULT_SIZE);
    let headers = Rc::new(row_headers(&pane.host.cluster()));
    // Read enough entries for the widest panel, plus some that keyboard navigation may reach.
    let entries_to_read = scroll.offset_from_end + MAX_COLUMNS + 20;
    let view = Rc::new(pane.host.read(|session| session.log(entries_to_read)));
    let names_width = grid::member_name_column_width(&headers);
    let (canvas, rows) = canvas_size_and_row_layout(size, view.rows.len());
    let shown = grid::visible_columns(&view, canvas.w, rows, names_width, *scroll);
    use_scroll_to_and_focus_entry(&pending_focus, &scroll, shown, view.last.0, &drawing);
    let on_earlier = {
        let (setter, now, page) = (scroll.setter(), *scroll, shown.last + 1 - shown.first);
        let folded = shown.first == view.start.0 + 1 && !now.shows_bootstrap;
        let back = now.offset_from_end + if folded { 0 } else { page };
        Callback::from(move |()| {
            setter.set(Scroll {
                offset_from_end: back,
                shows_bootstrap: true,
            });
        })
    };
    let followed = pane.follow.trace.entry;
    let choose = pane.follow.toggle_callback();
    let on_follow = choose.reform(|(index, term)| TraceTarget::Entry(index, term));
    let set_inspected = inspected.setter();
    let on_look = Callback::from(move |entry| set_inspected.set(Some(entry)));
    let clear_inspected = inspected.setter();
    let onpointerleave = Callback::from(move |_: PointerEvent| clear_inspected.set(None));
    // If scrolling removes the focused entry, the focus falls back to the tab stop.
    let tab_stop = pending_focus
        .filter(|(_, index)| (shown.first..=shown.last).contains(&index.0))
        .or_else(|| tab_stop_cell(&view, *inspected, shown));
    let onkeydown = keydown_handler(&view, drawing.clone(), pending_focus.setter(), choose);
    let inspected = inspected.or_else(|| detail::locate_entry(&view, followed?));
    let detail_line = render_entry_detail(&view, &headers, inspected, pane.words);
    let count = headers.len().to_string();
    let heights = canvas_heights(view.rows.len());
    html! {
        <div class="panel log" data-rows={count} {onpointerleave}>
            { render_header(pane, &view, &headers, &scroll) }
            <div class="log-body" ref={body} data-sheets={log_canvas_sizes(&heights).to_json()}>
                if view.rows.is_empty() {
                    <p class="text-caption">{ pane.words.log().empty_state }</p>
                } else {
                    { render_log_grid(&LogGrid {
                        view, headers, width: canvas.w, rows, scroll: *scroll, tab_stop, followed,
                        words: pane.words, on_follow, on_inspect: on_look, on_earlier, onkeydown, svg_ref: drawing,
                    }) }
                }
            </div>
            { detail_line }
        </div>
    }
}
