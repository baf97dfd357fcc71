//! The view model of the store diagram.
//!
//! Each count is of the keys that exist at the revision that it is drawn at. The model has a column
//! for every change of a key that has a row, so it can answer a read at any of its columns.

use bytes::Bytes;

use super::Renewal;
use crate::view::{KeyVersion, StoreActivity, StoreEvent};
use units::{LeaseId, Micros, Revision};

/// Selects the part of a member's store to show.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ModelQuery {
    pub member: usize,
    /// The key filter, in the syntax of `RevisionsQuery::filter`.
    pub filter: String,
    /// Unless it is empty, all other keys are left out.
    pub only_keys: Vec<Bytes>,
    /// The last revision of the window. `None` follows the newest.
    pub until: Option<u64>,
    /// The maximum number of columns.
    pub span: u64,
    /// The prefixes that the user has expanded or collapsed.
    pub toggled: Vec<Bytes>,
    /// Keys that get a row even if their group is collapsed.
    pub pinned_keys: Vec<Bytes>,
    /// A revision that gets a column. The window moves back if it would not contain it.
    pub pinned_revision: Option<u64>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoreModel {
    /// The member's current revision.
    pub revision: u64,
    /// The oldest revision that can still be read.
    pub oldest: u64,
    /// The first and the last of `columns`.
    pub window: (u64, u64),
    /// The revisions that are drawn, in ascending order. A run of similar revisions that change no
    /// key with a row is represented by its last one.
    pub columns: Vec<u64>,
    /// The rows, in key order. Keys that did not exist anywhere in the window have no row, unless
    /// they match a filter.
    pub rows: Vec<Row>,
    /// The number of keys that match the filter and exist at the end of the window.
    pub key_count: usize,
    /// How many of those keys have no row and are in no collapsed group.
    pub omitted_keys: usize,
    /// Whether there are enough keys to group them by prefix.
    pub is_folded: bool,
    /// The leases of the rows, followed by a few leases that have no keys.
    pub leases: Vec<LeaseModel>,
    /// The number of leases in the cluster.
    pub lease_count: usize,
    /// The latest change that the member applied.
    pub latest: Option<StoreEvent>,
    /// The leader's name, if its election has just restarted the leases' countdowns.
    pub leases_restarted_by: Option<String>,
    /// The member's name, if it is down and its database file lacks writes that it will replay from its log.
    pub awaits_replay_on: Option<String>,
    pub activity: StoreActivity,
}

/// One row of the store diagram: a single key, or all keys with a prefix.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Row {
    /// The row's key or prefix.
    pub key: Bytes,
    /// The number of group rows that enclose this one.
    pub depth: usize,
    /// The number of leading bytes of `key` that the enclosing group's row already shows.
    pub shown_above: usize,
    pub group: Option<Group>,
    /// Whether the collapsed group above this row counts the key too.
    pub is_in_collapsed_group: bool,
    /// The key's values within the window, oldest first. Empty for a group.
    pub values: Vec<KeyVersion>,
    /// Up to [`Row::EARLIER_VALUES_MAX`] values before those, oldest first, each with the revision
    /// that wrote it. A label compares a value with its predecessors, wherever the window starts.
    pub earlier_values: Vec<(u64, Bytes)>,
    /// Those of `values` that are requests for a lock.
    pub lock_requests: Vec<LockRequest>,
    /// The revision of the key's newest put or deletion, even if it is outside the window. `None`
    /// for a group.
    pub newest: Option<Revision>,
    /// The key's current lease. For a collapsed group, the lease that expires first among its keys.
    pub lease: Option<LeaseId>,
}

/// A value that `etcdctl lock` or a `concurrency.Mutex` wrote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LockRequest {
    pub mod_revision: u64,
    /// The revision at which the last earlier request was gone. `None` while one exists.
    pub turn: Option<u64>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Group {
    /// The number of the group's keys at the end of the window.
    pub keys: usize,
    /// Whether the group is expanded, so that the rows of its keys follow it. The fields below are
    /// filled in only if it is not.
    pub is_open: bool,
    /// The number of keys before the first step.
    pub keys_before: usize,
    /// The columns at which the group changed, oldest first.
    pub steps: Vec<GroupStep>,
    /// The leases that the group's keys are attached to now.
    pub leases: Vec<LeaseId>,
}

