//! Decides whether a transaction's comparisons protected its write against other clients.

use super::{Discarded, History};
use crate::requests::exchange::Exchange;
use etcd::{
    api::{
        Compare, CompareResult, CompareTarget, Request, RequestOp, Response, compare::TargetUnion,
        request_op,
    },
    store::in_range,
};
use forms::{ClientRequest, ClientResponse};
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
        let Some(Exchange {
            request: ClientRequest::Call(Request::Txn(txn)),
            response: Some(Ok(ClientResponse::Response(Response::Txn(response)))),
            ..
        }) = self.request(revision)?
        else {
            return Ok(false);
        };
        // Takes the result that each comparison would have had, or `None` where that is not known.
        let changes_branch = |result: &dyn Fn(&Compare) -> Option<bool>| match response.succeeded {
            true => txn
                .compare
                .iter()
                .any(|compare| result(compare) == Some(false)),
            false => txn
                .compare
                .iter()
                .all(|compare| result(compare) == Some(true)),
        };
        let version = self.version_before(revision, by);
        let notices_change = changes_branch(&|compare| {
            let is_relevant = in_range(&compare.key, &compare.range_end, by.as_bytes())
                && compared_field(compare).is_some_and(|field| fields.contains(&field));
            result_after_change(compare, revision, version + 1).filter(|_| is_relevant)
        });
        // A deleted key just drops out of a range, so only a comparison of the key itself notices that.
        let notices_deletion = changes_branch(&|compare| {
            result_for_missing_key(compare)
                .filter(|_| compare.key == by.as_bytes() && compare.range_end.is_empty())
        });
        let other_branch = if response.succeeded {
            &txn.failure
        } else {
            &txn.success
        };
        Ok(notices_change
            && (notices_deletion || version == 0)
            && !writes(other_branch, key.as_bytes()))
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
