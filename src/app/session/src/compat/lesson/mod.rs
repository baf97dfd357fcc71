//! The released API for lessons. Its types are frozen, and convert to and from those of the internal
//! [`lesson`] crate, which has the parser and the documentation. Code in this repository uses that
//! crate and `session::play` instead.

mod aliases;
pub(crate) mod convert;
mod guide;
mod methods;
mod playing;
mod types;

pub use crate::play::{
    Awaited, CLASSROOM_DEMOS, CUSTOM_LESSON_FILE, ClassroomDemo, ExecutedCommand,
    LOG_ENTRIES_SHOWN, LessonSource, Outcome, POLL_INTERVAL, REVISIONS_SHOWN, Reason,
    SuggestedCommand, Variables,
};
pub use crate::task::Text;
#[doc(hidden)]
pub use aliases::*;
#[doc(hidden)]
pub use convert::Released;
pub use guide::Guide;
pub use types::*;

use crate::errors::KnownError;
use convert::from_result;

pub const ANSWERS: &str = lesson::ANSWERS;
pub const DISABLED_RULE_SUFFIX: &str = lesson::DISABLED_RULE_SUFFIX;
pub const FIGURES: &[&str] = lesson::FIGURES;
/// The built-in lessons without the core course, whose tasks [`Lesson`] cannot represent.
pub const FILES: &[(&str, &str)] = lesson::FILES.split_at(lesson::CORE.len()).1;
pub const LEASE: &str = lesson::LEASE;
pub const TOUR: &str = lesson::TOUR;

/// Parses a lesson. The result has no `while` lines, which only the validator reads.
///
/// # Errors
/// Reports the first invalid line, or the first task or expectation that these types cannot represent.
pub fn parse(file: &str, text: &str) -> Result<Lesson, LessonError> {
    from_result(lesson::parse(file, text).and_then(check_representable))
}

fn check_representable(model: lesson::Lesson) -> Result<lesson::Lesson, lesson::LessonError> {
    if let Some(task) = model.steps.get(model.guided_steps().len()) {
        let wrong = lesson::LessonErrorKind::Keyword("task".to_owned());
        return Err(lesson::LessonError {
            line: task.expects_at[0].0,
            wrong,
        });
    }
    let mut expects = model.steps.iter().flat_map(lesson::Step::graded_conditions);
    if let Some((_, at)) =
        expects.find(|(expect, _)| Expect::from_model(expect).to_model() != **expect)
    {
        let wrong =
            lesson::LessonErrorKind::Form("expect put KEY (or another condition of format 1)");
        return Err(lesson::LessonError { line: at.0, wrong });
    }
    drop(expects);
    Ok(model)
}

pub fn parse_head(file: &str, text: &str) -> Result<Lesson, LessonError> {
    from_result(lesson::parse_head(file, text))
}

pub fn parse_answers(text: &str) -> Result<Vec<Answer>, usize> {
    from_result(lesson::parse_answers(text))
}

pub fn lesson_summaries() -> Vec<LessonSummary> {
    Released::from_model(&lesson::lesson_summaries().split_off(lesson::CORE.len()))
}

pub fn lesson_for_rule(rule: &str) -> Option<&'static str> {
    lesson::lesson_for_rule(rule)
}

pub fn base_lesson_name(name: &str) -> &str {
    lesson::base_lesson_name(name)
}

pub fn is_in_course(name: &str) -> bool {
    lesson::is_in_course(name)
}

pub fn search_index(lessons: &[Lesson], answers: &[Answer]) -> String {
    lesson::search_index(&lessons.to_vec().to_model(), &answers.to_vec().to_model())
}

pub fn search(index: &str, errors: &[KnownError], query: &str) -> Vec<Hit> {
    Released::from_model(&lesson::search(index, &errors.to_vec().to_model(), query))
}
