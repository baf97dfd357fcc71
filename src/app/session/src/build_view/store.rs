//! Builds the view model of the store diagram from one member's store and the leader's leases.

use bytes::Bytes;

use super::{
    store_columns::Coverage,
    store_locks::{contested_prefix, is_claim, turn_revision},
    store_rows::{PlannedRow, Planner, flat_rows},
    tree,
};
use crate::{
    Session,
    analysis::{MemberLog, best_informed_member, newest_state},
    model::{LeaseModel, LockRequest, ModelQuery, Row, StoreModel},
    view::{Ending, EntryAction, KeyVersion},
};
use etcd::store::{Change, Store};
use sim::{Node, Owner};
use units::{Arrange, Index, LeaseId, Micros, Revision, StateHash};

/// The number of keys above which rows are grouped by prefix.
const FOLD_ABOVE: usize = 12;
const KEYLESS_LEASES_MAX: usize = 6;
/// How long after an election the model says that it restarted the leases' countdowns.
const RESTART_SHOWN_FOR: Micros = Micros::from_secs(10);

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Columns {
    /// Every revision has a column and every key has a row, however many there are.
    EveryRevisionAndKey,
    /// Runs of similar revisions share a column.
    Squeezed,
}

impl Session {
    /// Returns the store diagram's view model. Takes time linear in the number of keys.
    pub fn store_model(&self, query: &ModelQuery) -> StoreModel {
        let Some(node) = self.scene.world().node(query.member) else {
            return StoreModel {
                columns: vec![0],
                ..StoreModel::default()
            };
        };
        let mut model = self.build_store_model(node, query, Columns::Squeezed);
        if let Some(pinned) = query
            .pinned_revision
            .filter(|pinned| model.oldest.max(*pinned) < model.window.0)
        {
            let until = Some(pinned + query.span.max(1) - 1);
            model = self.build_store_model(
                node,
                &ModelQuery {
                    until,
                    ..query.clone()
                },
                Columns::Squeezed,
            );
        }
        self.update_store_model(query.member, &mut model);
        model
    }

    /// Brings a model up to date, provided that [`Self::store_rows_fingerprint`] has not changed
    /// since it was built. The time that this takes does not depend on the number of keys.
    pub fn update_store_model(&self, member: usize, model: &mut StoreModel) {
        let Some(node) = self.scene.world().node(member) else {
            return;
        };
        self.fill_leases_and_latest_change(node, model);
        model.activity = self.activity_at_columns(member, &model.columns);
        let store = &node.state().store;
        if let Some(latest) = &mut model.latest
            && latest.action == EntryAction::Txn
            && let Some(revision) = latest.revision.filter(|at| is_claim(store, *at))
            && let Some(change) = store.changes_in_revision_range(revision..=revision).next()
        {
            latest.action = EntryAction::Put {
                key: change.key().clone(),
                value: change.to_key_version().value,
            };
        }
    }

    pub(super) fn fill_leases_and_latest_change(&self, node: &Node, model: &mut StoreModel) {
        if let Some(lessor) = self.lessor_node().map(|node| &node.state().lessor) {
            for row in &mut model.rows {
                if let Some(group) = &row.group {
                    let leases = group.leases.iter().copied();
                    row.lease = leases.min_by_key(|id| lessor.expiry(*id));
                }
            }
        }
        let latest = self.latest_store_event(node);
        model.leases = self.lease_models(&model.rows);
        model.lease_count = self.lease_count();
        model.leases_restarted_by =
            self.leader_elected_after(latest.as_ref().map(|(index, _)| *index));
        model.latest = latest.map(|(_, event)| event);
        model.awaits_replay_on = self.awaits_replay(node).then(|| node.member().name.clone());
    }

    /// etcd writes its database file in batches, so the file of a killed member can lack the newest writes.
    fn awaits_replay(&self, node: &Node) -> bool {
        let (log, next) = (MemberLog::new(node), node.state().store.revision() + 1);
        node.server().is_none()
            && log.last_index() > log.applied_index()
            && self
                .time_of_revision(next)
                .is_some_and(|time| time <= self.now())
    }

