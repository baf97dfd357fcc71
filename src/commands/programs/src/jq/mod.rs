//! `jq`: filters over JSON, as Debian's 1.6 has them. It has no modules, and of the functions that
//! count those alone whose results are the same on every machine.

mod dates;
mod forms;
mod functions;
mod json;
mod library;
mod object;
mod options;
mod parse;
mod parts;
mod read;
mod run;
mod sorts;
mod strings;
mod terms;
#[cfg(test)]
mod tests;
mod tree;

use super::{Work, numbers::Double, shown};
use json::{Json, Style};
use parse::Parser;
use run::{Outside, Run};
use tree::Program;

/// A filter, and what has come of its input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Jq {
    program: Program,
    names: Vec<(String, Json)>,
    style: Style,
    /// `-r`: texts without their quotes; `-j`: without newlines too.
    raw: bool,
    joins: bool,
    /// `-n`: it runs once, on nothing.
    nothing: bool,
    /// `-s`: all values as one list.
    slurps: bool,
    /// `-R`: lines are texts.
    lines: bool,
    /// `--stream`: each value comes as its parts.
    streams: Option<Program>,
    /// `-e`: the last value is the status.
    tells: bool,
    last: Option<bool>,
    parser: Parser,
    /// Lines that are texts, as far as they have come.
    text: Vec<u8>,
    /// Values that wait: for the last one, or for `input`.
    values: Vec<Json>,
    /// What is being read, and how many lines of it.
    file: String,
    line: usize,
    pub(super) over: bool,
    pub(super) status: u8,
}

/// Reads the words of a line: the filter, and the files.
pub(super) fn jq(work: &mut Work<'_>, args: &[Vec<u8>]) -> Option<(Jq, Vec<Vec<u8>>)> {
    let options::Given {
        mut jq,
        filter,
        paths,
    } = options::read(work, args)?;
    let names = jq.names.iter().map(|name| name.0.clone()).collect();
    match read::read(&filter, names) {
        Ok(program) => jq.program = program,
        Err((why, at)) => {
            // The end is the last sign that was read.
            let ends = at == filter.len() && at > 0;
            let last = filter.trim_end().char_indices().next_back();
            let at = last.map_or(at, |(sign, _)| if ends { sign } else { at });
            let begun = filter[..at].rfind('\n').map_or(0, |at| at + 1);
            let line = 1 + filter[..begun].matches('\n').count();
            let text = filter[begun..].lines().next().unwrap_or_default();
            let blanks = " ".repeat(filter[begun..at].chars().count());
            let place = format!("at <top-level>, line {line}:\n{text}{blanks}");
            work.complain("jq", &format!("error: {why} {place}\njq: 1 compile error"));
            (jq.over, jq.status) = (true, 3);
        }
    }
    if jq.nothing && !jq.over && !jq.program.reads {
        jq.one(work, Json::Null, Vec::new());
        jq.over = true;
    }
    Some((jq, paths))
}

impl Jq {
    fn new() -> Self {
        Self {
            program: Program::default(),
            names: Vec::new(),
            style: Style {
                indent: 2,
                sorts: false,
                ascii: false,
            },
            raw: false,
            joins: false,
            nothing: false,
            slurps: false,
            lines: false,
            streams: None,
            tells: false,
            last: None,
            parser: Parser::default(),
            text: Vec::new(),
            values: Vec::new(),
            file: "<unknown>".to_owned(),
            line: 0,
            over: false,
            status: 0,
        }
    }

    /// Text of this file follows.
    pub(super) fn begin(&mut self, path: &[u8]) -> bool {
        let path = if path == b"-" {
            "<stdin>".to_owned()
        } else {
            shown(path)
        };
        (self.file, self.line) = (path, 0);
        !self.over
    }

    /// More text: each value that is whole has its turn.
    pub(super) fn take(&mut self, work: &mut Work<'_>, text: &[u8]) -> bool {
        for line in text.split_inclusive(|byte| *byte == b'\n') {
            self.line += usize::from(line.ends_with(b"\n"));
            if self.lines {
                self.text.extend_from_slice(line);
                if !self.slurps && line.ends_with(b"\n") {
                    self.text.pop();
                    self.line_ends(work);
                }
                continue;
            }
            for byte in line {
                let done = self.parser.take(*byte);
                self.parsed(work, done);
                if self.over {
                    return false;
                }
            }
        }
        !self.over
    }

