//! Shares a session as a link or a script, and opens shared sessions alongside the user's own.
//!
//! A link has the form `#v1,…`, as described in `session::link`. Its content is only ever replayed
//! in the simulation and displayed as text. It never replaces the user's own session.

mod class;
mod compression;
mod downloads;
mod files;
mod notice;
mod offline;
mod panel;

pub(crate) use class::QrCodeButton;
pub(crate) use compression::gunzip_if_needed;
pub use notice::{render_link_notice, switch_session_label};
pub(crate) use offline::{ID as OFFLINE, OfflineDialog};
pub use panel::ShareButton;

/// The length, in characters, at which a session is close to being too long for a link.
pub(crate) const LINK_WARNING_LENGTH: usize = panel::MAX_LINK_LENGTH / 4 * 3;

use std::rc::Rc;

use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};

use crate::{features::share_url, platform::assets};
use crate::{
    host::{FRAME_BUDGET_MS, Host, OpenStatus, ReplayOutcome},
    platform::{browser, route::Route},
};
use session::{
    link::{LinkError, fragment, packed, validate_script},
    script::{Playback, ScriptError},
};
use units::{normalize_text, strip_ansi_escapes};

/// The number of events to replay between checks of the wall clock.
const EVENTS_PER_BATCH: u64 = 500;

/// Returns a URL that contains the current session. Returns `None` if the browser cannot compress
/// data, the start of the session has been discarded, or the app has no shareable URL.
pub(crate) async fn session_link(host: &Host) -> Option<String> {
    url_for_payload(link_payload(host)).await
}

/// Returns the uncompressed content of a link to the current moment, or `None` if the start of the
/// session has been discarded.
pub(crate) fn link_payload(host: &Host) -> Option<Vec<u8>> {
    let question = class::link_question(host);
    host.read(|session| session.link_payload(&question))
}

/// Returns the app's URL with the compressed `payload` in its fragment. Returns `None` if there is
/// no payload, compression fails, or the app has no shareable URL.
pub(crate) async fn url_for_payload(payload: Option<Vec<u8>>) -> Option<String> {
    let fragment = fragment(&compression::deflate(&payload?).await?);
    Some(format!("{}#{fragment}", share_url::public_base_url()?))
}

/// Opens a link, or the text of a script, as a separate session. Returns `false` if the input
/// contains no session or if another link was opened in the meantime.
///
/// # Errors
/// The link or script is invalid. In that case only the notice bar changes.
pub(crate) async fn open_link(host: &Host, source: &str) -> Result<bool, LinkError> {
    open_link_with(host, source, Playback::new).await
}

/// Opens a link or script and replays it up to its first invalid line.
async fn open_link_up_to_first_error(host: Host, source: Rc<str>) {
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
        Ok(Some(playback)) => OpenStatus::Opened(ReplayOutcome::from_playback(playback)),
        Ok(None) => OpenStatus::Idle,
        Err(error) => OpenStatus::Failed(error.clone(), source.into()),
    };
    if !host.is_current_open_attempt(load_id) {
        return Ok(false);
    }
    let playback = result.inspect_err(|_| host.set_open_status(arrival.clone()))?;
    let opened = playback.is_some();
    if let Some(playback) = playback {
        let question = playback.recording().selection.clone();
        host.open_foreign_session(playback.into_session());
        class::set_link_question(host, &question);
    }
    host.set_open_status(arrival);
    Ok(opened)
}

async fn replay_link(
    host: &Host,
    load_id: u64,
    source: &str,
    new_playback: PlaybackConstructor,
) -> Result<Option<Playback>, LinkError> {
    let text = if source.contains(['\n', '\r']) {
        strip_ansi_escapes(&normalize_text(source)).into_owned()
    } else {
        let Some(packed) = packed(source)? else {
            return Ok(None);
        };
        validate_script(
            compression::inflate(&packed)
                .await
                .ok_or(LinkError::Packing)?,
        )?
    };
    assets::fetch_assets_for_recording(host, &text).await;
    let mut playback = new_playback(&text).map_err(LinkError::Script)?;
    host.supply_cached_files(&mut playback);
    loop {
        let deadline = browser::wall_ms() + FRAME_BUDGET_MS;
        while browser::wall_ms() < deadline {
            if playback
                .play_next_events(EVENTS_PER_BATCH)
                .map_err(LinkError::Script)?
            {
                return Ok(Some(playback));
            }
        }
        if !host.is_current_open_attempt(load_id) {
            return Ok(None);
        }
        let (done, total) = playback.progress();
        host.set_open_status(OpenStatus::Opening(done.0 * 100 / total.0.max(1)));
        browser::sleep_ms(0).await;
    }
}

/// Compresses text into a URL fragment. Returns `None` if the browser cannot compress data or if
/// the app would reject the resulting fragment.
pub(crate) async fn encode_fragment(text: &[u8]) -> Option<String> {
    Some(fragment(&compression::deflate(text).await?)).filter(|text| packed(text).is_ok())
}

/// Returns the text in a fragment made by `encode_fragment`, or `None` if the fragment is invalid
/// or truncated.
pub(crate) async fn decode_fragment(fragment: &str) -> Option<String> {
    let bytes = compression::inflate(&packed(fragment).ok()??).await?;
    String::from_utf8(bytes).ok()
}

/// Opens the session in the URL's fragment, if there is one.
pub(crate) fn open_link_in_url(host: &Host) {
    if let Some(fragment) = Route::current().fragment() {
        let host = host.clone();
        // The notice bar reports any error.
        spawn_local(async move { drop(open_link(&host, &fragment).await) });
    }
}

/// Copies text to the clipboard. Returns `false` if the browser does not allow it.
pub(crate) async fn copy_to_clipboard(text: &str) -> bool {
    let navigator = browser::window().map(|window| JsValue::from(window.navigator()));
    let clipboard =
        navigator.and_then(|navigator| js_sys::Reflect::get(&navigator, &"clipboard".into()).ok());
    let written =
        clipboard.and_then(|clipboard| browser::call_method(&clipboard, "writeText", &text.into()));
    match written.and_then(|value| value.dyn_into::<js_sys::Promise>().ok()) {
        Some(promise) => JsFuture::from(promise).await.is_ok(),
        None => false,
    }
}

/// Returns a click handler that copies `text`, and tells `on_done` whether that worked.
pub(crate) fn copy_handler(
    text: String,
    on_done: impl Fn(bool) + 'static,
) -> yew::Callback<yew::MouseEvent> {
    let on_done = Rc::new(on_done);
    yew::Callback::from(move |_| {
        let (text, on_done) = (text.clone(), on_done.clone());
        spawn_local(async move { on_done(copy_to_clipboard(&text).await) });
    })
}
