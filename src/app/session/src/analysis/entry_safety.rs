//! Decides whether an uncommitted log entry can still be overwritten (Raft paper §5.4.1).

use super::MemberLog;
use crate::Session;
use raft::{Rules, Tally};
use sim::Node;
use units::{Index, Term};

impl Session {
    /// Whether every member that can be elected has this entry on disk. The entry is then committed once
    /// a leader reaches a quorum, unless disks are damaged first.
    pub fn is_entry_in_every_electable_log(&self, (index, term): (Index, Term)) -> bool {
        let world = self.world();
        let has_entry = |node: &Node| {
            MemberLog::new(node).term_at(index) == Some(term)
                && node.disk().term(index) == Some(term)
        };
        // A candidate needs the votes of members whose logs are no newer than its own. A voter may yet
        // lose what it has not synced.
        let can_vote_for = |voter: &Node, candidate: &Node| {
            let (own, disk) = (MemberLog::new(candidate), voter.disk());
            let last = own.last_index();
            (disk.term(disk.synced_index()), disk.synced_index()) <= (own.term_at(last), last)
                || !has_entry(voter)
        };
        let can_be_elected = |candidate: &Node| {
            let vote = |id| {
                Some(can_vote_for(
                    world.node(world.member_index(id)?)?,
                    candidate,
                ))
            };
            candidate.state().configuration().voters.tally(vote) != Tally::Lost
        };
        let mut members = world.nodes().filter(|node| node.is_member());
        world.rules() == Rules::default()
            && members.all(|node| has_entry(node) || !can_be_elected(node))
    }
}
