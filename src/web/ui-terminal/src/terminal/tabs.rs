//! The shell tabs. A dot on each tab shows whether the shell is idle, running, streaming or reading
//! input.

use std::collections::BTreeMap;

use yew::prelude::*;

use super::unread::UnreadEvents;
use crate::i18n::TerminalStrings as _;
use session::view::{Shell, ShellState};
use ui_base::{
    components::IconButton,
    drawing::icon::{Glyph, icon},
    i18n::Strings,
    platform::{browser, keys::key_name},
};

pub(super) struct Tab {
    name: String,
    title: String,
    /// The shell's name together with its title, if the two differ.
    tooltip: Option<String>,
    state: ShellState,
    /// Whether the shell runs a healthy, long-running Go program.
    is_serving: bool,
    /// Whether the title is the name of a job.
    is_job: bool,
    /// The number of watch events that arrived while the shell was hidden.
    unread_events: usize,
}

impl Tab {
    /// Builds one tab for each shell, given with whether its title is the name of a job.
    pub(super) fn for_shells(
        shells: &[(Shell, bool)],
        unread: &BTreeMap<String, UnreadEvents>,
        strings: &Strings,
    ) -> Vec<Self> {
        let unread_events =
            |shell: &Shell| unread.get(&shell.name).map_or(0, |unread| unread.events);
        let tabs = shells.iter();
        tabs.map(|(shell, is_job)| Self {
            is_job: *is_job,
            ..Self::for_shell(shell, unread_events(shell), strings)
        })
        .collect()
    }

    fn for_shell(shell: &Shell, unread_events: usize, strings: &Strings) -> Self {
        let title = strings.shell_tab_title(&shell.name, &shell.title);
        let shell_name = strings.shell_name(&shell.name);
        Self {
            name: shell.name.clone(),
            tooltip: (shell_name != title).then(|| format!("{shell_name} · {title}")),
            title,
            state: shell.state,
            is_serving: shell.serves,
            is_job: false,
            unread_events,
        }
    }

    fn state_css_name(&self) -> &'static str {
        match self.state {
            ShellState::Idle => "idle",
            ShellState::Running => "running",
            ShellState::Holding => "holding",
            ShellState::Reading => "reading",
        }
    }
}

/// The data and callbacks needed to render the tab bar.
pub(super) struct TabBar<'a> {
    pub tabs: Vec<Tab>,
    /// The name of the selected shell.
    pub active: &'a str,
    /// The shells whose job gets no answers.
    pub stalled: Vec<String>,
    /// The name of the second shell in split view.
    pub split_shell: Option<&'a str>,
    pub strings: &'static Strings,
    /// Selects the shell with the given name.
    pub on_select: Callback<String>,
    /// Opens a new shell, which is a Go shell if the argument is `true`.
    pub on_open: Callback<bool>,
    /// Closes the shell with the given name.
    pub on_close: Callback<String>,
}

/// Renders the tabs, followed by the buttons that open and close shells.
pub(super) fn render_tab_bar(bar: &TabBar<'_>) -> Html {
    let strings = bar.strings.terminal();
    let open = bar.on_open.reform(|_: MouseEvent| false);
    let active = bar.tabs.iter().find(|tab| tab.name == bar.active);
    let closable = bar.tabs.len() > 1;
    html! {
        <>
            <div class="tabs tabs--panel" role="tablist" aria-label={strings.shells}
                onkeydown={tab_navigation_handler(bar)}>
                { for bar.tabs.iter().map(|tab| render_tab_button(bar, tab)) }
            </div>
            <IconButton icon={Glyph::Plus} label={strings.new_shell} onclick={open} />
            if let (true, Some(active)) = (closable, active) {
                { render_close_shell_button(bar, active) }
            }
            <span class="grow" />
        </>
    }
}

fn render_tab_button(bar: &TabBar<'_>, tab: &Tab) -> Html {
    let selected = tab.name == bar.active;
    let choose = {
        let (choose, name) = (bar.on_select.clone(), tab.name.clone());
        Callback::from(move |_: MouseEvent| choose.emit(name.clone()))
    };
    html! {
        <button key={tab.name.clone()} class="tab" role="tab" id={tab_id(&tab.name)}
            aria-selected={selected.to_string()} aria-controls="shell-panel"
            data-shown={(bar.split_shell == Some(tab.name.as_str())).then_some("true")}
            tabindex={if selected { "0" } else { "-1" }}
            data-testid={format!("shell-{}", tab.name)} title={tab.tooltip.clone()}
            aria-description="" onclick={choose}>
            // A job's name is shortened before its last word, which distinguishes it from other jobs.
            if let Some(space) = tab.title.rfind(' ').filter(|_| tab.is_job) {
                <span class="tab-title" data-job="true"><span>{ &tab.title[..space] }</span>{ &tab.title[space..] }</span>
            } else {
                if tab.state == ShellState::Holding { { icon(Glyph::Eye) } }
                <span class="tab-title">{ &tab.title }</span>
            }
            if tab.unread_events > 0 {
                <small class="tab-new">{ (bar.strings.terminal().new_events)(tab.unread_events) }</small>
            }
            <i class="dot" data-state={tab.state_css_name()}
                data-serves={tab.is_serving.then_some("true")} data-stalled={bar.stalled.contains(&tab.name).then_some("true")} />
        </button>
    }
}

/// Returns the DOM ID of a shell's tab. Spaces are replaced because an ID cannot contain them.
pub(crate) fn tab_id(name: &str) -> String {
    format!("tab-{}", name.replace(' ', "-"))
}

/// Returns a key handler that selects and focuses another tab on the arrow keys, Home and End.
fn tab_navigation_handler(bar: &TabBar<'_>) -> Callback<KeyboardEvent> {
    let names: Vec<String> = bar.tabs.iter().map(|tab| tab.name.clone()).collect();
    let (active, choose) = (bar.active.to_owned(), bar.on_select.clone());
    Callback::from(move |event: KeyboardEvent| {
        let Some(index) = names.iter().position(|name| *name == active) else {
            return;
        };
        let next = match key_name(&event).as_str() {
            "ArrowRight" => (index + 1) % names.len(),
            "ArrowLeft" => (index + names.len() - 1) % names.len(),
            "Home" => 0,
            "End" => names.len() - 1,
            _ => return,
        };
        event.prevent_default();
        choose.emit(names[next].clone());
        browser::focus_by_id(&tab_id(&names[next]));
    })
}

/// Renders the button that closes the selected shell.
fn render_close_shell_button(bar: &TabBar<'_>, tab: &Tab) -> Html {
    let name = (bar.strings.terminal().close)(&tab.title);
    let close = {
        let (close, shell) = (bar.on_close.clone(), tab.name.clone());
        Callback::from(move |_: MouseEvent| close.emit(shell.clone()))
    };
    html! {
        <IconButton icon={Glyph::Cross} label={name} onclick={close} />
    }
}
