//! Places the clients of the cluster diagram in columns on both sides of the members.

use super::{
    Point, Rect, Size,
    members::{Detail, Layout},
};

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
    let top = layout
        .members
        .first()
        .map_or(0.0, |first| first.y - layout.radius * 0.55);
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
    let mut taken: Vec<Rect> = Vec::new();
    let place = |&(member, width): &(Option<usize>, f64)| {
        let x = member
            .and_then(|member| layout.members.get(member))
            .map_or(middle, |at| at.x);
        let is_right = if (x - middle).abs() < 1.0 {
            // The top member's caption is on its right.
            !is_protocol && rows_used[1] < rows_used[0]
        } else {
            x > middle
        };
        let offset = (middle - width / 2.0 - 8.0).min(reach + layout.radius * 2.2);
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
        let free = column(offset).chain(column(-offset)).find(|at| {
            layout.is_free(bounds(*at)) && !taken.iter().any(|other| other.intersects(bounds(*at)))
        });
        let chosen = free.or((!is_protocol).then_some(preferred));
        taken.extend(chosen.map(bounds));
        chosen
    };
    clients.iter().map(place).collect()
}
