//! The keyboard map: single keys press the button that names them in `aria-keyshortcuts`.
//!
//! They act in a panel that has the focus and can be turned off; everywhere else letters go to the
//! prompt. Keys of one panel's objects (arrows, K, I, F, N on a member) belong to that panel; what
//! it has handled is left alone.

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlElement};
use yew::prelude::*;

use super::{
    browser,
    focus::{self, Keyboard, use_keyboard, walk},
    follow::{Follow, Thing},
    host::{Host, Session, Speed},
};
use session::Seek;

/// What a key asks for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shortcut {
    /// The button of that name in `aria-keyshortcuts`.
    Button(String),
    /// A tab of the inspector, from 0.
    Tab(u32),
    Prompt,
    /// A stop slower or faster.
    Speed(isize),
    /// A fork at the playhead.
    Fork,
}

/// Reads a key that no text field gets.
pub fn shortcut(key: &str, shift: bool) -> Option<Shortcut> {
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

/// Presses the first element of a selector.
fn press(document: &Document, selector: &str) -> Option<()> {
    let found = document.query_selector(selector).ok()??;
    found.dyn_into::<HtmlElement>().ok()?.click();
    Some(())
}

/// Does what a key asks for; nothing where its button doesn't show.
fn act(host: &Host, document: &Document, shortcut: Shortcut) -> Option<()> {
    match shortcut {
        Shortcut::Button(name) => press(document, &format!("[aria-keyshortcuts=\"{name}\"]")),
        Shortcut::Tab(nth) => {
            let tabs = document.query_selector_all(".inspector [role=tab]").ok()?;
            let tab = tabs.item(nth)?.dyn_into::<HtmlElement>().ok()?;
            tab.click();
            tab.focus().ok()
        }
        Shortcut::Prompt => {
            focus::write();
            Some(())
        }
        Shortcut::Speed(by) => {
            host.set_clock(|clock| {
                let stop = clock.speed.stop().saturating_add_signed(by);
                clock.speed = Speed::of_stop(stop);
            });
            Some(())
        }
        Shortcut::Fork => {
            host.fork();
            Some(())
        }
    }
}

/// Escape: what is open closes by itself; then the past is left, then what is followed.
fn escape(host: &Host, document: &Document, follow: &Follow) -> Option<()> {
    let open = document.query_selector(":popover-open, dialog[open]");
    if matches!(open, Ok(Some(_))) {
        return None;
    }
    if host.offer().is_some() {
        host.drop_offer();
    } else if host.read(Session::past) {
        host.seek(Seek::Now);
    } else if follow.thing != Thing::Nothing {
        follow.choose.emit(Thing::Nothing);
    } else {
        // One panel covers the others: they come back.
        return press(document, "[data-large=\"true\"] .places [data-large]");
    }
    Some(())
}

/// Whether an element is a text field, which gets every letter.
fn takes_text(element: &Element) -> bool {
    let chosen = element.get_attribute("type").unwrap_or_default();
    match element.tag_name().as_str() {
        "TEXTAREA" | "SELECT" => true,
        "INPUT" => !matches!(chosen.as_str(), "range" | "checkbox" | "radio" | "button"),
        _ => element.has_attribute("contenteditable"),
    }
}

/// Whether Space presses this element.
fn takes_space(element: &Element) -> bool {
    let pressed = "button, summary, a, input, [role=button], [role=tab], [role=menuitem]";
    element.matches(pressed).unwrap_or(false)
}

/// A key that writes something: it presses what has the focus, or is a shortcut of its panel; else
/// the prompt gets the focus, and with it the letter.
fn on_letter(
    host: &Host,
    keyboard: &Keyboard,
    letters: bool,
    shift: bool,
    target: &Element,
    key: &str,
) -> Option<()> {
    if key == " " && takes_space(target) {
        return None;
    }
    if letters && keyboard.in_panel(target, key) {
        return act(host, &browser::document()?, shortcut(key, shift)?);
    }
    focus::write();
    None
}

/// What a lecturer's clicker asks for: it has two keys, and they act wherever the focus is. In the
/// past each press forward takes one back; then the lesson goes on. No press too many stops time or
/// a line that is under way.
fn on_clicker(host: &Host, document: &Document, key: &str) -> Option<()> {
    document.query_selector("[data-lecture=true]").ok()??;
    let clock = host.clock();
    let waits = clock.flows() || clock.rests;
    let pressed: &[&str] = match key {
        "PageUp" => &["[aria-keyshortcuts=\",\"]"],
        "PageDown" if host.read(Session::past) => &["[aria-keyshortcuts=\".\"]"],
        "PageDown" if host.read(Session::busy) || clock.task.is_some() => &["[data-testid=run-on]"],
        "PageDown" => &[
            ".lesson [aria-current] .chip[data-ran=false]:not([aria-disabled])",
            ".lesson [data-state=done][aria-current] ~ li h3 button",
            "[aria-keyshortcuts=\".\"]",
        ][..if waits { 2 } else { 3 }],
        _ => return None,
    };
    // What has nothing to press is done, too.
    let _ = pressed.iter().find_map(|text| press(document, text));
    Some(())
}

/// Handles a key that nobody has handled yet.
fn on_key(
    host: &Host,
    follow: &Follow,
    keyboard: &Keyboard,
    letters: bool,
    event: &KeyboardEvent,
) -> Option<()> {
    if event.default_prevented() || event.is_composing() {
        return None;
    }
    let document = browser::document()?;
    let key = event.key();
    if key == "F6" {
        return walk::to_region(&document, event.shift_key());
    }
    if let Some(pressed) = on_clicker(host, &document, &key) {
        return Some(pressed);
    }
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let writes = takes_text(&target) || target.closest("[popover]").ok()?.is_some();
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        let pastes = !event.alt_key() && key.eq_ignore_ascii_case("v");
        if !writes && pastes && !focus::write_in_dialog() {
            focus::write();
        }
        return None;
    }
    match key.as_str() {
        "Escape" => escape(host, &document, follow),
        key if key.chars().count() > 1 => walk::to_stop(&document, key),
        // A field that was just hidden keeps the focus until the next frame.
        _ if takes_text(&target) && !walk::shows(&target) => {
            focus::write();
            None
        }
        _ if takes_text(&target) || (key == " " && takes_space(&target)) => None,
        _ if focus::write_in_dialog() || writes => None,
        key => on_letter(host, keyboard, letters, event.shift_key(), &target, key),
    }
}

/// Listens to the keyboard for as long as the page stands.
#[hook]
pub fn use_shortcuts(host: &Host, follow: &Follow, letters: bool) {
    let (host, follow, keyboard) = (host.clone(), follow.clone(), use_keyboard());
    use_effect_with((follow.thing.clone(), letters), move |_| {
        let listener = browser::window().map(|window| {
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&window, "keydown", options, move |event| {
                let event: &KeyboardEvent = event.unchecked_ref();
                if on_key(&host, &follow, &keyboard, letters, event).is_some() {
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
    fn keys_ask_for_what_the_dialog_lists() {
        let button = |name: &str| Some(Shortcut::Button(name.to_owned()));
        for (key, shift, asked) in [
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
            assert_eq!(shortcut(key, shift), asked, "{key} {shift}");
        }
    }
}
