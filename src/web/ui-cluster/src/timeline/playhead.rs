//! The playhead: a vertical line across the timeline with a label that shows the time, and the
//! slider text for screen readers. While the user views the past, a "now" marker shows the end of
//! the branch.

use yew::prelude::*;

use super::diagram::TimelineDiagram;
use crate::i18n::ClusterStrings as _;
use session::view::Cluster;
use ui_base::{
    drawing::{
        formatting::format_seconds,
        geometry::{text, time::TimeWindow},
    },
    i18n::Strings,
};
use units::Micros;

/// Half the width of the playhead's time flag, in pixels.
pub const FLAG_HALF_WIDTH: f64 = 31.0;

/// Returns the x of the vertical line for a time. A time outside the visible range is clamped to
/// just past the edge.
pub fn line_x(lens: TimeWindow, at: Micros, width: f64) -> f64 {
    lens.time_to_x(at, width).clamp(-4.0, width + 4.0)
}

/// Returns the x range of the "now" label: to the right of its line, or to the left if it would
/// cross the right edge.
pub fn now_label_range(end: Micros, x: f64, width: f64) -> (f64, f64) {
    // Measure the widest translation. Bold text at 11 pixels is as wide as regular text at 13.
    let label_width = text::sans_width(&format!("现在 {}", format_seconds(end)), 13.0) + 8.0;
    if x + label_width > width {
        (x - label_width, x)
    } else {
        (x, x + label_width)
    }
}

/// Returns the slider's screen reader text: the current time, the end time, and the cluster's term
/// and revision.
pub fn slider_value_text(
    at: Micros,
    end: Micros,
    cluster: &Cluster,
    strings: &'static Strings,
) -> String {
    let (at, end) = (format_seconds(at), format_seconds(end));
    (strings.timeline().value)(&at, &end, &cluster.term.0.to_string(), cluster.revision)
}

/// Renders the playhead at the left edge. `animate::position_moving_parts` moves it into position.
pub fn render_playhead(diagram: &TimelineDiagram<'_>) -> Html {
    let now = format!(
        "{} {}",
        diagram.strings.timeline().now,
        format_seconds(diagram.view.end)
    );
    html! {
        <>
            if diagram.view.past {
                <div class="now" aria-hidden="true"><span>{ now }</span></div>
            }
            <div class="playhead" aria-hidden="true">
                <span class="flag">{ format_seconds(diagram.view.at) }</span>
            </div>
        </>
    }
}
