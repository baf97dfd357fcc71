//! View models for shells and their transcripts. See [`super`].

use super::{Diagnostic, FaultEvent, Waiting};
use ctl::Note;
pub use ctl::job::OutputRole;
use etcd::api::Code;
use units::{Index, Micros, Term};

/// A shell and its transcript.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Shell {
    /// The shell's name, such as `shell 1`. Shells that an embedder creates through the API have
    /// the name that it chose.
    pub name: String,
    /// Whether the shell runs shell commands or Go code.
    pub kind: ShellKind,
    /// The title of the shell's tab: the long-running program or command that occupies the shell,
    /// or else its name.
    pub title: String,
    /// The shell's default etcd endpoint.
    pub endpoint: String,
    /// Whether the shell is idle, running a command, held by a long-running command, or reading
    /// input.
    pub state: ShellState,
    /// The lines of the transcript, oldest first. The lines of one command are consecutive.
    pub lines: Vec<Line>,
    /// The number of commands waiting in the shell's queue.
    pub queued: usize,
    /// The start time of the running command, or `None` if no command is running.
    pub since: Option<Micros>,
    /// The value of `$LEASE` (the ID of the last lease granted in this shell), or `None` if there
    /// is no such live lease.
    pub lease: Option<String>,
    /// The condition that the running command is waiting for, such as the acknowledgments for its
    /// proposal.
    pub waiting: Option<Waiting>,
    /// Whether the shell is running a healthy, long-running Go program that continues until the
    /// user stops it.
    pub serves: bool,
}

/// The language that a shell accepts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ShellKind {
    /// Shell commands, including etcdctl.
    #[default]
    Etcdctl,
    /// Go code that calls the clientv3 API.
    Go,
}

/// The current activity of a shell.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ShellState {
    /// The shell is waiting at its prompt.
    #[default]
    Idle,
    /// The shell is running a command that will finish by itself.
    Running,
    /// A watch, keep-alive or similar command occupies the shell until it is interrupted.
    Holding,
    /// The shell is waiting for a command's standard input, or for the rest of a multi-line
    /// command.
    Reading,
}

/// One line of a shell's transcript. The saved states of a long session can hold a million lines,
/// so rarely used fields are boxed.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Line {
    /// The line's ID, which is unique within the shell and increases with each line.
    pub id: u64,
    /// The virtual time at which the line appeared.
    pub time: Micros,
    pub kind: LineKind,
    /// What a line of stdout or stderr is for, according to the program that printed it.
    pub role: OutputRole,
    /// The line's text without the newline. It is converted lossily to UTF-8, with control
    /// characters made visible.
    pub text: String,
    /// For a command line, the command's effects once they are known. For the first line of a watch
    /// event, the event's revision.
    pub did: Option<Box<CommandSummary>>,
    /// For a fault notice, the underlying event, which lets the UI translate the text.
    pub happening: Option<Box<FaultEvent>>,
    /// For a note line, the underlying note, which lets the UI translate the text.
    pub note: Option<Note>,
    /// For a note line, the underlying notice, which lets the UI translate the text.
    pub notice: Option<Box<crate::commands::Notice>>,
    /// For an error from the shell itself, the diagnostic and this line's index within its message.
    /// They let the UI translate the text.
    pub objection: Option<Box<(Diagnostic, usize)>>,
}

/// The kind of a transcript line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LineKind {
    /// A command as it was typed, shown after the `$` prompt.
    Command,
    /// A line of standard output.
    #[default]
    Out,
    /// A line of standard error.
    Err,
    /// Text typed as a command's standard input or as part of a here-document.
    Input,
    /// The `^C` that is echoed when the user interrupts a command.
    Interrupt,
    /// A notice about a fault or another cluster event, drawn as a separator line.
    World,
    /// An explanatory note between lines of etcdctl's output. It is displayed separately and is
    /// never copied.
    Note,
}

/// A summary of a command's effects, shown in the gutter next to the command.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct CommandSummary {
    /// The index of the last Raft entry that the command created.
    pub index: Option<Index>,
    /// The term of the last Raft entry that the command created.
    pub term: Option<Term>,
    /// The last store revision that the command created.
    pub revision: Option<u64>,
    /// The request ID that the member assigned to the command's last proposal.
    pub request: Option<u64>,
    /// The command's exit code, or `None` while it is running.
    pub exit: Option<i32>,
    /// How the command ended, or `None` while it is running.
    pub outcome: Option<CommandOutcome>,
    /// The command's duration in virtual time, or the time so far if it is still running.
    pub took: Option<Micros>,
}

/// How a command line ended. Like the exit code, it describes the line's last program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommandOutcome {
    Succeeded,
    /// The shell or the program did not accept the command, because of its syntax, name or arguments.
    Rejected,
    /// A signal ended it.
    Signaled,
    /// The client's deadline expired before a response arrived.
    TimedOut,
    /// It failed after a request had returned an error with this code.
    RequestFailed(Code),
    /// It failed for any other reason.
    Failed,
}
