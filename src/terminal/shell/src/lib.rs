//! The simulated shell. It parses command lines, interprets them and runs each program as a job.
//!
//! [`grammar`] parses a command line and the [`Interpreter`] executes it. [`start_job`] starts a
//! program, and [`Job::step`] feeds it events and returns its effects. The programs are etcdctl and
//! etcdutl ([`ctl`]), curl ([`gateway`]), Go programs ([`goprogram`]) and small Unix tools
//! ([`mod@programs`]). [`complete`] provides tab completion for them.
//!
//! This crate must not depend on a cluster, a clock or the UI.

mod complete;
mod fill;
pub mod grammar;
mod interpreter;
mod known;
mod parsed_command;
mod reader;
mod redis;
mod sleep;
#[cfg(test)]
mod tests;
mod variables;
pub mod wrapper;

pub use complete::{CompletionItem, CompletionSource, Completions, complete, complete_path};
pub use interpreter::{
    Interpreter, InterpreterState, Member, MemberPower, Memory, PendingSignal, PipeWrite,
    ShellNotice, SimCommandResult, StartOptions,
};
pub use known::{is_known_command, is_kubernetes_node_program};
pub use parsed_command::{FlagUse, Invocation, ParsedCommand, Program};
pub use variables::Variable;

use ctl::{
    context::{Failure, JobContext},
    job::{Effect, Event, Launch, Signal},
    login::FilteredEvent,
};
use fill::Fill;
use gateway::curl::{self, Curl};
use goprogram::GoProgram;
use reader::UtilityJob;
use redis::RedisCli;
use units::{Files, Micros, Rng};

/// The pseudo-program name that runs one line of Go typed at the interactive Go prompt. That line
/// is the only argument.
pub const GO_LINE: &[u8] = b"go>";

/// The name of the shell variable that holds the ID of the most recently granted lease.
pub const LEASE: &str = "LEASE";

/// A running command.
#[derive(Clone, Debug, PartialEq)]
pub struct Job {
    title: String,
    context: JobContext,
    running: ProgramState,
}

/// What the session needs to know about the job that sent a request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sender {
    /// Whether the user wrote the request, as with `etcdctl txn` or curl. A lock makes its own.
    pub sends_typed_request: bool,
    /// The subcommand of etcdctl, such as `lease grant`. Empty for any other program.
    pub verb: &'static str,
    pub has_endpoints_flag: bool,
    pub is_go_program: bool,
    /// Tells apart the jobs of one command line.
    pub process: u32,
}

/// The program that a job runs, with its current state.
#[derive(Clone, Debug, Default, PartialEq)]
enum ProgramState {
    /// The program has finished.
    #[default]
    Finished,
    /// etcdctl or etcdutl.
    Ctl(ctl::CommandState),
    Curl(Box<Curl>),
    Redis(Box<RedisCli>),
    Fill(Box<Fill>),
    /// A Go program, or one line of Go typed at the interactive Go prompt.
    Program(Box<GoProgram>),
    /// A small Unix tool that reads its standard input or sleeps.
    Reader(Box<UtilityJob>),
}

/// Returns the names of the Unix tools, plus `curl`, `go` and `redis-cli`.
pub fn program_names() -> impl Iterator<Item = &'static str> {
    programs::program_names().chain(["curl", "go", "redis-cli"])
}

/// Returns the names of the programs that can read from a pipe.
pub fn stdin_program_names() -> impl Iterator<Item = &'static str> {
    programs::stdin_reading_program_names()
}

/// Returns whether `words` are valid arguments for `sim fill`.
pub fn is_valid_fill_args(words: &[&str]) -> bool {
    fill::parse_args(words).is_some()
}

/// Returns whether `words` are a valid `sim fill` command. That command runs as a job because it
/// takes simulated time.
fn is_fill_command(words: &[Vec<u8>]) -> bool {
    let is_sim_fill = words
        .get(..2)
        .is_some_and(|word| word == [&b"sim"[..], b"fill"]);
    is_sim_fill && fill::parse_args(&words[2..]).is_some()
}

/// Starts a command with access to `files`, and returns the job and its first effects. If the
/// command can't run, the job has already ended and the effects contain the error message.
pub fn start_job(launch: Launch, files: &mut Files) -> (Job, Vec<Effect>) {
    let (_, words) = ctl::resolve_program(launch.release, &launch.words);
    let title = String::from_utf8_lossy(&words.join(&b' ')).into_owned();
    let mut job = Job {
        title,
        context: JobContext::default(),
        running: ProgramState::Finished,
    };
    job.context.release = launch.release;
    job.context.terminal = launch.terminal;
    job.context.unix = launch.unix;
    job.context.now = launch.unix;
    job.context.input_size = launch.input_size;
    job.context.shell = launch.shell;
    job.context.chance = Rng::new(launch.chance);
    std::mem::swap(&mut job.context.files, files);
    let started = ProgramState::start_program(&mut job.context, &launch);
    let effects = job.apply_step_result(started);
    std::mem::swap(&mut job.context.files, files);
    (job, effects)
}

