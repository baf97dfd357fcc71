//! Formats times, countdowns, keys and values for display.
//!
//! Times use integer arithmetic and are truncated, so a displayed time is never later than the
//! actual one.

use crate::drawing::geometry::text::elide_middle;
use session::model::{ParsedCommand, Program};
use units::Micros;

/// Formats a time in seconds with three decimals: `27.218`.
pub fn format_seconds(at: Micros) -> String {
    format!("{}.{:03}", at.as_secs(), at.as_ms() % 1_000)
}

/// Formats a duration as minutes and seconds, such as `2:07`.
pub fn format_minutes_seconds(duration: Micros) -> String {
    format!("{}:{:02}", duration.as_secs() / 60, duration.as_secs() % 60)
}

/// Formats a time as the console and the time bar do, but with milliseconds: `2:07.250`.
pub fn format_clock_time(at: Micros) -> String {
    format!("{}.{:03}", format_minutes_seconds(at), at.as_ms() % 1_000)
}

/// Formats a duration in milliseconds with one decimal: `1.3`.
pub fn format_millis(span: Micros) -> String {
    format!("{}.{}", span.as_ms(), span.0 % 1_000 / 100)
}

/// Formats a countdown in seconds, with one decimal below 100 seconds and none from there on:
/// `11.7`, `189`.
pub fn format_countdown(remaining: Micros) -> String {
    if remaining.as_secs() >= 100 {
        return remaining.as_secs().to_string();
    }
    format!(
        "{}.{}",
        remaining.as_secs(),
        remaining.as_ms() % 1_000 / 100
    )
}

/// Formats a key or value for display. Backslashes, unprintable characters and invalid UTF-8 are
/// escaped, so that different values never produce the same text.
pub fn escape_bytes(value: &[u8]) -> String {
    let mut out = String::with_capacity(value.len());
    for chunk in value.utf8_chunks() {
        for ch in chunk.valid().chars() {
            match ch {
                '\\' => out.push_str("\\\\"),
                '\n' => out.push_str("\\n"),
                '\t' => out.push_str("\\t"),
                '\r' => out.push_str("\\r"),
                ch if forms::quoting::is_unprintable(ch) => {
                    for byte in ch.encode_utf8(&mut [0; 4]).bytes() {
                        out.push_str(&format!("\\x{byte:02x}"));
                    }
                }
                ch => out.push(ch),
            }
        }
        for byte in chunk.invalid() {
            out.push_str(&format!("\\x{byte:02x}"));
        }
    }
    out
}

/// Formats a key for display like `escape_bytes`, and shows leading and trailing spaces as `␣`.
pub fn escape_key(key: &[u8]) -> String {
    let text = escape_bytes(key);
    let inner = text.trim_matches(' ');
    let head = text.len() - text.trim_start_matches(' ').len();
    let tail = text.len() - head - inner.len();
    format!("{}{inner}{}", "␣".repeat(head), "␣".repeat(tail))
}

/// Formats at most `max_bytes` of a value for display. Returns the text and the number of bytes
/// omitted.
pub fn truncate_and_escape_bytes(value: &[u8], max_bytes: usize) -> (String, usize) {
    if value.len() <= max_bytes {
        return (escape_bytes(value), 0);
    }
    // Don't cut inside a UTF-8 character.
    let cut = (max_bytes.saturating_sub(3)..=max_bytes)
        .rev()
        .find(|index| value[*index] & 0xc0 != 0x80)
        .unwrap_or(max_bytes);
    (escape_bytes(&value[..cut]), value.len() - cut)
}

/// Formats a value in at most `max_columns` columns, with its real start and end.
pub fn elide_value(value: &[u8], max_columns: usize) -> String {
    // A character takes at most four bytes, so each end gets more than it can show.
    let reach = 4 * max_columns;
    match value.len() > 2 * reach {
        true => elide_middle(
            &escape_bytes(&[&value[..reach], &value[value.len() - reach..]].concat()),
            max_columns,
        ),
        false => elide_middle(&escape_bytes(value), max_columns),
    }
}

/// The maximum length of a command's label, in characters.
const MAX_COMMAND_CHARS: usize = 24;

/// Returns a short label for a command: as many of its arguments as fit, without `etcdctl` and
/// flags.
pub fn short_command_label(text: &str) -> String {
    let mut line = text.lines().next().unwrap_or_default().to_owned();
    // Blanking keeps the other ranges valid.
    for each in ParsedCommand::new(&line).invocations() {
        let name = each
            .name
            .iter()
            .filter(|_| each.program == Program::Etcdctl);
        for range in name.chain(each.flags.iter().map(|flag| &flag.range)) {
            line.replace_range(range.clone(), &" ".repeat(range.len()));
        }
    }
    let args = line.split_whitespace().filter(|arg| !arg.starts_with('-'));
    let mut name = String::new();
    for arg in args {
        if !name.is_empty() && name.len() + arg.len() >= MAX_COMMAND_CHARS {
            break;
        }
        name.push_str(if name.is_empty() { "" } else { " " });
        name.push_str(arg);
    }
    elide_middle(&name, MAX_COMMAND_CHARS)
}

/// Formats a time in seconds, to a tenth of a millisecond: `15.6995`.
pub fn format_precise_time(at: Micros) -> String {
    format!("{}{}", format_seconds(at), at.0 / 100 % 10)
}

/// Shortens a key to its last path segments, or elides its middle if even the last is too long.
pub fn shorten_key(key: &[u8], max_chars: usize) -> String {
    let key = escape_key(key);
    let mut tails = key.match_indices('/').map(|(slash, _)| &key[slash..]);
    match tails.find(|tail| (2..max_chars).contains(&tail.len())) {
        Some(tail) if key.chars().count() > max_chars => format!("…{tail}"),
        _ => super::geometry::text::elide_middle(&key, max_chars),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn minutes_and_seconds_pad_the_seconds_to_two_digits() {
        let times = [0, 7, 60, 725].map(|secs| format_minutes_seconds(Micros::from_secs(secs)));
        assert_eq!(times, ["0:00", "0:07", "1:00", "12:05"]);
    }
}
