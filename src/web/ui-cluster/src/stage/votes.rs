//! The labels that show a member's part in an election.

use super::node::MemberNode;
use raft::Role;
use session::view::Power;
use ui_base::drawing::geometry::text::elide_middle;

/// The maximum number of characters shown of the name of the member that a follower voted for.
const MAX_VOTED_NAME_CHARS: usize = 7;

/// Returns the votes received and needed, such as `1/2`, or `None` unless the member is a running
/// candidate or pre-candidate.
pub(super) fn vote_tally(node: &MemberNode) -> Option<String> {
    let member = &node.member;
    let is_campaigning = matches!(member.role, Role::Candidate | Role::PreCandidate);
    let is_campaigning = is_campaigning && member.power == Power::Up;
    is_campaigning.then(|| format!("{}/{}", member.votes.len(), node.quorum_size))
}

/// Returns a label such as `→ infra2` that names the member a running follower voted for, if any.
pub(super) fn voted_for_label(node: &MemberNode) -> Option<String> {
    let is_follower = (node.member.power, node.member.role) == (Power::Up, Role::Follower);
    let name = node.voted_for.as_ref().filter(|_| is_follower)?;
    Some(format!("→ {}", elide_middle(name, MAX_VOTED_NAME_CHARS)))
}
