//! The top-level screens, and the parts that frame them.

pub mod app;
pub mod banner;
mod cluster_events;
mod effects;
mod embedded;
pub mod frame;
mod header;
pub mod inspector;
pub(crate) mod learn;
pub(crate) mod marks;
pub(crate) mod mode;
pub mod panel_switcher;
mod router;
pub mod shortcuts;
mod shortcuts_dialog;
pub mod splitters;
pub mod status;
pub mod time_bar;
pub(crate) mod workbench;
