//! Lays out the cluster picture: the members on a ring, a caption beside each, and the routes of the
//! clients' wires.
//!
//! The layout depends only on the number of members and the room, so nothing moves when roles, labels or
//! clients change. No link or wire crosses a member or a caption. As room runs out, the captions get
//! smaller, then the wires are left out, and finally the captions too.

use std::f64::consts::TAU;

use super::{Point, Rect, Size, labels::Placer, links::Segment, trig::sin_cos, wires::find_port};

/// The side of its anchor point on which a text lies.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Side {
    Left,
    /// Centered on the anchor point.
    #[default]
    Middle,
    Right,
}

impl Side {
    /// Returns the SVG `text-anchor` value that puts text on this side.
    #[must_use]
    pub fn text_anchor(self) -> &'static str {
        match self {
            Self::Left => "end",
            Self::Middle => "middle",
            Self::Right => "start",
        }
    }
}

/// The space for the labels of a member.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Caption {
    pub bounds: Rect,
    /// The side of the member that the caption is on. `Middle` is below or above it.
    pub side: Side,
    /// Whether the lines are stacked upward, so that the first one is next to the member.
    pub is_above: bool,
    pub lines: usize,
}

impl Caption {
    /// Returns the area of a line that is `width` wide, aligned toward the member.
    pub fn line(&self, line: usize, width: f64) -> Rect {
        let (spare, h) = (self.bounds.w - width, self.bounds.h / self.lines as f64);
        let indent = match self.side {
            Side::Left => spare,
            Side::Middle => spare / 2.0,
            Side::Right => 0.0,
        };
        let row = match self.is_above {
            true => self.lines - 1 - line,
            false => line,
        };
        let corner = Point::new(self.bounds.x + indent, self.bounds.y + row as f64 * h);
        Rect::new(corner, Size::new(width, h))
    }
}

/// The sizes of the cluster picture's elements and the position of each member.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layout {
    pub size: Size,
    /// The width at the left that the clients' rows take.
    pub column: f64,
    /// The center of each member, by member index.
    pub members: Vec<Point>,
    pub radius: f64,
    pub font_size: f64,
    /// One caption for each member, or none at all.
    pub captions: Vec<Caption>,
    /// The point from which each member's wires run straight to it. Empty if there is no room for wires.
    pub ports: Vec<Point>,
    /// The place of the mark on each link, in the order of [`Self::pairs`].
    marks: Vec<Point>,
}

/// The smallest font size in the picture.
pub const MIN_FONT: f64 = 12.0;
/// The smallest radius at which a default name, such as `infra1`, fits inside a member.
const MIN_RADIUS: f64 = 19.0;
const MAX_RADIUS: f64 = 70.0;
/// The least width of the members' area that leaves room for wires.
const WIRED_WIDTH: f64 = 240.0;
/// Beside a narrower column of clients, the members are centered in the whole picture.
const NARROW_COLUMN: f64 = 60.0;
/// The space between a caption and its member's timer ring.
const CAPTION_GAP: f64 = 1.0;
/// How much higher a caption's line is than its font.
const LINE_PADDING: f64 = 7.0;
/// The positions along a link that are tried for its mark, in order of preference.
const MARK_FRACTIONS: [f64; 7] = [0.5, 0.4, 0.6, 0.32, 0.68, 0.25, 0.75];

/// What a layout tries to make room for.
#[derive(Clone, Copy)]
struct Goal {
    /// The width of a caption, in multiples of the font size.
    caption_width: f64,
    lines: usize,
    has_wires: bool,
    /// The share of their largest radius to which the members may shrink.
    shrinks_to: f64,
}

const fn goal(caption_width: f64, lines: usize, has_wires: bool, shrinks_to: f64) -> Goal {
    Goal {
        caption_width,
        lines,
        has_wires,
        shrinks_to,
    }
}

/// In order of preference. The narrowest caption fits a revision.
const GOALS: [Goal; 10] = [
    goal(12.5, 2, true, 0.85),
    goal(12.5, 1, true, 0.85),
    goal(8.4, 2, true, 0.85),
    goal(8.4, 1, true, 0.77),
    goal(8.4, 2, false, 0.85),
    goal(8.4, 1, false, 0.77),
    goal(4.6, 1, true, 0.77),
    goal(4.6, 2, false, 0.85),
    goal(4.6, 1, false, 0.6),
    goal(0.0, 0, false, 0.0),
];

