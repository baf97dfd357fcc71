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
    /// Writes since it was created, compacted ones too (etcd's `version`).
    pub writes: u64,
    /// As far as the cluster's clock tells.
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
