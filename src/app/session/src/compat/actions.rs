//! The released [`Action`] and [`Journal`], as conversions of [`Input`]. They are frozen, so they omit
//! the kinds of input that were added after script version 9.

use bytes::Bytes;

use crate::{
    Borrowed, Command, ExternalAction, Input, JournalEntry, Navigation, Refusal, Seek, Session,
    Stamp,
};
use ctl::job::Signal;
use sim::Fault;
use units::{InputFormat, List, Micros};

/// Separates the two names of an [`Input::CopyShell`] in an [`Action::OpenShell`].
const NAME_SEPARATOR: char = '\0';

/// An input, a navigation or the passage of time. It has no variants for the kinds of [`Input`] that
/// were added after script version 9.
#[derive(Clone, Debug, PartialEq)]
#[deprecated(note = "use `Input`, `Navigation`, `Session::advance` or `Session::step`")]
pub enum Action {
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
    Input {
        shell: String,
        /// The text to write. A line is delivered once its newline has been written.
        text: String,
    },
    /// Presses Ctrl-D, which closes standard input.
    EndOfInput { shell: String },
    /// Opens a shell.
    OpenShell { name: String },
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
    Outside { call: u64, does: ExternalAction },
    /// Injects or repairs a fault.
    Fault(Fault),
    /// Advances virtual time by the given duration.
    Advance(Micros),
    /// Advances virtual time to the next event that isn't a plain tick.
    Step,
    /// Moves the playhead.
    Seek(Seek),
    /// Creates a branch at the playhead and switches to it.
    Fork {
        /// The name of the new branch. `None` generates a name from the next unused letter.
        name: Option<String>,
    },
    /// Switches to the end of another branch.
    Switch { name: String },
    /// Renames a branch.
    RenameBranch {
        /// The current name of the branch.
        from: String,
        /// The new name of the branch.
        to: String,
    },
}

impl Action {
    /// Returns `None` for a kind of input that `Action` omits.
    #[doc(hidden)]
    pub fn from_input(input: Input) -> Option<Self> {
        Some(match input {
            Input::Submit { shell, line } => Self::Submit { shell, line },
            Input::Run { shell, command } => Self::Run { shell, command },
            Input::Interrupt { shell } => Self::Interrupt { shell },
            Input::Signal { shell, signal } => Self::Signal { shell, signal },
            Input::EndOfInput { shell } => Self::EndOfInput { shell },
            Input::OpenShell { name } => Self::OpenShell { name },
            Input::OpenGoShell { name } => Self::OpenGoShell { name },
            Input::CloseShell { name } => Self::CloseShell { name },
            Input::Endpoint { shell, endpoint } => Self::Endpoint { shell, endpoint },
            Input::File { path, bytes } => Self::File { path, bytes },
            Input::Borrow(file) => Self::Borrow(file),
            Input::Fault(fault) => Self::Fault(fault),
            Input::Stdin { shell, text } => Self::Input { shell, text },
            Input::External { call, action } => Self::Outside { call, does: action },
            Input::CopyShell { name, original } => Self::OpenShell {
                name: format!("{name}{NAME_SEPARATOR}{original}"),
            },
            #[allow(
                unreachable_patterns,
                reason = "a new kind of input needs no change here"
            )]
            _ => return None,
        })
    }

    /// Converts an action that was recorded in `format`. Returns `None` if it is no input.
    pub(super) fn into_input(self, format: InputFormat) -> Option<Input> {
        Some(match self {
            Self::OpenShell { ref name }
                if format >= InputFormat::V8
                    && let Some((name, original)) = name.split_once(NAME_SEPARATOR) =>
            {
                Input::CopyShell {
                    name: name.to_owned(),
                    original: original.to_owned(),
                }
            }
            Self::Submit { shell, line } => Input::Submit { shell, line },
            Self::Run { shell, command } => Input::Run { shell, command },
            Self::Interrupt { shell } => Input::Interrupt { shell },
            Self::Signal { shell, signal } => Input::Signal { shell, signal },
            Self::EndOfInput { shell } => Input::EndOfInput { shell },
            Self::OpenShell { name } => Input::OpenShell { name },
            Self::OpenGoShell { name } => Input::OpenGoShell { name },
            Self::CloseShell { name } => Input::CloseShell { name },
            Self::Endpoint { shell, endpoint } => Input::Endpoint { shell, endpoint },
            Self::File { path, bytes } => Input::File { path, bytes },
            Self::Borrow(file) => Input::Borrow(file),
            Self::Fault(fault) => Input::Fault(fault),
            Self::Input { shell, text } => Input::Stdin { shell, text },
            Self::Outside { call, does } => Input::External { call, action: does },
            Self::Advance(_)
            | Self::Step
            | Self::Seek(_)
            | Self::Fork { .. }
            | Self::Switch { .. }
            | Self::RenameBranch { .. } => return None,
        })
    }
}

