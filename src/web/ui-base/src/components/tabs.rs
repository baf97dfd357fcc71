//! Controls that select one of a few options.

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::platform::{focus, keys::key_name};

#[derive(Clone, PartialEq, Properties)]
pub struct OptionsProps {
    /// The accessible name of the group.
    pub label: AttrValue,
    pub options: Vec<String>,
    pub selected: usize,
    pub onselect: Callback<usize>,
}

/// The tabs of a panel. They are one tab stop, and the arrow keys, Home and End select among them.
#[component]
pub fn Tabs(props: &OptionsProps) -> Html {
    let tab = |(index, text): (usize, &String)| {
        let is_selected = index == props.selected;
        html! {
            <button type="button" role="tab" aria-selected={is_selected.to_string()} tabindex={(!is_selected).then_some("-1")}
                title={text.clone()} onclick={props.onselect.reform(move |_| index)}>
                <span class="truncate">{ text }</span>
            </button>
        }
    };
    html! {
        <div class="tabs tabs--panel" role="tablist" aria-label={&props.label} onkeydown={|event| _ = select_tab_by_key(&event)}>
            { for props.options.iter().enumerate().map(tab) }
        </div>
    }
}

/// Handles a key in a list of tabs. Returns `None` if the key has no effect.
pub fn select_tab_by_key(event: &KeyboardEvent) -> Option<()> {
    let tab =
        focus::target_element(event.target()).filter(|_| !event.alt_key() && !event.meta_key())?;
    let list = tab.parent_element()?;
    let (first, last) = (list.first_element_child()?, list.last_element_child()?);
    let next: HtmlElement = match key_name(event).as_str() {
        "ArrowRight" => tab.next_element_sibling().unwrap_or(first),
        "ArrowLeft" => tab.previous_element_sibling().unwrap_or(last),
        "Home" => first,
        "End" => last,
        _ => return None,
    }
    .unchecked_into();
    event.prevent_default();
    event.stop_propagation();
    next.click();
    next.focus().ok()
}

/// One setting with two to four values.
#[component]
pub fn Segmented(props: &OptionsProps) -> Html {
    let option = |(index, text): (usize, &String)| {
        html! {
            <button type="button" aria-pressed={(index == props.selected).to_string()}
                onclick={props.onselect.reform(move |_| index)}>{ text }</button>
        }
    };
    html! {
        <div class="segmented" role="group" aria-label={&props.label}>{ for props.options.iter().enumerate().map(option) }</div>
    }
}
