//! Features that span several panels or open their own dialog: lessons, sharing, saved sessions,
//! and connections from real etcd clients.

pub(crate) mod article;
pub(crate) mod changes_since;
pub(crate) mod class;
pub(crate) mod database_copy;
pub(crate) mod errors;
pub mod glossary;
pub(crate) mod homework;
pub(crate) mod initial_session;
pub mod lesson;
pub(crate) mod outside;
pub(crate) mod persistence;
pub(crate) mod presentation;
pub(crate) mod save_picture;
pub mod share;
pub(crate) mod share_url;
pub(crate) mod sheet;
