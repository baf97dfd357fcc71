//! The stage: where the lanes between the members, the clients and the cuts go.

use super::{
    Point, Rect, Size,
    curve::{Curve, line},
    labels::of_member,
    number, text,
    turn::sin_cos,
};

pub use super::members::{LINE, Layout, MemberPlace, Shape, Side, layout, sheets};

/// Between the two lanes of a pair, from the middle.
const LANE: f64 = 5.5;

/// The lane that messages take from one member to another, from ring to ring.
pub fn lane(layout: &Layout, from: usize, to: usize) -> Curve {
    let (Some(source), Some(target)) = (layout.places.get(from), layout.places.get(to)) else {
        return Curve::default();
    };
    // Both directions of a pair share one bend, so that they run side by side.
    let (a, b) = if from < to {
        (source.at, target.at)
    } else {
        (target.at, source.at)
    };
    let mut whole = Curve::straight(a, b);
    if layout.shape == Shape::Row && from.abs_diff(to) > 1 {
        // Over the members in between.
        whole.bend = whole.bend.moved(0.0, -2.0 * (layout.ring + 4.0));
    }
    let forth = whole.beside(-LANE);
    let back = whole.beside(LANE);
    let lane = if from < to {
        forth
    } else {
        Curve {
            start: back.end,
            bend: back.bend,
            end: back.start,
        }
    };
    let length = lane.start.distance(lane.end).max(1.0);
    let trim = ((layout.ring + 4.0) / length).min(0.45);
    lane.piece(trim, 1.0 - trim)
}

/// Where the words of a direction begin: beside a part of its way, on the outer side.
pub fn lane_label(layout: &Layout, (from, to): (usize, usize), part: f64) -> (Point, Side) {
    let lane = lane(layout, from, to);
    let along = lane.start.direction(lane.end);
    // Each direction runs to the left of its way.
    let out = Point::new(along.y, -along.x);
    let at = lane.at(part).moved(out.x * 9.0, out.y * 9.0);
    let side = if out.x > 0.4 {
        Side::Right
    } else if out.x < -0.4 {
        Side::Left
    } else {
        Side::Middle
    };
    (at.moved(0.0, if out.y > 0.4 { 10.0 } else { 2.0 }), side)
}

/// A stroke behind members that can still reach each other.
pub fn hull(layout: &Layout, group: &[usize]) -> String {
    let points: Vec<Point> = group
        .iter()
        .filter_map(|place| layout.places.get(*place))
        .map(|place| place.at)
        .collect();
    let mut path = String::new();
    for (nth, point) in points.iter().enumerate() {
        path.push(if nth == 0 { 'M' } else { 'L' });
        path.push_str(&point.words());
    }
    match points.len() {
        0 => String::new(),
        // A stroke of no length draws nothing in some browsers.
        1 => path + "h0.1",
        _ => path + "Z",
    }
}

/// A wall across cut lanes.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Wall {
    /// One end.
    pub start: Point,
    /// The other end.
    pub end: Point,
    /// Where a round wall is deepest, and its radius; none for a straight one.
    pub round: Option<(Point, f64)>,
}

impl Wall {
    /// Its lowest point, where its words hang.
    pub fn foot(&self) -> Point {
        let deepest = self.round.map_or(self.start, |(deepest, _)| deepest);
        let lower = |a: Point, b: Point| if a.y > b.y { a } else { b };
        lower(deepest, lower(self.start, self.end))
    }

    /// SVG's path.
    pub fn path(&self) -> String {
        let Some((_, radius)) = self.round else {
            return line(self.start, self.end);
        };
        let radius = number(radius);
        format!(
            "M{}A{radius} {radius} 0 0 1 {}",
            self.start.words(),
            self.end.words()
        )
    }
}

/// Where the words of a wall are centred: below it, or above members that stand side by side,
/// whose labels are below them.
pub fn caption(layout: &Layout, wall: &Wall) -> Point {
    let foot = wall.foot();
    if layout.shape != Shape::Row {
        return foot.moved(0.0, 15.0);
    }
    let members = layout.places.first().map_or(0.0, |place| place.at.y);
    let head = wall.start.y.min(wall.end.y);
    let over = members - layout.ring - 18.0;
    Point::new(
        (wall.start.x + wall.end.x) / 2.0,
        over.min(head - 6.0).max(12.0),
    )
}

