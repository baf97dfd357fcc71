//! Saves this tab's sessions soon after they change, and whenever the page is hidden or closed.

use std::cell::{Cell, RefCell};

use gloo::events::EventListener;
use js_sys::Reflect;
use wasm_bindgen_futures::spawn_local;

use super::{document, restore, tab_record, url_settings};
use crate::share;
use session::script::Style;
use ui_base::platform::{
    browser,
    storage::{
        Key, has_lost_work,
        sessions::{self, Summary},
    },
};
use ui_host::{
    host::{Host, RestoreStatus, UnsavedSession, has_unsent_commands},
    i18n::external_clients::SizeWarning,
};

/// The interval between checks for unsaved changes.
const POLL_MS: i32 = 250;
/// A save is followed by a pause this many times as long, so that a huge session does not slow the app down.
const PAUSE_PER_SAVE: f64 = 8.0;

thread_local! {
    static LAST_TIME_MS: Cell<u64> = const { Cell::new(0) };
    /// The script that was saved last, until it has been compressed for the crash screen.
    static UNCOMPRESSED: RefCell<Option<String>> = const { RefCell::new(None) };
}

pub(super) fn start(host: &Host) {
    let (Some(window), Some(document)) = (browser::window(), browser::document()) else {
        return;
    };
    let saved = host.clone();
    EventListener::new(&window, "pagehide", move |_| {
        save_now(&saved);
        // Leaving in the middle of a restore is not a crash.
        if !has_crashed() {
            Key::CrashFlag.remove();
        }
    })
    .forget();
    // The loader asks for a save before the app may have to pause, because a paused app cannot save.
    for event in ["visibilitychange", "etcdscope-save"] {
        let host = host.clone();
        EventListener::new(&document, event, move |_| save_now(&host)).forget();
    }
    spawn_local(poll(host.clone()));
}

async fn poll(host: Host) {
    let (mut saved_hash, mut pause_end_ms, mut has_warned) = (0, 0.0, false);
    loop {
        browser::sleep_ms(POLL_MS).await;
        if has_crashed() {
            return save_now(&host);
        }
        let (hash, start_ms) = (host.activity_hash(), browser::wall_ms());
        if hash == saved_hash {
            publish_as_link(&host).await;
        } else if start_ms >= pause_end_ms {
            save_now(&host);
            let end_ms = browser::wall_ms();
            (saved_hash, pause_end_ms) = (hash, end_ms + PAUSE_PER_SAVE * (end_ms - start_ms));
        }
        let (status, is_full) = (host.restore_status(), has_lost_work());
        let is_busy = matches!(
            status,
            RestoreStatus::Restoring { .. } | RestoreStatus::Abandoned
        );
        if is_full != has_warned && !is_busy && !browser::is_in_iframe() {
            has_warned = is_full;
            if is_full {
                host.set_restore_status(RestoreStatus::StorageFull);
            } else if status == RestoreStatus::StorageFull {
                host.set_restore_status(RestoreStatus::Idle);
            }
        }
    }
}

fn has_crashed() -> bool {
    browser::element_exists(".boot[role=alert]")
}

/// Writes the sessions that may have changed, and the list of those that are open.
pub fn save_now(host: &Host) {
    if has_crashed() {
        Key::CrashFlag.set("1");
        return;
    }
    let status = host.restore_status();
    if status == RestoreStatus::Abandoned {
        return;
    }
    let ids = host.save_sessions(&mut save_session);
    // Until a restore ends, the stored list names sessions that are not open yet.
    if !matches!(status, RestoreStatus::Restoring { .. }) {
        Key::CrashFlag.remove();
        let offered = restore::offered_id(host);
        if ids.is_some() || sessions::TabRecord::load().is_some() {
            tab_record(ids.unwrap_or_default(), offered).save();
        }
    }
}

fn save_session(unsaved: UnsavedSession<'_>) {
    let UnsavedSession {
        session,
        drafts,
        document,
        ..
    } = unsaved;
    let stored = sessions::summary(&document.id);
    if stored.is_none() && !document.id.is_empty() {
        sessions::release(&document.id);
        document.mark_as_deleted(session);
    }
    // A session without a script has lost its beginning, and keeps its last save.
    let Some(script) = session.to_script() else {
        return;
    };
    let is_work =
        document.has_own_inputs || (script.command_count() == 0 && has_unsent_commands(&drafts));
    let is_owned = !document.id.is_empty() && !document.is_borrowed;
    if unsaved.is_closed && !is_work {
        if is_owned {
            sessions::remove(&document.id);
            sessions::release(&document.id);
        }
        return;
    }
    let id = match is_owned {
        true => document.id.clone(),
        false => sessions::claim_new_id(),
    };
    document.mark_as_saved(id.clone(), session);
    // The active session is saved last, and must be the latest.
    LAST_TIME_MS.set(browser::unix_time_ms().max(LAST_TIME_MS.get() + 1));
    let mut summary = Summary {
        id,
        time_ms: LAST_TIME_MS.get(),
        saved_ms: LAST_TIME_MS.get(),
        is_work,
        url_settings: url_settings(),
        ..document::summarize(session, &script, &drafts)
    };
    if let Some(stored) = stored {
        // Looking at a session, or closing its tab, does not make it the latest.
        if (stored.is_work, stored.commands, &stored.last_command)
            == (is_work, summary.commands, &summary.last_command)
        {
            summary.time_ms = stored.time_ms;
        }
        summary.title = stored.title;
    }
    let mut text = script.to_text(Style::Short);
    let original = &mut document.original_script;
    original.take_if(|(_, inputs)| *inputs != document::hash_of_inputs(&text));
    if let Some((original, _)) = original {
        text = original.to_string();
    }
    sessions::write(
        &summary,
        &document::encode_contents(&text, &drafts, unsaved.speed),
    );
    if unsaved.is_closed {
        sessions::release(&summary.id);
    }
    publish_for_crash_screen(&text);
    UNCOMPRESSED.set(Some(text));
}

/// Stores a script or a link's fragment where `boot.js` finds it if the app crashes.
fn publish_for_crash_screen(text: &str) {
    let name = "etcdscopeKept".into();
    drop(Reflect::set(&js_sys::global(), &name, &text.into()));
}

/// Replaces the published script with its link, and warns if that link is getting too long.
async fn publish_as_link(host: &Host) -> Option<()> {
    let fragment = share::encode_fragment(UNCOMPRESSED.take()?.as_bytes()).await?;
    if fragment.len() > share::LINK_WARNING_LENGTH {
        host.raise_size_warning(SizeWarning::Link);
    }
    publish_for_crash_screen(&fragment);
    Some(())
}
