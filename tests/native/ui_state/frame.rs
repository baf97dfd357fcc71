//! The places of every screen, for everything that can be open and for windows from a small phone to a large monitor.

use ui_base::command::{
    Alone, EdgePositions, Layout, PictureTab, Splitter, Typing,
    frame::{
        self, Activity, Board, ConsoleSize, Contents, Frame, GAP, GuideKind, Guided, Lesson, Place,
        Rect, Screen, Size, Tour,
    },
};

/// Common sizes, and both sides of each width at which the arrangement changes.
const WIDTHS: [i32; 17] = [
    320, 390, 559, 560, 719, 720, 779, 780, 844, 899, 900, 999, 1_000, 1_280, 1_366, 1_920, 2_560,
];
const HEIGHTS: [i32; 8] = [480, 551, 567, 568, 650, 844, 1_024, 1_440];
const PHONES_ON_THEIR_SIDE: [Size; 2] = [Size::new(667, 375), Size::new(844, 390)];

const LAPTOP: Size = Size::new(1_366, 650);
const PHONE: Size = Size::new(390, 664);

fn arrange(contents: Contents, window: Size) -> Frame {
    frame::arrange(Screen::Playground(contents), window)
}

fn windows() -> impl Iterator<Item = Size> {
    let grid = WIDTHS.into_iter();
    grid.flat_map(|width| HEIGHTS.map(|height| Size::new(width, height)))
        .chain(PHONES_ON_THEIR_SIDE)
}

fn states() -> Vec<Contents> {
    let alone = [
        Alone::Picture,
        Alone::Pictures,
        Alone::Console,
        Alone::Editor,
    ];
    let typing = [Typing::Command, Typing::Code].map(|typing| (None, Some(typing)));
    let mut states = Vec::new();
    for (alone, typing) in [(None, None)]
        .into_iter()
        .chain(alone.map(|alone| (Some(alone), None)))
        .chain(typing)
    {
        for bits in 0..128 {
            let [
                is_cluster,
                has_editor,
                shows_result,
                has_inspector,
                has_explanation,
                is_raised,
                has_player,
            ] = std::array::from_fn(|bit| bits >> bit & 1 == 1);
            let tab = match is_cluster {
                true => PictureTab::Cluster,
                false => PictureTab::Store,
            };
            let layout = Layout {
                tab,
                alone,
                shows_result,
                typing,
                is_sheet_raised: Some(is_raised),
                ..Layout::default()
            };
            states.push(Contents {
                layout,
                has_editor,
                has_inspector,
                is_inspector_long: false,
                has_explanation,
                has_player,
            });
        }
    }
    states
}

fn activities() -> Vec<Activity> {
    use {ConsoleSize::*, GuideKind::*};
    let mut activities = vec![Activity::Puzzle(Board::Text)];
    for [first, second] in [[false, false], [false, true], [true, false], [true, true]] {
        activities.extend([
            Activity::Tour(Tour {
                is_about_cluster: first,
                points_at_cluster: second,
                is_untouched: first && second,
            }),
            Activity::Puzzle(Board::History {
                has_many_rows: first,
                takes_commands: second,
            }),
            Activity::Puzzle(Board::Client {
                has_cluster: first,
                has_several_keys: second,
            }),
            Activity::Puzzle(Board::Cluster {
                has_many_members: first,
            }),
        ]);
    }
    for kind in [Step, Task, Challenge, Page, Report] {
        for console in [Small, Typed, Medium, Half, Large] {
            activities.extend([false, true].map(|has_pictures| {
                Activity::Lesson(Lesson {
                    kind,
                    console,
                    has_pictures,
                    upright_heights: [192, 120],
                })
            }));
        }
    }
    activities
}

