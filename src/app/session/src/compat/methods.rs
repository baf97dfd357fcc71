//! Released methods that the app no longer calls.

use crate::{
    Session,
    view::{StoreActivity, StoreQuery, StoreView},
};
use etcd::store::Store;

impl Session {
    /// Returns the store diagram's view model. Takes time linear in the number of keys.
    pub fn store_view(&self, query: &StoreQuery) -> StoreView {
        self.build_store_view(query, false)
    }

    /// Returns the client activity to draw over `view`, which shows the store of `member`.
    pub fn store_activity(&self, member: usize, view: &StoreView) -> StoreActivity {
        let store = self
            .scene
            .world()
            .node(member)
            .map(|node| &node.state().store);
        let last = view.window.1.min(store.map_or(0, Store::revision));
        let columns: Vec<u64> = (view.window.0.min(last)..=last).collect();
        self.activity_at_columns(member, &columns)
    }
}