impl Layout {
    /// Lays out `count` members to the right of the clients' `column`.
    pub fn new(count: usize, size: Size, column: f64) -> Self {
        // The width and the height in radii, and the radius that a small picture tries first
        let (across, down, preferred) = match count {
            ..=3 => (10.3, 5.8, 35.0),
            4 | 5 => (11.0, 8.2, 30.0),
            _ => (12.0, 9.0, 24.0),
        };
        let largest = ((size.w - column) / across)
            .min(size.h / down)
            .clamp(preferred, MAX_RADIUS);
        let reach = |goal: Goal| {
            let radii = std::iter::successors(Some(largest), |radius| Some(radius * 0.95));
            radii
                .take_while(|radius| *radius >= (largest * goal.shrinks_to).max(MIN_RADIUS))
                .find_map(|radius| Self::empty(size, column, radius).try_goal(count, goal))
        };
        let has_room = |goal: &Goal| !goal.has_wires || size.w - column >= WIRED_WIDTH;
        let found = GOALS.into_iter().filter(has_room).find_map(reach);
        let mut layout = found.unwrap_or_else(|| {
            let mut crowded = Self::empty(size, column, MIN_RADIUS);
            crowded.place_on_ring(count, column, [0.0; 3]);
            crowded
        });
        layout.place_marks();
        layout
    }

    fn empty(size: Size, column: f64, radius: f64) -> Self {
        Self {
            size,
            column,
            radius,
            font_size: (radius * 0.31).max(MIN_FONT),
            ..Self::default()
        }
    }

    fn try_goal(mut self, count: usize, goal: Goal) -> Option<Self> {
        let caption = Size::new(
            goal.caption_width * self.font_size,
            goal.lines as f64 * (self.font_size + LINE_PADDING),
        );
        // Wires bend in a gutter between the rows and the members.
        let gutter = match goal.has_wires {
            true => ((self.size.w - self.column) * 0.08).min(56.0),
            false => 2.0,
        };
        let left = self.column + gutter;
        let (overhang, beside, below) = (
            (caption.w / 2.0 - self.ring_radius()).max(0.0),
            caption.w + CAPTION_GAP,
            caption.h + CAPTION_GAP,
        );
        let margins = [
            [overhang, 0.0, below],
            [0.0, 0.0, below],
            [beside, 0.0, 0.0],
            [overhang, below, below],
            [0.0, below, below],
            [0.0; 3],
        ];
        let fits = margins.into_iter().any(|margins| {
            self.place_on_ring(count, left, margins);
            self.are_members_clear() && self.place_ports_and_captions(left, goal, caption).is_some()
        });
        fits.then_some(self)
    }

    /// Places the members on an ellipse to the right of `left`, the first at the top. The margins stay free
    /// around them.
    fn place_on_ring(&mut self, count: usize, left: f64, [beside, above, below]: [f64; 3]) {
        let angles = (0..count).map(|index| sin_cos(-TAU * index as f64 / count as f64));
        let units: Vec<Point> = match count {
            2 => vec![Point::new(1.0, -1.0), Point::new(-1.0, 1.0)],
            _ => angles.map(|(sin, cos)| Point::new(sin, -cos)).collect(),
        };
        let widest = units.iter().map(|unit| unit.x.abs()).fold(0.5, f64::max);
        let lowest = units.iter().map(|unit| unit.y).fold(-1.0, f64::max);
        let edge = self.ring_radius() + 2.0;
        let tallest = (self.size.h - 2.0 * edge - above - below).max(0.0);
        let half_width = ((self.size.w - left) / 2.0 - edge - beside)
            .min((tallest * 0.85).max(5.0 * self.radius))
            .max(0.0);
        let height = match count {
            ..=1 => 0.0,
            2 | 3 => tallest.min(half_width * 2.2),
            _ => tallest.min(half_width * 3.0),
        };
        let top = (self.size.h + above - below - height) / 2.0;
        let middle = match self.column < NARROW_COLUMN {
            true => (self.size.w / 2.0).max(left + edge + beside + half_width),
            false => self.size.w.midpoint(left),
        };
        let position = |unit: &Point| {
            Point::new(
                middle + unit.x / widest * half_width,
                top + (unit.y + 1.0) / (lowest + 1.0).max(1.0) * height,
            )
        };
        self.members = units.iter().map(position).collect();
    }

    /// Whether every link is long enough for its mark, and passes all other members.
    fn are_members_clear(&self) -> bool {
        let shortest = self.radius * if self.members.len() > 3 { 2.6 } else { 3.3 };
        self.pairs().all(|(a, b)| {
            let link = self.link(a, b);
            let mut others = (0..self.members.len()).filter(|other| ![a, b].contains(other));
            link.start.distance(link.end) >= shortest
                && others.all(|other| link.distance(self.members[other]) >= self.radius + 4.0)
        })
    }

