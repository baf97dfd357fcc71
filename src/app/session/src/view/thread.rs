//! One thing that is followed, and the thread it hangs on. Plain values; see [`super`].

use bytes::Bytes;

use super::{Fate, RecordKind, Waiting};
use units::{Index, LeaseId, Micros, Revision, Term};

/// What can be followed, wherever it was picked.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Thing {
    #[default]
    Nothing,
    /// A line of a shell's transcript: a command, or a watch event that it tells of.
    Line {
        shell: String,
        /// The line's id.
        line: u64,
    },
    /// A Raft entry: another term at the same index is another entry.
    Entry(Index, Term),
    /// A revision of one key.
    Revision(Bytes, Revision),
    Lease(LeaseId),
}

/// The way of one request through the cluster: `command › #28 › r14 › watch events`. What isn't
/// known, or never was, is missing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Thread {
    /// The command that asked; none where a lease ran out, or nobody remembers.
    pub command: Option<TypedCommand>,
    pub entry: Option<(Index, Term)>,
    pub kind: Option<RecordKind>,
    /// When it was first applied.
    pub applied: Option<Micros>,
    /// The main revision it made.
    pub revision: Option<u64>,
    /// What that revision changed, in order; 100 at most.
    pub changes: Vec<(Bytes, Revision)>,
    /// The lease it granted, attached or revoked.
    pub lease: Option<LeaseId>,
    /// Watch events sent for it, by all members.
    pub sent: u32,
    /// Lines that tell of it: shell and id; 100 at most.
    pub events: Vec<(String, u64)>,
    /// What its command or entry waits for.
    pub waiting: Option<Waiting>,
    /// What became of it, where its command was never told.
    pub fate: Option<Fate>,
}

/// A command and the line it was typed on.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TypedCommand {
    pub shell: String,
    /// The line's id.
    pub line: u64,
    /// What was typed.
    pub text: String,
}

impl Thread {
    /// Whether an entry is part of it.
    pub fn has_entry(&self, index: Index, term: Term) -> bool {
        self.entry == Some((index, term))
    }

    /// Whether a line of a transcript is part of it: its command, or an event of it.
    pub fn has_line(&self, shell: &str, line: u64) -> bool {
        let asked = self.command.as_ref();
        asked.is_some_and(|asked| asked.line == line && asked.shell == shell)
            || self
                .events
                .iter()
                .any(|event| event.1 == line && event.0 == shell)
    }
}
