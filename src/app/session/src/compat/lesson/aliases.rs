//! Deprecated aliases for the names in [`super`] that were renamed.

#[deprecated(note = "renamed to `LessonSummary`")]
pub type Head = crate::lesson::LessonSummary;

#[deprecated(note = "renamed to `lesson_summaries`")]
pub fn heads() -> Vec<crate::lesson::LessonSummary> {
    crate::lesson::lesson_summaries()
}

#[deprecated(note = "renamed to `lesson_for_rule`")]
pub fn loss(rule: &str) -> Option<&'static str> {
    crate::lesson::lesson_for_rule(rule)
}

#[deprecated(note = "renamed to `CLASSROOM_DEMOS`")]
pub const MOMENTS: [crate::lesson::ClassroomDemo; 5] = crate::lesson::CLASSROOM_DEMOS;

#[deprecated(note = "renamed to `ClassroomDemo`")]
pub type Moment = crate::lesson::ClassroomDemo;

#[deprecated(note = "renamed to `SuggestedCommand`")]
pub type Next = crate::lesson::SuggestedCommand;

#[deprecated(note = "renamed to `SourceLine`")]
pub use crate::lesson::SourceLine as At;

#[deprecated(note = "renamed to `LessonError`")]
pub type Mistake = crate::lesson::LessonError;

#[deprecated(note = "renamed to `LessonErrorKind`")]
pub use crate::lesson::LessonErrorKind as Wrong;

#[deprecated(note = "renamed to `POLL_INTERVAL`")]
pub const GRAIN: units::Micros = crate::lesson::POLL_INTERVAL;

#[deprecated(note = "renamed to `LessonSource`")]
pub use crate::lesson::LessonSource as LessonWorld;

#[deprecated(note = "renamed to `CUSTOM_LESSON_FILE`")]
pub const OWN: &str = crate::lesson::CUSTOM_LESSON_FILE;

#[deprecated(note = "renamed to `ExecutedCommand`")]
pub type Ran = crate::lesson::ExecutedCommand;

#[deprecated(note = "renamed to `DISABLED_RULE_SUFFIX`")]
pub const WITHOUT: &str = crate::lesson::DISABLED_RULE_SUFFIX;

#[deprecated(note = "renamed to `base_lesson_name`")]
pub fn with_rule(name: &str) -> &str {
    crate::lesson::base_lesson_name(name)
}
