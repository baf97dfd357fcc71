//! The commands and the state of `ui_state`, for the crates that draw them.

pub use ui_state::{
    EdgePositions, ExplanationPath, InspectorTab, Layout, LayoutCommand, PanelId, PhonePicture,
    Selection, SidePanel, Splitter, UiCommand, UiState, WhatIf,
};
