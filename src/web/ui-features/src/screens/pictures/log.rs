//! The Raft log diagram: a row for each member and a column for each index.

use crate::i18n::FeatureStrings as _;
use raft::Role;
use yew::prelude::*;

use session::{
    play::{self, LOG_ENTRIES_SHOWN},
    view::{EntryAction, LogEntry, LogTail, Power},
};
use ui_base::{
    drawing::{
        formatting,
        geometry::{
            Size,
            text::{elide_middle, mono_width},
        },
        icon::{Glyph, icon},
        measure::use_picture_size,
        spotlight::use_spotlight,
    },
    labels,
};
use ui_host::PanelProps;
use ui_store::i18n::StoreStrings as _;

/// With more members than this, a cell has room only for the entry's term.
const MAX_MEMBERS_WITH_LABELS: usize = 5;

/// The sizes of the table's parts, in pixels, as `style/pictures.css` sets them.
const NAMES_WIDTH: f64 = 62.0;
const TERM_WIDTH: f64 = 54.0;
const HEADER_HEIGHT: f64 = 22.0;
const ROW_HEIGHT: f64 = 43.0;
const FRAME_WIDTH: f64 = 8.0;

/// Bootstrap entries have term 1, so the first election is for term 2.
const FIRST_LEADER_TERM: u64 = 2;

/// Returns a short label for a log entry, and the CSS class that gives it the color of its key.
pub(super) fn entry_label_and_tint(entry: &LogEntry, pane: &PanelProps) -> (String, &'static str) {
    let (verb, object) = labels::describe_entry(&entry.action, &pane.words.labels);
    let plain = match &entry.action {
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
    };
    labels::mark_outcome(
        plain,
        pane.host
            .read(|session| session.entry_outcome(entry))
            .as_ref(),
    )
}

/// Returns how many columns of these widths fit, which is at least one.
fn count_fitting(widths: &mut dyn Iterator<Item = f64>, mut available: f64) -> u64 {
    let fits = |width: &f64| {
        available -= width;
        available >= 0.0
    };
    widths.take_while(fits).count().max(1) as u64
}

