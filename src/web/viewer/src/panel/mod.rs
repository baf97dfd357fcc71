//! The page's end: a dialog over the page that shows what a database holds.
//!
//! It lies beside the page's body, not in it: what is pressed and typed here is none of the page's
//! business.

mod compared;
mod decoded;
mod deleted;
mod desk;
mod empty;
mod facts;
mod headline;
mod latest;
mod names;
mod object;
mod opened;
mod part;
mod pieces;
mod play;
mod screen;
mod space;
mod writers;

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use js_sys::{Array, Function, Reflect};
use ui::{browser, i18n::Language};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use web_sys::Element;
use yew::prelude::*;

use desk::Desk;
use opened::{Act, Shelf};

use crate::wire::Order;

/// What `view.js` calls, on the global object.
const SHOWS: &str = "etcdscopeShow";

/// What the page behind would take for its own.
const OWN: [&str; 6] = ["keydown", "keyup", "mousedown", "click", "change", "paste"];

/// Files that were brought, by their paths.
#[derive(Clone, Debug, Default, PartialEq)]
struct Brought {
    paths: Vec<String>,
    files: Array,
}

#[derive(Clone, Default, PartialEq, Properties)]
struct Props {
    language: Language,
    brought: Brought,
    /// How often something was.
    times: u32,
}

/// The dialog itself, with its style.
fn dialog() -> Option<Element> {
    let document = browser::document()?;
    let dialog = document.create_element("dialog").ok()?;
    dialog.set_class_name("viewer");
    dialog
        .set_attribute("aria-labelledby", "viewer-title")
        .ok()?;
    document.document_element()?.append_child(&dialog).ok()?;
    let stays: Closure<dyn Fn(JsValue)> = Closure::new(|event: JsValue| {
        browser::call(&event, "stopPropagation", &JsValue::UNDEFINED);
    });
    let stays: Function = stays.into_js_value().dyn_into().ok()?;
    for name in OWN {
        dialog.add_event_listener_with_callback(name, &stays).ok()?;
    }
    // Made by the program, a sheet needs no leave of the page's policy.
    let sheet: Function = Reflect::get(&js_sys::global(), &"CSSStyleSheet".into())
        .ok()?
        .dyn_into()
        .ok()?;
    let sheet = Reflect::construct(&sheet, &Array::new()).ok()?;
    browser::call(&sheet, "replaceSync", &include_str!("../style.css").into());
    let sheets = Reflect::get(&document, &"adoptedStyleSheets".into()).ok()?;
    browser::call(&sheets, "push", &sheet);
    Some(dialog)
}

/// The dialog and what it shows, once there is one.
type Stands = Rc<RefCell<Option<(Element, AppHandle<Viewer>)>>>;

/// Speaks the page's language also once that is another one.
fn hear_language(stands: Stands, shown: Rc<RefCell<Props>>) -> Option<()> {
    let root = browser::document()?.document_element()?;
    browser::observe(&root.clone(), "attributes", move || {
        let tag = root.get_attribute("lang").unwrap_or_default();
        let language = Language::from_tag(&tag).unwrap_or_default();
        let mut shown = shown.borrow_mut();
        if shown.language != language
            && let Some((_, viewer)) = &mut *stands.borrow_mut()
        {
            shown.language = language;
            viewer.update(shown.clone());
        }
    })
}

/// Shows what is brought from now on.
pub(crate) fn serve() {
    let stands = Stands::default();
    let shown = Rc::<RefCell<Props>>::default();
    hear_language(stands.clone(), shown.clone());
    let times = Cell::new(0);
    let shows: Closure<dyn Fn(Array, Array)> = Closure::new(move |paths: Array, files: Array| {
        times.set(times.get() + 1);
        let props = Props {
            language: ui::prefs::Prefs::find().language,
            brought: Brought {
                paths: paths.iter().filter_map(|path| path.as_string()).collect(),
                files,
            },
            times: times.get(),
        };
        shown.replace(props.clone());
        let mut stands = stands.borrow_mut();
        if let Some((_, viewer)) = &mut *stands {
            viewer.update(props);
        } else if let Some(dialog) = dialog() {
            let viewer =
                yew::Renderer::<Viewer>::with_root_and_props(dialog.clone(), props).render();
            *stands = Some((dialog, viewer));
        }
        if let Some((dialog, _)) = stands
            .as_ref()
            .filter(|(dialog, _)| !dialog.has_attribute("open"))
        {
            browser::call(dialog, "showModal", &JsValue::UNDEFINED);
        }
    });
    // A page's global object takes its own properties.
    drop(Reflect::set(
        &js_sys::global(),
        &SHOWS.into(),
        &shows.into_js_value(),
    ));
}

/// What a visitor calls files that were brought together: a folder, or the file itself.
fn called(paths: &[String]) -> String {
    let first = paths.first().map_or("", String::as_str);
    let folder = first.split('/').next().unwrap_or_default();
    if paths.len() > 1 {
        format!("{folder}/")
    } else {
        first.to_owned()
    }
}

#[component]
fn Viewer(props: &Props) -> Html {
    let shelf = use_reducer(Shelf::default);
    let desk = use_mut_ref(|| None::<Desk>);
    {
        let (desk, acts, brought) = (desk.clone(), shelf.dispatcher(), props.brought.clone());
        use_effect_with(props.times, move |_| {
            if brought.paths.is_empty() {
                return;
            }
            let mut desk = desk.borrow_mut();
            if desk.is_none() {
                let told = acts.clone();
                *desk = Desk::start(Callback::from(move |heard| told.dispatch(Act::Hear(heard))));
            }
            if let Some(desk) = &*desk {
                acts.dispatch(Act::Open(called(&brought.paths)));
                desk.order(
                    &Order::Open {
                        paths: brought.paths,
                    },
                    &brought.files,
                );
            }
        });
    }
    let desk = desk.borrow().clone();
    html! { <screen::Screen language={props.language} {shelf} {desk} /> }
}
