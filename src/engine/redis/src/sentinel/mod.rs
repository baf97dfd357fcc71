//! A `redis-sentinel` process, which monitors a primary and its replicas and agrees with other
//! sentinels on a failover. This module must not depend on keys or on the internals of the
//! monitored servers.
//!
//! The failover stages, their conditions and the log messages follow Redis.

mod clients;
mod config;
mod election;
mod failover;
mod instance;
mod promote;

use std::sync::Arc;

use super::{Address, Hello, Id, Input, Message, Output, Start, Write};
pub use config::SentinelConfig;
use election::Peer;
use failover::Failover;
pub use failover::FailoverStage;
use instance::Instance;
use units::{Map, Micros, Rng, StateHash};

/// The state of one `redis-sentinel` process.
#[derive(Clone, Debug)]
pub struct Sentinel {
    address: Address,
    id: Id,
    now: Micros,
    rng: Rng,
    /// The time at which the periodic timer runs next.
    next_tick: Micros,
    config: SentinelConfig,
    /// Whether the configuration has changes that are not written to disk yet.
    config_dirty: bool,
    primary: Instance,
    replicas: Map<Address, Instance>,
    peers: Map<Id, Peer>,
    /// Whether a quorum of sentinels considers the primary down (Redis's `ODOWN` state).
    objectively_down: bool,
    failover: Option<Failover>,
    /// The last time that this sentinel started a failover or voted for another sentinel to lead
    /// one, plus random jitter.
    failover_start_time: Option<Micros>,
    outputs: Vec<Output>,
}

impl Sentinel {
    /// Starts a sentinel from the configuration on its [`Disk`](super::Disk). Returns `None` if the
    /// disk has no sentinel configuration.
    pub fn new(start: Start<'_>) -> Option<Self> {
        let mut watch = start.disk.watch.clone()?;
        let mut rng = Rng::new(start.seed);
        let fresh = Id::random(&mut rng);
        let id = *watch.id.get_or_insert(fresh);
        let now = start.now;
        let replicas = watch.replicas.iter();
        let replicas =
            replicas.map(|replica| (replica.clone(), Instance::new(replica.clone(), false, now)));
        let peers = watch.sentinels.iter();
        let peers = peers.map(|(id, address)| (*id, Peer::new(address.clone())));
        let mut sentinel = Self {
            address: start.address,
            id,
            now,
            rng,
            next_tick: now,
            config_dirty: true,
            primary: Instance::new(watch.primary.clone(), true, now),
            replicas: replicas.collect(),
            peers: peers.collect(),
            objectively_down: false,
            failover: None,
            failover_start_time: None,
            outputs: Vec::new(),
            config: watch,
        };
        let quorum = sentinel.config.quorum;
        let text = format!("+monitor {} quorum {quorum}", sentinel.describe_primary());
        sentinel.outputs.push(Output::Event(text));
        Some(sentinel)
    }

    /// Handles one input and appends the resulting actions to `outputs`. The caller must execute
    /// them in order.
    pub fn step(&mut self, now: Micros, input: Input, outputs: &mut Vec<Output>) {
        self.now = self.now.max(now);
        match input {
            Input::Request(client, args) => self.handle_request(client, &args),
            Input::Peer(from, message) => self.handle_message(from, message),
            Input::PeerGone(address) => {
                if let Some(instance) = self.instance_mut(&address) {
                    instance.connected = false;
                }
            }
            Input::Timer if self.next_tick <= self.now => {
                self.handle_timer();
                // Randomize the timer frequency, so that two sentinels rarely start an election at
                // the same time.
                let interval = 1_000_000 / (10 + self.rng.below(10));
                self.next_tick = self.now + Micros(interval);
            }
            Input::Timer | Input::ClientGone(_) | Input::Synced(_) | Input::Saved => {}
        }
        if std::mem::take(&mut self.config_dirty) {
            let watch = Box::new(self.config.clone());
            self.outputs.insert(0, Output::Write(Write::Watch(watch)));
        }
        outputs.append(&mut self.outputs);
    }

    /// Returns the time at which [`Input::Timer`] is due.
    pub const fn next_timer(&self) -> Micros {
        self.next_tick
    }

    fn handle_message(&mut self, from: Address, message: Message) {
        match message {
            Message::Pong => {
                let now = self.now;
                if let Some(instance) = self.instance_mut(&from) {
                    instance.last_pong_at = now;
                    instance.unanswered_ping_at = None;
                    instance.connected = true;
                }
            }
            Message::Info(info) => self.handle_info(&from, info),
            Message::Hello(hello) => self.handle_hello(&hello),
            Message::AskDown {
                primary,
                epoch,
                candidate,
            } => self.handle_down_query(from, primary, epoch, candidate),
            Message::Down {
                primary,
                down,
                vote,
            } => self.handle_down_reply(&from, &primary, down, vote),
            // The remaining messages are only sent to servers.
            _ => {}
        }
    }

    /// Returns the monitored primary or replica at `address`.
    fn instance_mut(&mut self, address: &Address) -> Option<&mut Instance> {
        if self.primary.address == *address {
            return Some(&mut self.primary);
        }
        self.replicas.get_mut(address)
    }

