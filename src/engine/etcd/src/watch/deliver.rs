//! Delivers events to watchers: live, from the history, and as retries after a stream was blocked.

use prost::Message;

use super::{
    Delivery, Group, Hub, REVISIONS_PER_BATCH, StreamId, WATCHERS_PER_SYNC, Watcher, WatcherId,
    header,
};
use crate::{
    api::{Event, EventType, WatchResponse},
    store::{Change, Store},
};
use units::Map;

/// etcd's default request size limit plus the gRPC overhead.
const DEFAULT_FRAGMENT_BYTES: usize = 1_536 * 1_024 + 512 * 1_024;

impl Hub {
    /// Returns the responses for synced watchers after `store` has created revision `main`.
    /// Watchers whose events can't be sent because their stream is blocked become victims.
    pub fn notify(&mut self, store: &Store, main: u64) -> Vec<Delivery> {
        if self.key_watchers.is_empty() && self.range_watchers.is_empty() {
            return Vec::new();
        }
        let revision = main.cast_signed();
        let mut batches: Map<WatcherId, Vec<Event>> = Map::new();
        for change in store.changes_in_revision_range(main..=main) {
            for watcher_id in self.synced_watchers_of(change.key()) {
                batches
                    .get_or_insert_default(watcher_id)
                    .push(change.event());
            }
        }
        let mut out = Vec::new();
        while let Some((watcher_id, events)) = batches.pop_first() {
            if self
                .watchers
                .get(&watcher_id)
                .is_none_or(|watcher| watcher.next > revision)
            {
                continue;
            }
            if let Err(events) = self.send_events(watcher_id, events, revision, store, &mut out) {
                self.leave_group(watcher_id);
                self.set_next_revision(watcher_id, revision + 1);
                self.add_to_victim_group(watcher_id, events);
            }
        }
        out
    }

    fn synced_watchers_of<'a>(
        &'a self,
        key: &'a [u8],
    ) -> impl Iterator<Item = WatcherId> + use<'a> {
        let ranges = self
            .range_watchers
            .iter()
            .take_while(move |((first, _), _)| first[..] <= *key)
            .filter(move |((first, end), _)| crate::store::in_range(first, end, key));
        let watcher_ids = self
            .key_watchers
            .get(key)
            .into_iter()
            .chain(ranges.map(|(_, watcher_ids)| watcher_ids));
        watcher_ids.flat_map(|watcher_ids| watcher_ids.iter().copied())
    }

    /// Serves the unsynced watchers, longest waiting first. Each gets its next batch of past events
    /// with the store's current revision in the header, or a compaction notice if those events are
    /// gone.
    pub fn sync(&mut self, store: &Store) -> Vec<Delivery> {
        let chosen: Vec<WatcherId> = self
            .unsynced
            .values()
            .take(WATCHERS_PER_SYNC)
            .copied()
            .collect();
        let mut out = Vec::new();
        for watcher_id in chosen {
            self.sync_watcher(watcher_id, store, &mut out);
        }
        out
    }

    fn sync_watcher(&mut self, watcher_id: WatcherId, store: &Store, out: &mut Vec<Delivery>) {
        let Some(watcher) = self.watchers.get(&watcher_id) else {
            return;
        };
        if watcher.next < store.compacted() {
            if !self.blocked.contains(&watcher_id.0) {
                self.remove(watcher_id);
                out.push(compacted_response(watcher_id, store));
            }
            return;
        }
        let current = store.revision().cast_signed();
        let (events, resume_at) = next_history_batch(watcher, store);
        let next = resume_at.unwrap_or_else(|| watcher.next.max(current + 1));
        self.leave_group(watcher_id);
        self.set_next_revision(watcher_id, next);
        match self.send_events(watcher_id, events, current, store, out) {
            Err(events) => self.add_to_victim_group(watcher_id, events),
            Ok(()) if resume_at.is_some() => self.add_to_unsynced_group(watcher_id),
            Ok(()) => self.add_to_synced_group(watcher_id),
        }
    }

    /// Marks a stream as unable to accept responses, like a full channel in etcd.
    pub fn block(&mut self, stream: StreamId) {
        self.blocked.insert(stream);
    }

    /// Lets a stream accept responses again. Its undelivered events are sent by the next
    /// [`Hub::retry`].
    pub fn unblock(&mut self, stream: StreamId) {
        self.blocked.remove(&stream);
    }

    /// Retries sending the pending events of victims, which are watchers whose stream was blocked.
    /// After a successful send, a watcher becomes unsynced if it has missed later revisions, and
    /// synced otherwise.
    pub fn retry(&mut self, store: &Store) -> Vec<Delivery> {
        let mut out = Vec::new();
        let mut victims = self.victims.clone();
        while let Some((watcher_id, events)) = victims.pop_first() {
            let Some(next) = self.watchers.get(&watcher_id).map(|watcher| watcher.next) else {
                continue;
            };
            if self
                .send_events(watcher_id, events, next - 1, store, &mut out)
                .is_err()
            {
                continue;
            }
            self.leave_group(watcher_id);
            if next <= store.revision().cast_signed() {
                self.add_to_unsynced_group(watcher_id);
            } else {
                self.add_to_synced_group(watcher_id);
            }
        }
        out
    }

    /// Marks all synced watchers as unsynced after a snapshot was installed, so that they catch up
    /// from the history. The argument is the store's revision before the snapshot.
    pub fn restore(&mut self, previous_revision: u64) {
        let watcher_ids: Vec<WatcherId> = self
            .iter()
            .filter(|(_, watcher)| watcher.group == Group::Synced)
            .map(|(watcher_id, _)| watcher_id)
            .collect();
        for watcher_id in watcher_ids {
            let Some(next) = self.watchers.get(&watcher_id).map(|watcher| watcher.next) else {
                continue;
            };
            self.leave_group(watcher_id);
            self.set_next_revision(watcher_id, next.max(previous_revision.cast_signed() + 1));
            self.add_to_unsynced_group(watcher_id);
        }
    }

    fn set_next_revision(&mut self, watcher_id: WatcherId, next: i64) {
        if let Some(watcher) = self.watchers.get_mut(&watcher_id) {
            watcher.next = next;
        }
    }

    /// Sends the events that pass the watcher's filters, if there are any. If the stream is
    /// blocked, returns those events as the error.
    fn send_events(
        &mut self,
        watcher_id: WatcherId,
        mut events: Vec<Event>,
        revision: i64,
        store: &Store,
        out: &mut Vec<Delivery>,
    ) -> Result<(), Vec<Event>> {
        let Some(watcher) = self.watchers.get_mut(&watcher_id) else {
            return Ok(());
        };
        events.retain(|event| watcher.passes_filters(event));
        if events.is_empty() {
            return Ok(());
        }
        if self.blocked.contains(&watcher_id.0) {
            return Err(events);
        }
        if watcher.prev_kv {
            for event in &mut events {
                add_prev_kv(event, store);
            }
        }
        if let Some(idle) = &mut watcher.idle {
            *idle = false;
        }
        let (header, watch_id) = (Some(header(revision)), watcher_id.1);
        let response = WatchResponse {
            header,
            watch_id,
            events,
            ..WatchResponse::default()
        };
        let limit = if watcher.fragment {
            self.fragment_bytes.unwrap_or(DEFAULT_FRAGMENT_BYTES)
        } else {
            usize::MAX
        };
        let parts = split_into_fragments(response, limit).into_iter();
        out.extend(parts.map(|response| Delivery {
            stream: watcher_id.0,
            response,
        }));
        Ok(())
    }
}

