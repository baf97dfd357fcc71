//! The small programs beside etcdctl, as the GNU ones behave in their plain forms: typed at a
//! prompt, or started by etcdctl itself (`watch -- PROGRAM`, `lock NAME PROGRAM`). They work on the
//! visit's own files. Values in, values out: they must not know etcdctl, nor time; what waits for
//! its input is a job of `shell`.

mod awk;
pub mod calendar;
mod compare;
mod condition;
mod copy;
pub mod date;
mod dump;
mod expr;
mod files;
mod find;
mod folders;
mod format;
mod glob;
mod jq;
mod list;
mod machine;
mod moments;
mod numbers;
mod options;
mod order;
mod paths;
mod plain;
#[cfg(test)]
mod recorded;
mod rights;
mod seq;
mod size;
mod stat;
mod sums;
mod table;
#[cfg(test)]
mod tests;
mod text;
mod version;

use bytes::Bytes;
pub use seq::HOST;
use table::{Begin, PROGRAMS, Program};
pub use text::{Filter, Stand, begin as begin_filter, captures, matches};
use units::{FileError, Files, Micros, Rng, golang::quote};

/// What a program left behind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    pub out: Vec<u8>,
    pub err: Vec<u8>,
    /// Its exit code; 1 if it could not start.
    pub status: i32,
    /// How it ended, in Go's words if badly.
    pub end: Result<(), String>,
    /// Commands that it wants run, in this order.
    pub commands: Vec<Command>,
}

/// A command that a program leaves to whoever runs it, for it takes time or is no program of this
/// room.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Command {
    pub words: Vec<Vec<u8>>,
    /// Bytes of the program's own output that come before what this one prints.
    pub at: usize,
    /// Whether the program's status is 1 if this one fails.
    pub counts: bool,
    /// It is left out if the one before it was, or failed.
    pub follows: bool,
}

impl Outcome {
    /// One that could not start, with Go's reason.
    pub const fn not_begun(reason: String) -> Self {
        Self {
            out: Vec::new(),
            err: Vec::new(),
            status: 1,
            end: Err(reason),
            commands: Vec::new(),
        }
    }
}

/// The input of a program that wants all of it at once.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
enum Whole {
    /// Nobody asked for it.
    #[default]
    Unread,
    /// The program begins anew when it is there.
    Wanted,
    Read(Bytes),
}

/// What a program has at hand.
pub struct Work<'a> {
    files: &'a mut Files,
    environment: &'a [(String, String)],
    /// What it finds on standard input.
    input: &'a [u8],
    /// All of that, for a program that wants it at once.
    whole: Whole,
    /// What the program's words were read by.
    #[cfg(test)]
    options: &'static str,
    /// How large the file is that standard input comes from, if it does.
    pub input_size: Option<usize>,
    /// What the wall clocks show: the time since 1970.
    pub unix: Micros,
    /// What `/dev/urandom` gives.
    pub chance: Rng,
    pub out: Vec<u8>,
    pub err: Vec<u8>,
    commands: Vec<Command>,
}

/// Whom files belong to, and who types.
pub const USER: &str = "etcd";

/// The names of the programs.
pub fn names() -> impl Iterator<Item = &'static str> {
    PROGRAMS.iter().map(|program| program.name)
}

/// The names of the programs that take text from a pipe.
pub fn readers() -> impl Iterator<Item = &'static str> {
    PROGRAMS
        .iter()
        .filter(|program| program.reads())
        .map(|program| program.name)
}

/// The flags in a program's usage line, for completion. `[-ab]` yields `-a` and `-b`.
pub fn flags(name: &str) -> Vec<String> {
    let usage = table::find(name.as_bytes()).map_or("", |program| program.options);
    let mut flags = Vec::new();
    for word in usage.split([' ', '[', ']', '|', '=']) {
        if word.starts_with("--") {
            flags.push(word.to_owned());
        } else if let Some(letters) = word.strip_prefix('-') {
            flags.extend(letters.chars().map(|letter| format!("-{letter}")));
        }
    }
    flags
}

/// Whether a word names one of the programs.
pub fn knows(word: &[u8]) -> bool {
    table::find(word).is_some()
}

/// Whether a word names a program that takes text from a pipe.
pub fn is_filter(word: &[u8]) -> bool {
    table::find(word).is_some_and(Program::reads)
}

/// What a program does, in a few words of English or Chinese; nothing for what is none.
pub fn sentence(name: &str, chinese: bool) -> &'static str {
    table::find(name.as_bytes()).map_or("", |program| program.says[usize::from(chinese)])
}

/// Whether a program is over as soon as it has begun: it waits for nothing, and is no shell.
pub fn is_brief(words: &[Vec<u8>]) -> bool {
    let program = words.first().map_or(&b""[..], Vec::as_slice);
    let begin = table::find(program).map(|program| program.begin);
    program != b"sh" && !matches!(begin, None | Some(Begin::Job))
}

/// The bytes that Linux takes for one word or variable of a new program, the NUL behind it too
/// (`MAX_ARG_STRLEN` in `include/uapi/linux/binfmts.h`).
const STRING_BYTES_MAX: usize = 131_072;

