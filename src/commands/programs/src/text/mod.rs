//! The programs that take text as it comes: `cat`, `grep`, `sed`, `cut`, `sort` and their like, as
//! the GNU ones behave in the C locale. Each reads files or standard input, and may stop early.

mod captures;
pub(super) mod column;
pub(super) mod count;
pub(super) mod cut;
pub(super) mod ends;
pub(super) mod fold;
pub(super) mod grep;
mod letters;
pub(super) mod nl;
pub(super) mod paste;
mod pattern;
mod perl;
mod regex;
mod sed;
pub(super) mod sort;
mod syntax;
pub(super) mod tac;
mod whole;

use super::{
    Whole, Work, awk, jq, quoted, reason, shown,
    table::{self, Begin, Body, Program},
};
pub(super) use regex::Regex;
pub use regex::captures;
use units::FileError;

/// A program and what it still has to read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Filter {
    tool: Tool,
    /// Paths, the next one last; `-` is standard input.
    inputs: Vec<Vec<u8>>,
    /// Standard input is being read.
    reads: bool,
    status: u8,
}

/// Bytes of a file without an end that programs get which do not say how many they want.
const ENDLESS_BYTES: usize = 64 * 1024;

/// What each program keeps between two pieces of text.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(private_interfaces, reason = "the table names it, and looks into none")]
pub(super) enum Tool {
    Cat(ends::Cat),
    Grep(Box<grep::Grep>),
    Head(ends::Head),
    Tail(ends::Tail),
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
    /// One that wants all of its input at once: its words, and what has come.
    Whole {
        words: Vec<Vec<u8>>,
        text: Vec<u8>,
    },
}

/// What a program is told of its input. Text comes in whole lines, but for the last of an input.
#[derive(Clone, Copy)]
enum Piece<'a> {
    /// Text of the input of this name follows.
    Begin(&'a [u8]),
    Text(&'a [u8]),
    End,
}

/// How far a program is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stand {
    /// It reads standard input.
    Reads,
    /// It ended with this status.
    Over(u8),
}

/// Whether an extended pattern fits somewhere in a text; the error is grep's.
pub fn matches(pattern: &[u8], text: &[u8]) -> Result<bool, &'static str> {
    let style = pattern::Style {
        extended: true,
        ..pattern::Style::default()
    };
    let pattern = pattern::Pattern::new(&[pattern], style, &mut Vec::new())?;
    Ok(pattern.find(text, 0).is_some())
}

/// Reads a line of words, the program's name first. One that is done already is its status.
pub fn begin(work: &mut Work<'_>, words: &[Vec<u8>]) -> Result<Filter, u8> {
    let Some((name, args)) = words.split_first() else {
        return Err(1);
    };
    let program = table::find(name).ok_or(1)?;
    let mut options = args.iter().take_while(|arg| *arg != b"--");
    if !matches!(program.begin, Begin::Own(_)) && options.any(|option| option == b"--help") {
        let Program { options, says, .. } = program;
        let text = format!("Usage: {} {options}\n{}.\n", shown(name), says[0]);
        work.out.extend_from_slice(text.as_bytes());
        return Err(0);
    }
    let begun = match program.begin {
        Begin::Job => None,
        Begin::Own(body) | Begin::Once(body) => return Err(body(work, args)),
        Begin::Whole(body) => whole(work, body, words)?,
        Begin::Lines(begin) => begin(work, args),
    };
    let (mut tool, mut inputs) = begun.ok_or(program.failure)?;
    // Some programs are done before they read.
    match &mut tool {
        Tool::Awk(awk) if awk.over => {
            awk.end(work);
            return Err(awk.status);
        }
        Tool::Jq(jq) if jq.over => return Err(jq.end(work)),
        _ => {}
    }
    if inputs.is_empty() {
        inputs.push(b"-".to_vec());
    }
    inputs.reverse();
    Ok(Filter {
        tool,
        inputs,
        reads: false,
        status: 0,
    })
}

/// Runs a program that may want all of standard input; if it does, it runs again with that.
fn whole(work: &mut Work<'_>, body: Body, words: &[Vec<u8>]) -> Result<Begun, u8> {
    let (out, err) = (work.out.len(), work.err.len());
    let status = body(work, &words[1..]);
    if !work.waits() {
        return Err(status);
    }
    work.out.truncate(out);
    work.err.truncate(err);
    let words = words.to_vec();
    let text = Vec::new();
    Ok(Some((Tool::Whole { words, text }, Vec::new())))
}

