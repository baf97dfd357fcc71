//! Reads JSON byte by byte, as jq's own parser does: a value is there as soon as its last byte is,
//! and a mistake has jq's words and place.

use std::sync::Arc;

use super::{
    json::{DEPTH_MAX, Json},
    object::Object,
};
use crate::numbers::Double;

/// What is open around the next value.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Open {
    List(Vec<Json>),
    Object(Pairs),
}

/// An object, and the key whose value is awaited.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Pairs {
    object: Object,
    key: Option<Arc<String>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Parser {
    open: Vec<Open>,
    /// A value behind which a comma or an end is still to come.
    next: Option<Json>,
    token: Vec<u8>,
    quoted: bool,
    escaped: bool,
    line: usize,
    column: usize,
}

type Parsed<T> = Result<T, &'static str>;

/// Reads a text that is one value, as `fromjson` does; nothing for a blank one.
pub(super) fn read(text: &str) -> Result<Vec<Json>, String> {
    let (mut parser, mut values) = (Parser::default(), Vec::new());
    for byte in text.bytes() {
        values.extend(parser.take(byte)?);
    }
    values.extend(parser.end()?);
    Ok(values)
}

impl Pairs {
    fn put(&mut self, value: Json) -> Parsed<()> {
        let key = self.key.take();
        let key = key.ok_or("Objects must consist of key:value pairs")?;
        self.object.put(&key, value);
        Ok(())
    }
}

impl Parser {
    /// One more byte, and the value that it ends.
    pub(super) fn take(&mut self, byte: u8) -> Result<Option<Json>, String> {
        self.column += 1;
        if byte == b'\n' {
            (self.line, self.column) = (self.line + 1, 0);
        }
        let (line, column) = (self.line + 1, self.column);
        let done = self.one(byte);
        done.map_err(|why| format!("{why} at line {line}, column {column}"))
    }

    /// Nothing more comes: the value that this ends.
    pub(super) fn end(&mut self) -> Result<Option<Json>, String> {
        let done = if self.quoted {
            Err("Unfinished string")
        } else {
            self.literal()
        };
        let done = done.and_then(|()| {
            if self.open.is_empty() {
                Ok(self.next.take())
            } else {
                Err("Unfinished JSON term")
            }
        });
        let (line, column) = (self.line + 1, self.column);
        done.map_err(|why| format!("{why} at EOF at line {line}, column {column}"))
    }

    fn one(&mut self, byte: u8) -> Parsed<Option<Json>> {
        if self.quoted {
            if byte == b'"' && !self.escaped {
                self.quoted = false;
                let token = std::mem::take(&mut self.token);
                self.value(Json::text(string(&token)?))?;
                return Ok(self.whole());
            }
            self.escaped = byte == b'\\' && !self.escaped;
            self.token.push(byte);
            return Ok(None);
        }
        match byte {
            b' ' | b'\t' | b'\r' | b'\n' => self.literal()?,
            b'"' => {
                self.literal()?;
                let done = self.whole();
                self.quoted = true;
                return Ok(done);
            }
            b'[' | b'{' | b':' | b',' | b']' | b'}' => {
                self.literal()?;
                // A value right before a bracket is whole: `1[2]`.
                let done = self.whole();
                self.sign(byte)?;
                return Ok(done.or_else(|| self.whole()));
            }
            _ => self.token.push(byte),
        }
        Ok(self.whole())
    }

    fn whole(&mut self) -> Option<Json> {
        self.next.take_if(|_| self.open.is_empty())
    }

    fn value(&mut self, value: Json) -> Parsed<()> {
        match self.next.replace(value) {
            Some(_) => Err("Expected separator between values"),
            None => Ok(()),
        }
    }

    /// A word or a number that has come to its end.
    fn literal(&mut self) -> Parsed<()> {
        if self.token.is_empty() {
            return Ok(());
        }
        let token = std::mem::take(&mut self.token);
        let word = |word: &[u8], value: Json| {
            let same = token == word;
            if same {
                Ok(value)
            } else {
                Err("Invalid literal")
            }
        };
        let value = match token[0] {
            b't' => word(b"true", Json::Bool(true))?,
            b'f' => word(b"false", Json::Bool(false))?,
            b'n' => word(b"null", Json::Null)?,
            _ => match Double::read(&token) {
                Some((number, length)) if length == token.len() => Json::Number(number),
                _ => odd_number(&token).ok_or("Invalid numeric literal")?,
            },
        };
        self.value(value)
    }

