//! Redis beside the members: a server and a sentinel on each machine, over the same links.
//!
//! It begins as one primary whose replicas are on the other machines. What cuts a machine off cuts
//! its Redis off too, and power that fails fails both; a kill is for etcd's process alone. It must
//! not know what words and messages mean.

use std::{collections::VecDeque, sync::Arc};

use bytes::Bytes;

use super::{Notice, Owner, World, acknowledged::LastWords, agenda::Event};
use redis::{
    Address, ClientKey, Disk, Input, Message, Output, Process, Reply, Start, Watch, Write,
};
use units::{List, Map, Micros, StateHash};

/// Ports of the first machine's server and sentinel; the next machine's are one higher.
const PORTS: [u16; 2] = [6379, 26379];

/// The name that sentinels know the primary by.
const NAME: &str = "mymaster";

/// After so much silence a sentinel takes the primary for dead, as in Redis' own example.
const DOWN_AFTER: Micros = Micros::from_secs(5);

/// How long each stage of a failover may take: short, as somebody is looking on.
const FAILOVER: Micros = Micros::from_secs(10);

/// How long a snapshot takes.
const SAVE: Micros = Micros::from_ms(30);

/// Lines of their logs that are kept.
const LOG_MAX: usize = 1_000;

/// A process of Redis, and its files.
#[derive(Clone, Debug)]
pub(super) struct RedisProcess {
    /// The place of its machine's member.
    pub(super) machine: usize,
    pub(super) address: Address,
    disk: Disk,
    /// How often its files were synced.
    pub(super) syncs: u64,
    /// None without power.
    pub(super) process: Option<Process>,
    /// Counts its starts: events of an earlier one are void.
    start: u64,
    /// When its timer rings next.
    timer: Micros,
}

/// All of them, with their clients.
#[derive(Clone, Debug, Default)]
pub(super) struct RedisProcesses {
    all: Vec<Arc<RedisProcess>>,
    /// When the last message of a pair arrives: none overtakes it.
    last: Map<(usize, usize), Micros>,
    clients: Map<ClientKey, Connection>,
    last_words: LastWords,
    /// What their logs say: when, who, what.
    log: List<(Micros, Address, String)>,
}

/// A client's connection.
#[derive(Clone, Debug)]
struct Connection {
    owner: Owner,
    /// The job's own number of it.
    number: u32,
    /// The place of the process.
    to: usize,
    /// Commands without an answer so far, and when they were sent.
    asked: VecDeque<(Micros, Vec<Bytes>)>,
}

/// What happens to a process of Redis, or to its clients.
#[derive(Clone, Debug)]
pub(super) enum RedisEvent {
    Message {
        from: usize,
        to: usize,
        message: Message,
    },
    /// For the process of this start.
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
    /// A client is told; none is the end of its connection.
    Told(ClientKey, Option<Reply>),
}

impl RedisProcesses {
    /// The processes of so many machines, none of them started.
    pub(super) fn new(machines: usize) -> Self {
        let at = |machine: usize, port: u16| Address::new("127.0.0.1", port + machine as u16);
        let primary = at(0, PORTS[0]);
        let process = |place: usize| {
            let (machine, sentinel) = (place % machines, place >= machines);
            let mut disk = Disk::default();
            if sentinel {
                let quorum = machines as u32 / 2 + 1;
                let mut watch = Watch::new(NAME, primary.clone(), quorum);
                (watch.down_after, watch.failover_timeout) = (DOWN_AFTER, FAILOVER);
                disk.watch = Some(watch);
            } else if machine > 0 {
                disk.settings.replica_of = Some(primary.clone());
            }
            Arc::new(RedisProcess {
                machine,
                address: at(machine, PORTS[usize::from(sentinel)]),
                disk,
                syncs: 0,
                process: None,
                start: 0,
                timer: Micros::MAX,
            })
        };
        Self {
            all: (0..machines * 2).map(process).collect(),
            ..Self::default()
        }
    }

    pub(super) const fn last_words(&self) -> &LastWords {
        &self.last_words
    }

    /// Those that have keys.
    pub(super) fn servers(&self) -> impl Iterator<Item = &RedisProcess> {
        let all = self.all.iter().map(AsRef::as_ref);
        all.filter(|process| process.disk.watch.is_none())
    }

    /// A client's command gets its answer, which arrives then.
    fn answer(&mut self, place: usize, client: ClientKey, reply: &Reply, at: Micros) {
        let Some(connection) = self.clients.get_mut(&client) else {
            return;
        };
        let Some((since, words)) = connection.asked.pop_front() else {
            return;
        };
        if let Some(Process::Server(server)) = &self.all[place].process {
            let when = (at, at.since(since));
            self.last_words.note(server, &words, reply, when);
        }
    }

