//! Membership changes: assigning machines to added members, tracking which peers are connected, and
//! shutting down removed members.

use std::sync::Arc;

use super::{
    Config, Exit, FaultError, Happened, MemberConfig, MembershipState, Node, Packet, Payload,
    Power, World,
    event_queue::{Event, Process},
    node::ClusterBootstrap,
    normalized_host_port,
};
use units::{Micros, NodeId};

/// The maximum number of machines in a simulation, including those of removed members.
pub const MACHINES_MAX: usize = 16;

/// The interval at which a newly started member checks whether it has connected to its peers. The
/// checks stop after `PEER_CHECK_TIMEOUT`.
pub(super) const PEER_CHECK_INTERVAL: Micros = Micros::from_ms(50);
const PEER_CHECK_TIMEOUT: Micros = Micros::from_secs(5);

impl World {
    /// Returns the ID of each peer that `member` is connected to, and the time the connection began
    /// on `member`'s monotonic clock. A peer is connected if it is not down and the link is open in
    /// both directions.
    pub(super) fn peer_connections(&self, member: usize) -> Vec<(NodeId, Micros)> {
        let own = &self.nodes[member];
        let since = |other: usize| {
            let node = &self.nodes[other];
            let (outgoing, incoming) = (
                self.network.link(member, other),
                self.network.link(other, member),
            );
            let open = outgoing.cut_since.is_none() && incoming.cut_since.is_none();
            let opened = outgoing.open_since.max(incoming.open_since);
            let connected = other != member && node.power != Power::Down && open;
            let since = opened.max(own.started_at).max(node.started_at);
            connected.then_some((node.identity.id, own.clock.monotonic_reading(since)))
        };
        (0..self.nodes.len()).filter_map(since).collect()
    }

    /// Completes a member's poll of its peers' versions. Only the peers it is connected to have
    /// responded.
    pub(super) fn on_peer_versions_fetched(&mut self, process: Process) -> Happened {
        let server = self.nodes[process.member].server();
        // Setting the initial cluster version needs no peer responses; only changing it does.
        if server.is_some_and(etcd::Server::needs_version_change) {
            let connections = self.peer_connections(process.member);
            self.step_server(process, etcd::Input::Connections(connections));
        }
        self.step_server(process, etcd::Input::Versions)
    }

    /// Handles a configuration change, applied by member `by`, that added a member or updated its
    /// peer URL. A new member gets a machine when the first member applies the change.
    pub(super) fn on_member_added(&mut self, by: usize, id: NodeId) {
        let known = self.nodes[by].state().members.get(&id);
        let Some(peer_url) = known.and_then(|member| member.peer_urls.first()).cloned() else {
            return;
        };
        if let Some(index) = self.member_index(id) {
            return self.update_waiting_peer_url(index, peer_url);
        }
        // A lagging member can apply an addition after others have applied the later removal. The
        // removed member must not get a machine again.
        let applied_removal = |node: &Node| node.is_member() && node.state().removed.contains(&id);
        if self.nodes().any(applied_removal) {
            return;
        }
        let Some(index) = self.machine_for_new_member(&peer_url) else {
            return;
        };
        let old = self
            .nodes
            .get(index)
            .map(|node| MemberConfig::clone(&node.member));
        let member = old.filter(|old| old.peer_url == peer_url);
        let member = member.unwrap_or_else(|| MemberConfig {
            name: normalized_host_port(&peer_url),
            client_url: String::new(),
            peer_url,
        });
        let identity = etcd::Identity {
            id,
            cluster: self.nodes[by].identity.cluster,
            name: member.name.clone(),
            client_urls: vec![member.client_url.clone()],
        };
        let mut node = Node::new_added_member(
            identity,
            member,
            &ClusterBootstrap::from_config(&self.config),
        );
        if index == self.nodes.len() {
            self.nodes.push(Arc::new(node));
            self.network.grow(index + 1);
        } else {
            node.epoch = self.nodes[index].epoch;
            let moved = self.nodes[index].member.peer_url != node.member.peer_url;
            node.stale_data = self.nodes[index]
                .exit_reason_if_data_dir_is_reused()
                .filter(|_| !moved);
            *self.node_mut(index) = node;
            self.discard_stalled_packets_of(index);
            if moved {
                self.network.reset_links_of(index);
            }
        }
        // Called only to update the node's change stamp.
        self.node_mut(index);
        self.refresh_addresses();
    }

    fn update_waiting_peer_url(&mut self, index: usize, peer_url: String) {
        let node = &self.nodes[index];
        if node.membership != MembershipState::Waiting || node.member.peer_url == peer_url {
            return;
        }
        let member = MemberConfig {
            name: normalized_host_port(&peer_url),
            peer_url,
            client_url: String::new(),
        };
        let node = self.node_mut(index);
        (node.member, node.stale_data) = (Arc::new(member), None);
        self.refresh_addresses();
    }

