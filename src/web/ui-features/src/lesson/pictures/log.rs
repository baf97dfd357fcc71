//! The Raft log diagram: a row for each member and a column for each index.

use raft::Role;
use web_sys::Element;
use yew::prelude::*;

use session::{
    play::{self, LOG_ENTRIES_SHOWN},
    view::{EntryAction, LogEntry, LogTail, Power},
};
use ui_base::{
    drawing::{
        formatting,
        geometry::{Size, text::elide_middle},
        measure::use_size,
        spotlight::use_spotlight,
    },
    i18n::Strings,
    labels,
};
use ui_host::PanelProps;

/// With more members than this, a cell has room only for the entry's term.
const MAX_MEMBERS_WITH_LABELS: usize = 5;

/// Bootstrap entries have term 1, so the first election is for term 2.
const FIRST_LEADER_TERM: u64 = 2;

/// Returns a short label for a log entry, and the CSS class that gives it the color of its key.
pub(super) fn entry_label_and_tint(entry: &LogEntry, strings: &Strings) -> (String, &'static str) {
    let (verb, object) = labels::describe_entry(&entry.action, &strings.store);
    match &entry.action {
        EntryAction::Put { key, value } => {
            let (key_text, value) = (
                elide_middle(&object, 14),
                elide_middle(&formatting::escape_bytes(value), 8),
            );
            (
                format!("{verb} {key_text} {value}"),
                labels::tint_class(key),
            )
        }
        EntryAction::Delete { key } => (
            format!("{verb} {}", elide_middle(&object, 14)),
            labels::tint_class(key),
        ),
        _ => (format!("{verb} {object}"), "tint-none"),
    }
}

#[component]
pub(super) fn LogPicture(pane: &PanelProps) -> Html {
    let (strings, cluster, spotlight) = (pane.words, pane.host.cluster(), use_spotlight());
    let logs = pane
        .host
        .read(|session| session.log_tails(LOG_ENTRIES_SHOWN));
    let entries = || logs.iter().flat_map(|log| &log.entries);
    let indexes = || entries().map(|entry| entry.index.0);
    let (first, last) = (indexes().min().unwrap_or(1), indexes().max().unwrap_or(0));
    // Show only the last of the bootstrap entries, unless one is highlighted.
    let is_relevant = |entry: &&LogEntry| {
        let is_startup = entry.term.0 <= FIRST_LEADER_TERM
            && matches!(
                entry.action,
                EntryAction::Other | EntryAction::Membership | EntryAction::NewLeader
            );
        !is_startup
            || spotlight
                .data_spot_value(|target| play::matches_entry(target, entry))
                .is_some()
    };
    let first_relevant = entries()
        .filter(is_relevant)
        .map(|entry| entry.index.0)
        .min();
    let columns = first_relevant.map_or(last, |index| index - 1).max(first)..=last;
    let is_compact = logs.len() > MAX_MEMBERS_WITH_LABELS;
    let scroller = use_node_ref();
    let width = use_size(&scroller, Size::new(0.0, 0.0)).w;
    // A new step can reorder the pictures, which resets the scroll position.
    use_effect_with(
        (scroller.clone(), *columns.end(), width, spotlight.clone()),
        |(scroller, ..)| {
            if let Some(scroller) = scroller.cast::<Element>() {
                scroller.set_scroll_left(scroller.scroll_width());
            }
        },
    );
    let cell = |log: &LogTail, index: u64| {
        let Some(entry) = log.entries.iter().find(|entry| entry.index.0 == index) else {
            let is_in_snapshot = index <= cluster.members[log.member].commit.0;
            return html! { <td>if is_in_snapshot { <div class="log-snapshot">{ strings.pictures.in_snapshot }</div> }</td> };
        };
        let (label, tint) = entry_label_and_tint(entry, strings);
        let is_down = cluster.members[log.member].power == Power::Down;
        let is_committed = entry.is_drawn_committed(is_down, &logs);
        let state = strings.pictures.entry_states[usize::from(is_committed)];
        html! {
            <td class={tint} data-spot={spotlight.data_spot_value(|target| play::matches_entry(target, entry))}>
                <div class="log-cell" data-committed={is_committed.to_string()} title={state}>
                    <small data-even={(entry.term.0 % 2 == 0).to_string()}>
                        { if is_compact { entry.term.0.to_string() } else { (strings.store.term)(entry.term.0) } }
                    </small>
                    if !is_compact { <span>{ label }</span> }
                    <i class="heard">{ state }</i>
                </div>
            </td>
        }
    };
    let row = |log: &LogTail| {
        let member = &cluster.members[log.member];
        let is_down = member.power == Power::Down;
        let role = match member.role {
            _ if is_down => strings.learn.down,
            Role::Leader => strings.learn.leader,
            _ => "",
        };
        html! {
            <tr>
                <th scope="row">{ cluster.member_name(log.member) }<small data-down={is_down.to_string()}>{ role }</small></th>
                { for columns.clone().map(|index| cell(log, index)) }
            </tr>
        }
    };
    html! {
        <>
            <div class="log-picture" ref={scroller} data-compact={is_compact.to_string()} tabindex="0"
                role="group" aria-label={strings.store.raft_log}>
                <table>
                    <thead><tr>
                        <th scope="col">{ strings.pictures.index }</th>
                        { for columns.clone().map(|index| html! { <th scope="col">{ index }</th> }) }
                    </tr></thead>
                    <tbody>{ for logs.iter().map(row) }</tbody>
                </table>
            </div>
            <p class="tint-blue picture-legend" aria-hidden="true">
                if is_compact { <span>{ strings.pictures.numbers_are_terms }</span> }
                <span><i class="log-cell" data-committed="true" />{ strings.pictures.entry_states[1] }</span>
                <span><i class="log-cell" data-committed="false" />{ strings.pictures.entry_states[0] }</span>
            </p>
        </>
    }
}
