//! Reports the requests that fail because of their member, and moves etcdctl's keep-alive stream to
//! another endpoint after such a failure (`clientv3/lease.go`, `recvKeepAliveLoop`).

use super::{Caller, Owner, World, event_queue::Event};
use etcd::{
    StreamKey,
    api::{Code, Error},
};
use units::Micros;

/// The pause before a client reopens its keep-alive stream (`retryConnWait`).
const REOPEN_DELAY: Micros = Micros::from_ms(500);

/// A call or stream that timed out or was unavailable at a member. Another member might have served it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemberFailure {
    pub owner: Owner,
    /// The job's ID for the call or stream.
    pub number: u32,
    pub member: usize,
}

impl Caller {
    /// Whether this is etcdctl's keep-alive client. A Go program's client has a number, and reopens its
    /// stream itself. curl makes only one attempt.
    pub(super) fn moves_on_after_failure(&self) -> bool {
        !self.plain
            && self
                .client
                .is_some_and(|client| client.number == 0 && client.requires_leader)
    }
}

impl World {
    /// Returns the calls and streams that failed at a member in the latest step.
    pub fn member_failures(&self) -> &[MemberFailure] {
        &self.member_failures
    }

    /// Records that a request failed at `member`, if that is what `error` means. Returns whether it is.
    pub(super) fn record_member_failure(
        &mut self,
        (owner, number): (Owner, u32),
        member: Option<usize>,
        error: &Error,
    ) -> bool {
        let has_failed = matches!(error.code(), Code::Unavailable | Code::DeadlineExceeded)
            || matches!(error, Error::NotSupportedForLearner(_));
        let failure = member.filter(|_| has_failed).map(|member| MemberFailure {
            owner,
            number,
            member,
        });
        self.member_failures.extend(failure);
        failure.is_some()
    }

    /// Reopens a failed stream after a pause, beginning with the endpoint after the one that failed.
    pub(super) fn reopen_at_next_endpoint(&mut self, key: StreamKey) {
        let Some(stream) = self.streams.get(&key) else {
            return;
        };
        let mut endpoints = stream.endpoints.iter();
        let failed = endpoints.position(|endpoint| self.member_at(endpoint) == stream.last_member);
        let Some(stream) = self.streams.get_mut(&key) else {
            return;
        };
        stream
            .endpoints
            .rotate_left(failed.map_or(0, |index| index + 1));
        (stream.at, stream.has_reached_member) = (None, false);
        // Anything else that arrives from the failed stream is ignored.
        stream.connection += 1;
        let retry = Event::StreamRetry {
            stream: key,
            connection: stream.connection,
        };
        self.event_queue.schedule(self.now + REOPEN_DELAY, retry);
    }
}
