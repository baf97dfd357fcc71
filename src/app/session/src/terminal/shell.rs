//! The state of one shell: its variables, its transcript, its running commands and its queue of
//! pending commands.

use std::sync::Arc;

use crate::{
    Command, Report, Status,
    commands::{CommandError, CompleteCommand, PartialCommand},
    scene::CommandRecord,
    terminal::{command_output::CommandOutput, transcript::Transcript},
    view::{CommandOutcome, ShellKind, ShellState},
};
pub(crate) use ::shell::LEASE;
use ::shell::{Interpreter, Memory, ParsedCommand, PipeWrite};
use ctl::job::Event;
use etcd::api::{Code, KeyValue, Response, StreamResponse};
use sim::Notice;
use units::{LeaseId, List, Micros, Set, StateHash};

/// The name of the shell that every session starts with. Commands go to this shell unless another
/// one is named.
pub const FIRST_SHELL: &str = "shell 1";

/// The start of the names that the app gives to the user's shells.
pub(crate) const DEFAULT_NAME_PREFIX: &str = "shell ";

/// Returns the `2` of `shell 2`, or `None` if a lesson, a script or the user chose the name.
pub fn shell_number(name: &str) -> Option<&str> {
    name.strip_prefix(DEFAULT_NAME_PREFIX)
}

/// Returns whether the app named the shell, which makes it one of the user's own.
pub fn is_numbered_shell(name: &str) -> bool {
    shell_number(name).is_some()
}

/// The shells in which a session is set up. When one closes, the console starts anew.
pub(crate) const SETUP_SHELL: &str = "author";
pub(crate) const KUBEADM_SETUP_SHELL: &str = "kubeadm";

/// The name of the non-interactive shell. It runs command lines that an interactive prompt would
/// reject as likely mistakes, such as `etcdctl $OPTIONS get a` with `OPTIONS` unset.
pub const SCRIPT_SHELL: &str = "(script)";

/// The name of the shell in which `etcdscope repl` runs typed lines.
pub const REPL_SHELL: &str = "typed";

/// The comment that ends a command line which the user did not write, so that `$LINENO` skips it.
pub const UNNUMBERED_LINE: &str = " # unnumbered";

/// The maximum number of queued commands in one shell. It is larger than any realistic paste.
pub(crate) const PENDING_MAX: usize = 20_000;

/// The maximum number of finished commands per shell that are tracked because their Raft entry may
/// still be applied.
const UNSETTLED_MAX: usize = 32;

/// A command that waits in a shell's queue, with its run ID.
#[derive(Clone, Debug)]
pub(crate) struct QueuedCommand {
    pub(crate) run: u64,
    /// The index of the user input that submitted this command. All lines of one paste share the
    /// same index.
    pub(crate) input: usize,
    pub(crate) submission: Submission,
    /// The command to run. It is behind an `Arc` because a paste can queue thousands of commands,
    /// and the queue is cloned whenever the session state is saved for rewinding.
    pub(crate) work: Arc<CommandSource>,
}

/// The user input that a command came from.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Submission {
    /// The index of the input with the command's first line.
    pub(crate) input: usize,
    /// Whether that input had other commands too, as a paste does.
    pub(crate) has_other_commands: bool,
}

/// The form of a queued command: a command line that is parsed when it starts, or a command that is
/// already split into arguments.
#[derive(Clone, Debug)]
pub(crate) enum CommandSource {
    Line(CompleteCommand),
    Command(Command),
}

/// A command line that is being executed.
#[derive(Clone, Debug)]
pub(crate) struct RunningCommand {
    /// The command's run ID, which also identifies its requests and timers in the simulation.
    pub(crate) run: u64,
    /// Whether the command is a Go shell's `help`, all of whose output is help text.
    pub(crate) prints_go_help: bool,
    /// The latest error of the program that started last. It is the outcome if the command line fails.
    pub(crate) failure: Option<CommandOutcome>,
    /// The ID of the transcript line that shows the command.
    pub(crate) line: u64,
    pub(crate) record: Arc<CommandRecord>,
    pub(crate) title: String,
    pub(crate) program: Interpreter,
    /// The [`::shell::Sender::verb`] of each program that has opened a stream.
    pub(crate) stream_verbs: Set<&'static str>,
    /// The leases that this command has renewed through a keep-alive stream.
    pub(crate) renewed_leases: Set<LeaseId>,
    /// The addresses outside the cluster that the command's Go programs have used, each with the member
    /// that stands for it.
    pub(crate) foreign_addresses: units::Map<String, Option<String>>,
    pub(crate) started_at: Micros,
    pub(crate) output: CommandOutput,
}

impl RunningCommand {
    /// Records the error of a failed call or stream.
    pub(crate) fn track_failure(&mut self, event: &Event) {
        if let Event::Response {
            result: Err(error), ..
        }
        | Event::Closed { error, .. } = event
        {
            self.failure = Some(match error.code() {
                Code::DeadlineExceeded => CommandOutcome::TimedOut,
                code => CommandOutcome::RequestFailed(code),
            });
        }
    }

