//! Places the labels of a picture, so that none covers a shape, a line or another label.

use super::{
    Point, Rect, Size,
    links::{Segment, message_path_between},
    members::{Layout, Side},
};
use units::Arrange;

/// The height of one line of label text.
const TEXT_HEIGHT: f64 = 13.0;
/// The number of equal steps along a message's path at which its label is tested for collisions.
const LANE_SAMPLE_STEPS: u32 = 8;
/// Half the side of the square that a message's icon occupies.
const MESSAGE_RADIUS: f64 = 7.0;

/// The space that a label leaves around a line.
const LINE_CLEARANCE: f64 = 2.0;

/// The parts of a picture that a label must keep clear of.
#[derive(Clone, Debug, Default)]
pub struct Placer {
    /// The area in which labels may lie.
    pub bounds: Rect,
    /// The center and the radius of each round shape.
    pub discs: Vec<(Point, f64)>,
    pub lines: Vec<Segment>,
    pub labels: Vec<Rect>,
}

impl Placer {
    pub fn is_free(&self, area: Rect) -> bool {
        let padded = area.expanded(LINE_CLEARANCE);
        self.bounds.contains(area)
            && (self.discs.iter()).all(|(center, radius)| area.distance(*center) >= *radius)
            && !self.labels.iter().any(|label| label.intersects(area))
            && !self.lines.iter().any(|line| line.crosses(padded))
    }

    /// Returns the first free one of the `candidates`, and keeps later labels away from it.
    pub fn place(&mut self, candidates: impl IntoIterator<Item = Rect>) -> Option<Rect> {
        let area = candidates.into_iter().find(|area| self.is_free(*area))?;
        self.labels.push(area);
        Some(area)
    }
}

/// A [`Placer`] for labels that share one line, such as the numbers of an axis. It takes x coordinates only.
#[derive(Clone, Debug)]
pub struct RowPlacer(Placer);

impl RowPlacer {
    /// The space that a label leaves on each side.
    const GAP: f64 = 3.0;

    pub fn new(left: f64, right: f64) -> Self {
        Self(Placer {
            bounds: Self::span(left, right),
            ..Placer::default()
        })
    }

    const fn span(left: f64, right: f64) -> Rect {
        Rect::new(Point::new(left, 0.0), Size::new(right - left, TEXT_HEIGHT))
    }

    /// Keeps labels away from a shape.
    pub fn reserve(&mut self, left: f64, right: f64) {
        self.0.labels.push(Self::span(left, right));
    }

    /// Returns the first of `lefts` at which a label of this `width` can begin, and keeps later labels away
    /// from it.
    pub fn place(&mut self, width: f64, lefts: impl IntoIterator<Item = f64>) -> Option<f64> {
        let area = |left: f64| Self::span(left - Self::GAP, left + width + Self::GAP);
        let placed = self.0.place(lefts.into_iter().map(area))?;
        Some(placed.x + Self::GAP)
    }

    /// Places a label whose middle is at `x`. Returns `false` if there is no room.
    pub fn place_centered(&mut self, width: f64, x: f64) -> bool {
        self.place(width, [x - width / 2.0]).is_some()
    }
}

/// The position of a label relative to its message.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct LabelPosition {
    /// The offset from the message's center to the label's anchor on the baseline.
    pub offset: Point,
    /// The side of the anchor on which the text lies.
    pub side: Side,
}

/// Returns the bounding box of a text whose baseline is anchored at `at`.
fn text_bounds(at: Point, side: Side, width: f64) -> Rect {
    let x = match side {
        Side::Left => at.x - width,
        Side::Middle => at.x - width / 2.0,
        Side::Right => at.x,
    };
    Rect::new(Point::new(x, at.y - 10.0), Size::new(width, TEXT_HEIGHT))
}

/// A message in flight that needs a label.
#[derive(Clone, Copy, Debug)]
pub struct LabelRequest {
    /// The member indexes of the sender and the receiver.
    pub lane: (usize, usize),
    /// The message's current position.
    pub position: Point,
    /// The width of the label.
    pub width: f64,
    /// Whether the message is being held back, which is indicated by a marker below it.
    pub is_held: bool,
}

