//! etcd's messages as Go prints them: `%v` and `%+v` of clientv3's structures, and protobuf's text
//! where a message has its own `String`. It must not know which message it prints.

use std::fmt::Write as _;

use etcd::api::schema::{Field, FieldKind, Message, go_name};
use gateway::wire::{fields, unpacked};
use units::wire::Held;

/// A message as its `String` has it: `key:"a" create_revision:2 `, on one line.
pub(super) fn text(table: &Message, wire: &[u8]) -> String {
    let mut out = String::new();
    write(&mut out, table, wire);
    out
}

fn write(out: &mut String, table: &Message, wire: &[u8]) {
    for (tag, value) in fields(wire) {
        let Some(field) = table.fields.iter().find(|field| field.tag == tag) else {
            continue;
        };
        if let (Held::Bytes(inner), FieldKind::Message(table)) = (value, field.kind) {
            put(out, format_args!("{}:<", field.name));
            write(out, table, inner);
            out.push_str("> ");
            continue;
        }
        if let (Held::Bytes(bytes), FieldKind::Text | FieldKind::Bytes) = (value, field.kind) {
            put(out, format_args!("{}:", field.name));
            quoted(out, bytes);
            out.push(' ');
            continue;
        }
        for number in unpacked(field, value) {
            put(
                out,
                format_args!("{}:{} ", field.name, scalar(field, number)),
            );
        }
    }
}

/// A number by its kind.
fn scalar(field: &Field, number: u64) -> String {
    match field.kind {
        FieldKind::Bool => (number != 0).to_string(),
        FieldKind::Int => number.cast_signed().to_string(),
        FieldKind::Names(names) => {
            let name = names.of(number).map(str::to_owned);
            name.unwrap_or_else(|| number.cast_signed().to_string())
        }
        _ => number.to_string(),
    }
}

/// Between quotes, what is not printable ASCII in octal.
fn quoted(out: &mut String, bytes: &[u8]) {
    out.push('"');
    for byte in bytes {
        match byte {
            b'\n' => out.push_str("\\n"),
            b'\r' => out.push_str("\\r"),
            b'\t' => out.push_str("\\t"),
            b'"' => out.push_str("\\\""),
            b'\\' => out.push_str("\\\\"),
            b' '..=b'~' => out.push(char::from(*byte)),
            _ => put(out, format_args!("\\{byte:03o}")),
        }
    }
    out.push('"');
}

/// A structure's fields between its braces, with their names (`%+v`) or without (`%v`).
pub(super) fn structure(table: &Message, wire: &[u8], names: bool) -> Vec<u8> {
    let given = fields(wire);
    let mut out = b"{".to_vec();
    let mut blank = "";
    for field in table.fields {
        out.extend_from_slice(blank.as_bytes());
        blank = " ";
        if names {
            out.extend_from_slice(go_name(field.name).as_bytes());
            out.push(b':');
        }
        let mut values = given
            .iter()
            .filter(|sent| sent.0 == field.tag)
            .map(|sent| sent.1);
        if field.many {
            out.push(b'[');
            for (place, value) in values.enumerate() {
                out.extend_from_slice(if place > 0 { b" " } else { b"" });
                one(&mut out, field, Some(value));
            }
            out.push(b']');
        } else {
            one(&mut out, field, values.next_back());
        }
    }
    out.push(b'}');
    out
}

/// One value of a structure; zero where there is none.
fn one(out: &mut Vec<u8>, field: &Field, value: Option<Held<'_>>) {
    match (field.kind, value) {
        (FieldKind::Message(table), Some(Held::Bytes(wire))) => {
            out.extend_from_slice(text(table, wire).as_bytes());
        }
        (FieldKind::Message(_), _) => out.extend_from_slice(b"<nil>"),
        // Slices of bytes are lists of numbers to Go.
        (FieldKind::Bytes, bytes) => {
            let bytes = match bytes {
                Some(Held::Bytes(bytes)) => bytes,
                _ => &[],
            };
            let numbers: Vec<String> = bytes.iter().map(u8::to_string).collect();
            out.extend_from_slice(format!("[{}]", numbers.join(" ")).as_bytes());
        }
        (_, Some(Held::Bytes(bytes))) => out.extend_from_slice(bytes),
        (FieldKind::Text, _) => {}
        (_, Some(Held::Number(number))) => {
            out.extend_from_slice(scalar(field, number).as_bytes());
        }
        (_, None) => out.extend_from_slice(scalar(field, 0).as_bytes()),
    }
}

fn put(out: &mut String, more: std::fmt::Arguments<'_>) {
    out.write_fmt(more).expect("a String takes every write");
}