    /// Updates the set of leases that the command keeps alive if the event is a keep-alive
    /// response.
    pub(crate) fn track_leases(&mut self, event: &Event) {
        if let Event::Message {
            message: StreamResponse::LeaseKeepAlive(response),
            ..
        } = event
        {
            if response.ttl > 0 {
                self.renewed_leases.insert(LeaseId(response.id));
            } else {
                self.renewed_leases.remove(&LeaseId(response.id));
            }
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Shell {
    pub(crate) name: String,
    pub(crate) kind: ShellKind,
    pub(crate) endpoint: String,
    /// Whether `endpoint` is kept equal to the list of all members.
    pub(crate) uses_all_members: bool,
    /// Whether the user has moved on to a copy of this shell, and has typed nothing here since.
    pub(crate) was_left: bool,
    /// The variables and other interpreter state that persist from one command line to the next.
    pub(crate) memory: Memory,
    pub(crate) transcript: Transcript,
    pub(crate) running: Option<RunningCommand>,
    /// Command lines that have returned to the prompt but still have background jobs started with
    /// `&`.
    pub(crate) background: Vec<RunningCommand>,
    /// The output that background jobs printed while there was no foreground command.
    pub(crate) background_output: CommandOutput,
    /// Output on its way to a background reader, as after `exec > >(tee log)`.
    pub(crate) pipe_writes: Vec<PipeWrite>,
    /// Whether the last command line terminated the shell, as `exit` does.
    pub(crate) quit: bool,
    /// The number of text lines in the most recent command.
    pub(crate) last_line_count: u64,
    /// The text of the most recent command, as it was typed.
    pub(crate) last_command_text: Arc<str>,
    pub(crate) last_command: Option<Arc<CommandRecord>>,
    pub(crate) rejected_line: Option<u64>,
    /// The [`QueuedCommand::input`] of the most recent command.
    pub(crate) input: usize,
    /// The error for the first nonexistent program that the most recent command tried to start.
    pub(crate) missing_program: Option<CommandError>,
    /// The number of times that a command has canceled the commands queued after it.
    pub(crate) cancellations: u64,
    pub(crate) pending: List<QueuedCommand>,
    /// An incomplete multi-line command that the user is still typing.
    pub(crate) gathering: Option<PartialCommand>,
    /// The input that began `gathering`.
    pub(crate) gathering_since: Submission,
    /// The run ID and transcript line ID of each command that finished while its proposal was still
    /// in flight. The proposal may yet be applied.
    pub(crate) unsettled: List<(u64, u64)>,
    /// The run ID, output and exit code of the last finished command.
    pub(crate) last: Option<(u64, CommandOutput, i32)>,
    pub(crate) last_outcome: Option<CommandOutcome>,
}

impl Shell {
    pub(crate) fn new(name: String, endpoint: String) -> Self {
        let mut memory = Memory::default();
        memory.export("ETCDCTL_API", "3".to_owned());
        Self {
            name,
            endpoint,
            memory,
            ..Self::default()
        }
    }

    /// Returns the exit code of the last finished command, or 0 if there is none.
    pub(crate) fn last_exit_code(&self) -> i32 {
        self.last.as_ref().map_or(0, |(.., code)| *code)
    }

    /// Returns whether an earlier command line still runs something that `wait` waits for.
    pub(crate) fn has_background_jobs(&self) -> bool {
        self.background
            .iter()
            .any(|job| !job.program.only_reads_shell_output())
    }

    /// Returns the PIDs of the processes that earlier command lines have left running.
    pub(crate) fn background_pids(&self) -> Arc<[u64]> {
        let jobs = self.background.iter();
        jobs.flat_map(|job| job.program.pids()).collect()
    }

    /// Tells each running command line which processes `kill` can reach in the others.
    pub(crate) fn share_background_pids(&mut self) {
        let pids = self.background_pids();
        for job in self.background.iter_mut().chain(&mut self.running) {
            job.program.set_other_pids(Arc::clone(&pids));
        }
    }

    /// Returns the value of a shell variable, or `None` if it is unset.
    pub(crate) fn variable(&self, name: &str) -> Option<&str> {
        self.memory.get(name)
    }

    /// Returns whether the shell is idle, running a command, held by a long-running command, or
    /// reading input.
    pub(crate) fn state(&self) -> ShellState {
        match &self.running {
            None if self.gathering.is_some() => ShellState::Reading,
            None => ShellState::Idle,
            Some(running) if running.program.is_reading_terminal() => ShellState::Reading,
            Some(running) if running.program.blocks_until_interrupted() => ShellState::Holding,
            Some(_) => ShellState::Running,
        }
    }

    /// Returns whether input for the running command is echoed. This is `false` at a password
    /// prompt.
    pub(crate) fn echoes_input(&self) -> bool {
        let hides = |running: &RunningCommand| running.program.is_reading_password();
        !self.running.as_ref().is_some_and(hides)
    }

    /// Returns whether the shell is running a command that will finish by itself, or is about to
    /// start a queued command.
    pub(crate) fn is_busy(&self) -> bool {
        self.state() == ShellState::Running || (self.running.is_none() && !self.pending.is_empty())
    }

    /// Returns the title of the shell's tab: the long-running command that occupies the shell, or
    /// else the shell's name.
    pub(crate) fn title(&self) -> &str {
        match &self.running {
            Some(running) if running.program.blocks_until_interrupted() => &running.title,
            Some(_) | None => &self.name,
        }
    }

    /// Stores the ID of a newly granted lease in `$LEASE`, and tracks the leases that the running
    /// command keeps alive.
    pub(crate) fn track_leases(&mut self, event: &Event) {
        if let Event::Response {
            result: Ok(Response::LeaseGrant(granted)),
            ..
        } = event
        {
            let id = LeaseId(granted.id).to_string();
            self.memory.set(LEASE, id);
        }
        if let Some(running) = &mut self.running {
            running.track_leases(event);
        }
    }

    /// Records that a command finished before its Raft proposal was applied, so that the command's
    /// transcript line can be updated later.
    pub(crate) fn mark_proposal_in_flight(&mut self, run: u64, line: u64) {
        if self.unsettled.len() == UNSETTLED_MAX {
            self.unsettled.pop_front();
        }
        self.unsettled.push_back((run, line));
    }

    /// Returns the report for a run if it is the foreground command or the last finished command.
    pub(crate) fn report_of(&self, run: u64) -> Option<Report> {
        if let Some(running) = self.running.as_ref().filter(|running| running.run == run) {
            return Some(running.output.to_report(self.status(), None));
        }
        self.last
            .as_ref()
            .filter(|(last, ..)| *last == run)
            .map(|(_, printed, exit)| printed.to_report(Status::Done, Some(*exit)))
    }

    /// Returns the report of the foreground command, or else of the last finished command.
    pub(crate) fn latest_report(&self) -> Option<Report> {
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

    /// Adds the shell's output, and all state that affects its future behavior, to the hash.
    pub(crate) fn hash_into(&self, hash: &mut StateHash) {
        hash.bytes(self.name.as_bytes())
            .bytes(self.endpoint.as_bytes());
        if self.kind == ShellKind::Go {
            hash.flag(true);
        }
        if self.uses_all_members {
            hash.bytes(super::all_members::ALL_MEMBERS.as_bytes());
        }
        for (name, variable) in &self.memory.variables {
            variable.hash_into(hash.bytes(name.as_bytes()));
            hash.flag(variable.exported);
        }
        hash.u64(self.transcript.hash()).len(self.pending.len());
        hash.flag(self.gathering.is_some());
        if let Some(running) = &self.running {
            hash.u64(running.run)
                .flag(running.program.blocks_until_interrupted());
            running.program.hash_into(hash);
        }
        for running in &self.background {
            hash.u64(running.run);
            running.program.hash_into(hash);
        }
        if !self.memory.state.is_initial() {
            self.memory.state.hash_into(hash);
        }
        // The exit code is determined by state that is already hashed.
        hash.u64(self.last.as_ref().map_or(0, |(run, ..)| *run));
    }
}

/// Returns a (main revision, line count) pair for each event in a watch response. The count is the
/// number of lines that the event takes in etcdctl's simple output format. Other events yield an
/// empty list.
pub(crate) fn watch_event_revisions_and_line_counts(event: &Event) -> Vec<(u64, u64)> {
    let Event::Message {
        message: StreamResponse::Watch(response),
        ..
    } = event
    else {
        return Vec::new();
    };
    let newlines = |text: &[u8]| text.iter().filter(|byte| **byte == b'\n').count();
    let lines = |pair: &KeyValue| 2 + newlines(&pair.key) + newlines(&pair.value);
    let events = response.events.iter().filter_map(|event| {
        let pair = event.kv.as_ref()?;
        let lines = 1 + lines(pair) + event.prev_kv.as_ref().map_or(0, lines);
        Some((pair.mod_revision.cast_unsigned(), lines as u64))
    });
    events.collect()
}

/// Converts a notice from the simulation into the event that a job receives.
pub fn notice_to_event(notice: Notice) -> Event {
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

/// Returns the tab title for a command: the first line of its short name, truncated to 32
/// characters.
pub(crate) fn tab_title_for(command: &ParsedCommand) -> String {
    const CHARS_MAX: usize = 32;
    let line = command.short_name().lines().next().unwrap_or_default();
    if line.chars().count() <= CHARS_MAX {
        return line.to_owned();
    }
    let cut: String = line.chars().take(CHARS_MAX - 1).collect();
    format!("{cut}…")
}
