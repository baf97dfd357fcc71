//! The empty place: what one can open here, and how to get it.

use database::{WAYS, Way};
use js_sys::{Array, Reflect};
use ui::{browser, fetched, i18n::Language, lesson::prose::prose};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

use super::pieces::line;
use crate::words::Word;

/// What takes files on the page, a function that `boot.js` sets.
const VIEWS: &str = "etcdscopeView";

/// Hands what was chosen to whoever takes files.
fn chosen(event: &Event) -> Option<()> {
    let input: HtmlInputElement = event.target()?.dyn_into().ok()?;
    let files = Reflect::get(&input, &"files".into()).ok()?;
    // The list belongs to the field, which is emptied: the same file can be chosen again.
    let files = Array::from(&files);
    input.set_value("");
    if files.length() > 0 {
        browser::call(&js_sys::global(), VIEWS, &files);
    }
    Some(())
}

/// A button that opens a file, or a whole folder.
fn choice(label: String, kind: Option<&'static str>, folder: bool) -> Html {
    let onchange = Callback::from(|event: Event| {
        // Without a field there is nothing that was chosen.
        let _ = chosen(&event);
    });
    html! {
        <label class="button" data-kind={kind}>
            <input type="file" class="unseen" webkitdirectory={folder} {onchange} />
            { label }
        </label>
    }
}

/// The buttons that open a first file or folder.
pub(super) fn choices(language: Language) -> Html {
    html! {
        <div class="openers">
            { choice(language.say(&Word::OpenFile), Some("main"), false) }
            { choice(language.say(&Word::OpenFolder), None, true) }
        </div>
    }
}

/// The button that opens one more file.
pub(super) fn another(language: Language) -> Html {
    choice(language.say(&Word::Another), Some("quiet"), false)
}

/// The small cluster that comes with the page.
const EXAMPLE: &str = "./lessons/shop.db.gz";

/// Fetches the example and opens it as if it was chosen.
async fn example() -> Option<()> {
    let blob = fetched::body(EXAMPLE, "blob").await?;
    let file = File::new_with_blob_sequence(&Array::of1(&blob), "shop.db.gz").ok()?;
    browser::call(&js_sys::global(), VIEWS, &file);
    Some(())
}

#[derive(Clone, PartialEq, Properties)]
struct ExampleProps {
    language: Language,
}

/// The button that opens it; it says when nothing came.
#[component]
fn Example(props: &ExampleProps) -> Html {
    let failed = use_state(|| false);
    let onclick = {
        let failed = failed.setter();
        Callback::from(move |_: MouseEvent| {
            let failed = failed.clone();
            spawn_local(async move { failed.set(example().await.is_none()) });
        })
    };
    html! {
        <>
            <button type="button" class="button" {onclick}>
                { props.language.say(&Word::Example) }
            </button>
            if *failed { <small role="alert">{ props.language.say(&Word::NoExample) }</small> }
        </>
    }
}

pub(super) fn empty(language: Language) -> Html {
    let way = |way: &Way| {
        let name = match way.place {
            "" => language.say(&Word::Plain),
            place => place.to_owned(),
        };
        html! {
            <li>
                <h4>{ name }</h4>
                { line(language, way.line) }
                if !way.folder.is_empty() {
                    <small>{ prose(&language.say(&Word::LiesIn(way.folder))) }</small>
                }
            </li>
        }
    };
    html! {
        <div class="empty-place">
            <p class="headline">{ prose(&language.say(&Word::Drop)) }</p>
            <div class="openers">
                { choices(language) }
                <Example {language} />
            </div>
            <section>
                <h3>{ language.say(&Word::HowTo) }</h3>
                <ul class="ways">{ for WAYS.iter().map(way) }</ul>
            </section>
        </div>
    }
}
