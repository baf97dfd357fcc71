//! The scrolling part of a shell: welcome, transcript, what it waits for, prompt.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{
    cause::use_causes,
    editor::Editor,
    fate::FateContext,
    find::{ctrl_f, use_find},
    future,
    lines::{self, LineRange, Lines},
    memory::PromptMemory,
    otherwise::use_others,
    prompt::Prompt,
    scroll::{Scroll, ScrollInput, use_scroll},
    tabs,
    transcript::{Transcript, transcript},
    waiting::waiting_row,
    welcome::welcome,
};
use crate::{
    browser,
    follow::Follow,
    host::{Host, Session},
    i18n::Words,
};
use session::{
    lesson::{Next, Reason},
    view::{self, ShellKind, ShellState},
};

/// After so long a browser has taken note of what came into sight.
const COMES_MS: i32 = 100;

#[derive(Clone, Properties)]
pub(super) struct Props {
    pub host: Host,
    pub words: &'static Words,
    pub active: view::Shell,
    pub follow: Follow,
    /// Whether it stands beside the chosen one.
    pub beside: bool,
    /// Whether its prompt offers the next line to try.
    pub offers: bool,
    /// Whether its output is searched.
    pub finding: bool,
    /// Begins or ends a search.
    pub on_find: Callback<bool>,
    /// Drafts and history.
    pub memory: Rc<RefCell<PromptMemory>>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        self.host == other.host
            && self.words == other.words
            && self.active == other.active
            && self.beside == other.beside
            && self.offers == other.offers
            && self.finding == other.finding
            && self.follow == other.follow
    }
}

/// The scrolling part.
#[component]
pub(super) fn Body(props: &Props) -> Html {
    let (scroller, field_ref) = (use_node_ref(), use_node_ref());
    let content = use_node_ref();
    let redraw = use_force_update();
    let shell = &props.active;
    let (past, branch) = props
        .host
        .read(|session| (session.past(), session.branch().to_owned()));
    let comes = use_coming(format!("{} {branch} {past}", shell.name));
    let (lines, earlier) = use_lines(props);
    let others = use_others(&props.host, &shell.name, &lines, &props.memory);
    use_causes(&lines, &redraw);
    let untouched = lines.rows.is_empty() && lines.next == 0;
    let first_visit = untouched && !props.host.read(Session::is_guided);
    let scroll = use_scroll(&ScrollInput {
        scroller: &scroller,
        content: &content,
        lines: &lines,
        is_idle: shell.state == ShellState::Idle,
        is_past: past,
        shows_welcome: first_visit,
    });
    let on_enter = {
        let scroll = scroll.clone();
        Callback::from(move |()| scroll.follow_end())
    };
    let on_edit = {
        let scroll = scroll.clone();
        Callback::from(move |event: Event| scroll.reveal_prompt(&event))
    };
    let on_clear = Callback::from(move |()| redraw.force_update());
    let (find, find_bar) = use_find(props, &lines, &scroller);
    let (host, words) = (&props.host, props.words);
    let (panel, field) = if props.beside {
        ("shell-panel-2", "command-2")
    } else {
        ("shell-panel", "command")
    };
    html! {
        <>
        { find_bar }
        <div class="shell" role="tabpanel" id={panel} onkeydown={on_key(&scroll, &props.on_find)}
            aria-labelledby={tabs::tab_id(&shell.name)} ref={scroller.clone()}
            onscroll={scroll.on_scroll()} oninput={on_edit.reform(InputEvent::into)}
            onpaste={on_edit}>
            <div ref={content}>
            if first_visit {
                { welcome(host, shell, words) }
            }
            { transcript(&Transcript {
                host, words, shell: &shell.name, go: shell.kind == ShellKind::Go,
                lines: &lines, earlier: &earlier,
                follow: &props.follow, find: &find, others: &others,
                memory: &props.memory, field: &field_ref, comes,
            }) }
            { waiting_row(host, shell, words) }
            { future::future(
                FateContext { host, words, shell: &shell.name, choose: &props.follow.choose },
                &lines.rows,
            ) }
            { foot(props, (&field_ref, field), (lines.next, first_visit), (on_enter, on_clear)) }
            </div>
            { scroll.end_button(&lines, words) }
        </div>
        </>
    }
}

