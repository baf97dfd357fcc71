//! The web app's terminal, Go editor, and explanations.

pub mod explanations;
pub mod i18n;
mod keyboard;
pub mod program;
pub mod requests;
pub mod terminal;
