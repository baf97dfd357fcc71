//! The utilities that process a stream of text, such as `cat`, `grep`, `sed`, `cut` and `sort`.
//! They behave like the GNU versions in the C locale. Each reads files or standard input, and may
//! stop before the end of its input.

mod backtrack;
pub(super) mod cat_head_tail;
mod char_set;
pub(super) mod column;
pub(super) mod count;
pub(super) mod cut;
pub(super) mod fold;
pub(super) mod grep;
pub(super) mod nl;
pub(super) mod paste;
mod pattern;
mod perl;
mod regex;
mod sed;
pub(super) mod sort;
mod syntax;
pub(super) mod tac;
mod whole_input;

use super::{
    StdinState, Work, awk, jq, lossy_text, quote_path, strerror,
    table::{self, Program, ProgramFn, RunMode},
};
pub(super) use regex::Regex;
pub use regex::captures;
use units::FileError;

/// A running text utility and the inputs that it has yet to read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Filter {
    program: ProgramState,
    /// The remaining input paths in reverse order, so the next one is last. `-` is standard input.
    inputs: Vec<Vec<u8>>,
    /// Whether the program is currently reading standard input.
    reading_stdin: bool,
    status: u8,
}

/// The number of bytes that programs other than `head` read from an endless device such as
/// `/dev/zero`.
pub(crate) const DEVICE_READ_BYTES_MAX: usize = 64 * 1024;

/// The state that each text utility keeps between chunks of input.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(
    private_interfaces,
    reason = "the program table names this type but never inspects its variants"
)]
pub(super) enum ProgramState {
    Cat(cat_head_tail::Cat),
    Grep(Box<grep::Grep>),
    Head(cat_head_tail::Head),
    Tail(cat_head_tail::Tail),
    Wc(count::Wc),
    Sort(Box<sort::Sort>),
    Uniq(count::Uniq),
    Cut(cut::Cut),
    Tr(Box<cut::Tr>),
    Base64(cut::Base64),
    Tee(cut::Tee),
    Sed(Box<sed::Sed>),
    Awk(Box<awk::Awk>),
    Jq(Box<jq::Jq>),
    /// A program that needs all of its input at once, with its command line and the input received
    /// so far.
    WholeInput {
        words: Vec<Vec<u8>>,
        text: Vec<u8>,
    },
}

/// An input event for a text utility. Text normally arrives in complete lines, except for the last
/// line of an input.
#[derive(Clone, Copy)]
enum InputEvent<'a> {
    /// The start of the input with this path.
    Begin(&'a [u8]),
    Text(&'a [u8]),
    End,
}

/// The state of a `Filter`: waiting for standard input, or finished.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FilterState {
    /// The program is waiting for standard input.
    Reads,
    /// The program has exited with this status.
    Over(u8),
}

/// Returns whether a POSIX extended regex matches anywhere in `text`. If the pattern is invalid,
/// returns grep's error message.
pub fn matches(pattern: &[u8], text: &[u8]) -> Result<bool, &'static str> {
    let style = pattern::PatternOptions {
        extended: true,
        ..pattern::PatternOptions::default()
    };
    let pattern = pattern::Pattern::new(&[pattern], style, &mut Vec::new())?;
    Ok(pattern.find(text, 0).is_some())
}

