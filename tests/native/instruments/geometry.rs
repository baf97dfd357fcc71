//! Where things are drawn: tables of places.

use etcdscope::units::Micros;
use ui::geometry::{
    Point, Rect, Size,
    labels::{self, Wanted},
    menu, part, quarters,
    stage::{self, lane},
    text::shorten,
};

#[test]
fn members_stand_inside_the_stage_and_apart() {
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
            let layout = stage::layout(Size::new(w, h), members);
            let (reach, Size { w, h }) = (layout.ring, layout.size);
            for (nth, place) in layout.places.iter().enumerate() {
                let Point { x, y } = place.at;
                let inside = x >= reach && x <= w - reach && y >= reach && y <= h - reach;
                assert!(inside, "member {nth} of {members} at {x} {y} in {w}×{h}");
                for other in &layout.places[..nth] {
                    let gap = place.at.distance(other.at);
                    assert!(
                        gap > 2.0 * reach,
                        "{members} members, {gap} apart in {w}×{h}"
                    );
                }
            }
        }
    }
}

#[test]
fn labels_stay_inside_and_apart_in_a_panel_of_any_size() {
    let wide = [
        260.0, 300.0, 360.0, 390.0, 480.0, 560.0, 660.0, 900.0, 1_440.0,
    ];
    for members in 1..=7 {
        for w in wide {
            for h in [100.0, 115.0, 150.0, 190.0, 240.0, 320.0, 500.0, 760.0] {
                let layout = stage::layout(Size::new(w, h), members);
                let boxes: Vec<Rect> = (0..members)
                    .map(|member| labels::of_member(&layout, member))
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
                    let meets = boxes[..nth].iter().any(|rect| rect.meets(*own));
                    assert!(!meets, "{members} in {w}×{h}: {boxes:?}");
                }
            }
        }
    }
}

#[test]
fn a_message_shows_its_label_on_most_of_its_way() {
    let stages = [
        (922.0, 216.0),
        (660.0, 212.0),
        (1_400.0, 600.0),
        (390.0, 248.0),
        (390.0, 500.0),
    ];
    for (w, h) in stages {
        let layout = stage::layout(Size::new(w, h), 3);
        for (from, to) in [(0, 1), (1, 0), (0, 2), (2, 0), (1, 2), (2, 1)] {
            let shown = |step: u32| {
                let at = lane(&layout, from, to).at(f64::from(step) / 20.0);
                let wanted = Wanted {
                    lane: (from, to),
                    at,
                    wide: 91.0,
                    held: false,
                };
                labels::place(&layout, &[wanted], &[at], &[])[0].is_some()
            };
            let shown = (0..=20).filter(|number| shown(*number)).count();
            assert!(shown > 14, "{shown} of 21 from {from} to {to} in {w}×{h}");
        }
    }
}

#[test]
fn clients_hang_in_free_places() {
    for members in 1..=7 {
        for w in [300.0, 360.0, 390.0, 480.0, 560.0, 660.0, 900.0, 1_440.0] {
            for h in [100.0, 115.0, 150.0, 190.0, 240.0, 320.0, 500.0, 760.0] {
                let layout = stage::layout(Size::new(w, h), members);
                if layout.chip == 0.0 {
                    continue;
                }
                let chips: Vec<Rect> = (0..members)
                    .filter(|member| stage::chips_max(&layout, *member) > 0)
                    .map(|member| {
                        let Point { x, y } = stage::chip(&layout, member, 0, 1).at;
                        let (w, h) = (layout.chip, stage::CHIP);
                        Rect { x, y, w, h }
                    })
                    .collect();
                for (nth, own) in chips.iter().enumerate() {
                    let taken = layout.places.iter().map(|place| Rect {
                        x: place.at.x - layout.ring,
                        y: place.at.y - layout.ring,
                        w: 2.0 * layout.ring,
                        h: 2.0 * layout.ring,
                    });
                    let labels = (0..members).map(|member| labels::of_member(&layout, member));
                    let others = chips[..nth].iter().copied();
                    let meets = taken
                        .chain(labels)
                        .chain(others)
                        .find(|rect| rect.meets(*own));
                    assert!(
                        meets.is_none(),
                        "{members} in {w}×{h}: {own:?} on {meets:?}"
                    );
                    let inside = own.x >= 0.0 && own.x + own.w <= layout.size.w;
                    assert!(inside, "{members} in {w}×{h}: {own:?} of {:?}", layout.size);
                }
            }
        }
    }
}

#[test]
fn lanes_start_and_end_at_the_rings() {
    let layout = stage::layout(Size::new(660.0, 212.0), 3);
    for (from, to) in [(0, 1), (1, 0), (0, 2), (2, 1)] {
        let lane = lane(&layout, from, to);
        for (end, member) in [(lane.start, from), (lane.end, to)] {
            let gap = end.distance(layout.places[member].at);
            assert!((layout.ring..layout.ring + 12.0).contains(&gap), "{gap}");
        }
    }
    let forth = lane(&layout, 0, 1).at(0.5);
    let back = lane(&layout, 1, 0).at(0.5);
    assert!(
        (forth.distance(back) - 11.0).abs() < 0.5,
        "two lanes, side by side"
    );
}

#[test]
fn a_menu_opens_beside_its_object() {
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
            let at = menu::place(object, size, window, &[]).at;
            let menu = Rect {
                x: at.x,
                y: at.y,
                w: size.w,
                h: size.h,
            };
            assert!(!menu.meets(object), "covers its object at {x} {y}");
            assert!(at.x >= 0.0 && at.x + size.w <= window.w);
            assert!(at.y >= 0.0 && at.y + size.h <= window.h);
        }
    }
}

#[test]
fn time_places_things_between_start_and_end() {
    let at = |now| part(Micros(10), Micros(30), Micros(now));
    assert_eq!(
        (at(0), at(10), at(20), at(30), at(99)),
        (0.0, 0.0, 0.5, 1.0, 1.0)
    );
    assert_eq!(part(Micros(5), Micros(5), Micros(5)), 1.0);
    assert_eq!(quarters(0.49), 0.25);
}

#[test]
fn long_names_keep_their_telling_end() {
    assert_eq!(shorten("short", 8), "short");
    assert_eq!(shorten("/registry/pods/coredns-7f9c", 14), "/regist…s-7f9c");
    assert_eq!(shorten("版本号版本号版本号", 8), "版本…号");
}
