//! The interface of a running command (a job), which receives events and requests effects.
//!
//! Many etcdctl commands need more than one RPC (`watch`, `lease keep-alive`, `endpoint health`),
//! so each command is a small state machine. This module must not depend on the simulation: the job
//! assigns its own call IDs, addresses are strings, and timeouts are relative durations. The job's
//! runner responds to each `Call` with one `Response`, to each `Open` with `Message`s and at most
//! one `Closed`, and to each `Timer` with one `Timer`.

use std::{ops::Range, sync::Arc};

use super::note::Note;
use etcd::{api, tls};
use redis::Reply;
use units::{ClientConn, Micros, Release};

/// The delay after which a CPU-bound program resumes once it has yielded.
pub const YIELD_INTERVAL: Micros = Micros::from_ms(1);

/// The arguments and environment that a command is started with.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Launch {
    /// The command-line arguments as raw bytes, starting with the program name (`etcdctl` may be
    /// omitted).
    pub words: Vec<Vec<u8>>,
    /// The environment variables, sorted by name.
    pub environment: Vec<(String, String)>,
    /// The endpoints to use if neither a flag nor an environment variable sets any, such as
    /// `127.0.0.1:2379`.
    pub default_endpoint: String,
    /// If `default_endpoint` lists all members, the default of the commands that accept only one
    /// endpoint, such as `snapshot save`.
    pub single_endpoint: Option<String>,
    /// The release of etcdctl to simulate, which is the release that the members run.
    pub release: Release,
    /// Whether standard input is a terminal.
    pub terminal: bool,
    /// Whether stdout is a pipe or a file rather than a terminal.
    pub piped: bool,
    /// The current wall-clock time, measured from the Unix epoch.
    pub unix: Micros,
    /// The wall-clock time when the simulation started, measured from the Unix epoch.
    pub began: Micros,
    /// The seed for the command's RNG.
    pub chance: u64,
    /// The size of stdin in bytes, if stdin is a file.
    pub input_size: Option<usize>,
    /// Whether the job's runner can start child programs for it through [`Effect::Command`].
    pub shell: bool,
}

impl Launch {
    /// Returns the default of a command that accepts only one endpoint.
    pub fn single_default_endpoint(&self) -> &str {
        self.single_endpoint
            .as_ref()
            .unwrap_or(&self.default_endpoint)
    }
}

/// An input delivered to a running command.
#[derive(Clone, Debug, PartialEq)]
pub enum Event {
    /// A call has completed.
    Response {
        /// The ID that the job assigned to the call.
        call: u32,
        /// The response or the error.
        result: Result<api::Response, api::Error>,
        /// The simulated time between the call and its result.
        took: Micros,
    },
    /// A message arrived on a stream.
    Message {
        /// The ID that the job assigned to the stream.
        stream: u32,
        message: api::StreamResponse,
    },
    /// A stream ended and will not be resumed.
    Closed {
        /// The ID that the job assigned to the stream.
        stream: u32,
        /// The error that ended the stream.
        error: api::Error,
    },
    /// A timer fired.
    Timer {
        /// The ID that the job assigned to the timer.
        timer: u32,
    },
    /// Redis replied on a connection. `told` is `None` if the connection was closed or refused.
    Redis {
        /// The ID that the job assigned to the connection.
        number: u32,
        told: Option<Reply>,
    },
    /// A child program started by the job has exited. If it failed, `end` holds Go's error message.
    Ended {
        status: i32,
        end: Result<(), String>,
    },
    /// A line of standard input without its newline.
    Line(Vec<u8>),
    /// Standard input has ended.
    EndOfInput {
        /// The bytes after the last newline. Empty if the input ended with a newline.
        rest: Vec<u8>,
    },
    /// The command received SIGINT (Ctrl-C), SIGTERM or SIGKILL.
    Signal(Signal),
}

/// The signals a shell can send.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Signal {
    /// SIGINT (signal 2).
    Interrupt,
    /// SIGTERM (signal 15).
    Terminate,
    /// SIGKILL (signal 9), which cannot be caught.
    Kill,
}

impl Signal {
    /// Returns the exit code of a process terminated by this signal: 128 plus the signal number.
    #[must_use]
    pub const fn exit_code(self) -> i32 {
        match self {
            Self::Interrupt => 130,
            Self::Terminate => 143,
            Self::Kill => 137,
        }
    }
}

/// An output stream of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Output {
    /// Standard output.
    Out,
    /// Standard error.
    Err,
}

/// What a piece of output is for. It has no effect on the stream that the output is written to.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum OutputRole {
    #[default]
    Plain,
    /// A JSON line from the log of etcd's client library.
    ClientLog,
    /// The confirmation that `lease keep-alive` prints for each renewal.
    Renewal,
    /// Help or usage text.
    Help,
    /// The error for a command line that the program cannot parse. Usage text may follow it.
    UsageError,
}

/// The byte ranges of a write that are not [`OutputRole::Plain`], in order, each with its role.
pub type OutputRoles = Vec<(Range<usize>, OutputRole)>;

impl OutputRole {
    /// Returns the roles of a write of `len` bytes that all have this role.
    pub fn covering(self, len: usize) -> OutputRoles {
        Vec::from_iter((self != Self::Plain).then_some((0..len, self)))
    }
}

