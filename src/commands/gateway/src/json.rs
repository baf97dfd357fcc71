//! Scans JSON as Go's `encoding/json` does, with the same error messages.
//!
//! [`scan_value`] finds the end of the first value and validates all of it. The functions that
//! split a value into parts assume that it is valid. This module must not depend on etcd's message
//! types.

use std::ops::Range;

use units::golang::quote_byte;

/// The reason that no JSON value could be scanned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ScanError {
    /// The input is empty or contains only whitespace.
    Empty,
    /// The input ends in the middle of a value.
    Truncated,
    /// The input contains an unexpected character. Holds Go's error message.
    Invalid(String),
}

/// The maximum nesting depth of arrays and objects, the same as in Go.
const DEPTH_MAX: usize = 10_000;

/// The kind of token that the scanner expects next.
#[derive(Clone, Copy)]
enum Expected {
    Value,
    FirstValue,
    Key,
    FirstKey,
    Colon,
    /// A comma, or the end of the innermost container.
    CommaOrEnd,
}

struct Scanner<'a> {
    text: &'a [u8],
    offset: usize,
    /// The open containers, outermost first: `true` for an object and `false` for an array.
    containers: Vec<bool>,
}

/// Validates the first JSON value at or after the offset `from`, and returns its byte range.
///
/// # Errors
/// Fails if there is no value, or if the value is truncated or invalid.
pub(super) fn scan_value(text: &[u8], from: usize) -> Result<Range<usize>, ScanError> {
    let mut scanner = Scanner {
        text,
        offset: from,
        containers: Vec::new(),
    };
    scanner.skip_whitespace();
    if scanner.offset >= text.len() {
        return Err(ScanError::Empty);
    }
    let start = scanner.offset;
    scanner.scan()?;
    Ok(start..scanner.offset)
}

/// Validates that `text` is exactly one JSON value, and returns it without the surrounding
/// whitespace.
///
/// # Errors
/// Returns the error message of Go's `json.Unmarshal`.
pub(super) fn scan_single_value(text: &[u8]) -> Result<&[u8], String> {
    let found = scan_value(text, 0).map_err(|error| match error {
        ScanError::Empty | ScanError::Truncated => "unexpected end of JSON input".to_owned(),
        ScanError::Invalid(why) => why,
    })?;
    let rest = &text[found.end..];
    match rest.iter().find(|byte| !is_json_whitespace(**byte)) {
        Some(byte) => Err(invalid_char_error(*byte, "after top-level value")),
        None => Ok(&text[found]),
    }
}

pub(super) fn is_json_whitespace(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t' | b'\r' | b'\n')
}

fn invalid_char_error(byte: u8, context: &str) -> String {
    format!("invalid character {} {context}", quote_byte(byte))
}

