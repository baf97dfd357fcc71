//! Where the keyboard is: decided here alone, whatever was pressed.
//!
//! * A click of the mouse on a button leaves the keyboard with the prompt: the button is done.
//! * A menu or a dialog takes it while it is open, and gives it back.
//! * What had it and is gone leaves it to its neighbour, else to the prompt; never to nothing.
//! * A finger raises no keyboard on the screen, and in a frame the page takes nothing by itself.
//!
//! [`walk`] is the way by keys: F6 between the regions, arrows within one.

pub mod walk;

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, EventTarget, HtmlElement};
use yew::prelude::*;

use super::browser;

/// The panels: single letters mean something in the one that has the focus.
pub const PANELS: &str = ".bar, .lesson, .panel.cluster, .panel.inspector, .timeline";
/// What a click of the mouse is done with. Marks and dots keep the focus: arrows walk from there.
const DONE: &str = "button, summary, a[href], .scene, [data-explains]";
/// In a room nobody types while they point: a click on the cluster's ground gives it the keys.
const GROUND: &str = "[data-lecture=true] .scene";
/// What lies on that ground.
const ON_GROUND: &str = ".member, .message, .link, .wall, .client";
/// What keeps the focus while it is open.
const DIALOG: &str = "[popover]";
/// What it begins with.
const FIRST: &str = "input, button:not([aria-disabled=true])";
/// What lies over the page until it is closed.
const OPEN: &str = ".map:popover-open";
/// What one writes in there.
const OWN_FIELD: &str = "input[type=text]:not([readonly]), textarea";
/// Where commands are written.
const FIELD: &str = ".prompt textarea";

/// What the visitor used last. It stands at the page's root, where every part can ask for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum InputDevice {
    Mouse,
    Touch,
    Keys,
}

impl InputDevice {
    fn last() -> Option<Self> {
        let root = browser::document()?.document_element()?;
        Some(match root.get_attribute("data-device")?.as_str() {
            "mouse" => Self::Mouse,
            "touch" => Self::Touch,
            _ => Self::Keys,
        })
    }

    fn keep(self) {
        let root = browser::document().and_then(|document| document.document_element());
        if let Some(root) = root {
            let word = match self {
                Self::Mouse => "mouse",
                Self::Touch => "touch",
                Self::Keys => "keys",
            };
            browser::put_attribute(&root, "data-device", word);
        }
    }
}

/// Whether the visitor used a finger last.
pub fn touched() -> bool {
    InputDevice::last() == Some(InputDevice::Touch)
}

/// Whether the page may take the focus: in a frame only while the visitor is in it.
fn awake() -> bool {
    !browser::framed()
        || browser::document().is_some_and(|document| document.has_focus().unwrap_or(false))
}

/// Gives the focus to an element and leaves everything where it is on the screen.
pub fn give(element: &Element) {
    if awake() {
        // Drawn elements have the method, too.
        browser::call(element, "focus", &browser::object("preventScroll"));
    }
}

/// Gives the keyboard to a prompt; a finger does so by touching it.
pub fn write_at(field: &Element) {
    if !touched() {
        give(field);
    }
}

/// Gives the keyboard to the prompt of the chosen shell.
pub fn prompt() {
    prompt_near(None);
}

/// The chosen shell's field. While its neighbour closes, the only one there isn't yet named so.
fn chosen_field() -> Option<Element> {
    let document = browser::document()?;
    let any = || document.query_selector(FIELD).ok().flatten();
    document.get_element_by_id("command").or_else(any)
}

/// The same; where two shells show, to that of the half that an element is in.
fn prompt_near(element: Option<&Element>) {
    let half = element.and_then(|element| around(element, ".half"));
    let field = match half {
        Some(half) => half.query_selector(FIELD).ok().flatten(),
        None => chosen_field(),
    };
    if let Some(field) = field {
        write_at(&field);
    }
}

/// Somebody writes: the prompt gets the keyboard, and comes into sight first where its panel
/// doesn't show.
pub fn write() {
    let Some(field) = chosen_field().filter(|element| !walk::shows(element)) else {
        return prompt();
    };
    // The frame hears the press; it draws before the letter is written.
    field.unchecked_into::<HtmlElement>().click();
    spawn_local(async { prompt() });
}