    fn place_ports_and_captions(&mut self, left: f64, goal: Goal, caption: Size) -> Option<()> {
        let members = || 0..self.members.len();
        let wired = members().filter(|_| goal.has_wires);
        let ports = wired.map(|member| find_port(self, member, left));
        let ports: Vec<Point> = ports.collect::<Option<_>>()?;
        let mut placer = self.placer();
        (placer.bounds.x, placer.bounds.w) = (left, self.size.w - left);
        placer.lines = self.pairs().map(|(a, b)| self.link(a, b)).collect();
        let wires = ports.iter().zip(&self.members);
        (placer.lines).extend(wires.map(|(&start, &end)| Segment { start, end }));
        let place = |member: usize| {
            let at = self.members[member];
            let bounds = placer.place(self.caption_candidates(at, caption, left))?;
            let side = match bounds {
                _ if bounds.x > at.x => Side::Right,
                _ if bounds.x + bounds.w < at.x => Side::Left,
                _ => Side::Middle,
            };
            Some(Caption {
                bounds,
                side,
                is_above: side == Side::Middle && bounds.y < at.y,
                lines: goal.lines,
            })
        };
        let captioned = members().filter(|_| goal.lines > 0);
        self.captions = captioned.map(place).collect::<Option<_>>()?;
        self.ports = ports;
        Some(())
    }

    /// Returns the places for a caption around the member at `at`, in order of preference.
    fn caption_candidates(
        &self,
        at: Point,
        size: Size,
        left: f64,
    ) -> impl Iterator<Item = Rect> + use<> {
        let gap = self.ring_radius() + CAPTION_GAP;
        let (across, down) = (gap + size.w / 2.0, gap + size.h / 2.0);
        // Beside a member, a caption leans away from the middle, where the links are.
        let lowest = self.members.iter().map(|at| at.y).fold(0.0, f64::max);
        let outward = if at.y < lowest.midpoint(self.members[0].y) {
            -1.0
        } else {
            1.0
        };
        let lean = outward * (gap - size.h / 2.0).max(0.0);
        let corner = (across - gap * 0.28, outward * (down - gap * 0.28));
        let beside = [(across, 0.0), (across, lean / 2.0), (across, lean), corner];
        // Below or above a member, it shifts sideways to stay in the picture.
        let shift =
            (at.x.min(self.size.w - size.w / 2.0 - 1.0)).max(left + size.w / 2.0 + 1.0) - at.x;
        // Between two members, it would seem to label their link.
        let middle = self.size.w.midpoint(left);
        let side = if at.x < middle - 1.0 { -1.0 } else { 1.0 };
        let offsets = [(shift, down)]
            .into_iter()
            .filter(move |_| outward > 0.0)
            .chain(beside.map(|(x, y)| (side * x, y)))
            .chain((outward < 0.0).then_some((shift, -down)));
        offsets.map(move |(x, y)| Rect::centered(at.translated(x, y), size))
    }

    fn place_marks(&mut self) {
        let (mut placer, side) = (self.placer(), 2.0 * self.mark_radius());
        let place = |(a, b)| {
            let link = self.link(a, b);
            let areas = MARK_FRACTIONS
                .map(|fraction| Rect::centered(link.point_at(fraction), Size::new(side, side)));
            placer.place(areas).unwrap_or(areas[0]).center()
        };
        self.marks = self.pairs().map(place).collect();
    }

    /// Returns a placer whose labels keep clear of the rows, the members and their captions.
    pub fn placer(&self) -> Placer {
        let size = Size::new(self.size.w - self.column, self.size.h);
        Placer {
            bounds: Rect::new(Point::new(self.column, 0.0), size),
            discs: Vec::from_iter(self.members.iter().map(|at| (*at, self.ring_radius()))),
            lines: Vec::new(),
            labels: self.captions.iter().map(|caption| caption.bounds).collect(),
        }
    }

    /// Returns every pair of member indexes, with the lower index first.
    pub fn pairs(&self) -> impl Iterator<Item = (usize, usize)> + use<> {
        let count = self.members.len();
        (0..count).flat_map(move |low| (low + 1..count).map(move |high| (low, high)))
    }

    /// Returns the line between the centers of two members.
    pub fn link(&self, from: usize, to: usize) -> Segment {
        Segment {
            start: self.members[from],
            end: self.members[to],
        }
    }

    /// Returns the point on a link at which it is marked as cut, and can be clicked.
    pub fn mark(&self, a: usize, b: usize) -> Point {
        let index = self.pairs().position(|pair| pair == (a.min(b), a.max(b)));
        index.map_or_else(Point::default, |index| self.marks[index])
    }

    pub fn mark_radius(&self) -> f64 {
        self.font_size * if self.members.len() > 3 { 0.58 } else { 0.75 }
    }

    /// Returns the radius of the timer ring around a member.
    pub fn ring_radius(&self) -> f64 {
        self.radius + if self.radius < 28.0 { 4.0 } else { 6.0 }
    }

    /// Returns the width inside a member for a line of text that is `offset` above or below its center.
    pub fn inner_width(&self, offset: f64) -> f64 {
        let far_edge = offset.abs() + self.font_size * 0.35;
        2.0 * (self.radius * self.radius - far_edge * far_edge)
            .max(0.0)
            .sqrt()
            - 2.0
    }
}
