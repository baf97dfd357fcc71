//! What a member's server is asked and answers: a variant for each call, and for what travels along
//! its streams.

use prost::Message as _;

use super::schema::Method;
use super::*;

/// A unary request to one member.
#[derive(Clone, Debug, PartialEq)]
pub enum Request {
    /// Read keys.
    Range(RangeRequest),
    /// Write one key.
    Put(PutRequest),
    /// Delete keys.
    DeleteRange(DeleteRangeRequest),
    /// Compare, then do one of two lists of operations.
    Txn(TxnRequest),
    /// Forget revisions below one.
    Compact(CompactionRequest),
    /// Create a lease.
    LeaseGrant(LeaseGrantRequest),
    /// End a lease and delete its keys.
    LeaseRevoke(LeaseRevokeRequest),
    /// Ask what is left of a lease.
    LeaseTimeToLive(LeaseTimeToLiveRequest),
    /// List leases.
    LeaseLeases(LeaseLeasesRequest),
    /// Renew a lease once (the first message of a keep-alive stream).
    LeaseKeepAlive(LeaseKeepAliveRequest),
    MemberList(MemberListRequest),
    MemberAdd(MemberAddRequest),
    MemberRemove(MemberIdRequest),
    /// Give a member other peer URLs.
    MemberUpdate(MemberUpdateRequest),
    /// Make a learner a voter.
    MemberPromote(MemberIdRequest),
    /// Hand leadership over.
    MoveLeader(MoveLeaderRequest),
    /// A member's own view of itself.
    Status(StatusRequest),
    /// Read, raise or lower alarms.
    Alarm(AlarmRequest),
    /// Users, roles, permissions.
    Auth(AuthRequest),
    /// Rewrite the backend without free pages.
    Defragment(DefragmentRequest),
    /// Hash the backend.
    Hash(HashRequest),
    /// Hash the keys.
    HashKv(HashKvRequest),
    /// Read the backend.
    Snapshot(SnapshotRequest),
    /// What a member knows of itself, asked for by its own HTTP pages.
    Vitals,
    /// What `/metrics` tells: the same, and what the member has counted since it started.
    Metrics,
    /// What `/health` reads, beside the rules for clients.
    Health(RangeRequest),
    /// Ask about a downgrade, begin one or call it off.
    Downgrade(DowngradeRequest),
}

/// The answer to a [`Request`], of the same kind.
#[derive(Clone, Debug, PartialEq)]
pub enum Response {
    /// Keys read.
    Range(RangeResponse),
    /// One key written.
    Put(PutResponse),
    /// Keys deleted.
    DeleteRange(DeleteRangeResponse),
    /// A transaction was done.
    Txn(TxnResponse),
    Compact(CompactionResponse),
    /// A lease was created.
    LeaseGrant(LeaseGrantResponse),
    /// A lease was ended.
    LeaseRevoke(LeaseRevokeResponse),
    /// What is left of a lease.
    LeaseTimeToLive(LeaseTimeToLiveResponse),
    LeaseLeases(LeaseLeasesResponse),
    /// A lease was renewed, or with a TTL of 0 or less: is unknown.
    LeaseKeepAlive(LeaseKeepAliveResponse),
    MemberList(MemberListResponse),
    /// A member was added.
    MemberAdd(MemberAddResponse),
    /// A member was removed.
    MemberRemove(MemberListResponse),
    /// A member has other peer URLs.
    MemberUpdate(MemberListResponse),
    /// A learner became a voter.
    MemberPromote(MemberListResponse),
    /// Leadership was handed over.
    MoveLeader(MoveLeaderResponse),
    /// A member's own view of itself.
    Status(StatusResponse),
    /// The same, and what it has counted.
    Metrics(Box<Metrics>),
    Alarm(AlarmResponse),
    /// Users, roles, permissions.
    Auth(AuthResponse),
    /// The backend was rewritten.
    Defragment(DefragmentResponse),
    /// The backend's hash.
    Hash(HashResponse),
    /// The keys' hash.
    HashKv(HashKvResponse),
    /// The backend.
    Snapshot(SnapshotResponse),
    /// A downgrade is possible, begun or called off.
    Downgrade(DowngradeResponse),
}

/// What a member tells of itself to whoever watches over it.
#[derive(Clone, Debug, PartialEq)]
pub struct Metrics {
    pub status: StatusResponse,
    /// How long each sync of its log took.
    pub log_syncs: Durations,
}