    fn sign(&mut self, sign: u8) -> Parsed<()> {
        if matches!(sign, b'[' | b'{') {
            if self.next.is_some() {
                return Err("Expected separator between values");
            }
            if self.open.len() >= usize::from(DEPTH_MAX) {
                return Err("Exceeds depth limit for parsing");
            }
            self.open.push(match sign {
                b'[' => Open::List(Vec::new()),
                _ => Open::Object(Pairs::default()),
            });
            return Ok(());
        }
        let next = self.next.take();
        match (sign, self.open.last_mut(), next) {
            (b':', _, None) => return Err("Expected string key before ':'"),
            (b':', Some(Open::Object(object)), Some(key)) => match key {
                _ if object.key.is_some() => return Err("':' should follow a key"),
                Json::String(key) => object.key = Some(key),
                _ => return Err("Object keys must be strings"),
            },
            (b':', ..) => return Err("':' not as part of an object"),
            (b',', _, None) => return Err("Expected value before ','"),
            (b',', None, _) => return Err("',' not as part of an object or array"),
            (b',', Some(Open::List(values)), Some(value)) => values.push(value),
            (b',', Some(Open::Object(object)), Some(value)) => object.put(value)?,
            (b']', Some(Open::List(values)), next) => {
                if next.is_none() && !values.is_empty() {
                    return Err("Expected another array element");
                }
                values.extend(next);
                let values = std::mem::take(values);
                self.open.pop();
                self.next = Some(Json::list(values));
            }
            (b'}', Some(Open::Object(object)), next) => {
                match next {
                    Some(value) => object.put(value)?,
                    None if object.key.is_some() => {
                        return Err("Objects must consist of key:value pairs");
                    }
                    None if !object.object.is_empty() => {
                        return Err("Expected another key-value pair");
                    }
                    None => {}
                }
                let object = std::mem::take(&mut object.object);
                self.open.pop();
                self.next = Some(Json::whole(object));
            }
            (b']', ..) => return Err("Unmatched ']'"),
            _ => return Err("Unmatched '}'"),
        }
        Ok(())
    }
}

/// `NaN`, `-Infinity` and the like.
fn odd_number(token: &[u8]) -> Option<Json> {
    let negative = token[0] == b'-';
    let name = token.strip_prefix(b"-").or(token.strip_prefix(b"+"));
    match name.unwrap_or(token).to_ascii_lowercase().as_slice() {
        b"nan" => Some(Json::Number(Double::NAN)),
        b"inf" | b"infinity" if negative => Some(Json::Number(Double::INFINITE.negated())),
        b"inf" | b"infinity" => Some(Json::Number(Double::INFINITE)),
        _ => None,
    }
}

/// What stands between quotes, its escapes read.
pub(super) fn string(token: &[u8]) -> Parsed<String> {
    if token.iter().any(|byte| *byte < 0x20) {
        return Err(
            "Invalid string: control characters from U+0000 through U+001F must be escaped",
        );
    }
    let token = String::from_utf8_lossy(token);
    let (mut text, mut rest) = (String::with_capacity(token.len()), &*token);
    while let Some(at) = rest.find('\\') {
        text.push_str(&rest[..at]);
        let escape = rest[at + 1..]
            .chars()
            .next()
            .ok_or("Expected escape character")?;
        rest = &rest[at + 1 + escape.len_utf8()..];
        text.push(match escape {
            'n' => '\n',
            't' => '\t',
            'r' => '\r',
            'b' => '\u{8}',
            'f' => '\u{c}',
            'u' => letter(&mut rest)?,
            '"' | '\\' | '/' => escape,
            _ => return Err("Invalid escape"),
        });
    }
    text.push_str(rest);
    Ok(text)
}

fn unit(rest: &mut &str) -> Option<u32> {
    let digits = rest
        .get(..4)
        .filter(|digits| digits.bytes().all(|byte| byte.is_ascii_hexdigit()))?;
    *rest = &rest[4..];
    u32::from_str_radix(digits, 16).ok()
}

/// `\u00e9`, or two of them for one letter.
fn letter(rest: &mut &str) -> Parsed<char> {
    const PAIR: &str = "Invalid \\uXXXX\\uXXXX surrogate pair escape";
    let code = unit(rest).ok_or("Invalid \\uXXXX escape")?;
    let code = if (0xd800..0xdc00).contains(&code) {
        *rest = rest.strip_prefix("\\u").ok_or(PAIR)?;
        let low = unit(rest)
            .filter(|low| (0xdc00..0xe000).contains(low))
            .ok_or(PAIR)?;
        0x1_0000 + ((code - 0xd800) << 10) + (low - 0xdc00)
    } else {
        code
    };
    Ok(char::from_u32(code).unwrap_or(char::REPLACEMENT_CHARACTER))
}
