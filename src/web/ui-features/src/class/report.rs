//! Sorts the rows into the sections of the details, which the page shows and their CSV file exports.

use std::cmp::Ordering;

use js_sys::{Array, JsString, Object};

use super::{
    row::{Row, Work},
    rows::Rows,
};
use crate::i18n::FeatureStrings as _;
use gradebook::{Entry, GradeBook, Status};
use session::{
    homework::{AskedQuestion, Grade, Homework},
    sheet::{Outcome, Submission},
};
use ui_base::{
    drawing::prose::strip_markup,
    i18n::{Language, Strings},
    name_map::NameMap,
    platform::browser,
};
use ui_cluster::i18n::ClusterStrings as _;
use units::{Arrange, StateHash};

pub(super) struct SheetLine<'a> {
    pub(super) row: &'a Row,
    pub(super) submission: &'a Submission,
    /// `None` if the experiment was not run again.
    pub(super) rerun: Option<&'a Outcome>,
}

pub(super) struct HomeworkLine<'a> {
    pub(super) row: &'a Row,
    pub(super) homework: &'a Homework,
    pub(super) grade: &'a Grade,
    pub(super) entry: &'a Entry,
}

/// The homework for one version of one assignment. It has at least one line.
pub(super) struct LessonSection<'a> {
    id: u64,
    pub(super) title: String,
    pub(super) lines: Vec<HomeworkLine<'a>>,
}

/// A submission that is still being checked is in no section.
#[derive(Default)]
pub(super) struct Report<'a> {
    /// The rows that have no results, each with the reason.
    pub(super) problems: Vec<(&'a Row, String)>,
    pub(super) lessons: Vec<LessonSection<'a>>,
    pub(super) sheets: Vec<SheetLine<'a>>,
    /// The number of counted submissions for each assignment and student.
    name_counts: NameMap<usize>,
    /// The graded homework, by the ID of its attempt.
    attempts: NameMap<Vec<&'a Homework>>,
}

/// Identifies the assignment of a row that counts, and the version of its lesson.
fn version_id(row: &Row, entry: &Entry) -> u64 {
    let mut hash = StateHash::new();
    hash.u64(entry.assignment.id);
    hash.u64(entry.content_id.unwrap_or_default());
    if let Work::Homework(homework) = &*row.work {
        let name = homework.lesson.as_deref().unwrap_or_default();
        hash.bytes(name.as_bytes())
            .u64(homework.edition.unwrap_or_default().into());
    }
    hash.finish()
}

fn assignment_and_student(row: &Row) -> Option<String> {
    let student = gradebook::student_key(row.student());
    Some(format!("{} {student}", version_id(row, row.entry()?)))
}

/// Uses the browser's collation for the UI language.
pub(super) fn compare_names(a: &str, b: &str, strings: &Strings) -> Ordering {
    if browser::window().is_none() {
        return Ordering::Equal;
    }
    let locales = Array::of1(&strings.language.tag().into());
    JsString::from(a)
        .locale_compare(b, &locales, &Object::new())
        .cmp(&0)
}

fn sorted_by_name<'a>(rows: &'a Rows, strings: &Strings) -> Vec<&'a Row> {
    let mut sorted: Vec<&Row> = rows.all.iter().collect();
    sorted.arrange_by(|a, b| compare_names(a.student(), b.student(), strings));
    sorted
}

/// Returns why a row has no results, if it never will as it is.
fn problem_of(row: &Row, rows: &Rows, words: &Strings) -> Option<String> {
    let (strings, language) = (
        words.teaching(),
        usize::from(words.language == Language::Zh),
    );
    if let Some(first) = row.duplicate_of {
        return Some((strings.duplicate_of)(&rows.all[first].source(words)));
    }
    let reason = match (
        &*row.work,
        row.verdict.as_ref().map(|verdict| &verdict.status),
    ) {
        (Work::Unreadable(reason), _) | (_, Some(Status::Rejected(reason))) => &reason[language],
        (_, Some(Status::NeedsAnswerKey)) => words.grade_book().needs_answer_key,
        (_, None) if row.is_edited() => strings.edited,
        (_, None) if row.has_check_failed => strings.check_failed,
        _ => return None,
    };
    Some(reason.to_owned())
}

impl<'a> Report<'a> {
    pub(super) fn new(rows: &'a Rows, strings: &Strings) -> Self {
        let mut report = Self::default();
        for row in sorted_by_name(rows, strings) {
            if let Some(reason) = problem_of(row, rows, strings) {
                report.problems.push((row, reason));
                continue;
            }
            let Some(verdict) = &row.verdict else {
                continue;
            };
            if let Some(key) = assignment_and_student(row) {
                *report.name_counts.entry(&key) += 1;
            }
            match (&*row.work, &verdict.status, &verdict.grade) {
                (Work::Sheet(submission), status, _) => report.sheets.push(SheetLine {
                    row,
                    submission,
                    rerun: match status {
                        Status::NotReproduced(outcome) => Some(outcome),
                        Status::Counted(entry) if entry.recorded_by.is_some() => None,
                        _ => Some(&submission.outcome),
                    },
                }),
                (Work::Homework(homework), Status::Counted(entry), Some(grade)) => {
                    let line = HomeworkLine {
                        row,
                        homework,
                        grade,
                        entry,
                    };
                    report.add_homework(line, strings);
                }
                _ => {}
            }
        }
        report.distinguish_equal_titles(strings);
        report
    }

