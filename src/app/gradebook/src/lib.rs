//! The grade book that the app and the CLI share: one row per student, and one score per assignment.
//!
//! The caller replays each submission and makes a [`Verdict`], which has an [`Entry`] if the submission
//! counts. The table depends only on the set of entries, not on their order or on the names of their files.

mod answer_key;
mod columns;
mod csv;
mod entry;
mod roster;
mod stored;
#[cfg(test)]
mod tests;
mod verdict;

pub use self::csv::{format_time, write_csv};
pub use answer_key::AnswerKey;
pub use entry::{Assignment, Count, Entry, ScoreWarning, sheet_title};
pub use roster::{NameWarning, student_key};
pub use stored::{Input, StoredBook};
pub use verdict::{Message, Status, Verdict};

use std::cmp::Reverse;

use roster::Roster;
use units::Arrange;

/// A student's result in one assignment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The submission that counts: the one with the most points.
    pub best: Entry,
    /// The number of different submissions.
    pub attempts: usize,
    /// The most hints that any of them reports.
    pub hints: Option<usize>,
    /// The other students who handed in the same attempt. It does not change anyone's score.
    pub shared_with: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Student {
    pub name: String,
    /// Empty if the student gave none.
    pub id: String,
    /// See [`GradeBook::key_of`].
    pub key: String,
    /// One for each assignment. `None` if the student handed in nothing that counts.
    pub cells: Vec<Option<Cell>>,
}

impl Student {
    pub fn points(&self) -> usize {
        let cells = self.cells.iter().flatten();
        cells.map(|cell| cell.best.points).sum()
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GradeBook {
    /// Sorted by English title.
    pub assignments: Vec<Assignment>,
    /// Sorted by the code points of their keys.
    pub students: Vec<Student>,
    /// Each assignment's ID with that of its column, sorted.
    column_ids: Vec<(u64, u64)>,
    roster: Roster,
}

impl GradeBook {
    pub fn new(entries: Vec<Entry>) -> Self {
        let (mut assignments, column_ids) = columns::find_columns(&entries);
        assignments.arrange_by(|a, b| (&a.title.en, a.id).cmp(&(&b.title.en, b.id)));
        let mut book = Self {
            assignments,
            column_ids,
            ..Self::default()
        };
        book.roster = Roster::new(&entries, &|entry| book.column_of(entry));
        let mut keyed: Vec<(String, Entry)> = entries
            .into_iter()
            .map(|entry| (book.key_of(&entry), entry))
            .collect();
        keyed.arrange_by(|(a_key, a), (b_key, b)| (a_key, rank(a)).cmp(&(b_key, rank(b))));
        let mut by_attempt: Vec<&(String, Entry)> = keyed
            .iter()
            .filter(|(_, entry)| entry.attempt_id.is_some())
            .collect();
        by_attempt.arrange_by_key(|(_, entry)| entry.attempt_id);
        let student = |own: &[(String, Entry)]| Student {
            name: own[0].1.student.clone(),
            id: own
                .iter()
                .map(|(_, entry)| &entry.student_id)
                .max()
                .cloned()
                .unwrap_or_default(),
            key: own[0].0.clone(),
            cells: book
                .assignments
                .iter()
                .map(|column| {
                    cell(
                        own,
                        &|entry| book.column_of(entry) == column.id,
                        &by_attempt,
                    )
                })
                .collect(),
        };
        let students = keyed.chunk_by(|a, b| a.0 == b.0).map(student).collect();
        Self { students, ..book }
    }

    /// Returns the ID of the column that an entry belongs to.
    pub fn column_of(&self, entry: &Entry) -> u64 {
        let found = self
            .column_ids
            .binary_search_by_key(&entry.assignment.id, |(id, _)| *id);
        found.map_or(entry.assignment.id, |index| self.column_ids[index].1)
    }

    /// Identifies an entry's student, by name. Students who share a name are told apart by their IDs.
    pub fn key_of(&self, entry: &Entry) -> String {
        self.roster.key_of(entry)
    }

    /// Returns a warning if it is not certain which student an entry belongs to.
    pub fn name_warning(&self, entry: &Entry) -> Option<NameWarning> {
        self.roster.warning(entry)
    }

    /// Returns the points that all assignments together are worth.
    pub fn possible_points(&self) -> usize {
        self.assignments.iter().map(|column| column.points).sum()
    }

    /// Returns an assignment's title. Different assignments with the same title get a short hash.
    pub fn title(&self, assignment: &Assignment, is_chinese: bool) -> String {
        let title = |assignment: &Assignment| match is_chinese {
            true => assignment.title.zh.clone(),
            false => assignment.title.en.clone(),
        };
        let others = self.assignments.iter().filter(|other| *other != assignment);
        match others.map(title).any(|other| other == title(assignment)) {
            true => format!("{} #{:04x}", title(assignment), assignment.id >> 48),
            false => title(assignment),
        }
    }
}

/// Orders a student's submissions, best first. The last fields only break ties.
fn rank(entry: &Entry) -> impl Ord {
    (
        Reverse((entry.points, entry.steps.done)),
        entry.handed_in,
        entry.fingerprint,
    )
}

/// `own` has one student's entries, best first. `by_attempt` has everyone's, sorted by attempt ID.
fn cell(
    own: &[(String, Entry)],
    is_in_column: &dyn Fn(&Entry) -> bool,
    by_attempt: &[&(String, Entry)],
) -> Option<Cell> {
    let own = || own.iter().filter(|(_, it)| is_in_column(it));
    let (key, best) = own().next()?;
    let mut fingerprints: Vec<u64> = own().map(|(_, entry)| entry.fingerprint).collect();
    fingerprints.arrange();
    fingerprints.dedup();
    let first = by_attempt.partition_point(|(_, other)| other.attempt_id < best.attempt_id);
    let mut others: Vec<_> = by_attempt[first..]
        .iter()
        .take_while(|(_, other)| other.attempt_id == best.attempt_id)
        .filter(|(other_key, _)| other_key != key)
        .collect();
    others.dedup_by(|a, b| a.0 == b.0);
    Some(Cell {
        best: best.clone(),
        attempts: fingerprints.len(),
        hints: own().filter_map(|(_, entry)| entry.hints).max(),
        shared_with: others.iter().map(|(_, it)| it.student.clone()).collect(),
    })
}
