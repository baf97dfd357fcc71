//! What all menus of the stage are made of: items, rows of small ones, and the keys between them.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::{
    open::{Act, Menu},
    popover::Popover,
};
use crate::focus::walk::shows;

/// One thing to press.
#[derive(Clone, Debug, Default)]
pub struct Item {
    /// Its name in markup.
    pub deed: &'static str,
    /// What it says.
    pub label: String,
    /// Its accessible name, where that says more than the label.
    pub name: Option<String>,
    /// The key that does the same to the thing itself, without a menu.
    pub key: &'static str,
    /// Why it can't be pressed now.
    pub refused: Option<&'static str>,
    /// Whether it is what is in force.
    pub checked: Option<bool>,
}

/// An item that does `act`.
pub fn item(menu: &Menu<'_>, item: Item, act: Act) -> Html {
    let onclick = {
        let (on_act, possible) = (menu.on_act.clone(), item.refused.is_none());
        Callback::from(move |_: MouseEvent| {
            if possible {
                on_act.emit(act.clone());
            }
        })
    };
    let role = item.checked.map_or("menuitem", |_| "menuitemradio");
    html! {
        <button type="button" {role} tabindex="-1" data-deed={item.deed} data-key={item.key}
            aria-keyshortcuts={(!item.key.is_empty()).then_some(item.key)}
            aria-label={item.name} aria-checked={item.checked.map(|checked| checked.to_string())}
            aria-disabled={item.refused.is_some().to_string()} {onclick}>
            <span>{ item.label }</span>
            if let Some(why) = item.refused {
                <small>{ why }</small>
            } else if !item.key.is_empty() {
                <kbd aria-hidden="true">{ if item.key == "Delete" { "⌫" } else { item.key } }</kbd>
            }
        </button>
    }
}

/// A row: its label, then small items.
pub fn row(label: &str, small: Vec<Html>) -> Html {
    html! {
        <div class="menu-row" role="group" aria-label={label.to_owned()}>
            <span aria-hidden="true">{ label }</span>
            { for small }
        </div>
    }
}

/// Names and values. They stand in a menu, where a list of terms has no place.
pub fn facts(facts: Vec<(&'static str, String)>, wide: bool) -> Html {
    let facts = facts.into_iter().map(|(name, value)| {
        html! { <><span>{ name }</span><b>{ value }</b></> }
    });
    html! { <div class={classes!("menu-facts", wide.then_some("wide"))}>{ for facts }</div> }
}

/// Whether a letter means an item: it begins its label, or is its key.
fn means(item: &HtmlElement, letter: &str) -> bool {
    let label = item.text_content().unwrap_or_default().to_lowercase();
    let key = item.get_attribute("data-key").unwrap_or_default();
    label.trim_start().starts_with(&letter.to_lowercase()) || key.eq_ignore_ascii_case(letter)
}

/// Moves the focus among the items of the menu that an event comes from; a letter leads to the next
/// one that it means. Only Delete, which nobody presses to get around, does at once what it says.
pub fn walk(event: &KeyboardEvent) -> Option<()> {
    let menu = event
        .target()?
        .dyn_into::<Element>()
        .ok()?
        .closest("[role=menu]")
        .ok()??;
    let all = menu.query_selector_all("[role^=menuitem]").ok()?;
    let all = (0..all.length()).filter_map(|nth| all.get(nth)?.dyn_into::<HtmlElement>().ok());
    // Some show on telephones only.
    let items: Vec<_> = all.filter(|item| shows(item)).collect();
    let count = items.len();
    let active = menu.owner_document()?.active_element();
    let at = items.iter().position(|item| active.as_ref() == Some(item));
    let next = match event.key().as_str() {
        "ArrowDown" | "ArrowRight" => at.map_or(0, |nth| (nth + 1) % count),
        "ArrowUp" | "ArrowLeft" => at.map_or(count - 1, |nth| (nth + count - 1) % count),
        "Home" => 0,
        "End" => count - 1,
        _ if event.ctrl_key() || event.meta_key() || event.alt_key() => return None,
        "Delete" | "Backspace" => {
            let deletes = |element: &HtmlElement| {
                element.get_attribute("data-key").as_deref() == Some("Delete")
            };
            let pressed = items.iter().find(|item| deletes(item))?;
            event.prevent_default();
            event.stop_propagation();
            pressed.click();
            return Some(());
        }
        letter if letter.chars().count() == 1 && !letter.trim().is_empty() => {
            event.stop_propagation();
            let from = at.map_or(0, |nth| nth + 1);
            let mut all = (0..count).map(|nth| (from + nth) % count);
            all.find(|nth| items.get(*nth).is_some_and(|item| means(item, letter)))?
        }
        _ => return None,
    };
    event.prevent_default();
    items.get(next)?.focus().ok()
}

/// The menu around its items.
pub fn menu(menu: &Menu<'_>, label: String, children: Html) -> Html {
    popover(menu, "menu", label, children)
}

/// A popover beside the open object; Escape, Tab or a press elsewhere closes it.
pub fn popover(menu: &Menu<'_>, role: &'static str, label: String, children: Html) -> Html {
    let onkeydown = Callback::from(|event: KeyboardEvent| {
        // Other keys have no meaning here.
        let _ = walk(&event);
    });
    let open = menu.open;
    let on_close = menu.on_act.reform(|()| Act::Close);
    html! {
        <Popover key={open.key()} drawing={menu.stage.clone()} object={open.object()}
            others=".member-hit, .member-label, .wall path"
            {role} {label} {on_close} {onkeydown} {children} />
    }
}
