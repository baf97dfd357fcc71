//! One member's watchers, and the delivery of events to them. This module does not depend on
//! connections or clocks: the server calls it for every revision and at etcd's intervals, and sends
//! the responses that it returns.
//!
//! As in etcd's watchable store, there are three groups. Synced watchers get each revision as soon
//! as it is applied ([`Hub::notify`]). Unsynced watchers read the history in batches, every
//! [`SYNC_INTERVAL`] ([`Hub::sync`]). Victims wait for a blocked stream ([`Hub::retry`]).
//!
//! The events of one revision are never split, unless the client requested fragments. Events are
//! never dropped, but a watcher that falls behind a compaction is canceled.

mod deliver;
mod watcher;

#[cfg(test)]
mod tests;

use bytes::Bytes;

use self::watcher::start_key;
pub use self::watcher::{Group, Watcher, WatcherId};
use super::{
    api::{Event, ResponseHeader, WatchCreateRequest, WatchResponse},
    store::Store,
};
use units::{Map, Micros, Set, StateHash};

/// The interval at which unsynced watchers are sent past events.
pub const SYNC_INTERVAL: Micros = Micros::from_ms(100);
/// The maximum number of unsynced watchers served in one round.
pub const WATCHERS_PER_SYNC: usize = 512;
/// The maximum number of revisions sent to an unsynced watcher in one batch.
pub const REVISIONS_PER_BATCH: usize = 1_000;
/// The watch ID in responses that do not belong to a specific watcher.
const NO_WATCHER: i64 = -1;

/// Identifies a client's watch stream. The server assigns the ID.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct StreamId(pub u64);

/// A watch response and the stream to send it on. The response header holds only the revision,
/// which is 0 where etcd sends none. The server adds the cluster ID, the member ID and the term.
#[derive(Clone, Debug, PartialEq)]
pub struct Delivery {
    pub stream: StreamId,
    pub response: WatchResponse,
}

/// All watchers of one member, indexed by group.
#[derive(Clone, Debug, Default)]
pub struct Hub {
    watchers: Map<WatcherId, Watcher>,
    /// The synced watchers of single keys, by key.
    key_watchers: Map<Bytes, Set<WatcherId>>,
    /// The synced watchers of key ranges, by start key and range end.
    range_watchers: Map<(Bytes, Bytes), Set<WatcherId>>,
    /// The unsynced watchers, in the order in which they are served.
    unsynced: Map<u64, WatcherId>,
    /// The undelivered events of each victim (a watcher on a blocked stream).
    victims: Map<WatcherId, Vec<Event>>,
    /// The streams that currently can't accept responses.
    blocked: Set<StreamId>,
    /// The next watch ID to assign on each stream.
    next_ids: Map<StreamId, i64>,
    next_ticket: u64,
    /// The size at which a response is split if the watcher requested fragments. `None` stands for
    /// etcd's default.
    fragment_bytes: Option<usize>,
}

