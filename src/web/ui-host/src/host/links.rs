//! Opens a share link or a script as a separate session, by replaying it in time slices.

use std::rc::Rc;

use super::{Host, OpenStatus, ReplayOutcome};
use session::{
    link::{LinkError, packed, validate_script},
    script::{Playback, ScriptError},
    stored,
};
use ui_base::{
    assets::{fetch_lesson_database, referenced_database},
    go,
    platform::{
        browser, compression,
        route::{Param, Route},
    },
};
use units::{normalize_text, strip_ansi_escapes};

/// The number of events to replay between checks of the wall clock.
const EVENTS_PER_BATCH: u64 = 500;

/// The time slice of a replay that the user is waiting for. It is longer than a frame's budget so that a
/// long session opens sooner, but short enough for typing to stay responsive.
pub const REPLAY_SLICE_MS: f64 = 40.0;

/// Returns a replay's progress in steps of 5 percent, because each change redraws the whole app.
pub fn replay_percent(playback: &Playback) -> u64 {
    let (done, total) = playback.progress();
    done.0 * 20 / total.0.max(1) * 5
}

/// Opens a link, or the text of a script, as a separate session. A link with the parameter `demo` plays from its start. Returns `false` if the input
/// contains no session or if another link was opened in the meantime.
///
/// # Errors
/// The link or script is invalid. In that case only the notice bar changes.
pub async fn open_link(host: &Host, source: &str) -> Result<bool, LinkError> {
    open_link_with(host, source, Playback::new).await
}

/// Opens a link or script and replays it up to its first invalid line.
pub async fn open_link_up_to_first_error(host: Host, source: Rc<str>) {
    // The notice bar reports the result.
    drop(
        open_link_with(&host, &source, |text| {
            Ok(Playback::new_stopping_at_first_error(text))
        })
        .await,
    );
}

/// A function that prepares the text of a script for replay.
type PlaybackConstructor = fn(&str) -> Result<Playback, ScriptError>;

async fn open_link_with(
    host: &Host,
    source: &str,
    new_playback: PlaybackConstructor,
) -> Result<bool, LinkError> {
    let load_id = host.begin_open_attempt();
    let result = replay_link(host, load_id, source, new_playback).await;
    let arrival = match &result {
        Ok(Some((playback, _))) => OpenStatus::Opened(ReplayOutcome::from_playback(playback)),
        Ok(None) => OpenStatus::Idle,
        Err(error) => OpenStatus::Failed(error.clone(), source.into()),
    };
    if !host.is_current_open_attempt(load_id) {
        return Ok(false);
    }
    let playback = result.inspect_err(|_| host.set_open_status(arrival.clone()))?;
    let opened = playback.is_some();
    if let Some((playback, script)) = playback {
        let question = playback.script().selection.clone();
        let mut session = playback.into_session();
        stored::question::add_as_caption(&mut session, &question);
        let plays =
            !source.contains('\n') && Route::parse(source).has(Param::Demo) && !session.is_guided();
        host.open_foreign_session(session);
        host.restore_edit_from_script(&script);
        host.restore_scene_from_script(&script);
        if plays {
            host.play_as_demonstration();
        }
    }
    // A reload opens an unchanged shared session from its link again, which is then a relative URL.
    let stays_dismissed = opened
        && source.starts_with(['?', '#'])
        && super::sessions::was_notice_dismissed_for(
            &Route::parse(source).fragment().unwrap_or_default(),
        );
    host.set_open_status(arrival);
    if stays_dismissed {
        host.dismiss_session_notice();
    }
    Ok(opened)
}

async fn replay_link(
    host: &Host,
    load_id: u64,
    source: &str,
    new_playback: PlaybackConstructor,
) -> Result<Option<(Playback, String)>, LinkError> {
    let text = if source.contains(['\n', '\r']) {
        strip_ansi_escapes(&normalize_text(source)).into_owned()
    } else {
        let Some(packed) = packed(source)? else {
            return Ok(None);
        };
        host.set_open_status(OpenStatus::Opening(0));
        validate_script(
            compression::inflate(&packed)
                .await
                .ok_or(LinkError::Packing)?,
        )?
    };
    let playback = replay_script(host, &text, new_playback, &|percent| {
        let is_current = host.is_current_open_attempt(load_id);
        if is_current && host.open_status() != OpenStatus::Opening(percent) {
            host.set_open_status(OpenStatus::Opening(percent));
        }
        is_current
    })
    .await?;
    Ok(playback.map(|playback| (playback, text)))
}

/// Replays a script without opening its session.
pub async fn replay_in_background(host: &Host, script: &str) -> Option<session::Session> {
    Some(
        replay_script(host, script, Playback::new, &|_| true)
            .await
            .ok()??
            .into_session(),
    )
}

/// Replays a script in time slices. `on_progress` gets the percentage, and returns whether to go on.
async fn replay_script(
    host: &Host,
    text: &str,
    new_playback: PlaybackConstructor,
    on_progress: &dyn Fn(u64) -> bool,
) -> Result<Option<Playback>, LinkError> {
    fetch_assets_for_recording(host, text).await;
    let mut playback = new_playback(text).map_err(LinkError::Script)?;
    host.supply_cached_files(&mut playback);
    loop {
        let deadline = browser::wall_ms() + REPLAY_SLICE_MS;
        while browser::wall_ms() < deadline {
            if playback
                .play_next_events(EVENTS_PER_BATCH)
                .map_err(LinkError::Script)?
            {
                return Ok(Some(playback));
            }
        }
        if !on_progress(replay_percent(&playback)) {
            return Ok(None);
        }
        browser::sleep_ms(0).await;
    }
}

/// Fetches the files that a recording needs. Failures are ignored here, because the replay reports
/// what is missing.
pub async fn fetch_assets_for_recording(host: &Host, script: &str) {
    if go::needs_loading_for(script) {
        go::load_runner().await;
    }
    if let Some(name) = referenced_database(script)
        && let Some(file) = fetch_lesson_database(&name).await
    {
        host.cache_file(file.into());
    }
}
