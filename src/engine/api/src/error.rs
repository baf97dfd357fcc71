//! The errors that etcd returns to clients, with etcd's exact messages
//! (`api/v3rpc/rpctypes/error.go`).

use std::fmt;

/// The gRPC status codes that etcd uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Code {
    /// The call was canceled.
    Canceled = 1,
    /// The error has no more specific code.
    Unknown = 2,
    /// The request is invalid.
    InvalidArgument = 3,
    /// The deadline expired before the call finished.
    DeadlineExceeded = 4,
    /// The requested lease or member doesn't exist.
    NotFound = 5,
    /// The user is not allowed to make the request.
    PermissionDenied = 7,
    /// A quota, size limit or rate limit was exceeded.
    ResourceExhausted = 8,
    /// The cluster is not in the state that the request requires.
    FailedPrecondition = 9,
    /// A revision or TTL is outside the valid range.
    OutOfRange = 11,
    /// The service is temporarily unavailable, so a retry may succeed.
    Unavailable = 14,
    /// Stored data is lost or corrupt.
    DataLoss = 15,
    /// The request has no valid auth token.
    Unauthenticated = 16,
}

impl Code {
    /// Returns whether a request that failed with this code may still have taken effect, or may
    /// take effect later.
    #[must_use]
    pub const fn is_outcome_unknown(self) -> bool {
        matches!(
            self,
            Self::Unavailable | Self::DeadlineExceeded | Self::Unknown | Self::Canceled
        )
    }
}

