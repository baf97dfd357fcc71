//! The kinds of input. `src/README.md` lists what a new kind needs.

use bytes::Bytes;

use crate::{Borrowed, ExternalAction};
use ctl::job::Signal;
use sim::{CrashStep, Fault};

/// Something that a user or an external client does to a session. Inputs are recorded, and replaying
/// them reproduces the session.
#[derive(Clone, Debug, PartialEq)]
pub enum Input {
    /// Submits one or more lines to a shell. They run at the prompt, are queued behind a running
    /// command, or become that command's input if it is reading.
    Submit {
        shell: String,
        /// The typed text. Each line is a command, except within a here-document.
        line: String,
    },
    /// Runs a command that is already split into arguments.
    Run { shell: String, command: Command },
    /// Presses Ctrl-C, which interrupts the running command and discards the queued ones.
    Interrupt { shell: String },
    /// Sends a signal to the running command.
    Signal { shell: String, signal: Signal },
    /// Writes text to the standard input of the running command.
    Stdin {
        shell: String,
        /// The text to write. A line is delivered once its newline has been written.
        text: String,
    },
    /// Presses Ctrl-D, which closes standard input.
    EndOfInput { shell: String },
    /// Opens a shell.
    OpenShell { name: String },
    /// Copies the variables, functions, directory and `&` jobs of the shell `original` into the shell
    /// `name`, which is opened if necessary. The original's command keeps running.
    CopyShell { name: String, original: String },
    /// Opens a shell whose commands are clientv3 calls.
    OpenGoShell { name: String },
    /// Closes a shell and kills its running command.
    CloseShell { name: String },
    /// Sets the default endpoint for later commands.
    Endpoint {
        shell: String,
        /// Host and port, e.g. `127.0.0.1:22379`.
        endpoint: String,
    },
    /// Writes a file in the session, creating its parent directories.
    File {
        path: String,
        /// The new contents of the file.
        bytes: Bytes,
    },
    /// Writes a file whose contents are not saved with the session. The session stores only the
    /// size and SHA-256, and the user supplies the file on replay.
    Borrow(Borrowed),
    /// An action by a real program connected to the simulator, such as starting a gRPC call or
    /// sending a message. `call` is the number of the affected call.
    External { call: u64, action: ExternalAction },
    /// Injects or repairs a fault.
    Fault(Fault),
    /// Kills the leader when a write reaches `step`. `command` counts from the latest command so far, so 1
    /// is the next one. `call` is the number of the write among that command's calls.
    CrashLeader {
        step: CrashStep,
        command: i64,
        call: u32,
    },
    /// Reseeds all random timings from this moment on.
    Reseed(u64),
}

impl Input {
    /// Returns whether the input is a command or a fault, as opposed to one that prepares, feeds or
    /// ends a command.
    pub const fn is_command(&self) -> bool {
        matches!(
            self,
            Self::Submit { .. } | Self::Run { .. } | Self::Fault(_)
        )
    }

    /// Returns whether the input stops a running command.
    pub const fn is_stop(&self) -> bool {
        matches!(
            self,
            Self::Interrupt { .. } | Self::Signal { .. } | Self::CloseShell { .. }
        )
    }

    /// Returns whether this input is a separate step for *Undo*.
    pub const fn is_undo_step(&self) -> bool {
        self.is_command() || self.is_stop()
    }

    /// Returns the existing shell that receives the input, if there is one.
    pub(crate) fn target_shell(&self) -> Option<&str> {
        match self {
            Self::Submit { shell, .. }
            | Self::Run { shell, .. }
            | Self::Interrupt { shell }
            | Self::Signal { shell, .. }
            | Self::Stdin { shell, .. }
            | Self::EndOfInput { shell }
            | Self::Endpoint { shell, .. } => Some(shell),
            Self::OpenShell { .. }
            | Self::CopyShell { .. }
            | Self::OpenGoShell { .. }
            | Self::CloseShell { .. }
            | Self::File { .. }
            | Self::Borrow(_)
            | Self::External { .. }
            | Self::Fault(_)
            | Self::CrashLeader { .. }
            | Self::Reseed(_) => None,
        }
    }
}

/// A command that is already split into arguments, with its environment and standard input.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Command {
    /// The command line as the transcript shows it.
    pub text: String,
    /// The command's arguments as raw bytes.
    pub words: Vec<Vec<u8>>,
    /// Environment variables in addition to the shell's own.
    pub environment: Vec<(String, String)>,
    /// The command's entire standard input. `None` leaves standard input open.
    pub stdin: Option<Vec<u8>>,
}
