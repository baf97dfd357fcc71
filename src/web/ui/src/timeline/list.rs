//! The branches as a list: each can be looked at and renamed, however narrow the axis is.

use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use super::{branches::name, events::AxisEvents};
use crate::{
    browser,
    i18n::Words,
    icon::{Glyph, icon},
};
use session::{Action, view::BranchLine};

/// The id that opens the list.
pub const ID: &str = "branches";
/// The field that renames.
const FIELD: &str = "branch-name";

/// The field gets the focus as soon as a branch is to be renamed, wherever that was asked for.
#[hook]
pub fn use_renaming(renaming: Option<usize>) {
    use_effect_with(renaming, |renaming| {
        if renaming.is_some() {
            let list = browser::document().and_then(|document| document.get_element_by_id(ID));
            if let Some(list) = list.and_then(|element| element.dyn_into::<HtmlElement>().ok()) {
                // It may be open already.
                drop(list.show_popover());
            }
            browser::focus_id(FIELD);
        }
    });
}

fn field(events: &AxisEvents, branch: &BranchLine, words: &'static Words) -> Html {
    let (events, from) = (events.clone(), branch.name.clone());
    let leave = events.rename.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" {
            let field: HtmlInputElement = event.target_unchecked_into();
            events.host.apply(Action::RenameBranch {
                from: from.clone(),
                to: field.value(),
            });
        }
        if matches!(event.key().as_str(), "Enter" | "Escape") {
            event.prevent_default();
            events.rename.emit(None);
        }
    });
    html! {
        <input id={FIELD} aria-label={words.timeline.branch_name} value={branch.name.clone()}
            maxlength="40" {onkeydown} onblur={move |_: FocusEvent| leave.emit(None)} />
    }
}

/// One branch.
fn item(events: &AxisEvents, nth: usize, branch: &BranchLine, words: &'static Words) -> Html {
    let look = {
        let (events, name) = (events.clone(), branch.name.clone());
        Callback::from(move |_: MouseEvent| events.host.switch(&name))
    };
    let rename = {
        let rename = events.rename.clone();
        Callback::from(move |_: MouseEvent| rename.emit(Some(nth)))
    };
    let on_f2 = {
        let rename = events.rename.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "F2" {
                rename.emit(Some(nth));
            }
        })
    };
    let looked = nth == events.look.borrow().view.branch;
    let label = (words.timeline.rename)(&branch.name);
    html! {
        <>
            <button type="button" aria-pressed={looked.to_string()} onclick={look}
                onkeydown={on_f2}>
                <i class="dot" />{ name(branch, words) }
            </button>
            <button type="button" class="button" data-kind="quiet" data-shape="square"
                aria-label={label.clone()} title={label} aria-description="" onclick={rename}>
                { icon(Glyph::Pen) }
            </button>
        </>
    }
}

pub fn list(events: &AxisEvents, renaming: Option<usize>, words: &'static Words) -> Html {
    let view = events.look.borrow().view.clone();
    let rows = view.branches.iter().enumerate().map(|(nth, branch)| {
        html! {
            <li key={nth}>
                if renaming == Some(nth) {
                    { field(events, branch, words) }
                } else {
                    { item(events, nth, branch, words) }
                }
            </li>
        }
    });
    html! {
        <div class="beside branch-list" id={ID} popover="auto" role="dialog"
            aria-label={words.timeline.branches}>
            <ul>{ for rows }</ul>
        </div>
    }
}
