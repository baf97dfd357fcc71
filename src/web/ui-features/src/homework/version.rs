//! Identifies the exact text of a lesson.

use crate::homework::Answers;
use lesson::{FIRST_EDITION, current_edition};
use session::{Session, homework::AssignmentId, play::LessonSource};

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

    /// Returns the version in which the student has begun an assignment, or else the current one.
    pub(crate) fn for_homework(source: LessonSource, assignment: Option<AssignmentId>) -> Self {
        let current = Self::current(source);
        let mut versions = (FIRST_EDITION..=current.edition).rev().map(|edition| Self {
            edition,
            ..current.clone()
        });
        let begun = versions.find(|version| Answers::load(version, assignment).is_some());
        begun.unwrap_or(current)
    }
}
