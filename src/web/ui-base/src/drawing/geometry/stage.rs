//! Geometry of the cluster diagram: the paths ("lanes") along which messages travel between
//! members, the barriers that mark cut links, and the boxes ("chips") that represent clients.

use super::{
    Point, Rect, Size,
    curve::{Curve, svg_line_path},
    labels::member_label_bounds,
    svg_number, text,
    trig::sin_cos,
};

pub use super::members::{
    Arrangement, LINE_HEIGHT, Layout, MemberPosition, Side, canvas_sizes, lay_out_members,
};

/// The distance between a link's center line and each of its two message paths, one per direction.
const LANE_OFFSET: f64 = 5.5;

/// Returns the curve along which messages travel from one member to another, trimmed to end outside
/// their timer rings.
pub fn message_path_between(layout: &Layout, from: usize, to: usize) -> Curve {
    let (Some(source), Some(target)) = (layout.positions.get(from), layout.positions.get(to))
    else {
        return Curve::default();
    };
    // Compute both directions from the same curve, so that they run parallel.
    let (a, b) = if from < to {
        (source.center, target.center)
    } else {
        (target.center, source.center)
    };
    let mut center_line = Curve::straight(a, b);
    if layout.arrangement == Arrangement::Row && from.abs_diff(to) > 1 {
        // Arc over the members in between.
        center_line.control = center_line
            .control
            .translated(0.0, -2.0 * (layout.ring_radius + 4.0));
    }
    let forward = center_line.offset(-LANE_OFFSET);
    let backward = center_line.offset(LANE_OFFSET);
    let lane = if from < to {
        forward
    } else {
        Curve {
            start: backward.end,
            control: backward.control,
            end: backward.start,
        }
    };
    let length = lane.start.distance(lane.end).max(1.0);
    let trim = ((layout.ring_radius + 4.0) / length).min(0.45);
    lane.subcurve(trim, 1.0 - trim)
}

/// Returns the anchor and side of the label for the message path from `from` to `to`. The label is
/// at `fraction` of the path's length, on the side that faces away from the opposite path.
pub fn lane_label_anchor(
    layout: &Layout,
    (from, to): (usize, usize),
    fraction: f64,
) -> (Point, Side) {
    let lane = message_path_between(layout, from, to);
    let direction = lane.start.direction_to(lane.end);
    // Each lane is offset to the left of its direction of travel.
    let outward = Point::new(direction.y, -direction.x);
    let at = lane
        .point_at(fraction)
        .translated(outward.x * 9.0, outward.y * 9.0);
    let side = if outward.x > 0.4 {
        Side::Right
    } else if outward.x < -0.4 {
        Side::Left
    } else {
        Side::Middle
    };
    (
        at.translated(0.0, if outward.y > 0.4 { 10.0 } else { 2.0 }),
        side,
    )
}

/// Returns the SVG path through a group of members that can still reach each other. It is drawn as
/// a stroke behind them.
pub fn group_outline_path(layout: &Layout, group: &[usize]) -> String {
    let points: Vec<Point> = group
        .iter()
        .filter_map(|member| layout.positions.get(*member))
        .map(|member| member.center)
        .collect();
    let mut path = String::new();
    for (index, point) in points.iter().enumerate() {
        path.push(if index == 0 { 'M' } else { 'L' });
        path.push_str(&point.to_svg_coords());
    }
    match points.len() {
        0 => String::new(),
        // Some browsers don't draw a zero-length stroke.
        1 => path + "h0.1",
        _ => path + "Z",
    }
}

/// A line or arc drawn across links between members to show that those links are cut.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Barrier {
    pub start: Point,
    pub end: Point,
    /// The midpoint and radius of the arc, or `None` for a straight barrier.
    pub arc: Option<(Point, f64)>,
}

impl Barrier {
    /// Returns the lowest point among the barrier's two ends and its arc's midpoint. The caption
    /// goes below this point.
    pub fn lowest_point(&self) -> Point {
        let deepest = self.arc.map_or(self.start, |(deepest, _)| deepest);
        let lower = |a: Point, b: Point| if a.y > b.y { a } else { b };
        lower(deepest, lower(self.start, self.end))
    }

    /// Returns the barrier as SVG path data.
    pub fn svg_path(&self) -> String {
        let Some((_, radius)) = self.arc else {
            return svg_line_path(self.start, self.end);
        };
        let radius = svg_number(radius);
        format!(
            "M{}A{radius} {radius} 0 0 1 {}",
            self.start.to_svg_coords(),
            self.end.to_svg_coords()
        )
    }
}

