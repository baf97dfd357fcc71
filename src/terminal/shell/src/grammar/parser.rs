//! The parser's state and basic operations, shared by all grammar modules: the input, the cursor
//! and the instructions emitted so far.

use super::{Code, Op, ParseError, commands::ListEnd, marks::Mark};
use units::Map;

/// The maximum nesting depth of compound commands and expansions.
const MAX_DEPTH: usize = 100;

/// The minimum number of padding bytes inserted before the input when a replacement needs space.
const MIN_PADDING_BYTES: usize = 4_096;

/// The maximum number of instructions in a compiled script.
const MAX_OPS: usize = 1_000_000;

/// A here-document whose body starts after the current line.
pub(super) struct PendingHeredoc {
    /// The index of the jump instruction that leads to the code for the body.
    pub(super) jump_index: usize,
    pub(super) delimiter: Vec<u8>,
    /// Whether leading tabs are stripped from each line (`<<-`).
    pub(super) strip_tabs: bool,
    /// Whether the newline before the delimiter is stripped (`<<~`).
    pub(super) strip_final_newline: bool,
    pub(super) stream: u8,
    pub(super) quoted: bool,
}

pub(super) struct Parser<'a> {
    pub(super) text: Vec<u8>,
    pub(super) cursor: usize,
    pub(super) ops: Vec<Op>,
    pub(super) heredocs: Vec<PendingHeredoc>,
    pub(super) functions: Vec<String>,
    pub(super) programs: Vec<String>,
    pub(super) aliases: &'a Map<String, String>,
    /// The aliases being expanded, each with the number of input bytes that follow its expansion.
    pub(super) active_aliases: Vec<(String, usize)>,
    depth: usize,
    /// The number of lines before this input. It is nonzero while a here-document's body is parsed
    /// separately.
    pub(super) line_offset: usize,
    /// A cache for line numbers: the number of newlines counted, and the offset up to which they
    /// were counted.
    counted_lines: (usize, usize),
    /// The number of padding bytes inserted before the input, to make space for replacements longer
    /// than the text they replace.
    pub(super) padding: usize,
    pub(super) uses_newer_syntax: bool,
    /// Whether extended patterns such as `@(a|b)` are enabled, by this script or an earlier
    /// command.
    pub(super) extglob: bool,
    /// The number of lines before the script, or `None` if its commands get no markers.
    pub(super) lines_before: Option<u64>,
    /// The indexes of the instructions that start a top-level line.
    pub(super) line_starts: Vec<usize>,
    /// Whether the input ends with a line-continuation backslash.
    pub(super) ends_with_backslash: bool,
    /// Whether the word being parsed is the target of a redirection.
    pub(super) in_redirect_target: bool,
    /// The positions of the commands and words parsed so far.
    pub(super) marks: Vec<Mark>,
    /// Whether only the marks are wanted. `{1..3}` then stays one word, because its expansion may be long.
    pub(super) only_locates_words: bool,
    /// Whether the next command reads from a pipe.
    pub(super) piped: bool,
    /// If the input ended inside a here-document, that here-document's delimiter and whether its
    /// leading tabs are stripped.
    pub(super) unterminated_heredoc: Option<(Vec<u8>, bool)>,
}

/// The parser's saved input: the text, cursor, line offset, line count cache and padding.
type InputState = (Vec<u8>, usize, usize, (usize, usize), usize);

impl<'a> Parser<'a> {
    pub(super) fn new(text: &str, aliases: &'a Map<String, String>) -> Self {
        Self {
            text: text.as_bytes().to_vec(),
            cursor: 0,
            ops: Vec::new(),
            heredocs: Vec::new(),
            functions: Vec::new(),
            programs: Vec::new(),
            aliases,
            active_aliases: Vec::new(),
            depth: 0,
            line_offset: 0,
            counted_lines: (0, 0),
            padding: 0,
            uses_newer_syntax: false,
            in_redirect_target: false,
            ends_with_backslash: false,
            line_starts: Vec::new(),
            extglob: text.contains("extglob"),
            lines_before: None,
            marks: Vec::new(),
            only_locates_words: false,
            piped: false,
            unterminated_heredoc: None,
        }
    }

    /// Discards the emitted instructions and pending constructs, and moves the cursor to offset
    /// `offset` of the original text.
    pub(super) fn restart_at_offset(&mut self, offset: usize) {
        self.cursor = offset + self.padding;
        (
            self.depth,
            self.unterminated_heredoc,
            self.ends_with_backslash,
        ) = (0, None, false);
        self.ops.clear();
        self.heredocs.clear();
        self.marks.clear();
        self.functions.clear();
        self.programs.clear();
    }

