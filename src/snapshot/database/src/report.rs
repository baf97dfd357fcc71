//! The first screen as a value: what fills a file, and what helps.

use serde::{Deserialize, Serialize};

use crate::{Damage, KeyRow, advice::Step};

/// What stands in an etcd database.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Report {
    pub file_bytes: u64,
    /// Where the file's bytes are; they add up to `file_bytes`.
    pub space: Space,
    /// Leases, roles and users. Their bytes are a part of `space.rest`.
    #[serde(default)]
    pub records: Records,
    /// All pages were looked at; before that, numbers of bytes and keys are estimates.
    pub exact: bool,
    /// How far the walk over all pages is.
    pub pages_read: u64,
    pub pages: u64,
    /// That of the member that wrote it last: `3.5`.
    pub release: String,
    pub revision: u64,
    /// The revision of the last compaction, 0 before the first.
    pub compacted: u64,
    pub digest: Digest,
    pub alarms: Vec<Alarm>,
    /// When it was saved, by the cluster's own clock: Unix time in seconds.
    pub saved_at: Option<u64>,
    /// The time from the last compaction to the last write, over which write rates are averaged.
    #[serde(default)]
    pub history_seconds: Option<u64>,
    /// Keys that are there.
    pub keys: u64,
    /// Changes that are kept, deletions too.
    pub revisions: u64,
    pub tombstones: u64,
    /// Changes that only the member's log has: its database lags behind.
    #[serde(default)]
    pub in_log: u64,
    /// By all their bytes, the largest first.
    pub groups: Vec<Group>,
    /// By the revisions that are kept of them, the most first.
    pub busiest: Vec<KeyRow>,
    /// The program that wrote the first of them last, by Kubernetes' account.
    pub busiest_writer: Option<String>,
    /// By their last values, the largest first: `bytes` has only those.
    #[serde(default)]
    pub largest: Vec<KeyRow>,
    pub leases: Vec<LeaseRow>,
    #[serde(default)]
    pub leases_without_keys: u64,
    pub advice: Vec<Advice>,
    /// What can't be read; the rest is there.
    pub damage: Vec<Damage>,
}

impl Report {
    /// Returns whether the database file itself is damaged, as opposed to the member's log.
    pub fn is_damaged(&self) -> bool {
        self.digest == Digest::Wrong || self.damage.iter().any(|damage| *damage != Damage::Log)
    }

    /// Returns `space.rest` without the bytes of leases, roles and users.
    pub const fn other_bytes(&self) -> u64 {
        self.space.rest.saturating_sub(self.records.bytes())
    }
}

/// What clients can store in etcd besides keys.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Records {
    pub leases: Usage,
    pub roles: Usage,
    pub users: Usage,
}

impl Records {
    /// Returns the bytes of all three together.
    pub const fn bytes(&self) -> u64 {
        self.leases.bytes + self.roles.bytes + self.users.bytes
    }
}

/// The number of records in a bucket, and the bytes of the file that the bucket takes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Usage {
    pub count: u64,
    pub bytes: u64,
}

/// Where the bytes of a file are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Space {
    /// The last values of keys that are there.
    pub live: u64,
    /// Earlier values and deletions, until a compaction.
    pub history: u64,
    /// What pages of keys hold besides.
    pub waste: u64,
    /// Pages that no bucket reaches, until a defragmentation.
    pub free: u64,
    /// Branches, other buckets, meta pages, and what lies behind the last page.
    pub rest: u64,
}

/// The SHA-256 at the end of a snapshot.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Digest {
    /// A member's own file has none.
    #[default]
    None,
    Unchecked,
    /// Somebody reads on to check it.
    Checking,
    Right,
    Wrong,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Alarm {
    /// The member's id in hex.
    pub member: String,
    /// `NOSPACE`, `CORRUPT`.
    pub alarm: String,
}

/// Keys that belong together: a resource of Kubernetes', or what begins alike.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Group {
    pub prefix: String,
    /// As `kubectl get` takes it; empty outside Kubernetes.
    pub resource: String,
    pub bytes: u64,
    pub revisions: u64,
    pub keys: u64,
    pub live_bytes: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct LeaseRow {
    /// In hex, as etcdctl has it.
    pub id: String,
    pub ttl_seconds: i64,
    pub keys: u64,
    /// When it ends, by the cluster's own clock: Unix time in seconds.
    pub ends_at: Option<u64>,
}

/// A line to type, and what it leaves.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Advice {
    pub step: Step,
    pub line: String,
    /// Bytes of the database behind it.
    pub leaves_bytes: u64,
    /// Bytes in use behind it.
    pub leaves_in_use_bytes: u64,
}
