//! `World`, the single value that holds the whole simulation, and its event loop, which dispatches
//! the earliest scheduled event to its handler.

use std::sync::Arc;

use super::{
    Config, DirectedLink, Exit, Notice, Owner, Packet, Payload,
    client::Call,
    client_conn::{ClientKey, PersistentClient},
    election::AwaitedElection,
    event_queue::{Event, EventQueue, Happened, Process},
    exit::CrashPoints,
    external_calls::ExternalCalls,
    facts::Fact,
    failover::MemberFailure,
    members::{self, member_addresses},
    network::Network,
    node::{ClusterBootstrap, Node, Power},
    output::OutgoingMessages,
    planned_crash::PlannedCrash,
    protocol_event::ProtocolEventLog,
    redis_processes::RedisProcesses,
    shutdown::Shutdown,
    stall::StalledLinks,
    stream::Stream,
    trail::Trails,
};
use etcd::{CallKey, StreamKey};
use raft::{Role, Rules};
use units::{Arrange, Map, Micros, NodeId, Rng};

/// A complete simulated cluster with its clients. A clone is an independent simulation with the
/// same history.
#[derive(Clone, Debug)]
pub struct World {
    pub(super) config: Arc<Config>,
    /// The number of times that a restored cluster has replaced the members.
    pub(super) restore_count: u64,
    /// The Raft safety rules that are currently enabled. They start as those in the configuration,
    /// and the user can switch them off.
    pub(super) rules: Rules,
    pub(super) now: Micros,
    pub(super) event_count: u64,
    pub(super) event_queue: EventQueue,
    pub(super) rng: Rng,
    pub(super) network: Network,
    pub(super) stalled: StalledLinks,
    pub(super) nodes: Vec<Arc<Node>>,
    /// The Redis processes that run alongside the members, if Redis is enabled.
    pub(super) redis: Option<Arc<RedisProcesses>>,
    /// The `[client, peer]` address pair of each member.
    pub(super) addresses: Arc<[[String; 2]]>,
    pub(super) calls: Map<CallKey, Call>,
    /// The clients whose connections persist across calls.
    pub(super) clients: Map<ClientKey, PersistentClient>,
    pub(super) streams: Map<StreamKey, Stream>,
    pub(super) external_calls: ExternalCalls,
    /// The client jobs that are partitioned from all members, each with the events that are held
    /// until the job reconnects.
    pub(super) cut_off: Map<Owner, Vec<Event>>,
    pub(super) timers: Map<(Owner, u32), u64>,
    pub(super) next_deadline: Micros,
    pub(super) last_key: u64,
    pub(super) trails: Trails,
    /// The facts that have not been taken yet, or `None` if none are recorded.
    pub(super) facts: Option<Vec<Fact>>,
    /// The ID of the packet that is currently being delivered, if any.
    pub(super) delivering: Option<u64>,
    pub(super) notices: Vec<Notice>,
    /// The calls and streams that failed at a member in the latest step.
    pub(super) member_failures: Vec<MemberFailure>,
    /// The time at which a client last got the response to a write.
    pub(super) last_write_at: Micros,
    /// The member index and reason of each process that exited by itself, until `take_exits`
    /// collects them.
    pub(super) exits: Vec<(usize, Exit)>,
    pub(super) shutdowns: Vec<Shutdown>,
    pub(super) elections: Vec<AwaitedElection>,
    pub(super) crash_points: CrashPoints,
    pub(super) planned_crash: Option<PlannedCrash>,
    pub(super) protocol_events: ProtocolEventLog,
    /// The number of mutable accesses to nodes so far. Each access stores the new count in the
    /// node, so that observers can tell that the node may have changed.
    change_count: u64,
    outputs: Vec<etcd::Output>,
    /// The Raft messages produced by the current input, grouped by receiver. Empty between inputs.
    pub(super) outbox: Vec<OutgoingMessages>,
}

