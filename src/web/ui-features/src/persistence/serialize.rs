//! Serializes sessions for storage, and splits stored text back into sessions.
//!
//! A session's UI state goes into the `selection` of its script, as records separated by U+001E
//! with fields separated by U+001F.

use std::cell::Cell;

use js_sys::Reflect;
use wasm_bindgen_futures::spawn_local;

use crate::share;
use ui_base::platform::browser;
use ui_host::{
    host::{Drafts, Host, RestoreStatus, SessionSlot, Speed},
    i18n::external_clients::SizeWarning,
};

const RECORD_SEPARATOR: char = '\u{1e}';
const FIELD_SEPARATOR: char = '\u{1f}';

/// Terminates each serialized session. Scripts always escape this character.
const SESSION_TERMINATOR: &str = "\u{1d}";

/// The number of polls after which a session that keeps changing is saved without waiting for a
/// pause.
const MAX_POLLS_BEFORE_SAVE: u32 = 10;

/// The serialization time allowed per poll, on average. A long session takes longer to serialize,
/// so it is saved less often.
const SAVE_BUDGET_PER_POLL_MS: f64 = 15.0;

/// The serialized length, in bytes, above which the user is warned that browser storage is nearly
/// full.
const STORAGE_WARNING_LEN: usize = 4_000_000;

/// Tracks user activity between polls, to decide when the next autosave is due.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct AutosaveState {
    observed_hash: u64,
    saved_hash: u64,
    unsaved_polls: u32,
    last_save_duration_ms: f64,
}

/// Serializes all sessions into one string.
///
/// Returns `None` during a restore or if nothing is worth saving. Unless `force` is set, also
/// returns `None` if nothing has changed since the last save, or if input is still arriving.
pub(super) fn serialize_sessions_if_due(
    host: &Host,
    autosave: &Cell<AutosaveState>,
    force: bool,
) -> Option<String> {
    let (observed_hash, previous) = (host.activity_hash(), autosave.get());
    let has_settled =
        observed_hash == previous.observed_hash || previous.unsaved_polls >= MAX_POLLS_BEFORE_SAVE;
    let has_settled = has_settled
        && f64::from(previous.unsaved_polls) * SAVE_BUDGET_PER_POLL_MS
            >= previous.last_save_duration_ms;
    let due = force || (observed_hash != previous.saved_hash && has_settled);
    // A session that is being restored is already in storage.
    let is_restoring = matches!(host.restore_status(), RestoreStatus::Restoring { .. });
    if !due || is_restoring || !host.is_worth_saving() {
        let unsaved_polls = if observed_hash == previous.saved_hash {
            0
        } else {
            previous.unsaved_polls + 1
        };
        autosave.set(AutosaveState {
            observed_hash,
            unsaved_polls,
            ..previous
        });
        return None;
    }
    let start_ms = browser::wall_ms();
    let texts = host.map_sessions(|slot, session, drafts| {
        let payload = session.link_payload(&encode_ui_state(slot, drafts));
        payload.and_then(|payload| String::from_utf8(payload).ok())
    });
    autosave.set(AutosaveState {
        observed_hash,
        saved_hash: observed_hash,
        unsaved_polls: 0,
        last_save_duration_ms: browser::wall_ms() - start_ms,
    });
    let active = texts.first()?.as_ref()?;
    publish_for_crash_recovery(host, active, !force);
    let texts = texts.iter().flatten();
    let serialized: String = texts
        .flat_map(|text| [text.as_str(), SESSION_TERMINATOR])
        .collect();
    if serialized.len() > STORAGE_WARNING_LEN {
        host.raise_size_warning(SizeWarning::BrowserStorage);
    }
    Some(serialized)
}

/// Splits stored text into one script per session, starting with the session that was active.
pub(super) fn split_sessions(text: &str) -> Vec<String> {
    text.split_terminator(SESSION_TERMINATOR)
        .map(str::to_owned)
        .collect()
}

