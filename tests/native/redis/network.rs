//! A small simulated network for the Redis tests, with seeded message delays and an optional
//! partition. It must not depend on the contents of the messages.

use std::collections::{BTreeMap, BTreeSet};

use redis::{Address, ClientKey, Data, Disk, Input, Message, Output, Process, Reply, Start, Write};
use units::{Micros, Rng};

/// The wall-clock time at virtual time zero.
const WALL_CLOCK_OFFSET: Micros = Micros::from_secs(1_700_000_000);
/// The time that an fsync takes.
const FSYNC_DURATION: Micros = Micros::from_ms(2);
const SNAPSHOT_DURATION: Micros = Micros::from_ms(30);

/// An event that a client observes: a reply, or the end of its connection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ClientEvent {
    Reply(Reply),
    Closed,
}

#[derive(Debug)]
enum Event {
    Message(Address, Message),
    /// An input for one run of a process, identified by the ID that the process got when it
    /// started. The input is dropped if that run has ended.
    Input(u64, Input),
    Saved(u64, Box<Write>),
}

struct RunningProcess {
    process: Process,
    start_id: u64,
    /// The time of the process's scheduled timer event, or `Micros::MAX` if there is none.
    next_timer: Micros,
}

/// All Redis processes, their disks, and the events scheduled for them.
pub(super) struct Network {
    pub(super) now: Micros,
    rng: Rng,
    /// The exclusive upper bound of the random part of a message's delay, in microseconds.
    delay_range_micros: u64,
    event_queue: BTreeMap<(Micros, u64), (Address, Event)>,
    /// A counter that gives each scheduled event and each process start a unique number.
    sequence: u64,
    processes: BTreeMap<Address, RunningProcess>,
    pub(super) disks: BTreeMap<Address, Disk>,
    /// The arrival time of the latest message for each sender and receiver. Later messages never
    /// arrive before it.
    last_arrival: BTreeMap<(Address, Address), Micros>,
    /// The processes that are partitioned from the rest and can only reach each other.
    pub(super) partitioned: BTreeSet<Address>,
    clients: BTreeMap<ClientKey, Address>,
    pub(super) client_events: Vec<(ClientKey, ClientEvent)>,
    /// The log messages of all servers and sentinels, each with the address of its process.
    pub(super) events: Vec<(Address, String)>,
}

impl Network {
    pub(super) fn new(seed: u64, delay: u64) -> Self {
        Self {
            now: Micros::ZERO,
            rng: Rng::new(seed),
            delay_range_micros: delay,
            event_queue: BTreeMap::new(),
            sequence: 0,
            processes: BTreeMap::new(),
            disks: BTreeMap::new(),
            last_arrival: BTreeMap::new(),
            partitioned: BTreeSet::new(),
            clients: BTreeMap::new(),
            client_events: Vec::new(),
            events: Vec::new(),
        }
    }

    pub(super) fn start(&mut self, address: &Address) {
        self.sequence += 1;
        let process = Process::new(Start {
            address: address.clone(),
            now: self.now,
            clock: WALL_CLOCK_OFFSET,
            seed: self.rng.next_u64(),
            disk: self.disks.entry(address.clone()).or_default(),
        });
        let (start_id, timer) = (self.sequence, Micros::MAX);
        let running = RunningProcess {
            process,
            start_id,
            next_timer: timer,
        };
        self.processes.insert(address.clone(), running);
        self.step_process(address, Input::Timer);
    }

    /// Returns the data of the server at `address`, or `None` if no server is running there.
    pub(super) fn data(&self, address: &Address) -> Option<&Data> {
        match &self.processes.get(address)?.process {
            Process::Server(server) => Some(server.data()),
            Process::Sentinel(_) => None,
        }
    }

    /// Kills a process and closes its connections.
    pub(super) fn kill(&mut self, address: &Address) {
        self.processes.remove(address);
        for (client, process_address) in &self.clients {
            if process_address == address {
                self.client_events.push((*client, ClientEvent::Closed));
            }
        }
        self.clients
            .retain(|_, process_address| process_address != address);
        for other in self.processes.keys().cloned().collect::<Vec<_>>() {
            self.step_process(&other, Input::PeerGone(address.clone()));
        }
    }

