//! Scores one submission.
//!
//! A right answer and a solved task earn a point each. Other steps earn nothing, because *Run* enters
//! their commands. A lesson with neither questions nor tasks is worth one point, for finishing it.

use lesson::{Lesson, Text};
use session::{
    homework::Homework,
    sheet::{Sheet, Submission},
};
use units::StateHash;

/// A column of the grade book.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assignment {
    /// Identifies a lesson by its title, and its numbers of questions and tasks. So a corrected text keeps
    /// its column, and scores in a column are comparable. See also [`Entry::content_id`].
    pub id: u64,
    pub title: Text,
    /// The highest possible score.
    pub points: usize,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Count {
    pub done: usize,
    pub total: usize,
}

impl Count {
    fn of(flags: &[bool]) -> Self {
        Self {
            done: flags.iter().filter(|is_done| **is_done).count(),
            total: flags.len(),
        }
    }
}

/// An intact submission, with its score.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The name inside the submission.
    pub student: String,
    /// Empty if the student gave none.
    pub student_id: String,
    pub assignment: Assignment,
    /// Identifies a teacher's own exercise by what it asks and checks, so that it can get another title.
    pub content_id: Option<u64>,
    pub points: usize,
    pub tasks: Count,
    pub answers: Count,
    pub steps: Count,
    /// `None` if the submission does not say.
    pub hints: Option<usize>,
    /// Unix time in seconds, by the student's clock.
    pub handed_in: Option<u64>,
    pub attempt_id: Option<u64>,
    /// Equal for copies, and for the same work handed in again later.
    pub fingerprint: u64,
}

fn hash(parts: &[&str]) -> u64 {
    let mut hash = StateHash::new();
    for part in parts {
        hash.bytes(part.as_bytes());
    }
    hash.finish()
}

/// Hashes the lines of a lesson that decide what a student has to do.
fn content_id(text: &str) -> u64 {
    let prose = [
        "",
        "format",
        "title",
        "about",
        "recap",
        "reference",
        "say",
        "then",
        "hint",
        "goal",
        "feedback",
    ];
    let is_content = |line: &&str| {
        !line.starts_with('#')
            && !prose.contains(&line.split_whitespace().next().unwrap_or_default())
    };
    hash(
        &text
            .lines()
            .map(str::trim)
            .filter(is_content)
            .collect::<Vec<_>>(),
    )
}

impl Entry {
    /// `tasks_solved` has a flag for each task.
    pub fn of_homework(
        homework: &Homework,
        lesson: &Lesson,
        steps_done: &[bool],
        tasks_solved: &[bool],
    ) -> Self {
        let (done, total) = homework.score_for_model(lesson);
        let (answers, tasks, steps) = (
            Count { done, total },
            Count::of(tasks_solved),
            Count::of(steps_done),
        );
        let possible = answers.total + tasks.total;
        let plain = |text: &str| text.replace("**", "").replace('`', "");
        let work = homework.clone().without_hand_in_time().to_string();
        Self {
            student: homework.student.clone(),
            student_id: homework.student_id().unwrap_or_default().to_owned(),
            content_id: lesson
                .source
                .as_deref()
                .filter(|_| homework.lesson.is_none())
                .map(content_id),
            assignment: Assignment {
                id: hash(&[
                    &lesson.title.en,
                    &lesson.title.zh,
                    &format!("{} {}", answers.total, tasks.total),
                ]),
                title: Text {
                    en: plain(&lesson.title.en),
                    zh: plain(&lesson.title.zh),
                },
                points: possible.max(1),
            },
            points: match possible {
                0 => usize::from(steps.done == steps.total),
                _ => answers.done + tasks.done,
            },
            tasks,
            answers,
            steps,
            hints: homework.hints(),
            handed_in: homework.hand_in_time(),
            attempt_id: homework.attempt_id(),
            fingerprint: hash(&[&work]),
        }
    }

    /// A lab sheet whose measurements were reproduced earns one point if it has an explanation. A
    /// challenge earns one if all its goals are met.
    pub fn of_sheet(sheet: &Submission) -> Self {
        let tasks = match sheet.sheet {
            // A challenge's first measure is the number of unmet goals.
            Sheet::Task(..) => Count::of(&[sheet.outcome.measured.first() == Some(&vec![0])]),
            _ => Count::default(),
        };
        Self {
            student: sheet.name.clone(),
            student_id: String::new(),
            content_id: None,
            assignment: Assignment::of_sheet(sheet.sheet),
            points: match tasks.total {
                0 => usize::from(!sheet.explanation.trim().is_empty()),
                _ => tasks.done,
            },
            tasks,
            answers: Count::default(),
            steps: Count::default(),
            hints: None,
            handed_in: None,
            attempt_id: None,
            fingerprint: hash(&[&sheet.to_string()]),
        }
    }
}

impl Assignment {
    pub fn of_sheet(sheet: Sheet) -> Self {
        Self {
            id: hash(&["lab sheet", &sheet.name()]),
            title: sheet_title(sheet),
            points: 1,
        }
    }
}

pub fn sheet_title(sheet: Sheet) -> Text {
    let (en, zh) = match sheet {
        Sheet::Leader => ("No leader", "没有 Leader 的时间"),
        Sheet::Stale => ("Stale reads", "读到过时数据"),
        Sheet::Partition => ("Network partition", "网络分区"),
        Sheet::Alone => ("After a fire", "火灾之后"),
        Sheet::Task(kind, _) => return kind.title().to_model(),
    };
    Text {
        en: en.to_owned(),
        zh: zh.to_owned(),
    }
}
