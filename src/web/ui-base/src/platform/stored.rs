//! Small texts that outlive a session, such as homework answers and the lesson editor's draft. They
//! are kept in `localStorage`, and also in memory for browsers that deny storage or have no room.

use std::cell::{Cell, RefCell};

use js_sys::Reflect;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;

use super::browser;
use crate::name_map::NameMap;

thread_local! {
    /// The values that `localStorage` did not accept.
    static UNSAVED: RefCell<NameMap<String>> = RefCell::default();
    static HAS_REQUESTED_PERSISTENCE: Cell<bool> = const { Cell::new(false) };
}

/// Returns the stored text, or an empty string if there is none.
pub fn load(key: &str) -> String {
    let unsaved = UNSAVED.with_borrow(|unsaved| unsaved.get(key).cloned());
    unsaved
        .or_else(|| browser::storage_get(key))
        .unwrap_or_default()
}

/// Stores a text. Returns `false` if it will be lost at the next reload.
pub fn store(key: &str, value: &str) -> bool {
    browser::storage_set(key, value);
    let is_saved = browser::storage_get(key).as_deref() == Some(value);
    UNSAVED.with_borrow_mut(|unsaved| match is_saved {
        true => unsaved.remove(key),
        false => value.clone_into(unsaved.entry(key)),
    });
    is_saved
}

/// Like [`store`], but also asks the browser not to evict the site's storage, as Safari does after
/// seven days without a visit. Firefox asks the user, so this is only for work that is hard to redo.
pub fn store_persistently(key: &str, value: &str) -> bool {
    if !HAS_REQUESTED_PERSISTENCE.replace(true) {
        request_persistence();
    }
    store(key, value)
}

fn request_persistence() -> Option<()> {
    let manager = Reflect::get(&browser::window()?.navigator(), &"storage".into()).ok()?;
    let request = browser::call_method(&manager, "persist", &JsValue::UNDEFINED)?;
    spawn_local(async { drop(browser::await_promise(request).await) });
    Some(())
}
