//! Decodes a data directory into a member's applied state and the starting point of its log. This
//! module does no file I/O: the caller passes in the file contents.

use bytes::Bytes;
use prost::Message as _;

use super::{Buckets, Image, encode::Lease, revision, wal};
use crate::{
    State,
    api::{AlarmMember, KeyValue, Member},
    auth::{Auth, Role, User},
    lease::Lessor,
    store::Store,
};
use raft::{Configuration, HardState};
use units::{Index, LeaseId, Micros, NodeId, Term, sentences};

sentences! {
    /// Why a member can't start from a data directory or snapshot.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum BadBackend;

    Database "cannot read the database file member/snap/db", "无法读取数据库文件 member/snap/db";
    Log "cannot read the write-ahead log (WAL)", "无法读取 WAL";
    Snapshot
        "not a valid etcd snapshot; run etcdutl snapshot status FILE for details",
        "不是有效的 etcd 快照；运行 etcdutl snapshot status FILE 查看详情";
    /// The member has already run, and the simulator can't replay its WAL entries.
    Ran
        "the write-ahead log (WAL) has entries after its last snapshot, which the simulator \
         cannot replay",
        "WAL 在最后一个快照之后还有条目，模拟器无法重放这些条目";
    Contents
        "cannot read the keys or the member list from the database",
        "无法读取数据库中的 key 或成员列表";
}

/// The identity, Raft state and applied state that a member starts from.
#[derive(Clone, Debug)]
pub struct Boot {
    /// The member's ID.
    pub id: NodeId,
    /// The cluster ID.
    pub cluster: u64,
    /// The member's name and peer URLs.
    pub member: Member,
    /// The persisted Raft term, vote and commit index.
    pub hard_state: HardState,
    /// The index and term of the snapshot. The log continues after this entry.
    pub start: (Index, Term),
    /// The applied state as of the entry in `start`.
    pub state: State,
}

impl Boot {
    /// Decodes a member's starting state from its database and write-ahead log.
    ///
    /// # Errors
    /// Returns [`BadBackend`] if either file is unreadable, or if the log has entries after its
    /// last snapshot.
    pub fn read(database: Bytes, log: &[u8], minimum_ttl: i64) -> Result<Self, BadBackend> {
        let image = Image::open(database).map_err(|_| BadBackend::Database)?;
        let buckets = image.read().map_err(|_| BadBackend::Database)?;
        let summary = wal::read_summary(log).ok_or(BadBackend::Log)?;
        if summary.has_entries_after_snapshot {
            return Err(BadBackend::Ran);
        }
        let configuration = Configuration::from_voters(summary.voters.iter().map(|id| NodeId(*id)));
        let start = (Index(summary.index), Term(summary.snapshot_term));
        let state = buckets.decode_state(configuration, start, minimum_ttl);
        let mut state = state.ok_or(BadBackend::Contents)?;
        state.rewrite_backend(image.meta.high_water);
        let id = NodeId(summary.member);
        let member = state.stored_members.get(&id).cloned();
        Ok(Self {
            id,
            cluster: summary.cluster,
            member: member.ok_or(BadBackend::Contents)?,
            hard_state: HardState {
                term: Term(summary.term),
                vote: NodeId(summary.vote),
                commit: start.0,
            },
            start,
            state,
        })
    }
}

