//! What was done in a visit, in its order, for whoever does the same at another cluster. Plain
//! values; see [`super`].

use bytes::Bytes;

use super::Happening;
use etcd::api::Request;
use units::{Index, Set, sentences};

/// One thing that was done.
#[derive(Clone, Debug, PartialEq)]
pub enum Deed {
    /// A line had its turn in a shell.
    Line(TypedText),
    /// Text was typed for what runs in a shell.
    Input { shell: String, text: String },
    /// What runs in a shell was ended by hand.
    End { shell: String },
    /// Something was broken or repaired.
    Fault(Happening),
    /// A file was brought.
    File { path: String, bytes: Bytes },
    /// Something was written.
    Write(Write),
}

/// A line as it was typed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TypedText {
    /// The number of its run.
    pub run: u64,
    pub shell: String,
    /// The line with its here-document.
    pub text: String,
    /// Whether it is one of Go.
    pub go: bool,
}

/// An entry that changed keys, leases, users or members.
#[derive(Clone, Debug, PartialEq)]
pub struct Write {
    /// The run that asked; none where a lease ran out, or nobody remembers.
    pub run: Option<u64>,
    /// What was asked; none where it changed the cluster's members.
    pub request: Option<Request>,
}

/// How far a cluster's writes were read.
#[derive(Clone, Debug, Default)]
pub struct ReadSoFar {
    pub(crate) index: Index,
    pub(crate) leases: Set<i64>,
    pub(crate) compacted: i64,
    pub(crate) revision: u64,
}

sentences! {
    /// Why it cannot be told what was done.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Untold;

    /// Or no member has the whole log.
    Forgotten
        "the beginning of this visit is forgotten: take its snapshot, which has all keys",
        "本次实验最早的部分已不再保留：请保存快照，其中有全部 key。";
    Restored
        "this cluster began with a snapshot: take its snapshot, which has all keys",
        "这个集群由快照启动：请保存快照，其中有全部 key。";
    TooLong
        "there are too many writes for a script: take the snapshot, which has all keys",
        "写入太多，不适合写成脚本：请保存快照，其中有全部 key。";
}
