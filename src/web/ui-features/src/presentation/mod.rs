//! Presentation mode: the Learn view at projector size (`style/presentation.css`), driven by a
//! clicker. It is on while the URL has the parameter `present` or `lecture`, so it belongs to one
//! browser tab and survives a reload.

mod fit;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlTextAreaElement};
use yew::prelude::*;

pub use fit::use_fitted_text;
use ui_base::platform::{
    browser,
    route::{Param, Route, Screen, history},
};
use ui_host::host::Host;

/// The root element's attribute that mirrors the parameter. `choice.js` sets it before the first render.
const ATTRIBUTE: &str = "data-presenting";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Forward,
    Backward,
}

pub fn is_on() -> bool {
    browser::is_presenting()
}

pub fn set_on(is_on: bool) {
    browser::set_root_attribute(ATTRIBUTE, if is_on { "true" } else { "false" });
    match is_on {
        true => history::set_flag(Param::Present, true),
        false => history::update(Route::without_presentation),
    }
}

/// Keeps the mode after Back or Forward, except that a lecture is always presented, and its plan never.
pub fn follow_navigation() {
    let route = Route::current();
    set_on(!route.has(Param::Plan) && (is_on() || route.has(Param::Lecture)));
}

/// Opens a URL within the app, as if it had been newly loaded.
pub(crate) fn navigate(host: &Host, route: &Route, is_new_page: bool) {
    history::write(route, None, is_new_page);
    follow_navigation();
    host.request_url();
}

pub fn toggle_handler(host: &Host) -> Callback<MouseEvent> {
    let host = host.clone();
    Callback::from(move |_| {
        match Route::current().get(Param::Lecture) {
            // A lecture from a link may exist only in the URL, so leaving it must not drop it.
            Some(lecture) => navigate(
                &host,
                &Route::current().with_screen(&Screen::Plan(lecture)),
                true,
            ),
            None => set_on(!is_on()),
        }
        host.notify_changed();
    })
}

/// Returns `None` unless the key is a clicker's. Some clickers send arrow keys, which count unless they
/// would move a caret or a slider. The keys work while presenting, and in a demonstration.
pub fn clicker_direction(host: &Host, key: &str, target: &Element) -> Option<Direction> {
    let is_empty_prompt = target
        .dyn_ref::<HtmlTextAreaElement>()
        .is_some_and(|field| field.value().is_empty());
    let uses_arrows = || {
        !is_empty_prompt
            && target
                .matches("input:not([type=radio]), textarea, select, [role=slider], [popover] *")
                .unwrap_or(true)
    };
    let direction = match key {
        _ if !(is_on() || host.has_demonstration()) => return None,
        "PageDown" => Direction::Forward,
        "PageUp" => Direction::Backward,
        "ArrowRight" if !uses_arrows() => Direction::Forward,
        "ArrowLeft" if !uses_arrows() => Direction::Backward,
        _ => return None,
    };
    (!browser::element_exists(".dialog:popover-open, dialog[open]")).then_some(direction)
}
