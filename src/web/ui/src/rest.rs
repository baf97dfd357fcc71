//! Waits for the second part of the page's program.
//!
//! The build splits it (scripts/page/src/parts): the first answers need the first part alone, and
//! `boot.js` fetches the rest behind it. It must not know what is in which.

use std::hint::black_box;

use js_sys::{Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::browser;

/// What fetches the rest and returns when it is there: a function that `boot.js` sets.
const JOINS: &str = "etcdscopeJoinRest";

/// Called by the first part, by this function's name, when something needs the rest too soon.
#[inline(never)]
fn need() {
    let joins = Reflect::get(&js_sys::global(), &JOINS.into());
    if let Some(joins) = joins.ok().and_then(|join| join.dyn_into::<Function>().ok()) {
        // Without the rest the next step of the program stops it, and the page says why.
        drop(joins.call1(&JsValue::NULL, &wasm_bindgen::exports()));
    }
}

/// Keeps the optimisers from leaving out what no source calls: for all they know, this does.
pub(super) fn keep() {
    let need = black_box(need as fn());
    if black_box(false) {
        need();
    }
}

/// How often somebody who can wait looks for the rest.
const LOOK_MS: i32 = 300;

/// Whether the rest is here; what nobody needs at once waits for that.
#[hook]
pub(super) fn use_rest() -> bool {
    let here = use_state_eq(|| false);
    let comes = here.setter();
    use_effect_with((), move |()| {
        if browser::window().is_some() {
            spawn_local(async move {
                while !browser::has("[data-rest=here]") {
                    browser::pause(LOOK_MS).await;
                }
                comes.set(true);
            });
        }
    });
    *here
}
