//! The web app's cluster diagram, Raft log, timeline and invariant checks.

pub mod checks;
pub mod cluster;
pub mod decisions;
pub mod diagram;
pub mod i18n;
pub mod log;
pub mod protocol;
pub mod redis;
pub mod timeline;
