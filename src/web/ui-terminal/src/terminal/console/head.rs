//! The console's head: the title, the chips, the menu and the current filter.

use yew::prelude::*;

use super::{Change, Parts, Usage, chips::Chips, shells};
use crate::{
    i18n::TerminalStrings as _,
    keyboard,
    terminal::{
        enlarge::use_enlarge_button,
        menu::{ConsoleMenu, render_menu},
    },
};

/// Returns whether the console is enlarged, and its head.
#[hook]
pub(super) fn use_head(parts: Parts<'_>) -> (bool, Html) {
    let Parts {
        props,
        pane,
        scope,
        clients,
        change,
    } = parts;
    let (words, usage, own_shell) = (pane.words, props.usage, &scope.own_shell);
    let (is_enlarged, enlarge_button) = use_enlarge_button(&pane.host, !usage.is_guided(), words);
    let copy_status = use_state_eq(|| "");
    let has_choice = !clients.choices.is_empty();
    let closable = has_choice.then(|| (own_shell.as_str(), clients.name(own_shell)));
    let chips = Chips {
        pane,
        usage,
        clients,
        jobs: &scope.jobs,
        active: own_shell,
        selected: scope.job().map(|(job, _)| job.run),
        change,
    };
    let alone = scope
        .alone
        .filter(|shell| has_choice || *shell != own_shell);
    let filter = scope
        .job()
        .map(|(_, name)| name.clone())
        .or(alone.map(|shell| clients.name(shell)));
    let menu = ConsoleMenu {
        host: &pane.host,
        strings: words,
        items: html! { <>{ props.menu_items.clone() }{ shells::render_shell_items(pane, usage, closable) }{ props.last_menu_items.clone() }</> },
        on_find: &change.reform(Change::Search),
        copy_status: &copy_status,
    };
    let is_playground = !usage.is_guided();
    let head = html! {
        <>
            <div class="panel__head">
                <h2 class={if is_playground || !chips.is_empty() { "unseen" } else { "panel__title" }}>{ words.console().region }</h2>
                if is_playground {
                    { props.tools.clone() }
                    if usage == Usage::Workbench { { enlarge_button } }
                } else {
                    { chips.render() }
                    <span class="grow" />
                    { enlarge_button }
                }
                { render_menu(&menu) }
                { keyboard::render_done_button(words) }
            </div>
            if is_playground { { chips.render() } }
            if let Some(name) = filter { { chips.render_filter(&name) } }
        </>
    };
    (is_enlarged, head)
}
