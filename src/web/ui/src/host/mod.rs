//! The one owner of the session: every pane reads and acts through a [`Host`].
//!
//! It must not decide anything about etcd. A `Host` is a pointer and a stamp: it is cheap to clone
//! and compares unequal as soon as the session or its clock has changed.

mod batches;
mod bench;
mod clock;
mod drive;
mod editing;
mod guide;
mod kept;
mod lending;
mod outside;
mod own;
mod pace;
mod programs;
mod travel;
mod turns;
mod typed;
mod visit;
mod visits;

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use super::{
    browser,
    motion::{Frame, Movers},
};
use session::{Refusal, Report, Status, Ticket, view::Cluster};
use units::Micros;

pub use batches::Batch;
pub(super) use bench::measure;
pub use clock::{Errand, Goal, PageClock, Speed, Task};
pub(super) use drive::SLICE_MS;
pub(super) use editing::Editing;
pub use kept::{Kept, Return};
pub(super) use kept::{ReplayedVisit, VisitSlot};
pub(super) use lending::absent;
pub use outside::{Listener, Outgrown, Programs, Standstill};
pub(super) use programs::PROGRAM;
pub use session::{Action, Seek, Session};
pub use travel::Offer;
pub use turns::{use_pane, use_part};
pub(super) use typed::{Drafts, OwnLine};
pub use visits::{Arrival, Origin};

/// Visit, version and time.
type Moment = (u32, u64, Micros);

/// The session, the clock that drives it, and those who want to hear of changes.
struct Inner {
    session: RefCell<Session>,
    clock: RefCell<PageClock>,
    typed: RefCell<typed::Typed>,
    offer: RefCell<Option<Offer>>,
    visits: visits::Visits,
    drive: drive::Drive,
    guided: guide::Guided,
    movers: Movers,
    outsiders: outside::Outsiders,
    turns: turns::Turns,
    /// The cluster as it was read last, and when.
    cluster: RefCell<Option<(Moment, Rc<Cluster>)>>,
    /// The number of the visit that shows.
    visit: Cell<u32>,
    /// How often somebody moved in time.
    trips: Cell<u32>,
    /// Wall time when counting texts were last written.
    texts_ms: Cell<f64>,
    reduced: bool,
    /// What the frames drawn so far count, up to [`WHOLE`].
    frames: Cell<u8>,
}

/// With so much counted the page is whole: frames before that show what is looked at first.
const WHOLE: u8 = 32;
/// What a frame counts, and what one does while a command runs: its answer comes first.
const FRAME: u8 = 16;
const BUSY_FRAME: u8 = 1;
/// Events that one press of a step passes over while nothing that shows changes.
const QUIET_MAX: u32 = 100;

/// A cheap handle on the session as it was at one stamp.
#[derive(Clone)]
pub struct Host {
    inner: Rc<Inner>,
    stamp: u64,
}

impl PartialEq for Host {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.inner, &other.inner) && self.stamp == other.stamp
    }
}

impl std::fmt::Debug for Host {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Host")
            .field("stamp", &self.stamp)
            .finish_non_exhaustive()
    }
}

impl Host {
    /// Owns a session.
    #[must_use]
    pub fn new(session: Session) -> Self {
        let inner = Inner {
            session: RefCell::new(session),
            clock: RefCell::default(),
            typed: RefCell::default(),
            offer: RefCell::default(),
            visits: visits::Visits::default(),
            drive: drive::Drive::default(),
            guided: guide::Guided::default(),
            movers: Movers::default(),
            outsiders: outside::Outsiders::default(),
            turns: turns::Turns::default(),
            cluster: RefCell::default(),
            visit: Cell::new(0),
            trips: Cell::new(0),
            texts_ms: Cell::new(0.0),
            reduced: browser::media("(prefers-reduced-motion: reduce)"),
            frames: Cell::new(if browser::window().is_none() {
                WHOLE
            } else {
                0
            }),
        };
        Self {
            inner: Rc::new(inner),
            stamp: 0,
        }
    }

    /// Reads the session. `look` must not act on the host.
    pub fn read<R>(&self, look: impl FnOnce(&Session) -> R) -> R {
        look(&self.inner.session.borrow())
    }

