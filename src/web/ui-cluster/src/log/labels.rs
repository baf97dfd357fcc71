//! Labels for log entries. A label describes the entry's state on one member, not in the cluster as
//! a whole.

use super::grid::GridRow;
use crate::i18n::{ClusterStrings as _, log::Log};
use session::view::{Entry, EntryState, RecordKind};

/// Returns the display name of a kind of log entry. etcd's request names are not translated.
pub fn entry_kind_label(kind: RecordKind, strings: &Log) -> &'static str {
    match kind {
        RecordKind::ConfChange => strings.conf_change,
        RecordKind::Empty => strings.empty,
        RecordKind::Publish => strings.publish,
        RecordKind::ClusterVersion => strings.cluster_version,
        RecordKind::Put => strings.put,
        RecordKind::Delete => strings.delete,
        RecordKind::Txn => strings.txn,
        RecordKind::LeaseGrant => strings.lease_grant,
        RecordKind::LeaseRevoke => strings.lease_revoke,
        RecordKind::Compaction => strings.compaction,
        RecordKind::Auth => strings.auth,
        RecordKind::Alarm => strings.alarm,
    }
}

/// Returns the accessible name of an entry's cell: its index, term, kind and state on the row's
/// member.
pub fn entry_aria_label(row: &GridRow<'_>, entry: Entry) -> String {
    let (view, strings) = (&row.grid.view, row.grid.words.log());
    let mut name = (strings.entry)(
        entry.index.0,
        entry.term.0,
        entry_kind_label(entry.kind, strings),
    );
    // A follower learns that an entry is committed only from the leader's next message.
    let is_committed_anywhere = view.rows.iter().any(|other| other.commit >= entry.index);
    let member = &row.header.name;
    name += &match entry.state {
        EntryState::Committed => String::new(),
        EntryState::Appended if is_committed_anywhere => (strings.unknown_on)(member),
        EntryState::Appended => strings.uncommitted_yet.to_owned(),
        EntryState::Missing => (strings.missing_on)(member),
        EntryState::Conflict => (strings.conflict_on)(member),
    };
    let dropped = row.log.dropped.iter();
    for lost in dropped.filter(|lost| lost.index == entry.index) {
        name += &(strings.replaces)(&lost.asked, lost.term.0);
    }
    name
}
