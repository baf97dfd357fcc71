//! Rectangles whose edges follow the frame's size.
//!
//! The browser computes an [`Area`] from its CSS, so resizing the window or dragging a divider renders
//! nothing, and a prerendered screen fits a whole range of windows. [`Area::resolve`] computes the same numbers.

use std::{fmt, rc::Rc};

use super::GAP;
use crate::{edges::EdgePositions, targets::Splitter};

/// A size in sixteenths of the root font's size, which are pixels unless the type is enlarged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Size {
    pub width: i32,
    pub height: i32,
}

impl Size {
    pub const fn new(width: i32, height: i32) -> Self {
        Self { width, height }
    }

    pub const fn contains(self, other: Self) -> bool {
        self.width >= other.width && self.height >= other.height
    }
}

/// An [`Area`] in a frame of a known size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rect {
    pub left: i32,
    pub top: i32,
    pub size: Size,
}

/// A line between two places, at a share of the frame.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Divider {
    /// The default position, in thousandths of the frame.
    pub share: i32,
    /// The splitter with which the user moves it.
    pub splitter: Option<Splitter>,
    /// The least room before it, and after its gap.
    pub room: [i32; 2],
    /// The most room that the share gives one of the sides.
    pub most: [Option<i32>; 2],
    pub gap: i32,
}

impl Divider {
    /// Returns a divider that the user cannot move. `room` is the least room on each side.
    pub(super) const fn fixed(share: i32, room: [i32; 2]) -> Self {
        Self {
            share,
            splitter: None,
            room,
            most: [None; 2],
            gap: GAP,
        }
    }

    pub(super) const fn movable(splitter: Splitter, share: i32, room: [i32; 2]) -> Self {
        Self {
            splitter: Some(splitter),
            ..Self::fixed(share, room)
        }
    }

    pub(super) const fn without_gap(self) -> Self {
        Self { gap: 0, ..self }
    }

    pub(super) const fn at_most_before(self, room: i32) -> Self {
        Self {
            most: [Some(room), None],
            ..self
        }
    }

