//! The main-thread half of the viewer: a modal dialog that shows the contents of a database.
//!
//! The dialog is a sibling of `<body>` rather than a child, so the main app does not receive its
//! clicks and key presses.

mod comparison;
mod decoded;
mod deleted;
mod details;
mod excerpt;
mod groups;
mod headline;
mod latest;
mod names;
mod object;
mod rehearse;
mod screen;
mod space;
mod start_screen;
mod state;
mod widgets;
mod worker_client;
mod writers;

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use js_sys::{Array, Function, Reflect};
use ui_base::{i18n::Language, platform::browser};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use web_sys::Element;
use yew::prelude::*;

use state::{ViewerAction, ViewerState};
use worker_client::WorkerClient;

use crate::wire::ReaderRequest;

/// The name of the global function that `view.js` calls to show files.
const SHOW_FUNCTION_NAME: &str = "etcdscopeShow";

/// The DOM events that must not bubble out of the dialog, because the main app would otherwise
/// handle them.
const CONTAINED_EVENTS: [&str; 6] = ["keydown", "keyup", "mousedown", "click", "change", "paste"];

/// The files that the user chose or dropped, with their paths.
#[derive(Clone, Debug, Default, PartialEq)]
struct SelectedFiles {
    paths: Vec<String>,
    files: Array,
}

#[derive(Clone, Default, PartialEq, Properties)]
struct Props {
    language: Language,
    brought: SelectedFiles,
    /// A counter of how many times the user has opened files. The viewer opens the selected files
    /// whenever it changes.
    times: u32,
}

/// Creates the `<dialog>` element and installs its style sheet.
fn create_dialog() -> Option<Element> {
    let document = browser::document()?;
    let dialog = document.create_element("dialog").ok()?;
    dialog.set_class_name("dialog viewer");
    dialog.set_attribute("data-density", "compact").ok()?;
    dialog
        .set_attribute("aria-labelledby", "viewer-title")
        .ok()?;
    document.document_element()?.append_child(&dialog).ok()?;
    let stop_propagation: Closure<dyn Fn(JsValue)> = Closure::new(|event: JsValue| {
        browser::call_method(&event, "stopPropagation", &JsValue::UNDEFINED);
    });
    let stop_propagation: Function = stop_propagation.into_js_value().dyn_into().ok()?;
    for name in CONTAINED_EVENTS {
        dialog
            .add_event_listener_with_callback(name, &stop_propagation)
            .ok()?;
    }
    // A constructed style sheet is not restricted by the Content-Security-Policy.
    let sheet: Function = Reflect::get(&js_sys::global(), &"CSSStyleSheet".into())
        .ok()?
        .dyn_into()
        .ok()?;
    let sheet = Reflect::construct(&sheet, &Array::new()).ok()?;
    browser::call_method(&sheet, "replaceSync", &include_str!("../style.css").into());
    let sheets = Reflect::get(&document, &"adoptedStyleSheets".into()).ok()?;
    browser::call_method(&sheets, "push", &sheet);
    Some(dialog)
}

/// The dialog element and its Yew app, once they have been created.
type MountedViewer = Rc<RefCell<Option<(Element, AppHandle<Viewer>)>>>;

/// Updates the viewer whenever the main app's language changes.
fn observe_language(mounted: MountedViewer, current_props: Rc<RefCell<Props>>) -> Option<()> {
    let root = browser::document()?.document_element()?;
    browser::observe_mutations(&root.clone(), "attributes", move || {
        let tag = root.get_attribute("lang").unwrap_or_default();
        let language = Language::from_tag(&tag).unwrap_or_default();
        let mut current_props = current_props.borrow_mut();
        if current_props.language != language
            && let Some((_, viewer)) = &mut *mounted.borrow_mut()
        {
            current_props.language = language;
            viewer.update(current_props.clone());
        }
    })
}

/// Registers the global function that opens the viewer with a list of files.
pub(crate) fn register_global_open_viewer_function() {
    let mounted = MountedViewer::default();
    let current_props = Rc::<RefCell<Props>>::default();
    observe_language(mounted.clone(), current_props.clone());
    let open_count = Cell::new(0);
    let show: Closure<dyn Fn(Array, Array)> = Closure::new(move |paths: Array, files: Array| {
        open_count.set(open_count.get() + 1);
        let props = Props {
            language: ui_base::prefs::Prefs::load().language,
            brought: SelectedFiles {
                paths: paths.iter().filter_map(|path| path.as_string()).collect(),
                files,
            },
            times: open_count.get(),
        };
        current_props.replace(props.clone());
        let mut mounted = mounted.borrow_mut();
        if let Some((_, viewer)) = &mut *mounted {
            viewer.update(props);
        } else if let Some(dialog) = create_dialog() {
            let viewer =
                yew::Renderer::<Viewer>::with_root_and_props(dialog.clone(), props).render();
            *mounted = Some((dialog, viewer));
        }
        if let Some((dialog, _)) = mounted
            .as_ref()
            .filter(|(dialog, _)| !dialog.has_attribute("open"))
        {
            browser::call_method(dialog, "showModal", &JsValue::UNDEFINED);
        }
    });
    // Setting a property on the global object cannot fail.
    drop(Reflect::set(
        &js_sys::global(),
        &SHOW_FUNCTION_NAME.into(),
        &show.into_js_value(),
    ));
}

/// Returns the display name for files opened together: the top-level directory, or the path of a
/// single file.
fn display_name(paths: &[String]) -> String {
    let first = paths.first().map_or("", String::as_str);
    let directory = first.split('/').next().unwrap_or_default();
    if paths.len() > 1 {
        format!("{directory}/")
    } else {
        first.to_owned()
    }
}

#[component]
fn Viewer(props: &Props) -> Html {
    let state = use_reducer(ViewerState::default);
    let client = use_mut_ref(|| None::<WorkerClient>);
    {
        let (client, dispatcher, selected) =
            (client.clone(), state.dispatcher(), props.brought.clone());
        use_effect_with(props.times, move |_| {
            if selected.paths.is_empty() {
                return;
            }
            let mut client = client.borrow_mut();
            if client.is_none() {
                let worker_dispatcher = dispatcher.clone();
                *client = WorkerClient::start(Callback::from(move |message| {
                    worker_dispatcher.dispatch(ViewerAction::WorkerMessage(message));
                }));
            }
            if let Some(client) = &*client {
                dispatcher.dispatch(ViewerAction::Open(display_name(&selected.paths)));
                client.send(
                    &ReaderRequest::Open {
                        paths: selected.paths,
                    },
                    &selected.files,
                );
            }
        });
    }
    let client = client.borrow().clone();
    html! { <screen::Screen language={props.language} shelf={state} desk={client} /> }
}
