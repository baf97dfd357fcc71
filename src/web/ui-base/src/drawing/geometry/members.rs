//! Lays out the members, their labels and their clients in the cluster diagram, for a canvas of any
//! size.

use super::{Point, Size, canvas::CanvasSizes, trig::sin_cos};

/// The arrangement of the members in the cluster diagram.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Arrangement {
    /// The members are side by side.
    #[default]
    Row,
    /// Three members form a triangle, with the second on top.
    Triangle,
    /// The members are spread around an ellipse.
    Ellipse,
}

/// The side of its anchor point on which a text or a client's box lies.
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

/// The positions of one member, its label and its clients in the cluster diagram.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct MemberPosition {
    /// The center of the member's symbol.
    pub center: Point,
    /// The anchor of the first line of the member's label.
    pub label: Point,
    /// The side of its anchor on which the label lies.
    pub side: Side,
    /// The anchor point of the stack of boxes that represent the member's clients.
    pub clients: Point,
    /// The side of the `clients` anchor point on which the clients' boxes lie.
    pub clients_side: Side,
}

/// The layout of the cluster diagram: the sizes of its elements and the position of each member.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Layout {
    pub arrangement: Arrangement,
    /// The size of the canvas.
    pub size: Size,
    /// The radius of the symbol that shows a member's role.
    pub radius: f64,
    /// The radius of the timer ring around a member.
    pub ring_radius: f64,
    /// The width of the box that represents a client, or 0 if clients aren't drawn.
    pub chip_width: f64,
    /// The number of lines in a member's label, from 1 to 3. A single line is just the name.
    pub label_lines: usize,
    /// Whether labels are shortened to the name with the role below it, without the detail line.
    pub has_short_labels: bool,
    /// Whether the canvas is narrow, in which case addresses are shown without their host.
    pub is_narrow: bool,
    /// The position of each member, by member index.
    pub positions: Vec<MemberPosition>,
}

/// The distance between the baselines of a label's lines.
pub const LINE_HEIGHT: f64 = 16.0;
/// The canvas height below which the layout is compact, and three members form a row instead of a
/// triangle.
const LOW_HEIGHT_THRESHOLD: f64 = 200.0;
/// The canvas width below which addresses are shown without their host.
const NARROW_WIDTH_THRESHOLD: f64 = 620.0;
/// Replaces `NARROW_WIDTH_THRESHOLD` on a canvas that is shorter than `LOW_HEIGHT_THRESHOLD`. It is
/// larger because up to three members are then side by side, and their labels share one row.
const NARROW_ROW_WIDTH_THRESHOLD: f64 = 720.0;

/// The canvas size that shows all details of a cluster with up to three members.
const NATURAL_SIZE: Size = Size::new(560.0, 230.0);
const NATURAL_SIZE_LARGE_CLUSTER: Size = Size::new(660.0, 280.0);
const CANVAS_HEIGHTS: [f64; 9] = [
    100.0, 130.0, 175.0, 230.0, 275.0, 330.0, 400.0, 480.0, 580.0,
];

/// Returns the canvas sizes available for a cluster of this many members.
#[must_use]
pub fn canvas_sizes(members: usize) -> CanvasSizes<'static> {
    CanvasSizes {
        natural_size: if members > 3 {
            NATURAL_SIZE_LARGE_CLUSTER
        } else {
            NATURAL_SIZE
        },
        heights: &CANVAS_HEIGHTS,
    }
}

/// The spacing that two members in a row need for their short labels. With less, clients aren't
/// drawn.
const MIN_ROW_SPACING: f64 = 84.0;
/// The distance from an outer member's center to the canvas edge when clients aren't drawn.
const MARGIN_WITHOUT_CLIENTS: f64 = 46.0;

