//! Quotes arguments for a shell or for `etcdctl txn`, and pretty-prints JSON. This module must not
//! depend on what the text means.

use std::fmt::Write as _;

use units::golang::quote;

use super::Unrepresentable;

/// Quotes an argument for the shell, if it needs quoting. Fails if it contains a NUL byte.
pub fn shell_quote(arg: &[u8]) -> Result<String, Unrepresentable> {
    if arg.contains(&0) {
        return Err(Unrepresentable::Nul);
    }
    let is_safe = |byte: &u8| byte.is_ascii_alphanumeric() || b"_./:=@%+,-".contains(byte);
    let text = std::str::from_utf8(arg);
    match text {
        Ok(text) if !arg.is_empty() && arg.iter().all(is_safe) => Ok(text.to_owned()),
        Ok(text) if !text.contains(is_unprintable) => {
            Ok(format!("'{}'", text.replace('\'', "'\\''")))
        }
        _ => Ok(ansi_c_quote(arg)),
    }
}

/// Whether a character is a control character or invisible, such as a zero-width space.
pub fn is_unprintable(ch: char) -> bool {
    ch.is_control()
        || matches!(ch, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}' | '\u{feff}')
}

/// Quotes an argument with bash's `$'…'` syntax, escaping control characters and invalid UTF-8.
fn ansi_c_quote(arg: &[u8]) -> String {
    let mut out = String::from("$'");
    let escape = |out: &mut String, bytes: &[u8]| {
        for byte in bytes {
            write!(out, "\\x{byte:02x}").expect("writing to a String cannot fail");
        }
    };
    for chunk in arg.utf8_chunks() {
        for ch in chunk.valid().chars() {
            match ch {
                '\n' => out.push_str("\\n"),
                '\t' => out.push_str("\\t"),
                '\r' => out.push_str("\\r"),
                '\\' => out.push_str("\\\\"),
                '\'' => out.push_str("\\'"),
                _ if is_unprintable(ch) => escape(&mut out, ch.encode_utf8(&mut [0; 4]).as_bytes()),
                _ => out.push(ch),
            }
        }
        escape(&mut out, chunk.invalid());
    }
    out.push('\'');
    out
}

/// Quotes an argument for a line of `etcdctl txn` input, which etcdctl splits itself.
pub(super) fn quote_txn_arg(arg: &[u8]) -> String {
    let is_safe = |byte: &u8| byte.is_ascii_alphanumeric() || b"_./:=@%+,-".contains(byte);
    if !arg.is_empty() && arg.iter().all(is_safe) {
        return String::from_utf8_lossy(arg).into_owned();
    }
    quote(arg)
}

/// Reformats compact JSON with indentation and one field or element per line.
pub(super) fn pretty_print_json(json: &str) -> String {
    let mut out = String::with_capacity(json.len() * 2);
    let (mut depth, mut in_string, mut escaped) = (0, false, false);
    let mut chars = json.chars().peekable();
    while let Some(c) = chars.next() {
        if in_string {
            in_string = c != '"' || escaped;
            escaped = c == '\\' && !escaped;
            out.push(c);
            continue;
        }
        let opens = matches!(c, '{' | '[');
        let is_empty = opens && matches!(chars.peek(), Some('}' | ']'));
        if matches!(c, '}' | ']') && !out.ends_with(['{', '[']) {
            depth -= 1;
            push_indented_newline(&mut out, depth);
        }
        out.push(c);
        in_string = c == '"';
        if c == ':' {
            out.push(' ');
        } else if c == ',' || opens && !is_empty {
            depth += usize::from(opens);
            push_indented_newline(&mut out, depth);
        }
    }
    out
}

/// Starts a new line, indented by two spaces per level of `depth`.
fn push_indented_newline(out: &mut String, depth: usize) {
    out.push('\n');
    for _ in 0..depth {
        out.push_str("  ");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pretty_printed_json_has_one_field_per_line() {
        let json = r#"{"a":"{x,:\"","b":[1,2],"c":{},"d":[],"e":{"f":true}}"#;
        let expected = "{\n  \"a\": \"{x,:\\\"\",\n  \"b\": [\n    1,\n    2\n  ],\n  \"c\": {},\n  \
                      \"d\": [],\n  \"e\": {\n    \"f\": true\n  }\n}";
        assert_eq!(pretty_print_json(json), expected);
        assert_eq!(pretty_print_json("{}"), "{}");
    }
}
