//! Positions members and clients in the cluster diagram. Members keep their positions when their
//! roles change.

use std::f64::consts::TAU;

use ui_base::drawing::geometry::{Point, Size, trig::sin_cos};

/// The maximum number of clients that the diagram shows.
const MAX_CLIENTS: usize = 4;

/// The height below which the diagram may need shorter labels, as on a phone.
const COMPACT_HEIGHT: f64 = 140.0;
pub(super) const COMPACT_WIDTH: f64 = 400.0;

pub(super) fn is_phone_sized(size: Size) -> bool {
    size.h < COMPACT_HEIGHT && size.w < COMPACT_WIDTH
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Layout {
    pub(super) size: Size,
    pub(super) members: Vec<Point>,
    pub(super) radius: f64,
    /// The font size of labels.
    pub(super) font_size: f64,
}

impl Layout {
    /// Places members on an ellipse, the first at the top. `below` is the vertical space to reserve
    /// under each member.
    pub(super) fn new(count: usize, size: Size, below: f64) -> Self {
        let radius_divisor = if count > 3 { 10.5 } else { 8.0 };
        let radius = (size.w.min(size.h * 1.1) / radius_divisor)
            .clamp(if count > 3 { 27.0 } else { 30.0 }, 58.0);
        let font_size = (radius * 0.33).clamp(12.0, 17.0);
        let angles = (0..count).map(|index| sin_cos(-TAU * index as f64 / count as f64));
        let units: Vec<Point> = match count {
            2 => vec![Point::new(0.0, -1.0), Point::new(-1.0, 1.0)],
            _ => angles.map(|(sin, cos)| Point::new(sin, -cos)).collect(),
        };
        let widest = units.iter().map(|unit| unit.x.abs()).fold(0.5, f64::max);
        let lowest = units.iter().map(|unit| unit.y).fold(-1.0, f64::max);
        let aspect = match count {
            4.. => 1.0,
            // Leaves room for two clients on each side.
            _ if is_phone_sized(size) => 0.52,
            _ => 0.7,
        };
        let half_width = (size.w / 2.0 - font_size * 5.2).min(size.h * aspect);
        let height = (size.h - 2.0 * radius - below - 14.0)
            .min(half_width * 2.0)
            .max(0.0);
        let height = if count > 1 { height } else { 0.0 };
        let top = (size.h - below - height) / 2.0 + 3.0;
        let position = |unit: &Point| {
            let down = (unit.y + 1.0) / (lowest + 1.0).max(1.0);
            Point::new(
                size.w / 2.0 + unit.x / widest * half_width,
                top + down * height,
            )
        };
        Self {
            size,
            members: units.iter().map(position).collect(),
            radius,
            font_size,
        }
    }

    /// Returns a position for each client, on the same side of the diagram as the member it is
    /// connected to. `half_widths` holds half the width of each client's box.
    pub(super) fn client_positions(
        &self,
        members: &[Option<usize>],
        half_widths: &[f64],
    ) -> Vec<Point> {
        let middle = self.size.w / 2.0;
        let top = self
            .members
            .first()
            .map_or(0.0, |first| first.y - self.radius * 0.55);
        let reach = self
            .members
            .iter()
            .map(|at| (at.x - middle).abs())
            .fold(0.0, f64::max);
        let pitch = (self.size.h * 0.2).clamp(self.font_size * 2.6, self.font_size * 4.0);
        let mut used = [0.0, 0.0];
        let position = |(member, half_width): (&Option<usize>, &f64)| {
            let x = member
                .and_then(|member| self.members.get(member))
                .map_or(middle, |at| at.x);
            let is_right = if (x - middle).abs() < 1.0 {
                used[1] < used[0]
            } else {
                x > middle
            };
            let row = &mut used[usize::from(is_right)];
            let offset = (middle - half_width - 8.0).min(reach.max(130.0) + self.radius * 2.2);
            *row += 1.0;
            Point::new(
                middle + if is_right { offset } else { -offset },
                top + (*row - 1.0) * pitch,
            )
        };
        members
            .iter()
            .zip(half_widths)
            .take(MAX_CLIENTS)
            .map(position)
            .collect()
    }
}
