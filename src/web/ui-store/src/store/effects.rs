//! Performs the effects that commands have on the store diagram.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::controls::StateHandle;
use ui_base::platform::browser;
use ui_host::{
    effect::{Effect, Owner, StoreEffect},
    host::{Host, use_effect_owner},
};

/// Lets the browser paint a keystroke before its preview is computed.
const PAINT_DELAY_MS: i32 = 17;

/// Returns the text to preview. A diagram that only displays a session, as in a puzzle, gets no effects.
#[hook]
pub(super) fn use_store_effects(host: &Host, handle: &StateHandle) -> UseStateHandle<String> {
    let (latest, draft) = (use_mut_ref(String::new), use_state_eq(String::new));
    let (handle, set_draft) = (handle.clone(), draft.setter());
    let perform = Callback::from(move |effect| {
        let Effect::Store(effect) = effect else {
            return;
        };
        match effect {
            StoreEffect::Preview(text) if *latest.borrow() == text => {}
            StoreEffect::Preview(text) => {
                latest.replace(text.clone());
                let (latest, set_draft) = (latest.clone(), set_draft.clone());
                spawn_local(async move {
                    if !text.is_empty() {
                        browser::sleep_ms(PAINT_DELAY_MS).await;
                    }
                    let text = latest.borrow().clone();
                    set_draft.set(text);
                });
            }
            StoreEffect::LeaveFuture => handle.update(|state| state.ahead = None),
        }
    });
    use_effect_owner(
        host,
        (!host.is_display_only()).then_some(Owner::Store),
        perform,
    );
    draft
}
