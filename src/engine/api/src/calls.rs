//! The requests and responses of a member's server, with one variant for each RPC and for each kind
//! of stream message.

use prost::Message as _;

use super::schema::Method;
use super::*;

/// A unary request to one member.
#[derive(Clone, Debug, PartialEq)]
pub enum Request {
    /// A request to read a key or a range of keys.
    Range(RangeRequest),
    /// A request to write one key.
    Put(PutRequest),
    /// A request to delete a key or a range of keys.
    DeleteRange(DeleteRangeRequest),
    /// A transaction: comparisons that select either the success or the failure operations.
    Txn(TxnRequest),
    /// A request to discard the key history before a revision.
    Compact(CompactionRequest),
    /// A request to create a lease.
    LeaseGrant(LeaseGrantRequest),
    /// A request to revoke a lease and delete the keys attached to it.
    LeaseRevoke(LeaseRevokeRequest),
    /// A request for a lease's remaining TTL.
    LeaseTimeToLive(LeaseTimeToLiveRequest),
    /// A request to list all leases.
    LeaseLeases(LeaseLeasesRequest),
    /// A request to renew a lease once, like the first message of a keep-alive stream.
    LeaseKeepAlive(LeaseKeepAliveRequest),
    MemberList(MemberListRequest),
    MemberAdd(MemberAddRequest),
    MemberRemove(MemberIdRequest),
    /// A request to change a member's peer URLs.
    MemberUpdate(MemberUpdateRequest),
    /// A request to promote a learner to a voting member.
    MemberPromote(MemberIdRequest),
    /// A request to transfer leadership to another member.
    MoveLeader(MoveLeaderRequest),
    /// A request for the receiving member's status.
    Status(StatusRequest),
    /// A request to list, activate or deactivate alarms.
    Alarm(AlarmRequest),
    /// A request to log in, or to manage users, roles and permissions.
    Auth(AuthRequest),
    /// A request to rewrite the backend database so that its free pages are released.
    Defragment(DefragmentRequest),
    /// A request for a hash of the whole backend database.
    Hash(HashRequest),
    /// A request for a hash of the MVCC key-value history.
    HashKv(HashKvRequest),
    /// A request to download a snapshot of the backend database.
    Snapshot(SnapshotRequest),
    /// An internal status request made by the member's own HTTP handlers. It needs no
    /// authentication.
    Vitals,
    /// The internal request behind `/metrics`. It returns the member's status and the measurements
    /// collected since it started.
    Metrics,
    /// The internal range read behind `/health`. It skips the token checks that apply when a
    /// client's request arrives.
    Health(RangeRequest),
    /// A request to validate, enable or cancel a cluster downgrade.
    Downgrade(DowngradeRequest),
}

/// The response to a [`Request`].
#[derive(Clone, Debug, PartialEq)]
pub enum Response {
    /// The keys that a range request read.
    Range(RangeResponse),
    /// The result of writing one key.
    Put(PutResponse),
    /// The result of deleting keys.
    DeleteRange(DeleteRangeResponse),
    /// The result of a transaction.
    Txn(TxnResponse),
    Compact(CompactionResponse),
    /// The ID and TTL of a newly granted lease.
    LeaseGrant(LeaseGrantResponse),
    /// The confirmation that a lease was revoked.
    LeaseRevoke(LeaseRevokeResponse),
    /// The remaining TTL of a lease.
    LeaseTimeToLive(LeaseTimeToLiveResponse),
    LeaseLeases(LeaseLeasesResponse),
    /// The result of a lease renewal. A TTL of 0 or less means that the lease was not found.
    LeaseKeepAlive(LeaseKeepAliveResponse),
    MemberList(MemberListResponse),
    /// The newly added member and the updated member list.
    MemberAdd(MemberAddResponse),
    /// The member list after a member was removed.
    MemberRemove(MemberListResponse),
    /// The member list after a member's peer URLs were changed.
    MemberUpdate(MemberListResponse),
    /// The member list after a learner was promoted.
    MemberPromote(MemberListResponse),
    /// The confirmation that leadership was transferred.
    MoveLeader(MoveLeaderResponse),
    /// The status of the responding member.
    Status(StatusResponse),
    /// The member's status and measurements, for `/metrics`.
    Metrics(Box<Metrics>),
    Alarm(AlarmResponse),
    /// The result of a login or of a request about users, roles or permissions.
    Auth(AuthResponse),
    /// The confirmation that the backend database was defragmented.
    Defragment(DefragmentResponse),
    /// The hash of the whole backend database.
    Hash(HashResponse),
    /// The hash of the MVCC key-value history.
    HashKv(HashKvResponse),
    /// A snapshot of the backend database.
    Snapshot(SnapshotResponse),
    /// The result of validating, enabling or canceling a downgrade.
    Downgrade(DowngradeResponse),
}

