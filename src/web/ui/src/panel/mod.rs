//! The panels and inspector tabs. Each reads a view model from the session and renders it.

pub(crate) mod changes_since;
pub mod checks;
pub(crate) mod cluster;
pub mod decisions;
pub(crate) mod errors;
pub mod inspector;
pub mod leases;
pub mod log;
pub(crate) mod program;
pub mod redis;
pub mod requests;
pub mod revisions;
pub(crate) mod snapshot_viewer;
pub mod stage;
pub mod storage;
pub mod store;
pub mod terminal;
pub mod timeline;
pub(crate) mod trace_bar;
pub mod watchers;
