//! Cleans up text that users upload or paste. Handles byte order marks, UTF-16 as written by
//! Windows editors, all line endings and ANSI escape sequences.

use std::borrow::Cow;

use crate::sentences;

sentences! {
    /// The reason a file can't be decoded as text.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum NoText;

    /// The file is binary, is damaged or uses another encoding.
    UnknownEncoding
        "this is not text in UTF-8, or in UTF-16 with a BOM: save it as plain text with the \
         encoding UTF-8",
        "这不是 UTF-8 文本，也不是带 BOM 的 UTF-16 文本：请另存为 UTF-8 编码的纯文本";
}

impl std::error::Error for NoText {}

/// Decodes a file in UTF-8, or in UTF-16 with a byte order mark. Removes the mark and converts all
/// line endings to `\n`.
///
/// # Errors
/// Fails if the bytes are invalid in that encoding, or if the text contains a NUL.
pub fn decode_text_file(bytes: &[u8]) -> Result<String, NoText> {
    // `encoding_rs` would add 110 kB of tables for legacy encodings to the app's first download.
    let text = match bytes {
        [0xff, 0xfe, ..] => String::from_utf16le(bytes).ok().map(Cow::Owned),
        [0xfe, 0xff, ..] => String::from_utf16be(bytes).ok().map(Cow::Owned),
        _ => str::from_utf8(bytes).ok().map(Cow::Borrowed),
    };
    let text = text.filter(|text| !text.contains('\0'));
    Ok(normalize_text(&text.ok_or(NoText::UnknownEncoding)?))
}

/// Removes a leading byte order mark and converts all line endings to `\n`.
pub fn normalize_text(text: &str) -> String {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    text.replace("\r\n", "\n").replace('\r', "\n")
}

/// Removes ANSI escape sequences, such as color codes, from `text`.
pub fn strip_ansi_escapes(text: &str) -> Cow<'_, str> {
    let mut parts = text.split('\u{1b}');
    let first = parts.next().unwrap_or_default();
    if first.len() == text.len() {
        return Cow::Borrowed(text);
    }
    let after = |text: &'_ str, ends: fn(char) -> bool| {
        text.split_once(ends).map_or("", |pair| pair.1).to_owned()
    };
    let plain = parts.map(|part| match part.as_bytes().first() {
        Some(b'[') => after(&part[1..], |ch| matches!(ch, '@'..='~')),
        // An OSC sequence, such as a window title or a hyperlink's URL.
        Some(b']') => after(part, |ch| ch == '\u{7}'),
        Some(b'(' | b')') => part.chars().skip(2).collect(),
        _ => part.chars().skip(1).collect(),
    });
    let plain: Vec<String> = plain.collect();
    Cow::Owned(format!("{first}{}", plain.concat()))
}

/// Returns `text` for use in an error message: its first 80 characters, and `…` if there are more.
pub fn excerpt(text: &str) -> String {
    const MAX_CHARS: usize = 80;
    match text.char_indices().nth(MAX_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CLEAN: &str = "title en A lesson\ntitle zh 一课\n\nstep\n";

    fn encode_utf16_bytes(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn all_supported_encodings_and_line_endings_decode_to_the_same_text() {
        let windows = CLEAN.replace('\n', "\r\n");
        let with_bom = |bom: &[u8], rest: &[u8]| [bom, rest].concat();
        for saved in [
            CLEAN.as_bytes().to_vec(),
            windows.as_bytes().to_vec(),
            CLEAN.replace('\n', "\r").into_bytes(),
            with_bom(b"\xef\xbb\xbf", windows.as_bytes()),
            with_bom(b"\xff\xfe", &encode_utf16_bytes(&windows, u16::to_le_bytes)),
            with_bom(b"\xfe\xff", &encode_utf16_bytes(CLEAN, u16::to_be_bytes)),
        ] {
            assert_eq!(decode_text_file(&saved).as_deref(), Ok(CLEAN), "{saved:?}");
        }
    }

    #[test]
    fn other_encodings_and_binary_files_are_rejected() {
        for bytes in [
            // "一课，你好" in GBK, and "für Élise" in Latin-1.
            &b"say \xd2\xbb\xbf\xce\xa3\xac\xc4\xe3\xba\xc3"[..],
            b"say f\xfcr \xc9lise",
            // UTF-16 without a BOM, with half a code unit, and with an unpaired surrogate.
            b"a\0\n\0",
            b"\xff\xfea",
            b"\xff\xfe\x00\xd8",
            // UTF-32.
            b"\xff\xfe\0\0a\0\0\0",
            b"\x89PNG\r\n\x1a\n\0\0\0\x0dIHDR",
        ] {
            assert_eq!(
                decode_text_file(bytes),
                Err(NoText::UnknownEncoding),
                "{bytes:?}"
            );
        }
        assert_eq!(decode_text_file(b""), Ok(String::new()));
    }

    #[test]
    fn ansi_escapes_are_stripped_and_text_is_preserved() {
        for (coloured, plain) in [
            ("put a 1", "put a 1"),
            ("\u{1b}[1;32mput\u{1b}[0m a \u{1b}[Kb", "put a b"),
            ("\u{1b}]8;;x\u{7}一\u{1b}]8;;\u{7}课\u{1b}(B", "一课"),
            ("\u{1b}", ""),
        ] {
            assert_eq!(strip_ansi_escapes(coloured), plain);
        }
    }
}
