//! Adapts the store diagram for the screens that show two stores together: a puzzle's goal and the
//! learner's attempt, or the two runs of a *What if…* comparison.

use bytes::Bytes;
use yew::prelude::*;

use super::{Store, StoreDiagram, StoreProps, callouts::LessonPresentation, watches::covers_row};
use session::{
    model::{Row, StoreModel},
    view::EventDelivery,
};
use ui_base::drawing::svg;
use ui_host::ComparedRun;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ComparedRole {
    /// A puzzle's goal, which hides the keys that its watches cover.
    Goal,
    /// The learner's store in a puzzle.
    Attempt,
    /// One run of a comparison. It is as high as its rows. Unless it is whole, it has only the compared keys.
    Run { is_whole: bool },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ComparedStore {
    pub title: &'static str,
    pub role: ComparedRole,
    /// The keys that are compared. Each gets a row, so that the two diagrams line up.
    pub keys: Vec<Bytes>,
    /// The revision of the first difference, and whether it is a mistake rather than still to do.
    pub difference: Option<(u64, bool)>,
}

/// Renders the store of one run of a *What if…* comparison.
pub fn render_compared_run(run: ComparedRun) -> Html {
    let presentation = LessonPresentation {
        compared: Some(ComparedStore {
            title: run.title,
            role: ComparedRole::Run {
                is_whole: run.is_whole,
            },
            keys: run.keys,
            difference: run.first_difference.map(|revision| (revision, false)),
        }),
        ..LessonPresentation::default()
    };
    html! { <Store pane={run.pane} {presentation} has_console=true /> }
}

impl StoreProps {
    pub(super) fn is_compared_run(&self) -> bool {
        let compared = self
            .presentation
            .as_ref()
            .and_then(|step| step.compared.as_ref());
        compared.is_some_and(|compared| matches!(compared.role, ComparedRole::Run { .. }))
    }
}

impl ComparedStore {
    /// Returns the keys to which the diagram is limited, or none if it has all.
    pub(super) fn only_keys(&self) -> Vec<Bytes> {
        match self.role {
            // The empty key never exists, so it matches nothing in a run that has none of the keys.
            ComparedRole::Run { is_whole: false } => {
                self.keys.iter().cloned().chain([Bytes::new()]).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Gives each compared key a row, and leaves out what is not compared.
    pub(super) fn adapt(&self, view: &mut StoreModel) {
        for key in &self.keys {
            if let Err(place) = view.rows.binary_search_by(|row| row.key.cmp(key)) {
                let row = Row {
                    key: key.clone(),
                    ..Row::default()
                };
                view.rows.insert(place, row);
            }
        }
        match self.role {
            ComparedRole::Goal | ComparedRole::Attempt => self.simplify_for_puzzle(view),
            ComparedRole::Run { is_whole } => {
                view.activity.read = None;
                let rows = &view.rows;
                view.activity
                    .watches
                    .retain(|lane| is_whole || rows.iter().any(|row| covers_row(&lane.watch, row)));
                view.leases.retain(|lease| is_whole || lease.key_count > 0);
            }
        }
    }

    /// A puzzle compares how many events each watch got, but not when.
    fn simplify_for_puzzle(&self, view: &mut StoreModel) {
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
                _ if self.role == ComparedRole::Goal => "?".to_owned(),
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
