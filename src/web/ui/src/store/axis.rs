//! Draws the store picture's header, which stays in place while the lanes scroll: revision numbers,
//! the handle of the read line, the *now* label and the lease scale.

use yew::prelude::*;

use super::{Picture, labels, layout::LeaseScale};
use crate::{
    geometry::{Point, text::sans},
    svg::{self, band},
};
use units::Micros;

const TITLE_Y: f64 = 19.0;

impl Picture<'_> {
    /// The revisions that have room for a number.
    pub(super) fn numbered_revisions(&self) -> Vec<u64> {
        let (first, last) = self.view.window;
        let needed = sans(&last.to_string(), 14.0) + 10.0;
        let mut strides = [1, 2, 5, 10, 20].into_iter();
        let stride = strides.find(|stride| *stride as f64 * self.layout.step >= needed);
        (first..=last)
            .filter(|revision| revision % stride.unwrap_or(25) == 0)
            .collect()
    }

    /// In the Workbench the tab is the title, and the axis needs only one row.
    fn has_title_row(&self) -> bool {
        self.followed.is_none()
    }

    pub(super) fn axis_height(&self) -> f64 {
        if self.has_title_row() { 60.0 } else { 32.0 }
    }

    fn numbers_y(&self) -> f64 {
        self.axis_height() - 15.0
    }

    pub fn axis(&self) -> Html {
        let (layout, y) = (self.layout, self.numbers_y());
        let handle = layout.x(self.read_revision());
        let half_number = sans(&self.view.window.1.to_string(), 14.0) / 2.0;
        let reach = self.handle_width() / 2.0 + half_number;
        let mut parts: Vec<Html> = layout
            .scale
            .map(|scale| self.lease_axis(scale))
            .into_iter()
            .collect();
        let title_end = layout.margin + sans(self.words.revision, 12.5) - 4.0;
        let mut free_from = 0.0;
        if !layout.has_names_above
            && (!self.has_handle() || handle - self.handle_width() / 2.0 > title_end)
        {
            parts.push(svg::text(
                "store-note",
                Point::new(layout.margin, y),
                12.5,
                self.words.revision,
            ));
            free_from = title_end;
        }
        for revision in self.numbered_revisions() {
            let at = Point::new(layout.x(revision), y);
            let is_covered = self.has_handle() && (at.x - handle).abs() <= reach;
            if !is_covered && at.x - half_number >= free_from {
                let class = if revision == self.view.revision {
                    "store-number newest middle"
                } else {
                    "store-number middle"
                };
                parts.push(svg::text(class, at, 14.0, revision.to_string()));
            }
        }
        if self.shows_now() {
            let half = sans(self.words.now, 12.0) / 2.0 + 9.0;
            let at = Point::new(layout.now_x, if self.has_title_row() { TITLE_Y } else { y });
            parts.extend([
                svg::vertical("store-now", at.x, at.y, self.axis_height()),
                svg::rect(
                    "store-now-tag",
                    band(at.x - half, at.x + half, at.y, 20.0),
                    10.0,
                ),
                svg::text("store-now-text middle", at, 12.0, self.words.now),
            ]);
        }
        html! { <g aria-hidden="true">{ for parts }</g> }
    }

    fn lease_axis(&self, scale: LeaseScale) -> Html {
        let (layout, height) = (self.layout, self.axis_height());
        let area = band(layout.now_x, layout.size.w, height / 2.0, height);
        let mut parts = vec![svg::rect("store-future-ground", area, 0.0)];
        if self.has_title_row() {
            let at = Point::new(layout.now_x + 32.0, TITLE_Y);
            let fits = at.x + sans(self.words.leases, 13.0) + 6.0 <= layout.size.w;
            let title = if fits {
                self.words.leases
            } else {
                self.words.leases_short
            };
            parts.push(svg::text("store-lease-title", at, 13.0, title));
        }
        // In a single row, the now tag takes the place of zero.
        for time in scale
            .ticks()
            .into_iter()
            .filter(|time| self.has_title_row() || *time > Micros::ZERO)
        {
            let at = Point::new(scale.left + scale.length(time), self.numbers_y());
            let (class, at) = match time == scale.span {
                true => ("store-note end", at.moved(6.0, 0.0)),
                false => ("store-note middle", at),
            };
            parts.push(svg::text(
                class,
                at,
                12.0,
                labels::duration(time, self.words.units),
            ));
        }
        svg::group("store-lease-axis", parts)
    }

    /// A store that has only one revision has no past to read.
    pub(super) fn has_handle(&self) -> bool {
        self.view.revision > self.view.oldest
            && self.presentation.is_none_or(|step| step.has_handle)
    }

    fn handle_width(&self) -> f64 {
        sans(&self.read_revision().to_string(), 14.0) + 38.0
    }

    pub fn handle(&self, onkeydown: Callback<KeyboardEvent>) -> Html {
        let revision = self.read_revision();
        let half = self.handle_width() / 2.0;
        let line = self.layout.x(revision);
        let at = Point::new(line.max(half + 3.0), self.numbers_y());
        let arrows = format!(
            "M{}l-4 4l4 4M{}l4 4l-4 4",
            at.moved(12.0 - half, -4.0).words(),
            at.moved(half - 12.0, -4.0).words()
        );
        html! {
            <g class={classes!("store-handle", self.read.map(|_| "reading"))} role="slider"
                tabindex="0" aria-label={self.words.read_at} data-testid="read-line"
                aria-valuemin={self.view.oldest.to_string()}
                aria-valuemax={self.view.revision.to_string()}
                aria-valuenow={revision.to_string()} aria-valuetext={self.read_summary()} {onkeydown}>
                if self.read.is_some() { { svg::vertical("store-read-line", line, at.y, self.axis_height()) } }
                { svg::rect("store-grip", band(at.x - half, at.x + half, at.y, 26.0), 13.0) }
                { svg::path("store-arrow", arrows) }
                { svg::text("store-number middle", at, 14.0, revision.to_string()) }
            </g>
        }
    }
}
