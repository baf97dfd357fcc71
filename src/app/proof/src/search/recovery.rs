//! Repairs a simulated cluster, and checks the conditions that must hold once it has recovered.

use super::clients::Clients;
use crate::checkers::{CheckResult, Invariant, ViolationDetail, ensure};
use raft::Role;
use sim::{Config, Fault, MACHINES_MAX, MemberConfig, MembershipState, Power, ProcessFault, World};

/// Returns whether all members and links are healthy, with no member waiting to join or shutting
/// down.
pub(super) fn is_healthy(world: &World) -> bool {
    let now = world.now();
    let mut nodes = world
        .nodes()
        .filter(|node| node.membership() != MembershipState::Removed);
    let nodes_healthy = nodes.all(|node| {
        node.membership() == MembershipState::Member
            && node.power() == Power::Up
            && !node.has_machine_fault(now)
    });
    let mut links = world.links();
    nodes_healthy
        && count_stopping_members(world) == 0
        && !counts_removed_member_as_voter(world)
        && links.all(|(_, _, link)| link.is_healthy())
}

/// Returns the number of members that were asked to shut down and are still running. A graceful
/// shutdown can take a while.
pub(super) fn count_stopping_members(world: &World) -> usize {
    let indexes = 0..world.nodes().len();
    indexes.filter(|index| world.is_stopping(*index)).count()
}

/// Returns whether a running member still lists a removed member as a voter. After a restart, a
/// member may need the removed member's vote before it can learn that the removal was committed.
/// Real etcd has the same problem.
fn counts_removed_member_as_voter(world: &World) -> bool {
    let removed = world
        .nodes()
        .filter(|node| node.membership() == MembershipState::Removed)
        .map(|node| node.identity().id);
    let removed: Vec<_> = removed.collect();
    let servers = world.nodes().filter_map(|node| node.server());
    let mut voters = servers.flat_map(|server| server.raft().configuration().voters());
    !removed.is_empty() && voters.any(|voter| removed.contains(&voter))
}

/// Returns whether the member at `index` is a voter in its own configuration. Only voters serve
/// every kind of request.
pub(super) fn is_voter(world: &World, index: usize) -> bool {
    world.node(index).is_some_and(|node| {
        let voters = node.state().configuration().voters();
        node.membership() == MembershipState::Member && voters.contains(&node.identity().id)
    })
}

/// Returns the actions that repair the cluster: heal all faults, erase the stale data of joining
/// members, and start or resume the members that aren't running.
pub(super) fn actions_to_repair_cluster(world: &World) -> Vec<Fault> {
    let nodes = world.nodes().enumerate();
    let starts = nodes.filter_map(|(index, node)| match (node.membership(), node.power()) {
        (MembershipState::Removed, _) | (MembershipState::Member, Power::Up) => None,
        (MembershipState::Waiting, _) => tutorial_name(node.member()).map(|name| Fault::Start {
            name,
            peer: String::new(),
            client: String::new(),
        }),
        (MembershipState::Member, Power::Down) => {
            Some(Fault::Process(index, ProcessFault::Restart))
        }
        (MembershipState::Member, Power::Frozen) => Some(Fault::Process(index, ProcessFault::Thaw)),
    });
    let stale = world.nodes().enumerate();
    let stale = stale
        .filter(|(_, node)| node.membership() == MembershipState::Waiting && node.has_stale_data());
    let wipes = stale.map(|(index, _)| Fault::Machine(index, sim::MachineFault::WipeDisk));
    let healed = std::iter::once(Fault::HealAll);
    healed.chain(wipes).chain(starts).collect()
}

/// Returns the tutorial name (`infraN`) that corresponds to the member's peer URL, or `None` for
/// any other URL.
fn tutorial_name(member: &MemberConfig) -> Option<String> {
    let mut known = (1..=MACHINES_MAX).filter_map(|number| u32::try_from(number).ok());
    let number = known.find(|number| Config::tutorial_member(*number).peer_url == member.peer_url);
    number.map(|number| format!("infra{number}"))
}

/// Checks an idle, repaired cluster. No required request may be pending, there must be exactly one
/// leader, and the members must agree with each other and with the responses that clients received.
pub(super) fn check_recovered(world: &World, clients: &Clients) -> CheckResult {
    let recovered = |holds, detail| ensure(holds, Invariant::Recovery, || detail);
    recovered(
        !clients.has_pending_required_command(),
        ViolationDetail::Waits,
    )?;
    let members = world
        .nodes()
        .filter(|node| node.membership() == MembershipState::Member);
    let servers: Vec<_> = members.filter_map(|node| node.server()).collect();
    let is_leader = |server: &&&etcd::Server| server.raft().role() == Role::Leader;
    recovered(
        servers.iter().filter(is_leader).count() == 1,
        ViolationDetail::NotOneLeader,
    )?;
    let Some(first) = servers.first().map(|server| server.state()) else {
        return Ok(());
    };
    let compacts = world.config().clone().auto_compaction != etcd::AutoCompaction::Off;
    for server in &servers {
        let state = server.state();
        let same = state.consistent_index() == first.consistent_index();
        // An automatic compaction can be on its way to a member at any time.
        if compacts && !same && state.store.revision() == first.store.revision() {
            continue;
        }
        recovered(same, ViolationDetail::Lags)?;
        recovered(state.hash() == first.hash(), ViolationDetail::Differ)?;
    }
    clients.check_against_store(world, &first.store)
}