/// Runs a program for another one, with its arguments; its standard input is empty.
pub fn run(files: &mut Files, words: &[Vec<u8>], environment: &[(String, String)]) -> Outcome {
    let program = words.first().map_or(&b""[..], Vec::as_slice);
    match too_long(words, environment).filter(|_| knows(program)) {
        Some(reason) => Outcome::not_begun(reason),
        None => run_with(files, words, environment, &[]),
    }
}

/// Go's words where Linux starts no program with such arguments and variables.
pub fn too_long(words: &[Vec<u8>], environment: &[(String, String)]) -> Option<String> {
    let variables = environment
        .iter()
        .map(|(name, value)| name.len() + 1 + value.len());
    let mut sizes = words.iter().map(Vec::len).chain(variables);
    let path = shown(words.first()?);
    let long = sizes.any(|bytes| bytes >= STRING_BYTES_MAX);
    long.then(|| format!("fork/exec /usr/bin/{path}: argument list too long"))
}

/// Runs a program with its arguments and all of its standard input.
pub fn run_with(
    files: &mut Files,
    words: &[Vec<u8>],
    environment: &[(String, String)],
    input: &[u8],
) -> Outcome {
    let name = words.first().map_or(&b""[..], Vec::as_slice);
    let begin = table::find(name).map(|program| program.begin);
    if matches!(begin, None | Some(Begin::Job)) {
        return Outcome::not_begun(not_started(name));
    }
    let mut work = Work::new(files, environment, input);
    let status = done(&mut work, words);
    Outcome {
        out: work.out,
        err: work.err,
        status: i32::from(status),
        end: match status {
            0 => Ok(()),
            status => Err(format!("exit status {status}")),
        },
        commands: work.commands,
    }
}

/// Runs a program with all of its standard input; its status.
fn done(work: &mut Work<'_>, words: &[Vec<u8>]) -> u8 {
    let mut filter = match begin_filter(work, words) {
        Ok(filter) => filter,
        Err(status) => return status,
    };
    let mut stand = filter.go_on(work);
    loop {
        stand = match stand {
            Stand::Over(status) => return status,
            Stand::Reads => {
                let input = std::mem::take(&mut work.input);
                match filter.read(work, input) {
                    Stand::Reads => filter.end_input(work),
                    over => over,
                }
            }
        };
    }
}

/// Go's words for a program that is not there: a plain name is looked for, a path is not.
pub fn not_started(program: &[u8]) -> String {
    if program.is_empty() || program.contains(&b'/') {
        let path = shown(program);
        return format!("fork/exec {path}: no such file or directory");
    }
    let name = quote(program);
    format!("exec: {name}: executable file not found in $PATH")
}

impl<'a> Work<'a> {
    /// Work on these files.
    pub const fn new(
        files: &'a mut Files,
        environment: &'a [(String, String)],
        input: &'a [u8],
    ) -> Self {
        Self {
            files,
            environment,
            input,
            whole: Whole::Unread,
            #[cfg(test)]
            options: "",
            input_size: None,
            unix: Micros::ZERO,
            chance: Rng::new(0),
            out: Vec::new(),
            err: Vec::new(),
            commands: Vec::new(),
        }
    }
}

impl Work<'_> {
    /// All of standard input: nothing before it is there.
    fn standard(&mut self) -> Bytes {
        if let Whole::Read(text) = &self.whole {
            return text.clone();
        }
        self.whole = Whole::Wanted;
        Bytes::new()
    }

    /// Whether the program asked for standard input, and begins anew with it.
    fn waits(&self) -> bool {
        self.whole == Whole::Wanted
    }

    /// What a file holds, `-` being standard input.
    fn text(&mut self, path: &[u8]) -> Result<Bytes, FileError> {
        match path {
            b"-" | b"/dev/stdin" => Ok(self.standard()),
            _ => self.files.read(path),
        }
    }

    /// The next bytes of a file without an end.
    fn endless(&mut self, path: &[u8], count: usize) -> Vec<u8> {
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

    /// One line on standard error, the program's name in front.
    fn complain(&mut self, program: &str, text: &str) {
        self.err
            .extend_from_slice(format!("{program}: {text}\n").as_bytes());
    }

    /// The same with the line that all of GNU's add to a slip in the arguments.
    fn misused(&mut self, program: &str, text: &str) {
        self.complain(program, text);
        // Diffutils put the name there too.
        let name = if ["cmp", "diff"].contains(&program) {
            format!("{program}: ")
        } else {
            String::new()
        };
        let more = format!("{name}Try '{program} --help' for more information.\n");
        self.err.extend_from_slice(more.as_bytes());
    }
}

/// A path as text.
pub fn shown(path: &[u8]) -> String {
    String::from_utf8_lossy(path).into_owned()
}

/// A path in the quotes that GNU's messages put around one.
fn quoted(path: &[u8]) -> String {
    let text = shown(path);
    if text.contains('\'') {
        format!("\"{text}\"")
    } else {
        format!("'{text}'")
    }
}

/// Linux's word for it, as the C library writes it.
fn reason(error: FileError) -> String {
    let text = error.to_string();
    let mut capital = text[..1].to_ascii_uppercase();
    capital.push_str(&text[1..]);
    capital
}
