//! The timeline's ruler: labels at round times, vertical grid lines, and the separators between
//! rows.

use yew::prelude::*;

use super::{
    diagram::TimelineDiagram,
    playhead::{line_x, now_label_range},
};
use ui_base::drawing::geometry::{
    labels::RowPlacer,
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
    let mut row = RowPlacer::new(0.0, diagram.width);
    if diagram.view.past {
        let now = line_x(diagram.lens, diagram.view.end, diagram.width);
        let (from, to) = now_label_range(diagram.view.end, now, diagram.width);
        row.reserve(from, to);
    }
    let labels = positions.filter_map(|(at, x)| {
        let label = format!("{} s", format_tick_label(at, step));
        let x = row.place(text::sans_width(&label, 11.0), [x + 4.0])?;
        Some(html! { <text key={at.0} x={svg_number(x)} y="16">{ label }</text> })
    });
    html! {
        <g class="ruler" aria-hidden="true">
            <path d={rules} />
            { for labels }
        </g>
    }
}
