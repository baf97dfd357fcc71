//! Runs Redis alongside etcd: one server and one sentinel on each member's machine, sharing the
//! members' network links.
//!
//! The first machine starts as the primary and the others as its replicas. Cut links and power
//! failures affect both systems, but killing a member affects only etcd. This module must not
//! interpret Redis commands or messages.

use std::{collections::VecDeque, sync::Arc};

use bytes::Bytes;

use super::{Notice, Owner, World, acknowledged::AcknowledgedWrites, event_queue::Event};
use redis::{
    Address, ClientKey, Disk, Input, Message, Output, Process, Reply, SentinelConfig, Start, Write,
};
use units::{List, Map, Micros, StateHash};

/// The server and sentinel ports of the first machine. Each further machine uses ports that are one
/// higher.
const BASE_PORTS: [u16; 2] = [6379, 26379];

/// The name under which the sentinels monitor the primary.
const PRIMARY_NAME: &str = "mymaster";

/// The time without a response after which a sentinel considers the primary down, as in the example
/// in Redis's documentation.
const DOWN_AFTER: Micros = Micros::from_secs(5);

/// The timeout for each stage of a Redis Sentinel failover. It is kept short so that a user who
/// watches the simulation doesn't have to wait long.
const FAILOVER_TIMEOUT: Micros = Micros::from_secs(10);

/// The time it takes to write a snapshot.
const SNAPSHOT_DURATION: Micros = Micros::from_ms(30);

/// The number of log lines retained across all Redis processes.
const LOG_LINES_MAX: usize = 1_000;

/// A Redis server or sentinel process and its files.
#[derive(Clone, Debug)]
pub(super) struct RedisProcess {
    /// The index of the etcd member whose machine runs this process.
    pub(super) machine: usize,
    pub(super) address: Address,
    disk: Disk,
    /// The number of times the process's files have been synced.
    pub(super) syncs: u64,
    /// The running process, or `None` while the machine has no power.
    pub(super) process: Option<Process>,
    /// The number of times the process has been started. Events for an earlier start are ignored.
    epoch: u64,
    /// The time at which the process's timer fires next.
    next_timer_at: Micros,
}

/// All Redis processes and their client connections.
#[derive(Clone, Debug, Default)]
pub(super) struct RedisProcesses {
    processes: Vec<Arc<RedisProcess>>,
    /// The arrival time of the last message for each (sender, receiver) pair, used to keep messages
    /// in order.
    last_arrival: Map<(usize, usize), Micros>,
    clients: Map<ClientKey, Connection>,
    acknowledged_writes: AcknowledgedWrites,
    /// The combined log of all processes, as (time, process address, text).
    log: List<(Micros, Address, String)>,
}

/// A client's connection to a Redis process.
#[derive(Clone, Debug)]
struct Connection {
    owner: Owner,
    /// The number that the client job assigned to the connection.
    number: u32,
    /// The index of the process that the client is connected to.
    to: usize,
    /// The commands that await a reply, each with the time it was sent.
    pending_commands: VecDeque<(Micros, Vec<Bytes>)>,
}

/// A scheduled event for a Redis process or client.
#[derive(Clone, Debug)]
pub(super) enum RedisEvent {
    Message {
        from: usize,
        to: usize,
        message: Message,
    },
    /// An input for the Redis process at index `to`. The input is ignored if that process has
    /// restarted since the event was scheduled.
    Input {
        to: usize,
        start: u64,
        input: Input,
    },
    Saved {
        to: usize,
        start: u64,
        write: Write,
    },
    /// A reply arrives at a client. `None` means that the connection was closed.
    ToClient(ClientKey, Option<Reply>),
}

impl RedisProcesses {
    /// Creates a server and a sentinel for each of `machines` machines, without starting them.
    pub(super) fn new(machines: usize) -> Self {
        let at = |machine: usize, port: u16| Address::new("127.0.0.1", port + machine as u16);
        let primary = at(0, BASE_PORTS[0]);
        let process = |index: usize| {
            let (machine, sentinel) = (index % machines, index >= machines);
            let mut disk = Disk::default();
            if sentinel {
                let quorum = machines as u32 / 2 + 1;
                let mut watch = SentinelConfig::new(PRIMARY_NAME, primary.clone(), quorum);
                (watch.down_after, watch.failover_timeout) = (DOWN_AFTER, FAILOVER_TIMEOUT);
                disk.watch = Some(watch);
            } else if machine > 0 {
                disk.settings.replica_of = Some(primary.clone());
            }
            Arc::new(RedisProcess {
                machine,
                address: at(machine, BASE_PORTS[usize::from(sentinel)]),
                disk,
                syncs: 0,
                process: None,
                epoch: 0,
                next_timer_at: Micros::MAX,
            })
        };
        Self {
            processes: (0..machines * 2).map(process).collect(),
            ..Self::default()
        }
    }

