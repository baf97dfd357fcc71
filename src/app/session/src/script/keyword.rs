//! The words of scripts. Writer and reader match on these tables, so a new word or a new kind of
//! input asks for both ends.

use crate::Action;
use ctl::job::Signal;

/// Variants with a word each.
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
            /// All of them.
            pub const ALL: &'static [Self] = &[$(Self::$variant,)*];

            /// As it stands in a script.
            pub const fn word(self) -> &'static str {
                match self {
                    $(Self::$variant => $word,)*
                }
            }

            /// The one with this word.
            pub fn named(word: &str) -> Option<Self> {
                Self::ALL.iter().copied().find(|candidate| candidate.word() == word)
            }
        }
    };
}

words! {
    /// What a line begins with that is no input.
    Part {
        Head "etcdscope",
        Branch "branch",
        End "end",
        At "at",
        Select "select",
        Hash "hash",
        /// The version in which the following inputs were recorded.
        InputFormat "input-format",
    }
}

words! {
    /// The word of an input, behind its time and its shell.
    Keyword {
        Line "$",
        /// A line with control characters, or a blank at its end.
        Type "type",
        Input "input",
        Interrupt "^C",
        EndOfInput "^D",
        Signal "signal",
        Open "open",
        OpenGo "open-go",
        Close "close",
        Endpoint "endpoint",
        File "file",
        /// A file that whoever plays the visit hands in.
        Borrow "borrow",
        /// A command that was split already.
        Run "run",
        /// What a program outside does with one of its calls.
        Outside "outside",
        Fault "sim",
    }
}

words! {
    /// What a signal is called.
    SignalName {
        Interrupt "INT",
        Terminate "TERM",
        Kill "KILL",
    }
}

words! {
    /// What a program outside does with a call.
    OutsideWord {
        Call "call",
        Message "message",
        End "end",
        Gone "gone",
    }
}

impl Keyword {
    /// The word of an input; none for what only moves time or the playhead.
    pub fn of(action: &Action) -> Option<Self> {
        Some(match action {
            Action::Submit { line, .. } if is_odd(line) => Self::Type,
            Action::Submit { .. } => Self::Line,
            Action::Run { .. } => Self::Run,
            Action::Interrupt { .. } => Self::Interrupt,
            Action::Signal { .. } => Self::Signal,
            Action::Input { .. } => Self::Input,
            Action::EndOfInput { .. } => Self::EndOfInput,
            Action::OpenShell { .. } => Self::Open,
            Action::OpenGoShell { .. } => Self::OpenGo,
            Action::CloseShell { .. } => Self::Close,
            Action::Endpoint { .. } => Self::Endpoint,
            Action::File { .. } => Self::File,
            Action::Borrow(_) => Self::Borrow,
            Action::Outside { .. } => Self::Outside,
            Action::Fault(_) => Self::Fault,
            Action::Advance(_)
            | Action::Step
            | Action::Seek(_)
            | Action::Fork { .. }
            | Action::Switch { .. }
            | Action::RenameBranch { .. } => return None,
        })
    }
}

/// Whether a typed text has letters that get lost where texts are copied.
fn is_odd(text: &str) -> bool {
    let is_odd = |letter: char| letter.is_control() && letter != '\n' && letter != '\t';
    let mut lines = text.lines();
    text.contains(is_odd) || lines.any(|line| line.ends_with(char::is_whitespace))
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
