//! Transactions: which branches are taken, and what they do in one revision (`apply.go`).
//!
//! All comparisons, those of nested transactions included, look at the state before the first
//! change; so do the checks. Nothing can fail after that, and a transaction happens whole or not
//! at all.

use std::cmp::Ordering;

use super::{
    State,
    api::{
        Compare, CompareResult, CompareTarget, Error, KeyValue, RequestOp, ResponseHeader,
        ResponseOp, TxnRequest, TxnResponse, compare::TargetUnion, request_op::Request,
        response_op::Response,
    },
    apply::{delete_in, put_in},
    lease::Lessor,
    store::{Store, Transaction},
};
use units::LeaseId;

/// Whether it may be served from this member's own state: all its ranges say so.
pub(super) fn is_serializable(txn: &TxnRequest) -> bool {
    let mut ops = txn.success.iter().chain(&txn.failure);
    ops.all(|op| matches!(&op.request, Some(Request::Range(range)) if range.serializable))
}

/// Leaves out the ranges of both branches, whose answers nobody waits for on this member
/// (`removeNeedlessRangeReqs`). With them goes what would have refused the whole transaction, a
/// revision that cannot be read or a right that is missing: so writes can happen here that the
/// member did not make which was asked. That is etcd 3.5's defect, and so it is repeated.
pub(super) fn drop_ranges(txn: &mut TxnRequest) {
    txn.success.retain(|op| !op.reads());
    txn.failure.retain(|op| !op.reads());
}

/// A transaction whose comparisons are made: the operations of the branch taken.
enum TxnStep<'a> {
    Range(&'a api::RangeRequest),
    Put(&'a api::PutRequest),
    Delete(&'a api::DeleteRangeRequest),
    Txn(Taken<'a>),
}

struct Taken<'a> {
    succeeded: bool,
    steps: Vec<TxnStep<'a>>,
}

impl<'a> Taken<'a> {
    fn of(txn: &'a TxnRequest, store: &Store) -> Self {
        let succeeded = txn.compare.iter().all(|compare| holds(compare, store));
        let ops = if succeeded {
            &txn.success
        } else {
            &txn.failure
        };
        let step = |op: &'a RequestOp| match op.request.as_ref()? {
            Request::Range(range) => Some(TxnStep::Range(range)),
            Request::Put(put) => Some(TxnStep::Put(put)),
            Request::DeleteRange(delete) => Some(TxnStep::Delete(delete)),
            Request::Txn(txn) => Some(TxnStep::Txn(Self::of(txn, store))),
        };
        Self {
            succeeded,
            steps: ops.iter().filter_map(step).collect(),
        }
    }

    fn check_puts(&self, store: &Store, lessor: &Lessor) -> Result<(), Error> {
        self.steps.iter().try_for_each(|step| match step {
            TxnStep::Put(put) => check_key(put, store).and_then(|()| check_lease(put, lessor)),
            TxnStep::Txn(taken) => taken.check_puts(store, lessor),
            TxnStep::Range(_) | TxnStep::Delete(_) => Ok(()),
        })
    }

    fn check_ranges(&self, store: &Store) -> Result<(), Error> {
        self.steps.iter().try_for_each(|step| match step {
            TxnStep::Range(range) => check_revision(range, store),
            TxnStep::Txn(taken) => taken.check_ranges(store),
            TxnStep::Put(_) | TxnStep::Delete(_) => Ok(()),
        })
    }

    /// Puts and ranges in their order, as 3.7 looks at them.
    fn check(&self, store: &Store, lessor: &Lessor) -> Result<(), Error> {
        self.steps.iter().try_for_each(|step| match step {
            TxnStep::Range(range) => check_revision(range, store),
            TxnStep::Put(put) => check_lease(put, lessor).and_then(|()| check_key(put, store)),
            TxnStep::Txn(taken) => taken.check(store, lessor),
            TxnStep::Delete(_) => Ok(()),
        })
    }

    fn run(&self, change: &mut Transaction<'_>, lessor: &mut Lessor) -> TxnResponse {
        let one = |step: &TxnStep<'_>| {
            let response = match step {
                TxnStep::Range(range) => Response::Range(change.range(range).unwrap_or_default()),
                TxnStep::Put(put) => {
                    let prev_kv = put_in(change, lessor, put).filter(|_| put.prev_kv);
                    let header = header_in(change);
                    Response::Put(api::PutResponse { header, prev_kv })
                }
                TxnStep::Delete(delete) => {
                    let mut response = delete_in(change, lessor, delete);
                    response.header = header_in(change);
                    Response::DeleteRange(response)
                }
                TxnStep::Txn(taken) => Response::Txn(taken.run(change, lessor)),
            };
            ResponseOp {
                response: Some(response),
            }
        };
        TxnResponse {
            header: Some(ResponseHeader::default()),
            succeeded: self.succeeded,
            responses: self.steps.iter().map(one).collect(),
        }
    }
}

