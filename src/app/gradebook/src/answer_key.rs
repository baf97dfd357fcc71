//! The right choices of a lesson whose homework link does not hold them.

use serde::{Deserialize, Serialize};

use lesson::{Lesson, Text};
use session::homework::{AssignmentId, Grade, Homework};
use units::{Arrange, StateHash};

/// What grading needs of the teacher's copy of a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AnswerKey {
    /// The assignment that the key was made for. `None` if it was read from a lesson file.
    assignment: Option<String>,
    /// A hash of the questions and their choices, in any order.
    questions: u64,
    /// A hash of each question's right choice.
    right: Vec<u64>,
}

/// Ignores spacing, which a submission does not keep exactly.
fn hash_text(text: &Text) -> u64 {
    let mut hash = StateHash::new();
    let is_space = |ch: char| ch.is_whitespace() || ch.is_control();
    for word in text.en.split(is_space).filter(|word| !word.is_empty()) {
        hash.bytes(word.as_bytes());
    }
    hash.finish()
}

fn hash_questions<'a>(questions: impl Iterator<Item = (&'a Text, Vec<&'a Text>)>) -> u64 {
    let mut hash = StateHash::new();
    for (text, choices) in questions {
        let mut choices = Vec::from_iter(choices.into_iter().map(hash_text));
        choices.arrange();
        hash.u64(hash_text(text));
        for choice in choices {
            hash.u64(choice);
        }
    }
    hash.finish()
}

impl AnswerKey {
    /// Returns `None` if the lesson has no questions, or is a student's copy.
    pub fn of(lesson: &Lesson, assignment: Option<AssignmentId>) -> Option<Self> {
        let questions = || lesson.questions().map(|(_, question)| question);
        let right =
            Vec::from_iter(questions().map(|question| hash_text(&question.choices[0].text)));
        (!right.is_empty() && !lesson.hides_answers).then(|| Self {
            assignment: assignment.map(|id| id.to_string()),
            questions: hash_questions(questions().map(|question| {
                let choices = question.choices.iter().map(|choice| &choice.text);
                (&question.text, choices.collect())
            })),
            right,
        })
    }

    /// Reads the key from a lesson file. Returns `None` if the text is no lesson, or has no key.
    pub fn from_lesson_text(text: &str) -> Option<Self> {
        Self::of(&lesson::parse("lesson", text).ok()?, None)
    }
}

/// Returns the index of each question's right choice, or `None` if that needs a key that is not in `keys`.
/// The assignment's own key comes first, and then the last one with the same questions.
pub(super) fn right_choices(
    homework: &Homework,
    grade: &Grade,
    keys: &[AnswerKey],
) -> Option<Vec<usize>> {
    if !grade.needs_answer_key {
        return Some(vec![0; grade.questions.len()]);
    }
    let asked = grade.questions.iter();
    let questions =
        hash_questions(asked.map(|question| (&question.text, Vec::from_iter(&question.choices))));
    let assignment = homework.assignment.map(|id| id.to_string());
    let key = keys
        .iter()
        .filter(|key| key.questions == questions)
        .max_by_key(|key| key.assignment.is_some() && key.assignment == assignment)?;
    let pairs = grade.questions.iter().zip(&key.right);
    pairs
        .map(|(question, right)| {
            question
                .choices
                .iter()
                .position(|choice| hash_text(choice) == *right)
        })
        .collect()
}
