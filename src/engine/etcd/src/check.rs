//! What a member checks before it looks at any state (`api/v3rpc/key.go`).

use bytes::Bytes;

use super::{
    api::{Error, RequestOp, SortOrder, SortTarget, TxnRequest, request_op::Request},
    manner::Manner,
};
use units::Set;

/// `--max-txn-ops`: comparisons or operations of a branch, nested ones on top of their parents.
const OPS_MAX: usize = 128;

/// What a member checks before it looks at any state.
///
/// # Errors
/// The first that etcd finds: [`Error::TooManyOps`], what is wrong with one operation,
/// [`Error::KeyNotFound`] for one that says nothing, [`Error::DuplicateKey`].
pub(super) fn check_txn(txn: &TxnRequest, manner: &Manner) -> Result<(), Error> {
    check_ops(txn, OPS_MAX, manner)?;
    check_writes(&txn.success)?;
    check_writes(&txn.failure)?;
    Ok(())
}

fn check_ops(txn: &TxnRequest, most: usize, manner: &Manner) -> Result<(), Error> {
    let used = txn.compare.len();
    let used = used.max(txn.success.len()).max(txn.failure.len());
    let left = most.checked_sub(used).ok_or(Error::TooManyOps)?;
    if txn.compare.iter().any(|compare| compare.key.is_empty()) {
        return Err(Error::EmptyKey);
    }
    txn.success
        .iter()
        .chain(&txn.failure)
        .try_for_each(|op| match &op.request {
            Some(Request::Range(range)) => check_range(range, manner),
            Some(Request::Put(put)) => check_put(put),
            Some(Request::DeleteRange(delete)) => check_delete(delete),
            Some(Request::Txn(txn)) => check_ops(txn, left, manner),
            None => Err(Error::KeyNotFound),
        })
}

/// The keys that a branch puts and the ranges that it deletes.
#[derive(Default)]
struct Writes {
    puts: Set<Bytes>,
    deletes: Vec<(Bytes, Bytes)>,
}

impl Writes {
    /// Whether a range deletes `key`. Two ends are compared as they are, so what `\0` as an end
    /// means to a range it does not mean here.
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

/// Refuses a branch that puts a key twice or puts what it deletes (`checkIntervals`). Of a nested
/// transaction only one branch happens, so its two may write the same key.
fn check_writes(ops: &[RequestOp]) -> Result<Writes, Error> {
    let mut writes = Writes::default();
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
        let (then, other) = (check_writes(&txn.success)?, check_writes(&txn.failure)?);
        for key in then.puts.iter() {
            writes.add_put(key)?;
        }
        for key in other.puts.iter() {
            if writes.deletes(key) {
                return Err(Error::DuplicateKey);
            }
            if !then.puts.contains(key) {
                writes.add_put(key)?;
            }
        }
        writes.deletes.extend(then.deletes);
        writes.deletes.extend(other.deletes);
    }
    for op in ops {
        if let Some(Request::Put(put)) = &op.request {
            writes.add_put(&put.key)?;
        }
    }
    Ok(writes)
}

pub(super) fn check_range(range: &api::RangeRequest, manner: &Manner) -> Result<(), Error> {
    if range.key.is_empty() {
        return Err(Error::EmptyKey);
    }
    let sorts = SortOrder::try_from(range.sort_order).is_ok()
        && SortTarget::try_from(range.sort_target).is_ok();
    if !sorts && manner.checks_sorting {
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
