//! One `redis-sentinel` process: it watches a primary and its replicas, and agrees with others on
//! who takes over. It must not know keys, nor the insides of those it watches.
//!
//! The stages and their conditions are Redis'; so is the wording of what it reports.

mod clients;
mod election;
mod failover;
mod instance;
mod promote;
mod watch;

use std::sync::Arc;

use super::{Address, Hello, Id, Input, Message, Output, Start, Write};
use election::Peer;
use failover::Failover;
pub use failover::FailoverStage;
use instance::Instance;
use units::{Map, Micros, Rng, StateHash};
pub use watch::Watch;

/// One process.
#[derive(Clone, Debug)]
pub struct Sentinel {
    address: Address,
    id: Id,
    now: Micros,
    rng: Rng,
    /// When it looks after everything again.
    tick: Micros,
    watch: Watch,
    /// Whether the configuration file is behind.
    unsaved: bool,
    primary: Instance,
    replicas: Map<Address, Instance>,
    peers: Map<Id, Peer>,
    /// Whether enough sentinels say that the primary is down.
    agreed_down: bool,
    failover: Option<Failover>,
    /// When a failover began last, or one was held back for another's.
    tried: Option<Micros>,
    outputs: Vec<Output>,
}

impl Sentinel {
    /// Starts a process that watches what its [`Disk`](super::Disk) says; none without it.
    pub fn new(start: Start<'_>) -> Option<Self> {
        let mut watch = start.disk.watch.clone()?;
        let mut rng = Rng::new(start.seed);
        let fresh = Id::draw(&mut rng);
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
            tick: now,
            unsaved: true,
            primary: Instance::new(watch.primary.clone(), true, now),
            replicas: replicas.collect(),
            peers: peers.collect(),
            agreed_down: false,
            failover: None,
            tried: None,
            outputs: Vec::new(),
            watch,
        };
        let quorum = sentinel.watch.quorum;
        let text = format!("+monitor {} quorum {quorum}", sentinel.primary_text());
        sentinel.outputs.push(Output::Event(text));
        Some(sentinel)
    }

    /// Takes an input and adds to `outputs` what follows from it, to be done in this order.
    pub fn step(&mut self, now: Micros, input: Input, outputs: &mut Vec<Output>) {
        self.now = self.now.max(now);
        match input {
            Input::Request(client, words) => self.request(client, &words),
            Input::Peer(from, message) => self.hear(from, message),
            Input::PeerGone(address) => {
                if let Some(instance) = self.instance(&address) {
                    instance.connected = false;
                }
            }
            Input::Timer if self.tick <= self.now => {
                self.look_after();
                // Each process has a rhythm of its own, so that two seldom stand at once.
                let beat = 1_000_000 / (10 + self.rng.below(10));
                self.tick = self.now + Micros(beat);
            }
            Input::Timer | Input::ClientGone(_) | Input::Synced(_) | Input::Saved => {}
        }
        if std::mem::take(&mut self.unsaved) {
            let watch = Box::new(self.watch.clone());
            self.outputs.insert(0, Output::Write(Write::Watch(watch)));
        }
        outputs.append(&mut self.outputs);
    }

    /// When [`Input::Timer`] is due.
    pub const fn next_timer(&self) -> Micros {
        self.tick
    }

    fn hear(&mut self, from: Address, message: Message) {
        match message {
            Message::Pong => {
                let now = self.now;
                if let Some(instance) = self.instance(&from) {
                    instance.ponged = now;
                    instance.waiting = None;
                    instance.connected = true;
                }
            }
            Message::Info(info) => self.learn(&from, info),
            Message::Hello(hello) => self.greeted(&hello),
            Message::AskDown {
                primary,
                epoch,
                candidate,
            } => self.asked(from, primary, epoch, candidate),
            Message::Down {
                primary,
                down,
                vote,
            } => self.answered(&from, &primary, down, vote),
            // All else is between servers.
            _ => {}
        }
    }

    /// Whom it watches at an address.
    fn instance(&mut self, address: &Address) -> Option<&mut Instance> {
        if self.primary.address == *address {
            return Some(&mut self.primary);
        }
        self.replicas.get_mut(address)
    }

    /// What Redis' timer does: first the primary, then the replicas, then the other sentinels.
    fn look_after(&mut self) {
        let primary = self.primary.address.clone();
        self.keep_touch(&primary);
        self.judge(&primary);
        self.judge_together();
        if self.may_begin() {
            self.begin_failover();
            self.ask_peers(true);
        }
        self.go_on();
        self.ask_peers(false);
        let replicas: Vec<_> = self
            .replicas
            .iter()
            .map(|(address, _)| address.clone())
            .collect();
        for replica in &replicas {
            self.keep_touch(replica);
            self.judge(replica);
        }
        self.greet_peers();
        self.finish_failover();
    }

    /// Pings, greets and questions one of the watched.
    fn keep_touch(&mut self, address: &Address) {
        let (now, period) = (self.now, self.watch.ping_period());
        let hurried = self.failover.is_some() || self.agreed_down;
        let hello = Message::Hello(Arc::new(self.hello()));
        let Some(instance) = self.instance(address) else {
            return;
        };
        let mut messages = Vec::new();
        if instance.wants_info(now, hurried) {
            instance.asked = Some(now);
            messages.push(Message::AskInfo);
        }
        if instance.wants_ping(now, period) {
            instance.pinged = Some(now);
            instance.waiting.get_or_insert(now);
            messages.push(Message::Ping);
        }
        if instance.wants_hello(now) {
            instance.greeted = now;
            messages.push(hello);
        }
        for message in messages {
            self.send(address.clone(), message);
        }
    }

    /// Whether one of the watched is down as far as this sentinel sees.
    fn judge(&mut self, address: &Address) {
        let (now, patience) = (self.now, self.watch.down_after);
        let Some(instance) = self.instance(address) else {
            return;
        };
        let down = instance.is_silent(now, patience) || instance.has_wrong_role(now, patience);
        if down == instance.down {
            return;
        }
        instance.down = down;
        if down {
            instance.down_since = Some(now);
        }
        let sign = if down { "+sdown" } else { "-sdown" };
        let text = format!("{sign} {}", self.text(address));
        self.outputs.push(Output::Event(text));
    }

    /// What the other sentinels are told of this one.
    fn hello(&self) -> Hello {
        Hello {
            sentinel: self.address.clone(),
            id: self.id,
            epoch: self.watch.epoch,
            name: self.watch.name.clone(),
            primary: self.current_primary().clone(),
            config_epoch: self.watch.config_epoch,
        }
    }

    /// Where clients find the primary.
    pub fn current_primary(&self) -> &Address {
        let promoted = self.failover.as_ref().and_then(Failover::successor);
        promoted.unwrap_or(&self.primary.address)
    }

    /// Whether this sentinel sees the primary down, and whether enough others do.
    pub const fn sees_down(&self) -> (bool, bool) {
        (self.primary.down, self.agreed_down)
    }

    /// The epoch, and how far a failover is that this sentinel leads or wants to.
    pub fn failover(&self) -> (u64, Option<FailoverStage>) {
        let stage = self.failover.as_ref().map(|failover| failover.stage);
        (self.watch.epoch, stage)
    }

    /// Where it listens.
    pub const fn address(&self) -> &Address {
        &self.address
    }

    fn send(&mut self, to: Address, message: Message) {
        self.outputs.push(Output::Send(to, message));
    }

    /// Reports something about one of the watched.
    fn report(&mut self, kind: &str, address: &Address) {
        let text = format!("{kind} {}", self.text(address));
        self.outputs.push(Output::Event(text));
    }

    fn name(&self) -> String {
        String::from_utf8_lossy(&self.watch.name).into_owned()
    }

    fn primary_text(&self) -> String {
        format!("master {} {}", self.name(), self.primary.address.spaced())
    }

    fn text(&self, address: &Address) -> String {
        if *address == self.primary.address {
            return self.primary_text();
        }
        let place = self.place_text();
        format!("slave {address} {} {place}", address.spaced())
    }

    fn place_text(&self) -> String {
        format!("@ {} {}", self.name(), self.primary.address.spaced())
    }

    /// Folds in what makes this process differ from another.
    pub fn fold(&self, hash: &mut StateHash) {
        hash.u64(self.rng.state()).u64(self.tick.0);
        hash.u64(self.watch.epoch).u64(self.watch.config_epoch);
        hash.bytes(self.current_primary().to_string().as_bytes());
        hash.flag(self.primary.down).flag(self.agreed_down);
        hash.len(self.replicas.len()).len(self.peers.len());
        let stage = self
            .failover
            .as_ref()
            .map(|failover| failover.stage as u64 + 1);
        hash.u64(stage.unwrap_or(0));
    }
}
