//! SVG elements as functions. Each `html!` expansion costs code, so pictures share these few.

use yew::prelude::*;

use crate::geometry::{Point, Rect, number};

pub(crate) fn rect(class: &'static str, Rect { x, y, w, h }: Rect, radius: f64) -> Html {
    html! {
        <rect {class} x={number(x)} y={number(y)} width={number(w.max(0.0))} height={number(h)}
            rx={number(radius)} />
    }
}

pub(crate) fn circle(class: &'static str, at: Point, radius: f64) -> Html {
    html! { <circle {class} cx={number(at.x)} cy={number(at.y)} r={number(radius)} /> }
}

pub(crate) fn path(class: &'static str, d: String) -> Html {
    html! { <path {class} {d} /> }
}

pub(crate) fn line(class: &'static str, from: Point, to: Point) -> Html {
    path(class, format!("M{}L{}", from.words(), to.words()))
}

pub(crate) fn vertical(class: &'static str, x: f64, top: f64, bottom: f64) -> Html {
    line(class, Point::new(x, top), Point::new(x, bottom))
}

/// Text that is vertically centered on `at`. Its class sets the horizontal anchor.
pub(crate) fn text(
    class: &'static str,
    at: Point,
    size: f64,
    content: impl Into<AttrValue>,
) -> Html {
    html! {
        <text {class} x={number(at.x)} y={number(at.y + size * 0.35)} font-size={number(size)}>
            { content.into() }
        </text>
    }
}

/// A cross of two strokes.
pub(crate) fn cross(class: &'static str, at: Point, arm: f64) -> Html {
    let corner = |dx: f64, dy: f64| at.moved(dx * arm, dy * arm).words();
    let [a, b, c, d] =
        [(-1.0, -1.0), (1.0, 1.0), (1.0, -1.0), (-1.0, 1.0)].map(|(x, y)| corner(x, y));
    path(class, format!("M{a}L{b}M{c}L{d}"))
}

pub(crate) fn group(class: &'static str, children: Vec<Html>) -> Html {
    html! { <g {class}>{ for children }</g> }
}

/// A rectangle from `left` to `right` that is vertically centered on `y`.
pub(crate) fn band(left: f64, right: f64, y: f64, height: f64) -> Rect {
    Rect {
        x: left,
        y: y - height / 2.0,
        w: right - left,
        h: height,
    }
}
