//! Draws a watch as a line under its keys, with a mark for each event that its client received.

use yew::prelude::*;

use super::{Picture, labels, layout::EYE_WIDTH};
use crate::{
    geometry::{
        Point,
        text::{mono, sans},
    },
    svg,
};
use session::view::WatchRow;

impl Picture<'_> {
    pub(super) fn watches(&self) -> Html {
        let watches = self.view.watches.iter().zip(&self.layout.watches);
        svg::group(
            "store-watches",
            watches.map(|(watch, y)| self.watch(watch, *y)).collect(),
        )
    }

    fn watch(&self, watch: &WatchRow, y: f64) -> Html {
        let (layout, (first, last)) = (self.layout, self.view.window);
        let start = match watch.start {
            start if start <= first => layout.lane_left(),
            start if start > last => layout
                .x(last)
                .midpoint(layout.now_x)
                .min(layout.x(start) - layout.step / 2.0),
            start => layout.x(start) - layout.step / 2.0,
        };
        let events = watch
            .received
            .iter()
            .map(|revision| self.event(watch, *revision, y));
        svg::group(
            "store-watch",
            vec![
                svg::vertical("store-watch-line", start, y - 5.0, y + 5.0),
                svg::line(
                    "store-watch-line",
                    Point::new(start, y),
                    Point::new(layout.now_x, y),
                ),
                svg::group("store-events", events.collect()),
                self.watch_label(watch, start, y),
            ],
        )
    }

    /// An eye, the word "watch" and the key. If both don't fit among the names, the key moves to
    /// the start of the line, or else replaces the word.
    fn watch_label(&self, watch: &WatchRow, start: f64, y: f64) -> Html {
        let (layout, word, key) = (self.layout, self.words.watch, labels::watched(watch));
        let (eye, end) = match layout.has_names_above {
            true => (Point::new(layout.lane_left(), y - 17.0), layout.now_x),
            false => (Point::new(layout.margin, y), layout.history_left - 4.0),
        };
        let at = eye.moved(EYE_WIDTH, 0.0);
        let after_word = at.moved(sans(word, 12.5) + 6.0, 0.0);
        let mut parts = vec![
            svg::path(
                "store-eye",
                format!("M{}q8 -10 16 0q-8 10 -16 0z", eye.words()),
            ),
            svg::circle("store-pupil", eye.moved(8.0, 0.0), 2.4),
        ];
        let (word, width) = (
            svg::text("store-watch-word", at, 12.5, word),
            mono(&key, 12.0),
        );
        if after_word.x + width <= end {
            parts.extend([word, svg::text("store-watched", after_word, 12.0, key)]);
        } else if after_word.x <= end + 6.0 && start - 6.0 - width >= layout.lane_left() {
            parts.extend([
                word,
                svg::text("store-watched end", Point::new(start - 6.0, y), 12.0, key),
            ]);
        } else {
            parts.push(svg::text(
                "store-watched",
                at,
                12.0,
                labels::fit_name(&key, end - at.x, 12.0),
            ));
        }
        svg::group("store-watch-label", parts)
    }

    fn event(&self, watch: &WatchRow, revision: u64, y: f64) -> Html {
        let (layout, mut rows) = (self.layout, self.view.rows.iter());
        let (at, radius) = (
            Point::new(layout.x(revision), y),
            (layout.step / 2.0).clamp(3.0, 8.0),
        );
        let source = rows.position(|row| watch.covers(&row.key) && row.is_changed_in(revision));
        let top = source.map_or(y, |index| layout.rows[index]);
        let arrow = format!("M{}l3 3.5l3 -3.5", at.moved(-3.0, -1.5).words());
        let way = format!("M{}L{}", Point::new(at.x, top).words(), at.words());
        html! {
            <g key={revision} class={classes!("store-event", self.fresh(revision))}>
                { svg::path("store-event-line", way.clone()) }
                // A round dash that the style sheet moves along the line.
                <path class="store-event-drop" d={way} pathLength="1" />
                <g class="store-event-mark">
                    { svg::circle("", at, radius) }
                    if radius >= 7.0 { { svg::path("", arrow) } }
                </g>
            </g>
        }
    }
}
