//! The catalog's controls for the user's own lessons, articles and progress.

use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::Catalog;
use crate::{
    article::open_dialog,
    screens::{
        files::{open_file, open_text},
        puzzle::export_progress,
    },
};
use ui_base::platform::{browser, file_upload, route::Screen};

/// Renders the controls to write a lesson, open a file or an article, export progress, and paste
/// text.
pub(super) fn render_import_export_controls(catalog: &Catalog<'_>) -> Html {
    let strings = &catalog.words.lesson;
    let save = {
        let done = catalog.done.clone();
        Callback::from(move |event: MouseEvent| {
            browser::download_text_on_click(&event, &format!("{done}{}", export_progress()));
        })
    };
    let choose = {
        let host = catalog.host.0.clone();
        Callback::from(move |event: Event| {
            let input = event
                .target()
                .and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
            if let Some(input) = input {
                if let Some(file) = file_upload::first_file(&input) {
                    open_file(&host, file);
                }
                // Clear the input, so that choosing the same file again after fixing it fires
                // another event.
                input.set_value("");
            }
        })
    };
    let paste = {
        let host = catalog.host.0.clone();
        Callback::from(move |event: InputEvent| {
            let field = event.target();
            let field = field.and_then(|field| field.dyn_into::<HtmlTextAreaElement>().ok());
            if let Some(field) = field.filter(|element| element.value().contains('\n')) {
                open_text(&host, "", &field.value());
                field.set_value("");
            }
        })
    };
    html! {
        <div class="files">
            <button type="button" class="button" data-kind="small" onclick={catalog.opens(Screen::Editor { from_session: false })}>
                { strings.own_lesson }
            </button>
            if !catalog.has_activity {
                <button type="button" class="button" data-kind="small" onclick={catalog.opens(Screen::Editor { from_session: true })}>
                    { catalog.words.editor.from_session }
                </button>
            }
            <label class="button" data-kind="small">
                <input type="file" class="unseen" onchange={choose} />
                { strings.open_file }
            </label>
            <button type="button" class="button" data-kind="small" popovertarget={open_dialog::DIALOG_ID}>
                { catalog.words.article.open }
            </button>
            <a class="button" data-kind="small" download="etcdscope-lessons.txt" href="#"
                onclick={save}>
                { strings.save_progress }
            </a>
            { ui_base::manual::link("README.md", catalog.words.menu.manual, catalog.words) }
            <textarea rows="1" aria-label={strings.paste} placeholder={strings.paste}
                oninput={paste} />
        </div>
    }
}