    /// Builds the rows and the columns.
    pub(super) fn build_store_model(
        &self,
        node: &Node,
        query: &ModelQuery,
        columns: Columns,
    ) -> StoreModel {
        let store = &node.state().store;
        let oldest = store.compacted().max(1).cast_unsigned();
        let span = query.span.max(1);
        // A window that is moved to the oldest revision keeps its width.
        let last = query
            .until
            .unwrap_or(u64::MAX)
            .max(oldest.saturating_add(span - 1))
            .min(store.revision());
        let first = (last + 1).saturating_sub(span).max(oldest).min(last);

        let is_filtered = !query.filter.is_empty() || !query.only_keys.is_empty();
        let matching: Vec<&Bytes> = tree::matching_keys(store, &query.filter)
            .filter(|key| query.only_keys.is_empty() || query.only_keys.contains(key))
            .collect();
        // Looking up every key would take most of the time, and usually none has been deleted.
        let has_only_live_keys =
            !is_filtered && last == store.revision() && matching.len() == store.alive();
        // A filter also finds keys that were deleted before the window.
        let keys_since = |first: u64| -> Vec<&Bytes> {
            let has_row = |key: &&Bytes| {
                has_only_live_keys || is_filtered || key_exists_in_window(store, key, (first, last))
            };
            matching.iter().copied().filter(has_row).collect()
        };
        let mut keys = keys_since(first);
        let is_folded = match columns {
            Columns::EveryRevisionAndKey => false,
            Columns::Squeezed => keys.len() > FOLD_ABOVE,
        };
        let mut pinned = query.pinned_keys.clone();
        pinned.extend(
            only_key_changed_in(store, store.revision()).filter(|_| columns == Columns::Squeezed),
        );
        pinned.arrange();
        pinned.dedup();
        let plan = |keys: &[&Bytes]| match columns {
            Columns::EveryRevisionAndKey => flat_rows(keys),
            Columns::Squeezed => plan_rows(keys, is_folded.then_some(&query.toggled), &pinned),
        };

        let (columns, planned) = if columns == Columns::Squeezed && (is_folded || is_filtered) {
            let breaks = self.column_breaks(query);
            let choose = |keys: &[&Bytes], oldest| {
                let planned = plan(keys);
                let coverage = Coverage::new(keys, &planned);
                (
                    coverage.columns(store, (oldest, last), span, &breaks),
                    planned,
                )
            };
            // The window decides which deleted keys have rows, and the rows decide which revisions
            // have columns. The second choice can only shorten the window.
            let (estimate, planned) = choose(&matching, oldest);
            keys = keys_since(estimate[0]);
            if keys.len() == matching.len() {
                (estimate, planned)
            } else {
                choose(&keys, estimate[0])
            }
        } else {
            ((first..=last).collect(), plan(&keys))
        };

        let window = (columns[0], last);
        let coverage = Coverage::new(&keys, &planned);
        let exists: Vec<bool> = keys
            .iter()
            .map(|key| has_only_live_keys || key_exists_at(store, key, last))
            .collect();
        let count = |exists: &[bool]| exists.iter().filter(|exists| **exists).count();
        let fill = |(mut row, range): PlannedRow| {
            match &mut row.group {
                Some(group) => group.keys = count(&exists[range]),
                None => self.fill_key_row(node, &mut row, window),
            }
            row
        };
        let mut rows: Vec<Row> = planned.into_iter().map(fill).collect();
        coverage.count_group_steps(store, &columns, &mut rows);
        self.find_group_leases(&coverage, &mut rows);
        StoreModel {
            revision: store.revision(),
            oldest,
            window,
            columns,
            key_count: count(&exists),
            omitted_keys: (0..keys.len())
                .filter(|index| exists[*index] && coverage.is_omitted(*index))
                .count(),
            is_folded,
            rows,
            ..StoreModel::default()
        }
    }

