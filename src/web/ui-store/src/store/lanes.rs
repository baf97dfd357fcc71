//! Draws one row, called a lane, for each key or prefix, with its name, its values and its
//! deletions. A value is drawn as a bar that runs from the revision that wrote it to the one that
//! replaced or deleted it.
//!
//! Rows and changes have Yew keys, so an element is created only when its change happens, and the
//! style sheet can animate it.

use yew::prelude::*;

use super::StoreDiagram;
use session::view::{Ending, KeyVersion, PrefixRow, StoreRow};
use ui_base::{
    drawing::{
        formatting,
        geometry::{
            Point, Rect, svg_number,
            text::{mono_width, sans_width},
        },
        svg::{self, centered_rect},
    },
    labels,
};
use units::Revision;

/// The minimum distance between revisions, in pixels, at which writes are drawn as dots rather than
/// thin ticks.
const MIN_STEP_FOR_DOTS: f64 = 22.0;

/// The shape of one end of the bar that represents a value.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum SpanEdge {
    Round,
    /// The value continues past the *now* line or into compacted history.
    Flat,
    /// The value was written before the first visible revision.
    Pointed,
}

pub(super) fn render_value_bar(Rect { x, y, w, h }: Rect, left: SpanEdge, right: SpanEdge) -> Html {
    let radius = |edge| {
        if edge == SpanEdge::Flat {
            0.0
        } else {
            (h * 0.2).clamp(5.0, 12.0).min(w / 2.0)
        }
    };
    let (start, end) = (radius(left), radius(right));
    let at = |x: f64, y: f64| Point::new(x, y).to_svg_coords();
    let arc =
        |radius: f64, x: f64, y: f64| format!("A{0} {0} 0 0 1 {1}", svg_number(radius), at(x, y));
    let (right_x, bottom) = (x + w, y + h);
    let closing = match left {
        SpanEdge::Pointed => format!("L{}", at(x, y + h / 2.0)),
        _ => format!(
            "{}L{}{}",
            arc(start, x, bottom - start),
            at(x, y + start),
            arc(start, x + start, y)
        ),
    };
    let outline = format!(
        "M{}L{}{}L{}{}L{}{closing}z",
        at(x + start, y),
        at(right_x - end, y),
        arc(end, right_x, y + end),
        at(right_x, bottom - end),
        arc(end, right_x - end, bottom),
        at(x + start, bottom),
    );
    svg::path("store-span", outline)
}

