//! Plays the session's guided tour ([`Guide`]) in wall-clock time. Messages take a few milliseconds
//! and leases many seconds, so the playback speed adapts to what is in flight.

use std::{cell::RefCell, sync::Arc};

use super::{Action, Host, Session, Speed};
use session::{
    Refusal,
    lesson::{Guide, Lesson, Pace},
    view::Traffic,
};
use ui_base::platform::browser;
use units::Micros;

/// The key under which the guide's position is saved with the session.
const GUIDE_POSITION_KEY: &str = "guide";

/// The state of the guided tour in the active session.
#[derive(Default)]
pub(super) struct GuideState {
    /// The open guide, with the ID of the session that it belongs to.
    guide: RefCell<Option<(u32, Guide)>>,
    /// The remaining wall-clock time for which the animation pauses after a commit.
    commit_pause: RefCell<Micros>,
}

/// Returns the playback speed for the traffic in flight, and how long the animation pauses when a
/// write is committed.
fn speed_and_commit_pause(traffic: Traffic, pace: Pace) -> (Speed, Micros) {
    let ([clients, members, quiet], pause_ms) = match pace {
        Pace::Slow => ([2, 5, 500], 900),
        Pace::Normal => ([3, 9, 1_500], 500),
        Pace::Fast => ([4, 20, 1_500], 0),
    };
    let speed = match traffic {
        Traffic::Clients => clients,
        Traffic::Members => members,
        Traffic::Quiet => quiet,
    };
    (Speed(speed), Micros::from_ms(pause_ms))
}

impl Host {
    /// Returns the guide if one is open in the active session.
    pub fn guide(&self) -> Option<Guide> {
        let guide = self.inner.lesson_guide.guide.borrow();
        let (session, guide) = guide.as_ref()?;
        (*session == self.session_id()).then(|| guide.clone())
    }

    /// Returns whether a guide was ever started in the active session, even if it is closed.
    pub fn has_started_guide(&self) -> bool {
        !self.panel_state(GUIDE_POSITION_KEY).is_empty()
    }

    /// Resumes the session's guided tour, or starts a new one. The clock then pauses between the
    /// tour's steps while the user reads.
    pub fn open_guide(&self, lesson: Arc<Lesson>) {
        let position = self.panel_state(GUIDE_POSITION_KEY);
        let guide = {
            let mut session = self.inner.session.borrow_mut();
            Guide::decode(lesson.clone(), &position, &mut session)
                .unwrap_or_else(|| Guide::new(lesson, &session))
        };
        self.inner
            .lesson_guide
            .guide
            .replace(Some((self.session_id(), guide)));
        self.with_guide(|_, _| Ok(()));
    }

    /// Closes the guide, keeping its position, and resumes playback.
    pub fn close_guide(&self) {
        if self.guide().is_some() {
            self.with_guide(Guide::skip);
            self.inner.lesson_guide.guide.take();
            self.set_clock(super::PlaybackClock::play);
        }
    }

    /// Calls `act` on the open guided tour, saves the tour's position, and runs or pauses the clock
    /// as the tour's current step requires.
    pub fn with_guide(&self, act: impl FnOnce(&mut Guide, &mut Session) -> Result<(), Refusal>) {
        let Some(mut guide) = self.guide() else {
            return;
        };
        let mut result = act(&mut guide, &mut self.inner.session.borrow_mut());
        if self.inner.prefers_reduced_motion {
            result = result.and_then(|()| guide.skip(&mut self.inner.session.borrow_mut()));
        }
        let should_run =
            guide.is_playing() || (guide.stage().flows && !self.inner.prefers_reduced_motion);
        self.set_panel_state(GUIDE_POSITION_KEY, guide.encode());
        self.inner
            .lesson_guide
            .guide
            .replace(Some((self.session_id(), guide)));
        self.inner.lesson_guide.commit_pause.take();
        if let Err(error) = result {
            self.report_rejected_action(error);
        }
        self.set_clock(|clock| {
            clock.pause();
            (clock.auto_pauses, clock.guide_speed) = (true, should_run.then_some(Speed::SLOW));
        });
    }

    /// Plays the guided tour's current step, event by event, for the wall-clock duration `wall`.
    /// Stops early at the frame's `deadline`.
    pub(super) fn advance_guided_tour(&self, mut wall: Micros, deadline: f64) {
        let Some(mut guide) = self.guide() else {
            return;
        };
        let (was_playing, pace) = (guide.is_playing(), guide.stage().pace);
        let mut result = Ok(());
        while result.is_ok() && guide.is_playing() == was_playing && browser::wall_ms() < deadline {
            self.process_input_queues();
            let pause = self
                .inner
                .lesson_guide
                .commit_pause
                .replace_with(|pause| pause.since(wall));
            wall = wall.since(pause);
            let mut session = self.inner.session.borrow_mut();
            let (speed, pause) = match session.traffic() {
                Traffic::Quiet if !was_playing => (Speed::REAL_TIME, Micros::ZERO),
                traffic => speed_and_commit_pause(traffic, pace),
            };
            let (limit, before, commit) = (
                speed.to_virtual_time(wall),
                session.now(),
                session.commit_index(),
            );
            if limit == Micros::ZERO {
                break;
            }
            if let Some(guided) = &mut self.inner.clock.borrow_mut().guide_speed {
                *guided = speed;
            }
            result = if was_playing {
                guide.advance(&mut session, limit)
            } else {
                let to_event = session
                    .next_event_time()
                    .map_or(limit, |at| at.since(before));
                session.apply(Action::Advance(limit.min(to_event)))
            };
            wall = wall.since(Micros(session.now().since(before).0 * 1_000 / speed.0));
            if session.commit_index() > commit {
                self.inner.lesson_guide.commit_pause.replace(pause);
            }
        }
        let has_ended = guide.is_playing() != was_playing;
        self.inner
            .lesson_guide
            .guide
            .replace(Some((self.session_id(), guide)));
        if has_ended || result.is_err() {
            self.with_guide(|_, _| result);
        }
    }
}
