//! What a log entry says: etcd's `InternalRaftRequest` and `ConfChange`, as protobuf bytes.

use bytes::{Buf, BufMut, Bytes};
use prost::{
    DecodeError, Message,
    encoding::{self, DecodeContext, WireType, message},
};

use super::api::AuthRequest;

/// Who asked, so that the asker recognises its own request when it is applied.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct RequestHeader {
    #[prost(uint64, tag = "1")]
    pub id: u64,
    /// The user that asks; empty for nobody.
    #[prost(string, tag = "2")]
    pub username: String,
    /// The revision of users and roles at which the user was known; 0 for nobody.
    #[prost(uint64, tag = "3")]
    pub auth_revision: u64,
}

/// Raises the cluster version (`membershippb.ClusterVersionSetRequest`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ClusterVersionSet {
    /// The version, e.g. `3.5.0`.
    #[prost(string, tag = "1")]
    pub version: String,
}

/// Begins or ends a downgrade (`membershippb.DowngradeInfoSetRequest`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct DowngradeSet {
    /// Whether it begins.
    #[prost(bool, tag = "1")]
    pub enabled: bool,
    /// The version to go down to.
    #[prost(string, tag = "2")]
    pub version: String,
}

/// A member's name and client URLs (`membershippb.Attributes`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Attributes {
    #[prost(string, tag = "1")]
    pub name: String,
    /// Where clients reach it.
    #[prost(string, repeated, tag = "2")]
    pub client_urls: Vec<String>,
}

/// A member publishes itself (`membershippb.ClusterMemberAttrSetRequest`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct MemberAttributesSet {
    #[prost(uint64, tag = "1")]
    pub member_id: u64,
    /// What it publishes.
    #[prost(message, optional, tag = "2")]
    pub attributes: Option<Attributes>,
}

/// A login whose password was checked (`etcdserverpb.InternalAuthenticateRequest`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct Login {
    /// User.
    #[prost(string, tag = "1")]
    pub name: String,
    /// The letters of the token, which members complete with the entry's index.
    #[prost(string, tag = "3")]
    pub simple_token: String,
}

/// One request agreed on (`etcdserverpb.InternalRaftRequest`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct InternalRequest {
    /// Who asked.
    #[prost(message, optional, tag = "100")]
    pub header: Option<RequestHeader>,
    /// What is to be done. etcd has a field for each; exactly one of them is ever set.
    #[prost(
        oneof = "Act",
        tags = "4, 5, 6, 7, 8, 9, 10, 1000, 1011, 1012, 1013, 1100, 1101, 1102, 1103, 1104, 1105, \
                1106, 1107, 1200, 1201, 1202, 1203, 1204, 1300, 1301, 1302"
    )]
    pub act: Option<Act>,
}

/// What an entry does to the applied state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Act {
    /// Write one key.
    Put(api::PutRequest),
    /// Delete keys.
    DeleteRange(api::DeleteRangeRequest),
    /// Compare, then do one of two lists of operations.
    Txn(api::TxnRequest),
    /// Forget revisions.
    Compaction(api::CompactionRequest),
    /// Create a lease.
    LeaseGrant(api::LeaseGrantRequest),
    /// End a lease.
    LeaseRevoke(api::LeaseRevokeRequest),
    /// Read, raise or lower alarms.
    Alarm(api::AlarmRequest),
    /// Give a token to a user.
    Login(Login),
    /// Read or change users, roles and whether they count. Never [`AuthRequest::Authenticate`].
    Auth(AuthRequest),
    /// Raise the cluster version.
    ClusterVersion(ClusterVersionSet),
    /// Publish a member.
    MemberAttributes(MemberAttributesSet),
    /// Begin or end a downgrade.
    Downgrade(DowngradeSet),
}

impl Act {
    /// Whether it writes to the backend unless it is refused. What reads and writes keys is judged
    /// by the revision instead.
    pub(super) const fn touches(&self) -> bool {
        match self {
            Self::Put(_) | Self::DeleteRange(_) | Self::Txn(_) | Self::Login(_) => false,
            Self::Alarm(ask) => ask.action != api::AlarmAction::Get as i32,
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

    /// Whether the backend's batch ends with it (`ForceCommit`).
    pub(super) const fn commits(&self) -> bool {
        matches!(
            self,
            Self::Compaction(_) | Self::Auth(AuthRequest::Enable | AuthRequest::Disable)
        )
    }
}

/// The fields of `InternalRaftRequest` by hand: what is about users and roles has seventeen, and
/// all take one way. The names are those that prost's derivation calls.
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
            Self::Login(login) => message::encode(LOGIN, login, buf),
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
            Self::Login(login) => message::encoded_len(LOGIN, login),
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
            LOGIN => Self::Login(Message::decode(bytes)?),
            1300 => Self::ClusterVersion(Message::decode(bytes)?),
            1301 => Self::MemberAttributes(Message::decode(bytes)?),
            1302 => Self::Downgrade(Message::decode(bytes)?),
            _ => Self::Auth(auth_from_bytes(tag, bytes)?),
        });
        Ok(())
    }
}

