//! Opens and closes shells.

use yew::prelude::*;

use super::Usage;
use crate::i18n::TerminalStrings as _;
use ui_base::{
    components::MenuItem,
    platform::{
        announce::{self, AnnouncementKind},
        browser, focus,
    },
};
use ui_host::{
    PanelProps,
    active_shell::{offer_shells, open_shell, select_shell},
    host::Input,
};

/// Returns a click handler that opens a shell and chooses it. A Go shell runs Go code line by line.
fn new_shell_handler(pane: &PanelProps, is_go: bool) -> Callback<MouseEvent> {
    let (host, words) = (pane.host.clone(), pane.words);
    Callback::from(move |_| {
        offer_shells(&host);
        let name = open_shell(&host, is_go);
        // In the past, the user first has to agree to a new branch.
        if host.read(|session| session.shell_state(&name)).is_some() {
            announce::announce_message(AnnouncementKind::Response, &words.shell_name(&name));
            select_shell(&host, &name);
        }
        wasm_bindgen_futures::spawn_local(async {
            browser::sleep_ms(0).await;
            focus::focus_prompt();
        });
    })
}

/// Renders the menu's items for shells. `closable` has the active shell and its name, if there are others.
pub(super) fn render_shell_items(
    pane: &PanelProps,
    usage: Usage,
    closable: Option<(&str, String)>,
) -> Html {
    let strings = pane.words.terminal();
    let close = closable.map(|(shell, name)| {
        let (host, shell) = (pane.host.clone(), shell.to_owned());
        let onclick = move |_| {
            host.apply(Input::CloseShell {
                name: shell.clone(),
            });
        };
        html! { <MenuItem {onclick}>{ (strings.close)(&name) }</MenuItem> }
    });
    html! {
        if !pane.host.is_display_only() {
            <MenuItem act="new-shell" onclick={new_shell_handler(pane, false)}>{ strings.new_shell }</MenuItem>
            if !usage.is_guided() {
                <MenuItem act="go-shell" onclick={new_shell_handler(pane, true)}>{ strings.new_go_shell }</MenuItem>
                { close }
            }
        }
    }
}
