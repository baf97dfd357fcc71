//! What the playground adds to the log's table: each entry's state on its member, dropped entries, the
//! leader's view of its followers, selection and keyboard control.

use std::{cell::Cell, cmp::Reverse, ops::RangeInclusive, rc::Rc};

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::{
    detail::{locate_entry, render_entry_detail},
    labels::{describe_dropped_entry, entry_aria_label},
};
use crate::i18n::ClusterStrings as _;
use raft::ProgressState;
use session::view::{self, Cluster, DroppedEntry, Entry, EntryState, LogRow};
use ui_base::{
    drawing::glossary::{FieldTerm, render_glossary_term},
    i18n::Strings,
    platform::keys::key_name,
};
use ui_host::{PanelProps, follow::Subject};
use units::{Index, Term};

pub(super) struct Protocol {
    view: Rc<view::Log>,
    words: &'static Strings,
    /// The index and term of the entry that every panel highlights.
    followed: Option<(Index, Term)>,
    /// The entry under the pointer or the focus, with its row.
    inspected: Option<(usize, Entry)>,
    /// The row and log index of the cell that Tab focuses.
    tab_stop: Cell<Option<(usize, Index)>>,
    on_follow: Callback<(Index, Term)>,
    pub on_inspect: Callback<Option<(usize, Entry)>>,
    pub onkeydown: Callback<KeyboardEvent>,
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

/// Returns the row and log index of the entry that a key event targets.
fn focused_entry(event: &KeyboardEvent) -> Option<(usize, Index)> {
    let element = event.target()?.dyn_into::<Element>().ok()?;
    let number = |name: &str| element.get_attribute(name)?.parse().ok();
    let row = usize::try_from(number("data-row")?).ok()?;
    Some((row, Index(number("data-index")?)))
}

/// Focuses an entry's cell. Returns `None` if the cell is not rendered.
fn focus_entry(table: &NodeRef, (row, index): (usize, Index)) -> Option<()> {
    let selector = format!(".log-cell[data-row=\"{row}\"][data-index=\"{}\"]", index.0);
    let cell = table.cast::<Element>()?.query_selector(&selector).ok()??;
    cell.unchecked_into::<HtmlElement>().focus().ok()
}

/// Returns the cell at which Tab enters the table: the inspected entry if it is visible, or else
/// the newest visible one.
pub fn tab_stop_cell(
    view: &view::Log,
    inspected: Option<(usize, Entry)>,
    columns: &RangeInclusive<u64>,
) -> Option<(usize, Index)> {
    let rows = view.rows.iter().enumerate();
    let all = rows.flat_map(|(row, log)| log.entries.iter().map(move |entry| (row, entry.index)));
    let inspected = inspected.map(|(row, entry)| (row, entry.index));
    // If several rows have the newest entry, prefer the first row.
    all.filter(|(_, index)| columns.contains(&index.0))
        .max_by_key(|cell| (inspected == Some(*cell), cell.1, Reverse(cell.0)))
}

/// Reads the details of the last `count` entries, if that is given. `turn_to` shows the page that ends
/// at an index.
#[hook]
pub(super) fn use_protocol(
    count: Option<u64>,
    pane: &PanelProps,
    table: &NodeRef,
    turn_to: &Callback<Option<u64>>,
) -> Option<Protocol> {
    let inspected = use_state_eq(|| None::<(usize, Entry)>);
    // An entry on another page gets the focus once that is rendered.
    let pending_focus = use_mut_ref(|| None::<(usize, Index)>);
    let (pending, rendered) = (pending_focus.clone(), table.clone());
    use_effect(move || _ = pending.take().and_then(|cell| focus_entry(&rendered, cell)));
    let view = Rc::new(pane.host.read(|session| Some(session.log(count?)))?);
    let on_follow = pane
        .follow
        .toggle_callback()
        .reform(|(index, term)| Subject::Entry(index, term));
    let (keyed_view, table, turn_to) = (view.clone(), table.clone(), turn_to.clone());
    // A visible entry is focused without waiting for a render, because the next key may follow quickly.
    let inspect = inspected.setter();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let target = focused_entry(&event)
            .and_then(|at| target_cell_for_navigation_key(&key_name(&event), at, &keyed_view));
        let Some(cell) = target else { return };
        event.prevent_default();
        if focus_entry(&table, cell).is_none() {
            pending_focus.replace(Some(cell));
            // This makes it the tab stop, where the focus goes when its element is removed.
            let entry = keyed_view.rows[cell.0]
                .entries
                .iter()
                .find(|entry| entry.index == cell.1);
            inspect.set(entry.map(|entry| (cell.0, *entry)));
            turn_to.emit(Some(cell.1.0));
        }
    });
    let setter = inspected.setter();
    Some(Protocol {
        view,
        words: pane.words,
        followed: pane.follow.trace.entry,
        inspected: *inspected,
        tab_stop: Cell::default(),
        on_follow,
        on_inspect: Callback::from(move |entry| setter.set(entry)),
        onkeydown,
    })
}

