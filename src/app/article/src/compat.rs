//! What exists only for the released API: aliases for names that were renamed, and frozen types that
//! convert to and from the current ones. Nothing else in `src` may use it.
//!
//! Each module below is re-exported by the public module that the old names were in.

#![allow(
    deprecated,
    clippy::all,
    clippy::use_self,
    reason = "released names and signatures cannot change"
)]

pub(crate) mod runner {
    use crate::{Adapter, Outcome, Runner, RunnerRequest};
    use session::{Action, Session};

    /// What the caller of [`Runner::poll`] has to do next.
    #[derive(Clone, Debug)]
    #[non_exhaustive]
    #[deprecated(note = "use `RunnerRequest`")]
    pub enum Instruction {
        /// Apply an action that prepares a command or provides its input.
        Apply(Action),
        /// The command with this index comes next, and [`Runner::shell`] is idle.
        Prepare(usize),
        /// Submit this command line to [`Runner::shell`].
        Run(String),
        /// Advance time.
        Wait,
        /// A command has exited, or was left running.
        Report(Outcome),
        /// Tell the user that the command with this index did not run, because it needs the named
        /// program or value.
        Skip(usize, String),
        /// Tell the user that the remaining commands did not run.
        Abort,
        Done,
    }

    impl Runner {
        /// Like [`Self::next_request`], but aborts at a kind of input that [`Action`] omits.
        #[deprecated(note = "use `next_request`")]
        pub fn poll(&mut self, adapter: &mut Adapter, session: &Session) -> Instruction {
            match self.next_request(adapter, session) {
                RunnerRequest::Apply(input) => {
                    Action::from_input(input).map_or(Instruction::Abort, Instruction::Apply)
                }
                RunnerRequest::Prepare(index) => Instruction::Prepare(index),
                RunnerRequest::Run(line) => Instruction::Run(line),
                RunnerRequest::Wait => Instruction::Wait,
                RunnerRequest::Report(outcome) => Instruction::Report(outcome),
                RunnerRequest::Skip(index, needs) => Instruction::Skip(index, needs),
                RunnerRequest::Abort => Instruction::Abort,
                RunnerRequest::Done => Instruction::Done,
            }
        }
    }
}

pub(crate) mod root {
    #[deprecated(note = "renamed to `Substitution`")]
    pub type Carried = crate::Substitution;

    #[deprecated(note = "renamed to `ClusterValueKind`")]
    pub use crate::ClusterValueKind as Own;

    #[deprecated(note = "renamed to `Difference`")]
    pub use crate::Difference as Part;

    #[deprecated(note = "renamed to `ArticleChecker`")]
    pub type Doctor = crate::ArticleChecker;

    #[deprecated(note = "renamed to `ARTICLE_FILE`")]
    pub const FILE: &str = crate::ARTICLE_FILE;

    #[deprecated(note = "renamed to `PreexistingKey`")]
    pub type Given = crate::PreexistingKey;

    #[deprecated(note = "renamed to `BlockSpan`")]
    pub type Item = crate::BlockSpan;

    #[deprecated(note = "renamed to `OutputPlacement`")]
    pub use crate::OutputPlacement as Shown;

    #[deprecated(note = "renamed to `SpanKind`")]
    pub use crate::SpanKind as What;

    #[deprecated(note = "renamed to `ReplayCommand`")]
    pub type Typed = crate::ReplayCommand;

    #[deprecated(note = "renamed to `CannotRunReason`")]
    pub use crate::CannotRunReason as Why;
}

#[doc(hidden)]
impl crate::Article {
    #[deprecated(note = "renamed to `parse`")]
    pub fn read(text: &str) -> Self {
        Self::parse(text)
    }
}

#[doc(hidden)]
impl crate::ArticleChecker {
    #[deprecated(note = "renamed to `open_session`")]
    pub fn open(text: &str, release: units::Release) -> Result<session::Session, session::Refusal> {
        Self::open_session(text, release)
    }

    #[deprecated(note = "renamed to `article_text_of`")]
    pub fn text_of(session: &session::Session) -> Option<bytes::Bytes> {
        Self::article_text_of(session)
    }

    #[deprecated(note = "renamed to `completed_count`")]
    pub fn done(&self) -> usize {
        self.completed_count()
    }

    #[deprecated(note = "renamed to `is_finished`")]
    pub const fn is_over(&self) -> bool {
        self.is_finished()
    }

    #[deprecated(note = "renamed to `run_steps`")]
    pub fn work(&mut self, max_steps: u32) -> bool {
        self.run_steps(max_steps)
    }

    #[deprecated(note = "renamed to `missing_requirement`")]
    pub fn needs(&self, index: usize) -> Option<&str> {
        self.missing_requirement(index)
    }

    #[deprecated(note = "renamed to `substitutions`")]
    pub fn carried(&self, index: usize) -> &[crate::Substitution] {
        self.substitutions(index)
    }

    #[deprecated(note = "renamed to `replay_command`")]
    pub fn typed(&self, index: usize) -> Option<crate::ReplayCommand> {
        self.replay_command(index)
    }
}

#[doc(hidden)]
impl crate::Summary {
    #[deprecated(note = "renamed to `passed`")]
    pub const fn agrees(&self) -> bool {
        self.passed()
    }

    #[deprecated(note = "renamed to `from_verdicts`")]
    pub fn of(verdicts: &[crate::Verdict]) -> Self {
        Self::from_verdicts(verdicts)
    }
}