pub(super) fn awk(work: &mut Work<'_>, args: &[Vec<u8>]) -> Begun {
    let (awk, paths) = awk::awk(work, args)?;
    Some((Tool::Awk(Box::new(awk)), paths))
}

pub(super) fn sed(work: &mut Work<'_>, args: &[Vec<u8>]) -> Begun {
    sed::sed(work, args)
}

pub(super) fn jq(work: &mut Work<'_>, args: &[Vec<u8>]) -> Begun {
    let (jq, paths) = jq::jq(work, args)?;
    Some((Tool::Jq(Box::new(jq)), paths))
}

/// What a program begins with: what it does, and the paths to read.
pub(super) type Begun = Option<(Tool, Vec<Vec<u8>>)>;

impl Filter {
    /// Reads files until standard input has its turn, or the end.
    pub fn go_on(&mut self, work: &mut Work<'_>) -> Stand {
        while let Some(path) = self.inputs.pop() {
            if let Tool::Awk(awk) = &mut self.tool
                && awk.takes(&path)
            {
                continue;
            }
            let goes_on = if path == b"-" {
                self.reads = self.take(work, Piece::Begin(&path));
                if self.reads {
                    return Stand::Reads;
                }
                self.take(work, Piece::End)
            } else {
                self.file(work, &path)
            };
            if !goes_on {
                break;
            }
        }
        Stand::Over(self.end(work))
    }

    /// Text on standard input; no status if there may be more.
    pub fn read(&mut self, work: &mut Work<'_>, text: &[u8]) -> Stand {
        if text.is_empty() || self.take(work, Piece::Text(text)) {
            return Stand::Reads;
        }
        self.end_input(work)
    }

    /// Standard input is over.
    pub fn end_input(&mut self, work: &mut Work<'_>) -> Stand {
        self.reads = false;
        if !self.take(work, Piece::End) {
            return Stand::Over(self.end(work));
        }
        self.go_on(work)
    }

    /// Reads a file; false if nothing after it is to be read.
    fn file(&mut self, work: &mut Work<'_>, path: &[u8]) -> bool {
        let read = match path {
            b"/dev/null" => Ok(bytes::Bytes::new()),
            b"/dev/zero" | b"/dev/urandom" => return self.endless(work, path),
            _ => work.files.read(path),
        };
        let bytes = match read {
            Ok(bytes) => bytes,
            Err(error) => return self.fail(work, path, error),
        };
        if self.take(work, Piece::Begin(path)) && !bytes.is_empty() {
            self.take(work, Piece::Text(&bytes));
        }
        self.take(work, Piece::End)
    }

    /// Reads a file without an end: as much as `head` wants, and else a little.
    fn endless(&mut self, work: &mut Work<'_>, path: &[u8]) -> bool {
        let most = match self.tool {
            Tool::Head(_) => units::FILES_BYTES_MAX,
            _ => ENDLESS_BYTES,
        };
        let mut wants = self.take(work, Piece::Begin(path));
        let mut read = 0;
        while wants && read < most {
            let chunk = work.endless(path, 4_096);
            wants = self.take(work, Piece::Text(&chunk));
            read += chunk.len();
        }
        self.take(work, Piece::End)
    }

