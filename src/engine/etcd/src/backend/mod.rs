//! etcd's backend as a file: a bbolt database of ten buckets, as `snapshot save` sends it and a
//! data directory holds it (`server/mvcc/backend`, `go.etcd.io/bbolt`).
//!
//! etcdutl links against the server's own packages for this, and so may `ctl`: what
//! is here works on bytes and must not know a running server. [`Image`] is the format, [`Buckets`]
//! what stands in it; a member's [`State`](super::State) becomes buckets and comes back from them;
//! [`restore`] makes a data directory of a snapshot.

mod check;
mod decode;
mod encode;
mod excerpt;
mod image;
mod layout;
mod legacy;
mod records;
mod resting;
mod restore;
mod send;
mod start;
mod tail;
mod wal;
mod write;

#[cfg(test)]
mod tests;

use bytes::Bytes;
use prost::Message as _;
use sha2::{Digest as _, Sha256};

pub use check::Damage;
pub use decode::{BadBackend, Boot};
pub use encode::{NAMES, bucket, change};
pub use image::{Image, ImageError};
pub use resting::resting;
pub use restore::{DataDir, LOG_NAME, Restore, RestoreError, defragmented, restore};
pub use send::snapshot;
pub use start::{Snapshot, founding};
pub use tail::{Late, Needs, Tail};
pub use write::image_of;

use super::{Manner, api::KeyValue};
use units::{Crc32c, Release, Revision, Set};

/// Bytes of the revision under which a deletion is kept.
const TOMBSTONE: usize = 18;

/// Bytes of the digest that a snapshot ends with.
pub const SHA256_BYTES: usize = 32;

/// One bucket: keys and values in the order of the keys.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Bucket {
    pub name: Bytes,
    /// Its keys and values.
    pub pairs: Vec<(Bytes, Bytes)>,
}

/// All buckets in the order of their names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Buckets(pub Vec<Bucket>);

/// What `snapshot status` tells of a file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Status {
    /// CRC-32C over the buckets' names, keys and values.
    pub hash: u32,
    /// The main revision of the last change.
    pub revision: i64,
    /// Keys in all buckets.
    pub total_key: u64,
    /// Bytes of the database.
    pub total_size: u64,
    /// The version whose layout it has; empty before 3.6.
    pub version: String,
}

impl Buckets {
    /// The pairs of a bucket; none if it is missing.
    pub fn pairs(&self, name: &str) -> &[(Bytes, Bytes)] {
        let found = self.0.iter().find(|bucket| bucket.name == name.as_bytes());
        found.map_or(&[], |bucket| &bucket.pairs)
    }

    /// The value of a key in a bucket.
    pub fn value(&self, name: &str, key: &str) -> Option<&Bytes> {
        let pairs = self.pairs(name);
        let found = pairs.iter().find(|(known, _)| known == key.as_bytes());
        found.map(|(_, value)| value)
    }

    /// That of the releases here which does things as the member did that wrote them last.
    pub fn release(&self) -> Release {
        match self.value("meta", "storageVersion") {
            Some(_) => Release::V3_7,
            None => Release::V3_5,
        }
    }

    fn set(&mut self, name: &'static str, mut pairs: Vec<(Bytes, Bytes)>) {
        pairs.sort();
        let name = Bytes::from_static(name.as_bytes());
        let place = self.0.partition_point(|bucket| bucket.name < name);
        match self.0.get_mut(place).filter(|bucket| bucket.name == name) {
            Some(bucket) => bucket.pairs = pairs,
            None => self.0.insert(place, Bucket { name, pairs }),
        }
    }

    /// CRC-32C over the names, keys and values that `counts`.
    fn hash(&self, counts: impl Fn(&[u8], &[u8]) -> bool) -> u32 {
        let mut hash = Crc32c::default();
        for Bucket { name, pairs } in &self.0 {
            hash.add(name);
            for (key, value) in pairs.iter().filter(|(key, _)| counts(name, key)) {
                hash.add(key).add(value);
            }
        }
        hash.value()
    }

    /// The hash that members tell each other: without how far the log is applied
    /// (`backend.Hash`, `DefaultIgnores`).
    pub fn hash_of_contents(&self) -> u32 {
        let ignored = [&b"consistent_index"[..], b"term", b"storageVersion"];
        self.hash(|name, key| name != b"meta" || !ignored.contains(&key))
    }

    /// Hash, revision and number of keys (`etcdutl/snapshot`, `Status`): 3.5 counts whatever stands
    /// in any bucket, later releases the keys that are there.
    pub fn status(&self, release: Release) -> Status {
        let pairs = self.0.iter().map(|bucket| bucket.pairs.len() as u64);
        let tells = Manner::of(release).tells_storage;
        let version = self.value("meta", "storageVersion").filter(|_| tells);
        let version = version.map(|version| String::from_utf8_lossy(version).into_owned());
        let mut status = Status {
            hash: self.hash(|_, _| true),
            total_key: if tells { self.living() } else { pairs.sum() },
            version: version.unwrap_or_default(),
            ..Status::default()
        };
        if let Some((key, _)) = self.pairs("key").last() {
            status.revision = revision(key).map_or(0, |revision| revision.main.cast_signed());
        }
        status
    }

    /// Keys whose last change is no deletion.
    fn living(&self) -> u64 {
        let mut living = Set::new();
        for (revision, pair) in self.pairs("key") {
            let key = KeyValue::decode(&pair[..]).unwrap_or_default().key;
            if revision.ends_with(b"t") && revision.len() == TOMBSTONE {
                living.remove(&key);
            } else {
                living.insert(key);
            }
        }
        living.len() as u64
    }
}

/// The digest of a snapshot's database.
pub fn sha256(bytes: &[u8]) -> [u8; SHA256_BYTES] {
    Sha256::digest(bytes).into()
}

/// The revision of a key in the bucket `key`: 8 bytes, `_`, 8 bytes (`mvcc/revision.go`).
pub fn revision(key: &[u8]) -> Option<Revision> {
    let main = u64::from_be_bytes(key.get(..8)?.try_into().ok()?);
    let sub = u64::from_be_bytes(key.get(9..17)?.try_into().ok()?);
    Some(Revision {
        main,
        sub: u32::try_from(sub).ok()?,
    })
}

/// The 17 bytes of a revision, its name in the bucket `key`.
pub fn revision_key(revision: Revision) -> [u8; 17] {
    let mut key = [b'_'; 17];
    key[..8].copy_from_slice(&revision.main.to_be_bytes());
    key[9..].copy_from_slice(&u64::from(revision.sub).to_be_bytes());
    key
}
