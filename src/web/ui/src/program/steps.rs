//! How a program is run, and how time goes on to its next line.

use wasm_bindgen_futures::spawn_local;

use super::{draft::Draft, files::arguments};
use crate::{
    browser,
    host::{Errand, Goal, Host, PageClock},
};
use forms::words;
use session::{
    Action, Session,
    view::{CallEnd, GoRun, ShellKind, ShellState},
};
use units::Micros;

/// What a step passes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StepSize {
    /// A line, with all that it calls.
    Over,
    /// As far as the next line, wherever that is.
    Into,
    /// What the cluster does next.
    Event,
}

/// A program that waits longer than this is no longer waited for.
const WAIT_MAX: Micros = Micros::from_secs(60);

/// Runs the program with the words behind its name: anew where the same line runs, else beside all
/// that runs. `stands` before its first line, if so.
pub(super) fn run(host: &Host, draft: &Draft, stands: bool) {
    if host.read(Session::past) {
        host.fork();
    }
    let name = words::shell(draft.name.as_bytes()).unwrap_or_default();
    let line = format!("go run {name} {}", arguments(host, &draft.name));
    let line = line.trim_end().to_owned();
    let runs = host.read(Session::go_runs).into_iter();
    let same = runs.filter(|run| run.runs).find(|run| run.line == line);
    let shell = match same {
        Some(run) => {
            host.interrupt(&run.shell);
            run.shell
        }
        None => free_shell(host),
    };
    if stands {
        host.set_clock(PageClock::stand);
    }
    host.type_lines(&shell, [line]);
    if !stands && host.is_stopped(&shell) {
        // Time that stood stands again behind it.
        host.run_to_answer(&shell);
    }
    // What it prints is to be seen, also in a shell that has no tab yet.
    spawn_local(async move {
        browser::pause(0).await;
        let tab = browser::selector("data-testid", &format!("shell-{shell}"));
        browser::press(&format!("{tab}[aria-selected=\"false\"]"));
    });
}

/// Does to a run what a word of `sim` says.
pub(super) fn fault(host: &Host, word: &str, run: &GoRun) {
    let words = run.words.iter();
    let words: Vec<String> = words
        .filter_map(|word| words::shell(word.as_bytes()).ok())
        .collect();
    let line = format!("sim {word} {}", words.join(" "));
    host.type_lines(&free_shell(host), [line]);
}

/// The first shell that is at its prompt, or a new one.
fn free_shell(host: &Host) -> String {
    let shells = host.read(Session::shells);
    let free = |shell: &&session::view::Shell| {
        shell.state == ShellState::Idle && shell.kind == ShellKind::Etcdctl
    };
    let shell = shells.iter().find(free).map(|shell| shell.name.clone());
    shell.unwrap_or_else(|| {
        let name = host.read(Session::free_shell_name);
        host.apply(Action::OpenShell { name: name.clone() });
        name
    })
}

/// Lets time run to a program's next line in a goroutine, or to the next event; then it stands.
pub(super) fn step(host: &Host, step: StepSize, run: &GoRun, at: Option<(u32, u32)>) {
    let (Some((routine, depth)), StepSize::Over | StepSize::Into) = (at, step) else {
        return host.step();
    };
    let depth = if step == StepSize::Over {
        depth
    } else {
        u32::MAX
    };
    // Messages are worth watching; a program that only sleeps is not.
    let asks = run.calls.iter().any(|call| call.end == CallEnd::Waits);
    let (now, shell, number) = (host.now(), run.shell.clone(), run.run);
    host.set_clock(|clock| {
        clock.stand();
        clock.slowed = Some((shell, now));
        let errand = Errand::new(Goal::Line(number, (routine, depth), now), now, WAIT_MAX);
        clock.send(if asks { errand } else { errand.fast() });
    });
}
