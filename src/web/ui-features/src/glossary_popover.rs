//! The app's single glossary popover. It opens next to the term that is hovered, focused or tapped.
//!
//! Escape, a click elsewhere and scrolling close it. The pointer can move into it without closing
//! it. It does not take the focus, except that Enter or Space on a term focuses its lesson link.

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

use crate::i18n::FeatureStrings as _;
use lesson::LessonSummary;
use ui_base::{
    drawing::{
        glossary::{FieldTerm, TERM_ATTRIBUTE},
        memo::AlwaysEqual,
        popover,
    },
    i18n::Strings,
    platform::{
        browser,
        focus::{self, closest, navigation, target_element},
        keys::key_name,
    },
};

/// The DOM ID of the popover.
const POPOVER_ID: &str = "explanation";
const LESSON_LINK_ID: &str = "explanation-lesson";

/// The CSS selector for elements that show a glossary term.
const TERM_SELECTOR: &str = "[data-explains]";
/// The CSS selector for elements that have a click action of their own, in addition to any glossary
/// term.
const INTERACTIVE_SELECTOR: &str = "button, .member, [data-field]";

/// The time that the mouse must rest on a glossary term before the popover opens.
const HOVER_DELAY_MS: i32 = 350;
const CLOSE_DELAY_MS: i32 = 300;
const FOCUS_DELAY_MS: i32 = 100;

/// The interval at which the popover is repositioned to follow a moving term.
const REPOSITION_INTERVAL_MS: i32 = 200;

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub words: &'static Strings,
    /// The metadata of all lessons.
    pub heads: Rc<Vec<LessonSummary>>,
    /// Opens the lesson with the given name.
    pub learn: AlwaysEqual<String>,
}

/// Tracks the term that the popover is showing and the term it is about to show.
struct PopoverController {
    shown: RefCell<Option<Element>>,
    /// The number of changes of `shown`. A term can close and reopen before Yew runs any effect.
    change_count: Cell<u32>,
    /// The term that the mouse or the focus reached most recently.
    pending: RefCell<Option<Element>>,
    /// A counter that increases whenever the pending term changes, which cancels earlier timers.
    generation: Cell<u32>,
    /// Whether the lesson link takes the focus as soon as the popover is open.
    should_focus_link: Cell<bool>,
    redraw: UseForceUpdateHandle,
}

impl PopoverController {
    fn show(&self, term: Option<Element>) {
        if *self.shown.borrow() != term {
            self.shown.replace(term);
            self.change_count.update(|count| count.wrapping_add(1));
            self.should_focus_link.set(false);
            self.redraw.force_update();
        }
    }

    /// Shows the term `next` after `delay_ms` milliseconds, or hides the popover if `next` is
    /// `None`. A newer request cancels this one.
    fn show_after_delay(self: &Rc<Self>, next: Option<Element>, delay_ms: i32) {
        if *self.pending.borrow() == next {
            return;
        }
        self.pending.replace(next.clone());
        let generation = self.generation.get().wrapping_add(1);
        self.generation.set(generation);
        let controller = self.clone();
        spawn_local(async move {
            browser::sleep_ms(delay_ms).await;
            if controller.generation.get() == generation {
                controller.show(next);
            }
        });
    }

    /// Returns the term that contains an element. For an element in the popover, returns the term
    /// being shown.
    fn enclosing_term(&self, element: &Element) -> Option<Element> {
        match closest(element, &format!("#{POPOVER_ID}")) {
            Some(_) => self.shown.borrow().clone(),
            None => closest(element, TERM_SELECTOR),
        }
    }

    /// Shows the term that was hovered or tapped before the listeners were attached.
    fn show_hovered_term(self: &Rc<Self>) {
        let hover_selector = format!("{TERM_SELECTOR}:hover");
        let term = browser::document()
            .and_then(|document| document.query_selector(&hover_selector).ok()?);
        // A tap on a control has already triggered the control's own action.
        let term = term.filter(|element| {
            closest(element, INTERACTIVE_SELECTOR).is_none() || !focus::last_input_was_touch()
        });
        if term.is_some() {
            self.show_after_delay(term, 0);
        }
    }

