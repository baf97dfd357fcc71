//! JSON into protobuf, by the table of a message: what Go's `protojson` does when it passes over
//! what it does not know.
//!
//! It reads in the order of the text and stops at the first thing that is wrong, told with its
//! place. A field may be named as declared or in lowerCamelCase, but only once, and of a choice
//! there may be only one. It must not know what a message is for.

use std::borrow::Cow;

use units::golang;

use super::base64::{self, Alphabet};
use super::json::{is_blank, unquote};
use super::read::{DEPTH_MAX, TOO_DEEP, camel};
use super::whole;
use super::wire::Writer;
use etcd::api::schema::{Field, FieldKind, Message, Names};

/// A message as protobuf, from a JSON value that was found to be one.
///
/// # Errors
/// In Go's words. Its blanks vary by build; here they are always one.
pub(super) fn message(table: &Message, json: &[u8]) -> Result<Vec<u8>, String> {
    let mut reader = JsonReader { text: json, at: 0 };
    reader.message(table, 0)
}

/// One piece of a text: a bracket, a word, a number, or a string.
struct Token<'a> {
    at: usize,
    raw: &'a [u8],
    /// What a string says.
    text: String,
}

impl Token<'_> {
    fn is_string(&self) -> bool {
        self.raw.first() == Some(&b'"')
    }

    fn shown(&self) -> Cow<'_, str> {
        String::from_utf8_lossy(self.raw)
    }
}

struct JsonReader<'a> {
    text: &'a [u8],
    at: usize,
}

impl<'a> JsonReader<'a> {
    /// Line and column, counted in characters.
    fn place(&self, at: usize) -> String {
        let before = &self.text[..at];
        let line = before.split(|byte| *byte == b'\n');
        let (lines, last) = line.fold((0, &b""[..]), |(count, _), line| (count + 1, line));
        let column = String::from_utf8_lossy(last).chars().count() + 1;
        format!("(line {lines}:{column})")
    }

    fn fault(&self, at: usize, why: &str) -> String {
        format!("proto: {}: {why}", self.place(at))
    }

    fn syntax(&self, at: usize, why: &str) -> String {
        format!("proto: syntax error {}: {why}", self.place(at))
    }

    fn unexpected(&self, token: &Token<'_>) -> String {
        self.syntax(token.at, &format!("unexpected token {}", token.shown()))
    }

