//! Draws a watch as a lane under its keys. A band shows when the client received events, and a dashed
//! line when it did not. Each change to a watched key has a tag that says whether and how it arrived.

use yew::prelude::*;

use super::{
    StoreDiagram,
    lanes::{SpanEdge, render_value_bar},
    layout::EYE_WIDTH,
};
use crate::i18n::store::Store as Words;
use playground_logic::Subject;
use session::{
    model::Row,
    view::{EventDelivery, LaneEvent, WatchLane, WatchRow, WatchStatus},
};
use ui_base::{
    drawing::{
        geometry::{
            Point,
            text::{mono_width, sans_width},
        },
        svg::{self, centered_rect},
    },
    labels,
};

const FONT: f64 = 12.0;
/// The width of the gap between two connections if no revision lies between them.
const MIN_GAP: f64 = 14.0;

/// Returns the `data-delivery` and the label of an event's tag.
pub(super) fn describe_event(event: LaneEvent, strings: &Words) -> (&'static str, String) {
    let (delivery, label) = match event.delivery {
        EventDelivery::Live => ("live", if event.is_delete { "DELETE" } else { "PUT" }),
        EventDelivery::Replayed => ("replayed", strings.replayed),
        EventDelivery::Missed => ("missed", strings.missed),
        _ => ("pending", strings.pending),
    };
    (
        delivery,
        event
            .count
            .map_or_else(|| label.to_owned(), |count| format!("×{count}")),
    )
}

/// Returns the `data-status` and the label of a lane's status.
pub(super) fn describe_status(lane: &WatchLane, strings: &Words) -> (&'static str, String) {
    // Like its job, a watch that is merely reconnecting counts as watching.
    let (name, index) = match (lane.status, lane.stuck_at) {
        (WatchStatus::Compacted { .. }, _) => ("compacted", 3),
        (WatchStatus::Ended, _) => ("ended", 2),
        (_, Some(revision)) => {
            let name = if lane.is_stalled { "stalled" } else { "behind" };
            return (name, (strings.still_at)(revision));
        }
        _ if lane.is_stalled => ("stalled", 1),
        _ => ("connected", 0),
    };
    (name, strings.watch_states[index].to_owned())
}

/// Whether a watch covers a row's key, or any keys of its collapsed group.
pub(super) fn covers_row(watch: &WatchRow, row: &Row) -> bool {
    watch.covers(&row.key)
        || (row.group.as_ref().is_some_and(|group| !group.is_open)
            && watch.key.starts_with(&row.key))
}

/// Returns a lane's label, which is normally its keys. If several clients watch the same keys, a shell with
/// a custom name uses that name, and the others are numbered like their chips in the console.
fn lane_name(lane: &WatchLane, all: &[WatchLane]) -> String {
    let keys = labels::watch_key_label(&lane.watch);
    let is_similar =
        |other: &&WatchLane| other.watch.key == lane.watch.key && other.shell != lane.shell;
    if lane.shell.is_empty() || !all.iter().any(|other| is_similar(&other)) {
        return keys;
    }
    if !session::is_numbered_shell(&lane.shell) {
        return lane.shell.clone();
    }
    let is_running = |lane: &WatchLane| {
        matches!(
            lane.status,
            WatchStatus::Connected | WatchStatus::Connecting
        )
    };
    let earlier = all.iter().take_while(|other| *other != lane);
    match earlier
        .filter(is_similar)
        .filter(|other| is_running(other))
        .count()
    {
        count @ 1.. if is_running(lane) => format!("{keys} ({})", count + 1),
        _ => keys,
    }
}

fn tag_width(event: LaneEvent, strings: &Words) -> f64 {
    // The capitals of a live event are wider.
    let padding = if event.delivery == EventDelivery::Live {
        20.0
    } else {
        12.0
    };
    sans_width(&describe_event(event, strings).1, FONT) + padding
}

/// Returns the width that an event needs, including the gap if a connection ends after it.
pub(super) fn column_width(lane: &WatchLane, event: LaneEvent, strings: &Words) -> f64 {
    let is_last = lane.stuck_at == Some(event.revision)
        || lane
            .connections
            .iter()
            .any(|(_, closed)| *closed == Some(event.revision));
    tag_width(event, strings) + 8.0 + if is_last { MIN_GAP } else { 0.0 }
}

