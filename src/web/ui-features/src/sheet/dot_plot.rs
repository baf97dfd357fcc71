//! A dot plot of a lab sheet's measurements, with their median, their range and the student's
//! prediction.

use yew::prelude::*;

use crate::i18n::FeatureStrings as _;
use session::sheet::{Measure, median};
use ui_base::i18n::Strings;
use units::Arrange;

/// The number of bins along the axis. Dots in the same bin are stacked.
const COLUMNS: u64 = 30;

/// The vertical distance between stacked dots, in pixels.
const DOT_SPACING: u64 = 8;

/// The space above the dots for the prediction's label, in pixels.
const TOP_MARGIN: u64 = 20;
const BOTTOM_MARGIN: u64 = 26;

/// Formats a measured value: a count as a plain number, and a time with the unit `ms`.
pub(crate) fn format_measurement(measure: &Measure, value: u64) -> String {
    match measure.most {
        Some(_) => value.to_string(),
        None => format!("{value}\u{a0}ms"),
    }
}

/// Returns the end of the axis: the measure's upper limit if it has one, or else `highest` rounded
/// up to a round number.
pub(crate) fn axis_maximum(measure: &Measure, highest: u64) -> u64 {
    measure.most.unwrap_or_else(|| {
        let mut step = 1;
        while highest > 10 * step {
            step *= 10;
        }
        highest.div_ceil(step).max(1) * step
    })
}

/// Returns a value's x position as a CSS percentage, leaving space for a dot at both ends. Using
/// percentages keeps the text size independent of the panel's width.
fn x_percent(value: u64, axis_max: u64) -> String {
    let thousandths = 30 + value.min(axis_max) * 940 / axis_max;
    format!("{}.{}%", thousandths / 10, thousandths % 10)
}

/// Returns a sentence with the median, minimum and maximum of the values. It is the plot's caption
/// and part of its accessible name.
pub(super) fn summarize_values(strings: &Strings, measure: &Measure, values: &[u64]) -> String {
    let [min, max] = [values.iter().min(), values.iter().max()];
    let [min, max] =
        [min, max].map(|number| format_measurement(measure, number.copied().unwrap_or(0)));
    (strings.sheet().result_summary)(&format_measurement(measure, median(values)), &min, &max)
}

/// Renders the values of all runs as a dot plot, with a marker for the prediction if there is one.
pub(super) fn render_dot_plot(
    strings: &Strings,
    measure: &Measure,
    values: &[u64],
    predicted: Option<u64>,
) -> Html {
    let mut sorted = values.to_vec();
    sorted.arrange();
    let highest = sorted.last().copied().max(predicted).unwrap_or(0);
    let axis_max = axis_maximum(measure, highest);
    let column = |value: u64| value * COLUMNS / axis_max;
    let level = |at: usize| {
        let before = sorted[..at].iter().rev();
        before
            .take_while(|number| column(**number) == column(sorted[at]))
            .count() as u64
    };
    let levels: Vec<u64> = (0..sorted.len()).map(level).collect();
    let axis_y = TOP_MARGIN + DOT_SPACING * (levels.iter().max().copied().unwrap_or(0) + 1) + 2;
    let [min, max] = [sorted.first(), sorted.last()].map(|number| number.copied().unwrap_or(0));
    let predicted = predicted.map(|predicted| {
        (
            predicted,
            (strings.sheet().predicted)(&format_measurement(measure, predicted)),
        )
    });
    let summary = summarize_values(strings, measure, values);
    let name = match &predicted {
        Some((_, label)) => format!("{summary}; {label}"),
        None => summary,
    };
    let dots = sorted.iter().zip(&levels).map(|(value, level)| {
        let y = axis_y - 6 - level * DOT_SPACING;
        html! { <circle cx={x_percent(*value, axis_max)} cy={y.to_string()} r="3.5" /> }
    });
    let [axis, low, text] = [axis_y, axis_y + 6, axis_y + 20].map(|number| number.to_string());
    let [x1, x2, at] = [min, max, median(values)].map(|number| x_percent(number, axis_max));
    html! {
        <svg class="dots" role="img" aria-label={name} height={(axis_y + BOTTOM_MARGIN).to_string()}>
            { for dots }
            <line class="axis" x1="0" x2="100%" y1={axis.clone()} y2={axis.clone()} />
            <line class="spread" {x1} {x2} y1={low.clone()} y2={low.clone()} />
            <line class="middle" x1={at.clone()} x2={at} y1={axis.clone()} y2={low} />
            <text x="0" y={text.clone()}>{ "0" }</text>
            <text x="100%" y={text} text-anchor="end">{ format_measurement(measure, axis_max) }</text>
            if let Some((predicted, label)) = predicted {
                { render_prediction_marker(&x_percent(predicted, axis_max), 2 * predicted > axis_max, &axis, label) }
            }
        </svg>
    }
}

/// Renders the vertical line for the prediction. Its label extends toward the middle of the plot,
/// where there is space.
fn render_prediction_marker(x: &str, is_in_right_half: bool, axis: &str, label: String) -> Html {
    let (anchor, dx) = if is_in_right_half {
        ("end", "2")
    } else {
        ("start", "-2")
    };
    html! {
        <g class="predicted">
            <line x1={x.to_owned()} x2={x.to_owned()} y1="15" y2={axis.to_owned()} />
            <text x={x.to_owned()} {dx} y="11" text-anchor={anchor}>{ label }</text>
        </g>
    }
}
