//! Builds the view model for the status bar and the cluster diagram: members, links, messages and
//! clients.

use super::go_run::shell_title;
use crate::{
    Session,
    analysis::{MemberLog, leader_index, message, raft},
    scene::Scene,
    terminal::shell::Shell,
    view::{Client, Cluster, DiskState, Link, Member, Power, Queues, ShellState},
};
use raft::{Raft, Role, Rules};
use sim::{MemberSchedule, MembershipState, Node, Owner, World, normalized_host_port};
use units::{Micros, NodeId};

impl Session {
    /// Returns the view model for the status bar and the cluster diagram.
    pub fn cluster(&self) -> Cluster {
        let scene = &self.scene;
        let world = scene.world();
        let planned = world.member_schedules();
        let leader = leader_index(scene);
        let leader_log = leader
            .and_then(|index| world.node(index))
            .map(MemberLog::new);
        let members: Vec<Member> = (0..planned.len())
            .filter_map(|index| member_view(scene, (index, planned[index]), (leader, leader_log)))
            .collect();
        // If every member is down, use the term and revision on their disks.
        let any_running = members.iter().any(|member| member.power != Power::Down);
        let known = || {
            members
                .iter()
                .filter(|member| !any_running || member.power != Power::Down)
        };
        let voters = voter_ids(scene, leader);
        let is_up = |id: &&NodeId| {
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
            voters_up: voters.iter().filter(is_up).count(),
            voters: voters.len(),
            links: link_views(scene),
            messages: world
                .packets()
                .into_iter()
                .map(message::message_view)
                .collect(),
            clients: client_views(scene),
            rules_off: disabled_rule_names(world.rules()),
            members,
        }
    }
}

/// Returns the names of the disabled safety rules.
fn disabled_rule_names(mut rules: Rules) -> Vec<&'static str> {
    let off = Rules::ALL.iter().filter(|(_, rule)| !*rule(&mut rules));
    off.map(|(name, _)| *name).collect()
}

