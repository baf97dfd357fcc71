//! What stands behind a `$` and a bracket: the value of a parameter, or what is made of it.

use super::{Op, Quoting, Snag, Where, parser::Parser};

/// The parameter whose name was found on the way: `x[i]`, `${!x}`.
pub const FOUND: &str = "[";

impl Parser<'_> {
    /// What stands behind `${`.
    pub(super) fn braced(&mut self, quoting: Quoting) -> Result<(), Snag> {
        let (from, before) = (self.at, self.ops.len());
        if self.known(quoting)? {
            return Ok(());
        }
        // bash says so only when its turn comes.
        self.at = from;
        self.ops.truncate(before);
        let length = self.closing().ok_or(Snag::More)?;
        let name = format!("${{{}", self.take(length + 1));
        self.emit(Op::BeginWords)?;
        self.emit(Op::Text(b"bad substitution".to_vec(), true))?;
        self.emit(Op::FailUnset(name))?;
        Ok(())
    }

    /// Where the bracket stands that closes this.
    fn closing(&self) -> Option<usize> {
        let mut depth = 0_usize;
        self.rest().iter().position(|byte| {
            let closes = *byte == b'}' && depth == 0;
            match byte {
                b'{' => depth += 1,
                b'}' => depth = depth.saturating_sub(1),
                _ => {}
            }
            closes
        })
    }

    /// Reads it; false if it means nothing.
    fn known(&mut self, quoting: Quoting) -> Result<bool, Snag> {
        let next = self.peek(1);
        let (name, known) = match self.peek(0) {
            Some(b'#') if !matches!(next, None | Some(b'}' | b'#' | b'%' | b':' | b'/')) => {
                self.at += 1;
                let Some(name) = self.parameter()? else {
                    return Ok(false);
                };
                self.emit(Op::Length(name.clone()))?;
                (name, self.eat("}"))
            }
            Some(b'!') if !matches!(next, None | Some(b'}' | b':')) => {
                self.at += 1;
                self.is_newer = true;
                if self.names(quoting)? {
                    return Ok(true);
                }
                let Some(name) = self.parameter()? else {
                    return Ok(false);
                };
                self.emit(Op::Indirect(name))?;
                let known = self.changed(FOUND.to_owned(), quoting)?;
                (FOUND.to_owned(), known)
            }
            _ => {
                let Some(name) = self.parameter()? else {
                    return Ok(false);
                };
                let known = self.changed(name.clone(), quoting)?;
                (name, known)
            }
        };
        if name == FOUND {
            self.emit(Op::EndSubscript)?;
        }
        Ok(known)
    }

    /// `${!X*}`, the names that begin so; `${!X[@]}`, the keys of a list.
    fn names(&mut self, quoting: Quoting) -> Result<bool, Snag> {
        let length = self.name();
        let behind = self.rest().get(length..).unwrap_or_default();
        let op = match behind {
            [sign @ (b'*' | b'@'), b'}', ..] if length > 0 => {
                let all = *sign == b'@';
                let name = self.take(length);
                self.at += 2;
                Op::Names(name, all, quoting)
            }
            [b'[', sign @ (b'*' | b'@'), b']', b'}', ..] if length > 0 => {
                let all = *sign == b'@';
                let name = self.take(length);
                self.at += 4;
                Op::Keys(name, all, quoting)
            }
            _ => return Ok(false),
        };
        self.emit(op)?;
        Ok(true)
    }

    /// The name of a parameter; that of a list's element is found when its turn comes.
    fn parameter(&mut self) -> Result<Option<String>, Snag> {
        let first = self.peek(0).ok_or(Snag::More)?;
        let digits = |byte: &&u8| byte.is_ascii_digit();
        let length = match self.name() {
            0 if first.is_ascii_digit() => self.rest().iter().take_while(digits).count(),
            0 if b"@*#?!$-".contains(&first) => 1,
            0 => return Ok(None),
            length => length,
        };
        let name = self.take(length);
        if self.peek(0) != Some(b'[') {
            return Ok(Some(name));
        }
        self.is_newer = true;
        if let [b'[', sign @ (b'@' | b'*'), b']', ..] = self.rest() {
            let name = format!("{name}[{}]", char::from(*sign));
            self.at += 3;
            return Ok(Some(name));
        }
        self.subscript(name)?;
        Ok(Some(FOUND.to_owned()))
    }

    /// `[i]` behind a name.
    pub(super) fn subscript(&mut self, name: String) -> Result<(), Snag> {
        self.at += 1;
        self.emit(Op::BeginWords)?;
        let (mut plain, mut depth) = (Vec::new(), 0_usize);
        loop {
            match self.peek(0) {
                None => return Err(Snag::More),
                Some(b']') if depth == 0 => break,
                Some(b'[') => depth += 1,
                Some(b']') => depth -= 1,
                _ => {}
            }
            self.piece(Quoting::Whole, &mut plain)?;
        }
        self.at += 1;
        self.plain_text(&mut plain, false)?;
        self.emit(Op::Subscript(name))?;
        Ok(())
    }

    /// What is made of a value, up to the bracket that closes.
    fn changed(&mut self, name: String, quoting: Quoting) -> Result<bool, Snag> {
        if self.eat("}") {
            self.value(name, quoting)?;
            return Ok(true);
        }
        let empty = self.peek(0) == Some(b':');
        let sign = self.peek(usize::from(empty)).ok_or(Snag::More)?;
        if b"-=+?".contains(&sign) {
            self.at += 1 + usize::from(empty);
            self.instead(name, sign, empty, quoting)?;
            return Ok(true);
        }
        self.at += 1;
        match if empty { b':' } else { sign } {
            b':' => self.slice(name, quoting)?,
            sign @ (b'#' | b'%') => {
                let longest = self.peek(0) == Some(sign);
                self.at += usize::from(longest);
                self.emit(Op::BeginWords)?;
                self.inside(Quoting::Whole, b'}')?;
                self.emit(Op::Trim(name, [sign == b'%', longest], quoting))?;
            }
            b'/' => self.replace(name, quoting)?,
            sign @ (b'^' | b',') => {
                let all = self.peek(0) == Some(sign);
                self.at += usize::from(all);
                self.is_newer |= self.peek(0) != Some(b'}');
                self.emit(Op::BeginWords)?;
                self.inside(Quoting::Whole, b'}')?;
                self.emit(Op::ChangeCase(name, [sign == b'^', all], quoting))?;
            }
            b'@' => {
                self.is_newer = true;
                let letter = self.peek(0).ok_or(Snag::More)?;
                self.at += 1;
                self.emit(Op::Transform(name, letter, quoting))?;
                return Ok(b"QULuEPAKak".contains(&letter) && self.eat("}"));
            }
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// `${X:-…}`, `${X:=…}`, `${X:+…}`, `${X:?…}`.
    fn instead(
        &mut self,
        name: String,
        sign: u8,
        empty: bool,
        quoting: Quoting,
    ) -> Result<(), Snag> {
        let begun = self.emit(Op::Jump(0))?;
        if b"=?".contains(&sign) {
            self.emit(Op::BeginWords)?;
            self.inside(Quoting::Whole, b'}')?;
            self.emit(if sign == b'=' {
                Op::AssignDefault(name.clone(), quoting)
            } else {
                Op::FailUnset(name.clone())
            })?;
        } else {
            self.inside(quoting, b'}')?;
            if quoting == Quoting::Split {
                self.part(begun + 1);
            }
        }
        let end = self.ops.len();
        self.ops[begun] = if sign == b'+' {
            Op::JumpIfUnset(name, empty, end)
        } else {
            Op::JumpIfSet(name, empty, quoting, end)
        };
        Ok(())
    }

    /// Unquoted text from a step on is split as a value is; that of commands within is not.
    fn part(&mut self, mut at: usize) {
        while let Some(op) = self.ops.get_mut(at) {
            match op {
                Op::CommandSubstitution(end, _) => {
                    at = *end;
                    continue;
                }
                Op::Text(text, false) => *op = Op::SplitText(std::mem::take(text)),
                _ => {}
            }
            at += 1;
        }
    }

    /// Text within `${…}`, up to its end.
    fn inside(&mut self, quoting: Quoting, end: u8) -> Result<(), Snag> {
        if quoting == Quoting::Quoted {
            return self.quoted(&[end]);
        }
        let mut plain = Vec::new();
        while self.peek(0) != Some(end) {
            self.piece(quoting, &mut plain)?;
        }
        self.at += 1;
        self.plain_text(&mut plain, false)
    }

    /// Whether a `:` stands before the `}` that closes this.
    fn has_colon(&self) -> bool {
        let mut depth = 0usize;
        for byte in self.rest() {
            match byte {
                b'{' | b'(' => depth += 1,
                b':' if depth == 0 => return true,
                b'}' | b')' if depth == 0 => return false,
                b'}' | b')' => depth -= 1,
                _ => {}
            }
        }
        false
    }

    fn slice(&mut self, name: String, quoting: Quoting) -> Result<(), Snag> {
        let both = self.has_colon();
        if both {
            self.sum_text(b":")?;
        }
        self.sum_text(b"}")?;
        self.emit(Op::Slice(name, both, quoting))?;
        Ok(())
    }

    fn replace(&mut self, name: String, quoting: Quoting) -> Result<(), Snag> {
        let place = match self.peek(0) {
            Some(b'/') => Where::All,
            Some(b'#') => Where::Start,
            Some(b'%') => Where::End,
            _ => Where::First,
        };
        self.at += usize::from(place != Where::First);
        self.emit(Op::BeginWords)?;
        let mut plain = Vec::new();
        while !matches!(self.peek(0), Some(b'/' | b'}')) {
            self.piece(Quoting::Whole, &mut plain)?;
        }
        self.plain_text(&mut plain, false)?;
        self.emit(Op::BeginWords)?;
        if self.eat("/") {
            self.inside(Quoting::Whole, b'}')?;
        } else {
            self.at += 1;
        }
        self.emit(Op::Replace(name, place, quoting))?;
        Ok(())
    }
}
