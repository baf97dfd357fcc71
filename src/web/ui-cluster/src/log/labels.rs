//! Labels for log entries. A label describes the entry's state on one member, not in the cluster as
//! a whole.

use crate::i18n::{ClusterStrings as _, log::Log};
use session::view::{
    self, DroppedEntry, Entry, EntryAction, EntryState, LogEntry, LogRow, RecordKind,
};
use ui_base::{
    drawing::{formatting, geometry::text::elide_middle},
    i18n::Strings,
    labels,
};
use ui_host::PanelProps;

/// Returns a short label for a log entry, and the CSS class that gives it the color of its key.
pub fn entry_label_and_tint(entry: &LogEntry, pane: &PanelProps) -> (String, &'static str) {
    let (verb, object) = labels::describe_entry(&entry.action, &pane.words.labels);
    let plain = match &entry.action {
        EntryAction::Put { key, value } => {
            let (key_text, value) = (
                formatting::shorten_key(key, 14),
                elide_middle(&formatting::escape_bytes(value), 12),
            );
            (
                format!("{verb} {key_text} {value}"),
                labels::tint_class(key),
            )
        }
        EntryAction::Delete { key } => (
            format!("{verb} {}", formatting::shorten_key(key, 14)),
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

/// Describes a dropped entry: its command, index and term, which leader overwrote it, and when.
pub fn describe_dropped_entry(entry: &DroppedEntry, strings: &Strings) -> String {
    let name = (strings.write_outcome.dropped)(&entry.asked, entry.index.0, entry.term.0);
    let by = entry.by.as_ref();
    let by = by.map(|(leader, term)| (strings.log().overwritten_by)(leader, term.0));
    let at = formatting::format_seconds(entry.at);
    format!(
        "{name}{}{}{at} s",
        by.unwrap_or_default(),
        strings.stage().comma
    )
}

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

/// Returns the accessible name of an entry's cell: its index, term, text and state on the row's
/// member. `shown` is the text that the cell shows, if any.
pub fn entry_aria_label(
    view: &view::Log,
    (row, member): (&LogRow, &str),
    (entry, shown): (Entry, &str),
    words: &Strings,
) -> String {
    let strings = words.log();
    let text = match (entry_kind_label(entry.kind, strings), shown.trim_end()) {
        (kind, "") => kind.to_owned(),
        (kind, shown) if shown.starts_with(kind) => shown.to_owned(),
        (kind, shown) => format!("{shown} ({kind})"),
    };
    let mut name = (strings.entry)(entry.index.0, entry.term.0, &text);
    // A follower learns that an entry is committed only from the leader's next message.
    let is_committed_anywhere = view.rows.iter().any(|other| other.commit >= entry.index);
    name += &match entry.state {
        EntryState::Committed => String::new(),
        EntryState::Appended if is_committed_anywhere => (strings.unknown_on)(member),
        EntryState::Appended => strings.uncommitted_yet.to_owned(),
        EntryState::Missing => (strings.missing_on)(member),
        EntryState::Conflict => (strings.conflict_on)(member),
    };
    let dropped = row.dropped.iter();
    for lost in dropped.filter(|lost| lost.index == entry.index) {
        name += &(strings.replaces)(&lost.asked, lost.term.0);
    }
    name
}
