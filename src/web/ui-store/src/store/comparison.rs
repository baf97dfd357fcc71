//! Adapts the store diagram for a puzzle, which shows the goal and the learner's store together.

use bytes::Bytes;
use yew::prelude::*;

use super::StoreDiagram;
use session::view::{EventDelivery, StoreActivity, StoreView};
use ui_base::drawing::svg;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ComparedStore {
    pub title: &'static str,
    /// Whether to hide which keys the watches cover.
    pub is_goal: bool,
    /// The revision of the first difference, and whether it is a mistake rather than still to do.
    pub difference: Option<(u64, bool)>,
}

impl ComparedStore {
    /// Leaves only what the puzzle compares: how many events each watch got, but not when.
    pub(super) fn simplify(&self, activity: &mut StoreActivity, view: &StoreView) {
        activity.has_recent_expiry = false;
        for lane in &mut activity.watches {
            for event in &mut lane.events {
                let rows = view
                    .rows
                    .iter()
                    .filter(|row| lane.watch.covers(&row.key) && row.is_changed_in(event.revision));
                (event.count, event.delivery) = (Some(rows.count()), EventDelivery::Live);
            }
            lane.connections = vec![(lane.watch.start.saturating_sub(1), None)];
            if self.is_goal {
                // This also sorts below the keys, so the lane's place gives nothing away.
                (lane.watch.key, lane.watch.range_end) = ("？".into(), Bytes::new());
            }
        }
    }
}

impl StoreDiagram<'_> {
    pub(super) fn render_difference(&self) -> Option<Html> {
        let (revision, is_mistake) = self.presentation?.compared.as_ref()?.difference?;
        let ((first, last), layout) = (self.view.window, self.layout);
        let left_of = |revision| layout.revision_x(revision) - self.value_bar_left_inset() - 3.0;
        (first..=last).contains(&revision).then(|| {
            let right = if revision < last {
                left_of(revision + 1)
            } else {
                layout.now_x
            };
            let class = if is_mistake {
                "store-difference mistake"
            } else {
                "store-difference"
            };
            svg::rect(
                class,
                svg::centered_rect(
                    left_of(revision),
                    right,
                    layout.size.h / 2.0,
                    layout.size.h - 4.0,
                ),
                8.0,
            )
        })
    }
}
