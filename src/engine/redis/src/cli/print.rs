//! Answers as `redis-cli` shows them at a terminal.

use bytes::Bytes;

use crate::Reply;

/// The text of an answer to a command; `INFO` is shown as it is.
#[must_use]
pub fn print(words: &[Bytes], reply: &Reply) -> String {
    let plain = words
        .first()
        .is_some_and(|word| word.eq_ignore_ascii_case(b"info"));
    match reply {
        Reply::Bulk(text) if plain => String::from_utf8_lossy(text).into_owned(),
        reply => {
            let mut text = String::new();
            show(reply, 0, &mut text);
            text
        }
    }
}

/// Adds an answer that stands behind so many columns.
fn show(reply: &Reply, columns: usize, text: &mut String) {
    match reply {
        Reply::Status(status) => text.push_str(status),
        Reply::Error(error) => text.extend(["(error) ", error]),
        Reply::Integer(number) => *text += &format!("(integer) {number}"),
        Reply::Bulk(value) => quote(value, text),
        Reply::Nil => text.push_str("(nil)"),
        Reply::Array(items) if items.is_empty() => text.push_str("(empty array)"),
        Reply::Array(items) => {
            let width = items.len().to_string().len();
            for (at, item) in items.iter().enumerate() {
                // The first one stands on the line that its list began.
                let before = if at == 0 { 0 } else { columns };
                *text += &format!("{:before$}{:>width$}) ", "", at + 1);
                show(item, columns + width + 2, text);
            }
            return;
        }
    }
    text.push('\n');
}

/// A value between quotes, with what is not plain ASCII as escapes.
fn quote(value: &[u8], text: &mut String) {
    text.push('"');
    for byte in value {
        match byte {
            b'\\' | b'"' => text.extend(['\\', char::from(*byte)]),
            b'\n' => text.push_str("\\n"),
            b'\r' => text.push_str("\\r"),
            b'\t' => text.push_str("\\t"),
            7 => text.push_str("\\a"),
            8 => text.push_str("\\b"),
            b' '..=b'~' => text.push(char::from(*byte)),
            other => *text += &format!("\\x{other:02x}"),
        }
    }
    text.push('"');
}
