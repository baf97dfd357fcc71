//! `awk` as gawk 5.2 has it: rules over records and their fields, functions of one's own, arrays,
//! other files and commands. Logarithms, sines and gawk's own chance are not here.

mod builtins;
mod compile;
mod expressions;
mod instructions;
mod machine;
mod patterns;
mod places;
mod printf;
mod read;
mod read_expressions;
mod records;
mod streams;
#[cfg(test)]
mod tests;
mod texts;
mod tree;
mod value;

use std::sync::Arc;

use bytes::Bytes;

use super::{Work, options, shown};
use instructions::Program;
use machine::{Flow, Machine};
use records::Records;
use streams::Streams;
use value::{Key, Value};

/// A program, and how far it is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Awk {
    program: Arc<Program>,
    machine: Machine,
    records: Records,
    streams: Streams,
    stage: AwkStage,
    pub(super) over: bool,
    pub(super) status: u8,
}

/// What is being done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum AwkStage {
    Begin,
    /// Between two records.
    Rests,
    Record,
    End,
    /// Something went wrong: nothing more is done.
    Failed,
}

const USAGE: &str = "Usage: awk [POSIX or GNU style options] -f progfile [--] file ...\n\
                     Usage: awk [POSIX or GNU style options] [--] 'program' file ...\n";

/// Reads the words of a line: the program, and the files.
pub(super) fn awk(work: &mut Work<'_>, args: &[Vec<u8>]) -> Option<(Awk, Vec<Vec<u8>>)> {
    // Options end where the program begins.
    let is_option =
        |bytes: &&Vec<u8>| bytes.len() > 1 && bytes.starts_with(b"-") && *bytes != b"--";
    let mut at = 0;
    while let Some(option) = args.get(at).filter(is_option) {
        let takes = option.len() == 2 && b"Fvf".contains(&option[1]);
        at += 1 + usize::from(takes);
    }
    let (before, behind) = args.split_at(at.min(args.len()));
    let options = options::read(work, "awk", "F:field-separator v:assign f:file", before)?;
    let from = usize::from(behind.first().is_some_and(|bytes| bytes == b"--"));
    let mut behind = behind[from..].to_vec();
    let mut texts = Vec::new();
    for path in options.values(b'f') {
        match work.files.read(path) {
            Ok(text) => texts.push(shown(&text)),
            Err(error) => {
                let (path, why) = (shown(path), super::reason(error));
                let text = format!("fatal: cannot open source file `{path}' for reading: {why}");
                work.complain("awk", &text);
                return None;
            }
        }
    }
    if texts.is_empty() {
        if behind.is_empty() {
            work.err.extend_from_slice(USAGE.as_bytes());
            return None;
        }
        texts.push(shown(&behind.remove(0)));
    }
    let read = read::read(&texts.join("\n"));
    let program = match read.and_then(|text| compile::compile(&text)) {
        Ok(program) => program,
        Err(text) => {
            work.complain("awk", &text);
            // So says gawk of what cannot be read; 2 is for what goes wrong later.
            let status = if text.contains("fatal") { 2 } else { 1 };
            let mut awk = Awk::new(Program::default());
            (awk.over, awk.status, awk.stage) = (true, status, AwkStage::Failed);
            return Some((awk, Vec::new()));
        }
    };
    let mut awk = Awk::new(program);
    awk.settings(work, &options.given, &behind);
    awk.machine.begin(awk.program.begin);
    awk.go_on(work);
    let only_settings = behind.iter().all(|bytes| assignment(bytes).is_some());
    if only_settings && !behind.is_empty() {
        behind.push(b"-".to_vec());
    }
    Some((awk, behind))
}

/// `NAME=VALUE` among the files.
fn assignment(word: &[u8]) -> Option<(String, &[u8])> {
    let sign = word.iter().position(|byte| *byte == b'=')?;
    let (name, value) = (&word[..sign], &word[sign + 1..]);
    let letter = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
    let is_name = name.iter().all(letter) && !name.first()?.is_ascii_digit();
    is_name.then(|| (shown(name), value))
}

/// A text of the command line, its backslashes read.
fn unescaped(value: &[u8]) -> Bytes {
    let (mut text, mut at) = (Vec::new(), 0);
    while let Some(byte) = value.get(at) {
        at += 1;
        if *byte == b'\\' && at < value.len() {
            let (byte, length) = read_expressions::escaped(&value[at..]);
            text.extend(byte);
            at += length;
        } else {
            text.push(*byte);
        }
    }
    text.into()
}

impl Awk {
    fn new(program: Program) -> Self {
        Self {
            machine: Machine::new(&program),
            program: Arc::new(program),
            records: Records::default(),
            streams: Streams::default(),
            stage: AwkStage::Begin,
            over: false,
            status: 0,
        }
    }

