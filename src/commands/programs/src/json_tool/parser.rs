//! Parses JSON as Python 3.11 does (`Modules/_json.c`), with the same error messages.

use std::collections::BTreeMap;

/// Python's own limit is near 1,000, which would overflow the stack in a browser.
const MAX_DEPTH: usize = 200;

/// A Python string, as code points. It may contain lone surrogates.
pub(super) type Text = Vec<u32>;

pub(super) enum Json {
    /// A number or constant, in the form that Python prints.
    Literal(String),
    Text(Text),
    Array(Vec<Self>),
    Object(Vec<(Text, Self)>),
}

/// A message, and the index of the character that it is about.
type ParseError = (&'static str, usize);

struct Parser {
    chars: Vec<char>,
    at: usize,
}

pub(super) fn parse(text: &str) -> Result<Json, String> {
    let mut parser = Parser {
        chars: text.chars().collect(),
        at: 0,
    };
    parser.parse_document().map_err(|(message, at)| {
        let before = || parser.chars[..at].iter();
        let line = 1 + before().filter(|ch| **ch == '\n').count();
        let column = 1 + before().rev().take_while(|ch| **ch != '\n').count();
        format!("{message}: line {line} column {column} (char {at})")
    })
}

/// Formats a number with a fraction or an exponent like Python's `repr`.
#[expect(
    clippy::disallowed_types,
    reason = "Python parses these numbers as doubles"
)]
fn format_float(text: &str) -> String {
    let number: f64 = text.parse().unwrap_or_default();
    // Rust's `Debug` switches to an exponent at the same magnitudes.
    let text = format!("{number:?}");
    match text.split_once('e') {
        Some((digits, exponent)) => format!(
            "{digits}e{:+03}",
            exponent.parse::<i32>().unwrap_or_default()
        ),
        None => text.replace("inf", "Infinity"),
    }
}

impl Parser {
    fn eat(&mut self, token: &str) -> bool {
        let found = self.chars[self.at..]
            .iter()
            .copied()
            .take(token.len())
            .eq(token.chars());
        self.at += if found { token.len() } else { 0 };
        found
    }

    /// Skips any characters of `set`, and returns whether there were some.
    fn skip(&mut self, set: &str) -> bool {
        let count = self.chars[self.at..]
            .iter()
            .take_while(|ch| set.contains(**ch))
            .count();
        self.at += count;
        count > 0
    }

    fn skip_space(&mut self) {
        self.skip(" \t\n\r");
    }

    fn eat_after_space(&mut self, token: &str) -> bool {
        self.skip_space();
        self.eat(token)
    }

    fn require(&mut self, token: &str, message: &'static str) -> Result<(), ParseError> {
        self.eat_after_space(token)
            .then_some(())
            .ok_or((message, self.at))
    }

    fn parse_document(&mut self) -> Result<Json, ParseError> {
        if self.chars.first() == Some(&'\u{feff}') {
            return Err(("Unexpected UTF-8 BOM (decode using utf-8-sig)", 0));
        }
        let value = self.parse_value(0)?;
        self.skip_space();
        (self.at == self.chars.len())
            .then_some(value)
            .ok_or(("Extra data", self.at))
    }

    fn parse_value(&mut self, depth: usize) -> Result<Json, ParseError> {
        if depth > MAX_DEPTH {
            return Err(("maximum recursion depth exceeded", self.at));
        }
        if self.eat_after_space("\"") {
            return self.parse_string().map(Json::Text);
        }
        if self.eat("{") {
            return self.parse_object(depth);
        }
        if self.eat("[") {
            let mut items = Vec::new();
            while self.has_next_item("]", items.is_empty())? {
                items.push(self.parse_value(depth + 1)?);
            }
            return Ok(Json::Array(items));
        }
        let constants = ["null", "true", "false", "NaN", "Infinity", "-Infinity"];
        match constants.into_iter().find(|constant| self.eat(constant)) {
            Some(constant) => Ok(Json::Literal(constant.to_owned())),
            None => self.parse_number().map(Json::Literal),
        }
    }

    /// Consumes the comma before the next item, or the closing bracket.
    fn has_next_item(&mut self, close: &str, is_first: bool) -> Result<bool, ParseError> {
        let has_next = !self.eat_after_space(close);
        if has_next && !is_first {
            self.require(",", "Expecting ',' delimiter")?;
        }
        Ok(has_next)
    }

    fn parse_object(&mut self, depth: usize) -> Result<Json, ParseError> {
        let (mut members, mut indexes) = (Vec::new(), BTreeMap::new());
        while self.has_next_item("}", members.is_empty())? {
            self.require("\"", "Expecting property name enclosed in double quotes")?;
            let key = self.parse_string()?;
            self.require(":", "Expecting ':' delimiter")?;
            // A repeated key keeps its first position and its last value.
            let index = *indexes.entry(key.clone()).or_insert(members.len());
            let member = (key, self.parse_value(depth + 1)?);
            match members.get_mut(index) {
                Some(earlier) => *earlier = member,
                None => members.push(member),
            }
        }
        Ok(Json::Object(members))
    }

    fn parse_number(&mut self) -> Result<String, ParseError> {
        const DIGITS: &str = "0123456789";
        let start = self.at;
        self.eat("-");
        if !self.eat("0") && !self.skip(DIGITS) {
            return Err(("Expecting value", start));
        }
        let integer_end = self.at;
        for markers in [&["."][..], &["e+", "e-", "e", "E+", "E-", "E"]] {
            let before = self.at;
            if !(markers.iter().any(|marker| self.eat(marker)) && self.skip(DIGITS)) {
                self.at = before;
            }
        }
        let text: String = self.chars[start..self.at].iter().collect();
        Ok(match text.as_str() {
            "-0" => "0".to_owned(),
            _ if self.at == integer_end => text,
            _ => format_float(&text),
        })
    }

    /// Parses a string whose opening quote has been consumed.
    fn parse_string(&mut self) -> Result<Text, ParseError> {
        let unterminated = ("Unterminated string starting at", self.at - 1);
        let mut units = Vec::new();
        loop {
            let (start, is_escape) = (self.at, self.eat("\\"));
            let ch = *self.chars.get(self.at).ok_or(unterminated)?;
            self.at += 1;
            let ch = match (is_escape, ch) {
                (false, '"') => break,
                (false, ..' ') => return Err(("Invalid control character at", start)),
                (false, _) | (true, '"' | '\\' | '/') => ch,
                (true, 'b') => '\x08',
                (true, 'f') => '\x0c',
                (true, 'n') => '\n',
                (true, 'r') => '\r',
                (true, 't') => '\t',
                (true, 'u') => {
                    units.push(
                        self.parse_code_unit()
                            .ok_or(("Invalid \\uXXXX escape", start + 1))?,
                    );
                    continue;
                }
                (true, _) => return Err(("Invalid \\escape", start)),
            };
            units.extend_from_slice(ch.encode_utf16(&mut [0; 2]));
        }
        let decoded = char::decode_utf16(units);
        Ok(decoded
            .map(|ch| ch.map_or_else(|lone| lone.unpaired_surrogate().into(), u32::from))
            .collect())
    }

    fn parse_code_unit(&mut self) -> Option<u16> {
        // Python requires another character after the four digits.
        let (_, digits) = self.chars.get(self.at..=self.at + 4)?.split_last()?;
        self.at += 4;
        let unit = digits
            .iter()
            .try_fold(0, |unit, digit| Some(unit * 16 + digit.to_digit(16)?))?;
        u16::try_from(unit).ok()
    }
}
