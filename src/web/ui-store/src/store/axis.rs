//! Draws the store diagram's header, which stays in place while the keys' rows scroll. It has the
//! revision numbers, the handle that picks a revision to read at, the *now* label and the lease
//! time scale.

use yew::prelude::*;

use super::{StoreDiagram, layout::LeaseScale};
use playground_logic::forecast::HORIZON_SECS;
use ui_base::{
    drawing::{
        geometry::{Point, labels::RowPlacer, svg_number, text::sans_width},
        svg::{self, centered_rect},
    },
    labels,
};

const NUMBERS_Y: f64 = AXIS_HEIGHT - 15.0;
pub(super) const AXIS_HEIGHT: f64 = 60.0;
const TITLE_Y: f64 = 19.0;
/// The width of the mark for skipped revisions.
const GAP_MARK_WIDTH: f64 = 4.0;

impl StoreDiagram<'_> {
    /// Returns the revisions that get a number on the axis, spaced so that the numbers don't
    /// overlap.
    pub(super) fn numbered_revisions(&self) -> Vec<u64> {
        let (first, last) = self.view.window;
        let width = sans_width(&last.to_string(), 14.0);
        if self.view.columns.len() as u64 <= last - first {
            let mut row = RowPlacer::new(0.0, self.layout.size.w);
            let newest_first = self.view.columns.iter().rev().copied();
            return newest_first
                .filter(|revision| row.place_centered(width, self.layout.revision_x(*revision)))
                .collect();
        }
        let mut strides = [1, 2, 5, 10, 20].into_iter();
        let stride = strides.find(|stride| *stride as f64 * self.layout.step >= width + 10.0);
        (first..=last)
            .filter(|revision| revision % stride.unwrap_or(25) == 0)
            .collect()
    }

    pub fn render_axis(&self) -> Html {
        let (layout, y) = (self.layout, NUMBERS_Y);
        let mut row = RowPlacer::new(0.0, layout.size.w);
        if self.shows_read_revision_handle() {
            let (middle, half) = (self.handle_middle_x(), self.handle_width() / 2.0);
            row.reserve(middle - half, middle + half);
        }
        let mut parts = Vec::from_iter(
            layout
                .scale
                .map(|scale| self.render_lease_axis(scale, &mut row)),
        );
        let title = self.strings.revision;
        if !layout.has_names_above
            && let Some(x) = row.place(sans_width(title, 12.5), [layout.margin])
        {
            parts.push(svg::text("store-note", Point::new(x, y), 12.5, title));
        }
        for revision in self.numbered_revisions() {
            let at = Point::new(layout.revision_x(revision), y);
            if row.place_centered(sans_width(&revision.to_string(), 14.0), at.x) {
                let class = if revision == self.view.revision {
                    "store-number newest middle"
                } else {
                    "store-number middle"
                };
                parts.push(svg::text(class, at, 14.0, revision.to_string()));
            }
        }
        for pair in self
            .view
            .columns
            .windows(2)
            .filter(|pair| pair[0] + 1 < pair[1])
        {
            let at = Point::new(
                layout
                    .revision_x(pair[0])
                    .midpoint(layout.revision_x(pair[1])),
                y,
            );
            if row.place_centered(GAP_MARK_WIDTH, at.x) {
                let mark = svg::path(
                    "store-arrow",
                    format!("M{}m-5 5l4 -10m2 10l4 -10", at.to_svg_coords()),
                );
                parts.push(html! { <g class="store-gap"><title>{ (self.strings.skipped)(pair[0] + 1, pair[1] - 1) }</title>{ mark }</g> });
            }
        }
        if self.shows_read_revision_handle() {
            let end = match layout.scale.filter(|_| self.can_look_ahead) {
                Some(scale) => scale.left + scale.width,
                None => layout.revision_x(self.view.window.1),
            };
            let [from, to] = [layout.revision_x(self.view.window.0), end]
                .map(|x| Point::new(x, AXIS_HEIGHT - 2.0));
            parts.push(svg::line("store-rail", from, to));
        }
        if self.shows_now_line() {
            let label = if self.is_past {
                self.strings.past
            } else {
                self.strings.now
            };
            let half = sans_width(label, 12.0) / 2.0 + 9.0;
            let at = Point::new(layout.now_x, TITLE_Y);
            parts.extend([
                svg::vertical_line("store-now", at.x, at.y, AXIS_HEIGHT),
                svg::rect(
                    "store-now-tag",
                    centered_rect(at.x - half, at.x + half, at.y, 20.0),
                    10.0,
                ),
                svg::text("store-now-text middle", at, 12.0, label),
            ]);
        }
        html! { <g aria-hidden="true">{ for parts }</g> }
    }

    fn render_lease_axis(&self, scale: LeaseScale, row: &mut RowPlacer) -> Html {
        let (layout, height) = (self.layout, AXIS_HEIGHT);
        let area = centered_rect(layout.now_x, layout.size.w, height / 2.0, height);
        let mut parts = vec![svg::rect("store-future-ground", area, 0.0)];
        let at = Point::new(layout.now_x + 32.0, TITLE_Y);
        let fits = at.x + sans_width(self.strings.leases, 13.0) + 6.0 <= layout.size.w;
        let (shown, all) = (self.view.leases.len(), self.view.lease_count);
        let title = match (shown < all && self.presentation.is_none(), fits) {
            (true, true) => (self.strings.some_leases)(shown, all),
            (true, false) => format!("{shown}/{all}"),
            (false, true) => self.strings.leases.to_owned(),
            (false, false) => self.strings.leases_short.to_owned(),
        };
        parts.push(svg::text("store-lease-title", at, 13.0, title));
        // The end of the scale says the most, so it is placed first.
        for time in scale.ticks().into_iter().rev() {
            let at = Point::new(scale.left + scale.bar_length(time), NUMBERS_Y);
            let label = labels::format_duration(time, self.strings.units);
            let width = sans_width(&label, 12.0);
            let (class, left) = match time == scale.span {
                true => ("store-note end", at.x - width),
                false => ("store-note middle", at.x - width / 2.0),
            };
            if row.place(width, [left]).is_some() {
                parts.push(svg::text(class, at, 12.0, label));
            }
        }
        svg::group("store-lease-axis", parts)
    }

    /// Returns whether to show the handle that the user drags to read at an earlier revision. The
    /// handle is hidden if the store has no earlier revision, or if the lesson has not introduced
    /// the handle yet.
    pub(super) fn shows_read_revision_handle(&self) -> bool {
        (self.view.revision > self.view.oldest || self.can_look_ahead)
            && self.presentation.is_none_or(|step| step.has_handle)
    }

    fn handle_label(&self) -> String {
        self.future.map_or_else(
            || self.read_revision().to_string(),
            |future| format!("+{}", self.format_ahead(future)),
        )
    }

    fn handle_width(&self) -> f64 {
        sans_width(&self.handle_label(), 14.0) + 32.0
    }

    fn handle_x(&self) -> f64 {
        let rightmost = self.layout.size.w - self.handle_width() / 2.0 - 3.0;
        self.future_x().map_or_else(
            || self.layout.revision_x(self.read_revision()),
            |x| x.min(rightmost),
        )
    }

    /// Returns the middle of the handle's tab, which stays in view when its tip is at the left edge.
    fn handle_middle_x(&self) -> f64 {
        self.handle_x().max(self.handle_width() / 2.0 + 3.0)
    }

    /// Renders the handle. To a screen reader, its range continues past the newest revision, in seconds.
    pub fn render_read_handle(&self, onkeydown: Callback<KeyboardEvent>) -> Html {
        let value = self.read_revision() + self.future.map_or(0, |future| future.seconds);
        let max = self.view.revision + if self.can_look_ahead { HORIZON_SECS } else { 0 };
        let half = self.handle_width() / 2.0;
        let at = Point::new(self.handle_middle_x(), NUMBERS_Y);
        // A tab with a grip, whose tip stands on the rail.
        let (width, tip) = (
            2.0 * half,
            self.handle_x()
                .clamp(at.x + 12.0 - half, at.x + half - 12.0),
        );
        let outline = format!(
            "M{}l-5 -5H{}q-6 0 -6 -6v-10q0 -6 6 -6h{}q6 0 6 6v10q0 6 -6 6H{}z",
            Point::new(tip, at.y + 14.0).to_svg_coords(),
            svg_number(at.x - half + 6.0),
            svg_number(width - 12.0),
            svg_number(tip + 5.0),
        );
        let grip = format!(
            "M{}h0m4 0h0m-4 4h0m4 0h0m-4 4h0m4 0h0",
            at.translated(8.0 - half, -6.0).to_svg_coords()
        );
        let line = self
            .read
            .map(|_| ("store-read-line", self.handle_x()))
            .or(self.future_x().map(|x| ("store-future-line", x)));
        html! {
            <g class={classes!("store-handle", self.read.map(|_| "reading"), self.future.map(|_| "ahead"), self.is_previewed_revision(value).then_some("previewed"))} role="slider"
                tabindex="0" aria-label={self.strings.read_at} data-testid="read-line"
                aria-valuemin={self.view.oldest.to_string()} aria-valuemax={max.to_string()}
                aria-valuenow={value.to_string()} aria-valuetext={self.read_slider_value_text()} {onkeydown}>
                { line.map(|(class, x)| svg::vertical_line(class, x, at.y, AXIS_HEIGHT)) }
                { svg::path("store-grip", outline) }
                { svg::path("store-grip-dots", grip) }
                { svg::text("store-number middle", at.translated(5.0, -2.0), 14.0, self.handle_label()) }
            </g>
        }
    }
}
