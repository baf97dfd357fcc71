//! Reads and changes the address bar and the browser's history.
//!
//! A browser may refuse a change, for example in a sandboxed iframe. That only matters at the next
//! reload, so it is ignored.

use gloo::events::EventListener;
use wasm_bindgen::JsValue;
use yew::{Callback, MouseEvent};

use super::{Param, PlaygroundOptions, Route};
use crate::platform::browser::window;

/// What the app stores with a history entry that it has shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub options: PlaygroundOptions,
    pub session_key: String,
}

fn href() -> String {
    window()
        .and_then(|window| window.location().href().ok())
        .unwrap_or_default()
}

impl Route {
    pub fn current() -> Self {
        Self::parse(&href())
    }

    /// Returns the absolute URL of this route on the current page.
    pub fn url(&self) -> String {
        format!(
            "{}{self}",
            href().split(['?', '#']).next().unwrap_or_default()
        )
    }
}

/// Returns the host and port that serve the app.
pub fn authority() -> Option<String> {
    window()?.location().host().ok()
}

/// Returns `None` if the URL was newly opened, rather than reached by Back, Forward or a reload.
pub fn current_entry() -> Option<Entry> {
    let state = window()?.history().ok()?.state().ok()?.as_string()?;
    let (options, key) = state.split_once(' ')?;
    Some(Entry {
        options: PlaygroundOptions::from_names(options),
        session_key: key.to_owned(),
    })
}

/// Replaces the current history entry, or adds one if `is_new_page` is set.
pub fn write(route: &Route, entry: Option<&Entry>, is_new_page: bool) {
    let Some(history) = window().and_then(|window| window.history().ok()) else {
        return;
    };
    let state = entry.map_or(JsValue::NULL, |entry| {
        format!("{} {}", entry.options, entry.session_key).into()
    });
    drop(match is_new_page {
        true => history.push_state_with_url(&state, "", Some(&route.url())),
        false => history.replace_state_with_url(&state, "", Some(&route.url())),
    });
}

/// Changes the URL of the current history entry.
pub fn update(change: impl FnOnce(Route) -> Route) {
    let route = change(Route::current());
    if route != Route::current() {
        write(&route, current_entry().as_ref(), false);
    }
}

/// Adds or removes a parameter that has no meaningful value.
pub fn set_flag(param: Param, is_set: bool) {
    update(|route| {
        if is_set {
            route.with(param, "1")
        } else {
            route.without(param)
        }
    });
}

/// Calls `listener` after Back, Forward or a change of the fragment.
pub fn on_navigation(listener: impl Fn() + 'static) -> Option<EventListener> {
    Some(EventListener::new(
        &window()?.into(),
        "popstate",
        move |event| {
            // `frame.js` dispatches this event when it changes the `view` parameter.
            if event.is_trusted() {
                listener();
            }
        },
    ))
}

/// Loads the app again at this URL, as if that were newly opened.
pub fn reload_at(route: &Route) {
    write(route, None, false);
    if let Some(location) = window().map(|window| window.location()) {
        drop(if Route::current() == *route {
            location.reload()
        } else {
            location.set_href(&route.url())
        });
    }
}

/// Returns the click handler of a link within the app. A plain click calls `open` instead of
/// loading the page again. The browser handles the others, which open a new tab or window.
pub fn link_handler(open: Callback<MouseEvent>) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key()) {
            event.prevent_default();
            open.emit(event);
        }
    })
}
