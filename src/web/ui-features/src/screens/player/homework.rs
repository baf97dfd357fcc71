//! Opens a student's homework, and keeps its record in step with the session.

use super::{
    opening::{load_linked, open_player, open_saved_sessions},
    sessions::{self, Pass},
};
use crate::{
    homework::{self, Answers, part_of},
    i18n::FeatureStrings as _,
    presentation,
    screens::navigation::{self, Prepared, load_failed, words},
};
use lesson::Lesson;
use session::{
    homework::without_last_command,
    play::{LessonSource, Progress, Standing},
};
use ui_base::platform::route::{Route, Screen};
use ui_host::host::{Host, Session, SessionOrigin, links};

/// Opens the lesson that the URL assigns, or resumes it if the student has begun.
pub(in crate::screens) async fn prepare_homework(host: &Host) -> Prepared {
    let broken_link = || words().teaching().broken_assignment.to_owned();
    let hides_answers = homework::url_hides_answers();
    let (source, id) = homework::assignment_in_url()
        .await
        .ok_or_else(broken_link)?;
    let lesson = load_linked(&source, broken_link).await?;
    let answers = Answers::begin(&source, id);
    if hides_answers {
        answers.hide_right_answers();
    }
    open_saved_sessions(host, &source, SessionOrigin::Homework).await;
    if answers.needs_upgrade() {
        open_saved_sessions(host, &source, SessionOrigin::Own).await;
        let single = replay_single_session(host, &answers).await?;
        answers.upgrade(&lesson, single.as_ref());
        let is_lesson = |session: &Session| session.lesson().as_ref() == Some(&source);
        if navigation::switch_session(host, is_lesson, || single) && !sessions::is_in_a_pass(host) {
            answers.bind_session(host);
        }
    }
    if Answers::of_session(host).is_none_or(|open| open.attempt_id() != answers.attempt_id()) {
        let done = answers.steps_done(&lesson);
        let step = done.iter().position(|is_done| !is_done);
        let step = step.unwrap_or(done.len() - 1);
        open_part(host, &Pass::of_homework(answers), &lesson, &source, step).await?;
    }
    open_player(host);
    Ok(None)
}

async fn replay_single_session(host: &Host, answers: &Answers) -> Result<Option<Session>, String> {
    let Some(script) = answers.single_script() else {
        return Ok(None);
    };
    let session = links::replay_in_background(host, &script).await;
    session.map(Some).ok_or_else(load_failed)
}

/// In earlier releases, every session of an assigned lesson was homework. Makes a restored one homework again.
pub(super) async fn adopt_restored_session(host: &Host, source: &LessonSource, lesson: &Lesson) {
    let is_practice = sessions::is_in_a_pass(host)
        || host.is_foreign_session()
        || presentation::is_on()
        || matches!(Route::current().screen(), Screen::Lesson { .. });
    let answers =
        Answers::load(source, None).filter(|answers| !is_practice && answers.needs_upgrade());
    if let Some(answers) = answers {
        answers.bind_session(host);
        if let Ok(single) = replay_single_session(host, &answers).await {
            answers.upgrade(lesson, single.as_ref());
        }
    }
}

/// Switches to the session of the part that has `step`: the open one, the one that is kept, or a new one.
pub(super) async fn open_part(
    host: &Host,
    pass: &Pass,
    lesson: &Lesson,
    source: &LessonSource,
    step: usize,
) -> Result<(), String> {
    if !pass.resume(host, lesson, step) {
        let kept = pass
            .homework
            .as_ref()
            .and_then(|answers| answers.script(part_of(lesson, step)));
        let session = match kept {
            Some(script) => links::replay_in_background(host, &script).await,
            None => sessions::new_session(lesson, source, step),
        };
        pass.continue_in(host, lesson, Some(session.ok_or_else(load_failed)?));
    }
    Ok(())
}

/// Whether the student has done nothing in the active session, so that there is nothing to keep.
pub(super) fn is_untouched(answers: &Answers, progress: &Progress) -> bool {
    match &progress.task {
        Some(task) => !task.has_moves && !task.is_solved(),
        None => {
            progress.current_step == 0
                && answers.choice(0).is_none()
                && !progress.has_run_any_command()
                && progress.standing == Standing::Following
        }
    }
}

/// Keeps the active session for handing in. Returns `false` if it has become too long for that.
pub(super) fn keep_session(
    host: &Host,
    answers: &Answers,
    lesson: &Lesson,
    progress: &Progress,
) -> bool {
    let (part, guided) = (
        sessions::active_part(host, lesson),
        lesson.guided_steps().len(),
    );
    let done = match part < guided {
        true => progress
            .steps_done
            .iter()
            .take(guided)
            .take_while(|is_done| **is_done)
            .count(),
        // The rest of a command may still break one of the task's rules.
        false => usize::from(progress.steps_done.get(part) == Some(&true) && !progress.is_busy),
    };
    answers.needs_upgrade()
        || host
            .read(|session| answers.keep(part, done, session))
            .is_ok()
}

/// Continues from before the command that made the session too long to hand in.
pub(super) fn refuse_last_command(
    host: &Host,
    lesson: &Lesson,
    source: &LessonSource,
    step: usize,
) {
    let earlier = host.read(without_last_command);
    let session = earlier.or_else(|| sessions::new_session(lesson, source, step));
    host.discard_queued_commands();
    Pass::current(host, lesson).continue_in(host, lesson, session);
    super::opening::show_step(host, lesson, step);
    host.set_screen_error(Some(words().teaching().too_long.to_owned()));
}

/// Locks the answer of every step whose result the student can have seen.
pub(super) fn lock_revealed_answers(answers: &mut Answers, lesson: &Lesson, progress: &Progress) {
    let steps_done = answers.steps_done(lesson);
    let hides_answers = lesson.hides_answers || answers.hides_right_answers();
    for (step, question) in lesson.questions() {
        let is_revealed = (steps_done[step] && !lesson.steps[step].only_asks())
            || (step == progress.current_step && progress.has_run_any_command())
            || (question.is_conceptual() && answers.choice(step).is_some() && !hides_answers);
        if is_revealed {
            answers.lock(step);
        }
    }
}