/// The dialog that lies over the page, if one does.
fn dialog() -> Option<Element> {
    browser::document()?.query_selector(OPEN).ok()?
}

/// Somebody writes while a dialog lies over the page: its field gets the keyboard, nothing behind
/// it does. Whether there is one.
pub fn write_in_dialog() -> bool {
    let Some(dialog) = dialog() else {
        return false;
    };
    if let Ok(Some(field)) = dialog.query_selector(OWN_FIELD) {
        give(&field);
    }
    true
}

/// Another shell was chosen: the prompt beside it gives the keyboard away.
pub fn to_chosen_prompt() {
    let active = browser::document().and_then(|document| document.active_element());
    if active.is_some_and(|active| active.id() == "command-2") {
        prompt();
    }
}

/// Brings an element in sight. Who came by keys goes on from there; the mouse leaves the keyboard
/// with the prompt.
pub fn show(element: &Element) {
    if awake() {
        drop(element.unchecked_ref::<HtmlElement>().focus());
    }
    if InputDevice::last() == Some(InputDevice::Mouse) {
        prompt();
    }
}

/// A menu or a dialog that opened takes the focus, unless it has it.
pub fn enter(dialog: &Element) {
    let active = browser::document().and_then(|document| document.active_element());
    if !dialog.contains(active.as_ref().map(AsRef::as_ref))
        && let Ok(Some(first)) = dialog.query_selector(FIRST)
    {
        give(&first);
    }
}

/// The element of an event.
pub(super) fn element(target: Option<EventTarget>) -> Option<Element> {
    target?.dyn_into().ok()
}

/// What an element lies in, or is.
pub(super) fn around(element: &Element, selector: &str) -> Option<Element> {
    element.closest(selector).ok().flatten()
}

/// What is remembered of the focus.
#[derive(Debug, Default)]
pub struct Keyboard {
    /// What has it.
    here: RefCell<Option<Element>>,
    /// What had it last outside of menus and dialogs, and what that lies in, up to its panel.
    way: RefCell<Vec<Element>>,
    /// Whether keys led there.
    by_keys: Cell<bool>,
}

impl Keyboard {
    /// Whether single keys mean something where the focus is. A letter does so only where keys led:
    /// who clicked on something and types means the prompt.
    pub fn in_panel(&self, target: &Element, key: &str) -> bool {
        let letter = key.chars().all(char::is_alphabetic);
        around(target, PANELS).is_some() && (self.by_keys.get() || !letter)
    }

    /// Something got the focus.
    fn came(&self, target: Element) {
        if around(&target, DIALOG).is_none() {
            let panel = around(&target, PANELS);
            let up = |element: &Element| {
                let within = panel.as_ref().is_some_and(|panel| panel != element);
                element.parent_element().filter(|_| within)
            };
            let way = std::iter::successors(Some(target.clone()), up);
            self.way.replace(way.collect());
            let pointed = InputDevice::last() == Some(InputDevice::Mouse);
            self.by_keys.set(!pointed || ground(&target).is_some());
        }
        self.here.replace(Some(target));
    }

    /// The focus is on nothing: it goes back to where it was, or beside that; after the mouse to
    /// the prompt next to what was clicked.
    fn lost(&self, clicked: Option<&Element>) {
        if !browser::nothing_has_focus() || touched() {
            return;
        }
        if let Some(dialog) = dialog() {
            return enter(&dialog);
        }
        if InputDevice::last() == Some(InputDevice::Keys) {
            let way = self.way.borrow().clone();
            let there = |element: &Element| element.is_connected() && walk::shows(element);
            let itself = way.first().filter(|element| there(element)).cloned();
            let beside = || {
                way.iter()
                    .filter(|element| there(element))
                    .find_map(walk::first_stop)
            };
            if let Some(next) = itself.or_else(beside) {
                return give(&next);
            }
        }
        prompt_near(clicked);
    }

