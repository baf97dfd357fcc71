//! The main menu's items for shells.

use yew::prelude::*;

use super::{Usage, shells::render_shell_items};
use ui_host::{
    PanelProps,
    active_shell::{active_shell_name, has_opened_shell},
    host::{Session, use_host_value},
};

#[derive(PartialEq, Properties)]
pub struct Props {
    pub pane: PanelProps,
    pub usage: Usage,
}

#[component]
pub fn ShellItems(Props { pane, usage }: &Props) -> Html {
    let closable = use_host_value(&pane.host, |host| {
        let has_choice = has_opened_shell(host) || host.has_named_shells();
        (has_choice && host.read(Session::shells).len() > 1).then(|| active_shell_name(host))
    });
    let closable = closable
        .as_deref()
        .map(|shell| (shell, pane.words.shell_name(shell)));
    render_shell_items(pane, *usage, closable)
}
