//! The files and commands that an awk program reads and writes through `getline`, redirection and
//! `system`.

use std::collections::BTreeMap;

use bytes::Bytes;

use super::{
    ast::Redirection,
    machine::{AwkResult, Machine},
    records::RecordReader,
    value::Value,
};
use crate::{Work, numbers::Double};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Streams {
    /// The open output streams, keyed by file name or command line. Each value is
    /// `(is_command, text written so far)`.
    outputs: BTreeMap<Bytes, (bool, Vec<u8>)>,
    read: BTreeMap<Bytes, RecordReader>,
    /// Whether a file could not be written.
    pub(super) failed: bool,
}

/// Splits a shell pipeline into its commands, each a list of arguments. Returns `None` if it uses
/// shell syntax other than quoting and `|`.
fn parse_pipeline(command_line: &[u8]) -> Option<Vec<Vec<Vec<u8>>>> {
    let mut pipeline = vec![Vec::new()];
    let (mut arg, mut quote, mut in_arg) = (Vec::new(), None, false);
    let mut bytes = command_line.iter().copied();
    while let Some(byte) = bytes.next() {
        let ends_arg = quote.is_none() && b" \t\n|".contains(&byte);
        match byte {
            _ if ends_arg => {
                if std::mem::take(&mut in_arg) {
                    pipeline.last_mut()?.push(std::mem::take(&mut arg));
                }
                if byte == b'|' {
                    pipeline.push(Vec::new());
                }
                continue;
            }
            b'\'' | b'"' if quote.is_none() => quote = Some(byte),
            _ if quote == Some(byte) => quote = None,
            b'\\' if quote != Some(b'\'') => arg.push(bytes.next()?),
            // Expansions, command lists, redirections and subshells are not supported.
            b'$' | b'`' | b';' | b'&' | b'<' | b'>' | b'(' if quote != Some(b'\'') => return None,
            _ => arg.push(byte),
        }
        in_arg = true;
    }
    if in_arg {
        pipeline.last_mut()?.push(arg);
    }
    Some(pipeline)
}

/// Runs a shell pipeline with `input` as its standard input. Returns its output and exit status.
fn run_pipeline(work: &mut Work<'_>, command_line: &[u8], input: Vec<u8>) -> (Vec<u8>, i32) {
    let (mut text, mut status) = (input, 0);
    let Some(pipeline) = parse_pipeline(command_line) else {
        let text = "only simple commands and pipes are supported inside awk";
        work.print_error(
            "sh",
            &format!("1: {}: {text}", crate::lossy_text(command_line)),
        );
        return (Vec::new(), 2);
    };
    for argv in pipeline {
        let program = argv.first().cloned().unwrap_or_default();
        if program == b"date" {
            text = crate::date::date(&argv[1..], work.unix).out;
            continue;
        }
        if !crate::is_program(&program) {
            work.print_error(
                "sh",
                &format!("1: {}: not found", crate::lossy_text(&program)),
            );
            return (Vec::new(), 127);
        }
        let mut child = crate::Work::new(work.files, work.environment, &text);
        let outcome = crate::run_in(&mut child, &argv);
        work.err.extend(outcome.err);
        (text, status) = (outcome.out, outcome.status);
    }
    (text, status)
}

impl Streams {
    pub(super) fn write(
        &mut self,
        work: &mut Work<'_>,
        to: Redirection,
        name: &Bytes,
        text: &[u8],
    ) -> AwkResult<()> {
        match &**name {
            b"/dev/stdout" | b"-" if to != Redirection::Command => work.out.extend_from_slice(text),
            b"/dev/stderr" if to != Redirection::Command => work.err.extend_from_slice(text),
            b"/dev/null" => {}
            b"cat 1>&2" | b"cat >&2" => work.err.extend_from_slice(text),
            _ => {
                if !self.outputs.contains_key(name) {
                    let existing = match to {
                        Redirection::Append => work.files.read(name).map(|bytes| bytes.to_vec()),
                        _ => Ok(Vec::new()),
                    };
                    if to != Redirection::Command {
                        let initial = existing.clone().unwrap_or_default();
                        work.files.write(name, initial).map_err(|error| {
                            let (name, why) = (crate::lossy_text(name), crate::strerror(error));
                            format!("fatal: cannot redirect to `{name}': {why}")
                        })?;
                    }
                    let initial = (to == Redirection::Command, existing.unwrap_or_default());
                    self.outputs.insert(name.clone(), initial);
                }
                if let Some((_, buffer)) = self.outputs.get_mut(name) {
                    buffer.extend_from_slice(text);
                }
            }
        }
        Ok(())
    }

    /// Writes the buffered output of every open file to the file system, so that other commands can
    /// read it.
    fn flush(&mut self, work: &mut Work<'_>) {
        for (name, (is_command, text)) in &self.outputs {
            if !is_command && let Err(error) = work.files.write(name, text.clone()) {
                let (name, why) = (crate::lossy_text(name), crate::strerror(error));
                work.print_error("awk", &format!("fatal: cannot write to `{name}': {why}"));
                self.failed = true;
            }
        }
    }

    fn close(&mut self, work: &mut Work<'_>, name: &Bytes) -> Option<i32> {
        self.flush(work);
        let Some((is_command, text)) = self.outputs.remove(name) else {
            return self.read.remove(name).map(|_| 0);
        };
        if !is_command {
            return Some(0);
        }
        let (out, status) = run_pipeline(work, name, text);
        work.out.extend(out);
        Some(status)
    }

    pub(super) fn close_all(&mut self, work: &mut Work<'_>) {
        let names: Vec<Bytes> = self.outputs.keys().cloned().collect();
        for name in names {
            self.close(work, &name);
        }
    }

    /// Runs the built-in function `close`, `fflush` or `system`, and returns its status.
    pub(super) fn call_io_builtin(
        &mut self,
        work: &mut Work<'_>,
        function: &str,
        name: Option<&Bytes>,
    ) -> Value {
        let empty = Bytes::new();
        let name = name.unwrap_or(&empty);
        let status = match function {
            "close" => self.close(work, name).unwrap_or(-1),
            "system" => {
                self.flush(work);
                let (out, status) = run_pipeline(work, name, Vec::new());
                work.out.extend(out);
                status
            }
            _ => {
                self.flush(work);
                0
            }
        };
        Value::Number(Double::from_integer(i64::from(status)))
    }

    /// Reads the next record from a file or a command, for `getline`. Returns `Ok(None)` at the end
    /// of the input, and an error message if the file can't be read.
    pub(super) fn read(
        &mut self,
        work: &mut Work<'_>,
        from: Redirection,
        name: &Bytes,
        machine: &Machine,
    ) -> Result<Option<Bytes>, String> {
        if !self.read.contains_key(name) {
            self.flush(work);
            let text = if from == Redirection::Command {
                run_pipeline(work, name, Vec::new()).0
            } else if **name == *b"/dev/null" {
                Vec::new()
            } else {
                work.files.read(name).map_err(crate::strerror)?.to_vec()
            };
            self.read
                .insert(name.clone(), RecordReader::from_text(text));
        }
        let records = self.read.get_mut(name);
        Ok(records
            .and_then(|record| record.next_record(machine))
            .map(|(record, _)| record))
    }
}
