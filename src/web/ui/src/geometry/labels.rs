//! Where messages' labels stand beside them: on no member, no member's label, no other message and
//! no other label.

use super::{
    Point, Rect, Size,
    members::{LINE, Layout, Side, label_width},
    stage::{lane, lane_label},
};
use units::Arrange;

/// Height of a label's text.
const TALL: f64 = 13.0;
/// How many places of a lane are looked at.
const STEPS: u32 = 8;
/// Around a message's middle, what its shape takes.
const GLYPH: f64 = 7.0;

/// A label's place beside its message.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Spot {
    /// Its anchor on the baseline, from the message's middle.
    pub at: Point,
    /// Which way it runs.
    pub side: Side,
}

/// A text's rectangle.
fn text(at: Point, side: Side, wide: f64, lines: usize) -> Rect {
    let x = match side {
        Side::Left => at.x - wide,
        Side::Middle => at.x - wide / 2.0,
        Side::Right => at.x,
    };
    let tall = TALL + (lines.max(1) - 1) as f64 * LINE;
    Rect::new(Point::new(x, at.y - 10.0), Size::new(wide, tall))
}

/// What a member's label takes, at the widest.
pub fn of_member(layout: &Layout, nth: usize) -> Rect {
    let Some(place) = layout.places.get(nth) else {
        return Rect::default();
    };
    let wide = label_width(layout);
    text(place.label, place.side, wide, layout.lines)
}

/// A message that wants a label.
#[derive(Clone, Copy, Debug)]
pub struct Wanted {
    /// Its sender and its receiver.
    pub lane: (usize, usize),
    /// Where it is.
    pub at: Point,
    /// Width of its label.
    pub wide: f64,
    /// Whether it is held up, which is drawn below it.
    pub held: bool,
}

/// What a label must not meet.
struct Taken<'a> {
    layout: &'a Layout,
    rects: Vec<Rect>,
}

impl<'a> Taken<'a> {
    fn by_members(layout: &'a Layout) -> Self {
        // A name is taller than other text.
        let taller = |rect: Rect| {
            Rect::new(
                Point::new(rect.x, rect.y - 3.0),
                Size::new(rect.w, rect.h + 3.0),
            )
        };
        let members = (0..layout.places.len()).map(|nth| taller(of_member(layout, nth)));
        Self {
            layout,
            rects: members.collect(),
        }
    }

    fn meets(&self, own: Rect) -> bool {
        let Size { w, h } = self.layout.size;
        let inside = own.x >= 0.0 && own.x + own.w <= w && own.y >= 0.0 && own.y + own.h <= h;
        let on_member = |at: Point| {
            let x = at.x.clamp(own.x, own.x + own.w);
            let y = at.y.clamp(own.y, own.y + own.h);
            at.distance(Point::new(x, y)) < self.layout.ring + 2.0
        };
        !inside
            || self.layout.places.iter().any(|place| on_member(place.at))
            || self.rects.iter().any(|rect| rect.meets(own))
    }
}

/// The places beside a message, the one that is free on most of its way first, so that its label
/// seldom changes sides.
fn spots(taken: &Taken<'_>, wanted: &Wanted) -> Vec<Spot> {
    use Side::{Left, Middle, Right};
    let lane = lane(taken.layout, wanted.lane.0, wanted.lane.1);
    let under = if wanted.held { 28.0 } else { 20.0 };
    let (below, above) = ((0.0, under, Middle), (0.0, -11.0, Middle));
    // On level lanes below, so that what one member sends to two others at once stays readable.
    let level = !(5.0..175.0).contains(&lane.angle().abs());
    let [first, second] = if level {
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
    ];
    let tries = [first]
        .into_iter()
        .chain(beside)
        .chain([second])
        .chain(corners);
    let meets = |spot: Spot| {
        let places = (0..=STEPS).map(|nth| lane.at(f64::from(nth) / f64::from(STEPS)));
        places
            .filter(|at| taken.meets(spot.rect(*at, wanted.wide)))
            .count()
    };
    let spots = tries.map(|(x, y, side)| Spot {
        at: Point::new(x, y),
        side,
    });
    let mut spots: Vec<(usize, Spot)> = spots.map(|spot| (meets(spot), spot)).collect();
    spots.arrange_by_key(|(met, _)| *met);
    spots.into_iter().map(|(_, spot)| spot).collect()
}

impl Spot {
    /// What a label so wide takes beside a message.
    fn rect(self, message: Point, wide: f64) -> Rect {
        text(message.moved(self.at.x, self.at.y), self.side, wide, 1)
    }
}

/// Parts of a lane beside which its words may stand, the sender's end first.
const PARTS: [f64; 6] = [0.36, 0.5, 0.24, 0.64, 0.76, 0.14];
/// Width that the words beside a lane mostly need.
const LANE_WORDS: f64 = 46.0;

/// Where the words of lanes stand: on no member, and on no others where there is room.
#[must_use]
pub fn beside_lanes(layout: &Layout, lanes: &[(usize, usize)]) -> Vec<(Point, Side)> {
    let mut taken = Taken::by_members(layout);
    let place = |lane: &(usize, usize)| {
        let spots = PARTS.map(|part| lane_label(layout, *lane, part));
        let rect = |(at, side): (Point, Side)| text(at, side, LANE_WORDS, 1);
        let free = spots.into_iter().find(|spot| !taken.meets(rect(*spot)));
        let chosen = free.unwrap_or(spots[0]);
        taken.rects.push(rect(chosen));
        chosen
    };
    lanes.iter().map(place).collect()
}

/// Where each label stands, if there is room for it: beside `messages`, the places of all, and on
/// none of the words that stand beside `lanes`.
#[must_use]
pub fn place(
    layout: &Layout,
    wanted: &[Wanted],
    messages: &[Point],
    lanes: &[(usize, usize)],
) -> Vec<Option<Spot>> {
    let mut taken = Taken::by_members(layout);
    let words = beside_lanes(layout, lanes).into_iter();
    let words = words.map(|(at, side)| text(at, side, LANE_WORDS, 1));
    taken.rects.extend(words);
    let tries: Vec<Vec<Spot>> = wanted.iter().map(|wanted| spots(&taken, wanted)).collect();
    let side = Size::new(2.0 * GLYPH, 2.0 * GLYPH);
    let glyph = |at: &Point| Rect::new(at.moved(-GLYPH, -GLYPH), side);
    taken.rects.extend(messages.iter().map(glyph));
    let mut place = |(wanted, spots): (&Wanted, Vec<Spot>)| {
        let rect = |spot: &Spot| spot.rect(wanted.at, wanted.wide);
        let free = spots.into_iter().find(|spot| !taken.meets(rect(spot)))?;
        taken.rects.push(rect(&free));
        Some(free)
    };
    wanted.iter().zip(tries).map(&mut place).collect()
}
