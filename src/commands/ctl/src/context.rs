//! What a running command has at hand: its printer, its endpoints, its own numbers of calls,
//! streams and timers, and the effects it has asked for. It must not know any one command.

use std::sync::Arc;

use etcd::{api, tls};
use units::{ClientConn, Files, Micros, Release, Rng, Set};

use super::job::{Effect, Output};
use super::login::Login;
use super::manner::Manner;
use super::note::Note;
use super::print::Printer;

/// What an endpoint begins with that is dialed with TLS.
pub const TLS: &str = "https://";

/// A command's end with an error: the exit code and the text on standard error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    pub code: i32,
    /// Whole lines; empty where a command ends without a word.
    pub lines: String,
}

impl Failure {
    /// The server refused, or the call failed.
    pub const ERROR: i32 = 1;
    /// No client could be built.
    pub(crate) const BAD_CONNECTION: i32 = 2;
    /// Input cannot be read.
    pub(crate) const BAD_INPUT: i32 = 3;
    /// A known flag with a value that is not.
    pub(crate) const BAD_FEATURE: i32 = 4;
    /// Ended by the server.
    pub(crate) const INTERRUPTED: i32 = 5;
    /// Wrong number or form of arguments.
    pub(crate) const BAD_ARGS: i32 = 128;

    /// `Error: TEXT`.
    pub(crate) fn new(code: i32, text: impl std::fmt::Display) -> Self {
        Self {
            code,
            lines: format!("Error: {text}\n"),
        }
    }

    /// An end without a word of its own.
    pub const fn silent(code: i32) -> Self {
        Self {
            code,
            lines: String::new(),
        }
    }

    /// The end of a Go program that breaks.
    pub(crate) fn panic(text: impl std::fmt::Display) -> Self {
        Self {
            code: Self::BAD_CONNECTION,
            lines: format!("panic: {text}\n"),
        }
    }

    /// The log line with which etcdctl dies when a flag and its variable are both given.
    pub(crate) fn fatal(variable: &str) -> Self {
        let lines = format!(
            "{{\"level\":\"fatal\",\"msg\":\"conflicting environment variable is shadowed by \
             corresponding command-line flag (either unset environment variable or disable \
             flag))\",\"environment-variable\":\"{variable}\"}}\n"
        );
        Self {
            code: Self::ERROR,
            lines,
        }
    }
}

/// A running command's tools.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct JobContext {
    pub(crate) printer: Printer,
    /// Where calls and streams go.
    pub endpoints: Vec<String>,
    /// Which release the programs are of.
    pub release: Release,
    /// The visit's files, while the command takes a step.
    pub files: Files,
    /// The client's TLS configuration, if it has one.
    pub tls: Option<Arc<tls::Client>>,
    /// The command is over.
    pub ended: bool,
    /// The login's token; empty for none.
    pub token: String,
    /// Calls are those of a plain HTTP client.
    pub plain: bool,
    /// Streams are opened without clientv3's `WithRequireLeader`.
    pub lone: bool,
    /// The client of a program that asks next.
    pub client: Option<ClientConn>,
    /// Standard input is a terminal.
    pub terminal: bool,
    /// What the wall clocks showed when the command began.
    pub unix: Micros,
    /// What they show now.
    pub now: Micros,
    /// Whoever runs the command runs programs for it.
    pub shell: bool,
    /// See [`Launch::legacy`](super::job::Launch::legacy).
    pub legacy: bool,
    /// Standard input is a file of this size.
    pub input_size: Option<usize>,
    /// What programs find in `/dev/urandom`.
    pub chance: Rng,
    pub login: Box<Login>,
    /// What is to be said beside the output when the command ends.
    remark: Option<Note>,
    pub(crate) effects: Vec<Effect>,
    last: u32,
    streams: Set<u32>,
}

impl JobContext {
    /// Of a program that asks one member and nobody else, as that member's own clients see it.
    pub fn outside(release: Release, endpoint: String) -> Self {
        Self {
            endpoints: vec![endpoint],
            release,
            plain: true,
            ..Self::default()
        }
    }

