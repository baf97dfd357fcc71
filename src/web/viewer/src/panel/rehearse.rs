//! "Rehearse on a copy": starts a simulated cluster with the data in the opened file.

use js_sys::{Function, Promise, Reflect};
use std::rc::Rc;
use ui_base::{
    components::{Button, Variant},
    i18n::Language,
    platform::browser,
};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Element;
use yew::prelude::*;

use database::Report;

use super::{excerpt::ExcerptPicker, worker_client::WorkerClient};
use crate::strings::ViewerText;

/// The size of the largest file that the simulator can load, in bytes.
pub(super) const MAX_SIMULATED_BYTES: u64 = session::MAX_SNAPSHOT_BYTES;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) desk: WorkerClient,
    /// The file's name in the simulated session.
    pub(super) name: String,
    pub(super) report: Rc<Report>,
    /// The key that is selected in the key list, if any.
    pub(super) looked_at: Option<String>,
}

/// The progress of loading a database into the simulator.
#[derive(Clone, Default, PartialEq)]
pub(super) enum LoadState {
    #[default]
    Idle,
    /// A subset of the keys is being read, to load it or to save it.
    Reading,
    Starting,
    /// Loading failed with the given error message.
    Failed(String),
}

/// Returns the last component of a path.
pub(super) fn file_name(path: &str) -> &str {
    let name = path.trim_end_matches('/').rsplit('/').next();
    name.unwrap_or_default()
}

/// Calls the web app's `etcdscope.play` function to start a session with a file. Returns `None` if
/// the call fails.
async fn call_play_api(file: &JsValue, name: &str) -> Option<Promise> {
    let ready = Reflect::get(&js_sys::global(), &"etcdscopeReady".into()).ok()?;
    let api = JsFuture::from(Promise::resolve(&ready)).await.ok()?;
    let play: Function = Reflect::get(&api, &"play".into()).ok()?.dyn_into().ok()?;
    play.call2(&api, file, &name.into()).ok()?.dyn_into().ok()
}

/// Starts a simulated cluster from a file. On success, closes the dialog that contains the clicked
/// button.
pub(super) async fn start_simulation(
    state: UseStateSetter<LoadState>,
    button: Option<Element>,
    file: JsValue,
    name: String,
) {
    // Yield, so that the status is rendered before the main thread gets busy.
    browser::sleep_ms(0).await;
    let Some(promise) = call_play_api(&file, &name).await else {
        return state.set(LoadState::Idle);
    };
    state.set(match JsFuture::from(promise).await {
        Ok(_) => {
            let dialog = button.and_then(|button| button.closest("dialog").ok()?);
            dialog.and_then(|dialog| browser::call_method(&dialog, "close", &JsValue::UNDEFINED));
            LoadState::Idle
        }
        Err(error) => {
            let error = Reflect::get(&error, &"message".into()).ok();
            LoadState::Failed(
                error
                    .and_then(|error| error.as_string())
                    .unwrap_or_default(),
            )
        }
    });
}

/// Returns the clicked element.
pub(super) fn event_target(event: &MouseEvent) -> Option<Element> {
    event.target()?.dyn_into().ok()
}

#[component]
pub(super) fn RehearseButton(props: &Props) -> Html {
    let state = use_state(LoadState::default);
    let language = props.language;
    if props.report.file_bytes > MAX_SIMULATED_BYTES {
        return html! { <ExcerptPicker ..props.clone() /> };
    }
    let onclick = {
        let (state, props) = (state.setter(), props.clone());
        Callback::from(move |event: MouseEvent| {
            let (file, name) = (
                props.desk.database_file(),
                file_name(&props.name).to_owned(),
            );
            state.set(LoadState::Starting);
            spawn_local(start_simulation(
                state.clone(),
                event_target(&event),
                file,
                name,
            ));
        })
    };
    html! {
        <div class="play">
            <Button variant={Variant::Primary}
                disabled={*state == LoadState::Starting} {onclick}>{ language.localize(&ViewerText::Rehearse) }</Button>
            <small role="status">{ status_text(&state, language, ViewerText::RehearseAbout) }</small>
        </div>
    }
}

/// Returns the localized status message for a load state. `idle_message` is the message shown while
/// idle.
pub(super) fn status_text(
    state: &LoadState,
    language: Language,
    idle_message: ViewerText,
) -> String {
    match state {
        LoadState::Idle => language.localize(&idle_message),
        LoadState::Reading => language.localize(&ViewerText::ReadingPart),
        LoadState::Starting => language.localize(&ViewerText::StartingCluster),
        LoadState::Failed(error) => error.clone(),
    }
}
