//! What is said and offered under a command while time stands still: nothing moves before the
//! visitor has chosen how far.

use yew::prelude::*;

use super::again;
use crate::{
    host::{Host, Session},
    i18n::Words,
    icon::{Glyph, icon},
};
use session::view::{Shell, ShellState};

/// The ways on from a pause; nothing while time flows.
pub(super) fn stands(host: &Host, shell: &Shell, words: &'static Words) -> Html {
    let words = &words.bar;
    if host.clock().flows() || shell.state == ShellState::Reading {
        return Html::default();
    }
    let run = {
        let (host, shell) = (host.clone(), shell.name.clone());
        Callback::from(move |_: MouseEvent| host.run_to_answer(&shell))
    };
    // Asking another member comes first where there is one that answers, and in the past the fork.
    let past = host.read(Session::past);
    let enter = !past && again::offer(host, &shell.name).is_none();
    let vain = host.clock().in_vain;
    let vain = vain.filter(|_| shell.state == ShellState::Running);
    let vain = vain.map(|vain| vain.as_secs().to_string());
    let step = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| host.step())
    };
    html! {
        <>
            <b class="text">
                { words.stands }{ vain.map(|vain| format!(" {}", (words.in_vain)(&vain))) }
            </b>
            if shell.state == ShellState::Running {
                <button type="button" class="button" data-kind="small" data-testid="run-on"
                    onclick={run}>
                    { icon(Glyph::Play) }{ words.run_on }
                    if enter {
                        <kbd aria-hidden="true">{ "↵" }</kbd>
                    }
                </button>
            }
            <button type="button" class="button" data-kind="small" onclick={step}>
                { icon(Glyph::Step) }{ words.one_step }
            </button>
        </>
    }
}
