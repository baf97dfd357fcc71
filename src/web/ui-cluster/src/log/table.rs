//! The Raft log as a table, with a row for each member and a column for each index. It shows whole
//! columns only, because half an entry reads as a different command.

use std::ops::RangeInclusive;

use yew::prelude::*;

use super::{FIRST_LEADER_TERM, labels::entry_label_and_tint, protocol::Protocol};
use crate::i18n::ClusterStrings as _;
use raft::Role;
use session::{
    play,
    view::{Cluster, EntryAction, LogEntry, LogTail, Power},
};
use ui_base::{
    drawing::{
        formatting::shorten_key,
        geometry::{Size, text::mono_width},
        spotlight::Spotlight,
    },
    labels,
};
use ui_host::PanelProps;

/// With more members than this, a cell has room only for the entry's term.
const MAX_MEMBERS_WITH_LABELS: usize = 5;

/// The sizes of the table's parts, in pixels, as `style/log.css` sets them.
const NAMES_WIDTH: f64 = 62.0;
const TERM_WIDTH: f64 = 54.0;
const PROGRESS_WIDTH: f64 = 130.0;
const HEADER_HEIGHT: f64 = 22.0;
const ROW_HEIGHT: f64 = 43.0;
const NARROW_WIDTH: f64 = 420.0;
const NARROW_LABEL_CHARS: usize = 9;
const FRAME_WIDTH: f64 = 8.0;
/// The width from which the protocol has a column for the leader's view of each follower.
const PROGRESS_SHOWN_FROM: f64 = 720.0;

