//! Summarizes the cluster's health: which members the leader can reach, which are lagging, and how
//! many requests are pending.

use crate::{
    Session,
    analysis::{MemberLog, best_informed_member, leader_index, raft, reachability::Connectivity},
    scene::Scene,
    view::{Alarm, ElectionOutlook, Health, MemberCondition, MemberProblem},
};
use etcd::{api::AlarmType, record::request_id_of};
use raft::{Configuration, Entry, ProgressState, Role, Tally};
use sim::{MembershipState, Node, Power, World};
use units::{Arrange as _, Micros, NodeId};

/// The maximum number of uncommitted entries examined when counting abandoned requests.
const ENTRIES_MAX: usize = 100;

impl Session {
    /// Whether there is a leader or none can be elected, every member that can catch up has, and no request or watch
    /// event is on its way.
    pub fn is_cluster_at_rest(&self) -> bool {
        if self.traffic() != crate::view::Traffic::Quiet {
            return false;
        }
        let health = self.health();
        let mut troubles = health.troubles.iter();
        matches!(
            health.election,
            ElectionOutlook::None | ElectionOutlook::Idle
        ) && !(health.quorum && troubles.any(|trouble| trouble.what == MemberCondition::Behind))
            && !crate::play::is_delivering_events(self)
    }

    /// Returns a summary of the cluster's health: its leader, quorum, alarm, unhealthy members and
    /// pending requests.
    pub fn health(&self) -> Health {
        let scene = &self.scene;
        let world = scene.world();
        let leader = leader_index(scene);
        let Some(configuration) = current_configuration(world, leader) else {
            return Health::default();
        };
        let connectivity = Connectivity::new(world);
        let reachable_count = |from: usize| {
            let places = 0..world.nodes().len();
            places
                .filter(|to| connectivity.can_communicate(from, *to))
                .count()
        };
        let best_connected = || {
            (0..world.nodes().len())
                .rev()
                .max_by_key(|candidate| reachable_count(*candidate))
        };
        let Some(center) = leader.or_else(best_connected) else {
            return Health::default();
        };
        let is_reached = |id: NodeId| {
            world
                .member_index(id)
                .is_some_and(|index| connectivity.can_communicate(center, index))
        };
        let known = configuration.voters().into_iter();
        let mut voters: Vec<(usize, bool)> = known
            .filter_map(|id| Some((world.member_index(id)?, is_reached(id))))
            .collect();
        // Sort by member index, so that the order doesn't depend on whose configuration is used.
        voters.arrange();
        let quorum = configuration.voters.tally(|id| Some(is_reached(id))) == Tally::Won;
        Health {
            leader,
            voters,
            quorum,
            // Omit the remedy in challenges and lessons, which have their own hints.
            alarm: active_alarm(scene, !self.is_guided()),
            troubles: (0..world.nodes().len())
                .filter_map(|index| member_problem(world, (leader, center), &connectivity, index))
                .collect(),
            election: if leader.is_some() && quorum {
                ElectionOutlook::None
            } else {
                election_outlook(world, configuration, &connectivity)
            },
            pending: count_pending_requests(world, leader),
            expires: next_lease_expiry(scene),
        }
    }
}

/// Returns the active alarm, if any. CORRUPT takes precedence over NOSPACE because it blocks more
/// requests.
fn active_alarm(scene: &Scene, show_remedy: bool) -> Option<Alarm> {
    let state = scene.world().node(best_informed_member(scene))?.state();
    let kinds = [
        (AlarmType::Corrupt, Alarm::Corrupt(show_remedy)),
        (AlarmType::Nospace, Alarm::NoSpace(show_remedy)),
    ];
    let mut on = kinds.into_iter();
    on.find(|(kind, _)| !state.alarms_of(*kind).is_empty())
        .map(|(_, alarm)| alarm)
}

/// Returns the time at which the next lease expires. Returns `None` without a primary lessor, since
/// only the primary expires leases.
fn next_lease_expiry(scene: &Scene) -> Option<Micros> {
    let node = scene.world().node(best_informed_member(scene))?;
    let lessor = &node.state().lessor;
    // The root of the heap may be a revoked lease or the retry of a revocation.
    let root = lessor.queue().peek().filter(|_| lessor.primary())?;
    let next = match lessor.expiry(root.lease) {
        Some(expiry) if expiry == root.time => expiry,
        _ => lessor
            .iter()
            .filter_map(|(id, _)| lessor.expiry(id))
            .min()?,
    };
    Some(node.clock().true_time_of(next))
}