    fn add_homework(&mut self, line: HomeworkLine<'a>, strings: &Strings) {
        if let Some(id) = line.homework.attempt_id {
            self.attempts.entry(&id.to_string()).push(line.homework);
        }
        let id = version_id(line.row, line.entry);
        let is_same = |section: &&mut LessonSection<'_>| {
            section.id == id && section.lines[0].grade.questions == line.grade.questions
        };
        match self.lessons.iter_mut().find(is_same) {
            Some(section) => section.lines.push(line),
            None => self.lessons.push(LessonSection {
                id,
                title: strip_markup((strings.labels.text)(&line.grade.title)),
                lines: vec![line],
            }),
        }
    }

    fn distinguish_equal_titles(&mut self, strings: &Strings) {
        let titles: Vec<String> = self
            .lessons
            .iter()
            .map(|section| section.title.clone())
            .collect();
        for section in &mut self.lessons {
            if titles
                .iter()
                .filter(|title| **title == section.title)
                .count()
                > 1
            {
                let assignment = section.lines[0].homework.assignment;
                let digits = assignment.map_or(section.id >> 48, |id| id.prefix());
                section.title += &(strings.teaching().version)(&format!("{digits:04x}"));
            }
        }
    }

    /// Returns the note for an attempt that was also saved under other names.
    pub(super) fn same_attempt_note(&self, row: &Row, strings: &Strings) -> Option<String> {
        let Work::Homework(homework) = &*row.work else {
            return None;
        };
        let attempt = self.attempts.get(&homework.attempt_id?.to_string())?;
        let names = homework.other_names(attempt.iter().copied());
        (!names.is_empty()).then(|| (strings.teaching().same_attempt)(&names.join(", ")))
    }

    /// Returns the number of a question for which another version in this column has another right answer.
    fn disputed_question(&self, section: &LessonSection<'_>) -> Option<usize> {
        let own = &section.lines[0];
        let others = self.lessons.iter().map(|other| &other.lines[0]);
        others
            .filter(|other| other.entry.assignment.id == own.entry.assignment.id)
            .find_map(|other| {
                let mut pairs = own.questions().zip(other.questions());
                pairs.position(|((own, own_right), (other, other_right))| {
                    let right = own.choices.get(own_right);
                    own.text == other.text
                        && other.choices.get(other_right) != right
                        && other.choices.iter().any(|choice| Some(choice) == right)
                })
            })
            .map(|index| index + 1)
    }

    /// Returns the submissions that earn points but need the teacher's attention, each with the reason.
    pub(super) fn warnings(&self, book: &GradeBook, strings: &Strings) -> Vec<(&'a Row, String)> {
        let name_warning =
            |row: &Row| Some(strings.language.localize(&book.name_warning(row.entry()?)?));
        let mut warnings = Vec::new();
        for section in &self.lessons {
            let disputed = self
                .disputed_question(section)
                .map(strings.teaching().other_answer_key);
            warnings.extend(section.lines.iter().filter_map(|line| {
                let note = self
                    .same_attempt_note(line.row, strings)
                    .or_else(|| name_warning(line.row))
                    .or_else(|| disputed.clone());
                let doubt = line
                    .entry
                    .warning()
                    .map(|warning| strings.language.localize(&warning));
                let notes = Vec::from_iter(doubt.into_iter().chain(note));
                (!notes.is_empty()).then(|| (line.row, notes.join(strings.log().separator)))
            }));
        }
        let sheets = self.sheets.iter();
        warnings.extend(sheets.filter_map(|line| Some((line.row, name_warning(line.row)?))));
        warnings
    }

    /// Changes a row's result if its attempt has several names, or its name has several submissions.
    pub(super) fn with_name_warning(&self, row: &Row, result: String, strings: &Strings) -> String {
        let result = self.same_attempt_note(row, strings).unwrap_or(result);
        match assignment_and_student(row).and_then(|key| self.name_counts.get(&key)) {
            Some(count) if *count > 1 => format!(
                "{result}{}{}",
                strings.log().separator,
                (strings.teaching().same_name)(*count)
            ),
            _ => result,
        }
    }
}

impl<'a> HomeworkLine<'a> {
    /// Returns each question, with the index of its right choice.
    pub(super) fn questions(&self) -> impl Iterator<Item = (&'a AskedQuestion, usize)> + use<'a> {
        let right = self.entry.right_choices.iter().copied();
        self.grade.questions.iter().zip(right)
    }

    /// Returns the text of the student's answer to each question, and whether it is correct.
    pub(super) fn answers(
        &self,
        strings: &Strings,
    ) -> impl Iterator<Item = Option<(String, bool)>> {
        self.questions().map(|(question, right)| {
            let choice = self.homework.answer(question.step)?;
            let text = (strings.labels.text)(question.choices.get(choice)?);
            Some((strip_markup(text), choice == right))
        })
    }
}
