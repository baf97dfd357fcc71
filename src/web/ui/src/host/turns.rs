//! Who hears of changes, and when.
//!
//! While time flows, and where the playhead was moved, the panes have their turns, one a frame, so
//! that no frame draws them all; only the cluster shows in each, and the shells as soon as somebody
//! acts. What else is done while time stands shows whole.

use std::cell::{Cell, RefCell};

use yew::prelude::*;

use super::{Host, Session};
use crate::{Pane, browser};
use session::PaneData;
use units::StateHash;

/// What has its turn in one of so many frames.
const TURNS: [&[PaneData]; 4] = [
    &[PaneData::Whole],
    &[PaneData::Shells, PaneData::Program],
    &[PaneData::Log],
    &[PaneData::Store],
];

/// Wall time between two writings of counting texts while time flows.
const TEXTS_MS: f64 = 65.0;

/// The place of the shells in them.
const OF_SHELLS: usize = 1;

/// Who listens, and what they have heard.
#[derive(Default)]
pub(super) struct Turns {
    listeners: RefCell<Vec<(u64, PaneData, Callback<Host>)>>,
    next_listener: Cell<u64>,
    /// Changes that time alone did not bring.
    acts: Cell<u64>,
    /// The session's version when the cluster was told of last.
    seen: Cell<u64>,
    /// The turn that comes.
    turn: Cell<usize>,
    /// What had happened when each turn was had last.
    heard: Cell<[u64; TURNS.len()]>,
    /// Whether the playhead was moved and not everyone has heard of it.
    moved: Cell<bool>,
    /// How many calls let time pass although the clock may stand.
    passing: Cell<u32>,
}

impl Turns {
    /// How often somebody acted.
    pub(super) fn acts(&self) -> u64 {
        self.acts.get()
    }
}

/// A call that lets time pass, slice by slice: frames show one part each for as long as it lives.
pub(crate) struct Passing(Host);

impl Drop for Passing {
    fn drop(&mut self) {
        let passing = &self.0.inner.turns.passing;
        passing.set(passing.get() - 1);
    }
}

impl Host {
    /// Tells of what has happened and draws the frame; `more` is to come with the next one.
    pub(crate) fn show_frame(&self, more: bool) {
        self.take_turn(more);
        let (mut frame, now_ms) = (self.frame(), browser::wall_ms());
        frame.texts = !frame.playing || now_ms - self.inner.texts_ms.get() >= TEXTS_MS;
        if frame.texts {
            self.inner.texts_ms.set(now_ms);
        }
        self.inner.movers.run(&frame);
    }

    /// Time is about to pass, whatever the clock does.
    #[must_use]
    pub(crate) fn passing(&self) -> Passing {
        let passing = &self.inner.turns.passing;
        passing.set(passing.get() + 1);
        Passing(self.clone())
    }

    /// Whether time moves: by its clock, or because somebody lets it pass.
    pub(super) fn moves(&self) -> bool {
        self.inner.clock.borrow().flows() || self.inner.turns.passing.get() > 0
    }

    /// Calls `listener` with a fresh handle when a part may have changed, until the number given
    /// back is handed to [`Self::forget`].
    pub fn listen(&self, part: PaneData, listener: Callback<Self>) -> u64 {
        let turns = &self.inner.turns;
        let id = turns.next_listener.get();
        turns.next_listener.set(id + 1);
        turns.listeners.borrow_mut().push((id, part, listener));
        id
    }

    /// Ends a [`Self::listen`].
    pub fn forget(&self, id: u64) {
        let mut listeners = self.inner.turns.listeners.borrow_mut();
        listeners.retain(|listener| listener.0 != id);
    }

    /// A handle for a pane that shows one part: it compares unequal only when that has changed, or
    /// somebody has acted.
    #[must_use]
    pub fn part(&self, part: PaneData) -> Self {
        let mut stamp = StateHash::new();
        stamp.u64(self.inner.turns.acts.get());
        stamp.u64(self.read(|session| session.digest(part)));
        Self {
            inner: self.inner.clone(),
            stamp: stamp.finish(),
        }
    }

    /// Tells of what somebody did.
    pub(crate) fn changed(&self) {
        let turns = &self.inner.turns;
        turns.acts.set(turns.acts.get() + 1);
        if !self.takes_turns() {
            return self.announce_all();
        }
        let mut heard = turns.heard.get();
        heard[OF_SHELLS] = self.happened();
        turns.heard.set(heard);
        self.announce(|data| data == PaneData::Cluster || TURNS[OF_SHELLS].contains(&data));
    }

    /// The playhead was moved: that shows with the next frame, however often it moves until then.
    pub(super) fn went(&self) {
        let turns = &self.inner.turns;
        turns.acts.set(turns.acts.get() + 1);
        turns.moved.set(true);
        self.wake();
    }

    /// Whether another frame is to come.
    pub(super) fn takes_turns(&self) -> bool {
        self.moves() || self.inner.turns.moved.get()
    }

    /// Tells of what time has brought: all of it, or what has its turn while more is to come.
    pub(super) fn take_turn(&self, more: bool) {
        let turns = &self.inner.turns;
        let (now, mut heard) = (self.happened(), turns.heard.get());
        if !more {
            if heard != [now; TURNS.len()] {
                self.announce_all();
            }
            return;
        }
        let next = (turns.turn.get()..).take(TURNS.len());
        let next = next
            .map(|count| count % TURNS.len())
            .find(|place| heard[*place] != now);
        let mut tells: &[PaneData] = &[];
        if let Some(turn) = next {
            turns.turn.set(turn + 1);
            (heard[turn], tells) = (now, TURNS[turn]);
            turns.heard.set(heard);
        }
        turns
            .moved
            .set(turns.moved.get() && heard != [now; TURNS.len()]);
        let anew = self.read(Session::version) != turns.seen.get();
        self.announce(|data| (anew && data == PaneData::Cluster) || tells.contains(&data));
    }

    /// Another number whenever something has happened.
    fn happened(&self) -> u64 {
        self.read(Session::version) + self.inner.turns.acts.get()
    }

    fn announce_all(&self) {
        self.inner.turns.heard.set([self.happened(); TURNS.len()]);
        self.inner.turns.moved.set(false);
        self.announce(|_| true);
    }

    /// Tells those who show such a part. The session isn't borrowed while they hear it.
    fn announce(&self, tells: impl Fn(PaneData) -> bool) {
        self.inner.turns.seen.set(self.read(Session::version));
        let listeners = self.inner.turns.listeners.borrow().clone();
        for (_, part, listener) in listeners.into_iter().filter(|listener| tells(listener.1)) {
            listener.emit(self.part(part));
        }
    }
}

/// The newest handle for a part; the component is drawn anew with each.
#[hook]
pub fn use_part(host: &Host, part: PaneData) -> Host {
    let newest = use_state_eq(|| host.part(part));
    let (host, fresh) = (host.clone(), newest.setter());
    use_effect_with((), move |()| {
        fresh.set(host.part(part));
        let id = host.listen(part, Callback::from(move |host| fresh.set(host)));
        move || host.forget(id)
    });
    (*newest).clone()
}

/// A pane with the newest handle for the part that it shows.
#[hook]
pub fn use_pane(pane: &Pane, part: PaneData) -> Pane {
    Pane {
        host: use_part(&pane.host, part),
        ..pane.clone()
    }
}
