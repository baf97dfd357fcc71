//! The steps that the arrangements of all screens are made of.

use super::{Area, Frame, GAP, Place, Row, Size, geometry::Divider};
use crate::edges::EdgePositions;

/// The minimum widths of the tablet and laptop layouts. The style sheets have the same breakpoints.
pub(super) const TABLET_WIDTH: i32 = 720;
pub(super) const LAPTOP_WIDTH: i32 = 1_000;
/// The width from which a window on its side has two columns.
pub(super) const TWO_COLUMNS_WIDTH: i32 = 560;
const MARGIN: i32 = 16;

pub(super) const fn width_of(place: Place) -> i32 {
    place.minimum().width
}

pub(super) const fn height_of(place: Place) -> i32 {
    place.minimum().height
}

/// A frame that is being filled with the places for some `contents`.
pub(super) struct Arranger<T> {
    pub frame: Frame,
    pub size: Size,
    pub contents: T,
}

impl<T> Arranger<T> {
    pub(super) fn new(
        contents: T,
        window: Size,
        is_above_keyboard: bool,
        least_height: i32,
    ) -> Self {
        let is_flush = window.width < TABLET_WIDTH || is_above_keyboard;
        let frame = Frame {
            margin: if is_flush { 0 } else { MARGIN },
            least_height,
            is_above_keyboard,
            ..Frame::default()
        };
        Self {
            size: frame.size(window),
            frame,
            contents,
        }
    }

    pub(super) fn put(&mut self, place: Place, area: Area) {
        self.frame.places.push((place, area));
    }

    /// Adds a row to a frame that scrolls.
    pub(super) fn add_row(&mut self, place: Place, least_height: Option<i32>, growth: u8) {
        self.frame.rows.push(Row {
            place,
            least_height,
            growth,
        });
    }

    /// Returns an area's size while no divider is dragged.
    pub(super) fn size_of(&self, area: &Area) -> Size {
        area.resolve(self.size, &EdgePositions::default()).size
    }

    /// Whether two places fit above each other.
    pub(super) fn has_room_for(&self, area: &Area, upper: Place, lower: Place) -> bool {
        self.size_of(area).height >= height_of(upper) + GAP + height_of(lower)
    }

    /// Puts a place over the ones that lie within its area.
    pub(super) fn cover(&mut self, place: Place, area: Area) {
        let (size, edges) = (self.size, EdgePositions::default());
        let own = area.resolve(size, &edges);
        self.frame.places.retain(|(_, other)| {
            let other = other.resolve(size, &edges);
            !((own.left..own.left + own.size.width).contains(&other.left)
                && (own.top..own.top + own.size.height).contains(&other.top))
        });
        self.put(place, area);
    }

    /// Puts two places above each other.
    pub(super) fn stack(&mut self, area: &Area, share: i32, upper: Place, lower: Place) {
        let [above, _, below] =
            area.divide_rows(Divider::fixed(share, [upper, lower].map(height_of)));
        self.put(upper, above);
        self.put(lower, below);
    }

    /// Puts two places beside each other.
    pub(super) fn pair(&mut self, area: &Area, share: i32, left: Place, right: Place) {
        let [before, _, after] =
            area.divide_columns(Divider::fixed(share, [left, right].map(width_of)));
        self.put(left, before);
        self.put(right, after);
    }
}
