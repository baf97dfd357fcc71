//! `jq`, the JSON processor, as in Debian's version 1.6.
//!
//! Modules are not supported. Math functions are supported only if their results are the same on
//! every machine.

mod ast;
mod dates;
mod formats;
mod functions;
mod indexing;
mod json;
mod json_parser;
mod library;
mod object;
mod options;
mod parser;
mod run;
mod sorting;
mod strings;
mod terms;
#[cfg(test)]
mod tests;

use super::{Work, lossy_text, numbers::Double};
use ast::Program;
use json::{Json, OutputStyle};
use json_parser::Parser;
use run::{Interpreter, RunContext};

/// A running `jq` process: its parsed filter, options and buffered input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Jq {
    program: Program,
    variables: Vec<(String, Json)>,
    style: OutputStyle,
    /// Whether strings are printed without quotes (`-r`). `-j` sets this too, and also omits the
    /// newlines.
    raw_output: bool,
    join_output: bool,
    /// Whether the filter runs once, with `null` as its input (`-n`).
    null_input: bool,
    /// Whether all input values are collected into one array (`-s`).
    slurp: bool,
    /// Whether input is read as raw strings instead of JSON (`-R`).
    raw_input: bool,
    /// With `--stream`, the `tostream` program that splits each input value into path and leaf
    /// events.
    stream_program: Option<Program>,
    /// Whether the last output value determines the exit status (`-e`).
    status_from_output: bool,
    last_output_truthy: Option<bool>,
    parser: Parser,
    /// With `-R`, the input that has not been turned into a string value yet.
    raw_buffer: Vec<u8>,
    /// Input values that are buffered until the end of input, for `-s` or for the `input` builtin.
    pending_values: Vec<Json>,
    /// The name of the current input file, for error messages and `input_filename`.
    file: String,
    line_count: usize,
    pub(super) finished: bool,
    pub(super) status: u8,
}

/// Parses jq's arguments and compiles the filter. Returns the process and its input paths, or
/// `None` after printing a usage error.
pub(super) fn start_jq(work: &mut Work<'_>, args: &[Vec<u8>]) -> Option<(Jq, Vec<Vec<u8>>)> {
    let options::JqArgs {
        mut jq,
        filter_text: filter,
        paths,
    } = options::parse_args(work, args)?;
    let names = jq.variables.iter().map(|name| name.0.clone()).collect();
    match parser::parse_program(&filter, names) {
        Ok(program) => jq.program = program,
        Err((error, at)) => {
            // If the filter ends unexpectedly, point at its last non-space character.
            let at_end = at == filter.len() && at > 0;
            let last = filter.trim_end().char_indices().next_back();
            let at = last.map_or(
                at,
                |(last_char_at, _)| if at_end { last_char_at } else { at },
            );
            let line_start = filter[..at].rfind('\n').map_or(0, |at| at + 1);
            let line = 1 + filter[..line_start].matches('\n').count();
            let text = filter[line_start..].lines().next().unwrap_or_default();
            let padding = " ".repeat(filter[line_start..at].chars().count());
            let location = format!("at <top-level>, line {line}:\n{text}{padding}");
            work.print_error(
                "jq",
                &format!("error: {error} {location}\njq: 1 compile error"),
            );
            (jq.finished, jq.status) = (true, 3);
        }
    }
    if jq.null_input && !jq.finished && !jq.program.calls_input {
        jq.run_filter(work, Json::Null, Vec::new());
        jq.finished = true;
    }
    Some((jq, paths))
}

impl Jq {
    fn new() -> Self {
        Self {
            program: Program::default(),
            variables: Vec::new(),
            style: OutputStyle {
                indent: 2,
                sort_keys: false,
                ascii_only: false,
            },
            raw_output: false,
            join_output: false,
            null_input: false,
            slurp: false,
            raw_input: false,
            stream_program: None,
            status_from_output: false,
            last_output_truthy: None,
            parser: Parser::default(),
            raw_buffer: Vec::new(),
            pending_values: Vec::new(),
            file: "<unknown>".to_owned(),
            line_count: 0,
            finished: false,
            status: 0,
        }
    }

    /// Starts a new input file. Returns `false` if jq has already finished.
    pub(super) fn begin_file(&mut self, path: &[u8]) -> bool {
        let path = if path == b"-" {
            "<stdin>".to_owned()
        } else {
            lossy_text(path)
        };
        (self.file, self.line_count) = (path, 0);
        !self.finished
    }

    /// Parses more input text and processes each JSON value that is now complete. Returns `false`
    /// if jq has finished.
    pub(super) fn feed(&mut self, work: &mut Work<'_>, text: &[u8]) -> bool {
        for line in text.split_inclusive(|byte| *byte == b'\n') {
            self.line_count += usize::from(line.ends_with(b"\n"));
            if self.raw_input {
                self.raw_buffer.extend_from_slice(line);
                if !self.slurp && line.ends_with(b"\n") {
                    self.raw_buffer.pop();
                    self.finish_raw_line(work);
                }
                continue;
            }
            for byte in line {
                let result = self.parser.feed(*byte);
                self.handle_parse_result(work, result);
                if self.finished {
                    return false;
                }
            }
        }
        !self.finished
    }

