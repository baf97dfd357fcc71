//! Builds the view models of request outcomes and watch lanes.

use super::store_locks::is_claim;
use crate::{
    Session,
    model::{Job, JobKind, StaleRead},
    requests::{outcomes::ENTRIES_MAX, watch_log::WatchRecord},
    view::{
        EntryAction, EventDelivery, LaneEvent, LogEntry, RequestOutcome, StoreActivity, WatchLane,
        WatchRow, WatchStatus,
    },
};
use etcd::store::{Change, Store};
use sim::{Node, Owner};
use units::{Index, Micros};

/// How long the store diagram keeps the outline of an expired lease.
const EXPIRY_SHOWN_FOR: Micros = Micros::from_secs(4);
/// The number of revisions for which the store diagram keeps the lane of an ended watch.
const ENDED_WATCH_REVISIONS: u64 = 12;
/// The number of changes that are searched for one that a watch is waiting for.
const AWAITED_CHANGES_MAX: usize = 10_000;

impl WatchLane {
    /// Whether a job is the client of this watch. A shell can have several jobs.
    pub fn is_of(&self, job: &Job) -> bool {
        job.shell == self.shell
            && match &job.kind {
                JobKind::Watching { key } => *key == self.watch.key,
                // These create their own watches.
                JobKind::Lock { .. } | JobKind::Election { .. } | JobKind::Program(_) => true,
                _ => false,
            }
    }
}

impl Session {
    /// Returns the records of the watches. An input, such as Ctrl-C, can have ended one since the
    /// last simulation event.
    pub(super) fn current_watch_records(&self) -> Vec<WatchRecord> {
        self.scene.updated_watch_log(self.scene.watch_log.clone())
    }

    /// Returns the latest read if it returned a stale value, until the next request, change or fault.
    pub fn stale_read(&self) -> Option<StaleRead> {
        let (index, _) = self.scene.outcomes.read.as_ref()?;
        self.scene
            .outcomes
            .stale_read
            .clone()
            .filter(|_| self.is_unchanged_since(*index))
    }

    /// Returns the client activity for a diagram of the store of `member` with these revisions. A
    /// watch event belongs to the first column that is not before it.
    pub fn activity_at_columns(&self, member: usize, columns: &[u64]) -> StoreActivity {
        let Some(node) = self.scene.world().node(member) else {
            return StoreActivity::default();
        };
        let (records, store) = (self.current_watch_records(), &node.state().store);
        let jobs = self.jobs();
        let lane = |record| {
            let mut lane = watch_lane(record, store, columns)?;
            self.fill_progress(&mut lane, record, store, &jobs);
            Some(lane)
        };
        let is_up_to_date = store.revision() == self.scene.highest_applied_revision();
        let read = self.scene.outcomes.read.clone();
        StoreActivity {
            watches: records.iter().filter_map(lane).collect(),
            outcome: self.latest_outcome().filter(|_| is_up_to_date),
            read: read
                .filter(|(index, _)| self.is_unchanged_since(*index))
                .map(|(_, read)| read),
            has_recent_expiry: self.has_recent_expiry(node),
        }
    }

    /// Fills in whether a running watch is stalled, and whether the store has moved on without it.
    fn fill_progress(
        &self,
        lane: &mut WatchLane,
        record: &WatchRecord,
        store: &Store,
        jobs: &[Job],
    ) {
        if !record.is_active() {
            return;
        }
        let is_connected = record.status == WatchStatus::Connected;
        // An external client has no job.
        let job = jobs.iter().find(|job| lane.is_of(job));
        lane.is_stalled = job.map_or(!is_connected, |job| job.is_stalled);
        // Otherwise an event that has not arrived is just on its way.
        let is_cut_off = lane.is_stalled
            || !is_connected
            || !record
                .member
                .is_some_and(|member| self.can_serve_requests(member));
        let is_behind = |awaited: &u64| {
            is_cut_off
                && *awaited <= store.revision()
                && store
                    .changes_in_revision_range(*awaited..=store.revision())
                    .take(AWAITED_CHANGES_MAX)
                    .any(|change| is_wanted(record, &lane.watch, &change))
        };
        lane.stuck_at = record.awaited.filter(is_behind).map(|awaited| awaited - 1);
    }

