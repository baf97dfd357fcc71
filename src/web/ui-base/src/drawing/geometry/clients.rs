//! Places the clients of the cluster diagram in columns on both sides of the members, or around their
//! members if the columns are crowded.

use std::f64::consts::TAU;

use super::{
    Point, Rect, Size,
    members::{Detail, LOG_ROW_SIZE, Layout},
    trig::sin_cos,
};

/// With more clients than this, the lines from the columns would cross boxes and labels.
const MAX_CLIENTS_IN_COLUMNS: usize = 3;
const DIRECTIONS: u32 = 24;
/// The gaps between a member and a client's box that are tried.
const GAPS: [f64; 3] = [22.0, 50.0, 90.0];
/// Boxes that are closer to each other than this look like one.
const BOX_SPACING: f64 = 6.0;

/// A client's box, and the center of its member.
#[derive(Clone, Copy)]
struct Placed {
    bounds: Rect,
    member: Option<Point>,
}

impl Placed {
    fn center(self) -> Point {
        let Rect { x, y, w, h } = self.bounds;
        Point::new(x + w / 2.0, y + h / 2.0)
    }

    fn line_crosses(self, area: Rect) -> bool {
        self.member
            .is_some_and(|end| crosses(self.center(), end, area))
    }
}

fn crosses(start: Point, end: Point, area: Rect) -> bool {
    const SAMPLES: u32 = 12;
    (1..SAMPLES)
        .any(|step| area.distance(start.lerp(end, f64::from(step) / f64::from(SAMPLES))) <= 0.0)
}

/// Rates a place for a client. Covering a box or a label is much worse than crossing one with a line.
fn clutter(layout: &Layout, client: Placed, others: &[Placed]) -> usize {
    // The widest label of a write. A large cluster shows only the value.
    let label_width = match layout.members.len() {
        ..=3 => (layout.size.w / 2.0).min(layout.font_size * 20.0),
        _ => layout.font_size * 9.0,
    };
    let label_size = Size::new(label_width, layout.font_size + 9.0);
    let below = |at: &Point| Rect::centered(at.translated(0.0, layout.label_offset()), label_size);
    let log_rows = (0..layout.members.len())
        .filter(|_| layout.detail == Detail::Logs)
        .map(|index| Rect::centered(layout.log_row_center(index), LOG_ROW_SIZE));
    let other_members = layout
        .members
        .iter()
        .filter(|at| Some(**at) != client.member);
    let body = Size::new(layout.radius * 1.8, layout.radius * 1.8);
    let areas = (layout.members.iter().map(below))
        .chain(log_rows)
        .chain(other_members.map(|at| Rect::centered(*at, body)))
        .chain(others.iter().map(|other| other.bounds));
    let cost = |area: Rect| {
        100 * usize::from(area.intersects(client.bounds))
            + 5 * usize::from(client.line_crosses(area))
    };
    let covered_links = layout
        .pairs()
        .filter(|(a, b)| crosses(layout.members[*a], layout.members[*b], client.bounds));
    let Rect { w, h, .. } = client.bounds;
    let spaced = Rect::centered(
        client.center(),
        Size::new(w + 2.0 * BOX_SPACING, h + 2.0 * BOX_SPACING),
    );
    areas.map(cost).sum::<usize>()
        + others
            .iter()
            .filter(|other| other.bounds.intersects(spaced))
            .count()
        + 5 * others
            .iter()
            .filter(|other| other.line_crosses(client.bounds))
            .count()
        + 5 * covered_links.count()
}