    fn place_of(&self, address: &Address) -> Option<usize> {
        self.all
            .iter()
            .position(|process| process.address == *address)
    }

    /// Folds in what makes the future of these another.
    pub(super) fn fold(&self, hash: &mut StateHash) {
        for process in &self.all {
            process.disk.fold(hash);
            hash.u64(process.start).u64(process.timer.0);
            if let Some(process) = &process.process {
                process.fold(hash);
            }
        }
        hash.len(self.clients.len());
    }
}

impl World {
    /// Starts what runs on a machine.
    pub(super) fn start_redis(&mut self, machine: usize) {
        let Some(redis) = &self.redis else { return };
        let places = 0..redis.all.len();
        let rests = |place: &usize| {
            let process = &redis.all[*place];
            process.machine == machine && process.process.is_none()
        };
        for place in places.filter(rests).collect::<Vec<_>>() {
            let (now, clock, seed) = (self.now, self.config.unix, self.rng.next_u64());
            let Some(process) = self.process(place) else {
                return;
            };
            process.start += 1;
            process.timer = Micros::MAX;
            process.process = Some(Process::new(Start {
                address: process.address.clone(),
                now,
                clock,
                seed,
                disk: &process.disk,
            }));
            self.redis_takes(place, Input::Timer);
        }
    }

    /// A machine lost its power.
    pub(super) fn darken_redis(&mut self, machine: usize) {
        let count = self.redis.as_ref().map_or(0, |redis| redis.all.len());
        for place in 0..count {
            let Some(process) = self
                .process(place)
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
                .filter(|(_, connection)| connection.to == place);
            let gone: Vec<ClientKey> = gone.map(|gone| *gone.0).collect();
            for client in gone {
                self.agenda.plan(
                    self.now,
                    Event::Redis(Box::new(RedisEvent::Told(client, None))),
                );
            }
            for other in (0..count).filter(|count| *count != place) {
                self.redis_takes(other, Input::PeerGone(address.clone()));
            }
        }
    }

    fn process(&mut self, place: usize) -> Option<&mut RedisProcess> {
        let redis = Arc::make_mut(self.redis.as_mut()?);
        Some(Arc::make_mut(redis.all.get_mut(place)?))
    }

