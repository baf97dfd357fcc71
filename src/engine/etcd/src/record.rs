//! The payloads of Raft log entries: etcd's `InternalRaftRequest` and `ConfChange`, encoded as
//! protobuf.

use bytes::{Buf, BufMut, Bytes};
use prost::{
    DecodeError, Message,
    encoding::{self, DecodeContext, WireType, message},
};

use super::api::AuthRequest;

/// The ID and user of a request in a log entry. The member that proposed the entry uses the ID to
/// find the waiting client when the entry is applied.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct RequestHeader {
    #[prost(uint64, tag = "1")]
    pub id: u64,
    /// The authenticated user, or empty if there is none.
    #[prost(string, tag = "2")]
    pub username: String,
    /// The auth revision at which the user was authenticated, or 0 if there is no user.
    #[prost(uint64, tag = "3")]
    pub auth_revision: u64,
}

/// A request to set the cluster version (`membershippb.ClusterVersionSetRequest`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ClusterVersionSet {
    /// The version, e.g. `3.5.0`.
    #[prost(string, tag = "1")]
    pub version: String,
}

/// A request to enable or cancel a downgrade (`membershippb.DowngradeInfoSetRequest`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct DowngradeSet {
    /// `true` to enable the downgrade, `false` to cancel it.
    #[prost(bool, tag = "1")]
    pub enabled: bool,
    /// The target version of the downgrade.
    #[prost(string, tag = "2")]
    pub version: String,
}

/// A member's name and client URLs (`membershippb.Attributes`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Attributes {
    #[prost(string, tag = "1")]
    pub name: String,
    /// The URLs on which the member serves clients.
    #[prost(string, repeated, tag = "2")]
    pub client_urls: Vec<String>,
}

/// A request to publish a member's name and client URLs
/// (`membershippb.ClusterMemberAttrSetRequest`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct MemberAttributesSet {
    #[prost(uint64, tag = "1")]
    pub member_id: u64,
    /// The name and client URLs to publish.
    #[prost(message, optional, tag = "2")]
    pub attributes: Option<Attributes>,
}

/// A login whose password has already been verified (`etcdserverpb.InternalAuthenticateRequest`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Login {
    /// The user name.
    #[prost(string, tag = "1")]
    pub name: String,
    /// The random prefix of the token. Members append the entry's index to form the full token.
    #[prost(string, tag = "3")]
    pub simple_token: String,
}

/// The request in a normal Raft log entry (`etcdserverpb.InternalRaftRequest`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct InternalRequest {
    /// The request ID and the user who made the request.
    #[prost(message, optional, tag = "100")]
    pub header: Option<RequestHeader>,
    /// The operation to apply. etcd has a separate field for each operation and sets exactly one of
    /// them.
    #[prost(
        oneof = "Act",
        tags = "4, 5, 6, 7, 8, 9, 10, 1000, 1011, 1012, 1013, 1100, 1101, 1102, 1103, 1104, 1105, \
                1106, 1107, 1200, 1201, 1202, 1203, 1204, 1300, 1301, 1302"
    )]
    pub act: Option<Act>,
}

/// The operation that a log entry performs on the applied state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Act {
    /// Write one key.
    Put(api::PutRequest),
    /// Delete keys.
    DeleteRange(api::DeleteRangeRequest),
    /// Evaluate comparisons, then run either the success or the failure operations.
    Txn(api::TxnRequest),
    /// Compact the key history up to a revision.
    Compaction(api::CompactionRequest),
    /// Create a lease.
    LeaseGrant(api::LeaseGrantRequest),
    /// Revoke a lease and delete its keys.
    LeaseRevoke(api::LeaseRevokeRequest),
    /// List, activate or deactivate alarms.
    Alarm(api::AlarmRequest),
    /// Issue an auth token to a user.
    Login(Login),
    /// Read or change users, roles or whether auth is enabled. Never [`AuthRequest::Authenticate`].
    Auth(AuthRequest),
    /// Set the cluster version.
    ClusterVersion(ClusterVersionSet),
    /// Publish a member's name and client URLs.
    MemberAttributes(MemberAttributesSet),
    /// Enable or cancel a downgrade.
    Downgrade(DowngradeSet),
}

