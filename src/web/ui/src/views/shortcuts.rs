//! Global keyboard shortcuts. Most are single keys that send a [`UiCommand`].
//!
//! Single-key shortcuts work only while a panel has the focus, and the user can turn them off.
//! Otherwise, typed characters go to the prompt. A panel handles the keys for its own objects (the
//! arrows, or K, I, F and N on a member), and this module ignores events that a panel has handled.

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Document, Element};
use yew::prelude::*;

use session::Seek;
use ui_base::{
    command::{LayoutCommand, UiCommand},
    platform::{
        browser,
        focus::{self, FocusTracker, navigation, use_focus_tracker},
        keys::{IME_KEY, key_name},
    },
};
use ui_features::{presentation, screens::lecture};
use ui_host::host::{Host, Session};

/// Handles Escape. An open popover or dialog is left to close itself. Otherwise, the first
/// applicable action is taken: leave an explanation, discard an action that was attempted in the past, return to the
/// present, clear the selection, or show all panels again.
fn on_escape(host: &Host, document: &Document) -> Option<()> {
    let open = document.query_selector(":popover-open, dialog[open]");
    if matches!(open, Ok(Some(_))) {
        return None;
    }
    if host.try_dispatch(UiCommand::LeaveExplanation) {
        return Some(());
    }
    if host.deferred_action().is_some() {
        host.discard_deferred_action();
    } else if host.read(Session::is_in_past) {
        host.seek(Seek::Now);
    } else if !host.try_dispatch(UiCommand::LeaveFuture)
        && !host.try_dispatch(UiCommand::Select(None))
    {
        return host
            .try_dispatch(LayoutCommand::ShowAll.into())
            .then_some(());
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
        return host
            .try_dispatch(UiCommand::from_key(key, shift)?)
            .then_some(());
    }
    host.dispatch(UiCommand::FocusPrompt);
    None
}

/// Handles a `keydown` event that no other handler has consumed. Returns `Some` if the browser's
/// default action should be prevented.
fn handle_global_keydown(
    host: &Host,
    keyboard: &FocusTracker,
    shortcuts_enabled: bool,
    event: &KeyboardEvent,
) -> Option<()> {
    let key = key_name(event);
    if event.default_prevented() || key == IME_KEY {
        return None;
    }
    let document = browser::document()?;
    if key == "F6" {
        return navigation::focus_adjacent_region(&document, event.shift_key());
    }
    let target = event.target()?.dyn_into::<Element>().ok()?;
    if presentation::clicker_direction(host, &key, &target)
        .is_some_and(|direction| lecture::press_clicker(host, direction))
    {
        return Some(());
    }
    let keeps_input = is_text_field(&target) || target.closest("[popover]").ok()?.is_some();
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        let is_paste = !event.alt_key() && key.eq_ignore_ascii_case("v");
        if !keeps_input && is_paste && !focus::focus_dialog_field() {
            host.dispatch(UiCommand::FocusPrompt);
        }
        return None;
    }
    match key.as_str() {
        "Escape" => on_escape(host, &document),
        key if key.chars().count() > 1 => navigation::focus_adjacent_control(&document, key),
        // A field that was just hidden keeps the focus until the next frame.
        _ if is_text_field(&target) && !navigation::is_visible(&target) => {
            host.dispatch(UiCommand::FocusPrompt);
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
pub fn use_shortcuts(host: &Host, shortcuts_enabled: bool) {
    let (host, keyboard) = (host.clone(), use_focus_tracker());
    use_effect_with(shortcuts_enabled, move |_| {
        let listener = browser::window().map(|window| {
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&window, "keydown", options, move |event| {
                let event: &KeyboardEvent = event.unchecked_ref();
                if handle_global_keydown(&host, &keyboard, shortcuts_enabled, event).is_some() {
                    event.prevent_default();
                }
            })
        });
        move || drop(listener)
    });
}
