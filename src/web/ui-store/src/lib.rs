//! The web app's panels for keys, leases and storage, and the inspector.

pub mod i18n;
pub mod leases;
pub mod storage;
pub mod store;
