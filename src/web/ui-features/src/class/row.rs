//! One input of the grade book, with the result of checking it.

use std::{rc::Rc, sync::Arc};

use super::import::message;
use crate::i18n::FeatureStrings as _;
use gradebook::{AnswerKey, Entry, Input, Message, Status, Verdict};
use session::{
    homework::{Homework, is_homework},
    sheet::{Submission, SubmissionErrorKind},
};
use ui_base::i18n::Strings;
use units::StateHash;

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Work {
    Sheet(Submission),
    Homework(Homework),
    Unreadable(Message),
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Row {
    /// The row's number in the order of import, starting at 1.
    pub(super) number: usize,
    pub(super) input: Arc<Input>,
    pub(super) work: Rc<Work>,
    /// A hash of the submission that does not depend on how it was saved.
    pub(super) fingerprint: Option<u64>,
    /// The index of the first row with the same submission, if this is a later copy.
    pub(super) duplicate_of: Option<usize>,
    pub(super) verdict: Option<Arc<Verdict>>,
    /// Whether the check could not run. It is tried again after a reload.
    pub(super) has_check_failed: bool,
}

fn parse_work(input: &Input) -> Result<Work, Message> {
    let text = input.content.as_ref().map_err(Clone::clone)?;
    if is_homework(text) {
        return Homework::parse(text)
            .map(Work::Homework)
            .map_err(|error| message(|strings| strings.language.localize(&error)));
    }
    Submission::parse(text).map(Work::Sheet).map_err(|error| {
        message(|strings| match error.wrong {
            SubmissionErrorKind::NoSheet => strings.teaching().not_a_submission.to_owned(),
            _ => (strings.sheet().line_error)(error.line, &error.wrong),
        })
    })
}

impl Row {
    pub(super) fn new(number: usize, input: Arc<Input>, verdict: Option<Arc<Verdict>>) -> Self {
        let work = parse_work(&input).unwrap_or_else(Work::Unreadable);
        let canonical_text = match &work {
            Work::Sheet(sheet) => Some(format!("{sheet}{}", sheet.is_edited)),
            Work::Homework(homework) => Some(format!("{homework}{}", homework.is_edited)),
            Work::Unreadable(_) => None,
        };
        Self {
            number,
            fingerprint: canonical_text
                .map(|text| StateHash::new().bytes(text.as_bytes()).finish()),
            input,
            work: Rc::new(work),
            duplicate_of: None,
            verdict,
            has_check_failed: false,
        }
    }

    /// Gives the row the verdict that needs no replay, if there is one: the result that another release
    /// recorded, or the score that one of these keys allows.
    pub(super) fn settle(&mut self, keys: &[AnswerKey]) {
        let verdict = match (&*self.work, self.verdict.as_deref()) {
            _ if self.is_edited() => None,
            (Work::Homework(homework), Some(known)) if known.status == Status::NeedsAnswerKey => {
                Some(known.clone().with_keys(homework, keys))
            }
            (Work::Homework(homework), None) => homework
                .grade_of_other_release()
                .map(|recorded| Verdict::of_homework(homework, Ok(recorded.grade.clone()), keys)),
            (Work::Sheet(sheet), None) if sheet.other_release().is_some() => {
                Some(Verdict::of_sheet(sheet, None))
            }
            _ => None,
        };
        self.verdict = verdict.map(Arc::new).or_else(|| self.verdict.take());
    }

    pub(super) fn student(&self) -> &str {
        match &*self.work {
            Work::Sheet(submission) => &submission.name,
            Work::Homework(homework) => &homework.student,
            Work::Unreadable(_) => &self.input.student,
        }
    }

    pub(super) fn is_edited(&self) -> bool {
        match &*self.work {
            Work::Sheet(submission) => submission.is_edited,
            Work::Homework(homework) => homework.is_edited,
            Work::Unreadable(_) => false,
        }
    }

    /// Returns where the row came from: the file name or a number, and the label of a link.
    pub(super) fn source(&self, strings: &Strings) -> String {
        let Input {
            file_name, label, ..
        } = &*self.input;
        let origin = if file_name.is_empty() {
            (strings.teaching().pasted)(self.number)
        } else {
            file_name.clone()
        };
        if label.is_empty() {
            origin
        } else {
            format!("{origin}: {label}")
        }
    }

    /// Returns the score of a submission that counts. Of several copies, only the first does.
    pub(super) fn entry(&self) -> Option<&Entry> {
        let verdict = self.verdict.as_ref()?;
        verdict.entry().filter(|_| self.duplicate_of.is_none())
    }

    /// Whether the submission still has to be replayed.
    pub(super) fn is_pending(&self) -> bool {
        self.verdict.is_none()
            && self.fingerprint.is_some()
            && self.duplicate_of.is_none()
            && !self.has_check_failed
            && !self.is_edited()
    }
}
