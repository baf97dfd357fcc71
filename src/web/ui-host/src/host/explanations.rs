//! When an explanation may be opened, and when it closes by itself.

use super::{Host, Session};
use crate::effect::Owner;
use ui_base::command::ExplanationPath;

impl Host {
    /// Whether the session may be explained at all. In a challenge, that could give away the answer.
    /// A lesson's own screen decides for each step, so no other screen explains a lesson's session.
    pub fn allows_explanations(&self) -> bool {
        let is_lesson_screen = !self.is_playground_shown() && !self.is_shown(Owner::Playground);
        self.read(Session::task).is_none() && (is_lesson_screen || !self.read(Session::is_guided))
    }

    /// Returns as much of a path as this session can show.
    pub(super) fn allowed_path(&self, path: ExplanationPath) -> Option<ExplanationPath> {
        if path.is_edit() {
            return self.complete_edit(path);
        }
        let entry = self.read(|session| session.console_entry_with_id(path.entry))?;
        let path = if self.allows_what_if() {
            path
        } else {
            path.with_what_if(None)
        };
        (self.allows_explanations() && explanation::is_explainable(&entry)).then_some(path)
    }

    /// Whether the clock waits, because an explanation hides the pictures.
    pub(super) fn is_waiting_for_explanation(&self) -> bool {
        self.ui().explanation().is_some()
            && self.is_shown(Owner::Explanation)
            && !self.inner.clock.borrow().has_external_clients
    }

    /// Closes the explanation after a new input. External clients add inputs all the time.
    pub(super) fn close_outdated_explanation(&self) {
        let is_open = self.ui().explanation().is_some();
        if is_open
            && self.inner.inputs_when_explained.get() != self.input_count()
            && !self.serves_external_clients()
        {
            self.close_explanation();
        }
    }

    /// Returns whether this has made a difference. It can stop or restart the clock.
    pub(super) fn set_explanation(&self, path: Option<ExplanationPath>) -> bool {
        self.inner.inputs_when_explained.set(self.input_count());
        let has_changed = self.update_ui(|ui| ui.explain(path));
        if has_changed {
            self.notify_clock_changed();
            self.request_frame();
        }
        has_changed
    }

    pub(super) fn close_explanation(&self) {
        self.set_explanation(None);
    }
}