    /// What comes next, not read yet. The text is known to be right, so commas and colons say
    /// nothing.
    fn rest(&mut self) -> &'a [u8] {
        let passed = |byte: &u8| is_blank(*byte) || b",:".contains(byte);
        while self.text.get(self.at).is_some_and(passed) {
            self.at += 1;
        }
        let text = self.text;
        &text[self.at..]
    }

    fn next(&mut self) -> Result<Token<'a>, String> {
        let rest = self.rest();
        let at = self.at;
        let (length, text) = match rest.first() {
            Some(b'"') => {
                let length = string_length(rest);
                self.check(&rest[..length], at)?;
                (length, unquote(&rest[..length]))
            }
            Some(b'{' | b'}' | b'[' | b']') => (1, String::new()),
            _ => {
                let ends = |byte: &u8| is_blank(*byte) || b",:{}[]\"".contains(byte);
                let end = rest.iter().position(ends);
                (end.unwrap_or(rest.len()), String::new())
            }
        };
        self.at += length;
        let raw = &rest[..length];
        Ok(Token { at, raw, text })
    }

    /// What is no character, or half of one, is refused where a string begins.
    fn check(&self, string: &[u8], at: usize) -> Result<(), String> {
        let mut place = 0;
        for chunk in string.utf8_chunks() {
            self.surrogates(chunk.valid().as_bytes(), at, at + place)?;
            place += chunk.valid().len() + chunk.invalid().len();
            if !chunk.invalid().is_empty() {
                return Err(self.syntax(at, "invalid UTF-8 in string"));
            }
        }
        Ok(())
    }

    /// Escaped halves of characters must come in pairs. `from` is where this part of the string
    /// stands, `at` where all of it does.
    fn surrogates(&self, part: &[u8], at: usize, from: usize) -> Result<(), String> {
        let mut place = 0;
        let escape = |rest: &[u8]| rest.iter().position(|byte| *byte == b'\\');
        while let Some(found) = part.get(place..).and_then(escape) {
            place += found + 2;
            if part.get(place - 1) != Some(&b'u') {
                continue;
            }
            let first = unit(&part[place..]);
            place += 4;
            if !first.is_some_and(|unit| (0xd800..0xe000).contains(&unit)) {
                continue;
            }
            let Some(next) = self.text[from + place..].get(..6) else {
                return Err("proto: unexpected EOF".to_owned());
            };
            let second = next.strip_prefix(b"\\u").and_then(unit);
            let paired =
                first < Some(0xdc00) && second.is_some_and(|unit| (0xdc00..0xe000).contains(&unit));
            if !paired {
                let why = format!("invalid escape code {} in string", golang::quote(next));
                return Err(self.syntax(at, &why));
            }
            place += 6;
        }
        Ok(())
    }

    fn message(&mut self, table: &Message, depth: u32) -> Result<Vec<u8>, String> {
        let token = self.next()?;
        if token.raw != b"{" {
            return Err(self.unexpected(&token));
        }
        if depth > DEPTH_MAX {
            return Err(TOO_DEEP.to_owned());
        }
        let mut writer = Writer::default();
        let (mut seen, mut chosen) = (Vec::new(), false);
        loop {
            let name = self.next()?;
            if name.raw == b"}" {
                return Ok(writer.end());
            }
            let known = |field: &&Field| camel(field.name) == name.text || field.name == name.text;
            let Some(field) = table.fields.iter().find(known) else {
                self.skip()?;
                continue;
            };
            if seen.contains(&field.tag) {
                let why = format!("duplicate field {}", name.shown());
                return Err(self.fault(name.at, &why));
            }
            seen.push(field.tag);
            if self.rest().starts_with(b"null") {
                self.next()?;
                continue;
            }
            if let Some(union) = field.choice
                && std::mem::replace(&mut chosen, true)
            {
                let (at, name) = (name.at, name.shown());
                let why = format!("error parsing {name}, oneof {union} is already set");
                return Err(self.fault(at, &why));
            }
            self.field(&mut writer, field, depth)?;
        }
    }

    fn field(&mut self, writer: &mut Writer, field: &Field, depth: u32) -> Result<(), String> {
        if !field.many {
            return self.one(writer, field, depth);
        }
        let token = self.next()?;
        if token.raw != b"[" {
            return Err(self.unexpected(&token));
        }
        while !self.rest().starts_with(b"]") {
            self.one(writer, field, depth)?;
        }
        self.next().map(|_| ())
    }

    /// One value of a field.
    fn one(&mut self, writer: &mut Writer, field: &Field, depth: u32) -> Result<(), String> {
        if let FieldKind::Message(table) = field.kind {
            let inner = self.message(table, depth + 1)?;
            writer.message(field, &inner);
            return Ok(());
        }
        let token = self.next()?;
        scalar(writer, field, &token).ok_or_else(|| {
            let (kind, name) = (kind_name(field.kind), camel(field.name));
            let shown = token.shown();
            let why = format!("invalid value for {kind} field {name}: {shown}");
            self.fault(token.at, &why)
        })
    }

    /// Past a value that nobody wants.
    fn skip(&mut self) -> Result<(), String> {
        let mut open = 0_u32;
        loop {
            match self.next()?.raw {
                b"{" | b"[" => open += 1,
                b"}" | b"]" => open -= 1,
                _ => {}
            }
            if open == 0 {
                return Ok(());
            }
        }
    }
}

/// The length of the string that a text begins with.
fn string_length(text: &[u8]) -> usize {
    let mut at = 1;
    while let Some(byte) = text.get(at) {
        match byte {
            b'"' => return at + 1,
            b'\\' => at += 2,
            _ => at += 1,
        }
    }
    text.len()
}

/// Four digits after `\u`.
fn unit(digits: &[u8]) -> Option<u32> {
    let hex = std::str::from_utf8(digits.get(..4)?).ok()?;
    u32::from_str_radix(hex, 16).ok()
}

