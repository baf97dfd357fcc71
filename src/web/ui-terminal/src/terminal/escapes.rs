//! Decodes the escaped UTF-8 that Go and protobuf print for Chinese text, for display beside the output.

/// Reads `\345` or `\xe5` from the start of `text`, unless it stands for an ASCII character.
fn escaped_byte(text: &str) -> Option<u8> {
    let digits = text.strip_prefix('\\')?.get(..3)?;
    let (digits, radix) = digits
        .strip_prefix('x')
        .map_or((digits, 8), |digits| (digits, 16));
    u8::from_str_radix(digits, radix)
        .ok()
        .filter(|byte| !byte.is_ascii())
}

/// Returns `line` with its escapes decoded, or `None` if it has none or they are binary data.
pub(super) fn decode_escapes(line: &str) -> Option<String> {
    line.contains('\\').then_some(())?;
    let (mut bytes, mut rest) = (Vec::new(), line);
    while let Some(first) = rest.chars().next() {
        if let Some(byte) = escaped_byte(rest) {
            bytes.push(byte);
            rest = &rest[4..];
        } else {
            let length = if rest.starts_with(r"\\") {
                2
            } else {
                first.len_utf8()
            };
            bytes.extend(&rest.as_bytes()[..length]);
            rest = &rest[length..];
        }
    }
    String::from_utf8(bytes)
        .ok()
        .filter(|decoded| decoded != line)
}

#[cfg(test)]
mod tests {
    use super::decode_escapes;

    #[test]
    fn only_escaped_text_is_decoded() {
        assert_eq!(
            decode_escapes(r#"值:"\345\274\240\xe4\xb8\x89\n""#).as_deref(),
            Some(r#"值:"张三\n""#)
        );
        for line in [r"\345\274", r"\\303\\251", r"a\000\x41", r"\张三"] {
            assert_eq!(decode_escapes(line), None, "{line}");
        }
    }
}