impl ProgramState {
    fn start_program(context: &mut JobContext, launch: &Launch) -> Result<Self, Failure> {
        let (program, words) = ctl::resolve_program(launch.release, &launch.words);
        if let Some((word, rest)) = launch.words.split_first() {
            if word == b"go" && rest.first().is_some_and(|bytes| bytes == b"run") {
                let program = goprogram::launch_file(context, launch)?;
                return Ok(Self::Program(Box::new(program)));
            }
            if word == b"go" {
                return Err(goprogram::usage_error());
            }
            if let (GO_LINE, [line]) = (word.as_slice(), rest) {
                let program = goprogram::launch_go_prompt_line(context, launch, line)?;
                return Ok(Self::Program(Box::new(program)));
            }
            if word == b"redis-cli" {
                let started = redis::start_redis_cli(context, rest, launch.piped)?;
                return Ok(started.map_or(Self::Finished, Self::Redis));
            }
            if word == b"sim" {
                context.endpoints = vec![launch.single_default_endpoint().to_owned()];
                return Ok(Self::Fill(Box::new(fill::start_fill(context, rest)?)));
            }
            if word == b"curl" {
                let started = curl::begin(context, rest).map_err(|mut failure| {
                    let message = failure.lines.trim_start_matches("curl: ");
                    if let Some(text) = programs::explain_missing_option("curl", message) {
                        failure.lines = format!("curl: {text}");
                    }
                    failure
                });
                return started.map(Self::from_curl);
            }
            // No Unix tool shares its name with an etcdctl command, so this can't shadow one.
            if programs::is_program(word) {
                let started = reader::start_utility(context, words, &launch.environment);
                return Ok(Self::from_utility_job(started));
            }
        }
        ctl::start_command(context, launch, program, words).map(Self::Ctl)
    }

    fn from_curl(curl: Option<Box<Curl>>) -> Self {
        curl.map_or(Self::Finished, Self::Curl)
    }

    fn from_utility_job(reader: Option<Box<UtilityJob>>) -> Self {
        reader.map_or(Self::Finished, Self::Reader)
    }

    /// Handles one event and returns the next state. A signal ends the program unless the program
    /// catches it.
    fn step(self, context: &mut JobContext, event: Event) -> Result<Self, Failure> {
        let killed_by = |signal: Signal| Err(Failure::silent(signal.exit_code()));
        match (self, event) {
            (Self::Ctl(machine), event) => machine.step(context, event).map(Self::Ctl),
            (Self::Curl(curl), event) => curl.step(context, event).map(Self::from_curl),
            (Self::Redis(cli), event) => {
                let next = cli.step(context, event)?;
                Ok(next.map_or(Self::Finished, Self::Redis))
            }
            (Self::Fill(fill), event) => {
                let next = fill.step(context, event)?;
                Ok(next.map_or(Self::Finished, Self::Fill))
            }
            (Self::Program(program), Event::Signal(signal)) if !program.catches(signal) => {
                killed_by(signal)
            }
            (Self::Finished | Self::Reader(_), Event::Signal(signal)) => killed_by(signal),
            (Self::Program(mut program), event) => {
                program.step(context, event);
                Ok(Self::Program(program))
            }
            (Self::Reader(reader), event) => {
                reader.step(context, event).map(Self::from_utility_job)
            }
            (Self::Finished, _) => Ok(Self::Finished),
        }
    }

    /// Returns whether the program occupies its shell until it is interrupted.
    fn runs_until_interrupted(&self) -> bool {
        match self {
            Self::Ctl(machine) => machine.blocks_shell(),
            Self::Curl(curl) => curl.blocks_shell(),
            Self::Redis(cli) => cli.blocks_until_interrupted(),
            Self::Program(program) => program.is_only_waiting_for_streams_or_signals(),
            Self::Finished | Self::Reader(_) | Self::Fill(_) => false,
        }
    }

    /// Returns whether the program is waiting for standard input.
    fn is_reading_stdin(&self) -> bool {
        match self {
            Self::Ctl(machine) => machine.reads_stdin(),
            Self::Curl(curl) => curl.reads_stdin(),
            Self::Redis(cli) => cli.is_reading_stdin(),
            Self::Program(program) => program.is_waiting_for_stdin(),
            Self::Reader(_) => true,
            Self::Finished | Self::Fill(_) => false,
        }
    }

