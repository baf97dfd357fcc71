//! Stores saved sessions in the browser.
//!
//! Each tab keeps its own sessions in `sessionStorage`, where they survive a reload. `localStorage`
//! holds the sessions of the last closed tabs, for the next new tabs, and the most recently saved
//! session of any open tab, in case that tab crashes.
//!
//! This module treats a serialized session as opaque text.

use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use wasm_bindgen_futures::{JsFuture, spawn_local};

use ui_base::platform::{
    browser,
    route::{Param, Route},
    storage::Key,
};

/// The number of closed tabs whose sessions are kept.
const MAX_CLOSED_TABS: usize = 4;

/// Terminates each entry when several are stored in one string. Scripts always escape this
/// character.
const ENTRY_TERMINATOR: char = '\u{1c}';

/// The number of earlier sessions that are retained when another one is archived.
const MAX_EARLIER_SESSIONS: usize = 4;

/// The parts of the page URL that are stored with a session: the `members` and `world` parameters,
/// and the fragment that carries a shared link.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct SessionUrl {
    cluster_params: String,
    fragment: String,
}

impl SessionUrl {
    pub(super) fn current() -> Self {
        let cluster_params = [Param::Members, Param::World]
            .map(|param| Route::current().get(param).unwrap_or_default());
        Self {
            cluster_params: cluster_params.join(" ").trim().to_owned(),
            fragment: Route::current().fragment().unwrap_or_default(),
        }
    }
}

/// A saved session found at startup, and what to do with it.
#[derive(Clone, Debug)]
pub(super) enum SavedSession {
    /// A serialized session to restore automatically. The `bool` is true if the current URL
    /// contains the same share link as when the session was saved.
    RestoreNow(String, bool),
    /// A saved session exists, but the user is asked before it is restored. The `bool` is true if
    /// the app crashed while running that session.
    Offer(bool),
}

fn set_or_remove(key: Key<'_>, text: Option<&str>) {
    match text {
        Some(text) => _ = key.set(text),
        None => key.remove(),
    }
}

/// Returns the stored entries of this tab's earlier sessions.
fn load_earlier_session_entries() -> Vec<String> {
    let all = Key::EarlierSessions.text();
    all.split_terminator(ENTRY_TERMINATOR)
        .map(str::to_owned)
        .collect()
}

/// Stores the list of earlier sessions, dropping entries from its end until it fits.
fn store_earlier_session_entries(mut entries: Vec<String>) {
    while !entries.is_empty() {
        let text: String = entries
            .iter()
            .map(|entry| format!("{entry}{ENTRY_TERMINATOR}"))
            .collect();
        if Key::EarlierSessions.set(&text) {
            return;
        }
        entries.pop();
    }
    Key::EarlierSessions.remove();
}

/// Returns the entries that a closing tab leaves for the next new tab: its current session, then
/// its earlier ones.
fn entries_for_next_tab(current: &str) -> String {
    format!("{current}{ENTRY_TERMINATOR}{}", Key::EarlierSessions.text())
}

fn load_closed_tabs() -> Vec<String> {
    (0..MAX_CLOSED_TABS)
        .filter_map(|index| Key::ClosedTab(index).get())
        .collect()
}

/// Stores as many of `tabs` as fit. Returns whether the first one did.
fn store_closed_tabs(tabs: &[String]) -> bool {
    let keys = (0..MAX_CLOSED_TABS).map(Key::ClosedTab);
    keys.clone().for_each(Key::remove);
    let stored = keys.zip(tabs).take_while(|(key, tab)| key.set(tab));
    stored.count() > 0
}

/// Removes what this tab wrote on unload, because it turned out not to be closed.
fn undo_closing(current: &str) {
    let mut tabs = load_closed_tabs();
    if let Some(own) = tabs
        .iter()
        .position(|tab| tab.split(ENTRY_TERMINATOR).next() == Some(current))
    {
        tabs.remove(own);
        tabs.extend(Key::DisplacedTab.get());
        store_closed_tabs(&tabs);
    }
}

/// Leaves this tab's sessions for the next new tab. If they don't fit, leaves only the current one.
fn record_closing(entry: &str) {
    let others = load_closed_tabs();
    set_or_remove(
        Key::DisplacedTab,
        others.get(MAX_CLOSED_TABS - 1).map(String::as_str),
    );
    let store_with = |own: String| store_closed_tabs(&[&[own], &others[..]].concat());
    if !store_with(entries_for_next_tab(entry)) && !store_with(entry.to_owned()) {
        store_closed_tabs(&others);
    }
}

