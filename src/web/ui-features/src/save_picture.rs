//! Previews a picture and opens the "Save a picture" dialog. Both are in `src/picture`, which loads on demand.

use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use ui_base::{
    components::{Button, Target},
    i18n::Strings,
    platform::browser,
};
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

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub host: Host,
    pub words: &'static Strings,
    /// The ID of the dialog that the button is in, and closes.
    pub dialog: &'static str,
}

/// The button that opens the dialog. It shows the screen's first picture as it was when the button appeared.
#[component]
pub(crate) fn PicturePreview(props: &Props) -> Html {
    let url = use_state_eq(|| None);
    let setter = url.setter();
    use_effect_with((), |()| {
        let promise = browser::call_method(
            &js_sys::global(),
            "etcdscopePreviewPicture",
            &JsValue::UNDEFINED,
        );
        spawn_local(async move {
            let url = browser::await_promise(promise.unwrap_or_default()).await;
            setter.set(url.and_then(|url| url.as_string()));
        });
    });
    html! {
        <span class="share__picture">
            <Button target={Target::Close(props.dialog)} onclick={open_dialog_handler(&props.host)}>
                <span>if let Some(url) = (*url).clone() { <img src={url} alt="" /> }</span>
                { props.words.menu.save_picture }
            </Button>
        </span>
    }
}
