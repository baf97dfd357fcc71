//! An `awk` interpreter that follows gawk 5.2.
//!
//! It supports rules, records and fields, user-defined functions, arrays, and redirection to files
//! and commands. It does not implement logarithms, trigonometric functions or gawk's exact random
//! number sequence.

mod ast;
mod builtins;
mod compile;
mod compile_expressions;
mod instructions;
mod machine;
mod parse_expressions;
mod parser;
mod patterns;
mod printf;
mod records;
mod streams;
mod string_functions;
#[cfg(test)]
mod tests;
mod value;
mod variables;

use std::sync::Arc;

use bytes::Bytes;

use super::{Work, lossy_text, options};
use instructions::Program;
use machine::{Machine, StopReason};
use records::RecordReader;
use streams::Streams;
use value::{Key, Value};

/// A compiled awk program and its execution state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Awk {
    program: Arc<Program>,
    machine: Machine,
    records: RecordReader,
    streams: Streams,
    stage: AwkStage,
    pub(super) finished: bool,
    pub(super) status: u8,
}

/// The part of an awk program that is currently running.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum AwkStage {
    Begin,
    /// Waiting for the next input record.
    BetweenRecords,
    Record,
    End,
    /// A fatal error occurred, so no more rules run, not even `END`.
    Failed,
}

const USAGE: &str = "Usage: awk [POSIX or GNU style options] -f progfile [--] file ...\n\
                     Usage: awk [POSIX or GNU style options] [--] 'program' file ...\n";

/// Parses awk's arguments, compiles the program and starts its `BEGIN` rules. Returns the
/// interpreter and the remaining operands, or `None` after printing an error about the arguments.
pub(super) fn awk(work: &mut Work<'_>, args: &[Vec<u8>]) -> Option<(Awk, Vec<Vec<u8>>)> {
    // Options end at the program text.
    let is_option =
        |bytes: &&Vec<u8>| bytes.len() > 1 && bytes.starts_with(b"-") && *bytes != b"--";
    let mut index = 0;
    while let Some(option) = args.get(index).filter(is_option) {
        let takes_value = option.len() == 2 && b"Fvf".contains(&option[1]);
        index += 1 + usize::from(takes_value);
    }
    let (option_args, operands) = args.split_at(index.min(args.len()));
    let options = options::parse_options(
        work,
        "awk",
        "F:field-separator v:assign f:file",
        option_args,
    )?;
    let from = usize::from(operands.first().is_some_and(|bytes| bytes == b"--"));
    let mut operands = operands[from..].to_vec();
    let mut sources = Vec::new();
    for path in options.values(b'f') {
        match work.files.read(path) {
            Ok(text) => sources.push(lossy_text(&text)),
            Err(error) => {
                let (path, why) = (lossy_text(path), super::strerror(error));
                let text = format!("fatal: cannot open source file `{path}' for reading: {why}");
                work.print_error("awk", &text);
                return None;
            }
        }
    }
    if sources.is_empty() {
        if operands.is_empty() {
            work.err.extend_from_slice(USAGE.as_bytes());
            return None;
        }
        sources.push(lossy_text(&operands.remove(0)));
    }
    let read = parser::parse_script(&sources.join("\n"));
    let program = match read.and_then(|text| compile::compile(&text)) {
        Ok(program) => program,
        Err(text) => {
            work.print_error("awk", &text);
            // gawk exits with 1 for a syntax error and with 2 for a fatal error.
            let status = if text.contains("fatal") { 2 } else { 1 };
            let mut awk = Awk::new(Program::default());
            (awk.finished, awk.status, awk.stage) = (true, status, AwkStage::Failed);
            return Some((awk, Vec::new()));
        }
    };
    let mut awk = Awk::new(program);
    awk.init_variables(work, &options.given, &operands);
    awk.machine.start_at(awk.program.begin);
    awk.resume(work);
    let only_assignments = operands
        .iter()
        .all(|bytes| parse_assignment(bytes).is_some());
    if only_assignments && !operands.is_empty() {
        operands.push(b"-".to_vec());
    }
    Some((awk, operands))
}

/// Splits a `NAME=VALUE` argument. Returns `None` if the argument is not a variable assignment.
fn parse_assignment(arg: &[u8]) -> Option<(String, &[u8])> {
    let equals = arg.iter().position(|byte| *byte == b'=')?;
    let (name, value) = (&arg[..equals], &arg[equals + 1..]);
    let is_name_char = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
    let is_name = name.iter().all(is_name_char) && !name.first()?.is_ascii_digit();
    is_name.then(|| (lossy_text(name), value))
}

