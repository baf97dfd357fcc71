//! What processes say to each other, and where they are. It must not know how words travel.
//!
//! Redis has a connection for each pair; here, messages of one pair come in their order, or get
//! lost. What was lost of a stream is sent again, as TCP would.

use std::{fmt, sync::Arc};

use bytes::Bytes;

use super::{commands::Words, data::Data};
use units::Rng;

/// Where a process listens.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Address {
    pub host: Bytes,
    pub port: u16,
}

impl Address {
    /// `host:port`.
    pub fn new(host: &str, port: u16) -> Self {
        let host = Bytes::copy_from_slice(host.as_bytes());
        Self { host, port }
    }

    /// `host port`.
    pub(super) fn spaced(&self) -> String {
        format!("{} {}", String::from_utf8_lossy(&self.host), self.port)
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", String::from_utf8_lossy(&self.host), self.port)
    }
}

/// Who a process is, or which history its data has: 160 bits of chance.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Id([u64; 3]);

impl Id {
    /// The id that stands for none.
    pub const NONE: Self = Self([0; 3]);

    pub(super) const fn draw(rng: &mut Rng) -> Self {
        Self([rng.next_u64(), rng.next_u64(), rng.next_u64() >> 32])
    }
}

impl fmt::Display for Id {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}{:016x}{:08x}", self.0[0], self.0[1], self.0[2])
    }
}

/// One message from a process to another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Message {
    /// A replica asks for what comes after this place of this history.
    Psync {
        history: Id,
        offset: u64,
    },
    /// A replica has the stream up to here (`REPLCONF ACK`).
    Ack(u64),
    /// Everything, because the history is another or too much is missing.
    FullResync {
        history: Id,
        offset: u64,
        data: Data,
    },
    /// The stream goes on where the replica is; the history may have a new name.
    Continue {
        history: Id,
    },
    /// Commands of the stream, the first of which begins at this offset.
    Stream {
        from: u64,
        commands: Vec<Words>,
    },
    /// The sender has no such connection, or ends it.
    Closed,

    /// A sentinel asks whether a process answers.
    Ping,
    Pong,
    /// A sentinel asks a server for its `INFO`.
    AskInfo,
    Info(Arc<ServerInfo>),
    /// A sentinel makes the server a replica of this one, or a primary; it writes that to its
    /// configuration and ends its clients' connections.
    Reconfigure(Option<Address>),
    /// What sentinels tell each other through the servers that they watch.
    Hello(Arc<Hello>),
    /// A sentinel asks another whether the primary is down, and for its vote if it stands itself.
    AskDown {
        primary: Address,
        epoch: u64,
        candidate: Option<Id>,
    },
    /// The answer: whether it is down, and who got the vote in which epoch.
    Down {
        primary: Address,
        down: bool,
        vote: Option<(Id, u64)>,
    },
}

/// What a sentinel reads of a server's `INFO`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerInfo {
    pub run_id: Id,
    /// Whom it follows, if it is a replica.
    pub primary: Option<Address>,
    /// How long a replica has been without its primary; zero with it.
    pub link_down_ms: u64,
    pub offset: u64,
    pub priority: u32,
    /// A primary's replicas.
    pub replicas: Vec<Address>,
}

/// A sentinel's greeting: who it is, and where it believes the primary to be.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hello {
    pub sentinel: Address,
    pub id: Id,
    pub epoch: u64,
    /// The name under which the primary is watched.
    pub name: Bytes,
    pub primary: Address,
    /// The epoch that made it the primary.
    pub config_epoch: u64,
}
