//! Who waits at a member, and for what: an entry to be applied, a read index, the leader's answer.

use super::{
    CallKey, StreamKey,
    api::{
        AuthenticateRequest, DowngradeRequest, RangeRequest, Request, StreamRequest, TxnRequest,
    },
};
use units::{LeaseId, Micros, NodeId};

/// Who makes a call, and in whose name: it is passed along with the request, so that nothing is
/// ever done with another client's rights.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Caller {
    pub(super) call: CallKey,
    /// Its login's token; empty without one.
    pub(super) token: String,
}

/// Who waits for a proposal.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Waiter {
    pub(super) asker: Asker,
    pub(super) since: Micros,
}

/// For whom a proposal was made.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Asker {
    /// A client's call.
    Call(CallKey),
    /// A client's call that is refused once its alarm is raised.
    NoSpace(CallKey),
    /// Whoever asked for a change of members.
    Change(LeaseAsker),
    /// This member, to publish itself.
    Publish,
    /// This member's lessor.
    Lessor(LeaseId),
    /// This member, for the cluster version.
    Version,
    /// This member, whose backend is full.
    Full,
}

impl Asker {
    /// Whether it asked from outside, and is told if nothing comes of it.
    pub(super) const fn is_outside(self) -> bool {
        matches!(self, Self::Call(_) | Self::NoSpace(_) | Self::Change(_))
    }
}

/// Who gets the answer to a question for the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LeaseAsker {
    /// A client's call.
    Call(CallKey),
    /// A client's keep-alive stream.
    Stream(StreamKey),
    /// Another member, under its own number.
    Member(NodeId, u64),
}

/// What waits for a read index.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum ReadWaiter {
    Range(Caller, RangeRequest),
    /// A transaction of ranges.
    Txn(Caller, TxnRequest),
    /// A member list.
    Members(CallKey),
    Login(CallKey, AuthenticateRequest),
    /// Something about a downgrade.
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

/// What came too early: with a token of a login that this member has not applied yet, or before
/// it was ready.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Early {
    Call(Caller, Request),
    /// A message up a stream, with its login's token.
    Stream(StreamKey, StreamRequest, String),
}
