//! `redis-cli` at a terminal: from a typed line to words, and from answers to text. It must not
//! know what a command means.

mod print;
mod words;

pub use print::print;
pub use words::{Typed, read};

/// What the prompt says before it shows what a subscriber hears, until `Ctrl-C`.
pub const LISTENING: &str = "Reading messages... (press Ctrl-C to quit)\n";

/// What it says instead of an answer when the server ended the connection; the next line makes a
/// new one.
pub const CLOSED: &str = "Error: Server closed the connection\n";

/// Whether the prompt now only listens.
#[must_use]
pub fn listens(words: &[bytes::Bytes]) -> bool {
    words
        .first()
        .is_some_and(|word| word.eq_ignore_ascii_case(b"subscribe"))
}
