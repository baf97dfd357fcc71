//! The playground's logic, without its drawing: the commands that act on a selected thing, the look
//! into the future, the preview of a command, and the scenes.
//!
//! Nothing here changes the user's session. An action is the text of a command, which the user runs.

mod action;
mod command;
pub mod facts;
pub mod forecast;
pub mod preview;
pub mod rehearsal;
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

    /// Returns the subject for one change of a key.
    pub fn of_change((key, at): (Bytes, Revision)) -> Self {
        Self::Key {
            key,
            revision: Some(at.main),
        }
    }

    /// Whether it stands for a request, and not for something that the cluster holds.
    pub const fn is_request(&self) -> bool {
        matches!(self, Self::Line { .. } | Self::Entry(..))
    }

    /// Returns the change that a selected key stands for in the store of `member`.
    pub fn change(&self, session: &Session, member: usize) -> Option<(Bytes, Revision)> {
        let Self::Key { key, revision } = self else {
            return None;
        };
        let at = facts::key_at(session, member, key, *revision)
            .map(|detail| detail.at)
            .or(revision.map(|main| Revision { main, sub: 0 }))?;
        Some((key.clone(), at))
    }

    /// Converts a selection to the argument of [`Session::request_trace`].
    /// A key has a trace only if it names a revision.
    pub fn trace_target(selected: Option<&Self>) -> TraceTarget {
        let Some(subject) = selected else {
            return TraceTarget::Nothing;
        };
        match subject {
            Self::Key { key, revision } => revision.map_or(TraceTarget::Nothing, |main| {
                TraceTarget::Revision(key.clone(), Revision { main, sub: 0 })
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
