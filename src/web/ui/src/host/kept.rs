//! What of the host is kept over a reload: the visit that shows and those laid aside. It must not
//! know where they are kept, nor how they are written down.

use super::{Arrival, Drafts, Host, Session, Speed, typed::Typed, visit::Visit};
use session::script::Playback;
use units::StateHash;

/// What has become of the visit that showed here last.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Kept {
    /// There is none, or nothing more to say about it.
    #[default]
    Nothing,
    /// It could be brought back.
    Waits {
        /// Whether its page stopped.
        trouble: bool,
    },
    /// It is played.
    Returning {
        /// So far.
        percent: u64,
        /// Whether the visitor asked for it.
        asked: bool,
    },
    /// It shows as it was after so many inputs.
    Returned {
        /// These inputs.
        inputs: usize,
        how: Return,
        /// Whether another one could be brought back.
        another: bool,
    },
    /// It waits beside a visit that was begun meanwhile.
    Beside,
    /// It cannot be read whole. It is still kept.
    Damaged {
        /// The line that is wrong, if there is anything before it.
        line: Option<usize>,
        /// Whether another one could be brought back.
        another: bool,
    },
    /// It plays with a file that it doesn't hold. It is still kept.
    Wants,
    /// This one is left for another: nothing more of it is kept.
    Left,
}

/// How a visit came back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Return {
    AsItWas,
    /// Not all came out the same.
    Otherwise,
    /// Up to this line, which is wrong.
    UpTo(usize),
}

impl Return {
    /// How a visit that was played came out.
    pub(crate) fn of(played: &Playback) -> Self {
        match played.wrong() {
            Some(error) => Self::UpTo(error.line),
            None if played.differs() => Self::Otherwise,
            None => Self::AsItWas,
        }
    }
}

/// Which of the host's visits one is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum VisitSlot {
    Shown {
        /// Whether it came with a link.
        foreign: bool,
        /// The clock's pace; none while it stands.
        speed: Option<Speed>,
    },
    /// Laid aside for another one, or for a link's; whether time flows in it.
    Aside(bool),
    /// It waits for a lesson's end, or is a lesson that was left; the same.
    Waiting(bool),
}

/// Among half-written lines, before a panel's name: what is looked at there. Alone it is no reason
/// to keep a visit.
const LOOKED: &str = "looked/";

impl VisitSlot {
    /// Whether time flows in it.
    const fn flows(self) -> bool {
        match self {
            Self::Shown { speed, .. } => speed.is_some(),
            Self::Aside(flows) | Self::Waiting(flows) => flows,
        }
    }
}

/// A visit with its half-written lines.
pub(crate) type ReplayedVisit = (VisitSlot, Session, Drafts);

impl Host {
    /// What has become of the visit that showed here last.
    pub fn kept(&self) -> Kept {
        self.inner.visits.kept.get()
    }

    /// Says what has become of it.
    pub(crate) fn set_kept(&self, kept: Kept) {
        if self.inner.visits.kept.replace(kept) != kept {
            self.changed();
        }
    }

    /// Differs, but for accidents, where somebody has done or written something since.
    pub(crate) fn touched(&self) -> u64 {
        let mut hash = StateHash::new();
        hash.u64(self.inner.turns.acts());
        for (shell, draft) in self.drafts().borrow().iter() {
            hash.bytes(shell.as_bytes()).bytes(draft.as_bytes());
        }
        hash.finish()
    }

    /// What is looked at in a panel, as it was left; empty if nobody chose it.
    pub(crate) fn looked_at(&self, panel: &str) -> String {
        let drafts = self.drafts();
        let kept = drafts.borrow().get(&format!("{LOOKED}{panel}")).cloned();
        kept.unwrap_or_default()
    }

    /// Remembers that for when the visit comes back.
    pub(crate) fn look_at(&self, panel: &str, shown: String) {
        *self
            .drafts()
            .borrow_mut()
            .entry(&format!("{LOOKED}{panel}")) = shown;
    }

    /// Whether there is anything that is not there in a new visit, or behind a link.
    pub(crate) fn worth_keeping(&self) -> bool {
        let visits = &self.inner.visits;
        let typed = self.inputs() > visits.arrived.get();
        let drafts = self.drafts();
        let written = drafts
            .borrow()
            .iter()
            .any(|(name, draft)| !name.starts_with(LOOKED) && !draft.trim().is_empty());
        let aside = visits.aside.borrow();
        let aside = aside
            .as_ref()
            .is_some_and(|aside| inputs(&aside.session) > 0);
        typed || written || aside || self.has_waiting()
    }

    /// Inputs of the visit that shows.
    pub fn inputs(&self) -> usize {
        self.read(inputs)
    }

    /// Tells every visit, first the one that shows.
    pub(crate) fn each_visit<T>(&self, tell: impl Fn(VisitSlot, &Session, &Drafts) -> T) -> Vec<T> {
        let clock = self.clock();
        let shown = VisitSlot::Shown {
            foreign: self.is_foreign(),
            speed: clock.playing.then_some(clock.speed),
        };
        let mut told = vec![self.read(|session| tell(shown, session, &self.drafts()))];
        let visits = &self.inner.visits;
        if let Some(aside) = visits.aside.borrow().as_ref() {
            let place = VisitSlot::Aside(aside.clock.playing);
            told.push(tell(place, &aside.session, &aside.typed.drafts));
        }
        for waiting in visits.waiting.borrow().iter() {
            let place = VisitSlot::Waiting(waiting.clock.playing);
            told.push(tell(place, &waiting.session, &waiting.typed.drafts));
        }
        told
    }

    /// Takes visits back; `first` while nothing is drawn. They come `instead` of what shows; else
    /// one that was begun meanwhile goes on, and the first of these waits beside it; false if there
    /// is no room for that.
    pub(crate) fn take_back(&self, told: Vec<ReplayedVisit>, first: bool, instead: bool) -> bool {
        let visits = &self.inner.visits;
        if instead {
            visits.aside.take();
            visits.waiting.take();
            visits.arrived.set(0);
            self.arrive(Arrival::Nothing);
        } else if self.inputs() > 0 {
            let room = !self.is_foreign() && !self.has_aside();
            if let (true, Some((place, session, drafts))) = (room, told.into_iter().next()) {
                let visit = Visit::new(session, Typed::new(drafts), place.flows());
                if self.read(Session::is_guided) {
                    // Whoever leaves the lesson or task comes back to it.
                    visits.waiting.borrow_mut().push(visit);
                } else {
                    visits.aside.replace(Some(Box::new(visit)));
                }
            }
            return room;
        }
        for (place, session, drafts) in told {
            let visit = Visit::new(session, Typed::new(drafts), place.flows());
            match place {
                VisitSlot::Shown { foreign, speed } => {
                    drop(self.exchange(visit));
                    visits.foreign.set(foreign);
                    self.set_clock(|clock| clock.speed = speed.unwrap_or(clock.speed));
                }
                VisitSlot::Aside(_) => drop(visits.aside.replace(Some(Box::new(visit)))),
                VisitSlot::Waiting(_) => visits.waiting.borrow_mut().push(visit),
            }
        }
        if first {
            self.inner.visit.set(0);
        }
        true
    }
}

fn inputs(session: &Session) -> usize {
    session.journal().entries.len()
}
