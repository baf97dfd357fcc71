//! The whole history of the best informed member, with its watches. Puzzles compare these.

use super::store::Columns;
use crate::{
    Session,
    analysis::watchers::first_revision,
    model::{ModelQuery, StoreModel},
    requests::watch_log::WATCHES_MAX,
    view::WatchRow,
};

impl Session {
    /// Returns a model with a column for every revision and a row for every key.
    pub(crate) fn whole_store_model(&self) -> StoreModel {
        let query = ModelQuery::new(self.best_informed_member(), u32::MAX.into());
        let Some(node) = self.scene.world().node(query.member) else {
            return StoreModel::default();
        };
        let mut model = self.build_store_model(node, &query, Columns::EveryRevisionAndKey);
        self.fill_leases_and_latest_change(node, &mut model);
        model
    }

    /// Returns each open watch, with all the revisions that its client has received.
    pub(crate) fn open_watches(&self) -> Vec<WatchRow> {
        let Some(node) = self.scene.world().node(self.best_informed_member()) else {
            return Vec::new();
        };
        let store = &node.state().store;
        let (first, last) = (store.compacted().max(1).cast_unsigned(), store.revision());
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
