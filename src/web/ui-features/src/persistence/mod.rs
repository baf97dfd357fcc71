//! Saves each browser tab's session and restores it after a reload, so that no work is lost.
//!
//! A session is saved as the same script that shared links contain ([`serialize`]), and restored by
//! replaying that script ([`restore`]). [`storage`] tracks which tab it belongs to. No data leaves
//! the browser. If browser storage is unavailable, the app works without saving.

pub mod database_copy;
mod notice;
mod restore;
mod serialize;
mod storage;

pub use notice::{render_restore_notice, restore_latest_saved_session};

use std::{cell::Cell, rc::Rc};

use gloo::events::EventListener;
use wasm_bindgen_futures::spawn_local;

use crate::share;
use restore::RestoreMode;
use storage::SavedSession;
use ui_base::platform::{
    browser,
    storage::{has_lost_work, saved_work},
};
use ui_host::host::{Host, RestoreStatus};

/// The interval between checks for unsaved changes.
const AUTOSAVE_POLL_MS: i32 = 1_500;

/// Saves this browser tab's sessions when they change.
struct Autosaver {
    host: Host,
    /// The name of the Web Lock that this tab holds from its first save on. Other tabs use it to
    /// detect a crash.
    tab_lock_name: String,
    save_state: Cell<serialize::AutosaveState>,
    holds_tab_lock: Cell<bool>,
    has_warned: Cell<bool>,
}

/// Restores this tab's last session, opens the shared link in the URL if there is one, and starts
/// autosaving.
pub fn restore_and_start_autosave(host: &Host) {
    saved_work::migrate_drafts();
    let mut restored_from_link = false;
    match storage::find_saved_session() {
        Some(SavedSession::RestoreNow(text, is_link)) => {
            restored_from_link = is_link;
            restore::start_restore(host, &text, RestoreMode::Automatic);
        }
        Some(SavedSession::Offer(crashed)) => {
            host.set_restore_status(RestoreStatus::Available { crashed });
        }
        None => {
            let host = host.clone();
            spawn_local(async move {
                if let Some(text) = storage::find_crashed_session().await {
                    restore::start_restore(&host, &text, RestoreMode::Automatic);
                }
            });
        }
    }
    if !restored_from_link {
        share::open_link_in_url(host);
    }
    start_autosave(host);
}

/// Saves the sessions periodically, and whenever the page is hidden, shown or closed.
fn start_autosave(host: &Host) {
    let (Some(window), Some(document)) = (browser::window(), browser::document()) else {
        return;
    };
    let autosaver = Rc::new(Autosaver {
        host: host.clone(),
        tab_lock_name: format!("etcdscope {}", js_sys::Math::random()),
        save_state: Cell::default(),
        holds_tab_lock: Cell::new(false),
        has_warned: Cell::new(false),
    });
    EventListener::new(&window, "pageshow", |event| {
        if js_sys::Reflect::get(event, &"persisted".into()).is_ok_and(|cached| cached.is_truthy()) {
            storage::reopen_tab();
        }
    })
    .forget();
    let saver = autosaver.clone();
    EventListener::new(&window, "pagehide", move |_| saver.save(true, true)).forget();
    // The loader asks for a save before the app may have to pause, because a paused app cannot save.
    for event in ["visibilitychange", "etcdscope-save"] {
        let saver = autosaver.clone();
        EventListener::new(&document, event, move |_| saver.save(true, false)).forget();
    }
    spawn_local(async move {
        loop {
            browser::sleep_ms(AUTOSAVE_POLL_MS).await;
            autosaver.save(false, false);
        }
    });
}

impl Autosaver {
    /// Saves unsaved changes once input has settled, or without waiting if `immediately` is set.
    /// `is_closing` means that the page is being unloaded.
    fn save(&self, immediately: bool, is_closing: bool) {
        if browser::element_exists(".boot[role=alert]") {
            return storage::set_crash_flag(true);
        }
        if self.host.restore_status() == RestoreStatus::Abandoned {
            return;
        }
        if let Some(text) =
            serialize::serialize_sessions_if_due(&self.host, &self.save_state, immediately)
        {
            if !self.holds_tab_lock.replace(true) {
                storage::acquire_tab_lock(&self.tab_lock_name);
            }
            storage::save_session(&text, &self.tab_lock_name, is_closing);
            storage::set_crash_flag(false);
        } else if is_closing {
            storage::set_crash_flag(false);
        }
        let is_restoring = matches!(self.host.restore_status(), RestoreStatus::Restoring { .. });
        if has_lost_work()
            && !is_restoring
            && !browser::is_in_iframe()
            && !self.has_warned.replace(true)
        {
            self.host.set_restore_status(RestoreStatus::StorageFull);
        }
    }
}

/// Saves the current session and moves it to the list of earlier sessions, from which the user can
/// restore it after starting a new one.
pub fn archive_current_session(host: &Host) {
    host.list_as_earlier_cluster();
    let save_state = Cell::default();
    if let Some(text) = serialize::serialize_sessions_if_due(host, &save_state, true) {
        storage::save_session(&text, "", false);
    }
    storage::archive_current_session();
    host.set_restore_status(RestoreStatus::Abandoned);
}
