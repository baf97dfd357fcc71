//! The grade book's rows, and their copy in browser storage.
//!
//! A submission is checked once. Its verdict is stored with it, and is never computed again.

use std::{rc::Rc, sync::Arc};

use yew::prelude::*;

use super::row::{Row, Work};
use gradebook::{AnswerKey, GradeBook, Input, StoredBook, Verdict};
use ui_base::{
    i18n::Strings,
    platform::{storage::Key, work::WorkerMessage},
};

pub(super) const MAX_ROWS: usize = 5_000;

/// Saving a large class after each check would take longer than the checks.
const CHECKS_PER_SAVE: usize = 100;

/// Why the rows will not survive a reload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SaveError {
    StorageFull,
    /// The stored grade book is damaged or has a later version, so it must not be overwritten.
    Unreadable,
}

/// All inputs, in the order of import.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Rows {
    pub(super) all: Vec<Row>,
    /// Oldest first.
    keys: Vec<AnswerKey>,
    /// Increases when a check in progress is abandoned, so that its result is ignored.
    pub(super) generation: u64,
    /// The number of inputs that the last import left out because the table was full.
    pub(super) over_limit: usize,
    pub(super) save_error: Option<SaveError>,
}

pub(super) enum RowsAction {
    Add(Vec<Input>),
    /// Removes the row with this number.
    Remove(usize),
    RemoveAll,
    /// The worker's message about the first pending row, with the generation that started the worker.
    Checked(u64, WorkerMessage),
}

/// Adds the submissions that another browser has stored, with their scores, except those that are here.
/// Returns their number.
pub(crate) fn merge_stored_submissions(json: &str) -> usize {
    let (mut rows, mut other) = (Rows::load(), StoredBook::parse(json).unwrap_or_default());
    let before = rows.all.len();
    other
        .inputs
        .retain(|(input, _)| !rows.all.iter().any(|row| row.input == *input));
    other.keys.retain(|key| !rows.keys.contains(key));
    rows.keys.splice(..0, other.keys);
    rows.add(other.inputs);
    rows.save();
    rows.all.len() - before
}

/// Keeps the right answers of a new assignment. Returns `false` if they will not survive a reload.
pub(crate) fn store_answer_key(key: AnswerKey) -> bool {
    let mut rows = Rows::load();
    rows.add_key(key);
    rows.save();
    rows.save_error.is_none()
}

impl Rows {
    pub(super) fn load() -> Self {
        let mut rows = Self::default();
        rows.follow_storage();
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
        GradeBook::new(self.all.iter().filter_map(Row::entry).cloned().collect())
    }

    fn save(&mut self) {
        for row in &mut self.all {
            row.settle(&self.keys);
        }
        if self.save_error == Some(SaveError::Unreadable) {
            return;
        }
        let book = StoredBook {
            inputs: Vec::from_iter(
                self.all
                    .iter()
                    .map(|row| (row.input.clone(), row.verdict.clone())),
            ),
            keys: self.keys.clone(),
        };
        let is_saved = Key::Submissions.set_persistently(&book.to_text());
        self.save_error = (!is_saved).then_some(SaveError::StorageFull);
    }

    /// Takes over what another browser tab has stored since this one loaded the table, so that saving does
    /// not overwrite it.
    fn follow_storage(&mut self) {
        let Some(StoredBook { mut inputs, keys }) = StoredBook::parse(&Key::Submissions.text())
        else {
            self.save_error = Some(SaveError::Unreadable);
            return;
        };
        self.keys = keys;
        let mut pairs = self.all.iter().zip(&inputs);
        if inputs.len() < self.all.len() || pairs.any(|(row, (input, _))| row.input != *input) {
            (self.all, self.generation) = (Vec::new(), self.generation + 1);
        }
        let (added, pending) = (inputs.split_off(self.all.len()), self.next_pending_index());
        for (row, (_, verdict)) in self.all.iter_mut().zip(inputs) {
            row.verdict = verdict.or_else(|| row.verdict.take());
        }
        self.generation += u64::from(pending != self.next_pending_index());
        if !added.is_empty() {
            self.add(added);
        }
    }

