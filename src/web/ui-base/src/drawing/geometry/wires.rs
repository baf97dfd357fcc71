//! Routes the wires from the clients' rows to the members. A wire is straight if nothing is in its way.
//! Otherwise it bends toward its member's *port*, from which a straight line is known to be clear.

use super::{Point, links::Segment, members::Layout};

/// The number of heights at which a port is tried.
const PORT_STEPS: u32 = 24;
/// The least distance between a wire and the timer ring of a member that it passes.
const CLEARANCE: f64 = 2.0;
/// More distance than this does not make a route better.
const AMPLE_CLEARANCE: f64 = 14.0;

/// Returns the distance between a line to `member` and the nearest other member's timer ring.
fn clearance(layout: &Layout, member: usize, line: Segment) -> f64 {
    let others = (layout.members.iter().enumerate()).filter(|(other, _)| *other != member);
    let distances = others.map(|(_, at)| line.distance(*at) - layout.ring_radius());
    distances.fold(AMPLE_CLEARANCE, f64::min)
}

/// Returns the best port of a member on the vertical line at `x`, or `None` if other members hide it.
pub(super) fn find_port(layout: &Layout, member: usize, x: f64) -> Option<Point> {
    let end = layout.members[member];
    // The room below the members is for their captions.
    let lowest = layout.members.iter().map(|at| at.y).fold(0.0, f64::max);
    let rate = |step: u32| {
        let start = Point::new(x, lowest * f64::from(step) / f64::from(PORT_STEPS));
        let clearance = clearance(layout, member, Segment { start, end });
        (clearance >= CLEARANCE).then(|| (clearance - 0.05 * (start.y - end.y).abs(), start))
    };
    let best = (1..=PORT_STEPS)
        .filter_map(rate)
        .max_by(|a, b| a.0.total_cmp(&b.0));
    best.map(|(_, port)| port)
}

/// The line from a client's row to the center of its member.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Wire {
    pub row: Point,
    /// The straight part. Unless it starts at `row`, a curve leads to it.
    pub straight: Segment,
}

impl Wire {
    /// Returns `None` if the layout has no room for wires.
    pub fn new(layout: &Layout, row: Point, member: usize) -> Option<Self> {
        let (port, end) = (*layout.ports.get(member)?, layout.members[member]);
        let is_clear = |&start: &Point| {
            let line = Segment { start, end };
            clearance(layout, member, line) >= CLEARANCE
                && !(layout.captions.iter()).any(|caption| line.crosses(caption.bounds))
        };
        let nearest_bend = || {
            let mut bends = (1..PORT_STEPS).map(|step| {
                let fraction = f64::from(step) / f64::from(PORT_STEPS);
                Point::new(port.x, row.y).lerp(port, fraction)
            });
            bends.find(is_clear).unwrap_or(port)
        };
        let start = Some(row).filter(is_clear).unwrap_or_else(nearest_bend);
        let straight = Segment { start, end };
        Some(Self { row, straight })
    }

    pub fn to_svg_path(self) -> String {
        let Segment { start, end } = self.straight;
        let (reach, onward) = ((start.x - self.row.x) / 2.0, start.direction_to(end));
        let [row, first, second, start, end] = [
            self.row,
            self.row.translated(reach, 0.0),
            start.translated(-onward.x * reach, -onward.y * reach),
            start,
            end,
        ]
        .map(Point::to_svg_coords);
        format!("M{row}C{first} {second} {start}L{end}")
    }
}
