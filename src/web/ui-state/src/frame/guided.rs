//! What the arrangements of the tour, lessons and puzzles share: a guide on the left or at the top, and what an
//! on-screen keyboard, an enlarged console or an explanation leaves of the rest.

use super::{
    Area, Board, Frame, Lesson, Place, Size, Tour,
    arranger::{Arranger, LAPTOP_WIDTH, TABLET_WIDTH, TWO_COLUMNS_WIDTH, height_of, width_of},
    geometry::Divider,
};
use crate::layout::{Layout, Typing};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Activity {
    Tour(Tour),
    /// A lesson, a challenge, a lab sheet, an article or an error's page.
    Lesson(Lesson),
    Puzzle(Board),
}

/// A screen that has a guide.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Guided {
    pub activity: Activity,
    pub layout: Layout,
    pub is_presenting: bool,
    pub has_explanation: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Shape {
    Laptop,
    Projector,
    /// A phone or a tablet on its side.
    Sideways,
    Upright,
}

/// The smallest window that is arranged as a projector's, measured in its enlarged type.
const SMALLEST_PROJECTOR: Size = Size::new(820, 480);

impl Shape {
    const fn of(window: Size, is_presenting: bool) -> Self {
        let Size { width, height } = window;
        let is_sideways = width > height && width >= TWO_COLUMNS_WIDTH;
        if is_presenting && is_sideways && window.contains(SMALLEST_PROJECTOR) {
            Self::Projector
        } else if width >= LAPTOP_WIDTH {
            Self::Laptop
        } else if is_sideways {
            Self::Sideways
        } else {
            Self::Upright
        }
    }

    pub(super) const fn is_narrow(self) -> bool {
        matches!(self, Self::Sideways | Self::Upright)
    }
}

pub(super) fn arrange(guided: Guided, window: Size) -> Frame {
    let shape = Shape::of(window, guided.is_presenting);
    let typing = guided.layout.typing.filter(|_| shape.is_narrow());
    let least_height = match shape {
        _ if typing.is_some() => 0,
        Shape::Sideways => 300,
        _ => 420,
    };
    let mut arranger = Arranger::new(guided, window, typing.is_some(), least_height);
    match (typing, guided.activity) {
        (Some(typing), _) => arranger.above_keyboard(typing, shape),
        _ if shape == Shape::Upright && guided.has_explanation => {
            arranger.put(Place::Explanation, Area::WHOLE);
        }
        (None, Activity::Puzzle(board)) => arranger.puzzle(board, shape),
        _ if shape.is_narrow() && guided.layout.enlarges_console() => {
            arranger.put(Place::Transcript, Area::WHOLE);
        }
        (None, Activity::Tour(tour)) => arranger.tour(tour, shape),
        (None, Activity::Lesson(lesson)) => arranger.lesson(lesson, shape),
    }
    arranger.frame
}

impl Arranger<Guided> {
    /// Puts the guide on the left, at `share` of the frame but within these widths. Returns the rest.
    pub(super) fn guide_on_left(&mut self, share: i32, [least, most]: [i32; 2]) -> Area {
        let divider =
            Divider::fixed(share, [least, width_of(Place::Transcript)]).at_most_before(most);
        let [guide, _, rest] = Area::WHOLE.divide_columns(divider);
        self.put(Place::Guide, guide);
        rest
    }

    /// Puts the console at the bottom of an area, with `share` of the frame but within these heights. Returns the
    /// rest, unless the user needs it for the console.
    pub(super) fn console_below(
        &mut self,
        area: Area,
        share: i32,
        [least, most]: [i32; 2],
    ) -> Option<Area> {
        if self.contents.layout.enlarges_console() && !self.contents.has_explanation {
            self.put(Place::Transcript, area);
            return None;
        }
        let divider =
            Divider::fixed(1_000 - share, [height_of(Place::Pictures), least]).at_most_after(most);
        let [rest, _, console] = area.divide_rows(divider);
        self.put(Place::Transcript, console);
        Some(rest)
    }

    /// A task stays in view while the user types its solution, and so does the picture that previews a command.
    fn above_keyboard(&mut self, typing: Typing, shape: Shape) {
        let (picture, is_task) = match self.contents.activity {
            Activity::Tour(_) => (None, false),
            Activity::Lesson(lesson) => (
                lesson.has_pictures.then_some(Place::Pictures),
                lesson.is_task(),
            ),
            Activity::Puzzle(Board::History { .. }) => (Some(Place::Goal), true),
            Activity::Puzzle(_) => (Some(Place::Program), true),
        };
        let mut area = Area::WHOLE;
        if let (Typing::Code, Some(editor)) = (typing, picture) {
            if is_task {
                self.put(Place::Guide, area.take_top(height_of(Place::Guide)));
            }
            self.put(editor, area);
        } else if !is_task || self.contents.layout.enlarges_console() {
            self.put(Place::Transcript, area);
        } else if shape == Shape::Sideways && self.size.width >= TABLET_WIDTH {
            self.pair(&area, 440, Place::Guide, Place::Transcript);
        } else {
            self.add_row(Place::Guide, None, 0);
            if let Some(picture) = picture {
                self.add_row(picture, Some(0), 1);
            }
            self.add_row(Place::Transcript, None, u8::from(picture.is_none()));
        }
    }
}
