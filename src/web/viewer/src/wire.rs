//! What page and worker say to each other, as JSON. Files go beside the text, by reference.

use database::{Answer, Ask, Comparison, Report};
use serde::{Deserialize, Serialize};

/// The most leases that a report carries to the page. A leak can leave millions in a file.
pub(crate) const LISTED_LEASES: usize = 1_000;

/// What the page wants.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Order {
    /// Reads what lies beside this text: a file, or all of a folder with their paths. It becomes
    /// the next database, from 0.
    Open {
        paths: Vec<String>,
    },
    Ask {
        id: u32,
        database: usize,
        ask: Ask,
    },
    /// The part below a prefix, as a snapshot of its own.
    Excerpt {
        id: u32,
        database: usize,
        prefix: String,
    },
    /// Unpacks or walks no further: what is known by then is all there will be.
    Stop {
        database: usize,
    },
}

/// What the worker has to say.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Told {
    /// It takes orders.
    Ready,
    /// So much of an archive is unpacked, in bytes of the archive.
    Unpacks {
        database: usize,
        read: u64,
        of: u64,
    },
    /// Its archive is damaged: something may be missing. In English and in Chinese.
    Damaged {
        database: usize,
        why: [String; 2],
    },
    /// The database as a file lies beside this text; it may have come out of an archive.
    Holds {
        database: usize,
    },
    /// What is known of a database by now; the last one is exact, or was stopped.
    Report {
        database: usize,
        report: Box<Report>,
    },
    /// It is none; in English and in Chinese.
    Refused {
        database: usize,
        why: [String; 2],
    },
    Answer {
        id: u32,
        answer: Answer,
    },
    /// The part lies beside this text, as a file; nothing does where it can't be read.
    Excerpt {
        id: u32,
    },
    /// What became of the first of two databases, once both were read whole.
    Compared {
        databases: [usize; 2],
        comparison: Box<Comparison>,
    },
}
