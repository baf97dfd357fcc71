//! Lessons as homework: the teacher's assignment link, and the student's answers and submission.
//! The grade book is in [`super::class`].

mod answers;
mod assign;
mod hand_in;
mod link;
mod parts;
mod stored;

pub use answers::{Answers, is_blank_record};
pub(crate) use assign::AssignButton;
pub use hand_in::DIALOG_ID as HAND_IN_DIALOG_ID;
pub use hand_in::HomeworkBar;
pub(crate) use link::{
    Assignment, LinkOptions, assignment_in_url, assignment_link, homework_url, lesson_in_fragment,
    own_lesson_link, route_of_assignment, url_hides_answers, with_assignment_id,
};
pub(crate) use parts::part_of;

fn random_seed() -> u64 {
    let random = js_sys::Math::random().to_bits();
    units::StateHash::new().u64(random).finish()
}
