//! Looks for the cause of an error: by a text that was pasted, or by its name.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;

use super::{SHOWN, acts::Hands, panel::Look};
use crate::errors;

impl Hands {
    /// Looks for what a text is about; an answer to an older text is none.
    pub(super) fn seek(&self, text: String) {
        let empty = text.trim().is_empty();
        {
            let mut state = self.state.borrow_mut();
            state.sought = text.clone().into();
            if empty {
                state.found = None;
            }
        }
        if empty {
            return;
        }
        let hands = self.clone();
        spawn_local(async move {
            let table = errors::fetched().await;
            let mut state = hands.state.borrow_mut();
            if state.sought != text {
                return;
            }
            let missing = hands.pane.words.lesson.missing;
            state.trouble = table.is_none().then(|| missing.to_owned());
            state.found = table.map(|table| Rc::new(errors::sought(&table, &text)));
            drop(state);
            hands.redraw.force_update();
        });
    }

    /// Shows what is known of an error.
    pub(super) fn explain(&self, name: String) {
        let hands = self.clone();
        spawn_local(async move {
            let table = errors::fetched().await;
            let known = table.as_ref().and_then(|table| errors::named(table, &name));
            let mut state = hands.state.borrow_mut();
            let missing = hands.pane.words.lesson.missing;
            state.trouble = table.is_none().then(|| missing.to_owned());
            if let Some(known) = known {
                (state.look, state.open, state.goes) = (Look::Error(known), true, Some(SHOWN));
            }
            drop(state);
            hands.redraw.force_update();
        });
    }
}