/// Starts a program. `words` is its command line, beginning with the program name. Returns `Err`
/// with the exit status if the program finishes without waiting for input.
pub fn begin(work: &mut Work<'_>, words: &[Vec<u8>]) -> Result<Filter, u8> {
    let Some((name, args)) = words.split_first() else {
        return Err(1);
    };
    let program = table::find_program(name).ok_or(1)?;
    let mut options = args.iter().take_while(|arg| *arg != b"--");
    if !matches!(program.begin, RunMode::Builtin(_)) && options.any(|option| option == b"--help") {
        let Program {
            options,
            descriptions: says,
            ..
        } = program;
        let text = format!("Usage: {} {options}\n{}.\n", lossy_text(name), says[0]);
        work.out.extend_from_slice(text.as_bytes());
        return Err(0);
    }
    let started = match program.begin {
        RunMode::Job => None,
        RunMode::Builtin(body) | RunMode::Immediate(body) => return Err(body(work, args)),
        RunMode::WholeInput(body) => start_whole_input_program(work, body, words)?,
        RunMode::Streaming(begin) => begin(work, args),
    };
    let (mut state, mut inputs) = started.ok_or(program.failure)?;
    // awk and jq can finish before reading any input, as in `jq -n`.
    match &mut state {
        ProgramState::Awk(awk) if awk.finished => {
            awk.finish(work);
            return Err(awk.status);
        }
        ProgramState::Jq(jq) if jq.finished => return Err(jq.finish(work)),
        _ => {}
    }
    if inputs.is_empty() {
        inputs.push(b"-".to_vec());
    }
    inputs.reverse();
    Ok(Filter {
        program: state,
        inputs,
        reading_stdin: false,
        status: 0,
    })
}

/// Starts a program that may need all of standard input. If the program finishes without needing
/// it, returns `Err` with the exit status. Otherwise discards the output, so that the program can
/// run again once the input is complete.
fn start_whole_input_program(
    work: &mut Work<'_>,
    body: ProgramFn,
    words: &[Vec<u8>],
) -> Result<StartedProgram, u8> {
    let (out, err) = (work.out.len(), work.err.len());
    let status = body(work, &words[1..]);
    if !work.needs_stdin() {
        return Err(status);
    }
    work.out.truncate(out);
    work.err.truncate(err);
    let words = words.to_vec();
    let text = Vec::new();
    Ok(Some((ProgramState::WholeInput { words, text }, Vec::new())))
}

pub(super) fn start_awk(work: &mut Work<'_>, args: &[Vec<u8>]) -> StartedProgram {
    let (awk, paths) = awk::awk(work, args)?;
    Some((ProgramState::Awk(Box::new(awk)), paths))
}

pub(super) fn start_sed(work: &mut Work<'_>, args: &[Vec<u8>]) -> StartedProgram {
    sed::start_sed(work, args)
}

pub(super) fn start_jq(work: &mut Work<'_>, args: &[Vec<u8>]) -> StartedProgram {
    let (jq, paths) = jq::start_jq(work, args)?;
    Some((ProgramState::Jq(Box::new(jq)), paths))
}

/// A started program's state and its input paths, or `None` if it failed to start.
pub(super) type StartedProgram = Option<(ProgramState, Vec<Vec<u8>>)>;

impl Filter {
    /// Processes input files until the program needs standard input or finishes.
    pub fn resume(&mut self, work: &mut Work<'_>) -> FilterState {
        while let Some(path) = self.inputs.pop() {
            if let ProgramState::Awk(awk) = &mut self.program
                && awk.try_apply_assignment_operand(&path)
            {
                continue;
            }
            let should_continue = if path == b"-" {
                self.reading_stdin =
                    self.send_input_event_to_program(work, InputEvent::Begin(&path));
                if self.reading_stdin {
                    return FilterState::Reads;
                }
                self.send_input_event_to_program(work, InputEvent::End)
            } else {
                self.read_file(work, &path)
            };
            if !should_continue {
                break;
            }
        }
        FilterState::Over(self.finish(work))
    }

    /// Passes `text` to the program as standard input, and returns the program's new state.
    pub fn read(&mut self, work: &mut Work<'_>, text: &[u8]) -> FilterState {
        if text.is_empty() || self.send_input_event_to_program(work, InputEvent::Text(text)) {
            return FilterState::Reads;
        }
        self.end_input(work)
    }

