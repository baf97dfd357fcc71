//! Gets a lesson ready to be shown: fetches it, switches to its session, and opens its player.

use std::rc::Rc;

use super::{HINTS_REQUESTED, homework::adopt_restored_session, sessions::Pass};
use crate::{
    homework::{self},
    i18n::FeatureStrings as _,
    persistence::{
        self,
        document::{Activity, lesson_id},
    },
    presentation,
    screens::{
        lecture,
        library::{self, precompile_programs},
        navigation::{self, Origin, Prepared, load_failed, switch_session, words},
        saved_progress::SavedProgress,
    },
};
use lesson::{Lesson, is_in_course};
use session::play::{self, LessonSource};
use ui_base::platform::{
    browser,
    route::{Param, Route, Screen},
};
use ui_host::host::{Host, Session, SessionOrigin};

/// Opens the player of the active session's lesson, if it has one.
pub(in crate::screens) async fn prepare_active_lesson(host: &Host) -> Prepared {
    if let Some(source) = host.read(Session::lesson) {
        let lesson = library::load(&source).await.ok_or_else(load_failed)?;
        open_saved_sessions(host, &source, host.origin()).await;
        adopt_restored_session(host, &source, &lesson).await;
        open_player(host);
    }
    Ok(None)
}

/// Opens the lesson's saved sessions, so that it can resume one. An embedded lesson skips them.
pub(super) async fn open_saved_sessions(host: &Host, source: &LessonSource, origin: SessionOrigin) {
    let activity = match origin {
        SessionOrigin::Homework => Activity::Homework(lesson_id(source)),
        _ if browser::is_in_iframe() => return,
        _ => Activity::Lesson(lesson_id(source)),
    };
    persistence::open_activity(host, activity).await;
}

/// Loads the lesson that a link names. `invalid` returns the error for a custom lesson that doesn't parse.
pub(super) async fn load_linked(
    source: &LessonSource,
    invalid: impl Fn() -> String,
) -> Result<Rc<Lesson>, String> {
    if matches!(source, LessonSource::Own(_)) && library::cached(source).is_none() {
        return Err(invalid());
    }
    library::load(source).await.ok_or_else(load_failed)
}

pub(super) fn open_player(host: &Host) {
    let lesson = host
        .read(Session::lesson)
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
        && host.origin() != SessionOrigin::Homework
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
    let lesson = library::load(&source).await.ok_or_else(load_failed)?;
    let is_at_step = |session: &Session| {
        session.lesson().as_ref() == Some(&source)
            && step.is_none_or(|step| {
                play::is_at_step(&lesson, session, step)
                    && play::step_command_positions(session, &lesson, step).is_empty()
            })
    };
    let saved = library::summary(&name)
        .and_then(|summary| SavedProgress::load().first_unfinished_step(&summary));
    // After *Reset progress*, a lesson begins anew.
    if SavedProgress::load().has_opened(&name) {
        open_saved_sessions(host, &source, SessionOrigin::Own).await;
    }
    let first_step = step.or(saved).unwrap_or(0);
    precompile_programs(&lesson, first_step, 0).await;
    switch_session(host, is_at_step, || {
        play::open_at_step(&lesson, first_step).ok()
    });
    Pass::current(host, &lesson);
    match step {
        Some(step) => show_step(host, &lesson, step),
        None => open_player(host),
    }
    Ok(None)
}

/// Opens the lesson that the URL carries, if any, or resumes it.
pub(in crate::screens) async fn prepare_linked_lesson(host: &Host) -> Prepared {
    let broken_link = || words().teaching().broken_lesson_link.to_owned();
    let Some(text) = homework::lesson_in_fragment().await else {
        return Ok(None);
    };
    let text = text.map_err(|()| broken_link())?;
    let source = LessonSource::Own(text.clone());
    let lesson = load_linked(&source, broken_link).await?;
    let new_session = play::open_custom_at_step(&lesson, &text, 0).map_err(|_| broken_link())?;
    open_saved_sessions(host, &source, SessionOrigin::Own).await;
    switch_session(
        host,
        |session| session.lesson().as_ref() == Some(&source),
        || Some(new_session),
    );
    Pass::current(host, &lesson);
    open_player(host);
    Ok(None)
}
