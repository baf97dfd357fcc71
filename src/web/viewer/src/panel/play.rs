//! "Play on a copy": the simulated members of the page begin with what the file holds.

use js_sys::{Function, Promise, Reflect};
use std::rc::Rc;
use ui::{browser, i18n::Language};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Element;
use yew::prelude::*;

use database::Report;

use super::{desk::Desk, part::Part};
use crate::words::Word;

/// Bytes of the largest file that members begin with.
pub(super) const MOST: u64 = session::PLAY_BYTES_MAX;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) language: Language,
    pub(super) desk: Desk,
    /// What the file is called in the visit.
    pub(super) name: String,
    pub(super) report: Rc<Report>,
    /// The key that is read beside.
    pub(super) looked_at: Option<String>,
}

/// How far the members are.
#[derive(Clone, Default, PartialEq)]
pub(super) enum State {
    #[default]
    Not,
    /// A part is read, for them or to be saved.
    Reads,
    Begins,
    /// Why they don't begin.
    Refused(String),
}

/// A file's own name, without the folders around it.
pub(super) fn file_name(path: &str) -> &str {
    let name = path.trim_end_matches('/').rsplit('/').next();
    name.unwrap_or_default()
}

/// Begins a visit with a file, by the page's own function.
fn begins(file: &JsValue, name: &str) -> Option<Promise> {
    let door = Reflect::get(&js_sys::global(), &"etcdscope".into()).ok()?;
    let play: Function = Reflect::get(&door, &"play".into()).ok()?.dyn_into().ok()?;
    play.call2(&door, file, &name.into()).ok()?.dyn_into().ok()
}

/// Lets the members begin, and closes the dialog around what was pressed once they did.
pub(super) async fn begin(
    state: UseStateSetter<State>,
    pressed: Option<Element>,
    file: JsValue,
    name: String,
) {
    // The button says so before the page is busy.
    browser::pause(0).await;
    let Some(begun) = begins(&file, &name) else {
        return state.set(State::Not);
    };
    state.set(match JsFuture::from(begun).await {
        Ok(_) => {
            let dialog = pressed.and_then(|pressed| pressed.closest("dialog").ok()?);
            dialog.and_then(|dialog| browser::call(&dialog, "close", &JsValue::UNDEFINED));
            State::Not
        }
        Err(why) => {
            let why = Reflect::get(&why, &"message".into()).ok();
            State::Refused(why.and_then(|why| why.as_string()).unwrap_or_default())
        }
    });
}

/// The element that was pressed.
pub(super) fn pressed(event: &MouseEvent) -> Option<Element> {
    event.target()?.dyn_into().ok()
}

#[component]
pub(super) fn Play(props: &Props) -> Html {
    let state = use_state(State::default);
    let language = props.language;
    if props.report.file_bytes > MOST {
        return html! { <Part ..props.clone() /> };
    }
    let onclick = {
        let (state, props) = (state.setter(), props.clone());
        Callback::from(move |event: MouseEvent| {
            let (file, name) = (props.desk.held(), file_name(&props.name).to_owned());
            state.set(State::Begins);
            spawn_local(begin(state.clone(), pressed(&event), file, name));
        })
    };
    html! {
        <div class="play">
            <button type="button" class="button" data-kind="main"
                disabled={*state == State::Begins} {onclick}>{ language.say(&Word::Play) }</button>
            <small role="status">{ said(&state, language, Word::PlayAbout) }</small>
        </div>
    }
}

/// How far the members are, in words.
pub(super) fn said(state: &State, language: Language, before: Word) -> String {
    match state {
        State::Not => language.say(&before),
        State::Reads => language.say(&Word::PartReads),
        State::Begins => language.say(&Word::PlayBegins),
        State::Refused(why) => why.clone(),
    }
}
