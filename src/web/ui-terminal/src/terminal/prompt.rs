//! The prompt: an uncontrolled textarea that grows with its text, plus its completions, history
//! search and buttons.
//!
//! The browser owns the text. Nothing here writes to it during an input method (IME) composition.

use std::{cell::RefCell, rc::Rc};

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::{
    assist::PromptAssist,
    completion_notes::use_chinese_notes,
    enlarge::OpenForm,
    events::PromptEvents,
    field::PromptField,
    listbox,
    memory::PromptMemory,
    paste::{self, PastePreview, render_paste_preview},
    welcome::WELCOME_DESCRIPTION_ID,
};
use crate::i18n::TerminalStrings as _;
use session::view::{ShellKind, ShellState};
use ui_base::{
    components::{Button, IconButton, Size, Variant},
    drawing::icon::Glyph,
    i18n::{Language, Strings},
    platform::{announce::Announcement, browser},
};
use ui_host::host::StableHost;
use ui_host::{
    effect::{Effect, Owner, PromptEffect},
    host::{Host, use_effect_owner},
};

/// The properties of `Prompt`.
#[derive(Clone, Properties)]
pub(super) struct Props {
    pub host: Host,
    pub words: &'static Strings,
    pub shell: String,
    /// Whether the shell takes shell commands or Go statements.
    pub kind: ShellKind,
    /// The shell's state, such as idle or running.
    pub state: ShellState,
    /// The ID of the lease most recently granted in this shell.
    pub lease: Option<String>,
    /// The ID of the console's next entry.
    pub next_entry: u64,
    /// The drafts and the command history.
    pub memory: Rc<RefCell<PromptMemory>>,
    /// A reference to the textarea.
    pub field: NodeRef,
    /// Whether the user is viewing the past, and entering a command starts a new branch without asking.
    pub past: bool,
    /// Whether this is the user's first session, in which Enter at an empty prompt runs the
    /// suggested first command.
    pub first_visit: bool,
    /// Whether an empty prompt offers choices.
    pub offers_verbs: bool,
    /// The name of the client that types, if there are several.
    pub client: Option<AttrValue>,
    /// The control that shows and chooses the members to use.
    pub endpoint_picker: Html,
    /// The shell that Ctrl-C goes to.
    pub interrupted_shell: String,
    /// Called when the user submits input or interrupts the shell.
    pub on_enter: Callback<()>,
    /// Called to re-render the console after Ctrl-L.
    pub on_clear: Callback<()>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.shell == other.shell
            && self.words == other.words
            && self.state == other.state
            && self.lease == other.lease
            && self.next_entry == other.next_entry
            && self.past == other.past
            && self.host == other.host
            && self.first_visit == other.first_visit
            && self.offers_verbs == other.offers_verbs
            && self.client == other.client
            && self.interrupted_shell == other.interrupted_shell
    }
}

fn perform_effect(events: &PromptEvents, effect: PromptEffect) {
    match effect {
        PromptEffect::Fill(text) => {
            events.set_text(&text, "");
            events.field.focus();
            events.report_typing();
        }
        PromptEffect::RunOrPropose(command) if events.field.text() == command.text => {
            events.run_text(&command.text);
            events.field.set_text("", "");
            events.report_typing();
        }
        PromptEffect::Propose(command) | PromptEffect::RunOrPropose(command) => {
            events.propose(command.text.split_at(command.caret));
        }
    }
}

#[hook]
fn use_prompt_effects(events: &PromptEvents) {
    let (host, events) = (&events.props.host, events.clone());
    let perform = Callback::from(move |effect| {
        if let Effect::Prompt(effect) = effect {
            perform_effect(&events, effect);
        }
    });
    use_effect_owner(host, Some(Owner::Prompt), perform);
}

/// Updates the typing state after each render, because a restored draft fires no input event.
#[hook]
fn use_typing_report(events: &PromptEvents) {
    let (events, host) = (events.clone(), events.props.host.clone());
    use_effect(move || events.report_typing());
    use_effect_with((), move |()| move || host.set_typing(false));
}

