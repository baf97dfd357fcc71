//! What several screens draw: lines to copy, tables with more to come.

use database::figures;
use js_sys::Reflect;
use ui::{browser, i18n::Language};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::words::Word;

/// Rows that are drawn at first, and with each wish for more.
pub(crate) const ROWS: usize = 100;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct CopyProps {
    pub(crate) language: Language,
    /// What the button says.
    pub(crate) label: String,
    /// What it copies.
    pub(crate) text: AttrValue,
}

/// So long a button says that it copied.
const SAYS_MS: i32 = 2_000;

/// A button that copies a text, and says whether that worked. It is disabled if the text is empty,
/// because browsers report success for an empty selection but leave the clipboard as it was.
#[component]
pub(crate) fn CopyButton(props: &CopyProps) -> Html {
    // The text of the last attempt, and whether it was copied.
    let copied = use_state(|| None::<(AttrValue, bool)>);
    let times = use_mut_ref(|| 0_u32);
    let label = match copied.as_ref().filter(|(text, _)| *text == props.text) {
        Some((_, true)) => props.language.say(&Word::Copied),
        Some((_, false)) => props.language.say(&Word::NotCopied),
        None => props.label.clone(),
    };
    let onclick = {
        let (text, copied) = (props.text.clone(), copied.setter());
        Callback::from(move |event: MouseEvent| {
            copied.set(Some((text.clone(), copy(&event, &text))));
            *times.borrow_mut() += 1;
            let (now, times, copied) = (*times.borrow(), times.clone(), copied.clone());
            spawn_local(async move {
                browser::pause(SAYS_MS).await;
                // Pressed again meanwhile, it says so for longer.
                if *times.borrow() == now {
                    copied.set(None);
                }
            });
        })
    };
    html! {
        <button type="button" class="button" data-kind="small" {onclick} aria-live="polite"
            disabled={props.text.is_empty()}>
            { label }
        </button>
    }
}

/// Copies by a field that is there for that moment only: this works where a page may not write to
/// the clipboard by itself.
fn copy(event: &MouseEvent, text: &str) -> bool {
    let copies = || {
        let document = browser::document()?;
        let button: web_sys::Element = event.target()?.dyn_into().ok()?;
        let field = document.create_element("textarea").ok()?;
        Reflect::set(&field, &"value".into(), &text.into()).ok()?;
        field.set_class_name("unseen");
        button.parent_element()?.append_child(&field).ok()?;
        browser::call(&field, "select", &JsValue::UNDEFINED);
        let copied = browser::call(&document, "execCommand", &"copy".into());
        field.remove();
        browser::call(&button, "focus", &JsValue::UNDEFINED);
        copied.map(|copied| copied.is_truthy())
    };
    copies().unwrap_or(false)
}

/// A line whose flags keep the word behind them wherever it is broken.
pub(crate) fn unbroken(text: &str) -> Html {
    let mut words = text.split(' ').peekable();
    let mut parts = Vec::new();
    while let Some(word) = words.next() {
        let is_flag = word.starts_with('-') && word != "--" && !word.contains('=');
        let value = words.next_if(|next| is_flag && !next.starts_with('-'));
        parts.push(match value {
            Some(value) => html! { <span class="as-one">{ format!("{word} {value}") }</span> },
            None if word.starts_with('-') => html! { <span class="as-one">{ word }</span> },
            None => html! { { word } },
        });
        if words.peek().is_some() {
            parts.push(html! { { " " } });
        }
    }
    parts.into_iter().collect()
}

/// A line to type, with a button that copies it.
pub(crate) fn line(language: Language, text: &str) -> Html {
    html! {
        <div class="line">
            <code>{ unbroken(text) }</code>
            <CopyButton {language} label={language.say(&Word::Copy)} text={text.to_owned()} />
        </div>
    }
}

/// The heads of a table's columns.
pub(crate) fn heads(language: Language, words: &[Word]) -> Html {
    let head = |word: &Word| html! { <th scope="col">{ language.say(word) }</th> };
    html! { <thead><tr>{ for words.iter().map(head) }</tr></thead> }
}

/// What brings more rows, if there are more.
pub(crate) fn more(language: Language, left: u64, onclick: Callback<MouseEvent>) -> Html {
    if left == 0 {
        return Html::default();
    }
    html! {
        <button type="button" class="button" data-kind="small" {onclick}>
            { language.say(&Word::More(figures::count(left))) }
        </button>
    }
}

/// The search field of a list.
pub(crate) fn filter_field(language: Language, filter: &UseStateHandle<String>) -> Html {
    let set = filter.setter();
    let oninput = Callback::from(move |event: InputEvent| {
        set.set(written(&event).unwrap_or_default());
    });
    html! {
        <input type="text" aria-label={language.say(&Word::Filter)}
            placeholder={language.say(&Word::FilterLike)} spellcheck="false" autocapitalize="off"
            autocomplete="off" value={(**filter).clone()} {oninput} />
    }
}

/// What stands in the field that an event came from.
pub(crate) fn written(event: &Event) -> Option<String> {
    let target = event.target()?;
    match target.dyn_into::<HtmlInputElement>() {
        Ok(field) => Some(field.value()),
        Err(target) => Some(target.dyn_into::<HtmlSelectElement>().ok()?.value()),
    }
}
