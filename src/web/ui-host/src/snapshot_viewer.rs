//! Opens the snapshot viewer, and reports if it could not be loaded.

use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::host::{Host, OpenStatus};
use ui_base::{
    components::{Button, Size},
    i18n::Strings,
    platform::browser,
};

/// Renders the button that opens the snapshot viewer without a file.
pub fn render_open_viewer_button(host: &Host, strings: &Strings) -> Html {
    let host = host.clone();
    let onclick = move |_: MouseEvent| open_snapshot_viewer(&host, &JsValue::UNDEFINED);
    html! {
        <Button size={Size::Small} {onclick}>
            { strings.menu.database }
        </Button>
    }
}

/// Opens files in the snapshot viewer (`src/web/viewer`). Without files, the viewer explains how to
/// get a snapshot. Shows a notice if the viewer fails to load.
pub fn open_snapshot_viewer(host: &Host, files: &JsValue) {
    let promise = browser::call_method(&js_sys::global(), "etcdscopeView", files);
    let host = host.clone();
    spawn_local(async move {
        match browser::await_promise(promise.unwrap_or_default()).await {
            Some(_) if host.open_status() == OpenStatus::ViewerUnavailable => {
                host.set_open_status(OpenStatus::Idle);
            }
            Some(_) => {}
            None => host.set_open_status(OpenStatus::ViewerUnavailable),
        }
    });
}

/// Closes the snapshot viewer if it is open, so that it doesn't hide a file just opened in the app.
pub fn close_snapshot_viewer() {
    let open_dialog = browser::document()
        .and_then(|document| document.query_selector("dialog.viewer[open]").ok()?);
    if let Some(dialog) = open_dialog {
        browser::call_method(&dialog, "close", &JsValue::UNDEFINED);
    }
}
