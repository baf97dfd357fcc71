//! The catalog's controls for the user's own lessons, articles and progress.

use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::Catalog;
use crate::{
    article::open_dialog,
    i18n::FeatureStrings as _,
    screens::{
        files::{open_file, open_text},
        my_work::archive::export_progress,
    },
};
use ui_base::{
    components::{Button, Field, FileButton, Size, Target},
    platform::{browser, file_upload, route::Screen},
};

/// Renders the controls to write a lesson, open a file or an article, export progress, and paste
/// text.
pub(super) fn render_import_export_controls(catalog: &Catalog<'_>) -> Html {
    let strings = catalog.words.lesson();
    let save = |event: MouseEvent| browser::download_text_on_click(&event, &export_progress());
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
        <div class="inline inline--wrap" data-testid="own-files">
            <Button size={Size::Small} onclick={catalog.opens(Screen::MyWork)}>{ catalog.words.my_work().title }</Button>
            <Button size={Size::Small} onclick={catalog.opens(Screen::Editor { from_session: false })}>
                { strings.own_lesson }
            </Button>
            if !catalog.has_activity {
                <Button size={Size::Small} onclick={catalog.opens(Screen::Editor { from_session: true })}>
                    { catalog.words.editor().from_session }
                </Button>
            }
            <FileButton size={Size::Small} onchange={choose}>
                { strings.open_file }
            </FileButton>
            <Button size={Size::Small} target={Target::Dialog(open_dialog::DIALOG_ID)}>
                { catalog.words.article().open }
            </Button>
            <Button size={Size::Small} target={Target::generated_file("etcdscope-lessons.txt")}
                onclick={save}>
                { strings.save_progress }
            </Button>
            <Field>
                <textarea rows="1" aria-label={strings.paste} placeholder={strings.paste}
                    oninput={paste} />
            </Field>
        </div>
    }
}
