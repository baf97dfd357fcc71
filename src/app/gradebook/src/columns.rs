//! Decides which versions of an exercise share a column: those with the same title, and those with the same
//! content under another title. An assignment with an ID shares its column with no other.

use super::{Assignment, Entry};
use units::Arrange;

/// Returns the columns, and for each assignment ID the ID of its column. A column has the title of the version
/// that was handed in last.
pub(super) fn find_columns(entries: &[Entry]) -> (Vec<Assignment>, Vec<(u64, u64)>) {
    let mut latest_first: Vec<&Entry> = entries.iter().collect();
    latest_first.arrange_by_key(|entry| (std::cmp::Reverse(entry.handed_in), entry.assignment.id));
    let mut versions: Vec<&Entry> = Vec::new();
    for entry in latest_first {
        if !versions.iter().any(|other| {
            (other.assignment.id, other.content_id) == (entry.assignment.id, entry.content_id)
        }) {
            versions.push(entry);
        }
    }
    let is_related = |a: &Entry, b: &Entry| {
        a.assignment.id == b.assignment.id
            || (a.content_id.is_some() && a.content_id == b.content_id)
    };
    let (mut columns, mut column_ids) = (Vec::new(), Vec::new());
    while !versions.is_empty() {
        let column = versions[0].assignment.clone();
        let mut pending = vec![versions.remove(0)];
        while let Some(version) = pending.pop() {
            column_ids.push((version.assignment.id, column.id));
            pending.extend(versions.extract_if(.., |other| is_related(version, other)));
        }
        columns.push(column);
    }
    column_ids.arrange();
    column_ids.dedup();
    (columns, column_ids)
}
