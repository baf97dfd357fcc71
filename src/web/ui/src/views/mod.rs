//! The top-level screens, and the parts that frame them.

pub mod app;
pub mod banner;
pub mod bar;
pub mod frame;
pub(crate) mod learn;
pub(crate) mod mode;
pub mod panel_switcher;
mod router;
pub mod shortcuts;
pub mod splitters;
pub mod status;
pub mod trace_bar;
pub(crate) mod workbench;
