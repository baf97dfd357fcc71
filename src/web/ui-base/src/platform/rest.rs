//! Waits for the second part of the app's wasm binary.
//!
//! The build splits the binary (scripts/page/src/parts). The first part is enough to answer the
//! first commands, and `boot.js` fetches the rest afterward. This module must not depend on which
//! code is in which part.

use std::hint::black_box;

use js_sys::{Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::platform::browser;

/// The name of the JavaScript global, set by `boot.js`, that loads the second part of the binary
/// synchronously.
const LOAD_REST_FUNCTION: &str = "etcdscopeJoinRest";

/// Blocks until the second part of the wasm binary is loaded. The build tool that splits the binary
/// finds this function by name, and inserts a call to it before any code that might need the second
/// part early.
#[inline(never)]
fn need() {
    let loader = Reflect::get(&js_sys::global(), &LOAD_REST_FUNCTION.into());
    if let Some(loader) = loader
        .ok()
        .and_then(|value| value.dyn_into::<Function>().ok())
    {
        // If loading fails, the next call into the second part traps, and the page shows the error.
        drop(loader.call1(&JsValue::NULL, &wasm_bindgen::exports()));
    }
}

/// Keeps the optimizers from removing `need`, by making it look as if this function may call it.
/// The only real callers of `need` are generated later, by the build tool that splits the wasm
/// binary.
pub fn prevent_dead_code_removal() {
    let need = black_box(need as fn());
    if black_box(false) {
        need();
    }
}

/// The time between checks whether the second part of the binary has loaded.
const POLL_INTERVAL_MS: i32 = 300;

/// Returns whether the second part of the binary has loaded. Components that are not needed at
/// startup wait for this.
#[hook]
pub fn use_is_fully_loaded() -> bool {
    let is_loaded = use_state_eq(|| false);
    let set_loaded = is_loaded.setter();
    use_effect_with((), move |()| {
        if browser::window().is_some() {
            spawn_local(async move {
                while !browser::element_exists("[data-rest=here]") {
                    browser::sleep_ms(POLL_INTERVAL_MS).await;
                }
                set_loaded.set(true);
            });
        }
    });
    *is_loaded
}
