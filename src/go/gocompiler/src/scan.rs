//! Text to tokens, with the semicolons that Go puts at the ends of lines.

use super::token::{Pos, Sign, Token, Word};
use super::{COMPLEX, MISSING};

/// What is wrong with a text, and where.
pub(super) type Fault = (Pos, String);

/// Reads tokens one after the other.
pub(super) struct Scanner<'a> {
    text: &'a [u8],
    /// Where the text begins among all sources.
    base: Pos,
    at: usize,
    /// Whether a line's end is a semicolon here.
    ends: bool,
    /// Mistakes within tokens: what follows is read all the same.
    pub(super) faults: Vec<Fault>,
}

impl<'a> Scanner<'a> {
    pub(super) const fn new(text: &'a str, base: Pos) -> Self {
        Self {
            text: text.as_bytes(),
            base,
            at: 0,
            ends: false,
            faults: Vec::new(),
        }
    }

    /// How much of the text was read.
    pub(super) const fn place(&self) -> usize {
        self.at
    }

    fn peek(&self, ahead: usize) -> u8 {
        self.text.get(self.at + ahead).copied().unwrap_or_default()
    }

    fn fault(&mut self, pos: Pos, why: &str) {
        self.faults.push((pos, why.to_owned()));
    }

    const fn pos(&self, at: usize) -> Pos {
        self.base + at as Pos
    }

    /// Skips blanks and comments; the semicolon that a line's end is.
    fn skip(&mut self) -> Result<Option<(Pos, Token)>, Fault> {
        loop {
            let start = self.at;
            match self.peek(0) {
                b'\n' if self.ends => {
                    self.ends = false;
                    self.at += 1;
                    return Ok(Some((self.pos(start), Token::Semicolon("newline"))));
                }
                b' ' | b'\t' | b'\r' | b'\n' => self.at += 1,
                b'/' if self.peek(1) == b'/' => {
                    while self.at < self.text.len() && self.peek(0) != b'\n' {
                        self.at += 1;
                    }
                }
                b'/' if self.peek(1) == b'*' => {
                    let rest = &self.text[start + 2..];
                    let Some(end) = rest.windows(2).position(|window| window == b"*/") else {
                        return Err((self.pos(start), "comment not terminated".to_owned()));
                    };
                    self.at += end + 4;
                    if self.ends && rest[..end].contains(&b'\n') {
                        self.ends = false;
                        return Ok(Some((self.pos(start), Token::Semicolon("newline"))));
                    }
                }
                _ => return Ok(None),
            }
        }
    }

    /// The same scanner, to look ahead with.
    pub(super) const fn ahead(&self) -> Self {
        Self {
            faults: Vec::new(),
            ..*self
        }
    }

    /// Whether `range` follows before the next block or semicolon; `for` was the last token.
    pub(super) fn heads_range(&self) -> bool {
        let mut ahead = self.ahead();
        while let Ok((_, token)) = ahead.next() {
            match token {
                Token::Word(Word::Range) => return true,
                Token::Semicolon(_) | Token::End | Token::Sign(Sign::OpenBlock) => return false,
                _ => {}
            }
        }
        false
    }

    /// The next token and where it stands.
    pub(super) fn next(&mut self) -> Result<(Pos, Token), Fault> {
        if let Some(semicolon) = self.skip()? {
            return Ok(semicolon);
        }
        let start = self.at;
        let pos = self.pos(start);
        if start >= self.text.len() {
            let token = if self.ends {
                Token::Semicolon("EOF")
            } else {
                Token::End
            };
            self.ends = false;
            return Ok((pos, token));
        }
        let token = match self.peek(0) {
            b'a'..=b'z' | b'A'..=b'Z' | b'_' | 0x80.. => self.word(pos)?,
            b'0'..=b'9' => self.number(pos)?,
            b'.' if self.peek(1).is_ascii_digit() => self.number(pos)?,
            b'"' => self.text_literal(pos)?,
            b'`' => self.raw_literal(pos)?,
            b'\'' => self.character(pos)?,
            _ => self.sign(pos)?,
        };
        self.ends = token.ends_line();
        Ok((pos, token))
    }