impl World {
    /// Creates a cluster with freshly formatted disks and starts every process at time 0.
    #[must_use]
    pub fn new(config: Config) -> Self {
        let boot = ClusterBootstrap::from_config(&config);
        let members = config.members.len();
        let nodes = (0..members)
            .map(|index| Arc::new(Node::new_founding_member(&config, index, &boot)))
            .collect();
        let mut world = Self {
            now: Micros::ZERO,
            event_count: 0,
            event_queue: EventQueue::default(),
            rng: Rng::new(config.seed),
            network: Network::new(members),
            stalled: StalledLinks::default(),
            nodes,
            redis: config.redis.then(|| Arc::new(RedisProcesses::new(members))),
            addresses: member_addresses(config.members.iter()),
            calls: Map::new(),
            clients: Map::new(),
            streams: Map::new(),
            external_calls: ExternalCalls::default(),
            cut_off: Map::new(),
            timers: Map::new(),
            next_deadline: Micros::MAX,
            last_key: 0,
            trails: Trails::default(),
            facts: None,
            delivering: None,
            notices: Vec::new(),
            member_failures: Vec::new(),
            last_write_at: Micros::ZERO,
            exits: Vec::new(),
            shutdowns: Vec::new(),
            elections: Vec::new(),
            crash_points: CrashPoints::default(),
            planned_crash: None,
            protocol_events: ProtocolEventLog::default(),
            change_count: 0,
            outputs: Vec::new(),
            outbox: Vec::new(),
            rules: config.flags.rules,
            config: Arc::new(config),
            restore_count: 0,
        };
        (0..members).for_each(|member| world.boot_member(member));
        (0..members).for_each(|machine| world.start_redis(machine));
        world
    }

    /// Starts a member's process, or reports an exit if it cannot start from its disk. The first
    /// tick is scheduled at a random offset.
    pub(super) fn boot_member(&mut self, member: usize) {
        if let Some(exit) = self.startup_failure(member) {
            self.node_mut(member).exit = Some(exit);
            return self.report_exit(member, exit);
        }
        if self.nodes[member].disk.is_wiped() {
            // No reachable peer rejected the wiped member, so it bootstraps as it did the first
            // time.
            let boot = ClusterBootstrap::from_config(&self.config);
            self.node_mut(member).reformat(member, &boot);
        }
        let (now, rules, config) = (self.now, self.rules, Arc::clone(&self.config));
        let seed = self.rng.next_u64();
        let heartbeat = config.flags.heartbeat;
        let phase = Micros(self.rng.below(heartbeat.0.max(1)));
        let tail = self.uncommitted_entries(member);
        let node = self.node_mut(member);
        node.boot(&config, rules, now, seed);
        let process = node.process(member);
        // Startup truncates a torn WAL record, which may have dropped an entry.
        self.record_dropped_entries(member, &tail, None);
        self.event_queue.schedule(now + phase, Event::Tick(process));
        self.schedule_exit_if_already_removed(process);
        self.start_compactor(process);
        if config.flags.tick_advance {
            let at = if self.nodes.len() == 1 {
                now
            } else {
                now + members::PEER_CHECK_INTERVAL
            };
            self.event_queue.schedule(at, Event::SkipTicks(process));
        }
    }

    /// Advances the clock to the earliest scheduled event and handles that event.
    pub fn step(&mut self) -> Happened {
        let Some((at, event)) = self.event_queue.pop() else {
            return Happened::Nothing;
        };
        debug_assert!(at >= self.now, "time goes forward");
        self.now = at.max(self.now);
        self.event_count += 1;
        self.protocol_events.clear();
        self.member_failures.clear();
        let happened = self.handle_event(event);
        self.finish_draining_if_idle();
        if self.elections.is_empty() {
            return happened;
        }
        self.advance_awaited_elections(happened)
    }

    /// Advances simulated time to `to`, handling all events that are due until then.
    pub fn advance_to(&mut self, to: Micros) {
        while self
            .event_queue
            .next_event_time()
            .is_some_and(|at| at <= to)
        {
            self.step();
        }
        self.advance_clock_to(to);
    }

    /// Advances the clock to `to`, or to the next event if that is sooner, without handling any
    /// event.
    pub fn advance_clock_to(&mut self, to: Micros) {
        let to = self
            .event_queue
            .next_event_time()
            .map_or(to, |at| at.min(to));
        self.now = self.now.max(to);
    }

