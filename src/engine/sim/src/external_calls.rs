//! What the simulation knows about calls from external clients, which are real programs.
//!
//! Such a call has already reached its member over a real connection, and its client does its own
//! retries. So a member that is shutting down still serves the call and waits for it, and a stream
//! reports errors that a simulated client would hide.

use super::{
    Owner, World,
    event_queue::{Event, Process},
};
use units::{Map, Micros, Set};

/// How long a member that has had external clients keeps serving after a graceful shutdown begins.
/// Real etcd waits until its clients have acknowledged its GOAWAY frame, so that no request in
/// flight is lost. This time stands in for that round trip.
const GOAWAY_GRACE_TIME: Micros = Micros::from_ms(250);

#[derive(Clone, Debug, Default)]
pub(super) struct ExternalCalls {
    /// The process that each open call is connected to.
    open: Map<Owner, Process>,
    /// The members that an external client has called.
    called_members: Set<usize>,
}

impl ExternalCalls {
    pub(super) fn contains(&self, owner: Owner) -> bool {
        self.open.contains_key(&owner)
    }

    pub(super) fn remove(&mut self, owner: Owner) {
        self.open.remove(&owner);
    }

    pub(super) fn has_call_at(&self, process: Process) -> bool {
        self.open.values().any(|at| *at == process)
    }

    /// Returns the shortest time that a graceful shutdown of the member takes.
    pub(super) fn min_drain_time(&self, member: usize) -> Micros {
        match self.called_members.contains(&member) {
            true => GOAWAY_GRACE_TIME,
            false => Micros::ZERO,
        }
    }
}

impl World {
    /// Marks a job as an external client's call to `member`, until [`World::remove_job`].
    pub fn open_external_call(&mut self, owner: Owner, member: usize) {
        if let Some(node) = self.nodes.get(member) {
            self.external_calls.open.insert(owner, node.process(member));
            self.external_calls.called_members.insert(member);
        }
    }

    /// Reports that a job's client has stopped reading its streams, or has caught up again.
    pub fn set_streams_blocked(&mut self, owner: Owner, is_blocked: bool) {
        for (key, stream) in &self.streams {
            if let Some(to) = stream.at.filter(|_| stream.owner == owner) {
                let event = Event::StreamBlocked {
                    stream: *key,
                    to,
                    is_blocked,
                };
                self.event_queue.schedule(self.now, event);
            }
        }
    }
}