    /// Signals the end of standard input, and continues with any remaining input files.
    pub fn end_input(&mut self, work: &mut Work<'_>) -> FilterState {
        self.reading_stdin = false;
        if !self.send_input_event_to_program(work, InputEvent::End) {
            return FilterState::Over(self.finish(work));
        }
        self.resume(work)
    }

    /// Passes a file to the program. Returns `false` if no further inputs should be read.
    fn read_file(&mut self, work: &mut Work<'_>, path: &[u8]) -> bool {
        let read = match path {
            b"/dev/null" => Ok(bytes::Bytes::new()),
            b"/dev/zero" | b"/dev/urandom" => return self.read_endless_device(work, path),
            _ => work.files.read(path),
        };
        let bytes = match read {
            Ok(bytes) => bytes,
            Err(error) => return self.report_read_error(work, path, error),
        };
        if self.send_input_event_to_program(work, InputEvent::Begin(path)) && !bytes.is_empty() {
            self.send_input_event_to_program(work, InputEvent::Text(&bytes));
        }
        self.send_input_event_to_program(work, InputEvent::End)
    }

    /// Passes bytes from `/dev/zero` or `/dev/urandom` to the program, up to the file system's
    /// capacity for `head` and `DEVICE_READ_BYTES_MAX` for other programs. Returns `false` if no
    /// further inputs should be read.
    fn read_endless_device(&mut self, work: &mut Work<'_>, path: &[u8]) -> bool {
        let (limit, reason) = match self.program {
            ProgramState::Head(_) => (units::FILES_BYTES_MAX, crate::Limit::DeviceBytes),
            _ => (DEVICE_READ_BYTES_MAX, crate::Limit::EndlessInput),
        };
        let mut wants_more = self.send_input_event_to_program(work, InputEvent::Begin(path));
        let mut read = 0;
        while wants_more && read < limit {
            let chunk = work.read_device(path, 4_096);
            wants_more = self.send_input_event_to_program(work, InputEvent::Text(&chunk));
            read += chunk.len();
        }
        if wants_more {
            work.reached_limit = Some(reason);
        }
        self.send_input_event_to_program(work, InputEvent::End)
    }

    /// Reports an unreadable file in the program's own wording. Returns `false` if the error is
    /// fatal.
    fn report_read_error(&mut self, work: &mut Work<'_>, path: &[u8], error: FileError) -> bool {
        let (text, cause) = (lossy_text(path), strerror(error));
        let is_directory = error == FileError::IsFolder;
        self.status = 1;
        match &mut self.program {
            ProgramState::Cat(_) => work.print_error("cat", &format!("{text}: {cause}")),
            ProgramState::Grep(grep) => {
                self.status = 2;
                if !grep.suppress_errors {
                    work.print_error("grep", &format!("{text}: {cause}"));
                }
            }
            ProgramState::Head(_) | ProgramState::Tail(_) => {
                let name = if matches!(self.program, ProgramState::Head(_)) {
                    "head"
                } else {
                    "tail"
                };
                let text = if is_directory {
                    self.send_input_event_to_program(work, InputEvent::Begin(path));
                    format!("error reading {}: {cause}", quote_path(path))
                } else {
                    format!("cannot open {} for reading: {cause}", quote_path(path))
                };
                work.print_error(name, &text);
            }
            ProgramState::Wc(wc) => {
                work.print_error("wc", &format!("{text}: {cause}"));
                if is_directory {
                    wc.feed(work, InputEvent::Begin(path));
                    wc.feed(work, InputEvent::End);
                }
            }
            ProgramState::Sort(sort) => {
                let what = sort.read_error_prefix(is_directory);
                work.print_error("sort", &format!("{what}: {text}: {cause}"));
                // `sort` prints nothing after a read error, so drop its buffered lines.
                self.program = ProgramState::Cat(cat_head_tail::Cat::default());
                self.status = 2;
                return false;
            }
            ProgramState::Uniq(_) if is_directory => {
                work.print_error("uniq", &format!("error reading {}", quote_path(path)));
            }
            ProgramState::Uniq(_) => work.print_error("uniq", &format!("{text}: {cause}")),
            ProgramState::Cut(_) => work.print_error("cut", &format!("{text}: {cause}")),
            ProgramState::Base64(_) => work.print_error("base64", &format!("{text}: {cause}")),
            ProgramState::Sed(_) => {
                self.status = 2;
                work.print_error("sed", &format!("can't read {text}: {cause}"));
            }
            ProgramState::Awk(awk) => return awk.fail_on_unreadable_file(work, &text, &cause),
            ProgramState::Jq(jq) => {
                jq.status = 2;
                work.print_error("jq", &format!("error: Could not open file {text}: {cause}"));
            }
            ProgramState::Tr(_) | ProgramState::Tee(_) | ProgramState::WholeInput { .. } => {}
        }
        true
    }

