//! The prompt: an uncontrolled textarea of one row that grows, and what helps beside it.
//!
//! The browser owns its text; nothing here writes into it while an input method composes.

use std::{cell::RefCell, rc::Rc};

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::{
    aid::Aid,
    events::PromptEvents,
    field::Field,
    listbox::{self, listbox},
    memory::PromptMemory,
    next::next,
    paste::{self, PasteBox, paste},
    welcome::FIRST_WORDS,
};
use crate::{
    browser,
    host::Host,
    i18n::Words,
    icon::{Glyph, icon},
    voice::Aloud,
};
use session::{
    lesson::Next,
    view::{ShellKind, ShellState},
};

/// What it is given.
#[derive(Clone, Properties)]
pub(super) struct Props {
    pub host: Host,
    pub words: &'static Words,
    pub shell: String,
    /// What its lines are.
    pub kind: ShellKind,
    /// What it is doing.
    pub state: ShellState,
    /// The lease it was granted last.
    pub lease: Option<String>,
    /// The id its next line will have at least.
    pub next_line: u64,
    /// Drafts and history.
    pub memory: Rc<RefCell<PromptMemory>>,
    /// The field.
    pub field: NodeRef,
    /// The field's id.
    pub id: &'static str,
    /// Whether the page shows the past: then what is entered begins a branch.
    pub past: bool,
    /// Whether Enter alone runs the line offered.
    pub first_visit: bool,
    /// The line to try next.
    pub next: Option<Next>,
    /// Something was entered.
    pub on_enter: Callback<()>,
    /// Lines were put aside.
    pub on_clear: Callback<()>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.shell == other.shell
            && self.words == other.words
            && self.state == other.state
            && self.lease == other.lease
            && self.next_line == other.next_line
            && self.id == other.id
            && self.past == other.past
            && self.first_visit == other.first_visit
            && self.next == other.next
    }
}

/// The prompt of the shell that shows.
#[component]
pub(super) fn Prompt(props: &Props) -> Html {
    let events = PromptEvents {
        props: props.clone(),
        field: Field(props.field.clone()),
        aid: use_mut_ref(Aid::default),
        redraw: use_force_update(),
    };
    let list = use_node_ref();
    let placeholder = use_context::<super::Labels>().map(|labels| labels.placeholder);
    {
        let (events, pasted) = (
            events.clone(),
            props.memory.borrow().paste(&props.shell).is_some(),
        );
        use_effect_with((props.shell.clone(), pasted), move |(shell, pasted)| {
            events.aid.take();
            events
                .field
                .write(&events.props.memory.borrow().draft(shell), "");
            if *pasted {
                browser::focus_id(paste::RUN_ID);
            }
        });
    }
    {
        let refused = props
            .host
            .read(|session| session.refused(&props.shell).map(|pair| pair.0));
        let events = events.clone();
        use_effect_with((props.shell.clone(), refused), move |_| events.take_back());
    }
    use_nameless_events(&events);
    use_place(&events, &list);
    let sign = match props.state {
        ShellState::Idle if props.kind == ShellKind::Go => "go>",
        ShellState::Idle => "$",
        ShellState::Running | ShellState::Holding | ShellState::Reading => ">",
    };
    html! {
        <>
            { search(&events) }
            { pasted(&events) }
            <div class="prompt" data-state={if sign == ">" { "busy" } else { "idle" }}>
                <i class="prompt-sign" aria-hidden="true">{ sign }</i>
                <div class="prompt-field">
                    { ghost(&events) }
                    { field(&events, placeholder.filter(|_| sign == "$")) }
                </div>
                { touched(&events) }
                { next(&events) }
                { lease(&events) }
                { fork(&events) }
            </div>
            { completions(&events, &list) }
        </>
    }
}

/// The textarea, with what it says of the list.
fn field(events: &PromptEvents, placeholder: Option<&'static str>) -> Html {
    let aid = events.aid.borrow();
    let chosen = aid.popup.as_ref().map(|popup| listbox::pick_id(popup.at));
    let list = chosen.is_some().then_some("completions");
    html! {
        <textarea id={events.props.id} ref={events.field.0.clone()} rows="1"
            aria-label={events.props.words.terminal.command} aria-autocomplete="list"
            aria-controls={list} aria-activedescendant={chosen}
            aria-describedby={events.props.first_visit.then_some(FIRST_WORDS)}
            placeholder={placeholder.unwrap_or(" ")}
            autocomplete="off" autocapitalize="off" spellcheck="false"
            data-gramm="false" enterkeyhint="go"
            onkeydown={events.on(PromptEvents::key)} oninput={events.on(PromptEvents::input)}
            onpaste={events.on(PromptEvents::paste)} onblur={events.on(PromptEvents::blur)} />
    }
}

