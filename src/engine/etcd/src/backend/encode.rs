//! From a member's state to etcd's buckets, byte for byte as its release writes them. It must not
//! know how buckets lie in a file.

use bytes::Bytes;
use prost::Message as _;

use super::{Buckets, revision, revision_key};
use crate::{
    State,
    api::{KeyValue, Member},
    store::Change,
};
use units::NodeId;

/// Every bucket that a 3.5 server makes when it starts.
pub const NAMES: [&str; 10] = [
    "alarm",
    "auth",
    "authRoles",
    "authUsers",
    "cluster",
    "key",
    "lease",
    "members",
    "members_removed",
    "meta",
];

/// A lease as its bucket holds it (`leasepb.Lease`).
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub(super) struct Lease {
    #[prost(int64, tag = "1")]
    pub(super) id: i64,
    #[prost(int64, tag = "2")]
    pub(super) ttl: i64,
}

/// What stands in one bucket of a state, in any order.
#[must_use]
pub fn bucket(state: &State, name: &str) -> Vec<(Bytes, Bytes)> {
    let auth = &state.auth;
    match name {
        "alarm" => {
            let alarms = state.alarms.iter();
            alarms
                .map(|alarm| (alarm.encode_to_vec().into(), Bytes::new()))
                .collect()
        }
        "auth" => switch(state),
        "authRoles" => {
            let roles = auth.roles.iter();
            roles
                .map(|(name, role)| (own(name), role.encode_to_vec().into()))
                .collect()
        }
        "authUsers" => {
            let users = auth.users.iter();
            users
                .map(|(name, user)| (own(name), user.encode_to_vec().into()))
                .collect()
        }
        "cluster" => versions(state),
        "key" => {
            let changes = state.store.revisions(0..=u64::MAX);
            changes
                .filter(|change| !change.compacted())
                .map(|each| change(&each))
                .collect()
        }
        "lease" => leases(state),
        "members" => state.stored.values().map(stored_member).collect(),
        "members_removed" => {
            let removed = state.removed.iter();
            removed
                .map(|id| (member_key(*id), Bytes::from_static(b"removed")))
                .collect()
        }
        "meta" => meta(state),
        _ => Vec::new(),
    }
}

impl Buckets {
    /// The buckets of a state.
    #[must_use]
    pub fn of(state: &State) -> Self {
        let mut buckets = Self::default();
        for name in NAMES {
            buckets.set(name, bucket(state, name));
        }
        buckets
    }

    /// Lets the store go on so many revisions later, with nothing of before to look at: whoever
    /// remembers more than the snapshot is told so (`unsafeBumpBucketsRevision`).
    pub(super) fn bump(&mut self, by: u64) {
        let mut keys = self.pairs("key").to_vec();
        let last = keys.last().and_then(|(key, _)| revision(key));
        let main = last.map_or(0, |last| last.main).saturating_add(by);
        let latest = own(revision_key(units::Revision { main, sub: 0 }));
        keys.push((latest.clone(), Bytes::new()));
        self.set("key", keys);
        let mut meta = self.pairs("meta").to_vec();
        meta.retain(|(key, _)| key != "scheduledCompactRev");
        meta.push((Bytes::from_static(b"scheduledCompactRev"), latest));
        self.set("meta", meta);
    }

    /// Makes these the members, as a restored member begins with them.
    pub(super) fn set_members(&mut self, members: &[Member]) {
        self.set("members", members.iter().map(stored_member).collect());
        self.set("members_removed", Vec::new());
    }

    /// Sets up to which entry the backend is consistent, and that entry's term.
    pub(super) fn set_consistent(&mut self, index: u64, term: u64) {
        let mut pairs = self.pairs("meta").to_vec();
        pairs.retain(|(key, _)| !matches!(key.as_ref(), b"consistent_index" | b"term"));
        pairs.push((
            Bytes::from_static(b"consistent_index"),
            own(index.to_be_bytes()),
        ));
        pairs.push((Bytes::from_static(b"term"), own(term.to_be_bytes())));
        self.set("meta", pairs);
    }
}

fn own(bytes: impl AsRef<[u8]>) -> Bytes {
    Bytes::copy_from_slice(bytes.as_ref())
}

/// Whether authentication is on.
fn switch(state: &State) -> Vec<(Bytes, Bytes)> {
    let auth = &state.auth;
    let revision = own(auth.revision.to_be_bytes());
    let mut pairs = vec![(Bytes::from_static(b"authRevision"), revision)];
    // It is written when it changes first: enabling leaves the revision, disabling raises it.
    if auth.enabled || auth.switched {
        let enabled = own([u8::from(auth.enabled)]);
        pairs.push((Bytes::from_static(b"authEnabled"), enabled));
    }
    pairs
}

