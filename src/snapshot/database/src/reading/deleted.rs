//! Lists the keys whose last change is a deletion.

use super::{Reading, answer::shown, index::Key};
use crate::{Answer, DeletedRow};

/// Resources that must exist before other objects can be applied.
const APPLIED_FIRST: [&str; 2] = ["namespaces", "customresourcedefinitions"];

/// Groups rows by namespace and resource, in an order that `kubectl apply` can follow.
fn order(row: &DeletedRow) -> impl Ord + '_ {
    let place = row.named.as_ref().map(|named| {
        let is_later = !APPLIED_FIRST.contains(&named.resource.as_str());
        (is_later, &named.namespace, &named.resource)
    });
    (place.is_none(), place, &row.key)
}

impl Reading {
    /// Returns the first `most` deleted keys that match the filter.
    pub(super) fn deleted(&self, filter: &str, most: u64) -> Answer {
        let dates = self.clock.dates();
        let row = |key: &Key| {
            let history = self.index.history(key);
            let revision = history.first()?.revision.main;
            let value = history.get(1).filter(|kept| !kept.is_deletion());
            let (key, named) = shown(self.index.name(key));
            Some(DeletedRow {
                key,
                named,
                revision,
                at: dates.at(revision),
                last_revision: value.map(|kept| kept.revision.main),
                bytes: value.map_or(0, |kept| kept.bytes()),
            })
        };
        let keys = self.filtered(filter).into_iter();
        let deleted = keys.filter(|key| !self.index.lives(key));
        let mut rows: Vec<DeletedRow> = deleted.filter_map(row).collect();
        rows.sort_unstable_by(|one, other| order(one).cmp(&order(other)));
        let all = rows.len() as u64;
        rows.truncate(usize::try_from(most).unwrap_or(usize::MAX));
        Answer::Deleted { rows, all }
    }
}
