//! The top-level screens, and the parts that frame them.

pub mod app;
mod cluster_events;
mod effects;
mod embedded;
mod header;
pub(crate) mod learn;
pub(crate) mod marks;
mod router;
pub mod shortcuts;
mod shortcuts_dialog;
pub mod time_bar;
