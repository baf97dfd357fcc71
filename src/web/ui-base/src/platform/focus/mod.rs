//! Keyboard focus management. Only this module decides where the focus goes after an interaction.
//!
//! * After a mouse click on a button, the focus is on the prompt.
//! * A menu or dialog takes the focus while it is open, and returns it on closing.
//! * If the focused element is removed, the focus moves to a nearby element or else to the prompt.
//! * Touch input never opens the on-screen keyboard, and in an iframe the app never takes the focus
//!   by itself.
//!
//! [`navigation`] implements keyboard navigation: F6 between regions, and arrow keys within a
//! region.

pub mod navigation;

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget, HtmlElement};
use yew::prelude::*;

use crate::platform::browser;

/// The selector for the panels in which single-key shortcuts apply while they have the focus.
pub const PANEL_SELECTOR: &str = "[data-tab=playground] :is(.header, .time-bar, [data-place=tabs], [data-place=cluster], .instrument)";
/// The selector for elements that leave the focus on the prompt when clicked. Marks and dots are
/// excluded: they keep the focus, so that arrow keys can navigate from them.
const CLICK_RETURNS_TO_PROMPT: &str = "button, summary, a[href], .scene, [data-explains]";
/// The selector for menus and dialogs, which keep the focus while they are open.
const POPOVER_SELECTOR: &str = "[popover]";
/// The selector for the element that gets the focus when a menu or dialog opens.
const POPOVER_INITIAL_FOCUS: &str =
    "input, button:not([aria-disabled=true]), a[role=menuitem][data-route]";
/// The selector for an open dialog that covers the app.
const OPEN_DIALOG_SELECTOR: &str = ".dialog:popover-open";
/// The selector for an editable text field inside a dialog.
const DIALOG_TEXT_FIELD: &str = ":is(input[type=text], textarea):not([readonly])";

/// A kind of input device. The last one used is stored in the root element's `data-device`
/// attribute, where any component can read it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum InputDevice {
    Mouse,
    Touch,
    Keys,
}

impl InputDevice {
    fn last_used() -> Option<Self> {
        let root = browser::document()?.document_element()?;
        Some(match root.get_attribute("data-device")?.as_str() {
            "mouse" => Self::Mouse,
            "touch" => Self::Touch,
            _ => Self::Keys,
        })
    }

    fn record_as_last_used(self) {
        let root = browser::document().and_then(|document| document.document_element());
        if let Some(root) = root {
            let value = match self {
                Self::Mouse => "mouse",
                Self::Touch => "touch",
                Self::Keys => "keys",
            };
            browser::set_attribute_if_changed(&root, "data-device", value);
        }
    }
}

/// Whether the user's last input was by touch.
pub fn last_input_was_touch() -> bool {
    InputDevice::last_used() == Some(InputDevice::Touch)
}

/// Whether the app may take the focus. In an iframe, it may only while its document already has the
/// focus.
fn may_take_focus() -> bool {
    !browser::is_in_iframe()
        || browser::document().is_some_and(|document| document.has_focus().unwrap_or(false))
}

/// Focuses an element without scrolling, if the app may take the focus.
pub fn focus_without_scrolling(element: &Element) {
    if may_take_focus() {
        // Call the method dynamically, so that this works for SVG elements too.
        browser::call_method(
            element,
            "focus",
            &browser::js_object_with_true_flags("preventScroll"),
        );
    }
}

/// Focuses a prompt's field, except after touch input. Touch users tap the field to open the
/// on-screen keyboard.
pub fn focus_unless_touch(field: &Element) {
    if !last_input_was_touch() {
        focus_without_scrolling(field);
    }
}

fn active_prompt_field() -> Option<Element> {
    browser::document()?.get_element_by_id("command")
}

pub fn focus_prompt() {
    if let Some(field) = active_prompt_field() {
        focus_unless_touch(&field);
    }
}

/// Returns the dialog that covers the app, if one is open.
fn open_dialog() -> Option<Element> {
    browser::document()?
        .query_selector(OPEN_DIALOG_SELECTOR)
        .ok()?
}

