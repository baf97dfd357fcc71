//! What one asks of a database behind its first screen, and the answers.

use serde::{Deserialize, Serialize};

use crate::{Note, Report};
use kubernetes::{Hunk, Named};

/// A question. Keys are text as `to_text` writes it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", tag = "ask")]
pub enum Ask {
    Report,
    /// Names right below a path, as folders: `/registry/` has `pods/`, `secrets/`.
    Tree {
        path: String,
        sort: Sort,
    },
    /// Keys that a path, a kind or a part of a name lets through.
    Keys {
        filter: String,
        sort: Sort,
        skip: u64,
        most: u64,
    },
    /// The last writes, the newest first.
    Latest {
        most: u64,
    },
    /// All that is kept of one key, the newest first.
    History {
        key: String,
    },
    /// One value; without `open`, secrets are covered.
    Value {
        key: String,
        revision: u64,
        open: bool,
    },
    /// The same as `kubectl apply` takes it: without what the API server adds.
    Applicable {
        key: String,
        revision: u64,
        open: bool,
    },
    /// What differs between two revisions of a key.
    Changes {
        key: String,
        from: u64,
        to: u64,
        open: bool,
    },
    /// How large the part is that a path or a kind means, for members to begin with.
    Part {
        of: String,
    },
    /// The values of a Secret, decoded from base64. The answer is not redacted.
    Decoded {
        key: String,
        revision: u64,
    },
    /// The deleted keys that match a filter, grouped by namespace and resource.
    Deleted {
        filter: String,
        most: u64,
    },
    /// The last values of deleted objects as one YAML stream for `kubectl apply`. Objects with
    /// secret values are skipped unless `open` is set.
    Manifests {
        rows: Vec<DeletedRow>,
        open: bool,
    },
    /// The kept writes, grouped by the manager that `managedFields` names for each.
    Writers,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Sort {
    #[default]
    Bytes,
    Revisions,
    /// Writes an hour.
    Pace,
    Name,
    /// By [`KeyRow::total_writes`].
    Writes,
}

/// An answer, to the question of its name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", tag = "answer")]
pub enum Answer {
    Report(Box<Report>),
    /// A thousand rows at most, of so many.
    Tree {
        rows: Vec<KeyRow>,
        all: u64,
    },
    Keys {
        rows: Vec<KeyRow>,
        all: u64,
    },
    Latest {
        rows: Vec<Write>,
    },
    History {
        rows: Vec<Version>,
    },
    /// YAML of an object, else text or bytes.
    Value {
        text: String,
        is_object: bool,
        covered: bool,
        note: Option<Note>,
    },
    Changes {
        hunks: Vec<Hunk>,
    },
    /// What its keys begin with, how many are there, and the bytes of their last values.
    Part {
        prefix: String,
        keys: u64,
        bytes: u64,
    },
    Decoded {
        rows: Vec<DecodedValue>,
    },
    Deleted {
        rows: Vec<DeletedRow>,
        all: u64,
    },
    Manifests {
        text: String,
        /// The number of objects in `text`.
        objects: u64,
        /// The keys that were skipped or are incomplete, each with the reason.
        warnings: Vec<(String, Note)>,
    },
    Writers {
        rows: Vec<WriterRow>,
        /// The number of puts whose value names no manager.
        unattributed: u64,
    },
}

/// One entry of a Secret's `data`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct DecodedValue {
    pub name: String,
    /// The value itself, or with `\xNN` escapes if it is binary.
    pub text: String,
    pub is_binary: bool,
}

/// A key whose last change is a deletion.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct DeletedRow {
    pub key: String,
    pub named: Option<Named>,
    /// The revision of the deletion.
    pub revision: u64,
    /// When it was deleted, as Unix time in seconds.
    pub at: Option<u64>,
    /// The revision of its last value, unless a compaction has removed that.
    pub last_revision: Option<u64>,
    /// The size of its last value.
    pub bytes: u64,
}

/// The kept writes of one `managedFields` manager.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct WriterRow {
    pub manager: String,
    pub writes: u64,
    pub bytes: u64,
    /// The number of different keys that it wrote.
    pub objects: u64,
    /// The key that it wrote most often, that key's name, and its writes to that key.
    pub top_key: String,
    pub named: Option<Named>,
    pub top_key_writes: u64,
}

/// One key, or all below a folder.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct KeyRow {
    /// Ends with `/` if it is a folder.
    pub key: String,
    pub named: Option<Named>,
    pub bytes: u64,
    /// Revisions that are kept.
    pub revisions: u64,
    /// Keys that are there: 0 or 1, or those of a folder.
    pub keys: u64,
    /// etcd's `version`: the puts since the key was last created. It is 0 for a deleted key.
    pub writes: u64,
    /// All puts that the file has evidence of, including compacted ones and those before a
    /// deletion. It is `None` if only a tombstone is left.
    #[serde(default)]
    pub total_writes: Option<u64>,
    /// The average rate of puts over [`Report::history_seconds`].
    pub writes_an_hour: Option<u64>,
}

/// Where a change was found.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Source {
    #[default]
    Database,
    /// Only in the member's log.
    Log,
    /// There too, and the cluster may never have agreed on it.
    Unconfirmed,
}

/// A change of a key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Write {
    pub revision: u64,
    pub key: String,
    pub named: Option<Named>,
    pub is_deletion: bool,
    pub bytes: u64,
    /// Unix time in seconds, by the cluster's own clock.
    pub at: Option<u64>,
    #[serde(default)]
    pub source: Source,
}

/// What one revision left of a key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Version {
    pub revision: u64,
    pub is_deletion: bool,
    pub bytes: u64,
    pub at: Option<u64>,
}
