//! Request validation that does not depend on any state (`api/v3rpc/key.go`).

use bytes::Bytes;

use super::{
    Flags,
    api::{Error, RequestOp, SortOrder, SortTarget, TxnRequest, request_op::Request},
    quirks::Quirks,
};
use units::Set;

/// Validates a transaction without looking at the store.
///
/// # Errors
/// Returns the first error that etcd would find: [`Error::TooManyOps`], the error of an invalid
/// operation, [`Error::KeyNotFound`] for an empty operation, or [`Error::DuplicateKey`].
pub(super) fn check_txn(txn: &TxnRequest, flags: &Flags) -> Result<(), Error> {
    check_txn_op_count_and_fields(txn, flags.max_txn_ops, flags.quirks())?;
    check_no_conflicting_writes(&txn.success)?;
    check_no_conflicting_writes(&txn.failure)?;
    Ok(())
}

fn check_txn_op_count_and_fields(
    txn: &TxnRequest,
    max_ops: usize,
    quirks: &Quirks,
) -> Result<(), Error> {
    let used = txn.compare.len();
    let used = used.max(txn.success.len()).max(txn.failure.len());
    let remaining = max_ops.checked_sub(used).ok_or(Error::TooManyOps)?;
    if txn.compare.iter().any(|compare| compare.key.is_empty()) {
        return Err(Error::EmptyKey);
    }
    txn.success
        .iter()
        .chain(&txn.failure)
        .try_for_each(|op| match &op.request {
            Some(Request::Range(range)) => check_range(range, quirks),
            Some(Request::Put(put)) => check_put(put),
            Some(Request::DeleteRange(delete)) => check_delete(delete),
            Some(Request::Txn(txn)) => check_txn_op_count_and_fields(txn, remaining, quirks),
            None => Err(Error::KeyNotFound),
        })
}

/// The keys that a transaction branch puts and the ranges that it deletes.
#[derive(Default)]
struct WriteSet {
    puts: Set<Bytes>,
    deletes: Vec<(Bytes, Bytes)>,
}

impl WriteSet {
    /// Whether one of the deleted ranges contains `key`. Range ends are compared literally, so an
    /// end of `\0` does not mean "all following keys" here.
    fn deletes(&self, key: &Bytes) -> bool {
        self.deletes.iter().any(|(from, end)| match end.as_ref() {
            [] => from == key,
            end => from <= key && key[..] < *end,
        })
    }

    fn add_put(&mut self, key: &Bytes) -> Result<(), Error> {
        if self.deletes(key) || self.puts.contains(key) {
            return Err(Error::DuplicateKey);
        }
        self.puts.insert(key.clone());
        Ok(())
    }
}

/// Rejects a branch that puts a key twice, or that puts a key it also deletes (`checkIntervals`).
/// Only one branch of a nested transaction runs, so its two branches may put the same key.
fn check_no_conflicting_writes(ops: &[RequestOp]) -> Result<WriteSet, Error> {
    let mut writes = WriteSet::default();
    for op in ops {
        if let Some(Request::DeleteRange(delete)) = &op.request {
            let range = (delete.key.clone(), delete.range_end.clone());
            writes.deletes.push(range);
        }
    }
    for op in ops {
        let Some(Request::Txn(txn)) = &op.request else {
            continue;
        };
        let (success, failure) = (
            check_no_conflicting_writes(&txn.success)?,
            check_no_conflicting_writes(&txn.failure)?,
        );
        for key in success.puts.iter() {
            writes.add_put(key)?;
        }
        for key in failure.puts.iter() {
            if writes.deletes(key) {
                return Err(Error::DuplicateKey);
            }
            if !success.puts.contains(key) {
                writes.add_put(key)?;
            }
        }
        writes.deletes.extend(success.deletes);
        writes.deletes.extend(failure.deletes);
    }
    for op in ops {
        if let Some(Request::Put(put)) = &op.request {
            writes.add_put(&put.key)?;
        }
    }
    Ok(writes)
}

pub(super) fn check_range(range: &api::RangeRequest, quirks: &Quirks) -> Result<(), Error> {
    if range.key.is_empty() {
        return Err(Error::EmptyKey);
    }
    let is_valid_sort = SortOrder::try_from(range.sort_order).is_ok()
        && SortTarget::try_from(range.sort_target).is_ok();
    if !is_valid_sort && quirks.checks_sorting {
        return Err(Error::BadSorting);
    }
    Ok(())
}

pub(super) fn check_delete(delete: &api::DeleteRangeRequest) -> Result<(), Error> {
    if delete.key.is_empty() {
        return Err(Error::EmptyKey);
    }
    Ok(())
}

pub(super) fn check_put(put: &api::PutRequest) -> Result<(), Error> {
    if put.key.is_empty() {
        Err(Error::EmptyKey)
    } else if put.ignore_value && !put.value.is_empty() {
        Err(Error::ValueProvided)
    } else if put.ignore_lease && put.lease != 0 {
        Err(Error::LeaseProvided)
    } else {
        Ok(())
    }
}
