//! Reads the values of an awk program, from `? :` down to numbers, texts and patterns.

use std::sync::Arc;

use bytes::Bytes;

use super::{
    patterns::pattern,
    read::{AwkParser, Parsed},
    tree::{BUILTINS, Expr, Source},
};
use crate::numbers::Double;

/// Signs between two values, weaker ones first.
const LEVELS: [&[&str]; 8] = [
    &["||"],
    &["&&"],
    &[" in "],
    &["!~", "~"],
    &["<=", ">=", "==", "!=", "<", ">", "|"],
    &[" "],
    &["+", "-"],
    &["*", "/", "%"],
];

/// The level of what is written one behind the other.
const JOINED: usize = 5;

const KEYWORDS: [&str; 17] = [
    "in", "if", "else", "while", "for", "do", "break", "continue", "next", "nextfile", "exit",
    "return", "delete", "print", "printf", "function", "func",
];

const fn is_target(value: &Expr) -> bool {
    matches!(value, Expr::Name(_) | Expr::Field(_) | Expr::Element(..))
}

impl AwkParser<'_> {
    pub(super) fn value(&mut self) -> Parsed<Expr> {
        self.deeper(Self::one_value)
    }

    fn one_value(&mut self) -> Parsed<Expr> {
        let left = self.level(0)?;
        if !self.eat("?") {
            return Ok(left);
        }
        self.lines();
        let yes = self.value()?;
        self.lines();
        self.expect(":")?;
        self.lines();
        Ok(Expr::Conditional(Box::new([left, yes, self.value()?])))
    }

    /// A value without comparisons: the name of a file behind `>`.
    pub(super) fn joined(&mut self) -> Parsed<Expr> {
        self.deeper(|reader| reader.level(JOINED))
    }

    fn sign_at(&mut self, level: usize) -> Option<&'static str> {
        self.blanks();
        let rest = self.rest();
        if level == JOINED {
            let starts =
                |letter: char| letter.is_ascii_alphanumeric() || "\"$(_.!-+".contains(letter);
            let next = self.next();
            // `a -1` is a difference; that is asked for first.
            let word = KEYWORDS.contains(&self.name()) || rest.starts_with("!~");
            let sign = matches!(next, '-' | '+') || rest.starts_with("!=");
            return (starts(next) && !word && !sign).then_some(" ");
        }
        if level == 2 {
            return (self.name() == "in").then_some(" in ");
        }
        let sign = LEVELS[level].iter().find(|sign| rest.starts_with(**sign))?;
        let behind = &rest[sign.len()..];
        let sets = behind.starts_with('=') && "+-*/%".contains(sign);
        let writes = *sign == ">" && self.prints;
        let no_power = *sign == "*" && behind.starts_with('*');
        let reads = || {
            let word = behind.trim_start_matches([' ', '\t']);
            word.starts_with("getline")
        };
        let pipe = *sign == "|" && (behind.starts_with('|') || !reads());
        (!sets && !writes && !no_power && !pipe).then_some(sign)
    }

    fn level(&mut self, level: usize) -> Parsed<Expr> {
        if level == LEVELS.len() {
            return self.single();
        }
        let mut left = self.level(level + 1)?;
        while let Some(sign) = self.sign_at(level) {
            self.sign()?;
            self.at += sign.trim().len();
            match sign {
                " in " => {
                    left = Expr::In(vec![left], self.named()?);
                    continue;
                }
                "|" => {
                    self.word("getline");
                    let target = self.target()?;
                    left = Expr::Getline(Source::Command(Box::new(left)), target);
                    continue;
                }
                "||" | "&&" => self.lines(),
                _ => {}
            }
            let right = self.level(level + 1)?;
            left = Expr::Binary(sign, Box::new(left), Box::new(right));
        }
        Ok(left)
    }

    /// One value, with the signs before and behind it.
    fn single(&mut self) -> Parsed<Expr> {
        self.blanks();
        for (sign, up) in [("++", true), ("--", false)] {
            if self.eat(sign) {
                let target = Box::new(self.deeper(Self::smallest)?);
                if !is_target(&target) {
                    return self.error();
                }
                return Ok(Expr::Increment(target, up, true));
            }
        }
        let next = self.next();
        if matches!(next, '!' | '-' | '+') {
            self.at += 1;
            let mut value = self.deeper(Self::single)?;
            // `! a ~ b` asks whether it does not fit.
            if next == '!'
                && let Some(sign) = self.sign_at(3)
            {
                self.at += sign.len();
                let right = self.level(4)?;
                value = Expr::Binary(sign, Box::new(value), Box::new(right));
            }
            return Ok(Expr::Unary(next, Box::new(value)));
        }
        let base = self.plain()?;
        for sign in ["**=", "^=", "**", "^"] {
            if self.eat(sign) {
                if sign.ends_with('=') {
                    let right = Box::new(self.value()?);
                    return Ok(Expr::Assign(Box::new(base), Some("^"), right));
                }
                let power = Box::new(self.deeper(Self::single)?);
                return Ok(Expr::Binary("^", Box::new(base), power));
            }
        }
        Ok(base)
    }

    /// A value, what is put into it, and steps behind it.
    fn plain(&mut self) -> Parsed<Expr> {
        let value = self.deeper(Self::smallest)?;
        if !is_target(&value) {
            return Ok(value);
        }
        for (sign, up) in [("++", true), ("--", false)] {
            if self.eat(sign) {
                return Ok(Expr::Increment(Box::new(value), up, false));
            }
        }
        self.blanks();
        let rest = self.rest();
        if rest.starts_with('=') && !rest.starts_with("==") {
            self.at += 1;
            self.lines();
            return Ok(Expr::Assign(Box::new(value), None, Box::new(self.value()?)));
        }
        for sign in ["+", "-", "*", "/", "%"] {
            if rest
                .strip_prefix(sign)
                .is_some_and(|rest| rest.starts_with('='))
            {
                self.at += 2;
                self.lines();
                let right = Box::new(self.value()?);
                return Ok(Expr::Assign(Box::new(value), Some(sign), right));
            }
        }
        Ok(value)
    }

    fn smallest(&mut self) -> Parsed<Expr> {
        self.blanks();
        match self.next() {
            '(' => {
                self.at += 1;
                let prints = std::mem::replace(&mut self.prints, false);
                let values = self.several();
                self.prints = prints;
                let mut values = values?;
                self.lines();
                self.expect(")")?;
                if values.len() > 1 {
                    if !self.word("in") {
                        return self.error();
                    }
                    return Ok(Expr::In(values, self.named()?));
                }
                let value = values.remove(0);
                // Brackets keep a name from being set: `(a) = 1` is nothing.
                Ok(value)
            }
            '$' => {
                self.at += 1;
                for (sign, up) in [("++", true), ("--", false)] {
                    if self.eat(sign) {
                        let target = Box::new(self.deeper(Self::smallest)?);
                        return Ok(Expr::Field(Box::new(Expr::Increment(target, up, true))));
                    }
                }
                if self.eat("-") {
                    let value = Box::new(self.deeper(Self::smallest)?);
                    return Ok(Expr::Field(Box::new(Expr::Unary('-', value))));
                }
                Ok(Expr::Field(Box::new(self.deeper(Self::smallest)?)))
            }
            '"' => {
                self.at += 1;
                Ok(Expr::Text(self.string()?))
            }
            '/' => {
                self.at += 1;
                let text = self.slashes()?;
                Ok(Expr::Regex(Arc::new(pattern(text.as_bytes())?)))
            }
            '.' | '0'..='9' => self.number(),
            _ => self.word_value(),
        }
    }

    /// A number; `0x1f` and `017` are such in a program, not in data.
    fn number(&mut self) -> Parsed<Expr> {
        let rest = self.rest();
        let based = match rest.as_bytes() {
            [b'0', b'x' | b'X', ..] => Some((2, 16)),
            [b'0', b'0'..=b'7', ..] => Some((1, 8)),
            _ => None,
        };
        if let Some((from, base)) = based {
            let digits = &rest[from..];
            let length = digits.find(|digit: char| !digit.is_digit(base));
            let length = length.unwrap_or(digits.len());
            if length > 0 && !digits[length..].starts_with(['.', '8', '9', 'e']) {
                self.at += from + length;
                let value = i64::from_str_radix(&digits[..length], base).unwrap_or(i64::MAX);
                return Ok(Expr::Number(Double::whole(value)));
            }
        }
        let Some((number, length)) = Double::read(rest.as_bytes()) else {
            return self.error();
        };
        self.at += length;
        Ok(Expr::Number(number))
    }

    /// What `getline` reads into, if anything is named.
    fn target(&mut self) -> Parsed<Option<Box<Expr>>> {
        self.blanks();
        let named = self.next() == '$' || !self.name().is_empty();
        if !named || KEYWORDS.contains(&self.name()) {
            return Ok(None);
        }
        let target = self.deeper(Self::smallest)?;
        if is_target(&target) {
            return Ok(Some(Box::new(target)));
        }
        self.error()
    }

    fn word_value(&mut self) -> Parsed<Expr> {
        let name = self.name();
        if name.is_empty() || KEYWORDS.contains(&name) {
            return self.error();
        }
        self.at += name.len();
        if name == "getline" {
            let target = self.target()?;
            let source = if self.eat("<") {
                Source::File(Box::new(self.deeper(Self::smallest)?))
            } else {
                Source::Input
            };
            return Ok(Expr::Getline(source, target));
        }
        let own = BUILTINS.iter().find(|(own, ..)| *own == name);
        if own.is_some() || self.next() == '(' {
            let values = self.given(name == "length")?;
            let Some((own, least, most)) = own else {
                return Ok(Expr::Call(name.to_owned(), values));
            };
            if !(*least..=*most).contains(&values.len()) {
                let count = values.len();
                self.at -= 1;
                return Err(format!(
                    "{count} is invalid as number of arguments for {name}"
                ));
            }
            return Ok(Expr::Builtin(own, values));
        }
        if self.next() == '[' {
            self.at += 1;
            let prints = std::mem::replace(&mut self.prints, false);
            let keys = self.several();
            self.prints = prints;
            let keys = keys?;
            self.expect("]")?;
            return Ok(Expr::Element(name.to_owned(), keys));
        }
        Ok(Expr::Name(name.to_owned()))
    }

    /// What stands in the brackets of a call.
    fn given(&mut self, may_lack: bool) -> Parsed<Vec<Expr>> {
        let there = self.eat("(");
        if !there && may_lack {
            return Ok(Vec::new());
        }
        if !there {
            return self.error();
        }
        self.lines();
        if self.eat(")") {
            return Ok(Vec::new());
        }
        let prints = std::mem::replace(&mut self.prints, false);
        let values = self.several();
        self.prints = prints;
        let values = values?;
        self.lines();
        self.expect(")")?;
        Ok(values)
    }

    /// A pattern up to its `/`; one in brackets is a letter of it.
    fn slashes(&mut self) -> Parsed<String> {
        let (mut text, mut bracket) = (String::new(), 0);
        loop {
            let letter = self.next();
            if matches!(letter, '\0' | '\n') {
                return Err("unterminated regexp".to_owned());
            }
            self.at += letter.len_utf8();
            match letter {
                '/' if bracket == 0 => return Ok(text),
                '\\' if self.next() == '/' => {
                    self.at += 1;
                    text.push('/');
                    continue;
                }
                '\\' => {
                    text.push(letter);
                    let escape = self.next();
                    if escape == '\0' {
                        return Err("unterminated regexp".to_owned());
                    }
                    self.at += escape.len_utf8();
                    text.push(escape);
                    continue;
                }
                '[' if bracket == 0 => {
                    bracket = text.len() + 1;
                }
                ']' if bracket > 0 => {
                    let inside = text[bracket..].trim_start_matches('^');
                    if !inside.is_empty() {
                        bracket = 0;
                    }
                }
                _ => {}
            }
            text.push(letter);
        }
    }

    /// A text up to its quote.
    fn string(&mut self) -> Parsed<Bytes> {
        let mut text = Vec::new();
        loop {
            let letter = self.next();
            if matches!(letter, '\0' | '\n') {
                return Err("unterminated string".to_owned());
            }
            self.at += letter.len_utf8();
            match letter {
                '"' => return Ok(text.into()),
                '\\' => {
                    let (byte, length) = escaped(self.rest().as_bytes());
                    self.at += length;
                    text.extend(byte);
                }
                _ => text.extend_from_slice(letter.encode_utf8(&mut [0; 4]).as_bytes()),
            }
        }
    }
}

/// What stands behind a backslash: the byte that it means, and its length.
pub(super) fn escaped(rest: &[u8]) -> (Option<u8>, usize) {
    let digits = |from: usize, most: usize, base: u32| {
        let all = rest[from..].iter().take(most);
        let all = all.map_while(|byte| char::from(*byte).to_digit(base));
        all.fold((0u32, 0), |(value, count), number| {
            (value * base + number, count + 1)
        })
    };
    let Some(byte) = rest.first() else {
        return (None, 0);
    };
    let plain = match byte {
        b'a' => 7,
        b'b' => 8,
        b'f' => 12,
        b'n' => b'\n',
        b'r' => b'\r',
        b't' => b'\t',
        b'v' => 11,
        b'\n' => return (None, 1),
        b'0'..=b'7' => {
            let (value, length) = digits(0, 3, 8);
            return (Some(value as u8), length);
        }
        b'x' => {
            let (value, length) = digits(1, 2, 16);
            return (
                Some(if length > 0 { value as u8 } else { b'x' }),
                1 + length,
            );
        }
        other => *other,
    };
    (Some(plain), 1)
}
