//! The visits of lessons and the visitor's own: one shows, the others wait as they were, lines
//! typed ahead and their clocks included.

use super::{Host, PageClock, Session, typed::Typed};

/// A visit that does not show.
#[derive(Debug)]
pub(super) struct Visit {
    pub(super) session: Session,
    pub(super) typed: Typed,
    pub(super) clock: PageClock,
}

impl Visit {
    /// A visit that has not shown yet, and whether time flows in it.
    pub(super) fn new(session: Session, typed: Typed, playing: bool) -> Self {
        let clock = PageClock::of(playing, session.waits_for_reader());
        Self {
            session,
            typed,
            clock,
        }
    }
}

impl Host {
    /// Shows the `wanted` one of the visits that wait, or a new one where there is none, and lets
    /// the one that showed wait; false if there is none.
    pub fn change(
        &self,
        wanted: impl Fn(&Session) -> bool,
        new: impl FnOnce() -> Option<Session>,
    ) -> bool {
        let waits = {
            let mut waiting = self.inner.visits.waiting.borrow_mut();
            let place = waiting.iter().position(|visit| wanted(&visit.session));
            place.map(|place| waiting.remove(place))
        };
        let first = |session| Visit::new(session, Typed::default(), true);
        let Some(visit) = waits.or_else(|| new().map(first)) else {
            return false;
        };
        let shown = self.exchange(visit);
        self.inner.visits.waiting.borrow_mut().push(shown);
        self.changed();
        self.wake();
        true
    }

    /// Shows a visit instead of one that nobody has touched.
    pub(crate) fn replace(&self, session: Session) {
        drop(self.exchange(Visit::new(session, Typed::default(), true)));
        self.inner.visits.arrived.set(self.inputs());
        self.changed();
        self.wake();
    }

    /// Whether a lesson's visit waits, or the visitor's own for a lesson's end.
    pub fn has_waiting(&self) -> bool {
        !self.inner.visits.waiting.borrow().is_empty()
    }

    /// The number of the visit that shows: another one draws what it remembers anew.
    pub fn visit(&self) -> u32 {
        self.inner.visit.get()
    }
}