/// Focuses the text field of the open dialog, so that typing doesn't reach anything behind it.
/// Returns whether a dialog is open.
pub fn focus_dialog_field() -> bool {
    let Some(dialog) = open_dialog() else {
        return false;
    };
    if let Ok(Some(field)) = dialog.query_selector(DIALOG_TEXT_FIELD) {
        focus_without_scrolling(&field);
    }
    true
}

/// Scrolls an element into view by focusing it. Keyboard users continue from there, while mouse
/// users get the focus back on the prompt.
pub fn focus_and_reveal(element: &Element) {
    if may_take_focus() {
        drop(element.unchecked_ref::<HtmlElement>().focus());
    }
    if InputDevice::last_used() == Some(InputDevice::Mouse) {
        focus_prompt();
    }
}

/// Focuses the first control of a menu or dialog, or the one with `data-autofocus`, unless the focus is already
/// inside it.
pub fn focus_popover(dialog: &Element) {
    let active = browser::document().and_then(|document| document.active_element());
    if !dialog.contains(active.as_ref().map(AsRef::as_ref))
        && let Some(first) = ["[data-autofocus]", POPOVER_INITIAL_FOCUS]
            .into_iter()
            .find_map(|selector| dialog.query_selector(selector).ok()?)
    {
        focus_without_scrolling(&first);
    }
}

/// Returns an event target as an `Element`, if it is one.
pub fn target_element(target: Option<EventTarget>) -> Option<Element> {
    target?.dyn_into().ok()
}

/// Returns the element itself or its closest ancestor that matches `selector`.
pub fn closest(element: &Element, selector: &str) -> Option<Element> {
    element.closest(selector).ok().flatten()
}

/// Tracks the keyboard focus, so that it can be restored when the focused element disappears.
#[derive(Debug, Default)]
pub struct FocusTracker {
    /// The element that most recently received the focus.
    focused: RefCell<Option<Element>>,
    /// The last focused element outside menus and dialogs, followed by its ancestors up to its
    /// panel.
    focus_path: RefCell<Vec<Element>>,
    /// Whether the element in `focus_path` got the focus by something other than a mouse click.
    focused_by_keyboard: Cell<bool>,
}

impl FocusTracker {
    /// Whether a key press on `target` is a panel shortcut. A letter counts only if the user
    /// navigated there by keyboard, because typing after a mouse click is meant for the prompt.
    pub fn is_panel_shortcut(&self, target: &Element, key: &str) -> bool {
        let is_letter = key.chars().all(char::is_alphabetic);
        closest(target, PANEL_SELECTOR).is_some() && (self.focused_by_keyboard.get() || !is_letter)
    }

    /// Records that an element has received the focus.
    fn on_focus_in(&self, target: Element) {
        if closest(&target, POPOVER_SELECTOR).is_none() {
            let panel = closest(&target, PANEL_SELECTOR);
            let parent_in_panel = |element: &Element| {
                let within = panel.as_ref().is_some_and(|panel| panel != element);
                element.parent_element().filter(|_| within)
            };
            let path = std::iter::successors(Some(target.clone()), parent_in_panel);
            self.focus_path.replace(path.collect());
            let by_mouse = InputDevice::last_used() == Some(InputDevice::Mouse);
            self.focused_by_keyboard.set(!by_mouse);
        }
        self.focused.replace(Some(target));
    }

    /// Moves the focus somewhere useful if no element has it. After keyboard input, that is the
    /// previous element or one near it. After a mouse click, it is the prompt.
    fn restore_focus(&self) {
        if !browser::nothing_has_focus() || last_input_was_touch() {
            return;
        }
        if let Some(dialog) = open_dialog() {
            return focus_popover(&dialog);
        }
        if InputDevice::last_used() == Some(InputDevice::Keys) {
            let path = self.focus_path.borrow().clone();
            let is_available =
                |element: &Element| element.is_connected() && navigation::is_visible(element);
            let previous = path
                .first()
                .filter(|element| is_available(element))
                .cloned();
            let nearby = || {
                path.iter()
                    .filter(|element| is_available(element))
                    .find_map(navigation::first_tab_stop)
            };
            if let Some(next) = previous.or_else(nearby) {
                return focus_without_scrolling(&next);
            }
        }
        focus_prompt();
    }

