//! The row that says what a busy shell is waiting for, with buttons to retry or interrupt it.

use yew::prelude::*;

use super::retry;
use crate::i18n::TerminalStrings as _;
use session::view::{Shell, ShellState, Waiting};
use ui_base::{
    components::{Button, Size},
    i18n::Strings,
    platform::announce::Announcement,
};
use ui_host::host::{Host, Session, TimeState};
use units::Micros;

/// The virtual time after which screen readers announce that a command is still waiting.
const ANNOUNCE_WAIT_AFTER: Micros = Micros::from_ms(150);

/// Renders the row below a command that waits for a response. A job has its own *Stop*,
/// and the time bar skips ahead. A job's status is announced at its start, and not again with later output.
pub(super) fn render_status_row(
    host: &Host,
    shell: &Shell,
    is_job: bool,
    is_start: bool,
    all_strings: &'static Strings,
) -> Html {
    let (strings, queued) = (
        all_strings.terminal(),
        host.queued_command_count(&shell.name),
    );
    let announcement = html! { <Announcement first={is_start || !is_job} text={busy_shell_screen_reader_text(host, shell, all_strings)} /> };
    let is_blocked = host.is_blocked_by_pause(&shell.name) && !host.read(Session::is_in_past);
    let is_stuck = shell.waiting.as_ref().is_some_and(Waiting::is_stuck);
    if shell.state == ShellState::Reading || (is_job && !is_stuck && queued == 0) {
        return announcement;
    }
    let on_click = |act: fn(&Host, &str)| {
        let (host, shell) = (host.clone(), shell.name.clone());
        Callback::from(move |_: MouseEvent| act(&host, &shell))
    };
    html! {
        <>
            { announcement }
            <div class="row waiting" data-kind="waiting" aria-live="off">
                <i class="spinner" />
                <b class="text">
                    if is_blocked { { describe_blockage(host, all_strings) }{ " " } }
                    if let Some(span) = host.clock().gave_up_after.filter(|_| is_blocked) { { (all_strings.bar.no_response)(&span.as_secs().to_string()) }{ " " } }
                    { wait_reason(shell, all_strings) }
                    if queued > 0 { { " " }{ (strings.queued)(queued) } }
                </b>
                if is_blocked {
                    <Button size={Size::Small} test_id="run-on" onclick={on_click(Host::run_until_response)}>{ all_strings.bar.run_until_response }</Button>
                }
                { retry::render_retry_button(host, all_strings, &shell.name, retry::suggest_retry(host, &shell.name).as_ref()) }
                <Button size={Size::Small} label={strings.interrupt} title={strings.interrupt} onclick={on_click(Host::interrupt)}>
                    <span aria-hidden="true">{ "Ctrl-C" }</span>
                </Button>
            </div>
        </>
    }
}

/// Names the state of a clock that keeps a command from finishing.
fn describe_blockage(host: &Host, strings: &Strings) -> &'static str {
    (strings.bar.blocked)(host.time_state() == TimeState::Stepping)
}

/// Returns the screen reader text for a busy shell, including what Enter does. It is empty while
/// the response may simply be in transit.
fn busy_shell_screen_reader_text(host: &Host, shell: &Shell, strings: &'static Strings) -> String {
    if host.read(Session::is_in_past) {
        return String::new();
    }
    let paused = !host.clock().is_advancing();
    let since = shell.since.map(|since| host.now().since(since));
    let stuck = shell.waiting.as_ref().is_some_and(Waiting::is_stuck);
    let is_long_wait = stuck || since.is_some_and(|span| span >= ANNOUNCE_WAIT_AFTER);
    let queued = host.queued_command_count(&shell.name);
    let queued = (queued > 0 && is_long_wait).then(|| (strings.terminal().queued)(queued));
    let retry = retry::suggest_retry(host, &shell.name);
    let enter = match &retry {
        Some(again) => Some(retry::retry_label(strings, again)),
        None if paused => Some(strings.bar.run_until_response.to_owned()),
        None => None,
    };
    let enter = enter.map(|action| (strings.voice.enter)(&action));
    let paused = paused.then(|| describe_blockage(host, strings).to_owned());
    let parts = match shell.state {
        ShellState::Reading => [
            Some(strings.terminal().reading.to_owned()),
            Some(strings.terminal().end_input.to_owned()),
            None,
            None,
        ],
        ShellState::Holding => [
            Some(strings.voice.keeps_running.to_owned()),
            paused,
            queued,
            None,
        ],
        ShellState::Running if shell.serves => [
            Some(strings.voice.keeps_running.to_owned()),
            paused,
            queued,
            None,
        ],
        ShellState::Running if is_long_wait || paused.is_some() => [
            wait_reason(shell, strings).filter(|_| is_long_wait),
            paused,
            queued,
            enter,
        ],
        ShellState::Idle | ShellState::Running => return String::new(),
    };
    parts
        .into_iter()
        .flatten()
        .collect::<Vec<_>>()
        .join(strings.voice.sentence_separator)
}

/// Returns a sentence that describes what the shell is waiting for, if that is known.
fn wait_reason(shell: &Shell, strings: &'static Strings) -> Option<String> {
    if shell.state == ShellState::Reading {
        return Some(strings.terminal().reading.to_owned());
    }
    let waiting = shell.waiting.as_ref();
    waiting.map(|waiting| strings.language.localize(waiting))
}
