//! Parses a shell word, including its quotes and its `$` expansions.

use super::{Op, ParseError, Quoting, commands::ListEnd, parser::Parser};

/// The name of the variable that expands to the current line number.
const LINENO_VARIABLE: &str = "LINENO";

/// The maximum number of source bytes that `set -x` prints for a loop header, `case` word or
/// arithmetic command.
const MAX_TRACE_BYTES: usize = 1_000;

impl Parser<'_> {
    /// Parses one word, up to the next delimiter.
    pub(super) fn parse_word(&mut self, quoting: Quoting) -> Result<(), ParseError> {
        self.parse_tilde()?;
        let mut literal = Vec::new();
        while !self.is_at_word_end() {
            self.parse_word_part(quoting, &mut literal)?;
        }
        self.flush_literal(&mut literal, false)
    }

    /// Emits the literal text collected in `text`, if any, and clears the buffer.
    pub(super) fn flush_literal(
        &mut self,
        text: &mut Vec<u8>,
        quoted: bool,
    ) -> Result<(), ParseError> {
        if !text.is_empty() {
            self.emit(Op::Text(std::mem::take(text), quoted))?;
        }
        Ok(())
    }

    /// Parses the next part of a word: an escape, a quoted string, an expansion or one literal
    /// byte. Literal bytes are collected in `literal`.
    pub(super) fn parse_word_part(
        &mut self,
        quoting: Quoting,
        literal: &mut Vec<u8>,
    ) -> Result<(), ParseError> {
        match (self.peek(0), self.peek(1)) {
            (None, _) => return Err(ParseError::More),
            // A backslash at the end of the input continues the line, if more input follows.
            (Some(b'\\'), None) => {
                (self.cursor, self.ends_with_backslash) = (self.cursor + 1, true);
            }
            (Some(b'\\'), Some(b'\n')) => self.cursor += 2,
            (Some(b'\\'), Some(byte)) => {
                self.flush_literal(literal, false)?;
                self.emit(Op::Text(vec![byte], true))?;
                self.cursor += 2;
            }
            (Some(b'\''), _) => {
                self.flush_literal(literal, false)?;
                self.cursor += 1;
                let quote = |byte: &u8| *byte == b'\'';
                let length = self.rest().iter().position(quote).ok_or(ParseError::More)?;
                let text = self.rest()[..length].to_vec();
                self.emit(Op::Text(text, true))?;
                self.cursor += length + 1;
            }
            (Some(b'"'), _) => {
                self.flush_literal(literal, false)?;
                self.cursor += 1;
                // Quotes always produce a word, except around a lone `$@` or `${x[@]}`, which may
                // expand to no words.
                if self.is_at_array_expansion() {
                    self.parse_expansion(Quoting::Quoted)?;
                    if self.eat("\"") {
                        return Ok(());
                    }
                }
                self.emit(Op::Text(Vec::new(), true))?;
                self.parse_double_quoted(b"\"")?;
            }
            (Some(b'$'), Some(b'\'')) => {
                self.flush_literal(literal, false)?;
                self.cursor += 2;
                let text = self.parse_ansi_c_string()?;
                self.emit(Op::Text(text, true))?;
            }
            (Some(b'$'), Some(b'"')) => self.cursor += 1,
            (Some(b'<' | b'>'), Some(b'(')) => {
                self.flush_literal(literal, false)?;
                self.parse_process_substitution()?;
            }
            (Some(b'$' | b'`'), _) => {
                self.flush_literal(literal, false)?;
                self.parse_expansion(quoting)?;
            }
            (Some(symbol), Some(b'(')) if self.extglob && b"?*+@!".contains(&symbol) => {
                self.parse_extglob_group(literal)?;
            }
            (Some(byte), _) => {
                literal.push(byte);
                self.cursor += 1;
            }
        }
        Ok(())
    }

    /// Parses an extended pattern such as `@(a|b)`, through its closing parenthesis.
    fn parse_extglob_group(&mut self, literal: &mut Vec<u8>) -> Result<(), ParseError> {
        self.uses_newer_syntax = true;
        let mut depth = 0_usize;
        loop {
            let byte = self.peek(0).ok_or(ParseError::More)?;
            match byte {
                b'(' => depth += 1,
                b')' => depth -= 1,
                _ => {}
            }
            if b"()|<>&; ".contains(&byte) || depth == 0 {
                literal.push(byte);
                self.cursor += 1;
            } else {
                self.parse_word_part(Quoting::Whole, literal)?;
            }
            if byte == b')' && depth == 0 {
                return Ok(());
            }
        }
    }

    /// Returns whether the cursor is at `$@`, `${x[@]}` or a similar expansion to several words.
    fn is_at_array_expansion(&self) -> bool {
        let Some(rest) = self.rest().strip_prefix(b"$") else {
            return false;
        };
        let Some(rest) = rest.strip_prefix(b"{") else {
            return rest.starts_with(b"@");
        };
        let rest = rest.strip_prefix(b"!").unwrap_or(rest);
        let is_name_byte = |byte: &&u8| byte.is_ascii_alphanumeric() || **byte == b'_';
        let name_len = rest.iter().take_while(is_name_byte).count();
        let after = &rest[name_len..];
        after.starts_with(b"[@]") || (name_len == 0 && after.starts_with(b"@"))
    }

    /// Parses text with the rules of double quotes, through the terminator `end`. If `end` is
    /// empty, it parses to the end of the input.
    pub(super) fn parse_double_quoted(&mut self, end: &[u8]) -> Result<(), ParseError> {
        let mut literal = Vec::new();
        loop {
            if self.rest().starts_with(end) && !end.is_empty() {
                self.cursor += end.len();
                return self.flush_literal(&mut literal, true);
            }
            match (self.peek(0), self.peek(1)) {
                (None, _) if end.is_empty() => return self.flush_literal(&mut literal, true),
                (None, _) => return Err(ParseError::More),
                (Some(b'\\'), Some(b'\n')) => self.cursor += 2,
                (Some(b'\\'), Some(byte)) if b"$`\\".contains(&byte) || end == [byte] => {
                    literal.push(byte);
                    self.cursor += 2;
                }
                (Some(b'$' | b'`'), _) => {
                    self.flush_literal(&mut literal, true)?;
                    self.parse_expansion(Quoting::Quoted)?;
                }
                // Drop the inner quotes in `"${X:-"…"}"`.
                (Some(b'"'), _) if end == b"}" => self.cursor += 1,
                (Some(byte), _) => {
                    literal.push(byte);
                    self.cursor += 1;
                }
            }
        }
    }

    /// Parses a `$'…'` string after its opening quote, and returns its contents with the escapes
    /// decoded.
    fn parse_ansi_c_string(&mut self) -> Result<Vec<u8>, ParseError> {
        let mut text = Vec::new();
        loop {
            let byte = self.peek(0).ok_or(ParseError::More)?;
            self.cursor += 1;
            match byte {
                b'\'' => return Ok(text),
                b'\\' => {
                    let escape = self.peek(0).ok_or(ParseError::More)?;
                    self.cursor += 1;
                    self.parse_ansi_c_escape(escape, &mut text);
                }
                _ => text.push(byte),
            }
        }
    }

    fn parse_ansi_c_escape(&mut self, escape: u8, text: &mut Vec<u8>) {
        let byte = match escape {
            b'a' => 7,
            b'b' => 8,
            b'e' | b'E' => 27,
            b'f' => 12,
            b'n' => b'\n',
            b'r' => b'\r',
            b't' => b'\t',
            b'v' => 11,
            b'x' => self.parse_digits(2, 16) as u8,
            b'u' | b'U' => {
                let code = self.parse_digits(if escape == b'u' { 4 } else { 8 }, 16);
                let ch = char::from_u32(code).unwrap_or(char::REPLACEMENT_CHARACTER);
                return text.extend_from_slice(ch.to_string().as_bytes());
            }
            b'0'..=b'7' => {
                self.cursor -= 1;
                self.parse_digits(3, 8) as u8
            }
            b'\\' | b'\'' | b'"' | b'?' => escape,
            _ => {
                text.push(b'\\');
                escape
            }
        };
        text.push(byte);
    }

    fn parse_digits(&mut self, max_digits: usize, base: u32) -> u32 {
        let mut value: u32 = 0;
        for _ in 0..max_digits {
            let digit = self
                .peek(0)
                .and_then(|byte| char::from(byte).to_digit(base));
            let Some(digit) = digit else { break };
            value = value.wrapping_mul(base).wrapping_add(digit);
            self.cursor += 1;
        }
        value
    }

    /// Parses the expansion that starts with the `$` or backquote at the cursor. A lone `$` is
    /// literal text.
    fn parse_expansion(&mut self, quoting: Quoting) -> Result<(), ParseError> {
        if self.peek(0) == Some(b'`') {
            self.rewrite_backquotes()?;
        }
        self.cursor += 1;
        match self.peek(0) {
            Some(b'(') if self.peek(1) == Some(b'(') && self.is_at_arithmetic() => {
                self.cursor += 2;
                self.parse_nested(|parser| parser.parse_arithmetic_expression(b"))"))?;
                self.emit(Op::Arithmetic(quoting))?;
            }
            Some(b'(') => {
                self.cursor += 1;
                self.rewrite_file_substitution();
                let start = self.emit(Op::Jump(0))?;
                self.parse_nested(|parser| parser.parse_list(ListEnd::CloseParen))?;
                self.cursor += 1;
                self.emit(Op::Exit)?;
                self.ops[start] = Op::CommandSubstitution(self.ops.len(), quoting);
            }
            Some(b'{') => {
                self.cursor += 1;
                self.parse_nested(|parser| parser.parse_parameter_expansion(quoting))?;
            }
            // `$[…]` is the obsolete spelling of `$((…))`.
            Some(b'[') => {
                (self.cursor, self.uses_newer_syntax) = (self.cursor + 1, true);
                self.parse_nested(|parser| parser.parse_arithmetic_expression(b"]"))?;
                self.emit(Op::Arithmetic(quoting))?;
            }
            Some(symbol) if b"@*#?!$-".contains(&symbol) || symbol.is_ascii_digit() => {
                let name = self.take_string(1);
                self.emit(Op::Value(name, quoting))?;
            }
            _ => match self.peek_name_len() {
                0 => drop(self.emit(Op::Text(b"$".to_vec(), false))?),
                length => {
                    let name = self.take_string(length);
                    self.emit_parameter_value(name, quoting)?;
                }
            },
        }
        Ok(())
    }

    /// Emits the expansion of a parameter. For `LINENO`, the current source line is encoded in the
    /// name.
    pub(super) fn emit_parameter_value(
        &mut self,
        name: String,
        quoting: Quoting,
    ) -> Result<(), ParseError> {
        let name = match name.as_str() {
            LINENO_VARIABLE => {
                let line = self.lines_before.unwrap_or_default() + self.line_number() as u64;
                format!("{LINENO_VARIABLE}+{line}")
            }
            _ => name,
        };
        self.emit(Op::Value(name, quoting))?;
        Ok(())
    }

    /// Parses a process substitution, `<(…)` or `>(…)`.
    fn parse_process_substitution(&mut self) -> Result<(), ParseError> {
        let (is_input, is_argument) = (self.peek(0) == Some(b'<'), !self.in_redirect_target);
        (self.cursor, self.uses_newer_syntax) = (self.cursor + 2, true);
        let start = self.emit(Op::Jump(0))?;
        self.in_redirect_target = false;
        self.parse_nested(|parser| parser.parse_list(ListEnd::CloseParen))?;
        (self.cursor, self.in_redirect_target) = (self.cursor + 1, !is_argument);
        self.emit(Op::Exit)?;
        self.ops[start] = Op::ProcessSubstitution(self.ops.len(), [is_input, is_argument]);
        Ok(())
    }

    /// Rewrites `$(<FILE)` to `$(cat <FILE)` in the input. The cursor must be just after the `$(`.
    fn rewrite_file_substitution(&mut self) {
        let rest = self.rest().trim_ascii_start();
        let Some(file) = rest.strip_prefix(b"<").map(<[u8]>::trim_ascii_start) else {
            return;
        };
        let ends = |byte: &u8| b" \t\r\n;&|()<>".contains(byte);
        let length = file.iter().position(ends).unwrap_or(file.len());
        let (word, after) = file.split_at(length);
        // A space inside quotes or a substitution doesn't end the file name.
        let is_unquoted =
            !word.iter().any(|byte| b"'\"`\\".contains(byte)) && !word.ends_with(b"$");
        let quoted = || {
            let quote = word.first().filter(|byte| b"'\"".contains(byte))?;
            let close = file[1..].iter().position(|byte| byte == quote)?;
            Some(&file[close + 2..])
        };
        let after = if is_unquoted { Some(after) } else { quoted() };
        if length > 0 && after.is_some_and(|bytes| bytes.trim_ascii_start().starts_with(b")")) {
            self.replace_input(0, b"cat ");
        }
    }

    /// Rewrites the backquoted command at the cursor to `$(…)` in the input, removing one level of
    /// backslash escapes.
    fn rewrite_backquotes(&mut self) -> Result<(), ParseError> {
        let (mut rewritten, mut offset) = (b"$(".to_vec(), self.cursor + 1);
        loop {
            match (self.text.get(offset), self.text.get(offset + 1)) {
                (None, _) => return Err(ParseError::More),
                (Some(b'`'), _) => break,
                (Some(b'\\'), Some(byte)) if b"$`\\".contains(byte) => {
                    rewritten.push(*byte);
                    offset += 1;
                }
                (Some(byte), _) => rewritten.push(*byte),
            }
            offset += 1;
        }
        // A newline ends any comment or here-document inside the command, but shifts its marks by one byte.
        if !self.only_locates_words || rewritten.iter().any(|byte| b"#\n".contains(byte)) {
            rewritten.push(b'\n');
        }
        rewritten.push(b')');
        self.replace_input(offset + 1 - self.cursor, &rewritten);
        Ok(())
    }

    /// Returns whether the `((` at the cursor starts arithmetic that is closed by `))`, rather than
    /// two nested subshells.
    pub(super) fn is_at_arithmetic(&self) -> bool {
        let (mut depth, mut rest) = (0usize, self.rest());
        while let Some((byte, after)) = rest.split_first() {
            match byte {
                b'(' => depth += 1,
                b')' if depth == 2 => return after.first() == Some(&b')'),
                b')' => depth -= 1,
                _ => {}
            }
            rest = after;
        }
        true
    }

    /// Parses an arithmetic expression that runs as a command, through the terminator `end`.
    pub(super) fn parse_arithmetic_command(&mut self, end: &[u8]) -> Result<(), ParseError> {
        let (from, line) = self.xtrace_source_start();
        self.parse_arithmetic_expression(end)?;
        let text = self.xtrace_source_text(from, &line);
        let text = text.get(..text.len().saturating_sub(end.len()));
        self.emit(Op::Show(format!("(( {} ))", text.unwrap_or_default())))?;
        self.emit(Op::Let)?;
        Ok(())
    }

    /// Returns the current offset and the rest of the line. `xtrace_source_text` later uses them to
    /// extract the source text that `set -x` prints.
    pub(super) fn xtrace_source_start(&self) -> (usize, Vec<u8>) {
        let line = self.rest().iter().take_while(|byte| **byte != b'\n');
        (
            self.source_offset(),
            line.take(MAX_TRACE_BYTES).copied().collect(),
        )
    }

    /// Returns the source text from offset `from` to the cursor, for `set -x` to print. `from` and
    /// `line` come from `xtrace_source_start`.
    pub(super) fn xtrace_source_text(&self, from: usize, line: &[u8]) -> String {
        let length = (self.source_offset() - from).min(line.len());
        String::from_utf8_lossy(&line[..length]).into_owned()
    }

    /// Parses an arithmetic expression through the terminator `end`, and emits code that pushes its
    /// expanded text onto the stack.
    pub(super) fn parse_arithmetic_expression(&mut self, end: &[u8]) -> Result<(), ParseError> {
        self.emit(Op::BeginWords)?;
        let (mut literal, mut depth) = (Vec::new(), 0usize);
        loop {
            if depth == 0 && self.rest().starts_with(end) {
                self.cursor += end.len();
                return self.flush_literal(&mut literal, true);
            }
            match self.peek(0) {
                None => return Err(ParseError::More),
                Some(b'$' | b'`') => {
                    self.flush_literal(&mut literal, true)?;
                    self.parse_expansion(Quoting::Quoted)?;
                    continue;
                }
                // Double quotes are ignored in arithmetic.
                Some(b'"') => {}
                Some(byte) => {
                    match byte {
                        b'(' => depth += 1,
                        b')' if depth == 0 => return self.unexpected_token(),
                        b')' => depth -= 1,
                        _ => {}
                    }
                    literal.push(byte);
                }
            }
            self.cursor += 1;
        }
    }
}
