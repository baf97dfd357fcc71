//! A `redis-server` process. The caller supplies the time. This module must not depend on the
//! network, on the internals of other processes or on the user interface.
//!
//! The server is single-threaded, like Redis: while it blocks on the disk, incoming inputs are
//! queued.

mod clients;
mod history;
mod info;
mod persistence;
mod primary_link;
mod replicas;
mod requests;
mod waits;

use std::collections::VecDeque;

use super::{
    Address, ClientKey, Id, Input, Message, Output, Settings, Start, Write,
    commands::CommandArgs,
    data::{Data, UnixMs},
};
use clients::Client;
use history::ReplicationHistory;
use persistence::{BlockedOn, SnapshotStatus};
use primary_link::PrimaryLink;
pub use primary_link::ReplicationLinkState;
use replicas::Replica;
use units::{Map, Micros, Rng, Set, StateHash};

/// The state of one `redis-server` process.
#[derive(Clone, Debug)]
pub struct Server {
    address: Address,
    run_id: Id,
    settings: Settings,
    now: Micros,
    wall_clock_offset: Micros,
    started_at: Micros,
    rng: Rng,
    data: Data,
    clients: Map<ClientKey, Client>,
    history: ReplicationHistory,
    following: Option<PrimaryLink>,
    replicas: Map<Address, Replica>,
    /// The sentinels that monitor this server. The server relays each one's hello messages to the
    /// others.
    sentinels: Set<Address>,
    /// The time at which the once-per-second tasks run next, and the number of times they have run.
    cron: (Micros, u64),
    /// Whether to request acknowledgments from the replicas, because a client has blocked in
    /// `WAIT`.
    needs_replica_acks: bool,
    /// The commands that have not been written to the append-only file yet.
    aof_buffer: Vec<CommandArgs>,
    /// Two positions in the append-only file, counted in commands: the end of the file, and the
    /// position up to which an fsync has been requested.
    aof_positions: (u64, u64),
    saving: SnapshotStatus,
    blocked: Option<BlockedOn>,
    /// The inputs that arrived while the server was blocked on the disk.
    input_queue: VecDeque<Input>,
    outputs: Vec<Output>,
}

impl Server {
    /// Starts a server from its files. The first timer is due immediately.
    pub fn new(start: Start<'_>) -> Self {
        let mut rng = Rng::new(start.seed);
        let settings = start.disk.settings.clone();
        let run_id = Id::random(&mut rng);
        let history = persistence::load_replication_history(start.disk, Id::random(&mut rng));
        let following = settings.replica_of.clone().map(PrimaryLink::new);
        let end = start
            .disk
            .log
            .as_ref()
            .map_or(0, super::AppendOnlyFile::end);
        let mut server = Self {
            address: start.address,
            run_id,
            now: start.now,
            wall_clock_offset: start.clock,
            started_at: start.now,
            rng,
            data: persistence::load_keyspace(start.disk),
            clients: Map::new(),
            history,
            following,
            replicas: Map::new(),
            sentinels: Set::new(),
            cron: (start.now, 0),
            needs_replica_acks: false,
            aof_buffer: Vec::new(),
            aof_positions: (end, end),
            saving: SnapshotStatus::default(),
            blocked: None,
            input_queue: VecDeque::new(),
            outputs: Vec::new(),
            settings,
        };
        server.saving.last_save_time = server.unix_ms() / 1_000;
        if server.settings.append_only && start.disk.log.is_none() {
            server.rewrite_aof();
        }
        server
    }

    /// Handles one input and appends the resulting actions to `outputs`. The caller must execute
    /// them in order.
    pub fn step(&mut self, now: Micros, input: Input, outputs: &mut Vec<Output>) {
        self.now = self.now.max(now);
        self.input_queue.push_back(input);
        self.resume_if_disk_done();
        while self.blocked.is_none() {
            let Some(input) = self.input_queue.pop_front() else {
                break;
            };
            let earlier_outputs = self.outputs.len();
            self.handle_input(input);
            self.before_sleep(earlier_outputs);
        }
        outputs.append(&mut self.outputs);
    }

    /// Returns the time at which [`Input::Timer`] is due. A time in the past means immediately.
    pub fn next_timer(&self) -> Micros {
        if self.blocked.is_some() {
            return Micros::MAX;
        }
        let wait_deadline = self
            .clients
            .values()
            .filter_map(Client::wait_deadline)
            .min();
        let expiry_check = self.data.next_expiry().filter(|_| self.following.is_none());
        // Redis checks for expired keys ten times per second.
        let expiry_check = expiry_check.map(|until| {
            let until = until.saturating_add(1).saturating_mul(1_000);
            let moment = Micros(until).since(self.wall_clock_offset);
            let ticks = moment.since(self.started_at).0.div_ceil(100_000);
            self.started_at + Micros(ticks.saturating_mul(100_000))
        });
        [Some(self.cron.0), wait_deadline, expiry_check]
            .into_iter()
            .flatten()
            .min()
            .unwrap_or(Micros::MAX)
    }

    fn handle_input(&mut self, input: Input) {
        match input {
            Input::Request(client, args) => self.handle_request(client, args),
            Input::ClientGone(client) => drop(self.clients.remove(&client)),
            Input::Peer(from, message) => self.handle_message(from, message),
            Input::PeerGone(address) => self.on_peer_disconnected(&address),
            Input::Saved => self.on_snapshot_saved(),
            // Any sync that the server was blocked on has already been handled by
            // `resume_if_disk_done`.
            Input::Synced(_) => {}
            Input::Timer => self.handle_timer(),
        }
    }

