//! The view models that the web app draws: plain values computed from the session state at one
//! moment.
//!
//! Every diagram is drawn from one of these types, and anything that is not represented here is not
//! session state. View models are kept small: if the history is long, the caller selects a window.

#![warn(clippy::wildcard_enum_match_arm)]

mod activity;
mod changed;
mod cluster;
mod diagnostic;
mod diff;
mod export;
mod fault_event;
mod go_run;
mod health;
mod hint;
mod leases;
mod log;
mod moment;
mod operations;
mod request_trace;
mod requests;
mod revisions;
mod shell;
mod storage;
mod store;
mod systems;
mod timeline;
mod traffic;
mod wait;
mod watchers;
mod write_outcome;

pub use crate::event_log::{ClientEvent, ClientNote};
pub use activity::*;
pub use changed::StateChange;
pub use cluster::*;
pub(crate) use diagnostic::Remedy;
pub use diagnostic::{DataDirError, Diagnostic, JoinError, SnapshotFileError};
pub use diff::{DiffKind, diff};
pub use export::*;
pub use fault_event::FaultEvent;
pub use go_run::*;
pub use health::*;
pub use hint::*;
pub use leases::*;
pub use log::*;
pub use moment::*;
pub use operations::*;
pub use request_trace::*;
pub use requests::*;
pub use revisions::*;
pub use shell::*;
pub use storage::*;
pub use store::*;
pub use systems::*;
pub use timeline::*;
pub use traffic::*;
pub use wait::*;
pub use watchers::*;
pub use write_outcome::*;

pub use etcd::record::RecordKind;
pub use sim::{Power, ReceivedWatchMessage, WatchMessageKind, WatchTotals};
