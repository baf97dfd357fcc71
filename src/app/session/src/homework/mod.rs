//! Homework: a student's answers to a lesson's questions, the sessions in which the student worked, and
//! their result. The guided steps have one session, and each task has another.
//!
//! The text format is documented in `src/app/session/README.md`.

mod assignment;
pub(crate) mod format;
pub(crate) mod grade;
mod limits;
pub(crate) mod puzzle;
mod replay;
mod review;

pub use assignment::AssignmentId;
pub use format::{HomeworkError, is_homework};
pub use grade::{AskedQuestion, Grade};
pub use limits::{is_within_size_limit, script_to_hand_in, without_last_command};
pub use puzzle::puzzle_session;
pub use replay::ReplayError;
pub use review::Review;

use crate::{
    Session,
    play::{CUSTOM_LESSON_FILE, LessonSource},
    provenance::RELEASE,
};
use lesson::Lesson;

/// A student's submission for one lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Homework {
    /// The name of a built-in lesson. `None` for a custom lesson, whose text is in the sessions.
    pub lesson: Option<String>,
    /// Selects the grading key of homework that holds no result. See [`crate::stored::homework`].
    pub edition: Option<u32>,
    /// `None` if the student's link had no ID.
    pub assignment: Option<AssignmentId>,
    pub student: String,
    /// The ID that the student's school uses. Empty if the student gave none.
    pub student_id: String,
    /// Honest sessions can be identical, so only this random ID shows that one attempt was saved under two
    /// names.
    pub attempt_id: Option<u64>,
    /// The number of hints used.
    pub hints: Option<usize>,
    /// The Unix time in seconds, by the student's clock.
    pub handed_in: Option<u64>,
    /// The zero-based step and choice of each answer, in step order. Choices are counted as in the lesson's
    /// text.
    pub answers: Vec<(usize, usize)>,
    /// The student's sessions.
    pub scripts: Vec<String>,
    /// `None` in homework of an earlier format.
    pub recorded: Option<RecordedGrade>,
    /// Whether the text was changed after the app saved it.
    pub is_edited: bool,
}

/// The result that the student was shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedGrade {
    /// The release that computed it.
    pub release: String,
    pub grade: Grade,
}

impl Homework {
    /// The maximum size of a submission's sessions, as text.
    pub const MAX_BYTES: usize = 1_000_000;

    /// Grades a student's sessions, and returns their submission without the student's details. A custom
    /// lesson is read from the sessions instead of `built_in`. Returns `None` if the sessions do not belong
    /// to a lesson, or one exceeds the time limit.
    pub fn new(sessions: &[Session], built_in: &Lesson) -> Option<Self> {
        let first = sessions.first()?;
        let (name, grade) = match first.lesson()? {
            LessonSource::Course(name) => (Some(name), Grade::of(sessions, built_in)?),
            LessonSource::Own(text) => {
                let own = lesson::parse(CUSTOM_LESSON_FILE, &text).ok()?;
                (None, Grade::of(sessions, &own)?)
            }
        };
        Some(Self {
            lesson: name,
            scripts: sessions
                .iter()
                .map(script_to_hand_in)
                .collect::<Option<_>>()?,
            recorded: Some(RecordedGrade {
                release: RELEASE.to_owned(),
                grade,
            }),
            ..Self::default()
        })
    }

    /// Sets the student's name and ID, as they were typed.
    #[must_use]
    pub fn signed(self, name: &str, id: &str) -> Self {
        Self {
            student: single_line(name),
            student_id: single_line(id),
            ..self
        }
    }

    /// Returns the choice that the student made in a step.
    pub fn answer(&self, step: usize) -> Option<usize> {
        let answer = self.answers.iter().find(|(answered, _)| *answered == step);
        answer.map(|(_, choice)| *choice)
    }

    /// Returns the result that another release recorded. This release cannot check it by replay.
    pub fn grade_of_other_release(&self) -> Option<&RecordedGrade> {
        self.recorded
            .as_ref()
            .filter(|recorded| recorded.release != RELEASE)
    }

    /// Returns the student's name in a form that ignores case and spaces.
    fn normalized_name(&self) -> String {
        self.student.to_lowercase().split_whitespace().collect()
    }

    /// Returns the other names under which this attempt appears in `all`.
    pub fn other_names<'a>(&self, all: impl IntoIterator<Item = &'a Self>) -> Vec<&'a str> {
        let (id, mut names) = (self.attempt_id, Vec::new());
        for other in all
            .into_iter()
            .filter(|other| id.is_some() && other.attempt_id == id)
        {
            if other.normalized_name() != self.normalized_name()
                && !names.contains(&other.student.as_str())
            {
                names.push(&other.student);
            }
        }
        names
    }
}

fn single_line(text: &str) -> String {
    text.replace(char::is_control, " ").trim().to_owned()
}
