//! Opens the "Save a picture" dialog, which is in `src/picture/save-picture.js` and loads on demand.

use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use ui_base::platform::browser;
use ui_host::host::{Host, OpenStatus};

/// Returns a click handler that opens the dialog, or shows a notice if the dialog fails to load.
pub fn open_dialog_handler(host: &Host) -> Callback<MouseEvent> {
    let host = host.clone();
    Callback::from(move |_| {
        let global = js_sys::global();
        let promise = browser::call_method(&global, "etcdscopeSavePicture", &JsValue::UNDEFINED);
        let host = host.clone();
        spawn_local(async move {
            let opened = browser::await_promise(promise.unwrap_or_default()).await;
            if opened.is_none() {
                host.set_open_status(OpenStatus::PictureDialogUnavailable);
            }
        });
    })
}
