//! The context of a running command: its printer, its endpoints, the IDs of its calls, streams and
//! timers, and the effects it has requested. This module must not depend on any specific command.

use std::sync::Arc;

use etcd::{api, tls};
use units::{ClientConn, Files, Micros, Pings, Release, Rng, Set};

use super::balancer::Balancer;
use super::job::{Effect, Output, OutputRole};
use super::login::Login;
use super::note::Note;
use super::print::Printer;
use super::quirks::Quirks;

/// The URL prefix of an endpoint that is dialed with TLS.
pub const TLS_SCHEME: &str = "https://";

/// The exit code and stderr output of a command that failed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    pub code: i32,
    /// The text for stderr, as complete lines. Empty if the command fails silently.
    pub lines: String,
}

impl Failure {
    /// The exit code for a request that failed or was rejected by the server.
    pub const ERROR: i32 = 1;
    /// The exit code for a failure to create a client. Go panics use it too, and so do errors from
    /// `lease timetolive`, `lease list` and `lease keep-alive --once`.
    pub(crate) const BAD_CONNECTION: i32 = 2;
    /// The exit code for input that cannot be parsed.
    pub(crate) const BAD_INPUT: i32 = 3;
    /// The exit code for a known flag with an unsupported value.
    pub(crate) const BAD_FEATURE: i32 = 4;
    /// The exit code for an operation that was interrupted, such as a watch canceled by the server.
    pub(crate) const INTERRUPTED: i32 = 5;
    /// The exit code for malformed arguments or the wrong number of them.
    pub(crate) const BAD_ARGS: i32 = 128;

    /// Creates a failure that prints `Error: TEXT`.
    pub(crate) fn new(code: i32, text: impl std::fmt::Display) -> Self {
        Self {
            code,
            lines: format!("Error: {text}\n"),
        }
    }

    /// Creates a failure that prints nothing.
    pub const fn silent(code: i32) -> Self {
        Self {
            code,
            lines: String::new(),
        }
    }

    /// Creates a failure that imitates a Go panic: it prints `panic: TEXT` and exits with code 2.
    pub(crate) fn panic(text: impl std::fmt::Display) -> Self {
        Self {
            code: Self::BAD_CONNECTION,
            lines: format!("panic: {text}\n"),
        }
    }
}

/// The state of a running command, and its interface for requesting I/O as effects.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct JobContext {
    pub(crate) printer: Printer,
    /// The endpoints that calls and streams are sent to.
    pub endpoints: Vec<String>,
    /// The etcd release whose programs are simulated.
    pub release: Release,
    /// The simulated file system that the command reads and writes. The field holds the files only
    /// while the command is handling a step.
    pub files: Files,
    /// The client's TLS configuration, if it has one.
    pub tls: Option<Arc<tls::Client>>,
    /// Whether the command has exited.
    pub ended: bool,
    /// The auth token, or an empty string if not logged in.
    pub token: String,
    /// Whether calls are made by a plain HTTP client instead of clientv3.
    pub plain: bool,
    /// Whether streams stay open on a member that has no leader, because they are opened without
    /// clientv3's `WithRequireLeader`.
    pub lone: bool,
    /// The client connection that the next call or stream uses, for a program that creates its own
    /// clients.
    pub client: Option<ClientConn>,
    /// Whether stdin is a terminal.
    pub terminal: bool,
    /// The wall-clock time when the command started, measured from the Unix epoch.
    pub unix: Micros,
    /// The current wall-clock time, measured from the Unix epoch.
    pub now: Micros,
    /// Whether the command runs in a shell that can start child programs for it.
    pub shell: bool,
    /// The limit that has changed the result of a Unix tool, until the shell has dealt with it.
    pub reached_limit: Option<programs::Limit>,
    /// The limit at which standard input was cut off. The shell sets it before it sends the end of input.
    pub input_limit: Option<programs::Limit>,
    /// The size of stdin in bytes, if stdin is a file.
    pub input_size: Option<usize>,
    /// The RNG that programs use, for example to read `/dev/urandom`.
    pub chance: Rng,
    pub login: Box<Login>,
    /// The simulator's explanatory note to show next to the output when the command exits.
    note_on_exit: Option<Note>,
    pub(crate) effects: Vec<Effect>,
    pub(crate) balancer: Balancer,
    pub(crate) has_endpoints_flag: bool,
    /// The subcommand of etcdctl or etcdutl, such as `lease grant`. Empty for any other program.
    pub verb: &'static str,
    last_id: u32,
    streams: Set<u32>,
}

