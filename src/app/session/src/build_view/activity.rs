//! Builds the view models of request outcomes and watch lanes.

use crate::{
    Session,
    requests::{outcomes::ENTRIES_MAX, watch_log::WatchRecord},
    view::{
        EntryAction, EventDelivery, LaneEvent, LogEntry, RequestOutcome, StoreActivity, StoreView,
        WatchLane, WatchRow,
    },
};
use etcd::store::Store;
use sim::{Node, Owner};
use units::{Index, Micros};

/// How long the store diagram keeps the outline of an expired lease.
const EXPIRY_SHOWN_FOR: Micros = Micros::from_secs(4);
/// The number of revisions for which the store diagram keeps the lane of an ended watch.
const ENDED_WATCH_REVISIONS: u64 = 12;

impl Session {
    /// Returns the client activity to draw over `view`, which shows the store of `member`.
    pub fn store_activity(&self, member: usize, view: &StoreView) -> StoreActivity {
        let Some(node) = self.scene.world().node(member) else {
            return StoreActivity::default();
        };
        // An input, such as Ctrl-C, can have ended a watch since the last simulation event.
        let records = self.scene.updated_watch_log(self.scene.watch_log.clone());
        let lane = |record| watch_lane(record, &node.state().store, view);
        let is_up_to_date = view.revision == self.scene.highest_applied_revision();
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

    /// Returns the outcome that the client of the latest write got. Returns `None` while that write
    /// is in progress, or if the store has changed since.
    pub fn latest_outcome(&self) -> Option<RequestOutcome> {
        let (index, outcome) = self.scene.outcomes.write.as_ref()?;
        self.is_unchanged_since(*index).then(|| outcome.clone())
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
        has_failed.then(|| RequestOutcome::Rejected(String::new()))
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

/// Returns the lane of a watch, or `None` if the watch ended before the window's last revision,
/// unless it ended recently and has missed a change.
fn watch_lane(record: &WatchRecord, store: &Store, view: &StoreView) -> Option<WatchLane> {
    let (first, last) = view.window;

    let mut watch = WatchRow {
        key: record.request.key.clone(),
        range_end: record.request.range_end.clone(),
        start: record.start,
        received: Vec::new(),
    };
    let mut events: Vec<LaneEvent> = Vec::new();
    for change in store.changes_in_revision_range(first..=last) {
        let (revision, is_delete) = (change.revision().main, change.is_tombstone());
        // The filter NOPUT is 0, and NODELETE is 1.
        let is_wanted = revision >= record.start
            && watch.covers(change.key())
            && !record.request.filters.contains(&i32::from(is_delete));
        if is_wanted && events.last().is_none_or(|last| last.revision < revision) {
            let delivery = record.delivery_of(revision);
            if matches!(delivery, EventDelivery::Live | EventDelivery::Replayed) {
                watch.received.push(revision);
            }
            events.push(LaneEvent {
                revision,
                is_delete,
                delivery,
                count: None,
            });
        }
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
    })
}