/// An action that a running command asks its runner to perform.
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    /// Sends one RPC, with clientv3's failover across `endpoints`. The result arrives as
    /// `Event::Response`.
    Call {
        /// The ID that the job assigned to the call.
        call: u32,
        /// The endpoint addresses, with or without a URL scheme.
        endpoints: Vec<String>,
        request: api::Request,
        /// The client-side timeout, or `Micros::MAX` for no timeout.
        timeout: Micros,
        /// The auth token, or an empty string if not logged in.
        token: String,
        /// Whether the caller is a plain HTTP client, which tries only the first endpoint, once,
        /// and fails immediately if the connection is refused.
        plain: bool,
        /// The client's TLS configuration, or `None` if TLS was not configured.
        tls: Option<Arc<tls::Client>>,
        /// The program's client connection to use, or `None` for a client that lasts only as long
        /// as the command.
        client: Option<ClientConn>,
    },
    /// Opens a stream and sends its first message. As in clientv3, a broken watch stream is resumed
    /// on another endpoint, from the revision after the last one delivered.
    Open {
        /// The ID that the job assigned to the stream.
        stream: u32,
        /// The endpoint addresses, with or without a URL scheme.
        endpoints: Vec<String>,
        /// The first message to send on the stream.
        request: api::StreamRequest,
        /// The auth token, or an empty string if not logged in.
        token: String,
        /// Whether the caller is a plain HTTP client, which tries only the first endpoint, once,
        /// and fails immediately if the connection is refused.
        plain: bool,
        /// The client's TLS configuration, or `None` if TLS was not configured.
        tls: Option<Arc<tls::Client>>,
        /// The program's client connection to use, or `None` for a client that lasts only as long
        /// as the command.
        client: Option<ClientConn>,
        /// Whether the stream stays open on a member that has no leader (no `WithRequireLeader`).
        lone: bool,
    },
    /// Sends a message on an open stream.
    Send {
        /// The ID that the job assigned to the stream.
        stream: u32,
        request: api::StreamRequest,
    },
    /// Closes a stream, or cancels a call.
    Close {
        /// The ID that the job assigned to the stream or call.
        stream: u32,
    },
    /// Starts a timer, which fires as `Event::Timer`.
    Timer {
        /// The ID that the job assigned to the timer.
        timer: u32,
        /// The delay until the timer fires.
        after: Micros,
    },
    /// Sends a command to Redis. The reply arrives as `Event::Redis`.
    Redis {
        /// The ID that the job assigned to the connection.
        number: u32,
        /// The host and port of the Redis server.
        address: String,
        words: Vec<bytes::Bytes>,
    },
    /// Runs a child program that shares the job's output streams. The result arrives as
    /// `Event::Ended`.
    Command {
        words: Vec<Vec<u8>>,
        environment: Vec<(String, String)>,
    },
    /// Requests standard input, which is then delivered as `Event::Line` and `Event::EndOfInput`.
    Read,
    /// Writes bytes to stdout or stderr.
    Print {
        /// The stream to write to.
        to: Output,
        /// The bytes to write, including any newline.
        text: Vec<u8>,
        roles: OutputRoles,
    },
    /// Reports which source line of a program started the call or stream with ID `number`.
    Asked { number: u32, line: u32 },
    /// Asks the runner to show one of the simulator's explanatory notes next to the output. The
    /// note is not part of stdout or stderr.
    Note(Note),
    /// Reports the arguments of a program that is about to start. A job that starts several
    /// programs emits this before each one.
    Begins(Vec<Vec<u8>>),
    /// Reports that a program does not exist.
    NotFound {
        name: String,
        /// Whether the job's runner must print the "not found" error. If `false`, the job has
        /// already written the error to stderr.
        print: bool,
    },
    /// Exits the command. This is always the last effect.
    Exit { code: i32 },
}

/// The size limit, in bytes, for reporting a program's arguments. `Effect::Begins` is not emitted
/// if the arguments total more than this.
const REPORTED_ARGS_BYTES_MAX: usize = 4_096;

impl Effect {
    /// Returns the effect that writes `text`, all of which has the same role.
    pub fn print(to: Output, role: OutputRole, text: Vec<u8>) -> Self {
        let roles = role.covering(text.len());
        Self::Print { to, text, roles }
    }

    /// Returns the effect that reports a program starting with these arguments, or `None` if the
    /// arguments exceed `REPORTED_ARGS_BYTES_MAX` bytes.
    pub fn program_started(args: &[Vec<u8>]) -> Option<Self> {
        let within_limit = args.iter().map(Vec::len).sum::<usize>() <= REPORTED_ARGS_BYTES_MAX;
        within_limit.then(|| Self::Begins(args.to_vec()))
    }

    /// Returns the ID of the call, stream, timer or Redis connection that the effect refers to, if
    /// any.
    pub const fn id_mut(&mut self) -> Option<&mut u32> {
        match self {
            Self::Call { call: number, .. }
            | Self::Open { stream: number, .. }
            | Self::Send { stream: number, .. }
            | Self::Close { stream: number }
            | Self::Asked { number, .. }
            | Self::Redis { number, .. }
            | Self::Timer { timer: number, .. } => Some(number),
            Self::Command { .. }
            | Self::Read
            | Self::Print { .. }
            | Self::Note(_)
            | Self::Begins(_)
            | Self::NotFound { .. }
            | Self::Exit { .. } => None,
        }
    }
}
