//! Builds the view model of the store diagram from one member's store and the leader's leases.

use bytes::Bytes;

use super::tree::{self, KeyRow};
use crate::{
    Session,
    analysis::{best_informed_member, watchers::first_revision},
    requests::watch_log::WATCHES_MAX,
    view::{Ending, KeyVersion, LeaseBar, PrefixRow, StoreQuery, StoreRow, StoreView, WatchRow},
};
use etcd::store::{Change, Store};
use sim::{Node, Owner};
use units::{LeaseId, Micros, Revision, StateHash};

/// The number of keys above which rows are grouped by prefix.
const FOLD_ABOVE: usize = 16;
const ROWS_MAX: usize = 100;
const KEYLESS_LEASES_MAX: usize = 6;

impl Session {
    /// Returns the store diagram's view model. Takes time linear in the number of keys.
    pub fn store_view(&self, query: &StoreQuery) -> StoreView {
        let Some(node) = self.scene.world().node(query.member) else {
            return StoreView::default();
        };
        let store = &node.state().store;
        let oldest = store.compacted().max(1).cast_unsigned();
        let span = query.span.max(1);
        // A window that is moved to the oldest revision keeps its width.
        let last = query.until.unwrap_or(u64::MAX).max(oldest + span - 1);
        let last = last.min(store.revision());
        let window = ((last + 1).saturating_sub(span).max(oldest), last);

        let keys = tree::matching_keys(store, &query.filter);
        // A filter also finds keys that were deleted before the window.
        let has_row =
            |key: &&Bytes| !query.filter.is_empty() || key_exists_in_window(store, key, window);
        let keys: Vec<&Bytes> = keys.filter(has_row).collect();
        let is_folded = keys.len() > FOLD_ABOVE;
        let mut layouts = tree::lay_out_rows(&keys, is_folded.then_some(&query.toggled));
        layouts.truncate(ROWS_MAX);
        let covered = |layout: &KeyRow| {
            if layout.open {
                0
            } else {
                layout.group_size.max(1)
            }
        };
        let covered: usize = layouts.iter().map(covered).sum();
        let row = |layout| self.store_row(node, layout, window);
        let mut rows: Vec<StoreRow> = layouts.into_iter().map(row).collect();
        self.summarize_prefixes(&mut rows, store, window);
        StoreView {
            revision: store.revision(),
            oldest,
            window,
            key_count: keys.len(),
            omitted_keys: keys.len() - covered,
            is_folded,
            watches: self.watch_rows(store, window),
            leases: self.lease_bars(&rows),
            latest: self.latest_store_event(node).map(|(_, event)| event),
            rows,
        }
    }

    /// Returns the key and revision of a member's last change at or before revision `until`.
    pub fn last_change(&self, member: usize, until: u64) -> Option<(Bytes, Revision)> {
        let store = &self.scene.world().node(member)?.state().store;
        let change = store.changes_in_revision_range(1..=until).next_back()?;
        Some((change.key().clone(), change.revision()))
    }

