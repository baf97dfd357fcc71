//! The parts of the cluster diagram: members, links, moving messages and menus.
//!
//! Two panels assemble them: `cluster`, and `stage` for *Messages*. Each
//! adds its own annotations. This module knows neither panel.

pub mod controls;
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
pub mod messages_switch;
pub mod node_menu;
pub mod overlay;
pub mod partition_dialog;
pub mod short_menu;
