//! A part of a database that is too large to play on: which one, how large it gets, and the ways to
//! begin with it or to save it.

use std::rc::Rc;

use database::{Answer, Ask, Report, figures};
use js_sys::Reflect;
use ui::{browser, i18n::Language, lesson::prose::prose};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{Blob, Url};
use yew::prelude::*;

use super::{
    desk::use_answer,
    pieces::written,
    play::{MOST, Props, State, begin, file_name, pressed, said},
};
use crate::words::Word;

/// The resource of the key that is looked at; else all keys if they are few enough, else the
/// largest resource that is.
fn proposed(report: &Report, looked_at: Option<&String>) -> String {
    let mut groups = report.groups.iter();
    let all: u64 = groups.clone().map(|group| group.live_bytes).sum();
    let found = match looked_at {
        Some(key) => groups.find(|group| key.starts_with(&group.prefix)),
        None if all <= MOST => None,
        None => groups
            .filter(|group| group.live_bytes <= MOST)
            .max_by_key(|group| group.live_bytes),
    };
    found.map_or_else(String::new, |group| group.prefix.clone())
}

/// What is known of the part, and whether members can begin with it.
fn size(answer: Option<&Rc<Answer>>, language: Language) -> (String, Option<String>) {
    let Some(Answer::Part {
        prefix,
        keys,
        bytes,
    }) = answer.map(Rc::as_ref)
    else {
        return (String::new(), None);
    };
    let name = match prefix.is_empty() {
        true => language.say(&Word::PartLike),
        false => format!("`{prefix}`"),
    };
    let (size, most) = (figures::size(*bytes), figures::size(MOST));
    let (word, fits) = match *bytes {
        _ if *keys == 0 => (Word::PartNone(name), false),
        bytes if bytes > MOST => (Word::PartLarge(name, size, most), false),
        _ => (Word::PartHolds(name, *keys, size), true),
    };
    (language.say(&word), fits.then(|| prefix.clone()))
}

/// Saves a file under a name.
fn save(file: &JsValue, name: &str) -> Option<()> {
    let address = Url::create_object_url_with_blob(file.dyn_ref::<Blob>()?).ok()?;
    let link = browser::document()?.create_element("a").ok()?;
    for (field, value) in [("href", address.as_str()), ("download", name)] {
        Reflect::set(&link, &field.into(), &value.into()).ok()?;
    }
    browser::call(&link, "click", &JsValue::UNDEFINED);
    Url::revoke_object_url(&address).ok()
}

#[component]
pub(super) fn Part(props: &Props) -> Html {
    let (state, typed) = (use_state(State::default), use_state(|| None::<String>));
    let language = props.language;
    let of = (*typed).clone();
    let of = of.unwrap_or_else(|| proposed(&props.report, props.looked_at.as_ref()));
    let ask = Ask::Part { of: of.clone() };
    let answer = use_answer(&props.desk, props.report.exact.then_some(ask));
    let (text, prefix) = size(answer.as_ref(), language);
    let name = format!("part-of-{}", file_name(&props.name));
    let disabled = prefix.is_none() || matches!(*state, State::Reads | State::Begins);
    let take = |then: Callback<(MouseEvent, JsValue)>| {
        let (desk, prefix, state) = (props.desk.clone(), prefix.clone(), state.setter());
        Callback::from(move |event: MouseEvent| {
            state.set(State::Reads);
            let (then, state) = (then.clone(), state.clone());
            let read = move |file: JsValue| match file.is_truthy() {
                true => then.emit((event.clone(), file)),
                false => state.set(State::Refused(language.say(&Word::FileGone))),
            };
            desk.excerpt(prefix.clone().unwrap_or_default(), Callback::from(read));
        })
    };
    let plays = {
        let (state, name) = (state.setter(), name.clone());
        take(Callback::from(
            move |(event, file): (MouseEvent, JsValue)| {
                state.set(State::Begins);
                spawn_local(begin(state.clone(), pressed(&event), file, name.clone()));
            },
        ))
    };
    let saves = {
        let state = state.setter();
        take(Callback::from(move |(_, file): (MouseEvent, JsValue)| {
            state.set(State::Not);
            // A browser that saves nothing says so itself.
            let _ = save(&file, &name);
        }))
    };
    let oninput = {
        let typed = typed.setter();
        Callback::from(move |event: InputEvent| typed.set(written(&event)))
    };
    let before = match props.report.exact {
        true => Word::PlayPart(figures::size(MOST)),
        false => Word::PlayWaits,
    };
    html! {
        <section class="play-part" data-testid="part">
            <h3>{ language.say(&Word::Play) }</h3>
            <small role="status">{ said(&state, language, before) }</small>
            <div class="controls">
                <input type="text" aria-label={language.say(&Word::Part)}
                    placeholder={language.say(&Word::PartLike)} spellcheck="false"
                    autocapitalize="off" autocomplete="off" value={of} {oninput} />
                <span role="status">{ prose(&text) }</span>
            </div>
            <div class="controls">
                <button type="button" class="button" data-kind="main" {disabled} onclick={plays}>
                    { language.say(&Word::Play) }
                </button>
                <button type="button" class="button" {disabled} onclick={saves}>
                    { language.say(&Word::SavePart) }
                </button>
            </div>
            <small>{ language.say(&Word::SavePartAbout) }</small>
        </section>
    }
}