/// Returns the center of a barrier's caption. It is below the barrier, except in a row of members,
/// where it goes above to avoid their labels.
pub fn barrier_caption_position(layout: &Layout, barrier: &Barrier) -> Point {
    let foot = barrier.lowest_point();
    if layout.arrangement != Arrangement::Row {
        return foot.translated(0.0, 15.0);
    }
    let members = layout
        .positions
        .first()
        .map_or(0.0, |member| member.center.y);
    let head = barrier.start.y.min(barrier.end.y);
    let over = members - layout.ring_radius - 18.0;
    Point::new(
        (barrier.start.x + barrier.end.x) / 2.0,
        over.min(head - 6.0).max(12.0),
    )
}

/// The length beyond which the barrier around an isolated member is drawn as an arc.
const MAX_STRAIGHT_BARRIER_LENGTH: f64 = 190.0;

/// Returns a single barrier between one member and all others. Returns `None` if the member doesn't
/// exist or is in the middle of the others.
#[must_use]
pub fn barrier_around_member(layout: &Layout, isolated: usize) -> Option<Barrier> {
    let position = layout.positions.get(isolated)?.center;
    let others: Vec<usize> = (0..layout.positions.len())
        .filter(|member| *member != isolated)
        .collect();
    let count = others.len().max(1) as f64;
    let sum = others.iter().fold(Point::default(), |sum, member| {
        sum.translated(
            layout.positions[*member].center.x,
            layout.positions[*member].center.y,
        )
    });
    let center = Point::new(sum.x / count, sum.y / count);
    let gap = position.distance(center);
    if gap < layout.ring_radius {
        return None;
    }
    let direction = position.direction_to(center);
    let distance = (gap * 0.5).max(layout.ring_radius + 16.0);
    let base = position.translated(direction.x * distance, direction.y * distance);
    // Extend the barrier past every lane that it blocks.
    let mut reach: (f64, f64) = (-16.0, 16.0);
    for other in others {
        for lane in [
            message_path_between(layout, isolated, other),
            message_path_between(layout, other, isolated),
        ] {
            let crossing = lane_point_at_distance(&lane, position, direction, distance);
            let sideways =
                (crossing.x - base.x) * -direction.y + (crossing.y - base.y) * direction.x;
            reach = (reach.0.min(sideways - 12.0), reach.1.max(sideways + 12.0));
        }
    }
    if reach.1 - reach.0 > MAX_STRAIGHT_BARRIER_LENGTH {
        return Some(arc_barrier(layout, position, direction));
    }
    let end = |offset: f64| base.translated(-direction.y * offset, direction.x * offset);
    Some(Barrier {
        start: end(reach.0),
        end: end(reach.1),
        arc: None,
    })
}

/// Returns a single barrier between a group of members and all others. Returns `None` if the group
/// is empty, contains every member, or has members that are not adjacent on the ellipse.
#[must_use]
pub fn barrier_around_group(layout: &Layout, group: &[usize]) -> Option<Barrier> {
    let count = layout.positions.len();
    let inside = |index: usize| group.contains(&(index % count));
    // The indexes after which the order around the ellipse enters or leaves the group.
    let borders: Vec<usize> = (0..count)
        .filter(|index| inside(*index) != inside(index + 1))
        .collect();
    let [a, b] = borders.as_slice() else {
        return None;
    };
    let middle = |index: usize| {
        let neighbor = layout.positions[(index + 1) % count].center;
        layout.positions[index].center.lerp(neighbor, 0.5)
    };
    let (a, b) = (middle(*a), middle(*b));
    let direction = a.direction_to(b);
    let overhang = layout.ring_radius * 0.6;
    Some(Barrier {
        start: a.translated(-direction.x * overhang, -direction.y * overhang),
        end: b.translated(direction.x * overhang, direction.y * overhang),
        arc: None,
    })
}

/// Returns an arc-shaped barrier around an isolated member. It is used when the other members are
/// so close that a straight barrier would run along the links instead of across them.
fn arc_barrier(layout: &Layout, center: Point, direction: Point) -> Barrier {
    let radius = layout.ring_radius + 13.0;
    // The arc spans 70 degrees to each side.
    let (sin, cos) = sin_cos(70_f64.to_radians());
    let rotated = |sin: f64| {
        let (x, y) = (
            direction.x * cos - direction.y * sin,
            direction.x * sin + direction.y * cos,
        );
        center.translated(x * radius, y * radius)
    };
    Barrier {
        start: rotated(-sin),
        end: rotated(sin),
        arc: Some((
            center.translated(direction.x * radius, direction.y * radius),
            radius,
        )),
    }
}

/// Returns the sampled point on the curve `lane` whose distance from `origin`, measured along
/// `direction`, is closest to `distance`.
fn lane_point_at_distance(lane: &Curve, origin: Point, direction: Point, distance: f64) -> Point {
    const SAMPLES: u32 = 24;
    let error = |point: Point| {
        ((point.x - origin.x) * direction.x + (point.y - origin.y) * direction.y - distance).abs()
    };
    let samples = (0..=SAMPLES).map(|index| lane.point_at(f64::from(index) / f64::from(SAMPLES)));
    samples
        .min_by(|a, b| error(*a).total_cmp(&error(*b)))
        .unwrap_or(origin)
}

