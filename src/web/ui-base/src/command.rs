//! The commands and the state of `ui_state`, for the crates that draw them.

pub use ui_state::{
    Alone, EdgePositions, ExplanationPath, Layout, LayoutCommand, PictureTab, Splitter, Typing,
    UiCommand, UiState, WhatIf, frame,
};
