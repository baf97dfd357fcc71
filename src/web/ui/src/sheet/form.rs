//! What a student fills in, and how acts and measurements change it. A sheet once measured is kept
//! in the browser, as the text that is handed in.

use std::rc::Rc;

use yew::prelude::*;

use crate::{browser, work::WorkerMessage};
use session::sheet::{Handed, Outcome, Sheet};

/// Where the browser keeps the student's name, for all sheets.
const STUDENT: &str = "etcdscope.student";

/// A sheet being filled in.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Form {
    pub(super) sheet: Sheet,
    pub(super) name: String,
    /// For each measure that is asked, as it was typed.
    pub(super) predicted: Vec<String>,
    pub(super) explanation: String,
    /// What was done in its task, if it holds one.
    pub(super) attempt: String,
    /// Runs that are over, while it measures.
    pub(super) runs: Option<u64>,
    pub(super) outcome: Option<Outcome>,
    /// Whether the last attempt to measure failed.
    pub(super) failed: bool,
    /// Whether the link was copied, once that was asked.
    pub(super) copied: Option<bool>,
}

/// What changes it.
pub(super) enum Act {
    Name(String),
    Predict(usize, String),
    Explain(String),
    Begin,
    /// Measures what was done; nothing where that is too long.
    HandIn(Option<String>),
    Stop,
    Hear(WorkerMessage),
    Copied(bool),
    Anew,
}

fn key(sheet: Sheet) -> String {
    format!("etcdscope.sheet.{}", sheet.name())
}

impl Form {
    /// Keeps the student's name for the next sheet.
    pub(super) fn keep_name(&self) {
        browser::store(STUDENT, self.name.trim());
    }

    fn empty(sheet: Sheet) -> Self {
        Self {
            sheet,
            name: browser::stored(STUDENT).unwrap_or_default(),
            predicted: sheet.asked().map(|_| String::new()).collect(),
            explanation: String::new(),
            attempt: String::new(),
            runs: None,
            outcome: None,
            failed: false,
            copied: None,
        }
    }

    /// As the browser keeps it, else empty.
    pub(super) fn find(sheet: Sheet) -> Self {
        let empty = Self::empty(sheet);
        let kept = browser::stored(&key(sheet)).and_then(|text| Handed::read(&text).ok());
        let Some(kept) = kept.filter(|handed| handed.sheet == sheet) else {
            return empty;
        };
        Self {
            name: kept.name,
            predicted: kept.predicted.iter().map(u64::to_string).collect(),
            explanation: kept.explanation,
            attempt: kept.attempt,
            outcome: Some(kept.outcome),
            ..empty
        }
    }

    /// What is handed in, once it was measured.
    pub(super) fn handed(&self) -> Option<Handed> {
        let predicted = self.predicted.iter().map(|text| text.trim().parse().ok());
        Some(Handed {
            sheet: self.sheet,
            name: self.name.trim().to_owned(),
            predicted: predicted.collect::<Option<_>>()?,
            outcome: self.outcome.clone()?,
            attempt: self.attempt.clone(),
            explanation: self.explanation.clone(),
        })
    }

    fn keep(&self) {
        let text = self.handed().map(|handed| handed.to_string());
        browser::store(&key(self.sheet), &text.unwrap_or_default());
    }
}

impl Reducible for Form {
    type Action = Act;

    fn reduce(self: Rc<Self>, act: Act) -> Rc<Self> {
        let mut next = (*self).clone();
        next.copied = None;
        match act {
            Act::Name(text) => next.name = text,
            Act::Predict(place, text) => next.predicted[place] = text,
            Act::Explain(text) => next.explanation = text,
            Act::Begin => (next.runs, next.failed) = (Some(0), false),
            Act::HandIn(attempt) => {
                (next.runs, next.outcome) = (attempt.is_some().then_some(0), None);
                next.failed = attempt.is_none();
                next.attempt = attempt.unwrap_or_default();
            }
            Act::Stop => next.runs = None,
            Act::Hear(WorkerMessage::At(progress)) => next.runs = Some(progress.seeds),
            Act::Hear(WorkerMessage::Measured(outcome)) => {
                (next.runs, next.outcome) = (None, Some(outcome));
                next.keep_name();
            }
            Act::Hear(_) => (next.runs, next.failed) = (None, true),
            Act::Copied(yes) => next.copied = Some(yes),
            Act::Anew => next = Self::empty(self.sheet),
        }
        if (&next.outcome, &next.explanation) != (&self.outcome, &self.explanation) {
            next.keep();
        }
        Rc::new(next)
    }
}
