//! Detects the on-screen keyboard, so that the terminal or the Go editor can have the rest of the screen.
//!
//! A media query is not enough, because iOS shrinks only the visual viewport. `:focus-within` is not
//! enough either: it changes in the middle of a tap, which would move the button being tapped.

use std::{cell::Cell, rc::Rc};

use gloo::events::EventListener;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{EventTarget, HtmlElement, js_sys::Reflect};
use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use ui_base::{
    command::{LayoutCommand, Typing},
    i18n::Strings,
    platform::browser,
};
use ui_host::host::Host;

/// A viewport that has shrunk to this fraction of its height has a keyboard below it.
const SHRUNK_FRACTION: f64 = 0.75;
/// A viewport lower than this has room for one panel, whatever its earlier height was.
const LOW_HEIGHT_PX: f64 = 500.0;

pub(crate) fn is_touch_screen() -> bool {
    browser::matches_media("(pointer: coarse)")
}

/// Reports what the keyboard types into, for as long as the component is mounted.
#[hook]
pub(crate) fn use_keyboard_tracking(host: &Host) {
    let host = host.clone();
    use_effect_with((), move |()| {
        let listeners = listen(&host);
        move || {
            if listeners.is_some() {
                report(&host, None);
            }
        }
    });
}

/// The frame reads the layout, and `style/keyboard.css` the root element's `data-typing`.
fn report(host: &Host, typing: Option<Typing>) {
    let panel = match typing {
        Some(Typing::Code) => "editor",
        Some(Typing::Command) => "terminal",
        None => "",
    };
    browser::set_root_attribute("data-typing", panel);
    host.dispatch(LayoutCommand::ReportTyping(typing));
}

fn listen(host: &Host) -> Option<[EventListener; 5]> {
    let window = browser::window().filter(|_| is_touch_screen() && !browser::is_in_iframe())?;
    let viewport: EventTarget = Reflect::get(&window, &"visualViewport".into())
        .ok()?
        .dyn_into()
        .ok()?;
    let full_size = Rc::new(Cell::default());
    update(host, &viewport, &full_size);
    let on = |target: &EventTarget, name: &'static str| {
        let (host, viewport, full_size) = (host.clone(), viewport.clone(), full_size.clone());
        EventListener::new(target, name, move |_| {
            _ = update(&host, &viewport, &full_size);
        })
    };
    // An editor that is still loading gets the focus after the tap.
    let on_editor_focus = {
        let (host, viewport, full_size) = (host.clone(), viewport.clone(), full_size.clone());
        EventListener::new(&window, "focusin", move |_| {
            if browser::element_exists(".code-editor:focus") {
                update(&host, &viewport, &full_size);
            }
        })
    };
    Some([
        on_editor_focus,
        on(&viewport, "resize"),
        on(&viewport, "scroll"),
        on(&window, "click"),
        on(&window, "input"),
    ])
}

/// `full_size` holds the page's width, and the greatest height that was seen at that width.
fn update(host: &Host, viewport: &JsValue, full_size: &Cell<(i32, f64)>) -> Option<()> {
    let number = |name: &str| Reflect::get(viewport, &name.into()).ok()?.as_f64();
    let root: HtmlElement = browser::document()?.document_element()?.unchecked_into();
    let (width, height) = (root.client_width(), number("height")? * number("scale")?);
    if width != full_size.get().0 || height > full_size.get().1 {
        full_size.set((width, height));
    }
    let is_open = height < LOW_HEIGHT_PX.max(full_size.get().1 * SHRUNK_FRACTION);
    let typing = if is_open && browser::element_exists(".gopher .code-editor:focus") {
        Some(Typing::Code)
    } else if is_open
        && browser::element_exists(".terminal :is(textarea, input, .code-editor):focus")
    {
        Some(Typing::Command)
    } else {
        None
    };
    report(host, typing);
    for (property, name) in [
        ("--visible-top", "offsetTop"),
        ("--visible-height", "height"),
    ] {
        let pixels = number(name)? as i32;
        root.style()
            .set_property(property, &format!("{pixels}px"))
            .ok()?;
    }
    Some(())
}

/// Closes the on-screen keyboard. In Safari, a tap on a button does not do that by itself.
pub(crate) fn close() {
    if let Some(field) = browser::document().and_then(|document| document.active_element()) {
        drop(field.unchecked_into::<HtmlElement>().blur());
    }
}

/// Renders the button that closes the keyboard. It is visible only while the keyboard is open.
pub(crate) fn render_done_button(strings: &Strings) -> Html {
    html! { <button class="button typing-done" type="button" onclick={|_| close()}>{ strings.terminal().done_typing }</button> }
}
