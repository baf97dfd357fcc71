//! What must be once all is repaired and quiet.

use super::clients::Clients;
use crate::judges::{Breach, Property, Verdict, ensure};
use raft::Role;
use sim::{Config, Fault, MemberConfig, PLACES_MAX, Power, ProcessFault, Standing, World};

/// Whether nothing is broken now.
pub(super) fn is_whole(world: &World) -> bool {
    let now = world.now();
    let mut nodes = world
        .nodes()
        .filter(|node| node.standing() != Standing::Removed);
    let works = nodes.all(|node| {
        node.standing() == Standing::Member && node.power() == Power::Up && !node.is_amiss(now)
    });
    let mut links = world.links();
    works
        && stopping(world) == 0
        && !counts_on_the_gone(world)
        && links.all(|(_, _, link)| link.is_whole())
}

/// Members whose process was asked to end and runs still; some take their time.
pub(super) fn stopping(world: &World) -> usize {
    let places = 0..world.nodes().len();
    places.filter(|place| world.is_stopping(*place)).count()
}

/// Whether a member still counts on the vote of one that was removed: a removal that it knows
/// committed only after a restart may need the removed one's vote, and that has gone. etcd is no
/// better.
fn counts_on_the_gone(world: &World) -> bool {
    let gone = world
        .nodes()
        .filter(|node| node.standing() == Standing::Removed)
        .map(|node| node.identity().id);
    let gone: Vec<_> = gone.collect();
    let servers = world.nodes().filter_map(|node| node.server());
    let mut voters = servers.flat_map(|server| server.raft().configuration().voters());
    !gone.is_empty() && voters.any(|voter| gone.contains(&voter))
}

/// Whether this member has a vote, as it knows itself: only then it answers everything.
pub(super) fn votes(world: &World, place: usize) -> bool {
    world.node(place).is_some_and(|node| {
        let voters = node.state().configuration().voters();
        node.standing() == Standing::Member && voters.contains(&node.identity().id)
    })
}

/// What repairs everything.
pub(super) fn repairs(world: &World) -> Vec<Fault> {
    let nodes = world.nodes().enumerate();
    let member = nodes.filter_map(|(place, node)| match (node.standing(), node.power()) {
        (Standing::Removed, _) | (Standing::Member, Power::Up) => None,
        (Standing::Waiting, _) => series(node.member()).map(|name| Fault::Start {
            name,
            peer: String::new(),
            client: String::new(),
        }),
        (Standing::Member, Power::Down) => Some(Fault::Process(place, ProcessFault::Restart)),
        (Standing::Member, Power::Frozen) => Some(Fault::Process(place, ProcessFault::Thaw)),
    });
    let stale = world.nodes().enumerate();
    let stale =
        stale.filter(|(_, node)| node.standing() == Standing::Waiting && node.has_stale_data());
    let wipes = stale.map(|(place, _)| Fault::Machine(place, sim::MachineFault::WipeDisk));
    let healed = std::iter::once(Fault::HealAll);
    healed.chain(wipes).chain(member).collect()
}

/// The name in the tutorial's series that goes with a member's peer address.
fn series(member: &MemberConfig) -> Option<String> {
    let mut known = (1..=PLACES_MAX).filter_map(|number| u32::try_from(number).ok());
    let number = known.find(|number| Config::tutorial_member(*number).peer_url == member.peer_url);
    number.map(|number| format!("infra{number}"))
}

/// All is quiet: everybody must agree, with each other and with what clients were told.
pub(super) fn settle(world: &World, clients: &Clients) -> Verdict {
    let recovered = |holds, what| ensure(holds, Property::Recovery, || what);
    recovered(!clients.waits(), Breach::Waits)?;
    let members = world
        .nodes()
        .filter(|node| node.standing() == Standing::Member);
    let servers: Vec<_> = members.filter_map(|node| node.server()).collect();
    let leads = |server: &&&etcd::Server| server.raft().role() == Role::Leader;
    recovered(
        servers.iter().filter(leads).count() == 1,
        Breach::NotOneLeader,
    )?;
    let Some(first) = servers.first().map(|server| server.state()) else {
        return Ok(());
    };
    for server in &servers {
        let state = server.state();
        let same = state.consistent_index() == first.consistent_index();
        recovered(same, Breach::Lags)?;
        recovered(state.hash() == first.hash(), Breach::Differ)?;
    }
    clients.settle(world, &first.store)
}
