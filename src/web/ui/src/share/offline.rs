//! The whole page as one file, for a room without a network: fetched when somebody asks for it.

use gloo::events::EventListener;
use js_sys::{Array, Date, Function, Object, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

use crate::{browser, i18n::Words, voice};

/// The id that opens it.
pub(crate) const ID: &str = "offline";

/// The file that `scripts/publish.mjs` puts beside the page.
const FILE: &str = "./etcdscope.html";

/// What becomes of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Kept {
    /// It is looked for.
    Asked,
    /// The browser saves it.
    Saved,
    /// The page is this file.
    Own,
    /// It does not lie beside the page.
    Missing,
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) words: &'static Words,
}

/// The dialog: it saves the file as soon as it opens, and says how to hand it out.
#[component]
pub(crate) fn Offline(props: &Props) -> Html {
    let words = &props.words.share;
    let kept = use_state_eq(|| Kept::Asked);
    let dialog = use_node_ref();
    {
        let (kept, dialog) = (kept.setter(), dialog.clone());
        use_effect_with((), move |()| {
            let listens = dialog.cast::<Element>().map(|dialog| {
                EventListener::new(&dialog.clone(), "toggle", move |_| {
                    if dialog.matches(":popover-open").unwrap_or_default() {
                        let kept = kept.clone();
                        kept.set(Kept::Asked);
                        spawn_local(async move { kept.set(found().await) });
                    }
                })
            });
            move || drop(listens)
        });
    }
    use_effect_with(*kept, |kept| {
        if *kept == Kept::Saved {
            browser::press("#offline a[download]");
        }
    });
    let name = name();
    let said = match *kept {
        Kept::Asked => String::new(),
        Kept::Saved => (words.offline_saved)(&name),
        Kept::Own => words.offline_own.to_owned(),
        Kept::Missing => words.offline_missing.to_owned(),
    };
    html! {
        <div class="map" id={ID} ref={dialog} popover="auto" role="dialog"
            aria-labelledby="offline-title">
            <div class="map-head">
                <h2 id="offline-title">{ words.offline }</h2>
                <button type="button" class="button" popovertarget={ID}
                    popovertargetaction="hide">{ props.words.menu.close }</button>
            </div>
            <p>{ words.offline_about }</p>
            <p role="status" aria-live="off">{ voice::heard(said) }</p>
            if *kept == Kept::Saved {
                <a class="button" href={FILE} download={name}>{ words.offline_again }</a>
            }
        </div>
    }
}

/// It is named by the day on which it is saved.
fn name() -> String {
    if browser::window().is_none() {
        return "etcdscope.html".to_owned();
    }
    let now = Date::new_0();
    let (year, month, day) = (now.get_full_year(), now.get_month() + 1, now.get_date());
    format!("etcdscope-{year}-{month:02}-{day:02}.html")
}

/// Whether the file is there; its content is not fetched yet.
async fn found() -> Kept {
    let within = Reflect::get(&js_sys::global(), &"etcdscopeWithin".into());
    if within.is_ok_and(|within| within.is_truthy()) {
        return Kept::Own;
    }
    match answers().await {
        Some(true) => Kept::Saved,
        _ => Kept::Missing,
    }
}

async fn answers() -> Option<bool> {
    let class = Reflect::get(&js_sys::global(), &"Request".into()).ok()?;
    let class: Function = class.dyn_into().ok()?;
    let head = Object::new();
    Reflect::set(&head, &"method".into(), &"HEAD".into()).ok()?;
    let asked = Reflect::construct(&class, &Array::of2(&FILE.into(), &head)).ok()?;
    let window = JsValue::from(browser::window()?);
    let answer = browser::promised(browser::call(&window, "fetch", &asked)?).await?;
    Some(Reflect::get(&answer, &"ok".into()).ok()?.is_truthy())
}
