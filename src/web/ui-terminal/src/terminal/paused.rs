//! The notice and controls under a pending command while the simulation is paused. Time does not
//! advance until the user chooses how far.

use yew::prelude::*;

use super::retry;
use session::view::{Shell, ShellState};
use ui_base::{
    components::{Button, Size},
    drawing::icon::{Glyph, icon},
    i18n::Strings,
};
use ui_host::host::{Host, Session};

/// Renders the "paused" notice with buttons to run until the response or to take one step. Renders
/// nothing while time is running.
pub(super) fn render_controls_while_paused(
    host: &Host,
    shell: &Shell,
    strings: &'static Strings,
) -> Html {
    let strings = &strings.bar;
    // A watch waits for nothing, and only the Workbench steps through single events.
    let is_idle_stream = host.clock().is_learn_view && shell.state == ShellState::Holding;
    if host.clock().is_advancing() || shell.state == ShellState::Reading || is_idle_stream {
        return Html::default();
    }
    let run = {
        let (host, shell) = (host.clone(), shell.name.clone());
        Callback::from(move |_: MouseEvent| host.run_until_response(&shell))
    };
    // Enter has other uses that take priority: retrying on a responsive member, and forking in the
    // past.
    let past = host.read(Session::is_in_past);
    let shows_enter_key = !past && retry::suggest_retry(host, &shell.name).is_none();
    let elapsed_without_response = host.clock().gave_up_after;
    let elapsed_without_response =
        elapsed_without_response.filter(|_| shell.state == ShellState::Running);
    let elapsed_without_response = elapsed_without_response
        .map(|elapsed_without_response| elapsed_without_response.as_secs().to_string());
    let step = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| host.step())
    };
    html! {
        <>
            <b class="text">
                { strings.paused }{ elapsed_without_response.map(|elapsed_without_response| format!(" {}", (strings.no_response)(&elapsed_without_response))) }
            </b>
            if shell.state == ShellState::Running {
                <Button size={Size::Small} test_id="run-on" onclick={run}>
                    { icon(Glyph::Play) }{ strings.run_until_response }
                    if shows_enter_key {
                        <kbd aria-hidden="true">{ "↵" }</kbd>
                    }
                </Button>
            }
            <Button size={Size::Small} onclick={step}>
                { icon(Glyph::Step) }{ strings.one_step }
            </Button>
        </>
    }
}
