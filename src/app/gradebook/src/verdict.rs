//! The result of checking one submission. The grade book stores it, so that no later release changes it.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{AnswerKey, Entry, answer_key::right_choices};
use session::{
    homework::{Grade, Homework},
    provenance::RELEASE,
    sheet::{Outcome, Submission},
};

/// A message in English and Chinese.
pub type Message = [String; 2];

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Verdict {
    /// The release that checked the submission.
    pub release: String,
    pub status: Status,
    /// The result of homework that is intact. Many students have the same, so it is stored separately.
    #[serde(skip)]
    pub grade: Option<Arc<Grade>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Status {
    Counted(Box<Entry>),
    /// The homework is intact, but its answers can only be marked with the teacher's copy of the lesson.
    NeedsAnswerKey,
    /// Running a lab sheet's experiment again gave this other outcome.
    NotReproduced(Outcome),
    /// The homework's sessions can't be replayed, or give another result.
    Rejected(Message),
}

impl Verdict {
    fn new(status: Status, grade: Option<Arc<Grade>>) -> Self {
        Self {
            release: RELEASE.to_owned(),
            status,
            grade,
        }
    }

    /// `grade` is the result of [`Homework::grade`].
    pub fn of_homework(
        homework: &Homework,
        grade: Result<Grade, Message>,
        keys: &[AnswerKey],
    ) -> Self {
        match grade {
            Ok(grade) => {
                Self::new(Status::NeedsAnswerKey, Some(grade.into())).with_keys(homework, keys)
            }
            Err(reason) => Self::new(Status::Rejected(reason), None),
        }
    }

    /// Scores homework that was waiting for one of these keys. Any other verdict stays as it is.
    #[must_use]
    pub fn with_keys(mut self, homework: &Homework, keys: &[AnswerKey]) -> Self {
        if let (Status::NeedsAnswerKey, Some(grade)) = (&self.status, &self.grade)
            && let Some(right) = right_choices(homework, grade, keys)
        {
            let release = homework
                .recorded
                .as_ref()
                .map(|recorded| recorded.release.clone());
            self.status = Status::Counted(Box::new(Entry {
                recorded_by: release.filter(|release| *release != self.release),
                ..Entry::of_homework(homework, grade, right)
            }));
        }
        self
    }

    /// `rerun` is the outcome of running the experiment again, which only a sheet without
    /// [`Submission::other_release`] needs.
    pub fn of_sheet(sheet: &Submission, rerun: Option<Outcome>) -> Self {
        let status = match rerun.filter(|outcome| *outcome != sheet.outcome) {
            Some(outcome) => Status::NotReproduced(outcome),
            None => Status::Counted(Box::new(Entry {
                recorded_by: sheet.other_release().map(str::to_owned),
                ..Entry::of_sheet(sheet)
            })),
        };
        Self::new(status, None)
    }

    /// Returns the score, if the submission counts.
    pub fn entry(&self) -> Option<&Entry> {
        match &self.status {
            Status::Counted(entry) => Some(entry),
            _ => None,
        }
    }
}
