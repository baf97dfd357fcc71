//! The ways to hand in homework or a lab sheet: as a file, a link or text.

use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::{i18n::FeatureStrings as _, share, share_url};
use ui_base::{
    components::{Button, Field, Target, Variant},
    i18n::Strings,
    platform::{announce, browser, clipboard::PendingCopy, route::Route},
};

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub words: &'static Strings,
    /// The submission.
    pub text: String,
    pub file_name: String,
    /// The start of the link's fragment.
    pub link_prefix: String,
}

/// Returns the name under which a student's submission is saved.
pub(crate) fn file_name_for(student: &str, assignment: &str, extension: &str) -> String {
    // Replace characters that some systems don't allow in file names.
    let name = format!("{student} {assignment}")
        .replace(['/', '\\', ':', '*', '?', '"', '<', '>', '|', '.'], " ");
    format!("{}.{extension}", name.trim())
}

/// The result of a press.
#[derive(Clone, PartialEq)]
enum Copy {
    Done(&'static str),
    /// The browser denied it, so the student has to select this text.
    Denied(String),
}

async fn link(
    Props {
        text, link_prefix, ..
    }: &Props,
) -> Option<String> {
    let packed = share::encode_fragment(text.as_bytes()).await?;
    let url = share_url::public_url(&Route::default())?;
    // A path on the student's disk is private, and the grade book reads only the fragment.
    let url = if url.starts_with("file:") { "" } else { &url };
    Some(format!("{url}{link_prefix}{packed}"))
}

#[component]
pub(crate) fn SendButtons(props: &Props) -> Html {
    let (words, result) = (props.words, use_state_eq(|| None));
    let cleared = result.setter();
    use_effect_with(props.text.clone(), move |_| cleared.set(None));
    let copy = |wants_link: bool| {
        let (props, result) = (props.clone(), result.setter());
        move |_| {
            let (props, result) = (props.clone(), result.clone());
            let pending = PendingCopy::start();
            spawn_local(async move {
                let link = if wants_link { link(&props).await } else { None };
                // If the work is too long for a link, the grade book also takes the text.
                let (text, done) = link
                    .map_or((props.text, words.teaching().text_copied), |link| {
                        (link, words.sheet().copied)
                    });
                result.set(Some(match pending.finish(&text).await {
                    true => Copy::Done(done),
                    false => Copy::Denied(text),
                }));
            });
        }
    };
    let (text, prefers_link) = (props.text.clone(), browser::is_in_chat_app());
    let variant = |is_main| {
        if is_main {
            Variant::Primary
        } else {
            Variant::Normal
        }
    };
    let save = html! {
        <Button variant={variant(!prefers_link)} target={Target::generated_file(&props.file_name)}
            onclick={move |event| browser::download_text_on_click(&event, &text)}>
            { if props.file_name.ends_with(".sheet") { words.sheet().save } else { words.teaching().save_file } }
        </Button>
    };
    let status = match &*result {
        Some(Copy::Done(text)) => text,
        Some(Copy::Denied(_)) => words.teaching().select_and_copy,
        None => "",
    };
    html! {
        <div class="stack">
            if prefers_link { <p>{ words.teaching().downloads_may_fail }</p> }
            <div class="inline inline--wrap">
                if !prefers_link { { save.clone() } }
                <Button variant={variant(prefers_link)} onclick={copy(true)}>{ words.sheet().copy }</Button>
                <Button onclick={copy(false)}>{ words.teaching().copy_text }</Button>
                if prefers_link { { save } }
            </div>
            <p role="status" aria-live="off">{ announce::render_text_and_read_aloud(status) }</p>
            if let Some(Copy::Denied(text)) = &*result {
                <Field>
                    <textarea rows="4" readonly=true aria-label={words.teaching().select_and_copy} value={text.clone()}
                        onfocus={|event: FocusEvent| event.target_unchecked_into::<HtmlTextAreaElement>().select()} />
                </Field>
            }
        </div>
    }
}
