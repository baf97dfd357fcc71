//! Runs a puzzle's Go processes, each in a shell of its name, and reads what `scheduler.go` prints.

use super::{
    Game,
    moves::{SETTLE, endpoint},
};
use crate::{
    FIRST_SHELL, Input, Session,
    play::expectations::matches_wildcard,
    view::{GoroutineSnapshot, Line, LineKind},
};
use goprogram::GoProgram;
use lesson::{
    ClientCondition, Report,
    puzzle::{Client, Puzzle, client_name},
};
use units::{Micros, StateHash};

const SCHEDULER: &str = include_str!("scheduler.go");
const FILE: &str = "puzzle.go";
/// A step includes a `time.Sleep` up to this long. A longer one needs a wait.
const MAX_STEP: Micros = Micros::from_secs(10);
/// A process that computes for this many time slices in one step is killed as an endless loop.
const MAX_CPU_SLICES: u64 = 2_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientState {
    /// The process is about to send a request.
    Ready,
    /// The process waits for something else, such as watch events.
    Listening,
    Paused,
    Finished,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientView {
    pub state: ClientState,
    /// The main goroutine's line in [`Game::shown_code`].
    pub line: Option<u32>,
    /// The latest report of each name, as `name = value`.
    pub reports: Vec<String>,
}

fn shown_code(puzzle: &Puzzle, code: &str) -> String {
    format!("{}\n\n{}", code.trim_end(), puzzle.other_code.text)
        .trim_end()
        .to_owned()
}

/// Returns the whole program. Its imports are on the first line of `code`, so that line numbers in
/// errors are those of `code`.
pub fn program_source(puzzle: &Puzzle, code: &str) -> String {
    let (imports, body) = SCHEDULER
        .split_once("import (")
        .and_then(|(_, rest)| rest.split_once(')'))
        .unwrap_or_default();
    let imports: Vec<_> = imports
        .lines()
        .map(str::trim)
        .filter(|line| !line.is_empty())
        .collect();
    // This helper is newer than some saved puzzles and fixes, which may have their own.
    let (shown, hidden) = (shown_code(puzzle, code), &puzzle.hidden_code.text);
    let body = match [&shown, hidden]
        .iter()
        .any(|code| code.contains("func randomID("))
    {
        true => body.replace("func randomID(", "func _("),
        false => body.to_owned(),
    };
    let functions: Vec<_> = puzzle
        .clients
        .iter()
        .map(|client| client.function.as_str())
        .collect();
    format!(
        "package main; import ({}); {shown}\n{hidden}\nfunc init() {{ processes = []func(){{{}}} }}{body}",
        imports.join("; "),
        functions.join(", "),
    )
}

/// Runs each process up to its first request. The error is the compiler's output.
pub(super) fn start(session: &mut Session, puzzle: &Puzzle, source: String) -> Result<(), String> {
    let apply = |session: &mut Session, input| {
        session
            .apply_input(input)
            .map_err(|error| error.to_string())
    };
    apply(
        session,
        Input::File {
            path: FILE.to_owned(),
            bytes: source.into(),
        },
    )?;
    for (index, client) in puzzle.clients.iter().enumerate() {
        launch(session, index, client)?;
    }
    // The cluster picture draws every shell as a client.
    apply(
        session,
        Input::CloseShell {
            name: FIRST_SHELL.to_owned(),
        },
    )
}

/// Runs one process up to its first request. The error is its output.
pub(super) fn launch(session: &mut Session, index: usize, client: &Client) -> Result<(), String> {
    let (name, endpoint) = (client_name(index), endpoint(session, client.member));
    session
        .exec(
            name,
            &format!("go run {FILE} {name} {endpoint}"),
            Some(&endpoint),
        )
        .map_err(|error| error.to_string())?;
    if state(session, name) == ClientState::Finished {
        let lines = client_output(session, name).map(|line| line.text.as_str());
        return Err(lines.collect::<Vec<_>>().join("\n"));
    }
    finish_step(session, name);
    Ok(())
}

pub(super) fn fault_inputs(verb: &str, client: usize) -> Vec<Input> {
    let name = || "scheduler".to_owned();
    vec![
        Input::OpenShell { name: name() },
        Input::Submit {
            shell: name(),
            line: format!("sim {verb} {FILE} {}", client_name(client)),
        },
        Input::CloseShell { name: name() },
    ]
}

/// Lets the process run until it blocks. One that is caught in an endless loop is interrupted.
pub(super) fn finish_step(session: &mut Session, name: &str) {
    let (deadline, slices) = (session.now() + MAX_STEP, session.scene.cpu_slices);
    let is_flooding = |session: &Session| session.scene.cpu_slices > slices + MAX_CPU_SLICES;
    let mut was_computing = false;
    loop {
        let end = session.now() + SETTLE;
        while session.next_event_time().is_some_and(|at| at <= end) && !is_flooding(session) {
            session.step_and_record();
        }
        if is_flooding(session) {
            break;
        }
        session.advance(end.since(session.now()));
        let is_listening = state(session, name) == ClientState::Listening;
        let main = is_listening
            .then(|| main_goroutine(session, name))
            .flatten();
        match main.as_ref().map(|main| main.waits.as_str()) {
            Some("") if was_computing => break,
            Some(reason @ ("" | "sleep")) if end < deadline => was_computing = reason.is_empty(),
            _ => return,
        }
    }
    drop(session.apply_input(Input::Interrupt {
        shell: name.to_owned(),
    }));
}

fn program<'a>(session: &'a Session, name: &str) -> Option<(u64, &'a GoProgram)> {
    let running = session.scene.shell(name)?.running.as_ref()?;
    Some((running.run, running.program.go_program()?))
}