fn guided_states() -> Vec<Guided> {
    let mut states = Vec::new();
    for activity in activities() {
        for typing in [None, Some(Typing::Command), Some(Typing::Code)] {
            for bits in 0..8 {
                let [is_console_enlarged, is_presenting, is_explaining] =
                    [1, 2, 4].map(|bit| bits & bit != 0);
                let layout = Layout {
                    typing,
                    is_console_enlarged,
                    ..Layout::default()
                };
                let has_explanation = is_explaining
                    && matches!(
                        activity,
                        Activity::Lesson(Lesson {
                            kind: GuideKind::Step,
                            ..
                        })
                    );
                states.push(Guided {
                    activity,
                    layout,
                    is_presenting,
                    has_explanation,
                });
            }
        }
    }
    states
}

/// Returns every divider dragged to this many thousandths of the frame.
fn dragged_to(share: u32) -> EdgePositions {
    let pairs = Splitter::ALL.map(|splitter| format!("{}={share}", splitter.css_property()));
    EdgePositions::from_storage_string(&pairs.join(" "))
}

fn rects(frame: &Frame, window: Size, dragged: &EdgePositions) -> Vec<(Place, Rect)> {
    let places = frame.places.iter();
    places
        .map(|(place, area)| (*place, area.resolve(frame.size(window), dragged)))
        .collect()
}

fn rect_of(contents: Contents, window: Size, place: Place) -> Option<Rect> {
    let frame = arrange(contents, window);
    let area = frame.area(place)?;
    Some(area.resolve(frame.size(window), &EdgePositions::default()))
}

/// Returns a rectangle's left, top, right and bottom edges.
fn edges(Rect { left, top, size }: Rect) -> [i32; 4] {
    [left, top, left + size.width, top + size.height]
}

/// Returns the first thing that is wrong with the places.
fn find_fault(frame: &Frame, window: Size, dragged: &EdgePositions) -> Option<String> {
    let (rects, size) = (rects(frame, window, dragged), frame.size(window));
    let mut covered = 0;
    for (index, &(place, rect)) in rects.iter().enumerate() {
        let minimum = match place {
            Place::Cluster if frame.has_cluster_tab => Place::Picture.minimum(),
            _ => place.minimum(),
        };
        let [left, top, right, bottom] = edges(rect);
        if !rect.size.contains(minimum) {
            return Some(format!("{place:?} is too small: {rect:?}"));
        }
        if left < 0 || top < 0 || right > size.width || bottom > size.height {
            return Some(format!("{place:?} is beyond an edge: {rect:?}"));
        }
        covered += rect.size.width * rect.size.height;
        for &(other, other_rect) in &rects[..index] {
            let [other_left, other_top, other_right, other_bottom] = edges(other_rect);
            let width = right.min(other_right) - left.max(other_left);
            let height = bottom.min(other_bottom) - top.max(other_top);
            if width > 0 && height > 0 {
                return Some(format!("{place:?} overlaps {other:?}"));
            }
            // The gap between two neighbors is no blank room, and counts once even if a seam lies in it.
            let (x, y) = (left.max(other_left), top.max(other_top));
            let gap = match (width, height) {
                (1.., _) if height == -GAP => Some(([x, y - 1], width)),
                (_, 1..) if width == -GAP => Some(([x - 1, y], height)),
                _ => None,
            };
            let is_free = |[x, y]: [i32; 2]| {
                !rects.iter().any(|(_, rect)| {
                    let [left, top, right, bottom] = edges(*rect);
                    (left..right).contains(&x) && (top..bottom).contains(&y)
                })
            };
            covered += gap.map_or(0, |(point, length)| {
                i32::from(is_free(point)) * length * GAP
            });
        }
    }
    let blank = size.width * size.height - covered;
    // Gaps meet in a square, at most three times.
    let is_at_corners = [0, 1, 2, 3].map(|count| count * GAP * GAP).contains(&blank);
    (!is_at_corners).then(|| format!("{blank} square pixels are blank: {rects:?}"))
}

