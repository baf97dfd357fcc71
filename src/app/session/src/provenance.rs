//! What homework and lab sheets record about their origin: the release that computed their result, and a
//! checksum.
//!
//! A release verifies its own results by replay. Any other release may simulate differently, so it takes
//! the recorded result. The checksum detects truncation and casual edits. It is not a signature: anyone
//! can compute it.

use units::StateHash;

/// The version of etcdscope. A change that can alter a replay or a grade needs a new one.
pub const RELEASE: &str = env!("CARGO_PKG_VERSION");

/// The release that stands for every build whose submissions name none.
pub const FIRST_RELEASE: &str = "0.1.0";

pub(crate) fn is_valid_release(text: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b".-+".contains(&byte);
    (1..=32).contains(&text.len()) && text.bytes().all(is_allowed)
}

pub(crate) fn checksum_of(body: &str) -> String {
    format!("{:016x}", StateHash::new().bytes(body.as_bytes()).finish())
}