/// What the chosen completion would add, behind what is typed.
fn ghost(events: &PromptEvents) -> Html {
    let aid = events.aid.borrow();
    let Some(popup) = aid.popup.as_ref().filter(|popup| !popup.ghost().is_empty()) else {
        return Html::default();
    };
    html! {
        <div class="ghost" aria-hidden="true">
            <span>{ popup.line() }</span>{ popup.ghost() }
        </div>
    }
}

/// The completions. Who hears the page hears the chosen one, and of how many it is.
fn completions(events: &PromptEvents, list: &NodeRef) -> Html {
    let aid = events.aid.borrow();
    let words = events.props.words;
    // Who presses → at an empty prompt hears what stands there now.
    let taken = events.props.next.as_ref().filter(|_| aid.took_next);
    let taken = taken.map_or_else(String::new, |next| next.line.clone());
    let take = {
        let events = events.clone();
        Callback::from(move |at: usize| events.take_pick(Some(at)))
    };
    html! {
        <>
            <Aloud text={taken} />
            if let Some(popup) = &aid.popup {
                { listbox(popup, words, list, &take) }
            }
            if aid.unanswered_tabs > 0 {
                <p class="no-completions">
                    { words.terminal.no_completions }
                    <Aloud first={true} text={words.terminal.no_completions}
                        count={aid.unanswered_tabs} />
                </p>
            }
        </>
    }
}

/// The search through the history, as readline shows it.
fn search(events: &PromptEvents) -> Html {
    let aid = events.aid.borrow();
    let Some(search) = &aid.search else {
        return Html::default();
    };
    let memory = events.props.memory.borrow();
    let failed = if search.failed() { "failed " } else { "" };
    let looks = format!("({failed}reverse-i-search)`{}': ", search.text);
    let line = search.line(&memory.history).unwrap_or_default().to_owned();
    html! {
        <div class="row search" role="status" aria-live="off" lang="en">
            { &looks }<b>{ &line }</b>
            <Aloud first={true} text={if line.is_empty() { looks } else { line }} />
        </div>
    }
}

/// Pasted lines that wait for a yes.
fn pasted(events: &PromptEvents) -> Html {
    let memory = events.props.memory.borrow();
    let Some(pasted) = memory.paste(&events.props.shell) else {
        return Html::default();
    };
    let (host, words) = (&events.props.host, events.props.words);
    let next = host.next_beside(&events.props.shell);
    paste(&PasteBox {
        pasted,
        words,
        next_shell: words.shell_title(&next, &next),
        acts: events.paste_acts(),
    })
}

/// Puts the last lease's id at the caret.
fn lease(events: &PromptEvents) -> Html {
    let Some(id) = events.props.lease.clone() else {
        return Html::default();
    };
    let id = match events.props.kind {
        ShellKind::Go => format!("0x{id}"),
        ShellKind::Etcdctl => id,
    };
    let name = (events.props.words.terminal.insert_lease)(&id);
    let insert = {
        let (events, id) = (events.clone(), id.clone());
        Callback::from(move |_: MouseEvent| events.insert(&id))
    };
    html! {
        <button class="button lease" data-kind="small" aria-label={name.clone()}
            title={name} aria-description="" onclick={insert}>
            <span aria-hidden="true">{ "$LEASE " }<i>{ id }</i></span>
        </button>
    }
}

/// What was written there by a press has no keyboard with an Enter where one touches the screen.
fn touched(events: &PromptEvents) -> Html {
    if events.props.past {
        return Html::default();
    }
    html! {
        <button type="button" class="button touched" data-kind="main"
            onclick={events.on(PromptEvents::run)}>
            { icon(Glyph::Play) }{ events.props.words.terminal.run }
        </button>
    }
}

/// In the past: what Enter does, as a button.
fn fork(events: &PromptEvents) -> Html {
    if !events.props.past {
        return Html::default();
    }
    html! {
        <button class="button" data-kind="main" onclick={events.on(PromptEvents::run)}>
            { icon(Glyph::Fork) }{ events.props.words.terminal.fork_and_run }
            <kbd aria-hidden="true">{ "Enter" }</kbd>
        </button>
    }
}

/// Puts the list where its word is, after each drawing.
#[hook]
fn use_place(events: &PromptEvents, list: &NodeRef) {
    let (events, list) = (events.clone(), list.clone());
    use_effect(move || {
        if let Some(popup) = &events.aid.borrow().popup {
            listbox::place(&list, &events.field.0, popup.column());
        }
    });
}

/// Yew has no names for these events, so they are listened to by hand.
#[hook]
fn use_nameless_events(events: &PromptEvents) {
    let events = events.clone();
    use_effect(move || {
        let field = events.field.0.cast::<web_sys::HtmlElement>();
        let listeners = field.map(|field| {
            let (composed, put_in) = (events.clone(), events);
            let options = EventListenerOptions::enable_prevent_default();
            (
                EventListener::new(&field, "compositionend", move |_| composed.composed()),
                EventListener::new_with_options(&field, "beforeinput", options, move |event| {
                    put_in.before_input(event.unchecked_ref());
                }),
            )
        });
        move || drop(listeners)
    });
}
