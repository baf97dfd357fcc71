//! Gets a lesson ready to be shown: fetches it, switches to its session, and opens its player.

use super::{HINTS_REQUESTED, homework::load_answers};
use crate::{
    homework::{self, Answers, version::LessonVersion},
    i18n::FeatureStrings as _,
    presentation,
    screens::{
        lecture,
        library::{self, fetch_lesson_resources, precompile_programs},
        navigation::{self, Origin, Prepared, load_failed, switch_session, words},
        saved_progress::SavedProgress,
    },
};
use lesson::{Lesson, is_in_course, parse};
use session::play::{self, LessonSource};
use ui_base::platform::{
    browser,
    route::{Param, Route, Screen},
};
use ui_host::host::{Host, Session};

/// Opens the player of the active session's lesson, if it has one.
pub(in crate::screens) async fn prepare_active_lesson(host: &Host) -> Prepared {
    if let Some(version) = host.read(LessonVersion::of) {
        library::load(&version).await.ok_or_else(load_failed)?;
        open_player(host);
    }
    Ok(None)
}

fn open_player(host: &Host) {
    let lesson = host
        .read(LessonVersion::of)
        .as_ref()
        .and_then(library::cached);
    // A lesson with stages plays in the Tour tab.
    if let Some(lesson) = lesson.filter(|lesson| !lesson.has_stages()) {
        host.ensure_step_player(&lesson);
    }
}

/// Shows a step's text, and leaves the session as it is.
pub(in crate::screens) fn show_step(host: &Host, lesson: &Lesson, step: usize) {
    HINTS_REQUESTED.with(|hints| hints.update(host, |count| *count = 0));
    host.ensure_step_player(lesson);
    host.with_player(|player, _| {
        player.show_step(step);
        Ok(())
    });
}

pub(in crate::screens) fn open_custom_lesson(host: &Host, session: Session) {
    host.switch_session(|_| false, || Some(session));
    open_player(host);
    navigation::show_session(host);
}

pub(in crate::screens) async fn prepare_lesson(
    host: &Host,
    name: String,
    step: Option<usize>,
    origin: Origin,
) -> Prepared {
    if origin == Origin::Link {
        return open_lesson(host, name, step).await;
    }
    if let Some(prepared) = lecture::prepare_part(host, &name, step).await {
        return prepared;
    }
    if !is_in_course(&name) {
        return Ok(Some(Screen::Catalog));
    }
    // An iframe has no history entry of its own, so its reload looks like a new link.
    if browser::is_in_iframe()
        && host.read(Session::lesson) == Some(LessonSource::Course(name.clone()))
    {
        return prepare_active_lesson(host).await;
    }
    let renumber = |released| {
        library::summary(&name).map_or(released, |summary| summary.current_index(released))
    };
    let step = step.or(Route::current().index(Param::Step).map(renumber));
    // A presenter's link starts at the beginning, even after a rehearsal.
    open_lesson(host, name, step.or(presentation::is_on().then_some(0))).await
}

/// Fetches a lesson and switches to its session, at the start of `step` if given. Otherwise, a
/// lesson that the user started earlier resumes where they left off.
async fn open_lesson(host: &Host, name: String, step: Option<usize>) -> Prepared {
    let source = LessonSource::Course(name.clone());
    let homework =
        LessonVersion::begun_as_homework(&source).filter(|version| load_answers(version).is_some());
    let is_homework = homework.is_some();
    let version = homework.unwrap_or_else(|| LessonVersion::current(source));
    let lesson = library::load(&version).await.ok_or_else(load_failed)?;
    // Opening homework at a later step would do the earlier steps for the student.
    let step = step.filter(|_| !is_homework);
    // Step numbers and answers refer to one edition, but practice resumes in any.
    let needs_same_edition = is_homework || step.is_some();
    let is_at_step = |session: &Session| {
        session.lesson().as_ref() == Some(&version.source)
            && (!needs_same_edition || session.lesson_edition() == version.edition)
            && step.is_none_or(|step| {
                play::is_at_step(&lesson, session, step)
                    && play::step_command_positions(session, &lesson, step).is_empty()
            })
    };
    let saved = library::summary(&name)
        .filter(|_| !is_homework)
        .map(|summary| SavedProgress::load().completed_steps(&summary) % summary.steps);
    let first_step = step.or(saved).unwrap_or(0);
    precompile_programs(&lesson, first_step, 0).await;
    switch_session(host, is_at_step, || {
        play::open_at_step(&lesson, first_step).ok()
    });
    match step {
        Some(step) => show_step(host, &lesson, step),
        None => open_player(host),
    }
    Ok(None)
}

/// Opens the lesson that the URL assigns, or resumes it if the student has begun.
pub(in crate::screens) async fn prepare_homework(host: &Host) -> Prepared {
    let broken_link = || words().teaching().broken_assignment.to_owned();
    let hides_answers = homework::url_hides_answers();
    let source = homework::assignment_in_url()
        .await
        .ok_or_else(broken_link)?;
    let version =
        LessonVersion::begun_as_homework(&source).unwrap_or_else(|| LessonVersion::current(source));
    let new_session = match &version.source {
        LessonSource::Course(_) => {
            play::open(&*library::load(&version).await.ok_or_else(load_failed)?)
        }
        LessonSource::Own(text) => {
            let mut lesson = parse("lesson", text).map_err(|_| broken_link())?;
            if !fetch_lesson_resources(&mut lesson).await {
                return Err(load_failed());
            }
            play::open_custom_at_step(&lesson, text, 0)
        }
    };
    let new_session = new_session.map_err(|_| broken_link())?;
    // Earlier practice in this lesson has no recorded answers, so it is not resumed.
    let has_begun = Answers::load(&version).is_some();
    let is_resumable =
        |session: &Session| has_begun && LessonVersion::of(session).as_ref() == Some(&version);
    switch_session(host, is_resumable, || Some(new_session));
    Answers::begin(&version);
    Answers::hide_right_answers(&version, hides_answers);
    open_player(host);
    Ok(None)
}

/// Opens the lesson that the URL carries, if any, or resumes it.
pub(in crate::screens) async fn prepare_linked_lesson(host: &Host) -> Prepared {
    let broken_link = || words().teaching().broken_lesson_link.to_owned();
    let Some(text) = homework::lesson_in_fragment().await else {
        return Ok(None);
    };
    let text = text.map_err(|()| broken_link())?;
    let mut lesson = parse("lesson", &text).map_err(|_| broken_link())?;
    if !fetch_lesson_resources(&mut lesson).await {
        return Err(load_failed());
    }
    let new_session = play::open_custom_at_step(&lesson, &text, 0).map_err(|_| broken_link())?;
    let source = Some(LessonSource::Own(text));
    switch_session(
        host,
        |session| session.lesson() == source,
        || Some(new_session),
    );
    open_player(host);
    Ok(None)
}