    /// Returns the outcome that the client of the latest write got. Returns `None` while that write
    /// is in progress, or if the store has changed since.
    pub fn latest_outcome(&self) -> Option<RequestOutcome> {
        let (index, outcome) = self.scene.outcomes.write.as_ref()?;
        let is_lock_or_election = || {
            let node = self.scene.world().node(self.best_informed_member());
            node.map(|node| &node.state().store)
                .is_some_and(|store| is_claim(store, store.revision()))
        };
        self.is_unchanged_since(*index).then(|| match outcome {
            RequestOutcome::Branch {
                has_changes: true, ..
            } if is_lock_or_election() => RequestOutcome::Applied,
            _ => outcome.clone(),
        })
    }

    /// Returns the outcome of a recent log entry. Returns `None` if it was simply applied, or if its
    /// outcome is not known yet.
    pub fn entry_outcome(&self, entry: &LogEntry) -> Option<RequestOutcome> {
        let id = (entry.term, entry.index);
        let mut recorded = self.scene.outcomes.by_entry.iter();
        if let Some((_, outcome)) = recorded.find(|(other, _)| *other == id) {
            return Some(outcome.clone());
        }
        // The response is on its way or was lost, but a put that created no revision has failed.
        let mut trails = self.scene.world().trails().take(ENTRIES_MAX);
        let has_failed = matches!(entry.action, EntryAction::Put { .. })
            && entry.revision.is_none()
            && trails
                .find(|trail| trail.entry == Some(id))?
                .revision
                .is_none();
        has_failed.then_some(RequestOutcome::Rejected(None))
    }

    fn is_unchanged_since(&self, index: Index) -> bool {
        let node = self.scene.world().node(self.best_informed_member());
        let latest = node.and_then(|node| self.latest_store_event(node));
        latest.is_none_or(|(latest, _)| latest <= index)
    }

    pub(super) fn has_recent_expiry(&self, node: &Node) -> bool {
        let origin = node.state().origin(node.state().store.revision());
        let trail = origin.and_then(|origin| self.scene.world().trail(origin.request));
        let expired = trail
            .filter(|trail| trail.owner == Owner::UNTRACED)
            .and_then(|trail| trail.applied);
        expired.is_some_and(|at| self.now() < at + EXPIRY_SHOWN_FOR)
    }
}

fn is_wanted(record: &WatchRecord, watch: &WatchRow, change: &Change<'_>) -> bool {
    // The filter NOPUT is 0, and NODELETE is 1.
    let filter = i32::from(change.is_tombstone());
    change.revision().main >= record.start
        && watch.covers(change.key())
        && !record.request.filters.contains(&filter)
}

/// Returns the lane of a watch, or `None` if the watch ended before the window's last revision,
/// unless it ended recently and has missed a change.
fn watch_lane(record: &WatchRecord, store: &Store, columns: &[u64]) -> Option<WatchLane> {
    let (first, last) = (*columns.first()?, *columns.last()?);

    let mut watch = WatchRow {
        key: record.request.key.clone(),
        range_end: record.request.range_end.clone(),
        start: record.start,
        received: Vec::new(),
    };
    let mut events: Vec<LaneEvent> = Vec::new();
    // The first revision of the last event's column that changed a watched key, and its number of events.
    let mut in_column = (0, 0);
    for change in store.changes_in_revision_range(first..=last) {
        let (revision, is_delete) = (change.revision().main, change.is_tombstone());
        if !is_wanted(record, &watch, &change) {
            continue;
        }
        let delivery = record.delivery_of(revision);
        if let Some(event) = events.last_mut().filter(|event| event.revision >= revision) {
            in_column.1 += 1;
            event.count = (revision > in_column.0).then_some(in_column.1);
            event.delivery = delivery;
            continue;
        }
        in_column = (revision, 1);
        let column = columns[columns.partition_point(|column| *column < revision)];
        if matches!(delivery, EventDelivery::Live | EventDelivery::Replayed) {
            watch.received.push(column);
        }
        events.push(LaneEvent {
            revision: column,
            is_delete,
            delivery,
            count: None,
        });
    }
    if !record.is_active() {
        let closed = record.connections.last()?.closed?;
        let has_missed = events.last().is_some_and(|event| event.revision > closed);
        if last > closed + if has_missed { ENDED_WATCH_REVISIONS } else { 0 } {
            return None;
        }
    }
    let connections = record.connections.iter();
    Some(WatchLane {
        shell: record.shell.clone(),
        watch,
        status: record.status,
        connections: connections
            .map(|connection| (connection.opened, connection.closed))
            .collect(),
        events,
        is_stalled: false,
        stuck_at: None,
        resume_revision: record.resume_revision(),
        has_resumed_at_its_start: record.has_resumed_at_its_start(),
    })
}
