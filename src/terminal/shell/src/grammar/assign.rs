//! Variables that are set: texts, lists and their elements.

use super::{Op, Quoting, Snag, parameter::FOUND, parser::Parser};

/// Bytes that one looks ahead for the `]=` behind `x[`.
const AHEAD: usize = 4_096;

impl Parser<'_> {
    /// `NAME=VALUE`, `NAME+=VALUE`, `NAME[i]=VALUE` or `NAME=(…)` before a program.
    pub(super) fn assignment(&mut self) -> Result<bool, Snag> {
        let length = self.name();
        let key = if length > 0 { self.key(length) } else { 0 };
        let behind = self.peek(length + key) == Some(b'+');
        let sign = length + key + usize::from(behind);
        if length == 0 || self.peek(sign) != Some(b'=') {
            return Ok(false);
        }
        let name = self.take(length);
        if key > 0 {
            self.is_newer = true;
            self.subscript(name)?;
            self.at += 1 + usize::from(behind);
            self.set_text(FOUND.to_owned(), behind)?;
            self.emit(Op::EndSubscript)?;
            return Ok(true);
        }
        self.at += 1 + usize::from(behind);
        if self.peek(0) == Some(b'(') {
            self.array_value(name, [behind, false])?;
        } else {
            self.set_text(name, behind)?;
        }
        Ok(true)
    }

    fn set_text(&mut self, name: String, behind: bool) -> Result<(), Snag> {
        self.emit(Op::BeginWords)?;
        self.value_word()?;
        self.emit(Op::Set(name, behind))?;
        Ok(())
    }

    /// The length of a `[…]` from there on, with a `=` or `+=` behind it.
    fn key(&self, from: usize) -> usize {
        let rest = self.rest().get(from..).unwrap_or_default();
        if rest.first() != Some(&b'[') {
            return 0;
        }
        let (mut depth, mut quote) = (0_usize, None);
        for (at, byte) in rest.iter().enumerate().take(AHEAD) {
            match (quote, byte) {
                (Some(sign), byte) if sign == byte => quote = None,
                (None, b'\'' | b'"') => quote = Some(byte),
                (None, b'[') => depth += 1,
                (None, b']') => depth -= 1,
                (None, b'\n' | b';') => return 0,
                _ => {}
            }
            if depth == 0 {
                let behind = &rest[at + 1..];
                let sets = behind.starts_with(b"=") || behind.starts_with(b"+=");
                return if sets { at + 1 } else { 0 };
            }
        }
        0
    }

    /// `(a b [7]=c)`
    pub(super) fn array_value(&mut self, name: String, kind: [bool; 2]) -> Result<(), Snag> {
        self.is_newer = true;
        self.emit(Op::BeginArray)?;
        self.at += 1;
        loop {
            self.gap()?;
            if self.eat(")") {
                break;
            }
            if self.ends_word() {
                return self.stray();
            }
            let key = self.key(0);
            if key > 0 && self.peek(key) == Some(b'=') {
                self.subscript(String::new())?;
                self.at += 1;
                self.emit(Op::BeginWords)?;
                self.word(Quoting::Whole)?;
                self.emit(Op::ArrayElement)?;
            } else {
                self.emit(Op::BeginWords)?;
                self.expand_braces();
                // Braces may have made several.
                loop {
                    self.word(Quoting::Split)?;
                    self.emit(Op::NextWord)?;
                    if self.peek(0) != Some(b' ') {
                        break;
                    }
                    self.at += 1;
                    if self.ends_word() || self.key(0) > 0 {
                        break;
                    }
                }
                self.emit(Op::ArrayWords)?;
            }
        }
        self.emit(Op::SetArray(name, kind))?;
        Ok(())
    }

    /// The value behind a `=`: a `~` may stand at its beginning, and behind each colon.
    pub(super) fn value_word(&mut self) -> Result<(), Snag> {
        self.tilde()?;
        let mut plain = Vec::new();
        while !self.ends_word() {
            let colon = self.peek(0) == Some(b':');
            self.piece(Quoting::Whole, &mut plain)?;
            if colon && self.peek(0) == Some(b'~') {
                self.plain_text(&mut plain, false)?;
                self.tilde()?;
            }
        }
        self.plain_text(&mut plain, false)
    }

    /// `~` and `~/…`
    pub(super) fn tilde(&mut self) -> Result<(), Snag> {
        let ends = |byte: Option<u8>| byte.is_none_or(|byte| b" \t\r\n;&|()<>/:".contains(&byte));
        if self.peek(0) == Some(b'~') && ends(self.peek(1)) {
            self.at += 1;
            self.emit(Op::Value("HOME".to_owned(), Quoting::Quoted))?;
        } else if self.rest().starts_with(b"~root") && ends(self.peek(5)) {
            self.at += 5;
            self.emit(Op::Text(b"/root".to_vec(), true))?;
        }
        Ok(())
    }
}

/// Whether a word is `NAME=VALUE`.
pub fn is_assignment(word: &[u8]) -> bool {
    let Some(length) = word.iter().position(|byte| *byte == b'=') else {
        return false;
    };
    let letter = |byte: &u8| byte.is_ascii_alphanumeric() || *byte == b'_';
    let name = &word[..length];
    name.first().is_some_and(|byte| !byte.is_ascii_digit()) && name.iter().all(letter)
}
