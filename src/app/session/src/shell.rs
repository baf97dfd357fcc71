//! One shell: its prompt, what runs in it, and what waits for its turn.

use std::sync::Arc;

use super::{
    Command, Report, Status,
    commands::{Gathered, Gathering, Mistake},
    printed::Printed,
    transcript::Transcript,
    view::{ShellKind, ShellState},
};
pub(super) use ::shell::LEASE;
use ::shell::{Interpreter, InterpreterState, Memory};
use ctl::job::Event;
use etcd::api::{KeyValue, Response, StreamResponse};
use sim::Notice;
use units::{LeaseId, List, Micros, Set, StateHash};

/// The shell that every visit begins with; lines go there unless another is named.
pub const FIRST_SHELL: &str = "shell 1";

/// A shell with this name is not interactive. It runs lines that a prompt would reject as likely
/// mistakes, such as `etcdctl $OPTIONS get a` with `OPTIONS` unset.
pub const SCRIPT_SHELL: &str = "(script)";

/// Lines that can wait in one shell: more than anyone pastes.
pub(super) const PENDING_MAX: usize = 20_000;

/// Ended commands whose entry may still be applied.
const UNSETTLED_MAX: usize = 32;

/// A command that waits for the prompt, with the number of its run.
#[derive(Clone, Debug)]
pub(super) struct Pending {
    pub(super) run: u64,
    /// The number of the input that it came with. All lines of one paste share it.
    pub(super) input: usize,
    /// Behind a pointer: thousands wait after a paste, and kept scenes hold them too.
    pub(super) work: Arc<Work>,
}

/// What waits: a line to be read when its turn comes, or a command whose words are split already.
#[derive(Clone, Debug)]
pub(super) enum Work {
    Line(Gathered),
    Command(Command),
}

/// A command that runs.
#[derive(Clone, Debug)]
pub(super) struct Running {
    /// Its run's number, which is also the number of its job in the world.
    pub(super) run: u64,
    /// The transcript line it was typed on.
    pub(super) line: u64,
    pub(super) title: String,
    pub(super) program: Interpreter,
    /// Leases that one of its streams has renewed.
    pub(super) keeps: Set<LeaseId>,
    pub(super) began: Micros,
    pub(super) printed: Printed,
}