#[test]
fn places_fill_the_frame_without_overlapping_and_have_their_minimum() {
    let drags = [EdgePositions::default(), dragged_to(50), dragged_to(850)];
    for contents in states() {
        for window in windows() {
            let frame = arrange(contents, window);
            let has_seam = |(place, _): &(Place, _)| matches!(place, Place::Seam(_));
            let count = if frame.places.iter().any(has_seam) {
                3
            } else {
                1
            };
            for dragged in &drags[..count] {
                let fault = find_fault(&frame, window, dragged);
                assert_eq!(fault, None, "{window:?} {contents:?} {dragged:?}");
            }
        }
    }
}

#[test]
fn places_beside_a_guide_fill_the_frame_or_follow_it_in_a_column() {
    for guided in guided_states() {
        for window in windows() {
            let frame = frame::arrange(Screen::Guided(guided), window);
            let fault = match &frame.rows[..] {
                [] => find_fault(&frame, window, &EdgePositions::default()),
                [first, rest @ ..] => {
                    assert!(
                        first.place == Place::Guide
                            && frame.places.is_empty()
                            && window.width < 1_000
                    );
                    // Above a keyboard, the picture has whatever room is left.
                    let mut rest = rest.iter().filter(|_| !frame.is_above_keyboard);
                    let low = rest.find(|row| {
                        row.least_height
                            .is_some_and(|height| height < row.place.minimum().height)
                    });
                    low.map(|row| format!("{row:?} is too low"))
                }
            };
            assert_eq!(fault, None, "{window:?} {guided:?}");
        }
    }
}

#[test]
fn a_tab_a_selection_or_an_explanation_moves_nothing_that_stays_in_view() {
    let is_plain = |contents: &Contents| contents.layout.alone.is_none();
    for contents in states().into_iter().filter(is_plain) {
        let mut at_rest = Contents {
            has_inspector: false,
            has_explanation: false,
            ..contents
        };
        at_rest.layout.tab = PictureTab::Store;
        for window in windows() {
            let [before, after] = [at_rest, contents].map(|contents| {
                rects(
                    &arrange(contents, window),
                    window,
                    &EdgePositions::default(),
                )
            });
            for (place, rect) in after {
                let Some((_, earlier)) = before.iter().find(|(other, _)| *other == place) else {
                    continue;
                };
                let (mut own, earlier) = (edges(rect), edges(*earlier));
                if place == Place::Console {
                    // The inspector takes its older part.
                    own[1] = earlier[1];
                }
                assert_eq!(own, earlier, "{place:?} {window:?} {contents:?}");
            }
        }
    }
}

#[test]
fn the_cluster_becomes_a_tab_only_where_two_pictures_do_not_fit() {
    let with_editor = Contents {
        has_editor: true,
        ..Contents::default()
    };
    // A projector of 1280×720 has larger type.
    let projector = Size::new(981, 551);
    for (contents, window, is_tab) in [
        (Contents::default(), LAPTOP, false),
        (with_editor, LAPTOP, false),
        (with_editor, projector, false),
        (Contents::default(), Size::new(768, 1_024), false),
        (Contents::default(), PHONE, true),
        (Contents::default(), Size::new(844, 390), true),
    ] {
        let frame = arrange(contents, window);
        assert_eq!(frame.has_cluster_tab, is_tab, "{window:?}");
        assert_eq!(frame.area(Place::Cluster).is_none(), is_tab, "{window:?}");
    }
}

#[test]
fn a_phones_inspector_leaves_the_picture_until_it_is_pulled_up_and_always_the_prompt() {
    let mut contents = Contents {
        has_inspector: true,
        ..Contents::default()
    };
    assert!(rect_of(contents, PHONE, Place::Picture).is_some());
    let prompt = rect_of(contents, PHONE, Place::Console);
    contents.layout.is_sheet_raised = Some(true);
    let sheet = rect_of(contents, PHONE, Place::Inspector).expect("it is open");
    assert_eq!(
        (sheet.top, rect_of(contents, PHONE, Place::Picture)),
        (0, None)
    );
    assert!(prompt.is_some() && rect_of(contents, PHONE, Place::Console) == prompt);
}
