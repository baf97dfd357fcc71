//! The same command at a member that answers: one button, or Enter at an empty prompt.

use yew::prelude::*;

use crate::{
    host::{Action, Host, Session},
    i18n::Words,
};
use session::view::{Again, ShellState};

/// What can be asked elsewhere: the command that a shell ran last, or waits for. Nothing in the
/// past, nor while lines wait that an interrupt would drop.
pub(super) fn offer(host: &Host, shell: &str) -> Option<Again> {
    if host.read(Session::past) || host.typed(shell) > 0 {
        return None;
    }
    host.read(|session| session.again(shell))
}

/// Asks another member; the shell stays with it.
pub(super) fn ask(host: &Host, shell: &str, again: &Again) {
    if host.read(|session| session.shell_state(shell)) != Some(ShellState::Idle) {
        host.interrupt(shell);
    }
    host.apply(Action::Endpoint {
        shell: shell.to_owned(),
        endpoint: again.other.endpoint.clone(),
    });
    host.type_lines(shell, [again.text.clone()]);
}

/// The button; nothing where there is nobody else to ask.
pub(super) fn button(host: &Host, words: &Words, shell: &str, again: Option<&Again>) -> Html {
    let Some(again) = again.cloned() else {
        return Html::default();
    };
    let label = (words.fate.ask)(&again.other.member);
    let (host, shell) = (host.clone(), shell.to_owned());
    let onclick = Callback::from(move |_: MouseEvent| ask(&host, &shell, &again));
    html! {
        <button type="button" class="button" data-kind="small" aria-keyshortcuts="Enter" {onclick}>
            { label }<kbd aria-hidden="true">{ "↵" }</kbd>
        </button>
    }
}