    pub(super) const fn at_most_after(self, room: i32) -> Self {
        Self {
            most: [None, Some(room)],
            ..self
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Anchor {
    Start,
    End,
    /// A divider, and the span that it divides.
    Divider(Rc<(Divider, Span)>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Edge(Anchor, i32);

impl Edge {
    fn moved(&self, distance: i32) -> Self {
        Self(self.0.clone(), self.1 + distance)
    }

    fn resolve(&self, extent: i32, dragged: &EdgePositions) -> i32 {
        let anchor = match &self.0 {
            Anchor::Start => 0,
            Anchor::End => extent,
            Anchor::Divider(divider) => {
                let (divider, span) = &**divider;
                let chosen = divider
                    .splitter
                    .and_then(|splitter| dragged.get(&splitter.css_property()));
                let share = chosen.map_or(divider.share, u32::cast_signed);
                let resolve = |edge: Self| edge.resolve(extent, dragged);
                let [latest, earliest] = span
                    .positions(divider.most, divider.gap)
                    .map(|edge| edge.map(resolve));
                let [first, last] = span.limits(divider).map(resolve);
                let wanted = (extent * share / 1_000)
                    .min(latest.unwrap_or(extent))
                    .max(earliest.unwrap_or(0));
                // As in CSS's `clamp`, the lower limit wins.
                wanted.min(last).max(first)
            }
        };
        anchor + self.1
    }
}

/// Formats the distance from the frame's start as a CSS calculation.
impl fmt::Display for Edge {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            Anchor::Start => f.write_str("(0%")?,
            Anchor::End => f.write_str("(100%")?,
            Anchor::Divider(divider) => {
                let (divider, span) = &**divider;
                let share = format!("{}.{}%", divider.share / 10, divider.share % 10);
                let share = match divider.splitter {
                    Some(splitter) => format!("var({}, {share})", splitter.css_property()),
                    None => share,
                };
                let share = match span.positions(divider.most, divider.gap) {
                    [Some(latest), _] => format!("min({share}, {latest})"),
                    [_, Some(earliest)] => format!("max({share}, {earliest})"),
                    _ => share,
                };
                let [first, last] = span.limits(divider);
                write!(f, "(clamp({first}, {share}, {last})")?;
            }
        }
        write!(f, " + {}rem / 16)", self.1)
    }
}

/// The extent of an area along one axis.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Span(Edge, Edge);

impl Span {
    const WHOLE: Self = Self(Edge(Anchor::Start, 0), Edge(Anchor::End, 0));

    /// Returns the part before `edge`, the gap that starts there, and the rest.
    fn split(&self, edge: Edge, gap: i32) -> [Self; 3] {
        let after = edge.moved(gap);
        [
            Self(self.0.clone(), edge.clone()),
            Self(edge, after.clone()),
            Self(after, self.1.clone()),
        ]
    }

    /// Returns where a divider is if it leaves this room before it, and where if it leaves this room after its gap.
    fn positions(&self, [before, after]: [Option<i32>; 2], gap: i32) -> [Option<Edge>; 2] {
        [
            before.map(|room| self.0.moved(room)),
            after.map(|room| self.1.moved(-room - gap)),
        ]
    }

    /// Returns the first and the last position that a divider can have.
    fn limits(&self, divider: &Divider) -> [Edge; 2] {
        let [before, after] = divider.room;
        [self.0.moved(before), self.1.moved(-after - divider.gap)]
    }

    fn divide(&self, divider: Divider) -> [Self; 3] {
        let anchor = Anchor::Divider(Rc::new((divider, self.clone())));
        self.split(Edge(anchor, 0), divider.gap)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Area {
    columns: Span,
    rows: Span,
}

impl Area {
    pub(super) const WHOLE: Self = Self {
        columns: Span::WHOLE,
        rows: Span::WHOLE,
    };

    fn with_rows(&self, rows: Span) -> Self {
        let columns = self.columns.clone();
        Self { columns, rows }
    }

    /// Removes a row of this height from the top, and returns it.
    pub(super) fn take_top(&mut self, height: i32) -> Self {
        let [top, _, rest] = self.rows.split(self.rows.0.moved(height), 0);
        self.rows = rest;
        self.with_rows(top)
    }

    /// Removes a row of this height from the bottom, and returns it.
    pub(super) fn take_bottom(&mut self, height: i32) -> Self {
        let [rest, _, bottom] = self.rows.split(self.rows.1.moved(-height), 0);
        self.rows = rest;
        self.with_rows(bottom)
    }

    /// Returns the part above the divider, its gap, and the part below it.
    pub(super) fn divide_rows(&self, divider: Divider) -> [Self; 3] {
        self.rows.divide(divider).map(|rows| self.with_rows(rows))
    }

    /// Returns the part left of the divider, its gap, and the part right of it.
    pub(super) fn divide_columns(&self, divider: Divider) -> [Self; 3] {
        self.columns.divide(divider).map(|columns| Self {
            columns,
            rows: self.rows.clone(),
        })
    }

    /// Returns the area from the top of this one to the bottom of `last`.
    pub(super) fn down_to(&self, last: &Self) -> Self {
        self.with_rows(Span(self.rows.0.clone(), last.rows.1.clone()))
    }

    pub fn resolve(&self, frame: Size, dragged: &EdgePositions) -> Rect {
        let (Span(left, right), Span(top, bottom)) = (&self.columns, &self.rows);
        let [left, right] = [left, right].map(|edge| edge.resolve(frame.width, dragged));
        let [top, bottom] = [top, bottom].map(|edge| edge.resolve(frame.height, dragged));
        let size = Size::new(right - left, bottom - top);
        Rect { left, top, size }
    }

    /// Returns the value of the CSS property `inset`.
    pub fn to_inset(&self) -> String {
        let (Span(left, right), Span(top, bottom)) = (&self.columns, &self.rows);
        format!("calc{top} calc(100% - {right}) calc(100% - {bottom}) calc{left}")
    }
}
