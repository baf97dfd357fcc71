//! Looks up what the store held for each comparison of a transaction.

use super::newest_state;
use crate::{Session, model::Comparison, scene::Scene};
use etcd::api::{
    Compare, CompareResult, KeyValue, TxnRequest, TxnResponse, compare::TargetUnion, response_op,
};

/// Returns `None` if a comparison covers a range, or if the store no longer has that revision.
pub(crate) fn comparisons_of(
    scene: &Scene,
    request: &TxnRequest,
    response: &TxnResponse,
) -> Option<Vec<Comparison>> {
    let store = &newest_state(scene)?.store;
    let revision = response.header?.revision - i64::from(has_written(response));
    let compares = request.compare.iter();
    compares
        .map(|compare| Comparison::new(compare, store.get_at(&compare.key, revision).ok()?))
        .collect()
}

impl Session {
    /// Returns the comparisons of the last transaction, with what the store held when it ran.
    pub fn last_comparisons(&self) -> Option<Vec<Comparison>> {
        let (request, response) = self.last_transaction()?;
        comparisons_of(&self.scene, request, response)
    }
}

/// Returns whether a transaction has created a revision.
pub fn has_written(txn: &TxnResponse) -> bool {
    txn.responses.iter().any(|op| match &op.response {
        Some(response_op::Response::Put(_)) => true,
        Some(response_op::Response::DeleteRange(delete)) => delete.deleted > 0,
        Some(response_op::Response::Txn(nested)) => has_written(nested),
        _ => false,
    })
}

impl Comparison {
    /// `pair` is what the store held for the key. Returns `None` if the comparison covers a range.
    pub fn new(compare: &Compare, pair: Option<KeyValue>) -> Option<Self> {
        let (exists, pair) = (pair.is_some(), pair.unwrap_or_default());
        let numbers = |target, expected: i64, found: i64| {
            (
                target,
                expected.to_string().into(),
                Some(found.to_string().into()),
                found.cmp(&expected),
            )
        };
        let (target, expected, found, order) = match compare
            .target_union
            .clone()
            .filter(|_| compare.range_end.is_empty())?
        {
            TargetUnion::Value(value) => {
                let order = pair.value.cmp(&value);
                ("value", value, exists.then_some(pair.value), order)
            }
            TargetUnion::Version(version) => numbers("version", version, pair.version),
            TargetUnion::CreateRevision(revision) => {
                numbers("create", revision, pair.create_revision)
            }
            TargetUnion::ModRevision(revision) => numbers("mod", revision, pair.mod_revision),
            TargetUnion::Lease(lease) => numbers("lease", lease, pair.lease),
        };
        let (operator, holds) = match compare.result() {
            CompareResult::Equal => ("=", order.is_eq()),
            CompareResult::NotEqual => ("!=", order.is_ne()),
            CompareResult::Greater => (">", order.is_gt()),
            CompareResult::Less => ("<", order.is_lt()),
        };
        Some(Self {
            target,
            key: compare.key.clone(),
            operator,
            // etcd fails every comparison with the value of a missing key.
            holds: holds && found.is_some(),
            expected,
            found,
        })
    }
}