impl Hub {
    /// Creates a hub with no watchers.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    pub(crate) fn with_fragment_bytes(bytes: usize) -> Self {
        Self {
            fragment_bytes: Some(bytes),
            ..Self::default()
        }
    }

    /// Creates a watcher and returns the `created` response. If the request is invalid, the
    /// response is also marked as canceled and gives the reason.
    pub fn create(
        &mut self,
        stream: StreamId,
        request: &WatchCreateRequest,
        store: &Store,
    ) -> WatchResponse {
        let id = match self.allocate_watch_id(stream, request) {
            Ok(id) => id,
            Err(reason) => {
                return WatchResponse {
                    created: true,
                    canceled: true,
                    cancel_reason: reason.to_owned(),
                    ..empty_response(NO_WATCHER, store)
                };
            }
        };
        let current = store.revision().cast_signed();
        let start = request.start_revision;
        let watcher_id = (stream, id);
        if start == 0 || start > current {
            let next = start.max(current + 1);
            self.watchers
                .insert(watcher_id, Watcher::new(request, next, Group::Synced));
            self.add_to_synced_group(watcher_id);
        } else {
            let watcher = Watcher::new(request, start, Group::Synced);
            self.watchers.insert(watcher_id, watcher);
            self.add_to_unsynced_group(watcher_id);
        }
        WatchResponse {
            created: true,
            ..empty_response(id, store)
        }
    }

    /// Validates a create request and returns the new watcher's ID, or etcd's reason for rejecting
    /// it.
    fn allocate_watch_id(
        &mut self,
        stream: StreamId,
        request: &WatchCreateRequest,
    ) -> Result<i64, &'static str> {
        let (key, end) = (start_key(request), &request.range_end);
        if !end.is_empty() && end[..] != b"\0"[..] && key >= *end {
            return Err("mvcc: watcher range is empty");
        }
        if request.watch_id != 0 {
            let taken = self.watchers.contains_key(&(stream, request.watch_id));
            let duplicate = "mvcc: duplicate watch ID provided on the WatchStream";
            return if taken {
                Err(duplicate)
            } else {
                Ok(request.watch_id)
            };
        }
        let mut id = self.next_ids.get(&stream).copied().unwrap_or(0);
        while self.watchers.contains_key(&(stream, id)) {
            id += 1;
        }
        self.next_ids.insert(stream, id + 1);
        Ok(id)
    }

    /// Cancels a watcher at its client's request. Returns the response, or `None` if the watcher
    /// does not exist.
    pub fn cancel(&mut self, stream: StreamId, id: i64, store: &Store) -> Option<WatchResponse> {
        self.remove((stream, id))?;
        Some(WatchResponse {
            canceled: true,
            ..empty_response(id, store)
        })
    }

    /// Removes a stream and all its watchers.
    pub fn close(&mut self, stream: StreamId) {
        for watcher_id in self.watcher_ids_on(stream) {
            self.remove(watcher_id);
        }
        self.next_ids.remove(&stream);
        self.blocked.remove(&stream);
    }

    /// Returns the streams that have at least one watcher, sorted by ID.
    pub fn streams(&self) -> Vec<StreamId> {
        let mut streams: Vec<_> = self.watchers.keys().map(|(stream, _)| *stream).collect();
        streams.dedup();
        streams
    }

    /// Builds the response to a progress request, which reports the current revision to all
    /// watchers of a stream. 3.5.1 sends it even if they are not synced.
    pub fn progress_response(&self, store: &Store) -> WatchResponse {
        empty_response(NO_WATCHER, store)
    }

    /// Whether a stream has watchers, all of them are synced, and none starts at a future revision.
    pub fn is_stream_synced(&self, stream: StreamId, store: &Store) -> bool {
        let revision = store.revision().cast_signed();
        let watcher_ids = self.watcher_ids_on(stream);
        let watchers = watcher_ids
            .iter()
            .filter_map(|watcher_id| self.watchers.get(watcher_id));
        let is_unsynced_or_future =
            |watcher: &Watcher| watcher.group != Group::Synced || watcher.start > revision;
        !watcher_ids.is_empty() && !watchers.into_iter().any(is_unsynced_or_future)
    }

    /// Whether the store has reached a watcher's start revision.
    pub fn has_started(&self, watcher_id: WatcherId, store: &Store) -> bool {
        let watcher = self.watchers.get(&watcher_id);
        watcher.is_some_and(|watcher| watcher.start <= store.revision().cast_signed())
    }

    /// Returns the periodic progress notifications for one stream. A watcher gets one if it asked
    /// for them, is synced, and received no events in the last
    /// [`Flags::watch_progress`](crate::Flags::watch_progress) interval.
    pub fn progress_notifications(&mut self, stream: StreamId, store: &Store) -> Vec<Delivery> {
        let mut out = Vec::new();
        let blocked = self.blocked.contains(&stream);
        for watcher_id in self.watcher_ids_on(stream) {
            let Some(watcher) = self.watchers.get_mut(&watcher_id) else {
                continue;
            };
            let Some(idle) = &mut watcher.idle else {
                continue;
            };
            let idle = std::mem::replace(idle, true);
            if idle && watcher.group == Group::Synced && !blocked {
                out.push(Delivery {
                    stream,
                    response: empty_response(watcher_id.1, store),
                });
            }
        }
        out
    }

    /// Iterates over all watchers, sorted by stream and watch ID.
    pub fn iter(&self) -> impl Iterator<Item = (WatcherId, &Watcher)> {
        self.watchers
            .iter()
            .map(|(&watcher_id, watcher)| (watcher_id, watcher))
    }

    /// Returns the number of watchers.
    pub fn len(&self) -> usize {
        self.watchers.len()
    }

    /// Whether there are no watchers.
    pub fn is_empty(&self) -> bool {
        self.watchers.is_empty()
    }

    /// Returns the number of unsynced watchers. While some remain and each round reduces their
    /// number, etcd starts the next round immediately.
    pub fn unsynced(&self) -> usize {
        self.unsynced.len()
    }

    /// Returns the number of victims, which are watchers waiting for a blocked stream.
    pub fn victims(&self) -> usize {
        self.victims.len()
    }

    /// Adds the state of all watchers to `hash`, in time linear in their number.
    pub fn hash_into(&self, hash: &mut StateHash) {
        hash.len(self.watchers.len())
            .u64(self.next_ticket)
            .len(self.blocked.len());
        for ((stream, id), watcher) in &self.watchers {
            watcher.hash_into(hash.u64(stream.0).i64(*id));
        }
        for (stream, id) in &self.next_ids {
            hash.u64(stream.0).i64(*id);
        }
    }

    fn watcher_ids_on(&self, stream: StreamId) -> Vec<WatcherId> {
        let watcher_ids = self.watchers.iter_from(&(stream, i64::MIN));
        let watcher_ids = watcher_ids.map(|(&watcher_id, _)| watcher_id);
        watcher_ids
            .take_while(|watcher_id| watcher_id.0 == stream)
            .collect()
    }

    fn remove(&mut self, watcher_id: WatcherId) -> Option<Watcher> {
        self.leave_group(watcher_id);
        self.watchers.remove(&watcher_id)
    }

    /// Removes a watcher from the index of its current group.
    fn leave_group(&mut self, watcher_id: WatcherId) {
        let Some(watcher) = self.watchers.get(&watcher_id) else {
            return;
        };
        match watcher.group {
            Group::Unsynced(ticket) => {
                self.unsynced.remove(&ticket);
            }
            Group::Victim => {
                self.victims.remove(&watcher_id);
            }
            Group::Synced if watcher.range_end.is_empty() => {
                remove_from_index(&mut self.key_watchers, &watcher.key, &watcher_id);
            }
            Group::Synced => {
                let range = (watcher.key.clone(), watcher.range_end.clone());
                remove_from_index(&mut self.range_watchers, &range, &watcher_id);
            }
        }
    }

    fn add_to_synced_group(&mut self, watcher_id: WatcherId) {
        let Some(watcher) = self.watchers.get_mut(&watcher_id) else {
            return;
        };
        watcher.group = Group::Synced;
        let (key, end) = (watcher.key.clone(), watcher.range_end.clone());
        if end.is_empty() {
            self.key_watchers
                .get_or_insert_default(key)
                .insert(watcher_id);
        } else {
            self.range_watchers
                .get_or_insert_default((key, end))
                .insert(watcher_id);
        }
    }

    fn add_to_unsynced_group(&mut self, watcher_id: WatcherId) {
        let ticket = self.next_ticket;
        let Some(watcher) = self.watchers.get_mut(&watcher_id) else {
            return;
        };
        watcher.group = Group::Unsynced(ticket);
        self.next_ticket += 1;
        self.unsynced.insert(ticket, watcher_id);
    }

    fn add_to_victim_group(&mut self, watcher_id: WatcherId, events: Vec<Event>) {
        let Some(watcher) = self.watchers.get_mut(&watcher_id) else {
            return;
        };
        watcher.group = Group::Victim;
        self.victims.insert(watcher_id, events);
    }
}

/// Builds a watch response that contains only the watch ID and the store's current revision.
fn empty_response(watch_id: i64, store: &Store) -> WatchResponse {
    let header = Some(header(store.revision().cast_signed()));
    WatchResponse {
        header,
        watch_id,
        ..WatchResponse::default()
    }
}

fn header(revision: i64) -> ResponseHeader {
    ResponseHeader {
        revision,
        ..ResponseHeader::default()
    }
}

fn remove_from_index<K: Ord + Clone>(
    index: &mut Map<K, Set<WatcherId>>,
    key: &K,
    watcher_id: &WatcherId,
) {
    let Some(watcher_ids) = index.get_mut(key) else {
        return;
    };
    watcher_ids.remove(watcher_id);
    if watcher_ids.is_empty() {
        index.remove(key);
    }
}
