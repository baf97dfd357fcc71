//! Draws the history side of the store picture: one lane for each key or prefix, and watch rows.

use yew::prelude::*;

use super::{
    Picture, labels,
    layout::{COMPACTED_WIDTH, MARGIN},
};
use crate::{
    figures,
    geometry::{Point, text::mono, text::sans},
    svg::{self, band},
};
use session::view::{Ending, KeyVersion, PrefixRow, StoreRow, WatchRow};

/// With less room than this for each revision, dots become ticks.
const DOTS_FROM: f64 = 22.0;

impl Picture<'_> {
    /// Grid lines and compacted history.
    pub(super) fn backdrop(&self) -> Html {
        let (layout, height) = (self.layout, self.layout.size.h);
        let lines = self.numbered_revisions().into_iter();
        let mut parts: Vec<Html> = lines
            .map(|revision| svg::vertical("store-grid", layout.x(revision), 0.0, height))
            .collect();
        if self.view.oldest > 1 && self.view.window.0 == self.view.oldest {
            let (left, middle) = (layout.history_left, height / 2.0);
            let right = left + COMPACTED_WIDTH - 4.0;
            let stroke = |number: u32| {
                let y = f64::from(number) * 8.0;
                format!("M{}l22 -22", Point::new(left, y).words())
            };
            let hatching = (0..(height / 8.0) as u32 + 4).map(stroke).collect();
            let center = Point::new(left.midpoint(right), middle);
            let label = self.words.compacted;
            parts.extend([
                svg::path("store-hatching", hatching),
                svg::rect(
                    "store-paper",
                    band(left, right, middle, sans(label, 12.0) + 12.0),
                    0.0,
                ),
                html! {
                    <g transform={format!("rotate(-90 {})", center.words())}>
                        { svg::text("store-note middle", center, 12.0, label) }
                    </g>
                },
            ]);
        }
        svg::group("store-backdrop", parts)
    }

    pub(super) fn lane(&self, index: usize) -> Html {
        let (row, y) = (&self.view.rows[index], self.layout.rows[index]);
        let mut parts = vec![self.name(row, y)];
        match &row.prefix {
            Some(prefix) if prefix.is_open => {}
            Some(prefix) => parts.push(self.folded_lane(prefix, y)),
            None => parts.extend((0..row.values.len()).map(|nth| self.value(row, nth, y))),
        }
        html! {
            <g class={labels::tint(&row.key)} data-row={index.to_string()}
                data-prefix={row.prefix.is_some().then_some("true")}>
                { for parts }
            </g>
        }
    }

    fn name(&self, row: &StoreRow, y: f64) -> Html {
        let (layout, font) = (self.layout, self.layout.name_font());
        let (start, y, end) = match layout.is_narrow {
            true => (
                layout.history_left,
                y - layout.lane_height / 2.0 - 9.0,
                layout.now_x,
            ),
            false => (MARGIN, y, layout.history_left - 14.0),
        };
        let at = Point::new(start + labels::indent(row), y);
        let room = end - at.x - labels::count_width(row);
        let name = labels::fit_name(&labels::row_name(row), room, font);
        let mut parts = vec![html! { <title>{ figures::key(&row.key) }</title> }];
        let class = match &row.prefix {
            Some(prefix) => {
                let arrow = if prefix.is_open {
                    "m-12 -2l4 4l4 -4"
                } else {
                    "m-10 -4l4 4l-4 4"
                };
                let count = at.moved(mono(&name, font) + 8.0, 0.0);
                let target = band(start - 4.0, end + 4.0, y, layout.lane_height.min(28.0));
                let class = if self.is_selected(row, 0) {
                    "store-target selected"
                } else {
                    "store-target"
                };
                parts.extend([
                    svg::rect(class, target, 6.0),
                    svg::path("store-arrow", format!("M{}{arrow}", at.words())),
                    svg::text("store-note", count, 12.0, prefix.keys.to_string()),
                ]);
                "store-key"
            }
            None if row.value_at(self.read_revision()).is_some() => "store-key",
            None if row
                .values
                .iter()
                .any(|value| value.mod_revision < self.read_revision()) =>
            {
                "store-key deleted"
            }
            None => "store-key absent",
        };
        parts.push(svg::text(class, at, font, name));
        svg::group("store-name", parts)
    }

    fn folded_lane(&self, prefix: &PrefixRow, y: f64) -> Html {
        let layout = self.layout;
        let area = band(self.lane_left(), layout.now_x, y, layout.lane_height);
        let tick = |revision: &u64| {
            let reach = layout.lane_height / 2.0 - 3.0;
            svg::vertical("store-tick", layout.x(*revision), y - reach, y + reach)
        };
        let mut parts = vec![svg::rect("store-span", area, 6.0)];
        parts.extend(prefix.writes.iter().map(tick));
        svg::group("store-value old", parts)
    }

    /// Where a value that is older than the window begins.
    fn lane_left(&self) -> f64 {
        self.layout.x(self.view.window.0) - 14.0
    }

    fn value(&self, row: &StoreRow, nth: usize, y: f64) -> Html {
        let (layout, value) = (self.layout, &row.values[nth]);
        let (first, last) = self.view.window;
        let has_dots = layout.step >= DOTS_FROM;
        let inset = if has_dots {
            (layout.lane_height * 0.26).clamp(8.0, 14.0)
        } else {
            1.0
        };
        let dot =
            (value.mod_revision >= first).then(|| Point::new(layout.x(value.mod_revision), y));
        let left = dot.map_or(self.lane_left(), |dot| dot.x - inset);
        let end = value.end.filter(|(revision, _)| *revision <= last);
        let gap = if has_dots { 3.0 } else { 0.5 };
        let right = end.map_or(layout.now_x, |(revision, _)| {
            layout.x(revision) - inset - gap
        });

        let mut parts = Vec::new();
        if right > left {
            let radius = (layout.lane_height * 0.18).min((right - left) / 2.0);
            parts.push(svg::rect(
                "store-span",
                band(left, right, y, layout.lane_height),
                radius,
            ));
        }
        parts.extend(dot.map(|dot| match has_dots {
            true => svg::circle("store-dot", dot, (layout.font * 0.24).max(3.0)),
            false => svg::vertical(
                "store-tick",
                dot.x,
                y - layout.lane_height / 2.0,
                y + layout.lane_height / 2.0,
            ),
        }));
        let start = dot.map_or(left + 8.0, |dot| dot.x + (layout.font * 0.55).max(8.0));
        parts.extend(self.value_text(row, value, Point::new(start, y), right - start - 4.0));
        if let Some((revision, ending @ (Ending::Deleted | Ending::Expired))) = end {
            let next = row
                .values
                .get(nth + 1)
                .map(|next| layout.x(next.mod_revision) - inset);
            let at = Point::new(layout.x(revision), y);
            parts.push(self.deletion(at, ending, next.unwrap_or(layout.now_x)));
        }
        let state = match self.read {
            Some(read) if value.exists_at(read) => "read",
            Some(_) => "faded",
            None if value.end.is_none() => "current",
            None => "old",
        };
        let selected = self
            .is_selected(row, value.mod_revision)
            .then_some("selected");
        html! {
            <g class={classes!("store-value", state, selected)}
                data-revision={value.mod_revision.to_string()}>
                { for parts }
            </g>
        }
    }

    /// Uses a smaller font where that lets the whole value fit.
    fn value_text(&self, row: &StoreRow, value: &KeyVersion, at: Point, room: f64) -> Option<Html> {
        if value.value.is_empty() {
            let fits = sans(self.words.empty_value, 12.0) <= room;
            return fits.then(|| svg::text("store-note", at, 12.0, self.words.empty_value));
        }
        let whole = mono(&figures::excerpt(&value.value, 64).0, 1.0);
        let font = (room / whole - 0.1).clamp(12.5, self.layout.font);
        let text = labels::fit_value(value, &row.values, room, font)?;
        Some(svg::text("store-text", at, font, text))
    }

    fn deletion(&self, at: Point, ending: Ending, room_until: f64) -> Html {
        let radius = self.deletion_radius();
        let label = if ending == Ending::Expired {
            self.words.expired
        } else {
            self.words.deleted
        };
        let mut parts = vec![
            svg::circle("store-tombstone", at, radius),
            svg::cross("store-cross", at, radius * 0.36),
        ];
        let start = at.moved(radius + 10.0, 0.0);
        if start.x + sans(label, 12.5) < room_until {
            parts.push(svg::text("store-note", start, 12.5, label));
        }
        svg::group("store-deletion", parts)
    }

    pub(super) fn deletion_radius(&self) -> f64 {
        (self.layout.lane_height * 0.3)
            .clamp(7.0, 13.0)
            .min(self.layout.step.max(10.0) / 2.0)
    }

    /// Joins the changes of each revision that changed several keys: a transaction, a range
    /// deletion or an expiry.
    pub(super) fn shared_revisions(&self) -> Html {
        let (first, last) = self.view.window;
        let joined = |revision: u64| {
            let ending = |value: &KeyVersion| value.end.filter(|(end, _)| *end == revision);
            let changes = |row: &StoreRow| {
                let mut values = row.values.iter();
                values.any(|value| value.mod_revision == revision || ending(value).is_some())
            };
            let top = self.view.rows.iter().position(changes)?;
            let bottom = self
                .view
                .rows
                .iter()
                .rposition(changes)
                .filter(|bottom| *bottom > top)?;
            let is_expiry = self.view.rows[top].values.iter().find_map(ending)
                == Some((revision, Ending::Expired));
            let (x, reach) = (self.layout.x(revision), self.deletion_radius() + 3.0);
            let (top, bottom) = (self.layout.rows[top], self.layout.rows[bottom]);
            let area = band(
                x - reach,
                x + reach,
                top.midpoint(bottom),
                bottom - top + 2.0 * reach,
            );
            Some(svg::rect(
                if is_expiry {
                    "store-together expiry"
                } else {
                    "store-together"
                },
                area,
                reach,
            ))
        };
        svg::group("store-shared", (first..=last).filter_map(joined).collect())
    }

    pub(super) fn watch(&self, watch: &WatchRow, y: f64) -> Html {
        let layout = self.layout;
        let (first, last) = self.view.window;
        let start = match watch.start {
            start if start <= first => self.lane_left(),
            start if start > last => layout.x(last) + (layout.now_x - layout.x(last)) / 2.0,
            start => layout.x(start) - layout.step / 2.0,
        };
        let range = if watch.range_end.is_empty() {
            ""
        } else {
            "…"
        };
        let label = (self.words.watch)(&format!("{}{range}", figures::key(&watch.key)));
        let label = labels::fit_name(
            &label,
            (start - MARGIN - 36.0).max(layout.history_left - MARGIN - 36.0),
            12.5,
        );
        let eye = Point::new(
            if layout.is_narrow {
                layout.history_left
            } else {
                MARGIN
            },
            y,
        );
        let mut parts = vec![
            svg::path(
                "store-eye",
                format!("M{}q8 -9 16 0q-8 9 -16 0z", eye.words()),
            ),
            svg::circle("store-pupil", eye.moved(8.0, 0.0), 2.2),
            svg::text("store-note", eye.moved(22.0, 0.0), 12.5, label),
            svg::vertical("store-watch-line", start, y - 5.0, y + 5.0),
            svg::line(
                "store-watch-line",
                Point::new(start, y),
                Point::new(layout.now_x, y),
            ),
        ];
        let radius = (layout.step / 2.0).clamp(3.0, 8.0);
        for revision in &watch.received {
            let at = Point::new(layout.x(*revision), y);
            let changed = |row: &StoreRow| {
                let touches = |value: &KeyVersion| {
                    value.mod_revision == *revision
                        || value.end.is_some_and(|(end, _)| end == *revision)
                };
                watch.covers(&row.key) && row.values.iter().any(touches)
            };
            if let Some(source) = self.view.rows.iter().rposition(changed) {
                let top = layout.rows[source] + layout.lane_height / 2.0;
                parts.push(svg::vertical("store-event-line", at.x, top, y));
            }
            parts.push(svg::circle("store-event", at, radius));
            if radius >= 7.0 {
                parts.push(svg::path(
                    "store-event-arrow",
                    format!("M{}l3 3.5l3 -3.5", at.moved(-3.0, -1.5).words()),
                ));
            }
        }
        svg::group("store-watch", parts)
    }

    /// Stands in for the first lane.
    pub(super) fn placeholder(&self) -> Html {
        let (layout, y) = (self.layout, self.layout.size.h / 2.0);
        let label = if self.is_filtered {
            self.words.no_match
        } else {
            self.words.no_keys
        };
        let left = layout
            .x(self.view.window.1 + 1)
            .min(layout.now_x - 260.0)
            .max(layout.history_left + 14.0);
        let font = if layout.is_narrow { 16.0 } else { 20.0 };
        svg::group(
            "store-placeholder",
            vec![
                svg::rect(
                    "store-span",
                    band(left - 14.0, layout.now_x - 12.0, y, 68.0),
                    12.0,
                ),
                svg::circle("store-dot", Point::new(left + 4.0, y), 5.0),
                svg::text("store-invitation", Point::new(left + 22.0, y), font, label),
            ],
        )
    }
}