impl Act {
    /// Whether this operation writes to the backend when it succeeds. Key-value operations return
    /// `false`: for those, the caller checks whether the revision changed.
    pub(super) const fn writes_backend(&self) -> bool {
        match self {
            Self::Put(_) | Self::DeleteRange(_) | Self::Txn(_) | Self::Login(_) => false,
            Self::Alarm(request) => request.action != api::AlarmAction::Get as i32,
            Self::Auth(request) => !matches!(
                request,
                AuthRequest::Status
                    | AuthRequest::UserGet(_)
                    | AuthRequest::UserList
                    | AuthRequest::RoleGet(_)
                    | AuthRequest::RoleList
            ),
            Self::Compaction(_)
            | Self::LeaseGrant(_)
            | Self::LeaseRevoke(_)
            | Self::ClusterVersion(_)
            | Self::MemberAttributes(_)
            | Self::Downgrade(_) => true,
        }
    }

    /// Whether this operation commits the backend's batch immediately (`ForceCommit`).
    pub(super) const fn forces_commit(&self) -> bool {
        matches!(
            self,
            Self::Compaction(_) | Self::Auth(AuthRequest::Enable | AuthRequest::Disable)
        )
    }
}

/// A hand-written protobuf `oneof`, because the single `Auth` variant covers many fields of
/// `InternalRaftRequest`. The method names are the ones that prost's derived code calls.
impl Act {
    fn encode(&self, buf: &mut impl BufMut) {
        match self {
            Self::Put(request) => message::encode(4, request, buf),
            Self::DeleteRange(request) => message::encode(5, request, buf),
            Self::Txn(request) => message::encode(6, request, buf),
            Self::Compaction(request) => message::encode(7, request, buf),
            Self::LeaseGrant(request) => message::encode(8, request, buf),
            Self::LeaseRevoke(request) => message::encode(9, request, buf),
            Self::Alarm(request) => message::encode(10, request, buf),
            Self::Login(login) => message::encode(LOGIN_TAG, login, buf),
            Self::Auth(request) => {
                let (tag, bytes) = auth_to_bytes(request);
                encoding::bytes::encode(tag, &bytes, buf);
            }
            Self::ClusterVersion(set) => message::encode(1300, set, buf),
            Self::MemberAttributes(set) => message::encode(1301, set, buf),
            Self::Downgrade(set) => message::encode(1302, set, buf),
        }
    }

    fn encoded_len(&self) -> usize {
        match self {
            Self::Put(request) => message::encoded_len(4, request),
            Self::DeleteRange(request) => message::encoded_len(5, request),
            Self::Txn(request) => message::encoded_len(6, request),
            Self::Compaction(request) => message::encoded_len(7, request),
            Self::LeaseGrant(request) => message::encoded_len(8, request),
            Self::LeaseRevoke(request) => message::encoded_len(9, request),
            Self::Alarm(request) => message::encoded_len(10, request),
            Self::Login(login) => message::encoded_len(LOGIN_TAG, login),
            Self::Auth(request) => {
                let (tag, bytes) = auth_to_bytes(request);
                encoding::bytes::encoded_len(tag, &bytes)
            }
            Self::ClusterVersion(set) => message::encoded_len(1300, set),
            Self::MemberAttributes(set) => message::encoded_len(1301, set),
            Self::Downgrade(set) => message::encoded_len(1302, set),
        }
    }

