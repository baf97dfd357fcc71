//! The commands and the state of `ui_state`, for the crates that draw them.

pub use ui_state::{
    EdgePositions, ExplanationPath, InspectorTab, Layout, LayoutCommand, PanelId, PanelLayout,
    PhonePicture, Selection, Splitter, UiCommand, UiState, WhatIf, WindowShape,
};
