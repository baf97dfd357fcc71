//! Released methods that the app no longer calls.

use super::lesson::Released;
use crate::{
    Session,
    homework::Homework,
    view::{StoreActivity, StoreQuery, StoreView},
};
use etcd::store::Store;

impl Homework {
    /// Parses the text of this homework's lesson, as the variant that the student worked through.
    pub fn parse_lesson(&self, text: &str) -> Option<crate::lesson::Lesson> {
        Released::from_model(&self.lesson_model(text))
    }

    /// Returns how many of the lesson's questions the student answered correctly, and how many
    /// questions there are.
    pub fn score(&self, lesson: &crate::lesson::Lesson) -> (usize, usize) {
        self.score_for_model(&lesson.to_model())
    }
}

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
