//! Protobuf as JSON, by the table of a message: what golang/protobuf's `jsonpb` does when it keeps
//! the declared names, and `protojson`, which writes texts in its own way. It must not know what a
//! message is for.

use std::fmt::Write as _;

use ctl::print::json::{base64, quote};

use super::manner::Manner;
use super::wire::{fields, unpacked};
use etcd::api::schema::{Field, FieldKind, Message};
use units::wire::Held;

/// A message as JSON, without blanks and without a line end.
pub fn message(table: &Message, wire: &[u8]) -> String {
    written(table, wire, quote)
}

/// The same as a gateway answers it.
pub(super) fn answer(manner: &Manner, table: &Message, wire: &[u8]) -> String {
    written(table, wire, if manner.protojson { plain } else { quote })
}

/// A text with nothing escaped but what must be.
pub(super) fn plain(text: &str) -> String {
    let mut out = String::from("\"");
    for character in text.chars() {
        match character {
            '"' | '\\' => out.extend(['\\', character]),
            '\x08' => out.push_str("\\b"),
            '\x0c' => out.push_str("\\f"),
            '\n' => out.push_str("\\n"),
            '\r' => out.push_str("\\r"),
            '\t' => out.push_str("\\t"),
            '\0'..' ' => put(&mut out, format_args!("\\u{:04x}", u32::from(character))),
            _ => out.push(character),
        }
    }
    out.push('"');
    out
}

/// JSON of `protojson`'s within JSON that `encoding/json` writes: safe within a page.
pub(super) fn nested(json: &str) -> String {
    let mut out = String::with_capacity(json.len());
    for character in json.chars() {
        match character {
            '<' | '>' | '&' | '\u{2028}' | '\u{2029}' => {
                put(&mut out, format_args!("\\u{:04x}", u32::from(character)));
            }
            _ => out.push(character),
        }
    }
    out
}

/// How a text is written.
type Quote = fn(&str) -> String;

fn written(table: &Message, wire: &[u8], quote: Quote) -> String {
    let mut out = String::new();
    write(&mut out, table, wire, quote);
    out
}

fn write(out: &mut String, table: &Message, wire: &[u8], quote: Quote) {
    out.push('{');
    let given = fields(wire);
    let mut separator = "";
    for field in table.fields {
        let values = given.iter().filter(|(tag, _)| *tag == field.tag);
        let mut values = values.map(|(_, value)| *value).peekable();
        if values.peek().is_none() {
            continue;
        }
        out.push_str(separator);
        separator = ",";
        put(out, format_args!("\"{}\":", field.name));
        if field.many {
            let mut comma = '[';
            for value in values {
                each(out, field, value, &mut comma, quote);
            }
            out.push(']');
        } else if let Some(value) = values.last() {
            one(out, field, value, quote);
        }
    }
    out.push('}');
}

/// One entry of a list on the wire: an element, or several packed ones.
fn each(out: &mut String, field: &Field, value: Held<'_>, comma: &mut char, quote: Quote) {
    if let (Held::Bytes(_), FieldKind::Text | FieldKind::Bytes | FieldKind::Message(_)) =
        (value, field.kind)
    {
        out.push(std::mem::replace(comma, ','));
        return one(out, field, value, quote);
    }
    for number in unpacked(field, value) {
        out.push(std::mem::replace(comma, ','));
        one(out, field, Held::Number(number), quote);
    }
}

fn one(out: &mut String, field: &Field, value: Held<'_>, quote: Quote) {
    match (field.kind, value) {
        (FieldKind::Bool, Held::Number(number)) => put(out, format_args!("{}", number != 0)),
        (FieldKind::Int, Held::Number(number)) => {
            put(out, format_args!("\"{}\"", number.cast_signed()));
        }
        (FieldKind::Uint, Held::Number(number)) => put(out, format_args!("\"{number}\"")),
        (FieldKind::Small, Held::Number(number)) => put(out, format_args!("{number}")),
        (FieldKind::Names(names), Held::Number(number)) => match names.of(number) {
            Some(name) => put(out, format_args!("\"{name}\"")),
            None => put(out, format_args!("{}", number.cast_signed())),
        },
        (FieldKind::Text, Held::Bytes(bytes)) => {
            out.push_str(&quote(&String::from_utf8_lossy(bytes)));
        }
        (FieldKind::Bytes, Held::Bytes(bytes)) => out.push_str(&base64(bytes)),
        (FieldKind::Message(table), Held::Bytes(wire)) => write(out, table, wire, quote),
        // The tables and the messages are of one mind; a test compares them.
        _ => out.push_str("null"),
    }
}

fn put(out: &mut String, text: std::fmt::Arguments<'_>) {
    out.write_fmt(text).expect("a String takes every write");
}
