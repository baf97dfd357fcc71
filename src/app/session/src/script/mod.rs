//! The script format: a whole session as text, consisting of the cluster settings and the user's
//! inputs with their times.
//!
//! Bug reports, shared links and the CLI all use this format. This module must not know how the
//! text is stored or transferred. Parsing a written script yields exactly the same [`Recording`].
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
//! do, and members handle forwarded lease requests and full or slow disks as etcd does.

mod config;
mod keyword;
mod play;
mod read;
mod saved;
mod token;
mod unitless_times;
mod version1;
mod write;

#[doc(hidden)]
pub use crate::compat::script::*;
pub use config::{
    SettingProblem, format_config, format_new_settings, format_settings, parse_config,
    parse_new_settings, parse_settings, usable_settings,
};
pub use keyword::{Directive, ExternalCallKeyword, Keyword, SignalName};
pub use play::Playback;
pub use saved::SavedSession;
pub use unitless_times::unitless_time_warnings;
pub use write::Style;

use std::fmt;

use bytes::Bytes;

use crate::{Action, Borrowed, Refusal, Session, commands, time};
use ::shell::grammar::is_incomplete_script;
use sim::Config;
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

/// The maximum number of inputs in a script, which equals the number that a branch retains. Nothing
/// else needs a limit here: files have their own, and the time and memory for parsing are
/// proportional to the script's length.
pub const INPUTS_MAX: usize = time::INPUTS_MAX;

/// The latest virtual time allowed in a script: 1,000 years. The limit keeps times well within the
/// integer range.
pub const TIME_MAX: Micros = Micros::from_secs(1_000 * 365 * 86_400);

/// A recorded session, with everything that is needed to replay it.
#[derive(Clone, Debug, PartialEq)]
pub struct Recording {
    /// The cluster settings.
    pub config: Config,
    pub dialect: Dialect,
    /// The recording's branches. Each branch except the first forks from an earlier one.
    pub branches: Vec<Branch>,
    /// The position of the playhead. `None` means the end of the last branch.
    pub looks: Option<Playhead>,
    /// Text that only the web app interprets, such as a question for the user who opens a link, or
    /// UI state saved with the session.
    pub selection: String,
    /// The state hash at the playhead, if the script contains one.
    pub hash: Option<RecordedHash>,
}

/// A state hash, together with the engine edition that computed it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordedHash {
    /// The value of [`Session::hash`].
    pub state: u64,
    /// The [`EDITION`] of the engine that computed the hash, or `None` if the script does not
    /// specify it.
    pub edition: Option<u16>,
}

impl Recording {
    /// Returns the files that the script references by size and digest instead of containing them.
    pub fn borrowed_files(&self) -> impl Iterator<Item = &Borrowed> {
        let inputs = self.branches.iter().flat_map(|branch| &branch.inputs);
        inputs.filter_map(|input| match &input.action {
            Action::Borrow(file) => Some(file),
            _ => None,
        })
    }

    /// Attaches `file` as the contents of every input that references a file with the same size and
    /// SHA-256 and has no contents yet. Returns whether there was such an input.
    pub fn supply_file(&mut self, file: &Bytes) -> bool {
        let branches = self.branches.iter_mut();
        let inputs = branches.flat_map(|branch| &mut branch.inputs);
        let accepted = |input: &mut Input| match &mut input.action {
            Action::Borrow(borrowed) => {
                borrowed.content.is_none() && borrowed.attach_content(file).is_ok()
            }
            _ => false,
        };
        // `any` would stop at the first match, but every matching input needs the file.
        inputs.map(accepted).filter(|accepted| *accepted).count() > 0
    }

    /// Returns the recording with the contents of referenced files embedded in it. References whose
    /// contents the user has not supplied are left as they are.
    #[must_use]
    pub fn with_files_inlined(mut self) -> Self {
        for input in self
            .branches
            .iter_mut()
            .flat_map(|branch| &mut branch.inputs)
        {
            if let Action::Borrow(Borrowed {
                path,
                content: Some(bytes),
                ..
            }) = &input.action
            {
                let (path, bytes) = (path.clone(), bytes.clone());
                input.action = Action::File { path, bytes };
            }
        }
        self
    }

    /// Returns whether the recording contains any input from a real program connected to the
    /// simulator.
    fn has_external_requests(&self) -> bool {
        let mut inputs = self.branches.iter().flat_map(|branch| &branch.inputs);
        inputs.any(|input| matches!(input.action, Action::Outside { .. }))
    }

    /// Returns whether the current shell might interpret any command line differently from the
    /// shell of version 1.
    fn has_dialect_dependent_lines(&self) -> bool {
        let mut inputs = self.branches.iter().flat_map(|branch| &branch.inputs);
        inputs.any(|input| match &input.action {
            Action::Submit { line, .. } => !is_same_in_all_dialects(line),
            _ => false,
        })
    }
}

