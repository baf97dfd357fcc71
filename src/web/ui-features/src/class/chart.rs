//! Scatter plots of the students' predictions against their measurements, one for each quantity
//! that a lab assignment asks them to predict.

use yew::prelude::*;

use crate::{
    i18n::FeatureStrings as _,
    sheet::{axis_maximum, format_measurement},
};
use session::sheet::{Measure, Sheet, Submission, median};
use ui_base::{
    components::{Button, Size},
    i18n::Strings,
};

const WIDTH: u64 = 380;
const HEIGHT: u64 = 250;

/// The x coordinate of the plot's origin, in SVG units.
const PLOT_LEFT: u64 = 14;
const PLOT_BOTTOM: u64 = HEIGHT - 34;
const PLOT_WIDTH: u64 = WIDTH - 2 * PLOT_LEFT;
const PLOT_HEIGHT: u64 = PLOT_BOTTOM - 24;

/// Points closer than this on both axes are merged into one larger dot.
const MERGE_DISTANCE: u64 = 12;

/// The vertical distance between two name labels.
const LABEL_LINE_HEIGHT: u64 = 15;

/// The maximum number of student names in a dot's label.
const MAX_NAMES_PER_DOT: usize = 3;

/// A dot in the scatter plot, which represents one or more students with similar values.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Dot {
    x: u64,
    y: u64,
    names: Vec<String>,
}

impl Dot {
    fn label_text(&self) -> String {
        let mut names = self
            .names
            .iter()
            .take(MAX_NAMES_PER_DOT)
            .cloned()
            .collect::<Vec<_>>();
        if self.names.len() > MAX_NAMES_PER_DOT {
            names.push(format!("+{}", self.names.len() - MAX_NAMES_PER_DOT));
        }
        names.join(", ")
    }
}

/// One student's predicted and measured value.
struct DataPoint {
    name: String,
    predicted: u64,
    measured: u64,
}

/// Returns one student's predicted and measured value for the quantity at `measure_index`, or
/// `None` if the submission has no such values.
fn data_point_for_submission(submission: &Submission, measure_index: usize) -> Option<DataPoint> {
    Some(DataPoint {
        name: submission.name.clone(),
        predicted: *submission.predicted.get(measure_index)?,
        measured: median(submission.outcome.measured.get(measure_index)?),
    })
}

/// Returns the maximum of both axes. Predictions above twice the highest measurement do not stretch
/// the axes any further, and are drawn at the edge.
fn shared_axis_max(measure: &Measure, points: &[DataPoint]) -> u64 {
    let max_of = |field: fn(&DataPoint) -> u64| points.iter().map(field).max().unwrap_or(0);
    let measured = max_of(|point| point.measured);
    axis_maximum(
        measure,
        max_of(|point| point.predicted)
            .min(2 * measured)
            .max(measured),
    )
}

/// Estimates the width of a label in pixels. Non-ASCII characters are assumed to be as wide as
/// Chinese ones.
fn estimate_text_width(name: &str) -> u64 {
    let char_width = |ch: char| if ch.is_ascii() { 8 } else { 13 };
    name.chars().map(char_width).sum()
}

/// Returns the y coordinate of each dot's label, avoiding other labels and dots where there is
/// enough space.
fn place_labels(spots: &[Dot]) -> Vec<u64> {
    let mut taken: Vec<(u64, u64, u64)> = Vec::new();
    for spot in spots {
        let width = estimate_text_width(&spot.label_text()) + 12;
        let from = if spot.x > WIDTH / 2 {
            spot.x.saturating_sub(width)
        } else {
            spot.x
        };
        let is_free = |y: &u64| {
            let overlaps = |(other, to, height): &(u64, u64, u64)| {
                from < *to && *other < from + width && height.abs_diff(*y) < LABEL_LINE_HEIGHT
            };
            let inside = from + 4..from + width - 4;
            let covers =
                |dot: &Dot| inside.contains(&dot.x) && dot.y.abs_diff(*y) < LABEL_LINE_HEIGHT;
            !taken.iter().any(overlaps) && !spots.iter().any(covers)
        };
        let steps = [0, 1, 2, 3, 4].into_iter();
        let candidates = steps.flat_map(|step| {
            [
                spot.y.saturating_sub(step * LABEL_LINE_HEIGHT),
                spot.y + step * LABEL_LINE_HEIGHT,
            ]
        });
        let y = candidates.clone().find(is_free).unwrap_or(spot.y);
        taken.push((from, from + width, y));
    }
    taken.into_iter().map(|(_, _, y)| y).collect()
}

/// Converts data points to plot coordinates, merging nearby points into one dot.
fn merge_into_dots(points: &[DataPoint], axis_max: u64) -> Vec<Dot> {
    let mut spots: Vec<Dot> = Vec::new();
    for point in points {
        let x = PLOT_LEFT + point.predicted.min(axis_max) * PLOT_WIDTH / axis_max;
        let y = PLOT_BOTTOM - point.measured.min(axis_max) * PLOT_HEIGHT / axis_max;
        let is_near = |spot: &&mut Dot| {
            spot.x.abs_diff(x) < MERGE_DISTANCE && spot.y.abs_diff(y) < MERGE_DISTANCE
        };
        match spots.iter_mut().find(is_near) {
            Some(spot) => spot.names.push(point.name.clone()),
            None => spots.push(Dot {
                x,
                y,
                names: vec![point.name.clone()],
            }),
        }
    }
    spots
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) sheets: Vec<Submission>,
    pub(super) words: &'static Strings,
}