impl Running {
    /// Notes what an event says of the leases that the command keeps alive.
    pub(super) fn note(&mut self, event: &Event) {
        if let Event::Message {
            message: StreamResponse::LeaseKeepAlive(answer),
            ..
        } = event
        {
            if answer.ttl > 0 {
                self.keeps.insert(LeaseId(answer.id));
            } else {
                self.keeps.remove(&LeaseId(answer.id));
            }
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Shell {
    pub(super) name: String,
    pub(super) kind: ShellKind,
    pub(super) endpoint: String,
    /// What its lines leave to those after them.
    pub(super) memory: Memory,
    pub(super) transcript: Transcript,
    pub(super) running: Option<Running>,
    /// Lines that have ended and that left something running with `&`.
    pub(super) background: Vec<Running>,
    /// What they printed while no command ran.
    pub(super) loose: Printed,
    /// The line that ended last left the shell, as `exit` does.
    pub(super) quit: bool,
    /// How many lines it had.
    pub(super) length: u64,
    /// It as typed, and its number in the transcript if it could not be read.
    pub(super) typed: Arc<str>,
    pub(super) refused: Option<u64>,
    /// The [`Pending::input`] of this line.
    pub(super) input: usize,
    /// The first program that this line tried to start and that does not exist.
    pub(super) missing: Option<Mistake>,
    /// How often a line has canceled the lines queued after it.
    pub(super) cancellations: u64,
    pub(super) pending: List<Pending>,
    /// A command whose end was not typed yet.
    pub(super) gathering: Option<Gathering>,
    /// Runs that ended while their entry was on its way, with their lines: it may yet be applied.
    pub(super) unsettled: List<(u64, u64)>,
    /// Run, output and exit code of the command that ended last.
    pub(super) last: Option<(u64, Printed, i32)>,
}

impl Shell {
    pub(super) fn new(name: String, endpoint: String) -> Self {
        let mut memory = Memory::default();
        memory.export("ETCDCTL_API", "3".to_owned());
        Self {
            name,
            endpoint,
            memory,
            ..Self::default()
        }
    }

    /// The exit code of what ended last.
    pub(super) fn code(&self) -> i32 {
        self.last.as_ref().map_or(0, |(.., code)| *code)
    }

    /// The value of a variable.
    pub(super) fn value(&self, name: &str) -> Option<&str> {
        self.memory.get(name)
    }

    /// What it is doing.
    pub(super) fn state(&self) -> ShellState {
        match &self.running {
            None if self.gathering.is_some() => ShellState::Reading,
            None => ShellState::Idle,
            Some(running) if running.program.reads() => ShellState::Reading,
            Some(running) if running.program.holds() => ShellState::Holding,
            Some(_) => ShellState::Running,
        }
    }

    /// Whether what is typed for its command is shown; a password is not.
    pub(super) fn shows_input(&self) -> bool {
        let hides = |running: &Running| running.program.hides();
        !self.running.as_ref().is_some_and(hides)
    }

    /// Whether something runs that will end by itself, or waits for its turn.
    pub(super) fn busy(&self) -> bool {
        self.state() == ShellState::Running || (self.running.is_none() && !self.pending.is_empty())
    }

    /// What its tab says.
    pub(super) fn title(&self) -> &str {
        match &self.running {
            Some(running) if running.program.holds() => &running.title,
            Some(_) | None => &self.name,
        }
    }

    /// Notes what an event says of the leases that its command was granted or keeps alive.
    pub(super) fn note(&mut self, event: &Event) {
        if let Event::Response {
            result: Ok(Response::LeaseGrant(granted)),
            ..
        } = event
        {
            let id = LeaseId(granted.id).to_string();
            self.memory.set(LEASE, id);
        }
        if let Some(running) = &mut self.running {
            running.note(event);
        }
    }

    /// Notes that a run ended although its request had no entry yet.
    pub(super) fn leave_unsettled(&mut self, run: u64, line: u64) {
        if self.unsettled.len() == UNSETTLED_MAX {
            self.unsettled.pop_front();
        }
        self.unsettled.push_back((run, line));
    }

    /// The report of a run that is under way or waits or ended last.
    pub(super) fn report_of(&self, run: u64) -> Option<Report> {
        if let Some(running) = self.running.as_ref().filter(|running| running.run == run) {
            return Some(running.printed.report(self.status(), None));
        }
        self.last
            .as_ref()
            .filter(|(last, ..)| *last == run)
            .map(|(_, printed, exit)| printed.report(Status::Done, Some(*exit)))
    }

    /// The report of what runs, or of what ended last.
    pub(super) fn report(&self) -> Option<Report> {
        let run = self.running.as_ref().map(|running| running.run);
        let run = run.or(self.last.as_ref().map(|(run, ..)| *run))?;
        self.report_of(run)
    }

    fn status(&self) -> Status {
        match self.state() {
            ShellState::Idle => Status::Done,
            ShellState::Running => Status::Running,
            ShellState::Holding => Status::Holding,
            ShellState::Reading => Status::Reading,
        }
    }

    /// Folds in what decides what comes next, and all that was printed.
    pub(super) fn fold(&self, hash: &mut StateHash) {
        hash.bytes(self.name.as_bytes())
            .bytes(self.endpoint.as_bytes());
        if self.kind == ShellKind::Go {
            hash.flag(true);
        }
        for (name, variable) in &self.memory.variables {
            variable.fold(hash.bytes(name.as_bytes()));
            // Links of visits from before there was a difference still have their hash.
            if variable.exported == (name == LEASE) {
                hash.flag(variable.exported);
            }
        }
        hash.u64(self.transcript.hash()).len(self.pending.len());
        hash.flag(self.gathering.is_some());
        if let Some(running) = &self.running {
            hash.u64(running.run).flag(running.program.holds());
            running.program.fold(hash);
        }
        for running in &self.background {
            hash.u64(running.run);
            running.program.fold(hash);
        }
        if self.memory.state != InterpreterState::default() {
            self.memory.state.fold(hash);
        }
        // The exit code follows from what is folded in already.
        hash.u64(self.last.as_ref().map_or(0, |(run, ..)| *run));
    }
}

/// The main revisions of the watch events in a message, each with the lines that it takes when it
/// is printed plainly.
pub(super) fn told(event: &Event) -> Vec<(u64, u64)> {
    let Event::Message {
        message: StreamResponse::Watch(answer),
        ..
    } = event
    else {
        return Vec::new();
    };
    let breaks = |text: &[u8]| text.iter().filter(|byte| **byte == b'\n').count();
    let lines = |pair: &KeyValue| 2 + breaks(&pair.key) + breaks(&pair.value);
    let each = answer.events.iter().filter_map(|event| {
        let pair = event.kv.as_ref()?;
        let lines = 1 + lines(pair) + event.prev_kv.as_ref().map_or(0, lines);
        Some((pair.mod_revision.cast_unsigned(), lines as u64))
    });
    each.collect()
}

/// What a job hears of a notice.
pub fn event_of(notice: Notice) -> Event {
    match notice {
        Notice::Response {
            call, result, took, ..
        } => Event::Response { call, result, took },
        Notice::Message {
            stream, message, ..
        } => Event::Message { stream, message },
        Notice::Closed { stream, error, .. } => Event::Closed { stream, error },
        Notice::Timer { timer, .. } => Event::Timer { timer },
        Notice::Redis { number, told, .. } => Event::Redis { number, told },
    }
}

/// What a tab says of a command: its line without `etcdctl`, cut short.
pub(super) fn title_of(text: &str) -> String {
    const CHARS_MAX: usize = 32;
    let text = text.trim();
    let text = text.strip_prefix("etcdctl ").unwrap_or(text).trim_start();
    let line = text.lines().next().unwrap_or_default();
    if line.chars().count() <= CHARS_MAX {
        return line.to_owned();
    }
    let cut: String = line.chars().take(CHARS_MAX - 1).collect();
    format!("{cut}…")
}
