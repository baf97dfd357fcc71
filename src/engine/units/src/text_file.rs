//! Cleans up text that users upload or paste. Handles byte order marks, UTF-16 as written by
//! Windows editors, all line endings and ANSI escape sequences.

use std::borrow::Cow;

use crate::sentences;

sentences! {
    /// The reason a file can't be decoded as text.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum NoText;

    /// The file appears to use a double-byte encoding such as GB18030.
    Chinese
        "this file appears to use GB18030 (GBK) or another legacy encoding: save it as UTF-8",
        "这个文件可能使用了 GB18030（GBK）或其他旧编码：请另存为 UTF-8";
    /// The file appears to use a single-byte encoding such as Latin-1.
    Latin
        "this file appears to use Latin-1 (Windows-1252) or another legacy encoding: save it as \
         UTF-8",
        "这个文件可能使用了 Latin-1（Windows-1252）或其他旧编码：请另存为 UTF-8";
    Broken(line: usize)
        "line {line} contains invalid UTF-8: fix the line and save the file as UTF-8",
        "第 {line} 行包含无效的 UTF-8 字节：请修正这一行，再保存为 UTF-8";
    /// The file is binary, such as a word processor document, an image or an archive.
    Binary
        "this is not a plain text file: if it comes from a word processor, save it as plain text \
         (UTF-8)",
        "这不是纯文本文件：如果来自文字处理软件，请另存为 UTF-8 纯文本";
}

impl std::error::Error for NoText {}

/// Decodes a UTF-8 or UTF-16 file, removes any byte order mark and converts all line endings to
/// `\n`.
///
/// # Errors
/// Fails if the file is binary, uses another encoding or contains invalid UTF-8.
pub fn decode_text_file(bytes: &[u8]) -> Result<String, NoText> {
    match bytes {
        [0xff, 0xfe, rest @ ..] => decode_utf16_text(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => decode_utf16_text(rest, u16::from_be_bytes),
        // UTF-16 without a BOM is recognizable by the zero bytes in its spaces and line endings.
        _ if bytes.contains(&0) => {
            // Valid UTF-8 with this few zero bytes isn't UTF-16. It just contains stray NULs.
            let nul_count = bytes.iter().filter(|byte| **byte == 0).count();
            if str::from_utf8(bytes).is_ok() && nul_count * 4 < bytes.len() {
                return Err(NoText::Binary);
            }
            let (pairs, _) = bytes.as_chunks::<2>();
            let little = pairs
                .iter()
                .filter(|pair| pair[1] == 0 && pair[0].is_ascii());
            let big = pairs
                .iter()
                .filter(|pair| pair[0] == 0 && pair[1].is_ascii());
            match little.count() >= big.count() {
                true => decode_utf16_text(bytes, u16::from_le_bytes),
                false => decode_utf16_text(bytes, u16::from_be_bytes),
            }
        }
        _ => match str::from_utf8(bytes) {
            Ok(text) => Ok(normalize_text(text)),
            Err(_) => Err(guess_why_not_utf8(bytes)),
        },
    }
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

fn decode_utf16_text(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, NoText> {
    let (pairs, []) = bytes.as_chunks::<2>() else {
        return Err(NoText::Binary);
    };
    let units = pairs.iter().map(|pair| unit(*pair));
    let text: Result<String, _> = char::decode_utf16(units).collect();
    let text = text.ok().filter(|text| !text.contains('\0'));
    Ok(normalize_text(&text.ok_or(NoText::Binary)?))
}

/// Guesses why `bytes` is not valid UTF-8: binary data, a damaged line, or a legacy encoding.
fn guess_why_not_utf8(bytes: &[u8]) -> NoText {
    if bytes.iter().any(|byte| *byte < b'\t') {
        return NoText::Binary;
    }
    let (mut valid_count, mut invalid_count, mut line) = (0, 0, 1);
    for chunk in bytes.utf8_chunks() {
        valid_count += chunk.valid().chars().filter(|ch| !ch.is_ascii()).count();
        if invalid_count == 0 {
            line += chunk.valid().matches('\n').count();
        }
        invalid_count += usize::from(!chunk.invalid().is_empty());
    }
    if valid_count > invalid_count {
        return NoText::Broken(line);
    }
    let (mut pairs, mut others, mut rest) = (0, 0, bytes);
    while let Some(at) = rest.iter().position(|byte| !byte.is_ascii()) {
        match rest[at..] {
            // The GB2312 rows of common characters. Windows-1251's lowercase Cyrillic letters have
            // higher values.
            [0xa1..=0xd7, 0xa1..=0xfe, ..] => pairs += 1,
            _ => others += 1,
        }
        rest = rest.get(at + 2..).unwrap_or_default();
    }
    if pairs > others {
        NoText::Chinese
    } else {
        NoText::Latin
    }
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
            encode_utf16_bytes(CLEAN, u16::to_le_bytes),
            encode_utf16_bytes(CLEAN, u16::to_be_bytes),
        ] {
            assert_eq!(decode_text_file(&saved).as_deref(), Ok(CLEAN), "{saved:?}");
        }
        // This text has no Latin letters, and the low byte of `一` (U+4E00) is zero.
        let chinese = "# 一课\n";
        for order in [u16::to_le_bytes, u16::to_be_bytes] {
            assert_eq!(
                decode_text_file(&encode_utf16_bytes(chinese, order)).as_deref(),
                Ok(chinese)
            );
        }
    }

    #[test]
    fn unsupported_encodings_and_binary_files_are_identified_in_the_error() {
        for (bytes, expected) in [
            // "一课，你好" in GBK, "für Élise" in Latin-1 and "Привет" in Windows-1251.
            (
                &b"say \xd2\xbb\xbf\xce\xa3\xac\xc4\xe3\xba\xc3"[..],
                NoText::Chinese,
            ),
            (b"say f\xfcr \xc9lise", NoText::Latin),
            (b"say \xcf\xf0\xe8\xe2\xe5\xf2", NoText::Latin),
            (b"title a lesson\0\n", NoText::Binary),
            (b"\xff\xfea", NoText::Binary),
            (b"\xff\xfe\x00\xd8", NoText::Binary),
            (b"\x89PNG\r\n\x1a\n\0\0\0\x0dIHDR", NoText::Binary),
        ] {
            assert_eq!(decode_text_file(bytes), Err(expected), "{bytes:?}");
        }
        let broken = [CLEAN.as_bytes(), b"say \xff\n"].concat();
        assert_eq!(decode_text_file(&broken), Err(NoText::Broken(5)));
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