/// Expands the backslash escapes in a command-line value.
fn unescape_argument(value: &[u8]) -> Bytes {
    let (mut text, mut index) = (Vec::new(), 0);
    while let Some(byte) = value.get(index) {
        index += 1;
        if *byte == b'\\' && index < value.len() {
            let (byte, length) = parse_expressions::decode_escape(&value[index..]);
            text.extend(byte);
            index += length;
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
            records: RecordReader::default(),
            streams: Streams::default(),
            stage: AwkStage::Begin,
            finished: false,
            status: 0,
        }
    }

    /// Initializes the built-in variables, and then applies the `-F` and `-v` options.
    fn init_variables(&mut self, work: &Work<'_>, options: &[(u8, &[u8])], operands: &[Vec<u8>]) {
        let defaults = [
            ("FS", " "),
            ("OFS", " "),
            ("ORS", "\n"),
            ("RS", "\n"),
            ("SUBSEP", "\u{1c}"),
            ("CONVFMT", "%.6g"),
            ("OFMT", "%.6g"),
        ];
        for (name, value) in defaults {
            self.set_variable(name, Value::from_text(value));
        }
        for name in ["NR", "FNR", "RSTART", "RLENGTH"] {
            self.set_variable(name, Value::from_count(0));
        }
        self.set_variable("ARGC", Value::from_count(operands.len() + 1));
        let variables = work.environment.iter();
        self.machine.heap[0] = variables
            .map(|(name, value)| {
                let value = Value::StrNum(value.clone().into_bytes().into());
                (Key::from_text(name.clone().into_bytes().into()), value)
            })
            .collect();
        let operands = std::iter::once(b"awk".to_vec()).chain(operands.iter().cloned());
        self.machine.heap[1] = (0..)
            .map(Key::Number)
            .zip(operands.map(|arg| Value::StrNum(arg.into())))
            .collect();
        for (flag, value) in options {
            match flag {
                b'F' => {
                    let text = unescape_argument(value);
                    // `-Ft` means a tab, as in traditional awk.
                    let text = if *text == *b"t" { "\t".into() } else { text };
                    self.set_variable("FS", Value::Text(text));
                }
                b'v' => {
                    if let Some((name, value)) = parse_assignment(value) {
                        self.set_variable(&name, Value::StrNum(unescape_argument(value)));
                    }
                }
                _ => {}
            }
        }
    }

    /// Sets a global variable. Does nothing if the name is neither predefined nor used by the
    /// program.
    fn set_variable(&mut self, name: &str, value: Value) {
        if let Some(index) = self.program.globals.get(name) {
            self.machine.globals[*index] = value;
        }
    }

    /// Applies an operand of the form `NAME=VALUE`. Returns `false` if the operand is not an
    /// assignment.
    pub(super) fn try_apply_assignment_operand(&mut self, arg: &[u8]) -> bool {
        let Some((name, value)) = parse_assignment(arg) else {
            return false;
        };
        self.set_variable(&name, Value::StrNum(unescape_argument(value)));
        true
    }

    /// Reports an unreadable input file as a fatal error. Always returns `false`, which tells the
    /// caller to stop reading.
    pub(super) fn fail_on_unreadable_file(
        &mut self,
        work: &mut Work<'_>,
        path: &str,
        why: &str,
    ) -> bool {
        let text = format!("fatal: cannot open file `{path}' for reading: {why}");
        work.print_error("awk", &text);
        (self.finished, self.status, self.stage) = (true, 2, AwkStage::Failed);
        false
    }

    pub(super) fn begin_file(&mut self, path: &[u8]) -> bool {
        let name = if path == b"-" { &b""[..] } else { path };
        self.machine.globals[machine::FILENAME] = Value::Text(Bytes::copy_from_slice(name));
        self.machine.globals[machine::FNR] = Value::from_count(0);
        self.records.begin_file();
        !self.finished
    }

    /// Processes more input. Returns `false` if the program has finished reading.
    pub(super) fn feed(&mut self, work: &mut Work<'_>, text: &[u8]) -> bool {
        if !self.finished {
            self.records.push_text(text);
            self.resume(work);
        }
        !self.finished
    }

    /// Ends the current input file, treating any remaining text as its last record. Returns `false`
    /// if the program has finished reading.
    pub(super) fn end_file(&mut self, work: &mut Work<'_>) -> bool {
        if !self.finished {
            self.records.end_file();
            self.resume(work);
        }
        !self.finished
    }

    /// Ends the input, runs the `END` rules unless there was a fatal error, and closes all output
    /// streams.
    pub(super) fn finish(&mut self, work: &mut Work<'_>) {
        self.records.input_ended = true;
        if !self.finished {
            self.resume(work);
        }
        if self.stage != AwkStage::Failed {
            (self.stage, self.finished) = (AwkStage::End, false);
            self.machine.start_at(self.program.end);
            self.resume(work);
        }
        self.finished = true;
        self.streams.close_all(work);
        if self.streams.failed {
            self.status = 2;
        }
    }

    /// Runs the program until it needs more input or finishes.
    fn resume(&mut self, work: &mut Work<'_>) {
        let program = Arc::clone(&self.program);
        loop {
            if self.stage == AwkStage::BetweenRecords {
                let Some((record, end)) = self.records.next_record(&self.machine) else {
                    return;
                };
                self.machine.globals[machine::RT] = Value::Text(end);
                self.machine.increment_record_counts();
                self.machine.set_record(record);
                self.machine.start_at(program.main);
                self.stage = AwkStage::Record;
            }
            let flow = self
                .machine
                .run(&program, work, &mut self.records, &mut self.streams);
            match flow {
                Ok(StopReason::NeedsInput) => return,
                Ok(StopReason::Done) => {}
                Ok(StopReason::NextFile) => self.records.skip_file(),
                Ok(StopReason::Exit(status)) => {
                    self.status = status.unwrap_or(self.status);
                    self.finished = true;
                    return;
                }
                Err(text) => {
                    let line = program
                        .lines
                        .get(self.machine.pc.saturating_sub(1))
                        .unwrap_or(&1);
                    let location = self.machine.format_input_location();
                    work.print_error("awk", &format!("cmd. line:{line}: {location}{text}"));
                    (self.finished, self.status, self.stage) = (true, 2, AwkStage::Failed);
                    return;
                }
            }
            if self.stage == AwkStage::End {
                return;
            }
            self.stage = AwkStage::BetweenRecords;
            if !program.reads_input {
                self.finished = true;
                return;
            }
        }
    }
}
