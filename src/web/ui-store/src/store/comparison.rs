//! Adapts the store diagram for a puzzle, which shows the goal and the learner's store together.

use bytes::Bytes;
use yew::prelude::*;

use super::StoreDiagram;
use session::{
    model::{Row, StoreModel},
    view::EventDelivery,
};
use ui_base::drawing::svg;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ComparedStore {
    pub title: &'static str,
    /// Whether to hide which keys the watches cover.
    pub is_goal: bool,
    /// The goal's keys. Each gets a row, so that the two diagrams line up.
    pub keys: Vec<Bytes>,
    /// The revision of the first difference, and whether it is a mistake rather than still to do.
    pub difference: Option<(u64, bool)>,
}

impl ComparedStore {
    /// Leaves only what the puzzle compares: how many events each watch got, but not when.
    pub(super) fn simplify(&self, view: &mut StoreModel) {
        for key in &self.keys {
            if let Err(place) = view.rows.binary_search_by(|row| row.key.cmp(key)) {
                let row = Row {
                    key: key.clone(),
                    ..Row::default()
                };
                view.rows.insert(place, row);
            }
        }
        view.activity.has_recent_expiry = false;
        for lane in &mut view.activity.watches {
            for event in &mut lane.events {
                let rows = view
                    .rows
                    .iter()
                    .filter(|row| lane.watch.covers(&row.key) && row.is_changed_in(event.revision));
                (event.count, event.delivery) = (Some(rows.count()), EventDelivery::Live);
            }
            lane.connections = vec![(lane.watch.start.saturating_sub(1), None)];
            // A lane that covers no key is drawn below all keys, so its place gives nothing away.
            let [key, end] =
                [&lane.watch.key, &lane.watch.range_end].map(|key| String::from_utf8_lossy(key));
            let label = match end.is_empty() {
                _ if self.is_goal => "?".to_owned(),
                true => format!("[{key}]"),
                false => format!("[{key},{end})"),
            };
            (lane.watch.key, lane.watch.range_end) = (label.into(), Bytes::new());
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