/// Stores the script in a JavaScript global, where `boot.js` finds it if the app crashes. If
/// `compress` is set, a background task later replaces the script with its compressed URL fragment.
fn publish_for_crash_recovery(host: &Host, text: &str, compress: bool) {
    let publish = |text: &str| {
        let name = "etcdscopeKept".into();
        drop(Reflect::set(&js_sys::global(), &name, &text.into()));
    };
    publish(text);
    if compress {
        let (host, text) = (host.clone(), text.to_owned());
        spawn_local(async move {
            if let Some(fragment) = share::encode_fragment(text.as_bytes()).await {
                if fragment.len() > share::LINK_WARNING_LENGTH {
                    host.raise_size_warning(SizeWarning::Link);
                }
                publish(&fragment);
            }
        });
    }
}

/// Encodes a session's UI state: whether the session is active or in the background (`slot`), and
/// the text that was typed but not submitted (`drafts`).
fn encode_ui_state(slot: SessionSlot, drafts: &Drafts) -> String {
    let mut encoded = match slot {
        SessionSlot::Active { foreign, speed } => {
            let speed = speed.map_or(0, |speed| speed.0);
            format!("shown{FIELD_SEPARATOR}{foreign}{FIELD_SEPARATOR}{speed}")
        }
        SessionSlot::SetAside(is_playing) => format!("aside{FIELD_SEPARATOR}{is_playing}"),
        SessionSlot::Parked(is_playing) => format!("waiting{FIELD_SEPARATOR}{is_playing}"),
    };
    for (shell, draft) in drafts.borrow().iter().filter(|draft| !draft.1.is_empty()) {
        encoded.push_str(&format!(
            "{RECORD_SEPARATOR}{shell}{FIELD_SEPARATOR}{draft}"
        ));
    }
    encoded
}

/// Decodes the output of `encode_ui_state`: whether the session is active or in the background, and
/// the text that was typed but not submitted.
pub(super) fn decode_ui_state(encoded: &str) -> (SessionSlot, Drafts) {
    let mut records = encoded.split(RECORD_SEPARATOR);
    let mut first = records.next().unwrap_or_default().split(FIELD_SEPARATOR);
    let slot = first.next();
    let mut is_true = || first.next() == Some("true");
    let slot = match slot {
        Some("aside") => SessionSlot::SetAside(is_true()),
        Some("waiting") => SessionSlot::Parked(is_true()),
        _ => SessionSlot::Active {
            foreign: is_true(),
            speed: first
                .next()
                .and_then(|text| text.parse().ok())
                .filter(|number| *number > 0)
                .map(Speed),
        },
    };
    let drafts = Drafts::default();
    for (shell, draft) in records.filter_map(|record| record.split_once(FIELD_SEPARATOR)) {
        *drafts.borrow_mut().entry(shell) = draft.to_owned();
    }
    (slot, drafts)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ui_state_survives_encoding_and_decoding() {
        let drafts = Drafts::default();
        *drafts.borrow_mut().entry("shell 1") = "put a \"1\"\n2 键".to_owned();
        *drafts.borrow_mut().entry("shell 2") = String::new();
        for slot in [
            SessionSlot::SetAside(false),
            SessionSlot::Parked(true),
            SessionSlot::Active {
                foreign: true,
                speed: None,
            },
            SessionSlot::Active {
                foreign: false,
                speed: Some(Speed(50)),
            },
        ] {
            let (decoded_slot, decoded_drafts) = decode_ui_state(&encode_ui_state(slot, &drafts));
            assert_eq!(decoded_slot, slot);
            let decoded_drafts: Vec<_> = decoded_drafts.borrow().iter().cloned().collect();
            assert_eq!(
                decoded_drafts,
                [("shell 1".to_owned(), "put a \"1\"\n2 键".to_owned())]
            );
        }
    }
}
