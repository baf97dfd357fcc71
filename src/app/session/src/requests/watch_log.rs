//! Records when watches were connected and how far they got. The simulation forgets a watch when it
//! ends, but the store diagram shows what its client misses afterward. This data is not part of any
//! state hash.

use crate::{
    analysis::watchers::first_revision,
    scene::Scene,
    view::{EventDelivery, WatchStatus},
};
use etcd::{StreamKey, api::WatchCreateRequest};
use sim::ClientWatcher;
use units::StateHash;

/// The maximum number of open watches that the store diagram shows.
pub(crate) const WATCHES_MAX: usize = 8;
const CONNECTIONS_MAX: usize = 50;

/// A period in which one member served a watch.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Connection {
    /// The store's revision when the period began.
    pub(crate) opened: u64,
    pub(crate) closed: Option<u64>,
    /// The client has received the revisions `first..next`.
    first: u64,
    next: u64,
}

/// One client's successive watches of the same keys.
#[derive(Clone, Debug)]
pub(crate) struct WatchRecord {
    pub(crate) shell: String,
    pub(crate) request: WatchCreateRequest,
    pub(crate) status: WatchStatus,
    pub(crate) connections: Vec<Connection>,
    /// The first revision that the client asked for, or `u64::MAX` before it connects.
    pub(crate) start: u64,
    /// The member that the client is connected to.
    pub(crate) member: Option<usize>,
    /// The first revision that a running watch has yet to receive. `None` if it has ended, or if it
    /// will start with whatever revision follows its first connection.
    pub(crate) awaited: Option<u64>,
    pub(crate) run: u64,
    stream: StreamKey,
    /// Whether the record outlives its watch. A lock's watch of one key ends because it is done.
    is_kept: bool,
}

impl WatchRecord {
    pub(crate) const fn is_active(&self) -> bool {
        matches!(
            self.status,
            WatchStatus::Connected | WatchStatus::Connecting
        )
    }

    /// Adds the record to the fingerprint by which the store diagram notices changes.
    pub(crate) fn hash_into(&self, hash: &mut StateHash) {
        hash.u64(self.run)
            .flag(self.is_active())
            .flag(matches!(self.status, WatchStatus::Compacted { .. }))
            .len(self.connections.len())
            .u64(self.connections.last().map_or(0, |last| last.next));
    }

    pub(crate) fn delivery_of(&self, revision: u64) -> EventDelivery {
        let mut connections = self.connections.iter().rev();
        match connections.find(|connection| (connection.first..connection.next).contains(&revision))
        {
            Some(connection) if revision > connection.opened => EventDelivery::Live,
            Some(_) => EventDelivery::Replayed,
            None if self.awaited.is_some_and(|awaited| revision >= awaited) => {
                EventDelivery::Pending
            }
            None => EventDelivery::Missed,
        }
    }

    /// Returns the revision from which a new watch misses no event and repeats none. It can be far behind
    /// the store, if the client's member was cut off.
    pub(crate) fn resume_revision(&self) -> Option<u64> {
        Some(self.connections.last()?.next.max(self.start))
    }

    /// Whether the client has reconnected before its first event. It then resumes at the revision in
    /// which it began, and not after it.
    pub(crate) fn has_resumed_at_its_start(&self) -> bool {
        self.request.start_revision == 0
            && matches!(&self.connections[..], [.., earlier, last] if last.first == earlier.opened)
    }

    fn is_of(&self, watcher: &ClientWatcher<'_>) -> bool {
        self.stream == watcher.key && self.is_active() && self.request == *watcher.asked
    }

    fn open_connection(&mut self, watcher: &ClientWatcher<'_>, revision: u64) {
        let next = watcher.next.cast_unsigned();
        let (opened, first) = match (watcher.began, first_revision(watcher)) {
            (Some(began), Some(first)) if watcher.heard.len() == 1 => {
                (began.cast_unsigned(), first)
            }
            // A member that has just restarted reports an old revision, so use the cluster's.
            _ => (revision, next),
        };
        // After a restore, the recorded revisions belong to a history that no longer exists.
        if self
            .connections
            .last()
            .is_some_and(|last| last.next > revision + 1)
        {
            self.connections.clear();
            self.start = opened + 1;
        }
        if self.connections.len() == CONNECTIONS_MAX {
            self.start = self.connections.remove(0).next;
        }
        self.start = self.start.min(first);
        self.connections.push(Connection {
            opened,
            closed: None,
            first,
            next,
        });
    }