    /// Returns the cursor's offset in the original text, excluding padding.
    pub(super) const fn source_offset(&self) -> usize {
        self.cursor.saturating_sub(self.padding)
    }

    /// Runs `parse` on a separate input, such as a here-document's body. Constructs left open in
    /// that input don't continue into the outer input.
    pub(super) fn parse_nested_input<T>(
        &mut self,
        text: Vec<u8>,
        line_offset: usize,
        parse: impl FnOnce(&mut Self) -> Result<T, ParseError>,
    ) -> Result<T, ParseError> {
        let outer = self.swap_input((text, 0, line_offset, (0, 0), 0));
        let active_aliases = std::mem::take(&mut self.active_aliases);
        let marks = std::mem::take(&mut self.marks);
        let result = self.parse_nested(parse);
        self.marks = marks;
        // On error, keep the inner input so that the error reports the right line.
        if result.is_ok() {
            self.swap_input(outer);
            self.active_aliases = active_aliases;
        }
        result
    }

    fn swap_input(&mut self, other: InputState) -> InputState {
        let (text, cursor, line_offset, counted_lines, padding) = other;
        (
            std::mem::replace(&mut self.text, text),
            std::mem::replace(&mut self.cursor, cursor),
            std::mem::replace(&mut self.line_offset, line_offset),
            std::mem::replace(&mut self.counted_lines, counted_lines),
            std::mem::replace(&mut self.padding, padding),
        )
    }

    pub(super) fn parse_all(&mut self) -> Result<Code, ParseError> {
        self.parse_list(ListEnd::EndOfInput)?;
        self.parse_heredoc_bodies()?;
        self.emit(Op::Exit)?;
        let functions = &self.functions;
        self.programs.retain(|program| !functions.contains(program));
        Ok(Code {
            ops: std::mem::take(&mut self.ops),
            programs: std::mem::take(&mut self.programs),
            lines: std::mem::take(&mut self.line_starts),
            is_newer: self.uses_newer_syntax,
        })
    }

    /// Returns the 1-based number of the line at the cursor.
    pub(super) fn line_number(&mut self) -> usize {
        let to = self.cursor.min(self.text.len());
        let (lines, from) = self.counted_lines;
        let consumed = self.text.get(from..to).unwrap_or_default();
        let lines = lines + consumed.iter().filter(|byte| **byte == b'\n').count();
        self.counted_lines = (lines, to.max(from));
        1 + self.line_offset + lines
    }

    /// Adds the current line's number and text to an error in a multi-line script. An
    /// incomplete-input error is returned unchanged.
    pub(super) fn add_line_to_error(&mut self, text: &str, error: ParseError) -> ParseError {
        let line = self.line_number();
        match text.lines().nth(line - 1) {
            Some(excerpt) if error != ParseError::More && text.trim_end().contains('\n') => {
                let excerpt = excerpt.trim().chars().take(60).collect();
                ParseError::Line(line, excerpt, Box::new(error))
            }
            _ => error,
        }
    }

    pub(super) fn peek(&self, ahead: usize) -> Option<u8> {
        self.text.get(self.cursor + ahead).copied()
    }

    pub(super) fn rest(&self) -> &[u8] {
        &self.text[self.cursor.min(self.text.len())..]
    }

    pub(super) fn emit(&mut self, op: Op) -> Result<usize, ParseError> {
        if self.ops.len() >= MAX_OPS {
            return Err(ParseError::TooLong);
        }
        self.ops.push(op);
        Ok(self.ops.len() - 1)
    }

    /// Consumes `token` if it is at the cursor. Returns whether the token was consumed.
    pub(super) fn eat(&mut self, token: &str) -> bool {
        let found = self.rest().starts_with(token.as_bytes());
        self.cursor += if found { token.len() } else { 0 };
        found
    }

    /// Returns a syntax error for the token at the cursor, or `ParseError::More` at the end of the
    /// input.
    pub(super) fn unexpected_token<T>(&self) -> Result<T, ParseError> {
        let rest = self.rest();
        if rest.is_empty() {
            return Err(ParseError::More);
        }
        let is_word_byte = |byte: &&u8| !b" \t\n;&|()<>".contains(byte);
        let length = match rest.iter().take_while(is_word_byte).count() {
            0 if rest.len() > 1 && rest[0] == rest[1] => 2,
            0 => 1,
            length => length,
        };
        let token = String::from_utf8_lossy(&rest[..length]);
        Err(ParseError::Stray(match token.as_ref() {
            "\n" => "the end of the line".to_owned(),
            token => token.chars().take(40).collect(),
        }))
    }