/// The reason a request failed. `Display` gives the text that etcdctl prints after `Error: `.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Error {
    EmptyKey,
    /// A put with `ignore_value` or `ignore_lease` refers to a key that doesn't exist.
    KeyNotFound,
    /// A put sets both `ignore_value` and a value.
    ValueProvided,
    /// A put sets both `ignore_lease` and a lease.
    LeaseProvided,
    /// A transaction has more operations than `--max-txn-ops` allows.
    TooManyOps,
    /// One branch of a transaction writes the same key twice.
    DuplicateKey,
    /// A range request has an invalid sort order or sort target.
    BadSorting,
    /// The requested revision has been compacted.
    Compacted,
    /// The requested revision is greater than the current revision.
    FutureRevision,
    /// The backend database has reached its space quota.
    NoSpace,
    /// The cluster has a `CORRUPT` alarm, which means that the members' data differs.
    Corrupt,
    /// The lease doesn't exist.
    LeaseNotFound,
    /// A lease with the requested ID already exists.
    LeaseExist,
    /// The requested lease TTL is above 9,000,000,000 seconds.
    LeaseTtlTooLarge,
    /// The request is larger than `--max-request-bytes`.
    RequestTooLarge,
    /// Too many entries are committed but not yet applied.
    TooManyRequests,
    /// The member doesn't exist.
    MemberNotFound,
    /// A member with the same ID already exists.
    MemberExist,
    /// Another member already uses one of the peer URLs.
    PeerUrlExist,
    /// The membership change would leave too few started members for a quorum.
    NotEnoughStarted,
    /// The peer URLs are invalid.
    BadMemberUrls,
    /// The member to promote is not a learner.
    NotLearner,
    /// The learner to promote has not caught up with the leader.
    LearnerNotReady,
    /// The cluster already has a learner, and only one is allowed.
    TooManyLearners,
    /// The request must be sent to the leader.
    NotLeader,
    /// The target of a leadership transfer is a learner or not a member.
    BadTransferee,
    /// Raft dropped the proposal, for example during a leadership transfer or because too much data
    /// is uncommitted.
    ProposalDropped,
    /// The member knows no leader or can't reach it.
    NoLeader,
    /// The leader changed while the request was in progress.
    LeaderChanged,
    /// The member is shutting down.
    Stopped,
    /// The server's request timeout expired.
    Timeout,
    /// The server's request timeout expired, possibly because the previous leader failed.
    TimeoutDueToLeaderFail,
    /// The server's request timeout expired while the member had no connection to a quorum.
    TimeoutDueToConnectionLost,
    /// Too few members are healthy to allow the membership change.
    Unhealthy,
    /// The request was sent to a learner, which doesn't serve this RPC. The code depends on the release.
    NotSupportedForLearner(Code),
    /// Authentication can't be enabled because the `root` user doesn't exist.
    RootUserNotExist,
    /// Authentication can't be enabled because the `root` user doesn't have the `root` role.
    RootRoleNotExist,
    /// A user with this name already exists.
    UserAlreadyExist,
    /// The user name is empty, or the request needs a login and has none.
    UserEmpty,
    /// The user doesn't exist.
    UserNotFound,
    /// A role with this name already exists.
    RoleAlreadyExist,
    /// The role doesn't exist.
    RoleNotFound,
    /// The role name is empty.
    RoleEmpty,
    /// The user is unknown or the password is wrong.
    AuthFailed,
    /// A request to grant a permission contains no permission.
    PermissionNotGiven,
    /// The user doesn't have permission for the request.
    PermissionDenied,
    /// The user doesn't have the role that is being revoked.
    RoleNotGranted,
    /// The role doesn't have the permission that is being revoked.
    PermissionNotGranted,
    /// A login was attempted while authentication is disabled.
    AuthNotEnabled,
    /// The auth token is unknown or has expired.
    InvalidAuthToken,
    /// The auth change is not allowed, such as deleting `root` while authentication is enabled.
    InvalidAuthManagement,
    /// Users or roles changed while the request was in progress.
    AuthOldRevision,
    /// The downgrade target is not a valid version string.
    BadDowngradeVersion,
    /// The cluster can't be downgraded to the target version.
    BadDowngradeTarget,
    /// A downgrade is already in progress.
    Downgrading,
    /// No downgrade is in progress.
    NotDowngrading,
    /// An error that etcd doesn't map to a gRPC code, with etcd's message. Clients see the code
    /// `Unknown`.
    Unmapped(&'static str),
    /// The request's deadline expired (`context deadline exceeded`).
    DeadlineExceeded,
    /// The connection failed. Holds gRPC's description of the failure.
    Unavailable(&'static str),
    /// The request exceeds the client's send limit. Holds the size of the request in bytes.
    MessageTooLarge(u64),
}

impl Error {
    /// The error for a call whose connection broke while it was in progress.
    pub const CONNECTION_BROKEN: Self = Self::Unavailable("error reading from server: EOF");

    /// The error for calls and streams that are still open when a member shuts down gracefully. A
    /// request made over HTTP still gets a response, which reports this error.
    pub const MEMBER_CLOSING: Self = Self::Unavailable("the member is closing");

    /// The error for a refused connection, seen by a client that fails fast instead of waiting to
    /// connect.
    pub const CONNECTION_REFUSED: Self = Self::Unavailable("connection refused");

    /// Formats the error like a raw gRPC status, with the prefix `rpc error: code = … desc = `.
    /// Login errors, and messages that don't start with `etcdserver: `, get no added prefix.
    pub fn to_string_with_code(&self) -> String {
        let text = self.to_string();
        // A login fails before the actual request is sent.
        let request_was_sent = !matches!(self, Self::AuthFailed | Self::AuthNotEnabled);
        match request_was_sent && text.starts_with("etcdserver: ") {
            true => format!("rpc error: code = {:?} desc = {text}", self.code()),
            false => text,
        }
    }

    /// Returns the message without the prefix `etcdserver: `.
    pub fn short_message(&self) -> String {
        let text = self.to_string();
        text.trim_start_matches("etcdserver: ").to_owned()
    }

    /// Returns the gRPC status code for this error.
    pub const fn code(&self) -> Code {
        match self {
            Self::EmptyKey
            | Self::KeyNotFound
            | Self::ValueProvided
            | Self::LeaseProvided
            | Self::TooManyOps
            | Self::DuplicateKey
            | Self::BadSorting
            | Self::BadMemberUrls
            | Self::RequestTooLarge
            | Self::UserEmpty
            | Self::RoleEmpty
            | Self::AuthFailed
            | Self::PermissionNotGiven
            | Self::InvalidAuthManagement
            | Self::AuthOldRevision
            | Self::BadDowngradeVersion
            | Self::BadDowngradeTarget => Code::InvalidArgument,
            Self::Compacted | Self::FutureRevision | Self::LeaseTtlTooLarge => Code::OutOfRange,
            Self::NoSpace | Self::TooManyRequests | Self::MessageTooLarge(_) => {
                Code::ResourceExhausted
            }
            Self::LeaseNotFound | Self::MemberNotFound => Code::NotFound,
            Self::LeaseExist
            | Self::MemberExist
            | Self::PeerUrlExist
            | Self::NotEnoughStarted
            | Self::NotLearner
            | Self::LearnerNotReady
            | Self::TooManyLearners
            | Self::NotLeader
            | Self::BadTransferee
            | Self::RootUserNotExist
            | Self::RootRoleNotExist
            | Self::UserAlreadyExist
            | Self::UserNotFound
            | Self::RoleAlreadyExist
            | Self::RoleNotFound
            | Self::RoleNotGranted
            | Self::PermissionNotGranted
            | Self::AuthNotEnabled
            | Self::Downgrading
            | Self::NotDowngrading => Code::FailedPrecondition,
            Self::ProposalDropped | Self::Unmapped(_) => Code::Unknown,
            Self::PermissionDenied => Code::PermissionDenied,
            Self::InvalidAuthToken => Code::Unauthenticated,
            Self::NoLeader
            | Self::LeaderChanged
            | Self::Stopped
            | Self::Timeout
            | Self::TimeoutDueToLeaderFail
            | Self::TimeoutDueToConnectionLost
            | Self::Unhealthy
            | Self::Unavailable(_) => Code::Unavailable,
            Self::DeadlineExceeded => Code::DeadlineExceeded,
            Self::Corrupt => Code::DataLoss,
            Self::NotSupportedForLearner(code) => *code,
        }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = match self {
            Self::EmptyKey => "etcdserver: key is not provided",
            Self::KeyNotFound => "etcdserver: key not found",
            Self::ValueProvided => "etcdserver: value is provided",
            Self::LeaseProvided => "etcdserver: lease is provided",
            Self::TooManyOps => "etcdserver: too many operations in txn request",
            Self::DuplicateKey => "etcdserver: duplicate key given in txn request",
            Self::BadSorting => "etcdserver: invalid sort option",
            Self::Compacted => "etcdserver: mvcc: required revision has been compacted",
            Self::FutureRevision => "etcdserver: mvcc: required revision is a future revision",
            Self::NoSpace => "etcdserver: mvcc: database space exceeded",
            Self::Corrupt => "etcdserver: corrupt cluster",
            Self::LeaseNotFound => "etcdserver: requested lease not found",
            Self::LeaseExist => "etcdserver: lease already exists",
            Self::LeaseTtlTooLarge => "etcdserver: too large lease TTL",
            Self::RequestTooLarge => "etcdserver: request is too large",
            Self::TooManyRequests => "etcdserver: too many requests",
            Self::MemberNotFound => "etcdserver: member not found",
            Self::MemberExist => "etcdserver: member ID already exist",
            Self::PeerUrlExist => "etcdserver: Peer URLs already exists",
            Self::NotEnoughStarted => {
                "etcdserver: re-configuration failed due to not enough started members"
            }
            Self::BadMemberUrls => "etcdserver: given member URLs are invalid",
            Self::NotLearner => "etcdserver: can only promote a learner member",
            Self::LearnerNotReady => {
                "etcdserver: can only promote a learner member which is in sync with leader"
            }
            Self::TooManyLearners => "etcdserver: too many learner members in cluster",
            Self::NotLeader => "etcdserver: not leader",
            Self::BadTransferee => "etcdserver: bad leader transferee",
            Self::ProposalDropped => "rpc error: code = Unknown desc = raft proposal dropped",
            Self::NoLeader => "etcdserver: no leader",
            Self::LeaderChanged => "etcdserver: leader changed",
            Self::Stopped => "etcdserver: server stopped",
            Self::Timeout => "etcdserver: request timed out",
            Self::TimeoutDueToLeaderFail => {
                "etcdserver: request timed out, possibly due to previous leader failure"
            }
            Self::TimeoutDueToConnectionLost => {
                "etcdserver: request timed out, possibly due to connection lost"
            }
            Self::Unhealthy => "etcdserver: unhealthy cluster",
            Self::NotSupportedForLearner(_) => "etcdserver: rpc not supported for learner",
            Self::DeadlineExceeded => "context deadline exceeded",
            Self::BadDowngradeVersion => "etcdserver: wrong downgrade target version format",
            Self::BadDowngradeTarget => "etcdserver: invalid downgrade target version",
            Self::Downgrading => "etcdserver: cluster has a downgrade job in progress",
            Self::NotDowngrading => "etcdserver: no inflight downgrade job",
            Self::RootUserNotExist => "etcdserver: root user does not exist",
            Self::RootRoleNotExist => "etcdserver: root user does not have root role",
            Self::UserAlreadyExist => "etcdserver: user name already exists",
            Self::UserEmpty => "etcdserver: user name is empty",
            Self::UserNotFound => "etcdserver: user name not found",
            Self::RoleAlreadyExist => "etcdserver: role name already exists",
            Self::RoleNotFound => "etcdserver: role name not found",
            Self::RoleEmpty => "etcdserver: role name is empty",
            Self::AuthFailed => "etcdserver: authentication failed, invalid user ID or password",
            Self::PermissionNotGiven => "etcdserver: permission not given",
            Self::PermissionDenied => "etcdserver: permission denied",
            Self::RoleNotGranted => "etcdserver: role is not granted to the user",
            Self::PermissionNotGranted => "etcdserver: permission is not granted to the role",
            Self::AuthNotEnabled => "etcdserver: authentication is not enabled",
            Self::InvalidAuthToken => "etcdserver: invalid auth token",
            Self::InvalidAuthManagement => "etcdserver: invalid auth management",
            Self::AuthOldRevision => "etcdserver: revision of auth store is old",
            Self::Unavailable(description) => {
                return write!(f, "rpc error: code = Unavailable desc = {description}");
            }
            Self::Unmapped(text) => return write!(f, "rpc error: code = Unknown desc = {text}"),
            Self::MessageTooLarge(size) => {
                return write!(
                    f,
                    "rpc error: code = ResourceExhausted desc = trying to send message larger than \
                     max ({size} vs. 2097152)"
                );
            }
        };
        f.write_str(text)
    }
}
