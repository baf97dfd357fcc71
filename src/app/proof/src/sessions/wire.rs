//! Bytes in the notations of a session's lines: of the shell, of a transaction's text, of JSON.

use std::fmt::Write;

use base64::{Engine, engine::general_purpose::STANDARD};

/// As one word of a line.
pub(super) fn shell(bytes: &[u8]) -> String {
    let plain = |b: &u8| b.is_ascii_alphanumeric() || b"/_-.:,=+@%".contains(b);
    if !bytes.is_empty() && bytes.iter().all(plain) {
        return bytes.iter().map(|b| char::from(*b)).collect();
    }
    match std::str::from_utf8(bytes) {
        Ok(text) if !text.contains(|c: char| c == '\'' || c.is_control()) => format!("'{text}'"),
        _ => format!("$'{}'", escaped(bytes, '\'')),
    }
}

/// As one word of a transaction's text, quoted as Go quotes.
pub(super) fn quoted(bytes: &[u8]) -> String {
    match std::str::from_utf8(bytes) {
        Ok(text) if !text.contains(|c: char| "\"\\".contains(c) || c.is_control()) => {
            format!("\"{text}\"")
        }
        _ => format!("\"{}\"", escaped(bytes, '"')),
    }
}

fn escaped(bytes: &[u8], quote: char) -> String {
    let mut out = String::new();
    for byte in bytes {
        match char::from(*byte) {
            '\n' => out.push_str("\\n"),
            '\t' => out.push_str("\\t"),
            '\\' => out.push_str("\\\\"),
            c if c == quote => {
                out.push('\\');
                out.push(quote);
            }
            ' '..='~' => out.push(char::from(*byte)),
            _ => write!(out, "\\x{byte:02x}").unwrap_or_default(),
        }
    }
    out
}

/// As a string of JSON, for the gateway.
pub(super) fn base64(bytes: &[u8]) -> String {
    STANDARD.encode(bytes)
}

#[cfg(test)]
mod tests {
    use super::{base64, quoted, shell};

    #[test]
    fn bytes_are_written_as_each_reader_reads_them() {
        let table: [(&[u8], &str, &str); 6] = [
            (b"/app/a", "/app/a", "\"/app/a\""),
            (b"", "''", "\"\""),
            (b"a b", "'a b'", "\"a b\""),
            (b"it's", r"$'it\'s'", "\"it's\""),
            (b"say \"hi\"", "'say \"hi\"'", r#""say \"hi\"""#),
            (b"\xff\n", r"$'\xff\n'", r#""\xff\n""#),
        ];
        for (bytes, word, text) in table {
            assert_eq!(
                (shell(bytes).as_str(), quoted(bytes).as_str()),
                (word, text)
            );
        }
        let coded = [&b""[..], b"a", b"ab", b"abc"].map(base64);
        assert_eq!(coded, ["", "YQ==", "YWI=", "YWJj"]);
    }
}
