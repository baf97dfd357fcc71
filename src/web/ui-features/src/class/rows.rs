//! The grade book's inputs, one row for each, and their copy in browser storage.
//!
//! Only the inputs are stored, as JSON: `[1, [FILE, LABEL, NAME, TEXT], [FILE, LABEL, NAME, ENGLISH, CHINESE], …]`,
//! where the longer form is an input that could not be read. They are checked again after a reload.

use std::{cell::RefCell, rc::Rc};

use serde_json::Value;
use yew::prelude::*;

use super::import::{Input, Message, message};
use crate::i18n::FeatureStrings as _;
use gradebook::{Entry, GradeBook};
use lesson::{Lesson, Text};
use session::{
    homework::{Homework, is_homework},
    sheet::{Outcome, Submission, SubmissionErrorKind},
};
use ui_base::{
    i18n::Strings,
    name_map::NameMap,
    platform::{storage::Key, work::WorkerMessage},
};
use units::StateHash;

const STORAGE_VERSION: u64 = 1;

pub(super) const MAX_ROWS: usize = 5_000;

thread_local! {
    /// The finished checks by fingerprint, so that returning to the page does not repeat them.
    static RESULTS: RefCell<NameMap<Check>> = RefCell::default();
}

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Work {
    Sheet(Submission),
    Homework(Homework),
    Unreadable(Message),
}

/// The state of the replay that verifies a submission.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum Check {
    #[default]
    Pending,
    /// The results of rerunning a lab sheet's experiment.
    Measured(Outcome),
    Graded(Rc<GradedLesson>),
    Failed(Message),
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct GradedLesson {
    pub(super) lesson: Rc<Lesson>,
    /// A hash of the lesson's name and text. Homework is grouped by it.
    pub(super) id: u64,
    pub(super) steps_done: usize,
    done_flags: Vec<bool>,
    pub(super) entry: Entry,
    goals: Vec<bool>,
}

impl GradedLesson {
    /// Returns the goals of the task that the student left unsolved, and whether each is met.
    pub(super) fn open_goals(&self) -> impl Iterator<Item = (&Text, &bool)> {
        let step = self
            .lesson
            .steps
            .get(self.steps_done)
            .filter(|_| self.goals.contains(&false));
        let texts = step
            .into_iter()
            .flat_map(|step| &step.task)
            .flat_map(|task| &task.goals);
        texts
            .zip(&self.goals)
            .filter(|(text, _)| !text.en.is_empty())
    }

    /// The released count of solved tasks, which includes those before the session's own.
    pub(super) fn tasks_reached_and_solved(&self) -> usize {
        let tasks = self
            .done_flags
            .iter()
            .skip(self.lesson.guided_steps().len());
        tasks.filter(|is_done| **is_done).count()
    }