    fn on_pointer_over(self: &Rc<Self>, event: &Event) -> Option<()> {
        let pointer: &PointerEvent = event.unchecked_ref();
        if pointer.pointer_type() == "touch" || pointer.buttons() != 0 {
            return None;
        }
        let active = browser::document()?.active_element();
        let next = self.enclosing_term(&target_element(event.target())?);
        // A focused term stays open when the mouse leaves.
        let next = next.or_else(|| self.enclosing_term(&active?));
        let delay_ms = if next.is_some() {
            HOVER_DELAY_MS
        } else {
            CLOSE_DELAY_MS
        };
        self.show_after_delay(next, delay_ms);
        Some(())
    }

    fn on_focus_in(self: &Rc<Self>, event: &Event) -> Option<()> {
        let next = self.enclosing_term(&target_element(event.target())?);
        if let Some(term) = &next {
            scroll_into_view(term);
        } else if let Some(pending) = &*self.pending.borrow()
            && pending.matches(":hover").unwrap_or(false)
        {
            return None;
        }
        self.show_after_delay(next, FOCUS_DELAY_MS);
        Some(())
    }

    fn on_pointer_down(self: &Rc<Self>, event: &Event) -> Option<()> {
        let target = target_element(event.target())?;
        let same = self.enclosing_term(&target) == *self.shown.borrow();
        if !same || closest(&target, INTERACTIVE_SELECTOR).is_some() {
            self.show(None);
        }
        Some(())
    }

    fn on_click(self: &Rc<Self>, event: &Event) -> Option<()> {
        let target = target_element(event.target())?;
        let term = closest(&target, TERM_SELECTOR)?;
        let control = closest(&term, INTERACTIVE_SELECTOR);
        if control.is_some() && !focus::last_input_was_touch() {
            return None;
        }
        // A tap is a touch user's only way to see a definition, so it must not trigger the element
        // underneath. Buttons and fields still act.
        if control.is_none_or(|element| element.matches(".member").unwrap_or(false)) {
            event.stop_propagation();
        }
        self.show_after_delay(Some(term.clone()), 0);
        self.show(Some(term));
        Some(())
    }

    fn on_keydown(self: &Rc<Self>, event: &Event) -> Option<()> {
        let key: &KeyboardEvent = event.unchecked_ref();
        let target = target_element(event.target())?;
        match key_name(key).as_str() {
            "Escape" if self.shown.borrow().is_some() => self.show(None),
            "Enter" | " "
                if target.has_attribute(TERM_ATTRIBUTE) && target.tag_name() != "BUTTON" =>
            {
                self.show(Some(target));
                self.should_focus_link.set(true);
                self.redraw.force_update();
            }
            _ => return None,
        }
        event.prevent_default();
        event.stop_propagation();
        Some(())
    }

    fn on_scroll(self: &Rc<Self>, event: &Event) -> Option<()> {
        let scrolled: Node = event.target()?.dyn_into().ok()?;
        let moves = scrolled.contains(self.shown.borrow().as_ref().map(AsRef::as_ref));
        if moves {
            self.show(None);
        }
        Some(())
    }
}

/// Scrolls the term into view, moving as little as possible.
fn scroll_into_view(term: &Element) {
    let options = js_sys::Object::new();
    // Setting a property on a new object cannot fail.
    drop(js_sys::Reflect::set(
        &options,
        &"block".into(),
        &"nearest".into(),
    ));
    browser::call_method(term, "scrollIntoView", &options);
}

