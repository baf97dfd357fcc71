//! Global keyboard shortcuts. Most are single keys that click the button whose `aria-keyshortcuts`
//! names them.
//!
//! Single-key shortcuts work only while a panel has the focus, and the user can turn them off.
//! Otherwise, typed characters go to the prompt. A panel handles the keys for its own objects (the
//! arrows, or K, I, F and N on a member), and this module ignores events that a panel has handled.

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlElement};
use yew::prelude::*;

use crate::{
    features::presentation,
    follow::{SharedSelection, TraceTarget},
    host::{Host, Session, Speed},
    platform::{
        browser,
        focus::{self, FocusTracker, navigation, use_focus_tracker},
    },
};
use session::Seek;

/// The action that a keyboard shortcut triggers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shortcut {
    /// Clicks the button whose `aria-keyshortcuts` attribute has this value.
    Button(String),
    /// Selects the inspector tab with this 0-based index.
    Tab(u32),
    Prompt,
    /// Changes the simulation speed by this many steps. Negative values slow it down.
    Speed(isize),
    /// Forks the session at the playhead.
    Fork,
}

/// Returns the shortcut for a key pressed outside a text field, or `None` if the key has none.
pub fn parse_shortcut(key: &str, shift: bool) -> Option<Shortcut> {
    let upper = key.to_ascii_uppercase();
    Some(match (upper.as_str(), shift) {
        ("`", _) => Shortcut::Prompt,
        ("[", _) => Shortcut::Speed(-1),
        ("]", _) => Shortcut::Speed(1),
        ("F", true) => Shortcut::Fork,
        (" ", false) => Shortcut::Button("Space".to_owned()),
        ("." | "," | "?", _) | ("C" | "E" | "H" | "L" | "S" | "X", false) => {
            Shortcut::Button(upper)
        }
        ("C" | "E" | "L", true) => Shortcut::Button(format!("Shift+{upper}")),
        (digit, _) if digit != "0" && digit.parse::<u8>().is_ok_and(|digit| digit < 10) => {
            Shortcut::Tab(digit.parse::<u32>().ok()? - 1)
        }
        (_, _) => return None,
    })
}

/// Clicks the first element that matches a selector. Returns `None` if there is no match.
fn click_first_match(document: &Document, selector: &str) -> Option<()> {
    let found = document.query_selector(selector).ok()??;
    found.dyn_into::<HtmlElement>().ok()?.click();
    Some(())
}

/// Performs a shortcut's action. Returns `None` if its button or tab does not exist.
fn run_shortcut(host: &Host, document: &Document, shortcut: Shortcut) -> Option<()> {
    match shortcut {
        Shortcut::Button(name) => {
            click_first_match(document, &format!("[aria-keyshortcuts=\"{name}\"]"))
        }
        Shortcut::Tab(index) => {
            let tabs = document.query_selector_all(".inspector [role=tab]").ok()?;
            let tab = tabs.item(index)?.dyn_into::<HtmlElement>().ok()?;
            tab.click();
            tab.focus().ok()
        }
        Shortcut::Prompt => {
            focus::reveal_and_focus_prompt();
            Some(())
        }
        Shortcut::Speed(by) => {
            host.set_clock(|clock| {
                let stop = clock.speed.slider_stop().saturating_add_signed(by);
                clock.speed = Speed::from_slider_stop(stop);
            });
            Some(())
        }
        Shortcut::Fork => {
            host.fork();
            Some(())
        }
    }
}

/// Handles Escape. An open popover or dialog is left to close itself. Otherwise, the first
/// applicable action is taken: discard an action that was attempted in the past, return to the
/// present, clear the selection, or restore a maximized panel.
fn on_escape(host: &Host, document: &Document, follow: &SharedSelection) -> Option<()> {
    let open = document.query_selector(":popover-open, dialog[open]");
    if matches!(open, Ok(Some(_))) {
        return None;
    }
    if host.deferred_action().is_some() {
        host.discard_deferred_action();
    } else if host.read(Session::is_in_past) {
        host.seek(Seek::Now);
    } else if follow.selected != TraceTarget::Nothing {
        follow.select.emit(TraceTarget::Nothing);
    } else {
        // If one panel is maximized, restore the others.
        return click_first_match(document, "[data-large=\"true\"] .places [data-large]");
    }
    Some(())
}

