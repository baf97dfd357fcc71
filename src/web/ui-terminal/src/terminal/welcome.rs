//! The welcome message for a new user: one sentence and one command to run.

use yew::prelude::*;

use super::wrap::{Keep, render_text_keeping_words_whole};
use crate::i18n::TerminalStrings as _;
use lesson::Door;
use session::view::{Shell, ShellKind};
use ui_base::{
    command::UiCommand,
    components::{Button, Size},
    drawing::icon::{Glyph, icon},
    i18n::Strings,
    platform::browser,
};
use ui_host::{
    host::{Host, Session},
    snapshot_viewer,
};

/// The DOM ID of the text that screen readers announce with the prompt in the user's first session.
pub(super) const WELCOME_DESCRIPTION_ID: &str = "first-words";

/// Returns the command to suggest to a new user: a `put`, its Go equivalent in a Go shell, or a
/// `kubectl` command on a kubeadm node.
pub(super) fn suggested_first_command(host: &Host, is_go: bool) -> &'static str {
    if !is_go && host.read(|session| session.world().config().kubeadm) {
        "kubectl get pods -A"
    } else if is_go {
        "cli.Put(ctx, \"hello\", \"world\")"
    } else {
        "etcdctl put hello world"
    }
}

/// Renders the button that opens the troubleshooting lessons.
fn render_troubleshooting_button(host: &Host, strings: &'static Strings) -> Html {
    let host = host.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        host.dispatch(UiCommand::OpenLessons);
        browser::reveal_when_rendered(format!("[data-testid=door-{}]", Door::Broken.as_str()));
    });
    html! {
        <Button size={Size::Small} {onclick}>
            { strings.app.broken_cluster }
        </Button>
    }
}

/// Renders the playground's welcome sentence, and a button that runs the suggested command.
pub(super) fn render_playground_welcome(host: &Host, shell: &Shell, strings: &Strings) -> Html {
    html! {
        <div class="welcome">
            <p>{ strings.console().welcome }</p>
            { render_first_command(host, &shell.name, shell.kind == ShellKind::Go, strings) }
        </div>
    }
}

/// Renders the same for named shells. It also names the leader, and offers other ways to start.
pub(super) fn render_named_shell_welcome(
    host: &Host,
    shell: &Shell,
    strings: &'static Strings,
) -> Html {
    // When embedded in an iframe, the app sticks to the topic of the surrounding page.
    let opener = (!browser::is_in_iframe()).then(|| {
        html! { <>{ snapshot_viewer::render_open_viewer_button(host, strings) }{ " " }{ render_troubleshooting_button(host, strings) }</> }
    });
    let all_strings = strings;
    let (strings, is_go) = (strings.terminal(), shell.kind == ShellKind::Go);
    let cluster = host.read(Session::cluster);
    let leader = cluster
        .leader
        .and_then(|leader| cluster.members.get(leader));
    let is_kubeadm = host.read(|session| session.world().config().kubeadm);
    let sentence = match leader {
        _ if is_kubeadm => strings.welcome_node.to_owned(),
        Some(leader) => (strings.welcome)(cluster.members.len(), &leader.name),
        None => (strings.welcome_no_leader)(cluster.members.len()),
    };
    let program_host = host.clone();
    let program = Callback::from(move |_: MouseEvent| {
        crate::program::reveal_editor(&program_host);
        browser::reveal_when_rendered("#program-text".to_owned());
    });
    html! {
        <div class="welcome">
            <p>{ sentence }</p>
            <p class="own-database">{ opener }</p>
            { render_first_command(host, &shell.name, is_go, all_strings) }
            if is_go {
                <Button size={Size::Small} onclick={program}>
                    { strings.open_go_editor }
                </Button>
            }
        </div>
    }
}

/// Renders the button that runs the suggested first command.
fn render_first_command(host: &Host, shell: &str, is_go: bool, strings: &Strings) -> Html {
    let strings = strings.terminal();
    let line = suggested_first_command(host, is_go);
    let run = {
        let (host, shell) = (host.clone(), shell.to_owned());
        Callback::from(move |_: MouseEvent| host.type_lines(&shell, [line.to_owned()]))
    };
    html! {
        <>
            <p class="unseen" id={WELCOME_DESCRIPTION_ID}>{ (strings.welcome_announcement)(line) }</p>
            <button class="first-line" aria-label={(strings.run_line)(line)} onclick={run}>
                // The DOM order matches the accessible name. The style sheet puts the command first
                // and adds the key's label.
                <span class="button button--primary run">
                    { icon(Glyph::Play) }{ strings.run }<kbd data-key="Enter" />
                </span>
                { " " }<code><i>{ if is_go { "go> " } else { "$ " } }</i>
                    { render_text_keeping_words_whole(line, Keep::Words) }</code>
            </button>
        </>
    }
}
