//! Lessons as homework: the teacher's assignment link, and the student's answers and submission.
//! The grade book is in [`super::class`].

mod answers;
mod assign;
mod hand_in;
pub mod version;

pub use answers::Answers;
pub(crate) use assign::{
    AssignButton, Assignment, LinkOptions, Secrecy, assignment_in_url, assignment_link,
    homework_url, lesson_in_fragment, own_lesson_link, url_hides_answers,
};
pub use hand_in::DIALOG_ID as HAND_IN_DIALOG_ID;
pub use hand_in::HomeworkBar;
