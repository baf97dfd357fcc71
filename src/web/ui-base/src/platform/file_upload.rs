//! Reads the files that the user picks or drops onto the web app.

use gloo::events::EventListener;
use js_sys::{Array, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use yew::prelude::*;

use crate::platform::browser;

/// Returns the first file of a file input or a `DataTransfer`. For a drop, it must be called during
/// the event.
pub fn first_file(source: &JsValue) -> Option<JsValue> {
    let files = Reflect::get(source, &"files".into()).ok()?;
    let file = Reflect::get_u32(&files, 0).ok()?;
    file.is_truthy().then_some(file)
}

/// Returns the contents of a drop: a single `File`, an array of files or, if a directory was
/// dropped, an array of file system entries.
pub fn dropped_files(source: &JsValue) -> Option<JsValue> {
    let field =
        |source: &JsValue, name: &str| Reflect::get(source, &name.into()).unwrap_or_default();
    let items = Array::from(&field(source, "items"));
    let entry = |item| browser::call_method(&item, "webkitGetAsEntry", &JsValue::UNDEFINED);
    let entries: Array = items
        .iter()
        .filter_map(entry)
        .filter(JsValue::is_truthy)
        .collect();
    let mut each = entries.iter();
    if each.any(|entry| field(&entry, "isDirectory").is_truthy()) {
        return Some(entries.into());
    }
    let files = Array::from(&field(source, "files"));
    match files.length() {
        0 => None,
        1 => Some(files.get(0)),
        _ => Some(files.into()),
    }
}

/// Calls `open` whenever the user drags files into the window and releases them. Listening stops
/// when the returned `EventListener` goes out of scope.
pub fn listen_for_dropped_files(open: impl Fn(JsValue) + 'static) -> Option<EventListener> {
    let listener = EventListener::new(&browser::window()?.into(), "drop", move |event| {
        let transfer = event.unchecked_ref::<DragEvent>().data_transfer();
        if let Some(files) = transfer.and_then(|transfer| dropped_files(&transfer)) {
            open(files);
        }
    });
    Some(listener)
}

/// Reads a file's name and contents. Returns `None` if it is larger than `max_bytes` or can't be
/// read, as for a directory.
pub async fn read_file(file: &JsValue, max_bytes: usize) -> Option<(String, Vec<u8>)> {
    let field = |name: &str| Reflect::get(file, &name.into()).ok();
    field("size")?
        .as_f64()
        .filter(|size| *size <= max_bytes as f64)?;
    let bytes = browser::await_promise(browser::call_method(
        file,
        "arrayBuffer",
        &JsValue::UNDEFINED,
    )?)
    .await?;
    let bytes = Uint8Array::new(&bytes).to_vec();
    Some((field("name")?.as_string().unwrap_or_default(), bytes))
}

/// Reads the first bytes of a file. Returns `None` if it can't be read, as for a directory.
pub async fn read_start(file: &JsValue, bytes: usize) -> Option<Vec<u8>> {
    let slice = js_sys::Function::from(Reflect::get(file, &"slice".into()).ok()?);
    let start = slice.call2(file, &0.into(), &bytes.into()).ok()?;
    let buffer = browser::call_method(&start, "arrayBuffer", &JsValue::UNDEFINED)?;
    Some(Uint8Array::new(&browser::await_promise(buffer).await?).to_vec())
}

/// Returns the files of a file input or a `DataTransfer`.
pub fn all_files(source: &JsValue) -> Vec<JsValue> {
    Array::from(&Reflect::get(source, &"files".into()).unwrap_or_default()).to_vec()
}

/// Returns a file's name. For a file from a chosen directory, it includes the path below that directory.
pub fn file_name(file: &JsValue) -> String {
    let field = |name: &str| Reflect::get(file, &name.into()).ok()?.as_string();
    let path =
        field("webkitRelativePath").and_then(|path| Some(path.split_once('/')?.1.to_owned()));
    path.or_else(|| field("name")).unwrap_or_default()
}
