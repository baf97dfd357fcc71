//! The screens that have a URL, and their conversion to and from a [`Route`].

use super::{LESSON_PREFIX, Param, Route};
use lesson::stored::current_name;

/// What the app shows. Stages and steps count from 0 here, and from 1 in a URL.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Screen {
    /// The first screen of the tour. In a URL, it is whatever the session shows.
    Start,
    Tour {
        stage: usize,
    },
    Playground,
    Catalog,
    Lesson {
        name: String,
        step: Option<usize>,
    },
    /// The index of the lessons on the Raft paper's figures.
    Figures,
    /// A custom lesson or an article. Its text is in the session, so another tab cannot open it.
    Custom,
    Homework(String),
    /// A puzzle, or the level map if the name is empty.
    Puzzle(String),
    /// The current part of the URL's lecture, if that is a slide.
    Slide,
    /// The page on which a teacher edits and prints this lecture.
    Plan(String),
    GradeBook,
    /// The list of the user's sessions, exercises, lectures and Go programs.
    MyWork,
    Challenge(String),
    Sheet(String),
    Error(String),
    /// The design system's components.
    Gallery,
    Editor {
        from_session: bool,
    },
}

const CUSTOM: &str = "custom";
const FIGURES: &str = "paper";
const FROM_SESSION: &str = "session";

impl Screen {
    /// Returns the screen of a built-in lesson. Without a step, the lesson resumes.
    pub fn lesson(name: &str, step: Option<usize>) -> Self {
        Self::Lesson {
            name: name.to_owned(),
            step,
        }
    }

    /// Whether two screens share a history entry. All steps of a lesson do, so that Back leaves it.
    pub fn is_same_page(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Start | Self::Tour { .. }, Self::Start | Self::Tour { .. })
            | (Self::Plan(_), Self::Plan(_)) => true,
            (Self::Lesson { name, .. }, Self::Lesson { name: other, .. }) => name == other,
            _ => self == other,
        }
    }
}

impl Route {
    /// Parses a number that counts from 1 into an index.
    pub fn index(&self, param: Param) -> Option<usize> {
        self.get(param)?.parse::<usize>().ok()?.checked_sub(1)
    }

    pub fn screen(&self) -> Screen {
        let lesson = |name: String| match name.as_str() {
            CUSTOM => Screen::Custom,
            FIGURES => Screen::Figures,
            retired if current_name(retired) != retired => {
                Screen::lesson(current_name(retired), None)
            }
            _ => Screen::Lesson {
                name,
                step: self.index(Param::Goto),
            },
        };
        let editor = |value: String| Screen::Editor {
            from_session: value == FROM_SESSION,
        };
        if self.has(Param::Submissions) || self.has_submission() {
            return Screen::GradeBook;
        }
        (self.get(Param::Homework).map(Screen::Homework))
            .or_else(|| self.get(Param::Plan).map(Screen::Plan))
            .or_else(|| self.get(Param::Editor).map(editor))
            .or_else(|| self.get(Param::Lesson).map(lesson))
            .or_else(|| self.get(Param::Puzzle).map(Screen::Puzzle))
            .or_else(|| self.get(Param::Error).map(Screen::Error))
            .or_else(|| self.get(Param::Task).map(Screen::Challenge))
            .or_else(|| self.get(Param::Sheet).map(Screen::Sheet))
            .or_else(|| self.index(Param::Stage).map(|stage| Screen::Tour { stage }))
            .unwrap_or_else(|| match self.get(Param::Mode).as_deref() {
                _ if self.fragment.starts_with(LESSON_PREFIX) => Screen::Custom,
                _ if self.has(Param::Work) => Screen::MyWork,
                _ if self.has(Param::Door) => Screen::Catalog,
                _ if self.has(Param::Gallery) => Screen::Gallery,
                _ if self.has(Param::Scene) || self.has(Param::Options) => Screen::Playground,
                Some("lessons") => Screen::Catalog,
                Some("playground") => Screen::Playground,
                None if self.has(Param::Lecture) => Screen::Slide,
                _ => Screen::Start,
            })
    }

    /// Returns the route of a screen, with this route's settings.
    #[must_use]
    pub fn with_screen(self, screen: &Screen) -> Self {
        let route = self.settings().with(Param::Mode, "learn");
        let number = |index: usize| index.saturating_add(1).to_string();
        match screen {
            Screen::Start => route,
            Screen::Tour { stage } => route.with(Param::Stage, &number(*stage)),
            Screen::Playground => route.with(Param::Mode, "playground"),
            Screen::Catalog => route.with(Param::Mode, "lessons"),
            Screen::Lesson { name, step: None } => route.with(Param::Lesson, name),
            Screen::Lesson {
                name,
                step: Some(step),
            } => route
                .with(Param::Lesson, name)
                .with(Param::Goto, &number(*step)),
            Screen::Slide => route.without(Param::Mode),
            Screen::Plan(lecture) => route.with(Param::Plan, lecture),
            Screen::GradeBook => route.with(Param::Submissions, "1"),
            Screen::MyWork => route.with(Param::Work, "1"),
            Screen::Gallery => route.with(Param::Gallery, "1"),
            Screen::Figures => route.with(Param::Lesson, FIGURES),
            Screen::Custom => route.with(Param::Lesson, CUSTOM),
            Screen::Homework(name) => route.with(Param::Homework, name),
            Screen::Challenge(name) => route.with(Param::Task, name),
            Screen::Puzzle(name) => route.with(Param::Puzzle, name),
            Screen::Sheet(name) => route.with(Param::Sheet, name),
            Screen::Error(name) => route.with(Param::Error, name),
            Screen::Editor { from_session } => route.with(
                Param::Editor,
                if *from_session { FROM_SESSION } else { "1" },
            ),
        }
    }
}