    /// Returns the revisions that must not be squeezed: the pinned one, and those at which a watch
    /// began or ended, so that the events of a column were all delivered in the same way.
    fn column_breaks(&self, query: &ModelQuery) -> Vec<u64> {
        let mut breaks = Vec::from_iter(query.pinned_revision);
        for record in self.current_watch_records() {
            breaks.push(record.start.saturating_sub(1));
            for connection in &record.connections {
                breaks.push(connection.opened);
                breaks.extend(connection.closed);
            }
        }
        breaks
    }

    /// Returns the leader's name if there are leases, and it was elected recently and after the
    /// entry at `index`.
    fn leader_elected_after(&self, index: Option<Index>) -> Option<String> {
        let node = self.lessor_node()?;
        let is_later = MemberLog::new(node).get(index?)?.term < node.server()?.raft().term();
        (is_later && self.has_just_restarted_leases(node)).then(|| node.member().name.clone())
    }

    fn has_just_restarted_leases(&self, node: &Node) -> bool {
        let lessor = &node.state().lessor;
        let promoted_at = node.server().and_then(|server| server.promoted_at());
        lessor.primary()
            && !lessor.is_empty()
            && promoted_at
                .is_some_and(|at| self.now() < node.clock().true_time_of(at) + RESTART_SHOWN_FOR)
    }

    /// Returns the key and revision of a member's last change at or before revision `until`.
    pub fn last_change(&self, member: usize, until: u64) -> Option<(Bytes, Revision)> {
        let store = &self.scene.world().node(member)?.state().store;
        let change = store.changes_in_revision_range(1..=until).next_back()?;
        Some((change.key().clone(), change.revision()))
    }

    /// Whether a key is, or was, a client's key for a lock or an election.
    pub fn is_claim_key(&self, key: &[u8]) -> bool {
        newest_state(&self.scene).is_some_and(|state| {
            // The newest change may be the deletion, which has no lease.
            let mut changes = state.store.changes_newest_first(key, u64::MAX).take(2);
            changes.any(|change| contested_prefix(key, change.to_key_version().lease).is_some())
        })
    }

    /// Returns a hash that changes whenever the rows or columns of [`Self::store_model`] could. A
    /// renewal, a read or the delivery of an event leaves it unchanged.
    pub fn store_rows_fingerprint(&self, member: usize) -> u64 {
        let mut hash = StateHash::new();
        hash.u64(self.navigation_count).len(self.current_branch);
        let node = self.scene.world().node(member);
        for state in node.into_iter().chain(self.lessor_node()).map(Node::state) {
            hash.u64(state.store.hash())
                .u64(state.store.revision())
                .i64(state.store.compacted())
                .u64(state.lessor.hash());
        }
        for revision in self.column_breaks(&ModelQuery::default()) {
            hash.u64(revision);
        }
        hash.finish()
    }

    /// Returns a hash that changes whenever [`Self::store_model`] could
    /// return a different result for this member.
    pub fn store_view_fingerprint(&self, member: usize) -> u64 {
        let mut hash = StateHash::new();
        hash.u64(self.navigation_count)
            .len(self.current_branch)
            .u64(self.scene.outcomes.version);
        for node in self
            .scene
            .world()
            .node(member)
            .into_iter()
            .chain(self.lessor_node())
        {
            hash.u64(node.state().hash())
                .flag(node.server().is_some())
                .flag(self.has_recent_expiry(node))
                .flag(self.has_just_restarted_leases(node));
            node.state().lessor.hash_into(&mut hash);
        }
        for job in self.jobs() {
            hash.len(job.leases.len()).flag(job.is_stalled);
        }
        for watching in self.scene.world().client_watchers() {
            hash.u64(watching.key.0)
                .i64(watching.next)
                .flag(watching.member.and(watching.served).is_some())
                .flag(
                    watching
                        .member
                        .is_some_and(|member| self.can_serve_requests(member)),
                );
        }
        // A watch can start and end between two calls, and its row outlives it.
        for record in &self.scene.watch_log {
            record.hash_into(&mut hash);
        }
        hash.finish()
    }