    fn update(&mut self, scene: &Scene) {
        let watcher = scene
            .world
            .client_watchers()
            .find(|watcher| self.is_of(watcher));
        let was_connected = self.status == WatchStatus::Connected;
        self.member = watcher.and_then(|watcher| watcher.member);
        self.awaited = watcher.as_ref().and_then(awaited_revision);
        if let Some(watcher) =
            watcher.filter(|watcher| watcher.member.and(watcher.served).is_some())
        {
            self.status = WatchStatus::Connected;
            match self.connections.last_mut().filter(|_| was_connected) {
                Some(connection) => connection.next = watcher.next.cast_unsigned(),
                None => self.open_connection(&watcher, scene.highest_applied_revision()),
            }
            return;
        }
        self.status = watcher.map_or(WatchStatus::Ended, |_| WatchStatus::Connecting);
        if let Some(connection) = self.connections.last_mut().filter(|_| was_connected) {
            connection.closed = Some(scene.highest_applied_revision());
        }
    }
}

fn awaited_revision(watcher: &ClientWatcher<'_>) -> Option<u64> {
    (watcher.next > 0).then_some(watcher.next.cast_unsigned())
}

impl Scene {
    /// Returns `records`, brought up to date with the simulation's watches.
    pub(crate) fn updated_watch_log(&self, mut records: Vec<WatchRecord>) -> Vec<WatchRecord> {
        for record in records.iter_mut().filter(|record| record.is_active()) {
            record.update(self);
        }
        records.retain(|record| record.is_kept || record.is_active());
        for watcher in self.world.client_watchers().take(WATCHES_MAX) {
            if records.iter().filter(|record| record.is_active()).count() < WATCHES_MAX
                && !records.iter().any(|record| record.is_of(&watcher))
            {
                self.add_watch_record(&mut records, &watcher);
            }
        }
        records
    }

    /// Continues the record of the ended watch that `watcher` resumes. A watch that resumes none
    /// replaces all ended ones.
    fn add_watch_record(&self, records: &mut Vec<WatchRecord>, watcher: &ClientWatcher<'_>) {
        let (run, request) = (watcher.owner.0, watcher.asked);
        // A lock or an election also watches a key, but the user did not ask for that.
        let is_watch_command = (self.shells())
            .flat_map(|shell| shell.running.iter().chain(&shell.background))
            .any(|command| command.run == run && command.stream_verbs.contains(&"watch"));
        let mut record = WatchRecord {
            shell: self
                .command_of_run(run)
                .map_or_else(String::new, |command| command.shell.clone()),
            request: request.clone(),
            status: WatchStatus::Connecting,
            connections: Vec::new(),
            start: u64::MAX,
            member: watcher.member,
            awaited: awaited_revision(watcher),
            run,
            stream: watcher.key,
            is_kept: !request.range_end.is_empty() || is_watch_command,
        };
        let is_resumable = |old: &WatchRecord| {
            !old.is_active()
                && old.request.key == request.key
                && old.request.range_end == request.range_end
        };
        let own = records
            .iter()
            .position(|old| is_resumable(old) && old.shell == record.shell);
        let any = records
            .iter()
            .position(is_resumable)
            .filter(|_| request.start_revision > 0);
        if let Some(index) = own.or(any) {
            record.connections = std::mem::take(&mut records[index].connections);
            record.start = records[index].start;
            records[index] = record;
        } else {
            records.retain(WatchRecord::is_active);
            records.push(record);
        }
    }

    /// Records that etcd canceled a watch of `run` because it had compacted the revisions before
    /// `oldest`.
    pub(crate) fn record_compacted_watch(&mut self, run: u64, oldest: u64) {
        for record in &mut self.watch_log {
            let wanted = record.connections.last().map_or(oldest, |last| last.next);
            if record.run == run && record.status == WatchStatus::Ended && wanted < oldest {
                record.status = WatchStatus::Compacted { wanted, oldest };
            }
        }
    }
}
