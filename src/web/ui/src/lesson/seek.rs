//! The field for an error that somebody pastes, with what was found for it; and the way here from
//! errors that other panels show.

use gloo::events::EventListener;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::{
    acts::{Act, Hands, show_panel},
    error,
    panel::Props,
};
use crate::{
    browser, errors, focus,
    icon::{Glyph, icon},
};

pub(super) fn seek(props: &Props) -> Html {
    let words = &props.words.errors;
    let act = props.act.0.clone();
    let oninput = move |event: InputEvent| {
        if let Some(field) = event.target_dyn_into::<HtmlTextAreaElement>() {
            act.emit(Act::Seek(field.value()));
        }
    };
    let onkeydown = |event: KeyboardEvent| {
        if event.key() == "Enter" {
            event.prevent_default();
            browser::press(".lesson .found button");
        }
    };
    html! {
        <div class="seek" role="search">
            <label>
                { icon(Glyph::Find) }
                <textarea rows="1" data-testid="seek" aria-label={words.seek}
                    placeholder={words.seek} value={props.sought.clone()} spellcheck="false"
                    {oninput} {onkeydown} />
                if !props.sought.is_empty() {
                    <button type="button" class="button" data-kind="quiet" data-shape="square"
                        aria-label={words.clear} title={words.clear} aria-description=""
                        onclick={props.press(Act::Seek(String::new()))}>
                        { icon(Glyph::Cross) }
                    </button>
                }
            </label>
            if let Some(found) = &props.found { { error::found(props, found) } }
        </div>
    }
}

/// Names the lesson that shows what is lost without a rule.
const LOSS: &str = "[data-loss]";

/// Opens the error that an element anywhere on the page names, or what is lost without a rule, once
/// it is pressed.
#[hook]
pub(super) fn use_causes(hands: &Hands) {
    let hands = hands.clone();
    use_effect_with((), move |()| {
        let listens = browser::window().map(|window| {
            EventListener::new(&window, "click", move |event| {
                let target = focus::element(event.target());
                let named = target.as_ref();
                let named = named.and_then(|target| focus::around(target, errors::PRESSED));
                if let Some(name) = named.and_then(|named| named.get_attribute(errors::ATTRIBUTE)) {
                    hands.explain(name);
                    show_panel();
                }
                let rule = target.and_then(|target| focus::around(&target, LOSS));
                if let Some(lesson) = rule.and_then(|rule| rule.get_attribute("data-loss")) {
                    hands.show_loss(&lesson);
                }
            })
        });
        move || drop(listens)
    });
}