    fn handle_event(&mut self, event: Event) -> Happened {
        let Some(event) = self
            .hold_event_if_client_partitioned(event)
            .and_then(|event| self.drop_or_defer_event(event))
        else {
            return Happened::Nothing;
        };
        match event {
            Event::Tick(process) => return self.handle_tick(process),
            Event::LateTick(process) => return self.step_server(process, etcd::Input::Tick),
            Event::Deliver(packet) => self.deliver_packet(*packet),
            Event::Retransmission { from, to } => return self.on_retransmission(from, to),
            Event::Redial(client) => {
                self.redial(client);
                return Happened::Nothing;
            }
            Event::Refused { at, peer } => self.report_peer_unreachable(at, peer),
            Event::SnapshotSent { at, peer, arrived } => {
                let id = self.nodes[peer].identity.id;
                self.step_server(at, etcd::Input::SnapshotSent(id, arrived));
            }
            Event::Synced(process) => self.on_wal_synced(process),
            Event::Applied(process) => self.apply_next_batch(process),
            Event::BackendCommit(process) => self.on_batch_interval_elapsed(process),
            Event::BackendSaved(process) => self.on_slow_commit_done(process),
            Event::LeaseLoop(process) => return self.run_lease_loop(process),
            Event::Compactor(process, at) => return self.run_compactor(process, at),
            Event::WatchLoop(process) => return self.step_server(process, etcd::Input::WatchLoop),
            Event::SkipTicks(process) => return self.fast_forward_election_ticks(process),
            Event::Gone(process) => self.exit_as_removed(process),
            Event::Stop(process) => self.advance_shutdown(process),
            Event::StopLate(process) => self.kill_after_shutdown_timeout(process),
            Event::Versions(process) => return self.on_peer_versions_fetched(process),
            Event::CallArrives { call, attempt, to } => self.on_call_arrived(call, attempt, to),
            Event::AnswerArrives {
                call,
                attempt,
                result,
            } => {
                self.on_response_arrived(call, attempt, *result);
            }
            Event::Unlocked { call, response, .. } => self.send_response(call, Ok(*response)),
            Event::CallRetry { call, attempt } => self.retry_call(call, attempt),
            Event::Deadline { at } => {
                if !self.expire_calls(at) {
                    return Happened::Nothing;
                }
            }
            Event::Silence {
                process,
                frozen,
                waiting,
            } => self.on_keepalive_timeout(process, frozen, waiting),
            Event::Redis(event) => self.handle_redis_event(*event),
            Event::Timer {
                owner,
                timer,
                number,
            } => self.fire_timer(owner, timer, number),
            Event::StreamUp {
                stream,
                to,
                request,
            } => self.deliver_stream_request(stream, to, *request),
            Event::StreamBlocked {
                stream,
                to,
                is_blocked,
            } => {
                return self.step_server(to, etcd::Input::StreamBlocked(stream, is_blocked));
            }
            Event::StreamGone { stream, to } => {
                return self.step_server(to, etcd::Input::StreamGone(stream));
            }
            Event::StreamDown {
                stream,
                connection,
                response,
            } => {
                self.deliver_stream_response(stream, connection, *response);
            }
            Event::StreamClosed {
                stream,
                connection,
                error,
            } => {
                self.on_stream_closed(stream, connection, error);
            }
            Event::Progress { stream, at } => {
                return self.step_server(at, etcd::Input::Progress(stream));
            }
            Event::StreamRetry { stream, connection } => self.retry_stream(stream, connection),
        }
        Happened::Something
    }

    /// Returns the event if it can be handled now. Returns `None` if it is deferred because its
    /// process is frozen, or dropped because the process has ended or disconnected its clients.
    fn drop_or_defer_event(&mut self, event: Event) -> Option<Event> {
        let process = match &event {
            Event::Deliver(packet) => {
                return self.defer_packet_if_frozen(receiver_index(packet), event);
            }
            Event::Tick(process)
            | Event::LateTick(process)
            | Event::Refused { at: process, .. }
            | Event::SnapshotSent { at: process, .. }
            | Event::Synced(process)
            | Event::Applied(process)
            | Event::BackendCommit(process)
            | Event::BackendSaved(process)
            | Event::LeaseLoop(process)
            | Event::Compactor(process, _)
            | Event::WatchLoop(process)
            | Event::SkipTicks(process)
            | Event::Gone(process)
            | Event::Stop(process)
            | Event::Versions(process)
            | Event::CallArrives { to: process, .. }
            | Event::StreamUp { to: process, .. }
            | Event::StreamBlocked { to: process, .. }
            | Event::StreamGone { to: process, .. }
            | Event::Unlocked { at: process, .. }
            | Event::Progress { at: process, .. } => *process,
            Event::AnswerArrives { .. }
            | Event::Retransmission { .. }
            | Event::Redial(_)
            | Event::CallRetry { .. }
            | Event::Deadline { .. }
            | Event::StreamDown { .. }
            | Event::StreamClosed { .. }
            | Event::StreamRetry { .. }
            | Event::Silence { .. }
            | Event::StopLate(_)
            | Event::Redis(_)
            | Event::Timer { .. } => return Some(event),
        };
        let node = &self.nodes[process.member];
        if !node.has_live_process(process)
            || event.is_client_request() && self.has_disconnected_clients(process)
        {
            return None;
        }
        if node.power == Power::Frozen {
            self.defer_while_frozen(process, event);
            return None;
        }
        Some(event)
    }