    fn fill_key_row(&self, node: &Node, row: &mut Row, window: (u64, u64)) {
        let store = &node.state().store;
        row.values = self.key_versions(node, &row.key, window);
        row.earlier_values = row.values.first().map_or_else(Vec::new, |first| {
            values_before(store, &row.key, first.revision())
        });
        let request = |value: &KeyVersion| {
            let prefix =
                contested_prefix(&row.key, value.lease).filter(|_| value.value.is_empty())?;
            Some(LockRequest {
                mod_revision: value.mod_revision,
                turn: turn_revision(store, prefix, value.create_revision),
            })
        };
        row.lock_requests = row.values.iter().filter_map(request).collect();
        let newest = store.changes_newest_first(&row.key, u64::MAX).next();
        row.newest = newest.map(|change| change.revision());
        let lease = node.state().lessor.lease_of(&row.key);
        row.lease = (lease != LeaseId::NONE).then_some(lease);
    }

    /// Returns the versions of a key that exist in the revision window or are deleted in it, oldest
    /// first.
    fn key_versions(&self, node: &Node, key: &[u8], (first, last): (u64, u64)) -> Vec<KeyVersion> {
        let store = &node.state().store;
        let ending = |change: &Change<'_>| {
            let revision = change.revision().main;
            let ending = match change.is_tombstone() {
                true if self.is_lease_expiry_revision(node, revision) => Ending::Expired,
                true => Ending::Deleted,
                false => Ending::Overwritten,
            };
            (change.revision(), ending)
        };
        let mut end = first_key_change_after(store, key, last)
            .as_ref()
            .map(ending);
        let mut versions = Vec::new();
        for change in store.changes_newest_first(key, last) {
            let (revision, dot) = (change.revision().main, change.to_key_version());
            if !dot.is_tombstone() && !dot.compacted {
                versions.push(KeyVersion {
                    value: dot.value,
                    create_revision: dot.create,
                    mod_revision: revision,
                    sub_revision: dot.revision.sub,
                    version: dot.version,
                    lease: dot.lease,
                    end: end.map(|(revision, ending)| (revision.main, ending)),
                    end_sub_revision: end.map_or(0, |(revision, _)| revision.sub),
                });
            }
            if revision < first || (revision == first && !change.is_tombstone()) {
                break;
            }
            end = Some(ending(&change));
        }
        versions.reverse();
        versions
    }

    /// Returns whether a revision was created by the leader's revocation of an expired lease.
    fn is_lease_expiry_revision(&self, node: &Node, revision: u64) -> bool {
        let origin = node.state().origin(revision);
        let trail = origin.and_then(|origin| self.scene.world().trail(origin.request));
        trail.is_some_and(|trail| trail.owner == Owner::UNTRACED)
    }

    /// Fills in the leases of each collapsed group.
    fn find_group_leases(&self, coverage: &Coverage<'_>, rows: &mut [Row]) {
        let Some(lessor) = self.lessor_node().map(|node| &node.state().lessor) else {
            return;
        };
        for (id, lease) in lessor.iter() {
            let mut groups: Vec<usize> = lease
                .keys
                .iter()
                .filter_map(|key| coverage.group_of(key))
                .collect();
            groups.dedup();
            for index in groups {
                if let Some(group) = &mut rows[index].group {
                    group.leases.push(id);
                }
            }
        }
    }

    /// Returns the member whose leases are shown: the leader or, without a leader, the most
    /// up-to-date available member.
    fn lessor_node(&self) -> Option<&Node> {
        self.scene.world().node(best_informed_member(&self.scene))
    }

    fn lease_models(&self, rows: &[Row]) -> Vec<LeaseModel> {
        let Some(node) = self.lessor_node() else {
            return Vec::new();
        };
        let mut ids: Vec<LeaseId> = Vec::new();
        let keyless = node
            .state()
            .lessor
            .iter()
            .filter(|(_, lease)| lease.keys.is_empty());
        let keyless = keyless.map(|(id, _)| id).take(KEYLESS_LEASES_MAX);
        for id in rows.iter().filter_map(|row| row.lease).chain(keyless) {
            if !ids.contains(&id) {
                ids.push(id);
            }
        }
        self.lease_models_of(&ids)
    }

    /// Describes those of the leases that still exist.
    pub fn lease_models_of(&self, ids: &[LeaseId]) -> Vec<LeaseModel> {
        let Some(node) = self.lessor_node().filter(|_| !ids.is_empty()) else {
            return Vec::new();
        };
        let (lessor, jobs) = (&node.state().lessor, self.jobs());
        let counts_down = lessor.primary() && node.server().is_some();
        let model = |&id: &LeaseId| {
            let lease = lessor.get(id)?;
            let expires = lessor.expiry(id).filter(|_| counts_down);
            Some(LeaseModel {
                id,
                letter: self.lease_letter(id),
                ttl: Micros::from_secs(lease.ttl.max(0).cast_unsigned()),
                expires: expires.map(|at| node.clock().true_time_of(at)),
                key_count: lease.keys.len(),
                renewal: self.renewal_of(id, &jobs),
            })
        };
        ids.iter().filter_map(model).collect()
    }
}