    /// Runs the periodic work in the same order as Redis: the primary first, then the replicas,
    /// then the other sentinels.
    fn handle_timer(&mut self) {
        let primary = self.primary.address.clone();
        self.send_periodic_commands(&primary);
        self.check_subjectively_down(&primary);
        self.check_objectively_down();
        if self.should_start_failover() {
            self.begin_failover();
            self.ask_peers_if_primary_down(true);
        }
        self.advance_failover();
        self.ask_peers_if_primary_down(false);
        let replicas: Vec<_> = self
            .replicas
            .iter()
            .map(|(address, _)| address.clone())
            .collect();
        for replica in &replicas {
            self.send_periodic_commands(replica);
            self.check_subjectively_down(replica);
        }
        self.send_hello_to_peers();
        self.finish_failover();
    }

    /// Sends a monitored server whichever of `INFO`, `PING` and the hello message are due.
    fn send_periodic_commands(&mut self, address: &Address) {
        let (now, period) = (self.now, self.config.ping_period());
        let urgent = self.failover.is_some() || self.objectively_down;
        let hello = Message::Hello(Arc::new(self.build_hello()));
        let Some(instance) = self.instance_mut(address) else {
            return;
        };
        let mut messages = Vec::new();
        if instance.is_info_due(now, urgent) {
            instance.last_info_request_at = Some(now);
            messages.push(Message::AskInfo);
        }
        if instance.is_ping_due(now, period) {
            instance.last_ping_at = Some(now);
            instance.unanswered_ping_at.get_or_insert(now);
            messages.push(Message::Ping);
        }
        if instance.is_hello_due(now) {
            instance.last_hello_at = now;
            messages.push(hello);
        }
        for message in messages {
            self.send(address.clone(), message);
        }
    }

    /// Updates whether this sentinel considers a monitored server down (Redis's `SDOWN` state), and
    /// logs any change.
    fn check_subjectively_down(&mut self, address: &Address) {
        let (now, down_after) = (self.now, self.config.down_after);
        let Some(instance) = self.instance_mut(address) else {
            return;
        };
        let down =
            instance.is_unresponsive(now, down_after) || instance.has_wrong_role(now, down_after);
        if down == instance.down {
            return;
        }
        instance.down = down;
        if down {
            instance.down_since = Some(now);
        }
        let sign = if down { "+sdown" } else { "-sdown" };
        let text = format!("{sign} {}", self.describe_instance(address));
        self.outputs.push(Output::Event(text));
    }

    /// Builds the hello message that announces this sentinel to the others.
    fn build_hello(&self) -> Hello {
        Hello {
            sentinel: self.address.clone(),
            id: self.id,
            epoch: self.config.epoch,
            name: self.config.name.clone(),
            primary: self.current_primary().clone(),
            config_epoch: self.config.config_epoch,
        }
    }

    /// Returns the primary's address as reported to clients. During a failover, this changes as
    /// soon as the chosen replica is promoted.
    pub fn current_primary(&self) -> &Address {
        let promoted = self.failover.as_ref().and_then(Failover::promoted_replica);
        promoted.unwrap_or(&self.primary.address)
    }

    /// Returns the current epoch, and the stage of the failover that this sentinel has started, if
    /// any.
    pub fn failover(&self) -> (u64, Option<FailoverStage>) {
        let stage = self.failover.as_ref().map(|failover| failover.stage);
        (self.config.epoch, stage)
    }

    /// Returns the address that the sentinel listens on.
    pub const fn address(&self) -> &Address {
        &self.address
    }

    fn send(&mut self, to: Address, message: Message) {
        self.outputs.push(Output::Send(to, message));
    }

    /// Logs an event such as `+slave` about the monitored server at `address`.
    fn log_event(&mut self, kind: &str, address: &Address) {
        let text = format!("{kind} {}", self.describe_instance(address));
        self.outputs.push(Output::Event(text));
    }

    fn primary_name(&self) -> String {
        String::from_utf8_lossy(&self.config.name).into_owned()
    }

    fn describe_primary(&self) -> String {
        format!(
            "master {} {}",
            self.primary_name(),
            self.primary.address.to_space_separated()
        )
    }

    fn describe_instance(&self, address: &Address) -> String {
        if *address == self.primary.address {
            return self.describe_primary();
        }
        let place = self.primary_log_suffix();
        format!("slave {address} {} {place}", address.to_space_separated())
    }

    fn primary_log_suffix(&self) -> String {
        format!(
            "@ {} {}",
            self.primary_name(),
            self.primary.address.to_space_separated()
        )
    }

    /// Adds the sentinel's state to `hash`.
    pub fn hash_into(&self, hash: &mut StateHash) {
        hash.u64(self.rng.state()).u64(self.next_tick.0);
        hash.u64(self.config.epoch).u64(self.config.config_epoch);
        hash.bytes(self.current_primary().to_string().as_bytes());
        hash.flag(self.primary.down).flag(self.objectively_down);
        hash.len(self.replicas.len()).len(self.peers.len());
        let stage = self
            .failover
            .as_ref()
            .map(|failover| failover.stage as u64 + 1);
        hash.u64(stage.unwrap_or(0));
    }
}
