//! The keywords of the script format. The writer and the parser both match exhaustively on these
//! enums, so a new keyword or kind of input must be handled in both.

use crate::Input;
use ctl::job::Signal;

/// Defines an enum in which each variant has a keyword, with conversions to and from that keyword.
#[macro_export]
macro_rules! words {
    (
        $(#[$about:meta])*
        $name:ident { $($(#[$note:meta])* $variant:ident $word:literal,)* }
    ) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $name {
            $($(#[$note])* $variant,)*
        }

        impl $name {
            /// All variants, in declaration order.
            pub const ALL: &'static [Self] = &[$(Self::$variant,)*];

            /// Returns the variant's keyword as it is written in a script.
            pub const fn word(self) -> &'static str {
                match self {
                    $(Self::$variant => $word,)*
                }
            }

            /// Returns the variant with this keyword, or `None` if there is none.
            pub fn named(word: &str) -> Option<Self> {
                Self::ALL.iter().copied().find(|candidate| candidate.word() == word)
            }
        }
    };
}

words! {
    /// The keyword that starts a script line other than a user input, such as the header or a
    /// branch declaration.
    Directive {
        Head "etcdscope",
        Branch "branch",
        End "end",
        ResultChecksums "result-checksums",
        TypedIds "typed-ids",
        Caption "caption-at",
        Comparison "compared-as",
        At "at",
        Select "select",
        Hash "hash",
    }
}

words! {
    /// The keyword that identifies the kind of an input. It follows the time and the shell name on
    /// a script line.
    InputKeyword {
        Line "$",
        /// A quoted command line, used if the command has control characters or trailing
        /// whitespace.
        Type "type",
        Stdin "input",
        Interrupt "^C",
        EndOfInput "^D",
        Signal "signal",
        Open "open",
        OpenGo "open-go",
        Close "close",
        Endpoint "endpoint",
        File "file",
        /// A file that the user must supply to replay the script.
        Borrow "borrow",
        /// A command that is already split into arguments.
        Run "run",
        /// An action on a gRPC call by a real program connected to the simulator.
        External "outside",
        Fault "sim",
        CrashLeader "crash-leader-after",
        Reseed "reseed-timings",
    }
}

/// The word before the original in `open NAME from ORIGINAL`.
pub(super) const COPY_KEYWORD: &str = "from";

words! {
    /// The name of a signal in a script.
    SignalName {
        Interrupt "INT",
        Terminate "TERM",
        Kill "KILL",
    }
}

words! {
    /// The script keyword for what a real program connected to the simulator does on a gRPC call.
    ExternalCallKeyword {
        Call "call",
        Message "message",
        End "end",
        Gone "gone",
        Timeout "timeout",
        Block "block",
        Resume "resume",
        Identify "identify",
    }
}

impl InputKeyword {
    pub fn for_input(input: &Input) -> Self {
        match input {
            Input::Submit { line, .. } if needs_escaping(line) => Self::Type,
            Input::Submit { .. } => Self::Line,
            Input::Run { .. } => Self::Run,
            Input::Interrupt { .. } => Self::Interrupt,
            Input::Signal { .. } => Self::Signal,
            Input::Stdin { .. } => Self::Stdin,
            Input::EndOfInput { .. } => Self::EndOfInput,
            Input::OpenShell { .. } | Input::CopyShell { .. } => Self::Open,
            Input::OpenGoShell { .. } => Self::OpenGo,
            Input::CloseShell { .. } => Self::Close,
            Input::Endpoint { .. } => Self::Endpoint,
            Input::File { .. } => Self::File,
            Input::Borrow(_) => Self::Borrow,
            Input::External { .. } => Self::External,
            Input::Fault(_) => Self::Fault,
            Input::CrashLeader { .. } => Self::CrashLeader,
            Input::Reseed(_) => Self::Reseed,
        }
    }
}

/// Returns whether a command has control characters or trailing whitespace, which can get lost when
/// a script is copied.
fn needs_escaping(text: &str) -> bool {
    let is_fragile = |ch: char| ch.is_control() && ch != '\n' && ch != '\t';
    let mut lines = text.lines();
    text.contains(is_fragile) || lines.any(|line| line.ends_with(char::is_whitespace))
}

impl From<Signal> for SignalName {
    fn from(signal: Signal) -> Self {
        match signal {
            Signal::Interrupt => Self::Interrupt,
            Signal::Terminate => Self::Terminate,
            Signal::Kill => Self::Kill,
        }
    }
}

impl From<SignalName> for Signal {
    fn from(name: SignalName) -> Self {
        match name {
            SignalName::Interrupt => Self::Interrupt,
            SignalName::Terminate => Self::Terminate,
            SignalName::Kill => Self::Kill,
        }
    }
}
