//! The view models of the Learn view's cluster picture that [`super::Cluster`] lacks: clients as
//! actors, and what is in flight.

use bytes::Bytes;

use units::Micros;

/// A shell, as a client of the cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClientActor {
    pub shell: String,
    /// The member that has its request or stream, or else the one that its endpoint names.
    pub member: Option<usize>,
    /// Whether it waits for a response or holds a stream.
    pub is_busy: bool,
    /// Whether its last command was interrupted.
    pub is_interrupted: bool,
    /// Whether its last command ended because no response came in time.
    pub has_timed_out: bool,
    pub messages: Vec<ClientMessage>,
}

/// A message between an actor and its member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientMessage {
    pub arrives: Micros,
    pub content: ClientContent,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientContent {
    Put {
        key: Bytes,
        value: Bytes,
    },
    /// Another request, by its etcdctl command if it is a common one.
    Request(Option<&'static str>),
    Response {
        is_error: bool,
    },
    /// A watch response: its first event and the number of events.
    Events {
        key: Bytes,
        is_delete: bool,
        count: usize,
    },
}

impl ClientContent {
    pub fn is_request(&self) -> bool {
        matches!(self, Self::Put { .. } | Self::Request(_))
    }
}

/// The quickest activity in the cluster that is worth watching.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Traffic {
    /// Nothing but heartbeats and pre-votes.
    #[default]
    Quiet,
    /// Members are copying entries, syncing them or voting.
    Members,
    /// A message is in flight between a client and a member.
    Clients,
}
