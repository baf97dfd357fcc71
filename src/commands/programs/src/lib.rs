//! Simulated Unix tools, such as `grep`, `awk` and `jq`, that match their real (mostly GNU)
//! counterparts in common use.
//!
//! A program is either typed at a shell prompt or started by etcdctl (`watch -- PROGRAM`,
//! `lock NAME PROGRAM`), and works on the session's virtual files. `run` and `run_with_input` run a
//! program to completion and return an `Outcome`. A `Filter` processes input as it arrives. `Work`
//! holds a running program's files, environment and output.
//!
//! Programs only turn input into output. This crate must not depend on etcdctl or on the passage of
//! time. Waiting for input is left to the jobs of the `shell` crate.

mod awk;
mod basic;
pub mod calendar;
mod checksums;
mod compare;
mod condition;
mod copy;
pub mod date;
mod directories;
mod dump;
mod expr;
mod files;
mod find;
mod format;
mod glob;
mod jq;
mod json_tool;
mod limit;
mod ls;
mod numbers;
mod options;
mod order;
mod paths;
mod permissions;
mod real_options;
#[cfg(test)]
mod recorded;
mod seq;
mod size;
mod stat;
mod system_info;
mod table;
#[cfg(test)]
mod tests;
mod text;
mod timestamps;
mod version;

use bytes::Bytes;
pub use json_tool::JSON_TOOL;
pub use limit::Limit;
pub use real_options::explain_missing_option;
pub use seq::HOST;
use table::{PROGRAMS, Program, RunMode};
pub use text::{Filter, FilterState, begin as begin_filter, captures, matches};
use units::{FileError, Files, Micros, Rng, golang::quote};

/// The output and exit status of a finished program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    pub out: Vec<u8>,
    pub err: Vec<u8>,
    /// The exit status, which is 1 if the program could not start.
    pub status: i32,
    /// The result as Go's `os/exec` reports it, such as `Err("exit status 1")`.
    pub end: Result<(), String>,
    /// The commands that the caller must run for the program, in order.
    pub commands: Vec<Command>,
}

/// A command that a program such as `find -exec` asks its caller to run. The program cannot run the
/// command itself if the command takes simulated time or is not implemented in this crate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    pub words: Vec<Vec<u8>>,
    /// The byte offset in the requesting program's stdout at which this command's output is to be
    /// inserted.
    pub at: usize,
    /// Whether a failure of this command sets the exit status of the requesting program, such as
    /// `find`, to 1.
    pub counts: bool,
    /// Whether this command is skipped if the previous one failed or was skipped.
    pub follows: bool,
}

impl Outcome {
    /// Creates the outcome of a program that could not start. `reason` is Go's error message.
    pub const fn start_failure(reason: String) -> Self {
        Self {
            out: Vec::new(),
            err: Vec::new(),
            status: 1,
            end: Err(reason),
            commands: Vec::new(),
        }
    }
}

/// The state of standard input for a program that needs all of its input at once.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
enum StdinState {
    /// The program has not asked for standard input.
    #[default]
    Unread,
    /// The program has asked for standard input, and will be restarted once all of it is available.
    Requested,
    Read(Bytes),
}

/// The context in which a program runs: its files, environment, input, output and clock.
pub struct Work<'a> {
    files: &'a mut Files,
    environment: &'a [(String, String)],
    /// The bytes available on standard input.
    input: &'a [u8],
    /// The state of standard input for a program that needs all of it at once.
    stdin_state: StdinState,
    /// The option table that was used to parse the program's arguments.
    #[cfg(test)]
    options: &'static str,
    /// The size of the file that standard input is redirected from, or `None` if it is not a file.
    pub input_size: Option<usize>,
    /// The wall-clock time since the Unix epoch.
    pub unix: Micros,
    /// The random number generator behind `/dev/urandom`.
    pub chance: Rng,
    pub out: Vec<u8>,
    pub err: Vec<u8>,
    commands: Vec<Command>,
    /// The limit that has changed the program's result, if any.
    pub reached_limit: Option<Limit>,
}

/// The name of the shell's user, who also owns all files.
pub const USER: &str = "etcd";

/// Returns the names of all programs.
pub fn program_names() -> impl Iterator<Item = &'static str> {
    PROGRAMS.iter().map(|program| program.name)
}

/// Returns the names of the programs that read standard input.
pub fn stdin_reading_program_names() -> impl Iterator<Item = &'static str> {
    PROGRAMS
        .iter()
        .filter(|program| program.reads_stdin())
        .map(|program| program.name)
}

