//! Features that span several panels or open their own dialog: lessons, sharing, saved sessions,
//! and connections from real etcd clients.

pub mod article;
pub mod class;
pub(crate) mod discard_button;
pub mod glossary_popover;
pub mod guide;
pub mod homework;
pub mod i18n;
pub(crate) mod lecture_items;
pub mod link_notice;
pub mod narration;
pub mod next_student_slot;
pub mod outside;
pub mod persistence;
pub mod presentation;
pub(crate) mod puzzle_url;
pub mod reconnect;
pub mod restore_notice;
pub mod save_picture;
pub mod screens;
pub(crate) mod send_buttons;
pub mod share;
pub(crate) mod share_url;
pub(crate) mod sheet;
pub mod tab;
pub mod time_label;
