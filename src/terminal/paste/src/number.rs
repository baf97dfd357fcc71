//! Line numbers that were copied along.

use super::look::{Known, Look};

/// The bytes of a number before a command: `12| etcdctl get a`, `  501  etcdctl get a`.
pub(super) fn before(text: &str, known: &Known) -> Option<usize> {
    let length = number(text)?.1;
    (known.look(&text[length..]) == Look::Command).then_some(length)
}

/// A number in front of a line, and how many bytes it takes with the sign and one blank behind it.
fn number(text: &str) -> Option<(u32, usize)> {
    let indent = text.len() - text.trim_start().len();
    let digits = text[indent..]
        .bytes()
        .take_while(u8::is_ascii_digit)
        .count();
    let value = text[indent..indent + digits]
        .parse()
        .ok()
        .filter(|_| digits < 6)?;
    let rest = &text[indent + digits..];
    let blanks = rest.len() - rest.trim_start_matches(' ').len();
    let behind = &rest[blanks..];
    let sign = match behind.chars().next() {
        Some(letter @ ('.' | ':' | '|' | ')' | '│' | '、')) => blanks + letter.len_utf8(),
        _ if rest.is_empty() || rest.starts_with([' ', '\t']) => 0,
        _ => return None,
    };
    let blank = rest[sign..]
        .chars()
        .next()
        .filter(|letter| letter.is_whitespace());
    Some((
        value,
        indent + digits + sign + blank.map_or(0, char::len_utf8),
    ))
}

/// How many bytes of each line are its number, where a whole text is numbered.
pub(super) fn all(lines: &[impl AsRef<str>]) -> Option<Vec<usize>> {
    let (mut lengths, mut last, mut blank) = (Vec::with_capacity(lines.len()), None, 0);
    for line in lines.iter().map(AsRef::as_ref) {
        if line.trim().is_empty() {
            lengths.push(0);
            blank += 1;
            continue;
        }
        let (value, length) = number(line)?;
        // A blank line may have had a number.
        if last.is_some_and(|last| value <= last || value > last + 1 + blank) {
            return None;
        }
        (last, blank) = (Some(value), 0);
        lengths.push(length);
    }
    let some = lengths.iter().filter(|length| **length > 0).count() > 1;
    some.then_some(lengths)
}