    fn merge(
        field: &mut Option<Self>,
        tag: u32,
        wire: WireType,
        buf: &mut impl Buf,
        context: DecodeContext,
    ) -> Result<(), DecodeError> {
        let mut bytes = Bytes::new();
        encoding::bytes::merge(wire, &mut bytes, buf, context)?;
        *field = Some(match tag {
            4 => Self::Put(Message::decode(bytes)?),
            5 => Self::DeleteRange(Message::decode(bytes)?),
            6 => Self::Txn(Message::decode(bytes)?),
            7 => Self::Compaction(Message::decode(bytes)?),
            8 => Self::LeaseGrant(Message::decode(bytes)?),
            9 => Self::LeaseRevoke(Message::decode(bytes)?),
            10 => Self::Alarm(Message::decode(bytes)?),
            LOGIN_TAG => Self::Login(Message::decode(bytes)?),
            1300 => Self::ClusterVersion(Message::decode(bytes)?),
            1301 => Self::MemberAttributes(Message::decode(bytes)?),
            1302 => Self::Downgrade(Message::decode(bytes)?),
            _ => Self::Auth(auth_from_bytes(tag, bytes)?),
        });
        Ok(())
    }
}

/// The field number of a login in `InternalRaftRequest`.
const LOGIN_TAG: u32 = 1012;

/// Returns the `InternalRaftRequest` field number and the encoded body of an auth request.
fn auth_to_bytes(request: &AuthRequest) -> (u32, Bytes) {
    let (tag, bytes) = match request {
        AuthRequest::Enable => (1000, Vec::new()),
        AuthRequest::Disable => (1011, Vec::new()),
        // A plaintext password must never be written to the log.
        AuthRequest::Authenticate(_) => (LOGIN_TAG, Vec::new()),
        AuthRequest::Status => (1013, Vec::new()),
        AuthRequest::UserAdd(request) => (1100, request.encode_to_vec()),
        AuthRequest::UserDelete(request) => (1101, request.encode_to_vec()),
        AuthRequest::UserGet(request) => (1102, request.encode_to_vec()),
        AuthRequest::UserChangePassword(request) => (1103, request.encode_to_vec()),
        AuthRequest::UserGrantRole(request) => (1104, request.encode_to_vec()),
        AuthRequest::UserRevokeRole(request) => (1105, request.encode_to_vec()),
        AuthRequest::UserList => (1106, Vec::new()),
        AuthRequest::RoleList => (1107, Vec::new()),
        AuthRequest::RoleAdd(request) => (1200, request.encode_to_vec()),
        AuthRequest::RoleDelete(request) => (1201, request.encode_to_vec()),
        AuthRequest::RoleGet(request) => (1202, request.encode_to_vec()),
        AuthRequest::RoleGrantPermission(request) => (1203, request.encode_to_vec()),
        AuthRequest::RoleRevokePermission(request) => (1204, request.encode_to_vec()),
    };
    (tag, bytes.into())
}

fn auth_from_bytes(tag: u32, bytes: Bytes) -> Result<AuthRequest, DecodeError> {
    Ok(match tag {
        1000 => AuthRequest::Enable,
        1011 => AuthRequest::Disable,
        1100 => AuthRequest::UserAdd(Message::decode(bytes)?),
        1101 => AuthRequest::UserDelete(Message::decode(bytes)?),
        1102 => AuthRequest::UserGet(Message::decode(bytes)?),
        1103 => AuthRequest::UserChangePassword(Message::decode(bytes)?),
        1104 => AuthRequest::UserGrantRole(Message::decode(bytes)?),
        1105 => AuthRequest::UserRevokeRole(Message::decode(bytes)?),
        1106 => AuthRequest::UserList,
        1107 => AuthRequest::RoleList,
        1200 => AuthRequest::RoleAdd(Message::decode(bytes)?),
        1201 => AuthRequest::RoleDelete(Message::decode(bytes)?),
        1202 => AuthRequest::RoleGet(Message::decode(bytes)?),
        1203 => AuthRequest::RoleGrantPermission(Message::decode(bytes)?),
        1204 => AuthRequest::RoleRevokePermission(Message::decode(bytes)?),
        _ => AuthRequest::Status,
    })
}

