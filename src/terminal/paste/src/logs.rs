//! Recognizes the log lines and banners that a program prints, so that they are not taken for commands.

const LEVELS: [&str; 8] = [
    "TRACE", "DEBUG", "INFO", "WARN", "WARNING", "ERROR", "FATAL", "PANIC",
];

/// Whether a line is part of a program's log or of its ASCII-art banner.
pub fn is_log_line(line: &str) -> bool {
    let line = line.trim();
    let start = line.trim_start_matches(['[', ' ']);
    let first = start.split([' ', ']', ':', '[']).next().unwrap_or_default();
    let is_logfmt = ["time=", "ts=", "level="]
        .iter()
        .any(|key| line.starts_with(key))
        && line.contains(" msg=");
    let has_timestamp = [
        "0000-00-00 00:00",
        "0000-00-00T00:00",
        "0000/00/00 00:00",
        "00:00:00.000",
    ]
    .iter()
    .any(|pattern| starts_with_digit_pattern(start, pattern));
    is_logfmt || has_timestamp || (LEVELS.contains(&first) && first != line) || is_drawing(line)
}

/// Whether a line has only the strokes of large letters. A table's rule has no such strokes.
pub(super) fn is_drawing(line: &str) -> bool {
    let strokes = line.matches(['_', '/', '\\', '|', '$']).count();
    strokes > 3 && !line.contains(char::is_alphanumeric) && !line.contains("--")
}

/// In `pattern`, a `0` stands for any digit.
fn starts_with_digit_pattern(text: &str, pattern: &str) -> bool {
    let fits =
        |(byte, wanted): (u8, u8)| byte == wanted || (wanted == b'0' && byte.is_ascii_digit());
    text.len() >= pattern.len() && text.bytes().zip(pattern.bytes()).all(fits)
}