/// Lays out a cluster of `members` members on a canvas of this size.
pub fn lay_out_members(size: Size, members: usize) -> Layout {
    let is_low = size.h < LOW_HEIGHT_THRESHOLD;
    let narrow = size.w
        < if is_low {
            NARROW_ROW_WIDTH_THRESHOLD
        } else {
            NARROW_WIDTH_THRESHOLD
        };
    let shape = match members {
        0..=2 => Arrangement::Row,
        3 if is_low => Arrangement::Row,
        3 => Arrangement::Triangle,
        _ => Arrangement::Ellipse,
    };
    let is_minimal = shape == Arrangement::Ellipse && (is_low || size.w < 340.0);
    let (radius, ring) = match shape {
        Arrangement::Row if size.h < 112.0 => (16.0, 22.0),
        Arrangement::Row if is_low => (20.0, 28.0),
        Arrangement::Row | Arrangement::Triangle => (23.0, 33.0),
        Arrangement::Ellipse if is_minimal => (9.0, 13.0),
        Arrangement::Ellipse => (18.0, 26.0),
    };
    let mut layout = Layout {
        arrangement: shape,
        size,
        radius,
        ring_radius: ring,
        chip_width: match narrow {
            _ if is_minimal => 0.0,
            true => 58.0,
            false => 92.0,
        },
        label_lines: match shape {
            _ if is_minimal => 1,
            Arrangement::Ellipse => 2,
            Arrangement::Row if is_low => 2,
            Arrangement::Row | Arrangement::Triangle => 3,
        },
        has_short_labels: false,
        is_narrow: narrow,
        positions: Vec::new(),
    };
    match shape {
        Arrangement::Row if members > 1 => {
            // An inner member's clients must fit between it and its neighbor.
            let spacing_with_clients = 2.0 * ring + layout.chip_width + 20.0;
            if row_spacing(&layout, members)
                < if members > 2 {
                    spacing_with_clients
                } else {
                    MIN_ROW_SPACING
                }
            {
                layout.chip_width = 0.0;
            }
            shorten_labels_to_fit(&mut layout, members);
        }
        Arrangement::Row => {}
        Arrangement::Triangle => layout.has_short_labels = size.w < 380.0,
        // On a narrow canvas, only half a line fits beside a member. Its badges and menu show the
        // details instead.
        Arrangement::Ellipse => layout.has_short_labels = narrow,
    }
    if layout.has_short_labels {
        layout.label_lines = layout.label_lines.min(2);
    }
    layout.positions = (0..members)
        .map(|index| position_member(&layout, index, members))
        .collect();
    layout
}

/// Returns the maximum width of a member's label.
pub fn label_width(layout: &Layout) -> f64 {
    match layout.label_lines {
        1 => 54.0,
        _ if layout.has_short_labels => 78.0,
        2 => 136.0,
        _ if layout.is_narrow => 146.0,
        _ => 262.0,
    }
}

/// Shortens the labels of members in a row if they don't fit side by side: first to two lines, and
/// then to just the name and role.
fn shorten_labels_to_fit(layout: &mut Layout, members: usize) {
    let fits = |layout: &Layout| {
        let width = label_width(layout);
        row_spacing(layout, members) >= width + 4.0 && side_margin(layout) >= width / 2.0
    };
    if !fits(layout) {
        layout.label_lines = 2;
    }
    layout.has_short_labels = !fits(layout);
}

/// Returns the distance from an outer member's center to the canvas edge, which leaves space for
/// its clients.
fn side_margin(layout: &Layout) -> f64 {
    if layout.chip_width > 0.0 {
        layout.ring_radius + layout.chip_width + 20.0
    } else {
        MARGIN_WITHOUT_CLIENTS
    }
}

/// Returns the distance between the centers of adjacent members in a row.
fn row_spacing(layout: &Layout, members: usize) -> f64 {
    let available = layout.size.w - 2.0 * side_margin(layout);
    (available / (members.max(2) - 1) as f64).min(270.0)
}

/// Computes the position of the member at `index` in the layout's arrangement.
fn position_member(layout: &Layout, index: usize, members: usize) -> MemberPosition {
    match layout.arrangement {
        Arrangement::Row => position_in_row(layout, index, members),
        Arrangement::Triangle => position_in_triangle(layout, index),
        Arrangement::Ellipse => position_on_ellipse(layout, index, members),
    }
}

/// Returns the vertical space that a label below a member needs.
fn label_height(layout: &Layout) -> f64 {
    14.0 + layout.label_lines as f64 * LINE_HEIGHT
}

fn label_anchor_below(layout: &Layout, at: Point) -> Point {
    at.translated(0.0, layout.ring_radius + 17.0)
}