impl Scanner<'_> {
    fn skip_whitespace(&mut self) {
        while self
            .text
            .get(self.offset)
            .copied()
            .is_some_and(is_json_whitespace)
        {
            self.offset += 1;
        }
    }

    /// Consumes and returns the next byte.
    fn next_byte(&mut self) -> Result<u8, ScanError> {
        let byte = self
            .text
            .get(self.offset)
            .copied()
            .ok_or(ScanError::Truncated)?;
        self.offset += 1;
        Ok(byte)
    }

    fn scan(&mut self) -> Result<(), ScanError> {
        let mut expected = Expected::Value;
        loop {
            self.skip_whitespace();
            let byte = self.next_byte()?;
            expected = match (expected, byte) {
                (Expected::Value | Expected::FirstValue, b'{') => self.enter_container(true)?,
                (Expected::Value | Expected::FirstValue, b'[') => self.enter_container(false)?,
                (Expected::FirstValue, b']') | (Expected::FirstKey, b'}') => self.leave_container(),
                (Expected::Value | Expected::FirstValue, _) => {
                    self.scan_scalar(byte)?;
                    Expected::CommaOrEnd
                }
                (Expected::Key | Expected::FirstKey, b'"') => {
                    self.scan_string()?;
                    Expected::Colon
                }
                (Expected::Colon, b':') => Expected::Value,
                (Expected::CommaOrEnd, b',') => self.expected_after_comma(),
                (Expected::CommaOrEnd, b'}') if self.containers.last() == Some(&true) => {
                    self.leave_container()
                }
                (Expected::CommaOrEnd, b']') if self.containers.last() == Some(&false) => {
                    self.leave_container()
                }
                _ => {
                    return Err(ScanError::Invalid(invalid_char_error(
                        byte,
                        self.error_context(expected),
                    )));
                }
            };
            if self.containers.is_empty() {
                return Ok(());
            }
        }
    }

    fn error_context(&self, expected: Expected) -> &'static str {
        match expected {
            Expected::Value | Expected::FirstValue => "looking for beginning of value",
            Expected::Key | Expected::FirstKey => "looking for beginning of object key string",
            Expected::Colon => "after object key",
            Expected::CommaOrEnd if self.containers.last() == Some(&true) => {
                "after object key:value pair"
            }
            Expected::CommaOrEnd => "after array element",
        }
    }

    fn enter_container(&mut self, is_object: bool) -> Result<Expected, ScanError> {
        self.containers.push(is_object);
        if self.containers.len() > DEPTH_MAX {
            let byte = if is_object { b'{' } else { b'[' };
            return Err(ScanError::Invalid(invalid_char_error(
                byte,
                "exceeded max depth",
            )));
        }
        Ok(if is_object {
            Expected::FirstKey
        } else {
            Expected::FirstValue
        })
    }

    fn leave_container(&mut self) -> Expected {
        self.containers.pop();
        Expected::CommaOrEnd
    }

    fn expected_after_comma(&self) -> Expected {
        if self.containers.last() == Some(&true) {
            Expected::Key
        } else {
            Expected::Value
        }
    }

    /// Scans the rest of a string, number, `true`, `false` or `null` that starts with the byte
    /// `first`.
    fn scan_scalar(&mut self, first: u8) -> Result<(), ScanError> {
        match first {
            b'"' => self.scan_string(),
            b'-' | b'0'..=b'9' => self.scan_number(first),
            b't' => self.scan_literal("true"),
            b'f' => self.scan_literal("false"),
            b'n' => self.scan_literal("null"),
            _ => Err(ScanError::Invalid(invalid_char_error(
                first,
                self.error_context(Expected::Value),
            ))),
        }
    }

    fn scan_literal(&mut self, literal: &str) -> Result<(), ScanError> {
        for expected in literal.bytes().skip(1) {
            let byte = self.next_byte()?;
            if byte != expected {
                let expected = quote_byte(expected);
                let context = format!("in literal {literal} (expecting {expected})");
                return Err(ScanError::Invalid(invalid_char_error(byte, &context)));
            }
        }
        Ok(())
    }

    /// Scans the rest of a string, including its closing quote.
    fn scan_string(&mut self) -> Result<(), ScanError> {
        loop {
            match self.next_byte()? {
                b'"' => return Ok(()),
                b'\\' => match self.next_byte()? {
                    b'b' | b'f' | b'n' | b'r' | b't' | b'\\' | b'/' | b'"' => {}
                    b'u' => {
                        for _ in 0..4 {
                            let byte = self.next_byte()?;
                            if !byte.is_ascii_hexdigit() {
                                let context = "in \\u hexadecimal character escape";
                                return Err(ScanError::Invalid(invalid_char_error(byte, context)));
                            }
                        }
                    }
                    byte => {
                        return Err(ScanError::Invalid(invalid_char_error(
                            byte,
                            "in string escape code",
                        )));
                    }
                },
                byte if byte < b' ' => {
                    return Err(ScanError::Invalid(invalid_char_error(
                        byte,
                        "in string literal",
                    )));
                }
                _ => {}
            }
        }
    }

    fn scan_number(&mut self, first: u8) -> Result<(), ScanError> {
        let first = if first == b'-' {
            self.expect_digit("in numeric literal")?
        } else {
            first
        };
        if first != b'0' {
            self.skip_digits();
        }
        if self.text.get(self.offset) == Some(&b'.') {
            self.offset += 1;
            self.expect_digit("after decimal point in numeric literal")?;
            self.skip_digits();
        }
        if let Some(b'e' | b'E') = self.text.get(self.offset) {
            self.offset += 1;
            if let Some(b'+' | b'-') = self.text.get(self.offset) {
                self.offset += 1;
            }
            self.expect_digit("in exponent of numeric literal")?;
            self.skip_digits();
        }
        Ok(())
    }

    fn expect_digit(&mut self, context: &str) -> Result<u8, ScanError> {
        let byte = self.next_byte()?;
        if byte.is_ascii_digit() {
            Ok(byte)
        } else {
            Err(ScanError::Invalid(invalid_char_error(byte, context)))
        }
    }

    fn skip_digits(&mut self) {
        while self.text.get(self.offset).is_some_and(u8::is_ascii_digit) {
            self.offset += 1;
        }
    }
}

