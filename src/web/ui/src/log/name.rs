//! What an entry is called: what it is at this member, not what the cluster makes of it.

use super::strips::Row;
use crate::i18n;
use session::view::{Entry, EntryState, RecordKind};

/// A kind in words; etcd's own request names stay as they are.
pub fn kind(kind: RecordKind, words: &i18n::log::Log) -> &'static str {
    match kind {
        RecordKind::ConfChange => words.conf_change,
        RecordKind::Empty => words.empty,
        RecordKind::Publish => words.publish,
        RecordKind::ClusterVersion => words.cluster_version,
        RecordKind::Put => words.put,
        RecordKind::Delete => words.delete,
        RecordKind::Txn => words.txn,
        RecordKind::LeaseGrant => words.lease_grant,
        RecordKind::LeaseRevoke => words.lease_revoke,
        RecordKind::Compaction => words.compaction,
        RecordKind::Auth => words.auth,
        RecordKind::Alarm => words.alarm,
    }
}

/// The accessible name of an entry in a row.
pub fn name(row: &Row<'_>, entry: Entry) -> String {
    let (view, words) = (&row.strips.view, &row.strips.words.log);
    let mut name = (words.entry)(entry.index.0, entry.term.0, kind(entry.kind, words));
    // A leader tells its followers with the next message that an entry is committed.
    let known = view.rows.iter().any(|other| other.commit >= entry.index);
    let member = &row.head.name;
    name += &match entry.state {
        EntryState::Committed => String::new(),
        EntryState::Appended if known => (words.unknown_on)(member),
        EntryState::Appended => words.uncommitted_yet.to_owned(),
        EntryState::Missing => (words.missing_on)(member),
        EntryState::Conflict => (words.conflict_on)(member),
    };
    let dropped = row.log.dropped.iter();
    for lost in dropped.filter(|lost| lost.index == entry.index) {
        name += &(words.replaces)(&lost.asked, lost.term.0);
    }
    name
}