impl InternalRequest {
    /// Encodes the request as the data of a log entry.
    pub fn to_bytes(&self) -> Bytes {
        Bytes::from(self.encode_to_vec())
    }

    /// Decodes the data of a log entry without copying keys and values. Returns `None` if the data
    /// is empty or malformed.
    #[must_use]
    pub fn from_bytes(data: &Bytes) -> Option<Self> {
        if data.is_empty() {
            None
        } else {
            Self::decode(data.clone()).ok()
        }
    }
}

/// A view of a log entry's request that has only the header. Decoding into this type skips the
/// body, which may hold thousands of keys.
#[derive(Clone, PartialEq, prost::Message)]
struct HeaderOnlyRequest {
    #[prost(message, optional, tag = "100")]
    header: Option<RequestHeader>,
}

/// Returns the request ID in the data of an entry or proposal, or 0 if it has none.
pub fn request_id_of(kind: raft::EntryKind, data: &Bytes) -> u64 {
    if kind == raft::EntryKind::Normal {
        let headed = HeaderOnlyRequest::decode(data.clone())
            .ok()
            .and_then(|headed| headed.header);
        return headed.map_or(0, |headed| headed.id);
    }
    ConfChange::decode(data.clone()).map_or(0, |change| change.id)
}

/// A membership change (`raftpb.ConfChange`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ConfChange {
    /// The request ID.
    #[prost(uint64, tag = "1")]
    pub id: u64,
    /// The change type: 0 adds a voter, 1 removes a member, 2 updates a member and 3 adds a
    /// learner.
    #[prost(int32, tag = "2")]
    pub r#type: i32,
    /// The ID of the affected member.
    #[prost(uint64, tag = "3")]
    pub node_id: u64,
    #[prost(message, optional, tag = "4")]
    pub context: Option<api::Member>,
    /// Whether the change promotes a learner instead of adding a new member.
    #[prost(bool, tag = "5")]
    pub is_promote: bool,
}

impl ConfChange {
    /// Creates a change that removes `member` and belongs to no client request.
    #[must_use]
    pub fn removal(member: units::NodeId) -> Self {
        Self {
            r#type: 1,
            node_id: member.0,
            ..Self::default()
        }
    }

    /// Decodes the data of a log entry. Returns `None` if it is not a valid `ConfChange`.
    pub fn from_bytes(data: &Bytes) -> Option<Self> {
        Self::decode(data.clone()).ok()
    }

    /// Returns the change type as an enum.
    pub const fn kind(&self) -> raft::ChangeKind {
        match self.r#type {
            1 => raft::ChangeKind::Remove,
            2 => raft::ChangeKind::Update,
            3 => raft::ChangeKind::AddLearner,
            _ => raft::ChangeKind::AddVoter,
        }
    }

    /// Encodes the change as the data of a log entry.
    pub fn to_bytes(&self) -> Bytes {
        Bytes::from(self.encode_to_vec())
    }
}

/// The kind of a log entry, as shown in diagrams and reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordKind {
    /// A membership change.
    ConfChange,
    /// A new leader's empty entry.
    Empty,
    /// An entry that publishes a member's name and client URLs.
    Publish,
    ClusterVersion,
    Put,
    Delete,
    /// A transaction.
    Txn,
    LeaseGrant,
    LeaseRevoke,
    Compaction,
    /// An entry that lists, activates or deactivates alarms.
    Alarm,
    /// A login, or a request about users, roles or auth settings.
    Auth,
}

