//! Keeps a student's answers in step with the lesson.

use crate::{
    homework::{Answers, version::LessonVersion},
    presentation,
};
use lesson::Lesson;
use session::play::{LessonSource, Progress};
use ui_base::platform::{
    route::{Param, Route},
    storage::saved_work::WorkKind,
};

/// Returns the student's answers if the lesson is homework. A teacher who has tried a built-in lesson's
/// homework link can still present that lesson, but presenting does not unlock a student's homework.
pub(in crate::screens) fn load_answers(version: &LessonVersion) -> Option<Answers> {
    Answers::load(version).filter(|_| {
        !presentation::is_on()
            || matches!(&version.source, LessonSource::Own(text) if !is_presenters_own(text))
            || Route::current().has(Param::Homework)
    })
}

fn is_presenters_own(text: &str) -> bool {
    WorkKind::Draft.find(|draft| draft == text).is_some()
}

/// Locks the answer of every step whose result the student can have seen.
pub(super) fn lock_revealed_answers(answers: &mut Answers, lesson: &Lesson, progress: &Progress) {
    for (step, question) in lesson.questions() {
        let is_revealed = (progress.steps_done.get(step) == Some(&true)
            && !lesson.steps[step].only_asks())
            || (step == progress.current_step && progress.has_run_any_command())
            || (question.is_conceptual()
                && answers.choice(step).is_some()
                && !answers.hides_right_answers());
        if is_revealed {
            answers.lock(step);
        }
    }
}
