//! The script format: a whole session as text, consisting of the cluster settings and the user's
//! inputs with their times.
//!
//! Bug reports, shared links and the CLI all use this format. This module must not know how the
//! text is stored or transferred. Parsing a written script yields exactly the same [`Script`].
//!
//! ```text
//! etcdscope 9 release=3.7 members=3       the version, and settings that differ from the default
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
//! * `select TEXT`: the selection in the web app.
//! * `hash 0123456789abcdef 0123`: the state hash at the playhead and the engine's edition, which
//!   let a replay check that it reached the same state.
//!
//! A line without a time has the time of the previous line. A time without an event count means
//! that all events due by then have been processed, or that none have been if no time has passed
//! since the previous line.
//!
//! Inputs from earlier versions are replayed with the behavior of their time. When such a session
//! is continued, its script has the current version, and lines such as `input-format 5` say which
//! behavior the inputs below them get. Search for `InputFormat` and `legacy` to find the differences.
//!
//! In version 5, a missing program exits with 127 instead of canceling its line, an added member
//! starts only with an empty data directory and the right flags, the kubelet handles manifests like
//! the real one, and requiring a leader applies to every call instead of only to watches.
//!
//! In version 6, a command that reaches a limit of the simulator ends its line instead of going on
//! with a wrong result, and `watch -n` sets the interval.
//!
//! In version 7, a Go program's foreign addresses lead to the members, more of etcd's packages can be
//! imported, and `etcd --version` succeeds.
//!
//! In version 8, the header can turn on automatic compaction, and so can the flags of `etcd` and of
//! its manifest. `etcd` starts from a restored data directory, and Go's mutexes are fair. A shell
//! can be copied, and can use all members.
//!
//! In version 9, the header can make cut links stall. Clients choose and change members as real ones
//! do, and members handle forwarded lease requests and full or slow disks as etcd does. A removed
//! member stays removed when a lagging member applies its earlier `member add`.

mod config;
mod contents;
mod keyword;
mod limits;
mod passwords;
mod play;
mod read;
mod save;
mod token;
mod unitless_times;
mod version1;
mod write;

pub use config::{
    SettingProblem, format_config, format_new_settings, format_settings, parse_config,
    parse_new_settings, parse_settings, usable_settings,
};
pub use contents::{Script, ScriptBranch, ScriptInput};
pub use keyword::InputKeyword;
pub use keyword::{Directive, ExternalCallKeyword, SignalName};
pub(crate) use limits::{check_size, max_written_len};
pub use play::Playback;
pub(crate) use save::Record;
pub use unitless_times::unitless_time_warnings;
pub use write::Style;

use std::fmt;

use crate::{Refusal, time};
use units::Micros;

/// The current version of the script format. Scripts are written with an earlier version only if
/// all of the session's inputs were read from such a script.
pub const VERSION: u64 = 9;

/// The size of the largest script that the app opens and that the server returns, in bytes.
pub const MAX_FILE_BYTES: usize = 128 << 20;

/// The script format version that added requests from real programs connected to the simulator.
/// Inputs from this version or earlier are replayed with their old behavior.
const EXTERNAL_CLIENT_VERSION: u64 = 4;

/// The script version that added the `borrow` keyword, for files that a script references but does
/// not contain.
const BORROW_VERSION: u64 = 3;

/// The first script version whose command lines are parsed by the current bash-like shell. Version
/// 1 parsed them differently.
const BASH_VERSION: u64 = 2;

/// The shell syntax that was supported when a session was recorded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Dialect {
    /// Version 1 without shell scripting: only simple command lines.
    Lines,
    /// Version 1 with shell scripting, but with fewer programs and builtins than the current shell.
    Scripts,
    #[default]
    Today,
}

/// A checksum that identifies the version of the simulator's behavior. It changes whenever the
/// recorded test sessions end with different state hashes. A script must replay identically under
/// the same checksum, but may differ under another because of bug fixes.
pub const EDITION: u16 = crc16(include_bytes!("../../../../../tests/scripts/editions.txt"));

/// Computes the CRC-16 of a text. Carriage returns are skipped, so the result does not depend on
/// line endings.
const fn crc16(text: &[u8]) -> u16 {
    let (mut crc, mut index) = (u16::MAX, 0);
    while index < text.len() {
        if text[index] != b'\r' {
            crc ^= (text[index] as u16) << 8;
            let mut bit = 0;
            while bit < 8 {
                crc = (crc << 1) ^ (0x1021 * (crc >> 15));
                bit += 1;
            }
        }
        index += 1;
    }
    crc
}

/// The maximum number of inputs in a script, across all its branches.
pub const INPUTS_MAX: usize = time::INPUTS_MAX;

/// The latest virtual time allowed in a script: 1,000 years. The limit keeps times well within the
/// integer range.
pub const TIME_MAX: Micros = Micros::from_secs(1_000 * 365 * 86_400);

/// A state hash, together with the engine edition that computed it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordedHash {
    /// The value of [`crate::Session::hash`].
    pub state: u64,
    /// The [`EDITION`] of the engine that computed the hash, or `None` if the script does not
    /// specify it.
    pub edition: Option<u16>,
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