    pub(super) fn send_client_request(
        &mut self,
        client: ClientKey,
        to: &Address,
        args: Vec<bytes::Bytes>,
    ) {
        self.clients.insert(client, to.clone());
        self.step_process(to, Input::Request(client, args));
    }

    /// Advances time until `done` returns `true`. Returns `false` if that does not happen within
    /// `span`.
    pub(super) fn run_until(&mut self, span: Micros, done: impl Fn(&Self) -> bool) -> bool {
        let end = self.now + span;
        while !done(self) {
            let next = self
                .event_queue
                .first_entry()
                .filter(|entry| entry.key().0 <= end);
            let Some(next) = next else {
                self.now = end;
                return false;
            };
            let ((at, _), (to, event)) = next.remove_entry();
            self.now = at;
            self.handle_event(&to, event);
        }
        true
    }

    fn handle_event(&mut self, to: &Address, event: Event) {
        let is_current = |start_id: u64| {
            self.processes
                .get(to)
                .is_some_and(|running| running.start_id == start_id)
        };
        match event {
            Event::Message(from, message) => {
                if self.is_partitioned(&from, to) {
                    return;
                }
                if self.processes.contains_key(to) {
                    self.step_process(to, Input::Peer(from, message));
                } else {
                    self.step_process(&from, Input::PeerGone(to.clone()));
                }
            }
            Event::Input(start_id, input) if is_current(start_id) => {
                if let Input::Synced(end) = input {
                    self.disks.entry(to.clone()).or_default().mark_synced(end);
                }
                self.step_process(to, input);
            }
            Event::Saved(start_id, write) if is_current(start_id) => {
                self.disks.entry(to.clone()).or_default().write(*write);
                self.step_process(to, Input::Saved);
            }
            Event::Input(..) | Event::Saved(..) => {}
        }
    }

    fn is_partitioned(&self, one: &Address, other: &Address) -> bool {
        self.partitioned.contains(one) != self.partitioned.contains(other)
    }

    fn step_process(&mut self, process_address: &Address, input: Input) {
        let Some(running) = self.processes.get_mut(process_address) else {
            return;
        };
        if input == Input::Timer {
            running.next_timer = Micros::MAX;
        }
        let mut outputs = Vec::new();
        running.process.step(self.now, input, &mut outputs);
        let due = running.process.next_timer().max(self.now);
        let start_id = running.start_id;
        if due < running.next_timer {
            running.next_timer = due;
            self.schedule(due, process_address, Event::Input(start_id, Input::Timer));
        }
        for output in outputs {
            self.handle_output(process_address, start_id, output);
        }
    }

    fn handle_output(&mut self, process_address: &Address, start_id: u64, output: Output) {
        match output {
            Output::Reply(client, reply) => {
                self.client_events.push((client, ClientEvent::Reply(reply)));
            }
            Output::Close(client) => self.client_events.push((client, ClientEvent::Closed)),
            Output::Send(to, message) => self.send(process_address, to, message),
            Output::Write(write) => self
                .disks
                .entry(process_address.clone())
                .or_default()
                .write(write),
            Output::Event(text) => self.events.push((process_address.clone(), text)),
            Output::Sync(end) => {
                let event = Event::Input(start_id, Input::Synced(end));
                self.schedule(self.now + FSYNC_DURATION, process_address, event);
            }
            Output::Save(snapshot) => {
                let write = Box::new(Write::Snapshot(snapshot));
                self.schedule(
                    self.now + SNAPSHOT_DURATION,
                    process_address,
                    Event::Saved(start_id, write),
                );
            }
        }
    }

    fn send(&mut self, from: &Address, to: Address, message: Message) {
        let delay = Micros(100 + self.rng.below(self.delay_range_micros));
        let pair = (from.clone(), to.clone());
        let last = self.last_arrival.get(&pair).copied().unwrap_or_default();
        let at = last.max(self.now + delay);
        self.last_arrival.insert(pair, at);
        self.schedule(at, &to, Event::Message(from.clone(), message));
    }

    fn schedule(&mut self, at: Micros, to: &Address, event: Event) {
        self.sequence += 1;
        self.event_queue
            .insert((at, self.sequence), (to.clone(), event));
    }
}
