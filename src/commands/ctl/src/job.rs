//! The shape of a running command: events in, effects out.
//!
//! Half of etcdctl is not one RPC (watch, keep-alive, endpoint health), so a command is a small
//! machine. It must not know the world: calls are numbered by the job, addresses are text, time is
//! only ever a span. Whoever runs the job answers each `Call` with one `Response`, each `Open` with
//! `Message`s and at most one `Closed`, each `Timer` with one `Timer`.

use std::sync::Arc;

use super::note::Note;
use etcd::{api, tls};
use redis::Reply;
use units::{ClientConn, Micros, Release};

/// What a program that computes without end waits for between two turns.
pub const BREATH: Micros = Micros::from_ms(1);

/// What a command is started with.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Launch {
    /// The words of the line as raw bytes, program name first (`etcdctl` may be absent).
    pub words: Vec<Vec<u8>>,
    /// The environment, sorted by name.
    pub environment: Vec<(String, String)>,
    /// Endpoints used where neither flag nor variable names any, e.g. `127.0.0.1:2379`.
    pub default_endpoint: String,
    /// Which etcdctl runs: that of the members' release.
    pub release: Release,
    /// Whether standard input is a terminal.
    pub terminal: bool,
    /// Whether standard output is none, but a pipe or a file.
    pub piped: bool,
    /// What the wall clocks show: the time since 1970.
    pub unix: Micros,
    /// What they showed when the world began.
    pub began: Micros,
    /// What chance begins with.
    pub chance: u64,
    /// The size of the file that standard input is, if it is one.
    pub input_size: Option<usize>,
    /// Whoever runs the job runs programs for it: [`Effect::Command`].
    pub shell: bool,
    /// The command was recorded in script format 4 or earlier, and must behave as it did then.
    pub legacy: bool,
}

/// What a running command is told.
#[derive(Clone, Debug, PartialEq)]
pub enum Event {
    /// The answer to a call.
    Response {
        /// The job's own number of the call.
        call: u32,
        /// Answer or refusal.
        result: Result<api::Response, api::Error>,
        /// Virtual time from call to answer.
        took: Micros,
    },
    /// Something came down a stream.
    Message {
        /// The job's own number of the stream.
        stream: u32,
        /// What came.
        message: api::StreamResponse,
    },
    /// A stream ended and will not be resumed.
    Closed {
        /// The job's own number of the stream.
        stream: u32,
        /// Why.
        error: api::Error,
    },
    /// A timer ran out.
    Timer {
        /// The job's own number of the timer.
        timer: u32,
    },
    /// Redis answered on a connection; none is its end, or that nobody listens there.
    Redis {
        /// The job's own number of the connection.
        number: u32,
        told: Option<Reply>,
    },
    /// The program ended that was asked for; if badly, with Go's word for it.
    Ended {
        status: i32,
        end: Result<(), String>,
    },
    /// A line of standard input without its newline.
    Line(Vec<u8>),
    /// Raw bytes of standard input up to its end, and the end. `rest` is what followed the last
    /// newline (empty if the input ended with one).
    EndOfInput {
        /// Bytes after the last newline.
        rest: Vec<u8>,
    },
    /// Ctrl-C (SIGINT), SIGTERM or SIGKILL.
    Signal(Signal),
}

/// The signals a shell can send.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Signal {
    /// SIGINT, 2.
    Interrupt,
    /// SIGTERM, 15.
    Terminate,
    /// SIGKILL, 9: no handler runs.
    Kill,
}

impl Signal {
    /// The exit code of a process that this signal ended: 128 + its number.
    #[must_use]
    pub const fn exit_code(self) -> i32 {
        match self {
            Self::Interrupt => 130,
            Self::Terminate => 143,
            Self::Kill => 137,
        }
    }
}

/// Where text goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Output {
    /// Standard output.
    Out,
    /// Standard error.
    Err,
}

/// What a running command wants done.
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    /// One RPC, with clientv3's failover over `endpoints`, answered by `Event::Response`.
    Call {
        /// The job's own number of the call.
        call: u32,
        /// Addresses as typed, scheme optional.
        endpoints: Vec<String>,
        request: api::Request,
        /// The client's deadline; `Micros::MAX` for none.
        timeout: Micros,
        /// The login's token; empty for none.
        token: String,
        /// Whether a plain HTTP client asks: once, the first endpoint alone, without waiting for
        /// one that refuses.
        plain: bool,
        /// How it speaks TLS; none where it was told nothing about that.
        tls: Option<Arc<tls::Client>>,
        /// Which client of a program asks; none for one that goes with its command.
        client: Option<ClientConn>,
    },
    /// Opens a stream and sends its first message. A watch stream is resumed on another endpoint
    /// by the client itself, as clientv3 does, from the revision after the last one delivered.
    Open {
        /// The job's own number of the stream.
        stream: u32,
        /// Addresses as typed, scheme optional.
        endpoints: Vec<String>,
        /// The first message.
        request: api::StreamRequest,
        /// The login's token; empty for none.
        token: String,
        /// Whether a plain HTTP client asks: once, the first endpoint alone, without waiting for
        /// one that refuses.
        plain: bool,
        /// How it speaks TLS; none where it was told nothing about that.
        tls: Option<Arc<tls::Client>>,
        /// Which client of a program asks; none for one that goes with its command.
        client: Option<ClientConn>,
        /// Whether it goes on at a member that knows no leader.
        lone: bool,
    },
    /// Sends one more message up a stream.
    Send {
        /// The job's own number of the stream.
        stream: u32,
        /// The message.
        request: api::StreamRequest,
    },
    /// Closes a stream.
    Close {
        /// The job's own number of the stream.
        stream: u32,
    },
    /// Asks to be woken.
    Timer {
        /// The job's own number of the timer.
        timer: u32,
        /// How long from now.
        after: Micros,
    },
    /// Sends Redis a command, answered by `Event::Redis`.
    Redis {
        /// The job's own number of the connection.
        number: u32,
        /// Host and port.
        address: String,
        words: Vec<bytes::Bytes>,
    },
    /// Runs a program of its own, which prints where the job does, answered by `Event::Ended`.
    Command {
        words: Vec<Vec<u8>>,
        environment: Vec<(String, String)>,
    },
    /// Asks for standard input: from now on lines and the end of input are delivered.
    Read,
    /// Writes bytes.
    Print {
        /// Where to.
        to: Output,
        /// The bytes, newline included.
        text: Vec<u8>,
    },
    /// Says which line of a program made a call or opened a stream, by its number.
    Asked { number: u32, line: u32 },
    /// Says something beside the output, which is no part of it.
    Note(Note),
    /// Says with which words a program begins; whoever starts several says so before each.
    Begins(Vec<Vec<u8>>),
    /// Reports that a program does not exist.
    NotFound {
        name: String,
        /// Whether the receiver has to print the error. Otherwise it was written to stderr already.
        print: bool,
    },
    /// Ends the command; nothing follows.
    Exit {
        /// The exit code.
        code: i32,
    },
}

/// Bytes of a line beyond which nobody asks what its words were.
const WORDS_MAX: usize = 4_096;

impl Effect {
    /// That a program begins with these words.
    pub fn begins(words: &[Vec<u8>]) -> Option<Self> {
        let short = words.iter().map(Vec::len).sum::<usize>() <= WORDS_MAX;
        short.then(|| Self::Begins(words.to_vec()))
    }

    /// The job's own number in what the world answers to.
    pub const fn number_mut(&mut self) -> Option<&mut u32> {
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
