//! Helpers for rendering: layout, formatting, icons, animation and memoization.

pub mod command;
pub mod formatting;
pub mod geometry;
pub mod glossary;
pub mod icon;
pub mod lookup;
pub mod measure;
pub mod memo;
pub mod pieces;
pub mod popover;
pub mod prose;
pub mod spotlight;
pub mod svg;