/// Returns the IDs of the voting members. They come from the leader's configuration if there is a
/// leader, otherwise from the first running member's, and otherwise from the first member's stored
/// state.
fn voter_ids(scene: &Scene, leader: Option<usize>) -> Vec<NodeId> {
    let world = scene.world();
    let known = leader.and_then(|index| world.node(index)).and_then(raft);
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

fn member_view(
    scene: &Scene,
    (index, planned): (usize, MemberSchedule),
    (leader, leader_log): (Option<usize>, Option<MemberLog<'_>>),
) -> Option<Member> {
    let world = scene.world();
    let node = world.node(index)?;
    let config = node.member();
    let raft = raft(node);
    let entries = MemberLog::new(node);
    let role = raft.map_or(Role::Follower, Raft::role);
    let tick_at = planned.tick.unwrap_or_default();
    let behind = leader_log.map_or(0, |leader_log| entries.count_missing_from(leader_log));
    let leads = role == Role::Leader && node.power() == Power::Up;
    Some(Member {
        name: config.name.clone(),
        id: node.identity().id,
        client: normalized_host_port(&config.client_url),
        peer: normalized_host_port(&config.peer_url),
        power: node.power(),
        role,
        learner: is_learner(scene, leader, node),
        standing: node.membership(),
        term: entries.term(),
        leader: raft.and_then(|raft| world.member_index(raft.leader())),
        last_index: entries.last_index(),
        commit: entries.commit_index(),
        applied: entries.applied_index(),
        revision: node.state().store.revision(),
        behind,
        election_elapsed: raft.map_or(0, Raft::election_elapsed),
        election_timeout: raft
            .filter(|_| world.config().flags.campaigns)
            .map_or(0, Raft::election_timeout),
        heartbeat_at: leads.then_some(tick_at),
        votes: raft.map_or_else(Vec::new, |raft| votes_received(scene, raft)),
        vote: raft.and_then(|raft| current_vote(world, raft)),
        tick: node.clock().true_duration(world.config().flags.heartbeat),
        tick_at,
        syncing: is_syncing(node, planned.sync),
        queues: storage_queues(node),
        clock_offset: node.clock().wall_clock_skew(world.now()),
        drift_ppm: node.clock().ppm(),
        disk: disk_state(node),
        exit: node.exit(),
    })
}

/// Returns whether a member is a learner according to its own configuration. For a member that has
/// never started, uses the leader's configuration instead.
fn is_learner(scene: &Scene, leader: Option<usize>, node: &Node) -> bool {
    let leader_node = leader.and_then(|index| scene.world().node(index));
    let source = leader_node.filter(|_| node.membership() == MembershipState::Waiting);
    let configuration = source.unwrap_or(node).state().configuration();
    configuration.is_learner(node.identity().id)
}

fn storage_queues(node: &Node) -> Option<Queues> {
    let server = node.server()?;
    let asynchronous = server.raft().config().async_storage;
    asynchronous.then(|| Queues {
        append: server.pending_write_count(),
        apply: server.pending_apply_batch_sizes().sum(),
    })
}

fn disk_state(node: &Node) -> DiskState {
    let disk = node.disk();
    DiskState {
        slow: disk.extra_delay(),
        full: disk.is_full(),
        torn: disk.is_torn(),
        damaged: disk.is_damaged(),
        wiped: disk.is_wiped(),
    }
}

fn is_syncing(node: &Node, sync: Option<Micros>) -> bool {
    node.power() == Power::Up && sync.is_some()
}

fn votes_received(scene: &Scene, raft: &Raft) -> Vec<usize> {
    match raft.role() {
        Role::Candidate | Role::PreCandidate => {
            let granted = raft.votes().iter().filter(|(_, granted)| *granted);
            granted
                .filter_map(|(id, _)| scene.world().member_index(*id))
                .collect()
        }
        Role::Follower | Role::Leader => Vec::new(),
    }
}

/// Returns the index of the member that `own` voted for, but only while some member is a candidate
/// in the same term.
fn current_vote(world: &World, own: &Raft) -> Option<usize> {
    let mut rafts = world.nodes().filter_map(raft);
    let is_candidate = |raft: &Raft| raft.role() == Role::Candidate && raft.term() == own.term();
    rafts
        .any(is_candidate)
        .then(|| world.member_index(own.vote()))?
}

fn link_views(scene: &Scene) -> Vec<Link> {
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

/// Returns the clients to draw in the cluster diagram: the shells, followed by any real programs
/// connected to the simulator.
fn client_views(scene: &Scene) -> Vec<Client> {
    let shells = scene.shells().map(|shell| shell_client_view(scene, shell));
    let programs =
        scene
            .recent_external_clients()
            .into_iter()
            .map(|((program, endpoint), busy)| Client {
                shell: None,
                title: program.clone(),
                member: scene.world().member_at(endpoint),
                busy,
            });
    shells.chain(programs).collect()
}

/// Builds the view model that shows a shell as a client in the cluster diagram. The client is drawn
/// connected to the member serving the shell's request or stream, or else to the member at the
/// shell's endpoint.
pub(super) fn shell_client_view(scene: &Scene, shell: &Shell) -> Client {
    let world = scene.world();
    let run = shell.running.as_ref().map(|running| Owner(running.run));
    let call_member = run.and_then(|run| world.pending_calls_of(run).find_map(|call| call.member));
    let stream_member = || run.and_then(|run| world.streams_of(run).find_map(|index| index.member));
    let endpoint_member = || {
        let of_stream = run.and_then(|run| {
            world
                .stream_endpoints(world.streams_of(run).next()?.key)
                .first()
        });
        member_at_endpoints(scene, shell, of_stream.map(String::as_str))
    };
    Client {
        shell: Some(shell.name.clone()),
        // The diagram has space for only the first word of the title.
        title: shell_title(scene, shell).swap_remove(0),
        member: call_member.or_else(stream_member).or_else(endpoint_member),
        busy: matches!(shell.state(), ShellState::Running | ShellState::Holding),
    }
}

/// Returns the running member that a shell tries first, or else the first one that is down. A stream
/// keeps its own endpoints, and an exported variable overrides the shell's.
pub(super) fn member_at_endpoints(
    scene: &Scene,
    shell: &Shell,
    of_stream: Option<&str>,
) -> Option<usize> {
    let world = scene.world();
    let exported = shell
        .memory
        .variables
        .get("ETCDCTL_ENDPOINTS")
        .filter(|variable| variable.exported);
    let exported = exported.and_then(|_| shell.variable("ETCDCTL_ENDPOINTS"));
    let endpoints = of_stream.or(exported).unwrap_or(&shell.endpoint);
    let endpoints = endpoints.split(',');
    let members = match shell.uses_all_members && of_stream.is_none() && exported.is_none() {
        true => scene.members_in_turn(endpoints),
        false => endpoints.filter_map(|each| world.member_at(each)).collect(),
    };
    let mut members = members.into_iter();
    let is_up = |member: &usize| {
        world
            .node(*member)
            .is_some_and(|node| node.power() == Power::Up)
    };
    members.clone().find(is_up).or_else(|| members.next())
}
