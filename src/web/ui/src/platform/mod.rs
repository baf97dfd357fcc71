//! Browser plumbing: web APIs, the JavaScript API, workers, focus and announcements.

pub mod announce;
pub mod assets;
pub mod browser;
pub(crate) mod clipboard;
pub(crate) mod compression;
pub mod file_upload;
pub mod focus;
pub mod go;
pub(crate) mod rest;
pub(crate) mod route;
pub(crate) mod stored;
pub mod work;