/// The header of an answer inside a transaction: the revision so far, and nothing else.
fn header_in(change: &Transaction<'_>) -> Option<ResponseHeader> {
    Some(ResponseHeader {
        revision: change.revision().cast_signed(),
        ..ResponseHeader::default()
    })
}

/// Whether a comparison holds for every key in its range; where there is none, for a pair of
/// zeros, but no value equals or differs from one that is not there.
fn holds(compare: &Compare, store: &Store) -> bool {
    let mut pairs = store.pairs(&compare.key, &compare.range_end).peekable();
    if pairs.peek().is_none() {
        return compare.target != i32::from(CompareTarget::Value)
            && holds_for(compare, &KeyValue::default());
    }
    pairs.all(|pair| holds_for(compare, &pair))
}

fn holds_for(compare: &Compare, pair: &KeyValue) -> bool {
    let operand = compare.target_union.as_ref();
    // An operand of another kind than the target is as good as none.
    let order = match (CompareTarget::try_from(compare.target), operand) {
        (Ok(CompareTarget::Value), Some(TargetUnion::Value(value))) => pair.value.cmp(value),
        (Ok(CompareTarget::Value), _) => pair.value.as_ref().cmp(b""),
        (Ok(CompareTarget::Version), Some(TargetUnion::Version(number))) => {
            pair.version.cmp(number)
        }
        (Ok(CompareTarget::Version), _) => pair.version.cmp(&0),
        (Ok(CompareTarget::Create), Some(TargetUnion::CreateRevision(number))) => {
            pair.create_revision.cmp(number)
        }
        (Ok(CompareTarget::Create), _) => pair.create_revision.cmp(&0),
        (Ok(CompareTarget::Mod), Some(TargetUnion::ModRevision(number))) => {
            pair.mod_revision.cmp(number)
        }
        (Ok(CompareTarget::Mod), _) => pair.mod_revision.cmp(&0),
        (Ok(CompareTarget::Lease), Some(TargetUnion::Lease(lease))) => pair.lease.cmp(lease),
        (Ok(CompareTarget::Lease), _) => pair.lease.cmp(&0),
        (Err(_), _) => Ordering::Equal,
    };
    match CompareResult::try_from(compare.result) {
        Ok(CompareResult::Equal) => order.is_eq(),
        Ok(CompareResult::NotEqual) => order.is_ne(),
        Ok(CompareResult::Greater) => order.is_gt(),
        Ok(CompareResult::Less) => order.is_lt(),
        Err(_) => true,
    }
}

/// A range needs a revision that can be read.
fn check_revision(range: &api::RangeRequest, store: &Store) -> Result<(), Error> {
    match range.revision {
        0 => Ok(()),
        revision if revision > store.revision().cast_signed() => Err(Error::FutureRevision),
        revision if revision < store.compacted() => Err(Error::Compacted),
        _ => Ok(()),
    }
}

/// A put that keeps something needs a key that has it.
pub(super) fn check_key(put: &api::PutRequest, store: &Store) -> Result<(), Error> {
    if (put.ignore_value || put.ignore_lease) && store.get(&put.key).is_none() {
        return Err(Error::KeyNotFound);
    }
    Ok(())
}

/// A put that names a lease needs it.
pub(super) fn check_lease(put: &api::PutRequest, lessor: &Lessor) -> Result<(), Error> {
    if put.lease != 0 && lessor.get(LeaseId(put.lease)).is_none() {
        return Err(Error::LeaseNotFound);
    }
    Ok(())
}

impl State {
    /// Does a transaction as a whole, in one revision if it changes anything. The header of the
    /// answer is left to the caller.
    ///
    /// # Errors
    /// [`Error::KeyNotFound`] and [`Error::LeaseNotFound`] of a put in the branch taken, and
    /// [`Error::FutureRevision`] and [`Error::Compacted`] of a range, either all puts first or
    /// `in_order`; nothing changed then.
    pub(super) fn txn(&mut self, txn: &TxnRequest, in_order: bool) -> Result<TxnResponse, Error> {
        let taken = Taken::of(txn, &self.store);
        if in_order {
            taken.check(&self.store, &self.lessor)?;
        } else {
            if !txn.reads_only() {
                taken.check_puts(&self.store, &self.lessor)?;
            }
            taken.check_ranges(&self.store)?;
        }
        Ok(taken.run(&mut self.store.begin(), &mut self.lessor))
    }
}
