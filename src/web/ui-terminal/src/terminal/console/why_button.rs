//! The buttons with which the user asks a console entry *Why?* and *What if…*.

use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::what_if_editor::Editable;
use crate::{explanations::why_button_id, i18n::TerminalStrings as _};
use ui_base::{
    command::{ExplanationPath, UiCommand},
    i18n::Strings,
};
use ui_host::host::StableHost;

/// A screen reader reads everything in a new row, so the button is hidden from it for this long.
const ANNOUNCEMENT_MS: u32 = 500;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Why {
    /// Whether no later entry has the button.
    pub is_latest: bool,
    pub is_open: bool,
}

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub host: StableHost,
    pub words: &'static Strings,
    pub entry: u64,
    pub why: Why,
    pub is_quiet: bool,
    /// The entry's command or sentence.
    pub about: Option<String>,
}

#[hook]
fn use_is_new() -> bool {
    let is_new = use_state(|| true);
    let setter = is_new.setter();
    use_effect_with((), move |()| {
        let timer = Timeout::new(ANNOUNCEMENT_MS, move || setter.set(false));
        move || drop(timer)
    });
    *is_new
}

#[component]
pub(super) fn WhyButton(
    Props {
        host,
        words,
        entry,
        why,
        is_quiet,
        about,
    }: &Props,
) -> Html {
    let is_new = use_is_new();
    let onclick = host.0.on_click(UiCommand::Explain(
        (!why.is_open).then(|| ExplanationPath::of_entry(*entry)),
    ));
    html! {
        <button type="button" class="entry__why" id={why_button_id(*entry)} data-quiet={is_quiet.then_some("true")} aria-hidden={is_new.then_some("true")}
            aria-live="off" aria-expanded={why.is_open.to_string()} aria-description={about.clone()} tabindex={if why.is_latest && !is_new { "0" } else { "-1" }} {onclick}>
            { words.explanations().why }
        </button>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct WhatIfProps {
    pub words: &'static Strings,
    pub editable: Editable,
    pub onclick: Callback<MouseEvent>,
}

#[component]
pub(super) fn WhatIfButton(
    WhatIfProps {
        words,
        editable,
        onclick,
    }: &WhatIfProps,
) -> Html {
    let is_new = use_is_new();
    html! {
        <button type="button" class="entry__what-if" data-quiet={(!editable.is_latest && !editable.is_open).then_some("true")} aria-hidden={is_new.then_some("true")}
            aria-live="off" aria-expanded={editable.is_open.to_string()} tabindex={if editable.is_latest && !is_new { "0" } else { "-1" }} {onclick}>
            { words.what_if().ask }
        </button>
    }
}
