//! The console's head: the title, the chips and the current filter. The playground has a toolbar instead of a title.

use yew::prelude::*;

use super::{Parts, chips::Chips};
use crate::{
    i18n::TerminalStrings as _,
    keyboard,
    terminal::{enlarge::use_enlarge_button, find::render_find_button},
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
    let (is_enlarged, enlarge_button) = use_enlarge_button(pane);
    let has_choice = !clients.choices.is_empty();
    let chips = Chips {
        pane,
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
    let is_playground = !usage.is_guided();
    let head = html! {
        <>
            if is_playground {
                { keyboard::render_done_button(words) }
            } else {
                <div class="panel__head">
                    <h2 class={if chips.is_empty() { "panel__title" } else { "unseen" }}>{ words.console().region }</h2>
                    { chips.render() }
                    <span class="grow" />
                    { render_find_button(pane) }
                    { enlarge_button }
                    { keyboard::render_done_button(words) }
                </div>
            }
            if let Some(name) = filter { { chips.render_filter(&name) } }
        </>
    };
    (is_enlarged, head)
}