    /// Returns a hash that changes whenever [`Self::store_view`] or [`Self::store_activity`] could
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
                .flag(self.has_recent_expiry(node));
            node.state().lessor.hash_into(&mut hash);
        }
        for watching in self.scene.world().client_watchers() {
            hash.u64(watching.key.0)
                .i64(watching.next)
                .flag(watching.member.and(watching.served).is_some());
        }
        // A watch can start and end between two calls, and its row outlives it.
        for record in &self.scene.watch_log {
            record.hash_into(&mut hash);
        }
        hash.finish()
    }

    fn store_row(&self, node: &Node, layout: KeyRow, window: (u64, u64)) -> StoreRow {
        let mut row = StoreRow {
            key: layout.key,
            depth: layout.depth,
            shown_above: layout.parent_prefix_len,
            ..StoreRow::default()
        };
        if layout.group_size > 0 {
            row.prefix = Some(PrefixRow {
                keys: layout.group_size,
                is_open: layout.open,
                writes: Vec::new(),
            });
        } else {
            row.values = self.key_versions(node, &row.key, window);
            let newest = node
                .state()
                .store
                .changes_newest_first(&row.key, u64::MAX)
                .next();
            row.newest = newest.map(|change| change.revision());
            let lease = node.state().lessor.lease_of(&row.key);
            row.lease = (lease != LeaseId::NONE).then_some(lease);
        }
        row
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

    /// Fills in each collapsed prefix row with the revisions that wrote its keys and the lease that
    /// expires first.
    fn summarize_prefixes(&self, rows: &mut [StoreRow], store: &Store, (first, last): (u64, u64)) {
        let is_closed = |row: &StoreRow| row.prefix.as_ref().is_some_and(|prefix| !prefix.is_open);
        if !rows.iter().any(is_closed) {
            return;
        }
        // Keys under a collapsed prefix have no rows, so the prefix is the last row before them.
        let row_of = |rows: &[StoreRow], key: &Bytes| {
            let index = rows.partition_point(|row| row.key <= *key).checked_sub(1)?;
            (is_closed(&rows[index]) && key.starts_with(&rows[index].key)).then_some(index)
        };
        for change in store.changes_in_revision_range(first..=last) {
            let revision = change.revision().main;
            let prefix = row_of(rows, change.key()).and_then(|index| rows[index].prefix.as_mut());
            if let Some(prefix) = prefix.filter(|prefix| prefix.writes.last() != Some(&revision)) {
                prefix.writes.push(revision);
            }
        }
        let Some(lessor) = self.lessor_node().map(|node| &node.state().lessor) else {
            return;
        };
        for (id, lease) in lessor.iter() {
            for key in lease.keys.iter() {
                let is_sooner = |other: LeaseId| lessor.expiry(id) < lessor.expiry(other);
                if let Some(index) = row_of(rows, key)
                    && rows[index].lease.is_none_or(is_sooner)
                {
                    rows[index].lease = Some(id);
                }
            }
        }
    }

    fn watch_rows(&self, store: &Store, (first, last): (u64, u64)) -> Vec<WatchRow> {
        let watching = self.scene.world().client_watchers().take(WATCHES_MAX);
        let revisions = self
            .scene
            .world()
            .nodes()
            .map(|node| node.state().store.revision());
        let newest = revisions.max().unwrap_or(0);
        let row = |watching: sim::ClientWatcher<'_>| {
            let next = watching.next.max(1).cast_unsigned();
            // After a restore, a watch can be ahead of the whole cluster. It misses the revisions
            // before its position.
            let start = first_revision(&watching).filter(|_| next <= newest + 1);
            let mut row = WatchRow {
                key: watching.asked.key.clone(),
                range_end: watching.asked.range_end.clone(),
                start: start.unwrap_or(next),
                received: Vec::new(),
            };
            let changes =
                store.changes_in_revision_range(first.max(row.start)..=last.min(next - 1));
            let changes = changes.filter(|change| row.covers(change.key()));
            row.received = changes.map(|change| change.revision().main).collect();
            row.received.dedup();
            row
        };
        watching.map(row).collect()
    }

    /// Returns the member whose leases are shown: the leader or, without a leader, the most
    /// up-to-date available member.
    fn lessor_node(&self) -> Option<&Node> {
        self.scene.world().node(best_informed_member(&self.scene))
    }

    fn lease_bars(&self, rows: &[StoreRow]) -> Vec<LeaseBar> {
        let Some(node) = self.lessor_node() else {
            return Vec::new();
        };
        let lessor = &node.state().lessor;
        let mut ids: Vec<LeaseId> = Vec::new();
        let keyless = lessor.iter().filter(|(_, lease)| lease.keys.is_empty());
        let keyless = keyless.map(|(id, _)| id).take(KEYLESS_LEASES_MAX);
        for id in rows.iter().filter_map(|row| row.lease).chain(keyless) {
            if !ids.contains(&id) {
                ids.push(id);
            }
        }
        let counts_down = lessor.primary() && node.server().is_some();
        let bar = |id: LeaseId| {
            let lease = lessor.get(id)?;
            let expires = lessor.expiry(id).filter(|_| counts_down);
            Some(LeaseBar {
                id,
                letter: self.lease_letter(id),
                ttl: Micros::from_secs(lease.ttl.max(0).cast_unsigned()),
                expires: expires.map(|at| node.clock().true_time_of(at)),
                key_count: lease.keys.len(),
            })
        };
        ids.into_iter().filter_map(bar).collect()
    }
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
