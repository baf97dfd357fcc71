//! The tabs of the shells: a dot tells whether one holds, waits or is at its prompt.

use std::collections::BTreeMap;

use yew::prelude::*;

use super::unread::Unread;
use crate::{
    browser,
    i18n::Words,
    icon::{Glyph, icon},
};
use session::view::{Shell, ShellState};

pub(super) struct Tab {
    name: String,
    title: String,
    /// The same with the shell's own name, where another one stands for it.
    whole: Option<String>,
    state: ShellState,
    /// Whether a program runs in it that is well.
    serves: bool,
    /// Events that came while it didn't show.
    new: usize,
}

impl Tab {
    /// The tabs of all shells.
    pub(super) fn all(
        shells: &[Shell],
        unread: &BTreeMap<String, Unread>,
        words: &Words,
    ) -> Vec<Self> {
        let new = |shell: &Shell| unread.get(&shell.name).map_or(0, |unread| unread.events);
        let tabs = shells.iter();
        tabs.map(|shell| Self::of(shell, new(shell), words))
            .collect()
    }

    fn of(shell: &Shell, new: usize, words: &Words) -> Self {
        let title = words.shell_title(&shell.name, &shell.title);
        let own = words.shell_name(&shell.name);
        Self {
            name: shell.name.clone(),
            whole: (own != title).then(|| format!("{own} · {title}")),
            title,
            state: shell.state,
            serves: shell.serves,
            new,
        }
    }

    fn state_word(&self) -> &'static str {
        match self.state {
            ShellState::Idle => "idle",
            ShellState::Running => "running",
            ShellState::Holding => "holding",
            ShellState::Reading => "reading",
        }
    }
}

/// What the row of tabs is given.
pub(super) struct TabRow<'a> {
    pub tabs: Vec<Tab>,
    /// The name of the one that shows.
    pub active: &'a str,
    /// The name of the one that shows beside it.
    pub other: Option<&'a str>,
    pub words: &'static Words,
    /// Chooses a shell.
    pub choose: Callback<String>,
    /// Opens a shell; for lines of Go, if so.
    pub open: Callback<bool>,
    /// Closes a shell.
    pub close: Callback<String>,
}

/// The row of tabs, then the buttons that open and close.
pub(super) fn tabs(row: &TabRow<'_>) -> Html {
    let words = &row.words.terminal;
    let open = row.open.reform(|_: MouseEvent| false);
    let open_go = row.open.reform(|_: MouseEvent| true);
    let active = row.tabs.iter().find(|tab| tab.name == row.active);
    let closable = row.tabs.len() > 1;
    html! {
        <>
            <div class="tabs" role="tablist" aria-label={words.shells}
                onkeydown={walk(row)}>
                { for row.tabs.iter().map(|tab| one(row, tab)) }
            </div>
            <button class="button" data-kind="quiet" data-shape="square"
                aria-label={words.new_shell} title={words.new_shell}
                aria-description="" onclick={open}>
                { icon(Glyph::Plus) }
            </button>
            <button class="button new-go" data-kind="quiet" aria-label={words.new_go_shell}
                title={words.new_go_shell} aria-description="" onclick={open_go}>
                { icon(Glyph::Plus) }<span aria-hidden="true">{ "Go" }</span>
            </button>
            if let (true, Some(active)) = (closable, active) {
                { close(row, active) }
            }
            <span class="grow" />
        </>
    }
}

/// One tab.
fn one(row: &TabRow<'_>, tab: &Tab) -> Html {
    let selected = tab.name == row.active;
    let choose = {
        let (choose, name) = (row.choose.clone(), tab.name.clone());
        Callback::from(move |_: MouseEvent| choose.emit(name.clone()))
    };
    html! {
        <button key={tab.name.clone()} class="tab" role="tab" id={tab_id(&tab.name)}
            aria-selected={selected.to_string()} aria-controls="shell-panel"
            data-shown={(row.other == Some(tab.name.as_str())).then_some("true")}
            tabindex={if selected { "0" } else { "-1" }}
            data-testid={format!("shell-{}", tab.name)} title={tab.whole.clone()}
            aria-description="" onclick={choose}>
            if tab.state == ShellState::Holding {
                { icon(Glyph::Eye) }
            }
            <span class="tab-title">{ &tab.title }</span>
            if tab.new > 0 {
                <small class="tab-new">{ (row.words.terminal.new_events)(tab.new) }</small>
            }
            <i class="dot" data-state={tab.state_word()}
                data-serves={tab.serves.then_some("true")} />
        </button>
    }
}

/// A tab's id: spaces don't fit into one.
pub(crate) fn tab_id(name: &str) -> String {
    format!("tab-{}", name.replace(' ', "-"))
}

/// The arrow keys choose the neighbour and take the focus along.
fn walk(row: &TabRow<'_>) -> Callback<KeyboardEvent> {
    let names: Vec<String> = row.tabs.iter().map(|tab| tab.name.clone()).collect();
    let (active, choose) = (row.active.to_owned(), row.choose.clone());
    Callback::from(move |event: KeyboardEvent| {
        let Some(at) = names.iter().position(|name| *name == active) else {
            return;
        };
        let next = match event.key().as_str() {
            "ArrowRight" => (at + 1) % names.len(),
            "ArrowLeft" => (at + names.len() - 1) % names.len(),
            "Home" => 0,
            "End" => names.len() - 1,
            _ => return,
        };
        event.prevent_default();
        choose.emit(names[next].clone());
        browser::focus_id(&tab_id(&names[next]));
    })
}

/// Closes the shell that shows.
fn close(row: &TabRow<'_>, tab: &Tab) -> Html {
    let name = (row.words.terminal.close)(&tab.title);
    let close = {
        let (close, shell) = (row.close.clone(), tab.name.clone());
        Callback::from(move |_: MouseEvent| close.emit(shell.clone()))
    };
    html! {
        <button class="button" data-kind="quiet" data-shape="square" aria-label={name.clone()}
            title={name} aria-description="" onclick={close}>
            { icon(Glyph::Cross) }
        </button>
    }
}
