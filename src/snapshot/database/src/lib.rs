//! Analyzes a real etcd database file: what takes up its space, which clients write to it, and the
//! history of each key.
//!
//! `DatabaseReader` scans the database in steps and answers queries (`Query`). `Report` is the
//! summary, `compare` compares two databases, and `ArchiveUnpacker` extracts a database from an
//! archive.
//!
//! This crate must not do any I/O. An operation either completes from the byte ranges that are
//! already loaded, or returns the ranges it needs ([`MissingBytes::Wanted`]). The caller loads
//! those and retries. The same code therefore serves the web app, which reads from a `Blob`, and
//! the CLI.

pub mod advice;
mod compare;
pub mod figures;
mod file;
mod key;
mod manifests;
mod object;
mod package;
mod query;
mod reading;
mod report;
mod snapshot_commands;
pub mod text;

pub use compare::{Comparison, GroupChange, GroupUsage, KeyChange, KeyChangeKind, compare};
pub use etcd::backend::Tail;
pub use file::{ByteRange, MissingBytes, PartialFile};
pub use key::{escape_key, unescape_key};
pub use object::{Note, yaml_comment};
pub use package::{
    Archive, ArchiveUnpacker, FileKind, MAX_FILE_BYTES, NoDatabase, SelectedFiles, UnpackEvent,
    kind, select_files,
};
pub use query::{
    DecodedValue, DeletedRow, KeyRow, Query, QueryResult, Sort, Source, Version, Write, WriterRow,
};
pub use reading::{Damage, DatabaseReader, Excerpt, Stage};
pub use report::{Advice, Alarm, Digest, Group, LeaseRow, Records, Report, SpaceUsage, Usage};
pub use snapshot_commands::{SNAPSHOT_COMMANDS, SnapshotCommand};
