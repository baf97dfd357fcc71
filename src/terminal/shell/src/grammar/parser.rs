//! What all of the grammar stands on: the text, the place in it, the steps written so far.

use super::{Code, Op, Snag, commands::End, marks::Mark};
use units::Map;

/// Brackets and loops within each other.
const DEPTH_MAX: usize = 100;

/// Bytes that are put before a text at once.
const ROOM: usize = 4_096;

/// Steps of a script.
const OPS_MAX: usize = 1_000_000;

/// A here-document whose text begins behind this line.
pub(super) struct Here {
    /// The step that goes to it.
    pub(super) from: usize,
    pub(super) end: Vec<u8>,
    /// Tabs before its lines are left out.
    pub(super) tabs: bool,
    /// So is the newline before its end.
    pub(super) bare: bool,
    pub(super) stream: u8,
    pub(super) quoted: bool,
}

pub(super) struct Parser<'a> {
    pub(super) text: Vec<u8>,
    pub(super) at: usize,
    pub(super) ops: Vec<Op>,
    pub(super) heres: Vec<Here>,
    pub(super) functions: Vec<String>,
    pub(super) programs: Vec<String>,
    pub(super) aliases: &'a Map<String, String>,
    /// Aliases written out, and how much text was left behind each.
    pub(super) grown: Vec<(String, usize)>,
    depth: usize,
    /// Lines before this text: that of a here-document is read by itself.
    pub(super) before: usize,
    /// Lines that were counted, and up to where.
    counted: (usize, usize),
    /// Bytes put before the text, for what takes the place of shorter words.
    pub(super) room: usize,
    pub(super) is_newer: bool,
    /// `@(a|b)` is a pattern: the text, or a line before, asks for that.
    pub(super) extended: bool,
    /// The steps that lines begin with.
    pub(super) lines: Vec<usize>,
    /// A backslash ends the text.
    pub(super) joins: bool,
    /// A word is being read that a stream is turned to.
    pub(super) aims: bool,
    /// Where commands and words stand.
    pub(super) marks: Vec<Mark>,
    /// The next command reads from a pipe.
    pub(super) piped: bool,
    /// The line that a here-document waits for at the end of the text, and whether tabs may stand
    /// before it.
    pub(super) awaited: Option<(Vec<u8>, bool)>,
}

/// What is read by itself, and where the reader stands in it.
type Source = (Vec<u8>, usize, usize, (usize, usize), usize);

impl<'a> Parser<'a> {
    pub(super) fn new(text: &str, aliases: &'a Map<String, String>) -> Self {
        Self {
            text: text.as_bytes().to_vec(),
            at: 0,
            ops: Vec::new(),
            heres: Vec::new(),
            functions: Vec::new(),
            programs: Vec::new(),
            aliases,
            grown: Vec::new(),
            depth: 0,
            before: 0,
            counted: (0, 0),
            room: 0,
            is_newer: false,
            aims: false,
            joins: false,
            lines: Vec::new(),
            extended: text.contains("extglob"),
            marks: Vec::new(),
            piped: false,
            awaited: None,
        }
    }

    /// Begins anew at a place of the text, with nothing begun.
    pub(super) fn restart(&mut self, at: usize) {
        self.at = at + self.room;
        (self.depth, self.awaited, self.joins) = (0, None, false);
        self.ops.clear();
        self.heres.clear();
        self.marks.clear();
        self.functions.clear();
        self.programs.clear();
    }

    /// Where the reader stands in the text as it was given.
    pub(super) const fn place(&self) -> usize {
        self.at.saturating_sub(self.room)
    }

    /// Reads another text by itself: what it leaves open ends with it.
    pub(super) fn apart<T>(
        &mut self,
        text: Vec<u8>,
        before: usize,
        read: impl FnOnce(&mut Self) -> Result<T, Snag>,
    ) -> Result<T, Snag> {
        let outer = self.exchange((text, 0, before, (0, 0), 0));
        let grown = std::mem::take(&mut self.grown);
        let marks = std::mem::take(&mut self.marks);
        let done = self.within(read);
        self.marks = marks;
        // What is wrong is told with the line that it is on.
        if done.is_ok() {
            self.exchange(outer);
            self.grown = grown;
        }
        done
    }

    fn exchange(&mut self, other: Source) -> Source {
        let (text, at, before, counted, room) = other;
        (
            std::mem::replace(&mut self.text, text),
            std::mem::replace(&mut self.at, at),
            std::mem::replace(&mut self.before, before),
            std::mem::replace(&mut self.counted, counted),
            std::mem::replace(&mut self.room, room),
        )
    }

    pub(super) fn script(&mut self) -> Result<Code, Snag> {
        self.list(End::Text)?;
        self.documents()?;
        self.emit(Op::Exit)?;
        let functions = &self.functions;
        self.programs.retain(|program| !functions.contains(program));
        Ok(Code {
            ops: std::mem::take(&mut self.ops),
            programs: std::mem::take(&mut self.programs),
            lines: std::mem::take(&mut self.lines),
            is_newer: self.is_newer,
        })
    }

    /// The line that is being read, from 1.
    pub(super) fn line(&mut self) -> usize {
        let to = self.at.min(self.text.len());
        let (lines, from) = self.counted;
        let read = self.text.get(from..to).unwrap_or_default();
        let lines = lines + read.iter().filter(|byte| **byte == b'\n').count();
        self.counted = (lines, to.max(from));
        1 + self.before + lines
    }