impl Buckets {
    pub(super) fn decode_state(
        &self,
        configuration: Configuration,
        (index, term): (Index, Term),
        minimum_ttl: i64,
    ) -> Option<State> {
        let mut state = State::new(configuration, minimum_ttl);
        let changes: Option<Vec<_>> = self.pairs("key").iter().map(decode_change).collect();
        let compacted = ["finishedCompactRev", "scheduledCompactRev"].map(|key| {
            let value = self.value("meta", key);
            value
                .and_then(|value| revision(value))
                .map_or(0, |revision| revision.main)
        });
        let compacted = compacted.into_iter().max().unwrap_or(0);
        state.store = Store::restore(changes?.into_iter(), compacted)?;
        state.first_origin = state.store.revision() + 1;
        self.restore_leases(&mut state.lessor, &state.store);
        state.auth = self.decode_auth()?;
        for (alarm, _) in self.pairs("alarm") {
            state.insert_alarm(AlarmMember::decode(alarm.clone()).ok()?);
        }
        for (_, value) in self.pairs("members") {
            let member = member(value)?;
            state.stored_members.insert(NodeId(member.id), member);
        }
        state.members = state.stored_members.clone();
        for (key, _) in self.pairs("members_removed") {
            let key = std::str::from_utf8(key).ok()?;
            let id = u64::from_str_radix(key, 16).ok()?;
            state.removed.insert(NodeId(id));
        }
        let version = self.value("cluster", "clusterVersion");
        let version = version.map(|version| String::from_utf8_lossy(version).into_owned());
        state.cluster_version = version;
        state.downgrade = self.value("cluster", "downgrade").map(|json| {
            let json = serde_json::from_slice(json).unwrap_or(serde_json::Value::Null);
            json["target-version"]
                .as_str()
                .unwrap_or_default()
                .to_owned()
        });
        (state.applied, state.term) = (index, term);
        Some(state)
    }

    /// Decodes the users, the roles and whether authentication is enabled. Returns `None` if a
    /// record is malformed.
    fn decode_auth(&self) -> Option<Auth> {
        let mut auth = Auth::default();
        if let Some(enabled) = self.value("auth", "authEnabled") {
            auth.enabled = enabled.first() == Some(&1);
            auth.switched = true;
        }
        if let Some(revision) = self.value("auth", "authRevision") {
            auth.revision = u64::from_be_bytes(revision.as_ref().try_into().ok()?);
        }
        for (_, value) in self.pairs("authUsers") {
            let user = User::decode(value.clone()).ok()?;
            auth.users.insert(user.name.clone(), user);
        }
        for (_, value) in self.pairs("authRoles") {
            let role = Role::decode(value.clone()).ok()?;
            auth.roles.insert(role.name.clone(), role);
        }
        Some(auth)
    }

    /// Restores the stored leases into `lessor`, and attaches each key in `store` to its lease, as
    /// etcd's `initAndRecover` and `restore` do at startup.
    fn restore_leases(&self, lessor: &mut Lessor, store: &Store) {
        for (_, value) in self.pairs("lease") {
            if let Ok(lease) = Lease::decode(value.as_ref()) {
                // Skip a lease that can't be granted, such as a duplicate or one whose TTL is too
                // large.
                let _granted = lessor.grant(LeaseId(lease.id), lease.ttl, Micros::ZERO);
            }
        }
        for pair in store.pairs(b"\0", b"\0").filter(|pair| pair.lease != 0) {
            let _attached = lessor.attach(LeaseId(pair.lease), &pair.key);
        }
    }
}

/// Decodes one item of the `key` bucket into its revision, its key and its key-value pair. The pair
/// is `None` for a tombstone.
fn decode_change(
    (key, value): &(Bytes, Bytes),
) -> Option<(units::Revision, Bytes, Option<KeyValue>)> {
    let pair = KeyValue::decode(value.clone()).ok()?;
    let tombstone = key.get(17) == Some(&b't');
    Some((
        revision(key)?,
        pair.key.clone(),
        (!tombstone).then_some(pair),
    ))
}

/// Parses a member from its JSON form in the `members` bucket.
fn member(json: &[u8]) -> Option<Member> {
    let value: serde_json::Value = serde_json::from_slice(json).ok()?;
    let string_list = |name: &str| {
        let list = value[name].as_array().into_iter().flatten();
        list.filter_map(|value| value.as_str().map(str::to_owned))
            .collect()
    };
    Some(Member {
        id: value["id"].as_u64()?,
        name: value["name"].as_str().unwrap_or_default().to_owned(),
        peer_urls: string_list("peerURLs"),
        client_urls: string_list("clientURLs"),
        is_learner: value["isLearner"].as_bool().unwrap_or(false),
    })
}
