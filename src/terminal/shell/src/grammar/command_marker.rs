//! Marks where each command starts and ends in compiled code. The interpreter needs this for
//! `$LINENO`, `$BASH_COMMAND` and `$PIPESTATUS`.
//!
//! The released [`Op`] cannot get another variant, so a marker is an [`Op::Show`] whose text starts
//! with a NUL, which no trace line does.

use super::{Op, ParseError, parser::Parser};

const PREFIX: char = '\0';

/// The maximum number of source bytes that a marker holds.
const MAX_TEXT_BYTES: usize = 1_000;

/// A boundary of a simple command, a subshell, `[[ … ]]` or `((…))`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CommandMarker<'a> {
    Start { line: u64, text: &'a str },
    End,
}

impl<'a> CommandMarker<'a> {
    pub(crate) fn from_op(op: &'a Op) -> Option<Self> {
        let Op::Show(text) = op else { return None };
        Some(match text.strip_prefix(PREFIX)?.split_once(' ') {
            Some((line, text)) => Self::Start {
                line: line.parse().ok()?,
                text,
            },
            None => Self::End,
        })
    }
}

impl Parser<'_> {
    /// Runs `parse`, and puts markers around the command that it parses.
    pub(super) fn with_command_markers<T>(
        &mut self,
        parse: impl FnOnce(&mut Self) -> Result<T, ParseError>,
    ) -> Result<T, ParseError> {
        let Some(lines_before) = self.lines_before else {
            return parse(self);
        };
        let line = lines_before + self.line_number() as u64;
        // Brace expansion overwrites the input, so the text is copied first.
        let length = self.rest().len();
        let mut text = self.rest()[..length.min(MAX_TEXT_BYTES)].to_vec();
        let start = self.emit(Op::Jump(0))?;
        let result = parse(self)?;
        text.truncate(length.saturating_sub(self.rest().len()));
        let text = String::from_utf8_lossy(text.trim_ascii_end());
        self.ops[start] = Op::Show(format!("{PREFIX}{line} {text}"));
        self.emit(Op::Show(PREFIX.into()))?;
        Ok(result)
    }
}
