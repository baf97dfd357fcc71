//! What a typed line starts: its steps, the programs that they name, and each of those as a job.
//!
//! In comes a line; [`grammar`] reads it, the [`Interpreter`] goes through it, [`start_job`] begins
//! a program, [`Job::step`] takes events and gives effects. Programs are etcdctl and etcdutl
//! ([`ctl`]), curl ([`gateway`]), Go's ([`goprogram`]) and a few small ones ([`mod@programs`]);
//! [`complete`] knows them all. This room must not know a cluster, a clock or a screen.

mod complete;
mod fill;
pub mod grammar;
mod interpreter;
mod known;
mod reader;
mod redis;
mod sleep;
#[cfg(test)]
mod tests;
mod variables;
pub mod wrapper;

pub use complete::{Ask, Completions, Pick, complete, complete_path};
pub use interpreter::{Begin, Granted, Interpreter, InterpreterState, Memory};
pub use known::{is_known, is_nodes};
pub use variables::Variable;

use ctl::{
    context::{Failure, JobContext},
    job::{Effect, Event, Launch, Signal},
    login::Heard,
};
use fill::Fill;
use gateway::curl::{self, Curl};
use goprogram::GoProgram;
use reader::StdinReader;
use redis::RedisCli;
use units::{Files, Micros, Rng};

/// The program of a line that a Go shell has: its other word is the line.
pub const GO_LINE: &[u8] = b"go>";

/// The variable that holds the id of the lease a shell was granted last.
pub const LEASE: &str = "LEASE";

/// A running command.
#[derive(Clone, Debug, PartialEq)]
pub struct Job {
    title: String,
    context: JobContext,
    running: Running,
}

/// The program of a job, where it stands.
#[derive(Clone, Debug, Default, PartialEq)]
enum Running {
    /// Nothing is left to do.
    #[default]
    Over,
    /// etcdctl or etcdutl.
    Ctl(ctl::Machine),
    Curl(Box<Curl>),
    Redis(Box<RedisCli>),
    Fill(Box<Fill>),
    /// A program of Go, or a line of one.
    Program(Box<GoProgram>),
    /// A small program that reads its standard input, or sleeps.
    Reader(Box<StdinReader>),
}

/// The names of the small programs beside etcdctl.
pub fn programs() -> impl Iterator<Item = &'static str> {
    programs::names().chain(["curl", "go", "redis-cli"])
}

/// The names of the programs that take text from a pipe.
pub fn readers() -> impl Iterator<Item = &'static str> {
    programs::readers()
}

/// Whether what follows `sim fill` says how much.
pub fn fills(words: &[&str]) -> bool {
    fill::read(words).is_some()
}

/// Whether this is `sim fill` with how much: a program, for it takes a while.
fn is_fill(words: &[Vec<u8>]) -> bool {
    let named = words
        .get(..2)
        .is_some_and(|word| word == [&b"sim"[..], b"fill"]);
    named && fill::read(&words[2..]).is_some()
}

/// Starts a command: the job, and the first effects. It works on `files`. A line that cannot run
/// is a job that has ended with its complaint.
pub fn start_job(launch: Launch, files: &mut Files) -> (Job, Vec<Effect>) {
    let (_, words) = ctl::program(launch.release, &launch.words);
    let title = String::from_utf8_lossy(&words.join(&b' ')).into_owned();
    let mut job = Job {
        title,
        context: JobContext::default(),
        running: Running::Over,
    };
    job.context.release = launch.release;
    job.context.terminal = launch.terminal;
    job.context.unix = launch.unix;
    job.context.now = launch.unix;
    job.context.input_size = launch.input_size;
    job.context.shell = launch.shell;
    job.context.legacy = launch.legacy;
    job.context.chance = Rng::new(launch.chance);
    std::mem::swap(&mut job.context.files, files);
    let begun = Running::begin_program(&mut job.context, &launch);
    let effects = job.settle(begun);
    std::mem::swap(&mut job.context.files, files);
    (job, effects)
}

impl Running {
    fn begin_program(context: &mut JobContext, launch: &Launch) -> Result<Self, Failure> {
        let (program, words) = ctl::program(launch.release, &launch.words);
        if let Some((word, rest)) = launch.words.split_first() {
            if word == b"go" && rest.first().is_some_and(|bytes| bytes == b"run") {
                let program = goprogram::begin(context, launch)?;
                return Ok(Self::Program(Box::new(program)));
            }
            if word == b"go" {
                return Err(goprogram::usage());
            }
            if let (GO_LINE, [line]) = (word.as_slice(), rest) {
                let program = goprogram::begin_line(context, launch, line)?;
                return Ok(Self::Program(Box::new(program)));
            }
            if word == b"redis-cli" {
                let begun = redis::begin(context, rest, launch.piped)?;
                return Ok(begun.map_or(Self::Over, Self::Redis));
            }
            if word == b"sim" {
                context.endpoints = vec![launch.default_endpoint.clone()];
                return Ok(Self::Fill(Box::new(fill::begin(context, rest)?)));
            }
            if word == b"curl" {
                return curl::begin(context, rest).map(Self::of_curl);
            }
            // None of them is named as a command of etcdctl.
            if programs::knows(word) {
                let begun = reader::begin(context, words, &launch.environment);
                return Ok(Self::of_reader(begun));
            }
        }
        ctl::run_words(context, launch, program, words).map(Self::Ctl)
    }

