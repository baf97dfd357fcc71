//! Defines the inputs for drawing the store diagram and the order of its layers. Each layer is a
//! method of [`StoreDiagram`] in a sibling module.

use yew::prelude::*;

use super::{StoreInternals, callouts::LessonPresentation, layout::StoreLayout, state::Selection};
use session::view::{RequestTrace, StoreActivity, StoreRow, StoreView};
use ui_base::{drawing::svg, i18n::store::Store as Words};

/// All inputs for drawing the store diagram. They do not include the current time, because the
/// `motion` module positions the parts that move with time.
pub struct StoreDiagram<'a> {
    pub view: &'a StoreView,
    pub activity: &'a StoreActivity,
    /// Whether the user has rewound to an earlier moment.
    pub is_past: bool,
    pub layout: &'a StoreLayout,
    pub strings: &'static Words,
    /// The past revision that the user is reading at, which is within the visible range. `None`
    /// means the current revision.
    pub read: Option<u64>,
    pub selected: Option<&'a Selection>,
    pub is_filtered: bool,
    /// The settings of the lesson step that presents the store, or `None` outside a lesson.
    pub presentation: Option<&'a LessonPresentation>,
    /// The log entry, revision and lease of the selected request, which all panels highlight.
    /// `None` outside the Workbench view.
    pub followed: Option<&'a RequestTrace>,
    /// The Raft log and lease heap to draw, or `None` if the Internals section is hidden.
    pub internals: Option<&'a StoreInternals>,
}

impl StoreDiagram<'_> {
    pub(super) fn read_revision(&self) -> u64 {
        self.read.unwrap_or(self.view.window.1)
    }

    pub(super) fn is_selected(&self, row: &StoreRow, revision: u64) -> bool {
        self.selected
            .is_some_and(|(key, at)| *key == row.key && *at == revision)
    }

    pub(super) fn followed_revision(&self) -> Option<u64> {
        self.followed?.revision
    }

    /// Returns the y coordinate of the row to keep scrolled into view. In order of priority, that
    /// row is the selected key, the lesson's top highlight, the selected lease, the lease at the heap's
    /// root, or the key that changed last.
    pub(super) fn most_relevant_row_y(&self) -> Option<f64> {
        let (view, layout, mut rows) = (self.view, self.layout, self.view.rows.iter());
        if let Some((key, _)) = self.selected {
            return Some(layout.rows[rows.position(|row| row.key == key)?]);
        }
        if let Some(highlight) = self
            .highlight_areas()
            .iter()
            .min_by(|a, b| a.y.total_cmp(&b.y))
        {
            return Some(highlight.y + highlight.h / 2.0);
        }
        let root = self.internals.and_then(|internals| internals.heap.first());
        let lease = self
            .followed
            .and_then(|trace| trace.lease)
            .or(root.map(|root| root.lease));
        match view.leases.iter().position(|bar| Some(bar.id) == lease) {
            Some(index) => Some(layout.leases[index]),
            None => Some(layout.rows[rows.position(|row| row.is_changed_in(view.revision))?]),
        }
    }

    /// Returns the bottom of the lowest watch lane that has news at the newest revision.
    pub(super) fn active_watch_bottom(&self) -> Option<f64> {
        let newest = self.view.revision;
        let index = self.activity.watches.iter().rposition(|lane| {
            lane.events
                .last()
                .is_some_and(|event| event.revision == newest)
                || lane
                    .connections
                    .last()
                    .is_some_and(|(opened, _)| *opened == newest)
        })?;
        Some(self.layout.watches[index] + self.layout.watch_height / 2.0 + 6.0)
    }

    pub(super) fn shows_now_line(&self) -> bool {
        let has_begun = self.view.revision > 1 || self.layout.scale.is_some();
        has_begun && self.view.window.1 == self.view.revision
    }

    /// Renders all layers between the axis and the Internals section, from back to front.
    pub fn render_body(&self) -> Html {
        let (view, layout, height) = (self.view, self.layout, self.layout.size.h);
        let has_nothing =
            view.rows.is_empty() && layout.watches.is_empty() && view.leases.is_empty();
        let read_line =
            |read| svg::vertical_line("store-read-line", layout.revision_x(read), 0.0, height);
        let layers = [
            self.presentation.map(|_| self.render_highlights()),
            self.render_difference(),
            Some(self.render_backdrop()),
            layout
                .scale
                .map(|scale| self.render_lease_area(scale, height)),
            self.read.map(read_line),
            has_nothing.then(|| self.render_placeholder()),
            Some(self.render_watch_lines()),
            Some(self.render_multi_key_revisions()),
            Some(svg::group(
                "store-lanes",
                (0..view.rows.len())
                    .map(|index| self.render_key_row(index))
                    .collect(),
            )),
            Some(self.render_watches()),
            self.shows_now_line()
                .then(|| svg::vertical_line("store-now", layout.now_x, 0.0, height)),
            layout.scale.map(|scale| self.render_lease_bars(scale)),
            self.presentation
                .map(|step| self.render_callouts(&step.callouts)),
        ];
        html! { <g aria-hidden="true">{ for layers.map(Option::unwrap_or_default) }</g> }
    }
}