    /// Where the releases of etcdctl differ.
    pub(crate) const fn manner(&self) -> &'static Manner {
        Manner::of(self.release)
    }

    /// Runs a program for the command; how it ended, or nothing if [`Event::Ended`] will tell.
    ///
    /// [`Event::Ended`]: super::job::Event::Ended
    pub(crate) fn run(
        &mut self,
        words: &[Vec<u8>],
        environment: &[(String, String)],
    ) -> Option<(i32, Result<(), String>)> {
        let nameless = words.first().is_some_and(Vec::is_empty);
        // Only the shell can start the program that follows `env`.
        let launches = !self.legacy && matches!(words, [program, _, ..] if program == b"env");
        let outcome = if nameless && self.manner().names_no_command {
            programs::Outcome::not_begun("exec: no command".to_owned())
        } else if self.shell && !nameless && (launches || !programs::is_brief(words)) {
            self.push(Effect::Command {
                words: words.to_vec(),
                environment: environment.to_vec(),
            });
            return None;
        } else {
            programs::run(&mut self.files, words, environment)
        };
        self.out(outcome.out);
        self.err(outcome.err);
        Some((outcome.status, outcome.end))
    }

    /// Leaves a command to the shell; [`Event::Ended`] tells how it ended.
    ///
    /// [`Event::Ended`]: super::job::Event::Ended
    pub fn command(&mut self, words: Vec<Vec<u8>>, environment: Vec<(String, String)>) {
        self.push(Effect::Command { words, environment });
    }

    /// What was asked for since the last time.
    pub fn take(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.effects)
    }

    /// Writes to standard output.
    pub fn out(&mut self, text: impl Into<Vec<u8>>) {
        self.print(Output::Out, text.into());
    }

    /// Writes to standard error.
    pub fn err(&mut self, text: impl Into<Vec<u8>>) {
        self.print(Output::Err, text.into());
    }

    fn print(&mut self, to: Output, text: Vec<u8>) {
        if !text.is_empty() {
            self.push(Effect::Print { to, text });
        }
    }

    /// Says something beside the output.
    pub(crate) fn note(&mut self, note: Note) {
        self.push(Effect::Note(note));
    }

    /// Says something beside the output when the command ends; the first remark is the one.
    pub(crate) fn remark(&mut self, note: Note) {
        self.remark.get_or_insert(note);
    }

    /// Ends the command, closing what is open.
    pub fn exit(&mut self, code: i32) {
        if let Some(note) = self.remark.take() {
            self.push(Effect::Note(note));
        }
        self.close_all();
        self.push(Effect::Exit { code });
        self.ended = true;
    }

    /// Closes what is open.
    pub fn close_all(&mut self) {
        for stream in std::mem::take(&mut self.streams).iter().copied() {
            self.push(Effect::Close { stream });
        }
    }

    /// Ends the command with an error.
    pub fn fail(&mut self, failure: Failure) {
        if failure.lines.starts_with("panic: ") {
            self.remark(Note::Panic);
        }
        self.err(failure.lines);
        self.exit(failure.code);
    }

    pub fn number(&mut self) -> u32 {
        self.last += 1;
        self.last
    }

    /// Endpoints as they are dialed: the scheme of the first decides whether all speak TLS.
    pub(super) fn dialed(&self, mut endpoints: Vec<String>) -> Vec<String> {
        let first = endpoints
            .first()
            .map(|endpoint| endpoint.to_ascii_lowercase());
        let first = first.unwrap_or_default();
        if first.starts_with(TLS) || (self.tls.is_some() && !first.starts_with("http://")) {
            for endpoint in &mut endpoints {
                let bare = endpoint.rsplit("://").next().unwrap_or_default();
                *endpoint = format!("{TLS}{bare}");
            }
        }
        endpoints
    }

    /// Wants something done: now, or after the login that it needs.
    pub(crate) fn push(&mut self, effect: Effect) {
        if let Some(effect) = self.behind_login(effect) {
            self.effects.push(effect);
        }
    }

    /// One call to any of the command's endpoints.
    pub fn call(&mut self, request: api::Request, timeout: Micros) -> u32 {
        self.call_at(self.endpoints.clone(), request, timeout)
    }

    /// One call to any of `endpoints`.
    pub fn call_at(
        &mut self,
        endpoints: Vec<String>,
        request: api::Request,
        timeout: Micros,
    ) -> u32 {
        let call = self.number();
        let endpoints = self.dialed(endpoints);
        self.push(Effect::Call {
            call,
            endpoints,
            request,
            timeout,
            token: self.token.clone(),
            plain: self.plain,
            tls: self.tls.clone(),
            client: self.client,
        });
        call
    }

    /// Opens a stream with its first message.
    pub fn open(&mut self, request: api::StreamRequest) -> u32 {
        let (stream, endpoints) = (self.number(), self.dialed(self.endpoints.clone()));
        self.streams.insert(stream);
        self.push(Effect::Open {
            stream,
            endpoints,
            request,
            token: self.token.clone(),
            plain: self.plain,
            tls: self.tls.clone(),
            client: self.client,
            lone: self.lone,
        });
        stream
    }

    /// Says which line of a program made a call or opened a stream.
    pub fn asked_at(&mut self, number: u32, line: u32) {
        self.push(Effect::Asked { number, line });
    }

    /// Sends one more message up an open stream.
    pub fn send(&mut self, stream: u32, request: api::StreamRequest) {
        if self.streams.contains(&stream) {
            self.push(Effect::Send { stream, request });
        }
    }

    /// Closes an open stream.
    pub fn close(&mut self, stream: u32) {
        if self.streams.remove(&stream) {
            self.effects.push(Effect::Close { stream });
        }
    }

    /// Notes that a stream ended by itself.
    pub fn closed(&mut self, stream: u32) {
        self.streams.remove(&stream);
    }

    /// Asks to be woken.
    pub fn timer(&mut self, after: Micros) -> u32 {
        let timer = self.number();
        self.push(Effect::Timer { timer, after });
        timer
    }

    /// Sends Redis a command over a connection of its own.
    pub fn redis(&mut self, number: u32, address: &str, words: Vec<bytes::Bytes>) {
        let address = address.to_owned();
        self.push(Effect::Redis {
            number,
            address,
            words,
        });
    }

    /// Asks for standard input.
    pub fn read(&mut self) {
        self.push(Effect::Read);
    }
}
