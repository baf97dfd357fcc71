//! One member's memory and disk: how far each part is, the database's pages, a bucket's bytes and
//! the index of keys. Plain values; see [`super`].

use std::ops::Range;

use bytes::Bytes;

use etcd::PageKind;
use units::{Index, Revision};

/// What to look at.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StorageSight {
    /// The member's place.
    pub member: usize,
    pub bucket: &'static str,
    /// The change that must be in sight.
    pub at: Option<(Bytes, Revision)>,
}

/// A member's memory and disk.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Storage {
    /// Whether a process runs: without one there is no memory.
    pub runs: bool,
    pub reach: Reach,
    pub file: DatabaseFile,
    /// Name and number of keys of each bucket.
    pub buckets: Vec<(&'static str, usize)>,
    /// A part of the bucket that was asked for, and how many keys stand before it.
    pub rows: Vec<BucketRow>,
    pub before: usize,
    /// A part of the index of keys, and how many keys it has.
    pub tree: Vec<TreeKey>,
    pub keys: usize,
}

/// How far each part is, by the index of an entry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Reach {
    /// The first entry that the log on disk still has.
    pub first: Index,
    /// The last one that the database's file holds (`consistent_index`).
    pub file: Index,
    /// The last one applied in memory.
    pub memory: Index,
    /// The last one in the log that is safe from a power failure.
    pub synced: Index,
    /// The last one written to the log.
    pub written: Index,
}

/// The database's file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DatabaseFile {
    /// Pages of 4 KiB.
    pub pages: u64,
    /// So many of them in each cell of the map.
    pub each: u64,
    /// What most pages of each cell are for.
    pub cells: Vec<PageKind>,
    /// How many pages are for what.
    pub uses: [(PageKind, u64); 4],
}

/// A key and a value of a bucket.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BucketRow {
    pub key: Bytes,
    pub value: Bytes,
    /// The value's fields.
    pub fields: Vec<ValueField>,
    /// In the bucket `key`: the change that this is.
    pub change: Option<(Bytes, Revision)>,
}

/// A field of a value: where its bytes are, what it is called, and what it says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ValueField {
    pub span: Range<usize>,
    /// Empty where the value is no message.
    pub name: &'static str,
    pub says: FieldValue,
}

/// What a field says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FieldValue {
    Number(u64),
    Text(Bytes),
}

/// A key in memory with the revisions of each of its lives (`keyIndex`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TreeKey {
    pub key: Bytes,
    /// Each with whether it is a tombstone.
    pub generations: Vec<Vec<(Revision, bool)>>,
}
