//! Decides how the current leader won its election.

use super::{Discarded, History};
use crate::{
    Session,
    analysis::{MemberLog, reachability::Connectivity},
};
use raft::Decision;

impl History<'_> {
    /// Returns whether the member leads, and its voters and all others who could have won had older logs.
    pub(super) fn won_with_newest_log(&self, name: &str) -> Result<bool, Discarded> {
        let (session, cluster) = (self.session, self.session.cluster());
        let leader = cluster.leader.map(|index| &cluster.members[index]);
        let Some(leader) = leader.filter(|leader| leader.name == name) else {
            return Ok(false);
        };
        let elections = &session.branches[session.current_branch].chronicle.elections;
        let won = elections.iter().rev().find_map(|election| {
            let (term, index) = election.leader_term_and_index?;
            (term == leader.term && election.at <= session.position())
                .then_some((election.at.stamp.time, index))
        });
        let Some((won_at, winner)) = won.filter(|(at, _)| *at >= self.start.0) else {
            return Ok(false);
        };
        let mut voters_were_behind = session
            .world()
            .decisions()
            .filter_map(|record| match record.decision {
                sim::Decision::Raft(Decision::VoteGranted {
                    term,
                    pre: false,
                    candidate,
                    own,
                    ..
                }) if term == leader.term => Some(own < candidate),
                _ => None,
            })
            .peekable();
        let has_other_voters = (session.world().node(winner))
            .is_some_and(|node| node.state().configuration().voters().len() > 1);
        match voters_were_behind.peek() {
            Some(_) => Ok(voters_were_behind.all(|was_behind| was_behind)
                && !has_rival(
                    &session.just_before(won_at).ok_or(Discarded::Votes)?,
                    winner,
                )),
            None if has_other_voters => Err(Discarded::Votes),
            None => Ok(false),
        }
    }
}

/// Returns whether another member reaches a majority, and has a log that is at least as new as the candidate's.
fn has_rival(session: &Session, candidate: usize) -> bool {
    let world = session.world();
    let network = Connectivity::new(world);
    let last_entry = |index| {
        let log = MemberLog::new(world.node(index)?);
        Some((log.term_at(log.last_index()), log.last_index()))
    };
    let Some(state) = world.node(candidate).map(sim::Node::state) else {
        return false;
    };
    let ids = state.configuration().voters();
    let voters = Vec::from_iter(ids.iter().filter_map(|id| world.member_index(*id)));
    let majority = ids.len() / 2 + 1;
    voters.iter().any(|&rival| {
        let reached = voters
            .iter()
            .filter(|&&voter| network.can_communicate(rival, voter));
        rival != candidate
            && reached.count() >= majority
            && last_entry(rival) >= last_entry(candidate)
    })
}
