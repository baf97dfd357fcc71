//! The way in: a dialog that takes a whole text, or a file.

use wasm_bindgen::{JsCast, JsValue};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use crate::{brought, browser, i18n::Words, still::Latest};

/// The id that opens it.
pub(crate) const ID: &str = "article-door";

/// The field's.
const FIELD: &str = "article-text";

/// Files that may be articles or lessons.
pub(crate) const FILES: &str = ".story,.txt,.md,.markdown,.html,.htm";

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) words: &'static Words,
    /// Takes a text.
    pub(crate) text: Latest<String>,
    /// Takes a file.
    pub(crate) file: Latest<JsValue>,
}

/// The dialog; Escape or a click elsewhere closes it.
#[component]
pub(crate) fn Door(props: &Props) -> Html {
    let words = &props.words.article;
    let field = use_node_ref();
    let onclick = {
        let (field, take) = (field.clone(), props.text.0.clone());
        Callback::from(move |_: MouseEvent| {
            let field = field.cast::<HtmlTextAreaElement>();
            if let Some(field) = field.filter(|element| !element.value().trim().is_empty()) {
                take.emit(field.value());
                field.set_value("");
            }
        })
    };
    let choose = {
        let take = props.file.0.clone();
        Callback::from(move |event: Event| {
            let input = event.target();
            let input = input.and_then(|input| input.dyn_into::<HtmlInputElement>().ok());
            if let Some(input) = input {
                if let Some(file) = brought::first_file(&input) {
                    browser::press(&format!("#{ID} [popovertargetaction]"));
                    take.emit(file);
                }
                input.set_value("");
            }
        })
    };
    html! {
        <div class="map article-door" id={ID} popover="auto" role="dialog"
            aria-labelledby="article-title">
            <div class="map-head">
                <h2 id="article-title">{ words.open }</h2>
                <button type="button" class="button" popovertarget={ID}
                    popovertargetaction="hide">{ props.words.menu.close }</button>
            </div>
            <label for={FIELD}>{ words.about }</label>
            <textarea id={FIELD} ref={field} rows="12" placeholder={words.text}
                spellcheck="false" />
            <div class="act">
                <button type="button" class="button" data-kind="main" {onclick}
                    popovertarget={ID} popovertargetaction="hide">{ words.check }</button>
                <label class="button">
                    <input type="file" accept={FILES} class="unseen" onchange={choose} />
                    { words.file }
                </label>
            </div>
        </div>
    }
}
