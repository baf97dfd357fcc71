//! The interactive `redis-cli`: parses command lines into arguments and formats replies as text.
//! This module must not depend on how commands are executed.

mod parse;
mod print;

pub use parse::{ParsedLine, parse_line};
pub use print::format_reply;

/// The message that `redis-cli` prints after `SUBSCRIBE`, when it starts showing published
/// messages.
pub const SUBSCRIBE_MODE_MESSAGE: &str = "Reading messages... (press Ctrl-C to quit)\n";

/// The message that `redis-cli` prints instead of a reply when the server has closed the
/// connection. The next command reconnects.
pub const CONNECTION_CLOSED_MESSAGE: &str = "Error: Server closed the connection\n";

/// Whether the command is `SUBSCRIBE`, after which `redis-cli` only prints incoming messages.
#[must_use]
pub fn enters_subscribe_mode(args: &[bytes::Bytes]) -> bool {
    args.first()
        .is_some_and(|name| name.eq_ignore_ascii_case(b"subscribe"))
}
