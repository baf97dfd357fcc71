//! Files that a visitor brings: chosen, or dropped on the page.

use std::cell::RefCell;

use gloo::events::EventListener;
use js_sys::{Array, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::{
    browser,
    host::{Arrival, Host},
    i18n::Words,
};

/// The first file of an input, or of what was dropped; it has to be taken while that is told of.
pub fn first_file(of: &JsValue) -> Option<JsValue> {
    let files = Reflect::get(of, &"files".into()).ok()?;
    let file = Reflect::get_u32(&files, 0).ok()?;
    file.is_truthy().then_some(file)
}

/// What was dropped: the file where it is a single one, else a list, with folders as the browser
/// tells of them.
pub fn dropped(of: &JsValue) -> Option<JsValue> {
    let field = |of: &JsValue, name: &str| Reflect::get(of, &name.into()).unwrap_or_default();
    let items = Array::from(&field(of, "items"));
    let entry = |item| browser::call(&item, "webkitGetAsEntry", &JsValue::UNDEFINED);
    let entries: Array = items
        .iter()
        .filter_map(entry)
        .filter(JsValue::is_truthy)
        .collect();
    let mut each = entries.iter();
    if each.any(|entry| field(&entry, "isDirectory").is_truthy()) {
        return Some(entries.into());
    }
    let files = Array::from(&field(of, "files"));
    match files.length() {
        0 => None,
        1 => Some(files.get(0)),
        _ => Some(files.into()),
    }
}

thread_local! {
    /// Files that were dropped on the Learn view, until the Workbench opens them.
    pub(crate) static WAITING: RefCell<Option<JsValue>> = const { RefCell::new(None) };
}

/// Calls `open` with the files that are dropped anywhere on the page, while the listener lives.
pub(crate) fn on_drop(open: impl Fn(JsValue) + 'static) -> Option<EventListener> {
    let listener = EventListener::new(&browser::window()?.into(), "drop", move |event| {
        let transfer = event.unchecked_ref::<DragEvent>().data_transfer();
        if let Some(files) = transfer.and_then(|transfer| dropped(&transfer)) {
            open(files);
        }
    });
    Some(listener)
}

/// Hands files to the program that reads databases (`src/web/viewer`); without any it says how to
/// get one. Where the program doesn't come, the page says so.
pub(crate) fn view(host: &Host, files: &JsValue) {
    let begun = browser::call(&js_sys::global(), "etcdscopeView", files);
    let host = host.clone();
    spawn_local(async move {
        match browser::promised(begun.unwrap_or_default()).await {
            Some(_) if host.arrival() == Arrival::Unread => host.arrive(Arrival::Nothing),
            Some(_) => {}
            None => host.arrive(Arrival::Unread),
        }
    });
}

/// The button that does so without any.
pub(crate) fn opener(host: &Host, words: &Words) -> Html {
    let host = host.clone();
    let onclick = move |_: MouseEvent| view(&host, &JsValue::UNDEFINED);
    html! {
        <button type="button" class="button" data-kind="small" {onclick}>
            { words.menu.database }
        </button>
    }
}

/// Puts what that program shows away: what was brought last shows on the page below.
pub fn uncover() {
    let stands = browser::document()
        .and_then(|document| document.query_selector("dialog.viewer[open]").ok()?);
    if let Some(dialog) = stands {
        browser::call(&dialog, "close", &JsValue::UNDEFINED);
    }
}

/// A file's name and content; none where it has more bytes than that, or is a folder.
pub async fn read_file(file: &JsValue, most: usize) -> Option<(String, Vec<u8>)> {
    let field = |name: &str| Reflect::get(file, &name.into()).ok();
    field("size")?
        .as_f64()
        .filter(|size| *size <= most as f64)?;
    let bytes = browser::promised(browser::call(file, "arrayBuffer", &JsValue::UNDEFINED)?).await?;
    let bytes = Uint8Array::new(&bytes).to_vec();
    Some((field("name")?.as_string().unwrap_or_default(), bytes))
}

/// All files that the visitor chose, with their names; without bytes beyond so many.
pub async fn chosen_files(input: &HtmlInputElement, most: usize) -> Vec<(String, Option<Vec<u8>>)> {
    let files = Reflect::get(input, &"files".into()).unwrap_or_default();
    let mut read = Vec::new();
    for file in Array::from(&files).iter() {
        let name = Reflect::get(&file, &"name".into()).ok();
        let name = name.and_then(|value| value.as_string());
        let bytes = read_file(&file, most).await.map(|file| file.1);
        read.push((name.unwrap_or_default(), bytes));
    }
    read
}
