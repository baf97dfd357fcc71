//! Asking for the file that a visit borrows.

use units::golang::size;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::take;
use crate::{brought, host::Host, i18n::Words};

/// The sentence that names the file, and what was wrong with the last one; the way to choose one.
/// Nothing if no visit waits for a file.
pub(crate) fn ask(host: &Host, words: &'static Words) -> Option<(String, Html)> {
    let wanted = host.wanted()?;
    let mut text = (words.play.wants)(&wanted.path, &size(wanted.size));
    if let Some(why) = host.another_file() {
        text = format!("{} {text}", words.language.say(&why));
    }
    let give = {
        let host = host.clone();
        Callback::from(move |file: JsValue| {
            let host = host.clone();
            spawn_local(async move {
                // The notice says what is wrong.
                take(host, file).await;
            });
        })
    };
    let dropped = give.clone();
    let ondrop = Callback::from(move |event: DragEvent| {
        if let Some(file) = event
            .data_transfer()
            .and_then(|all| brought::first_file(&all))
        {
            event.prevent_default();
            event.stop_propagation();
            dropped.emit(file);
        }
    });
    let ondragover = Callback::from(|event: DragEvent| event.prevent_default());
    let onchange = Callback::from(move |event: Event| {
        let input = event.target();
        let input = input.and_then(|input| input.dyn_into::<HtmlInputElement>().ok());
        if let Some(input) = input {
            if let Some(file) = brought::first_file(&input) {
                give.emit(file);
            }
            // The same file can be chosen again.
            input.set_value("");
        }
    });
    let choose = html! {
        <label class="button" data-testid="borrowed" {ondrop} {ondragover}>
            <input type="file" class="unseen" {onchange} />
            { words.play.choose }
        </label>
    };
    Some((text, choose))
}
