//! The terminal's toolbar, with the find, split and copy buttons.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use session::view::LineKind;
use ui_base::{
    drawing::icon::{Glyph, icon},
    i18n::Strings,
    platform::{announce, clipboard::copy_to_clipboard},
};
use ui_host::host::{Host, Session};

/// The data and callbacks needed to render the toolbar.
pub(super) struct Toolbar<'a> {
    pub host: &'a Host,
    pub strings: &'static Strings,
    /// The name of the selected shell.
    pub shell: &'a str,
    /// Whether two shells are shown side by side.
    pub split: bool,
    /// Toggles split view.
    pub on_split: Callback<()>,
    /// Opens the find bar when called with `true`.
    pub on_find: &'a Callback<bool>,
    /// The message that reports whether the last copy succeeded.
    pub copy_status: &'a UseStateHandle<&'static str>,
}

/// Renders the toolbar's buttons and the result of the last copy.
pub(super) fn toolbar(tools: &Toolbar<'_>) -> Html {
    let strings = &tools.strings.terminal;
    let output = {
        let (host, shell) = (tools.host.clone(), tools.shell.to_owned());
        Callback::from(move |_: MouseEvent| transcript_text(&host, &shell))
    };
    let script = {
        let host = tools.host.clone();
        Callback::from(move |_: MouseEvent| host.read(Session::script))
    };
    let find = tools.on_find.reform(|_: MouseEvent| true);
    let split = tools.on_split.reform(|_: MouseEvent| ());
    let pressed = tools.split.to_string();
    html! {
        <div class="tools">
            <span class="said" role="status" aria-live="off">{ announce::render_text_and_read_aloud(**tools.copy_status) }</span>
            { render_toolbar_button(strings.find, Glyph::Find, None, find) }
            { render_toolbar_button(strings.split, Glyph::Split, Some(pressed), split) }
            { render_toolbar_button(strings.copy_output, Glyph::Copy, None, copy_handler(tools, output)) }
            { render_toolbar_button(strings.copy_script, Glyph::Script, None, copy_handler(tools, script)) }
        </div>
    }
}

fn render_toolbar_button(
    name: &'static str,
    glyph: Glyph,
    pressed: Option<String>,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <button class="legacy-button" data-kind="quiet" data-shape="square" aria-label={name}
            title={name}
            aria-description="" aria-pressed={pressed} {onclick}>{ icon(glyph) }</button>
    }
}

/// Returns a click handler that copies text to the clipboard and reports whether that succeeded.
fn copy_handler(tools: &Toolbar<'_>, text: Callback<MouseEvent, String>) -> Callback<MouseEvent> {
    let (strings, status) = (&tools.strings.terminal, tools.copy_status.clone());
    Callback::from(move |event: MouseEvent| {
        let (text, status) = (text.emit(event), status.clone());
        spawn_local(async move {
            let done = copy_to_clipboard(&text).await;
            status.set(if done {
                strings.copied
            } else {
                strings.not_copied
            });
        });
    })
}

/// Returns a shell's commands, input and output as plain text, without cluster events and notes.
fn transcript_text(host: &Host, shell: &str) -> String {
    let mut text = String::new();
    for line in host.read(|session| session.shell_lines_from(shell, 0)) {
        match line.kind {
            LineKind::World | LineKind::Note => continue,
            LineKind::Command => text.push_str("$ "),
            LineKind::Out | LineKind::Err | LineKind::Input | LineKind::Interrupt => {}
        }
        text.push_str(&line.text);
        text.push('\n');
    }
    text
}