/// Returns the rows for sorted keys. They are grouped if `toggled` is given.
fn plan_rows(keys: &[&Bytes], toggled: Option<&Vec<Bytes>>, pinned: &[Bytes]) -> Vec<PlannedRow> {
    let rows = toggled.map_or_else(
        || flat_rows(keys),
        |toggled| {
            Planner {
                keys,
                toggled,
                pinned,
            }
            .rows()
        },
    );
    // A pinned key keeps the rows of its groups, which show the start of its name.
    let is_pinned = |row: &Row| {
        pinned
            .iter()
            .any(|key| *key == row.key || (row.group.is_some() && key.starts_with(&row.key)))
    };
    let kept = rows
        .into_iter()
        .enumerate()
        .filter(|(index, (row, _))| *index < StoreModel::ROWS_MAX || is_pinned(row));
    kept.map(|(_, row)| row).collect()
}

/// Returns the last values that a key had before `revision`, for [`Row::earlier_values`].
fn values_before(store: &Store, key: &[u8], revision: Revision) -> Vec<(u64, Bytes)> {
    let mut values: Vec<(u64, Bytes)> = store
        .changes_newest_first(key, revision.main)
        .filter(|change| change.revision() < revision && !change.is_tombstone())
        .take_while(|change| !change.is_compacted())
        .take(Row::EARLIER_VALUES_MAX)
        .map(|change| (change.revision().main, change.to_key_version().value))
        .collect();
    values.reverse();
    values
}

fn only_key_changed_in(store: &Store, revision: u64) -> Option<Bytes> {
    let mut changes = store.changes_in_revision_range(revision..=revision);
    let key = changes.next()?.key().clone();
    changes.next().is_none().then_some(key)
}

fn key_exists_at(store: &Store, key: &[u8], revision: u64) -> bool {
    store
        .changes_newest_first(key, revision)
        .next()
        .is_some_and(|change| !change.is_tombstone())
}

/// Returns whether a key has a value at some revision in the window, or is deleted in it.
fn key_exists_in_window(store: &Store, key: &[u8], (first, last): (u64, u64)) -> bool {
    let mut changes = store.changes_newest_first(key, last);
    match changes.next() {
        Some(latest) if latest.is_tombstone() => {
            let is_kept = changes.next().is_some_and(|value| !value.is_compacted());
            latest.revision().main >= first && is_kept
        }
        latest => latest.is_some(),
    }
}

/// Returns a key's first change after `revision`. Changes are only linked backward, so this uses
/// binary search.
fn first_key_change_after<'a>(store: &'a Store, key: &[u8], revision: u64) -> Option<Change<'a>> {
    let latest_until = |until: u64| {
        let change = store.changes_newest_first(key, until).next();
        change.filter(|change| change.revision().main > revision)
    };
    let mut found = latest_until(store.revision())?;
    let mut low = revision;
    while low + 1 < found.revision().main {
        let middle = low.midpoint(found.revision().main);
        match latest_until(middle) {
            Some(earlier) => found = earlier,
            None => low = middle,
        }
    }
    Some(found)
}