    fn send_input_event_to_program(&mut self, work: &mut Work<'_>, event: InputEvent<'_>) -> bool {
        match &mut self.program {
            ProgramState::Cat(cat) => cat.feed(work, event),
            ProgramState::Grep(grep) => grep.feed(work, event),
            ProgramState::Head(head) => head.feed(work, event),
            ProgramState::Tail(tail) => tail.feed(work, event),
            ProgramState::Wc(wc) => wc.feed(work, event),
            ProgramState::Sort(sort) => sort.feed(event),
            ProgramState::Uniq(uniq) => uniq.feed(work, event),
            ProgramState::Cut(cut) => cut.feed(work, event),
            ProgramState::Tr(tr) => tr.feed(work, event),
            ProgramState::Base64(base64) => base64.feed(work, event),
            ProgramState::Tee(tee) => tee.feed(work, event),
            ProgramState::Sed(sed) => sed.feed(work, event),
            ProgramState::Awk(awk) => match event {
                InputEvent::Begin(path) => awk.begin_file(path),
                InputEvent::Text(text) => awk.feed(work, text),
                InputEvent::End => awk.end_file(work),
            },
            ProgramState::Jq(jq) => match event {
                InputEvent::Begin(path) => jq.begin_file(path),
                InputEvent::Text(text) => jq.feed(work, text),
                InputEvent::End => !jq.finished,
            },
            ProgramState::WholeInput { text, .. } => {
                if let InputEvent::Text(more) = event {
                    text.extend_from_slice(more);
                }
                true
            }
        }
    }

    /// Writes the program's remaining output and returns its exit status.
    fn finish(&mut self, work: &mut Work<'_>) -> u8 {
        match &mut self.program {
            ProgramState::Grep(grep) => return grep.exit_status(self.status),
            ProgramState::Wc(wc) => wc.total(work),
            ProgramState::Uniq(uniq) => self.status = self.status.max(uniq.finish(work)),
            ProgramState::Tee(tee) if tee.failed => return 1,
            ProgramState::Sed(sed) => {
                sed.end(work);
                self.status = self.status.max(sed.status);
            }
            ProgramState::Awk(awk) => {
                awk.finish(work);
                return awk.status;
            }
            ProgramState::Jq(jq) => return jq.finish(work),
            ProgramState::Sort(sort) => return sort.end(work),
            ProgramState::Base64(base64) if base64.failed => return 1,
            ProgramState::WholeInput { words, text } => {
                work.stdin_state = StdinState::Read(std::mem::take(text).into());
                let program = words.first().and_then(|word| table::find_program(word));
                let Some(RunMode::WholeInput(body)) = program.map(|program| program.begin) else {
                    return 1;
                };
                return body(work, &words[1..]);
            }
            ProgramState::Cat(_)
            | ProgramState::Head(_)
            | ProgramState::Tail(_)
            | ProgramState::Cut(_)
            | ProgramState::Tr(_)
            | ProgramState::Base64(_)
            | ProgramState::Tee(_) => {}
        }
        self.status
    }
}