fn versions(state: &State) -> Vec<(Bytes, Bytes)> {
    let version = state.cluster_version.iter();
    let version = version.map(|version| {
        (
            Bytes::from_static(b"clusterVersion"),
            version.clone().into(),
        )
    });
    let downgrade = state.downgrade.iter().map(|target| {
        let enabled = !target.is_empty();
        let json = format!("{{\"target-version\":\"{target}\",\"enabled\":{enabled}}}");
        (Bytes::from_static(b"downgrade"), json.into())
    });
    version.chain(downgrade).collect()
}

/// A change as the bucket `key` has it.
#[must_use]
pub fn change(change: &Change<'_>) -> (Bytes, Bytes) {
    let mut key = revision_key(change.revision()).to_vec();
    let mut pair = change.event().kv.unwrap_or_default();
    if change.tombstone() {
        key.push(b't');
        pair = KeyValue {
            key: pair.key,
            ..KeyValue::default()
        };
    }
    if pair.key.is_empty() {
        // What [`Buckets::bump`] left.
        return (key.into(), Bytes::new());
    }
    (key.into(), pair.encode_to_vec().into())
}

fn leases(state: &State) -> Vec<(Bytes, Bytes)> {
    let leases = state.lessor.iter();
    let pair = leases.map(|(id, lease)| {
        let (id, ttl) = (id.0, lease.ttl);
        (
            own(id.to_be_bytes()),
            Lease { id, ttl }.encode_to_vec().into(),
        )
    });
    pair.collect()
}

/// A member's key in its bucket: the id in hex, without zeros in front.
fn member_key(id: NodeId) -> Bytes {
    id.to_string().into()
}

fn stored_member(member: &Member) -> (Bytes, Bytes) {
    (member_key(NodeId(member.id)), member_json(member).into())
}

/// A member as JSON, its fields in the order of `membership.Member`.
pub(super) fn member_json(member: &Member) -> String {
    let mut json = format!(
        "{{\"id\":{},\"peerURLs\":{}",
        member.id,
        list(&member.peer_urls)
    );
    if member.is_learner {
        json.push_str(",\"isLearner\":true");
    }
    if !member.name.is_empty() {
        json.push_str(",\"name\":");
        json.push_str(&text(&member.name));
    }
    if !member.client_urls.is_empty() {
        json.push_str(",\"clientURLs\":");
        json.push_str(&list(&member.client_urls));
    }
    json.push('}');
    json
}

fn list(texts: &[String]) -> String {
    let texts: Vec<String> = texts.iter().map(|word| text(word)).collect();
    format!("[{}]", texts.join(","))
}

/// A string as Go's JSON writes it: also what HTML could take for its own is escaped.
pub(super) fn text(text: &str) -> String {
    let mut json = serde_json::Value::from(text).to_string();
    for (plain, escaped) in [('<', "\\u003c"), ('>', "\\u003e"), ('&', "\\u0026")] {
        if json.contains(plain) {
            json = json.replace(plain, escaped);
        }
    }
    json
}

fn meta(state: &State) -> Vec<(Bytes, Bytes)> {
    let configuration = &state.configuration;
    let ids = |name: &str, ids: &[NodeId]| {
        let numbers: Vec<String> = ids.iter().map(|id| id.0.to_string()).collect();
        match ids {
            [] => String::new(),
            _ => format!("\"{name}\":[{}],", numbers.join(",")),
        }
    };
    let conf_state = format!(
        "{{{}{}{}{}\"auto_leave\":{}}}",
        ids("voters", &configuration.voters.incoming),
        ids("learners", &configuration.learners),
        ids("voters_outgoing", &configuration.voters.outgoing),
        ids("learners_next", &configuration.learners_next),
        configuration.auto_leave
    );
    let mut pairs = vec![
        (Bytes::from_static(b"confState"), conf_state.into()),
        (
            Bytes::from_static(b"consistent_index"),
            own(state.applied.0.to_be_bytes()),
        ),
        (Bytes::from_static(b"term"), own(state.term.0.to_be_bytes())),
    ];
    if let Ok(main) = u64::try_from(state.store.compacted()) {
        let revision = revision_key(units::Revision { main, sub: 0 });
        pairs.push((Bytes::from_static(b"scheduledCompactRev"), own(revision)));
        pairs.push((Bytes::from_static(b"finishedCompactRev"), own(revision)));
    }
    let version = state.cluster_version.iter();
    let version = version.filter(|_| state.manner().tells_storage);
    pairs.extend(version.map(|version| {
        (
            Bytes::from_static(b"storageVersion"),
            version.clone().into(),
        )
    }));
    pairs
}
