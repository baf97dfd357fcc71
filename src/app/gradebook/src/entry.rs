//! Scores one submission.
//!
//! A right answer and a solved task earn a point each. Other steps earn nothing, because *Run* enters
//! their commands. A lesson with neither questions nor tasks is worth one point, for finishing it.

use serde::{Deserialize, Serialize};

use lesson::Text;
use session::{
    homework::{Grade, Homework},
    sheet::{Sheet, Submission},
};
use units::{StateHash, sentences};

sentences! {
    /// Why the teacher should look at a submission that counts.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum ScoreWarning;

    Doubtful(points: usize) [points, one = *points == 1]
        "{one|{points} points|1 point} can't be confirmed by replay, which may differ from the earlier release that the student used: check the commands",
        "有 {points} 分无法通过重放确认，重放结果可能与学生使用的较早版本不同：请检查命令";
}

/// A column of the grade book.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assignment {
    pub id: u64,
    #[serde(with = "StoredText")]
    pub title: Text,
    /// The highest possible score.
    pub points: usize,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Text")]
struct StoredText {
    en: String,
    zh: String,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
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

/// An intact submission, with its score. The names of the fields are stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// The name inside the submission.
    pub student: String,
    /// Empty if the student gave none.
    pub student_id: String,
    /// `false` for a lab sheet of the first format, whose form had no field for it.
    pub was_asked_for_id: bool,
    pub assignment: Assignment,
    /// [`Grade::content_id`], unless the assignment has an ID.
    pub content_id: Option<u64>,
    pub points: usize,
    /// [`Grade::doubtful_points`]
    pub doubtful_points: usize,
    pub tasks: Count,
    pub answers: Count,
    pub steps: Count,
    /// The index of each question's right choice.
    pub right_choices: Vec<usize>,
    /// The release whose result was taken from the submission. `None` if it was checked by replay.
    pub recorded_by: Option<String>,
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

/// Without an assignment ID, a lesson is identified by its title and its numbers of questions and tasks, so
/// that a corrected text keeps its column. With one, only a student who changed the lesson in the link gets
/// another column.
fn column_id(homework: &Homework, grade: &Grade) -> u64 {
    let counts = format!("{} {}", grade.questions.len(), grade.tasks_solved.len());
    let Some(id) = homework.assignment else {
        return hash(&[&grade.title.en, &grade.title.zh, &counts]);
    };
    let content = grade.content_id.unwrap_or_default().to_string();
    let lesson = homework.lesson.as_ref().unwrap_or(&content);
    // Columns with the same title show their first four digits, which are those in the link.
    (id.prefix() << 48) | (hash(&[&id.to_string(), lesson, &counts]) >> 16)
}

impl Entry {
    pub fn warning(&self) -> Option<ScoreWarning> {
        (self.doubtful_points > 0).then_some(ScoreWarning::Doubtful(self.doubtful_points))
    }

    pub(super) fn of_homework(
        homework: &Homework,
        grade: &Grade,
        right_choices: Vec<usize>,
    ) -> Self {
        let pairs = grade.questions.iter().zip(&right_choices);
        let are_right =
            pairs.map(|(question, right)| homework.answer(question.step) == Some(*right));
        let (answers, tasks, steps) = (
            Count::of(&Vec::from_iter(are_right)),
            Count::of(&grade.tasks_solved),
            Count::of(&grade.steps_done),
        );
        let possible = answers.total + tasks.total;
        let plain = |text: &str| text.replace("**", "").replace('`', "");
        let work = Homework {
            handed_in: None,
            ..homework.clone()
        };
        Self {
            student: homework.student.clone(),
            student_id: homework.student_id.clone(),
            was_asked_for_id: true,
            content_id: grade.content_id.filter(|_| homework.assignment.is_none()),
            assignment: Assignment {
                id: column_id(homework, grade),
                title: Text {
                    en: plain(&grade.title.en),
                    zh: plain(&grade.title.zh),
                },
                points: possible.max(1),
            },
            points: match possible {
                0 => usize::from(steps.done == steps.total),
                _ => answers.done + tasks.done,
            },
            doubtful_points: grade.doubtful_points,
            tasks,
            answers,
            steps,
            right_choices,
            recorded_by: None,
            hints: homework.hints,
            handed_in: homework.handed_in,
            attempt_id: homework.attempt_id,
            fingerprint: hash(&[&work.to_string()]),
        }
    }

    /// A lab sheet earns one point if it has an explanation. A
    /// challenge earns one if all its goals are met.
    pub(super) fn of_sheet(sheet: &Submission) -> Self {
        let tasks = match sheet.sheet {
            // A challenge's first measure is the number of unmet goals.
            Sheet::Task(..) => Count::of(&[sheet.outcome.measured.first() == Some(&vec![0])]),
            _ => Count::default(),
        };
        Self {
            student: sheet.name.clone(),
            student_id: sheet.student_id.clone(),
            was_asked_for_id: sheet.release.is_some(),
            content_id: None,
            assignment: Assignment::of_sheet(sheet.sheet),
            points: match tasks.total {
                0 => usize::from(!sheet.explanation.trim().is_empty()),
                _ => tasks.done,
            },
            doubtful_points: 0,
            tasks,
            answers: Count::default(),
            steps: Count::default(),
            right_choices: Vec::new(),
            recorded_by: None,
            hints: None,
            handed_in: None,
            attempt_id: None,
            fingerprint: hash(&[&sheet.to_string()]),
        }
    }
}

impl Assignment {
    fn of_sheet(sheet: Sheet) -> Self {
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