/// Called when the browser shows this page again from its back/forward cache.
pub(super) fn reopen_tab() {
    if let Some(current) = Key::Session.get() {
        undo_closing(&current);
    }
}

/// Encodes a serialized session and the URL it was saved under as one storage entry.
fn encode_entry(url: &SessionUrl, text: &str) -> String {
    format!("{}\n{}\n{text}", url.cluster_params, url.fragment)
}

fn decode_entry(entry: &str) -> Option<(SessionUrl, &str)> {
    let (cluster_params, rest) = entry.split_once('\n')?;
    let (fragment, text) = rest.split_once('\n')?;
    let (cluster_params, fragment) = (cluster_params.to_owned(), fragment.to_owned());
    Some((
        SessionUrl {
            cluster_params,
            fragment,
        },
        text,
    ))
}

/// Looks for a session to restore or offer at startup: this tab's own, or else that of the last
/// closed tab, which this tab then takes over.
pub(super) fn find_saved_session() -> Option<SavedSession> {
    let current_url = SessionUrl::current();
    let current = Key::Session.get();
    let crashed = Key::CrashFlag.get().is_some();
    if let Some(current) = &current {
        undo_closing(current);
        let (saved_url, text) = decode_entry(current)?;
        if crashed
            || (!current_url.cluster_params.is_empty()
                && current_url.cluster_params != saved_url.cluster_params)
        {
            archive_current_session();
            return Some(SavedSession::Offer(crashed));
        }
        let is_linked =
            !current_url.fragment.is_empty() && current_url.fragment == saved_url.fragment;
        return Some(SavedSession::RestoreNow(text.to_owned(), is_linked));
    }
    if has_earlier_session() {
        set_crash_flag(false);
        return Some(SavedSession::Offer(crashed));
    }
    let closed = Key::ClosedTab(0)
        .get()
        .filter(|_| may_take_over_other_tabs_session(&current_url))?;
    let (current, earlier) = closed.split_once(ENTRY_TERMINATOR).unwrap_or((&closed, ""));
    let (saved_url, text) = decode_entry(current)?;
    if !current_url.cluster_params.is_empty()
        && current_url.cluster_params != saved_url.cluster_params
    {
        return None;
    }
    store_closed_tabs(load_closed_tabs().get(1..).unwrap_or_default());
    Key::Session.set(current);
    set_or_remove(
        Key::EarlierSessions,
        Some(earlier).filter(|text| !text.is_empty()),
    );
    Some(SavedSession::RestoreNow(text.to_owned(), false))
}

/// Whether this tab may take over another tab's session. This is not allowed inside an iframe, or
/// if the URL links to a session.
fn may_take_over_other_tabs_session(current_url: &SessionUrl) -> bool {
    !browser::is_in_iframe() && current_url.fragment.is_empty()
}

/// Takes over and returns the session of a tab that disappeared without unloading, if there is one.
pub(super) async fn find_crashed_session() -> Option<String> {
    let current_url = SessionUrl::current();
    let open = Key::OpenTab.get().filter(|_| {
        may_take_over_other_tabs_session(&current_url) && current_url.cluster_params.is_empty()
    })?;
    let (tab, entry) = open.split_once('\n')?;
    if is_tab_lock_held(tab).await? {
        return None;
    }
    Key::OpenTab.remove();
    Key::Session.set(entry);
    Some(decode_entry(entry)?.1.to_owned())
}

pub(super) fn has_earlier_session() -> bool {
    Key::EarlierSessions.get().is_some()
}

pub(super) fn has_several_earlier_sessions() -> bool {
    load_earlier_session_entries().len() > 1
}

/// Returns the serialized session at the front of the list of earlier sessions.
pub(super) fn first_earlier_session() -> Option<String> {
    let earlier = load_earlier_session_entries();
    Some(decode_entry(earlier.first()?)?.1.to_owned())
}

