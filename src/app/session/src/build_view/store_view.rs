//! Derives a [`StoreView`] from the store diagram's model. Puzzles compare such views.

use super::store::Columns;
use crate::{
    Session,
    analysis::watchers::first_revision,
    model::{LeaseModel, ModelQuery, Row},
    requests::watch_log::WATCHES_MAX,
    view::{LeaseBar, PrefixRow, StoreQuery, StoreRow, StoreView, WatchRow},
};
use etcd::store::Store;

impl Session {
    /// Returns the newest member's whole history, with a row for every key.
    pub(crate) fn whole_store_view(&self) -> StoreView {
        let query = StoreQuery {
            member: self.best_informed_member(),
            span: u32::MAX.into(),
            ..StoreQuery::default()
        };
        self.build_store_view(&query, true)
    }

    pub fn build_store_view(&self, query: &StoreQuery, has_every_key: bool) -> StoreView {
        let columns = match has_every_key {
            true => Columns::EveryRevisionAndKey,
            false => Columns::EveryRevision,
        };
        let Some(node) = self.scene.world().node(query.member) else {
            return StoreView::default();
        };
        let query = ModelQuery {
            member: query.member,
            filter: query.filter.clone(),
            until: query.until,
            span: query.span,
            toggled: query.toggled.clone(),
            ..ModelQuery::default()
        };
        let mut model = self.build_store_model(node, &query, columns);
        self.fill_leases_and_latest_change(node, &mut model);
        StoreView {
            revision: model.revision,
            oldest: model.oldest,
            window: model.window,
            rows: model.rows.into_iter().map(released_row).collect(),
            key_count: model.key_count,
            omitted_keys: model.omitted_keys,
            is_folded: model.is_folded,
            watches: self.watch_rows(&node.state().store, model.window),
            leases: model.leases.into_iter().map(released_lease).collect(),
            latest: model.latest,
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
}

fn released_row(row: Row) -> StoreRow {
    StoreRow {
        key: row.key,
        depth: row.depth,
        shown_above: row.shown_above,
        prefix: row.group.map(|group| PrefixRow {
            keys: group.keys,
            is_open: group.is_open,
            writes: group.steps.iter().map(|step| step.revision).collect(),
        }),
        values: row.values,
        newest: row.newest,
        lease: row.lease,
    }
}

fn released_lease(lease: LeaseModel) -> LeaseBar {
    LeaseBar {
        id: lease.id,
        letter: lease.letter,
        ttl: lease.ttl,
        expires: lease.expires,
        key_count: lease.key_count,
    }
}
