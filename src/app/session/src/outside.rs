//! Programs outside the visit that ask its members: each of their calls is a job without a shell.
//!
//! What they say is an input like a typed line, so a visit plays it again without them. What they
//! are told leaves the visit by [`Session::take_told`], and is told once.

use std::sync::Arc;

use bytes::Bytes;
use serde::{Deserialize, Serialize};

use super::{Refusal, Session, scene::Scene};
use ctl::{
    context::JobContext,
    job::{Effect, Event},
};
use gateway::{Carried, grpc::Down};
use sim::Owner;
use units::{LeaseId, Micros, StateHash};

/// What a program outside does with one of its calls.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outside {
    /// Begins it.
    Call(OutsideCall),
    /// Sends a message.
    Message(Bytes),
    /// Has said all it will say.
    End,
    /// Leaves: its connection ended, or it called the call off.
    Gone,
}

/// A call as its program begins it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OutsideCall {
    /// The member's client address.
    pub endpoint: String,
    /// As in `etcdserverpb.KV/Put`, or an HTTP request, as in `GET /metrics`.
    pub method: String,
    /// What the program is called, as far as it is known.
    pub program: String,
    /// The login's token; empty for none.
    pub token: String,
    /// Whether its streams end where a member knows no leader.
    pub wants_leader: bool,
    /// The first message, where it is there at once.
    pub message: Option<Bytes>,
}

/// A call under way.
#[derive(Clone, Debug)]
pub(super) struct OutsideJob {
    context: JobContext,
    call: Carried,
    /// Who asks, and where.
    asker: Asker,
    /// Its program is gone: nobody is told any more.
    left: bool,
}

/// A program outside and the endpoint that it asks.
pub(super) type Asker = (String, String);

/// So long a program is shown after its last call.
const SHOWN: Micros = Micros::from_secs(30);

/// Where the owners begin that are calls from outside: no visit has so many runs.
const FIRST: u64 = 1 << 40;

impl Session {
    /// What came down the calls from outside since this was asked last, by their numbers.
    pub fn take_told(&mut self) -> Vec<(u64, Down)> {
        std::mem::take(&mut self.scene.told)
    }

    /// The numbers of the calls from outside that are under way.
    pub fn calls_outside(&self) -> Vec<u64> {
        let owners = self.scene.calls_outside.keys();
        owners.map(|owner| owner - FIRST).collect()
    }

    /// How many of them are waited for, and don't stay for news.
    pub fn awaited_outside(&self) -> usize {
        let calls = self.scene.calls_outside.values();
        calls.filter(|job| job.call.is_awaited()).count()
    }
}

impl Scene {
    /// A program outside does something with its call of this number.
    pub(super) fn outside(&mut self, number: u64, does: &Outside) -> Result<(), Refusal> {
        let owner = FIRST + number;
        if let Outside::Call(call) = does {
            return self.begin_outside(number, call);
        }
        // A call that has ended meanwhile hears nothing more.
        let Some(mut job) = self.calls_outside.get(&owner).cloned() else {
            return Ok(());
        };
        let OutsideJob {
            context,
            call,
            left,
            ..
        } = Arc::make_mut(&mut job);
        let down = match does {
            Outside::Call(_) => Vec::new(),
            Outside::Message(wire) => call.message(context, wire),
            Outside::End => call.half_close(context),
            Outside::Gone => {
                *left = true;
                if !call.cancel(context) {
                    self.forget_outside(owner);
                    return Ok(());
                }
                Vec::new()
            }
        };
        self.keep_outside(owner, job, down);
        Ok(())
    }

    fn begin_outside(&mut self, number: u64, asked: &OutsideCall) -> Result<(), Refusal> {
        let owner = FIRST + number;
        if number >= FIRST || self.calls_outside.contains_key(&owner) {
            return Err(Refusal::CallExists(number));
        }
        let release = self.world.config().flags.release;
        let mut context = JobContext::outside(release, asked.endpoint.clone());
        context.token.clone_from(&asked.token);
        context.lone = !asked.wants_leader;
        let asker = (asked.program.clone(), asked.endpoint.clone());
        if !asker.0.is_empty() {
            self.askers.insert(asker.clone(), self.world.now());
        }
        let mut call = match Carried::begin(&context, &asked.method) {
            Ok(call) => call,
            Err(status) => {
                self.told.push((number, Down::End(status)));
                return Ok(());
            }
        };
        let message = asked.message.as_ref();
        let down = message.map_or_else(Vec::new, |wire| call.message(&mut context, wire));
        let left = false;
        let job = OutsideJob {
            context,
            call,
            asker,
            left,
        };
        self.keep_outside(owner, Arc::new(job), down);
        Ok(())
    }

    /// Gives an event to a call from outside, if it is one's.
    pub(super) fn tell_outside(&mut self, owner: u64, event: Event) {
        let Some(mut job) = self.calls_outside.get(&owner).cloned() else {
            return;
        };
        let OutsideJob { context, call, .. } = Arc::make_mut(&mut job);
        context.now = self.world.config().unix + self.world.now();
        let down = call.step(context, event);
        self.keep_outside(owner, job, down);
    }

    /// Does what a call wants, says what came down it, and keeps it while it lasts.
    fn keep_outside(&mut self, owner: u64, mut job: Arc<OutsideJob>, down: Vec<Down>) {
        let effects = Arc::make_mut(&mut job).context.take();
        let (left, is_over) = (job.left, job.call.is_over());
        self.calls_outside.insert(owner, job);
        for effect in effects {
            self.note_asked(owner, &effect);
            self.do_outside(Owner(owner), effect);
        }
        if !left {
            let told = down.into_iter().map(|down| (owner - FIRST, down));
            self.told.extend(told);
        }
        if is_over {
            self.forget_outside(owner);
        }
    }

    /// Whose call this is, while it lasts.
    pub(super) fn asker_of(&self, run: u64) -> Option<Asker> {
        Some(self.calls_outside.get(&run)?.asker.clone())
    }

    /// Whether a program outside renews a lease.
    pub(super) fn is_kept_outside(&self, lease: LeaseId) -> bool {
        let renewal = self.renewals.get(&lease);
        renewal.is_some_and(|renewal| self.calls_outside.contains_key(&renewal.run))
    }

    fn do_outside(&mut self, owner: Owner, effect: Effect) {
        match effect {
            asked @ (Effect::Call { .. } | Effect::Open { .. }) => self.ask(owner, asked),
            Effect::Send { stream, request } => self.world.send(owner, stream, request),
            Effect::Close { stream } => self.world.close(owner, stream),
            Effect::Timer { timer, after } => self.world.timer(owner, timer, after),
            // It has neither a terminal nor files.
            _ => {}
        }
    }

    /// The programs outside that ask or have just asked, and whether they wait for something.
    pub(super) fn askers(&self) -> Vec<(&Asker, bool)> {
        let waits = |asker: &Asker| self.calls_outside.values().any(|job| job.asker == *asker);
        let askers = self.askers.iter().map(|(asker, at)| {
            let is_late = self.world.now().since(*at) > SHOWN;
            (asker, waits(asker), is_late)
        });
        let shown = askers.filter(|(_, waits, is_late)| *waits || !is_late);
        shown.map(|(asker, waits, _)| (asker, waits)).collect()
    }

    fn forget_outside(&mut self, owner: u64) {
        self.calls_outside.remove(&owner);
        self.world.forget(Owner(owner));
    }

    pub(super) fn fold_outside(&self, hash: &mut StateHash) {
        for (owner, job) in &self.calls_outside {
            hash.u64(*owner).u64(u64::from(job.left));
        }
    }
}
