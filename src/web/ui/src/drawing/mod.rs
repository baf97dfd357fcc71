//! Helpers for rendering: layout, formatting, icons, animation and memoization.

pub(crate) mod command;
pub mod formatting;
pub mod geometry;
pub mod glossary;
pub mod icon;
pub mod labels;
pub mod lookup;
pub mod measure;
pub mod memo;
pub(crate) mod pieces;
pub mod popover;
pub mod prose;
pub(crate) mod spotlight;
pub(crate) mod svg;
