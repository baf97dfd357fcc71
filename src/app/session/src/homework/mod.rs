//! Homework: a student's answers to a lesson's questions, together with the session in which the
//! student worked through the lesson.
//!
//! The text format is documented in `src/app/session/README.md`. Its checksum detects truncation and casual
//! edits. It is not a signature: anyone can compute it.

mod attempt;
mod format;
mod grade;
mod puzzle;
mod review;

pub use format::{HomeworkError, is_homework};
pub use grade::{Grade, ReplayError};
#[doc(hidden)]
pub use puzzle::puzzle_session;
#[doc(hidden)]
pub use review::Review;

use crate::{
    Session,
    play::LessonSource,
    script::{Script, Style},
};
use lesson::FIRST_EDITION;
use units::Micros;

/// The maximum simulated time of a session, summed over its branches. It bounds the cost of a replay.
const MAX_SIMULATED_TIME: Micros = Micros::from_secs(12 * 3_600);

/// A student's submission for one lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Homework {
    /// The name of a built-in lesson. `None` for a custom lesson, whose text is in the session.
    pub lesson: Option<String>,
    pub student: String,
    /// The zero-based step and choice of each answer, in step order. Choices are counted as in the
    /// lesson file, where the correct one is first.
    pub answers: Vec<(usize, usize)>,
    /// The student's session, as a script.
    pub script: String,
    /// Whether the text was changed after the app saved it.
    pub is_edited: bool,
}

impl Homework {
    /// The maximum size of a submission's text.
    pub const MAX_BYTES: usize = 1_000_000;

    /// Creates the submission for a lesson's session. Returns `None` if the session does not belong
    /// to a lesson, or exceeds the size or time limit.
    pub fn new(session: &Session, student: &str, answers: Vec<(usize, usize)>) -> Option<Self> {
        let saved = session.to_script().filter(is_within_time_limit)?;
        let homework = Self {
            lesson: match session.lesson()? {
                LessonSource::Course(name) => Some(name),
                LessonSource::Own(_) => None,
            },
            student: student.replace(char::is_control, " ").trim().to_owned(),
            answers,
            script: saved.to_text(Style::Readable),
            is_edited: false,
        };
        (homework.to_string().len() <= Self::MAX_BYTES).then_some(homework)
    }

    /// Returns the edition of the lesson that the student worked through.
    pub fn edition(&self) -> u32 {
        Script::parse(&self.script).map_or(FIRST_EDITION, |script| script.lesson_edition())
    }

    /// Returns the choice that the student made in a step.
    pub fn answer(&self, step: usize) -> Option<usize> {
        let answer = self.answers.iter().find(|(answered, _)| *answered == step);
        answer.map(|(_, choice)| *choice)
    }
}

fn is_within_time_limit(script: &Script) -> bool {
    let durations = script.branches.iter().map(|branch| {
        let start = branch.fork.map_or(Micros::ZERO, |fork| fork.at.place.time);
        branch.end.time.since(start).0
    });
    durations.fold(0, u64::saturating_add) <= MAX_SIMULATED_TIME.0
}
