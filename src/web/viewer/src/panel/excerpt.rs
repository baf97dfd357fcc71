//! Lets the user choose a subset of keys from a database that is too large to simulate, and then
//! load that subset into the simulator or save it.

use std::rc::Rc;

use database::{Query, QueryResult, Report, figures};
use js_sys::Reflect;
use ui_base::{
    components::{Button, Field, Variant},
    drawing::prose::render_prose,
    i18n::Language,
    platform::browser,
};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{Blob, Url};
use yew::prelude::*;

use super::{
    rehearse::{
        LoadState, MAX_SIMULATED_BYTES, Props, event_target, file_name, start_simulation,
        status_text,
    },
    widgets::input_value,
    worker_client::use_query_answer,
};
use crate::strings::ViewerText;

/// Returns the key prefix to suggest for the subset. If a key is selected, this is the prefix of
/// its resource. Otherwise it is empty (all keys) if everything fits the size limit, or else the
/// prefix of the largest resource that fits.
fn default_prefix(report: &Report, selected_key: Option<&String>) -> String {
    let mut groups = report.groups.iter();
    let total_bytes: u64 = groups.clone().map(|group| group.live_bytes).sum();
    let found = match selected_key {
        Some(key) => groups.find(|group| key.starts_with(&group.prefix)),
        None if total_bytes <= MAX_SIMULATED_BYTES => None,
        None => groups
            .filter(|group| group.live_bytes <= MAX_SIMULATED_BYTES)
            .max_by_key(|group| group.live_bytes),
    };
    found.map_or_else(String::new, |group| group.prefix.clone())
}

/// Returns a description of the chosen subset, and its prefix if the subset is non-empty and small
/// enough to simulate.
fn describe_excerpt(
    answer: Option<&Rc<QueryResult>>,
    language: Language,
) -> (String, Option<String>) {
    let Some(QueryResult::Part {
        prefix,
        keys,
        bytes,
    }) = answer.map(Rc::as_ref)
    else {
        return (String::new(), None);
    };
    let name = match prefix.is_empty() {
        true => language.localize(&ViewerText::PartPlaceholder),
        false => format!("`{prefix}`"),
    };
    let (size, limit) = (
        figures::format_size(*bytes),
        figures::format_size(MAX_SIMULATED_BYTES),
    );
    let (message, fits) = match *bytes {
        _ if *keys == 0 => (ViewerText::PartNone(name), false),
        bytes if bytes > MAX_SIMULATED_BYTES => (ViewerText::PartLarge(name, size, limit), false),
        _ => (ViewerText::PartSummary(name, *keys, size), true),
    };
    (language.localize(&message), fits.then(|| prefix.clone()))
}

/// Makes the browser download a blob under the given file name.
fn download_file(file: &JsValue, name: &str) -> Option<()> {
    let url = Url::create_object_url_with_blob(file.dyn_ref::<Blob>()?).ok()?;
    let link = browser::document()?.create_element("a").ok()?;
    for (field, value) in [("href", url.as_str()), ("download", name)] {
        Reflect::set(&link, &field.into(), &value.into()).ok()?;
    }
    browser::call_method(&link, "click", &JsValue::UNDEFINED);
    Url::revoke_object_url(&url).ok()
}

#[component]
pub(super) fn ExcerptPicker(props: &Props) -> Html {
    let (state, typed) = (use_state(LoadState::default), use_state(|| None::<String>));
    let language = props.language;
    let selection = (*typed).clone();
    let selection =
        selection.unwrap_or_else(|| default_prefix(&props.report, props.looked_at.as_ref()));
    let query = Query::Part {
        of: selection.clone(),
    };
    let answer = use_query_answer(&props.desk, props.report.exact.then_some(query));
    let (text, prefix) = describe_excerpt(answer.as_ref(), language);
    let name = format!("part-of-{}", file_name(&props.name));
    let disabled = prefix.is_none() || matches!(*state, LoadState::Reading | LoadState::Starting);
    let with_excerpt = |on_file: Callback<(MouseEvent, JsValue)>| {
        let (desk, prefix, state) = (props.desk.clone(), prefix.clone(), state.setter());
        Callback::from(move |event: MouseEvent| {
            state.set(LoadState::Reading);
            let (on_file, state) = (on_file.clone(), state.clone());
            let read = move |file: JsValue| match file.is_truthy() {
                true => on_file.emit((event.clone(), file)),
                false => state.set(LoadState::Failed(language.localize(&ViewerText::FileGone))),
            };
            desk.request_excerpt(prefix.clone().unwrap_or_default(), Callback::from(read));
        })
    };
    let on_play = {
        let (state, name) = (state.setter(), name.clone());
        with_excerpt(Callback::from(
            move |(event, file): (MouseEvent, JsValue)| {
                state.set(LoadState::Starting);
                spawn_local(start_simulation(
                    state.clone(),
                    event_target(&event),
                    file,
                    name.clone(),
                ));
            },
        ))
    };
    let on_save = {
        let state = state.setter();
        with_excerpt(Callback::from(move |(_, file): (MouseEvent, JsValue)| {
            state.set(LoadState::Idle);
            // If the download fails, the browser reports that itself.
            let _ = download_file(&file, &name);
        }))
    };
    let oninput = {
        let typed = typed.setter();
        Callback::from(move |event: InputEvent| typed.set(input_value(&event)))
    };
    let idle_message = match props.report.exact {
        true => ViewerText::ChooseKeysToLoad(figures::format_size(MAX_SIMULATED_BYTES)),
        false => ViewerText::ChooseKeysLater,
    };
    html! {
        <section class="play-part" data-testid="part">
            <h3>{ language.localize(&ViewerText::Rehearse) }</h3>
            <small role="status">{ status_text(&state, language, idle_message) }</small>
            <div class="controls">
                <Field>
                    <input type="text" aria-label={language.localize(&ViewerText::Part)}
                        placeholder={language.localize(&ViewerText::PartPlaceholder)} spellcheck="false"
                        autocapitalize="off" autocorrect="off" autocomplete="off" value={selection} {oninput} />
                </Field>
                <span role="status">{ render_prose(&text) }</span>
            </div>
            <div class="controls">
                <Button variant={Variant::Primary} {disabled} onclick={on_play}>
                    { language.localize(&ViewerText::Rehearse) }
                </Button>
                <Button {disabled} onclick={on_save}>
                    { language.localize(&ViewerText::SavePart) }
                </Button>
            </div>
            <small>{ language.localize(&ViewerText::SavePartAbout) }</small>
        </section>
    }
}