    /// Says that a file cannot be read, as each program does; false if that ends it.
    fn fail(&mut self, work: &mut Work<'_>, path: &[u8], error: FileError) -> bool {
        let (text, why) = (shown(path), reason(error));
        let folder = error == FileError::IsFolder;
        self.status = 1;
        match &mut self.tool {
            Tool::Cat(_) => work.complain("cat", &format!("{text}: {why}")),
            Tool::Grep(grep) => {
                self.status = 2;
                if !grep.silent {
                    work.complain("grep", &format!("{text}: {why}"));
                }
            }
            Tool::Head(_) | Tool::Tail(_) => {
                let name = if matches!(self.tool, Tool::Head(_)) {
                    "head"
                } else {
                    "tail"
                };
                let text = if folder {
                    self.take(work, Piece::Begin(path));
                    format!("error reading {}: {why}", quoted(path))
                } else {
                    format!("cannot open {} for reading: {why}", quoted(path))
                };
                work.complain(name, &text);
            }
            Tool::Wc(wc) => {
                work.complain("wc", &format!("{text}: {why}"));
                if folder {
                    wc.take(work, Piece::Begin(path));
                    wc.take(work, Piece::End);
                }
            }
            Tool::Sort(sort) => {
                let what = sort.complaint(folder);
                work.complain("sort", &format!("{what}: {text}: {why}"));
                // Nothing is sorted then.
                self.tool = Tool::Cat(ends::Cat::default());
                self.status = 2;
                return false;
            }
            Tool::Uniq(_) if folder => {
                work.complain("uniq", &format!("error reading {}", quoted(path)));
            }
            Tool::Uniq(_) => work.complain("uniq", &format!("{text}: {why}")),
            Tool::Cut(_) => work.complain("cut", &format!("{text}: {why}")),
            Tool::Base64(_) => work.complain("base64", &format!("{text}: {why}")),
            Tool::Sed(_) => {
                self.status = 2;
                work.complain("sed", &format!("can't read {text}: {why}"));
            }
            Tool::Awk(awk) => return awk.fails(work, &text, &why),
            Tool::Jq(jq) => {
                jq.status = 2;
                work.complain("jq", &format!("error: Could not open file {text}: {why}"));
            }
            Tool::Tr(_) | Tool::Tee(_) | Tool::Whole { .. } => {}
        }
        true
    }

    fn take(&mut self, work: &mut Work<'_>, piece: Piece<'_>) -> bool {
        match &mut self.tool {
            Tool::Cat(cat) => cat.take(work, piece),
            Tool::Grep(grep) => grep.take(work, piece),
            Tool::Head(head) => head.take(work, piece),
            Tool::Tail(tail) => tail.take(work, piece),
            Tool::Wc(wc) => wc.take(work, piece),
            Tool::Sort(sort) => sort.take(piece),
            Tool::Uniq(uniq) => uniq.take(work, piece),
            Tool::Cut(cut) => cut.take(work, piece),
            Tool::Tr(tr) => tr.take(work, piece),
            Tool::Base64(base64) => base64.take(work, piece),
            Tool::Tee(tee) => tee.take(work, piece),
            Tool::Sed(sed) => sed.take(work, piece),
            Tool::Awk(awk) => match piece {
                Piece::Begin(path) => awk.begin_file(path),
                Piece::Text(text) => awk.text(work, text),
                Piece::End => awk.end_file(work),
            },
            Tool::Jq(jq) => match piece {
                Piece::Begin(path) => jq.begin(path),
                Piece::Text(text) => jq.take(work, text),
                Piece::End => !jq.over,
            },
            Tool::Whole { text, .. } => {
                if let Piece::Text(more) = piece {
                    text.extend_from_slice(more);
                }
                true
            }
        }
    }

    /// The last words, and the status.
    fn end(&mut self, work: &mut Work<'_>) -> u8 {
        match &mut self.tool {
            Tool::Grep(grep) => return grep.status(self.status),
            Tool::Wc(wc) => wc.total(work),
            Tool::Uniq(uniq) => uniq.end(work),
            Tool::Sed(sed) => {
                sed.end(work);
                self.status = self.status.max(sed.status);
            }
            Tool::Awk(awk) => {
                awk.end(work);
                return awk.status;
            }
            Tool::Jq(jq) => return jq.end(work),
            Tool::Sort(sort) => return sort.end(work),
            Tool::Base64(base64) if base64.failed => return 1,
            Tool::Whole { words, text } => {
                work.whole = Whole::Read(std::mem::take(text).into());
                let program = words.first().and_then(|word| table::find(word));
                let Some(Begin::Whole(body)) = program.map(|program| program.begin) else {
                    return 1;
                };
                return body(work, &words[1..]);
            }
            Tool::Cat(_)
            | Tool::Head(_)
            | Tool::Tail(_)
            | Tool::Cut(_)
            | Tool::Tr(_)
            | Tool::Base64(_)
            | Tool::Tee(_) => {}
        }
        self.status
    }
}