/// One recorded input in the journal.
#[derive(Clone, Debug, PartialEq)]
#[deprecated(note = "use `Session::inputs` or `Session::to_script`")]
pub struct Entry {
    /// The point in the simulation at which the input arrived.
    pub stamp: Stamp,
    /// Whether all events due by then had been handled, so that the time alone determines when the
    /// input arrived.
    pub settled: bool,
    /// The number of command runs started before this input.
    pub runs: u64,
    /// The input itself. It is never `Advance` or `Step`.
    pub action: Action,
    /// Whether the input came from an old saved script (format version 4 or earlier). If so, it is
    /// replayed with the old behavior.
    pub legacy: bool,
}

/// The inputs of a session, from which it can be replayed. The kinds of input that [`Action`]
/// omits are left out, and a session that had any replays differently.
#[derive(Clone, Debug, Default, PartialEq)]
#[deprecated(note = "use `Session::inputs` or `Session::to_script`")]
pub struct Journal {
    /// The inputs, oldest first.
    pub entries: List<Entry>,
    /// The point that the session has reached after the last input.
    pub end: Stamp,
}

impl Session {
    /// Applies an action to the session.
    ///
    /// # Errors
    /// Returns an error that explains why the action was rejected. The session is then unchanged.
    #[deprecated(note = "use `apply_input`, `navigate`, `advance` or `step`")]
    pub fn apply(&mut self, action: Action) -> Result<(), Refusal> {
        self.apply_action(action, self.format_of_new_inputs)
    }

    fn apply_action(&mut self, action: Action, format: InputFormat) -> Result<(), Refusal> {
        match action {
            Action::Advance(span) => Ok(self.advance(span)),
            Action::Step => self.step(),
            Action::Seek(seek) => self.seek(seek),
            Action::Fork { name } => self.navigate(Navigation::Fork { name }),
            Action::Switch { name } => self.navigate(Navigation::Switch { name }),
            Action::RenameBranch { from, to } => {
                self.navigate(Navigation::RenameBranch { from, to })
            }
            action => action
                .into_input(format)
                .map_or(Ok(()), |input| self.apply_input_in_format(input, format)),
        }
    }

    /// Returns the inputs of the current branch and the position of its end. The kinds of input that
    /// [`Action`] omits are left out.
    #[deprecated(note = "use `inputs` or `to_script`")]
    pub fn journal(&self) -> Journal {
        let convert = |entry: &JournalEntry| {
            Some(Entry {
                stamp: entry.stamp,
                settled: entry.settled,
                runs: entry.runs,
                action: Action::from_input(entry.input.clone())?,
                legacy: entry.format.is_legacy(),
            })
        };
        let entries = self.branches[self.current_branch].entries.iter();
        Journal {
            end: self.scene_at_branch_end().stamp(),
            entries: entries.filter_map(convert).collect(),
        }
    }

    /// Replays `journal` on a new cluster. The result has the same state and hash as the original
    /// session. A journal does not mark the inputs of script version 5, so they get today's behavior.
    #[must_use]
    #[deprecated(note = "use `from_script`")]
    pub fn replay(config: sim::Config, journal: &Journal) -> Self {
        Self::replay_with_settings(config.into(), journal)
    }

    /// Like [`Self::replay`], but with all settings.
    #[must_use]
    #[deprecated(note = "use `from_script`")]
    pub fn replay_with_settings(settings: sim::Settings, journal: &Journal) -> Self {
        let mut session = Self::with_settings(settings);
        for entry in &journal.entries {
            session.run_to_stamp(entry.stamp);
            // The journal holds only accepted actions, and the same state accepts them again.
            let format = match entry.legacy {
                true => InputFormat::V4,
                false => session.format_of_new_inputs,
            };
            let _result = session.apply_action(entry.action.clone(), format);
        }
        session.run_to_stamp(journal.end);
        session
    }

    /// Runs the simulation up to the event count and time in `stamp`.
    fn run_to_stamp(&mut self, stamp: Stamp) {
        while self.scene.world().event_count() < stamp.events && self.next_event_time().is_some() {
            self.step_and_record();
        }
        self.scene.world.advance_clock_to(stamp.time);
    }
}