/// Handles keys anywhere in the shell: Ctrl+F, and editing a prompt that is out of view.
fn on_key(scroll: &Scroll, on_find: &Callback<bool>) -> Callback<KeyboardEvent> {
    let (scroll, find) = (scroll.clone(), ctrl_f(on_find));
    Callback::from(move |event: KeyboardEvent| {
        // These change the prompt, or need to see it, without an input event.
        let edits = match event.key().as_str() {
            "ArrowUp" | "ArrowDown" | "ArrowRight" | "Enter" | "Backspace" => true,
            "r" => event.ctrl_key(),
            _ => false,
        };
        if edits {
            scroll.reveal_prompt(&event);
        }
        find.emit(event);
    })
}

/// The prompt, or what is edited there.
fn foot(
    props: &Props,
    (field, id): (&NodeRef, &'static str),
    (next_line_id, first_visit): (u64, bool),
    (on_enter, on_clear): (Callback<()>, Callback<()>),
) -> Html {
    let (host, words, shell) = (&props.host, props.words, &props.active);
    if let Some(editing) = host.editing(&shell.name) {
        return html! {
            <Editor key="editor" host={host.clone()} {words} shell={shell.name.clone()} {editing} />
        };
    }
    html! {
        <Prompt host={host.clone()} {words} shell={shell.name.clone()} kind={shell.kind}
            state={shell.state} lease={shell.lease.clone()} next_line={next_line_id}
            memory={props.memory.clone()} field={field.clone()} {id}
            past={host.read(Session::past)}
            next={next_line(props, first_visit)} {first_visit} {on_enter} {on_clear} />
    }
}

/// Whether this shell, as it is now or as it was, has only now come into sight.
#[hook]
fn use_coming(shell: String) -> bool {
    let settled = use_state(String::new);
    let comes = *settled != shell;
    use_effect_with(shell, move |shell| {
        let shell = shell.clone();
        spawn_local(async move {
            browser::pause(COMES_MS).await;
            settled.set(shell);
        });
    });
    comes
}

/// The line to try next, where the visitor is at a prompt of his own visit.
fn next_line(props: &Props, first_visit: bool) -> Option<Next> {
    let (host, shell) = (&props.host, &props.active);
    let at_prompt = shell.state == ShellState::Idle && shell.kind == ShellKind::Etcdctl;
    let wanted = props.offers && at_prompt && !first_visit && !props.memory.borrow().next_off;
    let next = host.read(|session| wanted.then(|| session.next_line(&shell.name)))?;
    // Whoever made the visit of a link has other things to show.
    next.filter(|next| !host.is_foreign() || matches!(next.reason, Reason::Redis(_)))
}

/// The lines to draw, and the way to ask for more.
#[hook]
fn use_lines(props: &Props) -> (Lines, Callback<()>) {
    let name = &props.active.name;
    // Both belong to one shell; another one begins anew.
    let asked = use_state(|| (String::new(), 0_u64));
    let seen = use_mut_ref(|| (String::new(), u64::MAX));
    let asked_here = if asked.0 == *name { asked.1 } else { 0 };
    if seen.borrow().0 != *name {
        let next = props
            .host
            .read(|session| session.lines(name, 0))
            .last()
            .map_or(0, |line| line.id + 1);
        seen.replace((name.clone(), next));
    }
    let cleared = props.memory.borrow().cleared(name);
    let next = seen.borrow().1;
    let last_command = use_mut_ref(|| None);
    let is_idle = props.active.state == ShellState::Idle;
    let whole_from = last_command.borrow().filter(|_| is_idle);
    let lines = lines::read(
        &props.host,
        name,
        LineRange {
            next,
            asked: asked_here,
            all: props.finding,
            cleared,
            whole_from,
        },
    );
    seen.borrow_mut().1 = lines.next;
    last_command.replace(lines.last_command());
    let more = {
        let name = name.clone();
        Callback::from(move |()| asked.set((name.clone(), asked_here + lines::WINDOW)))
    };
    (lines, more)
}
