//! The page's own files that are fetched when they are asked for.

use wasm_bindgen::JsValue;

use super::{
    browser::{call, promised, window},
    go,
    host::Host,
    share::unzipped,
};
use session::lesson::heads;

/// The text of one; none where it does not come.
pub(crate) async fn text(path: &str) -> Option<String> {
    body(path, "text").await?.as_string()
}

/// The bytes of one; none where they do not come.
pub(crate) async fn bytes(path: &str) -> Option<Vec<u8>> {
    let bytes = body(path, "arrayBuffer").await?;
    Some(js_sys::Uint8Array::new(&bytes).to_vec())
}

/// What `fetch` brings, in the form of a method's name; nothing where it does not come.
pub async fn body(path: &str, form: &str) -> Option<JsValue> {
    let answer = promised(call(&window()?.into(), "fetch", &path.into())?).await?;
    let ok = js_sys::Reflect::get(&answer, &"ok".into()).ok()?;
    let body = call(&answer, form, &JsValue::UNDEFINED).filter(|_| ok.is_truthy())?;
    promised(body).await
}

/// The database of a name that lessons begin with; none where it does not come.
pub(crate) async fn database(name: &str) -> Option<Vec<u8>> {
    unzipped(bytes(&format!("./lessons/{name}.gz")).await?).await
}

/// The lessons' databases that the text of a visit borrows.
fn borrowed(visit: &str) -> Option<String> {
    let names = heads().into_iter().filter_map(|head| head.database);
    let mut borrowed = names.filter(|name| visit.contains(&format!("borrow {name} ")));
    borrowed.next()
}

/// Whether a visit needs what is not here yet.
pub(crate) fn is_wanted(visit: &str) -> bool {
    go::is_wanted(visit) || borrowed(visit).is_some()
}

/// Fetches what a visit needs; whoever plays it says what did not come.
pub(crate) async fn for_visit(host: &Host, visit: &str) {
    if go::is_wanted(visit) {
        go::fetched().await;
    }
    if let Some(name) = borrowed(visit)
        && let Some(file) = database(&name).await
    {
        host.have(file.into());
    }
}