    fn of_curl(curl: Option<Box<Curl>>) -> Self {
        curl.map_or(Self::Over, Self::Curl)
    }

    fn of_reader(reader: Option<Box<StdinReader>>) -> Self {
        reader.map_or(Self::Over, Self::Reader)
    }

    /// Takes one event. A signal ends all programs but those that catch it.
    fn step(self, context: &mut JobContext, event: Event) -> Result<Self, Failure> {
        let silent = |signal: Signal| Err(Failure::silent(signal.exit_code()));
        match (self, event) {
            (Self::Ctl(machine), event) => machine.step(context, event).map(Self::Ctl),
            (Self::Curl(curl), event) => curl.step(context, event).map(Self::of_curl),
            (Self::Redis(cli), event) => {
                let next = cli.step(context, event)?;
                Ok(next.map_or(Self::Over, Self::Redis))
            }
            (Self::Fill(fill), event) => {
                let next = fill.step(context, event)?;
                Ok(next.map_or(Self::Over, Self::Fill))
            }
            (Self::Program(program), Event::Signal(signal)) if !program.catches(signal) => {
                silent(signal)
            }
            (Self::Over | Self::Reader(_), Event::Signal(signal)) => silent(signal),
            (Self::Program(mut program), event) => {
                program.step(context, event);
                Ok(Self::Program(program))
            }
            (Self::Reader(reader), event) => reader.step(context, event).map(Self::of_reader),
            (Self::Over, _) => Ok(Self::Over),
        }
    }

    /// Whether it holds its shell until it is interrupted.
    fn holds(&self) -> bool {
        match self {
            Self::Ctl(machine) => machine.holds(),
            Self::Curl(curl) => curl.holds(),
            Self::Redis(cli) => cli.holds(),
            Self::Program(program) => program.holds(),
            Self::Over | Self::Reader(_) | Self::Fill(_) => false,
        }
    }

    /// Whether it waits for standard input.
    fn reads(&self) -> bool {
        match self {
            Self::Ctl(machine) => machine.reads(),
            Self::Curl(curl) => curl.reads(),
            Self::Redis(cli) => cli.reads(),
            Self::Program(program) => program.reads(),
            Self::Reader(_) => true,
            Self::Over | Self::Fill(_) => false,
        }
    }

    /// Whether what it reads is not shown.
    fn hides(&self) -> bool {
        matches!(self, Self::Ctl(machine) if machine.hides())
    }
}

impl Job {
    /// Takes one event, with the visit's files at hand; a job that has ended takes none.
    pub fn step(&mut self, event: Event, files: &mut Files) -> Vec<Effect> {
        if self.context.ended && !self.context.login.is_pending() {
            return Vec::new();
        }
        let reads = self.running.reads();
        let event = match self.context.hear(event, reads) {
            Heard::Event(event) => event,
            Heard::Ended => Event::EndOfInput { rest: Vec::new() },
            Heard::Nothing => return self.context.take(),
            Heard::Failure(failure) => {
                self.running = Running::Over;
                return self.settle(Err(failure));
            }
        };
        std::mem::swap(&mut self.context.files, files);
        let running = std::mem::take(&mut self.running);
        let next = running.step(&mut self.context, event);
        let effects = self.settle(next);
        std::mem::swap(&mut self.context.files, files);
        effects
    }

    /// Sets what the wall clocks show from now on.
    pub const fn set_clock(&mut self, unix: Micros) {
        self.context.now = unix;
    }

    fn settle(&mut self, next: Result<Running, Failure>) -> Vec<Effect> {
        match next {
            Ok(running) => self.running = running,
            Err(failure) => self.context.fail(failure),
        }
        self.context.take()
    }

    /// Whether it holds its shell until it is interrupted: a watch that is registered, a
    /// keep-alive that has printed its first line.
    pub fn holds(&self) -> bool {
        !self.context.ended && !self.context.login.is_pending() && self.running.holds()
    }

    /// Whether it waits for standard input.
    pub fn reads(&self) -> bool {
        self.context.login.asks() || (!self.context.ended && self.running.reads())
    }

    /// Whether it waits for a password, which no terminal shows.
    pub fn hides(&self) -> bool {
        self.context.login.asks() || (!self.context.ended && self.running.hides())
    }

    /// The Go program that it is.
    pub fn program(&self) -> Option<&GoProgram> {
        match &self.running {
            Running::Program(program) if !self.context.ended && !program.start().is_line() => {
                Some(program)
            }
            _ => None,
        }
    }

    /// Its words, without `etcdctl`.
    pub fn title(&self) -> &str {
        &self.title
    }
}
