//! Texts as curl puts them into a request. It must not know options.

use ctl::print::json::base64;

/// `Basic` and the credentials.
pub(super) fn basic(credentials: &[u8]) -> String {
    format!("Basic {}", base64(credentials).trim_matches('"'))
}

/// `NAME=TEXT` or `TEXT` with the text as addresses have it.
pub(super) fn urlencoded(value: &[u8]) -> String {
    let name = value.iter().position(|byte| *byte == b'=');
    let (name, text) = value.split_at(name.map_or(0, |place| place + 1));
    let mut out = match name {
        b"=" => String::new(),
        name => String::from_utf8_lossy(name).into_owned(),
    };
    for byte in text {
        if byte.is_ascii_alphanumeric() || b"-._~".contains(byte) {
            out.push(char::from(*byte));
        } else if *byte == b' ' {
            out.push('+');
        } else {
            out.push_str(&format!("%{byte:02X}"));
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn encodes_as_addresses_have_it() {
        let table = [
            ("a=b c&d", "a=b+c%26d"),
            ("=x y", "x+y"),
            ("z ~-_.", "z+~-_."),
        ];
        for (text, wanted) in table {
            assert_eq!(urlencoded(text.as_bytes()), wanted);
        }
        assert_eq!(basic(b"root:pw"), "Basic cm9vdDpwdw==");
    }
}
