//! The dialog that lists the keyboard shortcuts.

use yew::prelude::*;

use ui_base::{
    components::Dialog,
    i18n::{Language, Strings, menu::SHORTCUT_HELP},
};

/// The dialog's element ID, which buttons use as their `popovertarget`.
pub(super) const DIALOG_ID: &str = "keyboard-map";

/// Renders the keyboard shortcuts dialog. Escape or a click outside closes it.
pub(super) fn render_shortcuts_dialog(strings: &'static Strings) -> Html {
    let rows = SHORTCUT_HELP.iter().map(|&(keys, english, chinese)| {
        let text = match strings.language {
            Language::En => english,
            Language::Zh => chinese,
        };
        let keys = keys.split(' ').map(|part| html! { <kbd>{ part }</kbd> });
        html! { <><dt>{ for keys }</dt><dd>{ text }</dd></> }
    });
    html! {
        <Dialog id={DIALOG_ID} title={strings.menu.shortcuts} words={strings}>
            <p>{ strings.menu.shortcuts_intro }</p>
            <dl class="shortcut-list">{ for rows }</dl>
        </Dialog>
    }
}
