//! The effects of a slow disk on reads. A backend commit locks out readers (`batch_tx.go`, `commit`),
//! and nearly every response reads the store, if only for the revision in its header.

use super::{
    World,
    event_queue::{Event, Process},
};
use etcd::{
    CallKey,
    api::{Error, Response},
};
use units::Micros;

impl World {
    /// Returns the time that a slow disk adds to a backend commit. bbolt syncs the data pages, and
    /// then the meta page.
    pub(super) fn sample_commit_delay(&mut self, member: usize) -> Micros {
        let slow = self.nodes[member].disk.extra_delay();
        self.sample_extra_delay(slow) + self.sample_extra_delay(slow)
    }

    /// Returns the time until which a commit locks out the member's readers, if one does.
    pub(super) fn reads_locked_until(&self, member: usize) -> Option<Micros> {
        let (until, _) = self.nodes[member].committing.as_ref()?;
        (*until > self.now).then_some(*until)
    }

    /// Sends a member's response to a call, as soon as the member can read its store.
    pub(super) fn respond_to_call(
        &mut self,
        process: Process,
        call: CallKey,
        result: Result<Response, Error>,
    ) {
        match (self.reads_locked_until(process.member), result) {
            (Some(until), Ok(response)) if !matches!(response, Response::MemberList(_)) => {
                let event = Event::Unlocked {
                    at: process,
                    call,
                    response: Box::new(response),
                };
                self.event_queue.schedule(until, event);
            }
            (_, result) => self.send_response(call, result),
        }
    }
}
