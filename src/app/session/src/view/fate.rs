//! What became of what a command asked and got no sure answer to. Plain values; see [`super`].

use super::{RecordKind, Waiting};
use units::{Index, Micros, Term};

/// What a command that failed or hangs left behind.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Aftermath {
    /// Its writes that got no sure answer, in their order; 20 at most.
    pub writes: Vec<Fate>,
    /// What it waited for when its time ran out.
    pub gave_up: Option<Waiting>,
    /// Whom to ask instead, where nothing of the command may come true by itself.
    pub ask: Option<Other>,
}

/// A member that can answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Other {
    /// Its name.
    pub member: String,
    /// Its client address.
    pub endpoint: String,
}

/// A command that can be asked again elsewhere.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Again {
    /// The line it was typed on.
    pub line: u64,
    /// What was typed.
    pub text: String,
    /// Whom to ask.
    pub other: Other,
}

/// One write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fate {
    /// What was asked, as a line of etcdctl.
    pub asked: String,
    /// Its entry, if it ever got into a log.
    pub entry: Option<(Index, Term)>,
    /// The members that have or had the entry, by name.
    pub held_by: Vec<String>,
    /// What became of it.
    pub outcome: Outcome,
}

/// What became of a write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// It is in a log or on its way there: it may yet be committed or replaced.
    Open,
    /// The member asked waits for a leader to propose it to.
    Waits { member: String },
    /// The member asked knew no leader as long as the client waited.
    NeverProposed { member: String },
    /// It never got into any log.
    InNoLog,
    Committed {
        /// The revision it made, if it is applied and made one.
        revision: Option<u64>,
    },
    /// Another entry stands in its place.
    Replaced {
        /// When the last member dropped it; none while one still has it.
        at: Option<Micros>,
        by: Successor,
    },
    /// The processes or disks that had it lost it.
    Lost { at: Micros },
}

impl Outcome {
    /// Whether it may still go either way.
    pub const fn is_open(&self) -> bool {
        matches!(self, Self::Open | Self::Waits { .. })
    }

    /// Whether nothing of it will ever come true.
    pub const fn is_lost(&self) -> bool {
        matches!(
            self,
            Self::NeverProposed { .. } | Self::InNoLog | Self::Replaced { .. } | Self::Lost { .. }
        )
    }
}

/// The entry that took a place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Successor {
    /// Its index: that of the entry it replaced, or of the first that went with it.
    pub index: Index,
    pub term: Term,
    /// The leader of that term, by name, if it is still known.
    pub leader: Option<String>,
    /// What it is for, if it is still in a log.
    pub kind: Option<RecordKind>,
    /// What was asked with it, as a line of etcdctl.
    pub asked: Option<String>,
}

/// An entry that a member dropped uncommitted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DroppedEntry {
    pub index: Index,
    pub term: Term,
    /// What was asked with it, as a line of etcdctl.
    pub asked: String,
    /// When the member dropped it.
    pub at: Micros,
    /// The leader that had another one instead, and its term; none where a process or a disk lost
    /// it.
    pub by: Option<(String, Term)>,
}