/// Returns whether a command line is simple enough to behave the same in every shell dialect.
fn is_same_in_all_dialects(line: &str) -> bool {
    let first = commands::strip_prompt(line).split_whitespace().next();
    let first = first.unwrap_or_default();
    let known = [
        "", "etcdctl", "etcdutl", "sim", "goreman", "help", "clear", "export",
    ];
    let known = known.contains(&first)
        || first.starts_with('#')
        || ctl::command_names().any(|command| command == first);
    let special_chars = ['$', '{', '(', '`', '*', '?', '[', '&', '|', ';', '~', '\n'];
    known && !line.contains(special_chars) && !is_incomplete_script(line)
}

/// One branch of a recording: a sequence of inputs and an end time.
#[derive(Clone, Debug, PartialEq)]
pub struct Branch {
    pub name: String,
    /// The point at which this branch forks from its parent. `None` for the first branch.
    pub fork: Option<Fork>,
    pub inputs: Vec<Input>,
    /// The time at which the branch ends.
    pub end: ScriptTime,
}

/// The point at which a branch forks from its parent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fork {
    /// The index of the parent branch in `Recording::branches`.
    pub branch: usize,
    /// The position in the parent branch at which the fork happens.
    pub at: BranchPosition,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Playhead {
    /// The index of the selected branch in `Recording::branches`.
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

#[derive(Clone, Debug, PartialEq)]
pub struct Input {
    pub place: ScriptTime,
    /// The user's action. It is never an action that only advances time or moves the playhead.
    pub action: Action,
    /// Whether the input was recorded in script version 4 or earlier, and must behave as it did in
    /// that version.
    pub legacy: bool,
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
    /// The script exceeds the limit on inputs or on virtual time.
    TooLong,
    /// The session rejects the line's action.
    Refused(Refusal),
}

impl fmt::Display for ScriptError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: ", self.line)?;
        match &self.why {
            ScriptErrorKind::Version(version) => write!(
                f,
                "unsupported script version {version}; the latest supported version is {VERSION}"
            ),
            ScriptErrorKind::Unread(message) => f.write_str(message),
            ScriptErrorKind::TooLong => write!(
                f,
                "script too long: the limit is {INPUTS_MAX} inputs and 1,000 simulated years"
            ),
            ScriptErrorKind::Refused(refusal) => write!(f, "{refusal}"),
        }
    }
}

impl std::error::Error for ScriptError {}

impl Recording {
    /// Formats the recording as a script. Inputs since version 5 become inputs of the current version,
    /// and automatic compaction is off. [`SavedSession`] keeps both.
    pub fn to_script(&self, style: Style) -> String {
        let formats = saved::formats_from_legacy_flags(self);
        write::write_script(self, &self.config.clone().into(), &formats, style)
    }

    /// Parses a script into a recording.
    ///
    /// # Errors
    /// Returns an error for the first line that cannot be parsed.
    pub fn parse(text: &str) -> Result<Self, ScriptError> {
        let (read, error) = read::parse_script(text);
        error.map_or(Ok(read.recording), Err)
    }

    /// Returns whether the recording is within the parser's limits on inputs and virtual time.
    fn is_within_limits(&self) -> bool {
        let inputs: usize = self.branches.iter().map(|branch| branch.inputs.len()).sum();
        let mut ends = self.branches.iter().map(|branch| branch.end.time);
        inputs <= INPUTS_MAX && ends.all(|time| time <= TIME_MAX)
    }

    /// Returns the number of commands and injected faults on all branches.
    pub fn command_count(&self) -> usize {
        let inputs = self.branches.iter().flat_map(|branch| &branch.inputs);
        let commands = inputs.filter(|input| {
            matches!(
                input.action,
                Action::Submit { .. } | Action::Run { .. } | Action::Fault(_)
            )
        });
        commands.count()
    }

    /// Returns the virtual time at the playhead.
    pub fn playhead_time(&self) -> Micros {
        let last = self.branches.len().saturating_sub(1);
        let branch = self.looks.map_or(last, |look| look.branch);
        let end = self
            .branches
            .get(branch)
            .map_or(Micros::ZERO, |branch| branch.end.time);
        let point = self.looks.and_then(|look| look.at);
        point.map_or(end, |point| point.place.time)
    }
}

impl Session {
    /// Returns the session as a human-readable script, for use in bug reports.
    pub fn script(&self) -> String {
        match self.save() {
            Some(saved) => saved.to_script(Style::Readable),
            None => "# this session's earliest inputs are no longer stored, so it has no script\n"
                .to_owned(),
        }
    }

    /// Parses a script and replays it into a new session.
    ///
    /// # Errors
    /// Returns an error for the first line that cannot be parsed or applied.
    pub fn from_script(text: &str) -> Result<Self, ScriptError> {
        let mut playback = Playback::new(text)?;
        while !playback.play_next_events(u64::MAX)? {}
        Ok(playback.into_session())
    }
}