    /// Restores the focus if a DOM update removed the focused element.
    fn on_dom_mutation(&self) {
        let is_removed = self
            .focused
            .borrow()
            .as_ref()
            .is_some_and(|element| !element.is_connected());
        if is_removed {
            self.focused.take();
            self.restore_focus();
        }
    }
}

/// Handles a mouse press on a button. The focus stays in the dialog or search field that the button
/// belongs to, and otherwise goes to the prompt.
fn on_mouse_down(event: &MouseEvent) -> Option<()> {
    let target = target_element(event.target())?;
    if event.default_prevented()
        || event.button() != 0
        || closest(&target, POPOVER_SELECTOR).is_some()
    {
        return None;
    }
    closest(&target, CLICK_RETURNS_TO_PROMPT)?;
    if last_input_was_touch() {
        // Leave the on-screen keyboard as it is when the user taps one of the prompt's buttons or a
        // glossary term.
        closest(&target, ".prompt, [data-explains]")?;
        event.prevent_default();
        return None;
    }
    event.prevent_default();
    // The press was canceled, so focus the window explicitly in case the app is in an iframe.
    browser::window()?.focus().ok()?;
    let active = browser::document()?.active_element();
    let search = active.and_then(|active| closest(&active, "[role=search]"));
    if search.is_none_or(|search| !search.contains(Some(&target))) {
        focus_prompt();
    }
    Some(())
}

/// Adds an event listener to the window and never removes it.
fn add_window_listener(
    name: &'static str,
    phase: EventListenerPhase,
    handler: impl Fn(&web_sys::Event) + 'static,
) {
    if let Some(window) = browser::window() {
        let passive = false;
        let options = EventListenerOptions { phase, passive };
        EventListener::new_with_options(&window, name, options, handler).forget();
    }
}

/// Notifies the tracker whenever elements are added to or removed from the document.
fn observe_dom_mutations(tracker: &Rc<FocusTracker>) -> Option<()> {
    let body = browser::document()?.body()?;
    let tracker = tracker.clone();
    browser::observe_mutations(&body, "childList subtree", move || {
        tracker.on_dom_mutation();
    })
}

/// Creates the focus tracker and installs its event listeners.
fn install_focus_tracker() -> Rc<FocusTracker> {
    use EventListenerPhase::{Bubble, Capture};
    let tracker = Rc::<FocusTracker>::default();
    add_window_listener("pointerdown", Capture, |event| {
        let event: &PointerEvent = event.unchecked_ref();
        let device = match event.pointer_type().as_str() {
            "mouse" => InputDevice::Mouse,
            _ => InputDevice::Touch,
        };
        device.record_as_last_used();
    });
    add_window_listener("keydown", Capture, |_| {
        InputDevice::Keys.record_as_last_used();
    });
    add_window_listener("mousedown", Bubble, |event| {
        on_mouse_down(event.unchecked_ref());
    });
    let handle = tracker.clone();
    add_window_listener("focusin", Capture, move |event| {
        if let Some(target) = target_element(event.target()) {
            handle.on_focus_in(target);
        }
    });
    let handle = tracker.clone();
    add_window_listener("click", Bubble, move |_| {
        if !browser::has_text_selection() {
            handle.restore_focus();
        }
    });
    // Return to the prompt after a mouse selection in a `<select>`, where typed letters would
    // change the selection.
    add_window_listener("change", Bubble, |event| {
        let list = target_element(event.target()).filter(|element| element.tag_name() == "SELECT");
        if InputDevice::last_used() == Some(InputDevice::Mouse)
            && list.is_some_and(|element| closest(&element, POPOVER_SELECTOR).is_none())
        {
            focus_prompt();
        }
    });
    let handle = tracker.clone();
    add_window_listener("toggle", Capture, move |event| {
        let dialog =
            target_element(event.target()).filter(|element| element.has_attribute("popover"));
        if let Some(dialog) = dialog {
            if dialog.matches(":popover-open").unwrap_or(false) {
                focus_popover(&dialog);
            } else {
                handle.restore_focus();
            }
        }
    });
    // Even without the observer, a key press still reaches the prompt.
    let _ = observe_dom_mutations(&tracker);
    tracker
}

/// Returns the focus tracker, which is installed on the first render.
#[hook]
pub fn use_focus_tracker() -> Rc<FocusTracker> {
    (*use_memo((), |()| install_focus_tracker())).clone()
}
