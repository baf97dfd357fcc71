//! The store of saved sessions, which `src/web/ui/src/storage/session-store.js` keeps in IndexedDB.
//!
//! A session has an ID, a [`Summary`] and contents. All summaries are in memory, and contents are read on
//! demand. A write takes effect in this tab at once. If the database refuses it, it stays in memory, and
//! [`has_failed`] reports that. Outside a browser, the store is always empty.

use js_sys::{Array, Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};

use crate::platform::browser;

/// The event that the window receives when any tab has changed a summary.
pub const CHANGE_EVENT: &str = "etcdscope-sessions";

/// What is known about a session without replaying it. It is stored as a query string.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Summary {
    pub id: String,
    /// The Unix time at which the session last got a command, in milliseconds.
    pub time_ms: u64,
    /// The Unix time of the last save, in milliseconds.
    pub saved_ms: u64,
    /// Whether the user has added anything. Other sessions are stored only so that their tab can be reloaded.
    pub is_work: bool,
    /// What the session belongs to, such as the playground or one lesson.
    pub activity: String,
    /// The cluster settings in the URL under which it was saved.
    pub url_settings: String,
    /// Empty unless the user has renamed the session.
    pub title: String,
    /// The first command, or the title of a custom lesson.
    pub opening: String,
    pub last_command: String,
    pub members: usize,
    pub commands: usize,
}

/// Encodes names and values as one line of ASCII text.
pub fn encode_pairs(pairs: &[(&str, &str)]) -> String {
    let mut text = String::new();
    for (name, value) in pairs {
        text.push_str(if text.is_empty() { "" } else { "&" });
        text.extend(form_urlencoded::byte_serialize(name.as_bytes()));
        text.push('=');
        text.extend(form_urlencoded::byte_serialize(value.as_bytes()));
    }
    text
}

pub fn decode_pairs(text: &str) -> impl Iterator<Item = (String, String)> {
    form_urlencoded::parse(text.as_bytes()).into_owned()
}

impl Summary {
    pub fn encode(&self) -> String {
        encode_pairs(&[
            ("id", &self.id),
            ("time", &self.time_ms.to_string()),
            ("saved", &self.saved_ms.to_string()),
            ("work", if self.is_work { "1" } else { "" }),
            ("activity", &self.activity),
            ("settings", &self.url_settings),
            ("title", &self.title),
            ("opening", &self.opening),
            ("last", &self.last_command),
            ("members", &self.members.to_string()),
            ("commands", &self.commands.to_string()),
        ])
    }

    pub fn decode(text: &str) -> Self {
        let mut summary = Self::default();
        for (name, value) in decode_pairs(text) {
            match name.as_str() {
                "id" => summary.id = value,
                "time" => summary.time_ms = value.parse().unwrap_or(0),
                "saved" => summary.saved_ms = value.parse().unwrap_or(0),
                "work" => summary.is_work = !value.is_empty(),
                "activity" => summary.activity = value,
                "settings" => summary.url_settings = value,
                "title" => summary.title = value,
                "opening" => summary.opening = value,
                "last" => summary.last_command = value,
                "members" => summary.members = value.parse().unwrap_or(0),
                "commands" => summary.commands = value.parse().unwrap_or(0),
                _ => {}
            }
        }
        summary
    }
}

/// A session that this tab has read in order to continue it.
#[derive(Clone, Debug)]
pub struct Opened {
    pub summary: Summary,
    pub contents: String,
    /// Whether this tab may write the session. Otherwise, another tab has it open.
    pub is_owned: bool,
}

impl Opened {
    fn from_js(value: &JsValue) -> Option<Self> {
        let field = |name: &str| Reflect::get(value, &name.into()).ok();
        Some(Self {
            summary: summary(&field("id")?.as_string()?)?,
            contents: field("contents")?.as_string()?,
            is_owned: field("isOwned")?.is_truthy(),
        })
    }
}

fn call(method: &str, arguments: &[&str]) -> Option<JsValue> {
    let store = Reflect::get(&browser::window()?.into(), &"etcdscopeStore".into()).ok()?;
    let method: Function = Reflect::get(&store, &method.into()).ok()?.dyn_into().ok()?;
    let arguments: Array = arguments.iter().copied().map(JsValue::from).collect();
    method.apply(&store, &arguments).ok()
}

async fn call_async(method: &str, arguments: &[&str]) -> Option<JsValue> {
    browser::await_promise(call(method, arguments)?).await
}

fn call_for_list<T>(method: &str, convert: fn(&JsValue) -> Option<T>) -> Vec<T> {
    let list = call(method, &[]).map(JsValue::unchecked_into::<Array>);
    let values = list.iter().flat_map(Array::iter);
    values.filter_map(|value| convert(&value)).collect()
}

