//! The script format: a whole session as text, consisting of the cluster settings and the user's
//! inputs with their times.
//!
//! Bug reports, shared links and the CLI all use this format. This module must not know how the
//! text is stored or transferred. Parsing a written script yields exactly the same [`Script`].
//!
//! ```text
//! etcdscope 10 release=3.7 members=3      the version, and settings that differ from the default
//! # a comment
//! 5.000s $ etcdctl put hello world        a command typed into shell 1
//! 5.350s "shell 2" $ watch hello          switches to another shell, for later lines too
//! 5.350s $ txn <<EOF                      a multi-line command; further lines start with a bar
//! |value("hello") = "world"
//! |EOF
//! +1250.5 sim kill infra1                 an injected fault, 1,250.5 ms after the previous line
//! +10/3 ^C                                3 events after the previous line, if time is ambiguous
//! end 15.699s                             the end of the branch
//! branch "what if" main 2 7.500s/40       a branch that forks from main after 2 inputs
//! at main 1 5.100s/7                      the position of the playhead
//! ```
//!
//! The other keywords are:
//!
//! * `type "…"`: a command line that contains control characters.
//! * `input "…"`, `^D` and `signal KILL`: input, end of input or a signal for the running command.
//! * `open NAME`, `open-go NAME` and `close NAME`: opens a shell, opens a Go shell, or closes
//!   either.
//! * `open NAME from ORIGINAL`: continues in a copy of a shell, whose command keeps running.
//! * `file PATH "…"`: a file whose contents are in the script.
//! * `borrow PATH BYTES SHA256`: a file that the user must supply to replay the script.
//! * `endpoint 127.0.0.1:22379`: the shell's default endpoint. `endpoint all` follows the members.
//! * `run`: a command that is already split into arguments.
//! * `result-checksums` and `typed-ids`: what a later release needs to compare a branch's results.
//! * `caption-at INPUTS TIME "…"`: a caption of the branch.
//! * `compared-as "…"`: the heading of the comparison that was kept as the branch.
//! * `select TEXT`: what earlier releases kept for the web app.
//! * `hash 0123456789abcdef 0.2.0`: the state hash at the playhead and the release that computed it,
//!   which let a replay check that it reached the same state.
//!
//! A line without a time has the time of the previous line. A time without an event count means
//! that all events due by then have been processed, or that none have been if no time has passed
//! since the previous line. An event count only orders a line among the events of its own instant.
//!
//! This module knows only the current version. [`crate::stored::script`] upgrades the earlier ones.

mod config;
mod contents;
mod differences;
mod keyword;
mod limits;
mod passwords;
mod play;
mod read;
mod results;
mod save;
mod token;
mod write;

pub use config::{SettingProblem, format_config, parse_config, usable_settings};
pub use contents::{Script, ScriptBranch, ScriptInput};
pub use differences::{EarlierRelease, NoticeSentence};
pub use keyword::InputKeyword;
pub use keyword::{Directive, ExternalCallKeyword, SignalName};
pub(crate) use limits::{check_size, max_written_len};
pub use play::Playback;
pub use results::TypedId;
pub(crate) use results::result_checksum;
pub(crate) use save::Record;
pub use write::Style;

use std::fmt;

use crate::{Refusal, time};
use units::Micros;

/// The current version of the script format.
pub const VERSION: u64 = 10;

/// The size of the largest script that the app opens and that the server returns, in bytes.
pub const MAX_FILE_BYTES: usize = 128 << 20;

/// The maximum number of inputs in a script, across all its branches.
pub const INPUTS_MAX: usize = time::INPUTS_MAX;

/// The latest virtual time allowed in a script: 1,000 years. The limit keeps times well within the
/// integer range.
pub const TIME_MAX: Micros = Micros::from_secs(1_000 * 365 * 86_400);

/// A state hash, together with the release that computed it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordedHash {
    /// The value of [`crate::Session::hash`].
    pub state: u64,
    /// The [`crate::provenance::RELEASE`] that computed the hash. No other release can check it.
    pub release: String,
}

/// The point at which a branch forks from its parent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fork {
    /// The index of the parent branch in [`Script::branches`].
    pub branch: usize,
    /// The position in the parent branch at which the fork happens.
    pub at: BranchPosition,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Playhead {
    /// The index of the selected branch in [`Script::branches`].
    pub branch: usize,
    /// The playhead's position in the branch. `None` means the end of the branch.
    pub at: Option<BranchPosition>,
}

/// A position within a branch, given by an input count and a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BranchPosition {
    /// The number of inputs before this position, including those that precede the branch's fork.
    pub inputs: usize,
    /// The time of this position. Its event count is relative to the last preceding input.
    pub place: ScriptTime,
}

/// A time in a script, with an event count if the time alone is ambiguous.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ScriptTime {
    /// The virtual time since the start of the session.
    pub time: Micros,
    /// The number of simulation events processed since the previous input. `None` means that all
    /// events due by `time` have been processed, or that none have been if no time has passed.
    pub events: Option<u64>,
}

/// An error in a script, with the line on which it occurred.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptError {
    /// The 1-based line number.
    pub line: usize,
    /// The kind of error.
    pub why: ScriptErrorKind,
}

/// The reason why a script cannot be parsed or replayed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ScriptErrorKind {
    /// The script has an unsupported format version.
    Version(String),
    /// The line cannot be parsed. Holds the error message.
    Unread(String),
    /// The line starts with this word, which is neither a valid time nor the name of a shell.
    Time(String),
    /// Like [`Self::Unread`], but the script ends within the line.
    CutOff(String),
    /// The script exceeds the limit on inputs or on virtual time.
    TooLong,
    /// The session rejects the line's input.
    Refused(Refusal),
}

units::sentences! { ScriptErrorKind:
    Self::Version(version) => [version, latest = VERSION]
        "unsupported script version {version}; the latest supported version is {latest}",
        "不支持脚本版本 {version}，支持的最新版本是 {latest}";
    Self::Unread(message) => [message] "{message}", "{message}";
    Self::Time(word) => [word]
        "{word} is not a valid time. Write 5.2s, or +500 for 500 ms after the previous line",
        "{word} 不是有效的时间。请写成 5.2s，或用 +500 表示上一行之后 500 毫秒";
    Self::CutOff(message) => [message]
        "{message}. The script ends within this line, so it may have been cut off",
        "{message}。脚本在这一行中间结束，可能被截断了";
    Self::TooLong => [most = INPUTS_MAX]
        "script too long: the limit is {most} inputs and 1,000 simulated years",
        "脚本太长：最多 {most} 条输入和 1,000 年模拟时间";
    Self::Refused(refusal) => [refusal] "{refusal}";
}

impl fmt::Display for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.why)
    }
}

impl std::error::Error for ScriptError {}
