//! Notifies panels of changes, spreading the redraws over several frames.
//!
//! While time is advancing, or after the playhead has moved, one group of panels is notified per
//! frame, so that no frame redraws them all. The cluster diagram is updated in every frame, and the
//! shells immediately after a user action. While paused, any other change notifies all panels
//! immediately.
//!
//! A notified panel renders only if its handle has changed. The session, the clock and the UI state
//! each have their own version, and a handle includes only those that its panel reads.

use std::cell::{Cell, RefCell};

use yew::prelude::*;

use super::{Host, Session};
use session::PaneData;
use ui_base::platform::browser;
use units::StateHash;

/// The groups of panel data that are notified in rotation, one group per frame.
const PANEL_GROUPS: [&[PaneData]; 4] = [
    &[PaneData::Whole],
    &[PaneData::Shells, PaneData::Program],
    &[PaneData::Log],
    &[PaneData::Store],
];

/// The minimum wall-clock time between updates of running counters, such as the clock, during
/// playback.
const COUNTER_REFRESH_MS: f64 = 65.0;

/// The index of the group in `PANEL_GROUPS` that contains the shells.
const SHELL_GROUP_INDEX: usize = 1;

/// The subscribed panels, and how up to date each group of them is.
#[derive(Default)]
pub(super) struct Notifier {
    listeners: RefCell<Vec<(u64, PaneData, Callback<Host>)>>,
    ui_listeners: RefCell<Vec<(u64, Callback<Host>)>>,
    next_listener_id: Cell<u64>,
    /// The number of changes that were not caused by the passage of time alone.
    action_count: Cell<u64>,
    /// How many of those changed only the clock.
    clock_change_count: Cell<u64>,
    /// The number of changes of the UI state.
    ui_version: Cell<u64>,
    /// The session's version at the last notification.
    notified_version: Cell<u64>,
    /// The index, modulo the number of groups, of the panel group to consider first in the next
    /// frame.
    next_group: Cell<usize>,
    /// The value of `Host::session_and_ui_version` when each panel group was last notified.
    group_versions: Cell<[u64; PANEL_GROUPS.len()]>,
    /// Whether the playhead has moved and some panels have not been notified yet.
    playhead_moved: Cell<bool>,
    /// The number of live `AdvanceGuard`s: calls that are advancing time even if the clock is
    /// paused.
    active_advances: Cell<u32>,
}

impl Notifier {
    /// Returns the number of changes that were not caused by the passage of time alone.
    pub(super) fn action_count(&self) -> u64 {
        self.action_count.get()
    }
}

/// A guard that marks simulated time as advancing, even if the clock is paused. While the guard
/// exists, only one group of panels is redrawn per frame, as during playback.
pub struct AdvanceGuard(Host);

impl Drop for AdvanceGuard {
    fn drop(&mut self) {
        let count = &self.0.inner.render_schedule.active_advances;
        count.set(count.get() - 1);
    }
}

impl Host {
    /// Notifies panels of changes and draws the animations. If `more_frames` is set, some panels
    /// are left for later frames.
    pub fn show_frame(&self, more_frames: bool) {
        self.notify_panels_due_this_frame(more_frames);
        let (mut frame, now_ms) = (self.animation_frame(), browser::wall_ms());
        frame.update_texts =
            !frame.playing || now_ms - self.inner.last_text_update_ms.get() >= COUNTER_REFRESH_MS;
        if frame.update_texts {
            self.inner.last_text_update_ms.set(now_ms);
        }
        self.inner.animations.run_all(&frame);
    }

    /// Marks time as advancing, even if the clock is paused, until the returned guard is dropped.
    #[must_use]
    pub fn mark_time_as_advancing(&self) -> AdvanceGuard {
        let count = &self.inner.render_schedule.active_advances;
        count.set(count.get() + 1);
        AdvanceGuard(self.clone())
    }

