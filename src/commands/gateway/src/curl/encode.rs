//! Encodes credentials and form data the way curl does. This module must not depend on option
//! parsing.

use ctl::print::json::base64;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_encode};

/// The bytes that form data escapes. A space becomes `+` instead.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~')
    .remove(b' ');

/// Returns the `Authorization` header value for HTTP basic authentication.
pub(super) fn basic_auth(credentials: &[u8]) -> String {
    format!("Basic {}", base64(credentials).trim_matches('"'))
}

/// Encodes a `--data-urlencode` argument, which is `NAME=TEXT` or `TEXT`. Only `TEXT` is
/// percent-encoded.
pub(super) fn url_encode(value: &[u8]) -> String {
    let name = value.iter().position(|byte| *byte == b'=');
    let (name, text) = value.split_at(name.map_or(0, |index| index + 1));
    let name = match name {
        b"=" => "".into(),
        name => String::from_utf8_lossy(name),
    };
    let text = percent_encode(text, ESCAPED).to_string().replace(' ', "+");
    format!("{name}{text}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn encodes_form_data_and_basic_auth() {
        let table = [
            ("a=b c&d", "a=b+c%26d"),
            ("=x y", "x+y"),
            ("z ~-_.", "z+~-_."),
        ];
        for (text, expected) in table {
            assert_eq!(url_encode(text.as_bytes()), expected);
        }
        assert_eq!(basic_auth(b"root:pw"), "Basic cm9vdDpwdw==");
    }
}
