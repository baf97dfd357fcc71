//! Decides how the current leader won its election.

use super::{Discarded, History};
use raft::Decision;

impl History<'_> {
    /// Returns whether the member leads, and all others who voted for it had older logs.
    pub(super) fn won_with_newest_log(&self, name: &str) -> Result<bool, Discarded> {
        let (session, cluster) = (self.session, self.session.cluster());
        let leader = cluster.leader.map(|index| &cluster.members[index]);
        let Some(leader) = leader.filter(|leader| leader.name == name) else {
            return Ok(false);
        };
        let elections = &session.branches[session.current_branch].chronicle.elections;
        let is_from_setup = elections.iter().any(|election| {
            election.at.stamp.time < self.start.0
                && election
                    .leader_term_and_index
                    .is_some_and(|(term, _)| term == leader.term)
        });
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
        match voters_were_behind.peek() {
            _ if is_from_setup => Ok(false),
            Some(_) => Ok(voters_were_behind.all(|was_behind| was_behind)),
            None if cluster.members.len() > 1 => Err(Discarded::Votes),
            None => Ok(false),
        }
    }
}
