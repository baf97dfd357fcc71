//! Decides whether an uncommitted log entry can still be overwritten (Raft paper §5.4.1).

use super::MemberLog;
use raft::{Entry, Rules, Tally};
use sim::{Node, World};

/// Whether no member can be elected without this entry. The entry is then committed once a leader reaches a quorum,
/// unless disks are damaged first.
pub(super) fn is_in_every_electable_log(world: &World, entry: &Entry) -> bool {
    // A forced new cluster replaces uncommitted entries with others of the same index and term.
    let has_in_log = |node: &Node| MemberLog::new(node).get(entry.index) == Some(entry);
    let has_on_disk =
        |node: &Node| has_in_log(node) && node.disk().term(entry.index) == Some(entry.term);
    let end_on_disk = |node: &Node| {
        let last = node.disk().synced_index();
        (node.disk().term(last), last)
    };
    let can_be_elected_without = |candidate: &Node| {
        // A candidate that has the entry only in memory loses it in a crash.
        let (log, last) = (
            MemberLog::new(candidate),
            MemberLog::new(candidate).last_index(),
        );
        let end = match has_in_log(candidate) {
            true => end_on_disk(candidate),
            false => end_on_disk(candidate).max((log.term_at(last), last)),
        };
        // A voter refuses a log that is behind its own, but may yet lose what it has not synced.
        let vote = |id| {
            let voter = world.node(world.member_index(id)?)?;
            Some(!has_on_disk(voter) || end_on_disk(voter) <= end)
        };
        !has_on_disk(candidate)
            && candidate.state().configuration().voters.tally(vote) != Tally::Lost
    };
    let mut members = world.nodes().filter(|node| node.is_member());
    world.rules() == Rules::default() && !members.any(can_be_elected_without)
}