/// Returns the possible positions of a message's label, ordered by the number of collisions along
/// the message's whole path, so that the label rarely has to change sides.
fn candidate_positions(
    occupied: &Placer,
    layout: &Layout,
    request: &LabelRequest,
) -> Vec<LabelPosition> {
    use Side::{Left, Middle, Right};
    let lane = message_path_between(layout, request.lane.0, request.lane.1);
    let under = if request.is_held { 28.0 } else { 20.0 };
    let (below, above) = ((0.0, under, Middle), (0.0, -11.0, Middle));
    // Prefer below on horizontal lanes, so that two messages that a member sends at once both stay
    // readable.
    let is_horizontal = !(5.0..175.0).contains(&lane.angle().abs());
    let [first, second] = if is_horizontal {
        [below, above]
    } else {
        [above, below]
    };
    let beside = [(14.0, 4.0, Right), (-14.0, 4.0, Left)];
    let corners = [
        (9.0, -9.0, Right),
        (-9.0, -9.0, Left),
        (9.0, under, Right),
        (-9.0, under, Left),
        // On a short link, only these fit between its members.
        (26.0, -11.0, Middle),
        (-26.0, -11.0, Middle),
    ];
    let offsets = [first]
        .into_iter()
        .chain(beside)
        .chain([second])
        .chain(corners);
    let count_collisions = |spot: LabelPosition| {
        let samples = (0..=LANE_SAMPLE_STEPS)
            .map(|index| lane.point_at(f64::from(index) / f64::from(LANE_SAMPLE_STEPS)));
        samples
            .filter(|at| !occupied.is_free(spot.bounds(*at, request.width)))
            .count()
    };
    let spots = offsets.map(|(x, y, side)| LabelPosition {
        offset: Point::new(x, y),
        side,
    });
    let mut spots: Vec<(usize, LabelPosition)> =
        spots.map(|spot| (count_collisions(spot), spot)).collect();
    spots.arrange_by_key(|(collisions, _)| *collisions);
    spots.into_iter().map(|(_, spot)| spot).collect()
}

impl LabelPosition {
    /// Returns the bounding box of a label of this width, for a message at this point.
    fn bounds(self, message: Point, width: f64) -> Rect {
        text_bounds(
            message.translated(self.offset.x, self.offset.y),
            self.side,
            width,
        )
    }
}

/// Returns the position of each requested label, or `None` if it doesn't fit anywhere. Labels avoid
/// each other, the members, all `messages`, and the areas that are
/// `taken`.
#[must_use]
pub fn place_message_labels(
    layout: &Layout,
    requests: &[LabelRequest],
    messages: &[Point],
    taken: &[Rect],
) -> Vec<Option<LabelPosition>> {
    let mut occupied = layout.placer();
    occupied.labels.extend(taken);
    let candidates: Vec<Vec<LabelPosition>> = requests
        .iter()
        .map(|requests| candidate_positions(&occupied, layout, requests))
        .collect();
    let side = Size::new(2.0 * MESSAGE_RADIUS, 2.0 * MESSAGE_RADIUS);
    let glyph = |at: &Point| Rect::new(at.translated(-MESSAGE_RADIUS, -MESSAGE_RADIUS), side);
    occupied.labels.extend(messages.iter().map(glyph));
    let mut place_label = |(requests, spots): (&LabelRequest, Vec<LabelPosition>)| {
        let rect = |spot: &LabelPosition| spot.bounds(requests.position, requests.width);
        let free = spots
            .into_iter()
            .find(|spot| occupied.is_free(rect(spot)))?;
        occupied.labels.push(rect(&free));
        Some(free)
    };
    requests
        .iter()
        .zip(candidates)
        .map(&mut place_label)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::RowPlacer;

    #[test]
    fn a_row_keeps_labels_clear_of_shapes_edges_and_each_other() {
        let mut row = RowPlacer::new(0.0, 100.0);
        row.reserve(40.0, 50.0);
        assert_eq!(row.place(20.0, [-5.0, 30.0, 55.0]), Some(55.0));
        assert_eq!(row.place(10.0, [70.0, 77.0, 95.0]), None);
        assert!(row.place_centered(20.0, 20.0));
    }
}
