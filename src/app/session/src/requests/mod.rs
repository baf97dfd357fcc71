//! The record of recent client requests, from which the views are built.

pub(crate) mod exchange;
pub(crate) mod outcomes;
pub(crate) mod renewal;
pub(crate) mod watch_log;
