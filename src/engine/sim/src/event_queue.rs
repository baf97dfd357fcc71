//! The event queue. Events run in time order, and events with the same time run in the order in
//! which they were scheduled.

use std::{cmp::Ordering, collections::BinaryHeap};

use super::{
    Packet, client::Owner, client_conn::ClientKey, keepalive::KeepaliveTarget,
    redis_processes::RedisEvent,
};
use etcd::{
    CallKey, StreamKey,
    api::{self, StreamRequest, StreamResponse},
};
use units::{Arrange, Micros};

/// Identifies one run of a member's process. `epoch` changes with each restart, and events for an
/// earlier epoch are ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Process {
    pub(super) member: usize,
    pub(super) epoch: u32,
}

/// An event that can be scheduled in the simulation.
#[derive(Clone, Debug)]
pub(super) enum Event {
    /// A member's Raft ticker fires.
    Tick(Process),
    /// The single buffered tick that a frozen process receives when it resumes.
    LateTick(Process),
    /// A packet from one member arrives at another.
    Deliver(Box<Packet>),
    /// A link's wait for a lost packet ends.
    Retransmission { from: usize, to: usize },
    /// The sender of a packet learns that the peer refused the connection.
    Refused { at: Process, peer: usize },
    /// The sender of a snapshot learns whether it arrived.
    SnapshotSent {
        at: Process,
        peer: usize,
        arrived: bool,
    },
    /// A sync of the write-ahead log completes.
    Synced(Process),
    /// The apply delay has elapsed, so the member applies its next batch of committed entries.
    Applied(Process),
    /// The backend's batch interval ends.
    BackendCommit(Process),
    /// A slow disk finishes writing the backend's batch.
    BackendSaved(Process),
    /// The lessor checks for expired leases.
    LeaseLoop(Process),
    /// The compactor wakes up. Holds the time for which it was scheduled.
    Compactor(Process, Micros),
    /// The server sends past events to its unsynced watchers.
    WatchLoop(Process),
    /// A starting member fast-forwards its election timer once it has connected to its peers
    /// (`adjustTicks`).
    SkipTicks(Process),
    /// The process of a removed member exits.
    Gone(Process),
    /// A process performs the next step of its graceful shutdown.
    Stop(Process),
    /// A graceful shutdown times out, and the process is killed.
    StopLate(Process),
    /// The leader's query for the versions of all members finishes.
    Versions(Process),
    /// A client call arrives at the member chosen for it.
    CallArrives {
        call: CallKey,
        attempt: u32,
        to: Process,
    },
    /// The response to a call arrives at the client.
    AnswerArrives {
        call: CallKey,
        attempt: u32,
        result: Box<Result<api::Response, api::Error>>,
    },
    /// The backend commit that a member's response had to wait for has finished.
    Unlocked {
        at: Process,
        call: CallKey,
        response: Box<api::Response>,
    },
    /// A persistent client dials the endpoints whose backoff has ended.
    Redial(ClientKey),
    /// A client retries a call.
    CallRetry { call: CallKey, attempt: u32 },
    /// The earliest call deadline is reached. The event is ignored if another deadline event has
    /// superseded it.
    Deadline { at: Micros },
    /// A client's message on a stream arrives at the member.
    StreamUp {
        stream: StreamKey,
        to: Process,
        request: Box<StreamRequest>,
    },
    /// A member learns that the client has stopped reading a stream, or has caught up again.
    StreamBlocked {
        stream: StreamKey,
        to: Process,
        is_blocked: bool,
    },
    /// A member learns that the client has closed a stream.
    StreamGone { stream: StreamKey, to: Process },
    /// A member's message on a stream arrives at the client.
    StreamDown {
        stream: StreamKey,
        connection: u32,
        response: Box<StreamResponse>,
    },
    /// A client learns that the member has closed a stream.
    StreamClosed {
        stream: StreamKey,
        connection: u32,
        error: api::Error,
    },
    /// The progress notification timer of a watch stream fires.
    Progress { stream: StreamKey, at: Process },
    /// A client tries to reopen a broken stream.
    StreamRetry { stream: StreamKey, connection: u32 },
    /// A client's keepalive ping to a frozen process times out.
    Silence {
        process: Process,
        frozen: Micros,
        waiting: KeepaliveTarget,
    },
    /// An event for the Redis processes that run alongside the members.
    Redis(Box<RedisEvent>),
    /// A timer set by a client job fires.
    Timer {
        owner: Owner,
        timer: u32,
        number: u64,
    },
}