    fn finish_raw_line(&mut self, work: &mut Work<'_>) {
        let text = std::mem::take(&mut self.raw_buffer);
        self.process_value(work, Json::string(lossy_text(&text)));
    }

    fn handle_parse_result(&mut self, work: &mut Work<'_>, result: Result<Option<Json>, String>) {
        match result {
            Ok(Some(value)) => self.process_value(work, value),
            Ok(None) => {}
            Err(text) => {
                work.print_error("parse error", &text);
                // Debian's jq 1.6 exits with 4 here, although its manual says 2.
                (self.finished, self.status) = (true, 4);
            }
        }
    }

    fn process_value(&mut self, work: &mut Work<'_>, value: Json) {
        let values = match &self.stream_program {
            Some(program) => {
                let mut context = RunContext::default();
                let mut run = Interpreter::new(program, &[], &mut context, value);
                std::iter::from_fn(|| run.next_output()).flatten().collect()
            }
            None => vec![value],
        };
        for value in values {
            if self.slurp || self.program.calls_input {
                self.pending_values.push(value);
            } else if !self.finished {
                self.run_filter(work, value, Vec::new());
            }
        }
    }

    /// Runs the filter on `value` and prints the results. `inputs` holds the values that jq's
    /// `input` builtin can read. Returns the values of `inputs` that were not read.
    fn run_filter(&mut self, work: &mut Work<'_>, value: Json, inputs: Vec<Json>) -> Vec<Json> {
        let mut context = RunContext {
            inputs: inputs.into(),
            now: Double::from_usize(work.unix.0 as usize)
                .divided_by(Double::from_integer(1_000_000)),
            file: match self.file.as_str() {
                "<unknown>" => Json::Null,
                file => Json::string(file),
            },
            line: self.line_count,
            ..RunContext::default()
        };
        let program = std::mem::take(&mut self.program);
        let names = std::mem::take(&mut self.variables);
        let mut run = Interpreter::new(&program, &names, &mut context, value);
        let mut failure = None;
        while let Some(output) = run.next_output() {
            match output {
                Ok(value) => self.print_value(work, &value),
                Err(error) => {
                    failure = Some(error);
                    break;
                }
            }
        }
        drop(run);
        work.err.extend_from_slice(context.stderr.as_bytes());
        work.reached_limit = work.reached_limit.or(context.reached_limit);
        if let Some(error) = failure {
            let location = match self.file.as_str() {
                "<unknown>" => "<unknown>".to_owned(),
                file => format!("{file}:{}", self.line_count),
            };
            let text = match &error {
                Json::String(text) => format!("error (at {location}): {text}"),
                other => format!(
                    "error (at {location}) (not a string): {}",
                    other.to_compact_json()
                ),
            };
            work.print_error("jq", &text);
            self.status = 5;
        }
        if let Some(status) = context.halt_status {
            (self.finished, self.status, self.status_from_output) = (true, status, false);
        }
        (self.program, self.variables) = (program, names);
        context.inputs.into()
    }

    fn print_value(&mut self, work: &mut Work<'_>, value: &Json) {
        self.last_output_truthy = Some(value.is_truthy());
        let mut text = String::new();
        match value {
            Json::String(string) if self.raw_output => text.push_str(string),
            other => other.write_json(self.style, 0, &mut text),
        }
        if !self.join_output {
            text.push('\n');
        }
        work.out.extend_from_slice(text.as_bytes());
    }

    /// Processes any buffered values at the end of input, and returns the exit status.
    pub(super) fn finish(&mut self, work: &mut Work<'_>) -> u8 {
        if !self.finished {
            if self.raw_input && (self.slurp || !self.raw_buffer.is_empty()) {
                self.finish_raw_line(work);
            } else {
                let result = self.parser.finish();
                self.handle_parse_result(work, result);
            }
        }
        let mut values = std::mem::take(&mut self.pending_values);
        if self.slurp && !self.finished {
            values = match values.pop() {
                Some(text) if self.raw_input => vec![text],
                last => {
                    values.extend(last);
                    vec![Json::array(values)]
                }
            };
        }
        if self.null_input && !self.finished {
            self.run_filter(work, Json::Null, values);
        } else {
            while !self.finished && !values.is_empty() {
                let value = values.remove(0);
                values = self.run_filter(work, value, values);
            }
        }
        match (
            self.status,
            self.status_from_output,
            self.last_output_truthy,
        ) {
            (0, true, None) => 4,
            (0, true, Some(truthy)) => u8::from(!truthy),
            (status, ..) => status,
        }
    }
}
