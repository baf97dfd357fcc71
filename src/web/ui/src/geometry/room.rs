//! The stage that a room sees: members around an ellipse that fills the panel, so large that each
//! has its name inside. Then nothing stands where messages fly.

use super::{
    Point, Size,
    members::{Layout, MemberPlace, Shape},
    turn::sin_cos,
};

/// Radius of a role's shape.
const RADIUS: f64 = 27.0;
/// Radius of the timer's ring.
const RING: f64 = 32.0;
/// From a member's middle to the edge.
const EDGE: f64 = 37.0;

/// The smallest sheet on which so many members leave room for what they send.
fn least(members: usize) -> Size {
    match members {
        0..=1 => Size::new(90.0, 90.0),
        2 => Size::new(190.0, 90.0),
        3 => Size::new(190.0, 170.0),
        4 => Size::new(215.0, 215.0),
        5 => Size::new(222.0, 225.0),
        _ => Size::new(256.0, 258.0),
    }
}

/// Lays out `members` in a panel.
#[must_use]
pub fn layout(panel: Size, members: usize) -> Layout {
    let least = least(members);
    let scale = (panel.w / least.w).min(panel.h / least.h);
    let size = Size::new(panel.w / scale, panel.h / scale);
    let turns: Vec<Point> = (0..members).map(|nth| on_circle(nth, members)).collect();
    let x = spread(turns.iter().map(|turn| turn.x), size.w);
    let y = spread(turns.iter().map(|turn| turn.y), size.h);
    let places = turns.iter().map(|turn| {
        let at = Point::new(x(turn.x), y(turn.y));
        MemberPlace {
            at,
            label: at,
            ..MemberPlace::default()
        }
    });
    Layout {
        shape: if members < 3 {
            Shape::Row
        } else {
            Shape::Around
        },
        size,
        radius: RADIUS,
        ring: RING,
        lines: 1,
        narrow: true,
        room: true,
        places: places.collect(),
        ..Layout::default()
    }
}

/// Where a member stands on a circle: the first at the left, the others clockwise; of three the
/// second on top.
fn on_circle(nth: usize, members: usize) -> Point {
    let first = if members == 3 { 5.0 / 12.0 } else { 0.5 };
    let turn = nth as f64 / members.max(1) as f64 + first;
    let (sin, cos) = sin_cos(std::f64::consts::TAU * turn);
    Point::new(cos, sin)
}

/// Spreads what lies along one direction over a length; what has no extent stands in its middle.
fn spread(all: impl Iterator<Item = f64> + Clone, length: f64) -> impl Fn(f64) -> f64 {
    let from = all.clone().fold(f64::MAX, f64::min);
    let extent = all.fold(f64::MIN, f64::max) - from;
    move |at| {
        if extent < 0.01 {
            return length / 2.0;
        }
        EDGE + (at - from) / extent * (length - 2.0 * EDGE)
    }
}
