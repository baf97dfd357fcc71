//! The interface to a running Go program, independent of where it executes. Native builds run
//! programs in process. The web app runs them in a separate WebAssembly module, which it fetches on
//! first use.

#![expect(
    clippy::disallowed_types,
    reason = "the web app registers its Go runtime at run time; the results are the same whichever is used"
)]

use std::{
    fmt::Debug,
    sync::{Arc, OnceLock},
};

use gocompiler::Fragment;
use gomachine::{Breakpoint, DebugSnapshot, ExecutionBatch};
use units::Release;

/// The error that `go run` prints when no Go runtime is available.
const COMPILER_UNAVAILABLE_MESSAGE: &str =
    "go: couldn't load the Go compiler: reload the page and try again";

/// The source and settings needed to start a Go program.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProgramSpec {
    /// The name of the source file. It is empty for a line typed at a prompt.
    pub name: String,
    pub text: String,
    /// The command-line arguments, starting with the program name.
    pub words: Vec<String>,
    /// The environment variables, each as `NAME=VALUE`.
    pub environment: Vec<String>,
    /// The start time, in nanoseconds since the Unix epoch.
    pub clock: i64,
    /// The seed for the program's random number generator.
    pub chance: u64,
    /// The etcd release whose client library the program is compiled against.
    pub release: Release,
    /// If the source is not a complete program, all fragments of the session up to this one.
    pub fragments: Arc<Vec<Fragment>>,
}

impl ProgramSpec {
    /// Returns whether this is a single line typed at the interactive Go prompt, as opposed to a
    /// source file.
    pub const fn is_shell_line(&self) -> bool {
        self.name.is_empty()
    }

    /// Returns the position among the session's fragments, counting from 1, unless this is a complete
    /// program.
    pub fn fragment_number(&self) -> Option<u32> {
        Some(self.fragments.len() as u32).filter(|number| *number > 0)
    }
}

/// An event that the host delivers to a Go program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProgramInput {
    /// The timer with this request ID has expired.
    Slept(u32),
    /// A response or stream message for the request with ID `ask`. An error consists of a code and
    /// a description.
    Answered {
        ask: u32,
        answer: Result<Vec<u8>, (i64, String)>,
        is_stream: bool,
    },
}

/// The result of running a Go program until it blocks, exits or uses up its instruction budget.
/// Includes the exit code if the program has exited.
#[derive(Clone, Debug, Default)]
pub struct ProgramOutput {
    pub stretch: ExecutionBatch,
    pub exit: Option<i32>,
}

/// The state of a running Go program. It is fully determined by the program's start settings and
/// the inputs it has received.
pub trait Program: Debug + Send + Sync {
    /// Returns an independent copy, which can continue from this state with different inputs.
    fn copy(&self) -> Arc<dyn Program>;

    /// Returns a copy that has compiled and started the last of `spec.fragments`, or else the compile
    /// errors. This program must have run the others.
    ///
    /// # Errors
    /// Returns the compile errors as `go run` would print them.
    fn start_fragment(&self, spec: &ProgramSpec) -> Result<Arc<dyn Program>, String>;

    /// Returns a copy that runs the fragment with this number, and has ended the `stopped` ones.
    fn select_fragment(&self, fragment: u32, stopped: &[u32]) -> Arc<dyn Program>;

    /// Resumes the program. Sets its clock (in nanoseconds since the Unix epoch), delivers the
    /// input `heard` if there is one, and runs until the program blocks, exits or uses up its
    /// instruction budget.
    fn go_on(&mut self, clock: i64, heard: Option<&ProgramInput>) -> ProgramOutput;

    /// Resumes a copy of the program as `go_on` would, and returns a snapshot of the goroutines at
    /// the breakpoint `until`. The program itself is unchanged.
    fn look(&self, clock: i64, heard: Option<&ProgramInput>, until: Breakpoint) -> DebugSnapshot;

    /// Resumes a copy as [`Self::look`] does. Returns the number of lines that it executes before it starts one
    /// of `source_lines`, if it does so after at least `skipped` lines.
    fn lines_until(
        &self,
        _clock: i64,
        _heard: Option<&ProgramInput>,
        _skipped: u32,
        _source_lines: &[u32],
    ) -> Option<u32> {
        None
    }
}

/// A function that compiles and starts a program, or returns its compile errors. It returns `None`
/// if the Go runtime is not available.
pub type ProgramStarter = fn(&ProgramSpec) -> Option<Result<Arc<dyn Program>, String>>;

static STARTER: OnceLock<ProgramStarter> = OnceLock::new();

/// Registers the function that starts Go programs. Only the first call has an effect.
pub fn set_program_starter(starter: ProgramStarter) {
    STARTER.get_or_init(|| starter);
}

pub(super) fn start_with_registered_starter(
    spec: &ProgramSpec,
) -> Result<Arc<dyn Program>, String> {
    // The web app's main bundle leaves out the compiler and the virtual machine.
    #[cfg(not(target_arch = "wasm32"))]
    set_program_starter(super::local::start_in_process);
    let starter = STARTER.get().ok_or(COMPILER_UNAVAILABLE_MESSAGE)?;
    starter(spec).ok_or(COMPILER_UNAVAILABLE_MESSAGE)?
}
