//! Helper functions that render SVG elements. Every `html!` expansion adds to the binary size, so
//! the diagrams share these few.

use yew::prelude::*;

use crate::drawing::geometry::{Point, Rect, svg_number};

pub fn rect(class: &'static str, Rect { x, y, w, h }: Rect, radius: f64) -> Html {
    html! {
        <rect {class} x={svg_number(x)} y={svg_number(y)} width={svg_number(w.max(0.0))} height={svg_number(h)}
            rx={svg_number(radius)} />
    }
}

pub fn circle(class: &'static str, at: Point, radius: f64) -> Html {
    html! { <circle {class} cx={svg_number(at.x)} cy={svg_number(at.y)} r={svg_number(radius)} /> }
}

pub fn path(class: &'static str, d: String) -> Html {
    html! { <path {class} {d} /> }
}

pub fn line(class: &'static str, from: Point, to: Point) -> Html {
    path(
        class,
        format!("M{}L{}", from.to_svg_coords(), to.to_svg_coords()),
    )
}

pub fn vertical_line(class: &'static str, x: f64, top: f64, bottom: f64) -> Html {
    line(class, Point::new(x, top), Point::new(x, bottom))
}

/// Renders text that is vertically centered on `at`. The CSS class sets the horizontal alignment.
pub fn text(class: &'static str, at: Point, size: f64, content: impl Into<AttrValue>) -> Html {
    html! {
        <text {class} x={svg_number(at.x)} y={svg_number(at.y + size * 0.35)} font-size={svg_number(size)}>
            { content.into() }
        </text>
    }
}

/// Renders an X centered on `at` that extends `arm` in each direction.
pub fn cross(class: &'static str, at: Point, arm: f64) -> Html {
    let corner = |dx: f64, dy: f64| at.translated(dx * arm, dy * arm).to_svg_coords();
    let [a, b, c, d] =
        [(-1.0, -1.0), (1.0, 1.0), (1.0, -1.0), (-1.0, 1.0)].map(|(x, y)| corner(x, y));
    path(class, format!("M{a}L{b}M{c}L{d}"))
}

pub fn group(class: &'static str, children: Vec<Html>) -> Html {
    html! { <g {class}>{ for children }</g> }
}

/// Returns a rectangle from `left` to `right` that is vertically centered on `y`.
pub fn centered_rect(left: f64, right: f64, y: f64, height: f64) -> Rect {
    Rect {
        x: left,
        y: y - height / 2.0,
        w: right - left,
        h: height,
    }
}