fn is_startup(entry: &LogEntry) -> bool {
    entry.term.0 <= FIRST_LEADER_TERM
        && matches!(
            entry.action,
            EntryAction::Other | EntryAction::Membership | EntryAction::NewLeader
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

pub(super) struct Table<'a> {
    pub pane: &'a PanelProps,
    pub cluster: &'a Cluster,
    pub logs: &'a [LogTail],
    pub spotlight: &'a Spotlight,
    pub size: Size,
    pub protocol: Option<&'a Protocol>,
}

impl Table<'_> {
    fn entries(&self) -> impl Iterator<Item = &LogEntry> {
        self.logs.iter().flat_map(|log| &log.entries)
    }

    fn spot(&self, entry: &LogEntry) -> Option<&'static str> {
        self.spotlight
            .data_spot_value(|target| play::matches_entry(target, entry))
    }

    pub(super) fn last_index(&self) -> u64 {
        self.entries().map(|entry| entry.index.0).max().unwrap_or(0)
    }

    /// Returns the first index after the cluster's startup, or else the last one. A highlighted entry
    /// counts too, and the entry before is kept for context.
    pub(super) fn first_relevant_index(&self) -> u64 {
        let relevant = self
            .entries()
            .filter(|entry| !is_startup(entry) || self.spot(entry).is_some());
        let first = self.entries().map(|entry| entry.index.0).min().unwrap_or(1);
        relevant
            .map(|entry| entry.index.0 - 1)
            .min()
            .unwrap_or_else(|| self.last_index())
            .max(first)
    }

    pub(super) fn first_highlighted_index(&self) -> Option<u64> {
        let highlighted = self.entries().filter(|entry| self.spot(entry).is_some());
        highlighted.map(|entry| entry.index.0).min()
    }

    /// Whether an entry's term and text do not fit above each other.
    pub(super) fn is_low(&self) -> bool {
        self.size.h < HEADER_HEIGHT + self.logs.len() as f64 * ROW_HEIGHT
    }

    /// Whether a cell shows only its entry's term. The playground has room for more.
    pub(super) fn is_compact(&self) -> bool {
        self.logs.len() > MAX_MEMBERS_WITH_LABELS && self.protocol.is_none()
    }

    /// A puzzle's elections turn on each member's current term.
    fn shows_terms(&self) -> bool {
        self.pane.host.is_display_only()
    }

    fn progress(&self) -> Option<&Protocol> {
        self.protocol.filter(|_| self.size.w >= PROGRESS_SHOWN_FROM)
    }

    /// On a phone, a label is shorter, so that several entries fit.
    fn label(&self, entry: &LogEntry) -> (String, &'static str) {
        let (label, tint) = entry_label_and_tint(entry, self.pane);
        let label = match &entry.action {
            _ if self.size.w > NARROW_WIDTH || self.protocol.is_none() => label,
            EntryAction::NewLeader => self.pane.words.log().elected.to_owned(),
            // This includes the label of a transaction's branch.
            _ if label.chars().count() <= NARROW_LABEL_CHARS => label,
            EntryAction::Put { key, .. } => {
                format!("put {}", shorten_key(key, 7))
            }
            EntryAction::Delete { key } => {
                format!("del {}", shorten_key(key, 7))
            }
            EntryAction::Grant { letter, .. } => {
                format!("grant {letter}")
            }
            _ => label,
        };
        (label, tint)
    }

    fn column_width(&self, index: u64) -> f64 {
        if self.is_compact() {
            return (self.size.w * 0.06).clamp(22.0, 48.0) + 4.0;
        }
        let width = |entry| mono_width(self.label(entry).0.trim_end(), 13.0);
        let column = self.entries().filter(|entry| entry.index.0 == index);
        column.map(width).fold(52.0, f64::max) + 22.0 + if self.is_low() { TERM_WIDTH } else { 0.0 }
    }

    fn count_columns(&self, indexes: &mut dyn Iterator<Item = u64>) -> u64 {
        let term = if self.is_low() && self.shows_terms() {
            TERM_WIDTH
        } else {
            0.0
        };
        let progress = self.progress().map_or(0.0, |_| PROGRESS_WIDTH);
        let available = self.size.w - NAMES_WIDTH - FRAME_WIDTH - term - progress;
        count_fitting(
            &mut indexes.map(|index| self.column_width(index)),
            available,
        )
    }

    /// Returns the last index of the page that begins at `start`.
    pub(super) fn page_end(&self, start: u64) -> u64 {
        start + self.count_columns(&mut (start..=self.last_index())) - 1
    }

    /// Returns the page that ends at `end`. It begins no earlier than `first`, and then goes on further.
    pub(super) fn page_ending_at(&self, first: u64, end: u64) -> RangeInclusive<u64> {
        let start = end + 1 - self.count_columns(&mut (first..=end).rev());
        start..=self.page_end(start).max(end)
    }

    pub(super) fn render(&self, columns: &RangeInclusive<u64>) -> Html {
        let strings = self.pane.words.log();
        let header = |index: u64| {
            html! {
                <th scope="col">{ index }{ self.protocol.and_then(|protocol| protocol.render_revision(index)) }</th>
            }
        };
        html! {
            <table role={self.protocol.map(|_| "grid")} aria-label={self.protocol.map(|_| strings.title)}>
                <thead><tr>
                    <th scope="col">{ strings.index }</th>
                    <>{ for columns.clone().map(header) }</>
                    { self.progress().map(|protocol| protocol.render_progress_header(self.cluster)) }
                </tr></thead>
                <tbody>{ for self.logs.iter().map(|log| self.render_row(log, columns)) }</tbody>
            </table>
        }
    }

    /// Returns what stands below a member's name: its role or, in a puzzle, its term and its vote.
    fn describe_member(&self, index: usize) -> String {
        let (member, words) = (&self.cluster.members[index], self.pane.words);
        if !self.shows_terms() {
            return match member.role {
                _ if member.power == Power::Down => words.labels.down,
                Role::Leader => words.labels.leader,
                _ => "",
            }
            .to_owned();
        }
        let vote = self.pane.host.read(|session| {
            let world = Some(session.world()).filter(|world| !world.rules().vote_is_durable)?;
            world.member_index(world.node(index)?.server()?.raft().vote())
        });
        let term = (words.log().term)(member.term.0);
        match vote {
            Some(vote) => format!(
                "{term} · {} {}",
                words.log().voted_for,
                self.cluster.member_name(vote)
            ),
            None => term,
        }
    }

    fn render_row(&self, log: &LogTail, columns: &RangeInclusive<u64>) -> Html {
        let is_down = self.cluster.members[log.member].power == Power::Down;
        html! {
            <tr>
                <th scope="row">{ self.cluster.member_name(log.member) }<small data-down={is_down.to_string()}>{ self.describe_member(log.member) }</small></th>
                { for columns.clone().map(|index| self.render_cell(log, index)) }
                { self.progress().map(|protocol| protocol.render_progress(log.member)) }
            </tr>
        }
    }

    fn render_cell(&self, log: &LogTail, index: u64) -> Html {
        let (strings, member) = (self.pane.words.log(), &self.cluster.members[log.member]);
        let entry = log.entries.iter().find(|entry| entry.index.0 == index);
        let (label, tint) = entry.map(|entry| self.label(entry)).unzip();
        let text = label.filter(|_| !self.is_compact()).unwrap_or_default();
        let content = entry.map(|entry| {
            let term = if self.is_compact() { entry.term.0.to_string() } else { (strings.term)(entry.term.0) };
            html! { <><small data-even={(entry.term.0 % 2 == 0).to_string()}>{ term }</small>if !self.is_compact() { { " " }<span>{ &text }</span> }</> }
        });
        let cell = match (self.protocol, entry) {
            (_, None) if (1..=member.commit.0).contains(&index) => html! {
                <div class="log-snapshot" title={strings.in_snapshot}>{ strings.in_snapshot }</div>
            },
            (Some(protocol), _) => {
                protocol.render_cell((log.member, &member.name), index, (content, &text))
            }
            (None, None) => Html::default(),
            (None, Some(entry)) => {
                let is_committed = entry.is_drawn_committed(member.power == Power::Down, self.logs);
                let state = strings.entry_states[usize::from(is_committed)];
                html! { <div class="log-cell" data-committed={is_committed.to_string()} title={state}>{ content }<i class="unseen">{ state }</i></div> }
            }
        };
        // An element must not be reused for another entry, because it may have the focus.
        html! { <td key={index} class={tint} data-commit={(member.commit.0 == index).then_some("true")} data-spot={entry.and_then(|entry| self.spot(entry))}>{ cell }</td> }
    }

    /// Renders the legend, with a swatch for each color in these columns.
    pub(super) fn render_legend(&self, columns: &RangeInclusive<u64>) -> Html {
        let mut tints = Vec::new();
        for entry in self
            .entries()
            .filter(|entry| columns.contains(&entry.index.0))
        {
            let (_, tint) = entry_label_and_tint(entry, self.pane);
            if !tints.contains(&tint) {
                tints.push(tint);
            }
        }
        let (strings, has_rejected) = (
            self.pane.words.log(),
            tints.contains(&labels::REJECTED_TINT),
        );
        tints.retain(|tint| ![labels::REJECTED_TINT, labels::UNCHANGED_TINT].contains(tint));
        if self.is_compact() {
            tints = vec!["term-odd", "term-even"];
        }
        let item = |tints: &[&'static str], is_committed: bool, label: &'static str| {
            let swatch = |tint: &&'static str| html! { <i class={classes!(*tint, "log-cell")} data-committed={is_committed.to_string()} /> };
            html! { <span>{ for tints.iter().map(swatch) }{ label }</span> }
        };
        let items = [
            self.is_compact()
                .then(|| item(&[], true, strings.numbers_are_terms)),
            Some(item(&tints, true, strings.entry_states[1])),
            Some(item(&["tint-none"], false, strings.entry_states[0])),
            Some(html! { <span><i class="log-commit" />{ strings.commit_index }</span> }),
            has_rejected.then(|| item(&[labels::REJECTED_TINT], true, strings.rejected)),
        ];
        html! { <p class="picture-legend" aria-hidden="true">{ for items.into_iter().flatten() }</p> }
    }
}