    /// Returns the index of the machine for a new member, or `None` if there is no capacity. A
    /// machine is free if its member is removed and down. The order of preference is a free machine
    /// at the same address, a free machine that never ran, a new machine, and finally any free
    /// machine.
    fn machine_for_new_member(&self, peer_url: &str) -> Option<usize> {
        let is_free =
            |node: &Node| node.membership == MembershipState::Removed && node.power == Power::Down;
        let find = |fits: &dyn Fn(&Node) -> bool| {
            let mut nodes = self.nodes.iter();
            nodes.position(|node| is_free(node) && fits(node))
        };
        let new_machine = (self.nodes.len() < MACHINES_MAX).then_some(self.nodes.len());
        find(&|node| normalized_host_port(&node.member.peer_url) == normalized_host_port(peer_url))
            .or_else(|| find(&|node| node.member.client_url.is_empty()))
            .or(new_machine)
            .or_else(|| find(&|_| true))
    }

    /// Handles a member removal that process `by` applied. If `by` removed itself, it exits after a
    /// short delay.
    pub(super) fn on_member_removed(&mut self, by: Process, id: NodeId) {
        let Some(index) = self.member_index(id) else {
            return;
        };
        self.node_mut(index).membership = MembershipState::Removed;
        if index == by.member {
            let at = self.time_after_local_delay(index, etcd::STOP_AFTER);
            self.event_queue.schedule(at, Event::Gone(by));
        }
    }

    /// Schedules the exit of a restarted member that had applied its own removal. etcd finds the
    /// removal in its log again and stops (`applyConfChange`, `stopWithDelay`).
    pub(super) fn schedule_exit_if_already_removed(&mut self, process: Process) {
        if self.knows_of_removal(process.member, process.member) {
            let at = self.time_after_local_delay(process.member, etcd::STOP_AFTER);
            self.event_queue.schedule(at, Event::Gone(process));
        }
    }

    /// Whether a peer would now tell `member` that it was removed from the cluster. A removed
    /// member that has lost its leader keeps dialing its peers, and a peer that knows of the
    /// removal answers "410 Gone" (`dial` in `rafthttp/stream.go`). A member that still has a
    /// leader learns of the removal from its log instead.
    pub(super) fn is_rejected_as_removed(&self, member: usize) -> bool {
        let node = &self.nodes[member];
        let election_ticks = self.config.flags.election_ticks();
        let has_lost_leader =
            |server: &etcd::Server| server.raft().election_elapsed() >= election_ticks;
        node.membership == MembershipState::Removed
            && node.server().is_some_and(has_lost_leader)
            && self
                .reachable_peers(member)
                .any(|peer| self.knows_of_removal(peer, member))
    }

    /// Returns the indexes of the running members whose links with `member` are open in both
    /// directions.
    pub(super) fn reachable_peers(&self, member: usize) -> impl Iterator<Item = usize> {
        (0..self.nodes.len()).filter(move |other| {
            *other != member
                && self.nodes[*other].power == Power::Up
                && !self.network.is_cut(member, *other)
                && !self.network.is_cut(*other, member)
        })
    }

    /// Fast-forwards the election timer of a newly started member that is alone or connected to at
    /// least two peers (`adjustTicks`). Otherwise schedules another check. The member exits instead
    /// if a peer knows that it was removed.
    pub(super) fn fast_forward_election_ticks(&mut self, process: Process) -> Happened {
        let ticks = self.config.flags.election_ticks();
        let started = self.nodes[process.member].started_at;
        if self.nodes.len() == 1 {
            let skipped = ticks.saturating_sub(1);
            return self.step_server(process, etcd::Input::SkipTicks(skipped));
        }
        let peers: Vec<usize> = self.reachable_peers(process.member).collect();
        if peers
            .iter()
            .any(|other| self.knows_of_removal(*other, process.member))
        {
            self.exit_as_removed(process);
            return Happened::Something;
        }
        if peers.len() > 1 {
            let skipped = ticks.saturating_sub(2);
            return self.step_server(process, etcd::Input::SkipTicks(skipped));
        }
        if self.now.since(started) < PEER_CHECK_TIMEOUT {
            self.event_queue
                .schedule(self.now + PEER_CHECK_INTERVAL, Event::SkipTicks(process));
        }
        Happened::Nothing
    }

    /// Ends a process that has learned of its removal from the cluster.
    pub(super) fn exit_as_removed(&mut self, process: Process) {
        self.end_process(process.member, Exit::Removed);
        self.report_exit(process.member, Exit::Removed);
    }

    /// Whether member `observer` knows that the member at `index` was removed.
    pub(super) fn knows_of_removal(&self, observer: usize, index: usize) -> bool {
        let id = self.nodes[index].identity.id;
        let server = self.nodes[observer].server.as_ref();
        server.is_some_and(|server| server.state().removed.contains(&id))
    }

