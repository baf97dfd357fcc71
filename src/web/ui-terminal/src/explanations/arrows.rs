//! Draws the arrows of one row, in the units of `use_picture_size`.

use yew::prelude::*;

use super::lanes::Lanes;
use crate::i18n::{
    TerminalStrings as _,
    explanations::{ArrowLabel, FateLabel},
};
use explanation::{Arrow, Fate, Row};
use ui_base::{drawing::geometry::svg_number, i18n::Strings};
use units::Say as _;

/// The height of an arrow with a label, and of one without.
const LABELED_HEIGHT: f64 = 19.0;
const BARE_HEIGHT: f64 = 9.0;
const BOTTOM_MARGIN: f64 = 6.0;
const HEAD_LENGTH: f64 = 7.0;

/// The average width of a label's Latin characters. Chinese ones count twice.
const CHARACTER_WIDTH: f64 = 6.0;

#[derive(Clone, Copy)]
pub(super) struct Canvas<'a> {
    pub lanes: &'a Lanes<'a>,
    pub width: f64,
    /// Pixels per unit.
    pub scale: f64,
    pub words: &'static Strings,
    pub shows_protocol: bool,
}

struct Placed {
    fate: Fate,
    is_held_up: bool,
    from: f64,
    to: f64,
    label: String,
    /// The center of the label.
    label_x: f64,
    /// The left and right ends of the line and the label together.
    extent: (f64, f64),
}

const fn fate_name(fate: Fate) -> &'static str {
    match fate {
        Fate::Delivered => "delivered",
        Fate::Late | Fate::Outdated => "late",
        Fate::Refused => "refused",
        Fate::Ignored => "ignored",
        Fate::Lost => "lost",
        Fate::Stalled => "stalled",
        Fate::Pending => "pending",
    }
}

impl Canvas<'_> {
    /// Renders an empty drawing, which gives the lanes their width.
    pub(super) fn render_spacer(self) -> Html {
        self.render_svg(0.0, Html::default())
    }

    fn render_svg(self, height: f64, shapes: Html) -> Html {
        let view_box = format!("0 0 {} {}", svg_number(self.width), svg_number(height));
        html! { <svg viewBox={view_box} width={svg_number(self.width * self.scale)} height={svg_number(height * self.scale)}>{ shapes }</svg> }
    }

    /// An arrow that repeats an earlier one's name shows only its fate.
    fn place(self, row: &Row, index: usize, arrow: &Arrow) -> Placed {
        let name = match self.shows_protocol && !arrow.name.is_empty() {
            true => arrow.name.to_owned(),
            false => ArrowLabel(&row.step, arrow).say(self.words.language.speech()),
        };
        let is_repeat = row.arrows[..index]
            .iter()
            .any(|earlier| earlier.name == arrow.name);
        let speech = self.words.language.speech();
        let fate = Some(FateLabel(arrow.fate).say(speech)).filter(|fate| !fate.is_empty());
        let label = match (
            is_repeat,
            fate.or_else(|| Some(arrow.took?.say(speech)))
                .unwrap_or_default(),
        ) {
            (true, fate) => fate,
            (false, fate) if fate.is_empty() => name,
            (false, fate) => (self.words.explanations().with_fate)(&name, &fate),
        };
        let gap = self.width / self.lanes.len() as f64;
        let [from, to] =
            [arrow.from, arrow.to].map(|lane| (self.lanes.position(lane) as f64 + 0.5) * gap);
        let direction = (to - from).signum();
        let half = label
            .chars()
            .map(|character| if character.len_utf8() > 2 { 2.0 } else { 1.0 })
            .sum::<f64>()
            * CHARACTER_WIDTH
            / 2.0;
        let label_x = (to - direction * gap / 2.0)
            .min(self.width - half)
            .max(half);
        // In the row that sends it, a late message has not arrived yet.
        let is_held_up =
            matches!(arrow.fate, Fate::Late | Fate::Outdated) && row.actors.contains(&arrow.from);
        let shortfall = match arrow.fate {
            _ if is_held_up => gap / 4.0,
            Fate::Lost | Fate::Stalled | Fate::Pending => gap / 4.0,
            _ => 2.0,
        };
        let extent = (
            from.min(to).min(label_x - half),
            from.max(to).max(label_x + half),
        );
        Placed {
            fate: arrow.fate,
            is_held_up,
            from,
            to: to - direction * shortfall,
            label,
            label_x,
            extent,
        }
    }

    /// Arrows share a level unless they overlap or meet.
    pub(super) fn render_arrows(self, row: &Row) -> Html {
        let mut levels: Vec<Vec<Placed>> = Vec::new();
        for (index, arrow) in row.arrows.iter().enumerate() {
            let placed = self.place(row, index, arrow);
            let is_apart = |other: &Placed| {
                other.extent.1 <= placed.extent.0 || placed.extent.1 <= other.extent.0
            };
            match levels.iter_mut().find(|level| level.iter().all(is_apart)) {
                Some(level) => level.push(placed),
                None => levels.push(vec![placed]),
            }
        }
        let (mut y, mut shapes) = (0.0, Vec::new());
        for level in &levels {
            y += if level.iter().all(|placed| placed.label.is_empty()) {
                BARE_HEIGHT
            } else {
                LABELED_HEIGHT
            };
            shapes.extend(level.iter().map(|placed| render_arrow(placed, y)));
        }
        self.render_svg(
            if shapes.is_empty() {
                0.0
            } else {
                y + BOTTOM_MARGIN
            },
            shapes.into_iter().collect(),
        )
    }
}

fn render_arrow(placed: &Placed, y: f64) -> Html {
    let back = svg_number((placed.from - placed.to).signum() * HEAD_LENGTH);
    let end = match placed.fate {
        Fate::Lost => "m-4 -4l8 8m0 -8l-8 8".to_owned(),
        fate if fate == Fate::Stalled || placed.is_held_up => "m-2 -5v10m4 0v-10".to_owned(),
        _ => format!("l{back} -3.5v7z"),
    };
    let (from, to, line_y) = (
        svg_number(placed.from),
        svg_number(placed.to),
        svg_number(y),
    );
    html! {
        <g data-fate={fate_name(placed.fate)}>
            <path class="sequence__shaft" d={format!("M{from} {line_y}H{to}")} />
            <path d={format!("M{to} {line_y}{end}")} />
            if !placed.label.is_empty() { <text x={svg_number(placed.label_x)} y={svg_number(y - 5.5)}>{ &placed.label }</text> }
        </g>
    }
}
