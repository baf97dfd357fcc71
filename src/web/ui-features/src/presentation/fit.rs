//! Fits the text to its place, because an audience cannot scroll.

use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use ui_base::platform::browser;

/// The sizes of a step's text, in percent. Below the smallest, the text scrolls.
const TEXT_SCALES: std::ops::RangeInclusive<usize> = 70..=142;

/// While presenting, fits the text after each change of it or of the window.
#[hook]
pub fn use_fitted_text(root: &NodeRef) {
    let (root, observer) = (root.clone(), use_mut_ref(|| None));
    use_effect_with(super::is_on(), move |is_on| {
        let listener = root
            .cast::<Element>()
            .zip(browser::window())
            .filter(|_| *is_on)
            .map(|(root, window)| {
                fit();
                observer.borrow_mut().get_or_insert_with(|| {
                    browser::observe_mutations(&root, "childList characterData subtree", fit)
                });
                EventListener::new(&window, "resize", |_| fit())
            });
        move || drop(listener)
    });
}

fn fit() {
    if super::is_on() {
        fit_text();
    }
}

fn find(selector: &str) -> Option<HtmlElement> {
    browser::document()?
        .query_selector(selector)
        .ok()??
        .dyn_into()
        .ok()
}

fn fit_text() -> Option<()> {
    let text = find(":is(.player, .puzzle) .guide__body, .slide-text")?;
    // Each attempt costs a layout, and the pictures change on every frame.
    let key = format!(
        "{} {} {}",
        text.text_content()?.len(),
        text.offset_width(),
        text.offset_height()
    );
    if text.get_attribute("data-fitted").as_ref() == Some(&key) {
        return Some(());
    }
    text.set_attribute("data-fitted", &key).ok()?;
    for percent in TEXT_SCALES.rev().step_by(3) {
        text.style()
            .set_property("--fit", &format!("{percent}%"))
            .ok()?;
        if text.scroll_height() <= text.client_height() {
            break;
        }
    }
    Some(())
}