/// What protobuf calls a kind.
const fn kind_name(kind: FieldKind) -> &'static str {
    match kind {
        FieldKind::Bool => "bool",
        FieldKind::Int => "int64",
        FieldKind::Uint => "uint64",
        FieldKind::Small => "uint32",
        FieldKind::Text => "string",
        FieldKind::Bytes => "bytes",
        FieldKind::Names(_) => "enum",
        FieldKind::Message(_) => "message",
    }
}

/// Writes a value that is no message; `None` if it does not fit.
fn scalar(writer: &mut Writer, field: &Field, token: &Token<'_>) -> Option<()> {
    match field.kind {
        FieldKind::Bool => match token.raw {
            b"true" => writer.number(field, 1),
            b"false" => writer.number(field, 0),
            _ => return None,
        },
        FieldKind::Int => writer.number(field, number(token)?.parse::<i64>().ok()?.cast_unsigned()),
        FieldKind::Uint => writer.number(field, number(token)?.parse().ok()?),
        FieldKind::Small => writer.number(field, number(token)?.parse::<u32>().ok()?.into()),
        FieldKind::Names(names) => {
            if let Some(value) = name(names, token)? {
                writer.number(field, i64::from(value).cast_unsigned());
            }
        }
        FieldKind::Text if token.is_string() => writer.bytes(field, token.text.as_bytes()),
        FieldKind::Bytes if token.is_string() => writer.bytes(field, &bytes(&token.text)?),
        FieldKind::Text | FieldKind::Bytes | FieldKind::Message(_) => return None,
    }
    Some(())
}

/// The digits of a number, or of the one that a string begins with.
fn number(token: &Token<'_>) -> Option<String> {
    if !token.is_string() {
        return whole::digits(token.raw);
    }
    let text = token.text.as_str();
    if text.trim() == text {
        whole::digits(text.as_bytes())
    } else {
        None
    }
}

/// The value of that name or number; nothing for a name that there is not.
fn name(names: &Names, token: &Token<'_>) -> Option<Option<i32>> {
    if !token.is_string() {
        return whole::digits(token.raw)?.parse().ok().map(Some);
    }
    let place = names.values.iter().position(|name| *name == token.text);
    Some(place.and_then(|place| i32::try_from(place).ok()))
}

/// Base64 in either alphabet, filled up or not.
fn bytes(text: &str) -> Option<Vec<u8>> {
    let alphabet = Alphabet {
        of_addresses: text.contains(['-', '_']),
        padded: text.len().is_multiple_of(4),
    };
    base64::decode(text.as_bytes(), alphabet).ok()
}

#[cfg(test)]
mod tests {
    use prost::Message as _;

    use super::*;
    use etcd::api::{self, schema};

