//! The building blocks of the cluster diagram's menus: items, and rows of compact items.

use yew::prelude::*;

use super::overlay::{MenuContext, StageAction};
use ui_base::{components::handle_menu_key, drawing::popover::Popover, platform::keys::key_name};

/// A clickable item in a menu of the cluster diagram.
#[derive(Clone, Debug, Default)]
pub struct MenuItem {
    /// The identifier of the item's action, which is rendered as the `data-deed` attribute.
    pub action_id: &'static str,
    /// The visible text.
    pub label: String,
    /// The accessible name, if the visible text is not descriptive enough.
    pub aria_label: Option<String>,
    /// The keyboard shortcut shown on the item, or an empty string if there is none.
    pub shortcut: &'static str,
    /// The reason why the item is disabled, or `None` if it is enabled.
    pub disabled_reason: Option<&'static str>,
    /// Whether a radio item is selected, or `None` for a plain item.
    pub checked: Option<bool>,
}

/// Renders a menu item that performs `action` when clicked, unless it is disabled.
pub fn render_menu_item(menu: &MenuContext<'_>, item: MenuItem, action: StageAction) -> Html {
    let onclick = {
        let (on_action, is_enabled) = (menu.on_action.clone(), item.disabled_reason.is_none());
        Callback::from(move |_: MouseEvent| {
            if is_enabled {
                on_action.emit(action.clone());
            }
        })
    };
    let role = item.checked.map_or("menuitem", |_| "menuitemradio");
    html! {
        <button type="button" class="menu__item" {role} tabindex="-1" data-deed={item.action_id} data-key={item.shortcut}
            aria-keyshortcuts={(!item.shortcut.is_empty()).then_some(item.shortcut)}
            aria-label={item.aria_label} aria-checked={item.checked.map(|checked| checked.to_string())}
            aria-disabled={item.disabled_reason.is_some().to_string()} {onclick}>
            <span>{ item.label }</span>
            if let Some(reason) = item.disabled_reason {
                <small>{ reason }</small>
            } else if !item.shortcut.is_empty() {
                <kbd aria-hidden="true">{ if item.shortcut == "Delete" { "⌫" } else { item.shortcut } }</kbd>
            }
        </button>
    }
}

/// Renders a labeled row of compact menu items.
pub fn render_menu_row(label: &str, items: Vec<Html>) -> Html {
    html! {
        <div class="menu-row" role="group" aria-label={label.to_owned()}>
            <span aria-hidden="true">{ label }</span>
            { for items }
        </div>
    }
}

/// Renders name-value pairs. It uses plain elements, because an ARIA menu cannot contain a
/// description list.
pub fn render_menu_fields(fields: Vec<(&'static str, String)>, wide: bool) -> Html {
    let fields = fields.into_iter().map(|(name, value)| {
        html! { <><span>{ name }</span><b>{ value }</b></> }
    });
    html! { <div class={classes!("menu-facts", wide.then_some("wide"))}>{ for fields }</div> }
}

/// Renders `children` in a popover with the ARIA role `menu`.
pub fn render_menu(menu: &MenuContext<'_>, label: String, children: Html) -> Html {
    render_menu_popover(menu, "menu", label, children)
}

/// Renders a popover next to the object whose menu is open. Escape, a click outside or tabbing out
/// closes the popover.
pub fn render_menu_popover(
    menu: &MenuContext<'_>,
    role: &'static str,
    label: String,
    children: Html,
) -> Html {
    let onkeydown = Callback::from(|event: KeyboardEvent| {
        // Unhandled keys are ignored.
        let _ = handle_menu_key(&event);
    });
    let open = menu.open;
    let on_close = menu.on_action.reform(|()| StageAction::Close);
    html! {
        <Popover key={open.element_key()} drawing={menu.stage.clone()} object={open.anchor_selector()}
            others=".learn-member, .learn-below, .learn-cut"
            {role} {label} {on_close} {onkeydown} {children} />
    }
}

/// Returns a key handler that lets Enter and Space press an SVG button.
pub fn press_with_keys(on_press: Callback<()>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        if matches!(key_name(&event).as_str(), "Enter" | " ") {
            event.prevent_default();
            event.stop_propagation();
            on_press.emit(());
        }
    })
}
