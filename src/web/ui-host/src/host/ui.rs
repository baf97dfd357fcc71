//! The host's [`UiState`], and whether the Go editor is open. A change of either notifies the components
//! that read it, and invalidates no panel's handle.

use std::cell::{Ref, RefCell};

use super::Host;
use ui_base::command::UiState;

/// The panel state that is not empty while the session's Go editor is open.
const EDITOR_STATE_KEY: &str = "go-editor";

pub(super) type Ui = RefCell<UiState>;
use ui_base::command::frame::{Activity, Guided};

impl Host {
    /// Returns the selection and the layout. Drop the result before dispatching a command.
    pub fn ui(&self) -> Ref<'_, UiState> {
        self.inner.ui.borrow()
    }

    /// Returns whether `change` has made a difference.
    pub(super) fn update_ui(&self, change: impl FnOnce(&mut UiState)) -> bool {
        let mut next = self.ui().clone();
        change(&mut next);
        self.replace_ui(next)
    }

    fn replace_ui(&self, next: UiState) -> bool {
        let has_changed = self.inner.ui.replace(next) != *self.ui();
        if has_changed {
            self.notify_ui_changed();
        }
        has_changed
    }

    /// Returns what the frame of a screen with a guide is arranged for.
    pub fn guided(&self, activity: Activity) -> Guided {
        Guided {
            activity,
            layout: self.ui().layout(),
            is_presenting: ui_base::platform::browser::is_presenting(),
            has_explanation: false,
        }
    }

    /// Whether the playground shows its Go editor. This is saved with the session.
    pub fn is_editor_open(&self) -> bool {
        !self.panel_state(EDITOR_STATE_KEY).is_empty()
    }

    /// Returns whether this has made a difference.
    pub(super) fn set_editor_open(&self, is_open: bool) -> bool {
        let has_changed = self.is_editor_open() != is_open;
        if has_changed {
            let state = if is_open { "open" } else { "" };
            self.set_panel_state(EDITOR_STATE_KEY, state.to_owned());
            self.notify_ui_changed();
        }
        has_changed
    }
}