/// Returns the elements of an array that [`scan_value`] has validated.
pub(super) fn array_elements(array: &[u8]) -> Vec<&[u8]> {
    let mut found = Vec::new();
    let mut offset = 1;
    while let Ok(range) = scan_value(array, offset) {
        offset = range.end;
        found.push(&array[range]);
        offset += array[offset..]
            .iter()
            .take_while(|byte| is_json_whitespace(**byte))
            .count()
            + 1;
    }
    found
}

/// Returns the keys and values of an object that [`scan_value`] has validated, in source order.
pub(super) fn object_members(object: &[u8]) -> Vec<(String, &[u8])> {
    // A colon and a comma are both one byte, so an object splits like an array of alternating keys
    // and values.
    let flat = array_elements(object);
    let pairs = flat.as_chunks().0.iter();
    pairs.map(|&[key, value]| (unquote(key), value)).collect()
}

/// Decodes a string literal that [`scan_value`] has validated. Invalid UTF-8 and unpaired
/// surrogates become U+FFFD.
pub(super) fn unquote(string: &[u8]) -> String {
    let inner = &string[1..string.len() - 1];
    let mut bytes = Vec::with_capacity(inner.len());
    let mut offset = 0;
    while let Some(&byte) = inner.get(offset) {
        offset += 1;
        if byte != b'\\' {
            bytes.push(byte);
            continue;
        }
        let escape = inner.get(offset).copied().unwrap_or_default();
        offset += 1;
        bytes.push(match escape {
            b'b' => 8,
            b'f' => 12,
            b'n' => b'\n',
            b'r' => b'\r',
            b't' => b'\t',
            b'u' => {
                let (character, length) = decode_unicode_escape(&inner[offset..]);
                offset += length;
                bytes.extend_from_slice(character.encode_utf8(&mut [0; 4]).as_bytes());
                continue;
            }
            other => other,
        });
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Decodes the hex digits after `\u`, and a second escape if they form a surrogate pair. Returns
/// the character and the number of bytes consumed.
fn decode_unicode_escape(digits: &[u8]) -> (char, usize) {
    let unit = |from: usize| {
        let hex = std::str::from_utf8(digits.get(from..from + 4)?).ok()?;
        u32::from_str_radix(hex, 16).ok()
    };
    let first = unit(0).unwrap_or_default();
    if let Some(character) = char::from_u32(first) {
        return (character, 4);
    }
    let second = digits
        .get(4..6)
        .filter(|escape| *escape == b"\\u")
        .and(unit(6));
    match second {
        Some(low @ 0xdc00..0xe000) if first < 0xdc00 => {
            let point = 0x1_0000 + ((first - 0xd800) << 10) + (low - 0xdc00);
            (char::from_u32(point).unwrap_or('\u{fffd}'), 10)
        }
        _ => ('\u{fffd}', 4),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn syntax_errors_match_go() {
        let table = [
            ("", "unexpected end of JSON input"),
            ("  ", "unexpected end of JSON input"),
            ("{", "unexpected end of JSON input"),
            ("nul", "unexpected end of JSON input"),
            ("1e", "unexpected end of JSON input"),
            (
                "nuul",
                "invalid character 'u' in literal null (expecting 'l')",
            ),
            ("x", "invalid character 'x' looking for beginning of value"),
            (
                "\u{e9}",
                "invalid character 'Ã' looking for beginning of value",
            ),
            ("+1", "invalid character '+' looking for beginning of value"),
            ("01", "invalid character '1' after top-level value"),
            ("-x", "invalid character 'x' in numeric literal"),
            (
                "1.x",
                "invalid character 'x' after decimal point in numeric literal",
            ),
            (
                "1e+x",
                "invalid character 'x' in exponent of numeric literal",
            ),
            (
                "{1",
                "invalid character '1' looking for beginning of object key string",
            ),
            (
                "{\"a\":1,}",
                "invalid character '}' looking for beginning of object key string",
            ),
            ("{\"a\" 1", "invalid character '1' after object key"),
            (
                "{\"a\":1]",
                "invalid character ']' after object key:value pair",
            ),
            ("[1}", "invalid character '}' after array element"),
            (
                "[1,]",
                "invalid character ']' looking for beginning of value",
            ),
            ("\"\\x\"", "invalid character 'x' in string escape code"),
            (
                "\"\\u12g4\"",
                "invalid character 'g' in \\u hexadecimal character escape",
            ),
            ("\"\n\"", "invalid character '\\n' in string literal"),
            ("1 \"", "invalid character '\"' after top-level value"),
            ("1 '", "invalid character '\\'' after top-level value"),
        ];
        for (text, expected) in table {
            assert_eq!(
                scan_single_value(text.as_bytes()),
                Err(expected.to_owned()),
                "{text}"
            );
        }
        let deep = "[".repeat(DEPTH_MAX + 1);
        let expected = "invalid character '[' exceeded max depth".to_owned();
        assert_eq!(scan_single_value(deep.as_bytes()), Err(expected));
    }

    #[test]
    fn splits_arrays_and_objects_into_values() {
        assert_eq!(scan_value(b" {} x", 0), Ok(1..3));
        assert_eq!(scan_value(b"12x", 0), Ok(0..2));
        assert_eq!(scan_value(b" ", 0), Err(ScanError::Empty));
        assert_eq!(array_elements(b"[ ]"), Vec::<&[u8]>::new());
        assert_eq!(
            array_elements(b"[1 , [2,3],\"]\"]"),
            [&b"1"[..], b"[2,3]", b"\"]\""]
        );
        let object = object_members(b"{ \"a\" : 1 , \"\\u0062\":{\"c\":[]} }");
        assert_eq!(object.len(), 2);
        assert_eq!(object[0], ("a".to_owned(), &b"1"[..]));
        assert_eq!(object[1], ("b".to_owned(), &b"{\"c\":[]}"[..]));
    }

    #[test]
    fn unquote_decodes_escapes_and_replaces_invalid_characters() {
        let table = [
            ("\"a\\n\\/\\\"\"", "a\n/\""),
            ("\"\\u00e9\\ud83e\\udd80\"", "é🦀"),
            ("\"\\ud83e\"", "\u{fffd}"),
            ("\"\\ud83ex\"", "\u{fffd}x"),
            ("\"\\ud83e\\u0041\"", "\u{fffd}A"),
        ];
        for (text, expected) in table {
            assert_eq!(unquote(text.as_bytes()), expected, "{text}");
        }
        assert_eq!(unquote(b"\"\xff\""), "\u{fffd}");
    }
}