    pub(super) const fn acknowledged_writes(&self) -> &AcknowledgedWrites {
        &self.acknowledged_writes
    }

    /// Returns the Redis servers, excluding sentinels.
    pub(super) fn servers(&self) -> impl Iterator<Item = &RedisProcess> {
        let all = self.processes.iter().map(AsRef::as_ref);
        all.filter(|process| process.disk.watch.is_none())
    }

    /// Matches `reply` to the client's oldest pending command and records any write that it
    /// acknowledges. `at` is the time at which the reply reaches the client.
    fn record_reply(&mut self, index: usize, client: ClientKey, reply: &Reply, at: Micros) {
        let Some(connection) = self.clients.get_mut(&client) else {
            return;
        };
        let Some((since, args)) = connection.pending_commands.pop_front() else {
            return;
        };
        if let Some(Process::Server(server)) = &self.processes[index].process {
            let when = (at, at.since(since));
            self.acknowledged_writes.record(server, &args, reply, when);
        }
    }

    fn process_index(&self, address: &Address) -> Option<usize> {
        self.processes
            .iter()
            .position(|process| process.address == *address)
    }

    /// Adds the state that determines Redis's future behavior to `hash`.
    pub(super) fn hash_into(&self, hash: &mut StateHash) {
        for process in &self.processes {
            process.disk.hash_into(hash);
            hash.u64(process.epoch).u64(process.next_timer_at.0);
            if let Some(process) = &process.process {
                process.hash_into(hash);
            }
        }
        hash.len(self.clients.len());
    }
}

impl World {
    /// Starts the Redis processes on `machine` that are not running.
    pub(super) fn start_redis(&mut self, machine: usize) {
        let Some(redis) = &self.redis else { return };
        let indexes = 0..redis.processes.len();
        let is_down_here = |index: &usize| {
            let process = &redis.processes[*index];
            process.machine == machine && process.process.is_none()
        };
        for index in indexes.filter(is_down_here).collect::<Vec<_>>() {
            let (now, clock, seed) = (self.now, self.config.unix, self.rng.next_u64());
            let Some(process) = self.redis_process_mut(index) else {
                return;
            };
            process.epoch += 1;
            process.next_timer_at = Micros::MAX;
            process.process = Some(Process::new(Start {
                address: process.address.clone(),
                now,
                clock,
                seed,
                disk: &process.disk,
            }));
            self.step_redis_process(index, Input::Timer);
        }
    }

    /// Stops the Redis processes on a machine that lost power, discards their unsynced writes and
    /// closes their connections.
    pub(super) fn power_off_redis(&mut self, machine: usize) {
        let count = self.redis.as_ref().map_or(0, |redis| redis.processes.len());
        for index in 0..count {
            let Some(process) = self
                .redis_process_mut(index)
                .filter(|process| process.machine == machine)
            else {
                continue;
            };
            let address = process.address.clone();
            process.process = None;
            process.disk.lose_power();
            let Some(redis) = &mut self.redis else {
                return;
            };
            let redis = Arc::make_mut(redis);
            let gone = redis
                .clients
                .iter()
                .filter(|(_, connection)| connection.to == index);
            let gone: Vec<ClientKey> = gone.map(|gone| *gone.0).collect();
            for client in gone {
                self.event_queue.schedule(
                    self.now,
                    Event::Redis(Box::new(RedisEvent::ToClient(client, None))),
                );
            }
            for other in (0..count).filter(|count| *count != index) {
                self.step_redis_process(other, Input::PeerGone(address.clone()));
            }
        }
    }

    fn redis_process_mut(&mut self, index: usize) -> Option<&mut RedisProcess> {
        let redis = Arc::make_mut(self.redis.as_mut()?);
        Some(Arc::make_mut(redis.processes.get_mut(index)?))
    }