    fn defer_packet_if_frozen(&mut self, to: usize, event: Event) -> Option<Event> {
        if self.nodes[to].power == Power::Frozen {
            self.node_mut(to).stash(event);
            return None;
        }
        Some(event)
    }

    /// Defers an event for a frozen process. A tick is recorded as missed and the ticker keeps
    /// running. Any other event is queued until the process resumes.
    fn defer_while_frozen(&mut self, process: Process, event: Event) {
        if let Event::Tick(_) = event {
            self.node_mut(process.member).missed_tick = true;
            let at = self.time_after_local_delay(process.member, self.config.flags.heartbeat);
            self.event_queue.schedule(at, event);
        } else {
            self.node_mut(process.member).stash(event);
        }
    }

    fn handle_tick(&mut self, process: Process) -> Happened {
        let at = self.time_after_local_delay(process.member, self.config.flags.heartbeat);
        self.event_queue.schedule(at, Event::Tick(process));
        if self.is_rejected_as_removed(process.member) {
            self.exit_as_removed(process);
            return Happened::Something;
        }
        let happened = self.step_server(process, etcd::Input::Tick);
        self.end_streams_if_leaderless(process);
        happened
    }

    fn deliver_packet(&mut self, packet: Packet) {
        let (from, to) = (packet.from, packet.to);
        if self.network.is_cut(from, to) {
            return self.block_packet_in_flight(packet);
        }
        // Connections end with their process, so a restarted member does not receive packets sent
        // before it started.
        let restarted_since = self.nodes[to].started_at > packet.sent;
        if restarted_since || self.nodes[to].power == Power::Down {
            let sender = self.nodes[from].process(from);
            let at = self.now + self.config.delays.peer_link.sample(&mut self.rng);
            self.event_queue.schedule(
                at,
                Event::Refused {
                    at: sender,
                    peer: to,
                },
            );
            return self.lose_packet(packet, self.now);
        }
        if self.reject_packet_from_removed_or_to_former_member(&packet)
            || self.lacks_space_for_snapshot(&packet)
        {
            return self.lose_packet(packet, self.now);
        }
        self.note(|| Fact::Delivered(Box::new(packet.clone())));
        self.record_vote_requests(to, &packet.payload);
        self.report_snapshot_status(&packet, true);
        let process = self.nodes[to].process(to);
        if let Some(exit) = self.nodes[to].panic_caused_by(&packet) {
            self.node_mut(to).exiting = Some(exit);
            return self.end_process_if_exiting(to);
        }
        let tail = self.entries_that_payload_may_overwrite(to, &packet.payload);
        let input = match packet.payload {
            Payload::Raft(messages) => etcd::Input::Peer(messages),
            Payload::Lease(message) => etcd::Input::Lease(*message),
        };
        self.delivering = Some(packet.id);
        self.step_server(process, input);
        self.delivering = None;
        self.record_dropped_entries(to, &tail, Some(from));
    }

    fn report_peer_unreachable(&mut self, at: Process, peer: usize) {
        let id = self.nodes[peer].identity.id;
        self.step_server(at, etcd::Input::Unreachable(id));
    }

    /// Passes `input` to a member's etcd server and executes the resulting outputs.
    pub(super) fn step_server(&mut self, process: Process, input: etcd::Input) -> Happened {
        self.drive_server(process, |server, now, out| server.step(now, input, out))
    }

