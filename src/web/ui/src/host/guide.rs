//! Runs the session's [`Guide`] against the wall clock. Messages take a few milliseconds and leases
//! many seconds, so the speed follows what is in flight.

use std::{cell::RefCell, sync::Arc};

use super::{Action, Host, Session, Speed};
use crate::browser;
use session::{
    Refusal,
    lesson::{Guide, Lesson, Pace},
    view::Traffic,
};
use units::Micros;

/// The name under which the guide's place is stored with the session.
const PLACE: &str = "guide";

/// The guide of the session that is shown.
#[derive(Default)]
pub(super) struct Guided {
    /// With the number of the session that it belongs to.
    guide: RefCell<Option<(u32, Guide)>>,
    /// Wall time for which the picture still rests on a commit.
    rest: RefCell<Micros>,
}

/// Virtual time per wall time, and how long the picture rests when a write is committed.
fn tempo(traffic: Traffic, pace: Pace) -> (Speed, Micros) {
    let ([clients, members, quiet], rest_ms) = match pace {
        Pace::Slow => ([2, 5, 500], 900),
        Pace::Normal => ([3, 9, 1_500], 500),
        Pace::Fast => ([4, 20, 1_500], 0),
    };
    let speed = match traffic {
        Traffic::Clients => clients,
        Traffic::Members => members,
        Traffic::Quiet => quiet,
    };
    (Speed(speed), Micros::from_ms(rest_ms))
}

impl Host {
    /// The guide, if this session has one that is open.
    pub(crate) fn guide(&self) -> Option<Guide> {
        let guide = self.inner.guided.guide.borrow();
        let (session, guide) = guide.as_ref()?;
        (*session == self.visit()).then(|| guide.clone())
    }

    /// Whether a guide was started in this session, be it open or not.
    pub(crate) fn has_started_guide(&self) -> bool {
        !self.looked_at(PLACE).is_empty()
    }

    /// Resumes the session's guide, or starts one. From now on time waits for the reader.
    pub(crate) fn open_guide(&self, lesson: Arc<Lesson>) {
        let place = self.looked_at(PLACE);
        let guide = {
            let mut session = self.inner.session.borrow_mut();
            Guide::decode(lesson.clone(), &place, &mut session)
                .unwrap_or_else(|| Guide::new(lesson, &session))
        };
        self.inner.guided.guide.replace(Some((self.visit(), guide)));
        self.with_guide(|_, _| Ok(()));
    }

    /// Leaves the guide at its place, and lets the clock run.
    pub(crate) fn close_guide(&self) {
        if self.guide().is_some() {
            self.with_guide(Guide::skip);
            self.inner.guided.guide.take();
            self.set_clock(super::PageClock::play);
        }
    }

    /// Acts on the guide, and sets the clock for the stage that it is at afterwards.
    pub(crate) fn with_guide(
        &self,
        act: impl FnOnce(&mut Guide, &mut Session) -> Result<(), Refusal>,
    ) {
        let Some(mut guide) = self.guide() else {
            return;
        };
        let mut result = act(&mut guide, &mut self.inner.session.borrow_mut());
        if self.inner.reduced {
            result = result.and_then(|()| guide.skip(&mut self.inner.session.borrow_mut()));
        }
        let runs = guide.is_playing() || (guide.stage().flows && !self.inner.reduced);
        self.look_at(PLACE, guide.encode());
        self.inner.guided.guide.replace(Some((self.visit(), guide)));
        self.inner.guided.rest.take();
        if let Err(refusal) = result {
            self.refuse(refusal);
        }
        self.set_clock(|clock| {
            clock.stand();
            (clock.rests, clock.guided) = (true, runs.then_some(Speed::SLOW));
        });
    }

    /// Spends `wall` on the guide's stage, event by event, until the `deadline` of the frame.
    pub(super) fn move_guided_time(&self, mut wall: Micros, deadline: f64) {
        let Some(mut guide) = self.guide() else {
            return;
        };
        let (was_playing, pace) = (guide.is_playing(), guide.stage().pace);
        let mut result = Ok(());
        while result.is_ok() && guide.is_playing() == was_playing && browser::wall_ms() < deadline {
            self.hand_in_typed();
            let rest = self.inner.guided.rest.replace_with(|rest| rest.since(wall));
            wall = wall.since(rest);
            let mut session = self.inner.session.borrow_mut();
            let (speed, rest) = match session.traffic() {
                Traffic::Quiet if !was_playing => (Speed::ONE, Micros::ZERO),
                traffic => tempo(traffic, pace),
            };
            let (limit, before, commit) =
                (speed.of_wall(wall), session.now(), session.commit_index());
            if limit == Micros::ZERO {
                break;
            }
            if let Some(guided) = &mut self.inner.clock.borrow_mut().guided {
                *guided = speed;
            }
            result = if was_playing {
                guide.advance(&mut session, limit)
            } else {
                let to_event = session.next().map_or(limit, |at| at.since(before));
                session.apply(Action::Advance(limit.min(to_event)))
            };
            wall = wall.since(Micros(session.now().since(before).0 * 1_000 / speed.0));
            if session.commit_index() > commit {
                self.inner.guided.rest.replace(rest);
            }
        }
        let has_ended = guide.is_playing() != was_playing;
        self.inner.guided.guide.replace(Some((self.visit(), guide)));
        if has_ended || result.is_err() {
            self.with_guide(|_, _| result);
        }
    }
}
