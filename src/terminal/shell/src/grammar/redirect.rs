//! Parses redirections and the bodies of here-documents.

use super::{
    Op, ParseError, Quoting, Redirect,
    marks::Mark,
    parser::{Parser, PendingHeredoc},
};

/// The number of file descriptors that a shell has.
pub const MAX_FILE_DESCRIPTORS: u8 = 16;

/// The placeholder for the file descriptor in `{NAME}>`, whose real number is held in a variable.
pub const NAMED_DESCRIPTOR: u8 = u8::MAX;

fn descriptor_limit_error(number: &str) -> ParseError {
    let last = MAX_FILE_DESCRIPTORS - 1;
    ParseError::Stray(format!("{number:.20} (file descriptors go up to {last})"))
}

impl Parser<'_> {
    /// Parses a redirection if one is at the cursor, and returns whether there was one.
    pub(super) fn parse_redirection(&mut self) -> Result<bool, ParseError> {
        let rest = self.rest();
        let includes_stderr = rest.starts_with(b"&>");
        let digits = rest.iter().take_while(|byte| byte.is_ascii_digit()).count();
        let variable_len = self.descriptor_variable_len();
        let length = if variable_len > 0 {
            variable_len
        } else {
            digits
        };
        let behind = rest.get(length..).unwrap_or_default();
        let is_substitution = matches!(behind, [b'<' | b'>', b'(', ..]);
        if !includes_stderr && (is_substitution || !matches!(behind.first(), Some(b'<' | b'>'))) {
            return Ok(false);
        }
        let number = if variable_len > 0 {
            self.uses_newer_syntax = true;
            let name = self.take_string(variable_len);
            self.emit(Op::NameStream(name[1..variable_len - 1].to_owned()))?;
            Some(NAMED_DESCRIPTOR)
        } else if digits > 0 {
            let word = self.take_string(digits);
            let number = word.parse().unwrap_or(NAMED_DESCRIPTOR);
            if number >= MAX_FILE_DESCRIPTORS {
                return Err(descriptor_limit_error(&word));
            }
            Some(number)
        } else {
            None
        };
        self.cursor += usize::from(includes_stderr);
        if self.eat("<") {
            return self.parse_input_redirection(number);
        }
        self.cursor += 1;
        let behind = self.eat(">");
        let stream = number.unwrap_or(1);
        if !behind && self.eat("&") {
            return self.parse_descriptor_duplication(stream, number.is_some());
        }
        if !behind {
            self.eat("|");
        }
        self.parse_redirect_target()?;
        self.uses_newer_syntax |= stream > 2;
        self.emit(Op::Redirect(Redirect::Write(stream, behind)))?;
        if includes_stderr {
            self.emit(Op::Redirect(Redirect::Same(2, 1)))?;
        }
        Ok(true)
    }

    /// Returns the length of a `{NAME}` that precedes a redirection operator, or 0 if there is
    /// none. The shell picks the file descriptor for that form.
    fn descriptor_variable_len(&self) -> usize {
        let rest = self.rest();
        let is_name_byte = |byte: &&u8| byte.is_ascii_alphanumeric() || **byte == b'_';
        match rest.split_first() {
            Some((b'{', rest)) => match rest.iter().take_while(is_name_byte).count() {
                0 => 0,
                length if matches!(rest.get(length..), Some([b'}', b'<' | b'>', ..])) => length + 2,
                _ => 0,
            },
            _ => 0,
        }
    }

    fn parse_input_redirection(&mut self, number: Option<u8>) -> Result<bool, ParseError> {
        let stream = number.unwrap_or(0);
        if self.eat("<<") {
            self.parse_redirect_target()?;
            self.emit(Op::Text(b"\n".to_vec(), true))?;
            self.emit(Op::Redirect(Redirect::Text(stream)))?;
        } else if self.eat("<") {
            let strip_tabs = self.eat("-");
            // With `<<~EOF`, the newline before the delimiter isn't part of the body.
            let strip_final_newline = self.eat("~");
            self.skip_spaces();
            self.parse_heredoc_delimiter(strip_tabs, strip_final_newline, stream)?;
        } else if self.eat("&") {
            return self.parse_descriptor_duplication(stream, true);
        } else {
            let is_read_write = self.eat(">");
            self.parse_redirect_target()?;
            let redirect = if is_read_write {
                Redirect::Update(stream)
            } else {
                Redirect::Read(stream)
            };
            self.emit(Op::Redirect(redirect))?;
        }
        Ok(true)
    }

    /// Parses the target of `>&` or `<&`: a file descriptor, `-`, a variable or a file name.
    fn parse_descriptor_duplication(
        &mut self,
        stream: u8,
        numbered: bool,
    ) -> Result<bool, ParseError> {
        let word = self.peek_bare_word().to_owned();
        let (number, moves) = match word.strip_suffix('-') {
            Some(number) => (number, true),
            None => (word.as_str(), false),
        };
        let redirect = match number.parse::<u8>() {
            Ok(from) if from < MAX_FILE_DESCRIPTORS => Redirect::Same(stream, from),
            _ if word == "-" => Redirect::Close(stream),
            // In `>&$fd`, the file descriptor is known only at run time.
            _ if self.peek(0) == Some(b'$') => {
                self.uses_newer_syntax = true;
                self.parse_redirect_target()?;
                self.emit(Op::Redirect(Redirect::Named(stream)))?;
                return Ok(true);
            }
            _ if number.parse::<u32>().is_ok() => return Err(descriptor_limit_error(number)),
            _ if numbered => return self.unexpected_token(),
            _ => {
                self.parse_redirect_target()?;
                self.emit(Op::Redirect(Redirect::Write(1, false)))?;
                self.emit(Op::Redirect(Redirect::Same(2, 1)))?;
                return Ok(true);
            }
        };
        self.cursor += word.len();
        self.emit(Op::Redirect(redirect))?;
        if let Redirect::Same(_, from) = redirect {
            self.uses_newer_syntax |= from > 2 || moves;
            if moves {
                self.emit(Op::Redirect(Redirect::Close(from)))?;
            }
        }
        Ok(true)
    }

    /// Parses the word after a redirection operator, and emits code that pushes it onto the stack.
    fn parse_redirect_target(&mut self) -> Result<(), ParseError> {
        self.skip_spaces();
        let (mark, from) = (self.marks.len(), self.source_offset());
        self.marks.push(Mark::RedirectTarget(from..from));
        if self.is_at_word_end() {
            return self.missing_target_error();
        }
        self.emit(Op::BeginWords)?;
        self.in_redirect_target = true;
        self.parse_word(Quoting::Whole)?;
        self.in_redirect_target = false;
        if let Some(Mark::RedirectTarget(span)) = self.marks.get_mut(mark) {
            span.end = self.cursor.saturating_sub(self.padding);
        }
        Ok(())
    }

    /// Returns the syntax error for a redirection without a target. The target can't be on the next
    /// line.
    fn missing_target_error(&self) -> Result<(), ParseError> {
        if !matches!(self.peek(0), None | Some(b'\n')) {
            return self.unexpected_token();
        }
        let before = self.text[..self.cursor].trim_ascii_end().last();
        let operator = if before == Some(&b'<') { "<" } else { ">" };
        Err(ParseError::Stray(operator.to_owned()))
    }

    /// Parses a here-document's delimiter and queues the here-document. Its body is read after the
    /// current line.
    fn parse_heredoc_delimiter(
        &mut self,
        strip_tabs: bool,
        strip_final_newline: bool,
        stream: u8,
    ) -> Result<(), ParseError> {
        let (mut delimiter, mut quoted) = (Vec::new(), false);
        while !self.is_at_word_end() {
            let byte = self.peek(0).unwrap_or_default();
            self.cursor += 1;
            match byte {
                b'\\' => quoted = true,
                b'\'' | b'"' => {
                    quoted = true;
                    let close = self.rest().iter().position(|other| *other == byte);
                    let close = close.ok_or(ParseError::More)?;
                    delimiter.extend_from_slice(&self.rest()[..close]);
                    self.cursor += close + 1;
                }
                _ => delimiter.push(byte),
            }
        }
        if delimiter.is_empty() && !quoted {
            return self.missing_target_error();
        }
        let jump_index = self.emit(Op::Jump(0))?;
        self.heredocs.push(PendingHeredoc {
            jump_index,
            delimiter,
            strip_tabs,
            strip_final_newline,
            stream,
            quoted,
        });
        Ok(())
    }

    /// Reads and compiles the bodies of the here-documents started on the line that just ended.
    pub(super) fn parse_heredoc_bodies(&mut self) -> Result<(), ParseError> {
        for heredoc in std::mem::take(&mut self.heredocs) {
            let line_offset = self.line_number() - 1;
            let text = self.read_heredoc_body(&heredoc)?;
            let skip_body = self.emit(Op::Jump(0))?;
            self.patch_jump(Some(heredoc.jump_index));
            self.emit(Op::BeginWords)?;
            if heredoc.quoted {
                self.emit(Op::Text(text, true))?;
            } else {
                self.emit(Op::Text(Vec::new(), true))?;
                match self
                    .parse_nested_input(text, line_offset, |parser| parser.parse_double_quoted(b""))
                {
                    Err(ParseError::More) => return Err(ParseError::Stray("<<".to_owned())),
                    result => result?,
                }
            }
            self.emit(Op::Redirect(Redirect::Text(heredoc.stream)))?;
            self.emit(Op::Jump(heredoc.jump_index + 1))?;
            self.patch_jump(Some(skip_body));
        }
        Ok(())
    }

    fn read_heredoc_body(&mut self, heredoc: &PendingHeredoc) -> Result<Vec<u8>, ParseError> {
        let mut text = Vec::new();
        loop {
            let rest = self.rest();
            if rest.is_empty() {
                self.unterminated_heredoc = Some((heredoc.delimiter.clone(), heredoc.strip_tabs));
                return Err(ParseError::More);
            }
            let length = rest.iter().position(|byte| *byte == b'\n');
            let length = length.unwrap_or(rest.len());
            let mut line = &rest[..length];
            while heredoc.strip_tabs && line.first() == Some(&b'\t') {
                line = &line[1..];
            }
            let is_delimiter = line == heredoc.delimiter;
            if !is_delimiter {
                text.extend_from_slice(line);
                text.push(b'\n');
            }
            self.cursor = (self.cursor + length + 1).min(self.text.len());
            if is_delimiter {
                text.truncate(
                    text.len() - usize::from(heredoc.strip_final_newline && !text.is_empty()),
                );
                return Ok(text);
            }
        }
    }
}
