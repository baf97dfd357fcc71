//! Presentation mode: the Learn view at projector size (`style/presentation.css`), driven by a
//! clicker. It is on while the URL has the parameter `present`, so it belongs to one browser tab and
//! survives a reload.

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlTextAreaElement};
use yew::prelude::*;

use ui_base::{
    command::UiCommand,
    platform::{
        browser,
        route::{Param, history},
    },
};
use ui_host::host::Host;

/// The root element's attribute that mirrors the parameter. `choice.js` sets it before the first render.
const ATTRIBUTE: &str = "data-presenting";

/// The smallest size, in percent, to which a step's text shrinks before it scrolls.
const MIN_TEXT_SCALE: usize = 70;

pub fn is_on() -> bool {
    browser::root_attribute(ATTRIBUTE).as_deref() == Some("true")
}

pub fn set_on(is_on: bool) {
    browser::set_root_attribute(ATTRIBUTE, if is_on { "true" } else { "false" });
    history::set_flag(Param::Present, is_on);
}

pub fn toggle_handler(host: &Host) -> Callback<MouseEvent> {
    let host = host.clone();
    Callback::from(move |_| {
        set_on(!is_on());
        host.notify_changed();
    })
}

/// Handles a clicker's keys.
/// Some clickers send arrow keys, which count unless they would move a caret or a slider. Returns
/// `None` for any other key.
pub fn on_clicker_key(key: &str, target: &Element) -> Option<()> {
    let is_empty_prompt = target
        .dyn_ref::<HtmlTextAreaElement>()
        .is_some_and(|field| field.value().is_empty());
    let uses_arrows = || {
        !is_empty_prompt
            && target
                .matches("input, textarea, select, [role=slider]")
                .unwrap_or(true)
    };
    let command = match key {
        _ if !is_on() => return None,
        "PageDown" => UiCommand::NextSlide,
        "PageUp" => UiCommand::PreviousSlide,
        "ArrowRight" if !uses_arrows() => UiCommand::NextSlide,
        "ArrowLeft" if !uses_arrows() => UiCommand::PreviousSlide,
        _ => return None,
    };
    (!browser::element_exists(":popover-open") && command.send()).then_some(())
}

/// Shrinks the text of the step until it fits, after every render and resize. An audience cannot scroll.
#[hook]
pub(crate) fn use_fitted_text(is_presenting: bool) {
    use_effect(move || {
        let window = browser::window().filter(|_| is_presenting);
        let listener = window.map(|window| {
            fit_text();
            EventListener::new(&window, "resize", |_| _ = fit_text())
        });
        move || drop(listener)
    });
}

fn fit_text() -> Option<()> {
    let text: HtmlElement = browser::document()?
        .query_selector(".player-text")
        .ok()??
        .dyn_into()
        .ok()?;
    for percent in (MIN_TEXT_SCALE..=124).rev().step_by(3) {
        text.style()
            .set_property("--fit", &format!("{percent}%"))
            .ok()?;
        if text.scroll_height() <= text.client_height() {
            break;
        }
    }
    Some(())
}
