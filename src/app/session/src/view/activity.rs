//! What clients got from the store: the outcomes of their requests, and the events of their watches.

use bytes::Bytes;
use etcd::api::Error;

use super::WatchRow;

/// How a write ended. A committed log entry can still fail when it is applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RequestOutcome {
    Applied,
    /// The write changed nothing. Holds the error, if a client has received it.
    Rejected(Option<Error>),
    /// The client got this error, but the store changed. etcd does that with a write that is found
    /// to exceed the quota only when it is applied.
    AppliedWithError(Error),
    DeletedNothing,
    /// A transaction ran its success branch or its failure branch.
    Branch {
        succeeded: bool,
        has_changes: bool,
    },
    /// The client got no definite result, and no member had applied the write by then.
    Unknown,
}

/// The client activity that the store diagram draws over a [`crate::model::StoreModel`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoreActivity {
    pub watches: Vec<WatchLane>,
    /// The outcome of the latest write, until the store changes again.
    pub outcome: Option<RequestOutcome>,
    /// The result of the latest `etcdctl get`, until the next request or change.
    pub read: Option<ReadResult>,
    /// Whether the newest revision is a lease expiry of the last few seconds.
    pub has_recent_expiry: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ReadResult {
    /// The number of keys returned.
    pub count: usize,
    /// The first keys returned, each with its `mod_revision`.
    pub versions: Vec<(Bytes, u64)>,
}

/// One client's successive watches of the same keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WatchLane {
    /// The name of the client's shell. Empty for an external client.
    pub shell: String,
    pub watch: WatchRow,
    pub status: WatchStatus,
    /// The store's revision when each connection opened and, unless it is open, when it closed.
    pub connections: Vec<(u64, Option<u64>)>,
    /// The revisions in the window that changed a watched key, oldest first.
    pub events: Vec<LaneEvent>,
    /// Whether the job that watches gets no answers.
    pub is_stalled: bool,
    /// The last revision that the client received, if a fault keeps later events from it.
    pub stuck_at: Option<u64>,
    /// The revision from which a new watch misses no event, or `None` if this one never connected.
    pub resume_revision: Option<u64>,
    /// Whether the client reconnected before its first event, and so got the revision before its start.
    pub has_resumed_at_its_start: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WatchStatus {
    Connected,
    /// The client library is looking for a member, and will resume the watch by itself.
    Connecting,
    Ended,
    /// etcd canceled the watch, which needed the revision `wanted` when only `oldest` and later
    /// ones were left.
    Compacted {
        wanted: u64,
        oldest: u64,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LaneEvent {
    pub revision: u64,
    /// Whether the revision's first change to a watched key is a deletion.
    pub is_delete: bool,
    pub delivery: EventDelivery,
    /// The number of events in the revision, if the tag is to show it.
    pub count: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventDelivery {
    Live,
    /// The client received the event from history, on a connection that opened after the change.
    Replayed,
    /// The watch is running, and has yet to receive the event.
    Pending,
    /// The watch ended before the event, or started after it.
    Missed,
}