impl JobContext {
    /// Creates a context for an external client, which is a real program outside the simulation. It
    /// talks to a single member, without clientv3's retries or failover.
    pub fn for_external_client(release: Release, endpoint: String) -> Self {
        Self {
            endpoints: vec![endpoint],
            release,
            plain: true,
            ..Self::default()
        }
    }

    /// Returns the version quirks of the simulated etcdctl release.
    pub(crate) const fn quirks(&self) -> &'static Quirks {
        Quirks::for_release(self.release)
    }

    /// Runs a child program. If the program finishes immediately, returns its exit status and, for
    /// a failure, Go's error message. Returns `None` if the program is handed to the shell instead,
    /// in which case [`Event::Ended`] reports the result.
    ///
    /// [`Event::Ended`]: super::job::Event::Ended
    pub(crate) fn run_program(
        &mut self,
        args: &[Vec<u8>],
        environment: &[(String, String)],
    ) -> Option<(i32, Result<(), String>)> {
        let has_empty_name = args.first().is_some_and(Vec::is_empty);
        // Only the shell can start the program that follows `env`.
        let is_env_wrapper = matches!(args, [program, _, ..] if program == b"env");
        let outcome = if has_empty_name && self.quirks().reports_empty_command {
            programs::Outcome::start_failure("exec: no command".to_owned())
        } else if self.shell
            && !has_empty_name
            && (is_env_wrapper || !programs::finishes_immediately(args))
        {
            self.push_effect(Effect::Command {
                words: args.to_vec(),
                environment: environment.to_vec(),
            });
            return None;
        } else {
            programs::run(&mut self.files, args, environment)
        };
        self.write_stdout(outcome.out);
        self.write_stderr(outcome.err);
        Some((outcome.status, outcome.end))
    }

    /// Asks the shell to run a command. [`Event::Ended`] reports the result.
    ///
    /// [`Event::Ended`]: super::job::Event::Ended
    pub fn spawn_command(&mut self, args: Vec<Vec<u8>>, environment: Vec<(String, String)>) {
        self.push_effect(Effect::Command {
            words: args,
            environment,
        });
    }

    /// Removes and returns the effects requested since the last call.
    pub fn take_effects(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.effects)
    }

    pub fn write_stdout(&mut self, text: impl Into<Vec<u8>>) {
        self.write(Output::Out, OutputRole::Plain, text);
    }

    pub fn write_stderr(&mut self, text: impl Into<Vec<u8>>) {
        self.write(Output::Err, OutputRole::Plain, text);
    }

    pub fn write(&mut self, to: Output, role: OutputRole, text: impl Into<Vec<u8>>) {
        let text = text.into();
        if !text.is_empty() {
            self.push_effect(Effect::print(to, role, text));
        }
    }

    /// Shows one of the simulator's explanatory notes next to the command's output.
    pub(crate) fn show_note(&mut self, note: Note) {
        self.push_effect(Effect::Note(note));
    }

    /// Sets the explanatory note to show next to the output when the command exits, unless one is
    /// already set.
    pub(crate) fn note_on_exit(&mut self, note: Note) {
        self.note_on_exit.get_or_insert(note);
    }

    /// Exits the command with `code` and closes its open streams.
    pub fn exit(&mut self, code: i32) {
        if let Some(note) = self.note_on_exit.take() {
            self.push_effect(Effect::Note(note));
        }
        self.close_all_streams();
        self.push_effect(Effect::Exit { code });
        self.ended = true;
    }

    pub fn close_all_streams(&mut self) {
        for stream in std::mem::take(&mut self.streams).iter().copied() {
            self.push_effect(Effect::Close { stream });
        }
    }

    /// Prints the failure to stderr and exits with its code.
    pub fn fail(&mut self, failure: Failure) {
        if failure.lines.starts_with("panic: ") {
            self.note_on_exit(Note::Panic);
        }
        self.write_stderr(failure.lines);
        self.exit(failure.code);
    }

    pub fn next_id(&mut self) -> u32 {
        self.last_id += 1;
        self.last_id
    }

    /// Returns the endpoints as they are dialed. The first endpoint's scheme and the TLS
    /// configuration decide whether all of them use `https://`.
    pub(super) fn apply_tls_scheme(&self, mut endpoints: Vec<String>) -> Vec<String> {
        let first = endpoints
            .first()
            .map(|endpoint| endpoint.to_ascii_lowercase());
        let first = first.unwrap_or_default();
        if first.starts_with(TLS_SCHEME) || (self.tls.is_some() && !first.starts_with("http://")) {
            for endpoint in &mut endpoints {
                let bare = endpoint.rsplit("://").next().unwrap_or_default();
                *endpoint = format!("{TLS_SCHEME}{bare}");
            }
        }
        endpoints
    }

    /// Requests an effect. If the effect must wait for a login, it is deferred until the login
    /// completes.
    pub(crate) fn push_effect(&mut self, effect: Effect) {
        if let Some(effect) = self.defer_until_logged_in(effect) {
            self.effects.push(effect);
        }
    }

    /// Whether the command's endpoints are the playground's *all members*, rather than a list of its own.
    pub fn uses_all_members(&self) -> bool {
        self.balancer == Balancer::AllMembers
    }

    /// Returns whether the command line has `--endpoints`. The environment variable does not count.
    pub const fn has_endpoints_flag(&self) -> bool {
        self.has_endpoints_flag
    }

    /// Returns the command's endpoints as they are dialed, in the order in which to try them.
    pub(crate) fn balanced_endpoints(&self) -> Vec<String> {
        self.balancer
            .order(self.apply_tls_scheme(self.endpoints.clone()))
    }

    /// Sends an RPC to any of the command's endpoints and returns the call ID.
    pub fn call(&mut self, request: api::Request, timeout: Micros) -> u32 {
        let endpoints = self.balanced_endpoints();
        self.call_as_dialed(endpoints, request, timeout)
    }

    /// Sends an RPC to any of `endpoints` and returns the call ID.
    pub fn call_at_endpoints(
        &mut self,
        endpoints: Vec<String>,
        request: api::Request,
        timeout: Micros,
    ) -> u32 {
        self.call_as_dialed(self.apply_tls_scheme(endpoints), request, timeout)
    }

    fn call_as_dialed(
        &mut self,
        endpoints: Vec<String>,
        request: api::Request,
        timeout: Micros,
    ) -> u32 {
        let call = self.next_id();
        self.push_effect(Effect::Call {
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

    /// Opens a stream, sends `request` as its first message, and returns the stream ID.
    pub fn open_stream(&mut self, request: api::StreamRequest) -> u32 {
        self.open_stream_with(request, self.client, self.lone)
    }

    /// Opens a watch that keeps waiting while its member has no leader. In etcdctl, only the `watch`
    /// command requires a leader.
    pub(crate) fn open_internal_watch(&mut self, request: api::WatchCreateRequest) -> u32 {
        let request = api::StreamRequest::WatchCreate(request);
        self.open_stream_with(request, self.client, true)
    }

    /// Opens a keep-alive stream, which moves on if its member fails or has no leader
    /// (`NewLeaseFromLeaseClient`).
    pub(crate) fn open_keep_alive_stream(&mut self, request: api::StreamRequest) -> u32 {
        let own = ClientConn {
            pings: Pings::default(),
            requires_leader: true,
            ..ClientConn::from_config_values(&[])
        };
        self.open_stream_with(request, Some(self.client.unwrap_or(own)), self.lone)
    }

    fn open_stream_with(
        &mut self,
        request: api::StreamRequest,
        client: Option<ClientConn>,
        lone: bool,
    ) -> u32 {
        let (stream, endpoints) = (self.next_id(), self.balanced_endpoints());
        self.streams.insert(stream);
        self.push_effect(Effect::Open {
            stream,
            endpoints,
            request,
            token: self.token.clone(),
            plain: self.plain,
            tls: self.tls.clone(),
            client,
            lone,
        });
        stream
    }

    /// Records which source line of a program started the call or stream with ID `number`.
    pub fn record_source_line(&mut self, number: u32, line: u32) {
        self.push_effect(Effect::Asked { number, line });
    }

    /// Sends a message on a stream. Does nothing if the stream is closed.
    pub fn send_on_stream(&mut self, stream: u32, request: api::StreamRequest) {
        if self.streams.contains(&stream) {
            self.push_effect(Effect::Send { stream, request });
        }
    }

    /// Closes a stream if it is still open.
    pub fn close_stream(&mut self, stream: u32) {
        if self.streams.remove(&stream) {
            self.effects.push(Effect::Close { stream });
        }
    }

    /// Records that a stream has already ended, so that it is not closed again.
    pub fn mark_stream_closed(&mut self, stream: u32) {
        self.streams.remove(&stream);
    }

    /// Starts a timer that fires after the given delay and returns the timer ID.
    pub fn start_timer(&mut self, after: Micros) -> u32 {
        let timer = self.next_id();
        self.push_effect(Effect::Timer { timer, after });
        timer
    }

    /// Sends a command to the Redis server at `address`, over the connection with ID `number`.
    pub fn send_redis_command(&mut self, number: u32, address: &str, args: Vec<bytes::Bytes>) {
        let address = address.to_owned();
        self.push_effect(Effect::Redis {
            number,
            address,
            words: args,
        });
    }

    /// Requests that stdin be delivered to the command as events.
    pub fn request_stdin(&mut self) {
        self.push_effect(Effect::Read);
    }
}
