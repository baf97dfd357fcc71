//! What every process takes and gives, be it a server or a sentinel. It must not know what either
//! makes of it.

use bytes::Bytes;

use super::{Address, Disk, Message, Reply, Sentinel, Server, Snapshot, Write};
use units::{Micros, StateHash};

/// A client's connection; unique in the world.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ClientKey(pub u64);

/// What a process is told.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    /// A client sent a command.
    Request(ClientKey, Vec<Bytes>),
    /// A client's connection is gone.
    ClientGone(ClientKey),
    /// A message from the process that listens there.
    Peer(Address, Message),
    /// Nobody listens there: a message was refused, or the process ended.
    PeerGone(Address),
    /// The append-only file is synced up to here, as [`Output::Sync`] asked.
    Synced(u64),
    /// The snapshot that [`Output::Save`] asked for is written.
    Saved,
    /// It is as late as [`Process::next_timer`] said, or later.
    Timer,
}

/// What a process wants done.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Output {
    /// Answer a client; subscribers get answers that they did not ask for.
    Reply(ClientKey, Reply),
    /// End a client's connection.
    Close(ClientKey),
    /// Send a message to who listens there.
    Send(Address, Message),
    /// Give this to [`Disk::write`] now.
    Write(Write),
    /// Sync the append-only file; then tell [`Disk::synced`] and give [`Input::Synced`], both with
    /// this number.
    Sync(u64),
    /// Its log says this; of servers, what is about replication.
    Event(String),
    /// Write a snapshot of this; once done, [`Write::Snapshot`] and [`Input::Saved`].
    Save(Snapshot),
}

/// What a process starts from.
#[derive(Clone, Debug)]
pub struct Start<'a> {
    /// Where it listens.
    pub address: Address,
    pub now: Micros,
    /// Wall clock less virtual time.
    pub clock: Micros,
    /// Seed of its ids.
    pub seed: u64,
    /// What an earlier process left, or nothing but settings.
    pub disk: &'a Disk,
}

/// A process of either kind.
#[derive(Clone, Debug)]
pub enum Process {
    Server(Box<Server>),
    Sentinel(Box<Sentinel>),
}

impl Process {
    /// Starts a sentinel where the disk has something to watch, and a server elsewhere. Its first
    /// timer is due at once.
    pub fn new(start: Start<'_>) -> Self {
        match Sentinel::new(start.clone()) {
            Some(sentinel) => Self::Sentinel(Box::new(sentinel)),
            None => Self::Server(Box::new(Server::new(start))),
        }
    }

    /// Takes an input and adds to `outputs` what follows from it, to be done in this order.
    pub fn step(&mut self, now: Micros, input: Input, outputs: &mut Vec<Output>) {
        match self {
            Self::Server(server) => server.step(now, input, outputs),
            Self::Sentinel(sentinel) => sentinel.step(now, input, outputs),
        }
    }

    /// When [`Input::Timer`] is due; at once, if that moment is over.
    pub fn next_timer(&self) -> Micros {
        match self {
            Self::Server(server) => server.next_timer(),
            Self::Sentinel(sentinel) => sentinel.next_timer(),
        }
    }

    /// Folds in what makes this process differ from another.
    pub fn fold(&self, hash: &mut StateHash) {
        match self {
            Self::Server(server) => server.fold(hash),
            Self::Sentinel(sentinel) => sentinel.fold(hash),
        }
    }
}
