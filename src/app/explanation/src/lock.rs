//! Recognizes clientv3's mutex, which puts a key under a prefix and reads the oldest key there in one transaction.

use etcd::api::{
    RangeRequest, Request, SortOrder, SortTarget, TxnRequest, TxnResponse, request_op, response_op,
};
use session::Session;

use crate::recording::Connection;

/// Returns the key with which a transaction joins a lock's queue, and its read of that queue.
fn queued_key(request: &TxnRequest) -> Option<(&[u8], &RangeRequest)> {
    let [put, range] = &request.success[..] else {
        return None;
    };
    let (request_op::Request::Put(put), request_op::Request::Range(range)) =
        (put.request.as_ref()?, range.request.as_ref()?)
    else {
        return None;
    };
    let is_oldest_first =
        (range.sort_target(), range.sort_order()) == (SortTarget::Create, SortOrder::Ascend);
    is_oldest_first.then_some((&put.key, range))
}

pub fn joins_lock_queue(request: &TxnRequest) -> bool {
    queued_key(request).is_some()
}

/// Returns the key that a transaction has put, if it found that key to be the first in its queue.
pub fn key_first_in_line<'a>(request: &'a TxnRequest, response: &TxnResponse) -> Option<&'a [u8]> {
    let (key, _) = queued_key(request).filter(|_| response.succeeded)?;
    let response_op::Response::Range(found) = response.responses.get(1)?.response.as_ref()? else {
        return None;
    };
    (found.kvs.first()?.key == key).then_some(key)
}

/// Whether a client has joined the queue of a lock, and `key` is another client's key in that queue.
pub(crate) fn is_queued_behind(session: &Session, (owner, _): Connection, key: &[u8]) -> bool {
    session.recent_calls_of(owner.0).any(|call| {
        matches!(call, Request::Txn(txn) if queued_key(txn).is_some_and(|(own, queue)| own != key && key.starts_with(&queue.key)))
    })
}
