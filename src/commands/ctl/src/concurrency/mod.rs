//! Locks and elections, as clientv3's `concurrency` package implements them: each participant puts
//! a key with a lease under a shared prefix, and the oldest key wins.
//!
//! They are small state machines over [`JobContext`] and [`Event`], so that etcdctl commands and
//! the gateway's lock and election services can share them. They must not depend on their caller or
//! print anything.
//!
//! Each state machine's `step` receives every event of its job and ignores those that are not its
//! own. While waiting, it returns `Ok(None)`, except that `Observer` returns an empty list and
//! `LeaseKeepAlive` returns `KeepAliveOutcome::Nothing`. Calls have no deadline, as in clientv3.

mod election;
mod mutex;
mod observe;
mod session;
mod wait;

use std::fmt;

use bytes::Bytes;

use etcd::api::{self, compare::TargetUnion, request_op, response_op};
use units::Micros;

use super::client::prefix_end;
use super::context::JobContext;
use super::job::Event;
pub use election::Election;
pub use mutex::Mutex;
pub use observe::Observer;
pub(crate) use session::{KeepAliveOutcome, LeaseKeepAlive, Session, SessionEvent};
use wait::OlderKeysWait;

/// The error text returned when the caller cancels the operation.
pub(crate) const CANCELED: &str = "context canceled";
/// The error text returned when the leader's key has been deleted or recreated.
pub const NOT_LEADER: &str = "election: not leader";
/// The error text returned when an election has no candidates.
pub const NO_LEADER: &str = "election: no leader";

/// The reason why acquiring a lock or winning an election failed. `Display` gives the text that
/// etcdctl prints after `Error: `.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    /// An error from a member or from the connection.
    Refused(api::Error),
    /// An error message from the client library itself.
    Said(String),
}

impl From<api::Error> for Error {
    fn from(error: api::Error) -> Self {
        Self::Refused(error)
    }
}

impl From<&str> for Error {
    fn from(text: &str) -> Self {
        Self::Said(text.to_owned())
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Refused(error) => error.fmt(f),
            Self::Said(text) => f.write_str(text),
        }
    }
}

/// The result of one state machine step: `Ok(None)` while waiting, `Ok(Some(_))` with a result, or
/// an error.
pub(crate) type StepResult<T> = Result<Option<T>, Error>;

/// Returns the response or error if `event` completes the RPC whose ID is `call`, and `Ok(None)`
/// for any other event.
pub fn response_to(event: &Event, call: u32) -> StepResult<&api::Response> {
    match event {
        Event::Response {
            call: answered,
            result,
            ..
        } if *answered == call => match result {
            Ok(response) => Ok(Some(response)),
            Err(error) => Err(error.clone().into()),
        },
        _ => Ok(None),
    }
}

/// Returns `NAME/`, the prefix of all keys of a lock or election.
fn key_prefix(name: &[u8]) -> Bytes {
    [name, b"/"].concat().into()
}

/// Returns a participant's key: the prefix followed by the lease ID in hexadecimal.
fn lease_key(prefix: &[u8], lease: i64) -> Bytes {
    [prefix, format!("{lease:x}").as_bytes()].concat().into()
}

/// Builds a request for the oldest (ascending `order`) or newest (descending) key under the prefix.
/// A nonzero `max_create_revision` excludes keys that were created after that revision.
fn oldest_or_newest_key_request(
    prefix: &Bytes,
    order: api::SortOrder,
    max_create_revision: i64,
) -> api::RangeRequest {
    api::RangeRequest {
        key: prefix.clone(),
        range_end: prefix_end(prefix),
        limit: 1,
        sort_order: order as i32,
        sort_target: api::SortTarget::Create as i32,
        max_create_revision,
        ..api::RangeRequest::default()
    }
}

/// Builds a request for the oldest key of the election `name`, which is the leader's key.
pub fn election_leader_request(name: &[u8]) -> api::RangeRequest {
    oldest_or_newest_key_request(&key_prefix(name), api::SortOrder::Ascend, 0)
}

fn single_key_range_request(key: &Bytes) -> api::RangeRequest {
    api::RangeRequest {
        key: key.clone(),
        ..api::RangeRequest::default()
    }
}

fn put_op(key: &Bytes, value: &Bytes, lease: i64) -> request_op::Request {
    request_op::Request::Put(api::PutRequest {
        key: key.clone(),
        value: value.clone(),
        lease,
        ..api::PutRequest::default()
    })
}

/// Builds a transaction that runs `then` if the key was created at `revision`, and `otherwise` if
/// not. Revision 0 means that the key does not exist.
fn txn_if_created_at(
    key: &Bytes,
    revision: i64,
    then: impl IntoIterator<Item = request_op::Request>,
    otherwise: impl IntoIterator<Item = request_op::Request>,
) -> api::Request {
    let op = |request| api::RequestOp {
        request: Some(request),
    };
    api::Request::Txn(api::TxnRequest {
        compare: vec![api::Compare {
            result: api::CompareResult::Equal as i32,
            target: api::CompareTarget::Create as i32,
            key: key.clone(),
            target_union: Some(TargetUnion::CreateRevision(revision)),
            range_end: Bytes::new(),
        }],
        success: then.into_iter().map(op).collect(),
        failure: otherwise.into_iter().map(op).collect(),
    })
}

/// Builds a request to delete one key, which is how a lock is released.
pub fn delete_request(key: &Bytes) -> api::DeleteRangeRequest {
    api::DeleteRangeRequest {
        key: key.clone(),
        ..api::DeleteRangeRequest::default()
    }
}

/// Builds a transaction that updates the value of a leader whose key was created at `revision`. If
/// the transaction does not succeed, the caller should report [`NOT_LEADER`].
pub fn proclaim_request(key: &Bytes, revision: i64, value: &Bytes, lease: i64) -> api::Request {
    txn_if_created_at(key, revision, [put_op(key, value, lease)], [])
}

/// Builds a transaction that gives up leadership by deleting the leader's key, provided that the
/// key was created at `revision`. The caller can ignore whether the transaction succeeds.
pub fn resign_request(key: &Bytes, revision: i64) -> api::Request {
    let delete = request_op::Request::DeleteRange(delete_request(key));
    txn_if_created_at(key, revision, [delete], [])
}

/// Returns the key-value pairs from the range operation at `index` of a transaction, or an empty
/// slice if there is no such operation.
fn txn_range_kvs(response: &api::TxnResponse, index: usize) -> &[api::KeyValue] {
    match response
        .responses
        .get(index)
        .and_then(|op| op.response.as_ref())
    {
        Some(response_op::Response::Range(range)) => &range.kvs,
        _ => &[],
    }
}

/// Sends a request without a deadline and returns the ID that its response event will carry.
fn call_without_deadline(context: &mut JobContext, request: api::Request) -> u32 {
    context.call(request, Micros::MAX)
}