/// A longer wall bends around its member.
const WALL_MAX: f64 = 190.0;

/// One wall between a member and all others.
#[must_use]
pub fn wall_around(layout: &Layout, alone: usize) -> Option<Wall> {
    let own = layout.places.get(alone)?.at;
    let others: Vec<usize> = (0..layout.places.len())
        .filter(|member| *member != alone)
        .collect();
    let count = others.len().max(1) as f64;
    let sum = others.iter().fold(Point::default(), |sum, place| {
        sum.moved(layout.places[*place].at.x, layout.places[*place].at.y)
    });
    let centre = Point::new(sum.x / count, sum.y / count);
    let gap = own.distance(centre);
    if gap < layout.ring {
        return None;
    }
    let along = own.direction(centre);
    let far = (gap * 0.5).max(layout.ring + 16.0);
    let foot = own.moved(along.x * far, along.y * far);
    // The wall reaches beyond every lane that it stops.
    let mut reach: (f64, f64) = (-16.0, 16.0);
    for other in others {
        for lane in [lane(layout, alone, other), lane(layout, other, alone)] {
            let crossing = crossing(&lane, own, along, far);
            let aside = (crossing.x - foot.x) * -along.y + (crossing.y - foot.y) * along.x;
            reach = (reach.0.min(aside - 12.0), reach.1.max(aside + 12.0));
        }
    }
    if reach.1 - reach.0 > WALL_MAX {
        return Some(bowl(layout, own, along));
    }
    let end = |by: f64| foot.moved(-along.y * by, along.x * by);
    Some(Wall {
        start: end(reach.0),
        end: end(reach.1),
        round: None,
    })
}

/// One wall between members that stand next to each other around an ellipse and all others.
#[must_use]
pub fn wall_across(layout: &Layout, group: &[usize]) -> Option<Wall> {
    let count = layout.places.len();
    let inside = |nth: usize| group.contains(&(nth % count));
    // Behind whom one comes into the group or leaves it.
    let borders: Vec<usize> = (0..count)
        .filter(|nth| inside(*nth) != inside(nth + 1))
        .collect();
    let [a, b] = borders.as_slice() else {
        return None;
    };
    let middle = |nth: usize| {
        let beside = layout.places[(nth + 1) % count].at;
        layout.places[nth].at.between(beside, 0.5)
    };
    let (a, b) = (middle(*a), middle(*b));
    let along = a.direction(b);
    let beyond = layout.ring * 0.6;
    Some(Wall {
        start: a.moved(-along.x * beyond, -along.y * beyond),
        end: b.moved(along.x * beyond, along.y * beyond),
        round: None,
    })
}

/// A round wall around a member that is so near to the others that a straight one would lie along
/// their lanes.
fn bowl(layout: &Layout, own: Point, along: Point) -> Wall {
    let radius = layout.ring + 13.0;
    // 70 degrees to each side.
    let (sin, cos) = sin_cos(70_f64.to_radians());
    let turned = |sin: f64| {
        let (x, y) = (along.x * cos - along.y * sin, along.x * sin + along.y * cos);
        own.moved(x * radius, y * radius)
    };
    Wall {
        start: turned(-sin),
        end: turned(sin),
        round: Some((own.moved(along.x * radius, along.y * radius), radius)),
    }
}

/// Where a lane is `far` from `origin`, measured along a direction.
fn crossing(lane: &Curve, origin: Point, along: Point, far: f64) -> Point {
    const SAMPLES: u32 = 24;
    let off = |point: Point| {
        ((point.x - origin.x) * along.x + (point.y - origin.y) * along.y - far).abs()
    };
    let samples = (0..=SAMPLES).map(|nth| lane.at(f64::from(nth) / f64::from(SAMPLES)));
    samples
        .min_by(|a, b| off(*a).total_cmp(&off(*b)))
        .unwrap_or(origin)
}

