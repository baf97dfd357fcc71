//! What the web app shows of a session: the selection and the layout. None of it enters
//! the session's journal.
//!
//! [`UiState`] changes only through a [`UiCommand`], whose handlers are in `ui_host`. This crate uses
//! neither Yew nor the browser, so native tests reach all of it. Hover and scroll positions stay in the
//! components.

mod command;
mod edges;
mod explanation;
pub mod frame;
mod layout;
mod options;
mod state;
mod targets;

pub use command::UiCommand;
pub use edges::EdgePositions;
pub use explanation::{ExplanationPath, WhatIf};
pub use layout::{Alone, Layout, LayoutCommand, PictureTab, Typing};
pub use options::PlaygroundOptions;
pub use state::UiState;
pub use targets::Splitter;
