//! Opens the session for a lecture's lesson.

use super::{Place, take_arrival};
use crate::{
    homework::version::LessonVersion,
    presentation::Direction,
    screens::{
        library,
        navigation::{Prepared, load_failed},
        player,
    },
};
use lesson::lecture::Content;
use session::{
    Session,
    play::{self, LessonSource},
};
use ui_host::host::Host;

/// Marks a session that the next part may replace. Otherwise, each reload would replay the whole lecture.
const DISPOSABLE_KEY: &str = "lecture";

/// Returns `None` unless this lesson is the current part of a lecture.
pub(in crate::screens) async fn prepare_part(
    host: &Host,
    lesson: &str,
    step: Option<usize>,
) -> Option<Prepared> {
    let place = Place::current().filter(|place| place.steps_of(lesson).is_some())?;
    let Content::Lesson {
        name,
        edition,
        steps,
    } = place.content().clone()
    else {
        return None;
    };
    let (version, arrival) = (
        LessonVersion {
            source: LessonSource::Course(name),
            edition,
        },
        take_arrival(),
    );
    let Some(lesson) = library::load(&version).await else {
        return Some(Err(load_failed()));
    };
    let is_same = |session: &Session| LessonVersion::of(session).as_ref() == Some(&version);
    if arrival.is_none()
        && step.is_none()
        && (host.read(is_same) || host.switch_session(is_same, || None))
    {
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
        player::play_to_end_of_step(&lesson, &version.source, step)
    } else {
        play::open_at_step(&lesson, step).ok()
    };
    match session {
        Some(session) if !host.panel_state(DISPOSABLE_KEY).is_empty() => {
            host.replace_session(session);
        }
        _ => _ = host.switch_session(|_| false, || session),
    }
    host.set_panel_state(DISPOSABLE_KEY, "1".to_owned());
    player::show_step(host, &lesson, step);
    Some(Ok(None))
}
