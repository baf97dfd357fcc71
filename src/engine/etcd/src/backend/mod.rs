//! etcd's backend as a file: a bbolt database with ten buckets, as sent by `snapshot save` and
//! stored in a data directory (`server/mvcc/backend`, `go.etcd.io/bbolt`).
//!
//! etcdutl links against the server's packages for this, so `ctl` may use this module too. The code
//! here works on bytes and must not depend on a running server. [`Image`] is the file format and
//! [`Buckets`] is its content. A member's [`State`](super::State) can be converted to and from
//! buckets, and [`restore`] creates a data directory from a snapshot.

mod check;
mod decode;
mod encode;
mod excerpt;
mod export;
mod image;
mod layout;
mod restore;
mod send;
mod start;
mod v2store;
mod wal;
mod wal_reader;
mod wal_tail;
mod write;

#[cfg(test)]
mod tests;

use bytes::Bytes;
use prost::Message as _;
use sha2::{Digest as _, Sha256};

pub use check::Damage;
pub use decode::{BadBackend, Boot};
pub use encode::{BUCKET_NAMES, encode_bucket, encode_change};
pub use export::export_data_dir;
pub use image::{Image, ImageError};
pub use restore::{DataDir, LOG_NAME, Restore, RestoreError, defragmented_copy, restore};
pub use send::snapshot;
pub use start::{Snapshot, bootstrap_empty_cluster};
pub use wal_tail::{RequiredKeys, Tail, TailChanges};
pub use write::encode_database;

use super::{Quirks, api::KeyValue};
use units::{Crc32c, Release, Revision, Set};

/// The length in bytes of a tombstone's key: a 17-byte revision followed by `t`.
const TOMBSTONE_KEY_LEN: usize = 18;

/// The length in bytes of the SHA-256 digest at the end of a snapshot file.
pub const SHA256_BYTES: usize = 32;

/// A bbolt bucket with its name and contents.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bucket {
    pub name: Bytes,
    /// The bucket's key-value pairs, sorted by key.
    pub pairs: Vec<(Bytes, Bytes)>,
}

/// All buckets of a backend database, sorted by name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Buckets(pub Vec<Bucket>);

/// The summary of a snapshot file that `snapshot status` prints.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Status {
    /// The CRC-32C of all bucket names, keys and values.
    pub hash: u32,
    /// The main revision of the last change.
    pub revision: i64,
    /// The number of keys. 3.5 counts the pairs in all buckets, and later releases count live MVCC
    /// keys.
    pub total_key: u64,
    /// The size of the database in bytes.
    pub total_size: u64,
    /// The storage version of the database. Empty before etcd 3.6.
    pub version: String,
}

impl Buckets {
    /// Returns the key-value pairs of the bucket `name`, or an empty slice if there is no such
    /// bucket.
    pub fn pairs(&self, name: &str) -> &[(Bytes, Bytes)] {
        let found = self.0.iter().find(|bucket| bucket.name == name.as_bytes());
        found.map_or(&[], |bucket| &bucket.pairs)
    }

    /// Returns the value of `key` in the bucket `name`.
    pub fn value(&self, name: &str, key: &str) -> Option<&Bytes> {
        let pairs = self.pairs(name);
        let found = pairs
            .iter()
            .find(|(stored_key, _)| stored_key == key.as_bytes());
        found.map(|(_, value)| value)
    }

    /// Returns the simulated release that matches the etcd version that last wrote this database:
    /// 3.7 if it has a storage version, and 3.5 otherwise.
    pub fn detect_release(&self) -> Release {
        match self.value("meta", "storageVersion") {
            Some(_) => Release::V3_7,
            None => Release::V3_5,
        }
    }

    fn set_bucket(&mut self, name: &'static str, mut pairs: Vec<(Bytes, Bytes)>) {
        pairs.sort();
        let name = Bytes::from_static(name.as_bytes());
        let index = self.0.partition_point(|bucket| bucket.name < name);
        match self.0.get_mut(index).filter(|bucket| bucket.name == name) {
            Some(bucket) => bucket.pairs = pairs,
            None => self.0.insert(index, Bucket { name, pairs }),
        }
    }

    /// Returns the CRC-32C of all bucket names and of the pairs that the filter accepts. The filter
    /// receives the bucket name and the key.
    fn hash(&self, include: impl Fn(&[u8], &[u8]) -> bool) -> u32 {
        let mut hash = Crc32c::default();
        for Bucket { name, pairs } in &self.0 {
            hash.add(name);
            for (key, value) in pairs.iter().filter(|(key, _)| include(name, key)) {
                hash.add(key).add(value);
            }
        }
        hash.value()
    }

    /// Returns the backend hash that members compare (`backend.Hash` with `DefaultIgnores`). It
    /// excludes the consistent index, the term and the storage version.
    pub fn hash_of_contents(&self) -> u32 {
        let ignored = [&b"consistent_index"[..], b"term", b"storageVersion"];
        self.hash(|name, key| name != b"meta" || !ignored.contains(&key))
    }

    /// Computes the hash, revision, key count and storage version as `snapshot status` of `release`
    /// does (`Status` in `etcdutl/snapshot`). 3.5 counts the pairs in all buckets, and later
    /// releases count only live keys. `total_size` is left at 0.
    pub fn status(&self, release: Release) -> Status {
        let pairs = self.0.iter().map(|bucket| bucket.pairs.len() as u64);
        let has_storage_version = Quirks::for_release(release).tells_storage;
        let version = self
            .value("meta", "storageVersion")
            .filter(|_| has_storage_version);
        let version = version.map(|version| String::from_utf8_lossy(version).into_owned());
        let mut status = Status {
            hash: self.hash(|_, _| true),
            total_key: if has_storage_version {
                self.count_live_keys()
            } else {
                pairs.sum()
            },
            version: version.unwrap_or_default(),
            ..Status::default()
        };
        if let Some((key, _)) = self.pairs("key").last() {
            status.revision = revision(key).map_or(0, |revision| revision.main.cast_signed());
        }
        status
    }

    /// Returns the number of keys whose latest revision is not a tombstone.
    fn count_live_keys(&self) -> u64 {
        let mut live_keys = Set::new();
        for (revision, pair) in self.pairs("key") {
            let key = KeyValue::decode(&pair[..]).unwrap_or_default().key;
            if revision.ends_with(b"t") && revision.len() == TOMBSTONE_KEY_LEN {
                live_keys.remove(&key);
            } else {
                live_keys.insert(key);
            }
        }
        live_keys.len() as u64
    }
}

/// Returns the SHA-256 digest of `bytes`, as appended to a snapshot's database.
pub fn sha256(bytes: &[u8]) -> [u8; SHA256_BYTES] {
    Sha256::digest(bytes).into()
}

/// Parses a key of the `key` bucket into a revision. The format is an 8-byte main revision, `_`,
/// and an 8-byte sub-revision (`mvcc/revision.go`).
pub fn revision(key: &[u8]) -> Option<Revision> {
    let main = u64::from_be_bytes(key.get(..8)?.try_into().ok()?);
    let sub = u64::from_be_bytes(key.get(9..17)?.try_into().ok()?);
    Some(Revision {
        main,
        sub: u32::try_from(sub).ok()?,
    })
}

/// Encodes a revision as its 17-byte key in the `key` bucket.
pub fn revision_key(revision: Revision) -> [u8; 17] {
    let mut key = [b'_'; 17];
    key[..8].copy_from_slice(&revision.main.to_be_bytes());
    key[9..].copy_from_slice(&u64::from(revision.sub).to_be_bytes());
    key
}
