//! Parses assignments to variables, arrays and array elements.

use super::{Op, ParseError, Quoting, parameter::RESOLVED_PARAMETER, parser::Parser};

/// The maximum number of bytes searched for the `]=` that follows `x[`.
const MAX_SUBSCRIPT_BYTES: usize = 4_096;

impl Parser<'_> {
    /// Parses `NAME=VALUE`, `NAME+=VALUE`, `NAME[i]=VALUE` or `NAME=(…)`. Returns `false` if no
    /// assignment starts here.
    pub(super) fn parse_assignment(&mut self) -> Result<bool, ParseError> {
        let length = self.peek_name_len();
        let subscript_len = if length > 0 {
            self.assigned_subscript_len(length)
        } else {
            0
        };
        let append = self.peek(length + subscript_len) == Some(b'+');
        let equals_offset = length + subscript_len + usize::from(append);
        if length == 0 || self.peek(equals_offset) != Some(b'=') {
            return Ok(false);
        }
        let name = self.take_string(length);
        if subscript_len > 0 {
            self.uses_newer_syntax = true;
            self.parse_subscript(name)?;
            self.cursor += 1 + usize::from(append);
            self.parse_scalar_assignment(RESOLVED_PARAMETER.to_owned(), append)?;
            self.emit(Op::EndSubscript)?;
            return Ok(true);
        }
        self.cursor += 1 + usize::from(append);
        if self.peek(0) == Some(b'(') {
            self.parse_array_literal(name, [append, false])?;
        } else {
            self.parse_scalar_assignment(name, append)?;
        }
        Ok(true)
    }

    fn parse_scalar_assignment(&mut self, name: String, append: bool) -> Result<(), ParseError> {
        self.emit(Op::BeginWords)?;
        self.parse_assignment_value()?;
        self.emit(Op::Set(name, append))?;
        Ok(())
    }

    /// Returns the length of the `[…]` that starts `from` bytes ahead, if `=` or `+=` follows it.
    /// Otherwise returns 0.
    fn assigned_subscript_len(&self, from: usize) -> usize {
        let rest = self.rest().get(from..).unwrap_or_default();
        if rest.first() != Some(&b'[') {
            return 0;
        }
        let (mut depth, mut quote) = (0_usize, None);
        for (index, byte) in rest.iter().enumerate().take(MAX_SUBSCRIPT_BYTES) {
            match (quote, byte) {
                (Some(open_quote), byte) if open_quote == byte => quote = None,
                (None, b'\'' | b'"') => quote = Some(byte),
                (None, b'[') => depth += 1,
                (None, b']') => depth -= 1,
                (None, b'\n' | b';') => return 0,
                _ => {}
            }
            if depth == 0 {
                let after = &rest[index + 1..];
                let is_assigned = after.starts_with(b"=") || after.starts_with(b"+=");
                return if is_assigned { index + 1 } else { 0 };
            }
        }
        0
    }

    /// Parses an array literal such as `(a b [7]=c)`. `flags` holds the flags for `Op::SetArray`.
    pub(super) fn parse_array_literal(
        &mut self,
        name: String,
        flags: [bool; 2],
    ) -> Result<(), ParseError> {
        self.uses_newer_syntax = true;
        self.emit(Op::BeginArray)?;
        self.cursor += 1;
        loop {
            self.skip_spaces_and_newlines()?;
            if self.eat(")") {
                break;
            }
            if self.is_at_word_end() {
                return self.unexpected_token();
            }
            let subscript_len = self.assigned_subscript_len(0);
            if subscript_len > 0 && self.peek(subscript_len) == Some(b'=') {
                self.parse_subscript(String::new())?;
                self.cursor += 1;
                self.emit(Op::BeginWords)?;
                self.parse_word(Quoting::Whole)?;
                self.emit(Op::ArrayElement)?;
            } else {
                self.emit(Op::BeginWords)?;
                self.expand_braces()?;
                // Brace expansion may have produced several words.
                loop {
                    self.parse_word(Quoting::Split)?;
                    self.emit(Op::NextWord)?;
                    if self.peek(0) != Some(b' ') {
                        break;
                    }
                    self.cursor += 1;
                    if self.is_at_word_end() || self.assigned_subscript_len(0) > 0 {
                        break;
                    }
                }
                self.emit(Op::ArrayWords)?;
            }
        }
        self.emit(Op::SetArray(name, flags))?;
        Ok(())
    }

    /// Parses the value of an assignment. A `~` is expanded at the start and after each colon.
    pub(super) fn parse_assignment_value(&mut self) -> Result<(), ParseError> {
        self.parse_tilde()?;
        let mut literal = Vec::new();
        while !self.is_at_word_end() {
            let colon = self.peek(0) == Some(b':');
            self.parse_word_part(Quoting::Whole, &mut literal)?;
            if colon && self.peek(0) == Some(b'~') {
                self.flush_literal(&mut literal, false)?;
                self.parse_tilde()?;
            }
        }
        self.flush_literal(&mut literal, false)
    }

    /// Expands a `~` or `~root` at the cursor to the home directory, if a `/`, a `:` or the end of
    /// the word follows.
    pub(super) fn parse_tilde(&mut self) -> Result<(), ParseError> {
        let ends = |byte: Option<u8>| byte.is_none_or(|byte| b" \t\r\n;&|()<>/:".contains(&byte));
        if self.peek(0) == Some(b'~') && ends(self.peek(1)) {
            self.cursor += 1;
            self.emit(Op::Value("HOME".to_owned(), Quoting::Quoted))?;
        } else if self.rest().starts_with(b"~root") && ends(self.peek(5)) {
            self.cursor += 5;
            self.emit(Op::Text(b"/root".to_vec(), true))?;
        }
        Ok(())
    }
}

/// Returns whether a word has the form `NAME=VALUE`.
pub fn is_assignment(word: &[u8]) -> bool {
    let Some(length) = word.iter().position(|byte| *byte == b'=') else {
        return false;
    };
    let is_name_byte = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
    let name = &word[..length];
    name.first().is_some_and(|byte| !byte.is_ascii_digit()) && name.iter().all(is_name_byte)
}