/// Builds the response that tells a watcher that its next revision was compacted. As in etcd, the
/// header has no revision.
fn compacted_response(watcher_id: WatcherId, store: &Store) -> Delivery {
    let (stream, watch_id) = watcher_id;
    let compact_revision = store.compacted();
    let response = WatchResponse {
        header: Some(header(0)),
        watch_id,
        canceled: compact_revision != 0,
        compact_revision,
        ..WatchResponse::default()
    };
    Delivery { stream, response }
}

/// Returns a watcher's next past events, from at most [`REVISIONS_PER_BATCH`] revisions, and the
/// first revision of the following batch if there is one.
fn next_history_batch(watcher: &Watcher, store: &Store) -> (Vec<Event>, Option<i64>) {
    let Ok(from) = u64::try_from(watcher.next) else {
        return (Vec::new(), None);
    };
    if watcher.range_end.is_empty() {
        let mut changes: Vec<Change<'_>> = store
            .changes_newest_first(&watcher.key, store.revision())
            .take_while(|change| change.revision().main >= from)
            .collect();
        changes.reverse();
        collect_event_batch(changes.into_iter())
    } else {
        let changes = store.changes_in_revision_range(from..=store.revision());
        collect_event_batch(changes.filter(|change| watcher.watches(change.key())))
    }
}

/// Collects one batch of events, skipping compacted changes. Also returns the first revision that
/// did not fit, if any.
fn collect_event_batch<'a>(changes: impl Iterator<Item = Change<'a>>) -> (Vec<Event>, Option<i64>) {
    let (mut events, mut revisions, mut last) = (Vec::new(), 0, 0);
    for change in changes.filter(|change| !change.is_compacted()) {
        let main = change.revision().main;
        if main != last {
            if revisions == REVISIONS_PER_BATCH {
                return (events, Some(main.cast_signed()));
            }
            (last, revisions) = (main, revisions + 1);
        }
        events.push(change.event());
    }
    (events, None)
}

/// Sets `prev_kv` on an event if the key existed before and that revision is still readable.
fn add_prev_kv(event: &mut Event, store: &Store) {
    let Some(kv) = &event.kv else { return };
    let creates = event.r#type() == EventType::Put && kv.create_revision == kv.mod_revision;
    if !creates {
        event.prev_kv = store.get_at(&kv.key, kv.mod_revision - 1).ok().flatten();
    }
}

/// Splits a response so that each fragment either encodes to less than `limit` bytes or has a
/// single event.
fn split_into_fragments(response: WatchResponse, limit: usize) -> Vec<WatchResponse> {
    if response.events.len() < 2 || limit == usize::MAX || response.encoded_len() < limit {
        return vec![response];
    }
    let empty = WatchResponse {
        events: Vec::new(),
        fragment: true,
        ..response.clone()
    };
    let mut parts = vec![empty.clone()];
    for event in response.events {
        let part = parts
            .last_mut()
            .expect("there is always at least one fragment");
        part.events.push(event);
        if part.events.len() > 1
            && part.encoded_len() >= limit
            && let Some(event) = part.events.pop()
        {
            parts.push(WatchResponse {
                events: vec![event],
                ..empty.clone()
            });
        }
    }
    if let Some(last) = parts.last_mut() {
        last.fragment = false;
    }
    parts
}