    /// Variables that it begins with: its own, `-F` and `-v`.
    fn settings(&mut self, work: &Work<'_>, given: &[(u8, &[u8])], words: &[Vec<u8>]) {
        let known = [
            ("FS", " "),
            ("OFS", " "),
            ("ORS", "\n"),
            ("RS", "\n"),
            ("SUBSEP", "\u{1c}"),
            ("CONVFMT", "%.6g"),
            ("OFMT", "%.6g"),
        ];
        for (name, value) in known {
            self.set(name, Value::text_of(value));
        }
        for name in ["NR", "FNR", "RSTART", "RLENGTH"] {
            self.set(name, Value::count(0));
        }
        self.set("ARGC", Value::count(words.len() + 1));
        let variables = work.environment.iter();
        self.machine.heap[0] = variables
            .map(|(name, value)| {
                let value = Value::Read(value.clone().into_bytes().into());
                (Key::of(name.clone().into_bytes().into()), value)
            })
            .collect();
        let words = std::iter::once(b"awk".to_vec()).chain(words.iter().cloned());
        self.machine.heap[1] = (0..)
            .map(Key::Number)
            .zip(words.map(|word| Value::Read(word.into())))
            .collect();
        for (letter, value) in given {
            match letter {
                b'F' => {
                    let text = unescaped(value);
                    // `-Ft` is a tab, says POSIX.
                    let text = if *text == *b"t" { "\t".into() } else { text };
                    self.set("FS", Value::Text(text));
                }
                b'v' => {
                    if let Some((name, value)) = assignment(value) {
                        self.set(&name, Value::Read(unescaped(value)));
                    }
                }
                _ => {}
            }
        }
    }

    /// Sets a variable, if the program has it.
    fn set(&mut self, name: &str, value: Value) {
        if let Some(place) = self.program.values.get(name) {
            self.machine.values[*place] = value;
        }
    }

    /// Takes a word among the files that sets a variable.
    pub(super) fn takes(&mut self, word: &[u8]) -> bool {
        let Some((name, value)) = assignment(word) else {
            return false;
        };
        self.set(&name, Value::Read(unescaped(value)));
        true
    }

    /// A file that cannot be read ends it.
    pub(super) fn fails(&mut self, work: &mut Work<'_>, path: &str, why: &str) -> bool {
        let text = format!("fatal: cannot open file `{path}' for reading: {why}");
        work.complain("awk", &text);
        (self.over, self.status, self.stage) = (true, 2, AwkStage::Failed);
        false
    }

    pub(super) fn begin_file(&mut self, path: &[u8]) -> bool {
        let name = if path == b"-" { &b""[..] } else { path };
        self.machine.values[machine::FILENAME] = Value::Text(Bytes::copy_from_slice(name));
        self.machine.values[machine::FNR] = Value::count(0);
        self.records.begin_file();
        !self.over
    }

    /// More text; false if it reads no more.
    pub(super) fn text(&mut self, work: &mut Work<'_>, text: &[u8]) -> bool {
        if !self.over {
            self.records.add(text);
            self.go_on(work);
        }
        !self.over
    }

    /// A file is over: what is left of it is a record too.
    pub(super) fn end_file(&mut self, work: &mut Work<'_>) -> bool {
        if !self.over {
            self.records.end_file();
            self.go_on(work);
        }
        !self.over
    }

    /// Nothing more comes.
    pub(super) fn end(&mut self, work: &mut Work<'_>) {
        self.records.closed = true;
        if !self.over {
            self.go_on(work);
        }
        if self.stage != AwkStage::Failed {
            (self.stage, self.over) = (AwkStage::End, false);
            self.machine.begin(self.program.end);
            self.go_on(work);
        }
        self.over = true;
        self.streams.close_all(work);
    }

    /// Works until more text is needed.
    fn go_on(&mut self, work: &mut Work<'_>) {
        let program = Arc::clone(&self.program);
        loop {
            if self.stage == AwkStage::Rests {
                let Some((record, end)) = self.records.next(&self.machine) else {
                    return;
                };
                self.machine.values[machine::RT] = Value::Text(end);
                self.machine.count_record();
                self.machine.set_record(record);
                self.machine.begin(program.main);
                self.stage = AwkStage::Record;
            }
            let flow = self
                .machine
                .run(&program, work, &mut self.records, &mut self.streams);
            match flow {
                Ok(Flow::Waits) => return,
                Ok(Flow::Done) => {}
                Ok(Flow::NextFile) => self.records.skip(),
                Ok(Flow::Exit(status)) => {
                    self.status = status.unwrap_or(self.status);
                    self.over = true;
                    return;
                }
                Err(text) => {
                    let line = program
                        .lines
                        .get(self.machine.at.saturating_sub(1))
                        .unwrap_or(&1);
                    let place = self.machine.place_in_input();
                    work.complain("awk", &format!("cmd. line:{line}: {place}{text}"));
                    (self.over, self.status, self.stage) = (true, 2, AwkStage::Failed);
                    return;
                }
            }
            if self.stage == AwkStage::End {
                return;
            }
            self.stage = AwkStage::Rests;
            if !program.reads {
                self.over = true;
                return;
            }
        }
    }
}
