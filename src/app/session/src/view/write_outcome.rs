//! View models for the outcome of writes to which the client got no definite response. See
//! [`super`].

use super::{RecordKind, Waiting};
use units::{Index, Micros, Term};

/// Details about a command that failed or is stuck, including the outcome of its writes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FailureDetails {
    /// The command's first 20 writes that got no definite response, oldest first.
    pub writes: Vec<WriteOutcome>,
    /// The condition that the command was waiting for when it timed out, if it did.
    pub gave_up: Option<Waiting>,
    /// Another member to retry the command on. Only set if none of the command's unanswered writes
    /// can still be committed.
    pub ask: Option<AlternativeMember>,
}

/// A member that is able to serve a request that another member could not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AlternativeMember {
    /// The member's name.
    pub member: String,
    /// The member's client address.
    pub endpoint: String,
}

/// A command that can be retried on another member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RetrySuggestion {
    /// The ID of the transcript line that shows the command.
    pub line: u64,
    /// The command line to run again. A watch is adjusted to resume after its last event.
    pub text: String,
    /// The member to retry the command on.
    pub other: AlternativeMember,
}

/// The outcome of one write to which the client got no definite response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WriteOutcome {
    /// The request, formatted as an etcdctl command.
    pub asked: String,
    /// The index and term of the write's log entry, or `None` if it never reached a log.
    pub entry: Option<(Index, Term)>,
    /// The names of the members that hold the entry uncommitted or have dropped it. Empty once the
    /// write is applied.
    pub held_by: Vec<String>,
    /// Whether the write is open, but on disk at every member that can be elected.
    pub is_safe: bool,
    /// The current status of the write.
    pub outcome: WriteStatus,
}

/// The status of a write: still undecided, committed, or lost in one of several ways.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WriteStatus {
    /// The write is in a log or on its way to one, and may still be committed or overwritten.
    Open,
    /// The member that received the write is waiting for a leader to propose it to.
    Waits { member: String },
    /// The member that received the write knew no leader for as long as the client waited.
    NeverProposed { member: String },
    /// The write never reached any member's log.
    InNoLog,
    Committed {
        /// The revision that the write created, or `None` if it is not applied yet or changed no
        /// key.
        revision: Option<u64>,
    },
    /// The write's entry has been superseded by an entry from a later term.
    Replaced {
        /// The time at which the last member dropped the entry, or `None` while a member still has
        /// it.
        at: Option<Micros>,
        by: Successor,
    },
    /// The entry was lost together with the processes or disks that held it.
    Lost { at: Micros },
}

impl WriteStatus {
    /// Returns whether the write may still be either committed or lost.
    pub const fn is_undecided(&self) -> bool {
        matches!(self, Self::Open | Self::Waits { .. })
    }

    /// Returns whether the write will never be committed.
    pub const fn is_lost(&self) -> bool {
        matches!(
            self,
            Self::NeverProposed { .. } | Self::InNoLog | Self::Replaced { .. } | Self::Lost { .. }
        )
    }
}

/// The log entry that replaced an uncommitted entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Successor {
    /// The index of the replaced entry, or of the first entry that was overwritten along with it.
    pub index: Index,
    pub term: Term,
    /// The name of the leader of the entry's term, if it is still known.
    pub leader: Option<String>,
    /// The kind of the entry, or `None` if no log contains it anymore.
    pub kind: Option<RecordKind>,
    /// The entry's request, formatted as an etcdctl command, if it is available.
    pub asked: Option<String>,
}

/// An uncommitted entry that was dropped from a member's log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DroppedEntry {
    pub index: Index,
    pub term: Term,
    /// The entry's request, formatted as an etcdctl command.
    pub asked: String,
    /// The time at which the member dropped the entry.
    pub at: Micros,
    /// The name and term of the leader that overwrote the entry, or `None` if it was lost in a
    /// process or disk failure.
    pub by: Option<(String, Term)>,
}