/// Returns the free place with the least clutter, among the places around the client's member and `columns`.
fn clearest_place(
    layout: &Layout,
    client: Placed,
    columns: impl Iterator<Item = Point>,
    others: &[Placed],
) -> Option<Point> {
    let size = Size::new(client.bounds.w, client.bounds.h);
    let (half_width, half_height) = (size.w / 2.0 + 1.0, size.h / 2.0 + 1.0);
    let around = GAPS.into_iter().flat_map(|gap| {
        (0..DIRECTIONS).filter_map(move |step| {
            let (sin, cos) = sin_cos(TAU * f64::from(step) / f64::from(DIRECTIONS));
            let reach = layout.radius + gap;
            let at = client
                .member?
                .translated((reach + half_width) * sin, -(reach + half_height) * cos);
            Some(Point::new(
                at.x.min(layout.size.w - half_width).max(half_width),
                at.y.min(layout.size.h - half_height).max(half_height),
            ))
        })
    });
    let mut best: Option<(usize, Point)> = None;
    for at in around.chain(columns) {
        let bounds = Rect::centered(at, size);
        if !layout.is_free(bounds) || others.iter().any(|other| other.bounds.intersects(bounds)) {
            continue;
        }
        let cost = clutter(layout, Placed { bounds, ..client }, others);
        if cost == 0 {
            return Some(at);
        }
        if best.is_none_or(|(least, _)| cost < least) {
            best = Some((cost, at));
        }
    }
    best.map(|(_, at)| at)
}

/// Returns the height of a client's box.
pub fn client_height(layout: &Layout) -> f64 {
    layout.font_size
        + if layout.detail == Detail::Protocol {
            10.0
        } else {
            15.0
        }
}

/// Returns the center of each client's box, given its member and its width. A client prefers the
/// side that its member is on. At `Detail::Protocol`, a client that fits nowhere gets `None`. At the
/// other levels it is placed anyway, because a lesson's text refers to it.
pub fn place_clients(layout: &Layout, clients: &[(Option<usize>, f64)]) -> Vec<Option<Point>> {
    let (middle, height) = (layout.size.w / 2.0, client_height(layout));
    let is_protocol = layout.detail == Detail::Protocol;
    // A single client is placed at the height of the top member, away from the panel's corner.
    let has_room = !is_protocol && clients.len() == 1 && layout.members.len() <= 3;
    let (lift, margin) = if has_room { (0.0, 20.0) } else { (0.55, 8.0) };
    let top = layout
        .members
        .first()
        .map_or(0.0, |first| first.y - layout.radius * lift);
    // A large ring leaves only the corners free.
    let top = if is_protocol && layout.members.len() > 3 {
        height / 2.0 + 1.0
    } else {
        top
    };
    let reach = layout
        .members
        .iter()
        .map(|at| (at.x - middle).abs())
        .fold(130.0, f64::max);
    let pitch = match is_protocol {
        true => height + 4.0,
        false => (layout.size.h * 0.2).clamp(layout.font_size * 2.6, layout.font_size * 4.0),
    };
    let mut rows_used = [0, 0];
    let mut taken: Vec<Placed> = Vec::new();
    let place = |&(member, width): &(Option<usize>, f64)| {
        let member = member
            .and_then(|member| layout.members.get(member))
            .copied();
        let x = member.map_or(middle, |at| at.x);
        let is_right = if (x - middle).abs() < 1.0 {
            // The top member's caption is on its right.
            !is_protocol && rows_used[1] < rows_used[0]
        } else {
            x > middle
        };
        let offset = (middle - width / 2.0 - margin).min(reach + layout.radius * 2.2);
        let offset = if is_right { offset } else { -offset };
        let slot =
            |offset: f64, row: u32| Point::new(middle + offset, top + f64::from(row) * pitch);
        let next_row = &mut rows_used[usize::from(is_right)];
        let preferred = slot(offset, *next_row);
        *next_row += 1;
        let bounds = |at: Point| Rect::centered(at, Size::new(width, height));
        // The lowest members of a small ring have labels that reach the sides.
        let is_small_ring = !is_protocol && layout.members.len() <= 5;
        let rows = (layout.size.h / pitch * if is_small_ring { 0.65 } else { 1.0 }) as u32;
        let column = |offset| (0..rows).map(move |row| slot(offset, row));
        let columns = || column(offset).chain(column(-offset));
        let placed = |at| Placed {
            bounds: bounds(at),
            member,
        };
        let free = columns().find(|at| {
            layout.is_free(bounds(*at))
                && !taken
                    .iter()
                    .any(|other| other.bounds.intersects(bounds(*at)))
        });
        let chosen = match free {
            _ if is_protocol => free,
            Some(_) if clients.len() <= MAX_CLIENTS_IN_COLUMNS => free,
            _ => clearest_place(layout, placed(preferred), columns(), &taken).or(Some(preferred)),
        };
        taken.extend(chosen.map(placed));
        chosen
    };
    clients.iter().map(place).collect()
}
