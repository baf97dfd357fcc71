//! The stage: where members, their labels and their clients go, on a sheet of any size.

use super::{Point, Size, sheet::Sheets, turn::sin_cos};

/// How the members stand.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Shape {
    /// Side by side.
    #[default]
    Row,
    /// Three: the middle one on top.
    Triangle,
    /// Around an ellipse.
    Around,
}

/// Which side of its anchor a text or a chip lies on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Side {
    Left,
    /// Centred on it.
    #[default]
    Middle,
    Right,
}

impl Side {
    /// SVG's `text-anchor`.
    #[must_use]
    pub fn anchor(self) -> &'static str {
        match self {
            Self::Left => "end",
            Self::Middle => "middle",
            Self::Right => "start",
        }
    }
}

/// Where one member goes.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct MemberPlace {
    /// Its middle.
    pub at: Point,
    /// The first line of its label.
    pub label: Point,
    /// Which way the label runs.
    pub side: Side,
    /// Where its clients' stack is centred.
    pub clients: Point,
    /// On which side of that point the chips lie.
    pub clients_side: Side,
}

/// The whole stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layout {
    /// How the members stand.
    pub shape: Shape,
    /// The sheet it is drawn on.
    pub size: Size,
    /// Radius of a role's shape.
    pub radius: f64,
    /// Radius of the timer's ring.
    pub ring: f64,
    /// Width of a client's chip; 0 where clients aren't drawn.
    pub chip: f64,
    /// Lines in a label: 1 to 3. A single one is the name alone.
    pub lines: usize,
    /// Whether the role stands below the name, and no fact.
    pub short: bool,
    /// Whether addresses lose their host.
    pub narrow: bool,
    /// Whether a room looks at it: members then have their names inside.
    pub room: bool,
    /// One per member.
    pub places: Vec<MemberPlace>,
}

/// Between the lines of a label.
pub const LINE: f64 = 16.0;
/// Below this height there is no room for more than a row.
const ROW_BELOW: f64 = 200.0;
/// Below this width addresses lose their host.
const NARROW_BELOW: f64 = 620.0;
/// The same for members side by side, whose labels stand side by side too.
const NARROW_ROW_BELOW: f64 = 720.0;

/// What shows everything of three members, and of more.
const OWN: Size = Size::new(560.0, 230.0);
const OWN_CROWD: Size = Size::new(660.0, 280.0);
const HEIGHTS: [f64; 9] = [
    100.0, 130.0, 175.0, 230.0, 275.0, 330.0, 400.0, 480.0, 580.0,
];

/// The sheets that so many members are drawn on.
#[must_use]
pub fn sheets(members: usize) -> Sheets<'static> {
    Sheets {
        own: if members > 3 { OWN_CROWD } else { OWN },
        heights: &HEIGHTS,
    }
}

/// Side by side, each member has at least this much: a name over a role and a term.
const SHORT: f64 = 84.0;
/// From the middle of an outer member to the edge, without clients.
const EDGE: f64 = 46.0;

/// Lays out `members` in `size`.
pub fn layout(size: Size, members: usize) -> Layout {
    let low = size.h < ROW_BELOW;
    let narrow = size.w < if low { NARROW_ROW_BELOW } else { NARROW_BELOW };
    let shape = match members {
        0..=2 => Shape::Row,
        3 if low => Shape::Row,
        3 => Shape::Triangle,
        _ => Shape::Around,
    };
    let bare = shape == Shape::Around && (low || size.w < 340.0);
    let (radius, ring) = match shape {
        Shape::Row if size.h < 112.0 => (16.0, 22.0),
        Shape::Row if low => (20.0, 28.0),
        Shape::Row | Shape::Triangle => (23.0, 33.0),
        Shape::Around if bare => (9.0, 13.0),
        Shape::Around => (18.0, 26.0),
    };
    let mut layout = Layout {
        shape,
        size,
        radius,
        ring,
        chip: match narrow {
            _ if bare => 0.0,
            true => 58.0,
            false => 92.0,
        },
        lines: match shape {
            _ if bare => 1,
            Shape::Around => 2,
            Shape::Row if low => 2,
            Shape::Row | Shape::Triangle => 3,
        },
        short: false,
        narrow,
        room: false,
        places: Vec::new(),
    };
    match shape {
        Shape::Row if members > 1 => {
            // Those in between have their clients between themselves and their neighbour.
            let between = 2.0 * ring + layout.chip + 20.0;
            if step(&layout, members) < if members > 2 { between } else { SHORT } {
                layout.chip = 0.0;
            }
            shorten(&mut layout, members);
        }
        Shape::Row => {}
        Shape::Triangle => layout.short = size.w < 380.0,
        // Beside a member of a narrow stage there is room for half a line; its badges and its menu
        // tell the fact.
        Shape::Around => layout.short = narrow,
    }
    if layout.short {
        layout.lines = layout.lines.min(2);
    }
    layout.places = (0..members)
        .map(|nth| place(&layout, nth, members))
        .collect();
    layout
}

/// What a label takes at the widest.
pub fn label_width(layout: &Layout) -> f64 {
    match layout.lines {
        1 => 54.0,
        _ if layout.short => 78.0,
        2 => 136.0,
        _ if layout.narrow => 146.0,
        _ => 262.0,
    }
}