    /// Returns whether virtual time is advancing, driven either by the clock or by a call that
    /// holds an `AdvanceGuard`.
    pub(super) fn is_time_advancing(&self) -> bool {
        (self.inner.clock.borrow().is_advancing() && self.reason_to_wait().is_none())
            || self.inner.render_schedule.active_advances.get() > 0
    }

    /// Calls `listener` with a fresh handle whenever `part` may have changed. Returns an ID to pass
    /// to [`Self::unsubscribe`].
    pub fn subscribe(&self, part: PaneData, listener: Callback<Self>) -> u64 {
        let notifier = &self.inner.render_schedule;
        let id = notifier.next_listener_id.get();
        notifier.next_listener_id.set(id + 1);
        notifier.listeners.borrow_mut().push((id, part, listener));
        id
    }

    /// Like [`Self::subscribe`] for the whole session, and also calls `listener` at once when the UI
    /// state changes.
    pub(super) fn subscribe_with_ui(&self, listener: Callback<Self>) -> u64 {
        let id = self.subscribe(PaneData::Whole, listener.clone());
        let notifier = &self.inner.render_schedule;
        notifier.ui_listeners.borrow_mut().push((id, listener));
        id
    }

    /// Removes a listener that was added with [`Self::subscribe`].
    pub fn unsubscribe(&self, id: u64) {
        let notifier = &self.inner.render_schedule;
        notifier
            .listeners
            .borrow_mut()
            .retain(|listener| listener.0 != id);
        notifier
            .ui_listeners
            .borrow_mut()
            .retain(|listener| listener.0 != id);
    }

    /// Returns a handle for a panel that shows `part`. It compares unequal to an earlier handle
    /// only if that data has changed or the user has acted. The log ignores the clock, and the shells
    /// follow only whether and why it stands still.
    #[must_use]
    pub fn handle_for(&self, part: PaneData) -> Self {
        let (notifier, mut stamp) = (&self.inner.render_schedule, StateHash::new());
        stamp
            .u64(notifier.action_count.get() - notifier.clock_change_count.get())
            .u64(self.session_id().into())
            .u64(self.player_version().into())
            .u64(self.read(|session| session.panel_state_hash(part)));
        match part {
            PaneData::Log => {}
            PaneData::Shells => {
                let clock = self.inner.clock.borrow();
                stamp
                    .flag(clock.is_advancing())
                    .flag(clock.auto_pauses)
                    .flag(self.has_named_shells())
                    .u64(clock.gave_up_after.map_or(0, |span| span.0));
            }
            PaneData::Store | PaneData::Program | PaneData::Cluster | PaneData::Whole => {
                stamp.u64(notifier.clock_change_count.get());
            }
        }
        self.with_stamp(&stamp)
    }

    /// Returns a handle for the components that choose and arrange a screen. It changes with the user's
    /// actions and the UI state, but not with the simulation's events.
    #[must_use]
    pub fn screen_handle(&self) -> Self {
        let (notifier, mut stamp) = (&self.inner.render_schedule, StateHash::new());
        stamp
            .u64(notifier.action_count.get())
            .u64(notifier.ui_version.get())
            .u64(self.session_id().into())
            .u64(self.player_version().into())
            .len(self.input_count());
        self.with_stamp(&stamp)
    }

    fn with_stamp(&self, stamp: &StateHash) -> Self {
        Self {
            inner: self.inner.clone(),
            stamp: stamp.finish(),
        }
    }

    pub(super) fn notify_ui_changed(&self) {
        let notifier = &self.inner.render_schedule;
        notifier.ui_version.update(|version| version + 1);
        let listeners = notifier.ui_listeners.borrow().clone();
        for (_, listener) in listeners {
            listener.emit(self.clone());
        }
    }

    /// Notifies the panels that show the clock's settings, or what the clock waits for.
    pub(super) fn notify_clock_changed(&self) {
        let count = &self.inner.render_schedule.clock_change_count;
        count.update(|count| count + 1);
        self.notify_changed();
    }

