//! Writes to the clipboard, and reports whether the browser allowed it.
//!
//! WebKit accepts a write only while it handles the user's click. Call [`copy`] or
//! [`PendingCopy::start`] in the click handler itself, and never after an `await`.

use std::{cell::Cell, rc::Rc};

use gloo::events::{EventListener, EventListenerOptions};
use js_sys::{Array, Function, JSON, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{ClipboardEvent, Event};

use super::browser::{self, call_method, construct};

const PLAIN_TEXT: &str = "text/plain";

/// Copies `text`, and tells `on_done` whether that worked.
pub fn copy(text: String, on_done: impl FnOnce(bool) + 'static) {
    let pending = PendingCopy::start();
    spawn_local(async move { on_done(pending.finish(&text).await) });
}

/// Returns a click handler that calls [`copy`].
pub fn copy_handler(
    text: String,
    on_done: impl Fn(bool) + 'static,
) -> yew::Callback<yew::MouseEvent> {
    let on_done = Rc::new(on_done);
    yew::Callback::from(move |_| {
        let on_done = on_done.clone();
        copy(text.clone(), move |is_copied| on_done(is_copied));
    })
}

/// A write whose text is not known yet, such as a link that is being compressed. Dropping it leaves
/// the clipboard unchanged.
#[derive(Debug)]
pub struct PendingCopy {
    /// The functions that resolve and reject the promise of the text.
    settle: Option<(Function, Function)>,
    /// `None` if the browser lacks the API.
    written: Option<JsFuture>,
}

impl PendingCopy {
    /// Asks the browser for the write.
    #[must_use]
    pub fn start() -> Self {
        let mut settle = None;
        let content = Promise::new(&mut |resolve, reject| settle = Some((resolve, reject)));
        // A browser that denies the write ignores the promise, and would report its rejection.
        drop(JsFuture::from(content.clone()));
        let written = request_write(&content).map(JsFuture::from);
        Self { settle, written }
    }

    /// Supplies the text. Returns `false` if the browser does not allow the write.
    pub async fn finish(mut self, text: &str) -> bool {
        if let (Some(written), Some((resolve, _))) = (self.written.take(), &self.settle)
            && let Some(blob) = to_blob(text)
            && resolve.call1(&JsValue::UNDEFINED, &blob).is_ok()
            && written.await.is_ok()
        {
            return true;
        }
        copy_with_edit_command(text)
    }
}

impl Drop for PendingCopy {
    fn drop(&mut self) {
        // This has no effect on a promise that has been resolved.
        if let Some((_, reject)) = &self.settle {
            drop(reject.call0(&JsValue::UNDEFINED));
        }
    }
}

/// Calls `navigator.clipboard.write([new ClipboardItem({ "text/plain": content })])`.
fn request_write(content: &Promise) -> Option<Promise> {
    let clipboard = Reflect::get(&browser::window()?.navigator(), &"clipboard".into()).ok()?;
    let contents = js_sys::Object::new();
    Reflect::set(&contents, &PLAIN_TEXT.into(), content).ok()?;
    let item = construct("ClipboardItem", &Array::of1(&contents))?;
    let written = call_method(&clipboard, "write", &Array::of1(&item))?;
    written.dyn_into().ok()
}

/// Before version 133, Chrome's `ClipboardItem` rejects a plain string.
fn to_blob(text: &str) -> Option<JsValue> {
    let options = JSON::parse(r#"{"type":"text/plain"}"#).ok()?;
    construct("Blob", &Array::of2(&Array::of1(&text.into()), &options))
}

/// Copies through `execCommand`, which also works without HTTPS, in an iframe that lacks the
/// clipboard permission, and in Firefox before version 127.
fn copy_with_edit_command(text: &str) -> bool {
    let Some(window) = browser::window() else {
        return false;
    };
    let (text, is_set) = (text.to_owned(), Rc::new(Cell::new(false)));
    let options = EventListenerOptions::enable_prevent_default();
    // Without a selection, WebKit enables the command only if this event is canceled.
    let _enable =
        EventListener::new_with_options(&window, "beforecopy", options, Event::prevent_default);
    let _supply = EventListener::new_with_options(&window, "copy", options, {
        let is_set = is_set.clone();
        move |event| {
            event.prevent_default();
            let data = event.unchecked_ref::<ClipboardEvent>().clipboard_data();
            let is_stored = data.is_some_and(|data| data.set_data(PLAIN_TEXT, &text).is_ok());
            // If the app paused for missing code, the event is over and nothing was copied.
            is_set.set(is_stored && event.event_phase() != Event::NONE);
        }
    });
    browser::exec_edit_command("copy", "");
    is_set.get()
}
