//! "Play on a copy": starts a cluster from the contents of a snapshot file.
//!
//! The session refers to the file but doesn't contain it, so the user is asked for the file when
//! the session is restored or opened from a link.

mod notice;

pub(crate) use notice::missing_file_prompt;

use std::rc::Rc;

use bytes::Bytes;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;

use crate::persistence;
use session::Refusal;
use ui_base::platform::file_upload;
use ui_host::host::{Host, OpenStatus, PlaybackClock, Session, links};

/// Starts a new session whose members hold the snapshot's data, and sets the current session aside.
/// If a saved or shared session could not be opened because this snapshot file was missing, resumes
/// that session instead.
pub fn start_from_snapshot(host: &Host, name: &str, file: Bytes) -> Result<(), Refusal> {
    if supply_file_to_waiting_session(host, &file) {
        return Ok(());
    }
    let session = Session::from_snapshot(
        ui_host::host::initial_session::config_from_url(),
        name,
        file.clone(),
    )?;
    host.cache_file(file);
    host.open_user_created_session(session);
    host.set_open_status(OpenStatus::DatabaseCopy);
    host.set_clock(PlaybackClock::play);
    Ok(())
}

/// Resumes a saved or shared session that could not be opened because `file` was missing. Returns
/// `false` if no session needs this file.
fn supply_file_to_waiting_session(host: &Host, file: &Bytes) -> bool {
    let link = match host.open_status() {
        OpenStatus::Failed(_, url) => Some(url),
        _ => None,
    };
    if !host.provide_required_file(file) {
        return false;
    }
    match link {
        Some(url) => spawn_local(reopen_link(host.clone(), url)),
        None => persistence::retry_offered_session(host),
    }
    true
}

async fn reopen_link(host: Host, url: Rc<str>) {
    // `links::open_link` reports errors in a notice.
    drop(links::open_link(&host, &url).await);
}

/// Reads a snapshot file that the user chose or dropped, and resumes the session that needs that
/// file. Returns `false` if the file can't be read or no session needs it.
pub(crate) async fn read_and_supply_file(host: Host, file: JsValue) -> bool {
    if host.file_needed_to_open_session().is_none() {
        return false;
    }
    let read = file_upload::read_file(&file, session::MAX_SNAPSHOT_BYTES as usize).await;
    read.is_some_and(|(_, bytes)| supply_file_to_waiting_session(&host, &bytes.into()))
}
