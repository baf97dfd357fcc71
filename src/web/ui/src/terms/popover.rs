//! The page's one popover for terms: it opens beside the term that the mouse rests on, that has the
//! focus, or that was touched.
//!
//! Escape, a press elsewhere and scrolling close it; the pointer can go into it. It takes no focus:
//! only Enter on a term leads to its link.

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

use super::{ATTRIBUTE, FieldTerm};
use crate::{
    browser,
    focus::{self, around, element, walk},
    i18n::Words,
    stage::popover,
    still::Latest,
};
use session::lesson::Head;

/// The popover, and its link.
const ID: &str = "explanation";
const LINK: &str = "explanation-lesson";

/// What shows a term.
const TERM: &str = "[data-explains]";
/// What a press means something else on: it explains itself besides.
const ACTS: &str = "button, .member, [data-field]";

/// So long the mouse rests before a term is explained, and may be on its way into the popover; and
/// so long keys may pass by.
const RESTS_MS: i32 = 350;
const LEAVES_MS: i32 = 300;
const PASSES_MS: i32 = 100;

/// How often a term that moves is looked for.
const FOLLOWS_MS: i32 = 200;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub words: &'static Words,
    /// The lessons.
    pub heads: Rc<Vec<Head>>,
    /// Opens one.
    pub learn: Latest<String>,
}

/// What is explained, and what may be next.
struct Guide {
    shown: RefCell<Option<Element>>,
    /// What the mouse or the focus came to last.
    next: RefCell<Option<Element>>,
    /// How often that changed.
    turns: Cell<u32>,
    redraw: UseForceUpdateHandle,
}

impl Guide {
    fn show(&self, term: Option<Element>) {
        if *self.shown.borrow() != term {
            self.shown.replace(term);
            self.redraw.force_update();
        }
    }

    /// Explains a term, or nothing, unless something else is next before so long.
    fn turn_to(self: &Rc<Self>, next: Option<Element>, after: i32) {
        if *self.next.borrow() == next {
            return;
        }
        self.next.replace(next.clone());
        let turn = self.turns.get().wrapping_add(1);
        self.turns.set(turn);
        let guide = self.clone();
        spawn_local(async move {
            browser::pause(after).await;
            if guide.turns.get() == turn {
                guide.show(next);
            }
        });
    }

    /// The term around an element; in the popover, the one that is explained.
    fn term_of(&self, element: &Element) -> Option<Element> {
        match around(element, &format!("#{ID}")) {
            Some(_) => self.shown.borrow().clone(),
            None => around(element, TERM),
        }
    }

    /// Explains the term that was pressed, or pointed at, before anything here could listen.
    fn early(self: &Rc<Self>) {
        let hovers = format!("{TERM}:hover");
        let term =
            browser::document().and_then(|document| document.query_selector(&hovers).ok()?);
        // What a finger pressed there did its own work.
        let term = term.filter(|element| around(element, ACTS).is_none() || !focus::touched());
        if term.is_some() {
            self.turn_to(term, 0);
        }
    }

    fn pointed(self: &Rc<Self>, event: &Event) -> Option<()> {
        let pointer: &PointerEvent = event.unchecked_ref();
        if pointer.pointer_type() == "touch" || pointer.buttons() != 0 {
            return None;
        }
        let active = browser::document()?.active_element();
        let next = self.term_of(&element(event.target())?);
        // What has the focus stays.
        let next = next.or_else(|| self.term_of(&active?));
        let after = if next.is_some() { RESTS_MS } else { LEAVES_MS };
        self.turn_to(next, after);
        Some(())
    }

    fn focused(self: &Rc<Self>, event: &Event) -> Option<()> {
        let next = self.term_of(&element(event.target())?);
        if let Some(term) = &next {
            bring_into_sight(term);
        } else if let Some(rests) = &*self.next.borrow()
            && rests.matches(":hover").unwrap_or(false)
        {
            return None;
        }
        self.turn_to(next, PASSES_MS);
        Some(())
    }

    fn pressed(self: &Rc<Self>, event: &Event) -> Option<()> {
        let target = element(event.target())?;
        let same = self.term_of(&target) == *self.shown.borrow();
        if !same || around(&target, ACTS).is_some() {
            self.show(None);
        }
        Some(())
    }

    fn clicked(self: &Rc<Self>, event: &Event) -> Option<()> {
        let target = element(event.target())?;
        let term = around(&target, TERM)?;
        let acts = around(&term, ACTS);
        if acts.is_some() && !focus::touched() {
            return None;
        }
        // A finger has no other way to ask; a button does its work all the same.
        if acts.is_none_or(|act| act.matches(".member").unwrap_or(false)) {
            event.stop_propagation();
        }
        self.turn_to(Some(term.clone()), 0);
        self.show(Some(term));
        Some(())
    }

