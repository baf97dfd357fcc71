//! The line above the log that describes the hovered, focused or selected entry.

use yew::prelude::*;

use super::labels::{describe_dropped_entry, entry_kind_label};
use crate::i18n::ClusterStrings as _;
use session::view::{Cluster, DroppedEntry, Entry, EntryState, Log, RecordKind};
use ui_base::{
    drawing::glossary::{FieldTerm, render_glossary_term},
    i18n::Strings,
};
use units::{Arrange, Index, Term};

/// The maximum number of dropped (overwritten) entries that the detail line lists.
const MAX_DROPPED_ENTRIES_SHOWN: usize = 2;

/// Finds the entry with this index and term in the members' rows, and returns it with its row
/// index. Prefers a row in which the entry is about to be overwritten.
pub fn locate_entry(view: &Log, (index, term): (Index, Term)) -> Option<(usize, Entry)> {
    let rows = view.rows.iter().enumerate();
    let same = |entry: &&Entry| entry.index == index && entry.term == term;
    let all =
        rows.filter_map(|(row_index, row)| Some((row_index, *row.entries.iter().find(same)?)));
    all.min_by_key(|(_, entry)| entry.state != EntryState::Conflict)
}

/// Returns short phrases that describe the entry at `entry.index` in the given member's row, or
/// `None` if that row has no such entry. The first three phrases are the index, the term and the
/// kind.
pub fn describe_entry(
    view: &Log,
    cluster: &Cluster,
    (row_index, entry): (usize, Entry),
    strings: &'static Strings,
) -> Option<Vec<String>> {
    let row = view.rows.get(row_index)?;
    let current = row
        .entries
        .iter()
        .find(|candidate| candidate.index == entry.index)?;
    let member = cluster.member_name(row.member);
    let mut facts = vec![
        (strings.log().numbered)(current.index.0),
        (strings.log().term)(current.term.0),
        entry_kind_label(current.kind, strings.log()).to_owned(),
    ];
    facts.extend(current.revision.map(|revision| format!("rev {revision}")));
    match current.state {
        EntryState::Committed | EntryState::Appended => {}
        EntryState::Missing => facts.push((strings.log().missing)(member)),
        EntryState::Conflict => facts.push((strings.log().conflict)(member)),
    }
    let replaced = row
        .dropped
        .iter()
        .filter(|entry| entry.index == current.index);
    facts.extend(replaced.map(|entry| describe_dropped_entry(entry, strings)));
    if view.seen_by == Some(row.member) {
        let wait = view.waits.iter().find(|wait| wait.index() == current.index);
        facts.extend(wait.map(|wait| strings.language.localize(wait)));
    }
    let rows = &view.rows;
    let committed = |entries: &[Entry]| {
        let same = |entry: &&Entry| entry.index == current.index && entry.term == current.term;
        entries
            .iter()
            .find(same)
            .is_some_and(|entry| entry.state == EntryState::Committed)
    };
    let count = rows.iter().filter(|row| committed(&row.entries)).count();
    let applied = rows
        .iter()
        .filter(|row| committed(&row.entries) && row.applied >= current.index)
        .count();
    facts.push(match current.state {
        EntryState::Appended if count == 0 => strings.log().appended.to_owned(),
        EntryState::Conflict if count == 0 => strings.log().uncommitted.to_owned(),
        _ => (strings.log().replication_status)(count, applied, rows.len()),
    });
    Some(facts)
}

/// Returns the glossary term that explains a kind of log entry, or `None` if the kind needs no
/// explanation.
const fn glossary_term_for_entry_kind(kind: RecordKind) -> Option<FieldTerm> {
    Some(match kind {
        RecordKind::ConfChange => FieldTerm::ConfChange,
        RecordKind::Empty => FieldTerm::EmptyEntry,
        RecordKind::Publish => FieldTerm::Publish,
        RecordKind::ClusterVersion => FieldTerm::ClusterVersion,
        RecordKind::LeaseGrant | RecordKind::LeaseRevoke => FieldTerm::Lease,
        RecordKind::Compaction => FieldTerm::Compaction,
        RecordKind::Put
        | RecordKind::Delete
        | RecordKind::Txn
        | RecordKind::Auth
        | RecordKind::Alarm => return None,
    })
}

/// Describes the most recently overwritten entries, each once, so that the user can still see what
/// was lost.
fn describe_dropped_entries(view: &Log, strings: &Strings) -> String {
    let mut lost: Vec<&DroppedEntry> = view.rows.iter().flat_map(|row| &row.dropped).collect();
    lost.arrange_by_key(|entry| (entry.index, entry.term, entry.at));
    lost.dedup_by_key(|entry| (entry.index, entry.term));
    lost.arrange_by_key(|entry| entry.at);
    let newest = &lost[lost.len().saturating_sub(MAX_DROPPED_ENTRIES_SHOWN)..];
    let names = newest
        .iter()
        .map(|entry| describe_dropped_entry(entry, strings));
    names.collect::<Vec<_>>().join(strings.log().separator)
}

/// Renders the detail line for the inspected entry. Without one, the line lists recently dropped
/// entries or shows a hint.
pub fn render_entry_detail(
    view: &Log,
    cluster: &Cluster,
    inspected: Option<(usize, Entry)>,
    strings: &'static Strings,
) -> Html {
    let found = inspected.and_then(|inspected| {
        Some((
            inspected.1,
            describe_entry(view, cluster, inspected, strings)?,
        ))
    });
    let Some((entry, facts)) = found else {
        let dropped_text = describe_dropped_entries(view, strings);
        if !dropped_text.is_empty() {
            return html! { <p class="log-detail">{ dropped_text }</p> };
        }
        let hint = match view.last <= view.start {
            true => strings.log().empty_state,
            false => strings.log().hint,
        };
        return html! { <p class="log-detail muted">{ hint }</p> };
    };
    let (before, kind, after) = (&facts[..2], &facts[2], &facts[3..]);
    let explained = match glossary_term_for_entry_kind(entry.kind) {
        Some(term) => render_glossary_term(term, kind.clone()),
        None => html! { kind },
    };
    html! {
        <p class="log-detail">
            { before.join(" · ") }{ " · " }{ explained }
            { for after.iter().map(|text| format!(" · {text}")) }
        </p>
    }
}
