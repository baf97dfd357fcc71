//! Somebody's etcd database, read in pieces: what fills it, who writes, and what it said before.
//!
//! The file stays where it is. What is asked here answers from the pieces that were read, or names
//! the next one ([`Absent::Wanted`]); whoever has the file reads it and asks again. So the same
//! code serves a page, which has a `Blob`, and the command line.

pub mod advice;
mod ask;
mod compare;
pub mod figures;
mod file;
mod key;
mod manifests;
mod object;
mod package;
mod reading;
mod report;
pub mod text;
mod ways;

pub use ask::{
    Answer, Ask, DecodedValue, DeletedRow, KeyRow, Sort, Source, Version, Write, WriterRow,
};
pub use compare::{Comparison, Fate, GroupChange, Holds, KeyChange, compare};
pub use etcd::backend::Tail;
pub use file::{Absent, File, Span};
pub use key::{from_text, to_text};
pub use object::{Note, yaml_comment};
pub use package::{Archive, FILE_LIMIT, Folder, Kind, NoDatabase, Part, Unpack, folder, kind};
pub use reading::{Damage, Excerpt, Reading, Stage};
pub use report::{Advice, Alarm, Digest, Group, LeaseRow, Records, Report, Space, Usage};
pub use ways::{WAYS, Way};