/// A request about users, roles and permissions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AuthRequest {
    /// Turn authentication on.
    Enable,
    /// Turn it off.
    Disable,
    /// Ask whether it is on.
    Status,
    /// Log in.
    Authenticate(AuthenticateRequest),
    UserAdd(AuthUserAddRequest),
    /// Read a user's roles.
    UserGet(AuthUserNameRequest),
    UserList,
    UserDelete(AuthUserNameRequest),
    UserChangePassword(AuthUserChangePasswordRequest),
    UserGrantRole(AuthUserRoleRequest),
    UserRevokeRole(AuthUserRoleRequest),
    RoleAdd(AuthRoleRequest),
    /// Read a role's permissions.
    RoleGet(AuthRoleRequest),
    /// List roles.
    RoleList,
    RoleDelete(AuthRoleRequest),
    RoleGrantPermission(AuthRoleGrantPermissionRequest),
    RoleRevokePermission(AuthRoleRevokePermissionRequest),
}

/// The answer to an [`AuthRequest`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AuthResponse {
    /// Done; there is no more to say than a header.
    Done(AuthDoneResponse),
    /// Whether authentication is on.
    Status(AuthStatusResponse),
    /// Logged in.
    Authenticate(AuthenticateResponse),
    /// A user's roles.
    UserGet(AuthNamesResponse),
    UserList(AuthNamesResponse),
    /// A role's permissions.
    RoleGet(AuthRoleGetResponse),
    /// All roles.
    RoleList(AuthNamesResponse),
}

/// Does the same with an answer's message, whichever it is.
macro_rules! with_message {
    ($response:expr, $message:ident => $what:expr) => {
        match $response {
            Response::Range($message) => $what,
            Response::Put($message) => $what,
            Response::DeleteRange($message) => $what,
            Response::Txn($message) => $what,
            Response::Compact($message) => $what,
            Response::LeaseGrant($message) => $what,
            Response::LeaseRevoke($message) => $what,
            Response::LeaseTimeToLive($message) => $what,
            Response::LeaseLeases($message) => $what,
            Response::LeaseKeepAlive($message) => $what,
            Response::MemberList($message)
            | Response::MemberRemove($message)
            | Response::MemberUpdate($message)
            | Response::MemberPromote($message) => $what,
            Response::MemberAdd($message) => $what,
            Response::MoveLeader($message) => $what,
            Response::Status($message) => $what,
            Response::Metrics(metrics) => {
                let $message = &metrics.status;
                $what
            }
            Response::Alarm($message) => $what,
            Response::Defragment($message) => $what,
            Response::Hash($message) => $what,
            Response::HashKv($message) => $what,
            Response::Snapshot($message) => $what,
            Response::Downgrade($message) => $what,
            Response::Auth(answer) => with_auth_message!(answer, $message => $what),
        }
    };
}

/// The same with that of an answer about users.
macro_rules! with_auth_message {
    ($response:expr, $message:ident => $what:expr) => {
        match $response {
            AuthResponse::Done($message) => $what,
            AuthResponse::Status($message) => $what,
            AuthResponse::Authenticate($message) => $what,
            AuthResponse::RoleGet($message) => $what,
            AuthResponse::UserGet($message)
            | AuthResponse::UserList($message)
            | AuthResponse::RoleList($message) => $what,
        }
    };
}

impl Response {
    /// The header this answer carries, if it has one.
    pub const fn header(&self) -> Option<ResponseHeader> {
        with_message!(self, message => message.header)
    }

    /// Its message as protobuf.
    pub fn encode(&self) -> Vec<u8> {
        with_message!(self, message => message.encode_to_vec())
    }
}

impl AuthResponse {
    pub const fn header(&self) -> Option<ResponseHeader> {
        with_auth_message!(self, message => message.header)
    }

    /// Its message as protobuf.
    pub fn encode(&self) -> Vec<u8> {
        with_auth_message!(self, message => message.encode_to_vec())
    }
}

/// What opens a stream or travels up an open one.
#[derive(Clone, Debug, PartialEq)]
pub enum StreamRequest {
    /// Create one more watcher on the stream.
    WatchCreate(WatchCreateRequest),
    /// Cancel one watcher.
    WatchCancel(WatchCancelRequest),
    /// Ask for the current revision of a synced stream.
    WatchProgress,
    /// Renew a lease; one answer per message.
    LeaseKeepAlive(LeaseKeepAliveRequest),
}

/// What travels down a stream.
#[derive(Clone, Debug, PartialEq)]
pub enum StreamResponse {
    /// A watch response: created, events, progress or cancellation.
    Watch(WatchResponse),
    /// The answer to one keep-alive.
    LeaseKeepAlive(LeaseKeepAliveResponse),
}

include!(concat!(env!("OUT_DIR"), "/calls.rs"));
