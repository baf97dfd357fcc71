//! Browser plumbing: web APIs, the JavaScript API, workers, focus and announcements.

pub mod announce;
pub mod assets;
pub(crate) mod bridge;
pub mod browser;
pub mod file_upload;
pub mod focus;
pub mod go;
pub mod measure;
pub mod prefs;
pub(crate) mod rest;
pub(crate) mod route;
pub(crate) mod stored;
pub mod work;
