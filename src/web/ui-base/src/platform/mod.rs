//! Browser plumbing: web APIs, the JavaScript API, workers, focus and announcements.

pub mod announce;
pub mod browser;
pub mod clipboard;
pub mod compression;
pub mod file_upload;
pub mod focus;
pub mod keys;
pub mod route;
pub mod storage;
pub mod work;
