//! A word: its quotes, and what stands behind a `$`.

use super::{Op, Quoting, Snag, commands::End, parser::Parser};

/// The variable that holds the line's number.
const LINE: &str = "LINENO";

/// Bytes of a command that `set -x` shows.
const SHOWN_MAX: usize = 1_000;

impl Parser<'_> {
    /// One word, up to what ends it.
    pub(super) fn word(&mut self, quoting: Quoting) -> Result<(), Snag> {
        self.tilde()?;
        let mut plain = Vec::new();
        while !self.ends_word() {
            self.piece(quoting, &mut plain)?;
        }
        self.plain_text(&mut plain, false)
    }

    /// Writes down text that was gathered.
    pub(super) fn plain_text(&mut self, text: &mut Vec<u8>, quoted: bool) -> Result<(), Snag> {
        if !text.is_empty() {
            self.emit(Op::Text(std::mem::take(text), quoted))?;
        }
        Ok(())
    }

    /// The next piece of a word.
    pub(super) fn piece(&mut self, quoting: Quoting, plain: &mut Vec<u8>) -> Result<(), Snag> {
        match (self.peek(0), self.peek(1)) {
            (None, _) => return Err(Snag::More),
            // It joins what is yet to come, if anything is.
            (Some(b'\\'), None) => (self.at, self.joins) = (self.at + 1, true),
            (Some(b'\\'), Some(b'\n')) => self.at += 2,
            (Some(b'\\'), Some(byte)) => {
                self.plain_text(plain, false)?;
                self.emit(Op::Text(vec![byte], true))?;
                self.at += 2;
            }
            (Some(b'\''), _) => {
                self.plain_text(plain, false)?;
                self.at += 1;
                let quote = |byte: &u8| *byte == b'\'';
                let length = self.rest().iter().position(quote).ok_or(Snag::More)?;
                let text = self.rest()[..length].to_vec();
                self.emit(Op::Text(text, true))?;
                self.at += length + 1;
            }
            (Some(b'"'), _) => {
                self.plain_text(plain, false)?;
                self.at += 1;
                // Quotes make a word, but for those around a list alone, which may be empty.
                if self.is_list() {
                    self.dollar(Quoting::Quoted)?;
                    if self.eat("\"") {
                        return Ok(());
                    }
                }
                self.emit(Op::Text(Vec::new(), true))?;
                self.quoted(b"\"")?;
            }
            (Some(b'$'), Some(b'\'')) => {
                self.plain_text(plain, false)?;
                self.at += 2;
                let text = self.ansi()?;
                self.emit(Op::Text(text, true))?;
            }
            (Some(b'$'), Some(b'"')) => self.at += 1,
            (Some(b'<' | b'>'), Some(b'(')) => {
                self.plain_text(plain, false)?;
                self.command_file()?;
            }
            (Some(b'$' | b'`'), _) => {
                self.plain_text(plain, false)?;
                self.dollar(quoting)?;
            }
            (Some(sign), Some(b'(')) if self.extended && b"?*+@!".contains(&sign) => {
                self.group(plain)?;
            }
            (Some(byte), _) => {
                plain.push(byte);
                self.at += 1;
            }
        }
        Ok(())
    }

    /// `@(a|b)` and its like, up to the bracket that closes it.
    fn group(&mut self, plain: &mut Vec<u8>) -> Result<(), Snag> {
        self.is_newer = true;
        let mut depth = 0_usize;
        loop {
            let byte = self.peek(0).ok_or(Snag::More)?;
            match byte {
                b'(' => depth += 1,
                b')' => depth -= 1,
                _ => {}
            }
            if b"()|<>&; ".contains(&byte) || depth == 0 {
                plain.push(byte);
                self.at += 1;
            } else {
                self.piece(Quoting::Whole, plain)?;
            }
            if byte == b')' && depth == 0 {
                return Ok(());
            }
        }
    }

    /// Whether `$@`, `${x[@]}` or the like stands here.
    fn is_list(&self) -> bool {
        let Some(rest) = self.rest().strip_prefix(b"$") else {
            return false;
        };
        let Some(rest) = rest.strip_prefix(b"{") else {
            return rest.starts_with(b"@");
        };
        let rest = rest.strip_prefix(b"!").unwrap_or(rest);
        let letter = |byte: &&u8| byte.is_ascii_alphanumeric() || **byte == b'_';
        let name = rest.iter().take_while(letter).count();
        let behind = &rest[name..];
        behind.starts_with(b"[@]") || (name == 0 && behind.starts_with(b"@"))
    }

    /// Text in which values are filled in and all else stands for itself, up to its end.
    pub(super) fn quoted(&mut self, end: &[u8]) -> Result<(), Snag> {
        let mut plain = Vec::new();
        loop {
            if self.rest().starts_with(end) && !end.is_empty() {
                self.at += end.len();
                return self.plain_text(&mut plain, true);
            }
            match (self.peek(0), self.peek(1)) {
                (None, _) if end.is_empty() => return self.plain_text(&mut plain, true),
                (None, _) => return Err(Snag::More),
                (Some(b'\\'), Some(b'\n')) => self.at += 2,
                (Some(b'\\'), Some(byte)) if b"$`\\".contains(&byte) || end == [byte] => {
                    plain.push(byte);
                    self.at += 2;
                }
                (Some(b'$' | b'`'), _) => {
                    self.plain_text(&mut plain, true)?;
                    self.dollar(Quoting::Quoted)?;
                }
                // `"${X:-"…"}"`
                (Some(b'"'), _) if end == b"}" => self.at += 1,
                (Some(byte), _) => {
                    plain.push(byte);
                    self.at += 1;
                }
            }
        }
    }

    /// What stands in `$'…'`.
    fn ansi(&mut self) -> Result<Vec<u8>, Snag> {
        let mut text = Vec::new();
        loop {
            let byte = self.peek(0).ok_or(Snag::More)?;
            self.at += 1;
            match byte {
                b'\'' => return Ok(text),
                b'\\' => {
                    let escape = self.peek(0).ok_or(Snag::More)?;
                    self.at += 1;
                    self.ansi_escape(escape, &mut text);
                }
                _ => text.push(byte),
            }
        }
    }

    fn ansi_escape(&mut self, escape: u8, text: &mut Vec<u8>) {
        let byte = match escape {
            b'a' => 7,
            b'b' => 8,
            b'e' | b'E' => 27,
            b'f' => 12,
            b'n' => b'\n',
            b'r' => b'\r',
            b't' => b'\t',
            b'v' => 11,
            b'x' => self.digits(2, 16) as u8,
            b'u' | b'U' => {
                let code = self.digits(if escape == b'u' { 4 } else { 8 }, 16);
                let letter = char::from_u32(code).unwrap_or(char::REPLACEMENT_CHARACTER);
                return text.extend_from_slice(letter.to_string().as_bytes());
            }
            b'0'..=b'7' => {
                self.at -= 1;
                self.digits(3, 8) as u8
            }
            b'\\' | b'\'' | b'"' | b'?' => escape,
            _ => {
                text.push(b'\\');
                escape
            }
        };
        text.push(byte);
    }

    fn digits(&mut self, most: usize, base: u32) -> u32 {
        let mut value: u32 = 0;
        for _ in 0..most {
            let digit = self
                .peek(0)
                .and_then(|byte| char::from(byte).to_digit(base));
            let Some(digit) = digit else { break };
            value = value.wrapping_mul(base).wrapping_add(digit);
            self.at += 1;
        }
        value
    }

    /// What a `$` or a backquote begins; a lone `$` stands for itself.
    fn dollar(&mut self, quoting: Quoting) -> Result<(), Snag> {
        if self.peek(0) == Some(b'`') {
            self.backquotes()?;
        }
        self.at += 1;
        match self.peek(0) {
            Some(b'(') if self.peek(1) == Some(b'(') && self.is_sum() => {
                self.at += 2;
                self.within(|parser| parser.sum_text(b"))"))?;
                self.emit(Op::Arithmetic(quoting))?;
            }
            Some(b'(') => {
                self.at += 1;
                self.file_text();
                let begun = self.emit(Op::Jump(0))?;
                self.within(|parser| parser.list(End::Bracket))?;
                self.at += 1;
                self.emit(Op::Exit)?;
                self.ops[begun] = Op::CommandSubstitution(self.ops.len(), quoting);
            }
            Some(b'{') => {
                self.at += 1;
                self.within(|parser| parser.braced(quoting))?;
            }
            // As it was written long ago.
            Some(b'[') => {
                (self.at, self.is_newer) = (self.at + 1, true);
                self.within(|parser| parser.sum_text(b"]"))?;
                self.emit(Op::Arithmetic(quoting))?;
            }
            Some(sign) if b"@*#?!$-".contains(&sign) || sign.is_ascii_digit() => {
                let name = self.take(1);
                self.emit(Op::Value(name, quoting))?;
            }
            _ => match self.name() {
                0 => drop(self.emit(Op::Text(b"$".to_vec(), false))?),
                length => {
                    let name = self.take(length);
                    self.value(name, quoting)?;
                }
            },
        }
        Ok(())
    }

    /// The value of a name; that of the line depends on where it is asked for.
    pub(super) fn value(&mut self, name: String, quoting: Quoting) -> Result<(), Snag> {
        let name = match name.as_str() {
            LINE => format!("{LINE}+{}", self.line()),
            _ => name,
        };
        self.emit(Op::Value(name, quoting))?;
        Ok(())
    }

    /// `<(…)` and `>(…)`: a file that a command writes, or reads.
    fn command_file(&mut self) -> Result<(), Snag> {
        let (written, named) = (self.peek(0) == Some(b'<'), !self.aims);
        (self.at, self.is_newer) = (self.at + 2, true);
        let begun = self.emit(Op::Jump(0))?;
        self.aims = false;
        self.within(|parser| parser.list(End::Bracket))?;
        (self.at, self.aims) = (self.at + 1, !named);
        self.emit(Op::Exit)?;
        self.ops[begun] = Op::ProcessSubstitution(self.ops.len(), [written, named]);
        Ok(())
    }

    /// `$(<FILE)` is the text of the file.
    fn file_text(&mut self) {
        let rest = self.rest().trim_ascii_start();
        let Some(file) = rest.strip_prefix(b"<").map(<[u8]>::trim_ascii_start) else {
            return;
        };
        let ends = |byte: &u8| b" \t\r\n;&|()<>".contains(byte);
        let length = file.iter().position(ends).unwrap_or(file.len());
        let (word, behind) = file.split_at(length);
        // A blank may stand in quotes or in a command.
        let whole = !word.iter().any(|byte| b"'\"`\\".contains(byte)) && !word.ends_with(b"$");
        let quoted = || {
            let quote = word.first().filter(|byte| b"'\"".contains(byte))?;
            let close = file[1..].iter().position(|byte| byte == quote)?;
            Some(&file[close + 2..])
        };
        let behind = if whole { Some(behind) } else { quoted() };
        if length > 0 && behind.is_some_and(|bytes| bytes.trim_ascii_start().starts_with(b")")) {
            self.splice(0, b"cat ");
        }
    }

    /// Backquotes become `$(…)`, with one backslash less within.
    fn backquotes(&mut self) -> Result<(), Snag> {
        let (mut inside, mut at) = (b"$(".to_vec(), self.at + 1);
        loop {
            match (self.text.get(at), self.text.get(at + 1)) {
                (None, _) => return Err(Snag::More),
                (Some(b'`'), _) => break,
                (Some(b'\\'), Some(byte)) if b"$`\\".contains(byte) => {
                    inside.push(*byte);
                    at += 1;
                }
                (Some(byte), _) => inside.push(*byte),
            }
            at += 1;
        }
        // A comment within must end.
        inside.extend_from_slice(b"\n)");
        self.splice(at + 1 - self.at, &inside);
        Ok(())
    }

    /// Whether `((` is closed by `))`, and no two groups.
    pub(super) fn is_sum(&self) -> bool {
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

    /// A sum that is a command, up to its end.
    pub(super) fn sum(&mut self, end: &[u8]) -> Result<(), Snag> {
        let (from, line) = self.header();
        self.sum_text(end)?;
        let text = self.shown(from, &line);
        let text = text.get(..text.len().saturating_sub(end.len()));
        self.emit(Op::Show(format!("(( {} ))", text.unwrap_or_default())))?;
        self.emit(Op::Let)?;
        Ok(())
    }

    /// Where something begins that `set -x` shows, and that line.
    pub(super) fn header(&self) -> (usize, Vec<u8>) {
        let line = self.rest().iter().take_while(|byte| **byte != b'\n');
        (self.place(), line.take(SHOWN_MAX).copied().collect())
    }

    /// What stands from there up to here.
    pub(super) fn shown(&self, from: usize, line: &[u8]) -> String {
        let length = (self.place() - from).min(line.len());
        String::from_utf8_lossy(&line[..length]).into_owned()
    }

    /// Text to be summed up, up to its end, onto the pile.
    pub(super) fn sum_text(&mut self, end: &[u8]) -> Result<(), Snag> {
        self.emit(Op::BeginWords)?;
        let (mut plain, mut depth) = (Vec::new(), 0usize);
        loop {
            if depth == 0 && self.rest().starts_with(end) {
                self.at += end.len();
                return self.plain_text(&mut plain, true);
            }
            match self.peek(0) {
                None => return Err(Snag::More),
                Some(b'$' | b'`') => {
                    self.plain_text(&mut plain, true)?;
                    self.dollar(Quoting::Quoted)?;
                    continue;
                }
                // Quotes mean nothing there.
                Some(b'"') => {}
                Some(byte) => {
                    match byte {
                        b'(' => depth += 1,
                        b')' if depth == 0 => return self.stray(),
                        b')' => depth -= 1,
                        _ => {}
                    }
                    plain.push(byte);
                }
            }
            self.at += 1;
        }
    }
}
