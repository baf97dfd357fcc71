//! The scrolling part of a shell: welcome, transcript, what it waits for, prompt.
//!
//! It follows the end of the transcript as long as the visitor is there.

use std::{cell::RefCell, rc::Rc};

use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlElement;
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
    tabs,
    transcript::{Transcript, transcript},
    waiting::waiting_row,
    welcome::welcome,
};
use crate::{
    browser,
    follow::Follow,
    geometry::Size,
    host::{Host, Session},
    i18n::Words,
    measure::use_size,
};
use session::{
    lesson::{Next, Reason},
    view::{self, LineKind, ShellKind, ShellState},
};

/// So near to the end counts as at the end, in CSS pixels.
const END_SLACK: i32 = 24;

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
    let (at_end, onscroll, unseen) = use_following(&shell.name, &scroller, &lines);
    // The first line to run stands at the top.
    let follows = at_end.clone();
    use_end(&scroller, &content, lines.next, move || {
        *follows.borrow() && !first_visit
    });
    let on_enter = {
        let at_end = at_end.clone();
        Callback::from(move |()| {
            at_end.replace(true);
        })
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
        <div class="shell" role="tabpanel" id={panel} onkeydown={ctrl_f(&props.on_find)}
            aria-labelledby={tabs::tab_id(&shell.name)} ref={scroller.clone()} {onscroll}>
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
            if unseen { { below(&scroller, words) } }
        </div>
        </>
    }
}

/// Whether the visitor follows the end, what notes that, and whether something came below what is
/// looked at.
#[hook]
fn use_following(
    shell: &str,
    scroller: &NodeRef,
    lines: &Lines,
) -> (Rc<RefCell<bool>>, Callback<Event>, bool) {
    let at_end = use_mut_ref(|| true);
    // The last command, and where the lines ended when their end was in sight.
    let seen = use_mut_ref(|| (String::new(), None, 0));
    let redraw = use_force_update();
    let is_command = |line: &&(String, view::Line)| line.1.kind == LineKind::Command;
    let begun = lines.rows.iter().rfind(is_command).map(|line| line.1.id);
    let mut seen = seen.borrow_mut();
    // Who begins a command, or turns to a shell, wants to see what it prints.
    if seen.0 != shell || begun > seen.1 {
        at_end.replace(true);
    }
    let follows = *at_end.borrow();
    let next = if follows { lines.next } else { seen.2 };
    *seen = (shell.to_owned(), begun, next);
    let onscroll = {
        let (scroller, at_end) = (scroller.clone(), at_end.clone());
        Callback::from(move |_: Event| {
            let is = is_at_end(&scroller);
            if at_end.replace(is) != is {
                redraw.force_update();
            }
        })
    };
    (at_end, onscroll, lines.next > next)
}

/// The way down to what was printed meanwhile.
fn below(scroller: &NodeRef, words: &Words) -> Html {
    let scroller = scroller.clone();
    let onclick = Callback::from(move |_: MouseEvent| to_end(&scroller));
    html! {
        <div class="below">
            <button type="button" class="button" data-kind="small" {onclick}>
                { words.terminal.new_output }<span aria-hidden="true">{ " ↓" }</span>
            </button>
        </div>
    }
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

/// Keeps the end in sight while the visitor `follows` it.
#[hook]
fn use_end(scroller: &NodeRef, content: &NodeRef, next: u64, follows: impl Fn() -> bool + 'static) {
    // Told, not asked for: that would lay out the page in the middle of its drawing.
    let tall = use_size(content, Size::default()).h;
    let room = use_size(scroller, Size::default()).h;
    let scroller = scroller.clone();
    use_effect_with((tall, room, next), move |_| {
        if follows() {
            to_end(&scroller);
        }
    });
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
    let lines = lines::read(
        &props.host,
        name,
        LineRange {
            next,
            asked: asked_here,
            all: props.finding,
            cleared,
        },
    );
    seen.borrow_mut().1 = lines.next;
    let more = {
        let name = name.clone();
        Callback::from(move |()| asked.set((name.clone(), asked_here + lines::WINDOW)))
    };
    (lines, more)
}

fn is_at_end(scroller: &NodeRef) -> bool {
    scroller.cast::<HtmlElement>().is_none_or(|element| {
        element.scroll_height() - element.scroll_top() - element.client_height() <= END_SLACK
    })
}

fn to_end(scroller: &NodeRef) {
    if browser::window().is_some()
        && let Some(cast) = scroller.cast::<HtmlElement>()
    {
        cast.set_scroll_top(cast.scroll_height());
    }
}
