//! Upgrades what earlier releases stored, when it is read. Each format has one module here, and no other
//! code knows a format's earlier versions. An upgrade changes syntax and defaults, never behavior.

pub mod homework;
pub(crate) mod lease_ids;
pub mod question;
pub mod script;
pub(crate) mod sheet;
