//! What the `what-if` crate needs to know about a session, to choose a fork and to compare two branches.

use etcd::api::{Error, Request, Response};
use forms::{ClientRequest, ClientResponse};
use units::Micros;

use crate::{
    Position, Seek, Session,
    event_log::{Body, FaultEffect},
};

impl Session {
    /// Returns the index of the input that caused a console entry.
    pub fn input_of_entry(&self, id: u64) -> Option<usize> {
        self.event_log().entry_with_id(id)?.origin.input
    }

    /// Returns the position just before an input.
    pub fn position_before_input(&self, inputs: usize) -> Option<Position> {
        let stamp = self.branches[self.current_branch].input_at(inputs)?.stamp;
        Some(Position { stamp, inputs })
    }

    /// Returns the position before all events and inputs of this time.
    pub fn position_before_time(&self, time: Micros) -> Position {
        let mut copy = self.without_other_branches();
        // Seeking to a time cannot fail.
        drop(copy.seek(Seek::To(time.since(Micros(1)))));
        copy.position()
    }

    /// Returns the index of the input that completed the command with this run ID.
    pub fn input_of_run(&self, run: u64) -> Option<usize> {
        let branch = &self.branches[self.current_branch];
        Some(
            branch.discarded_inputs
                + branch
                    .entries
                    .partition_point(|entry| entry.runs < run)
                    .checked_sub(1)?,
        )
    }

    /// Returns a recent call's request, and its result once the client has one.
    pub fn recent_call(
        &self,
        call: (u64, u32),
    ) -> Option<(&Request, Option<Result<&Response, &Error>>)> {
        let exchange = self.scene.exchanges.get(&call)?;
        let ClientRequest::Call(request) = &exchange.request else {
            return None;
        };
        let result = exchange.response.as_ref().and_then(|result| match result {
            Ok(ClientResponse::Response(response)) => Some(Ok(response)),
            Ok(ClientResponse::Message(_)) => None,
            Err(error) => Some(Err(error)),
        });
        Some((request, result))
    }

    /// Returns when a revision was first applied.
    pub fn time_of_revision(&self, revision: u64) -> Option<Micros> {
        let writes = &self.branches[self.current_branch].chronicle.writes;
        let write = writes.get(writes.partition_point(|write| write.revision < revision))?;
        (write.revision == revision).then_some(write.at.stamp.time)
    }

    /// Returns what the fault of a console entry did.
    pub fn effect_of_entry(&self, id: u64) -> Option<FaultEffect> {
        match self.event_log().entry_with_id(id)?.body {
            Body::Fault(_, effect) => Some(effect),
            Body::Output(_) | Body::Event { .. } => None,
        }
    }
}