/// Returns a barrier across the message path from `from` to `to`, or across both directions of that
/// link.
#[must_use]
pub fn barrier_across_link(
    layout: &Layout,
    from: usize,
    to: usize,
    both_directions: bool,
) -> Barrier {
    let lane = message_path_between(layout, from, to);
    let middle = lane.point_at(0.5);
    let direction = lane.start.direction_to(lane.end);
    let end = |offset: f64| middle.translated(-direction.y * offset, direction.x * offset);
    // Each lane is offset to the left of its direction of travel, so the opposite lane is on its
    // right.
    let (out, over) = if both_directions {
        (-14.0, 14.0 + 2.0 * LANE_OFFSET)
    } else {
        (-9.0, LANE_OFFSET - 1.0)
    };
    Barrier {
        start: end(out),
        end: end(over),
        arc: None,
    }
}

/// The position of the box that represents a client in the diagram, and of the line from that box
/// to the client's member.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct ClientChip {
    pub top_left: Point,
    /// The line from the client's box to the member that the client is connected to.
    pub connector: Curve,
}

/// The height of the box that represents a client.
pub const CHIP_HEIGHT: f64 = 20.0;
/// The maximum number of client boxes stacked beside one member. The last box shows the count of
/// any further clients.
const MAX_CHIPS: usize = 3;

/// Returns the number of client boxes that fit beside a member. On an ellipse, the next member or
/// its label may be in the way.
pub fn max_client_boxes(layout: &Layout, member: usize) -> usize {
    let Some(position) = layout.positions.get(member) else {
        return 0;
    };
    if layout.arrangement != Arrangement::Ellipse {
        return MAX_CHIPS;
    }
    let left = match position.clients_side {
        Side::Left => position.clients.x - layout.chip_width,
        Side::Middle | Side::Right => position.clients.x,
    };
    let step = CHIP_HEIGHT + 5.0;
    let collides = |count: usize| {
        let size = Size::new(layout.chip_width, step * count as f64);
        let stack = Rect::new(Point::new(left, position.clients.y), size);
        let others = (0..layout.positions.len()).filter(|other| *other != member);
        stack.y + stack.h > layout.size.h + 5.0
            || others.into_iter().any(|other| {
                let ring = Size::new(2.0 * layout.ring_radius, 2.0 * layout.ring_radius);
                let at = layout.positions[other]
                    .center
                    .translated(-layout.ring_radius, -layout.ring_radius);
                member_label_bounds(layout, other).intersects(stack)
                    || Rect::new(at, ring).intersects(stack)
            })
    };
    (1..=MAX_CHIPS)
        .take_while(|count| !collides(*count))
        .count()
}

/// Lays out the box at `index` in a member's stack of `count` client boxes.
pub fn lay_out_client_box(
    layout: &Layout,
    member: usize,
    index: usize,
    count: usize,
) -> ClientChip {
    let Some(position) = layout.positions.get(member) else {
        return ClientChip::default();
    };
    let step = CHIP_HEIGHT + 5.0;
    let top = match layout.arrangement {
        // The stack starts under the label, which is beside the member.
        Arrangement::Ellipse => position.clients.y,
        Arrangement::Row | Arrangement::Triangle => {
            let height = step * count as f64 - 5.0;
            (position.clients.y - height / 2.0).max(4.0)
        }
    };
    let y = top + step * index as f64;
    let (x, inner_edge, sign) = match position.clients_side {
        Side::Left => (
            position.clients.x - layout.chip_width,
            position.clients.x,
            -1.0,
        ),
        Side::Middle | Side::Right => (position.clients.x, position.clients.x, 1.0),
    };
    let start = Point::new(inner_edge, y + CHIP_HEIGHT / 2.0);
    let reach = layout.ring_radius + 5.0;
    let side = position.center.translated(sign * reach, 0.0);
    let (bend, end) = if layout.arrangement == Arrangement::Ellipse {
        (start, start)
    } else if (start.x - side.x) * sign > 0.0 {
        (Point::new(start.x + (side.x - start.x) * 0.3, side.y), side)
    } else {
        // In a narrow panel the chips are above the member, so the connector curves down beside
        // them.
        let bend = Point::new(start.x - sign * 14.0, (start.y + position.center.y) / 2.0);
        let direction = position.center.direction_to(bend);
        (
            bend,
            position
                .center
                .translated(direction.x * reach, direction.y * reach),
        )
    };
    ClientChip {
        top_left: Point::new(x, y),
        connector: Curve {
            start,
            control: bend,
            end,
        },
    }
}

/// Returns the number of half-width characters of 11 px text that fit in a client's box.
pub fn client_box_text_capacity(layout: &Layout) -> usize {
    // The value is small and positive, so the cast is safe.
    ((layout.chip_width - 14.0) / text::sans_width("n", 11.0)).max(3.0) as usize
}
