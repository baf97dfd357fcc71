//! Lists the keys whose last change is a deletion.

use super::{DatabaseReader, index::IndexedKey, queries::describe_key};
use crate::{DeletedRow, QueryResult};

/// Resources that must exist before other objects can be applied.
const APPLIED_FIRST: [&str; 2] = ["namespaces", "customresourcedefinitions"];

/// Returns a sort key that groups rows by namespace and resource, in an order that `kubectl apply`
/// can follow.
fn kubectl_apply_sort_key(row: &DeletedRow) -> impl Ord + '_ {
    let group = row.named.as_ref().map(|named| {
        let is_later = !APPLIED_FIRST.contains(&named.resource.as_str());
        (is_later, &named.namespace, &named.resource)
    });
    (group.is_none(), group, &row.key)
}

impl DatabaseReader {
    /// Returns the first `limit` deleted keys that match the filter.
    pub(super) fn list_deleted_keys(&self, filter: &str, limit: u64) -> QueryResult {
        let dates = self.clock.timeline();
        let row = |key: &IndexedKey| {
            let history = self.index.history(key);
            let revision = history.first()?.revision().main;
            let value = history.get(1).filter(|change| !change.is_deletion());
            let (key, named) = describe_key(self.index.key_name(key));
            Some(DeletedRow {
                key,
                named,
                revision,
                at: dates.time_at(revision),
                last_revision: value.map(|change| change.revision().main),
                bytes: value.map_or(0, |change| change.bytes()),
            })
        };
        let keys = self.matching_keys(filter).into_iter();
        let deleted = keys.filter(|key| !self.index.is_key_live(key));
        let mut rows: Vec<DeletedRow> = deleted.filter_map(row).collect();
        rows.sort_unstable_by(|left, right| {
            kubectl_apply_sort_key(left).cmp(&kubectl_apply_sort_key(right))
        });
        let all = rows.len() as u64;
        rows.truncate(usize::try_from(limit).unwrap_or(usize::MAX));
        QueryResult::Deleted { rows, all }
    }
}
