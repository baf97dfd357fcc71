//! The visit that is shown and the one laid aside: what comes with a link never takes the place of
//! what the visitor did.

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use super::{Host, Kept, Return, Session, lending::Lending, typed::Typed, visit::Visit};
use session::link::LinkError;

/// What has become of a link.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Arrival {
    /// There is none, or nothing more to say about it.
    #[default]
    Nothing,
    /// So many percent are played.
    Opening(u64),
    /// It is shown.
    Opened(Return),
    /// It opens no visit; the address, or the script, that it was.
    Failed(LinkError, Rc<str>),
    /// Its text did not come.
    Missing,
    /// There was no link: the program that reads databases did not come.
    Unread,
    /// There was no link: a cluster with chosen settings is shown.
    Made,
    /// There was no link: a counterexample that a search found is shown.
    Found,
    /// There was no link: a copy of somebody's database is shown.
    Copied,
    /// There was no link: a new cluster for the tour is shown.
    Tour,
}

/// Where a visit that is not the visitor's own came from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Origin {
    /// A link, or a script.
    #[default]
    Link,
    /// Chosen settings.
    Made,
    /// A search.
    Found,
    /// Somebody's database.
    Copy,
    /// The tour, which needs an empty store.
    Tour,
}

/// What the host keeps of visits that are not shown.
#[derive(Default)]
pub(super) struct Visits {
    arrival: RefCell<Arrival>,
    /// Counts links, so that the last one wins.
    opening: Cell<u64>,
    pub(super) aside: RefCell<Option<Box<Visit>>>,
    /// The others of the lessons' visits and the visitor's own.
    pub(super) waiting: RefCell<Vec<Visit>>,
    pub(super) foreign: Cell<bool>,
    /// The number of the visit that came last with a link.
    came: Cell<Option<u32>>,
    /// Inputs that a link's visit came with.
    pub(super) arrived: Cell<usize>,
    pub(super) kept: Cell<Kept>,
    pub(super) lending: Lending,
    /// Whether the visitor has read enough about all this.
    hushed: Cell<bool>,
    origin: Cell<Origin>,
}

impl Host {
    /// What has become of a link.
    pub fn arrival(&self) -> Arrival {
        self.inner.visits.arrival.borrow().clone()
    }

    /// Says what has become of a link.
    pub(crate) fn arrive(&self, arrival: Arrival) {
        let origin = match arrival {
            Arrival::Opened(_) => Some(Origin::Link),
            Arrival::Made => Some(Origin::Made),
            Arrival::Found => Some(Origin::Found),
            Arrival::Tour => Some(Origin::Tour),
            Arrival::Copied => Some(Origin::Copy),
            Arrival::Nothing
            | Arrival::Opening(_)
            | Arrival::Failed(..)
            | Arrival::Missing
            | Arrival::Unread => None,
        };
        self.inner.visits.arrival.replace(arrival);
        if let Some(origin) = origin {
            self.inner.visits.origin.set(origin);
            self.inner.visits.hushed.set(false);
        }
        self.changed();
    }

    /// No more of a link that was told of, until another one comes. The visit laid aside stays.
    pub fn dismiss(&self) {
        self.inner.visits.hushed.set(true);
        self.arrive(Arrival::Nothing);
    }

    /// Whether the visitor wants to hear no more of the visits there are.
    pub fn is_hushed(&self) -> bool {
        self.inner.visits.hushed.get()
    }

    /// Another link is opened; what was under way is off. The number tells them apart.
    pub fn begin_arrival(&self) -> u64 {
        let opening = &self.inner.visits.opening;
        opening.set(opening.get() + 1);
        self.arrive(Arrival::Nothing);
        opening.get()
    }

    /// Whether this link is still the one that is opened.
    pub(crate) fn arrives(&self, opening: u64) -> bool {
        self.inner.visits.opening.get() == opening
    }

    /// Where the visit that is not the visitor's own came from.
    pub fn origin(&self) -> Origin {
        self.inner.visits.origin.get()
    }

    /// Whether a link's visit is shown.
    pub fn is_foreign(&self) -> bool {
        self.inner.visits.foreign.get()
    }

    /// Whether what shows came with a link, and nothing else has shown since.
    pub(crate) fn has_just_come(&self) -> bool {
        self.inner.visits.came.get() == Some(self.visit())
    }

    /// Whether another visit is laid aside.
    pub fn has_aside(&self) -> bool {
        self.inner.visits.aside.borrow().is_some()
    }

    /// Shows a visit that came with a link, at its moment; the visitor's own is laid aside.
    pub(crate) fn show(&self, session: Session) {
        if !self.is_foreign() {
            self.inner.visits.aside.take();
        }
        let shown = self.exchange(Visit::new(session, Typed::default(), false));
        self.inner.visits.came.set(Some(self.visit()));
        self.inner.visits.arrived.set(self.inputs());
        if !self.inner.visits.foreign.replace(true) {
            self.inner.visits.aside.replace(Some(Box::new(shown)));
        }
        self.changed();
    }

    /// The same with a visit that the visitor began here: it is kept from its first input on.
    pub(crate) fn show_own(&self, session: Session) {
        self.show(session);
        self.inner.visits.arrived.set(0);
    }

    /// Shows the visit that was laid aside instead of the other one.
    pub fn swap(&self) {
        let Some(aside) = self.inner.visits.aside.take() else {
            return;
        };
        let shown = self.exchange(*aside);
        self.inner.visits.aside.replace(Some(Box::new(shown)));
        let foreign = &self.inner.visits.foreign;
        foreign.set(!foreign.get());
        self.inner.visits.arrival.take();
        self.changed();
        self.wake();
    }

    /// Shows another visit and gives back the one that showed, each with its clock.
    pub(super) fn exchange(&self, visit: Visit) -> Visit {
        self.inner.offer.take();
        self.inner.visit.set(self.visit() + 1);
        let clock = visit.clock.at_pace_of(&self.inner.clock.borrow());
        Visit {
            session: self.inner.session.replace(visit.session),
            typed: self.inner.typed.replace(visit.typed),
            clock: self.inner.clock.replace(clock),
        }
    }
}
