//! The interface to the environment that a test case runs in: a cluster, a shell and a clock. It
//! must not depend on the case format.

use super::directive::NodeAction;
use ctl::job::Signal;
use units::Micros;

/// The longest that a step may run before it is killed with exit code 124.
pub const STEP_TIMEOUT: Micros = Micros::from_secs(90);

/// The time to wait after a shell command, so that jobs started with `&` can print their output.
pub const BACKGROUND_OUTPUT_WAIT: Micros = Micros::from_ms(150);

/// The etcdctl flag with the root credentials that test cases with authentication use. The test
/// harness also uses it for its own requests.
pub const ROOT_USER_FLAG: &str = "--user=root:pw";

/// A command that is ready to run, with its arguments split and its variables expanded.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Line {
    /// The command line as written, for display.
    pub text: String,
    /// The arguments as raw bytes, starting with the program name. Empty if a shell parses `text`
    /// itself.
    pub words: Vec<Vec<u8>>,
    /// The command's standard input.
    pub stdin: Vec<u8>,
    /// The environment variables, sorted by name.
    pub environment: Vec<(String, String)>,
}

/// The output of a command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Output {
    /// The bytes written to standard output.
    pub stdout: Vec<u8>,
    /// The bytes written to standard error.
    pub stderr: Vec<u8>,
    /// The chunks of both streams in the order they were printed, if that is known.
    pub order: Vec<(ctl::job::Output, Vec<u8>)>,
}

/// The output and exit code of a finished command.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outcome {
    /// The command's stdout and stderr.
    pub output: Output,
    /// The command's exit code.
    pub exit: i32,
}

/// A cluster and shell that run a test case, driven only by these methods. Members are numbered
/// from 1 in name order, and background commands are identified by name.
pub trait Player {
    /// Runs a command until it exits, for at most [`STEP_TIMEOUT`]. Its input is closed after
    /// `stdin`.
    fn run(&mut self, line: &Line) -> Outcome;
    /// Starts a command in the background and leaves its input open. If it is a watch, returns once
    /// the watch is registered.
    fn start(&mut self, name: &str, line: &Line);
    /// Returns the output of a background command so far.
    fn output(&self, name: &str) -> Output;
    /// Returns the exit code of a background command, or `None` if it has not exited.
    fn finished(&self, name: &str) -> Option<i32>;
    /// Writes a line to a background command's input. If the line starts a watch, returns once the
    /// watch is registered.
    fn send_line(&mut self, name: &str, line: &str);
    /// Closes the standard input of a background command.
    fn end_input(&mut self, name: &str);
    /// Sends a signal to a background command.
    fn signal(&mut self, name: &str, signal: Signal);
    /// Writes a file in the working directory.
    fn write_file(&mut self, name: &str, bytes: Vec<u8>);
    /// Returns the contents of a file in the working directory, if it exists.
    fn read_file(&self, name: &str) -> Option<Vec<u8>>;
    /// Advances time by `span`.
    fn advance(&mut self, span: Micros);
    /// Kills, stops, starts, pauses or resumes a member. After a start, waits until the member is
    /// healthy.
    fn node(&mut self, member: usize, action: NodeAction);
    /// Makes a member the leader.
    ///
    /// # Errors
    /// Fails if the member does not become the leader.
    fn move_leader(&mut self, member: usize) -> Result<(), String>;
    /// Advances time until the running members agree on a running leader. During a partition,
    /// [`CutLinks::supporters`](super::CutLinks::supporters) decides which members must agree.
    ///
    /// # Errors
    /// Fails if they do not agree in time.
    fn await_leader(&mut self) -> Result<(), String>;
    /// Cuts or heals links. Each direction is given as its sender and its receiver.
    ///
    /// # Errors
    /// Fails if the player cannot cut links, which is the default.
    fn set_links(&mut self, _directions: &[(usize, usize)], _is_cut: bool) -> Result<(), String> {
        Err("this player cannot cut links".to_owned())
    }
    /// Advances time until the messages that were stalled by a cut have arrived, and the running
    /// members agree on a leader and have caught up with it. No link may be cut.
    ///
    /// # Errors
    /// Fails if that does not happen in time.
    fn await_rejoin(&mut self) -> Result<(), String> {
        self.await_leader()
    }
    /// Returns the member IDs, ordered by member name.
    fn member_ids(&self) -> Vec<u64>;
    fn cluster_id(&self) -> u64;
}