    /// Calls `step` with a member's etcd server and the time on its clock, and executes the resulting
    /// outputs.
    pub(super) fn drive_server(
        &mut self,
        process: Process,
        step: impl FnOnce(&mut etcd::Server, Micros, &mut Vec<etcd::Output>),
    ) -> Happened {
        let member = process.member;
        let now = self.nodes[member].clock.monotonic_reading(self.now);
        let mut outputs = std::mem::take(&mut self.outputs);
        if let Some(server) = &mut self.node_mut(member).server {
            step(server, now, &mut outputs);
        }
        self.execute_outputs(process, outputs)
    }

    fn execute_outputs(&mut self, process: Process, mut outputs: Vec<etcd::Output>) -> Happened {
        let member = process.member;
        let mut happened = Happened::Nothing;
        self.check_crash_before_outputs(member, &mut outputs);
        for output in outputs.drain(..) {
            if self.nodes[member].exiting.is_some() {
                break;
            }
            if !matches!(output, etcd::Output::Peer(ref m, _) if m.name() == "MsgHeartbeat") {
                happened = Happened::Something;
            }
            self.execute_output(process, output);
        }
        self.outputs = outputs;
        self.check_crash_before_sending(member);
        self.flush_outbox(member);
        self.end_process_if_exiting(member);
        happened
    }

    pub(super) fn node_mut(&mut self, member: usize) -> &mut Node {
        self.change_count += 1;
        let node = Arc::make_mut(&mut self.nodes[member]);
        node.change_stamp = self.change_count;
        node
    }

    pub(super) const fn allocate_key(&mut self) -> u64 {
        self.last_key += 1;
        self.last_key
    }

    /// Returns the notices that have not been delivered to client jobs yet.
    pub fn notices(&self) -> &[Notice] {
        &self.notices
    }

    /// Removes and returns the notices that have not been delivered to client jobs yet.
    pub fn take_notices(&mut self) -> Vec<Notice> {
        std::mem::take(&mut self.notices)
    }

    /// Frees the memory of the running members' compacted revisions. This changes the state hash, so
    /// a simulation that must replay cannot use it.
    pub fn free_compacted_history(&mut self) {
        for member in 0..self.nodes.len() {
            if let Some(server) = &mut self.node_mut(member).server {
                server.free_compacted_history();
            }
        }
    }

    /// Returns the cluster's configuration.
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// Returns the Raft safety rules that are currently enabled on the members.
    pub const fn rules(&self) -> Rules {
        self.rules
    }

    /// Returns the current simulated time.
    pub const fn now(&self) -> Micros {
        self.now
    }

    /// Returns the number of events handled so far.
    pub const fn event_count(&self) -> u64 {
        self.event_count
    }

    /// Returns the time of the earliest scheduled event, or `None` if there is none.
    pub fn next_event_at(&self) -> Option<Micros> {
        self.event_queue.next_event_time()
    }

    /// Returns all members, in index order.
    pub fn nodes(&self) -> impl ExactSizeIterator<Item = &Node> {
        self.nodes.iter().map(AsRef::as_ref)
    }

    /// Returns the member at this index.
    pub fn node(&self, member: usize) -> Option<&Node> {
        self.nodes.get(member).map(AsRef::as_ref)
    }

    /// Returns the index of the member with this ID.
    pub fn member_index(&self, id: NodeId) -> Option<usize> {
        self.nodes.iter().position(|node| node.identity.id == id)
    }

    /// Returns the index of the running leader with the highest term, or `None` if no running
    /// member is a leader.
    pub fn leader(&self) -> Option<usize> {
        let term = |node: &Node| {
            let raft = node.server().filter(|_| node.power == Power::Up)?.raft();
            (raft.role() == Role::Leader).then(|| raft.term())
        };
        let members = self.nodes.iter().enumerate();
        let leaders = members.filter_map(|(index, node)| Some((term(node)?, index)));
        leaders.max().map(|(_, index)| index)
    }

    /// Returns every directed link as (sender index, receiver index, link state).
    pub fn links(&self) -> impl Iterator<Item = (usize, usize, DirectedLink)> {
        self.network.links()
    }

    /// Returns the packets between members that are in flight, held or recently lost, sorted by ID.
    pub fn packets(&self) -> Vec<&Packet> {
        let mut packets = self.packets_in_flight();
        packets.extend(self.network.recently_lost(self.now));
        packets.arrange_by_key(|packet| packet.id);
        packets
    }
}

fn receiver_index(packet: &Packet) -> usize {
    packet.to
}
