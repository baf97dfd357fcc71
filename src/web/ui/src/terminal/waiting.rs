//! What a shell waits for, in one sentence, and the ways out: Ctrl-C or a jump.

use yew::prelude::*;

use super::{again, stands::stands};
use crate::{
    browser,
    host::{Goal, Host, Session},
    i18n::{Words, terminal::Terminal},
    icon::{Glyph, icon},
    voice::Aloud,
};
use session::view::{Shell, ShellState, Waiting};
use units::Micros;

/// A jump gives up after so much virtual time.
const JUMP_MAX: Micros = Micros::from_secs(60);
/// After a lease ran out: the leader's look every 500 ms, a proposal, an election at worst.
const AFTER_EXPIRY: Micros = Micros::from_secs(5);

/// After so much virtual time a command waits for something that one should hear of.
const HEARD_AFTER: Micros = Micros::from_ms(150);

/// The row below the transcript; nothing while the shell is at its prompt.
pub(super) fn waiting_row(host: &Host, shell: &Shell, all_words: &'static Words) -> Html {
    let words = &all_words.terminal;
    let queued = host.typed(&shell.name);
    let way_out = match shell.state {
        ShellState::Idle => return Html::default(),
        ShellState::Running if !shell.serves => words.stops_waiting,
        ShellState::Running | ShellState::Holding => words.stops_holding,
        ShellState::Reading => words.end_input,
    };
    let interrupt = {
        let (host, shell) = (host.clone(), shell.name.clone());
        Callback::from(move |_: MouseEvent| host.interrupt(&shell))
    };
    let waits = shell.state == ShellState::Running && !shell.serves;
    let other = again::offer(host, &shell.name);
    html! {
        <div class="row waiting" data-kind="waiting">
            <span class="rail">if waits { <i class="spinner" /> }</span>
            if let Some(text) = sentence(shell, all_words) {
                <b class="text">{ text }</b>
            }
            if queued > 0 {
                <span class="text">{ (words.queued)(queued) }</span>
            }
            // What stands for as long as it waits comes first: what comes and goes doesn't move it.
            <span class="way-out">
                <button class="button" data-kind="small" aria-label={words.interrupt}
                    title={words.interrupt} aria-description="" onclick={interrupt}>
                    <span aria-hidden="true">{ "Ctrl-C" }</span>
                </button>
                { way_out }
            </span>
            if shell.serves || shell.state == ShellState::Holding {
                <button class="button type-beside" data-kind="small" onclick={type_beside()}>
                    { icon(Glyph::Split) }{ words.type_beside }
                </button>
            }
            { again::button(host, all_words, &shell.name, other.as_ref()) }
            { stands(host, shell, all_words) }
            { jump(host, shell, words) }
            <Aloud first={true} text={aloud(host, shell, all_words)} />
        </div>
    }
}

/// What is said of it, with what Enter does; nothing while the answer may just be on its way.
fn aloud(host: &Host, shell: &Shell, words: &'static Words) -> String {
    if host.read(Session::past) {
        return String::new();
    }
    let stands = !host.clock().flows();
    let since = shell.since.map(|since| host.now().since(since));
    let stuck = shell.waiting.as_ref().is_some_and(Waiting::is_stuck);
    let lasts = stuck || since.is_some_and(|span| span >= HEARD_AFTER);
    let queued = host.typed(&shell.name);
    let queued = (queued > 0 && lasts).then(|| (words.terminal.queued)(queued));
    let other = again::offer(host, &shell.name);
    let enter = match &other {
        Some(again) => Some((words.fate.ask)(&again.other.member)),
        None if stands => Some(words.bar.run_on.to_owned()),
        None => None,
    };
    let enter = enter.map(|what| (words.voice.enter)(&what));
    let stands = stands.then(|| words.bar.stands.to_owned());
    let parts = match shell.state {
        ShellState::Reading => [
            Some(words.terminal.reading.to_owned()),
            Some(words.terminal.end_input.to_owned()),
            None,
            None,
        ],
        ShellState::Holding => [Some(words.voice.holds.to_owned()), stands, queued, None],
        ShellState::Running if shell.serves => {
            [Some(words.voice.holds.to_owned()), stands, queued, None]
        }
        ShellState::Running if lasts || stands.is_some() => [
            sentence(shell, words).filter(|_| lasts),
            stands,
            queued,
            enter,
        ],
        ShellState::Idle | ShellState::Running => return String::new(),
    };
    parts
        .into_iter()
        .flatten()
        .collect::<Vec<_>>()
        .join(words.voice.gap)
}

/// Shows another shell beside this one, ready to be typed in; the style sheet hides its button
/// while one shows already, and where there is no room.
fn type_beside() -> Callback<MouseEvent> {
    Callback::from(|_: MouseEvent| {
        browser::press_then_focus(".terminal .tools [aria-pressed=\"false\"]", "command-2");
    })
}

/// What it waits for.
fn sentence(shell: &Shell, words: &'static Words) -> Option<String> {
    if shell.state == ShellState::Reading {
        return Some(words.terminal.reading.to_owned());
    }
    let waiting = shell.waiting.as_ref();
    waiting.map(|waiting| words.language.say(waiting))
}

/// The jump that fits: to the election, to the answer, or to a lease's end under a watch.
fn jump(host: &Host, shell: &Shell, words: &Terminal) -> Html {
    let (label, goal, span) = match shell.state {
        ShellState::Idle | ShellState::Reading => return Html::default(),
        ShellState::Running => match (&shell.waiting, host.next_election()) {
            (Some(Waiting::Leader { .. }), Some(goal)) => (words.jump_leader, goal, JUMP_MAX),
            // Until the answer time runs by the button beside this; none comes at all over TLS.
            _ if !host.clock().flows() => return Html::default(),
            (Some(Waiting::Tls { ends: false, .. }), _) => return Html::default(),
            // Nobody knows whether a program ends.
            _ if runs_go(host, &shell.name) => return Html::default(),
            _ => (
                words.jump_answer,
                Goal::Answer(shell.name.clone()),
                JUMP_MAX,
            ),
        },
        ShellState::Holding => {
            let Some(expires) = next_expiry(host) else {
                return Html::default();
            };
            let revision = host.read(Session::cluster).revision;
            let span = expires.since(host.now()) + AFTER_EXPIRY;
            (words.jump_expiry, Goal::RevisionAfter(revision), span)
        }
    };
    let jump = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| host.jump(goal.clone(), span))
    };
    html! {
        <button class="button" data-kind="small" onclick={jump}>
            { icon(Glyph::Ahead) }{ label }
        </button>
    }
}

/// Whether a Go program runs in a shell.
fn runs_go(host: &Host, shell: &str) -> bool {
    let runs = host.read(Session::go_runs);
    runs.iter().any(|run| run.runs && run.shell == shell)
}

/// When the next lease with keys runs out.
fn next_expiry(host: &Host) -> Option<Micros> {
    let leases = host.read(Session::leases).leases;
    leases
        .iter()
        .filter(|lease| lease.keys_count > 0 && !lease.kept_alive)
        .filter_map(|lease| lease.expires)
        .min()
}
