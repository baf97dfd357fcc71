//! Tests for the layout calculations that position messages, labels and menus.

use ui_base::drawing::geometry::{
    Rect, Size, elapsed_fraction,
    labels::{self, LabelRequest},
    links::message_path_between,
    members::Layout,
    menu, round_down_to_quarter,
    text::elide_middle,
};
use units::Micros;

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
        let layout = Layout::new(3, Size::new(w, h), 0.0);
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
fn message_paths_start_and_end_at_the_edges_of_the_member_circles() {
    let layout = Layout::new(3, Size::new(660.0, 212.0), 0.0);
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
