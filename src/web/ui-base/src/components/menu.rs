//! A menu, its items and its keyboard navigation.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::control::{Control, Target};
use crate::platform::{
    focus::{self, navigation::is_visible},
    keys::key_name,
};

#[derive(Clone, PartialEq, Properties)]
pub struct MenuProps {
    /// The ID that a [`Target::Menu`] names. Without one, the menu is always shown, in place.
    #[prop_or_default]
    pub id: Option<&'static str>,
    pub label: &'static str,
    pub children: Html,
}

/// A click on a plain item closes the menu, unless its handler calls `prevent_default`.
#[component]
pub fn Menu(props: &MenuProps) -> Html {
    html! {
        <div class="menu" id={props.id} popover={props.id.map(|_| "auto")} role="menu" aria-label={props.label}
            onkeydown={|event| _ = handle_menu_key(&event)} onclick={|event| _ = close_after_click(&event)}>
            { props.children.clone() }
        </div>
    }
}

/// Stores the position of a menu's button in CSS variables of their common parent. The oldest supported browsers
/// lack anchor positioning.
#[expect(clippy::needless_pass_by_value, reason = "it is a click handler")]
pub fn anchor_menu(event: MouseEvent) {
    let button =
        focus::target_element(event.target()).and_then(|target| focus::closest(&target, "button"));
    let Some(parent) = button.and_then(|button| button.parent_element()) else {
        return;
    };
    let area = parent.get_bounding_client_rect();
    for (side, position) in [
        ("left", area.left()),
        ("right", area.right()),
        ("bottom", area.bottom()),
    ] {
        let style = parent.unchecked_ref::<HtmlElement>().style();
        drop(style.set_property(
            &format!("--anchor-{side}"),
            &format!("{}px", position as i32),
        ));
    }
}

fn close_after_click(event: &MouseEvent) -> Option<()> {
    let target = focus::target_element(event.target()).filter(|_| !event.default_prevented())?;
    let menu = focus::closest(
        &focus::closest(&target, "[role=menuitem]")?,
        ":popover-open",
    )?;
    menu.unchecked_ref::<HtmlElement>().hide_popover().ok()
}

#[derive(Clone, PartialEq, Properties)]
pub struct MenuItemProps {
    #[prop_or_default]
    pub target: Target,
    #[prop_or_default]
    pub onclick: Option<Callback<MouseEvent>>,
    #[prop_or_default]
    pub note: Option<&'static str>,
    #[prop_or_default]
    pub shortcut: Option<AttrValue>,
    /// Makes the item a checkbox.
    #[prop_or_default]
    pub is_checked: Option<bool>,
    /// The `data-act` attribute, by which scripts and tests find the control.
    #[prop_or_default]
    pub act: Option<AttrValue>,
    pub children: Html,
}

#[component]
pub fn MenuItem(props: &MenuItemProps) -> Html {
    let props = props.clone();
    Control {
        class: classes!("menu__item"),
        menu_role: Some(props.is_checked.map_or("menuitem", |_| "menuitemcheckbox")),
        target: props.target,
        onclick: props.onclick,
        shortcut: props.shortcut.clone(),
        is_checked: props.is_checked,
        act: props.act,
        ..Control::default()
    }
    .render(html! {
        <>
            <span>{ props.children }</span>
            if let Some(note) = props.note { <small class="text-caption">{ note }</small> }
            if let Some(key) = props.shortcut { <kbd aria-hidden="true">{ key }</kbd> }
        </>
    })
}

/// Returns whether a typed character is the first letter of an item's label or is its shortcut,
/// ignoring case.
fn matches_typeahead(item: &HtmlElement, typed: &str) -> bool {
    let label = item.text_content().unwrap_or_default().to_lowercase();
    let key = item.get_attribute("data-key").unwrap_or_default();
    label.trim_start().starts_with(&typed.to_lowercase()) || key.eq_ignore_ascii_case(typed)
}

/// Handles a key press in a menu. Arrows, Home and End move the focus, and a character moves it to
/// the next matching item. Delete and Backspace immediately activate the item whose shortcut is
/// Delete, since nobody uses them to navigate. Returns `None` if the key has no effect.
pub fn handle_menu_key(event: &KeyboardEvent) -> Option<()> {
    let menu = event
        .target()?
        .dyn_into::<Element>()
        .ok()?
        .closest("[role=menu]")
        .ok()??;
    let all = menu.query_selector_all("[role^=menuitem]").ok()?;
    let all = (0..all.length()).filter_map(|index| all.get(index)?.dyn_into::<HtmlElement>().ok());
    let items: Vec<_> = all.filter(|item| is_visible(item)).collect();
    let count = items.len();
    let active = menu.owner_document()?.active_element();
    let current = items.iter().position(|item| active.as_ref() == Some(item));
    let next = match key_name(event).as_str() {
        "ArrowDown" | "ArrowRight" => current.map_or(0, |index| (index + 1) % count),
        "ArrowUp" | "ArrowLeft" => current.map_or(count - 1, |index| (index + count - 1) % count),
        "Home" => 0,
        "End" => count - 1,
        _ if event.ctrl_key() || event.meta_key() || event.alt_key() => return None,
        "Delete" | "Backspace" => {
            let is_delete_item = |element: &HtmlElement| {
                element.get_attribute("data-key").as_deref() == Some("Delete")
            };
            let delete_item = items.iter().find(|item| is_delete_item(item))?;
            event.prevent_default();
            event.stop_propagation();
            delete_item.click();
            return Some(());
        }
        typed if typed.chars().count() == 1 && !typed.trim().is_empty() => {
            event.stop_propagation();
            let from = current.map_or(0, |index| index + 1);
            let mut all = (0..count).map(|index| (from + index) % count);
            all.find(|index| {
                items
                    .get(*index)
                    .is_some_and(|item| matches_typeahead(item, typed))
            })?
        }
        _ => return None,
    };
    event.prevent_default();
    items.get(next)?.focus().ok()
}
