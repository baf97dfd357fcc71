//! Decides whether a transaction's comparisons protected its write against other clients.

use super::{Discarded, History};
use etcd::{
    api::{
        Compare, CompareResult, CompareTarget, Request, RequestOp, TxnRequest,
        compare::TargetUnion, request_op,
    },
    store::in_range,
};
use forms::ClientRequest;
use lesson::Field;

impl History<'_> {
    /// Returns the key's version just before `revision`, which is 0 if it did not exist.
    fn version_before(&self, revision: u64, key: &str) -> u64 {
        self.version_at(key, revision - 1)
            .map_or(0, |before| before.version)
    }

    pub(super) fn is_blind(&self, revision: u64, key: &str) -> Result<bool, Discarded> {
        // A put changes the create revision only of a missing key.
        let fields = match self.version_before(revision, key) {
            0 => [Field::Mod, Field::Version, Field::Create],
            _ => [Field::Mod, Field::Version, Field::Value],
        };
        Ok(self.request(revision)?.is_some() && !self.is_guarded(revision, key, key, &fields)?)
    }

    pub(super) fn is_guarded(
        &self,
        revision: u64,
        key: &str,
        by: &str,
        fields: &[Field],
    ) -> Result<bool, Discarded> {
        let txn = match self.request(revision)?.map(|exchange| &exchange.request) {
            Some(ClientRequest::Call(Request::Txn(txn))) => txn,
            // A revoke deletes a key only if the key still has that lease.
            Some(ClientRequest::Call(Request::LeaseRevoke(_))) => {
                return Ok(key == by && fields.contains(&Field::Lease));
            }
            _ => return Ok(false),
        };
        let version = self.version_before(revision, by);
        let is_proof = |field| {
            fields.contains(&field)
                && (field != Field::Lease || !self.reuses_lease_of_setup(revision, by))
        };
        let notices_change = skips_write(txn, key.as_bytes(), &|compare| {
            let is_relevant = in_range(&compare.key, &compare.range_end, by.as_bytes())
                && compared_field(compare).is_some_and(is_proof);
            result_after_change(compare, revision, version + 1).filter(|_| is_relevant)
        });
        // A deleted key just drops out of a range, so only a comparison of the key itself notices that.
        let notices_deletion = skips_write(txn, key.as_bytes(), &|compare| {
            result_for_missing_key(compare)
                .filter(|_| compare.key == by.as_bytes() && compare.range_end.is_empty())
        });
        Ok(notices_change && (notices_deletion || version == 0))
    }

    /// Returns whether the key, just before `revision`, had been recreated with the lease ID that it had
    /// after the setup. A client can choose a lease's ID.
    fn reuses_lease_of_setup(&self, revision: u64, key: &str) -> bool {
        self.version_at(key, self.since)
            .zip(self.version_at(key, revision - 1))
            .is_some_and(|(first, last)| first.lease == last.lease && first.create != last.create)
    }
}

/// Returns whether the transaction is sure to leave `key` alone. `result` returns the result that a
/// comparison would have, or `None` where that is not known.
fn skips_write(txn: &TxnRequest, key: &[u8], result: &dyn Fn(&Compare) -> Option<bool>) -> bool {
    let skips_nested = |operations: &[RequestOp]| {
        operations.iter().all(|operation| match &operation.request {
            Some(request_op::Request::Txn(nested)) => skips_write(nested, key, result),
            _ => !writes(std::slice::from_ref(operation), key),
        })
    };
    let mut results = txn.compare.iter().map(result);
    match (writes(&txn.success, key), writes(&txn.failure, key)) {
        (false, false) => true,
        (true, false) => results.any(|holds| holds == Some(false)) || skips_nested(&txn.success),
        (false, true) => results.all(|holds| holds == Some(true)) || skips_nested(&txn.failure),
        (true, true) => false,
    }
}

/// As in etcd's `applyCompare`, a missing key has no value to compare, and its other fields are zero.
fn result_for_missing_key(compare: &Compare) -> Option<bool> {
    let operand = match compare.target_union {
        _ if compared_field(compare) == Some(Field::Value) => return Some(false),
        Some(
            TargetUnion::ModRevision(operand)
            | TargetUnion::CreateRevision(operand)
            | TargetUnion::Version(operand)
            | TargetUnion::Lease(operand),
        ) => operand,
        _ => 0,
    };
    Some(match CompareResult::try_from(compare.result).ok()? {
        CompareResult::Equal => operand == 0,
        CompareResult::NotEqual => operand != 0,
        CompareResult::Less => operand > 0,
        CompareResult::Greater => operand < 0,
    })
}

fn compared_field(compare: &Compare) -> Option<Field> {
    Some(match CompareTarget::try_from(compare.target).ok()? {
        CompareTarget::Value => Field::Value,
        CompareTarget::Version => Field::Version,
        CompareTarget::Create => Field::Create,
        CompareTarget::Mod => Field::Mod,
        CompareTarget::Lease => Field::Lease,
    })
}

/// Returns the comparison's result if another client had changed the field just before, giving the
/// key this revision and version. Returns `None` if that depends on what the client wrote.
fn result_after_change(compare: &Compare, revision: u64, version: u64) -> Option<bool> {
    let order = match compare.target_union {
        Some(TargetUnion::ModRevision(operand) | TargetUnion::CreateRevision(operand)) => {
            Some(revision.cast_signed().cmp(&operand))
        }
        Some(TargetUnion::Version(operand)) => Some(version.cast_signed().cmp(&operand)),
        _ => None,
    };
    Some(match CompareResult::try_from(compare.result).ok()? {
        CompareResult::Equal => false,
        CompareResult::NotEqual => true,
        CompareResult::Less => order?.is_lt(),
        CompareResult::Greater => order?.is_gt(),
    })
}

fn writes(operations: &[RequestOp], key: &[u8]) -> bool {
    operations.iter().any(|operation| match &operation.request {
        Some(request_op::Request::Put(put)) => put.key == key,
        Some(request_op::Request::DeleteRange(range)) => {
            in_range(&range.key, &range.range_end, key)
        }
        Some(request_op::Request::Txn(txn)) => {
            writes(&txn.success, key) || writes(&txn.failure, key)
        }
        _ => false,
    })
}
