//! One `redis-server` process. It is told the time and never asks for it; it must not know the
//! network, other processes' insides or who watches.
//!
//! It is one thread, as Redis is: while it waits for its disk, what comes in waits too.

mod clients;
mod files;
mod following;
mod history;
mod replicas;
mod report;
mod requests;
mod waits;

use std::collections::VecDeque;

use super::{
    Address, ClientKey, Id, Input, Message, Output, Settings, Start, Write,
    commands::Words,
    data::{Data, UnixMs},
};
use clients::Client;
use files::{Frozen, Saving};
use following::Following;
pub use following::Link;
use history::History;
use replicas::Replica;
use units::{Map, Micros, Rng, Set, StateHash};

/// One process.
#[derive(Clone, Debug)]
pub struct Server {
    address: Address,
    run_id: Id,
    settings: Settings,
    now: Micros,
    clock: Micros,
    started: Micros,
    rng: Rng,
    data: Data,
    clients: Map<ClientKey, Client>,
    history: History,
    following: Option<Following>,
    replicas: Map<Address, Replica>,
    /// Sentinels that watch this server: what one says here, the others hear.
    sentinels: Set<Address>,
    /// When the work of every second is due, and how often it was done.
    cron: (Micros, u64),
    /// A client waits for replicas: they are asked how far they are.
    ask_replicas: bool,
    /// Commands that the append-only file lacks.
    unlogged: Vec<Words>,
    /// The end of the append-only file, and how much of it was or is being synced.
    log: (u64, u64),
    saving: Saving,
    frozen: Option<Frozen>,
    /// What came in while it was frozen.
    queue: VecDeque<Input>,
    outputs: Vec<Output>,
}

impl Server {
    /// Starts a process. Its first timer is due at once.
    pub fn new(start: Start<'_>) -> Self {
        let mut rng = Rng::new(start.seed);
        let settings = start.disk.settings.clone();
        let run_id = Id::draw(&mut rng);
        let history = files::remember(start.disk, Id::draw(&mut rng));
        let following = settings.replica_of.clone().map(Following::new);
        let end = start.disk.log.as_ref().map_or(0, super::Log::end);
        let mut server = Self {
            address: start.address,
            run_id,
            now: start.now,
            clock: start.clock,
            started: start.now,
            rng,
            data: files::load(start.disk),
            clients: Map::new(),
            history,
            following,
            replicas: Map::new(),
            sentinels: Set::new(),
            cron: (start.now, 0),
            ask_replicas: false,
            unlogged: Vec::new(),
            log: (end, end),
            saving: Saving::default(),
            frozen: None,
            queue: VecDeque::new(),
            outputs: Vec::new(),
            settings,
        };
        server.saving.last = server.unix_ms() / 1_000;
        if server.settings.append_only && start.disk.log.is_none() {
            server.rewrite_log();
        }
        server
    }

    /// Takes an input and adds to `outputs` what follows from it, to be done in this order.
    pub fn step(&mut self, now: Micros, input: Input, outputs: &mut Vec<Output>) {
        self.now = self.now.max(now);
        self.queue.push_back(input);
        self.thaw();
        while self.frozen.is_none() {
            let Some(input) = self.queue.pop_front() else {
                break;
            };
            let earlier = self.outputs.len();
            self.take(input);
            self.before_sleep(earlier);
        }
        outputs.append(&mut self.outputs);
    }

    /// When [`Input::Timer`] is due; at once, if that moment is over.
    pub fn next_timer(&self) -> Micros {
        if self.frozen.is_some() {
            return Micros::MAX;
        }
        let waits = self.clients.values().filter_map(Client::until).min();
        let ends = self.data.next_end().filter(|_| self.following.is_none());
        // Expired keys are looked for ten times a second.
        let ends = ends.map(|until| {
            let until = until.saturating_add(1).saturating_mul(1_000);
            let moment = Micros(until).since(self.clock);
            let ticks = moment.since(self.started).0.div_ceil(100_000);
            self.started + Micros(ticks.saturating_mul(100_000))
        });
        [Some(self.cron.0), waits, ends]
            .into_iter()
            .flatten()
            .min()
            .unwrap_or(Micros::MAX)
    }

    fn take(&mut self, input: Input) {
        match input {
            Input::Request(client, words) => self.request(client, words),
            Input::ClientGone(client) => drop(self.clients.remove(&client)),
            Input::Peer(from, message) => self.hear(from, message),
            Input::PeerGone(address) => self.lose(&address),
            Input::Saved => self.saved(),
            // Whoever was frozen is awake by now.
            Input::Synced(_) => {}
            Input::Timer => self.timer(),
        }
    }

