//! The playground's logic, without its drawing: the commands that act on a selected thing, the look
//! into the future, the preview of a command, and the scenes.
//!
//! Nothing here changes the user's session. An action is the text of a command, which the user runs.

mod action;
mod command;
pub mod facts;
pub mod forecast;
pub mod preview;
pub mod scene;
pub mod transaction;
pub mod upcoming;

pub use action::{Action, ActionKind, Step, actions};
pub use command::{Command, Unavailable, all_endpoints};

use bytes::Bytes;
use session::{
    Session,
    view::{TraceTarget, WatchLane},
};
use units::{Index, LeaseId, Revision, Term};

/// A thing that the user can select in a picture, a transcript or a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    /// A key as it was at `revision`. `None` follows its latest change.
    Key {
        key: Bytes,
        revision: Option<u64>,
    },
    Revision(u64),
    Prefix(Bytes),
    Lease(LeaseId),
    /// One shell's successive watches of the same keys.
    Watch {
        shell: String,
        key: Bytes,
        range_end: Bytes,
    },
    /// The member with this index.
    Member(usize),
    /// A command or a watch event, by its ID in a shell's transcript.
    Line {
        shell: String,
        line: u64,
    },
    /// An entry of the Raft log.
    Entry(Index, Term),
}

impl Subject {
    pub const fn latest(key: Bytes) -> Self {
        Self::Key {
            key,
            revision: None,
        }
    }

    /// Returns the subject that a step of a request trace stands for.
    pub fn of_trace_target(target: TraceTarget) -> Option<Self> {
        Some(match target {
            TraceTarget::Nothing => return None,
            TraceTarget::Line { shell, line } => Self::Line { shell, line },
            TraceTarget::Entry(index, term) => Self::Entry(index, term),
            TraceTarget::Revision(key, at) => Self::Key {
                key,
                revision: Some(at.main),
            },
            TraceTarget::Lease(lease) => Self::Lease(lease),
        })
    }

    /// Whether it stands for a request, and not for something that the cluster holds.
    pub const fn is_request(&self) -> bool {
        matches!(self, Self::Line { .. } | Self::Entry(..))
    }

    /// Whether one request can be traced from it.
    pub const fn is_traceable(&self) -> bool {
        self.is_request() || matches!(self, Self::Key { .. } | Self::Lease(_))
    }

    /// Returns the argument for [`Session::request_trace`]. A key is looked up in the store of `member`.
    pub fn trace_target(&self, session: &Session, member: usize) -> TraceTarget {
        match self {
            Self::Key { key, revision } => facts::key_at(session, member, key, *revision)
                .map(|detail| detail.at)
                .or(revision.map(|main| Revision { main, sub: 0 }))
                .map_or(TraceTarget::Nothing, |at| {
                    TraceTarget::Revision(key.clone(), at)
                }),
            Self::Lease(lease) => TraceTarget::Lease(*lease),
            Self::Line { shell, line } => TraceTarget::Line {
                shell: shell.clone(),
                line: *line,
            },
            Self::Entry(index, term) => TraceTarget::Entry(*index, *term),
            Self::Revision(_) | Self::Prefix(_) | Self::Watch { .. } | Self::Member(_) => {
                TraceTarget::Nothing
            }
        }
    }

    pub fn of_watch(lane: &WatchLane) -> Self {
        Self::Watch {
            shell: lane.shell.clone(),
            key: lane.watch.key.clone(),
            range_end: lane.watch.range_end.clone(),
        }
    }
}