    /// Goes on behind the block that was just opened; its text has no mistakes.
    pub(super) fn skip_block(&mut self) {
        let mut depth = 1;
        while depth > 0 && self.at < self.text.len() {
            let quote = self.peek(0);
            self.at += 1;
            match quote {
                b'{' => depth += 1,
                b'}' => depth -= 1,
                b'"' | b'\'' | b'`' => {
                    while self.at < self.text.len() && self.peek(0) != quote {
                        self.at += if quote != b'`' && self.peek(0) == b'\\' {
                            2
                        } else {
                            1
                        };
                    }
                    self.at += 1;
                }
                b'/' if self.peek(0) == b'/' => {
                    while self.at < self.text.len() && self.peek(0) != b'\n' {
                        self.at += 1;
                    }
                }
                _ => {}
            }
        }
        self.ends = true;
    }

    fn word(&mut self, pos: Pos) -> Result<Token, Fault> {
        let rest = &self.text[self.at..];
        let plain = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
        // What may be a word; all that follows would be looked at again and again.
        let may = |byte: &u8| plain(byte) || !byte.is_ascii();
        let rest = &rest[..rest
            .iter()
            .position(|byte| !may(byte))
            .unwrap_or(rest.len())];
        let text = std::str::from_utf8(rest).expect("a source is text");
        let letter = |letter: char| letter == '_' || letter.is_alphanumeric();
        let end = text.find(|other| !letter(other)).unwrap_or(text.len());
        let Some(first) = text.chars().next().filter(|_| end > 0) else {
            let wrong = text.chars().next().unwrap_or_default();
            let point = u32::from(wrong);
            let hint = format!("invalid character U+{point:04X} '{wrong}'");
            return Err((pos, hint));
        };
        if first.is_numeric() {
            let hint = format!(
                "identifier cannot begin with digit U+{:04X} '{first}'",
                u32::from(first)
            );
            return Err((pos, hint));
        }
        self.at += end;
        Ok(Token::of_word(&text[..end]))
    }

    /// A number: digits with their underscores and prefixes, as written.
    fn number(&mut self, pos: Pos) -> Result<Token, Fault> {
        let start = self.at;
        let hexadecimal = matches!(&self.text[start..], [b'0', b'x' | b'X', ..]);
        let prefixed =
            hexadecimal || matches!(&self.text[start..], [b'0', b'b' | b'B' | b'o' | b'O', ..]);
        if prefixed {
            self.at += 2;
        }
        let mut fraction = false;
        loop {
            match self.peek(0) {
                b'0'..=b'9' | b'_' => {}
                b'a'..=b'f' | b'A'..=b'F' if hexadecimal => {}
                b'e' | b'E' if !prefixed => {
                    fraction = true;
                    if matches!(self.peek(1), b'+' | b'-') {
                        self.at += 1;
                    }
                }
                b'p' | b'P' if hexadecimal => {
                    fraction = true;
                    if matches!(self.peek(1), b'+' | b'-') {
                        self.at += 1;
                    }
                }
                b'.' if (!prefixed || hexadecimal) && !fraction => fraction = true,
                b'.' if fraction => break,
                _ => break,
            }
            self.at += 1;
        }
        let text: String = self.text[start..self.at]
            .iter()
            .filter(|byte| **byte != b'_')
            .map(|byte| char::from(*byte))
            .collect();
        if self.peek(0) == b'i' {
            return Err((pos, format!("{COMPLEX} {MISSING}")));
        }
        if fraction {
            return Ok(Token::Float(text));
        }
        Ok(Token::Int(text))
    }

    fn raw_literal(&mut self, pos: Pos) -> Result<Token, Fault> {
        let rest = &self.text[self.at + 1..];
        let Some(end) = rest.iter().position(|byte| *byte == b'`') else {
            return Err((pos, "string not terminated".to_owned()));
        };
        self.at += end + 2;
        let text = rest[..end].iter().copied().filter(|byte| *byte != b'\r');
        Ok(Token::Text(text.collect()))
    }