    fn typed(self: &Rc<Self>, event: &Event) -> Option<()> {
        let key: &KeyboardEvent = event.unchecked_ref();
        let target = element(event.target())?;
        match key.key().as_str() {
            "Escape" if self.shown.borrow().is_some() && !key.is_composing() => self.show(None),
            "Enter" | " " if target.has_attribute(ATTRIBUTE) && target.tag_name() != "BUTTON" => {
                self.show(Some(target));
                spawn_local(async {
                    browser::pause(0).await;
                    browser::focus_id(LINK);
                });
            }
            _ => return None,
        }
        event.prevent_default();
        event.stop_propagation();
        Some(())
    }

    fn scrolled(self: &Rc<Self>, event: &Event) -> Option<()> {
        let scrolled: Node = event.target()?.dyn_into().ok()?;
        let moves = scrolled.contains(self.shown.borrow().as_ref().map(AsRef::as_ref));
        if moves {
            self.show(None);
        }
        Some(())
    }
}

/// Scrolls as little as needed.
fn bring_into_sight(term: &Element) {
    let how = js_sys::Object::new();
    // A new object takes everything.
    drop(js_sys::Reflect::set(
        &how,
        &"block".into(),
        &"nearest".into(),
    ));
    browser::call(term, "scrollIntoView", &how);
}

/// Listens to the whole page, before anything in it.
fn listen(guide: &Rc<Guide>) -> Vec<EventListener> {
    type Hears = fn(&Rc<Guide>, &Event) -> Option<()>;
    let all: [(&'static str, Hears); 6] = [
        ("pointerover", Guide::pointed),
        ("focusin", Guide::focused),
        ("pointerdown", Guide::pressed),
        ("click", Guide::clicked),
        ("keydown", Guide::typed),
        ("scroll", Guide::scrolled),
    ];
    let Some(window) = browser::window() else {
        return Vec::new();
    };
    let listener = |(name, hears): (&'static str, Hears)| {
        let (guide, phase) = (guide.clone(), EventListenerPhase::Capture);
        let passive = false;
        let options = EventListenerOptions { phase, passive };
        EventListener::new_with_options(&window, name, options, move |event| {
            hears(&guide, event);
        })
    };
    all.into_iter().map(listener).collect()
}

/// Keeps the popover beside its term, which may move, go, or become another one while time flows.
async fn follow(guide: Rc<Guide>, popover: HtmlElement, term: Element) {
    let name = term.get_attribute(ATTRIBUTE);
    while guide.shown.borrow().as_ref() == Some(&term) {
        if !term.is_connected() || !walk::shows(&term) || term.get_attribute(ATTRIBUTE) != name {
            return guide.show(None);
        }
        popover::put(&popover, &term, &[]);
        browser::pause(FOLLOWS_MS).await;
    }
}

/// The popover.
#[component]
pub(crate) fn Explanation(props: &Props) -> Html {
    let redraw = use_force_update();
    let popover = use_node_ref();
    let guide: Rc<Guide> = (*use_memo((), |()| {
        Rc::new(Guide {
            shown: RefCell::default(),
            next: RefCell::default(),
            turns: Cell::default(),
            redraw,
        })
    }))
    .clone();
    {
        let guide = guide.clone();
        use_effect_with((), move |()| {
            let all = listen(&guide);
            guide.early();
            // Whoever drives the page can wait for it.
            browser::set_root("data-terms", "explained");
            move || drop(all)
        });
    }
    let shown = guide.shown.borrow().clone();
    {
        let (guide, popover) = (guide.clone(), popover.clone());
        use_effect_with(shown.clone(), move |shown| {
            let popover = popover.cast::<HtmlElement>();
            let both = shown.clone().zip(popover);
            if let Some((term, popover)) = &both {
                popover::raise(popover);
                browser::put_attribute(term, "aria-describedby", ID);
                spawn_local(follow(guide, popover.clone(), term.clone()));
            }
            move || {
                if let Some((term, _)) = both {
                    drop(term.remove_attribute("aria-describedby"));
                }
            }
        });
    }
    let term = shown.and_then(|element| FieldTerm::named(&element.get_attribute(ATTRIBUTE)?));
    let Some(term) = term else {
        return Html::default();
    };
    // A press takes no focus from the prompt.
    let onmousedown = |event: MouseEvent| event.prevent_default();
    html! {
        <div id={ID} class="beside explanation" popover="manual" role="note" ref={popover}
            {onmousedown}>
            <span class="hairline" aria-hidden="true" />
            <p>{ (props.words.terms.says)(term) }</p>
            { lesson(props, term, &guide) }
        </div>
    }
}

/// The way to the lesson about a term.
fn lesson(props: &Props, term: FieldTerm, guide: &Rc<Guide>) -> Option<Html> {
    let name = term.lesson()?;
    let head = props.heads.iter().find(|head| head.name == name)?;
    let title = (props.words.lesson.text)(&head.title);
    let (guide, Latest(learn)) = (guide.clone(), props.learn.clone());
    let onclick = move |event: MouseEvent| {
        // In another tab it opens by itself.
        if !event.ctrl_key() && !event.meta_key() && !event.shift_key() {
            event.prevent_default();
            guide.show(None);
            learn.emit(name.to_owned());
        }
    };
    Some(html! {
        <a id={LINK} href={format!("?lesson={name}")} {onclick}>
            { (props.words.terms.lesson)(title) }
        </a>
    })
}
