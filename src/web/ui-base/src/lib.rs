//! Browser APIs, the URL, components, drawing helpers, UI strings and commands for the web app.

pub mod assets;
pub mod command;
pub mod components;
pub mod drawing;
pub mod go;
pub mod i18n;
pub mod labels;
pub mod manual;
pub mod name_map;
pub mod platform;
pub mod prefs;
