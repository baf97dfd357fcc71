//! The steps of a session in chronological order, for exporting as a script or program that repeats
//! them on another cluster. See [`super`].

use bytes::Bytes;

use super::FaultEvent;
use etcd::api::Request;
use units::{Index, Set, sentences};

/// One step of a session that can be exported.
#[derive(Clone, Debug, PartialEq)]
pub enum ExportStep {
    /// A command line was run in a shell.
    Line(ExportedCommand),
    /// Text was typed as input for the running command in a shell.
    Input { shell: String, text: String },
    /// The user interrupted or signaled the running command in a shell, or closed the shell.
    End { shell: String },
    /// A fault was injected or repaired.
    Fault(FaultEvent),
    /// A file was added to the session.
    File { path: String, bytes: Bytes },
    /// A write was applied to the cluster.
    Write(Write),
}

/// A command line as the user typed it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ExportedCommand {
    /// The command's run ID.
    pub run: u64,
    pub shell: String,
    /// The text of the command line, including any here-document.
    pub text: String,
    /// Whether the line is Go code from a Go shell.
    pub go: bool,
}

/// An applied log entry that changed keys, leases, users or membership.
#[derive(Clone, Debug, PartialEq)]
pub struct Write {
    /// The ID of the run that sent the request. `None` if the write is a lease expiry or its origin
    /// is unknown.
    pub run: Option<u64>,
    /// The client's request, or `None` for a membership change.
    pub request: Option<Request>,
}

/// Tracks how far the cluster's log has been scanned for writes to export.
#[derive(Clone, Debug, Default)]
pub struct ExportCursor {
    pub(crate) index: Index,
    pub(crate) leases: Set<i64>,
    pub(crate) compacted: i64,
    pub(crate) revision: u64,
}

sentences! {
    /// Why the session's writes cannot be exported as a script or program.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum ExportError;

    /// The start of the session was discarded, or no member has the whole log.
    Forgotten
        "can't export a script or program, because this session started from a snapshot or its \
         earliest history has been discarded. Export a snapshot instead: it contains all keys",
        "本次会话是从快照启动的，或最早的历史已被丢弃，因此无法导出脚本或程序。请改为导出快照，其中包含全部 key。";
    Restored
        "can't export a script or program, because this cluster was restored from a backup and \
         its earlier writes are unknown. Export a snapshot instead: it contains all keys",
        "这个集群是从备份恢复的，之前的写入无从得知，无法导出脚本或程序。请改为导出快照，\
         其中包含全部 key。";
    TooLong
        "this session has more than 20,000 writes, too many to export as a script or program. Export a snapshot \
         instead: it contains all keys",
        "写入超过 20,000 次，无法导出为脚本或程序。请改为导出快照，其中包含全部 key。";
}