pub(super) fn label_width(lane: &WatchLane, all: &[WatchLane], font: f64, strings: &Words) -> f64 {
    let name = EYE_WIDTH + mono_width(&lane_name(lane, all), font);
    name.max(sans_width(&describe_status(lane, strings).1, FONT) + 4.0)
}

impl StoreDiagram<'_> {
    pub(super) fn render_watches(&self) -> Html {
        let lanes = self
            .activity
            .watches
            .iter()
            .enumerate()
            .zip(&self.layout.watches);
        svg::group(
            "store-watches",
            lanes.map(|(lane, y)| self.render_watch(lane, *y)).collect(),
        )
    }

    /// Renders a line from each delivered change to its tag. The lines pass behind other keys.
    pub(super) fn render_watch_lines(&self) -> Html {
        let mut lines = Vec::new();
        for (lane, y) in self.activity.watches.iter().zip(&self.layout.watches) {
            if !matches!(lane.status, WatchStatus::Compacted { .. }) {
                for revision in &lane.watch.received {
                    let top = self.changed_row_y(lane, *revision).unwrap_or(*y);
                    lines.push(svg::vertical_line(
                        "store-event-line",
                        self.layout.revision_x(*revision),
                        top,
                        *y,
                    ));
                }
            }
        }
        svg::group("", lines)
    }

    fn changed_row_y(&self, lane: &WatchLane, revision: u64) -> Option<f64> {
        let mut rows = self.view.rows.iter();
        let index =
            rows.position(|row| covers_row(&lane.watch, row) && row.is_changed_in(revision))?;
        Some(self.layout.rows[index])
    }

    fn render_watch(&self, (index, lane): (usize, &WatchLane), y: f64) -> Html {
        let mut parts = if let WatchStatus::Compacted { wanted, .. } = lane.status {
            self.render_compacted_start(wanted, y)
        } else {
            let events = lane
                .events
                .iter()
                .map(|event| self.render_watch_event(lane, *event, y));
            vec![
                self.render_connections(lane, y),
                svg::group("store-events", events.collect()),
            ]
        };
        parts.push(self.render_watch_label((index, lane), y));
        let class = if self.selected == Some(&Subject::of_watch(lane)) {
            "store-target selected"
        } else {
            "store-target"
        };
        let target = svg::rect(
            class,
            centered_rect(
                self.layout.margin - 4.0,
                self.layout.now_x,
                y,
                self.layout.watch_height + 4.0,
            ),
            6.0,
        );
        html! {
            <g class="store-watch" data-watch={index.to_string()} data-status={describe_status(lane, self.strings).0}>{ target }{ for parts }</g>
        }
    }

    /// Returns the x coordinate of a moment between `revision` and the next one.
    fn x_after(&self, revision: u64) -> f64 {
        let (layout, (first, last)) = (self.layout, self.view.window);
        if revision < first {
            layout.key_row_left_x()
        } else if revision < last {
            layout.revision_x(revision + 1) - self.value_bar_left_inset() - 4.0
        } else if revision == last {
            (layout.revision_x(last) + 80.0).min(layout.now_x - 12.0)
        } else {
            layout.now_x + MIN_GAP
        }
    }

    fn render_connections(&self, lane: &WatchLane, y: f64) -> Html {
        let (now_x, mut parts) = (self.layout.now_x, Vec::new());
        let gap = |from: f64, to: f64| {
            (from < to)
                .then(|| svg::line("store-watch-gap", Point::new(from, y), Point::new(to, y)))
        };
        let mut end = self.x_after((lane.watch.start.max(1) - 1).min(self.view.revision));
        for (index, (opened, closed)) in lane.connections.iter().enumerate() {
            // The last band ends with what the client has received, even if its connection is open.
            let stuck_at = lane
                .stuck_at
                .filter(|_| index + 1 == lane.connections.len());
            let closed = stuck_at.or(*closed);
            let left = self.x_after(*opened);
            let right = closed.map_or(now_x, |closed| self.x_after(closed) - MIN_GAP);
            if left < right {
                parts.extend(gap(end, left));
                // An open connection is square at the *now* line, like a current value.
                let edge = closed.map_or(SpanEdge::Flat, |_| SpanEdge::Round);
                let area = centered_rect(left, right, y, self.layout.watch_height);
                parts.push(render_value_bar(area, SpanEdge::Round, edge));
                end = right;
            }
        }
        parts.extend(gap(end, now_x));
        svg::group("store-connections", parts)
    }

    /// Renders an arrow into the compacted history, with the revision that the watch needed.
    fn render_compacted_start(&self, wanted: u64, y: f64) -> Vec<Html> {
        let (layout, label) = (self.layout, (self.strings.start_compacted)(wanted));
        let left = layout.history_left + 28.0;
        let fits = left + sans_width(&label, FONT) + 20.0 <= layout.now_x;
        let label = if fits {
            label
        } else {
            self.strings.compacted.to_owned()
        };
        let right = left + sans_width(&label, FONT) + 20.0;
        vec![
            svg::path(
                "store-watch-reach",
                format!("M{}h-22m6 -5l-6 5l6 5", Point::new(left, y).to_svg_coords()),
            ),
            svg::rect(
                "store-watch-error",
                centered_rect(left, right, y, 24.0),
                12.0,
            ),
            svg::text(
                "store-watch-reason middle",
                Point::new(left.midpoint(right), y),
                FONT,
                label,
            ),
        ]
    }

    /// Renders an eye icon, the lane's name and its status.
    fn render_watch_label(&self, (index, lane): (usize, &WatchLane), y: f64) -> Html {
        let (layout, (state, status)) = (self.layout, describe_status(lane, self.strings));
        let font = layout.watch_font();
        let (eye, end) = match layout.has_names_above {
            true => (
                Point::new(layout.key_row_left_x(), y - layout.watch_height / 2.0 - 9.0),
                layout.now_x - sans_width(&status, FONT) - 16.0,
            ),
            false => (
                Point::new(layout.margin, y - font * 0.6),
                layout.history_left - 4.0,
            ),
        };
        let at = eye.translated(EYE_WIDTH, 0.0);
        let names: Vec<_> = self
            .activity
            .watches
            .iter()
            .map(|lane| (lane_name(lane, &self.activity.watches), end - at.x))
            .collect();
        let name = labels::shorten_names(&names, font).swap_remove(index);
        let status_at = match layout.has_names_above {
            true => at.translated(mono_width(&name, FONT) + 8.0, 0.0),
            false => eye.translated(0.0, font * 1.2),
        };
        let slash = if matches!(state, "connected" | "behind") {
            ""
        } else {
            "m2 6l12 -12"
        };
        svg::group(
            "store-watch-label",
            vec![
                svg::path(
                    "store-eye",
                    format!("M{}q8 -10 16 0q-8 10 -16 0z{slash}", eye.to_svg_coords()),
                ),
                svg::circle("store-pupil", eye.translated(8.0, 0.0), 2.4),
                svg::text("store-watched", at, font, name),
                svg::text("store-watch-status", status_at, FONT, status),
            ],
        )
    }

    /// Renders an event's tag, which the style sheet moves from the changed key down into the lane.
    fn render_watch_event(&self, lane: &WatchLane, event: LaneEvent, y: f64) -> Html {
        let layout = self.layout;
        let (revision, (delivery, label)) = (event.revision, describe_event(event, self.strings));
        let x = layout.revision_x(revision);
        let top = self.changed_row_y(lane, revision).unwrap_or(y);
        let left = x - self.value_bar_left_inset();
        let (right, height) = (
            left + tag_width(event, self.strings),
            (layout.watch_height - 6.0).clamp(17.0, 26.0),
        );
        let tag = if right <= self.x_after(revision) {
            vec![
                svg::rect(
                    "store-event-shape",
                    centered_rect(left, right, y, height),
                    6.0,
                ),
                svg::text("middle", Point::new(left.midpoint(right), y), FONT, label),
            ]
        } else {
            vec![svg::circle(
                "store-event-shape",
                Point::new(x, y),
                (layout.step / 2.0).clamp(3.0, 7.0),
            )]
        };
        // The tag's invisible line makes its group as high as the distance that it has to travel.
        html! {
            <g key={format!("{revision}{delivery}")} class={classes!("store-delivery", self.css_class_if_newest(revision))}
                data-delivery={delivery} data-event={revision.to_string()}>
                <g class="store-event-tag">{ svg::vertical_line("", x, top + height / 2.0, y) }{ for tag }</g>
            </g>
        }
    }
}