    /// The page was drawn anew.
    fn drawn(&self) {
        let gone = self
            .here
            .borrow()
            .as_ref()
            .is_some_and(|element| !element.is_connected());
        if gone {
            self.here.take();
            self.lost(None);
        }
    }
}

/// The cluster whose empty ground an element is, in a room.
fn ground(element: &Element) -> Option<Element> {
    around(element, GROUND).filter(|_| around(element, ON_GROUND).is_none())
}

/// The mouse is pressed on a button: the focus stays in the dialog or beside the field that the
/// button belongs to, else the prompt gets it.
fn pressed(event: &MouseEvent) -> Option<()> {
    let target = element(event.target())?;
    if event.default_prevented() || event.button() != 0 || around(&target, DIALOG).is_some() {
        return None;
    }
    around(&target, DONE)?;
    if touched() {
        // The keyboard on the screen stays as it is while the prompt's own buttons are touched, or
        // a term.
        around(&target, ".prompt, [data-explains]")?;
        event.prevent_default();
        return None;
    }
    event.prevent_default();
    // The press brings the visitor into a frame, whoever had the focus before.
    browser::window()?.focus().ok()?;
    if let Some(ground) = ground(&target) {
        give(&ground);
        return Some(());
    }
    let active = browser::document()?.active_element();
    let search = active.and_then(|active| around(&active, "[role=search]"));
    if search.is_none_or(|search| !search.contains(Some(&target))) {
        prompt_near(Some(&target));
    }
    Some(())
}

/// A listener for as long as the page stands.
fn hear(name: &'static str, phase: EventListenerPhase, act: impl Fn(&web_sys::Event) + 'static) {
    if let Some(window) = browser::window() {
        let passive = false;
        let options = EventListenerOptions { phase, passive };
        EventListener::new_with_options(&window, name, options, act).forget();
    }
}

/// Hears of everything that is drawn anew.
fn observe(keyboard: &Rc<Keyboard>) -> Option<()> {
    let body = browser::document()?.body()?;
    let keyboard = keyboard.clone();
    browser::observe(&body, "childList subtree", move || keyboard.drawn())
}

/// Begins to watch over the keyboard.
fn watch() -> Rc<Keyboard> {
    use EventListenerPhase::{Bubble, Capture};
    let keyboard = Rc::<Keyboard>::default();
    hear("pointerdown", Capture, |event| {
        let event: &PointerEvent = event.unchecked_ref();
        let device = match event.pointer_type().as_str() {
            "mouse" => InputDevice::Mouse,
            _ => InputDevice::Touch,
        };
        device.keep();
    });
    hear("keydown", Capture, |_| InputDevice::Keys.keep());
    hear("mousedown", Bubble, |event| {
        pressed(event.unchecked_ref());
    });
    let own = keyboard.clone();
    hear("focusin", Capture, move |event| {
        if let Some(target) = element(event.target()) {
            own.came(target);
        }
    });
    let own = keyboard.clone();
    hear("click", Bubble, move |event| {
        if !browser::something_selected() {
            own.lost(element(event.target()).as_ref());
        }
    });
    // What was chosen from a list by mouse is done, too; letters would choose something else.
    hear("change", Bubble, |event| {
        let list = element(event.target()).filter(|element| element.tag_name() == "SELECT");
        if InputDevice::last() == Some(InputDevice::Mouse)
            && list.is_some_and(|element| around(&element, DIALOG).is_none())
        {
            prompt();
        }
    });
    let own = keyboard.clone();
    hear("toggle", Capture, move |event| {
        let dialog = element(event.target()).filter(|element| element.has_attribute("popover"));
        if let Some(dialog) = dialog {
            if dialog.matches(":popover-open").unwrap_or(false) {
                enter(&dialog);
            } else {
                own.lost(None);
            }
        }
    });
    // Without an observer a key still finds the prompt.
    let _ = observe(&keyboard);
    keyboard
}

/// What watches over the keyboard, from the first drawing on.
#[hook]
pub fn use_keyboard() -> Rc<Keyboard> {
    (*use_memo((), |()| watch())).clone()
}
