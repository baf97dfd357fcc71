//! Tests for the layout of the cluster picture.

use ui_base::drawing::geometry::{
    Point, Rect, Size,
    members::{Layout, MIN_FONT},
    wires::Wire,
};

/// The picture above its footer, and the width of its clients: on a laptop, beside the Go editor, on a
/// phone, in a lesson and on a large screen.
const ROOMS: [(f64, f64, f64); 8] = [
    (850.0, 194.0, 306.0),
    (878.0, 380.0, 316.0),
    (500.0, 178.0, 180.0),
    (390.0, 205.0, 176.0),
    (390.0, 206.0, 86.0),
    (296.0, 302.0, 84.0),
    (873.0, 347.0, 192.0),
    (1250.0, 560.0, 320.0),
];

fn layouts() -> impl Iterator<Item = (Layout, String)> {
    let rooms = (1..=7).flat_map(|count| ROOMS.map(|room| (count, room)));
    rooms.map(|(count, (w, h, column))| {
        let layout = Layout::new(count, Size::new(w, h), column);
        (layout, format!("{count} members in {w}×{h}"))
    })
}

#[test]
fn members_and_captions_stay_apart_and_clear_of_the_clients() {
    for (layout, case) in layouts() {
        let room = layout.placer().bounds;
        let body = Size::new(2.0 * layout.ring_radius(), 2.0 * layout.ring_radius());
        assert!(layout.font_size >= MIN_FONT, "{case}");
        for at in &layout.members {
            assert!(room.contains(Rect::centered(*at, body)), "{case}");
        }
        for (a, b) in layout.pairs() {
            let distance = layout.members[a].distance(layout.members[b]);
            assert!(distance > 2.0 * layout.ring_radius(), "{case}");
        }
        for (index, caption) in layout.captions.iter().enumerate() {
            let area = caption.bounds;
            assert!(room.contains(area), "{case}");
            let mut earlier = layout.captions[..index].iter();
            assert!(
                earlier.all(|other| !other.bounds.intersects(area)),
                "{case}"
            );
            let mut members = layout.members.iter();
            assert!(
                members.all(|at| area.distance(*at) > layout.radius),
                "{case}"
            );
        }
    }
}

#[test]
fn no_link_or_wire_crosses_a_member_or_a_caption() {
    for (layout, case) in layouts() {
        let mut lines = Vec::from_iter(layout.pairs().map(|(a, b)| layout.link(a, b)));
        for y in (10..layout.size.h as u32).step_by(14) {
            let row = Point::new(layout.column, f64::from(y));
            let wires = (0..layout.members.len()).filter_map(|to| Wire::new(&layout, row, to));
            lines.extend(wires.map(|wire| wire.straight));
        }
        for line in lines {
            let mut passed =
                (layout.members.iter()).filter(|at| ![line.start, line.end].contains(at));
            assert!(
                passed.all(|at| line.distance(*at) > layout.radius),
                "{case}"
            );
            let mut captions = layout.captions.iter();
            assert!(
                captions.all(|caption| !line.crosses(caption.bounds)),
                "{case}"
            );
        }
    }
}

#[test]
fn three_members_have_room_for_a_value_at_every_size() {
    for (w, h, column) in ROOMS {
        let layout = Layout::new(3, Size::new(w, h), column);
        assert!(layout.radius >= 30.0, "{w}×{h}: {}", layout.radius);
        assert!(layout.captions[0].bounds.w >= 100.0, "{w}×{h}");
    }
}

#[test]
fn a_laptop_has_wires_for_five_members_and_a_phone_has_none() {
    let has_wires = |count, (w, h, column)| {
        let layout = Layout::new(count, Size::new(w, h), column);
        layout.ports.len() == count
    };
    assert!((1..=5).all(|count| has_wires(count, ROOMS[0]) && !has_wires(count, ROOMS[3])));
}
