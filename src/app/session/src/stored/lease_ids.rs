//! Follows the lease IDs that were typed in scripts up to version 9, which do not say which command
//! returned them. An ID depends on the member that answered and on its count of requests, so a fix can change it.

use crate::Session;
use etcd::RequestIds;
use units::{LeaseId, Map};

/// The ID that each typed one stands for today.
#[derive(Debug, Default)]
pub(crate) struct LeaseIdGuesses(Map<u64, u64>);

impl LeaseIdGuesses {
    /// Returns today's ID for a typed one. An ID that this cluster could have generated, but has not,
    /// stands for the only live lease that no earlier input has named.
    pub(crate) fn follow(&mut self, typed: u64, session: &Session) -> Option<u64> {
        let chronicle = &session.branches[session.current_branch].chronicle;
        let was_granted = |id: u64| {
            chronicle
                .lease_numbers
                .contains_key(&LeaseId(id.cast_signed()))
        };
        let world = session.world();
        let (start, now) = (world.config().unix, world.config().unix + world.now());
        let mut members = world.nodes().map(|node| node.identity().id);
        if !members.any(|member| RequestIds::could_generate_lease_id(member, start..=now, typed)) {
            return None;
        }
        if was_granted(typed) {
            self.0.insert(typed, typed);
        } else if !self.0.get(&typed).is_some_and(|id| was_granted(*id)) {
            let leases = world
                .node(session.best_informed_member())?
                .state()
                .lessor
                .iter();
            let live = leases.map(|(lease, _)| lease.0.cast_unsigned());
            let mut unnamed = live.filter(|id| !self.0.values().any(|named| named == id));
            let only = unnamed.next().filter(|_| unnamed.next().is_none())?;
            self.0.insert(typed, only);
        }
        self.0.get(&typed).copied()
    }
}