/// Whether a simulation step did anything worth showing to the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Happened {
    /// The step was routine, such as an idle tick, a periodic check that found nothing, or an
    /// obsolete event.
    Nothing,
    /// The step had an effect that is worth showing.
    Something,
}

impl Event {
    /// Whether this event delivers a client's call or stream message to a member.
    pub(super) const fn is_client_request(&self) -> bool {
        matches!(self, Self::CallArrives { .. } | Self::StreamUp { .. })
    }
}

#[derive(Clone, Debug)]
struct ScheduledEvent {
    at: Micros,
    sequence: u64,
    event: Event,
}

impl PartialEq for ScheduledEvent {
    fn eq(&self, other: &Self) -> bool {
        self.sequence == other.sequence
    }
}

impl Eq for ScheduledEvent {}

impl Ord for ScheduledEvent {
    /// Compares in reverse, so that the max-heap yields the earliest event first.
    fn cmp(&self, other: &Self) -> Ordering {
        (other.at, other.sequence).cmp(&(self.at, self.sequence))
    }
}

impl PartialOrd for ScheduledEvent {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct EventQueue {
    heap: BinaryHeap<ScheduledEvent>,
    sequence: u64,
}

impl EventQueue {
    pub(super) fn schedule(&mut self, at: Micros, event: Event) {
        self.sequence += 1;
        self.heap.push(ScheduledEvent {
            at,
            sequence: self.sequence,
            event,
        });
    }

    pub(super) fn next_event_time(&self) -> Option<Micros> {
        self.heap.peek().map(|planned| planned.at)
    }

    pub(super) fn pop(&mut self) -> Option<(Micros, Event)> {
        self.heap.pop().map(|planned| (planned.at, planned.event))
    }

    /// Removes and returns the in-flight packet with this ID, regardless of its arrival time.
    pub(super) fn remove_packet(&mut self, id: u64) -> Option<Box<Packet>> {
        let is_target = |event: &Event| matches!(event, Event::Deliver(packet) if packet.id == id);
        if !self.events().any(|(_, event)| is_target(event)) {
            return None;
        }
        let mut planned = std::mem::take(&mut self.heap).into_vec();
        let index = planned
            .iter()
            .position(|planned| is_target(&planned.event))?;
        let taken = planned.swap_remove(index);
        self.heap = planned.into();
        match taken.event {
            Event::Deliver(packet) => Some(packet),
            _ => None,
        }
    }

    /// Removes all events that match a predicate and returns them with their times, earliest first.
    pub(super) fn remove_matching(
        &mut self,
        predicate: impl Fn(&Event) -> bool,
    ) -> Vec<(Micros, Event)> {
        let planned = std::mem::take(&mut self.heap).into_vec();
        let (mut taken, remaining): (Vec<_>, Vec<_>) = planned
            .into_iter()
            .partition(|planned| predicate(&planned.event));
        self.heap = remaining.into();
        taken.sort_unstable_by_key(|planned| (planned.at, planned.sequence));
        let taken = taken.into_iter();
        taken.map(|planned| (planned.at, planned.event)).collect()
    }

    /// Iterates over all scheduled events and their times, in no particular order.
    pub(super) fn events(&self) -> impl Iterator<Item = (Micros, &Event)> {
        self.heap.iter().map(|planned| (planned.at, &planned.event))
    }

    /// Returns the time and sequence number of every scheduled event, earliest first.
    pub(super) fn sorted_schedule(&self) -> Vec<(Micros, u64)> {
        let mut schedule: Vec<_> = self.heap.iter().map(|p| (p.at, p.sequence)).collect();
        schedule.arrange();
        schedule
    }
}
