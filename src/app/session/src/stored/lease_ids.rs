//! Follows the lease IDs that were typed in scripts up to version 9, which do not say which command
//! returned them. An ID depends on the member that answered and on its count of requests, so a fix can change it.

use crate::{Input, Session, time::ids_in_inputs};
use etcd::RequestIds;
use units::{LeaseId, Map, Set};

#[derive(Debug, Default)]
pub(crate) struct LeaseIdGuesses {
    /// Every ID in the script. A lease among them needs no guess, so a typo that was corrected stays a typo.
    typed: Set<u64>,
    /// The ID that a typed one stands for today.
    guesses: Map<u64, u64>,
}

impl LeaseIdGuesses {
    pub(crate) fn new<'a>(inputs: impl Iterator<Item = &'a Input>) -> Self {
        Self {
            typed: ids_in_inputs(inputs),
            guesses: Map::new(),
        }
    }

    /// Returns today's ID for a typed one. An ID that this cluster could have generated, but has not,
    /// stands for the only live lease that no input names.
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
            return None;
        }
        if !self.guesses.get(&typed).is_some_and(|id| was_granted(*id)) {
            let leases = world
                .node(session.best_informed_member())?
                .state()
                .lessor
                .iter();
            let live = leases.map(|(lease, _)| lease.0.cast_unsigned());
            let mut unnamed = live.filter(|id| {
                !self.typed.contains(id) && !self.guesses.values().any(|named| named == id)
            });
            let only = unnamed.next().filter(|_| unnamed.next().is_none())?;
            self.guesses.insert(typed, only);
        }
        self.guesses.get(&typed).copied()
    }
}
