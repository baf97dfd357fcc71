//! One line about the entry that is pointed at, has the focus or is followed.

use yew::prelude::*;

use super::{dropped, name::kind, strips::Head};
use crate::{
    i18n::Words,
    terms::{FieldTerm, explained},
};
use session::view::{DroppedEntry, Entry, EntryState, Log, RecordKind};
use units::{Index, Term};

/// So many lost entries fit into the line.
const LOST_MAX: usize = 2;

/// Where the followed entry stands: first where it will be overwritten.
pub fn of(view: &Log, (index, term): (Index, Term)) -> Option<(usize, Entry)> {
    let rows = view.rows.iter().enumerate();
    let same = |entry: &&Entry| entry.index == index && entry.term == term;
    let all = rows.filter_map(|(nth, row)| Some((nth, *row.entries.iter().find(same)?)));
    all.min_by_key(|(_, entry)| entry.state != EntryState::Conflict)
}

/// An entry as it stands now in a row, in facts. `heads` stand before the rows.
pub fn facts(
    view: &Log,
    heads: &[Head],
    (nth, entry): (usize, Entry),
    words: &'static Words,
) -> Option<Vec<String>> {
    let row = view.rows.get(nth)?;
    let now = row
        .entries
        .iter()
        .find(|candidate| candidate.index == entry.index)?;
    let member = heads.get(row.member).map_or("", |head| head.name.as_str());
    let mut facts = vec![
        now.index.to_string(),
        now.term.to_string(),
        kind(now.kind, &words.log).to_owned(),
    ];
    facts.extend(now.revision.map(|revision| format!("r{revision}")));
    match now.state {
        EntryState::Committed | EntryState::Appended => {}
        EntryState::Missing => facts.push((words.log.missing)(member)),
        EntryState::Conflict => facts.push((words.log.conflict)(member)),
    }
    let before = row.dropped.iter().filter(|entry| entry.index == now.index);
    facts.extend(before.map(|entry| dropped::name(entry, words)));
    if view.seen_by == Some(row.member) {
        let wait = view.waits.iter().find(|wait| wait.index() == now.index);
        facts.extend(wait.map(|wait| words.language.say(wait)));
    }
    let rows = &view.rows;
    let committed = |entries: &[Entry]| {
        let same = |entry: &&Entry| entry.index == now.index && entry.term == now.term;
        entries
            .iter()
            .find(same)
            .is_some_and(|entry| entry.state == EntryState::Committed)
    };
    let count = rows.iter().filter(|row| committed(&row.entries)).count();
    let applied = rows
        .iter()
        .filter(|row| committed(&row.entries) && row.applied >= now.index)
        .count();
    facts.push(match now.state {
        EntryState::Appended if count == 0 => words.log.appended.to_owned(),
        EntryState::Conflict if count == 0 => words.log.uncommitted.to_owned(),
        _ => (words.log.spread)(count, applied, rows.len()),
    });
    Some(facts)
}

/// What a newcomer doesn't know of an entry.
const fn term(kind: RecordKind) -> Option<FieldTerm> {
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

/// What was overwritten stays to be read: the entries that were lost last, each once.
fn lost(view: &Log, words: &Words) -> String {
    let mut lost: Vec<&DroppedEntry> = view.rows.iter().flat_map(|row| &row.dropped).collect();
    lost.sort_by_key(|entry| (entry.index, entry.term, entry.at));
    lost.dedup_by_key(|entry| (entry.index, entry.term));
    lost.sort_by_key(|entry| entry.at);
    let newest = &lost[lost.len().saturating_sub(LOST_MAX)..];
    let names = newest.iter().map(|entry| dropped::name(entry, words));
    names.collect::<Vec<_>>().join(words.log.also)
}

/// The line about the row and entry looked at.
pub fn detail(
    view: &Log,
    heads: &[Head],
    looked: Option<(usize, Entry)>,
    words: &'static Words,
) -> Html {
    let found = looked.and_then(|looked| Some((looked.1, facts(view, heads, looked, words)?)));
    let Some((entry, facts)) = found else {
        let lost = lost(view, words);
        if !lost.is_empty() {
            return html! { <p class="log-detail">{ lost }</p> };
        }
        let hint = match view.last <= view.start {
            true => words.log.nothing,
            false => words.log.hint,
        };
        return html! { <p class="log-detail hint">{ hint }</p> };
    };
    let (before, kind, after) = (&facts[..2], &facts[2], &facts[3..]);
    let explained = match term(entry.kind) {
        Some(term) => explained(term, kind.clone()),
        None => html! { kind },
    };
    html! {
        <p class="log-detail">
            { before.join(" · ") }{ " · " }{ explained }
            { for after.iter().map(|text| format!(" · {text}")) }
        </p>
    }
}
