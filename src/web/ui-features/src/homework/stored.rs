//! The attempts that releases up to f0e717eb left in browser storage. Such an attempt has no parts, but one
//! session. Its record is named `LESSON.EDITION`, or just `LESSON` in the first edition.

use super::{Answers, part_of, parts::PARTS};
use lesson::{
    Lesson,
    stored::{RETIRED_LESSONS, current_step},
};
use session::{
    Session,
    homework::{Grade, Homework},
};
use ui_base::platform::storage::Key;

/// The first word of an attempt's record.
pub(super) const VERSION: &str = "1";

/// Holds the session with the most steps done.
const SINGLE_SESSION: &str = ".session";

/// The suffixes of the keys that only such attempts have.
pub(super) const SUFFIXES: [&str; 2] = [SINGLE_SESSION, ".steps"];

/// Set once the answers refer to today's steps. It outlasts the attempt, so that a discarded one stays so.
pub(super) const ADOPTED: &str = ".adopted";

/// No lesson had more editions.
const LAST_EDITION: u32 = 4;

/// Returns the attempt at the latest edition of a lesson that the student began, and that edition.
fn latest_attempt(lesson: &str) -> Option<(Answers, u32)> {
    (1..=LAST_EDITION).rev().find_map(|edition| {
        let name = match edition {
            1 => lesson.to_owned(),
            _ => format!("{lesson}.{edition}"),
        };
        Some((Answers::load_record(name)?, edition))
    })
}

/// Makes the attempt at an edition of a built-in lesson the attempt at today's lesson, unless there is one.
pub(super) fn adopt_latest_edition(lesson: &str) {
    let has = |suffix: &str| Key::Homework(&format!("{lesson}{suffix}")).get().is_some();
    if has(PARTS) || has(ADOPTED) {
        return;
    }
    let Some((mut answers, edition)) = latest_attempt(lesson) else {
        return;
    };
    let old = std::mem::replace(&mut answers.name, lesson.to_owned());
    if old != lesson {
        for suffix in Key::Homework(&old).suffixes() {
            let name = old.clone() + &suffix;
            if answers.set(&suffix, &Key::Homework(&name).text()) {
                Key::Homework(&name).remove();
            }
        }
    }
    answers.move_answers(|step| current_step(lesson, edition, step));
    answers.set(ADOPTED, "1");
}

/// Returns the student's answers to the retired lessons that `successor` has replaced. They answer other
/// questions, so they are handed in separately.
pub(super) fn retired_homework(successor: &str) -> Vec<Homework> {
    let retired = RETIRED_LESSONS
        .iter()
        .filter(|(_, name)| *name == successor);
    let homework = retired.filter_map(|(name, _)| {
        let (answers, edition) = latest_attempt(name)?;
        Some(Homework {
            lesson: Some((*name).to_owned()),
            edition: Some(edition),
            answers: Some(answers.to_pairs()).filter(|pairs| !pairs.is_empty())?,
            scripts: Vec::from_iter(answers.single_script()),
            ..Homework::default()
        })
    });
    homework.collect()
}

impl Answers {
    /// Whether the attempt is from an earlier release, and has not been opened since.
    pub(crate) fn needs_upgrade(&self) -> bool {
        self.text(PARTS).is_empty()
    }

    /// Returns the session that an earlier release kept. It is handed in with the parts.
    pub(crate) fn single_script(&self) -> Option<String> {
        Some(self.text(SINGLE_SESSION)).filter(|script| !script.is_empty())
    }

    /// Marks the steps that are done in the replayed [`Self::single_script`].
    pub(crate) fn upgrade(&self, lesson: &Lesson, single: Option<&Session>) {
        self.begin_parts();
        let grade = single.and_then(|session| Grade::of(std::slice::from_ref(session), lesson));
        let steps_done = grade.unwrap_or_default().steps_done.into_iter();
        for (step, _) in steps_done.enumerate().filter(|(_, is_done)| *is_done) {
            let part = part_of(lesson, step);
            self.set_count_done(part, self.count_done(part) + 1);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use session::{play::LessonSource, stored::homework::retired_lesson_file};

    #[test]
    fn attempt_at_an_edition_continues_in_todays_lesson() {
        Key::Homework("core-watches.2").set("1 1:0:1 2:1:1");
        Key::Homework("core-watches.2.session").set("script");
        let source = LessonSource::Course("core-watches".to_owned());
        for _ in 0..2 {
            let answers = Answers::load(&source, None).expect("the attempt");
            assert_eq!(answers.to_pairs(), [(1, 0)]);
            assert_eq!(answers.single_script().as_deref(), Some("script"));
        }
        Answers::load(&source, None).expect("the attempt").discard();
        assert_eq!(Answers::load(&source, None), None);
    }

    #[test]
    fn answers_to_a_retired_lesson_can_be_handed_in() {
        Key::Homework("quorum.3").set("1 1:0:1 2:1:1");
        let homework = retired_homework("core-elections")
            .remove(0)
            .signed("Ada", "7");
        let file = retired_lesson_file(&homework).expect("a file");
        let read = Homework::parse(&file).expect("valid homework");
        let grade = read
            .grade(lesson::stored::GRADING_KEYS, None)
            .expect("a grade");
        assert_eq!(
            (
                read.is_edited,
                &*read.student_id,
                read.answer(1),
                grade.questions[0].step
            ),
            (false, "7", Some(0), 1)
        );
    }
}