/// Takes lines from labels side by side until each has room.
fn shorten(layout: &mut Layout, members: usize) {
    let fits = |layout: &Layout| {
        let wide = label_width(layout);
        step(layout, members) >= wide + 4.0 && margin(layout) >= wide / 2.0
    };
    if !fits(layout) {
        layout.lines = 2;
    }
    layout.short = !fits(layout);
}

/// From the middle of an outer member to the edge: its clients end inside the panel.
fn margin(layout: &Layout) -> f64 {
    if layout.chip > 0.0 {
        layout.ring + layout.chip + 20.0
    } else {
        EDGE
    }
}

/// Between the middles of two members side by side.
fn step(layout: &Layout, members: usize) -> f64 {
    let room = layout.size.w - 2.0 * margin(layout);
    (room / (members.max(2) - 1) as f64).min(270.0)
}

/// Where one member goes.
fn place(layout: &Layout, nth: usize, members: usize) -> MemberPlace {
    match layout.shape {
        Shape::Row => in_row(layout, nth, members),
        Shape::Triangle => in_triangle(layout, nth),
        Shape::Around => around(layout, nth, members),
    }
}

/// Space that a label below a member takes.
fn label_height(layout: &Layout) -> f64 {
    14.0 + layout.lines as f64 * LINE
}

fn below(layout: &Layout, at: Point) -> Point {
    at.moved(0.0, layout.ring + 17.0)
}

fn in_row(layout: &Layout, nth: usize, members: usize) -> MemberPlace {
    let step = step(layout, members);
    let x = layout.size.w / 2.0 + step * (nth as f64 - (members - 1) as f64 / 2.0);
    let y = (layout.size.h - label_height(layout) - layout.ring).min(layout.size.h / 2.0);
    // Lanes run over the members in between.
    let y = y.max(layout.ring + 5.0);
    let at = Point::new(x, y);
    let right = nth > 0 && nth + 1 == members;
    let reach = layout.ring + 12.0;
    MemberPlace {
        at,
        label: below(layout, at),
        side: Side::Middle,
        // A little higher than the member, so that a full stack ends above its label.
        clients: at.moved(if right { reach } else { -reach }, -14.0),
        clients_side: if right { Side::Right } else { Side::Left },
    }
}

fn in_triangle(layout: &Layout, nth: usize) -> MemberPlace {
    let Size { w, h } = layout.size;
    let bottom = h - label_height(layout) - layout.ring - 2.0;
    let reach = if layout.narrow { 14.0 } else { 44.0 };
    let least = if layout.narrow { 0.27 } else { 0.22 };
    // Chips and labels of the lower members end inside the panel.
    let spread = (w / 2.0 - layout.ring - reach - layout.chip - 8.0)
        .min(250.0)
        .max(w * least);
    let corner = |x: f64, clients_side: Side| {
        let at = Point::new(x, bottom);
        let way = if clients_side == Side::Right {
            1.0
        } else {
            -1.0
        };
        let beside = at.moved(way * (layout.ring + reach), 0.0);
        // Where there is no room beside a member, its clients hang above it, at the edge.
        let edge = if way > 0.0 {
            w - layout.chip - 4.0
        } else {
            layout.chip + 4.0
        };
        let above = Point::new(edge, bottom - layout.ring - 44.0);
        let room = if way > 0.0 { w - beside.x } else { beside.x };
        let clients = if room >= layout.chip + 4.0 {
            beside
        } else {
            above
        };
        MemberPlace {
            at,
            label: below(layout, at),
            side: Side::Middle,
            clients,
            clients_side,
        }
    };
    match nth {
        0 => corner(w / 2.0 - spread, Side::Left),
        1 => {
            let at = Point::new(w / 2.0, layout.ring + 14.0);
            MemberPlace {
                at,
                label: at.moved(layout.ring + 12.0, -32.0),
                side: Side::Right,
                clients: at.moved(-layout.ring - reach, -8.0),
                clients_side: Side::Left,
            }
        }
        _ => corner(w / 2.0 + spread, Side::Right),
    }
}

fn around(layout: &Layout, nth: usize, members: usize) -> MemberPlace {
    let Size { w, h } = layout.size;
    let middle = Point::new(w / 2.0, h / 2.0 - 4.0);
    let beside = match layout.lines {
        1 => 78.0,
        _ if layout.narrow => 122.0,
        _ => 220.0,
    };
    let across = (w / 2.0 - beside).clamp(56.0, 260.0);
    let down = (h / 2.0 - layout.ring - 12.0).max(30.0);
    // The first member stands at the left, the others follow clockwise.
    let turn = std::f64::consts::TAU * (nth as f64 / members as f64 - 0.5);
    let (sin, cos) = sin_cos(turn);
    let at = middle.moved(across * cos, down * sin);
    let left = at.x < middle.x - 1.0;
    let way = if left { -1.0 } else { 1.0 };
    let middle = if layout.lines == 1 { 5.0 } else { -3.0 };
    let label = at.moved(way * (layout.ring + 9.0), middle);
    MemberPlace {
        at,
        label,
        side: if left { Side::Left } else { Side::Right },
        clients: label.moved(0.0, 32.0),
        clients_side: if left { Side::Left } else { Side::Right },
    }
}
