//! Redirections, and the texts of here-documents.

use super::{
    Op, Quoting, Redirect, Snag,
    marks::Mark,
    parser::{Here, Parser},
};

/// Streams of a shell.
pub const STREAMS: u8 = 16;

/// The stream whose number a variable holds.
pub const NAMED: u8 = u8::MAX;

impl Parser<'_> {
    /// Takes a redirection, if one stands here.
    pub(super) fn redirection(&mut self) -> Result<bool, Snag> {
        let rest = self.rest();
        let both = rest.starts_with(b"&>");
        let digits = rest.iter().take_while(|byte| byte.is_ascii_digit()).count();
        let named = self.stream_name();
        let length = if named > 0 { named } else { digits };
        let behind = rest.get(length..).unwrap_or_default();
        let file = matches!(behind, [b'<' | b'>', b'(', ..]);
        if !both && (file || !matches!(behind.first(), Some(b'<' | b'>'))) {
            return Ok(false);
        }
        let number = if named > 0 {
            self.is_newer = true;
            let name = self.take(named);
            self.emit(Op::NameStream(name[1..named - 1].to_owned()))?;
            Some(NAMED)
        } else if digits > 0 {
            let number = self.take(digits).parse().unwrap_or(NAMED);
            if number >= STREAMS {
                return self.stray();
            }
            Some(number)
        } else {
            None
        };
        self.at += usize::from(both);
        if self.eat("<") {
            return self.input(number);
        }
        self.at += 1;
        let behind = self.eat(">");
        let stream = number.unwrap_or(1);
        if !behind && self.eat("&") {
            return self.same(stream, number.is_some());
        }
        if !behind {
            self.eat("|");
        }
        self.target()?;
        self.is_newer |= stream > 2;
        self.emit(Op::Redirect(Redirect::Write(stream, behind)))?;
        if both {
            self.emit(Op::Redirect(Redirect::Same(2, 1)))?;
        }
        Ok(true)
    }

    /// The length of the `{NAME}` that stands before a sign; the shell picks the number.
    fn stream_name(&self) -> usize {
        let rest = self.rest();
        let letter = |byte: &&u8| byte.is_ascii_alphanumeric() || **byte == b'_';
        match rest.split_first() {
            Some((b'{', rest)) => match rest.iter().take_while(letter).count() {
                0 => 0,
                length if matches!(rest.get(length..), Some([b'}', b'<' | b'>', ..])) => length + 2,
                _ => 0,
            },
            _ => 0,
        }
    }

    fn input(&mut self, number: Option<u8>) -> Result<bool, Snag> {
        let stream = number.unwrap_or(0);
        if self.eat("<<") {
            self.target()?;
            self.emit(Op::Text(b"\n".to_vec(), true))?;
            self.emit(Op::Redirect(Redirect::Text(stream)))?;
        } else if self.eat("<") {
            let tabs = self.eat("-");
            // `<<~EOF`: the newline before the end is none of the text.
            let bare = self.eat("~");
            self.blanks();
            self.announce(tabs, bare, stream)?;
        } else if self.eat("&") {
            return self.same(stream, true);
        } else {
            let both = self.eat(">");
            self.target()?;
            let turn = if both {
                Redirect::Update(stream)
            } else {
                Redirect::Read(stream)
            };
            self.emit(Op::Redirect(turn))?;
        }
        Ok(true)
    }

    /// What stands behind `>&`.
    fn same(&mut self, stream: u8, numbered: bool) -> Result<bool, Snag> {
        let word = self.bare().to_owned();
        let (number, moves) = match word.strip_suffix('-') {
            Some(number) => (number, true),
            None => (word.as_str(), false),
        };
        let turn = match number.parse::<u8>() {
            Ok(from) if from < STREAMS => Redirect::Same(stream, from),
            _ if word == "-" => Redirect::Close(stream),
            // `>&$fd`
            _ if self.peek(0) == Some(b'$') => {
                self.is_newer = true;
                self.target()?;
                self.emit(Op::Redirect(Redirect::Named(stream)))?;
                return Ok(true);
            }
            _ if numbered || number.parse::<u32>().is_ok() => return self.stray(),
            _ => {
                self.target()?;
                self.emit(Op::Redirect(Redirect::Write(1, false)))?;
                self.emit(Op::Redirect(Redirect::Same(2, 1)))?;
                return Ok(true);
            }
        };
        self.at += word.len();
        self.emit(Op::Redirect(turn))?;
        if let Redirect::Same(_, from) = turn {
            self.is_newer |= from > 2 || moves;
            if moves {
                self.emit(Op::Redirect(Redirect::Close(from)))?;
            }
        }
        Ok(true)
    }

    /// The word behind the sign, onto the pile.
    fn target(&mut self) -> Result<(), Snag> {
        self.blanks();
        let (mark, from) = (self.marks.len(), self.place());
        self.marks.push(Mark::Target(from..from));
        if self.ends_word() {
            return self.aimless();
        }
        self.emit(Op::BeginWords)?;
        self.aims = true;
        self.word(Quoting::Whole)?;
        self.aims = false;
        if let Some(Mark::Target(place)) = self.marks.get_mut(mark) {
            place.end = self.at.saturating_sub(self.room);
        }
        Ok(())
    }

    /// Nothing follows a sign: the next line is no part of it.
    fn aimless(&self) -> Result<(), Snag> {
        if !matches!(self.peek(0), None | Some(b'\n')) {
            return self.stray();
        }
        let before = self.text[..self.at].trim_ascii_end().last();
        let sign = if before == Some(&b'<') { "<" } else { ">" };
        Err(Snag::Stray(sign.to_owned()))
    }

    /// The word that ends a here-document; its text follows the line.
    fn announce(&mut self, tabs: bool, bare: bool, stream: u8) -> Result<(), Snag> {
        let (mut end, mut quoted) = (Vec::new(), false);
        while !self.ends_word() {
            let byte = self.peek(0).unwrap_or_default();
            self.at += 1;
            match byte {
                b'\\' => quoted = true,
                b'\'' | b'"' => {
                    quoted = true;
                    let close = self.rest().iter().position(|sign| *sign == byte);
                    let close = close.ok_or(Snag::More)?;
                    end.extend_from_slice(&self.rest()[..close]);
                    self.at += close + 1;
                }
                _ => end.push(byte),
            }
        }
        if end.is_empty() && !quoted {
            return self.aimless();
        }
        let from = self.emit(Op::Jump(0))?;
        self.heres.push(Here {
            from,
            end,
            tabs,
            bare,
            stream,
            quoted,
        });
        Ok(())
    }

    /// The texts of the here-documents of the line that has just ended.
    pub(super) fn documents(&mut self) -> Result<(), Snag> {
        for here in std::mem::take(&mut self.heres) {
            let first = self.line() - 1;
            let text = self.document(&here)?;
            let behind = self.emit(Op::Jump(0))?;
            self.close(Some(here.from));
            self.emit(Op::BeginWords)?;
            if here.quoted {
                self.emit(Op::Text(text, true))?;
            } else {
                self.emit(Op::Text(Vec::new(), true))?;
                match self.apart(text, first, |parser| parser.quoted(b"")) {
                    Err(Snag::More) => return Err(Snag::Stray("<<".to_owned())),
                    read => read?,
                }
            }
            self.emit(Op::Redirect(Redirect::Text(here.stream)))?;
            self.emit(Op::Jump(here.from + 1))?;
            self.close(Some(behind));
        }
        Ok(())
    }

    fn document(&mut self, here: &Here) -> Result<Vec<u8>, Snag> {
        let mut text = Vec::new();
        loop {
            let rest = self.rest();
            if rest.is_empty() {
                self.awaited = Some((here.end.clone(), here.tabs));
                return Err(Snag::More);
            }
            let length = rest.iter().position(|byte| *byte == b'\n');
            let length = length.unwrap_or(rest.len());
            let mut line = &rest[..length];
            while here.tabs && line.first() == Some(&b'\t') {
                line = &line[1..];
            }
            let ends = line == here.end;
            if !ends {
                text.extend_from_slice(line);
                text.push(b'\n');
            }
            self.at = (self.at + length + 1).min(self.text.len());
            if ends {
                text.truncate(text.len() - usize::from(here.bare && !text.is_empty()));
                return Ok(text);
            }
        }
    }
}