/// Returns the `data-state` value that the CSS and tests use for an entry's state.
const fn entry_state_name(state: EntryState) -> &'static str {
    match state {
        EntryState::Committed => "committed",
        EntryState::Appended => "appended",
        EntryState::Missing => "missing",
        EntryState::Conflict => "conflict",
    }
}

impl Protocol {
    pub(super) fn choose_tab_stop(&self, columns: &RangeInclusive<u64>) {
        self.tab_stop
            .set(tab_stop_cell(&self.view, self.inspected, columns));
    }

    fn row_of(&self, member: usize) -> Option<(usize, &LogRow)> {
        self.view
            .rows
            .iter()
            .enumerate()
            .find(|(_, log)| log.member == member)
    }

    /// Renders the revision that the entry at `index` created, if any.
    pub(super) fn render_revision(&self, index: u64) -> Option<Html> {
        let entries = self.view.rows.iter().flat_map(|log| &log.entries);
        let revision = entries
            .filter(|entry| entry.index.0 == index)
            .find_map(|entry| entry.revision)?;
        Some(
            html! { <span data-explains={FieldTerm::Revision.name()}>{ format!(" · rev {revision}") }</span> },
        )
    }

    /// Renders a member's entry, and a mark for each one that it has dropped there. `content` is `None` if
    /// the member lacks the entry, and `text` is the request that it shows.
    pub(super) fn render_cell(
        &self,
        (member, name): (usize, &str),
        index: u64,
        (content, text): (Option<Html>, &str),
    ) -> Html {
        let Some((row, log)) = self.row_of(member) else {
            return Html::default();
        };
        let button = |entry: Entry| {
            let (id, on_inspect) = (
                (entry.index, entry.term),
                self.on_inspect.reform(move |()| Some((row, entry))),
            );
            html! {
                <button type="button" class="log-cell" tabindex={if self.tab_stop.get() == Some((row, entry.index)) { "0" } else { "-1" }}
                    aria-label={entry_aria_label(&self.view, (log, name), (entry, text), self.words)} aria-pressed={(self.followed == Some(id)).to_string()}
                    data-testid={format!("entry-{name}-{index}")} data-state={entry_state_name(entry.state)}
                    data-committed={(entry.state == EntryState::Committed).to_string()} data-followed={(self.followed == Some(id)).to_string()}
                    data-row={row.to_string()} data-index={index.to_string()} data-of={entry.term.0.to_string()}
                    onclick={self.on_follow.reform(move |_| id)} onfocus={on_inspect.reform(drop)} onpointerenter={on_inspect.reform(drop)}>
                    { content.unwrap_or_default() }
                </button>
            }
        };
        let mark = |dropped: &DroppedEntry| {
            let (id, label) = (
                (dropped.index, dropped.term),
                describe_dropped_entry(dropped, self.words),
            );
            html! {
                <button type="button" class="log-dropped" tabindex="-1" title={label.clone()} aria-label={label} data-testid={format!("dropped-{name}-{index}")}
                    data-row={row.to_string()} data-index={index.to_string()} data-of={dropped.term.0.to_string()}
                    data-followed={(self.followed == Some(id)).to_string()} onclick={self.on_follow.reform(move |_| id)} />
            }
        };
        let entry = log.entries.iter().find(|entry| entry.index.0 == index);
        html! { <>{ entry.copied().map(button) }{ for log.dropped.iter().filter(|dropped| dropped.index.0 == index).map(mark) }</> }
    }

    pub(super) fn render_progress_header(&self, cluster: &Cluster) -> Html {
        let leader = self.view.seen_by.map(|leader| cluster.member_name(leader));
        html! { <th scope="col">{ leader.map(self.words.log().seen_by) }</th> }
    }

    /// Renders the leader's replication progress for a member, in etcd's terms.
    pub(super) fn render_progress(&self, member: usize) -> Html {
        let Some(progress) = self.row_of(member).and_then(|(_, log)| log.progress) else {
            return html! { <td /> };
        };
        let (state, term) = match progress.state {
            ProgressState::Probe => ("StateProbe", FieldTerm::Probe),
            ProgressState::Replicate => ("StateReplicate", FieldTerm::Replicate),
            ProgressState::Snapshot => ("StateSnapshot", FieldTerm::SendsSnapshot),
        };
        html! {
            <td class="log-progress" data-state={state}>
                <p>{ render_glossary_term(term, state) }</p>
                { render_glossary_term(FieldTerm::Match, "Match") }{ format!(" {} · ", progress.matched.0) }
                { render_glossary_term(FieldTerm::Next, "Next") }{ format!(" {}", progress.next.0) }
            </td>
        }
    }

    pub(super) fn render_detail(&self, cluster: &Cluster) -> Html {
        let inspected = self
            .inspected
            .or_else(|| locate_entry(&self.view, self.followed?));
        render_entry_detail(&self.view, cluster, inspected, self.words)
    }
}
