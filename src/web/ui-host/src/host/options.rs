//! The playground's options, which apply only while the playground is shown and not presented.

use std::cell::Cell;

use super::{Host, active_shell::has_opened_shell};
use ui_base::platform::{browser, route::PlaygroundOptions};

#[derive(Default)]
pub(super) struct Playground {
    options: Cell<PlaygroundOptions>,
    is_shown: Cell<bool>,
}

impl Host {
    /// Returns the options, also while they do not apply.
    pub fn chosen_options(&self) -> PlaygroundOptions {
        self.inner.playground.options.get()
    }

    pub fn choose_options(&self, options: PlaygroundOptions) {
        if self.inner.playground.options.replace(options) != options {
            self.notify_navigated();
        }
    }

    /// Whether a new session opens in the playground rather than on the tour, which has no named shells.
    pub fn starts_in_playground(&self) -> bool {
        self.chosen_options().has_one_endpoint && !browser::is_presenting()
    }

    pub fn report_playground(&self, is_shown: bool) {
        if self.inner.playground.is_shown.replace(is_shown) != is_shown {
            self.request_frame();
        }
    }

    /// Whether the screen is the playground, with a session that belongs to no lesson.
    pub fn is_playground_shown(&self) -> bool {
        self.inner.playground.is_shown.get()
    }

    fn applies(&self, is_chosen: bool) -> bool {
        is_chosen && self.is_playground_shown() && !browser::is_presenting()
    }

    pub fn has_named_shells(&self) -> bool {
        self.applies(self.chosen_options().has_one_endpoint)
    }

    pub fn has_steady_clock(&self) -> bool {
        self.applies(self.chosen_options().has_steady_clock)
    }

    /// Whether the clock waits while the user types.
    pub fn waits_for_typing(&self) -> bool {
        self.is_playground_shown() && !self.has_steady_clock()
    }

    /// Whether the prompt starts on all members, and moves to a new shell whenever a job takes its own.
    pub(super) fn keeps_prompt_free(&self) -> bool {
        self.is_playground_shown() && !self.has_named_shells()
    }

    /// Whether that prompt is the user's only one.
    pub fn has_single_prompt(&self) -> bool {
        self.keeps_prompt_free() && !has_opened_shell(self)
    }
}
