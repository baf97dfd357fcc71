//! The timeline's ruler: labels at round times, vertical grid lines, and the separators between
//! rows.

use yew::prelude::*;

use super::{
    diagram::TimelineDiagram,
    playhead::{line_x, now_label_range},
};
use ui_base::drawing::geometry::{
    svg_number, text,
    time::{LANE_HEIGHT, RULER_HEIGHT, format_tick_label},
};

/// The minimum distance between two ruler labels, in pixels.
const MIN_LABEL_SPACING: f64 = 84.0;

pub fn render_ruler(diagram: &TimelineDiagram<'_>, height: f64) -> Html {
    let step = diagram.lens.tick_interval(diagram.width, MIN_LABEL_SPACING);
    let ticks = diagram.lens.tick_times(step);
    let positions = ticks.iter().map(|at| (*at, diagram.time_to_x(*at)));
    let rules: String = positions
        .clone()
        .map(|(_, x)| {
            format!(
                "M{} {}V{}",
                svg_number(x),
                svg_number(RULER_HEIGHT),
                svg_number(height)
            )
        })
        .chain((0..diagram.lanes.len()).map(|index| {
            let y = svg_number(RULER_HEIGHT + index as f64 * LANE_HEIGHT - 0.5);
            format!("M0 {y}H{}", svg_number(diagram.width))
        }))
        .collect();
    let now = line_x(diagram.lens, diagram.view.end, diagram.width);
    let now = diagram
        .view
        .past
        .then(|| now_label_range(diagram.view.end, now, diagram.width));
    let labels = positions.filter_map(|(at, x)| {
        let (x, label) = (x + 4.0, format!("{} s", format_tick_label(at, step)));
        let end = x + text::sans_width(&label, 11.0);
        // Skip a label that would be cut off by the edge or overlap the "now" label.
        let fits = end < diagram.width && now.is_none_or(|(from, to)| end < from || to < x);
        fits.then(|| html! { <text key={at.0} x={svg_number(x)} y="16">{ label }</text> })
    });
    html! {
        <g class="ruler" aria-hidden="true">
            <path d={rules} />
            { for labels }
        </g>
    }
}
