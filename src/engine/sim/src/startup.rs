//! The time that a client program takes to start. On a healthy cluster, it is longer than the followers
//! take to apply a write. A script's next command therefore sees the write on every member.
//!
//! The time is simulated only where it can change a result: for a request that a member answers from
//! its own state, while a committed entry is still on its way to a follower.

use super::{Caller, Node, Power, World};
use etcd::api::Request;
use units::Micros;

/// A lower bound. etcdctl 3.7.4 needs 10 to 20 ms before it sends its first request.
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
    /// Returns the time at which a program sends a request that is served locally, if that is not now.
    pub(super) fn end_of_startup(&self, caller: &Caller) -> Option<Micros> {
        (caller.is_starting && self.is_replicating()).then(|| self.now + STARTUP_TIME)
    }

    /// Whether a running member that the leader can reach has not yet applied all committed entries.
    fn is_replicating(&self) -> bool {
        let applied = |node: &Node| node.server().map(|server| server.raft().log().applied());
        self.leader().is_some_and(|leader| {
            let commit = self.nodes[leader]
                .server()
                .map(|server| server.raft().log().committed());
            self.nodes().enumerate().any(|(member, node)| {
                node.power == Power::Up
                    && !self.network.is_cut(leader, member)
                    && applied(node) < commit
            })
        })
    }
}