/// The data that a member exports on `/metrics`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Metrics {
    pub status: StatusResponse,
    /// A histogram of WAL fsync durations.
    pub log_syncs: Durations,
    pub counters: Counters,
    /// The proposals that wait for their entry to be applied.
    pub pending_proposals: u64,
    pub quota_bytes: u64,
    /// The number of keys that currently exist.
    pub keys: u64,
    /// The revision of the last compaction, or -1 if there was none.
    pub compact_revision: i64,
    pub watch_streams: u64,
    pub watchers: u64,
    /// The watchers that have not caught up with the store.
    pub slow_watchers: u64,
}

/// Counts of what has happened since a member's process started.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counters {
    pub leader_changes: u64,
    /// The proposals of clients that were dropped or timed out.
    pub failed_proposals: u64,
}

impl Request {
    /// Whether this request stands for an HTTP endpoint such as `/health`, rather than for an RPC.
    pub const fn is_monitoring(&self) -> bool {
        matches!(self, Self::Vitals | Self::Metrics | Self::Health(_))
    }
}

/// A request to etcd's Auth service, which manages logins, users, roles and permissions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AuthRequest {
    /// A request to enable authentication.
    Enable,
    /// A request to disable authentication.
    Disable,
    /// A request that asks whether authentication is enabled.
    Status,
    /// A request to log in with a user name and password and get a token.
    Authenticate(AuthenticateRequest),
    UserAdd(AuthUserAddRequest),
    /// A request to list a user's roles.
    UserGet(AuthUserNameRequest),
    UserList,
    UserDelete(AuthUserNameRequest),
    UserChangePassword(AuthUserChangePasswordRequest),
    UserGrantRole(AuthUserRoleRequest),
    UserRevokeRole(AuthUserRoleRequest),
    RoleAdd(AuthRoleRequest),
    /// A request to list a role's permissions.
    RoleGet(AuthRoleRequest),
    /// A request to list all roles.
    RoleList,
    RoleDelete(AuthRoleRequest),
    RoleGrantPermission(AuthRoleGrantPermissionRequest),
    RoleRevokePermission(AuthRoleRevokePermissionRequest),
}

/// The response to an [`AuthRequest`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AuthResponse {
    /// A success response that contains only a header.
    Done(AuthDoneResponse),
    /// Whether authentication is enabled, and the auth revision.
    Status(AuthStatusResponse),
    /// The token for a successful login.
    Authenticate(AuthenticateResponse),
    /// The names of a user's roles.
    UserGet(AuthNamesResponse),
    UserList(AuthNamesResponse),
    /// The permissions of a role.
    RoleGet(AuthRoleGetResponse),
    /// The names of all roles.
    RoleList(AuthNamesResponse),
}

/// Evaluates an expression with `$message` bound to the protobuf message inside a `Response`,
/// whichever variant it is.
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

/// Evaluates an expression with `$message` bound to the protobuf message inside an `AuthResponse`,
/// whichever variant it is.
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
    /// Returns the response header, if there is one.
    pub const fn header(&self) -> Option<ResponseHeader> {
        with_message!(self, message => message.header)
    }

    /// Encodes the response as protobuf.
    pub fn encode(&self) -> Vec<u8> {
        with_message!(self, message => message.encode_to_vec())
    }
}

impl AuthResponse {
    pub const fn header(&self) -> Option<ResponseHeader> {
        with_auth_message!(self, message => message.header)
    }

    /// Encodes the response as protobuf.
    pub fn encode(&self) -> Vec<u8> {
        with_auth_message!(self, message => message.encode_to_vec())
    }
}

/// A message that a client sends on a watch or lease keep-alive stream. The first such message
/// opens the stream.
#[derive(Clone, Debug, PartialEq)]
pub enum StreamRequest {
    /// A request to create a watcher on the stream.
    WatchCreate(WatchCreateRequest),
    /// A request to cancel one watcher.
    WatchCancel(WatchCancelRequest),
    /// A request for a progress notification, which carries the current revision of a synced watch
    /// stream.
    WatchProgress,
    /// A request to renew a lease. Each request gets one response.
    LeaseKeepAlive(LeaseKeepAliveRequest),
}

/// A message that the server sends to a client on a stream.
#[derive(Clone, Debug, PartialEq)]
pub enum StreamResponse {
    /// A watch response: a creation acknowledgment, events, a progress notification or a
    /// cancellation.
    Watch(WatchResponse),
    /// The response to one lease keep-alive request.
    LeaseKeepAlive(LeaseKeepAliveResponse),
}

include!(concat!(env!("OUT_DIR"), "/calls.rs"));