    /// Returns `true` if the packet must be discarded because it is from a removed member or was
    /// addressed to a previous member on the receiving machine. A removed sender is rejected with
    /// "410 Gone", which makes it exit.
    pub(super) fn reject_packet_from_removed_or_to_former_member(
        &mut self,
        packet: &Packet,
    ) -> bool {
        let ends = match &packet.payload {
            Payload::Raft(messages) => messages
                .first()
                .map(|(message, _)| (message.from, message.to)),
            Payload::Lease(message) => Some(message.sender_and_receiver()),
        };
        let Some((from, to)) = ends else { return false };
        let (sender, receiver) = (&self.nodes[packet.from], &self.nodes[packet.to]);
        let removed = receiver.state().removed.contains(&from);
        if removed && sender.identity.id == from {
            let process = sender.process(packet.from);
            let at = self.now + self.config.delays.peer_link.sample(&mut self.rng);
            self.event_queue.schedule(at, Event::Gone(process));
        }
        removed || to != self.nodes[packet.to].identity.id
    }

    /// Starts the process of an added member on the machine that waits at the peer URL `peer`. If
    /// `peer` is empty, uses the tutorial's address for `name` (`infra1`, `infra2`, …), or else the
    /// only waiting machine.
    pub(super) fn start_added_member(
        &mut self,
        name: &str,
        peer: &str,
        client: &str,
    ) -> Result<(), FaultError> {
        let is_waiting = |index: &usize| self.nodes[*index].membership == MembershipState::Waiting;
        let waiting: Vec<usize> = (0..self.nodes.len()).filter(is_waiting).collect();
        let at = |target: &str| {
            let target = normalized_host_port(target);
            let mut candidates = waiting.iter();
            candidates
                .find(|index| normalized_host_port(&self.nodes[**index].member.peer_url) == target)
        };
        let tutorial_member = Config::tutorial_member_named(name);
        let by_name = tutorial_member
            .as_ref()
            .and_then(|member| at(&member.peer_url));
        let index = match (peer, by_name, waiting.as_slice()) {
            ("", Some(index), _) => *index,
            ("", None, [only]) => *only,
            ("", None, []) => return Err(FaultError::NobodyWaits),
            ("", None, [..]) => return Err(FaultError::SeveralWait),
            (peer, ..) => *at(peer).ok_or(FaultError::NobodyWaits)?,
        };
        let taken = |(at, node): (usize, &Arc<Node>)| {
            at != index && node.member.name == name && node.membership != MembershipState::Removed
        };
        if let Some(other) = self.nodes.iter().enumerate().position(taken) {
            return Err(FaultError::NameTaken(other));
        }
        let member = MemberConfig {
            name: name.to_owned(),
            client_url: self.choose_client_url(client, tutorial_member),
            peer_url: self.nodes[index].member.peer_url.clone(),
        };
        let identity = etcd::Identity {
            name: member.name.clone(),
            client_urls: vec![member.client_url.clone()],
            ..self.nodes[index].identity().clone()
        };
        let node = self.node_mut(index);
        (node.identity, node.member) = (Arc::new(identity), Arc::new(member));
        self.start_waiting_member(index);
        Ok(())
    }

    /// Starts the process of an added member. It exits immediately if a removed member's data
    /// directory is still on the machine.
    pub(super) fn start_waiting_member(&mut self, index: usize) {
        if let Some(exit) = self.nodes[index].stale_data {
            self.node_mut(index).exit = Some(exit);
            return self.report_exit(index, exit);
        }
        self.node_mut(index).membership = MembershipState::Member;
        self.refresh_addresses();
        self.boot_member(index);
    }

    /// Returns the client URL for a new member: `given` if it is not empty, else the URL of
    /// `tutorial_member` if that is free, else the first free URL of the tutorial's members.
    fn choose_client_url(&self, given: &str, tutorial_member: Option<MemberConfig>) -> String {
        if !given.is_empty() {
            return given.to_owned();
        }
        let machines = u32::try_from(MACHINES_MAX).unwrap_or(u32::MAX);
        let all = (1..=machines + 1).map(Config::tutorial_member);
        let mut candidates = tutorial_member.into_iter().chain(all);
        let is_free = |url: &String| {
            let target = normalized_host_port(url);
            !self.addresses.iter().flatten().any(|used| *used == target)
        };
        let free = candidates.find(|member| is_free(&member.client_url));
        free.map_or_else(String::new, |member| member.client_url)
    }

    /// Rebuilds the table that maps member indexes to client and peer addresses.
    pub(super) fn refresh_addresses(&mut self) {
        self.addresses = member_addresses(self.nodes.iter().map(|node| node.member()));
    }
}

/// Returns the `[client, peer]` address pair of each member.
pub(super) fn member_addresses<'a>(
    members: impl Iterator<Item = &'a MemberConfig>,
) -> Arc<[[String; 2]]> {
    let both = |member: &MemberConfig| {
        [
            normalized_host_port(&member.client_url),
            normalized_host_port(&member.peer_url),
        ]
    };
    members.map(both).collect()
}
