//! etcd and the Redis beside it: what clients were told is written, and who has it. Plain values;
//! see [`super`].

use bytes::Bytes;

use units::Micros;

/// Both sides.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Systems {
    pub etcd: System,
    pub redis: System,
}

/// One of them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct System {
    pub machines: Vec<SystemMachine>,
    /// What was written last comes first.
    pub promises: Vec<Promise>,
}

/// A server on one machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SystemMachine {
    /// The member's name, or the server's port.
    pub name: String,
    pub duty: Duty,
    /// How often it synced its files.
    pub syncs: u64,
}

/// What a server does now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Duty {
    /// Takes writes: a leader, a primary.
    Leads,
    Follows,
    /// Asks for votes.
    Stands,
    Down,
}

/// The last write of a key that a client was told of.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Promise {
    pub key: Bytes,
    /// What stood there then; none if it was deleted.
    pub value: Option<Bytes>,
    /// When the client was told.
    pub at: Micros,
    /// How long it waited for that.
    pub took: Micros,
    /// What each machine has there; none where nobody can say.
    pub held: Vec<Option<Holding>>,
}

/// What a machine has at a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Holding {
    pub value: Option<Bytes>,
    /// Whether it has that write, or one after it.
    pub has: bool,
}

impl Promise {
    /// Whether nobody has what a client was told is written.
    pub fn is_lost(&self) -> bool {
        let lacks =
            |holding: &Option<Holding>| holding.as_ref().is_some_and(|holding| !holding.has);
        self.held.iter().all(lacks)
    }
}
