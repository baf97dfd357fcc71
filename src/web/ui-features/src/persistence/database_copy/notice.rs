//! Asks the user for the snapshot file that a session refers to.

use units::golang::format_size;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::read_and_supply_file;
use crate::i18n::FeatureStrings as _;
use ui_base::{i18n::Strings, platform::file_upload};
use ui_host::host::Host;

/// Returns a message that asks for the missing file, and a file picker. The message also says what
/// was wrong with the last file offered. Returns `None` if no session is waiting for a file.
pub(crate) fn missing_file_prompt(
    host: &Host,
    strings: &'static Strings,
) -> Option<(String, Html)> {
    let missing = host.file_needed_to_open_session()?;
    let mut text = (strings.database_copy().needs_file)(&missing.path, &format_size(missing.size));
    if let Some(mismatch) = host.provided_file_mismatch() {
        text = format!("{} {text}", strings.language.localize(&mismatch));
    }
    let on_file = {
        let host = host.clone();
        Callback::from(move |file: JsValue| {
            let host = host.clone();
            spawn_local(async move {
                // If it is the wrong file, the notice says so.
                read_and_supply_file(host, file).await;
            });
        })
    };
    let on_dropped_file = on_file.clone();
    let ondrop = Callback::from(move |event: DragEvent| {
        if let Some(file) = event
            .data_transfer()
            .and_then(|transfer| file_upload::first_file(&transfer))
        {
            event.prevent_default();
            event.stop_propagation();
            on_dropped_file.emit(file);
        }
    });
    let ondragover = Callback::from(|event: DragEvent| event.prevent_default());
    let onchange = Callback::from(move |event: Event| {
        let input = event.target();
        let input = input.and_then(|input| input.dyn_into::<HtmlInputElement>().ok());
        if let Some(input) = input {
            if let Some(file) = file_upload::first_file(&input) {
                on_file.emit(file);
            }
            // Clear the input, so that choosing the same file again fires another event.
            input.set_value("");
        }
    });
    let picker = html! {
        <label class="button" data-testid="borrowed" {ondrop} {ondragover}>
            <input type="file" class="unseen" {onchange} />
            { strings.database_copy().choose }
        </label>
    };
    Some((text, picker))
}