    #[test]
    fn reads_both_spellings_and_all_whole_numbers() {
        let json =
            br#"{"key":"_-8","range_end":"YQ","sortOrder":"DESCEND","limit":"7","x":[{"y":"}"}],
            "sort_target":4,"revision":-3e0,"minModRevision":"1.0e1","keys_only":true,"lease":null,
            "max_mod_revision":null,"[ext]":1}"#;
        let wire = message(&schema::RANGE_REQUEST, json).expect("it is right");
        let wanted = api::RangeRequest {
            key: bytes::Bytes::from_static(b"\xff\xef"),
            range_end: "a".into(),
            limit: 7,
            revision: -3,
            sort_order: 2,
            sort_target: 4,
            keys_only: true,
            min_mod_revision: 10,
            ..Default::default()
        };
        assert_eq!(api::RangeRequest::decode(&wire[..]), Ok(wanted));
    }

    #[test]
    fn unknown_names_are_passed_over() {
        let json = br#"{"filters":["NOPE","NODELETE","nodelete",0]}"#;
        let wire = message(&schema::WATCH_CREATE_REQUEST, json).expect("it is right");
        let watch = api::WatchCreateRequest::decode(&wire[..]).expect("it is protobuf");
        assert_eq!(watch.filters, [1, 0]);
    }

    #[test]
    fn complains_as_go_does() {
        let table = [
            ("null", "syntax error (line 1:1): unexpected token null"),
            ("[1]", "syntax error (line 1:1): unexpected token ["),
            ("\"x\"", "syntax error (line 1:1): unexpected token \"x\""),
            (
                r#"{"key":5}"#,
                "(line 1:8): invalid value for bytes field key: 5",
            ),
            (
                r#"{"key":{}}"#,
                "(line 1:8): invalid value for bytes field key: {",
            ),
            (
                r#"{"key":"a2w=x"}"#,
                r#"(line 1:8): invalid value for bytes field key: "a2w=x""#,
            ),
            (
                "{\"é\":0,\n\n\t\"ü\":1, \"limit\" : \" 5\"}",
                r#"(line 3:19): invalid value for int64 field limit: " 5""#,
            ),
            (
                r#"{"limit":1.5}"#,
                "(line 1:10): invalid value for int64 field limit: 1.5",
            ),
            (
                r#"{"limit":9223372036854775808}"#,
                "(line 1:10): invalid value for int64 field limit: 9223372036854775808",
            ),
            (
                r#"{"keys_only":1}"#,
                "(line 1:14): invalid value for bool field keysOnly: 1",
            ),
            (
                r#"{"sort_order":2147483648}"#,
                "(line 1:15): invalid value for enum field sortOrder: 2147483648",
            ),
            // The order of the text decides, not that of the table.
            (
                r#"{"keys_only":1,"key":true}"#,
                "(line 1:14): invalid value for bool field keysOnly: 1",
            ),
            (
                r#"{"range_end":null,"rangeEnd":""}"#,
                r#"(line 1:19): duplicate field "rangeEnd""#,
            ),
            (
                r#"{"x":"\ud83ex\u0041"}"#,
                r#"syntax error (line 1:6): invalid escape code "x\\u004" in string"#,
            ),
            (r#"{"x":"\ud83e"}"#, "unexpected EOF"),
        ];
        for (json, wanted) in table {
            let read = message(&schema::RANGE_REQUEST, json.as_bytes());
            assert_eq!(read, Err(format!("proto: {wanted}")), "{json}");
        }
        let read = message(&schema::RANGE_REQUEST, b"{\"x\":[\"\xff\"]}");
        let wanted = "proto: syntax error (line 1:7): invalid UTF-8 in string".to_owned();
        assert_eq!(read, Err(wanted));
    }

    #[test]
    fn there_is_one_of_a_choice() {
        let table = [
            (
                r#"{"compare":[{"version":0,"value":""}]}"#,
                "(line 1:26): error parsing \"value\", oneof etcdserverpb.Compare.target_union is \
                 already set",
            ),
            (
                r#"{"success":[{"requestPut":{},"request_range":{}}]}"#,
                "(line 1:30): error parsing \"request_range\", oneof \
                 etcdserverpb.RequestOp.request is already set",
            ),
            (
                r#"{"success":[null]}"#,
                "syntax error (line 1:13): unexpected token null",
            ),
            (
                r#"{"success":{}}"#,
                "syntax error (line 1:12): unexpected token {",
            ),
        ];
        for (json, wanted) in table {
            let read = message(&schema::TXN_REQUEST, json.as_bytes());
            assert_eq!(read, Err(format!("proto: {wanted}")), "{json}");
        }
        let json = br#"{"compare":[{"version":null,"value":""}]}"#;
        let wire = message(&schema::TXN_REQUEST, json).expect("none is no choice");
        let txn = api::TxnRequest::decode(&wire[..]).expect("it is protobuf");
        let chosen = api::compare::TargetUnion::Value("".into());
        assert_eq!(txn.compare[0].target_union, Some(chosen));
    }

    #[test]
    fn transactions_within_transactions_have_an_end() {
        let mut json = "{}".to_owned();
        for _ in 0..60 {
            json = format!("{{\"success\":[{{\"request_txn\":{json}}}]}}");
        }
        let read = message(&schema::TXN_REQUEST, json.as_bytes());
        assert_eq!(read, Err(TOO_DEEP.to_owned()));
    }
}
