//! Browser APIs, the URL, drawing helpers, UI strings and commands for the web app.

pub mod command;
pub mod drawing;
pub mod i18n;
pub mod name_map;
pub mod platform;
pub mod prefs;
