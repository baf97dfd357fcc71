//! Quoting and tokenizing for scripts. A token is written bare if possible, and otherwise in double
//! quotes with escapes. Any byte sequence can be a token.

use std::fmt::Write;

use super::InputKeyword;

/// The token that stands for an absent value, such as the standard input of a `run` line.
pub(super) const ABSENT_TOKEN: &str = "-";

/// Returns whether a bare token has a special meaning in scripts, so that a name with the same
/// spelling must be quoted.
pub(super) fn is_reserved(token: &str) -> bool {
    InputKeyword::named(token).is_some() || [ABSENT_TOKEN, "#", "|"].contains(&token)
}

/// Formats bytes as a script token, with quotes only if they are needed.
pub(super) fn quote_if_needed(token: &[u8]) -> String {
    let plain = |ch: char| !ch.is_whitespace() && !ch.is_control() && ch != '"';
    match str::from_utf8(token) {
        Ok(text) if !text.is_empty() && text.chars().all(plain) && !is_reserved(text) => {
            text.to_owned()
        }
        Ok(_) | Err(_) => quote_and_escape(token),
    }
}

/// Formats bytes as a double-quoted token, escaping quotes, backslashes, ASCII control characters
/// and invalid UTF-8.
pub(super) fn quote_and_escape(token: &[u8]) -> String {
    let mut out = "\"".to_owned();
    for chunk in token.utf8_chunks() {
        for ch in chunk.valid().chars() {
            match ch {
                '"' | '\\' => out.extend(['\\', ch]),
                '\n' => out.push_str("\\n"),
                '\t' => out.push_str("\\t"),
                // A `\x` escape holds one byte, so the non-ASCII controls U+0080..=U+009F stay
                // unescaped.
                ch if ch.is_ascii_control() => push_hex_escape(&mut out, ch as u8),
                ch => out.push(ch),
            }
        }
        chunk
            .invalid()
            .iter()
            .for_each(|byte| push_hex_escape(&mut out, *byte));
    }
    out.push('"');
    out
}

/// Returns the most bytes that a token takes on a line, with its quotes and the space before it.
pub(super) fn max_quoted_len(token: &[u8]) -> usize {
    const HEX_ESCAPE_LEN: usize = 4;
    let len = |byte: u8| match byte {
        b'"' | b'\\' | b'\n' | b'\t' => 2,
        _ if byte.is_ascii_control() => HEX_ESCAPE_LEN,
        _ => 1,
    };
    let chunks = token.utf8_chunks().map(|chunk| {
        chunk.valid().bytes().map(len).sum::<usize>() + HEX_ESCAPE_LEN * chunk.invalid().len()
    });
    chunks.sum::<usize>() + 3
}

fn push_hex_escape(out: &mut String, byte: u8) {
    // Writing to a string cannot fail.
    let _done = write!(out, "\\x{byte:02x}");
}

/// Returns the first token of a line and the rest of the line, without the separating space.
/// Returns `None` if the line is blank, or if the token has an unterminated quote or an invalid
/// escape.
pub(super) fn next_token(line: &str) -> Option<(Vec<u8>, &str)> {
    let line = line.trim_start();
    let Some(mut rest) = line.strip_prefix('"') else {
        let end = line.find(char::is_whitespace).unwrap_or(line.len());
        let (token, rest) = line.split_at(end);
        return (!token.is_empty()).then(|| (token.into(), skip_one_space(rest)));
    };
    let mut token = Vec::new();
    loop {
        let at = rest.find(['"', '\\'])?;
        token.extend_from_slice(&rest.as_bytes()[..at]);
        let ended = rest.as_bytes()[at] == b'"';
        rest = &rest[at + 1..];
        if ended {
            return Some((token, skip_one_space(rest)));
        }
        let (byte, length) = match rest.as_bytes().first()? {
            b'n' => (b'\n', 1),
            b't' => (b'\t', 1),
            b'x' => (u8::from_str_radix(rest.get(1..3)?, 16).ok()?, 3),
            byte @ (b'"' | b'\\') => (*byte, 1),
            _ => return None,
        };
        token.push(byte);
        rest = &rest[length..];
    }
}

/// Returns whether the first token of a line is in double quotes.
pub(super) fn starts_with_quote(line: &str) -> bool {
    line.trim_start().starts_with('"')
}

/// Strips the single space that separates a token from the rest of the line.
fn skip_one_space(rest: &str) -> &str {
    rest.strip_prefix(' ').unwrap_or(rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_bytes_round_trip_as_one_token() {
        for token in [
            &b"put"[..],
            b"",
            b"two words",
            b"\"\\\n\t\r\0\x7f",
            b"\xff\xfe",
            "键 \u{3000}\u{85}".as_bytes(),
            b"$",
            b"-",
        ] {
            let text = format!("{} rest", quote_if_needed(token));
            assert_eq!(next_token(&text), Some((token.to_vec(), "rest")), "{text}");
            assert!(!text.contains('\n'), "{text}");
        }
    }

    #[test]
    fn blank_or_badly_quoted_input_yields_no_token() {
        for text in ["", "  ", "\"a", "\"\\q\"", "\"\\x4\"", "\"\\"] {
            assert_eq!(next_token(text), None, "{text}");
        }
    }
}