/// Updates storage after the session at the front of this tab's list of earlier sessions was
/// restored. If `is_complete` is set, the restored session becomes the current one. Otherwise it
/// moves to the end of the list. The previously open session, `replaced`, is appended to the list.
pub(super) fn update_storage_after_restore(replaced: Option<&str>, is_complete: bool) {
    let mut entries = load_earlier_session_entries();
    if entries.is_empty() {
        return;
    }
    let restored = entries.remove(0);
    entries.extend(replaced.map(|text| encode_entry(&SessionUrl::current(), text)));
    if is_complete {
        Key::Session.set(&restored);
    } else {
        entries.push(restored);
    }
    store_earlier_session_entries(entries);
}

/// Moves the first earlier session to the end of the list.
pub(super) fn rotate_earlier_sessions() {
    let mut entries = load_earlier_session_entries();
    if !entries.is_empty() {
        entries.rotate_left(1);
        store_earlier_session_entries(entries);
    }
}

/// Appends a serialized session to the list of earlier sessions, so that the user can restore it.
pub(super) fn append_earlier_session(text: &str) {
    let mut entries = load_earlier_session_entries();
    entries.push(encode_entry(&SessionUrl::current(), text));
    store_earlier_session_entries(entries);
}

/// Sets or clears the crash flag. It is set before a replay, so that a session that crashes the app
/// is not replayed again automatically.
pub(super) fn set_crash_flag(is_set: bool) {
    set_or_remove(Key::CrashFlag, is_set.then_some("1"));
}

/// Moves this tab's current session to the front of the earlier sessions, and clears the crash
/// flag.
pub(super) fn archive_current_session() {
    if let Some(current) = Key::Session.get() {
        // Remove it first, since storage may be too full to hold two copies.
        Key::Session.remove();
        let mut entries = load_earlier_session_entries();
        entries.insert(0, current);
        entries.truncate(MAX_EARLIER_SESSIONS);
        store_earlier_session_entries(entries);
    }
    set_crash_flag(false);
}

/// Saves this tab's current session. Outside of iframes, also saves a copy for other tabs.
/// `tab_lock` is the lock name that was passed to [`acquire_tab_lock`].
pub(super) fn save_session(text: &str, tab_lock: &str, is_closing: bool) {
    let entry = encode_entry(&SessionUrl::current(), text);
    Key::Session.set(&entry);
    if browser::is_in_iframe() {
        return;
    }
    let is_from_this_tab = |text: &String| text.split('\n').next() == Some(tab_lock);
    if is_closing {
        record_closing(&entry);
        if Key::OpenTab.get().as_ref().is_some_and(is_from_this_tab) {
            Key::OpenTab.remove();
        }
    } else {
        Key::OpenTab.set(&format!("{tab_lock}\n{entry}"));
    }
}

/// Returns the Web Locks API (`navigator.locks`), which browsers provide only in secure contexts.
fn lock_manager() -> Option<JsValue> {
    let navigator = browser::window()?.navigator();
    let locks = Reflect::get(&navigator, &"locks".into()).ok();
    locks.filter(JsValue::is_object)
}

/// Acquires a Web Lock that the browser releases only when this tab closes or crashes.
pub(super) fn acquire_tab_lock(tab_lock: &str) {
    let Some(locks) = lock_manager() else { return };
    let never: Closure<dyn Fn() -> Promise> = Closure::new(|| Promise::new(&mut |_, _| {}));
    let request = Reflect::get(&locks, &"request".into()).ok();
    if let Some(request) = request.and_then(|request| request.dyn_into::<Function>().ok()) {
        let held = request.call2(&locks, &tab_lock.into(), &never.into_js_value());
        if let Some(held) = held.ok().and_then(|value| value.dyn_into::<Promise>().ok()) {
            // Some iframes are denied locks. Ignore the rejection: the session is saved anyway.
            spawn_local(async { drop(JsFuture::from(held).await) });
        }
    }
}

/// Whether a live tab holds the lock with this name, or `None` if the locks can't be queried.
async fn is_tab_lock_held(tab_lock: &str) -> Option<bool> {
    let query = browser::call_method(&lock_manager()?, "query", &JsValue::UNDEFINED)?;
    let snapshot = JsFuture::from(query.dyn_into::<Promise>().ok()?)
        .await
        .ok()?;
    let held = Reflect::get(&snapshot, &"held".into()).ok()?;
    let held: Array = held.dyn_into().ok()?;
    let has_name =
        |value: JsValue| Reflect::get(&value, &"name".into()).is_ok_and(|value| value == tab_lock);
    Some(held.iter().any(has_name))
}
