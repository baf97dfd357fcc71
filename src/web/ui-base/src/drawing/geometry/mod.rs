//! Layout calculations for the diagrams: pure arithmetic on numbers from the view models.
//!
//! This module must not depend on components, DOM elements or UI strings. A diagram is a function
//! of its view model, its measured size and the virtual time.

pub mod cut;
pub mod labels;
pub mod links;
pub mod members;
pub mod menu;
pub mod text;
pub mod time;
pub mod trig;
pub mod wires;

use units::Micros;

/// A point, in CSS pixels from the top left corner.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// The horizontal coordinate, increasing to the right.
    pub x: f64,
    /// The vertical coordinate, increasing downward.
    pub y: f64,
}

impl Point {
    #[must_use]
    pub const fn new(x: f64, y: f64) -> Self {
        Self { x, y }
    }

    #[must_use]
    pub fn translated(self, dx: f64, dy: f64) -> Self {
        Self::new(self.x + dx, self.y + dy)
    }

    /// Returns the Euclidean distance to `other`.
    #[must_use]
    pub fn distance(self, other: Self) -> f64 {
        (other.x - self.x).hypot(other.y - self.y)
    }

    /// Returns the unit vector toward `other`, or `(1, 0)` if the points coincide.
    #[must_use]
    pub fn direction_to(self, other: Self) -> Self {
        let length = self.distance(other);
        if length < 1e-9 {
            return Self::new(1.0, 0.0);
        }
        Self::new((other.x - self.x) / length, (other.y - self.y) / length)
    }

    /// Interpolates linearly between this point (at 0) and `other` (at 1).
    #[must_use]
    pub fn lerp(self, other: Self, fraction: f64) -> Self {
        Self::new(
            self.x + (other.x - self.x) * fraction,
            self.y + (other.y - self.y) * fraction,
        )
    }

    /// Formats the point as `x y` for an SVG path.
    pub fn to_svg_coords(self) -> String {
        format!("{} {}", svg_number(self.x), svg_number(self.y))
    }
}

/// A width and height, in CSS pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Size {
    pub w: f64,
    pub h: f64,
}

impl Size {
    #[must_use]
    pub const fn new(w: f64, h: f64) -> Self {
        Self { w, h }
    }
}

/// A rectangle, given by its top left corner and its size.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    /// The x coordinate of the left edge.
    pub x: f64,
    /// The y coordinate of the top edge.
    pub y: f64,
    pub w: f64,
    pub h: f64,
}

impl Rect {
    #[must_use]
    pub const fn new(top_left: Point, size: Size) -> Self {
        Self {
            x: top_left.x,
            y: top_left.y,
            w: size.w,
            h: size.h,
        }
    }

    #[must_use]
    pub fn centered(center: Point, size: Size) -> Self {
        Self::new(center.translated(-size.w / 2.0, -size.h / 2.0), size)
    }

    pub fn center(self) -> Point {
        Point::new(self.x + self.w / 2.0, self.y + self.h / 2.0)
    }

    /// Whether `other` lies entirely inside this rectangle.
    pub fn contains(self, other: Self) -> bool {
        (self.x..=self.x + self.w - other.w).contains(&other.x)
            && (self.y..=self.y + self.h - other.h).contains(&other.y)
    }

    /// Returns the rectangle with `margin` added on every side.
    #[must_use]
    pub fn expanded(self, margin: f64) -> Self {
        Self {
            x: self.x - margin,
            y: self.y - margin,
            w: self.w + 2.0 * margin,
            h: self.h + 2.0 * margin,
        }
    }

    /// Returns the distance to `point`, which is 0 inside the rectangle.
    pub fn distance(self, point: Point) -> f64 {
        let x = point.x.max(self.x).min(self.x + self.w);
        let y = point.y.max(self.y).min(self.y + self.h);
        point.distance(Point::new(x, y))
    }

    /// Whether two rectangles overlap. Touching edges don't count.
    #[must_use]
    pub fn intersects(self, other: Self) -> bool {
        self.x < other.x + other.w
            && other.x < self.x + self.w
            && self.y < other.y + other.h
            && other.y < self.y + self.h
    }
}

/// Formats a number for an SVG attribute, rounded to a tenth of a pixel.
///
/// It uses integer formatting, because float formatting would add a lot of code to the WebAssembly
/// bundle.
pub fn svg_number(value: f64) -> String {
    let tenths = (value * 10.0).round() as i64;
    let sign = if tenths < 0 { "-" } else { "" };
    let tenths = tenths.unsigned_abs();
    match (tenths / 10, tenths % 10) {
        (whole, 0) => format!("{sign}{whole}"),
        (whole, rest) => format!("{sign}{whole}.{rest}"),
    }
}

/// Returns the fraction of the interval from `start` to `end` that has elapsed at `now`, from 0 to
/// 1.
pub fn elapsed_fraction(start: Micros, end: Micros, now: Micros) -> f64 {
    let duration = end.since(start).0;
    if duration == 0 {
        return if now >= end { 1.0 } else { 0.0 };
    }
    (now.since(start).0 as f64 / duration as f64).min(1.0)
}

/// Rounds a fraction down to a multiple of 0.25, for users who prefer reduced motion.
pub fn round_down_to_quarter(fraction: f64) -> f64 {
    (fraction * 4.0).floor() / 4.0
}

/// Returns the `stroke-dasharray` value that draws the first `fraction` of a circle.
pub fn circle_dash_array(radius: f64, fraction: f64) -> String {
    let circumference = std::f64::consts::TAU * radius;
    format!(
        "{} {}",
        svg_number(circumference * fraction.clamp(0.0, 1.0)),
        svg_number(circumference + 1.0)
    )
}

/// Returns the SVG `points` of a regular polygon centered on the origin, with its first corner at
/// the top.
pub fn polygon_points(corners: u32, radius: f64) -> String {
    let corner = |i: u32| {
        let angle = std::f64::consts::TAU * f64::from(i) / f64::from(corners);
        let (sin, cos) = trig::sin_cos(angle);
        format!("{},{}", svg_number(radius * sin), svg_number(-radius * cos))
    };
    (0..corners).map(corner).collect::<Vec<_>>().join(" ")
}
