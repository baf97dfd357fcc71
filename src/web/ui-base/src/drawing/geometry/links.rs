//! Geometry of the links in the cluster diagram. A lane is one direction of a link.

use super::{Point, Rect, Size, members::Layout};

/// The distance between a link and each of its two lanes.
const LANE_OFFSET: f64 = 5.5;

/// A directed line segment.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Segment {
    pub start: Point,
    pub end: Point,
}

impl Segment {
    /// Returns the point at `fraction` of the way, from 0 (start) to 1 (end).
    pub fn point_at(&self, fraction: f64) -> Point {
        self.start.lerp(self.end, fraction)
    }

    /// Returns the distance from `point` to the nearest point of the segment.
    pub fn distance(&self, point: Point) -> f64 {
        let (dx, dy) = (self.end.x - self.start.x, self.end.y - self.start.y);
        let along = (point.x - self.start.x) * dx + (point.y - self.start.y) * dy;
        let fraction = along / (dx * dx + dy * dy).max(1e-9);
        self.point_at(fraction.clamp(0.0, 1.0)).distance(point)
    }

    /// Whether the segment passes through `area`.
    pub fn crosses(&self, area: Rect) -> bool {
        let (mut enter, mut leave) = (0.0_f64, 1.0_f64);
        for (from, to, low, extent) in [
            (self.start.x, self.end.x, area.x, area.w),
            (self.start.y, self.end.y, area.y, area.h),
        ] {
            // Along an axis on which the segment does not move, both fractions are infinite.
            let [first, second] = [low, low + extent].map(|edge| (edge - from) / (to - from));
            (enter, leave) = (enter.max(first.min(second)), leave.min(first.max(second)));
        }
        enter < leave
    }

    /// Returns the longest part along which a box of this size touches no obstacle, if there is one.
    pub fn longest_clear_part(&self, size: Size, obstacles: &[Rect]) -> Option<Self> {
        const STEPS: u32 = 32;
        let at = |step: u32| self.point_at(f64::from(step) / f64::from(STEPS));
        let (mut start, mut longest) = (0, None);
        for step in 0..=STEPS {
            let area = Rect::centered(at(step), size);
            if obstacles.iter().any(|obstacle| obstacle.intersects(area)) {
                start = step + 1;
            } else if longest.is_none_or(|(first, last)| step - start > last - first) {
                longest = Some((start, step));
            }
        }
        longest.map(|(first, last)| Self {
            start: at(first),
            end: at(last),
        })
    }

    /// Returns the direction in degrees.
    pub fn angle(&self) -> f64 {
        (self.end.y - self.start.y)
            .atan2(self.end.x - self.start.x)
            .to_degrees()
    }
}

/// Returns the SVG path data of a straight line between two points.
pub fn svg_line_path(from: Point, to: Point) -> String {
    format!("M{}L{}", from.to_svg_coords(), to.to_svg_coords())
}

/// Returns the path of messages from the edge of one member to the edge of another.
pub fn message_path_between(layout: &Layout, from: usize, to: usize) -> Segment {
    let (Some(&from), Some(&to)) = (layout.members.get(from), layout.members.get(to)) else {
        return Segment::default();
    };
    let inset = (layout.ring_radius() / from.distance(to).max(1.0)).min(0.4);
    let direction = from.direction_to(to);
    let at = |fraction| {
        from.lerp(to, fraction)
            .translated(direction.y * LANE_OFFSET, -direction.x * LANE_OFFSET)
    };
    Segment {
        start: at(inset),
        end: at(1.0 - inset),
    }
}
