//! Decides how far the clock fast-forwards to reach the next commit, election or lease expiry.

use super::{Goal, Host, Session};
use session::view::{HeapNode, Landmark};
use units::Micros;

/// The virtual time after which a jump gives up.
const MAX_JUMP_TIME: Micros = Micros::from_secs(60);
/// The extra time allowed for a lease to be revoked after it expires. It covers the leader's 500 ms
/// check interval, the proposal and, at worst, an election.
const EXPIRY_GRACE_TIME: Micros = Micros::from_secs(5);

impl Host {
    /// Returns the lease that expires first. This builds the view of all leases.
    pub fn next_expiry(&self) -> Option<HeapNode> {
        self.read(Session::leases).next_expiry()
    }

    /// Returns the goal to fast-forward to and the time limit, or `None` if no event of this kind is
    /// expected.
    pub fn jump_goal(
        &self,
        kind: Landmark,
        next_expiry: Option<HeapNode>,
    ) -> Option<(Goal, Micros)> {
        let span = |node: HeapNode| node.expires.since(self.now()) + EXPIRY_GRACE_TIME;
        match kind {
            Landmark::Commit => {
                let busy = self
                    .read(Session::is_any_shell_busy)
                    .then_some(MAX_JUMP_TIME);
                let (span, cluster) = (busy.or(next_expiry.map(span))?, self.cluster());
                let commits = cluster.members.iter().map(|member| member.commit);
                Some((Goal::Commit(commits.max()?), span))
            }
            Landmark::Election => Some((self.next_election_goal()?, MAX_JUMP_TIME)),
            Landmark::Expiry => {
                next_expiry.map(|first| (Goal::LeaseGone(first.lease), span(first)))
            }
            Landmark::Fault | Landmark::Command => None,
        }
    }
}