    /// The cluster now, read once for all who draw it.
    pub fn cluster(&self) -> Rc<Cluster> {
        let of = (self.visit(), self.read(Session::version), self.now());
        let mut seen = self.inner.cluster.borrow_mut();
        match &*seen {
            Some((then, cluster)) if *then == of => cluster.clone(),
            _ => {
                let cluster = Rc::new(self.read(Session::cluster));
                *seen = Some((of, cluster.clone()));
                cluster
            }
        }
    }

    /// Whether what is looked at first has been drawn: what is closed or aside can come now.
    pub fn whole(&self) -> bool {
        self.inner.frames.get() >= WHOLE
    }

    /// Virtual time now.
    pub fn now(&self) -> Micros {
        self.read(Session::now)
    }

    /// The clock's settings.
    pub fn clock(&self) -> PageClock {
        self.inner.clock.borrow().clone()
    }

    /// Changes the clock's settings and tells everyone.
    pub fn set_clock(&self, change: impl FnOnce(&mut PageClock)) {
        change(&mut self.inner.clock.borrow_mut());
        self.changed();
        self.wake();
    }

    /// Applies an action and tells everyone. In the past it is kept as an offer; any other refusal
    /// is said in the first shell: it tells what to do instead.
    pub fn apply(&self, action: Action) {
        let kept = action.clone();
        if let Err(refusal) = self.try_apply(action) {
            if let Refusal::Past(_) = refusal {
                return self.offer_to(Offer::Act(kept));
            }
            self.refuse(refusal);
        }
    }

    /// Says a refusal in the first shell.
    fn refuse(&self, refusal: Refusal) {
        let first = self.read(Session::shells).into_iter().next();
        let first = first.map_or_else(String::new, |shell| shell.name);
        self.say_refused(&first, refusal);
        self.changed();
    }

    /// Applies an action and tells everyone.
    ///
    /// # Errors
    /// As [`Session::apply`].
    pub fn try_apply(&self, action: Action) -> Result<(), Refusal> {
        if let Action::Fault(_) | Action::Interrupt { .. } = action {
            self.round_up();
        }
        let goes = matches!(action, Action::Seek(_));
        let done = self.inner.session.borrow_mut().apply(action);
        if goes {
            self.went();
        } else {
            self.changed();
        }
        self.wake();
        done
    }

    /// Starts a command for the bridge; see [`Session::exec`].
    ///
    /// # Errors
    /// As [`Session::exec`].
    pub(super) fn exec(
        &self,
        shell: &str,
        line: &str,
        endpoint: Option<&str>,
    ) -> Result<Ticket, Refusal> {
        let ticket = self.inner.session.borrow_mut().exec(shell, line, endpoint);
        if self.whole() {
            self.changed();
        }
        self.wake();
        ticket
    }

    /// The report of a command that has ended, holds or reads.
    pub(super) fn exec_poll(&self, ticket: &Ticket) -> Option<Report> {
        let report = self.inner.session.borrow_mut().exec_poll(ticket);
        (report.status != Status::Running).then_some(report)
    }

    /// Stops, then goes to the next event that changes the picture.
    pub fn step(&self) {
        self.inner.clock.borrow_mut().stand();
        self.inner.trips.set(self.trips() + 1);
        let seen = self.read(Session::picture);
        self.apply(Action::Step);
        self.to_change(&Action::Step, seen);
    }

    /// Repeats a step of one event until another picture than this shows.
    pub(super) fn to_change(&self, step: &Action, seen: u64) {
        for _ in 0..QUIET_MAX {
            let at = self.read(Session::position);
            if self.read(Session::picture) != seen {
                break;
            }
            let done = self.inner.session.borrow_mut().apply(step.clone());
            if done.is_err() || self.read(Session::position) == at {
                break;
            }
        }
        self.changed();
    }

    /// The frame to draw now.
    pub fn frame(&self) -> Frame {
        let clock = self.inner.clock.borrow();
        let reduced = self.inner.reduced;
        Frame {
            now: self.now(),
            playing: self.moves(),
            speed: clock.rate().0,
            reduced,
            texts: true,
        }
    }

    /// What moves with each frame.
    pub fn movers(&self) -> &Movers {
        &self.inner.movers
    }
}
