//! Tests for the layout calculations that position members, labels, clients and menus.

use ui_base::drawing::geometry::{
    Point, Rect, Size,
    clients::{client_height, place_clients},
    elapsed_fraction,
    labels::{self, LabelRequest},
    links::message_path_between,
    members::{Detail, Layout},
    menu, round_down_to_quarter,
    text::elide_middle,
};
use units::Micros;

#[test]
fn members_fit_in_the_cluster_diagram_without_overlapping() {
    let few = [
        (922.0, 216.0),
        (660.0, 212.0),
        (654.0, 150.0),
        (472.0, 184.0),
        (390.0, 248.0),
    ];
    // The panel is taller for more than three members.
    let many = [(922.0, 270.0), (660.0, 240.0), (390.0, 320.0)];
    for members in 1..=7 {
        for (w, h) in if members > 3 { &many[..] } else { &few[..] }
            .iter()
            .copied()
        {
            let layout = Layout::new(members, Size::new(w, h), Detail::Protocol);
            let (radius, Size { w, h }) = (layout.ring_radius(), layout.size);
            for (nth, place) in layout.members.iter().enumerate() {
                let Point { x, y } = *place;
                let inside = x >= radius && x <= w - radius && y >= radius && y <= h - radius;
                assert!(inside, "member {nth} of {members} at {x} {y} in {w}×{h}");
                for other in &layout.members[..nth] {
                    let gap = place.distance(*other);
                    assert!(
                        gap > 2.0 * radius,
                        "{members} members, {gap} apart in {w}×{h}"
                    );
                }
            }
        }
    }
}

#[test]
fn member_labels_fit_without_overlapping_at_any_panel_size() {
    let widths = [
        260.0, 300.0, 360.0, 390.0, 480.0, 560.0, 660.0, 900.0, 1_440.0,
    ];
    for members in 1..=7 {
        for w in widths {
            for h in [100.0, 115.0, 150.0, 190.0, 240.0, 320.0, 500.0, 760.0] {
                let layout = Layout::new(members, Size::new(w, h), Detail::Protocol);
                let boxes: Vec<Rect> = layout
                    .captions
                    .iter()
                    .map(|caption| caption.bounds)
                    .collect();
                for (nth, own) in boxes.iter().enumerate() {
                    let inside = own.x >= -2.0
                        && own.x + own.w <= layout.size.w + 2.0
                        && own.y >= 0.0
                        && own.y + own.h <= layout.size.h + 2.0;
                    assert!(
                        inside,
                        "{members} in {w}×{h}: {nth} at {own:?} of {layout:?}"
                    );
                    let overlaps = boxes[..nth].iter().any(|rect| rect.intersects(*own));
                    assert!(!overlaps, "{members} in {w}×{h}: {boxes:?}");
                }
            }
        }
    }
}

#[test]
fn message_label_is_visible_along_most_of_its_path() {
    let stages = [
        (922.0, 216.0),
        (660.0, 212.0),
        (1_400.0, 600.0),
        (390.0, 248.0),
        (390.0, 500.0),
    ];
    for (w, h) in stages {
        let layout = Layout::new(3, Size::new(w, h), Detail::Protocol);
        for (from, to) in [(0, 1), (1, 0), (0, 2), (2, 0), (1, 2), (2, 1)] {
            let shown = |step: u32| {
                let at = message_path_between(&layout, from, to).point_at(f64::from(step) / 20.0);
                let request = LabelRequest {
                    lane: (from, to),
                    position: at,
                    width: 91.0,
                    is_held: false,
                };
                labels::place_message_labels(&layout, &[request], &[at], &[])[0].is_some()
            };
            let shown = (0..=20).filter(|number| shown(*number)).count();
            assert!(shown > 14, "{shown} of 21 from {from} to {to} in {w}×{h}");
        }
    }
}