/// Renders the scatter plots and a button that toggles student names. The name labels are hidden by
/// default, so that no student is singled out.
#[component]
pub(super) fn PredictionCharts(props: &Props) -> Html {
    let strings = props.words.sheet();
    let shows_names = use_state_eq(|| false);
    let charts = Sheet::ALL.into_iter().flat_map(|sheet| {
        let asked = sheet.predicted_measures().enumerate();
        asked.filter_map(move |(measure_index, measure)| {
            let sheets = props
                .sheets
                .iter()
                .filter(|submission| submission.sheet == sheet);
            let points: Vec<DataPoint> = sheets
                .filter_map(|submission| data_point_for_submission(submission, measure_index))
                .collect();
            let label = props.words.sheet().text_for(sheet).labels[measure_index];
            (!points.is_empty()).then_some((label, measure, points))
        })
    });
    let charts: Vec<_> = charts.collect();
    if charts.is_empty() {
        return Html::default();
    }
    let onclick = {
        let shows_names = shows_names.clone();
        Callback::from(move |_: MouseEvent| shows_names.set(!*shows_names))
    };
    html! {
        <section class="guesses">
            { for charts.iter().map(|(label, measure, points)| {
                render_scatter_plot(props.words, label, measure, points, *shows_names)
            }) }
            <Button size={Size::Small} is_pressed={*shows_names} {onclick}>{ strings.names }</Button>
        </section>
    }
}

fn render_scatter_plot(
    strings: &Strings,
    label: &str,
    measure: &Measure,
    points: &[DataPoint],
    shows_names: bool,
) -> Html {
    let end = shared_axis_max(measure, points);
    let columns = strings.sheet().columns;
    let median_of = |field: fn(&DataPoint) -> u64| {
        format_measurement(
            measure,
            median(&points.iter().map(field).collect::<Vec<_>>()),
        )
    };
    let spots = merge_into_dots(points, end);
    let dots = spots.iter().zip(place_labels(&spots));
    let summary = (strings.sheet().chart_caption)(
        points.len(),
        &median_of(|point| point.predicted),
        &median_of(|point| point.measured),
    );
    let [right, floor, top] = [
        PLOT_LEFT + PLOT_WIDTH,
        PLOT_BOTTOM,
        PLOT_BOTTOM - PLOT_HEIGHT,
    ]
    .map(|coordinate| coordinate.to_string());
    let below = (PLOT_BOTTOM + 16).to_string();
    let left = PLOT_LEFT.to_string();
    html! {
        <figure>
            <figcaption>{ label }</figcaption>
            <svg class="dots" role="img" aria-label={format!("{label} {summary}")}
                viewBox={format!("0 0 {WIDTH} {HEIGHT}")}>
                <line class="axis" x1={left.clone()} x2={right.clone()} y1={floor.clone()}
                    y2={floor.clone()} />
                <line class="axis" x1={left.clone()} x2={left.clone()} y1={floor.clone()}
                    y2={top.clone()} />
                <line class="same" x1={left.clone()} x2={right.clone()} y1={floor} y2={top} />
                <text x={left.clone()} y="14">
                    { format!("{} ↑ {}", columns[3], format_measurement(measure, end)) }
                </text>
                <text x={left} y={below.clone()}>{ "0" }</text>
                <text x={right} y={below} text-anchor="end">
                    { format!("{} → {}", columns[2], format_measurement(measure, end)) }
                </text>
                { for dots.map(|(spot, height)| render_dot(spot, shows_names.then_some(height))) }
            </svg>
            <p class="text-caption">{ summary }</p>
        </figure>
    }
}

/// Renders a dot, with the students' names beside it at height `label_y` if that is set.
fn render_dot(spot: &Dot, label_y: Option<u64>) -> Html {
    let [x, y] = [spot.x, spot.y].map(|coordinate| coordinate.to_string());
    let radius = 4 + spot.names.len().min(16).div_ceil(2);
    let is_in_right_half = spot.x > WIDTH / 2;
    let (anchor, dx) = if is_in_right_half {
        ("end", "-10")
    } else {
        ("start", "10")
    };
    html! {
        <g>
            <circle cx={x.clone()} cy={y} r={radius.to_string()}>
                <title>{ spot.names.join(", ") }</title>
            </circle>
            if let Some(height) = label_y {
                <text class="who" {x} y={height.to_string()} {dx} dy="4"
                    text-anchor={anchor}>{ spot.label_text() }</text>
            }
        </g>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn data_point(name: &str, predicted: u64, measured: u64) -> DataPoint {
        DataPoint {
            name: name.to_owned(),
            predicted,
            measured,
        }
    }

    #[test]
    fn outlier_prediction_is_clamped_and_labels_do_not_overlap() {
        let measure = Sheet::Leader
            .predicted_measures()
            .next()
            .expect("the sheet has a predicted measure");
        let points = [
            data_point("Ada", 100, 1_300),
            data_point("Bob", 110, 1_310),
            data_point("王 小明", 600_000, 1_200),
        ];
        let end = shared_axis_max(measure, &points);
        assert_eq!(end, 3_000);
        let spots = merge_into_dots(&points, end);
        assert_eq!(spots.len(), 2, "who guessed alike stands together");
        assert_eq!(spots[0].label_text(), "Ada, Bob");
        assert_eq!(spots[1].x, PLOT_LEFT + PLOT_WIDTH, "the edge");
        let beside = |x| Dot {
            x,
            ..spots[0].clone()
        };
        let heights = place_labels(&[spots[0].clone(), beside(40), beside(70)]);
        assert!(heights[0] != heights[1] && heights[1] != heights[2] && heights[0] != heights[2]);
    }
}