/// The flags in a program's usage line, for completion. `[-ab]` yields `-a` and `-b`.
pub fn flags(name: &str) -> Vec<String> {
    let usage = table::find_program(name.as_bytes()).map_or("", |program| program.options);
    let mut flags = Vec::new();
    for token in usage.split([' ', '[', ']', '|', '=']) {
        if token.starts_with("--") {
            flags.push(token.to_owned());
        } else if let Some(short_flags) = token.strip_prefix('-') {
            flags.extend(short_flags.chars().map(|flag| format!("-{flag}")));
        }
    }
    flags
}

/// Whether `name` is one of the programs in this crate.
pub fn is_program(name: &[u8]) -> bool {
    table::find_program(name).is_some()
}

/// Whether `name` is a program that reads standard input.
pub fn is_filter(name: &[u8]) -> bool {
    table::find_program(name).is_some_and(Program::reads_stdin)
}

/// Returns a short description of a program in English or Chinese, or an empty string if the name
/// is unknown.
pub fn short_description(name: &str, chinese: bool) -> &'static str {
    table::find_program(name.as_bytes())
        .map_or("", |program| program.descriptions[usize::from(chinese)])
}

/// Whether `argv` names a known program that finishes without waiting for anything and is not a
/// shell.
pub fn finishes_immediately(argv: &[Vec<u8>]) -> bool {
    let program = argv.first().map_or(&b""[..], Vec::as_slice);
    let begin = table::find_program(program).map(|program| program.begin);
    program != b"sh" && !matches!(begin, None | Some(RunMode::Job))
}

/// Linux's size limit in bytes for one argument or environment variable, including the terminating
/// NUL (`MAX_ARG_STRLEN` in `include/uapi/linux/binfmts.h`).
const STRING_BYTES_MAX: usize = 131_072;

/// Runs a program as the child of another program, with empty standard input.
pub fn run(files: &mut Files, argv: &[Vec<u8>], environment: &[(String, String)]) -> Outcome {
    let program = argv.first().map_or(&b""[..], Vec::as_slice);
    match args_too_long_error(argv, environment).filter(|_| is_program(program)) {
        Some(reason) => Outcome::start_failure(reason),
        None => run_with_input(files, argv, environment, &[]),
    }
}

/// Returns Go's `argument list too long` error if an argument or environment variable exceeds
/// Linux's size limit.
pub fn args_too_long_error(argv: &[Vec<u8>], environment: &[(String, String)]) -> Option<String> {
    let variables = environment
        .iter()
        .map(|(name, value)| name.len() + 1 + value.len());
    let mut sizes = argv.iter().map(Vec::len).chain(variables);
    let path = lossy_text(argv.first()?);
    let is_too_long = sizes.any(|bytes| bytes >= STRING_BYTES_MAX);
    is_too_long.then(|| format!("fork/exec /usr/bin/{path}: argument list too long"))
}

/// Runs a program to completion with `input` as its entire standard input.
pub fn run_with_input(
    files: &mut Files,
    argv: &[Vec<u8>],
    environment: &[(String, String)],
    input: &[u8],
) -> Outcome {
    run_in(&mut Work::new(files, environment, input), argv)
}

/// Like [`run_with_input`], but in a context that the caller has prepared and can inspect afterward.
pub fn run_in(work: &mut Work<'_>, argv: &[Vec<u8>]) -> Outcome {
    let name = argv.first().map_or(&b""[..], Vec::as_slice);
    let begin = table::find_program(name).map(|program| program.begin);
    if matches!(begin, None | Some(RunMode::Job)) {
        return Outcome::start_failure(not_found_error(name));
    }
    let status = run_to_completion(work, argv);
    Outcome {
        out: std::mem::take(&mut work.out),
        err: std::mem::take(&mut work.err),
        status: i32::from(status),
        end: match status {
            0 => Ok(()),
            status => Err(format!("exit status {status}")),
        },
        commands: std::mem::take(&mut work.commands),
    }
}

/// Runs a program on all of the standard input in `work`, and returns its exit status.
fn run_to_completion(work: &mut Work<'_>, argv: &[Vec<u8>]) -> u8 {
    let mut filter = match begin_filter(work, argv) {
        Ok(filter) => filter,
        Err(status) => return status,
    };
    let mut state = filter.resume(work);
    loop {
        state = match state {
            FilterState::Over(status) => return status,
            FilterState::Reads => {
                let input = std::mem::take(&mut work.input);
                match filter.read(work, input) {
                    FilterState::Reads => filter.end_input(work),
                    finished => finished,
                }
            }
        };
    }
}

