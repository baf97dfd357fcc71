//! Fetches the web app's own static files on demand, through `src/web/ui/src/loading/parts.js`.

use wasm_bindgen::JsValue;

use crate::{
    go,
    platform::{
        browser::{await_promise, call_method, window},
        compression::gunzip_if_needed,
    },
};
use lesson::lesson_summaries;

/// The text of all lessons, for `lesson::search`.
pub const SEARCH_INDEX_URL: &str = "./lessons/search.txt";

/// Fetches a file as text. Returns `None` if the request fails.
pub async fn fetch_text(path: &str) -> Option<String> {
    fetch_body(path, "text").await?.as_string()
}

/// Fetches a file as bytes. Returns `None` if the request fails.
pub(crate) async fn fetch_bytes(path: &str) -> Option<Vec<u8>> {
    let bytes = fetch_body(path, "arrayBuffer").await?;
    Some(js_sys::Uint8Array::new(&bytes).to_vec())
}

/// Fetches a file and reads its body with the named `Response` method, such as `text`. Returns
/// `None` if the request fails.
pub async fn fetch_body(path: &str, method: &str) -> Option<JsValue> {
    let response = call_method(&window()?.into(), "etcdscopeFetchPart", &path.into())?;
    let response = await_promise(response).await?;
    let ok = js_sys::Reflect::get(&response, &"ok".into()).ok()?;
    let body = call_method(&response, method, &JsValue::UNDEFINED).filter(|_| ok.is_truthy())?;
    await_promise(body).await
}

/// Fetches a text file that is published with the lessons.
pub async fn fetch_lesson_file(file: &str) -> Option<String> {
    fetch_text(&format!("./lessons/{file}")).await
}

/// Fetches and decompresses a database that lessons start from. Returns `None` on failure.
pub async fn fetch_lesson_database(name: &str) -> Option<Vec<u8>> {
    gunzip_if_needed(fetch_bytes(&format!("./lessons/{name}.gz")).await?).await
}

/// Returns the name of a lesson's database file that a recorded session needs. A recording refers
/// to such a file with a `borrow NAME` line.
pub fn referenced_database(recording: &str) -> Option<String> {
    let names = lesson_summaries()
        .into_iter()
        .filter_map(|head| head.database);
    let mut referenced = names.filter(|name| recording.contains(&format!("borrow {name} ")));
    referenced.next()
}

/// Whether files must be fetched before a recording is replayed: the Go runner or a lesson
/// database.
pub fn needs_assets(recording: &str) -> bool {
    go::needs_loading_for(recording) || referenced_database(recording).is_some()
}