#[test]
fn client_badges_do_not_overlap_members_or_labels_or_each_other() {
    for members in 1..=7 {
        for w in [300.0, 360.0, 390.0, 480.0, 560.0, 660.0, 900.0, 1_440.0] {
            for h in [100.0, 115.0, 150.0, 190.0, 240.0, 320.0, 500.0, 760.0] {
                let layout = Layout::new(members, Size::new(w, h), Detail::Protocol);
                let clients = Vec::from_iter((0..members).map(|member| (Some(member), 58.0)));
                let size = Size::new(58.0, client_height(&layout));
                let centers = place_clients(&layout, &clients).into_iter().flatten();
                let chips: Vec<Rect> = centers.map(|at| Rect::centered(at, size)).collect();
                assert!(
                    members > 3 || !chips.is_empty(),
                    "{members} in {w}×{h}: no client fits"
                );
                for (nth, own) in chips.iter().enumerate() {
                    let is_clear = |at: &Point| own.distance(*at) > layout.ring_radius();
                    assert!(
                        layout.members.iter().all(is_clear),
                        "{members} in {w}×{h}: {own:?}"
                    );
                    let labels = layout.captions.iter().map(|caption| caption.bounds);
                    let others = chips[..nth].iter().copied();
                    let overlaps = labels.chain(others).find(|rect| rect.intersects(*own));
                    assert!(
                        overlaps.is_none(),
                        "{members} in {w}×{h}: {own:?} on {overlaps:?}"
                    );
                    let inside = own.x >= 0.0 && own.x + own.w <= layout.size.w;
                    assert!(inside, "{members} in {w}×{h}: {own:?} of {:?}", layout.size);
                }
            }
        }
    }
}

#[test]
fn message_paths_start_and_end_at_the_edges_of_the_member_circles() {
    let layout = Layout::new(3, Size::new(660.0, 212.0), Detail::Protocol);
    for (from, to) in [(0, 1), (1, 0), (0, 2), (2, 1)] {
        let lane = message_path_between(&layout, from, to);
        for (end, member) in [(lane.start, from), (lane.end, to)] {
            let gap = end.distance(layout.members[member]);
            assert!(
                (layout.ring_radius()..layout.ring_radius() + 12.0).contains(&gap),
                "{gap}"
            );
        }
    }
    let forth = message_path_between(&layout, 0, 1).point_at(0.5);
    let back = message_path_between(&layout, 1, 0).point_at(0.5);
    assert!(
        (forth.distance(back) - 11.0).abs() < 0.5,
        "two lanes, side by side"
    );
}

#[test]
fn menu_fits_in_the_window_without_covering_its_anchor() {
    let window = Size::new(1_024.0, 768.0);
    let size = Size::new(240.0, 300.0);
    for x in [0.0, 300.0, 960.0] {
        for y in [50.0, 300.0, 700.0] {
            let object = Rect {
                x,
                y,
                w: 60.0,
                h: 60.0,
            };
            let at = menu::place_menu(object, size, window, &[]).top_left;
            let menu = Rect {
                x: at.x,
                y: at.y,
                w: size.w,
                h: size.h,
            };
            assert!(!menu.intersects(object), "covers its object at {x} {y}");
            assert!(at.x >= 0.0 && at.x + size.w <= window.w);
            assert!(at.y >= 0.0 && at.y + size.h <= window.h);
        }
    }
}

#[test]
fn progress_fraction_is_clamped_between_start_and_end() {
    let at = |now| elapsed_fraction(Micros(10), Micros(30), Micros(now));
    assert_eq!(
        (at(0), at(10), at(20), at(30), at(99)),
        (0.0, 0.0, 0.5, 1.0, 1.0)
    );
    assert_eq!(elapsed_fraction(Micros(5), Micros(5), Micros(5)), 1.0);
    assert_eq!(round_down_to_quarter(0.49), 0.25);
}

#[test]
fn long_names_are_shortened_in_the_middle() {
    assert_eq!(elide_middle("short", 8), "short");
    assert_eq!(
        elide_middle("/registry/pods/coredns-7f9c", 14),
        "/regist…s-7f9c"
    );
    assert_eq!(elide_middle("版本号版本号版本号", 8), "版本…号");
}