/// Returns the summaries of all stored sessions, in no particular order.
pub fn summaries() -> Vec<Summary> {
    call_for_list("summaries", |text| {
        Some(Summary::decode(&text.as_string()?))
    })
}

/// Returns the sessions that *My work* lists, newest first.
pub fn work() -> Vec<Summary> {
    let mut work = summaries();
    work.retain(|summary| summary.is_work);
    units::Arrange::arrange_by_key(&mut work[..], |summary| std::cmp::Reverse(summary.time_ms));
    work
}

pub fn summary(id: &str) -> Option<Summary> {
    Some(Summary::decode(&call("summary", &[id])?.as_string()?))
}

/// Returns, once, the sessions that were read for this tab to start with. The first is the one to show.
pub fn take_startup_sessions() -> Vec<Opened> {
    call_for_list("takeOpened", Opened::from_js)
}

/// Chooses and reads those sessions again, after the store has changed.
pub async fn reopen_startup_sessions() {
    call_async("openForStartup", &[]).await;
}

/// Reads a session, and keeps other tabs from writing it until it is [`release`]d.
pub async fn open(id: &str) -> Option<Opened> {
    Opened::from_js(&call_async("open", &[id]).await?)
}

pub async fn read(id: &str) -> Option<String> {
    call_async("read", &[id]).await?.as_string()
}

/// Like [`read`], but returns only what the database has accepted.
pub async fn read_back(id: &str) -> Option<String> {
    call_async("readBack", &[id]).await?.as_string()
}

/// Returns an unused ID, which no other tab may write until it is [`release`]d.
pub fn claim_new_id() -> String {
    let id = browser::random_id();
    call("claim", &[&id]);
    id
}

pub fn release(id: &str) {
    call("release", &[id]);
}

pub fn write(summary: &Summary, contents: &str) {
    if summary.is_work {
        super::request_persistence();
    }
    call("write", &[&summary.id, &summary.encode(), contents]);
}

pub fn rename(id: &str, title: &str) {
    if let Some(mut summary) = summary(id) {
        title.clone_into(&mut summary.title);
        call("write", &[id, &summary.encode()]);
    }
}

pub fn remove(id: &str) {
    call("write", &[id]);
}

/// Deletes all sessions, and makes the other tabs start over. This page saves nothing more, and must be
/// reloaded. Returns whether that succeeded.
pub async fn clear() -> bool {
    call_async("clear", &[]).await.is_some()
}

/// Whether any tab has called [`clear`] since this page was loaded.
pub(super) fn has_turn_ended() -> bool {
    call("hasTurnEnded", &[]).is_some_and(|value| value.is_truthy())
}

/// Whether a change is only in memory, because storage is full or blocked.
pub fn has_failed() -> bool {
    call("hasFailed", &[]).is_some_and(|value| value.is_truthy())
}

/// What a tab or an iframe needs to come back after a reload.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TabRecord {
    /// The IDs of its open sessions: the shown one, and then the others, latest first.
    pub sessions: Vec<String>,
    /// The session that a notice offers to restore, if not empty.
    pub offered: String,
    pub url_settings: String,
    /// Identifies the URL's fragment, whose link has been opened already.
    pub link: String,
}

impl TabRecord {
    /// Returns `None` in a new tab.
    pub fn load() -> Option<Self> {
        let mut record = Self::default();
        for (name, value) in decode_pairs(&call("tab", &[])?.as_string()?) {
            match name.as_str() {
                "session" => record.sessions.push(value),
                "offered" => record.offered = value,
                "settings" => record.url_settings = value,
                "link" => record.link = value,
                _ => {}
            }
        }
        Some(record)
    }

    pub fn save(&self) {
        let mut pairs = vec![
            ("offered", self.offered.as_str()),
            ("settings", &self.url_settings),
            ("link", &self.link),
        ];
        pairs.extend(self.sessions.iter().map(|id| ("session", id.as_str())));
        call("setTab", &[&encode_pairs(&pairs)]);
    }

    /// Makes this tab start like a new one at the next reload.
    pub fn remove() {
        call("setTab", &[]);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn summary_keeps_any_text_on_one_line() {
        let summary = Summary {
            id: "a1".to_owned(),
            time_ms: 1_800_000_000_000,
            is_work: true,
            title: "a=b&work=\n租约 +%".to_owned(),
            members: 3,
            ..Summary::default()
        };
        assert!(!summary.encode().contains('\n'));
        assert_eq!(Summary::decode(&summary.encode()), summary);
    }
}
