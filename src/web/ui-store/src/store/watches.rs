//! Draws a watch as a line under its keys, with a mark for each event that its client received.

use yew::prelude::*;

use super::{StoreDiagram, layout::EYE_WIDTH};
use session::view::WatchRow;
use ui_base::{
    drawing::{
        geometry::{
            Point,
            text::{mono_width, sans_width},
        },
        svg,
    },
    labels,
};

impl StoreDiagram<'_> {
    pub(super) fn render_watches(&self) -> Html {
        let watches = self.view.watches.iter().zip(&self.layout.watches);
        svg::group(
            "store-watches",
            watches
                .map(|(watch, y)| self.render_watch(watch, *y))
                .collect(),
        )
    }

    fn render_watch(&self, watch: &WatchRow, y: f64) -> Html {
        let (layout, (first, last)) = (self.layout, self.view.window);
        let start = match watch.start {
            start if start <= first => layout.key_row_left_x(),
            start if start > last => layout
                .revision_x(last)
                .midpoint(layout.now_x)
                .min(layout.revision_x(start) - layout.step / 2.0),
            start => layout.revision_x(start) - layout.step / 2.0,
        };
        let events = watch
            .received
            .iter()
            .map(|revision| self.render_watch_event(watch, *revision, y));
        svg::group(
            "store-watch",
            vec![
                svg::vertical_line("store-watch-line", start, y - 5.0, y + 5.0),
                svg::line(
                    "store-watch-line",
                    Point::new(start, y),
                    Point::new(layout.now_x, y),
                ),
                svg::group("store-events", events.collect()),
                self.render_watch_label(watch, start, y),
            ],
        )
    }

    /// Renders a watch's label: an eye icon, the word "watch" and the key. If they don't fit in the
    /// name column, the key moves to the start of the watch's line, or else replaces the word.
    fn render_watch_label(&self, watch: &WatchRow, start: f64, y: f64) -> Html {
        let (layout, word, key) = (
            self.layout,
            self.strings.watch,
            labels::watch_key_label(watch),
        );
        let (eye, end) = match layout.has_names_above {
            true => (Point::new(layout.key_row_left_x(), y - 17.0), layout.now_x),
            false => (Point::new(layout.margin, y), layout.history_left - 4.0),
        };
        let at = eye.translated(EYE_WIDTH, 0.0);
        let after_word = at.translated(sans_width(word, 12.5) + 6.0, 0.0);
        let mut parts = vec![
            svg::path(
                "store-eye",
                format!("M{}q8 -10 16 0q-8 10 -16 0z", eye.to_svg_coords()),
            ),
            svg::circle("store-pupil", eye.translated(8.0, 0.0), 2.4),
        ];
        let (word, width) = (
            svg::text("store-watch-word", at, 12.5, word),
            mono_width(&key, 12.0),
        );
        if after_word.x + width <= end {
            parts.extend([word, svg::text("store-watched", after_word, 12.0, key)]);
        } else if after_word.x <= end + 6.0 && start - 6.0 - width >= layout.key_row_left_x() {
            parts.extend([
                word,
                svg::text("store-watched end", Point::new(start - 6.0, y), 12.0, key),
            ]);
        } else {
            parts.push(svg::text(
                "store-watched",
                at,
                12.0,
                labels::shorten_name_to_fit(&key, end - at.x, 12.0),
            ));
        }
        svg::group("store-watch-label", parts)
    }

    fn render_watch_event(&self, watch: &WatchRow, revision: u64, y: f64) -> Html {
        let (layout, mut rows) = (self.layout, self.view.rows.iter());
        let (at, radius) = (
            Point::new(layout.revision_x(revision), y),
            (layout.step / 2.0).clamp(3.0, 8.0),
        );
        let source = rows.position(|row| watch.covers(&row.key) && row.is_changed_in(revision));
        let top = source.map_or(y, |index| layout.rows[index]);
        let arrow = format!(
            "M{}l3 3.5l3 -3.5",
            at.translated(-3.0, -1.5).to_svg_coords()
        );
        let line_path = format!(
            "M{}L{}",
            Point::new(at.x, top).to_svg_coords(),
            at.to_svg_coords()
        );
        html! {
            <g key={revision} class={classes!("store-event", self.css_class_if_newest(revision))}>
                { svg::path("store-event-line", line_path.clone()) }
                // A round dash that the style sheet moves along the line.
                <path class="store-event-drop" d={line_path} pathLength="1" />
                <g class="store-event-mark">
                    { svg::circle("", at, radius) }
                    if radius >= 7.0 { { svg::path("", arrow) } }
                </g>
            </g>
        }
    }
}