    /// A snag with its line, where there are several.
    pub(super) fn placed(&mut self, text: &str, snag: Snag) -> Snag {
        let line = self.line();
        match text.lines().nth(line - 1) {
            Some(words) if snag != Snag::More && text.trim_end().contains('\n') => {
                let words = words.trim().chars().take(60).collect();
                Snag::Line(line, words, Box::new(snag))
            }
            _ => snag,
        }
    }

    pub(super) fn peek(&self, ahead: usize) -> Option<u8> {
        self.text.get(self.at + ahead).copied()
    }

    pub(super) fn rest(&self) -> &[u8] {
        &self.text[self.at.min(self.text.len())..]
    }

    pub(super) fn emit(&mut self, op: Op) -> Result<usize, Snag> {
        if self.ops.len() >= OPS_MAX {
            return Err(Snag::TooLong);
        }
        self.ops.push(op);
        Ok(self.ops.len() - 1)
    }

    /// Takes a sign that stands here.
    pub(super) fn eat(&mut self, sign: &str) -> bool {
        let there = self.rest().starts_with(sign.as_bytes());
        self.at += if there { sign.len() } else { 0 };
        there
    }

    /// Something that stands where it cannot; at the end of the text more may come.
    pub(super) fn stray<T>(&self) -> Result<T, Snag> {
        let rest = self.rest();
        if rest.is_empty() {
            return Err(Snag::More);
        }
        let letter = |byte: &&u8| !b" \t\n;&|()<>".contains(byte);
        let length = match rest.iter().take_while(letter).count() {
            0 if rest.len() > 1 && rest[0] == rest[1] => 2,
            0 => 1,
            length => length,
        };
        let sign = String::from_utf8_lossy(&rest[..length]);
        Err(Snag::Stray(match sign.as_ref() {
            "\n" => "the end of the line".to_owned(),
            sign => sign.chars().take(40).collect(),
        }))
    }

    /// Reads what lies within something else.
    pub(super) fn within<T>(
        &mut self,
        read: impl FnOnce(&mut Self) -> Result<T, Snag>,
    ) -> Result<T, Snag> {
        self.depth += 1;
        if self.depth > DEPTH_MAX {
            return Err(Snag::TooDeep);
        }
        let done = read(self)?;
        self.depth -= 1;
        Ok(done)
    }

    /// Blanks, and lines that a backslash joins.
    pub(super) fn blanks(&mut self) {
        loop {
            match (self.peek(0), self.peek(1)) {
                (Some(b' ' | b'\t' | b'\r'), _) => self.at += 1,
                (Some(b'\\'), Some(b'\n')) => self.at += 2,
                (Some(b'#'), _) => {
                    let rest = self.rest().iter();
                    self.at += rest.take_while(|byte| **byte != b'\n').count();
                }
                _ => return,
            }
        }
    }

    /// Blanks, comments and ends of lines; here-documents begin behind these.
    pub(super) fn gap(&mut self) -> Result<(), Snag> {
        loop {
            self.blanks();
            if self.peek(0) != Some(b'\n') {
                return Ok(());
            }
            self.at += 1;
            self.documents()?;
        }
    }

    /// The unquoted word that stands here, if it is one.
    pub(super) fn bare(&self) -> &str {
        let rest = self.rest();
        let plain = |byte: &&u8| !b" \t\r\n;&|()<>".contains(byte);
        let length = rest.iter().take_while(plain).count();
        let word = std::str::from_utf8(&rest[..length]).unwrap_or_default();
        if word.contains(['\'', '"', '\\', '$', '`']) {
            return "";
        }
        word
    }

    /// Takes a word of the language.
    pub(super) fn keyword(&mut self, word: &str) -> bool {
        let there = self.bare() == word;
        self.at += if there { word.len() } else { 0 };
        there
    }

    /// The same at the end of a line, behind which nothing may follow.
    pub(super) fn refuse<T>(&self) -> Result<T, Snag> {
        if self.rest().is_empty() {
            return Err(Snag::Stray("the end of the line".to_owned()));
        }
        self.stray()
    }

    /// Takes a word of the language that must stand here.
    pub(super) fn expect(&mut self, word: &str) -> Result<(), Snag> {
        self.gap()?;
        if self.keyword(word) {
            return Ok(());
        }
        self.stray()
    }

    /// The length of the name that stands here.
    pub(super) fn name(&self) -> usize {
        let rest = self.rest();
        let letter = |byte: &&u8| byte.is_ascii_alphanumeric() || **byte == b'_';
        match rest.first() {
            Some(first) if !first.is_ascii_digit() => rest.iter().take_while(letter).count(),
            _ => 0,
        }
    }

    /// Takes so many bytes as text.
    pub(super) fn take(&mut self, length: usize) -> String {
        let taken = String::from_utf8_lossy(&self.rest()[..length]).into_owned();
        self.at += length;
        taken
    }

    /// Puts other text in the place of the next bytes. It ends where they did, so that nothing
    /// behind it moves; what was read before gives room.
    pub(super) fn splice(&mut self, length: usize, text: &[u8]) {
        self.line();
        let mut end = (self.at + length).min(self.text.len());
        if text.len() > end {
            let room = text.len().max(ROOM);
            self.text.splice(0..0, std::iter::repeat_n(b' ', room));
            self.room += room;
            end += room;
        }
        self.at = end - text.len();
        self.text[self.at..end].copy_from_slice(text);
        self.counted.1 = self.at;
    }
}