    /// Runs `parse` one nesting level deeper. Fails if that exceeds `MAX_DEPTH`.
    pub(super) fn parse_nested<T>(
        &mut self,
        parse: impl FnOnce(&mut Self) -> Result<T, ParseError>,
    ) -> Result<T, ParseError> {
        self.depth += 1;
        if self.depth > MAX_DEPTH {
            return Err(ParseError::TooDeep);
        }
        let result = parse(self)?;
        self.depth -= 1;
        Ok(result)
    }

    /// Skips spaces, tabs, line continuations and a comment, but not a newline.
    pub(super) fn skip_spaces(&mut self) {
        loop {
            match (self.peek(0), self.peek(1)) {
                (Some(b' ' | b'\t' | b'\r'), _) => self.cursor += 1,
                (Some(b'\\'), Some(b'\n')) => self.cursor += 2,
                (Some(b'#'), _) => {
                    let rest = self.rest().iter();
                    self.cursor += rest.take_while(|byte| **byte != b'\n').count();
                }
                _ => return,
            }
        }
    }

    /// Skips whitespace, comments and newlines. After a newline, it reads the bodies of pending
    /// here-documents.
    pub(super) fn skip_spaces_and_newlines(&mut self) -> Result<(), ParseError> {
        loop {
            self.skip_spaces();
            if self.peek(0) != Some(b'\n') {
                return Ok(());
            }
            self.cursor += 1;
            self.parse_heredoc_bodies()?;
        }
    }

    /// Returns the word at the cursor without consuming it, or an empty string if the word contains
    /// quotes, escapes or expansions.
    pub(super) fn peek_bare_word(&self) -> &str {
        let rest = self.rest();
        let is_word_byte = |byte: &&u8| !b" \t\r\n;&|()<>".contains(byte);
        let length = rest.iter().take_while(is_word_byte).count();
        let word = std::str::from_utf8(&rest[..length]).unwrap_or_default();
        if word.contains(['\'', '"', '\\', '$', '`']) {
            return "";
        }
        word
    }

    /// Consumes the keyword `word` if it is at the cursor, and returns whether it was.
    pub(super) fn eat_keyword(&mut self, word: &str) -> bool {
        let found = self.peek_bare_word() == word;
        self.cursor += if found { word.len() } else { 0 };
        found
    }

    /// Returns a syntax error for the token at the cursor. The end of the input is a syntax error
    /// too, instead of a request for more input.
    pub(super) fn unexpected_token_or_end_error<T>(&self) -> Result<T, ParseError> {
        if self.rest().is_empty() {
            return Err(ParseError::Stray("the end of the line".to_owned()));
        }
        self.unexpected_token()
    }

    /// Skips whitespace and newlines, then consumes the keyword `word` or fails.
    pub(super) fn expect_keyword(&mut self, word: &str) -> Result<(), ParseError> {
        self.skip_spaces_and_newlines()?;
        if self.eat_keyword(word) {
            return Ok(());
        }
        self.unexpected_token()
    }

    /// Returns the length of the variable name at the cursor, or 0 if there is none.
    pub(super) fn peek_name_len(&self) -> usize {
        let rest = self.rest();
        let is_word_byte = |byte: &&u8| byte.is_ascii_alphanumeric() || **byte == b'_';
        match rest.first() {
            Some(first) if !first.is_ascii_digit() => rest.iter().take_while(is_word_byte).count(),
            _ => 0,
        }
    }

    /// Consumes `length` bytes and returns them as a string.
    pub(super) fn take_string(&mut self, length: usize) -> String {
        let taken = String::from_utf8_lossy(&self.rest()[..length]).into_owned();
        self.cursor += length;
        taken
    }

    /// Replaces the next `length` bytes with `text` and moves the cursor to its start. The
    /// replacement ends where the old bytes did, so later offsets don't change. It overwrites
    /// consumed input or padding if it needs more space.
    pub(super) fn replace_input(&mut self, length: usize, text: &[u8]) {
        self.line_number();
        let mut end = (self.cursor + length).min(self.text.len());
        if text.len() > end {
            let padding = text.len().max(MIN_PADDING_BYTES);
            self.text.splice(0..0, std::iter::repeat_n(b' ', padding));
            self.padding += padding;
            end += padding;
        }
        self.cursor = end - text.len();
        self.text[self.cursor..end].copy_from_slice(text);
        self.counted_lines.1 = self.cursor;
    }
}
