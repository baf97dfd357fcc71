//! Determines which members can serve requests, so that panels and new shells can avoid members
//! that are down or cut off.

use super::{MemberLog, leader_index};
use crate::{Session, scene::Scene, view::AlternativeMember};
use raft::Tally;
use sim::{MembershipState, Node, Power, World, normalized_host_port};

/// A snapshot of which members are running and which links between them are blocked.
pub(crate) struct Connectivity {
    up: Vec<bool>,
    blocked_links: Vec<(usize, usize)>,
}

impl Connectivity {
    pub(crate) fn new(world: &World) -> Self {
        let is_up =
            |node: &Node| node.power() == Power::Up && node.membership() == MembershipState::Member;
        let links = world.links().filter(|(.., link)| link.is_blocked());
        Self {
            up: world.nodes().map(is_up).collect(),
            blocked_links: links.map(|(from, to, _)| (from, to)).collect(),
        }
    }

    fn is_up(&self, index: usize) -> bool {
        self.up.get(index) == Some(&true)
    }

    pub(crate) fn is_link_open(&self, first: usize, second: usize) -> bool {
        !self.blocked_links.contains(&(first, second))
            && !self.blocked_links.contains(&(second, first))
    }

    /// Returns whether both members are running and the link between them is open in both
    /// directions.
    pub(crate) fn can_communicate(&self, first: usize, second: usize) -> bool {
        self.is_up(first) && self.is_up(second) && self.is_link_open(first, second)
    }
}

/// Returns whether a member is running and can reach a quorum over links that are open in both
/// directions.
pub(crate) fn can_serve_requests(world: &World, index: usize) -> bool {
    let connectivity = Connectivity::new(world);
    let reached = |id| Some(connectivity.can_communicate(index, world.member_index(id)?));
    // A member with a wiped disk knows of no voters and contacts no other member.
    connectivity.is_up(index)
        && world.node(index).is_some_and(|node| {
            let voters = &node.state().configuration().voters;
            voters.tally(reached) == Tally::Won
        })
}

/// Returns the next member after `index` that can serve requests, wrapping around, or `None` if no
/// other member can.
pub(crate) fn next_serving_member(world: &World, index: usize) -> Option<AlternativeMember> {
    let members = world.nodes().count();
    let mut others = (1..members).map(|count| (index + count) % members);
    let node = world.node(others.find(|count| can_serve_requests(world, *count))?)?;
    Some(AlternativeMember {
        member: node.member().name.clone(),
        endpoint: normalized_host_port(&node.member().client_url),
    })
}

/// Returns the index of the member whose data the panels show by default. This is the leader if
/// there is one. Otherwise it prefers members that can serve requests, then running members, then
/// the highest applied index.
pub(crate) fn best_informed_member(scene: &Scene) -> usize {
    let world = scene.world();
    if let Some(leader) = leader_index(scene) {
        return leader;
    }
    let rank = |index: usize| {
        let node = world.node(index);
        let is_running = node.is_some_and(|node| node.power() == Power::Up);
        let applied = node.map(|node| MemberLog::new(node).applied_index());
        // Break ties in favor of the lowest index.
        (
            can_serve_requests(world, index),
            is_running,
            applied,
            usize::MAX - index,
        )
    };
    let indexes = 0..world.nodes().count();
    indexes.max_by_key(|index| rank(*index)).unwrap_or(0)
}

/// Returns a member to use instead of the one at `endpoint`. Returns `None` if that member can
/// serve requests, or if no other member can.
pub(crate) fn fallback_for_endpoint(world: &World, endpoint: &str) -> Option<AlternativeMember> {
    let index = world.member_at(endpoint)?;
    if can_serve_requests(world, index) {
        return None;
    }
    next_serving_member(world, index)
}

impl Session {
    /// Returns the index of the member whose data the panels show by default: the leader, or else
    /// the most up-to-date available member.
    pub fn best_informed_member(&self) -> usize {
        best_informed_member(&self.scene)
    }

    /// Returns whether a member is running and can reach a quorum.
    pub fn can_serve_requests(&self, member: usize) -> bool {
        can_serve_requests(self.world(), member)
    }

    /// Returns a member for a new shell to use instead of the first member. Returns `None` if the
    /// first member can serve requests, or if no other member can.
    pub fn fallback_for_new_shell(&self) -> Option<AlternativeMember> {
        let world = self.scene.world();
        let first = &world.node(0)?.member().client_url;
        fallback_for_endpoint(world, &sim::normalized_host_port(first))
    }
}
