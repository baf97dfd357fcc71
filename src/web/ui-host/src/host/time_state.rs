//! Whether time is passing, including the cases in which a playing clock waits for the user.

use std::cell::Cell;

use super::{Host, Session, active_shell::active_shell_name};
use session::{
    play,
    task::START_TIME,
    view::{ElectionOutlook, ShellState, Traffic},
};
use ui_base::platform::browser;

/// The selector for a dialog that covers the app, whether it is a popover or a `<dialog>`.
const OPEN_DIALOG_SELECTOR: &str = ".dialog:is(:popover-open, [open])";

/// What the clock is doing, in the terms that the time label uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeState {
    Running,
    /// Idle time stands still, but the user's next action plays out.
    Paused,
    /// Commands wait too.
    Stepping,
    /// A command is being typed, and a lease must not expire meanwhile.
    WaitingForTyping,
    /// A challenge's timer starts with its first command.
    WaitingForFirstCommand,
    /// The store diagram shows the future, which is computed from this moment.
    LookingAhead,
    Past,
}

/// What the user is doing that the clock waits for.
#[derive(Default)]
pub(super) struct Attention {
    /// Whether the focused prompt contains text.
    is_active: Cell<bool>,
    is_looking_ahead: Cell<bool>,
    /// Whether a dialog was open at the last frame.
    is_in_dialog: Cell<bool>,
}

impl Host {
    pub fn time_state(&self) -> TimeState {
        if self.read(Session::is_in_past) {
            TimeState::Past
        } else if self.is_looking_ahead() {
            TimeState::LookingAhead
        } else {
            let clock = self.clock();
            // The playground keeps its state while an action or a skip plays out.
            let keeps_state = !clock.playing && self.has_playground_clock();
            if clock.is_advancing() && !keeps_state {
                self.reason_to_wait().unwrap_or(TimeState::Running)
            } else if clock.auto_pauses || clock.playing || clock.has_external_clients {
                TimeState::Paused
            } else {
                TimeState::Stepping
            }
        }
    }

    pub(super) fn is_looking_ahead(&self) -> bool {
        self.inner.attention.is_looking_ahead.get()
    }

    /// Records whether the focused prompt contains text.
    pub fn set_typing(&self, is_typing: bool) {
        let typing = &self.inner.attention;
        if typing.is_active.replace(is_typing) != is_typing && self.waits_for_typing() {
            self.notify_clock_changed();
            self.request_frame();
        }
    }

    /// Stops the clock while the user looks into the future. It notifies no panel, so that it can be
    /// called during a render.
    pub fn set_looking_ahead(&self, is_looking: bool) {
        self.inner.attention.is_looking_ahead.set(is_looking);
        self.request_frame();
    }

    /// Looks for an open dialog. Each frame does this, because no event reports that a dialog was removed
    /// from the DOM, or in older browsers that a `<dialog>` was opened.
    pub(super) fn check_for_dialog(&self) {
        let is_open = browser::element_exists(OPEN_DIALOG_SELECTOR);
        self.inner.attention.is_in_dialog.set(is_open);
    }

    /// Returns whether a running clock stands still because a dialog hides what would happen.
    pub(super) fn is_waiting_for_dialog(&self) -> bool {
        let clock = self.inner.clock.borrow();
        self.inner.attention.is_in_dialog.get()
            && clock.is_advancing()
            && !clock.has_external_clients
            && !clock.goal_run.as_ref().is_some_and(|run| run.fast)
    }

    /// Returns why a playing clock stands still, if it does. It never waits during a jump, or with
    /// external clients, which run in real time.
    pub(super) fn reason_to_wait(&self) -> Option<TimeState> {
        let (clock, typing) = (self.inner.clock.borrow(), &self.inner.attention);
        if self.is_waiting_for_dialog() || self.is_waiting_for_explanation() {
            Some(TimeState::Paused)
        } else if typing.is_looking_ahead.get()
            && clock.goal_run.is_none()
            && !clock.has_external_clients
        {
            Some(TimeState::LookingAhead)
        } else if self.has_steady_clock()
            || !clock.playing
            || clock.goal_run.is_some()
            || clock.has_external_clients
        {
            None
        } else if self.waits_for_typing() && typing.is_active.get() {
            (self.are_input_queues_empty() && self.read(is_at_rest))
                .then_some(TimeState::WaitingForTyping)
        } else {
            // An editor is not an input until it saves.
            (self.read(is_untouched_challenge)
                && !self.is_app_handling_input(&active_shell_name(self)))
            .then_some(TimeState::WaitingForFirstCommand)
        }
    }
}

/// Whether the earlier commands have had all their effects, and none of them is reading the typed text.
fn is_at_rest(session: &Session) -> bool {
    !session.has_work_in_progress()
        && session.traffic() == Traffic::Quiet
        && matches!(
            session.health().election,
            ElectionOutlook::None | ElectionOutlook::Idle
        )
        && !play::is_delivering_events(session)
        && session
            .shells()
            .iter()
            .all(|shell| shell.state != ShellState::Reading)
}

/// The clock stops just after `START_TIME`, so that rewinding to that time takes back every command.
fn is_untouched_challenge(session: &Session) -> bool {
    session.task().is_some()
        && session.now() > START_TIME
        && session.input_times().next_back() < Some(START_TIME)
}