    /// Sends a command to the Redis process at `address`. The first command opens the connection,
    /// which then stays open. Each reply arrives as a [`Notice::Redis`].
    pub fn send_redis_command(
        &mut self,
        (owner, number): (Owner, u32),
        address: &str,
        args: Vec<Bytes>,
    ) {
        let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));
        let host = if host == "localhost" {
            "127.0.0.1"
        } else {
            host
        };
        let at = port.parse().map(|port| Address::new(host, port)).ok();
        let redis = self.redis.as_ref();
        let to = redis.and_then(|redis| {
            redis
                .process_index(&at?)
                .filter(|to| redis.processes[*to].process.is_some())
        });
        let Some(to) = to else {
            let told = None;
            return self.notices.push(Notice::Redis {
                owner,
                number,
                told,
            });
        };
        let existing = redis.and_then(|redis| {
            let mut clients = redis.clients.iter();
            let same = |connection: &Connection| {
                (connection.owner, connection.number, connection.to) == (owner, number, to)
            };
            clients
                .find(|(_, connection)| same(connection))
                .map(|(key, _)| *key)
        });
        let client = existing.unwrap_or_else(|| ClientKey(self.allocate_key()));
        let at = self.now + self.config.delays.client_link.sample(&mut self.rng);
        let Some(redis) = &mut self.redis else {
            return;
        };
        let redis = Arc::make_mut(redis);
        let new = || Connection {
            owner,
            number,
            to,
            pending_commands: VecDeque::new(),
        };
        if !redis.clients.contains_key(&client) {
            redis.clients.insert(client, new());
        }
        if let Some(connection) = redis.clients.get_mut(&client) {
            connection
                .pending_commands
                .push_back((self.now, args.clone()));
        }
        let (start, input) = (redis.processes[to].epoch, Input::Request(client, args));
        self.schedule_redis_event(at, RedisEvent::Input { to, start, input });
    }

    /// Closes all Redis connections of a job that has ended.
    pub(super) fn close_redis_connections(&mut self, owner: Owner) {
        let Some(redis) = &mut self.redis else {
            return;
        };
        let redis = Arc::make_mut(redis);
        let own = redis
            .clients
            .iter()
            .filter(|(_, connection)| connection.owner == owner);
        let own: Vec<(ClientKey, usize)> =
            own.map(|(key, connection)| (*key, connection.to)).collect();
        for (client, to) in own {
            redis.clients.remove(&client);
            let (start, input) = (redis.processes[to].epoch, Input::ClientGone(client));
            let event = RedisEvent::Input { to, start, input };
            self.event_queue
                .schedule(self.now, Event::Redis(Box::new(event)));
        }
    }

    fn schedule_redis_event(&mut self, at: Micros, event: RedisEvent) {
        self.event_queue.schedule(at, Event::Redis(Box::new(event)));
    }

    pub(super) fn handle_redis_event(&mut self, event: RedisEvent) {
        match event {
            RedisEvent::Message { from, to, message } => {
                self.deliver_redis_message(from, to, message);
            }
            RedisEvent::Input { to, start, input } => {
                let Some(process) = self
                    .redis_process_mut(to)
                    .filter(|process| process.epoch == start)
                else {
                    return;
                };
                if let Input::Synced(end) = input {
                    process.disk.mark_synced(end);
                    process.syncs += 1;
                }
                self.step_redis_process(to, input);
            }
            RedisEvent::Saved { to, start, write } => {
                let Some(process) = self
                    .redis_process_mut(to)
                    .filter(|process| process.epoch == start)
                else {
                    return;
                };
                process.disk.write(write);
                process.syncs += 1;
                self.step_redis_process(to, Input::Saved);
            }
            RedisEvent::ToClient(client, told) => {
                let Some(redis) = &mut self.redis else {
                    return;
                };
                let Some(clients) = redis.clients.get(&client) else {
                    return;
                };
                let Connection { owner, number, .. } = *clients;
                if told.is_none() {
                    Arc::make_mut(redis).clients.remove(&client);
                }
                self.notices.push(Notice::Redis {
                    owner,
                    number,
                    told,
                });
            }
        }
    }

    /// Delivers a message between Redis processes, unless the link has been cut since it was sent.
    /// If the receiver has no power, the sender is notified that its peer is gone.
    fn deliver_redis_message(&mut self, from: usize, to: usize, message: Message) {
        let Some(redis) = &self.redis else { return };
        let (sender, receiver) = (&redis.processes[from], &redis.processes[to]);
        let different_machines = sender.machine != receiver.machine;
        if different_machines && self.network.is_cut(sender.machine, receiver.machine) {
            return;
        }
        let (sender_address, receiver_address) = (sender.address.clone(), receiver.address.clone());
        if receiver.process.is_some() {
            self.step_redis_process(to, Input::Peer(sender_address, message));
        } else {
            self.step_redis_process(from, Input::PeerGone(receiver_address));
        }
    }

    /// Passes `input` to a Redis process, reschedules its timer and executes its outputs.
    fn step_redis_process(&mut self, index: usize, input: Input) {
        let now = self.now;
        let Some(slot) = self.redis_process_mut(index) else {
            return;
        };
        let Some(process) = &mut slot.process else {
            return;
        };
        if input == Input::Timer {
            slot.next_timer_at = Micros::MAX;
        }
        let mut outputs = Vec::new();
        process.step(now, input, &mut outputs);
        let (due, start) = (process.next_timer().max(now), slot.epoch);
        if due < slot.next_timer_at {
            slot.next_timer_at = due;
            let (to, input) = (index, Input::Timer);
            self.schedule_redis_event(due, RedisEvent::Input { to, start, input });
        }
        for output in outputs {
            self.execute_redis_output(index, start, output);
        }
    }

    fn execute_redis_output(&mut self, index: usize, start: u64, output: Output) {
        let (now, to) = (self.now, index);
        let to_client = |client, reply| RedisEvent::ToClient(client, reply);
        match output {
            Output::Reply(client, reply) => {
                let at = now + self.config.delays.client_link.sample(&mut self.rng);
                if let Some(redis) = &mut self.redis {
                    Arc::make_mut(redis).record_reply(index, client, &reply, at);
                }
                self.schedule_redis_event(at, to_client(client, Some(reply)));
            }
            Output::Close(client) => {
                let at = now + self.config.delays.client_link.sample(&mut self.rng);
                self.schedule_redis_event(at, to_client(client, None));
            }
            Output::Send(address, message) => self.send_redis_message(index, &address, message),
            Output::Write(write) => {
                if let Some(process) = self.redis_process_mut(index) {
                    process.disk.write(write);
                }
            }
            Output::Sync(end) => {
                let machine = self
                    .redis_process_mut(index)
                    .map_or(0, |process| process.machine);
                let extra_delay = self.sample_extra_delay(self.nodes[machine].disk.extra_delay());
                let at = now + self.config.delays.wal_sync.sample(&mut self.rng) + extra_delay;
                let input = Input::Synced(end);
                self.schedule_redis_event(at, RedisEvent::Input { to, start, input });
            }
            Output::Save(snapshot) => {
                let write = Write::Snapshot(snapshot);
                self.schedule_redis_event(
                    now + SNAPSHOT_DURATION,
                    RedisEvent::Saved { to, start, write },
                );
            }
            Output::Event(text) => {
                if let Some(redis) = &mut self.redis {
                    let redis = Arc::make_mut(redis);
                    let address = redis.processes[index].address.clone();
                    redis.log.push_back((now, address, text));
                    if redis.log.len() > LOG_LINES_MAX {
                        redis.log.pop_front();
                    }
                }
            }
        }
    }

    fn send_redis_message(&mut self, from: usize, address: &Address, message: Message) {
        let delay = self.config.delays.peer_link.sample(&mut self.rng);
        let Some(redis) = &mut self.redis else {
            return;
        };
        let Some(to) = redis.process_index(address) else {
            return;
        };
        let [sender, receiver] = [from, to].map(|index| redis.processes[index].machine);
        if sender != receiver && self.network.is_cut(sender, receiver) {
            return;
        }
        let redis = Arc::make_mut(redis);
        let last = redis
            .last_arrival
            .get(&(from, to))
            .copied()
            .unwrap_or_default();
        let at = last.max(self.now + delay);
        redis.last_arrival.insert((from, to), at);
        self.schedule_redis_event(at, RedisEvent::Message { from, to, message });
    }
}
