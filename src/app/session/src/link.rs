//! Encodes a session in the fragment of a URL, for shareable links.
//!
//! A link is `#v1,` followed by the session's script in its short style ([`Style::Short`]),
//! compressed with raw deflate and encoded as base64url without padding. The version covers both
//! layers: it changes when the encoding or the script format does, and old versions stay readable.
//! The caller does the compression; this crate only handles text and bytes.

use std::fmt;

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};

use crate::{
    Session,
    script::{ScriptError, Style},
};

/// The version prefix at the start of a link's fragment.
const FRAGMENT_PREFIX: &str = "v1,";

/// The maximum length of a fragment's encoded data. Deflate compresses by at most about 1000:1, so
/// the data never expands to more than about 80 MB.
const MAX_FRAGMENT_CHARS: usize = 100_000;

/// The reason why a link cannot be opened as a session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkError {
    /// The link has this unsupported format version.
    Version(String),
    /// The link is not valid base64url: it has an invalid character or length.
    Letters,
    /// The link does not decompress to a complete script, because it was truncated or altered.
    Packing,
    /// The session in the link exceeds the size limit.
    TooLong,
    /// A line of the link's script cannot be parsed or replayed.
    Script(ScriptError),
}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Version(version) => write!(f, "unsupported link format version {version}"),
            Self::Letters => write!(f, "this link is truncated or corrupt: invalid encoding"),
            Self::Packing => write!(f, "this link is truncated or corrupt: can't decompress it"),
            Self::TooLong => write!(
                f,
                "the session in this link is too large: the limit is 100,000 characters"
            ),
            Self::Script(error) => write!(f, "{error}"),
        }
    }
}

impl std::error::Error for LinkError {}

impl Session {
    /// Returns [`Self::to_script`] as the text that a link compresses. A link for other people must be
    /// made from [`Self::without_passwords`].
    pub fn link_payload(&self) -> Option<Vec<u8>> {
        Some(self.to_script()?.to_text(Style::Short).into_bytes())
    }
}

/// Encodes compressed bytes as a URL fragment, without the leading `#`.
pub fn fragment(compressed: &[u8]) -> String {
    format!("{FRAGMENT_PREFIX}{}", URL_SAFE_NO_PAD.encode(compressed))
}

/// Extracts the compressed bytes from a URL or a fragment. Returns `Ok(None)` if it is not a
/// session link. Anything after the encoded data is ignored, because chat programs and sentences add
/// punctuation to links.
///
/// # Errors
/// Fails if the link has an unsupported version, is too long, or is not valid base64url.
pub fn packed(url: &str) -> Result<Option<Vec<u8>>, LinkError> {
    let fragment = url.rsplit_once('#').map_or(url, |(_, text)| text).trim();
    let Some((version, text)) = fragment.split_once(',') else {
        return Ok(None);
    };
    let number = version.strip_prefix('v');
    let Some(number) = number.filter(|text| text.bytes().all(|byte| byte.is_ascii_digit())) else {
        return Ok(None);
    };
    if !fragment.starts_with(FRAGMENT_PREFIX) {
        return Err(LinkError::Version(number.to_owned()));
    }
    let text = leading_base64(text);
    if text.len() > MAX_FRAGMENT_CHARS {
        return Err(LinkError::TooLong);
    }
    let bytes = URL_SAFE_NO_PAD.decode(text);
    bytes.map(Some).map_err(|_| LinkError::Letters)
}

/// Returns `text` up to the first character that is not in base64url's alphabet.
pub fn leading_base64(text: &str) -> &str {
    let end = text.find(|ch: char| !ch.is_ascii_alphanumeric() && !matches!(ch, '-' | '_'));
    &text[..end.unwrap_or(text.len())]
}

/// Converts decompressed bytes to the script text. A script ends with its `hash` line, so
/// truncation is detected.
///
/// # Errors
/// Fails if the bytes are not UTF-8 or the script is incomplete.
pub fn validate_script(decompressed: Vec<u8>) -> Result<String, LinkError> {
    let text = String::from_utf8(decompressed).map_err(|_| LinkError::Packing)?;
    let last = text.lines().last().unwrap_or_default();
    match last.strip_prefix("hash ") {
        Some(_) if text.ends_with('\n') => Ok(text),
        Some(_) | None => Err(LinkError::Packing),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fragment_encoding_round_trips_with_any_punctuation_after_it() {
        for bytes in [&b""[..], b"\0\xff\xfe", b"some bytes"] {
            for after in ["", ").", ",", "=", "。", "），请看", "%29.", "%E3%80%82"] {
                let link = format!("https://example.org/a/?lang=zh#{}{after}", fragment(bytes));
                assert_eq!(packed(&link), Ok(Some(bytes.to_vec())), "{link}");
            }
        }
    }

    #[test]
    fn unrelated_urls_are_ignored_and_corrupt_links_are_errors() {
        for (url, expected) in [
            ("", Ok(None)),
            ("#", Ok(None)),
            ("#main", Ok(None)),
            ("#very,nice", Ok(None)),
            ("https://example.org/?a=v1,x", Ok(None)),
            ("#v2,AAAA", Err(LinkError::Version("2".to_owned()))),
            ("#v1,A", Err(LinkError::Letters)),
            ("#v1,A+/A", Err(LinkError::Letters)),
            ("#v1,", Ok(Some(Vec::new()))),
        ] {
            assert_eq!(packed(url), expected, "{url}");
        }
        for text in [
            &b"\xff"[..],
            b"",
            b"+1 ^C\n",
            b"hash 0123",
            b"hash 0\n+1 ^C\n",
        ] {
            assert_eq!(validate_script(text.to_vec()), Err(LinkError::Packing));
        }
    }
}
