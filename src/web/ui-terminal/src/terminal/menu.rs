//! The console's menu, which finds and copies.

use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use ui_base::{
    components::{IconButton, Menu, MenuItem, Target, anchor_menu},
    drawing::icon::Glyph,
    i18n::Strings,
    platform::{announce, clipboard},
};
use ui_host::host::{Host, Session};

const MENU_ID: &str = "shell-menu";

pub(super) struct ConsoleMenu<'a> {
    pub host: &'a Host,
    pub strings: &'static Strings,
    /// The items between finding and copying.
    pub items: Html,
    /// Opens the find bar when called with `true`.
    pub on_find: &'a Callback<bool>,
    /// The message that reports whether the last copy succeeded.
    pub copy_status: &'a UseStateHandle<&'static str>,
}

/// Renders the menu, its button and the result of the last copy.
pub(super) fn render_menu(tools: &ConsoleMenu<'_>) -> Html {
    let strings = tools.strings.terminal();
    let output = {
        let host = tools.host.clone();
        Callback::from(move |_: MouseEvent| host.read(Session::console_text))
    };
    let script = {
        let host = tools.host.clone();
        Callback::from(move |_: MouseEvent| {
            host.read(|session| session.without_passwords().script())
        })
    };
    let find = tools.on_find.reform(|_: MouseEvent| true);
    let (label, copy_label) = (tools.strings.console().menu, tools.strings.console().copy);
    html! {
        <div class="tools">
            <span class="said" role="status" aria-live="off">{ announce::render_text_and_read_aloud(**tools.copy_status) }</span>
            <IconButton icon={Glyph::Menu} {label} target={Target::Menu(MENU_ID)} onclick={anchor_menu} />
            <Menu id={MENU_ID} {label}>
                <MenuItem onclick={find}>{ strings.find }</MenuItem>
                { tools.items.clone() }
                <MenuItem onclick={copy_handler(tools, output)}>{ copy_label }</MenuItem>
                <MenuItem onclick={copy_handler(tools, script)}>{ strings.copy_script }</MenuItem>
            </Menu>
        </div>
    }
}

/// Returns a click handler that copies text to the clipboard and reports whether that succeeded.
fn copy_handler(
    tools: &ConsoleMenu<'_>,
    text: Callback<MouseEvent, String>,
) -> Callback<MouseEvent> {
    let (strings, status) = (tools.strings.terminal(), tools.copy_status.clone());
    Callback::from(move |event: MouseEvent| {
        let status = status.clone();
        clipboard::copy(text.emit(event), move |done| {
            status.set(if done {
                strings.copied
            } else {
                strings.not_copied
            });
        });
    })
}
