//! Measurements as dots on an axis, with their middle and spread, and the prediction beside them.

use yew::prelude::*;

use crate::i18n::Words;
use session::sheet::{Measure, middle};
use units::Arrange;

/// Dots that stand in one column are stacked; so many columns there are.
const COLUMNS: u64 = 30;

/// Pixels from dot to dot.
const PITCH: u64 = 8;

/// Above the dots stands the prediction, below them the axis.
const ABOVE: u64 = 20;
const BELOW: u64 = 26;

/// A number with its unit.
pub(super) fn value(measure: &Measure, value: u64) -> String {
    match measure.most {
        Some(_) => value.to_string(),
        None => format!("{value}\u{a0}ms"),
    }
}

/// Where the axis ends: where counts do, else at the next round number.
pub(super) fn end(measure: &Measure, highest: u64) -> u64 {
    measure.most.unwrap_or_else(|| {
        let mut step = 1;
        while highest > 10 * step {
            step *= 10;
        }
        highest.div_ceil(step).max(1) * step
    })
}

/// Where a value stands, with room for a dot at both ends. Percents keep text at its size, however
/// wide the panel is.
fn place(value: u64, end: u64) -> String {
    let thousandths = 30 + value.min(end) * 940 / end;
    format!("{}.{}%", thousandths / 10, thousandths % 10)
}

/// The sentence below a picture, which is also its name.
pub(super) fn told(words: &Words, measure: &Measure, values: &[u64]) -> String {
    let [least, most] = [values.iter().min(), values.iter().max()];
    let [least, most] = [least, most].map(|number| value(measure, number.copied().unwrap_or(0)));
    (words.sheet.spread)(&value(measure, middle(values)), &least, &most)
}

/// The values of all runs.
pub(super) fn picture(
    words: &Words,
    measure: &Measure,
    values: &[u64],
    predicted: Option<u64>,
) -> Html {
    let mut sorted = values.to_vec();
    sorted.arrange();
    let highest = sorted.last().copied().max(predicted).unwrap_or(0);
    let end = end(measure, highest);
    let column = |value: u64| value * COLUMNS / end;
    let level = |at: usize| {
        let before = sorted[..at].iter().rev();
        before
            .take_while(|number| column(**number) == column(sorted[at]))
            .count() as u64
    };
    let levels: Vec<u64> = (0..sorted.len()).map(level).collect();
    let floor = ABOVE + PITCH * (levels.iter().max().copied().unwrap_or(0) + 1) + 2;
    let [least, most] = [sorted.first(), sorted.last()].map(|number| number.copied().unwrap_or(0));
    let predicted = predicted.map(|predicted| {
        (
            predicted,
            (words.sheet.predicted)(&value(measure, predicted)),
        )
    });
    let told = told(words, measure, values);
    let name = match &predicted {
        Some((_, said)) => format!("{told}; {said}"),
        None => told,
    };
    let dots = sorted.iter().zip(&levels).map(|(value, level)| {
        let y = floor - 6 - level * PITCH;
        html! { <circle cx={place(*value, end)} cy={y.to_string()} r="3.5" /> }
    });
    let [axis, low, text] = [floor, floor + 6, floor + 20].map(|number| number.to_string());
    let [x1, x2, at] = [least, most, middle(values)].map(|number| place(number, end));
    html! {
        <svg class="dots" role="img" aria-label={name} height={(floor + BELOW).to_string()}>
            { for dots }
            <line class="axis" x1="0" x2="100%" y1={axis.clone()} y2={axis.clone()} />
            <line class="spread" {x1} {x2} y1={low.clone()} y2={low.clone()} />
            <line class="middle" x1={at.clone()} x2={at} y1={axis.clone()} y2={low} />
            <text x="0" y={text.clone()}>{ "0" }</text>
            <text x="100%" y={text} text-anchor="end">{ value(measure, end) }</text>
            if let Some((predicted, said)) = predicted {
                { line(&place(predicted, end), 2 * predicted > end, &axis, said) }
            }
        </svg>
    }
}

/// The prediction, with its words on the side where there is room.
fn line(x: &str, right: bool, axis: &str, said: String) -> Html {
    let (anchor, dx) = if right { ("end", "2") } else { ("start", "-2") };
    html! {
        <g class="predicted">
            <line x1={x.to_owned()} x2={x.to_owned()} y1="15" y2={axis.to_owned()} />
            <text x={x.to_owned()} {dx} y="11" text-anchor={anchor}>{ said }</text>
        </g>
    }
}