fn main_goroutine(session: &Session, name: &str) -> Option<GoroutineSnapshot> {
    program(session, name)?
        .1
        .inspect(session.world().config().unix + session.now())
        .routines
        .into_iter()
        .next()
}

pub(super) fn state(session: &Session, name: &str) -> ClientState {
    match program(session, name) {
        None => ClientState::Finished,
        Some((run, _)) if session.scene.frozen.contains_key(&run) => ClientState::Paused,
        Some((_, program)) if program.is_waiting_for_stdin() => ClientState::Ready,
        Some(_) => ClientState::Listening,
    }
}

/// Returns the lines that a process has printed.
pub fn client_output<'a>(
    session: &'a Session,
    name: &str,
) -> impl Iterator<Item = &'a Line> + use<'a> {
    let lines = session
        .scene
        .shell(name)
        .into_iter()
        .flat_map(|shell| shell.transcript.lines_from(0));
    lines.filter(|line| matches!(line.kind, LineKind::Out | LineKind::Err))
}

/// Returns the name, value and time of the latest report of each name.
fn latest_reports<'a>(session: &'a Session, client: &str) -> Vec<(&'a str, &'a str, Micros)> {
    let mut reports: Vec<(&str, &str, Micros)> = Vec::new();
    for line in client_output(session, client) {
        if let Some((name, value)) = line
            .text
            .strip_prefix("report ")
            .and_then(|rest| rest.split_once(" = "))
        {
            reports.retain(|(other, ..)| *other != name);
            reports.push((name, value, line.time));
        }
    }
    reports
}

pub(in crate::play) fn client_condition_holds(
    session: &Session,
    condition: &ClientCondition,
) -> bool {
    let time_of = |report: &Report| {
        let mut reports = latest_reports(session, &report.client).into_iter();
        Some(
            reports
                .find(|(name, value, _)| {
                    *name == report.name && matches_wildcard(value, &report.value)
                })?
                .2,
        )
    };
    match condition {
        ClientCondition::Reported(report) => time_of(report).is_some(),
        ClientCondition::ReportedAfter(later, earlier) => {
            time_of(earlier).is_some() && time_of(later) > time_of(earlier)
        }
        ClientCondition::Finished(name) => {
            session.scene.shell(name).is_some() && state(session, name) == ClientState::Finished
        }
        ClientCondition::Listening(name) => state(session, name) == ClientState::Listening,
    }
}

impl Game {
    /// Returns the code under attack, followed by the other code that the learner sees.
    pub fn shown_code(&self) -> String {
        shown_code(self.puzzle(), self.code())
    }

    /// Hashes the steps that each process was given, and what it printed.
    pub fn client_fingerprint(&self) -> StateHash {
        let mut hash = StateHash::new();
        for shell in (0..self.puzzle().clients.len())
            .filter_map(|client| self.session().scene.shell(client_name(client)))
        {
            for line in shell.transcript.lines_from(0).filter(|line| {
                matches!(
                    line.kind,
                    LineKind::Command | LineKind::Input | LineKind::Out
                )
            }) {
                hash.bytes(line.text.as_bytes());
            }
        }
        hash
    }

    pub fn clients(&self) -> Vec<ClientView> {
        let (session, line_count) = (self.session(), self.shown_code().lines().count());
        let view = |name| ClientView {
            state: state(session, name),
            line: main_goroutine(session, name).and_then(|main| {
                main.places
                    .iter()
                    .map(|(_, line)| *line)
                    .find(|line| *line as usize <= line_count)
            }),
            reports: latest_reports(session, name)
                .iter()
                .map(|(name, value, _)| format!("{name} = {value}"))
                .collect(),
        };
        (0..self.puzzle().clients.len())
            .map(client_name)
            .map(view)
            .collect()
    }
}