    pub(super) fn add(&mut self, inputs: Vec<(Arc<Input>, Option<Arc<Verdict>>)>) {
        let room = MAX_ROWS.saturating_sub(self.all.len());
        self.over_limit = inputs.len().saturating_sub(room);
        for (input, verdict) in inputs.into_iter().take(room) {
            let number = self.all.last().map_or(0, |row| row.number) + 1;
            self.push(Row::new(number, input, verdict));
        }
    }

    fn add_key(&mut self, key: AnswerKey) {
        self.keys.retain(|other| *other != key);
        self.keys.push(key);
    }

    /// Adds submissions, and takes the answer key from each of the teacher's lesson files.
    fn import(&mut self, inputs: Vec<Input>) {
        let mut submissions = Vec::new();
        for input in inputs {
            match input
                .content
                .as_deref()
                .ok()
                .and_then(AnswerKey::from_lesson_text)
            {
                Some(key) => self.add_key(key),
                None => submissions.push((Arc::new(input), None)),
            }
        }
        self.add(submissions);
    }

    fn push(&mut self, mut row: Row) {
        row.duplicate_of = row.fingerprint.and_then(|_| {
            self.all
                .iter()
                .position(|earlier| earlier.fingerprint == row.fingerprint)
        });
        // A copy keeps the score if the first is removed.
        if let Some(first) = row.duplicate_of.filter(|_| row.verdict.is_none()) {
            row.verdict.clone_from(&self.all[first].verdict);
        }
        row.settle(&self.keys);
        self.all.push(row);
    }

    fn retain(&mut self, keeps: impl Fn(&Row) -> bool) {
        for row in std::mem::take(&mut self.all).into_iter().filter(keeps) {
            self.push(row);
        }
        (self.generation, self.over_limit) = (self.generation + 1, 0);
    }

    pub(super) fn next_pending_index(&self) -> Option<usize> {
        self.all.iter().position(Row::is_pending)
    }

    pub(super) fn record_check(&mut self, index: usize, result: WorkerMessage) {
        let verdict = Arc::new(match (result, &*self.all[index].work) {
            (WorkerMessage::Measured(rerun), Work::Sheet(sheet)) => {
                Verdict::of_sheet(sheet, Some(rerun))
            }
            (WorkerMessage::Graded(grade), Work::Homework(homework)) => {
                Verdict::of_homework(homework, grade.map(|grade| *grade), &self.keys)
            }
            _ => {
                // The worker may have crashed, so the next row gets a new one.
                self.generation += 1;
                self.all[index].has_check_failed = true;
                return;
            }
        });
        let fingerprint = self.all[index].fingerprint;
        for row in self
            .all
            .iter_mut()
            .filter(|row| row.fingerprint == fingerprint)
        {
            row.verdict = Some(verdict.clone());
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
                next.follow_storage();
                next.import(inputs);
            }
            RowsAction::Remove(number) => {
                let removed = self.all.iter().find(|row| row.number == number);
                next.follow_storage();
                next.retain(|row| {
                    row.number != number || removed.is_none_or(|removed| removed.input != row.input)
                });
            }
            RowsAction::RemoveAll => {
                next.follow_storage();
                next.retain(|_| false);
                next.save_error = None;
            }
            RowsAction::Checked(generation, result) => {
                let Some(index) = self
                    .next_pending_index()
                    .filter(|_| generation == self.generation)
                else {
                    return self;
                };
                next.record_check(index, result);
                if next.next_pending_index().is_some() && (index + 1) % CHECKS_PER_SAVE != 0 {
                    return Rc::new(next);
                }
                next.follow_storage();
            }
        }
        next.save();
        Rc::new(next)
    }
}
