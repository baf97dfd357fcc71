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

pub use action::{Action, ActionKind, Step, actions};
pub use command::{Command, Unavailable, all_endpoints};

use bytes::Bytes;
use session::view::WatchLane;
use units::LeaseId;

/// A thing that the user can select in a picture.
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
}

impl Subject {
    pub const fn latest(key: Bytes) -> Self {
        Self::Key {
            key,
            revision: None,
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
