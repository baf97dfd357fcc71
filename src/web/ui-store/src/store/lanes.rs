//! Draws one row, called a lane, for each key or prefix, with its name, its values and its
//! deletions. A value is drawn as a bar that runs from the revision that wrote it to the one that
//! replaced or deleted it.
//!
//! Rows and changes have Yew keys, so an element is created only when its change happens, and the
//! style sheet can animate it.

use yew::prelude::*;

use super::StoreDiagram;
use session::{
    model::Row,
    view::{Ending, KeyVersion},
};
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

/// The place of a value's bar and of its text.
struct Bar {
    /// `None` if the value was written before the first visible revision.
    dot: Option<Point>,
    left: f64,
    right: f64,
    right_edge: SpanEdge,
    text_at: Point,
}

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
    /// elements with this class. A revision that exists only in a preview gets `previewed`.
    pub(super) fn css_class_if_newest(&self, revision: u64) -> Option<&'static str> {
        match self.is_previewed_revision(revision) {
            true => Some("previewed"),
            false => (revision == self.view.revision).then_some("fresh"),
        }
    }

    /// Returns the label of each row, shortened to its room.
    pub(super) fn row_names(&self) -> Vec<String> {
        let name = |(index, row): (usize, &Row)| {
            let (start, end) = self.name_extent(index);
            (
                self.layout.names[index].clone(),
                end - start - labels::name_indent(row) - labels::key_count_width(row),
            )
        };
        labels::shorten_names(
            &Vec::from_iter(self.view.rows.iter().enumerate().map(name)),
            self.layout.name_font(),
        )
    }

    pub(super) fn render_key_row(&self, index: usize, name: &str) -> Html {
        let (row, y) = (&self.view.rows[index], self.layout.rows[index]);
        let content = match &row.group {
            Some(group) if group.is_open => Vec::new(),
            Some(group) => self.render_collapsed_group(row, group, y),
            None => self.render_changes(index),
        };
        let is_open = row.group.as_ref().map(|group| group.is_open.to_string());
        html! {
            <g key={format!("{:?}{}", row.key, is_open.is_some())} class={labels::tint_class(&row.key)}
                data-row={index.to_string()} data-key={formatting::escape_key(&row.key)} data-open={is_open}>
                { self.render_row_name(index, name, y) }
                <g>{ for content }</g>
            </g>
        }
    }

    fn render_changes(&self, index: usize) -> Vec<Html> {
        let (row, y, labels) = (
            &self.view.rows[index],
            self.layout.rows[index],
            &self.layout.value_labels[index],
        );
        let bars: Vec<Bar> = row
            .values
            .iter()
            .map(|value| self.place_bar(value, y))
            .collect();
        // A value is shown in a smaller font before it is shortened.
        let room = |(bar, label): (&Bar, &labels::ValueLabel)| {
            let width = bar.right - bar.text_at.x - 3.0;
            (
                width,
                (width / label.whole_width().max(0.1) - 0.1).clamp(12.0, self.layout.font),
            )
        };
        let room: Vec<(f64, f64)> = bars.iter().zip(labels).map(room).collect();
        let mut parts = Vec::new();
        for (index, text) in labels::fit_value_labels(labels, &room)
            .into_iter()
            .enumerate()
        {
            let (value, bar, (width, font)) = (&row.values[index], &bars[index], room[index]);
            let text = match value.value.is_empty() {
                true => self
                    .describe_empty_value(row, value)
                    .into_iter()
                    .find(|label| sans_width(label, 12.0) <= width)
                    .map(|label| svg::text("store-note", bar.text_at, 12.0, label)),
                false => text.map(|text| svg::text("store-text", bar.text_at, font, text)),
            };
            parts.extend(self.render_value(row, value, bar, text));
            parts.extend(self.render_deletion(row, index, y));
        }
        parts
    }

    /// Returns the labels of an empty value, longest first. A lock's key says whose turn it is.
    pub(super) fn describe_empty_value(&self, row: &Row, value: &KeyVersion) -> Vec<String> {
        let revision = self.read.unwrap_or(self.view.revision);
        let is_over = value.end.is_some_and(|(end, _)| end <= revision);
        let Some(holds) = row.holds_lock(value, revision) else {
            return vec![self.strings.empty_value.to_owned()];
        };
        let labels = (self.strings.lock_state)(holds, is_over);
        // The bar begins with the request, which is before the previous holder's bar ends.
        let since = row.end_of_wait(value).filter(|_| holds);
        let dated = since.map(|turn| labels.map(|label| (self.strings.lock_since)(label, turn)));
        dated
            .into_iter()
            .flatten()
            .chain(labels.map(str::to_owned))
            .collect()
    }

    /// Returns the x coordinate of a key's name when the name is drawn above the key's values. The
    /// name starts over the first value, and shifts left if it would not fit.
    fn name_start_x(&self, index: usize) -> f64 {
        let (layout, row) = (self.layout, &self.view.rows[index]);
        let first = row.values.first().filter(|_| !self.view.is_folded);
        let start = first.map_or(0.0, |value| {
            layout.revision_x(value.mod_revision) - self.value_bar_left_inset()
        });
        let width = mono_width(&layout.names[index], layout.name_font());
        // The outline around the deletions of one revision would cross a name that extends past them.
        let deletion = row.values.last().and_then(KeyVersion::deletion);
        let end = deletion
            .filter(|revision| revision.main <= self.view.window.1 && !self.view.is_folded)
            .map_or(layout.now_x - 6.0, |revision| {
                self.deleted_span_end_x(revision.main)
            });
        start.min(end - width).max(layout.key_row_left_x() + 2.0)
    }

    /// Returns the x coordinates between which a row's name can be drawn.
    fn name_extent(&self, index: usize) -> (f64, f64) {
        let layout = self.layout;
        match layout.has_names_above {
            true => (self.name_start_x(index), layout.now_x),
            false => (layout.margin, layout.history_left - layout.name_gap()),
        }
    }

    fn render_row_name(&self, index: usize, name: &str, y: f64) -> Html {
        let row = &self.view.rows[index];
        let (layout, font, (start, end)) = (
            self.layout,
            self.layout.name_font(),
            self.name_extent(index),
        );
        let y = if layout.has_names_above {
            y - layout.lane_height / 2.0 - 9.0
        } else {
            y
        };
        let at = Point::new(start + labels::name_indent(row), y);
        let mut parts = vec![html! { <title>{ formatting::escape_key(&row.key) }</title> }];
        let read = self.read_revision();
        let class = match &row.group {
            Some(group) => {
                let arrow = if group.is_open {
                    "m-12 -2l4 4l4 -4"
                } else {
                    "m-10 -4l4 4l-4 4"
                };
                let target = centered_rect(start - 4.0, end + 4.0, y, layout.lane_height.min(28.0));
                let class = if self.is_selected(row, None) {
                    "store-target selected"
                } else if !group.is_open && self.will_read_from(&row.key) {
                    "store-target will-read"
                } else if !group.is_open && self.has_read_from(&row.key) {
                    "store-target read"
                } else {
                    "store-target"
                };
                parts.extend([
                    svg::rect(class, target, 6.0),
                    svg::path("store-arrow", format!("M{}{arrow}", at.to_svg_coords())),
                ]);
                if group.is_open && self.read.is_none() {
                    parts.push(svg::text(
                        "store-note",
                        at.translated(mono_width(name, font) + 8.0, 0.0),
                        12.0,
                        group.keys.to_string(),
                    ));
                }
                "store-key"
            }
            None if self.will_be_gone(&row.key) => "store-key deleted",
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
        html! { <g class="store-name" data-toggles={row.group.as_ref().map(|_| "1")}>{ for parts }</g> }
    }

    /// Returns the shape of the left end of a value that was written before the first visible
    /// revision.
    pub(super) fn left_edge_before_window(&self) -> SpanEdge {
        match self.layout.shows_compaction {
            true => SpanEdge::Flat,
            false => SpanEdge::Pointed,
        }
    }

    fn tick_rect(&self, revision: u64, y: f64) -> Rect {
        let x = self.layout.revision_x(revision);
        centered_rect(x - 1.0, x + 1.5, y, self.layout.lane_height)
    }

    /// Renders the mark of a put: a dot, or a thin tick if the revisions are close together.
    pub(super) fn render_put_mark(&self, revision: u64, y: f64) -> Html {
        let (x, radius) = (
            self.layout.revision_x(revision),
            (self.layout.font * 0.24).max(3.0),
        );
        match self.layout.step >= MIN_STEP_FOR_DOTS {
            true => svg::rect(
                "store-dot",
                centered_rect(x - radius, x + radius, y, 2.0 * radius),
                radius,
            ),
            false => svg::rect("store-dot", self.tick_rect(revision, y), 1.0),
        }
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
    pub(super) fn deleted_span_end_x(&self, revision: u64) -> f64 {
        self.layout.revision_x(revision)
            - self.deletion_radius()
            - (self.layout.step / 5.0).min(5.0)
    }

    fn place_bar(&self, value: &KeyVersion, y: f64) -> Bar {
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
        let text_at = Point::new(
            dot.map_or(left + 12.0, |dot| dot.x + layout.text_offset()),
            y,
        );
        Bar {
            dot,
            left,
            right,
            right_edge,
            text_at,
        }
    }

    fn render_value(
        &self,
        row: &Row,
        value: &KeyVersion,
        bar: &Bar,
        text: Option<Html>,
    ) -> Option<Html> {
        if bar.dot.is_none() && bar.right < bar.left + 4.0 {
            return None;
        }
        let left_edge = bar
            .dot
            .map_or(self.left_edge_before_window(), |_| SpanEdge::Round);
        let area = centered_rect(
            bar.left,
            bar.right.max(bar.left + 2.0),
            bar.text_at.y,
            self.layout.lane_height,
        );
        let mark = bar.dot.map(|dot| html! { <g data-testid={self.revision_test_id(value.revision())}>{ self.render_put_mark(value.mod_revision, dot.y) }</g> });
        let mut returned = self
            .latest_read()
            .into_iter()
            .flat_map(|read| &read.versions);
        let is_returned =
            returned.any(|(key, revision)| *key == row.key && *revision == value.mod_revision);
        let state = match self.read {
            Some(read)
                if value.exists_at(read)
                    && (is_returned || self.row_of_latest_read().is_none()) =>
            {
                "read"
            }
            Some(_) => "faded",
            None if value.end.is_none() && self.will_be_gone(&row.key) => "doomed",
            None if is_returned && self.future.is_none() => "read",
            None if value.end.is_none() => "current",
            None => "old",
        };
        let state = self.previewed_class(&row.key, value).unwrap_or(state);
        let parts = [
            Some(render_value_bar(area, left_edge, bar.right_edge)),
            mark,
            text,
        ];
        let is_waiting =
            row.holds_lock(value, self.read.unwrap_or(self.view.revision)) == Some(false);
        let class = classes!("store-value", state, is_waiting.then_some("waiting"));
        Some(self.render_change_group(row, value.revision(), class, parts))
    }

    /// Wraps the shapes of a put or a deletion in a selectable SVG group.
    fn render_change_group(
        &self,
        row: &Row,
        revision: Revision,
        class: Classes,
        parts: [Option<Html>; 3],
    ) -> Html {
        let selected = self
            .is_selected(row, Some(revision.main))
            .then_some("selected");
        html! {
            <g key={revision.to_string()} class={classes!(class, selected, self.css_class_if_newest(revision.main))}
                data-revision={revision.main.to_string()}>
                { for parts.map(Option::unwrap_or_default) }
            </g>
        }
    }

    fn render_deletion(&self, row: &Row, value_index: usize, y: f64) -> Option<Html> {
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
            <g class="store-tombstone" data-testid={self.revision_test_id(revision)}>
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

    /// Returns the `data-testid` of a revision that exists. Its format is a public interface: see
    /// `docs/testing.md`.
    fn revision_test_id(&self, Revision { main, sub }: Revision) -> Option<String> {
        (!self.is_previewed_revision(main)).then(|| format!("rev-{main}-{sub}"))
    }
}
