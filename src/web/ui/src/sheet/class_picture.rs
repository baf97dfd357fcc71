//! A class's guesses against what was measured: a picture for each number that a sheet asks.

use yew::prelude::*;

use super::{
    class::{Again, Row, Rows},
    picture::{end, value},
};
use crate::i18n::Words;
use session::sheet::{Measure, Sheet, middle};

const WIDTH: u64 = 380;
const HEIGHT: u64 = 250;

/// Where the axes begin, and how long they are.
const LEFT: u64 = 14;
const FLOOR: u64 = HEIGHT - 34;
const ACROSS: u64 = WIDTH - 2 * LEFT;
const UP: u64 = FLOOR - 24;

/// Dots that are nearer than this are one, which is larger.
const NEAR: u64 = 12;

/// From one name to the one below.
const LINE: u64 = 15;

/// Names that stand at a dot.
const NAMES_MAX: usize = 3;

/// Students at one place of the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Spot {
    x: u64,
    y: u64,
    names: Vec<String>,
}

impl Spot {
    fn names(&self) -> String {
        let mut names = self
            .names
            .iter()
            .take(NAMES_MAX)
            .cloned()
            .collect::<Vec<_>>();
        if self.names.len() > NAMES_MAX {
            names.push(format!("+{}", self.names.len() - NAMES_MAX));
        }
        names.join(", ")
    }
}

/// A student's guess and measurement.
struct Pair {
    name: String,
    predicted: u64,
    measured: u64,
}

/// What a row has of a sheet's number; what was measured again counts.
fn pair(row: &Row, sheet: Sheet, nth: usize) -> Option<Pair> {
    let handed = row
        .read
        .as_ref()
        .ok()
        .filter(|handed| handed.sheet == sheet)?;
    let outcome = match &row.again {
        Again::Found(found) => found,
        Again::Waits | Again::Failed => &handed.outcome,
    };
    Some(Pair {
        name: handed.name.clone(),
        predicted: *handed.predicted.get(nth)?,
        measured: middle(outcome.measured.get(nth)?),
    })
}

/// Where both axes end: a guess far beyond all measurements stands at the edge.
fn edge(measure: &Measure, pairs: &[Pair]) -> u64 {
    let most = |of: fn(&Pair) -> u64| pairs.iter().map(of).max().unwrap_or(0);
    let measured = most(|pair| pair.measured);
    end(
        measure,
        most(|pair| pair.predicted).min(2 * measured).max(measured),
    )
}

/// Pixels that a name takes: letters as wide as Chinese ones are.
fn length(name: &str) -> u64 {
    let wide = |letter: char| if letter.is_ascii() { 8 } else { 13 };
    name.chars().map(wide).sum()
}

/// The heights of the names beside the dots: none lies over another, as far as there is room.
fn heights(spots: &[Spot]) -> Vec<u64> {
    let mut taken: Vec<(u64, u64, u64)> = Vec::new();
    for spot in spots {
        let length = length(&spot.names()) + 12;
        let from = if spot.x > WIDTH / 2 {
            spot.x.saturating_sub(length)
        } else {
            spot.x
        };
        let free = |y: &u64| {
            let over = |(other, to, height): &(u64, u64, u64)| {
                from < *to && *other < from + length && height.abs_diff(*y) < LINE
            };
            let inside = from + 4..from + length - 4;
            let hides = |dot: &Spot| inside.contains(&dot.x) && dot.y.abs_diff(*y) < LINE;
            !taken.iter().any(over) && !spots.iter().any(hides)
        };
        let steps = [0, 1, 2, 3, 4].into_iter();
        let around =
            steps.flat_map(|step| [spot.y.saturating_sub(step * LINE), spot.y + step * LINE]);
        let y = around.clone().find(free).unwrap_or(spot.y);
        taken.push((from, from + length, y));
    }
    taken.into_iter().map(|(_, _, y)| y).collect()
}

/// The places of all, the near ones together.
fn spots(pairs: &[Pair], end: u64) -> Vec<Spot> {
    let mut spots: Vec<Spot> = Vec::new();
    for pair in pairs {
        let x = LEFT + pair.predicted.min(end) * ACROSS / end;
        let y = FLOOR - pair.measured.min(end) * UP / end;
        let near = |spot: &&mut Spot| spot.x.abs_diff(x) < NEAR && spot.y.abs_diff(y) < NEAR;
        match spots.iter_mut().find(near) {
            Some(spot) => spot.names.push(pair.name.clone()),
            None => spots.push(Spot {
                x,
                y,
                names: vec![pair.name.clone()],
            }),
        }
    }
    spots
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) rows: Rows,
    pub(super) words: &'static Words,
}