    /// A client's command to whoever listens at an address. The connection is made with the first
    /// and stays; each answer is a [`Notice::Redis`].
    pub fn ask_redis(&mut self, (owner, number): (Owner, u32), address: &str, words: Vec<Bytes>) {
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
                .place_of(&at?)
                .filter(|to| redis.all[*to].process.is_some())
        });
        let Some(to) = to else {
            let told = None;
            return self.notices.push(Notice::Redis {
                owner,
                number,
                told,
            });
        };
        let known = redis.and_then(|redis| {
            let mut clients = redis.clients.iter();
            let same = |connection: &Connection| {
                (connection.owner, connection.number, connection.to) == (owner, number, to)
            };
            clients
                .find(|(_, connection)| same(connection))
                .map(|(key, _)| *key)
        });
        let client = known.unwrap_or_else(|| ClientKey(self.next_key()));
        let at = self.now + self.config.delays.client_link.draw(&mut self.rng);
        let Some(redis) = &mut self.redis else {
            return;
        };
        let redis = Arc::make_mut(redis);
        let new = || Connection {
            owner,
            number,
            to,
            asked: VecDeque::new(),
        };
        if !redis.clients.contains_key(&client) {
            redis.clients.insert(client, new());
        }
        if let Some(connection) = redis.clients.get_mut(&client) {
            connection.asked.push_back((self.now, words.clone()));
        }
        let (start, input) = (redis.all[to].start, Input::Request(client, words));
        self.plan_redis(at, RedisEvent::Input { to, start, input });
    }

    /// A job ended: its connections go with it.
    pub(super) fn leave_redis(&mut self, owner: Owner) {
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
            let (start, input) = (redis.all[to].start, Input::ClientGone(client));
            let event = RedisEvent::Input { to, start, input };
            self.agenda.plan(self.now, Event::Redis(Box::new(event)));
        }
    }

    fn plan_redis(&mut self, at: Micros, event: RedisEvent) {
        self.agenda.plan(at, Event::Redis(Box::new(event)));
    }

    pub(super) fn redis(&mut self, event: RedisEvent) {
        match event {
            RedisEvent::Message { from, to, message } => self.redis_hears(from, to, message),
            RedisEvent::Input { to, start, input } => {
                let Some(process) = self.process(to).filter(|process| process.start == start)
                else {
                    return;
                };
                if let Input::Synced(end) = input {
                    process.disk.synced(end);
                    process.syncs += 1;
                }
                self.redis_takes(to, input);
            }
            RedisEvent::Saved { to, start, write } => {
                let Some(process) = self.process(to).filter(|process| process.start == start)
                else {
                    return;
                };
                process.disk.write(write);
                process.syncs += 1;
                self.redis_takes(to, Input::Saved);
            }
            RedisEvent::Told(client, told) => {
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

    /// A message arrives, unless the link was cut meanwhile; without power nobody listens.
    fn redis_hears(&mut self, from: usize, to: usize, message: Message) {
        let Some(redis) = &self.redis else { return };
        let (sender, receiver) = (&redis.all[from], &redis.all[to]);
        let apart = sender.machine != receiver.machine;
        if apart && self.network.is_cut(sender.machine, receiver.machine) {
            return;
        }
        let (here, there) = (sender.address.clone(), receiver.address.clone());
        if receiver.process.is_some() {
            self.redis_takes(to, Input::Peer(here, message));
        } else {
            self.redis_takes(from, Input::PeerGone(there));
        }
    }

    /// Gives a process an input, and does what it wants.
    fn redis_takes(&mut self, place: usize, input: Input) {
        let now = self.now;
        let Some(own) = self.process(place) else {
            return;
        };
        let Some(process) = &mut own.process else {
            return;
        };
        if input == Input::Timer {
            own.timer = Micros::MAX;
        }
        let mut outputs = Vec::new();
        process.step(now, input, &mut outputs);
        let (due, start) = (process.next_timer().max(now), own.start);
        if due < own.timer {
            own.timer = due;
            let (to, input) = (place, Input::Timer);
            self.plan_redis(due, RedisEvent::Input { to, start, input });
        }
        for output in outputs {
            self.redis_wants(place, start, output);
        }
    }

    fn redis_wants(&mut self, place: usize, start: u64, output: Output) {
        let (now, to) = (self.now, place);
        let told = |client, reply| RedisEvent::Told(client, reply);
        match output {
            Output::Reply(client, reply) => {
                let at = now + self.config.delays.client_link.draw(&mut self.rng);
                if let Some(redis) = &mut self.redis {
                    Arc::make_mut(redis).answer(place, client, &reply, at);
                }
                self.plan_redis(at, told(client, Some(reply)));
            }
            Output::Close(client) => {
                let at = now + self.config.delays.client_link.draw(&mut self.rng);
                self.plan_redis(at, told(client, None));
            }
            Output::Send(address, message) => self.redis_sends(place, &address, message),
            Output::Write(write) => {
                if let Some(process) = self.process(place) {
                    process.disk.write(write);
                }
            }
            Output::Sync(end) => {
                let machine = self.process(place).map_or(0, |process| process.machine);
                let longer = self.longer(self.nodes[machine].disk.slow());
                let at = now + self.config.delays.wal_sync.draw(&mut self.rng) + longer;
                let input = Input::Synced(end);
                self.plan_redis(at, RedisEvent::Input { to, start, input });
            }
            Output::Save(snapshot) => {
                let write = Write::Snapshot(snapshot);
                self.plan_redis(now + SAVE, RedisEvent::Saved { to, start, write });
            }
            Output::Event(text) => {
                if let Some(redis) = &mut self.redis {
                    let redis = Arc::make_mut(redis);
                    let address = redis.all[place].address.clone();
                    redis.log.push_back((now, address, text));
                    if redis.log.len() > LOG_MAX {
                        redis.log.pop_front();
                    }
                }
            }
        }
    }

    fn redis_sends(&mut self, from: usize, address: &Address, message: Message) {
        let delay = self.config.delays.peer_link.draw(&mut self.rng);
        let Some(redis) = &mut self.redis else {
            return;
        };
        let Some(to) = redis.place_of(address) else {
            return;
        };
        let [sender, receiver] = [from, to].map(|place| redis.all[place].machine);
        if sender != receiver && self.network.is_cut(sender, receiver) {
            return;
        }
        let redis = Arc::make_mut(redis);
        let last = redis.last.get(&(from, to)).copied().unwrap_or_default();
        let at = last.max(self.now + delay);
        redis.last.insert((from, to), at);
        self.plan_redis(at, RedisEvent::Message { from, to, message });
    }

    /// What Redis' processes wrote into their logs: when, who, what; oldest first.
    pub fn redis_log(&self) -> impl Iterator<Item = &(Micros, Address, String)> {
        self.redis.iter().flat_map(|redis| redis.log.iter())
    }
}
