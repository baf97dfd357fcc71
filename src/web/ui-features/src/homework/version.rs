//! Identifies the exact text of a lesson.

use crate::homework::Answers;
use lesson::{FIRST_EDITION, current_edition};
use session::{Session, play::LessonSource};

/// A custom lesson, or one edition of a built-in lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonVersion {
    pub source: LessonSource,
    pub edition: u32,
}

impl LessonVersion {
    /// Returns the version that a session is running, if it runs a lesson.
    pub fn of(session: &Session) -> Option<Self> {
        Some(Self {
            source: session.lesson()?,
            edition: session.lesson_edition(),
        })
    }

    pub fn current(source: LessonSource) -> Self {
        let edition = match &source {
            LessonSource::Course(name) => current_edition(name),
            LessonSource::Own(_) => FIRST_EDITION,
        };
        Self { source, edition }
    }

    /// Returns the version in which the student has begun this lesson as homework.
    pub(crate) fn begun_as_homework(source: &LessonSource) -> Option<Self> {
        let mut version = Self::current(source.clone());
        while version.edition >= FIRST_EDITION {
            if Answers::load(&version).is_some() {
                return Some(version);
            }
            version.edition -= 1;
        }
        None
    }
}
