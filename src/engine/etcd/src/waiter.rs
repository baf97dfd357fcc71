//! The types for requests that wait on a member: for an entry to be applied, for a read index, or
//! for the leader's response.

use super::{
    CallKey, StreamKey,
    api::{
        AuthenticateRequest, DowngradeRequest, RangeRequest, Request, StreamRequest, TxnRequest,
    },
};
use units::{LeaseId, Micros, NodeId};

/// A client call and its auth token. The two are passed along together, so that a request never
/// runs with another client's permissions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Caller {
    pub(super) call: CallKey,
    /// The client's auth token, or empty if it is not logged in.
    pub(super) token: String,
}

/// A proposal that is waiting to be applied: its origin and its start time.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Waiter {
    pub(super) proposer: Proposer,
    pub(super) started_at: Micros,
}

/// The origin of a proposal, which determines how its result is handled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Proposer {
    /// A client call.
    Call(CallKey),
    /// A client call that exceeded the backend quota and triggered a proposal to raise the NOSPACE
    /// alarm. The call fails once that alarm is applied.
    NoSpace(CallKey),
    /// A membership change requested by a client or forwarded by another member.
    ConfChange(Requester),
    /// This member, publishing its name and client URLs.
    Publish,
    /// This member's lessor, revoking an expired lease.
    Lessor(LeaseId),
    /// This member, setting the cluster version.
    ClusterVersion,
    /// This member, raising the NOSPACE alarm when no client is waiting.
    NoSpaceAlarm,
    /// This member's compactor.
    Compactor,
}

impl Proposer {
    /// Whether the proposal came from a client or another member, which must be notified if it
    /// fails.
    pub(super) const fn is_external(self) -> bool {
        matches!(self, Self::Call(_) | Self::NoSpace(_) | Self::ConfChange(_))
    }
}

/// The recipient of the response to a lease request or membership change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Requester {
    /// A client call.
    Call(CallKey),
    /// A client's keep-alive stream.
    Stream(StreamKey),
    /// Another member, with the ID that it assigned to the forwarded request.
    Member(NodeId, u64),
}

/// A request that waits for a read index.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum ReadWaiter {
    Range(Caller, RangeRequest),
    /// A read-only transaction.
    Txn(Caller, TxnRequest),
    /// A linearizable member list request.
    Members(CallKey),
    Login(CallKey, AuthenticateRequest),
    /// A request to validate, enable or cancel a downgrade.
    Downgrade(Caller, DowngradeRequest),
}

impl ReadWaiter {
    pub(super) const fn call(&self) -> CallKey {
        match self {
            Self::Range(caller, _) | Self::Txn(caller, _) | Self::Downgrade(caller, _) => {
                caller.call
            }
            Self::Members(call) | Self::Login(call, _) => *call,
        }
    }
}

/// A client request that is on hold because this member is not serving yet, or has not yet applied
/// the login entry that issued the request's auth token.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum DeferredRequest {
    Call(Caller, Request),
    /// A client message on a stream, with its auth token.
    Stream(StreamKey, StreamRequest, String),
}
