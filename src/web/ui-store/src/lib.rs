//! The web app's panels for keys, revisions, leases, watchers and storage.

pub mod i18n;
pub mod leases;
pub mod revisions;
pub mod storage;
pub mod store;
pub mod watchers;
