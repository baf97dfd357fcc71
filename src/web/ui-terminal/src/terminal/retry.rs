//! Retries a command on a member that can respond. The user triggers the retry with a button, or
//! with Enter at an empty prompt.

use yew::prelude::*;

use crate::i18n::TerminalStrings as _;
use session::view::{RetrySuggestion, ShellState};
use ui_base::{
    components::{Button, Size},
    i18n::Strings,
};
use ui_host::host::{Host, Input, Session};

/// Returns a suggestion to retry the shell's last or pending command on another member. Returns
/// `None` if there is none, if the user is viewing the past, or if interrupting the shell would
/// drop queued commands.
pub(super) fn suggest_retry(host: &Host, shell: &str) -> Option<RetrySuggestion> {
    if host.read(Session::is_in_past) || host.queued_command_count(shell) > 0 {
        return None;
    }
    host.read(|session| session.retry_suggestion(shell))
}

/// Interrupts any running command, switches the shell's endpoint to the suggested member, and runs
/// the command again. The shell keeps the new endpoint.
pub(super) fn retry_on_other_member(host: &Host, shell: &str, retry: &RetrySuggestion) {
    if host.read(|session| session.shell_state(shell)) != Some(ShellState::Idle) {
        host.interrupt(shell);
    }
    host.apply(Input::Endpoint {
        shell: shell.to_owned(),
        endpoint: retry.other.endpoint.clone(),
    });
    host.type_lines(shell, [retry.text.clone()]);
}

pub(super) fn retry_label(strings: &Strings, retry: &RetrySuggestion) -> String {
    match retry.other.endpoint == session::ALL_MEMBERS {
        true => strings.console().retry.to_owned(),
        false => (strings.write_outcome.retry_on)(&retry.other.member),
    }
}

/// Renders the retry button, or nothing if there is no suggestion.
pub(super) fn render_retry_button(
    host: &Host,
    strings: &Strings,
    shell: &str,
    retry: Option<&RetrySuggestion>,
) -> Html {
    let Some(retry) = retry.cloned() else {
        return Html::default();
    };
    let label = retry_label(strings, &retry);
    let (host, shell) = (host.clone(), shell.to_owned());
    let onclick = Callback::from(move |_: MouseEvent| retry_on_other_member(&host, &shell, &retry));
    html! {
        <Button size={Size::Small} shortcut="Enter" {onclick}>
            { label }<kbd aria-hidden="true">{ "↵" }</kbd>
        </Button>
    }
}