    fn hear(&mut self, from: Address, message: Message) {
        match message {
            Message::Psync { history, offset } => self.resync(from, history, offset),
            Message::Ack(offset) => self.acknowledged(from, offset),
            Message::FullResync {
                history,
                offset,
                data,
            } => {
                self.replace(&from, history, offset, data);
            }
            Message::Continue { history } => self.go_on(&from, history),
            Message::Stream {
                from: offset,
                commands,
            } => self.follow(&from, offset, commands),
            Message::Closed => self.lose(&from),
            Message::Ping => {
                self.sentinels.insert(from.clone());
                self.send(from, Message::Pong);
            }
            Message::AskInfo => {
                let info = self.sentinel_info();
                self.send(from, Message::Info(info.into()));
            }
            Message::Reconfigure(primary) => self.reconfigure(primary),
            Message::Hello(_) => {
                let others = self.sentinels.iter().filter(|sentinel| **sentinel != from);
                for other in others.cloned().collect::<Vec<_>>() {
                    self.send(other, message.clone());
                }
            }
            // Answers to sentinels, and their own talk.
            Message::Pong | Message::Info(_) | Message::AskDown { .. } | Message::Down { .. } => {}
        }
    }

    /// A process is gone, with all its connections.
    fn lose(&mut self, address: &Address) {
        if self.replicas.remove(address).is_some() {
            self.say(format!("Connection with replica {address} lost."));
        }
        self.sentinels.remove(address);
        self.lose_primary(address);
    }

    /// A sentinel's orders: they outlast the process.
    fn reconfigure(&mut self, primary: Option<Address>) {
        match primary {
            Some(primary) if self.follows(&primary) => {}
            Some(primary) => self.start_following(primary),
            None => self.stop_following(),
        }
        self.outputs
            .push(Output::Write(Write::Settings(self.settings.clone())));
        for client in std::mem::take(&mut self.clients)
            .iter()
            .map(|(key, _)| *key)
        {
            self.outputs.push(Output::Close(client));
        }
    }

    fn timer(&mut self) {
        self.expire();
        self.settle_waits();
        if self.now < self.cron.0 {
            return;
        }
        let loops = self.cron.1;
        self.follow_cron();
        self.replica_cron(loops);
        self.sync_log(loops);
        let second = Micros::from_secs(1);
        self.cron = (self.cron.0 + second, loops + 1);
        if self.cron.0 <= self.now {
            self.cron.0 = self.now + second;
        }
    }

    /// What Redis does before it waits for the next input: files first, then the network.
    fn before_sleep(&mut self, earlier: usize) {
        if std::mem::take(&mut self.ask_replicas) {
            self.history
                .append(super::commands::words([b"REPLCONF", b"GETACK", b"*"]));
        }
        self.feed_replicas();
        self.write_log(earlier);
    }

    fn send(&mut self, to: Address, message: Message) {
        self.outputs.push(Output::Send(to, message));
    }

    /// Writes to its log, in Redis' words.
    fn say(&mut self, text: impl Into<String>) {
        self.outputs.push(Output::Event(text.into()));
    }

    const fn unix_ms(&self) -> UnixMs {
        self.clock.plus(self.now).as_ms()
    }

    /// A primary removes what is expired, and says so; a replica waits to hear it.
    fn expire(&mut self) {
        if self.following.is_some() {
            return;
        }
        while let Some(key) = self.data.expired(self.unix_ms()) {
            self.data.remove(&key);
            self.propagate(super::commands::words([b"DEL", &key]));
        }
    }

    /// Tells replicas and the append-only file of a change.
    fn propagate(&mut self, words: Words) {
        self.saving.changes += 1;
        self.history.append(words.clone());
        self.log_command(words);
    }

    /// Where it listens.
    pub const fn address(&self) -> &Address {
        &self.address
    }

    /// Its keys.
    pub const fn data(&self) -> &Data {
        &self.data
    }

    /// The settings in force.
    pub const fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Whom it follows and how that goes, if it is a replica.
    pub fn following(&self) -> Option<(&Address, Link)> {
        self.following
            .as_ref()
            .map(|following| (&following.primary, following.link))
    }

    /// The name of its history, and how many bytes the stream has had.
    pub const fn offset(&self) -> (Id, u64) {
        (self.history.id, self.history.end)
    }

    /// Its replicas, each with what it acknowledged.
    pub fn replicas(&self) -> impl Iterator<Item = (&Address, u64)> {
        self.replicas
            .iter()
            .map(|(address, replica)| (address, replica.acked))
    }

    /// Folds in what makes this process differ from another.
    pub fn fold(&self, hash: &mut StateHash) {
        self.data.fold(hash);
        hash.u64(self.history.end)
            .u64(self.rng.state())
            .u64(self.cron.0.0);
        hash.bytes(self.history.id.to_string().as_bytes());
        hash.u64(self.log.0)
            .u64(self.log.1)
            .flag(self.frozen.is_some());
        hash.len(self.clients.len()).len(self.queue.len());
        for (address, acked) in self.replicas() {
            hash.bytes(&address.host)
                .u64(u64::from(address.port))
                .u64(acked);
        }
        if let Some((address, link)) = self.following() {
            hash.bytes(&address.host).u64(u64::from(address.port));
            hash.bytes(link.name().as_bytes());
        }
    }
}
