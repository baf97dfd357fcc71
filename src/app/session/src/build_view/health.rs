//! How the cluster is: who is reached from the leader's side, who lags, what waits.

use super::{Entries, informed, leader, raft, reach::Ways};
use crate::{
    Session,
    scene::Scene,
    view::{Ailment, Alarm, Election, Health, Trouble},
};
use etcd::{api::AlarmType, record::request_of};
use raft::{Configuration, Entry, ProgressState, Role, Tally};
use sim::{Node, Power, Standing, World};
use units::{Arrange as _, Micros, NodeId};

/// Uncommitted entries looked through for their requests.
const ENTRIES_MAX: usize = 100;

impl Session {
    /// Who leads, who is reached, who lags, what waits.
    pub fn health(&self) -> Health {
        let scene = &self.scene;
        let world = scene.world();
        let leader = leader(scene);
        let Some(configuration) = configuration(world, leader) else {
            return Health::default();
        };
        let ways = Ways::of(world);
        let reached = |from: usize| {
            let places = 0..world.nodes().len();
            places.filter(|to| ways.joined(from, *to)).count()
        };
        let most = || {
            (0..world.nodes().len())
                .rev()
                .max_by_key(|count| reached(*count))
        };
        let Some(centre) = leader.or_else(most) else {
            return Health::default();
        };
        let is_reached = |id: NodeId| {
            world
                .place_of(id)
                .is_some_and(|place| ways.joined(centre, place))
        };
        let known = configuration.voters().into_iter();
        let mut voters: Vec<(usize, bool)> = known
            .filter_map(|id| Some((world.place_of(id)?, is_reached(id))))
            .collect();
        // In the members' order, whoever tells it.
        voters.arrange();
        let quorum = configuration.voters.tally(|id| Some(is_reached(id))) == Tally::Won;
        Health {
            leader,
            voters,
            quorum,
            // A task is done without help, and a lesson has its own.
            alarm: alarm(scene, !self.is_guided()),
            troubles: (0..world.nodes().len())
                .filter_map(|place| trouble(world, (leader, centre), &ways, place))
                .collect(),
            election: if leader.is_some() && quorum {
                Election::None
            } else {
                election(world, configuration, &ways)
            },
            pending: pending(world, leader),
            expires: expires(scene),
        }
    }
}

/// The alarm that the members know of; of both the one that lets less happen.
fn alarm(scene: &Scene, helps: bool) -> Option<Alarm> {
    let state = scene.world().node(informed(scene))?.state();
    let kinds = [
        (AlarmType::Corrupt, Alarm::Corrupt(helps)),
        (AlarmType::Nospace, Alarm::NoSpace(helps)),
    ];
    let mut on = kinds.into_iter();
    on.find(|(kind, _)| !state.alarms_of(*kind).is_empty())
        .map(|(_, alarm)| alarm)
}

/// When the next lease runs out; only a primary lessor lets them.
fn expires(scene: &Scene) -> Option<Micros> {
    let node = scene.world().node(informed(scene))?;
    let lessor = &node.state().lessor;
    // The root of the heap may be a revoked lease, or the retry of a revocation.
    let root = lessor.queue().peek().filter(|_| lessor.primary())?;
    let next = match lessor.expiry(root.lease) {
        Some(expiry) if expiry == root.time => expiry,
        _ => lessor
            .iter()
            .filter_map(|(id, _)| lessor.expiry(id))
            .min()?,
    };
    Some(node.clock().when(next))
}

/// The configuration as the leader has it; without one, as the member does that knows most.
fn configuration(world: &World, leader: Option<usize>) -> Option<&Configuration> {
    let known = leader.and_then(|place| world.node(place));
    let most = || world.nodes().max_by_key(|node| Entries::of(node).applied());
    let node = known.or_else(most)?;
    let running = raft(node).map(raft::Raft::configuration);
    Some(running.unwrap_or_else(|| node.state().configuration()))
}

/// What is wrong with the member at a place, seen from `centre`.
fn trouble(
    world: &World,
    (leader, centre): (Option<usize>, usize),
    ways: &Ways,
    place: usize,
) -> Option<Trouble> {
    let node = world.node(place)?;
    let led = leader.and_then(|leader| world.node(leader));
    let what = match (node.standing(), node.power()) {
        (Standing::Waiting, _) => Ailment::NotStarted,
        (Standing::Member, Power::Down) => Ailment::Down,
        (Standing::Member, Power::Frozen) => Ailment::Frozen,
        (Standing::Member, Power::Up) if place == centre => return None,
        (Standing::Member, Power::Up) if !ways.is_open(centre, place) => Ailment::CutOff,
        (Standing::Member, Power::Up) if led.is_some_and(|led| lags(led, node)) => Ailment::Behind,
        (Standing::Removed, _) | (Standing::Member, Power::Up) => return None,
    };
    let behind = led.map_or(0, |led| Entries::of(node).lacks(Entries::of(led)));
    Some(Trouble {
        member: place,
        what,
        behind,
    })
}

/// Whether a member that is reached has lost its place in the leader's stream of entries.
fn lags(leader: &Node, node: &Node) -> bool {
    let progress = raft(leader).and_then(|raft| raft.progress(node.identity().id));
    let probed = progress.is_some_and(|progress| progress.state != ProgressState::Replicate);
    probed && Entries::of(node).last() < Entries::of(leader).commit()
}

/// Whether a member can get the votes of a quorum, as links and logs are.
fn election(world: &World, configuration: &Configuration, ways: &Ways) -> Election {
    let log = |place: usize| {
        let log = raft(world.node(place)?)?.log();
        Some((log.last_term(), log.last_index()))
    };
    let can_win = |place: usize| {
        let votes = |id: NodeId| {
            let voter = world.place_of(id)?;
            Some(ways.joined(place, voter) && log(place) >= log(voter))
        };
        let id = world.node(place).map(|node| node.identity().id);
        id.is_some_and(|id| configuration.is_voter(id))
            && configuration.voters.tally(votes) == Tally::Won
    };
    let asks = |place: &usize| {
        let role = world.node(*place).and_then(raft).map(|raft| raft.role());
        matches!(role, Some(Role::Candidate | Role::PreCandidate))
    };
    let able: Vec<usize> = (0..world.nodes().len())
        .filter(|count| can_win(*count))
        .collect();
    match able.iter().copied().find(asks) {
        Some(place) => Election::Asks(place),
        None if able.is_empty() => Election::None,
        None if !world.config().flags.campaigns => Election::Idle,
        None => Election::Coming,
    }
}

/// Requests without an answer, streams that found nobody, and entries of requests whose command
/// has left.
fn pending(world: &World, leader: Option<usize>) -> usize {
    let entries = leader
        .and_then(|leader| world.node(leader))
        .map(Entries::of);
    let left = |entry: &&Entry| {
        let trail = world.trail(request_of(entry.kind, &entry.data));
        trail.is_some_and(|trail| !world.awaits(trail.owner, trail.call))
    };
    let alone = entries.map_or(0, |entry| {
        entry.tail().take(ENTRIES_MAX).filter(left).count()
    });
    let lost = world
        .streams()
        .filter(|stream| stream.member.is_none())
        .count();
    alone + lost + world.calls()
}