impl RecordKind {
    /// Classifies a log entry by decoding its data.
    pub fn of(entry: &raft::Entry) -> Self {
        if entry.kind != raft::EntryKind::Normal {
            return Self::ConfChange;
        }
        let Some(request) = InternalRequest::from_bytes(&entry.data) else {
            return Self::Empty;
        };
        match request.act {
            Some(Act::Put(_)) => Self::Put,
            Some(Act::DeleteRange(_)) => Self::Delete,
            Some(Act::Txn(_)) => Self::Txn,
            Some(Act::Compaction(_)) => Self::Compaction,
            Some(Act::Alarm(_)) => Self::Alarm,
            Some(Act::LeaseGrant(_)) => Self::LeaseGrant,
            Some(Act::LeaseRevoke(_)) => Self::LeaseRevoke,
            Some(Act::ClusterVersion(_) | Act::Downgrade(_)) => Self::ClusterVersion,
            Some(Act::MemberAttributes(_)) => Self::Publish,
            Some(Act::Login(_) | Act::Auth(_)) => Self::Auth,
            None => Self::Empty,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sample_operations() -> Vec<(u32, Act)> {
        let user = || api::AuthUserNameRequest { name: "u".into() };
        let role = || api::AuthRoleRequest { role: "r".into() };
        let user_and_role = || api::AuthUserRoleRequest {
            user: "u".into(),
            role: "r".into(),
        };
        let auth = [
            (1000, AuthRequest::Enable),
            (1011, AuthRequest::Disable),
            (1013, AuthRequest::Status),
            (
                1100,
                AuthRequest::UserAdd(api::AuthUserAddRequest::default()),
            ),
            (1101, AuthRequest::UserDelete(user())),
            (1102, AuthRequest::UserGet(user())),
            (
                1103,
                AuthRequest::UserChangePassword(api::AuthUserChangePasswordRequest::default()),
            ),
            (1104, AuthRequest::UserGrantRole(user_and_role())),
            (1105, AuthRequest::UserRevokeRole(user_and_role())),
            (1106, AuthRequest::UserList),
            (1107, AuthRequest::RoleList),
            (1200, AuthRequest::RoleAdd(role())),
            (1201, AuthRequest::RoleDelete(role())),
            (1202, AuthRequest::RoleGet(role())),
            (
                1203,
                AuthRequest::RoleGrantPermission(api::AuthRoleGrantPermissionRequest::default()),
            ),
            (
                1204,
                AuthRequest::RoleRevokePermission(api::AuthRoleRevokePermissionRequest::default()),
            ),
        ];
        let login = Login {
            name: "u".into(),
            simple_token: "abc".into(),
        };
        let auth = auth
            .into_iter()
            .map(|(tag, request)| (tag, Act::Auth(request)));
        auth.chain([
            (4, Act::Put(api::PutRequest::default())),
            (7, Act::Compaction(api::CompactionRequest::default())),
            (10, Act::Alarm(api::AlarmRequest::default())),
            (1012, Act::Login(login)),
            (1300, Act::ClusterVersion(ClusterVersionSet::default())),
            (1302, Act::Downgrade(DowngradeSet::default())),
        ])
        .collect()
    }

    #[test]
    fn requests_use_etcd_field_numbers_and_round_trip() {
        for (tag, act) in sample_operations() {
            let request = InternalRequest {
                header: None,
                act: Some(act),
            };
            let bytes = request.to_bytes();
            assert_eq!(bytes.len(), request.encoded_len());
            let key = encoding::decode_varint(&mut bytes.clone());
            assert_eq!(key, Ok(u64::from(tag) << 3 | 2), "{request:?}");
            assert_eq!(InternalRequest::from_bytes(&bytes), Some(request));
        }
    }

    #[test]
    fn request_header_encodes_id_user_and_auth_revision() {
        let header = RequestHeader {
            id: 1,
            username: "u".to_owned(),
            auth_revision: 5,
        };
        let request = InternalRequest {
            header: Some(header),
            act: Some(Act::Auth(AuthRequest::Enable)),
        };
        // First the empty field 1000, then field 100 with the header's fields 1, 2 and 3. etcd
        // writes the two in the opposite order, which is equivalent in protobuf.
        let expected = [
            b"\xc2\x3e\x00".as_slice(),
            b"\xa2\x06\x07\x08\x01\x12\x01u\x18\x05",
        ];
        assert_eq!(request.to_bytes(), expected.concat());
    }
}
