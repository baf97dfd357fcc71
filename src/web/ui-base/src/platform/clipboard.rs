//! Writes to the clipboard, and reports whether the browser allowed it.

use std::rc::Rc;

use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};

use super::browser;

/// Returns a click handler that copies `text`, and tells `on_done` whether that worked.
pub fn copy_handler(
    text: String,
    on_done: impl Fn(bool) + 'static,
) -> yew::Callback<yew::MouseEvent> {
    let on_done = Rc::new(on_done);
    yew::Callback::from(move |_| {
        let (text, on_done) = (text.clone(), on_done.clone());
        spawn_local(async move { on_done(copy_to_clipboard(&text).await) });
    })
}

/// Copies text to the clipboard. Returns `false` if the browser does not allow it.
pub async fn copy_to_clipboard(text: &str) -> bool {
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
