//! The timeline's Branches row. The current branch is a bold line, and each other branch starts
//! where it forked. Branches are labeled by name.

use yew::prelude::*;

use super::diagram::TimelineDiagram;
use crate::i18n::ClusterStrings as _;
use session::view::BranchSummary;
use ui_base::{
    drawing::{
        formatting::format_seconds,
        geometry::{labels::RowPlacer, svg_number, text, time::Lane},
    },
    i18n::Strings,
};

/// Returns a branch's accessible name, such as `fork A, from 20.300`.
pub fn branch_label(branch: &BranchSummary, strings: &'static Strings) -> String {
    match branch.parent {
        Some((_, at)) => (strings.timeline().branch)(&branch.name, &format_seconds(at)),
        None => branch.name.clone(),
    }
}

/// Returns the vertical offset of a branch's line from the middle of the timeline's Branches row.
fn row_offset(index: usize) -> f64 {
    match index {
        0 => -5.0,
        _ => 7.0,
    }
}

/// Returns the SVG path of a branch from its fork point to its end, and the x where its horizontal
/// part starts.
fn branch_path(diagram: &TimelineDiagram<'_>, index: usize, y: f64) -> (String, f64) {
    let branch = &diagram.view.branches[index];
    // The current branch continues under the overlay that dims the future.
    let end = if index == diagram.view.branch {
        diagram.width
    } else {
        diagram.time_to_x(branch.end)
    };
    let row_y = y + row_offset(index);
    let (start, path) = match branch.parent {
        Some((parent, at)) => {
            let (x, from) = (diagram.time_to_x(at), svg_number(y + row_offset(parent)));
            let bend = format!(
                "M{} {from}L{} {}",
                svg_number(x),
                svg_number(x + 8.0),
                svg_number(row_y)
            );
            (x + 8.0, bend)
        }
        None => (0.0, format!("M0 {}", svg_number(row_y))),
    };
    (format!("{path}H{}", svg_number(end.max(start))), start)
}

/// Renders one branch, with its name if `labels` has room for it.
fn render_branch(
    diagram: &TimelineDiagram<'_>,
    index: usize,
    y: f64,
    labels: &mut RowPlacer,
) -> Html {
    let branch = &diagram.view.branches[index];
    let (path, start) = branch_path(diagram, index, y);
    let label_x = labels.place(
        text::sans_width(&branch.name, 11.5),
        [(start + 5.0).max(6.0)],
    );
    let fork = branch
        .parent
        .map(|(parent, at)| (diagram.time_to_x(at), y + row_offset(parent)));
    let label = branch_label(branch, diagram.strings);
    html! {
        <g key={index} class="branch" role="button"
            tabindex={if index == diagram.view.branch { "0" } else { "-1" }}
            aria-pressed={(index == diagram.view.branch).to_string()} data-branch={index.to_string()}>
            <title>{ label }</title>
            <path class="reach" d={path.clone()} />
            <path class="way" d={path} />
            if let Some((x, y)) = fork {
                <circle cx={svg_number(x)} cy={svg_number(y)} r="3.5" />
            }
            if let Some(x) = label_x {
                <text x={svg_number(x)} y={svg_number(y + row_offset(index) + if index == 0 { 13.0 } else { -2.5 })}>
                    { branch.name.clone() }
                </text>
            }
        </g>
    }
}

/// Renders the timeline's Branches row, if it is visible.
pub fn render_branches_row(diagram: &TimelineDiagram<'_>) -> Html {
    let Some(y) = diagram.lane_center_y(Lane::Branches) else {
        return html! {};
    };
    let mut labels = RowPlacer::new(0.0, diagram.width);
    let count = diagram.view.branches.len();
    html! {
        <g class="lane" role="group" aria-label={diagram.strings.timeline().branches}>
            { for (0..count).map(|index| render_branch(diagram, index, y, &mut labels)) }
        </g>
    }
}