    /// Returns whether the program is reading a password, which must not be echoed.
    fn is_reading_password(&self) -> bool {
        matches!(self, Self::Ctl(machine) if machine.hides_input())
    }
}

impl Job {
    /// Handles one event with access to the session's `files`, and returns the resulting effects. A
    /// job that has ended ignores events.
    pub fn step(&mut self, event: Event, files: &mut Files) -> Vec<Effect> {
        if self.context.ended && !self.context.login.is_pending() {
            return Vec::new();
        }
        let reads = self.running.is_reading_stdin();
        let event = match self.context.filter_event_through_login(event, reads) {
            FilteredEvent::Event(event) => event,
            FilteredEvent::Ended => Event::EndOfInput { rest: Vec::new() },
            FilteredEvent::Nothing => return self.context.take_effects(),
            FilteredEvent::Failure(failure) => {
                self.running = ProgramState::Finished;
                return self.apply_step_result(Err(failure));
            }
        };
        std::mem::swap(&mut self.context.files, files);
        let running = std::mem::take(&mut self.running);
        let next = running.step(&mut self.context, event);
        let effects = self.apply_step_result(next);
        std::mem::swap(&mut self.context.files, files);
        effects
    }

    /// Sets the wall-clock time that the job sees, in microseconds since the Unix epoch.
    pub const fn set_clock(&mut self, unix: Micros) {
        self.context.now = unix;
    }

    fn is_starting(&self) -> bool {
        self.context.now.since(self.context.unix) < Micros::from_ms(1)
    }

    fn apply_step_result(&mut self, next: Result<ProgramState, Failure>) -> Vec<Effect> {
        match next {
            Ok(running) => self.running = running,
            Err(failure) => self.context.fail(failure),
        }
        self.context.take_effects()
    }

    /// Returns whether the job occupies its shell until it is interrupted, like a registered watch
    /// or a keep-alive that has printed its first line.
    pub fn runs_until_interrupted(&self) -> bool {
        !self.context.ended
            && !self.context.login.is_pending()
            && self.running.runs_until_interrupted()
    }

    /// Whether the real program is a Go binary. Go's runtime handles signals itself.
    const fn is_written_in_go(&self) -> bool {
        matches!(
            self.running,
            ProgramState::Ctl(_) | ProgramState::Program(_)
        )
    }

    fn sender(&self, process: u32) -> Sender {
        use ctl::CommandState::{Txn, Unary};
        Sender {
            sends_typed_request: matches!(
                self.running,
                ProgramState::Ctl(Txn(_) | Unary(_)) | ProgramState::Curl(_)
            ),
            verb: self.context.verb,
            has_endpoints_flag: self.context.has_endpoints_flag(),
            is_go_program: self.go_program().is_some(),
            process,
        }
    }

    /// Returns the Unix time at which the job started, if it is a watch or a lease keep-alive.
    fn stream_command_start_time(&self) -> Option<Micros> {
        use ctl::CommandState::{KeepAlive, Watch};
        matches!(self.running, ProgramState::Ctl(Watch(_) | KeepAlive(_)))
            .then_some(self.context.unix)
    }

    /// Returns whether the job is waiting for standard input.
    pub fn is_reading_stdin(&self) -> bool {
        self.context.login.awaits_password()
            || (!self.context.ended && self.running.is_reading_stdin())
    }

    /// Returns whether the job is waiting for a password, which the terminal must not echo.
    pub fn is_reading_password(&self) -> bool {
        self.context.login.awaits_password()
            || (!self.context.ended && self.running.is_reading_password())
    }

    /// Returns the Go fragment that the job is running, whether it is typed or from a file.
    fn go_fragment(&self) -> Option<&GoProgram> {
        match &self.running {
            ProgramState::Program(program)
                if !self.context.ended && program.spec().fragment_number().is_some() =>
            {
                Some(program)
            }
            _ => None,
        }
    }

    /// Returns the Go program that the job is running. Returns `None` if the job has ended, runs
    /// another kind of program, or runs a single line typed at the interactive Go prompt.
    pub fn go_program(&self) -> Option<&GoProgram> {
        match &self.running {
            ProgramState::Program(program)
                if !self.context.ended && !program.spec().is_shell_line() =>
            {
                Some(program)
            }
            _ => None,
        }
    }

    /// Returns the job's command line, without a leading `etcdctl` or `etcdutl`.
    pub fn title(&self) -> &str {
        &self.title
    }
}
