//! Features that span several panels or open their own dialog: lessons, sharing, saved sessions,
//! and connections from real etcd clients.

pub(crate) mod article;
pub(crate) mod class;
pub(crate) mod glossary_popover;
pub(crate) mod homework;
pub mod lesson;
pub(crate) mod outside;
pub(crate) mod persistence;
pub(crate) mod presentation;
pub(crate) mod save_picture;
pub mod share;
pub(crate) mod share_url;
pub(crate) mod sheet;
pub(crate) mod tab;