/// Attaches the popover's listeners to the window in the capture phase, so that they run before all
/// others.
fn attach_listeners(controller: &Rc<PopoverController>) -> Vec<EventListener> {
    type Handler = fn(&Rc<PopoverController>, &Event) -> Option<()>;
    let handlers: [(&'static str, Handler); 6] = [
        ("pointerover", PopoverController::on_pointer_over),
        ("focusin", PopoverController::on_focus_in),
        ("pointerdown", PopoverController::on_pointer_down),
        ("click", PopoverController::on_click),
        ("keydown", PopoverController::on_keydown),
        ("scroll", PopoverController::on_scroll),
    ];
    let Some(window) = browser::window() else {
        return Vec::new();
    };
    let listener = |(name, handler): (&'static str, Handler)| {
        let (controller, phase) = (controller.clone(), EventListenerPhase::Capture);
        let passive = false;
        let options = EventListenerOptions { phase, passive };
        EventListener::new_with_options(&window, name, options, move |event| {
            handler(&controller, event);
        })
    };
    handlers.into_iter().map(listener).collect()
}

/// Keeps the popover next to its term while the simulation runs. Closes it if the term disappears
/// or changes.
async fn track_term_position(
    controller: Rc<PopoverController>,
    popover: HtmlElement,
    term: Element,
) {
    let name = term.get_attribute(TERM_ATTRIBUTE);
    while controller.shown.borrow().as_ref() == Some(&term) {
        if !term.is_connected()
            || !navigation::is_visible(&term)
            || term.get_attribute(TERM_ATTRIBUTE) != name
        {
            return controller.show(None);
        }
        popover::position_popover_beside_anchor(&popover, &term, &[]);
        browser::sleep_ms(REPOSITION_INTERVAL_MS).await;
    }
}

/// The popover that shows a glossary term's definition.
#[component]
pub fn GlossaryPopover(props: &Props) -> Html {
    let redraw = use_force_update();
    let popover = use_node_ref();
    let controller: Rc<PopoverController> = (*use_memo((), |()| {
        Rc::new(PopoverController {
            shown: RefCell::default(),
            change_count: Cell::default(),
            pending: RefCell::default(),
            generation: Cell::default(),
            should_focus_link: Cell::default(),
            redraw,
        })
    }))
    .clone();
    {
        let controller = controller.clone();
        use_effect_with((), move |()| {
            let listeners = attach_listeners(&controller);
            controller.show_hovered_term();
            // Browser tests can wait for this attribute.
            browser::set_root_attribute("data-terms", "explained");
            move || drop(listeners)
        });
    }
    let shown = controller.shown.borrow().clone();
    {
        let (controller, popover) = (controller.clone(), popover.clone());
        let shown = shown.clone();
        use_effect_with(controller.change_count.get(), move |_| {
            let popover = popover.cast::<HtmlElement>();
            let both = shown.zip(popover);
            if let Some((term, popover)) = &both {
                popover::show_in_top_layer(popover);
                browser::set_attribute_if_changed(term, "aria-describedby", POPOVER_ID);
                spawn_local(track_term_position(
                    controller,
                    popover.clone(),
                    term.clone(),
                ));
            }
            move || {
                if let Some((term, _)) = both {
                    drop(term.remove_attribute("aria-describedby"));
                }
            }
        });
    }
    {
        let (controller, should_focus) = (controller.clone(), controller.should_focus_link.get());
        use_effect(move || {
            if should_focus && controller.should_focus_link.take() {
                browser::focus_by_id(LESSON_LINK_ID);
            }
        });
    }
    let term =
        shown.and_then(|element| FieldTerm::from_name(&element.get_attribute(TERM_ATTRIBUTE)?));
    let Some(term) = term else {
        return Html::default();
    };
    // A click in the popover must not take the focus from the prompt.
    let onmousedown = |event: MouseEvent| event.prevent_default();
    html! {
        <div id={POPOVER_ID} class="menu beside explanation" popover="manual" role="note" ref={popover}
            {onmousedown}>
            <span class="hairline" aria-hidden="true" />
            <p>{ (props.words.terms().definition)(term) }</p>
            { lesson_link(props, term, &controller) }
        </div>
    }
}

/// Renders the link to the lesson about a term, if there is one.
fn lesson_link(props: &Props, term: FieldTerm, controller: &Rc<PopoverController>) -> Option<Html> {
    let name = term.lesson_name()?;
    let head = props.heads.iter().find(|head| head.name == name)?;
    let title = (props.words.labels.text)(&head.title);
    let (controller, AlwaysEqual(learn)) = (controller.clone(), props.learn.clone());
    let onclick = move |event: MouseEvent| {
        // With a modifier key, let the browser open the link in a new tab or window.
        if !event.ctrl_key() && !event.meta_key() && !event.shift_key() {
            event.prevent_default();
            controller.show(None);
            learn.emit(name.to_owned());
        }
    };
    Some(html! {
        <a id={LESSON_LINK_ID} href={format!("?lesson={name}")} {onclick}>
            { (props.words.terms().lesson)(title) }
        </a>
    })
}
