//! Lowers the frame rate of a playground in which nothing happens, so that it spares the battery. An
//! idle embed that is off screen rests too, and draws nothing.
//!
//! Only the clock and the leases' countdowns change then, and they need few frames. Virtual time
//! still follows the wall clock.

use std::cell::{Cell, RefCell};

use gloo::timers::callback::Timeout;

use super::{Host, Session, Speed};
use session::{PaneData, view::ElectionOutlook};
use ui_base::platform::browser;

/// The wall-clock time between two frames of a resting playground.
pub(super) const REST_INTERVAL_MS: u32 = 200;
/// The wall-clock time after a change during which every frame is drawn, so that all panels catch up.
const SETTLE_MS: f64 = 400.0;

#[derive(Default)]
pub(super) struct Rest {
    /// The number of the user's actions, and the hash of the Raft logs.
    last_seen: Cell<(u64, u64)>,
    changed_at_ms: Cell<f64>,
    wake_timer: RefCell<Option<Timeout>>,
}

impl Host {
    /// Requests the next animation frame, after a delay if the playground is idle. Returns whether
    /// it was delayed.
    pub(super) fn schedule_next_frame(&self) -> bool {
        let is_resting = self.can_rest() && self.has_settled();
        if is_resting {
            self.request_frame_after_rest();
        } else {
            self.request_frame();
        }
        is_resting
    }

    pub(super) fn request_frame_after_rest(&self) {
        let host = self.clone();
        let timer = Timeout::new(REST_INTERVAL_MS, move || host.request_frame());
        self.inner.rest.wake_timer.replace(Some(timer));
    }

    /// Cancels the delay before the next frame, because the user has acted.
    pub(super) fn wake(&self) {
        if self.inner.rest.wake_timer.take().is_some() {
            // The time that passed during the delay would otherwise skip the start of a write's animation.
            self.forget_last_frame();
            self.request_frame();
        }
    }

    fn can_rest(&self) -> bool {
        if !self.waits_for_typing() && !browser::is_off_screen() {
            return false;
        }
        let clock = self.clock();
        clock.playing
            && clock.goal_run.is_none()
            && !clock.has_external_clients
            && clock.effective_speed(self.has_steady_clock()) == Speed::REAL_TIME
            && self.are_input_queues_empty()
            && !self.read(Session::has_work_in_progress)
            && matches!(
                self.read(Session::health).election,
                ElectionOutlook::None | ElectionOutlook::Idle
            )
    }

    fn has_settled(&self) -> bool {
        let (rest, now_ms) = (&self.inner.rest, browser::wall_ms());
        let seen = (
            self.inner.render_schedule.action_count(),
            self.read(|session| session.panel_state_hash(PaneData::Log)),
        );
        if rest.last_seen.replace(seen) != seen {
            rest.changed_at_ms.set(now_ms);
        }
        now_ms - rest.changed_at_ms.get() >= SETTLE_MS
    }
}