/// The changes to a collapsed group since the previous column.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct GroupStep {
    pub revision: u64,
    /// The number of the group's keys at `revision`.
    pub keys: usize,
    pub puts: usize,
    pub deletions: usize,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LeaseModel {
    pub id: LeaseId,
    /// A short label for the lease, assigned in grant order: `A`, `B`, …
    pub letter: String,
    pub ttl: Micros,
    /// The time at which the lease expires. `None` while there is no leader, because only the
    /// leader counts down.
    pub expires: Option<Micros>,
    pub key_count: usize,
    pub renewal: Renewal,
}

/// A value that a member returned although the cluster had already replaced or deleted it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StaleRead {
    pub member: usize,
    pub value: Bytes,
}

impl ModelQuery {
    /// Selects the newest `span` columns of a member's store.
    pub fn new(member: usize, span: u64) -> Self {
        Self {
            member,
            span,
            ..Self::default()
        }
    }
}

impl StoreModel {
    /// Returns the index of the column that shows the changes of `revision`. It is the number of
    /// columns for a revision after the window.
    pub fn column_of(&self, revision: u64) -> usize {
        self.columns.partition_point(|column| *column < revision)
    }

    /// Returns the number of keys that match the filter at one of the columns, or `None` if some
    /// keys may have no row.
    pub fn key_count_at(&self, revision: u64) -> Option<usize> {
        let count_at = |revision| self.rows.iter().map(|row| row.key_count_at(revision)).sum();
        (self.rows.len() < Self::ROWS_MAX).then(|| count_at(revision))
    }

    /// The number of rows after which only pinned keys get one.
    pub const ROWS_MAX: usize = 100;
}

impl Group {
    pub fn keys_at(&self, revision: u64) -> usize {
        let step = self.steps.iter().rfind(|step| step.revision <= revision);
        step.map_or(self.keys_before, |step| step.keys)
    }
}

impl Row {
    pub const EARLIER_VALUES_MAX: usize = 8;

    fn lock_request(&self, value: &KeyVersion) -> Option<&LockRequest> {
        let mut requests = self.lock_requests.iter();
        requests.find(|request| request.mod_revision == value.mod_revision)
    }

    /// Returns whether a value held its lock at `revision`, or else just before it ended. Returns
    /// `None` if the value is not a request for a lock.
    pub fn holds_lock(&self, value: &KeyVersion, revision: u64) -> Option<bool> {
        let request = self.lock_request(value)?;
        let last = value.end.map_or(u64::MAX, |(end, _)| end - 1);
        let revision = revision.max(value.mod_revision).min(last);
        Some(request.turn.is_some_and(|turn| turn <= revision))
    }

    /// Returns the revision in which a value got its lock, if it had to wait for that.
    pub fn end_of_wait(&self, value: &KeyVersion) -> Option<u64> {
        let request = self.lock_request(value)?;
        request.turn.filter(|turn| *turn > value.mod_revision)
    }

    /// Returns the value that a read of this key yields at a revision in the window, or `None` if
    /// the key did not exist then.
    pub fn value_at(&self, revision: u64) -> Option<&KeyVersion> {
        self.values.iter().find(|value| value.exists_at(revision))
    }

    /// Returns the revisions of the puts and deletions in [`Self::values`], oldest first.
    pub fn changes(&self) -> impl DoubleEndedIterator<Item = Revision> {
        let changes = self.values.iter();
        changes
            .flat_map(|value| [Some(value.revision()), value.deletion()])
            .flatten()
    }

    /// Returns whether a column shows a change to this key, or to a key of this collapsed group.
    pub fn is_changed_in(&self, revision: u64) -> bool {
        match &self.group {
            Some(group) => group.steps.iter().any(|step| step.revision == revision),
            None => self.changes().any(|change| change.main == revision),
        }
    }

    fn key_count_at(&self, revision: u64) -> usize {
        match &self.group {
            Some(group) => group.keys_at(revision),
            None => usize::from(!self.is_in_collapsed_group && self.value_at(revision).is_some()),
        }
    }
}
