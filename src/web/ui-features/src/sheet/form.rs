//! The state of a lab sheet form, and the reducer that applies user actions and worker results to
//! it. Once a sheet has been measured, it is saved in browser storage in the submission format.

use std::rc::Rc;

use yew::prelude::*;

use session::{
    provenance::{FIRST_RELEASE, RELEASE},
    sheet::{Outcome, Sheet, Submission},
};
use ui_base::platform::{storage::Key, work::WorkerMessage};

/// The state of a lab sheet that a student is filling in.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct SheetForm {
    pub(super) sheet: Sheet,
    pub(super) name: String,
    pub(super) student_id: String,
    /// The text of the prediction field for each measure that the student must predict.
    pub(super) predicted: Vec<String>,
    pub(super) explanation: String,
    /// The script of the student's attempt at the challenge. Empty if there is none.
    pub(super) attempt: String,
    /// The number of finished runs, or `None` if no measurement is in progress.
    pub(super) completed_runs: Option<u64>,
    pub(super) outcome: Option<Outcome>,
    /// The release that measured the outcome.
    release: String,
    /// Whether the last measurement failed.
    pub(super) failed: bool,
}

/// An action that updates a lab sheet form.
pub(super) enum FormAction {
    Name(String),
    StudentId(String),
    Predict(usize, String),
    Explain(String),
    Begin,
    /// Submits the script of a challenge attempt for grading. `None` means that the attempt is too
    /// long.
    Submit(Option<String>),
    Stop,
    WorkerEvent(WorkerMessage),
    Reset,
}

impl SheetForm {
    /// Saves the student's name in browser storage, to prefill other lab sheets.
    pub(super) fn save_student_name(&self) {
        Key::StudentName.set(self.name.trim());
    }

    fn empty(sheet: Sheet) -> Self {
        Self {
            sheet,
            name: Key::StudentName.text(),
            student_id: Key::StudentId.text(),
            release: RELEASE.to_owned(),
            predicted: sheet.predicted_measures().map(|_| String::new()).collect(),
            explanation: String::new(),
            attempt: String::new(),
            completed_runs: None,
            outcome: None,
            failed: false,
        }
    }

    /// Loads the saved form from browser storage, or returns an empty form.
    pub(super) fn load(sheet: Sheet) -> Self {
        let empty = Self::empty(sheet);
        let saved = Key::Sheet(&sheet.name())
            .get()
            .and_then(|text| Submission::parse(&text).ok());
        let Some(saved) = saved.filter(|submission| submission.sheet == sheet) else {
            return empty;
        };
        Self {
            name: saved.name,
            student_id: match saved.student_id.is_empty() {
                true => Key::StudentId.text(),
                false => saved.student_id,
            },
            release: saved.release.unwrap_or_else(|| FIRST_RELEASE.to_owned()),
            predicted: saved.predicted.iter().map(u64::to_string).collect(),
            explanation: saved.explanation,
            attempt: saved.attempt,
            outcome: Some(saved.outcome),
            ..empty
        }
    }

    /// Returns the submission, or `None` if the sheet has not been measured or a prediction is not
    /// a number.
    pub(super) fn to_submission(&self) -> Option<Submission> {
        let predicted = self.predicted.iter().map(|text| text.trim().parse().ok());
        Some(Submission {
            sheet: self.sheet,
            name: self.name.trim().to_owned(),
            student_id: self.student_id.trim().to_owned(),
            release: Some(self.release.clone()),
            is_edited: false,
            predicted: predicted.collect::<Option<_>>()?,
            outcome: self.outcome.clone()?,
            attempt: self.attempt.clone(),
            explanation: self.explanation.clone(),
        })
    }

    fn save(&self) {
        let text = self
            .to_submission()
            .map(|submission| submission.to_string());
        Key::Sheet(&self.sheet.name()).set(&text.unwrap_or_default());
    }
}

impl Reducible for SheetForm {
    type Action = FormAction;

    fn reduce(self: Rc<Self>, action: FormAction) -> Rc<Self> {
        let mut next = (*self).clone();
        match action {
            FormAction::Name(text) => next.name = text,
            FormAction::StudentId(text) => {
                Key::StudentId.set(text.trim());
                next.student_id = text;
            }
            FormAction::Predict(index, text) => next.predicted[index] = text,
            FormAction::Explain(text) => next.explanation = text,
            FormAction::Begin => (next.completed_runs, next.failed) = (Some(0), false),
            FormAction::Submit(attempt) => {
                (next.completed_runs, next.outcome) = (attempt.is_some().then_some(0), None);
                next.failed = attempt.is_none();
                next.attempt = attempt.unwrap_or_default();
            }
            FormAction::Stop => next.completed_runs = None,
            FormAction::WorkerEvent(WorkerMessage::InProgress(progress)) => {
                next.completed_runs = Some(progress.seeds);
            }
            FormAction::WorkerEvent(WorkerMessage::Measured(outcome)) => {
                (next.completed_runs, next.outcome) = (None, Some(outcome));
                RELEASE.clone_into(&mut next.release);
                next.save_student_name();
            }
            FormAction::WorkerEvent(_) => (next.completed_runs, next.failed) = (None, true),
            FormAction::Reset => next = Self::empty(self.sheet),
        }
        if next.to_submission() != self.to_submission() {
            next.save();
        }
        Rc::new(next)
    }
}
