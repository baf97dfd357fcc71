//! The top bar and the stage: members, links, messages and clients at one moment.

use super::{Entries, go_run::title, leader, message, raft};
use crate::{
    Session,
    scene::Scene,
    shell::Shell,
    view::{Client, Cluster, DiskState, Link, Member, Power, Queues, ShellState},
};
use raft::{Raft, Role, Rules};
use sim::{Node, Owner, Planned, Standing, World, address};
use units::{Micros, NodeId};

impl Session {
    /// Top bar and stage.
    pub fn cluster(&self) -> Cluster {
        let scene = &self.scene;
        let world = scene.world();
        let planned = world.planned();
        let leader = leader(scene);
        let led = leader.and_then(|place| world.node(place)).map(Entries::of);
        let members: Vec<Member> = (0..planned.len())
            .filter_map(|place| member(scene, (place, planned[place]), (leader, led)))
            .collect();
        // While none runs, what is on their disks.
        let any = members.iter().any(|member| member.power != Power::Down);
        let known = || {
            members
                .iter()
                .filter(|member| !any || member.power != Power::Down)
        };
        let voters = voters(scene, leader);
        let up = |id: &&NodeId| {
            members
                .iter()
                .any(|member| member.id == **id && member.power == Power::Up)
        };
        Cluster {
            now: world.now(),
            leader,
            term: known().map(|member| member.term).max().unwrap_or_default(),
            revision: known()
                .map(|member| member.revision)
                .max()
                .unwrap_or_default(),
            voters_up: voters.iter().filter(up).count(),
            voters: voters.len(),
            links: links(scene),
            messages: world.packets().into_iter().map(message::message).collect(),
            clients: clients(scene),
            rules_off: rules_off(world.rules()),
            members,
        }
    }
}

/// The rules that are off, by name.
fn rules_off(mut rules: Rules) -> Vec<&'static str> {
    let off = Rules::ALL.iter().filter(|(_, rule)| !*rule(&mut rules));
    off.map(|(name, _)| *name).collect()
}

/// The voters, as the leader or else the first running member has them.
fn voters(scene: &Scene, leader: Option<usize>) -> Vec<NodeId> {
    let world = scene.world();
    let known = leader.and_then(|place| world.node(place)).and_then(raft);
    let any = || world.nodes().find_map(raft);
    let rafts = known.or_else(any);
    rafts
        .map_or_else(
            || {
                world
                    .nodes()
                    .next()
                    .map(|node| node.state().configuration().voters())
            },
            |raft| Some(raft.configuration().voters()),
        )
        .unwrap_or_default()
}

