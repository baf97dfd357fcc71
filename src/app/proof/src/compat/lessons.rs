//! The released API of the lesson validator, which checks a lesson by playing it. Each function
//! converts the lesson, and calls its namesake in the internal module `validator`.

use crate::validator;
pub use crate::validator::ValidationSummary;
use session::{
    Session,
    lesson::{Lesson, LessonError, Released},
};

/// Runs every check on a lesson and returns a summary.
pub fn validate(lesson: &Lesson) -> Result<ValidationSummary, LessonError> {
    validator::validate(&lesson.to_model()).map_err(|error| LessonError::from_model(&error))
}

/// Plays a lesson with its own commands and returns the final session.
pub fn check_main_solution(lesson: &Lesson) -> Result<Session, LessonError> {
    validator::check_main_solution(&lesson.to_model())
        .map_err(|error| LessonError::from_model(&error))
}

/// Plays a lesson with its own commands as far as possible.
pub fn play_main_solution(lesson: &Lesson) -> Result<(Session, Option<LessonError>), LessonError> {
    validator::play_main_solution(&lesson.to_model())
        .map(|(session, error)| (session, Released::from_model(&error)))
        .map_err(|error| LessonError::from_model(&error))
}

/// Checks that an hour without any user input completes no step.
pub fn check_idling_completes_nothing(lesson: &Lesson) -> Result<(), LessonError> {
    validator::check_idling_completes_nothing(&lesson.to_model())
        .map_err(|error| LessonError::from_model(&error))
}

/// Plays a lesson's alternative solution and returns the final session.
pub fn check_alternative_solution(lesson: &Lesson) -> Result<Session, LessonError> {
    validator::check_alternative_solution(&lesson.to_model())
        .map_err(|error| LessonError::from_model(&error))
}

/// Checks that a lesson's wrong solution does not complete the lesson.
pub fn check_wrong_solution(lesson: &Lesson) -> Result<(), LessonError> {
    validator::check_wrong_solution(&lesson.to_model())
        .map_err(|error| LessonError::from_model(&error))
}

#[doc(hidden)]
#[deprecated(note = "renamed to `ValidationSummary`")]
pub type Proven = crate::lessons::ValidationSummary;

#[doc(hidden)]
#[deprecated(note = "renamed to `validate`")]
pub fn prove(
    lesson: &session::lesson::Lesson,
) -> Result<crate::lessons::ValidationSummary, session::lesson::LessonError> {
    crate::lessons::validate(lesson)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `check_main_solution`")]
pub fn reference(
    lesson: &session::lesson::Lesson,
) -> Result<session::Session, session::lesson::LessonError> {
    crate::lessons::check_main_solution(lesson)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `play_main_solution`")]
pub fn walked(
    lesson: &session::lesson::Lesson,
) -> Result<(session::Session, Option<session::lesson::LessonError>), session::lesson::LessonError>
{
    crate::lessons::play_main_solution(lesson)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `check_idling_completes_nothing`")]
pub fn empty(lesson: &session::lesson::Lesson) -> Result<(), session::lesson::LessonError> {
    crate::lessons::check_idling_completes_nothing(lesson)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `check_alternative_solution`")]
pub fn another_way(
    lesson: &session::lesson::Lesson,
) -> Result<session::Session, session::lesson::LessonError> {
    crate::lessons::check_alternative_solution(lesson)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `check_wrong_solution`")]
pub fn wrong_way(lesson: &session::lesson::Lesson) -> Result<(), session::lesson::LessonError> {
    crate::lessons::check_wrong_solution(lesson)
}
