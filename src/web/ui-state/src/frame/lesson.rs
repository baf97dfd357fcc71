//! The arrangement of a lesson, and of the other texts that have a cluster beside them.

use super::{
    Area, Guided, Place,
    arranger::{Arranger, height_of},
    geometry::Divider,
    guided::Shape,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GuideKind {
    Step,
    Task,
    Challenge,
    /// An error's page, a lab sheet or an article. It is long, and its commands run while the user reads on.
    Page,
    /// An article's report, until the user asks for the console.
    Report,
}

/// How much of the height the console needs in the step that needs most.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConsoleSize {
    Small,
    /// The user types in it.
    Typed,
    Medium,
    Half,
    Large,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lesson {
    pub kind: GuideKind,
    pub console: ConsoleSize,
    pub has_pictures: bool,
    /// The least heights of the picture and the console in an upright window, where each step scrolls by itself.
    pub upright_heights: [i32; 2],
}

impl Lesson {
    pub(super) const fn is_task(self) -> bool {
        matches!(self.kind, GuideKind::Task)
    }
}

impl ConsoleSize {
    /// Returns the console's share of the frame, and its least and its greatest height.
    const fn measures(self, shape: Shape) -> (i32, [i32; 2]) {
        match (shape, self) {
            (Shape::Sideways, Self::Small) => (280, [92, 288]),
            (Shape::Sideways, _) => (280, [136, 288]),
            (Shape::Projector, Self::Small | Self::Typed) => (300, [112, 600]),
            (Shape::Projector, Self::Medium) => (370, [112, 600]),
            (Shape::Projector, _) => (470, [112, 600]),
            (_, Self::Small) => (340, [160, 288]),
            (_, Self::Typed) => (380, [192, 360]),
            (_, Self::Medium) => (425, [192, 800]),
            (_, Self::Half) => (485, [192, 800]),
            (_, Self::Large) => (550, [192, 800]),
        }
    }
}

impl Arranger<Guided> {
    pub(super) fn lesson(&mut self, lesson: Lesson, shape: Shape) {
        let rest = match (shape, lesson.kind) {
            (_, GuideKind::Report) => return self.put(Place::Guide, Area::WHOLE),
            (Shape::Upright, GuideKind::Page) => return self.upright_page(lesson),
            (Shape::Upright, _) => return self.upright_step(lesson),
            (Shape::Laptop, _) => self.guide_on_left(338, [372, 516]),
            (Shape::Projector, _) => self.guide_on_left(325, [240, 640]),
            (Shape::Sideways, _) => self.guide_on_left(500, [240, 500]),
        };
        let (share, heights) = lesson.console.measures(shape);
        let has_explanation = self.contents.has_explanation;
        if !lesson.has_pictures && !has_explanation {
            return self.put(Place::Transcript, rest);
        }
        match self.console_below(rest.clone(), share, heights) {
            None => {}
            Some(above) if !has_explanation => self.put(Place::Pictures, above),
            Some(above) if self.size_of(&above).contains(Place::Explanation.minimum()) => {
                self.put(Place::Explanation, above);
            }
            Some(_) => self.cover(Place::Explanation, rest),
        }
    }

    fn upright_step(&mut self, lesson: Lesson) {
        let [picture, console] = lesson.upright_heights;
        self.add_row(Place::Guide, None, 0);
        if lesson.has_pictures {
            self.add_row(Place::Pictures, Some(picture), 2);
        }
        self.add_row(Place::Transcript, Some(console), 1);
    }

    fn upright_page(&mut self, lesson: Lesson) {
        let [text, _, rest] =
            Area::WHOLE.divide_rows(Divider::fixed(490, [height_of(Place::Guide), 220]));
        self.put(Place::Guide, text);
        match lesson.has_pictures {
            true => self.stack(&rest, 790, Place::Pictures, Place::Transcript),
            false => self.put(Place::Transcript, rest),
        }
    }
}
