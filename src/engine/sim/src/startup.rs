//! The time that a client program takes to start. On a healthy cluster, it is longer than the followers
//! take to apply a write. A script's next command therefore sees the write on every member.
//!
//! The time is simulated only where it can change a result: for a request that a member answers from
//! its own state, while a write that was just acknowledged is still on its way to that member.

use super::{Caller, Power, World};
use etcd::api::{Request, Response};
use units::Micros;

/// A lower bound. etcdctl 3.7.4 needs at least 10 ms before it sends its first request.
const STARTUP_TIME: Micros = Micros::from_ms(8);

/// Whether a member answers the request without asking the leader.
pub(super) const fn is_served_locally(request: &Request) -> bool {
    match request {
        Request::Range(range) => range.serializable,
        Request::LeaseLeases(_)
        | Request::MemberList(_)
        | Request::Status(_)
        | Request::Defragment(_)
        | Request::Hash(_)
        | Request::HashKv(_)
        | Request::Snapshot(_)
        | Request::Metrics => true,
        _ => false,
    }
}

impl World {
    /// Notes the time at which a client got this response, if it acknowledges a change.
    pub(super) fn note_acknowledgment(&mut self, response: &Response) {
        if matches!(
            response,
            Response::Put(_)
                | Response::DeleteRange(_)
                | Response::Txn(_)
                | Response::Compact(_)
                | Response::LeaseGrant(_)
                | Response::LeaseRevoke(_)
                | Response::MemberAdd(_)
                | Response::MemberRemove(_)
                | Response::MemberUpdate(_)
                | Response::MemberPromote(_)
        ) {
            self.last_write_at = self.now;
        }
    }

    /// Returns the time at which a program sends a request that is served locally, if that is not now.
    pub(super) fn end_of_startup(&self, caller: &Caller, endpoints: &[String]) -> Option<Micros> {
        let end = self.last_write_at + STARTUP_TIME;
        let mut members = endpoints
            .iter()
            .filter_map(|endpoint| self.member_at(endpoint));
        (caller.is_starting
            && end > self.now
            && members.any(|member| self.is_about_to_apply(member)))
        .then_some(end)
    }

    /// Whether a running member that the leader can reach has not yet applied all committed entries.
    fn is_about_to_apply(&self, member: usize) -> bool {
        let log = |member: usize| Some(self.nodes[member].server()?.raft().log());
        self.leader().is_some_and(|leader| {
            self.nodes[member].power == Power::Up
                && !self.network.is_cut(leader, member)
                && log(member).map(|log| log.applied()) < log(leader).map(|log| log.committed())
        })
    }
}
