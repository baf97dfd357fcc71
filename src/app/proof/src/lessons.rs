//! The released API of the lesson validator, which checks a lesson by playing it. Each function
//! converts the lesson, and calls its namesake in the internal module `validator`.

#[doc(hidden)]
pub use crate::compat::lessons::*;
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