/// Returns the leader's Raft configuration or, without a leader, that of the member with the
/// highest applied index.
fn current_configuration(world: &World, leader: Option<usize>) -> Option<&Configuration> {
    let known = leader.and_then(|index| world.node(index));
    let most_applied = || {
        world
            .nodes()
            .max_by_key(|node| MemberLog::new(node).applied_index())
    };
    let node = known.or_else(most_applied)?;
    let running = raft(node).map(raft::Raft::configuration);
    Some(running.unwrap_or_else(|| node.state().configuration()))
}

/// Returns the problem with the member at `index`, if any. Reachability is measured from the member
/// `center`.
fn member_problem(
    world: &World,
    (leader, center): (Option<usize>, usize),
    connectivity: &Connectivity,
    index: usize,
) -> Option<MemberProblem> {
    let node = world.node(index)?;
    let leader_node = leader.and_then(|leader| world.node(leader));
    let what = match (node.membership(), node.power()) {
        (MembershipState::Waiting, _) => MemberCondition::NotStarted,
        (MembershipState::Member, Power::Down) => MemberCondition::Down,
        (MembershipState::Member, Power::Frozen) => MemberCondition::Frozen,
        (MembershipState::Member, Power::Up) if index == center => return None,
        (MembershipState::Member, Power::Up) if !connectivity.is_link_open(center, index) => {
            MemberCondition::CutOff
        }
        (MembershipState::Member, Power::Up)
            if leader_node.is_some_and(|leader_node| is_lagging(leader_node, node)) =>
        {
            MemberCondition::Behind
        }
        (MembershipState::Removed, _) | (MembershipState::Member, Power::Up) => return None,
    };
    let behind = leader_node.map_or(0, |leader_node| {
        MemberLog::new(node).count_missing_from(MemberLog::new(leader_node))
    });
    Some(MemberProblem {
        member: index,
        what,
        behind,
    })
}

/// Returns whether a member is missing committed entries and the leader is probing it or sending it
/// a snapshot.
fn is_lagging(leader: &Node, node: &Node) -> bool {
    let progress = raft(leader).and_then(|raft| raft.progress(node.identity().id));
    let probed = progress.is_some_and(|progress| progress.state != ProgressState::Replicate);
    probed && MemberLog::new(node).last_index() < MemberLog::new(leader).commit_index()
}

/// Predicts whether an election can succeed, given the current links and logs.
fn election_outlook(
    world: &World,
    configuration: &Configuration,
    connectivity: &Connectivity,
) -> ElectionOutlook {
    let log = |index: usize| {
        let log = raft(world.node(index)?)?.log();
        Some((log.last_term(), log.last_index()))
    };
    let can_win = |index: usize| {
        let votes = |id: NodeId| {
            let voter = world.member_index(id)?;
            Some(connectivity.can_communicate(index, voter) && log(index) >= log(voter))
        };
        let id = world.node(index).map(|node| node.identity().id);
        id.is_some_and(|id| configuration.is_voter(id))
            && configuration.voters.tally(votes) == Tally::Won
    };
    let is_campaigning = |index: &usize| {
        let role = world.node(*index).and_then(raft).map(|raft| raft.role());
        matches!(role, Some(Role::Candidate | Role::PreCandidate))
    };
    let electable: Vec<usize> = (0..world.nodes().len())
        .filter(|candidate| can_win(*candidate))
        .collect();
    match electable.iter().copied().find(is_campaigning) {
        Some(index) => ElectionOutlook::Asks(index),
        None if electable.is_empty() => ElectionOutlook::None,
        None if !world.config().flags.campaigns => ElectionOutlook::Idle,
        None => ElectionOutlook::Coming,
    }
}

/// Counts the unanswered requests, the disconnected streams, and the uncommitted entries whose
/// client has given up.
fn count_pending_requests(world: &World, leader: Option<usize>) -> usize {
    let entries = leader
        .and_then(|leader| world.node(leader))
        .map(MemberLog::new);
    let is_abandoned = |entry: &&Entry| {
        let trail = world.trail(request_id_of(entry.kind, &entry.data));
        trail.is_some_and(|trail| !world.is_call_pending(trail.owner, trail.call))
    };
    let abandoned = entries.map_or(0, |entry| {
        entry
            .uncommitted()
            .take(ENTRIES_MAX)
            .filter(is_abandoned)
            .count()
    });
    let disconnected_streams = world
        .streams()
        .filter(|stream| stream.member.is_none())
        .count();
    abandoned + disconnected_streams + world.pending_call_count()
}