    pub(super) fn task_count(&self) -> usize {
        self.lesson.steps.len() - self.lesson.guided_steps().len()
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Row {
    /// The row's number in the order of import, starting at 1.
    pub(super) number: usize,
    pub(super) input: Rc<Input>,
    pub(super) work: Rc<Work>,
    /// A hash of the submission that does not depend on how it was saved.
    fingerprint: Option<u64>,
    /// The index of the first row with the same submission, if this is a later copy.
    pub(super) duplicate_of: Option<usize>,
    pub(super) check: Check,
}

fn parse_work(input: &Input) -> Work {
    let parsed = input
        .content
        .as_ref()
        .map_err(Clone::clone)
        .and_then(|text| {
            if is_homework(text) {
                let homework = Homework::parse(text);
                return homework
                    .map(Work::Homework)
                    .map_err(|error| message(|strings| strings.language.localize(&error)));
            }
            Submission::parse(text).map(Work::Sheet).map_err(|error| {
                message(|strings| match error.wrong {
                    SubmissionErrorKind::NoSheet => strings.teaching().not_a_submission.to_owned(),
                    _ => (strings.sheet().line_error)(error.line, &error.wrong),
                })
            })
        });
    parsed.unwrap_or_else(Work::Unreadable)
}

impl Row {
    pub(super) fn new(number: usize, input: Input) -> Self {
        let work = parse_work(&input);
        let canonical_text = match &work {
            Work::Sheet(submission) => Some(submission.to_string()),
            Work::Homework(homework) => Some(format!("{homework}{}", homework.is_edited)),
            Work::Unreadable(_) => None,
        };
        let fingerprint =
            canonical_text.map(|text| StateHash::new().bytes(text.as_bytes()).finish());
        let known = fingerprint
            .and_then(|key| RESULTS.with_borrow(|results| results.get(&key.to_string()).cloned()));
        Self {
            number,
            fingerprint,
            input: Rc::new(input),
            work: Rc::new(work),
            duplicate_of: None,
            check: known.unwrap_or_default(),
        }
    }

    pub(super) fn student(&self) -> &str {
        match &*self.work {
            Work::Sheet(submission) => &submission.name,
            Work::Homework(homework) => &homework.student,
            Work::Unreadable(_) => &self.input.student,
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

    /// Returns the score of a submission that counts.
    pub(super) fn entry(&self) -> Option<Entry> {
        match (&*self.work, &self.check) {
            _ if self.is_verified() != Some(true) => None,
            (Work::Sheet(submission), _) => Some(Entry::of_sheet(submission)),
            (_, Check::Graded(graded)) => Some(graded.entry.clone()),
            _ => None,
        }
    }

    /// Returns whether the submission is readable, is the first copy, and was reproduced. Returns
    /// `None` while it is being checked.
    pub(super) fn is_verified(&self) -> Option<bool> {
        match (&*self.work, &self.check) {
            _ if self.duplicate_of.is_some() => Some(false),
            (Work::Unreadable(_), _) | (_, Check::Failed(_)) => Some(false),
            (_, Check::Pending) => None,
            (Work::Sheet(submission), check) => {
                Some(matches!(check, Check::Measured(found) if *found == submission.outcome))
            }
            (Work::Homework(homework), _) => Some(!homework.is_edited),
        }
    }
}

/// All inputs, in the order of import.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Rows {
    pub(super) all: Vec<Row>,
    /// Increases when a check in progress is abandoned, so that its result is ignored.
    pub(super) generation: u64,
    /// The number of inputs that the last import left out because the table was full.
    pub(super) over_limit: usize,
    pub(super) is_unsaved: bool,
}

pub(super) enum RowsAction {
    Add(Vec<Input>),
    /// Removes the row with this number.
    Remove(usize),
    RemoveAll,
    /// The worker's message about the first pending row, with the generation that started the worker.
    Checked(u64, WorkerMessage),
}

/// Adds the submissions that another browser has stored, except those that are here. Returns their number.
pub(crate) fn merge_stored_submissions(json: &str) -> usize {
    let (mut rows, mut inputs) = (Rows::load(), parse_inputs(json));
    inputs.retain(|input| !rows.all.iter().any(|row| *row.input == *input));
    let before = rows.all.len();
    rows.add(inputs);
    rows.save();
    rows.all.len() - before
}

fn stored_inputs() -> Vec<Input> {
    parse_inputs(&Key::Submissions.text())
}

fn parse_inputs(json: &str) -> Vec<Input> {
    let json = serde_json::from_str::<Value>(json).unwrap_or_default();
    let inputs = json.as_array().into_iter().flatten().filter_map(|input| {
        let mut fields = input
            .as_array()?
            .iter()
            .filter_map(|field| Some(field.as_str()?.to_owned()));
        let (file_name, label, student, first) = (
            fields.next()?,
            fields.next()?,
            fields.next()?,
            fields.next()?,
        );
        let content = match fields.next() {
            Some(chinese) => Err([first, chinese]),
            None => Ok(first),
        };
        Some(Input {
            file_name,
            label,
            student,
            content,
        })
    });
    inputs.collect()
}

impl Rows {
    pub(super) fn load() -> Self {
        let mut rows = Self::default();
        rows.add(stored_inputs());
        rows
    }

    /// Returns why the last input is unreadable, if it was pasted.
    pub(super) fn last_pasted_problem(&self, strings: &Strings) -> Option<String> {
        let row = self
            .all
            .last()
            .filter(|row| row.input.file_name.is_empty())?;
        let Work::Unreadable(reason) = &*row.work else {
            return None;
        };
        let language = usize::from(strings.language == ui_base::i18n::Language::Zh);
        Some(format!("{}: {}", row.source(strings), reason[language]))
    }

    pub(super) fn grade_book(&self) -> GradeBook {
        GradeBook::new(self.all.iter().filter_map(Row::entry).collect())
    }

    fn save(&mut self) {
        let inputs = self.all.iter().map(|row| {
            let content = row
                .input
                .content
                .as_ref()
                .map_or_else(|message| &message[..], std::slice::from_ref);
            [&row.input.file_name, &row.input.label, &row.input.student]
                .into_iter()
                .chain(content)
                .cloned()
                .collect::<Value>()
        });
        let json: Value = [STORAGE_VERSION.into()].into_iter().chain(inputs).collect();
        self.is_unsaved = !Key::Submissions.set_persistently(&json.to_string());
    }

    /// Adds what another browser tab has stored since this one loaded the table, so that saving
    /// does not overwrite it.
    fn add_inputs_from_other_tabs(&mut self) {
        let stored = stored_inputs();
        let is_prefix = self
            .all
            .iter()
            .zip(&stored)
            .all(|(row, input)| *row.input == *input);
        if is_prefix && stored.len() >= self.all.len() {
            self.add(stored.into_iter().skip(self.all.len()).collect());
        } else {
            *self = Self {
                generation: self.generation + 1,
                ..Self::load()
            };
        }
    }

    pub(super) fn add(&mut self, inputs: Vec<Input>) {
        let room = MAX_ROWS.saturating_sub(self.all.len());
        self.over_limit = inputs.len().saturating_sub(room);
        for input in inputs.into_iter().take(room) {
            let number = self.all.last().map_or(0, |row| row.number) + 1;
            self.push(Row::new(number, input));
        }
    }

    fn push(&mut self, mut row: Row) {
        row.duplicate_of = row.fingerprint.and_then(|_| {
            self.all
                .iter()
                .position(|earlier| earlier.fingerprint == row.fingerprint)
        });
        self.all.push(row);
    }

    fn retain(&mut self, keeps: impl Fn(&Row) -> bool) {
        for row in std::mem::take(&mut self.all).into_iter().filter(keeps) {
            self.push(row);
        }
        (self.generation, self.over_limit) = (self.generation + 1, 0);
        self.save();
    }

    pub(super) fn next_pending_index(&self) -> Option<usize> {
        self.all.iter().position(|row| row.is_verified().is_none())
    }

    fn record_check(&mut self, index: usize, result: WorkerMessage) {
        let failed = || {
            Check::Failed(message(|strings| {
                strings.teaching().check_failed.to_owned()
            }))
        };
        self.all[index].check = match (result, &*self.all[index].work) {
            (WorkerMessage::Measured(outcome), _) => Check::Measured(outcome),
            (WorkerMessage::Graded(Err(reason)), _) => Check::Failed(reason),
            (WorkerMessage::Graded(Ok((grade, goals, tasks))), Work::Homework(homework)) => {
                let name = homework.lesson.as_deref().unwrap_or_default();
                let id = StateHash::new()
                    .bytes(name.as_bytes())
                    .bytes(grade.lesson_text.as_bytes())
                    .finish();
                let parsed = self.all.iter().find_map(|row| match &row.check {
                    Check::Graded(graded) if graded.id == id => Some(graded.lesson.clone()),
                    _ => None,
                });
                let lesson =
                    parsed.or_else(|| homework.lesson_model(&grade.lesson_text).map(Rc::new));
                lesson.map_or_else(failed, |lesson| {
                    let entry = Entry::of_homework(homework, &lesson, &grade.steps_done, &tasks);
                    Check::Graded(Rc::new(GradedLesson {
                        steps_done: entry.steps.done,
                        done_flags: grade.steps_done,
                        entry,
                        lesson,
                        id,
                        goals,
                    }))
                })
            }
            _ => {
                // The worker may have crashed, so the next row gets a new one.
                self.generation += 1;
                failed()
            }
        };
        let Row {
            fingerprint, check, ..
        } = &self.all[index];
        if let Some(key) = fingerprint.filter(|_| !matches!(check, Check::Failed(_))) {
            RESULTS.with_borrow_mut(|results| results.entry(&key.to_string()).clone_from(check));
        }
    }
}

impl Reducible for Rows {
    type Action = RowsAction;

    fn reduce(self: Rc<Self>, action: RowsAction) -> Rc<Self> {
        if matches!(action, RowsAction::Checked(_, WorkerMessage::InProgress(_))) {
            return self;
        }
        let mut next = (*self).clone();
        match action {
            RowsAction::Add(inputs) => {
                next.add_inputs_from_other_tabs();
                next.add(inputs);
                next.save();
            }
            RowsAction::Remove(number) => {
                let removed = next
                    .all
                    .iter()
                    .find(|row| row.number == number)
                    .map(|row| row.input.clone());
                next.add_inputs_from_other_tabs();
                next.retain(|row| row.number != number || Some(&row.input) != removed.as_ref());
            }
            RowsAction::RemoveAll => next.retain(|_| false),
            RowsAction::Checked(generation, result) => {
                if let Some(index) = next
                    .next_pending_index()
                    .filter(|_| generation == next.generation)
                {
                    next.record_check(index, result);
                }
            }
        }
        Rc::new(next)
    }
}
