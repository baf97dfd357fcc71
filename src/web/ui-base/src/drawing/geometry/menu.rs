//! Positions a context menu inside the window, next to the diagram element that it was opened for,
//! without covering that element.

use super::{Point, Rect, Size};

/// The gap between a context menu and the element that it was opened for. A thin connector line
/// spans the gap.
pub const GAP: f64 = 14.0;
/// The minimum distance between a menu and the window's edge.
const WINDOW_MARGIN: f64 = 6.0;
/// The distance from the top of a menu to the connector line at its side.
const CONNECTOR_TOP_OFFSET: f64 = 24.0;
/// The fraction of a menu's width that extends past its connector line when the menu is shifted
/// sideways.
const SHIFTED_CONNECTOR_FRACTION: f64 = 0.03;

/// The position of a context menu and of the line that connects the menu to the element that it was
/// opened for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct MenuPlacement {
    /// The menu's top left corner.
    pub top_left: Point,
    pub connector: Rect,
}

/// Returns the possible placements of a menu, in order of preference: below, right of, left of and
/// above the object. Below and above, it is centered first and then shifted each way.
fn candidate_placements(object: Rect, size: Size, window: Size) -> Vec<MenuPlacement> {
    let middle = Point::new(object.x + object.w / 2.0, object.y + object.h / 2.0);
    let clamp_to_window = |position: f64, extent: f64, limit: f64| {
        position
            .min(limit - WINDOW_MARGIN - extent)
            .max(WINDOW_MARGIN)
    };
    let (left, top) = (object.x - GAP, object.y - GAP);
    let (right, bottom) = (object.x + object.w, object.y + object.h);
    let vertical_connector = |y: f64| Rect::new(Point::new(middle.x, y), Size::new(1.0, GAP));
    let horizontal_connector = |x: f64| Rect::new(Point::new(x, middle.y), Size::new(GAP, 1.0));
    let x_positions = [
        0.5,
        SHIFTED_CONNECTOR_FRACTION,
        1.0 - SHIFTED_CONNECTOR_FRACTION,
    ]
    .map(|fraction| clamp_to_window(middle.x - size.w * fraction, size.w, window.w));
    let mut candidates = Vec::new();
    let mut add = |x: f64, y: f64, connector: Rect| {
        let position = Point::new(x, y);
        candidates.push(MenuPlacement {
            top_left: position,
            connector,
        });
    };
    for x in x_positions {
        add(x, bottom + GAP, vertical_connector(bottom));
    }
    // When beside the object, the menu's top section is level with it.
    let side_y = clamp_to_window(
        middle.y - (size.h / 2.0).min(CONNECTOR_TOP_OFFSET),
        size.h,
        window.h,
    );
    add(right + GAP, side_y, horizontal_connector(right));
    add(left - size.w, side_y, horizontal_connector(left));
    for x in x_positions {
        add(x, top - size.h, vertical_connector(top));
    }
    candidates
}

/// Places a menu of `size` next to `object`, where it fits in `window` and covers the fewest of
/// `others`. If it fits nowhere, it goes at the window's bottom edge, without a connector line.
pub fn place_menu(object: Rect, size: Size, window: Size, others: &[Rect]) -> MenuPlacement {
    let candidates = candidate_placements(object, size, window);
    let fits = |placement: &&MenuPlacement| {
        placement.top_left.x >= WINDOW_MARGIN
            && placement.top_left.y >= WINDOW_MARGIN
            && placement.top_left.x + size.w <= window.w - WINDOW_MARGIN
            && placement.top_left.y + size.h <= window.h - WINDOW_MARGIN
    };
    let covered_count = |placement: &&MenuPlacement| {
        let bounds = Rect::new(placement.top_left, size);
        others
            .iter()
            .filter(|other| bounds.intersects(**other))
            .count()
    };
    let best = candidates
        .iter()
        .filter(fits)
        .min_by_key(covered_count)
        .copied();
    best.unwrap_or_else(|| MenuPlacement {
        top_left: Point::new(
            candidates[0].top_left.x,
            (window.h - WINDOW_MARGIN - size.h).max(WINDOW_MARGIN),
        ),
        connector: Rect::default(),
    })
}
