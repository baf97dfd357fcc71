//! The frame loop: once per animation frame virtual time moves, then what moves with it is drawn.
//!
//! A frame never computes longer than its slice; what doesn't fit is dropped, so virtual time then
//! runs slower than asked and the page stays alive. A hidden tab gets no frames: time stands still
//! there, and a long pause counts as one short frame.

use std::cell::{Cell, RefCell};

use gloo::render::{AnimationFrame, request_animation_frame};

use super::{Action, BUSY_FRAME, Errand, FRAME, Goal, Host, Session, clock};
use crate::browser;
use raft::Role;
use session::view::{Election, Member, NextLine, ShellState, Traffic};
use units::Micros;

/// Wall time a frame may compute.
pub(crate) const SLICE_MS: f64 = 8.0;
/// A longer gap between frames counts as this: the tab was hidden or the machine slept.
const GAP: Micros = Micros::from_ms(100);
/// The largest span advanced without a look at the wall's clock.
const CHUNK_MAX: Micros = Micros::from_ms(250);
/// The span advanced at once while an answer is awaited.
const CHUNK_FINE: Micros = Micros::from_ms(1);

/// The loop's own state.
#[derive(Default)]
pub(super) struct Drive {
    request: RefCell<Option<AnimationFrame>>,
    last_wall_ms: Cell<Option<f64>>,
    chunk: Cell<Micros>,
}

impl Host {
    /// Makes sure that a frame will come.
    pub fn wake(&self) {
        if browser::window().is_none() || self.inner.drive.request.borrow().is_some() {
            return;
        }
        let host = self.clone();
        let request = request_animation_frame(move |wall_ms| {
            drop(host.inner.drive.request.take());
            host.on_frame(wall_ms);
        });
        self.inner.drive.request.replace(Some(request));
    }

    /// The wall's time goes on between frames: a page in the background has none.
    pub(super) fn beat(&self) {
        let wall_ms = browser::wall_ms();
        self.move_time(self.elapsed(wall_ms), wall_ms + SLICE_MS);
        self.wake();
    }

    /// The wall's time since this was asked last. A frame is told when it was due, which may be
    /// before the last beat: no span counts twice.
    fn elapsed(&self, wall_ms: f64) -> Micros {
        let last = &self.inner.drive.last_wall_ms;
        let before = last.get().unwrap_or(wall_ms);
        last.set(Some(wall_ms.max(before)));
        Micros(micros_of((wall_ms - before).max(0.0))).min(GAP)
    }

    /// One frame: moves time, tells of changes, moves what moves.
    fn on_frame(&self, wall_ms: f64) {
        // Only until the page is whole: then a command's answer comes before the pictures.
        let answers_first = !self.whole() && self.read(Session::busy);
        if !self.whole() {
            let counts = if answers_first { BUSY_FRAME } else { FRAME };
            self.inner.frames.set(self.inner.frames.get() + counts);
            if self.whole() {
                self.changed();
            }
            self.wake();
        }
        let wall = self.elapsed(wall_ms);
        let deadline = browser::wall_ms() + SLICE_MS;
        self.move_time(wall, deadline);
        if !answers_first {
            self.show_frame(self.takes_turns());
        }
        if self.takes_turns() {
            self.wake();
        } else {
            self.inner.drive.last_wall_ms.set(None);
        }
    }

    /// Moves virtual time by what `wall` is worth, in chunks, until `deadline`.
    fn move_time(&self, wall: Micros, deadline: f64) {
        let clock = self.clock();
        if clock.guided.is_some() {
            return self.move_guided_time(wall, deadline);
        }
        let awaits_votes = clock.explains
            && !clock.fast()
            && (clock.is_voting || self.read(Session::health).election != Election::None);
        let mut left = clock.rate().of_wall(wall);
        loop {
            self.hand_in_typed();
            let free = self.clock().fast() || self.rushes();
            let stands = !self.clock().flows() && !free;
            if stands || (left == Micros::ZERO && !free) {
                return;
            }
            let chunk = if free {
                self.chunk()
            } else if awaits_votes {
                CHUNK_FINE.min(left)
            } else {
                self.chunk().min(left)
            };
            self.advance(self.not_beyond_errand(chunk));
            left = left.since(chunk);
            if (awaits_votes && self.follow_votes())
                || self.settle_clock()
                || browser::wall_ms() >= deadline
            {
                return;
            }
        }
    }

    /// Slows the clock while a candidate's messages travel. Returns whether the speed changed.
    fn follow_votes(&self) -> bool {
        let is_candidate = |member: &Member| member.role == Role::Candidate;
        let is_voting = self.read(Session::traffic) != Traffic::Quiet
            && self.cluster().members.iter().any(is_candidate);
        std::mem::replace(&mut self.inner.clock.borrow_mut().is_voting, is_voting) != is_voting
    }

    /// A chunk towards a moment.
    fn chunk_to(&self, to: Micros) -> Micros {
        self.inner
            .drive
            .chunk
            .get()
            .max(CHUNK_FINE)
            .min(to.since(self.now()))
    }

    /// A chunk that ends where the errand gives up, at the latest.
    fn not_beyond_errand(&self, chunk: Micros) -> Micros {
        let mut clock = self.inner.clock.borrow_mut();
        let Some(errand) = &mut clock.errand else {
            return chunk;
        };
        let mut chunk = chunk;
        if let Goal::Line(run, at, since) = errand.goal {
            match self.read(|session| session.comes_to_line(run, at, since)) {
                // A line lies between events: only a moment names it.
                NextLine::At(moment) => (errand.goal, errand.until) = (Goal::Time, moment),
                NextLine::After(moment) => chunk = chunk.min(moment.since(self.now())),
                NextLine::Waits => {
                    let next = self.read(Session::next);
                    chunk = next.map_or(chunk, |time| chunk.min(time.since(self.now())));
                }
                NextLine::Over => errand.until = self.now(),
            }
        }
        chunk.min(errand.until.since(self.now()))
    }