fn position_in_row(layout: &Layout, index: usize, members: usize) -> MemberPosition {
    let spacing = row_spacing(layout, members);
    let x = layout.size.w / 2.0 + spacing * (index as f64 - (members - 1) as f64 / 2.0);
    let y = (layout.size.h - label_height(layout) - layout.ring_radius).min(layout.size.h / 2.0);
    // Leave space for the message paths that arc over the inner members.
    let y = y.max(layout.ring_radius + 5.0);
    let at = Point::new(x, y);
    let is_rightmost = index > 0 && index + 1 == members;
    let offset = layout.ring_radius + 12.0;
    MemberPosition {
        center: at,
        label: label_anchor_below(layout, at),
        side: Side::Middle,
        // Slightly above the member, so that a full stack ends above its label.
        clients: at.translated(if is_rightmost { offset } else { -offset }, -14.0),
        clients_side: if is_rightmost {
            Side::Right
        } else {
            Side::Left
        },
    }
}

fn position_in_triangle(layout: &Layout, index: usize) -> MemberPosition {
    let Size { w, h } = layout.size;
    let bottom = h - label_height(layout) - layout.ring_radius - 2.0;
    let gap = if layout.is_narrow { 14.0 } else { 44.0 };
    let min_spread_ratio = if layout.is_narrow { 0.27 } else { 0.22 };
    // Keep the client boxes and labels of the lower members inside the canvas.
    let spread = (w / 2.0 - layout.ring_radius - gap - layout.chip_width - 8.0)
        .min(250.0)
        .max(w * min_spread_ratio);
    let corner = |x: f64, clients_side: Side| {
        let at = Point::new(x, bottom);
        let sign = if clients_side == Side::Right {
            1.0
        } else {
            -1.0
        };
        let beside = at.translated(sign * (layout.ring_radius + gap), 0.0);
        // If there is no space beside a member, its clients go above it, at the edge.
        let edge = if sign > 0.0 {
            w - layout.chip_width - 4.0
        } else {
            layout.chip_width + 4.0
        };
        let above = Point::new(edge, bottom - layout.ring_radius - 44.0);
        let available = if sign > 0.0 { w - beside.x } else { beside.x };
        let clients = if available >= layout.chip_width + 4.0 {
            beside
        } else {
            above
        };
        MemberPosition {
            center: at,
            label: label_anchor_below(layout, at),
            side: Side::Middle,
            clients,
            clients_side,
        }
    };
    match index {
        0 => corner(w / 2.0 - spread, Side::Left),
        1 => {
            let at = Point::new(w / 2.0, layout.ring_radius + 14.0);
            MemberPosition {
                center: at,
                label: at.translated(layout.ring_radius + 12.0, -32.0),
                side: Side::Right,
                clients: at.translated(-layout.ring_radius - gap, -8.0),
                clients_side: Side::Left,
            }
        }
        _ => corner(w / 2.0 + spread, Side::Right),
    }
}

fn position_on_ellipse(layout: &Layout, index: usize, members: usize) -> MemberPosition {
    let Size { w, h } = layout.size;
    let middle = Point::new(w / 2.0, h / 2.0 - 4.0);
    let label_margin = match layout.label_lines {
        1 => 78.0,
        _ if layout.is_narrow => 122.0,
        _ => 220.0,
    };
    let radius_x = (w / 2.0 - label_margin).clamp(56.0, 260.0);
    let radius_y = (h / 2.0 - layout.ring_radius - 12.0).max(30.0);
    // The first member is on the left, and the others follow clockwise.
    let angle = std::f64::consts::TAU * (index as f64 / members as f64 - 0.5);
    let (sin, cos) = sin_cos(angle);
    let at = middle.translated(radius_x * cos, radius_y * sin);
    let is_left = at.x < middle.x - 1.0;
    let sign = if is_left { -1.0 } else { 1.0 };
    let middle = if layout.label_lines == 1 { 5.0 } else { -3.0 };
    let label = at.translated(sign * (layout.ring_radius + 9.0), middle);
    MemberPosition {
        center: at,
        label,
        side: if is_left { Side::Left } else { Side::Right },
        clients: label.translated(0.0, 32.0),
        clients_side: if is_left { Side::Left } else { Side::Right },
    }
}