    /// Notifies panels of a change that was not caused by time passing, such as a user action.
    pub fn notify_changed(&self) {
        self.close_outdated_explanation();
        let notifier = &self.inner.render_schedule;
        notifier.action_count.set(notifier.action_count.get() + 1);
        self.wake();
        if !self.needs_another_frame() {
            return self.notify_all_panels();
        }
        let mut versions = notifier.group_versions.get();
        versions[SHELL_GROUP_INDEX] = self.session_and_ui_version();
        notifier.group_versions.set(versions);
        self.notify_matching_panels(|data| {
            data == PaneData::Cluster || PANEL_GROUPS[SHELL_GROUP_INDEX].contains(&data)
        });
    }

    /// Notifies all panels at once, even while time is advancing, because the screen has changed.
    pub(super) fn notify_navigated(&self) {
        self.inner
            .render_schedule
            .action_count
            .update(|count| count + 1);
        self.notify_all_panels();
    }

    /// Records that the playhead moved. Notification starts with the next frame, so several moves
    /// in between cause one redraw.
    pub(super) fn notify_playhead_moved(&self) {
        let notifier = &self.inner.render_schedule;
        notifier.action_count.set(notifier.action_count.get() + 1);
        notifier.playhead_moved.set(true);
        self.request_frame();
    }

    /// Returns whether time is advancing or some panels have yet to be notified of a playhead move.
    pub(super) fn needs_another_frame(&self) -> bool {
        self.is_time_advancing() || self.inner.render_schedule.playhead_moved.get()
    }

    /// Notifies panels of pending changes. If `more_frames` is set, notifies only the cluster
    /// diagram and the next outdated panel group, and only once Yew has finished the previous frame.
    pub(super) fn notify_panels_due_this_frame(&self, more_frames: bool) {
        let notifier = &self.inner.render_schedule;
        let (current, mut versions) =
            (self.session_and_ui_version(), notifier.group_versions.get());
        if !more_frames {
            if versions != [current; PANEL_GROUPS.len()] {
                self.notify_all_panels();
            }
            return;
        }
        if self.inner.back_pressure.are_effects_pending() {
            return;
        }
        let next = (notifier.next_group.get()..).take(PANEL_GROUPS.len());
        let next = next
            .map(|count| count % PANEL_GROUPS.len())
            .find(|index| versions[*index] != current);
        let mut group_data: &[PaneData] = &[];
        if let Some(group) = next {
            notifier.next_group.set(group + 1);
            (versions[group], group_data) = (current, PANEL_GROUPS[group]);
            notifier.group_versions.set(versions);
        }
        notifier
            .playhead_moved
            .set(notifier.playhead_moved.get() && versions != [current; PANEL_GROUPS.len()]);
        let session_changed = self.read(Session::version) != notifier.notified_version.get();
        self.notify_matching_panels(|data| {
            (session_changed && data == PaneData::Cluster) || group_data.contains(&data)
        });
        if session_changed || !group_data.is_empty() {
            self.inner.back_pressure.wait_for_effects();
        }
    }

    /// Returns a counter that changes whenever the session changes or the user acts.
    fn session_and_ui_version(&self) -> u64 {
        self.read(Session::version) + self.inner.render_schedule.action_count.get()
    }

    fn notify_all_panels(&self) {
        self.inner
            .render_schedule
            .group_versions
            .set([self.session_and_ui_version(); PANEL_GROUPS.len()]);
        self.inner.render_schedule.playhead_moved.set(false);
        self.notify_matching_panels(|_| true);
    }

    /// Notifies the listeners whose data passes `should_notify`. The session is not borrowed while
    /// they run.
    fn notify_matching_panels(&self, should_notify: impl Fn(PaneData) -> bool) {
        self.review_stage();
        self.inner
            .render_schedule
            .notified_version
            .set(self.read(Session::version));
        let listeners = self.inner.render_schedule.listeners.borrow().clone();
        for (_, part, listener) in listeners
            .into_iter()
            .filter(|listener| should_notify(listener.1))
        {
            listener.emit(self.handle_for(part));
        }
    }
}