    fn line_ends(&mut self, work: &mut Work<'_>) {
        let text = std::mem::take(&mut self.text);
        self.value(work, Json::text(shown(&text)));
    }

    fn parsed(&mut self, work: &mut Work<'_>, done: Result<Option<Json>, String>) {
        match done {
            Ok(Some(value)) => self.value(work, value),
            Ok(None) => {}
            Err(text) => {
                work.complain("parse error", &text);
                // So says Debian's 1.6; its manual has a 2.
                (self.over, self.status) = (true, 4);
            }
        }
    }

    fn value(&mut self, work: &mut Work<'_>, value: Json) {
        let values = match &self.streams {
            Some(program) => {
                let mut outside = Outside::default();
                let mut run = Run::new(program, &[], &mut outside, value);
                std::iter::from_fn(|| run.one()).flatten().collect()
            }
            None => vec![value],
        };
        for value in values {
            if self.slurps || self.program.reads {
                self.values.push(value);
            } else if !self.over {
                self.one(work, value, Vec::new());
            }
        }
    }

    /// Runs the filter on a value; the rest of what it leaves of the others.
    fn one(&mut self, work: &mut Work<'_>, value: Json, inputs: Vec<Json>) -> Vec<Json> {
        let mut outside = Outside {
            inputs: inputs.into(),
            now: Double::count(work.unix.0 as usize).over(Double::whole(1_000_000)),
            file: match self.file.as_str() {
                "<unknown>" => Json::Null,
                file => Json::text(file),
            },
            line: self.line,
            ..Outside::default()
        };
        let program = std::mem::take(&mut self.program);
        let names = std::mem::take(&mut self.names);
        let mut run = Run::new(&program, &names, &mut outside, value);
        let mut wrong = None;
        while let Some(found) = run.one() {
            match found {
                Ok(value) => self.print(work, &value),
                Err(why) => {
                    wrong = Some(why);
                    break;
                }
            }
        }
        drop(run);
        work.err.extend_from_slice(outside.said.as_bytes());
        if let Some(why) = wrong {
            let place = match self.file.as_str() {
                "<unknown>" => "<unknown>".to_owned(),
                file => format!("{file}:{}", self.line),
            };
            let text = match &why {
                Json::String(text) => format!("error (at {place}): {text}"),
                other => format!("error (at {place}) (not a string): {}", other.line()),
            };
            work.complain("jq", &text);
            self.status = 5;
        }
        if let Some(status) = outside.halted {
            (self.over, self.status, self.tells) = (true, status, false);
        }
        (self.program, self.names) = (program, names);
        outside.inputs.into()
    }

    fn print(&mut self, work: &mut Work<'_>, value: &Json) {
        self.last = Some(value.holds());
        let mut text = String::new();
        match value {
            Json::String(own) if self.raw => text.push_str(own),
            other => other.write(self.style, 0, &mut text),
        }
        if !self.joins {
            text.push('\n');
        }
        work.out.extend_from_slice(text.as_bytes());
    }

    /// Nothing more comes; the status.
    pub(super) fn end(&mut self, work: &mut Work<'_>) -> u8 {
        if !self.over {
            if self.lines && (self.slurps || !self.text.is_empty()) {
                self.line_ends(work);
            } else {
                let done = self.parser.end();
                self.parsed(work, done);
            }
        }
        let mut values = std::mem::take(&mut self.values);
        if self.slurps && !self.over {
            values = match values.pop() {
                Some(text) if self.lines => vec![text],
                last => {
                    values.extend(last);
                    vec![Json::list(values)]
                }
            };
        }
        if self.nothing && !self.over {
            self.one(work, Json::Null, values);
        } else {
            while !self.over && !values.is_empty() {
                let value = values.remove(0);
                values = self.one(work, value, values);
            }
        }
        match (self.status, self.tells, self.last) {
            (0, true, None) => 4,
            (0, true, Some(holds)) => u8::from(!holds),
            (status, ..) => status,
        }
    }
}
