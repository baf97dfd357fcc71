//! Keys as text and back: etcd's keys are bytes, and most of them are UTF-8.

/// A key as text: what is no UTF-8, a control character or `\` is written as `\xNN`.
pub fn to_text(key: &[u8]) -> String {
    let mut text = String::new();
    for chunk in key.utf8_chunks() {
        for letter in chunk.valid().chars() {
            match letter {
                '\\' | '\0'..='\u{1f}' | '\u{7f}' => {
                    text.push_str(&format!("\\x{:02x}", letter as u32));
                }
                letter => text.push(letter),
            }
        }
        for byte in chunk.invalid() {
            text.push_str(&format!("\\x{byte:02x}"));
        }
    }
    text
}

/// The key of a text that [`to_text`] wrote; any other `\` stands for itself.
pub fn from_text(text: &str) -> Vec<u8> {
    let mut key = Vec::new();
    let mut rest = text;
    while let Some((before, behind)) = rest.split_once('\\') {
        key.extend_from_slice(before.as_bytes());
        let digits = behind.strip_prefix('x').and_then(|digits| digits.get(..2));
        match digits.and_then(|digits| u8::from_str_radix(digits, 16).ok()) {
            Some(byte) => {
                key.push(byte);
                rest = &behind[3..];
            }
            None => {
                key.push(b'\\');
                rest = behind;
            }
        }
    }
    key.extend_from_slice(rest.as_bytes());
    key
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_come_back_from_their_text() {
        for key in [
            &b"/a/b"[..],
            b"",
            b"\xff\x00a\\x41",
            "键".as_bytes(),
            b"a\nb\\",
        ] {
            assert_eq!(from_text(&to_text(key)), key);
        }
        assert_eq!(to_text(b"/a\xff"), "/a\\xff");
    }
}