/// Returns Go's error message for a program that doesn't exist. The message depends on whether
/// `program` is a path or a name to look up in `$PATH`.
pub fn not_found_error(program: &[u8]) -> String {
    if program.is_empty() || program.contains(&b'/') {
        let path = lossy_text(program);
        return format!("fork/exec {path}: no such file or directory");
    }
    let name = quote(program);
    format!("exec: {name}: executable file not found in $PATH")
}

impl<'a> Work<'a> {
    /// Creates a context with the given files, environment and standard input, and no output yet.
    pub const fn new(
        files: &'a mut Files,
        environment: &'a [(String, String)],
        input: &'a [u8],
    ) -> Self {
        Self {
            files,
            environment,
            input,
            stdin_state: StdinState::Unread,
            #[cfg(test)]
            options: "",
            input_size: None,
            unix: Micros::ZERO,
            chance: Rng::new(0),
            out: Vec::new(),
            err: Vec::new(),
            commands: Vec::new(),
            reached_limit: None,
        }
    }
}

impl Work<'_> {
    /// Returns all of standard input. If it isn't available yet, returns no bytes and marks the
    /// program to be restarted once it is.
    fn read_stdin(&mut self) -> Bytes {
        if let StdinState::Read(text) = &self.stdin_state {
            return text.clone();
        }
        self.stdin_state = StdinState::Requested;
        Bytes::new()
    }

    /// Returns `limit` bytes of `input` after the first `skip`, or as many as there are. If there are
    /// enough, it does not matter that an endless input was cut off.
    fn take_bytes<'b>(&mut self, input: &'b [u8], skip: usize, limit: usize) -> &'b [u8] {
        let rest = input.get(skip..).unwrap_or_default();
        if limit <= rest.len() {
            self.reached_limit
                .take_if(|limit| limit.only_shortens_output());
        }
        &rest[..limit.min(rest.len())]
    }

    /// Whether the program has asked for standard input and must be restarted once it is available.
    fn needs_stdin(&self) -> bool {
        self.stdin_state == StdinState::Requested
    }

    /// Reads a file, or standard input if `path` is `-` or `/dev/stdin`.
    fn read_file(&mut self, path: &[u8]) -> Result<Bytes, FileError> {
        match path {
            b"-" | b"/dev/stdin" => Ok(self.read_stdin()),
            _ => self.files.read(path),
        }
    }

    /// Like [`Self::read_file`], but also reads the start of an endless device.
    fn read_file_or_device(&mut self, path: &[u8]) -> Result<Bytes, FileError> {
        if !matches!(path, b"/dev/zero" | b"/dev/urandom") {
            return self.read_file(path);
        }
        self.reached_limit = Some(Limit::EndlessInput);
        Ok(self.read_device(path, text::DEVICE_READ_BYTES_MAX).into())
    }

    /// Reads `count` bytes from a device: random bytes from `/dev/urandom`, and zeros from any
    /// other.
    fn read_device(&mut self, path: &[u8], count: usize) -> Vec<u8> {
        if path != b"/dev/urandom" {
            return vec![0; count];
        }
        let mut bytes = Vec::with_capacity(count + 8);
        while bytes.len() < count {
            bytes.extend(self.chance.next_u64().to_le_bytes());
        }
        bytes.truncate(count);
        bytes
    }

    /// Prints `program: text` as a line on standard error.
    fn print_error(&mut self, program: &str, text: &str) {
        let explained = explain_missing_option(program, text);
        let text = explained.as_deref().unwrap_or(text);
        self.err
            .extend_from_slice(format!("{program}: {text}\n").as_bytes());
    }

    /// Prints an error about invalid arguments, followed by GNU's hint to try `--help`.
    fn print_usage_error(&mut self, program: &str, text: &str) {
        self.print_error(program, text);
        // Diffutils also prefixes the hint with the program name.
        let name = if ["cmp", "diff"].contains(&program) {
            format!("{program}: ")
        } else {
            String::new()
        };
        let hint = format!("{name}Try '{program} --help' for more information.\n");
        self.err.extend_from_slice(hint.as_bytes());
    }
}

/// Converts a path or other bytes to a string, replacing invalid UTF-8.
pub fn lossy_text(path: &[u8]) -> String {
    String::from_utf8_lossy(path).into_owned()
}

/// Quotes a path as GNU's error messages do.
fn quote_path(path: &[u8]) -> String {
    let text = lossy_text(path);
    if text.contains('\'') {
        format!("\"{text}\"")
    } else {
        format!("'{text}'")
    }
}

/// Returns the C library's message for a file error, such as `No such file or directory`.
fn strerror(error: FileError) -> String {
    let text = error.to_string();
    let mut capital = text[..1].to_ascii_uppercase();
    capital.push_str(&text[1..]);
    capital
}