    fn text_literal(&mut self, pos: Pos) -> Result<Token, Fault> {
        self.at += 1;
        let mut text = Vec::new();
        loop {
            match self.peek(0) {
                b'"' => {
                    self.at += 1;
                    return Ok(Token::Text(text));
                }
                b'\n' => {
                    self.fault(self.pos(self.at), "newline in string");
                    return Ok(Token::Text(text));
                }
                0 if self.at >= self.text.len() => {
                    return Err((pos, "string not terminated".to_owned()));
                }
                b'\\' => match self.escape(b'"')? {
                    (point, true) => text.push(point as u8),
                    (point, false) => {
                        let character = char::from_u32(point).unwrap_or('\u{fffd}');
                        text.extend(character.to_string().as_bytes());
                    }
                },
                byte => {
                    text.push(byte);
                    self.at += 1;
                }
            }
        }
    }

    fn character(&mut self, pos: Pos) -> Result<Token, Fault> {
        self.at += 1;
        let point = match self.peek(0) {
            b'\'' => return Err((pos, "empty rune literal or unescaped '".to_owned())),
            b'\n' => return Err((pos, "newline in rune literal".to_owned())),
            b'\\' => self.escape(b'\'')?.0,
            _ => {
                let rest = &self.text[self.at..self.text.len().min(self.at + 4)];
                let character = rest.utf8_chunks().next();
                let character = character.and_then(|chunk| chunk.valid().chars().next());
                let Some(character) = character else {
                    return Err((pos, "rune literal not terminated".to_owned()));
                };
                self.at += character.len_utf8();
                character.into()
            }
        };
        let rest = &self.text[self.at..];
        let length = rest.iter().position(|byte| matches!(byte, b'\'' | b'\n'));
        self.at += length.unwrap_or(rest.len());
        match length.map(|length| rest[length]) {
            None => self.fault(pos, "rune literal not terminated"),
            Some(b'\n') => self.fault(self.pos(self.at), "newline in rune literal"),
            Some(_) => {
                self.at += 1;
                if length > Some(0) {
                    self.fault(pos, "more than one character in rune literal");
                }
            }
        }
        Ok(Token::Character(point))
    }

    /// What a backslash and its letters mean, and whether it is a byte.
    fn escape(&mut self, quote: u8) -> Result<(u32, bool), Fault> {
        let pos = self.pos(self.at);
        let kind = self.peek(1);
        if self.at + 1 == self.text.len() {
            // Whoever reads the text complains of its end.
            self.at += 1;
            return Ok((0, true));
        }
        self.at += 2;
        let (digits, base) = match kind {
            b'a' => return Ok((7, true)),
            b'b' => return Ok((8, true)),
            b'f' => return Ok((12, true)),
            b'n' => return Ok((10, true)),
            b'r' => return Ok((13, true)),
            b't' => return Ok((9, true)),
            b'v' => return Ok((11, true)),
            b'\\' => return Ok((92, true)),
            _ if kind == quote => return Ok((quote.into(), true)),
            b'x' => (2, 16),
            b'u' => (4, 16),
            b'U' => (8, 16),
            b'0'..=b'7' => {
                self.at -= 1;
                (3, 8)
            }
            _ => {
                self.fault(pos + 1, "unknown escape");
                return Ok((kind.into(), true));
            }
        };
        let mut value = 0_u32;
        for _ in 0..digits {
            let digit = char::from(self.peek(0)).to_digit(base);
            let digit = digit.ok_or_else(|| (pos, "invalid character in escape".to_owned()))?;
            value = value.wrapping_mul(base).wrapping_add(digit);
            self.at += 1;
        }
        Ok((value, matches!(kind, b'x' | b'0'..=b'7')))
    }

    fn sign(&mut self, pos: Pos) -> Result<Token, Fault> {
        // None of these goes on.
        let lone = b"(){}[],;".contains(&self.peek(0));
        for length in (1..=if lone { 1 } else { 3 }).rev() {
            let end = (self.at + length).min(self.text.len());
            if let Some(token) = Token::of_sign(&self.text[self.at..end]) {
                self.at = end;
                return Ok(token);
            }
        }
        let wrong = char::from(self.peek(0));
        let point = u32::from(wrong);
        Err((pos, format!("invalid character U+{point:04X} '{wrong}'")))
    }
}
