//! Draws the store picture's header, which stays in place while the lanes scroll: revision numbers,
//! the handle of the read line, the *now* label and the lease scale.

use yew::prelude::*;

use super::{Picture, labels, layout::MARGIN};
use crate::{
    geometry::{Point, text::sans},
    svg::{self, band},
};
use units::Micros;

pub(super) const HEIGHT: f64 = 62.0;
const TITLE_Y: f64 = 20.0;
const NUMBERS_Y: f64 = 46.0;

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

    pub(super) fn axis(&self) -> Html {
        let layout = self.layout;
        let handle = layout.x(self.read_revision());
        let reach = self.handle_width() / 2.0 + sans(&self.view.window.1.to_string(), 14.0) / 2.0;
        let mut parts = Vec::new();
        if let Some(scale) = layout.scale {
            let area = band(layout.now_x, layout.size.w, HEIGHT / 2.0, HEIGHT);
            parts.push(svg::rect("store-future-ground", area, 0.0));
            let title = if layout.is_narrow {
                self.words.leases_short
            } else {
                self.words.leases
            };
            parts.push(svg::text(
                "store-lease-title",
                Point::new(layout.now_x + 32.0, TITLE_Y),
                13.0,
                title,
            ));
            let halves: &[u32] = if layout.is_narrow {
                &[0, 2]
            } else {
                &[0, 1, 2]
            };
            for half in halves {
                let time = Micros(scale.span.0 / 2 * u64::from(*half));
                // A scale of 5 s has no whole number in its middle.
                if time.0.is_multiple_of(1_000_000)
                    && (time.as_secs() <= 120 || time.as_secs().is_multiple_of(60))
                {
                    let at = Point::new(scale.left + scale.length(time), NUMBERS_Y);
                    parts.push(svg::text(
                        "store-note middle",
                        at,
                        12.0,
                        labels::duration(time, self.words.units),
                    ));
                }
            }
        }
        let left = if layout.is_narrow {
            layout.history_left
        } else {
            MARGIN
        };
        parts.push(svg::text(
            "store-title",
            Point::new(left, TITLE_Y),
            15.0,
            self.words.title,
        ));
        let caption = match layout.is_narrow {
            true => Point::new(left + sans(self.words.title, 15.0) + 10.0, TITLE_Y),
            false => Point::new(left, NUMBERS_Y),
        };
        parts.push(svg::text("store-note", caption, 12.5, self.words.revision));
        for revision in self.numbered_revisions() {
            let at = Point::new(layout.x(revision), NUMBERS_Y);
            if !self.has_handle() || (at.x - handle).abs() > reach {
                parts.push(svg::text(
                    "store-number middle",
                    at,
                    14.0,
                    revision.to_string(),
                ));
            }
        }
        if self.view.window.1 == self.view.revision && self.view.revision > 1 {
            let half = sans(self.words.now, 12.0) / 2.0 + 9.0;
            parts.extend([
                svg::vertical("store-now", layout.now_x, TITLE_Y, HEIGHT),
                svg::rect(
                    "store-now-tag",
                    band(layout.now_x - half, layout.now_x + half, TITLE_Y, 20.0),
                    10.0,
                ),
                svg::text(
                    "store-now-text middle",
                    Point::new(layout.now_x, TITLE_Y),
                    12.0,
                    self.words.now,
                ),
            ]);
        }
        html! { <g aria-hidden="true">{ for parts }</g> }
    }

    /// A store that has only one revision has no past to read.
    pub(super) fn has_handle(&self) -> bool {
        self.view.revision > self.view.oldest
            && self.presentation.is_none_or(|step| step.has_handle)
    }

    fn handle_width(&self) -> f64 {
        sans(&self.read_revision().to_string(), 14.0) + 38.0
    }

    pub(super) fn handle(&self, onkeydown: Callback<KeyboardEvent>) -> Html {
        let revision = self.read_revision();
        let (at, half) = (
            Point::new(self.layout.x(revision), NUMBERS_Y),
            self.handle_width() / 2.0,
        );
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
                aria-valuenow={revision.to_string()} {onkeydown}>
                if self.read.is_some() { { svg::vertical("store-read-line", at.x, at.y, HEIGHT) } }
                { svg::rect("store-grip", band(at.x - half, at.x + half, at.y, 26.0), 13.0) }
                { svg::path("store-arrow", arrows) }
                { svg::text("store-number middle", at, 14.0, revision.to_string()) }
            </g>
        }
    }
}