    fn handle_message(&mut self, from: Address, message: Message) {
        match message {
            Message::Psync { history, offset } => self.handle_psync(from, history, offset),
            Message::Ack(offset) => self.handle_ack(from, offset),
            Message::FullResync {
                history,
                offset,
                data,
            } => {
                self.handle_full_resync(&from, history, offset, data);
            }
            Message::Continue { history } => self.handle_partial_resync(&from, history),
            Message::Stream {
                from: offset,
                commands,
            } => self.apply_replication_stream(&from, offset, commands),
            Message::Closed => self.on_peer_disconnected(&from),
            Message::Ping => {
                self.sentinels.insert(from.clone());
                self.send(from, Message::Pong);
            }
            Message::AskInfo => {
                let info = self.info_for_sentinels();
                self.send(from, Message::Info(info.into()));
            }
            Message::Reconfigure(primary) => self.apply_role_from_sentinel(primary),
            Message::Hello(_) => {
                let others = self.sentinels.iter().filter(|sentinel| **sentinel != from);
                for other in others.cloned().collect::<Vec<_>>() {
                    self.send(other, message.clone());
                }
            }
            // These messages are only sent to sentinels.
            Message::Pong | Message::Info(_) | Message::AskDown { .. } | Message::Down { .. } => {}
        }
    }

    /// Drops all connections to the process at `address`, whether it is a replica, a sentinel or
    /// the primary.
    fn on_peer_disconnected(&mut self, address: &Address) {
        if self.replicas.remove(address).is_some() {
            self.log_line(format!("Connection with replica {address} lost."));
        }
        self.sentinels.remove(address);
        self.on_primary_disconnected(address);
    }

    /// Applies a sentinel's order to replicate from `primary`, or to become a primary if `primary`
    /// is `None`. Saves the change to the configuration file and disconnects all clients.
    fn apply_role_from_sentinel(&mut self, primary: Option<Address>) {
        match primary {
            Some(primary) if self.is_replica_of(&primary) => {}
            Some(primary) => self.become_replica_of(primary),
            None => self.become_primary(),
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

    fn handle_timer(&mut self) {
        self.remove_expired_keys();
        self.complete_finished_waits();
        if self.now < self.cron.0 {
            return;
        }
        let loops = self.cron.1;
        self.primary_link_cron();
        self.replica_cron(loops);
        self.sync_aof_if_due(loops);
        let second = Micros::from_secs(1);
        self.cron = (self.cron.0 + second, loops + 1);
        if self.cron.0 <= self.now {
            self.cron.0 = self.now + second;
        }
    }

    /// Flushes pending data to the replicas and the append-only file, as Redis does before it waits
    /// for the next input. The file write is ordered before the current input's network output.
    fn before_sleep(&mut self, earlier_outputs: usize) {
        if std::mem::take(&mut self.needs_replica_acks) {
            self.history.append(super::commands::command_args([
                b"REPLCONF",
                b"GETACK",
                b"*",
            ]));
        }
        self.feed_replicas();
        self.flush_aof(earlier_outputs);
    }

    fn send(&mut self, to: Address, message: Message) {
        self.outputs.push(Output::Send(to, message));
    }

    /// Writes a line to the server log. Callers use Redis's own wording.
    fn log_line(&mut self, text: impl Into<String>) {
        self.outputs.push(Output::Event(text.into()));
    }

    const fn unix_ms(&self) -> UnixMs {
        self.wall_clock_offset.plus(self.now).as_ms()
    }

    /// Removes expired keys and propagates a `DEL` for each. Does nothing on a replica, which waits
    /// for its primary's `DEL`.
    fn remove_expired_keys(&mut self) {
        if self.following.is_some() {
            return;
        }
        while let Some(key) = self.data.first_expired_key(self.unix_ms()) {
            self.data.remove(&key);
            self.propagate(super::commands::command_args([b"DEL", &key]));
        }
    }

    /// Adds a write command to the replication stream and the append-only file.
    fn propagate(&mut self, args: CommandArgs) {
        self.saving.unsaved_changes += 1;
        self.history.append(args.clone());
        self.buffer_aof_command(args);
    }

    /// Returns the address that the server listens on.
    pub const fn address(&self) -> &Address {
        &self.address
    }

    /// Returns the server's keyspace.
    pub const fn data(&self) -> &Data {
        &self.data
    }

    /// Returns the server's current settings.
    pub const fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Returns the primary's address and the state of the link to it, or `None` if this server is a
    /// primary.
    pub fn following(&self) -> Option<(&Address, ReplicationLinkState)> {
        self.following
            .as_ref()
            .map(|following| (&following.primary, following.link))
    }

    /// Returns each replica's address and the offset it has acknowledged.
    pub fn replicas(&self) -> impl Iterator<Item = (&Address, u64)> {
        self.replicas
            .iter()
            .map(|(address, replica)| (address, replica.acked))
    }

    /// Adds the server's state to `hash`.
    pub fn hash_into(&self, hash: &mut StateHash) {
        self.data.hash_into(hash);
        hash.u64(self.history.end)
            .u64(self.rng.state())
            .u64(self.cron.0.0);
        hash.bytes(self.history.id.to_string().as_bytes());
        hash.u64(self.aof_positions.0)
            .u64(self.aof_positions.1)
            .flag(self.blocked.is_some());
        hash.len(self.clients.len()).len(self.input_queue.len());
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