impl StoreDiagram<'_> {
    /// Returns the CSS class `fresh` if `revision` is the store's newest. The style sheet animates
    /// elements with this class.
    pub(super) fn css_class_if_newest(&self, revision: u64) -> Option<&'static str> {
        (revision == self.view.revision).then_some("fresh")
    }

    pub(super) fn render_key_row(&self, index: usize) -> Html {
        let (row, y) = (&self.view.rows[index], self.layout.rows[index]);
        let content = match &row.prefix {
            Some(prefix) if prefix.is_open => Vec::new(),
            Some(prefix) => vec![self.render_collapsed_prefix(prefix, y)],
            None => {
                let changes = |value_index| {
                    [
                        self.render_value(row, &row.values[value_index], y),
                        self.render_deletion(row, value_index, y),
                    ]
                };
                (0..row.values.len()).flat_map(changes).flatten().collect()
            }
        };
        let is_open = row.prefix.as_ref().map(|prefix| prefix.is_open.to_string());
        html! {
            <g key={format!("{:?}{}", row.key, is_open.is_some())} class={labels::tint_class(&row.key)}
                data-row={index.to_string()} data-key={formatting::escape_key(&row.key)} data-open={is_open}>
                { self.render_row_name(row, y) }
                <g>{ for content }</g>
            </g>
        }
    }

    /// Returns the x coordinate of a key's name when the name is drawn above the key's values. The
    /// name starts over the first value, and shifts left if it would not fit.
    fn name_start_x(&self, row: &StoreRow) -> f64 {
        let layout = self.layout;
        let first = row.values.first().filter(|_| !self.view.is_folded);
        let start = first.map_or(0.0, |value| {
            layout.revision_x(value.mod_revision) - self.value_bar_left_inset()
        });
        let width = mono_width(&labels::row_name(row), layout.name_font());
        start
            .min(layout.now_x - width - 6.0)
            .max(layout.key_row_left_x() + 2.0)
    }

    fn render_row_name(&self, row: &StoreRow, y: f64) -> Html {
        let (layout, font) = (self.layout, self.layout.name_font());
        let (start, y, end) = match layout.has_names_above {
            true => (
                self.name_start_x(row),
                y - layout.lane_height / 2.0 - 9.0,
                layout.now_x,
            ),
            false => (layout.margin, y, layout.history_left - layout.name_gap()),
        };
        let at = Point::new(start + labels::name_indent(row), y);
        let available_width = end - at.x - labels::key_count_width(row);
        let name = labels::shorten_name_to_fit(&labels::row_name(row), available_width, font);
        let mut parts = vec![html! { <title>{ formatting::escape_key(&row.key) }</title> }];
        let read = self.read_revision();
        let class = match &row.prefix {
            Some(prefix) => {
                let arrow = if prefix.is_open {
                    "m-12 -2l4 4l4 -4"
                } else {
                    "m-10 -4l4 4l-4 4"
                };
                let count = at.translated(mono_width(&name, font) + 8.0, 0.0);
                let target = centered_rect(start - 4.0, end + 4.0, y, layout.lane_height.min(28.0));
                let class = if self.is_selected(row, 0) {
                    "store-target selected"
                } else {
                    "store-target"
                };
                parts.extend([
                    svg::rect(class, target, 6.0),
                    svg::path("store-arrow", format!("M{}{arrow}", at.to_svg_coords())),
                    svg::text("store-note", count, 12.0, prefix.keys.to_string()),
                ]);
                "store-key"
            }
            None if row.value_at(read).is_some() => "store-key",
            None if row
                .changes()
                .chain(row.newest)
                .any(|change| change.main <= read) =>
            {
                "store-key deleted"
            }
            None => "store-key absent",
        };
        let (directory, leaf) = name.split_at(
            name.trim_end_matches('/')
                .rfind('/')
                .map_or(0, |slash| slash + 1),
        );
        parts.push(html! {
            <text {class} x={svg_number(at.x)} y={svg_number(y + font * 0.35)} font-size={svg_number(font)}>
                <tspan>{ directory }</tspan>{ leaf }
            </text>
        });
        svg::group("store-name", parts)
    }

    /// Returns the shape of the left end of a value that was written before the first visible
    /// revision.
    fn left_edge_before_window(&self) -> SpanEdge {
        match self.layout.shows_compaction {
            true => SpanEdge::Flat,
            false => SpanEdge::Pointed,
        }
    }

    fn tick_rect(&self, revision: u64, y: f64) -> Rect {
        let x = self.layout.revision_x(revision);
        centered_rect(x - 1.0, x + 1.5, y, self.layout.lane_height)
    }

    fn render_collapsed_prefix(&self, prefix: &PrefixRow, y: f64) -> Html {
        let layout = self.layout;
        let area = centered_rect(layout.key_row_left_x(), layout.now_x, y, layout.lane_height);
        let tick = |revision: &u64| svg::rect("store-dot", self.tick_rect(*revision, y), 1.0);
        let mut parts = vec![render_value_bar(
            area,
            self.left_edge_before_window(),
            SpanEdge::Flat,
        )];
        parts.extend(prefix.writes.iter().map(tick));
        svg::group("store-value old", parts)
    }

    /// Returns how far a value's bar extends to the left of its dot, in pixels.
    pub(super) fn value_bar_left_inset(&self) -> f64 {
        match self.layout.step >= MIN_STEP_FOR_DOTS {
            true => self.layout.dot_inset(),
            false => 1.0,
        }
    }

    /// Returns the x coordinate at which a value's bar ends, for a value that was deleted at
    /// `revision`.
    fn deleted_span_end_x(&self, revision: u64) -> f64 {
        self.layout.revision_x(revision)
            - self.deletion_radius()
            - (self.layout.step / 5.0).min(5.0)
    }

    fn render_value(&self, row: &StoreRow, value: &KeyVersion, y: f64) -> Option<Html> {
        let (layout, (first, last)) = (self.layout, self.view.window);
        let has_dots = layout.step >= MIN_STEP_FOR_DOTS;
        let dot = (value.mod_revision >= first)
            .then(|| Point::new(layout.revision_x(value.mod_revision), y));
        let left = dot.map_or(layout.key_row_left_x(), |dot| {
            dot.x - self.value_bar_left_inset()
        });
        let gap = if has_dots { 3.0 } else { 0.5 };
        let (right, right_edge) = match value.end.filter(|(revision, _)| *revision <= last) {
            Some((next, Ending::Overwritten)) => (
                layout.revision_x(next) - self.value_bar_left_inset() - gap,
                SpanEdge::Round,
            ),
            Some((revision, _)) => (self.deleted_span_end_x(revision), SpanEdge::Round),
            None => (layout.now_x, SpanEdge::Flat),
        };
        if dot.is_none() && right < left + 4.0 {
            return None;
        }
        let left_edge = dot.map_or(self.left_edge_before_window(), |_| SpanEdge::Round);
        let area = centered_rect(left, right.max(left + 2.0), y, layout.lane_height);
        let radius = (layout.font * 0.24).max(3.0);
        let mark = dot.map(|dot| {
            let (area, corner) = match has_dots {
                true => (centered_rect(dot.x - radius, dot.x + radius, y, 2.0 * radius), radius),
                false => (self.tick_rect(value.mod_revision, y), 1.0),
            };
            html! { <g data-testid={revision_test_id(value.revision())}>{ svg::rect("store-dot", area, corner) }</g> }
        });
        let start = dot.map_or(left + 12.0, |dot| dot.x + layout.text_offset());
        let text = self.render_value_text(row, value, Point::new(start, y), right - start - 3.0);
        let mut returned = self.activity.read.iter().flat_map(|read| &read.versions);
        let is_returned =
            returned.any(|(key, revision)| *key == row.key && *revision == value.mod_revision);
        let state = match self.read {
            Some(read) if value.exists_at(read) => "read",
            Some(_) => "faded",
            None if is_returned => "read",
            None if value.end.is_none() => "current",
            None => "old",
        };
        let parts = [
            Some(render_value_bar(area, left_edge, right_edge)),
            mark,
            text,
        ];
        Some(self.render_change_group(row, value.revision(), classes!("store-value", state), parts))
    }

    /// Wraps the shapes of a put or a deletion in a selectable SVG group.
    fn render_change_group(
        &self,
        row: &StoreRow,
        revision: Revision,
        class: Classes,
        parts: [Option<Html>; 3],
    ) -> Html {
        let selected = self.is_selected(row, revision.main).then_some("selected");
        let is_followed = self.followed_revision() == Some(revision.main);
        html! {
            <g key={revision.to_string()} class={classes!(class, selected, self.css_class_if_newest(revision.main))}
                data-revision={revision.main.to_string()} data-followed={is_followed.then_some("true")}>
                { for parts.map(Option::unwrap_or_default) }
            </g>
        }
    }

    /// Renders a value's text, in a smaller font if needed to fit. Returns `None` if there is too
    /// little space.
    fn render_value_text(
        &self,
        row: &StoreRow,
        value: &KeyVersion,
        at: Point,
        available_width: f64,
    ) -> Option<Html> {
        if value.value.is_empty() {
            let fits = sans_width(self.strings.empty_value, 12.0) <= available_width;
            return fits.then(|| svg::text("store-note", at, 12.0, self.strings.empty_value));
        }
        let text_width = mono_width(
            &formatting::truncate_and_escape_bytes(&value.value, 64).0,
            1.0,
        );
        let font = (available_width / text_width - 0.1).clamp(12.0, self.layout.font);
        let text = labels::shorten_value_to_fit(value, &row.values, available_width, font)?;
        Some(svg::text("store-text", at, font, text))
    }

    fn render_deletion(&self, row: &StoreRow, value_index: usize, y: f64) -> Option<Html> {
        let (layout, value) = (self.layout, &row.values[value_index]);
        let revision = value
            .deletion()
            .filter(|revision| revision.main <= self.view.window.1)?;
        let (at, radius) = (
            Point::new(layout.revision_x(revision.main), y),
            self.deletion_radius(),
        );
        // The part of the value's bar between the deletion and the *now* line. An animation shrinks
        // it away.
        let remnant = self.css_class_if_newest(revision.main).map(|_| {
            let area = centered_rect(
                self.deleted_span_end_x(revision.main) - 8.0,
                layout.now_x,
                y,
                layout.lane_height,
            );
            svg::rect("store-remnant", area, 0.0)
        });
        let mark = html! {
            <g class="store-tombstone" data-testid={revision_test_id(revision)}>
                { svg::circle("", at, radius) }{ svg::cross("store-cross", at, radius * 0.36) }
            </g>
        };
        let label = match value.end {
            Some((_, Ending::Expired)) => self.strings.expired,
            _ => self.strings.deleted,
        };
        let next = row.values.get(value_index + 1);
        let end = next.map_or(layout.now_x, |next| {
            layout.revision_x(next.mod_revision) - self.value_bar_left_inset()
        });
        let start = at.translated(radius + 9.0, 0.0);
        let label = (start.x + sans_width(label, 12.5) < end)
            .then(|| svg::text("store-note", start, 12.5, label));
        Some(self.render_change_group(
            row,
            revision,
            classes!("store-deletion"),
            [remnant, Some(mark), label],
        ))
    }

    pub(super) fn deletion_radius(&self) -> f64 {
        self.layout
            .tombstone_radius()
            .min(self.layout.step.max(10.0) / 2.0)
    }
}

/// Returns the `data-testid` of a revision. Its format is a public interface: see
/// `docs/embedding.md`.
fn revision_test_id(Revision { main, sub }: Revision) -> String {
    format!("rev-{main}-{sub}")
}