/// Returns whether an element consumes typed characters, as text inputs and dropdowns do.
fn is_text_field(element: &Element) -> bool {
    let input_type = element.get_attribute("type").unwrap_or_default();
    match element.tag_name().as_str() {
        "TEXTAREA" | "SELECT" => true,
        "INPUT" => !matches!(
            input_type.as_str(),
            "range" | "checkbox" | "radio" | "button"
        ),
        _ => element.has_attribute("contenteditable"),
    }
}

/// Returns whether pressing Space activates the element.
fn is_activated_by_space(element: &Element) -> bool {
    let selector = "button, summary, a, input, [role=button], [role=tab], [role=menuitem]";
    element.matches(selector).unwrap_or(false)
}

/// Handles a printable key outside a text field. Space is left to a focused button, and keys in a
/// focused panel are shortcuts. Any other key moves the focus to the prompt, which then receives
/// the character.
fn on_character_key(
    host: &Host,
    keyboard: &FocusTracker,
    shortcuts_enabled: bool,
    shift: bool,
    target: &Element,
    key: &str,
) -> Option<()> {
    if key == " " && is_activated_by_space(target) {
        return None;
    }
    if shortcuts_enabled && keyboard.is_panel_shortcut(target, key) {
        return run_shortcut(host, &browser::document()?, parse_shortcut(key, shift)?);
    }
    focus::reveal_and_focus_prompt();
    None
}

/// Handles a `keydown` event that no other handler has consumed. Returns `Some` if the browser's
/// default action should be prevented.
fn handle_global_keydown(
    host: &Host,
    follow: &SharedSelection,
    keyboard: &FocusTracker,
    shortcuts_enabled: bool,
    event: &KeyboardEvent,
) -> Option<()> {
    if event.default_prevented() || event.is_composing() {
        return None;
    }
    let document = browser::document()?;
    let key = event.key();
    if key == "F6" {
        return navigation::focus_adjacent_region(&document, event.shift_key());
    }
    let target = event.target()?.dyn_into::<Element>().ok()?;
    if let Some(handled) = presentation::on_clicker_key(&key, &target) {
        return Some(handled);
    }
    let keeps_input = is_text_field(&target) || target.closest("[popover]").ok()?.is_some();
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        let is_paste = !event.alt_key() && key.eq_ignore_ascii_case("v");
        if !keeps_input && is_paste && !focus::focus_dialog_field() {
            focus::reveal_and_focus_prompt();
        }
        return None;
    }
    match key.as_str() {
        "Escape" => on_escape(host, &document, follow),
        key if key.chars().count() > 1 => navigation::focus_adjacent_control(&document, key),
        // A field that was just hidden keeps the focus until the next frame.
        _ if is_text_field(&target) && !navigation::is_visible(&target) => {
            focus::reveal_and_focus_prompt();
            None
        }
        _ if is_text_field(&target) || (key == " " && is_activated_by_space(&target)) => None,
        _ if focus::focus_dialog_field() || keeps_input => None,
        key => on_character_key(
            host,
            keyboard,
            shortcuts_enabled,
            event.shift_key(),
            &target,
            key,
        ),
    }
}

/// Installs the global keyboard handler for as long as the component is mounted.
/// `shortcuts_enabled` enables the single-key shortcuts.
#[hook]
pub fn use_shortcuts(host: &Host, follow: &SharedSelection, shortcuts_enabled: bool) {
    let (host, follow, keyboard) = (host.clone(), follow.clone(), use_focus_tracker());
    use_effect_with((follow.selected.clone(), shortcuts_enabled), move |_| {
        let listener = browser::window().map(|window| {
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&window, "keydown", options, move |event| {
                let event: &KeyboardEvent = event.unchecked_ref();
                if handle_global_keydown(&host, &follow, &keyboard, shortcuts_enabled, event)
                    .is_some()
                {
                    event.prevent_default();
                }
            })
        });
        move || drop(listener)
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_map_to_the_documented_shortcuts() {
        let button = |name: &str| Some(Shortcut::Button(name.to_owned()));
        for (key, shift, expected) in [
            (" ", false, button("Space")),
            (".", false, button(".")),
            ("?", true, button("?")),
            ("c", false, button("C")),
            ("C", false, button("C")),
            ("L", true, button("Shift+L")),
            ("F", true, Some(Shortcut::Fork)),
            ("f", false, None),
            ("8", false, Some(Shortcut::Tab(7))),
            ("0", false, None),
            ("[", false, Some(Shortcut::Speed(-1))),
            ("q", false, None),
            ("Enter", false, None),
        ] {
            assert_eq!(parse_shortcut(key, shift), expected, "{key} {shift}");
        }
    }
}