#[component]
pub(super) fn Prompt(props: &Props) -> Html {
    let events = PromptEvents {
        props: props.clone(),
        field: PromptField(props.field.clone()),
        aid: use_mut_ref(PromptAssist::default),
        redraw: use_force_update(),
    };
    {
        let (events, pasted) = (
            events.clone(),
            props.memory.borrow().pending_paste_id(&props.shell),
        );
        // One paste can follow another before this effect has run for the empty prompt between them.
        use_effect_with((props.shell.clone(), pasted), move |(shell, pasted)| {
            events.aid.borrow_mut().close();
            events
                .field
                .set_text(&events.props.memory.borrow().draft(shell), "");
            if pasted.is_some() {
                browser::focus_by_id(paste::RUN_BUTTON_ID);
            }
        });
    }
    {
        let refused = props.host.read(|session| {
            session
                .last_rejected_command(&props.shell)
                .map(|pair| pair.0)
        });
        let events = events.clone();
        use_effect_with((props.shell.clone(), refused), move |_| {
            events.restore_rejected_input();
        });
    }
    {
        let events = events.clone();
        use_effect_with(props.shell.clone(), move |_| {
            events.offer_interrupted_paste();
        });
    }
    let needs_notes = props.words.language == Language::Zh && {
        let aid = events.aid.borrow();
        aid.popup.is_some() || (!browser::is_partly_loaded() && !aid.reported_text.0.is_empty())
    };
    use_chinese_notes(needs_notes, &events.redraw);
    use_prompt_effects(&events);
    use_typing_report(&events);
    let form = super::transaction::use_transaction_form(&events);
    use_native_listeners(&events);
    use_selected_completion_in_view(&events);
    let prompt_symbol = match props.state {
        ShellState::Idle if props.kind == ShellKind::Go => "go>",
        ShellState::Idle => "$",
        ShellState::Running | ShellState::Holding | ShellState::Reading => ">",
    };
    let placeholder = match (props.kind, props.state) {
        (ShellKind::Go, ShellState::Idle) => Some(r#"cli.Get(ctx, "hello")"#),
        (ShellKind::Etcdctl, ShellState::Idle) => Some(props.words.console().placeholder),
        _ => None,
    };
    html! {
        <>
            { render_history_search_row(&events) }
            { render_pending_paste_preview(&events) }
            <div class="prompt" data-state={if prompt_symbol == ">" { "busy" } else { "idle" }}>
                <b class="prompt__client" id="prompt-client">{ props.client.clone() }</b>
                <i class="prompt-sign" aria-hidden="true">{ prompt_symbol }</i>
                <div class="prompt-field">
                    { render_inline_completion_hint(&events) }
                    { render_prompt_textarea(&events, placeholder) }
                    // An empty placeholder keeps Yew from replacing the textarea.
                    { form.unwrap_or_default() }
                </div>
                <IconButton icon={Glyph::Cross} label={props.words.composer().clear} onclick={events.callback(|events, _| events.clear())} />
                { render_run_button(&events) }
                { props.endpoint_picker.clone() }
            </div>
            { render_completion_overlay(&events) }
        </>
    }
}

/// Renders the textarea, with ARIA attributes that link it to the completion list.
fn render_prompt_textarea(events: &PromptEvents, placeholder: Option<&'static str>) -> Html {
    let aid = events.aid.borrow();
    let chosen = aid
        .popup
        .as_ref()
        .map(|popup| listbox::option_id(popup.selected));
    let list = chosen.is_some().then_some("completions");
    html! {
        <textarea id="command" ref={events.field.0.clone()} rows="1"
            aria-label={events.props.words.terminal().command} aria-autocomplete="list"
            aria-controls={list} aria-activedescendant={chosen}
            aria-describedby={if events.props.first_visit { WELCOME_DESCRIPTION_ID } else { "prompt-client preview" }}
            placeholder={placeholder.unwrap_or(" ")}
            autocomplete="off" autocapitalize="off" autocorrect="off" spellcheck="false"
            data-gramm="false" enterkeyhint="go"
            onkeydown={events.callback(PromptEvents::on_keydown)} oninput={events.callback(PromptEvents::on_input)}
            onpaste={events.callback(PromptEvents::on_paste)} onblur={events.callback(PromptEvents::on_blur)}
            onkeyup={events.callback(|_, _: KeyboardEvent| {})} onclick={events.callback(|_, _: MouseEvent| {})}
            tabindex={events.transaction().map(|_| "-1")}
            onfocus={events.callback(|events, _: FocusEvent| _ = events.transaction().map(|_| events.redraw.force_update()))} />
    }
}

/// Renders the rest of the highlighted completion as ghost text after the typed input.
fn render_inline_completion_hint(events: &PromptEvents) -> Html {
    let aid = events.aid.borrow();
    let Some(popup) = aid
        .popup
        .as_ref()
        .filter(|popup| !popup.ghost_text().is_empty())
    else {
        return Html::default();
    };
    html! {
        <div class="ghost" aria-hidden="true">
            <span>{ popup.line() }</span>{ popup.ghost_text() }
        </div>
    }
}

/// Renders the completion list, or a notice that there are no completions. Screen readers announce
/// the highlighted completion and its position.
fn render_completion_overlay(events: &PromptEvents) -> Html {
    let aid = events.aid.borrow();
    let strings = events.props.words;
    let on_accept = {
        let events = events.clone();
        Callback::from(move |index: usize| events.accept_completion(Some(index)))
    };
    html! {
        <>
            { events.render_swallow_warning().or_else(|| events.render_repair()).unwrap_or_else(|| events.render_choices(&on_accept)) }
            if aid.unanswered_tabs > 0 {
                <p class="no-completions">
                    { strings.terminal().no_completions }
                    <Announcement first={true} text={strings.terminal().no_completions}
                        count={aid.unanswered_tabs} />
                </p>
            }
        </>
    }
}

/// Renders the reverse history search in readline's format.
fn render_history_search_row(events: &PromptEvents) -> Html {
    let aid = events.aid.borrow();
    let Some(search) = &aid.search else {
        return Html::default();
    };
    let memory = events.props.memory.borrow();
    let failed = if search.has_no_match() { "failed " } else { "" };
    let label = format!("({failed}reverse-i-search)`{}': ", search.text);
    let line = search
        .matched_command(&memory.history)
        .unwrap_or_default()
        .to_owned();
    html! {
        <div class="row search" role="status" aria-live="off" lang="en">
            { &label }<b>{ &line }</b>
            <Announcement first={true} text={if line.is_empty() { label } else { line }} />
        </div>
    }
}

/// Renders the preview of pasted text that awaits confirmation, if there is any.
fn render_pending_paste_preview(events: &PromptEvents) -> Html {
    let memory = events.props.memory.borrow();
    let Some(pasted) = memory.pending_paste(&events.props.shell) else {
        return Html::default();
    };
    let (host, strings) = (&events.props.host, events.props.words);
    let next = host.next_available_shell(&events.props.shell);
    let preview = render_paste_preview(&PastePreview {
        pasted,
        strings,
        next_shell: strings.shell_name(&next),
        actions: events.paste_actions(),
    });
    html! { <><OpenForm host={StableHost(host.clone())} />{ preview }</> }
}

/// Renders the Run button, which forks the timeline first while the user views the past. The prompt
/// keeps the focus when it is pressed.
fn render_run_button(events: &PromptEvents) -> Html {
    let strings = events.props.words.terminal();
    let (icon, label) = match events.props.past {
        true => (Glyph::Fork, strings.fork_and_run),
        false => (Glyph::Play, strings.run),
    };
    html! {
        <span class="prompt__run" data-forks={events.props.past.then_some("")} onmousedown={|event: MouseEvent| event.prevent_default()}>
            <Button variant={Variant::Primary} size={Size::Small} {icon} onclick={events.callback(PromptEvents::on_run_click)}>{ label }</Button>
        </span>
    }
}

#[hook]
fn use_selected_completion_in_view(events: &PromptEvents) {
    let events = events.clone();
    use_effect(move || {
        if events.aid.borrow().popup.is_some() {
            browser::scroll_into_view(".composer [aria-selected=true]");
        }
    });
}

/// Attaches the `compositionend` and `beforeinput` listeners manually, because Yew has no
/// attributes for them.
#[hook]
fn use_native_listeners(events: &PromptEvents) {
    let events = events.clone();
    use_effect(move || {
        let field = events.field.0.cast::<web_sys::HtmlElement>();
        let listeners = field.map(|field| {
            let (composition_events, input_events) = (events.clone(), events);
            let options = EventListenerOptions::enable_prevent_default();
            (
                EventListener::new(&field, "compositionend", move |_| {
                    composition_events.on_composition_end();
                }),
                EventListener::new_with_options(&field, "beforeinput", options, move |event| {
                    input_events.on_before_input(event.unchecked_ref());
                }),
            )
        });
        move || drop(listeners)
    });
}