/// The field of a login.
const LOGIN: u32 = 1012;

/// The field of a request about users and roles, and its bytes.
fn auth_to_bytes(request: &AuthRequest) -> (u32, Bytes) {
    let (tag, bytes) = match request {
        AuthRequest::Enable => (1000, Vec::new()),
        AuthRequest::Disable => (1011, Vec::new()),
        // A password is no part of any entry.
        AuthRequest::Authenticate(_) => (LOGIN, Vec::new()),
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
    /// The bytes that go into the log.
    pub fn to_bytes(&self) -> Bytes {
        Bytes::from(self.encode_to_vec())
    }

    /// Reads an entry's bytes; keys and values point into them. `None` for an empty entry.
    #[must_use]
    pub fn from_bytes(data: &Bytes) -> Option<Self> {
        if data.is_empty() {
            None
        } else {
            Self::decode(data.clone()).ok()
        }
    }
}

/// A request of which nothing but the header is read: it may hold thousands of keys.
#[derive(Clone, PartialEq, prost::Message)]
struct Headed {
    #[prost(message, optional, tag = "100")]
    header: Option<RequestHeader>,
}

/// The id of the request that an entry or a proposal is of; 0 if it is of none.
pub fn request_of(kind: raft::EntryKind, data: &Bytes) -> u64 {
    if kind == raft::EntryKind::Normal {
        let headed = Headed::decode(data.clone())
            .ok()
            .and_then(|headed| headed.header);
        return headed.map_or(0, |headed| headed.id);
    }
    ConfChange::decode(data.clone()).map_or(0, |change| change.id)
}

/// A change of the configuration (`raftpb.ConfChange`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ConfChange {
    /// The request's id.
    #[prost(uint64, tag = "1")]
    pub id: u64,
    /// 0 adds a voter, 1 removes, 2 updates, 3 adds a learner.
    #[prost(int32, tag = "2")]
    pub r#type: i32,
    /// The member.
    #[prost(uint64, tag = "3")]
    pub node_id: u64,
    #[prost(message, optional, tag = "4")]
    pub context: Option<api::Member>,
    /// Whether a learner becomes a voter, rather than a stranger a member.
    #[prost(bool, tag = "5")]
    pub is_promote: bool,
}

impl ConfChange {
    /// The removal of a member that no request asked for.
    #[must_use]
    pub fn removal(member: units::NodeId) -> Self {
        Self {
            r#type: 1,
            node_id: member.0,
            ..Self::default()
        }
    }

    /// Reads what stands in the log; nothing where that is no such change.
    pub fn from_bytes(data: &Bytes) -> Option<Self> {
        Self::decode(data.clone()).ok()
    }

    /// What happens to the member.
    pub const fn kind(&self) -> raft::ChangeKind {
        match self.r#type {
            1 => raft::ChangeKind::Remove,
            2 => raft::ChangeKind::Update,
            3 => raft::ChangeKind::AddLearner,
            _ => raft::ChangeKind::AddVoter,
        }
    }

    /// The bytes that go into the log.
    pub fn to_bytes(&self) -> Bytes {
        Bytes::from(self.encode_to_vec())
    }
}

/// The kinds of entry, as pictures and reports name them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordKind {
    /// A membership change.
    ConfChange,
    /// A new leader's empty entry.
    Empty,
    /// A member publishes itself.
    Publish,
    ClusterVersion,
    Put,
    Delete,
    /// A transaction.
    Txn,
    LeaseGrant,
    LeaseRevoke,
    Compaction,
    /// An alarm is asked for, raised or lowered.
    Alarm,
    /// A login, or something about users and roles.
    Auth,
}

impl RecordKind {
    /// What `entry` is for.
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

    fn sample() -> Vec<(u32, Act)> {
        let user = || api::AuthUserNameRequest { name: "u".into() };
        let role = || api::AuthRoleRequest { role: "r".into() };
        let both = || api::AuthUserRoleRequest {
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
            (1104, AuthRequest::UserGrantRole(both())),
            (1105, AuthRequest::UserRevokeRole(both())),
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
        let auth = auth.into_iter().map(|(tag, ask)| (tag, Act::Auth(ask)));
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
    fn entries_are_etcds_fields_and_come_back() {
        for (tag, act) in sample() {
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
    fn an_entry_says_who_asked() {
        let header = RequestHeader {
            id: 1,
            username: "u".to_owned(),
            auth_revision: 5,
        };
        let request = InternalRequest {
            header: Some(header),
            act: Some(Act::Auth(AuthRequest::Enable)),
        };
        // The empty field 1000, then the header's fields 1, 2 and 3 in field 100; etcd writes the
        // two the other way round, which means the same.
        let wanted = [
            b"\xc2\x3e\x00".as_slice(),
            b"\xa2\x06\x07\x08\x01\x12\x01u\x18\x05",
        ];
        assert_eq!(request.to_bytes(), wanted.concat());
    }
}
