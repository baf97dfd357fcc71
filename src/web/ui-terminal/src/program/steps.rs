//! Runs Go programs from the editor, and steps through them by advancing the simulation clock.

use super::{draft::Draft, files::program_arguments};
use forms::quoting;
use session::{
    Session,
    view::{CallStatus, GoRun, ShellKind, ShellState},
};
use ui_base::command::UiCommand;
use ui_host::{
    active_shell::open_shell,
    host::{Goal, GoalRun, Host, PlaybackClock},
};
use units::Micros;

/// How far one debugger step advances the program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StepSize {
    /// Runs to the next line, without stopping inside called functions.
    Over,
    /// Runs to the next line, even if that is inside a called function.
    Into,
}

/// The simulated time after which a step gives up waiting for the program to reach its next line.
const STEP_TIMEOUT: Micros = Micros::from_secs(60);

/// Runs the editor's program by typing a `go run` command into an idle shell. If the same command
/// is already running, restarts it in that shell instead. If `start_paused` is set, pauses the
/// clock first.
pub(super) fn run_program(host: &Host, draft: &Draft, start_paused: bool) {
    if host.read(Session::is_in_past) {
        host.fork();
    }
    let name = quoting::shell_quote(draft.name.as_bytes()).unwrap_or_default();
    let command = format!("go run {name} {}", program_arguments(host, &draft.name));
    let command = command.trim_end().to_owned();
    let runs = host.read(Session::go_runs).into_iter();
    let identical_run = runs.filter(|run| run.runs).find(|run| run.line == command);
    let shell = match identical_run {
        Some(run) => {
            host.interrupt(&run.shell);
            run.shell
        }
        None => find_or_open_idle_shell(host),
    };
    if start_paused {
        host.set_clock(PlaybackClock::pause);
    } else if host.waits_for_typing() && !host.clock().auto_pauses {
        // An earlier step or breakpoint has paused it.
        host.set_clock(PlaybackClock::play);
    }
    host.type_lines(&shell, [command]);
    if !start_paused && host.is_blocked_by_pause(&shell) {
        // The clock was paused, so run it only until the command finishes.
        host.run_until_response(&shell);
    }
    host.dispatch(UiCommand::ShowShell(None));
    host.dispatch(UiCommand::ShowProgramResult(
        !start_paused && draft.compile_errors.is_empty(),
    ));
}

/// Runs a `sim` subcommand, such as `freeze` or `kill`, against a running program.
pub(super) fn inject_fault(host: &Host, word: &str, run: &GoRun) {
    let words = run.words.iter();
    let words: Vec<String> = words
        .filter_map(|word| quoting::shell_quote(word.as_bytes()).ok())
        .collect();
    let command = format!("sim {word} {}", words.join(" "));
    host.type_lines(&find_or_open_idle_shell(host), [command]);
}

/// Returns the name of the first idle etcdctl shell, opening a new one if there is none.
fn find_or_open_idle_shell(host: &Host) -> String {
    if !host.read(Session::is_guided) {
        return host.show_available_shell();
    }
    let shells = host.read(Session::shells);
    let is_idle = |shell: &&session::view::Shell| {
        shell.state == ShellState::Idle && shell.kind == ShellKind::Etcdctl
    };
    let shell = shells.iter().find(is_idle).map(|shell| shell.name.clone());
    shell.unwrap_or_else(|| open_shell(host, false))
}

/// Advances the clock to a goroutine's next line, then pauses.
/// `position` is the goroutine's number and call depth. If `position` is `None`, advances by one
/// event.
pub(super) fn step_program(host: &Host, step: StepSize, run: &GoRun, position: Option<(u32, u32)>) {
    let Some((routine, depth)) = position else {
        return host.step();
    };
    let depth = if step == StepSize::Over {
        depth
    } else {
        u32::MAX
    };
    // A call in flight is worth watching. Fast-forward if the program is only sleeping.
    let has_pending_call = run.calls.iter().any(|call| call.end == CallStatus::Waits);
    let (now, shell, run_id) = (host.now(), run.shell.clone(), run.run);
    host.set_clock(|clock| {
        clock.pause();
        clock.slowed_for = Some((shell, now));
        let errand = GoalRun::new(
            Goal::NextGoLine(run_id, (routine, depth), now),
            now,
            STEP_TIMEOUT,
        );
        clock.start_goal_run(if has_pending_call {
            errand
        } else {
            errand.fast()
        });
    });
}
