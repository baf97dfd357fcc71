//! The Raft consensus algorithm as etcd implements it, written as a state machine without I/O. This
//! crate must not depend on the key-value store, a clock, a disk or a network. Time passes only
//! through ticks.
//!
//! Drive a `Raft` in exactly this order:
//!
//! 1. Pass ticks, messages, proposals and reads to [`Raft::step`].
//! 2. Call [`Raft::ready`] until it returns `None`, as it does while a write is in flight.
//! 3. If [`Ready`] has `leader` set, send its `messages` immediately, even before the leader's own
//!    disk has the entries (thesis §10.2.1). Otherwise send them after step 4.
//! 4. Persist `write`, syncing if it requires that. Then step [`Input::Persisted`] and send
//!    `after_write`, which holds all vote responses and append acknowledgments.
//! 5. Apply the `committed` entries in order, then step [`Input::Applied`].
//!
//! The design follows etcd-io/raft (`raft.go`, `rawnode.go`). All randomness comes from the seed
//! passed to `Raft::new`.
//!
//! # Example
//!
//! A single member elects itself and commits an entry. It has no peers to send messages to; see
//! `examples/agree.rs` for three members.
//!
//! ```
//! use raft::{Config, Configuration, EntryKind, Input, Proposal, Raft, Recovered, Role};
//! use units::NodeId;
//!
//! let recovered = Recovered {
//!     configuration: Configuration::from_voters([NodeId(1)]),
//!     ..Recovered::default()
//! };
//! let mut member = Raft::new(NodeId(1), Config::default(), 1, recovered);
//! let proposal = Proposal { kind: EntryKind::Normal, data: "hello".into() };
//! let mut applied = Vec::new();
//! for input in [Input::Campaign, Input::Propose(vec![proposal])] {
//!     member.step(input)?;
//!     while let Some(ready) = member.ready() {
//!         if member.awaits_disk() {
//!             // A real caller persists `ready.write` first.
//!             member.step(Input::Persisted)?;
//!         }
//!         for entry in ready.committed {
//!             member.step(Input::Applied(entry.index))?;
//!             applied.push(entry.data);
//!         }
//!     }
//! }
//! assert_eq!(member.role(), Role::Leader);
//! assert_eq!(applied.last(), Some(&"hello".into()));
//! # Ok::<(), raft::StepError>(())
//! ```

mod candidate;
mod change;
mod changer;
mod config;
mod configuration;
mod decision;
mod follower;
mod hash;
mod inflight;
mod leader;
mod log;
mod message;
mod progress;
mod quorum;
mod read;
mod ready;
mod reconfigure;
mod replicate;
mod rules;
mod state;
mod step;

pub use change::{Change, ChangeKind, ConfChange, Transition};
pub use changer::{ChangeError, Changed};
pub use config::Config;
pub use configuration::{Configuration, Joint};
pub use decision::{
    CampaignRefusal, ChangeRefusal, Decision, Ignored, ProposalRefusal, ReadWait, SnapshotRefusal,
    TransferAbort, TransferRefusal, VoteRefusal,
};
pub use inflight::Inflight;
pub use log::{Entries, Entry, EntryKind, Log};
pub use message::{Body, Message, Proposal, Rejection, Snapshot};
pub use progress::{Progress, ProgressState};
pub use quorum::Tally;
pub use read::{ReadContext, ReadOnly, ReadProgress, ReadRound};
pub use ready::{AppendDone, ReadState, Ready, Write};
pub use rules::{Rule, Rules};
pub use state::{HardState, Input, Raft, Recovered, StepError};

/// A member's Raft role.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    /// The member follows a leader or is waiting for one.
    #[default]
    Follower,
    /// The member is collecting pre-votes to check that it could win before it increments its term.
    PreCandidate,
    /// The member is requesting votes in a new term.
    Candidate,
    /// The member appends entries to the log and replicates them.
    Leader,
}
