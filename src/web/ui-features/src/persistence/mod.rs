//! Saves every session as a document in the browser, and opens it again, so that no work is lost.
//!
//! A document has a script, as a link does, and the session's UI state ([`document`]). It is saved as its
//! inputs arrive ([`autosave`]), and opened by replaying the script ([`restore`]). One tab writes a document
//! at a time, and any other continues in a copy. Only the user deletes one that they have added to. No data
//! leaves the browser. Without browser storage, the app works without saving.

mod autosave;
pub mod database_copy;
pub mod document;
pub(crate) mod restore;
mod stored;

pub use autosave::save_now;
pub(crate) use restore::{open_activity, open_session, retry_offered_session};
pub(crate) use stored::remove_old_sessions;

use wasm_bindgen_futures::spawn_local;

use crate::share;
use restore::RestoreMode;
use ui_base::platform::{
    browser,
    route::{Param, Route, Screen},
    storage::{
        Key,
        sessions::{self, TabRecord},
    },
};
use ui_host::host::{Host, RestoreStatus, link_id};

/// How long a session that the user has added nothing to is kept for its tab.
const UNTOUCHED_SESSION_LIFETIME_MS: u64 = 7 * 24 * 3_600_000;

/// Restores this tab's sessions, opens the shared link in the URL if there is one, and starts autosaving.
pub fn restore_and_start_autosave(host: &Host) {
    stored::migrate_drafts();
    if stored::has_old_sessions() {
        host.set_restore_status(RestoreStatus::Restoring { percent: 0 });
        let host = host.clone();
        spawn_local(async move {
            stored::migrate().await;
            sessions::reopen_startup_sessions().await;
            restore_at_startup(&host);
        });
    } else {
        restore_at_startup(host);
    }
    autosave::start(host);
}

/// Returns the cluster settings in the URL.
fn url_settings() -> String {
    let values = [Param::Members, Param::World].map(|param| Route::current().get(param));
    values
        .map(Option::unwrap_or_default)
        .join(" ")
        .trim()
        .into()
}

/// Returns this tab's record under its current URL.
fn tab_record(sessions: Vec<String>, offered: String) -> TabRecord {
    let fragment = Route::current().fragment();
    TabRecord {
        sessions,
        offered,
        url_settings: url_settings(),
        link: fragment.as_deref().map(link_id).unwrap_or_default(),
    }
}

fn restore_at_startup(host: &Host) {
    let (route, tab) = (Route::current(), TabRecord::load());
    let (mut opened, here) = (
        sessions::take_startup_sessions(),
        tab_record(Vec::new(), String::new()),
    );
    let suits_url = |saved: &str| here.url_settings.is_empty() || here.url_settings == saved;
    let first = opened.first().map(|first| first.summary.clone());
    let (mut offered, crashed) = (String::new(), Key::CrashFlag.get().is_some());
    let is_returning =
        tab.is_none() && matches!(route.screen(), Screen::Start | Screen::Playground);
    let shows_first = match (&tab, first) {
        (_, Some(first)) if crashed => {
            offered = first.id;
            for session in opened.drain(..) {
                sessions::release(&session.summary.id);
            }
            false
        }
        (Some(tab), Some(first)) if !suits_url(&tab.url_settings) => {
            offered = first.id;
            false
        }
        (Some(tab), first) => {
            offered.clone_from(&tab.offered);
            first.is_some_and(|first| tab.sessions.first() == Some(&first.id))
        }
        (None, Some(first)) => suits_url(&first.url_settings) && !route.has_session(),
        (None, None) => false,
    };
    remove_untouched_sessions(tab.as_ref());
    restore::offer(host, offered, crashed);
    if !opened.is_empty() {
        let mode = RestoreMode::Startup {
            shows_first,
            is_returning,
        };
        restore::start(host, opened, mode);
    }
    if !(shows_first && tab.is_some_and(|tab| tab.link == here.link)) {
        share::open_link_in_url(host);
    }
}

/// Deletes the old sessions that the user added nothing to, whose tabs are presumably closed.
fn remove_untouched_sessions(tab: Option<&TabRecord>) {
    let now = browser::unix_time_ms();
    for summary in sessions::summaries() {
        let is_old = now.saturating_sub(summary.saved_ms.max(summary.time_ms))
            > UNTOUCHED_SESSION_LIFETIME_MS;
        if is_old && !summary.is_work && !tab.is_some_and(|tab| tab.sessions.contains(&summary.id))
        {
            sessions::remove(&summary.id);
        }
    }
}
