//! Opens the session for a lecture's lesson, exercise or demonstration.

use wasm_bindgen_futures::spawn_local;

use super::{Place, take_arrival};
use crate::{
    presentation::Direction,
    screens::{
        library,
        navigation::{Prepared, load_failed, switch_session},
        player, puzzle,
    },
    tab::Tab,
};
use lesson::{Lesson, lecture::Content};
use session::{
    Session,
    play::{self, LessonSource},
};
use ui_base::platform::{route::Screen, storage::Key};
use ui_host::host::{Host, links};

/// Marks a session that the next part may replace. Otherwise, each reload would replay the whole lecture.
const DISPOSABLE_KEY: &str = "lecture";

/// Returns `None` unless this lesson is the current part of a lecture.
pub(in crate::screens) async fn prepare_part(
    host: &Host,
    lesson: &str,
    step: Option<usize>,
) -> Option<Prepared> {
    let place = Place::current().filter(|place| place.steps_of(lesson).is_some())?;
    let Content::Lesson { name, steps } = place.content().clone() else {
        return None;
    };
    let (source, arrival) = (LessonSource::Course(name), take_arrival());
    let Some(lesson) = library::load(&source).await else {
        return Some(Err(load_failed()));
    };
    let is_same = |session: &Session| session.lesson().as_ref() == Some(&source);
    if arrival.is_none() && step.is_none() && switch_session(host, is_same, || None) {
        host.ensure_step_player(&lesson);
        return Some(Ok(None));
    }
    let is_backward = arrival == Some(Direction::Backward);
    let step = step
        .unwrap_or(*if is_backward {
            steps.end()
        } else {
            steps.start()
        })
        .min(lesson.steps.len() - 1);
    let session = if is_backward {
        player::play_to_end_of_step(&lesson, &source, step)
    } else {
        play::open_at_step(&lesson, step).ok()
    };
    show_disposable(host, session, &lesson, step);
    Some(Ok(None))
}

fn show_disposable(host: &Host, session: Option<Session>, lesson: &Lesson, step: usize) {
    match session {
        Some(session) if !host.panel_state(DISPOSABLE_KEY).is_empty() => {
            host.replace_session(session);
        }
        _ => _ = host.switch_session(|_| false, || session),
    }
    host.set_panel_state(DISPOSABLE_KEY, "1".to_owned());
    player::show_step(host, lesson, step);
}

/// Returns the screen that presents a draft. For one with an error, that is a slide that says so.
pub(super) fn exercise_screen(text: &str) -> Screen {
    match library::cached(&LessonSource::Own(text.to_owned())) {
        None => Screen::Slide,
        Some(lesson) if lesson.puzzle().is_some() => Screen::Puzzle(puzzle::custom_name(text)),
        Some(_) => Screen::Custom,
    }
}

/// Opens a demonstration or an exercise, whose script or source is `text`, and then shows its part.
pub(super) fn open_own_part(host: &Host, place: Place, text: String, arrival: Option<Direction>) {
    let (host, opening) = (host.clone(), host.begin_opening());
    spawn_local(async move {
        let is_open = match place.screen() {
            Screen::Playground => open_demonstration(&host, &text, arrival, opening).await,
            Screen::Custom => open_exercise(&host, &text, arrival, opening).await,
            _ => {
                Key::CustomPuzzle.set(&text);
                Some(())
            }
        };
        if is_open.is_some() {
            place.show(&host, arrival);
        } else if host.is_current_opening(opening) {
            // The clicker goes on from this part.
            place.show(&host, None);
            host.set_screen_error(Some(load_failed()));
        }
    });
}

/// Opens the demonstration at its start, or at its end if the clicker came backward.
async fn open_demonstration(
    host: &Host,
    script: &str,
    arrival: Option<Direction>,
    opening: u32,
) -> Option<()> {
    let recorded = links::replay_in_background(host, script).await?;
    host.is_current_opening(opening).then(|| {
        Tab::Playground.select(host);
        host.open_demonstration(&recorded, arrival == Some(Direction::Backward));
    })
}

async fn open_exercise(
    host: &Host,
    text: &str,
    arrival: Option<Direction>,
    opening: u32,
) -> Option<()> {
    let (mut lesson, source) = (
        lesson::parse("lesson", text).ok()?,
        LessonSource::Own(text.to_owned()),
    );
    let is_loaded = library::fetch_lesson_resources(&mut lesson).await;
    (is_loaded && host.is_current_opening(opening)).then_some(())?;
    let is_same = |session: &Session| session.lesson().as_ref() == Some(&source);
    if arrival.is_none() && switch_session(host, is_same, || None) {
        return Some(());
    }
    let (step, session) = match arrival {
        Some(Direction::Backward) => {
            let last = lesson.steps.len() - 1;
            (last, player::play_to_end_of_step(&lesson, &source, last)?)
        }
        _ => (0, play::open_custom_at_step(&lesson, text, 0).ok()?),
    };
    show_disposable(host, Some(session), &lesson, step);
    Some(())
}