fn member(
    scene: &Scene,
    (place, planned): (usize, Planned),
    (leader, led): (Option<usize>, Option<Entries<'_>>),
) -> Option<Member> {
    let world = scene.world();
    let node = world.node(place)?;
    let config = node.member();
    let raft = raft(node);
    let entries = Entries::of(node);
    let role = raft.map_or(Role::Follower, Raft::role);
    let tick_at = planned.tick.unwrap_or_default();
    let behind = led.map_or(0, |led| entries.lacks(led));
    let leads = role == Role::Leader && node.power() == Power::Up;
    Some(Member {
        name: config.name.clone(),
        id: node.identity().id,
        client: address(&config.client_url),
        peer: address(&config.peer_url),
        power: node.power(),
        role,
        learner: is_learner(scene, leader, node),
        standing: node.standing(),
        term: entries.term(),
        leader: raft.and_then(|raft| world.place_of(raft.leader())),
        last_index: entries.last(),
        commit: entries.commit(),
        applied: entries.applied(),
        revision: node.state().store.revision(),
        behind,
        election_elapsed: raft.map_or(0, Raft::election_elapsed),
        election_timeout: raft
            .filter(|_| world.config().flags.campaigns)
            .map_or(0, Raft::election_timeout),
        heartbeat_at: leads.then_some(tick_at),
        votes: raft.map_or_else(Vec::new, |raft| votes(scene, raft)),
        vote: raft.and_then(|raft| vote(world, raft)),
        tick: node.clock().span(world.config().flags.heartbeat),
        tick_at,
        syncing: is_syncing(node, planned.sync),
        queues: queues(node),
        clock_offset: node.clock().offset(world.now()),
        drift_ppm: node.clock().ppm(),
        disk: disk(node),
        exit: node.exit(),
    })
}

/// A learner, as it knows itself or, before its first start, as the leader knows it.
fn is_learner(scene: &Scene, leader: Option<usize>, node: &Node) -> bool {
    let known = leader.and_then(|place| scene.world().node(place));
    let by = known.filter(|_| node.standing() == Standing::Waiting);
    let members = by.unwrap_or(node).state().configuration();
    members.is_learner(node.identity().id)
}

fn queues(node: &Node) -> Option<Queues> {
    let server = node.server()?;
    let asynchronous = server.raft().config().async_storage;
    asynchronous.then(|| Queues {
        append: server.writes_under_way(),
        apply: server.batches_to_apply().sum(),
    })
}

fn disk(node: &Node) -> DiskState {
    let disk = node.disk();
    DiskState {
        slow: disk.slow(),
        full: disk.is_full(),
        torn: disk.is_torn(),
        damaged: disk.is_damaged(),
        wiped: disk.is_wiped(),
    }
}

fn is_syncing(node: &Node, sync: Option<Micros>) -> bool {
    node.power() == Power::Up && sync.is_some()
}

fn votes(scene: &Scene, raft: &Raft) -> Vec<usize> {
    match raft.role() {
        Role::Candidate | Role::PreCandidate => {
            let granted = raft.votes().iter().filter(|(_, granted)| *granted);
            granted
                .filter_map(|(id, _)| scene.world().place_of(*id))
                .collect()
        }
        Role::Follower | Role::Leader => Vec::new(),
    }
}

/// Whom a member gave its vote. Once nobody stands in its term any more, that is history.
fn vote(world: &World, own: &Raft) -> Option<usize> {
    let mut others = world.nodes().filter_map(raft);
    let stands = |raft: &Raft| raft.role() == Role::Candidate && raft.term() == own.term();
    others.any(stands).then(|| world.place_of(own.vote()))?
}

fn links(scene: &Scene) -> Vec<Link> {
    let links = scene.world().links();
    links
        .map(|(from, to, link)| Link {
            from,
            to,
            cut_since: link.cut_since,
            lost: link.lost,
            loss_ppm: link.loss_ppm,
            delay: link.delay,
            duplicate_ppm: link.duplicate_ppm,
            reorder_ppm: link.reorder_ppm,
        })
        .collect()
}

/// The shells, and the programs outside.
fn clients(scene: &Scene) -> Vec<Client> {
    let shells = scene.shells().map(|shell| client(scene, shell));
    let programs = scene
        .askers()
        .into_iter()
        .map(|((program, endpoint), busy)| Client {
            shell: None,
            title: program.clone(),
            member: scene.world().member_at(endpoint),
            busy,
        });
    shells.chain(programs).collect()
}

/// A shell on the stage: it hangs from the member that has its request or stream, else from the
/// one its endpoint names.
pub(super) fn client(scene: &Scene, shell: &Shell) -> Client {
    let world = scene.world();
    let run = shell.running.as_ref().map(|running| Owner(running.run));
    let asked = run.and_then(|run| world.calls_of(run).find_map(|call| call.member));
    let streamed = || run.and_then(|run| world.streams_of(run).find_map(|place| place.member));
    let chosen = || world.member_at(&shell.endpoint);
    Client {
        shell: Some(shell.name.clone()),
        // There is room for one word of a program's.
        title: title(scene, shell).swap_remove(0),
        member: asked.or_else(streamed).or_else(chosen),
        busy: matches!(shell.state(), ShellState::Running | ShellState::Holding),
    }
}
