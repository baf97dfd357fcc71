//! Quadratic Bézier curves, used for the paths along which messages travel between members. A path
//! is straight unless another member is in the way.

use super::{Point, svg_number};

/// A quadratic Bézier curve.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Curve {
    pub start: Point,
    /// The control point.
    pub control: Point,
    pub end: Point,
}

impl Curve {
    /// Creates a curve that is a straight line from `start` to `end`.
    #[must_use]
    pub fn straight(start: Point, end: Point) -> Self {
        Self {
            start,
            control: start.lerp(end, 0.5),
            end,
        }
    }

    /// Returns the point at the curve parameter `fraction`, from 0 (start) to 1 (end).
    pub fn point_at(&self, fraction: f64) -> Point {
        let first = self.start.lerp(self.control, fraction);
        first.lerp(self.control.lerp(self.end, fraction), fraction)
    }

    /// Returns the angle of the line from start to end, in degrees.
    pub fn chord_angle(&self) -> f64 {
        (self.end.y - self.start.y)
            .atan2(self.end.x - self.start.x)
            .to_degrees()
    }

    /// Returns the curve as SVG path data.
    pub fn svg_path(&self) -> String {
        format!(
            "M{}Q{} {}",
            self.start.to_svg_coords(),
            self.control.to_svg_coords(),
            self.end.to_svg_coords()
        )
    }

    /// Returns the section of the curve between the parameters `from` and `to`.
    #[must_use]
    pub fn subcurve(&self, from: f64, to: f64) -> Self {
        let start = self.point_at(from);
        let end = self.point_at(to);
        // The section's control point is where the tangents at its ends meet.
        let left = self.start.lerp(self.control, from);
        let right = self.control.lerp(self.end, from);
        let control = left.lerp(right, to);
        Self {
            start,
            control,
            end,
        }
    }

    /// Returns the curve shifted sideways, to the right of its direction if `distance` is positive.
    #[must_use]
    pub fn offset(&self, distance: f64) -> Self {
        let direction = self.start.direction_to(self.end);
        let shift =
            |point: Point| point.translated(-direction.y * distance, direction.x * distance);
        Self {
            start: shift(self.start),
            control: shift(self.control),
            end: shift(self.end),
        }
    }
}

/// Returns the SVG path data of a straight line between two points.
pub fn svg_line_path(from: Point, to: Point) -> String {
    format!(
        "M{} {}L{} {}",
        svg_number(from.x),
        svg_number(from.y),
        svg_number(to.x),
        svg_number(to.y)
    )
}
