//! Marks where each command starts and ends in compiled code. The interpreter needs this for
//! `$LINENO`, `$BASH_COMMAND` and `$PIPESTATUS`.

use super::{Op, ParseError, parser::Parser};

/// The maximum number of source bytes that a marker holds.
const MAX_TEXT_BYTES: usize = 1_000;

/// A boundary of a simple command, a subshell, `[[ … ]]` or `((…))`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CommandMarker {
    Start { line: u64, text: Box<str> },
    End,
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
        let text = String::from_utf8_lossy(text.trim_ascii_end()).into();
        self.ops[start] = Op::Marker(CommandMarker::Start { line, text });
        self.emit(Op::Marker(CommandMarker::End))?;
        Ok(result)
    }
}
