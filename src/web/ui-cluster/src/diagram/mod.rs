//! The parts of the cluster picture that `cluster` assembles: members, links, moving messages and menus.
//!
//! A fault that is injected here is entered as a `sim` command, so it is recorded as session input and
//! appears in the console.

pub mod controls;
pub mod cut_gesture;
pub mod flight;
pub mod link;
pub mod link_faults;
pub mod link_menu;
pub mod machine_faults;
pub mod machine_menu;
pub mod member;
pub mod menu;
pub mod message_glyph;
pub mod message_menu;
pub mod node_menu;
pub mod overlay;
pub mod partition_dialog;
pub mod short_menu;
