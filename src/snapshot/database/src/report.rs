//! The summary report of a database: what takes up its space, and how to reclaim it.

use serde::{Deserialize, Serialize};

use crate::{Damage, KeyRow, advice::Step, reading::MAX_SMALL_BUCKET_PAGES};

/// A summary of the contents and health of an etcd database.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Report {
    pub file_bytes: u64,
    /// The breakdown of the file's size. The parts add up to `file_bytes`.
    pub space: SpaceUsage,
    /// The usage of leases, roles and users. Their bytes are part of `space.rest`.
    #[serde(default)]
    pub records: Records,
    /// Whether the scan is complete. Until then, the byte and key counts are estimates.
    pub exact: bool,
    /// The progress of the scan, as a page position out of `pages`.
    pub pages_read: u64,
    pub pages: u64,
    /// The etcd release that last wrote the database, such as `3.5`. It is empty if unknown.
    pub release: String,
    pub revision: u64,
    /// The revision of the last compaction, or 0 if there has been none.
    pub compacted: u64,
    pub digest: Digest,
    pub alarms: Vec<Alarm>,
    /// The estimated time of the snapshot in Unix seconds, taken from the latest timestamp found in
    /// its objects.
    pub saved_at: Option<u64>,
    /// The time from the last compaction to the last write, over which write rates are averaged.
    #[serde(default)]
    pub history_seconds: Option<u64>,
    /// The number of live keys.
    pub keys: u64,
    /// The number of stored changes, including deletions.
    pub revisions: u64,
    pub tombstones: u64,
    /// The number of changes that are in the member's WAL but not yet in its database.
    #[serde(default)]
    pub in_log: u64,
    /// The key groups, sorted by total size with the largest first.
    pub groups: Vec<Group>,
    /// The keys with the most stored revisions, in descending order.
    pub busiest: Vec<KeyRow>,
    /// The `managedFields` manager that last wrote the busiest key.
    pub busiest_writer: Option<String>,
    /// The keys with the largest current values, in descending order. The size in each row covers
    /// only the current value.
    #[serde(default)]
    pub largest: Vec<KeyRow>,
    pub leases: Vec<LeaseRow>,
    #[serde(default)]
    pub leases_without_keys: u64,
    pub advice: Vec<Advice>,
    /// The damage found in the database or its WAL. The rest of the report covers the readable
    /// parts.
    pub damage: Vec<Damage>,
}

impl Report {
    /// Returns whether the database file itself is damaged, as opposed to the member's log.
    pub fn is_damaged(&self) -> bool {
        self.digest == Digest::Wrong || self.damage.iter().any(|damage| *damage != Damage::Log)
    }

    /// Returns whether no damage was found, in the database or in the member's log.
    pub fn is_intact(&self) -> bool {
        self.digest != Digest::Wrong && self.damage.is_empty()
    }

    /// Returns whether there are too many leases, roles or users to read them all.
    pub(crate) fn has_unread_records(&self) -> bool {
        let page_bytes = self
            .file_bytes
            .checked_div(self.pages)
            .filter(|bytes| *bytes > 0);
        let limit = page_bytes.map_or(u64::MAX, |bytes| {
            (MAX_SMALL_BUCKET_PAGES as u64) << bytes.ilog2()
        });
        let Records {
            leases,
            roles,
            users,
        } = self.records;
        [leases, roles, users]
            .iter()
            .any(|usage| usage.bytes > limit)
    }

    /// Returns the size shown as "other" in the report: `space.rest` minus the bytes of leases,
    /// roles and users.
    pub const fn other_bytes(&self) -> u64 {
        self.space.rest.saturating_sub(self.records.bytes())
    }
}

/// The counts and sizes of the records other than keys that clients can store in etcd: leases,
/// roles and users.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Records {
    pub leases: Usage,
    pub roles: Usage,
    pub users: Usage,
}

impl Records {
    /// Returns the combined size of the leases, roles and users.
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

/// A breakdown of a database file's size by what the bytes are used for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct SpaceUsage {
    /// The bytes used by the current values of live keys.
    pub live: u64,
    /// The bytes used by superseded values and tombstones, which a compaction frees.
    pub history: u64,
    /// The bytes of page headers and unused space in the leaf pages of the `key` bucket.
    pub waste: u64,
    /// The bytes in pages that no bucket uses, which a defragmentation frees.
    pub free: u64,
    /// The bytes in branch pages, other buckets and meta pages, and after the last page.
    pub rest: u64,
}

/// The verification status of the SHA-256 at the end of a snapshot.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Digest {
    /// The file has no digest, as is normal for a member's own database file.
    #[default]
    None,
    Unchecked,
    /// The digest is being verified.
    Checking,
    Right,
    Wrong,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Alarm {
    /// The ID of the member that raised the alarm, in hex.
    pub member: String,
    /// The alarm type, either `NOSPACE` or `CORRUPT`.
    pub alarm: String,
}

/// Totals for a group of keys: one Kubernetes resource, or other keys with a common prefix.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Group {
    pub prefix: String,
    /// The resource name as `kubectl get` accepts it, or empty for keys outside Kubernetes.
    pub resource: String,
    pub bytes: u64,
    pub revisions: u64,
    pub keys: u64,
    pub live_bytes: u64,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct LeaseRow {
    /// The lease ID in hex, as etcdctl prints it.
    pub id: String,
    pub ttl_seconds: i64,
    pub keys: u64,
    /// The estimated expiry time in Unix seconds, assuming that the lease is never renewed.
    pub ends_at: Option<u64>,
}

/// A recommended command, with the predicted database size after running it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Advice {
    pub step: Step,
    pub line: String,
    /// The predicted total size of the database after the command.
    pub leaves_bytes: u64,
    /// The predicted size in use after the command.
    pub leaves_in_use_bytes: u64,
}