    /// Lets virtual time pass. Whoever calls waits for the end, and two slices a frame leave the
    /// page alive.
    pub(crate) async fn let_pass(&self, span: Micros) {
        let to = self.now() + span;
        let passing = self.passing();
        loop {
            let deadline = browser::wall_ms() + 2.0 * SLICE_MS;
            while self.now() < to && browser::wall_ms() < deadline {
                self.advance(self.chunk_to(to));
            }
            if self.now() >= to {
                drop(passing);
                return self.show_frame(false);
            }
            self.wake();
            browser::pause(0).await;
        }
    }

    /// Moves virtual time once and learns how long that takes.
    pub(crate) fn advance(&self, chunk: Micros) {
        let began = browser::wall_ms();
        let done = self
            .inner
            .session
            .borrow_mut()
            .apply(Action::Advance(chunk));
        done.expect("time is never refused");
        self.adapt_chunk(browser::wall_ms() - began);
    }

    /// While time flows, inputs come on whole milliseconds: a link to them is shorter.
    pub(super) fn round_up(&self) {
        let over = self.now().0 % 1_000;
        let clock = self.clock();
        if over > 0 && (clock.playing || clock.rests) && !self.read(Session::past) {
            self.advance(Micros(1_000 - over));
        }
    }

    /// The next chunk: fine while an answer is awaited, so that the clock stops at it.
    fn chunk(&self) -> Micros {
        let clock = self.inner.clock.borrow();
        let awaited = clock
            .errand
            .as_ref()
            .is_some_and(|errand| errand.goal != Goal::Time);
        if let Some(task) = &clock.task {
            CHUNK_FINE.min(task.next_look(self.now()))
        } else if clock.slowed.is_some() || awaited {
            CHUNK_FINE
        } else {
            self.inner.drive.chunk.get().max(CHUNK_FINE)
        }
    }

    /// Doubles chunks that were quick and halves those that were not.
    fn adapt_chunk(&self, took_ms: f64) {
        let chunk = self.inner.drive.chunk.get().max(CHUNK_FINE);
        let next = if took_ms < 1.0 {
            Micros(chunk.0 * 2).min(CHUNK_MAX)
        } else if took_ms > 3.0 {
            Micros(chunk.0 / 2).max(CHUNK_FINE)
        } else {
            chunk
        };
        self.inner.drive.chunk.set(next);
    }

    /// Ends the slowing, the errand and a lesson's task where they have come to their end; says
    /// whether the errand ended.
    fn settle_clock(&self) -> bool {
        let clock = self.clock();
        let now = self.now();
        let mut done = false;
        if let Some((shell, since)) = &clock.slowed
            && (now.since(*since) >= clock::SLOWED_MAX || !self.runs(shell))
        {
            self.inner.clock.borrow_mut().slowed = None;
            self.changed();
        }
        if let Some(errand) = &clock.errand
            && (now >= errand.until || self.reached(&errand.goal))
        {
            let vain =
                !matches!(errand.goal, Goal::Time | Goal::Line(..)) && !self.reached(&errand.goal);
            let mut clock = self.inner.clock.borrow_mut();
            clock.in_vain = vain.then(|| now.since(errand.since));
            clock.errand = None;
            drop(clock);
            self.changed();
            done = true;
        }
        if let Some(task) = &clock.task
            && (now >= task.until || self.is_done(task))
        {
            self.inner.clock.borrow_mut().task = None;
            self.changed();
        }
        done
    }

    /// Whether a command runs in a shell.
    pub(super) fn runs(&self, shell: &str) -> bool {
        self.read(|session| session.shell_state(shell)) == Some(ShellState::Running)
    }

    /// Whether an errand has come to its goal.
    fn reached(&self, goal: &Goal) -> bool {
        match goal {
            Goal::Time | Goal::Line(..) => false,
            Goal::Answer(shell) => !self.runs(shell),
            Goal::Vote => matches!(self.read(Session::health).election, Election::Asks(_)),
            Goal::Leader => {
                let health = self.read(Session::health);
                health.leader.is_some() && health.quorum
            }
            Goal::RevisionAfter(revision) => self.read(Session::cluster).revision > *revision,
            Goal::Commit(index) => {
                let members = self.read(Session::cluster).members;
                members.iter().any(|member| member.commit > *index)
            }
            Goal::Gone(lease) => {
                let leases = self.read(Session::leases).leases;
                leases.iter().all(|candidate| candidate.id != *lease)
            }
        }
    }

    /// Where an election that is coming is looked at next: just before the vote, then at its end.
    pub fn next_election(&self) -> Option<Goal> {
        match self.read(Session::health).election {
            Election::None | Election::Idle => None,
            Election::Coming => Some(Goal::Vote),
            Election::Asks(_) => Some(Goal::Leader),
        }
    }

    /// Runs ahead to a goal, at most for `span`, as fast as the machine can.
    pub fn jump(&self, goal: Goal, span: Micros) {
        let errand = Errand::new(goal, self.now(), span).fast();
        self.set_clock(|clock| {
            clock.slowed = None;
            clock.send(errand);
        });
    }
}

/// Whole microseconds of a wall span.
#[allow(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "a frame's span is positive and short"
)]
pub(super) fn micros_of(ms: f64) -> u64 {
    (ms.clamp(0.0, 60_000.0) * 1_000.0) as u64
}