/// The pictures, and the button that shows names: nobody's guess is read out unasked.
#[component]
pub(super) fn Guesses(props: &Props) -> Html {
    let words = &props.words.sheet;
    let named = use_state_eq(|| false);
    let pictures = Sheet::ALL.into_iter().flat_map(|sheet| {
        let asked = sheet.asked().enumerate();
        asked.filter_map(move |(nth, measure)| {
            let rows = props.rows.0.iter();
            let pairs: Vec<Pair> = rows.filter_map(|row| pair(row, sheet, nth)).collect();
            let label = props.words.sheet.paper(sheet).labels[nth];
            (!pairs.is_empty()).then_some((label, measure, pairs))
        })
    });
    let pictures: Vec<_> = pictures.collect();
    if pictures.is_empty() {
        return Html::default();
    }
    let onclick = {
        let named = named.clone();
        Callback::from(move |_: MouseEvent| named.set(!*named))
    };
    html! {
        <section class="guesses">
            { for pictures.iter().map(|(label, measure, pairs)| {
                picture(props.words, label, measure, pairs, *named)
            }) }
            <button type="button" class="button" data-kind="small"
                aria-pressed={named.to_string()} {onclick}>{ words.names }</button>
        </section>
    }
}

fn picture(words: &Words, label: &str, measure: &Measure, pairs: &[Pair], named: bool) -> Html {
    let end = edge(measure, pairs);
    let columns = words.sheet.columns;
    let middle_of =
        |of: fn(&Pair) -> u64| value(measure, middle(&pairs.iter().map(of).collect::<Vec<_>>()));
    let spots = spots(pairs, end);
    let dots = spots.iter().zip(heights(&spots));
    let said = (words.sheet.guessed)(
        pairs.len(),
        &middle_of(|pair| pair.predicted),
        &middle_of(|pair| pair.measured),
    );
    let [right, floor, top] = [LEFT + ACROSS, FLOOR, FLOOR - UP].map(|place| place.to_string());
    let below = (FLOOR + 16).to_string();
    let left = LEFT.to_string();
    html! {
        <figure>
            <figcaption>{ label }</figcaption>
            <svg class="dots" role="img" aria-label={format!("{label} {said}")}
                viewBox={format!("0 0 {WIDTH} {HEIGHT}")}>
                <line class="axis" x1={left.clone()} x2={right.clone()} y1={floor.clone()}
                    y2={floor.clone()} />
                <line class="axis" x1={left.clone()} x2={left.clone()} y1={floor.clone()}
                    y2={top.clone()} />
                <line class="same" x1={left.clone()} x2={right.clone()} y1={floor} y2={top} />
                <text x={left.clone()} y="14">
                    { format!("{} ↑ {}", columns[3], value(measure, end)) }
                </text>
                <text x={left} y={below.clone()}>{ "0" }</text>
                <text x={right} y={below} text-anchor="end">
                    { format!("{} → {}", columns[2], value(measure, end)) }
                </text>
                { for dots.map(|(spot, height)| dot(spot, named.then_some(height))) }
            </svg>
            <p class="aside">{ said }</p>
        </figure>
    }
}

/// A dot, with the names of whoever it stands for.
fn dot(spot: &Spot, named: Option<u64>) -> Html {
    let [x, y] = [spot.x, spot.y].map(|place| place.to_string());
    let radius = 4 + spot.names.len().min(16).div_ceil(2);
    let far = spot.x > WIDTH / 2;
    let (anchor, dx) = if far { ("end", "-10") } else { ("start", "10") };
    html! {
        <g>
            <circle cx={x.clone()} cy={y} r={radius.to_string()}>
                <title>{ spot.names.join(", ") }</title>
            </circle>
            if let Some(height) = named {
                <text class="who" {x} y={height.to_string()} {dx} dy="4"
                    text-anchor={anchor}>{ spot.names() }</text>
            }
        </g>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pair(name: &str, predicted: u64, measured: u64) -> Pair {
        Pair {
            name: name.to_owned(),
            predicted,
            measured,
        }
    }

    #[test]
    fn a_wild_guess_hides_no_others() {
        let measure = Sheet::Leader.asked().next().expect("it asks for one");
        let pairs = [
            pair("Ada", 100, 1_300),
            pair("Bob", 110, 1_310),
            pair("王 小明", 600_000, 1_200),
        ];
        let end = edge(measure, &pairs);
        assert_eq!(end, 3_000);
        let spots = spots(&pairs, end);
        assert_eq!(spots.len(), 2, "who guessed alike stands together");
        assert_eq!(spots[0].names(), "Ada, Bob");
        assert_eq!(spots[1].x, LEFT + ACROSS, "the edge");
        let beside = |x| Spot {
            x,
            ..spots[0].clone()
        };
        let heights = heights(&[spots[0].clone(), beside(40), beside(70)]);
        assert!(heights[0] != heights[1] && heights[1] != heights[2] && heights[0] != heights[2]);
    }
}
