//! Time travel as the page does it: the playhead, branches, and acts that need a fork first.

use super::{Action, Host, PageClock, Seek, Session};
use crate::browser;
use session::Refusal;
use units::Micros;

/// An act that the past refused: it is done once its visitor agrees to a fork.
#[derive(Clone, Debug, PartialEq)]
pub enum Offer {
    /// An input.
    Act(Action),
    /// Lines for a shell.
    Lines {
        shell: String,
        /// What is typed.
        lines: Vec<String>,
    },
}

impl Host {
    /// Moves the playhead. Time stands still in the past; at the end it is as it was before.
    pub fn seek(&self, seek: Seek) {
        let seen = self.read(Session::picture);
        self.travel(Action::Seek(seek));
        if let Seek::Back | Seek::Forward = seek {
            self.to_change(&Action::Seek(seek), seen);
        }
    }

    /// One step back or on through what happened. In a lesson, and where a class looks on, it is a
    /// change that is seen from afar, and none a message.
    pub fn turn(&self, forward: bool) {
        let for_class = browser::has("[data-lecture=true]") || self.read(Session::is_lesson);
        self.seek(match forward {
            _ if for_class => Seek::Change { forward },
            true => Seek::Forward,
            false => Seek::Back,
        });
    }

    /// Looks at another branch, at its end.
    pub fn switch(&self, name: &str) {
        let name = name.to_owned();
        self.travel(Action::Switch { name });
    }

    /// Begins a branch at the playhead.
    pub fn fork(&self) {
        self.travel(Action::Fork { name: None });
    }

    /// Moves the playhead or chooses a branch; what was offered elsewhere is off.
    pub(super) fn travel(&self, action: Action) {
        if let Err(refusal) = self.try_travel(action) {
            self.refuse(refusal);
        }
    }

    /// The same; a refusal is its caller's to tell.
    ///
    /// # Errors
    /// As [`Session::apply`].
    pub(crate) fn try_travel(&self, action: Action) -> Result<(), Refusal> {
        self.inner.offer.take();
        self.inner.trips.set(self.trips() + 1);
        let was_past = self.read(Session::past);
        // A fork and a step forward start no clock.
        let forward = matches!(action, Action::Seek(Seek::Forward));
        let returns = !forward && !matches!(action, Action::Fork { .. });
        let done = self.try_apply(action);
        match (was_past, self.read(Session::past)) {
            (false, true) => self.set_clock(PageClock::leave_now),
            (true, true) if self.clock().runs() => self.set_clock(PageClock::stand),
            (true, false) if returns => self.set_clock(PageClock::return_to_now),
            (true, false) if forward => self.set_clock(PageClock::arrive_at_now),
            _ => {}
        }
        done
    }

    /// How often somebody moved in time.
    pub fn trips(&self) -> u32 {
        self.inner.trips.get()
    }

    /// Where the playhead stands and where its branch ends.
    pub fn span(&self) -> (Micros, Micros) {
        self.read(|session| (session.now(), session.end()))
    }

    /// An act that waits for a fork.
    pub fn offer(&self) -> Option<Offer> {
        self.inner.offer.borrow().clone()
    }

    /// Keeps an act until its visitor agrees to a fork.
    pub(super) fn offer_to(&self, offer: Offer) {
        self.inner.offer.replace(Some(offer));
        self.changed();
    }

    /// Begins a branch and does what was offered. Time goes on standing.
    pub fn take_offer(&self) {
        let Some(offer) = self.inner.offer.take() else {
            return;
        };
        self.fork();
        match offer {
            Offer::Act(action) => self.apply(action),
            // Behind a command that waits for time a fault would wait as well.
            Offer::Lines { lines, .. } if self.are_faults(&lines) => self.run_lines(lines),
            Offer::Lines { shell, lines } => self.type_lines(&shell, lines),
        }
    }

    fn are_faults(&self, lines: &[String]) -> bool {
        let is_fault = |line: &String| self.read(|session| session.faults_of(line)).is_some();
        lines.iter().all(is_fault)
    }

    /// Does nothing of what was offered.
    pub fn drop_offer(&self) {
        if self.inner.offer.take().is_some() {
            self.changed();
        }
    }
}