/// A wall across the lanes of one pair, or across one direction of it.
#[must_use]
pub fn wall_between(layout: &Layout, from: usize, to: usize, both: bool) -> Wall {
    let lane = lane(layout, from, to);
    let middle = lane.at(0.5);
    let along = lane.start.direction(lane.end);
    let end = |by: f64| middle.moved(-along.y * by, along.x * by);
    // Each direction runs to the left of its way; the other one lies to its right.
    let (out, over) = if both {
        (-14.0, 14.0 + 2.0 * LANE)
    } else {
        (-9.0, LANE - 1.0)
    };
    Wall {
        start: end(out),
        end: end(over),
        round: None,
    }
}

/// A chip in a stack of clients, and the thread from it to its member.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Chip {
    /// Its top left corner.
    pub at: Point,
    /// The thread to the member.
    pub thread: Curve,
}

/// Height of a chip.
pub const CHIP: f64 = 20.0;
/// Chips in a stack; more are counted on the last.
const CHIPS_MAX: usize = 3;

/// How many chips there is room for at a member: around an ellipse the next one's label may stand
/// below them.
pub fn chips_max(layout: &Layout, member: usize) -> usize {
    let Some(place) = layout.places.get(member) else {
        return 0;
    };
    if layout.shape != Shape::Around {
        return CHIPS_MAX;
    }
    let left = match place.clients_side {
        Side::Left => place.clients.x - layout.chip,
        Side::Middle | Side::Right => place.clients.x,
    };
    let step = CHIP + 5.0;
    let meets = |count: usize| {
        let size = Size::new(layout.chip, step * count as f64);
        let own = Rect::new(Point::new(left, place.clients.y), size);
        let others = (0..layout.places.len()).filter(|other| *other != member);
        own.y + own.h > layout.size.h + 5.0
            || others.into_iter().any(|other| {
                let ring = Size::new(2.0 * layout.ring, 2.0 * layout.ring);
                let at = layout.places[other].at.moved(-layout.ring, -layout.ring);
                of_member(layout, other).meets(own) || Rect::new(at, ring).meets(own)
            })
    };
    (1..=CHIPS_MAX).take_while(|count| !meets(*count)).count()
}

/// The `nth` of `count` chips at a member.
pub fn chip(layout: &Layout, member: usize, nth: usize, count: usize) -> Chip {
    let Some(place) = layout.places.get(member) else {
        return Chip::default();
    };
    let step = CHIP + 5.0;
    let top = match layout.shape {
        // Under the label, which already stands beside the member.
        Shape::Around => place.clients.y,
        Shape::Row | Shape::Triangle => {
            let height = step * count as f64 - 5.0;
            (place.clients.y - height / 2.0).max(4.0)
        }
    };
    let y = top + step * nth as f64;
    let (x, mouth, way) = match place.clients_side {
        Side::Left => (place.clients.x - layout.chip, place.clients.x, -1.0),
        Side::Middle | Side::Right => (place.clients.x, place.clients.x, 1.0),
    };
    let start = Point::new(mouth, y + CHIP / 2.0);
    let reach = layout.ring + 5.0;
    let side = place.at.moved(way * reach, 0.0);
    let (bend, end) = if layout.shape == Shape::Around {
        (start, start)
    } else if (start.x - side.x) * way > 0.0 {
        (Point::new(start.x + (side.x - start.x) * 0.3, side.y), side)
    } else {
        // In a narrow panel they stand above it: the thread comes down beside them.
        let bend = Point::new(start.x - way * 14.0, (start.y + place.at.y) / 2.0);
        let along = place.at.direction(bend);
        (bend, place.at.moved(along.x * reach, along.y * reach))
    };
    Chip {
        at: Point::new(x, y),
        thread: Curve { start, bend, end },
    }
}

/// How many half-width squares of 11 px text fit on a chip.
pub fn chip_room(layout: &Layout) -> usize {
    // The room is a small positive number.
    ((layout.chip - 14.0) / text::sans("n", 11.0)).max(3.0) as usize
}