/// Renders the legend, with a swatch for each color in `tints`.
fn render_legend(mut tints: Vec<&'static str>, is_compact: bool, pane: &PanelProps) -> Html {
    let (strings, has_rejected) = (pane.words, tints.contains(&labels::REJECTED_TINT));
    tints.retain(|tint| !tint.contains("no-effect"));
    let item = |tints: &[&'static str], is_committed: bool, label: &'static str| {
        let swatch = |tint: &&'static str| html! { <i class={classes!(*tint, "log-cell")} data-committed={is_committed.to_string()} /> };
        html! { <span>{ for tints.iter().map(swatch) }{ label }</span> }
    };
    let items = [
        is_compact.then(|| item(&[], true, strings.pictures().numbers_are_terms)),
        Some(item(
            if is_compact {
                &["term-odd", "term-even"]
            } else {
                &tints
            },
            true,
            strings.pictures().entry_states[1],
        )),
        Some(item(
            &["tint-none"],
            false,
            strings.pictures().entry_states[0],
        )),
        has_rejected.then(|| item(&[labels::REJECTED_TINT], true, strings.store().rejected)),
    ];
    html! { <p class="picture-legend" aria-hidden="true">{ for items.into_iter().flatten() }</p> }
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
    let first = first_relevant.map_or(last, |index| index - 1).max(first);
    let is_compact = logs.len() > MAX_MEMBERS_WITH_LABELS;
    let scroller = use_node_ref();
    let (size, _) = use_picture_size(&scroller, Size::new(860.0, 300.0));
    let is_low = size.h < HEADER_HEIGHT + logs.len() as f64 * ROW_HEIGHT;
    // Show whole columns only, because half an entry reads as a different command.
    let column_width = |index: u64| {
        let width = |entry| mono_width(entry_label_and_tint(entry, pane).0.trim_end(), 13.0);
        let widest = entries()
            .filter(|entry| entry.index.0 == index)
            .map(width)
            .fold(52.0, f64::max);
        match (is_compact, is_low) {
            (true, _) => (size.w * 0.06).clamp(22.0, 48.0) + 4.0,
            (_, true) => widest + 22.0 + TERM_WIDTH,
            _ => widest + 22.0,
        }
    };
    // A puzzle's elections turn on each member's current term.
    let shows_terms = pane.host.is_display_only();
    let available = size.w
        - NAMES_WIDTH
        - FRAME_WIDTH
        - if is_low && shows_terms {
            TERM_WIDTH
        } else {
            0.0
        };
    let page_end =
        |start: u64| start + count_fitting(&mut (start..=last).map(column_width), available) - 1;
    // The user's choice of page lasts until the log or the highlight changes.
    let highlighted = entries().filter(|entry| {
        spotlight
            .data_spot_value(|target| play::matches_entry(target, entry))
            .is_some()
    });
    let subject = (last, highlighted.map(|entry| entry.index.0).min());
    let chosen = use_state(|| None);
    let end = match *chosen {
        Some((chosen_for, end)) if chosen_for == subject => end,
        _ => subject.1.map_or(last, page_end),
    };
    let start = end + 1 - count_fitting(&mut (first..=end).rev().map(column_width), available);
    let end = page_end(start).max(end);
    let columns = start..=end;
    let page_button = |page: usize, glyph: Glyph, end: u64| {
        let (chosen, label) = (chosen.setter(), strings.pictures().log_pages[page]);
        let onclick = move |_| chosen.set(Some((subject, end)));
        html! { <button type="button" class="button button--quiet button--small store-page" data-page={page.to_string()} aria-label={label} title={label} {onclick}>{ icon(glyph) }</button> }
    };
    let pager = [
        (start > first).then(|| page_button(0, Glyph::Left, start - 1)),
        (end < last).then(|| page_button(1, Glyph::Right, page_end(end + 1))),
    ];
    let mut tints = Vec::new();
    for entry in entries().filter(|entry| columns.contains(&entry.index.0)) {
        let (_, tint) = entry_label_and_tint(entry, pane);
        if !tints.contains(&tint) {
            tints.push(tint);
        }
    }
    let cell = |log: &LogTail, index: u64| {
        let Some(entry) = log.entries.iter().find(|entry| entry.index.0 == index) else {
            let is_in_snapshot = (1..=cluster.members[log.member].commit.0).contains(&index);
            return html! { <td>if is_in_snapshot { <div class="log-snapshot">{ strings.pictures().in_snapshot }</div> }</td> };
        };
        let (label, tint) = entry_label_and_tint(entry, pane);
        let is_down = cluster.members[log.member].power == Power::Down;
        let is_committed = entry.is_drawn_committed(is_down, &logs);
        let state = strings.pictures().entry_states[usize::from(is_committed)];
        html! {
            <td class={tint} data-spot={spotlight.data_spot_value(|target| play::matches_entry(target, entry))}>
                <div class="log-cell" data-committed={is_committed.to_string()} title={state}>
                    <small data-even={(entry.term.0 % 2 == 0).to_string()}>
                        { if is_compact { entry.term.0.to_string() } else { (strings.store().term)(entry.term.0) } }
                    </small>
                    if !is_compact { <span>{ label }</span> }
                    <i class="unseen">{ state }</i>
                </div>
            </td>
        }
    };
    let row = |log: &LogTail| {
        let member = &cluster.members[log.member];
        let is_down = member.power == Power::Down;
        let role = match member.role {
            _ if is_down => strings.labels.down,
            Role::Leader => strings.labels.leader,
            _ => "",
        };
        let term = shows_terms.then(|| (strings.store().term)(member.term.0));
        let vote = pane.host.read(|session| {
            let world = Some(session.world())
                .filter(|world| shows_terms && !world.rules().vote_is_durable)?;
            world.member_index(world.node(log.member)?.server()?.raft().vote())
        });
        let term = term.map(|term| match vote {
            Some(vote) => format!(
                "{term} · {} {}",
                strings.puzzle().voted_for,
                cluster.member_name(vote)
            ),
            None => term,
        });
        let role = term.as_deref().unwrap_or(role);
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
                data-low={is_low.to_string()} role="group" aria-label={strings.store().raft_log}>
                <table>
                    <thead><tr>
                        <th scope="col">{ strings.pictures().index }</th>
                        { for columns.clone().map(|index| html! { <th scope="col">{ index }</th> }) }
                    </tr></thead>
                    <tbody>{ for logs.iter().map(row) }</tbody>
                </table>
            </div>
            { render_legend(tints, is_compact, pane) }
            { for pager.map(Option::unwrap_or_default) }
        </>
    }
}
