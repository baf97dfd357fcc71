//! Defines the inputs for drawing the store diagram and the order of its layers. Each layer is a
//! method of [`StoreDiagram`] in a sibling module.

use yew::prelude::*;

use super::{callouts::LessonPresentation, future::Future, layout::StoreLayout, state::find_row};
use crate::i18n::store::Store as Words;
use playground_logic::{Subject, preview::Preview};
use session::{
    model::{Row, StoreModel},
    view::StoreActivity,
};
use ui_base::drawing::svg;

/// All inputs for drawing the store diagram. They do not include the current time, because the
/// `motion` module positions the parts that move with time.
pub struct StoreDiagram<'a> {
    pub view: &'a StoreModel,
    pub activity: &'a StoreActivity,
    /// Whether the user has rewound to an earlier moment.
    pub is_past: bool,
    pub layout: &'a StoreLayout,
    pub strings: &'static Words,
    /// The past revision that the user is reading at, which is within the visible range. `None`
    /// means the current revision.
    pub read: Option<u64>,
    /// Whether the handle can be dragged into the future.
    pub can_look_ahead: bool,
    pub future: Option<&'a Future>,
    pub preview: Option<&'a Preview>,
    /// The sentences that say why the latest transaction ran its else branch.
    pub else_reason: Option<String>,
    pub selected: Option<&'a Subject>,
    pub is_filtered: bool,
    /// Whether a console reports each command's result and each expiry, which the caption then omits.
    pub has_console: bool,
    /// The settings of the lesson step that presents the store, or `None` outside a lesson.
    pub presentation: Option<&'a LessonPresentation>,
}

impl StoreDiagram<'_> {
    pub(super) fn read_revision(&self) -> u64 {
        self.read.unwrap_or(self.view.window.1)
    }

    /// Returns the selected row and, for a key, the revision of its selected change.
    pub(super) fn selected_row(&self) -> Option<(&Row, Option<u64>)> {
        let (index, revision) = find_row(self.view, self.selected?)?;
        Some((&self.view.rows[index], revision))
    }

    /// Whether the row is selected, at this change if it is a key's.
    pub(super) fn is_selected(&self, row: &Row, change: Option<u64>) -> bool {
        match self.selected {
            Some(Subject::Key { key, revision }) => {
                *key == row.key
                    && change.is_some()
                    && revision.or(row.newest.map(|newest| newest.main)) == change
            }
            Some(Subject::Prefix(prefix)) => *prefix == row.key && row.group.is_some(),
            _ => false,
        }
    }

    /// Whether the user has scrolled away from the newest revision, and is not reading at another.
    pub(super) const fn shows_past_window(&self) -> bool {
        self.view.window.1 < self.view.revision && self.read.is_none()
    }

    /// Returns the y coordinate of a subject's row, if it has one that scrolls.
    fn row_y_of(&self, subject: &Subject) -> Option<f64> {
        let (view, layout) = (self.view, self.layout);
        match subject {
            Subject::Watch { .. } if layout.pinned_top.is_none() => {
                let mut lanes = self.activity.watches.iter();
                Some(layout.watches[lanes.position(|lane| Subject::of_watch(lane) == *subject)?])
            }
            Subject::Lease(id) => {
                Some(layout.leases[view.leases.iter().position(|lease| lease.id == *id)?])
            }
            _ => Some(layout.rows[find_row(view, subject)?.0]),
        }
    }

    /// Returns the y coordinate of the row to keep scrolled into view. In order of priority, that
    /// row is the previewed or the selected key, the lesson's top highlight, the selected lease,
    /// or the key that changed last.
    pub(super) fn most_relevant_row_y(&self) -> Option<f64> {
        let (view, layout, mut rows) = (self.view, self.layout, self.view.rows.iter());
        if let Some(y) = self.previewed_row_y() {
            return Some(y);
        }
        if let Some(y) = self.selected.and_then(|subject| self.row_y_of(subject)) {
            return Some(y);
        }
        if let Some(highlight) = self
            .highlight_areas()
            .iter()
            .min_by(|a, b| a.y.total_cmp(&b.y))
        {
            return Some(highlight.y + highlight.h / 2.0);
        }
        // A key's own row comes after that of its collapsed group.
        let first = rows.position(|row| row.is_changed_in(view.revision))?;
        let is_own = rows
            .next()
            .is_some_and(|row| row.is_in_collapsed_group && row.is_changed_in(view.revision));
        Some(layout.rows[first + usize::from(is_own)])
    }

    /// Returns the bottom of the lowest watch lane that scrolls, and has news at the newest revision.
    pub(super) fn active_watch_bottom(&self) -> Option<f64> {
        if self.layout.pinned_top.is_some() {
            return None;
        }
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

    /// Renders the layers of the strip that keeps the watches in view while the rows scroll.
    pub fn render_pinned_watches(&self) -> Html {
        let (layout, height) = (self.layout, self.layout.size.h);
        let read_line =
            |read| svg::vertical_line("store-read-line", layout.revision_x(read), 0.0, height);
        let layers = [
            layout
                .scale
                .map(|scale| self.render_lease_area(scale, height)),
            self.read.map(read_line),
            Some(self.render_watch_lines()),
            Some(self.render_watches()),
            self.shows_now_line()
                .then(|| svg::vertical_line("store-now", layout.now_x, 0.0, height)),
        ];
        html! { <g aria-hidden="true">{ for layers.map(Option::unwrap_or_default) }</g> }
    }

    /// Renders all layers below the axis, from back to front.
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
                self.row_names()
                    .iter()
                    .enumerate()
                    .map(|(index, name)| self.render_key_row(index, name))
                    .collect(),
            )),
            layout.pinned_top.is_none().then(|| self.render_watches()),
            self.shows_now_line()
                .then(|| svg::vertical_line("store-now", layout.now_x, 0.0, height)),
            self.render_future_line(),
            layout.scale.map(|scale| self.render_lease_bars(scale)),
            self.presentation
                .map(|step| self.render_callouts(&step.callouts)),
        ];
        html! { <g aria-hidden="true">{ for layers.map(Option::unwrap_or_default) }</g> }
    }
}
