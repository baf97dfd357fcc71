//! awk's patterns: extended ones in which a backslash means the same as in a text.

use super::read_expressions::escaped;
use crate::text::Regex;

/// Reads a pattern.
pub(super) fn pattern(text: &[u8]) -> Result<Regex, String> {
    let done = Regex::new(&translated(text));
    done.map_err(|why| format!("fatal: invalid regexp: {why}: /{}/", crate::shown(text)))
}

/// The same as POSIX writes it.
fn translated(text: &[u8]) -> Vec<u8> {
    let (mut out, mut at) = (Vec::with_capacity(text.len()), 0);
    while let Some(byte) = text.get(at) {
        at += 1;
        match byte {
            b'\\' => {
                let next = text.get(at).copied().unwrap_or(b'\\');
                if b"abfnrtvx01234567".contains(&next) && next != b'b' {
                    let (byte, length) = escaped(&text[at..]);
                    at += length;
                    literal(byte.unwrap_or_default(), &mut out);
                } else {
                    out.extend([b'\\', next]);
                    at += 1;
                }
            }
            b'[' => at += bracket(&text[at..], &mut out),
            _ => out.push(*byte),
        }
    }
    out
}

/// A byte that means itself.
fn literal(byte: u8, out: &mut Vec<u8>) {
    if b"\\^$.[]|()*+?{}".contains(&byte) {
        out.push(b'\\');
    }
    out.push(byte);
}

/// What stands behind a `[`. POSIX knows no backslash there: what one protects goes where it means
/// nothing else.
fn bracket(text: &[u8], out: &mut Vec<u8>) -> usize {
    let not = text.first() == Some(&b'^');
    let (mut at, mut set) = (usize::from(not), Vec::new());
    let (mut close, mut dash, mut caret) = (false, false, false);
    let first = at;
    loop {
        let Some(byte) = text.get(at) else {
            // It never closes: let the reader say so.
            out.push(b'[');
            out.extend_from_slice(text);
            return text.len();
        };
        at += 1;
        match byte {
            b']' if at > first + 1 => break,
            b']' => close = true,
            b'[' if matches!(text.get(at), Some(b':' | b'.' | b'=')) => {
                let sign = text[at];
                let end = text[at + 1..]
                    .windows(2)
                    .position(|bytes| bytes == [sign, b']']);
                let end = end.map_or(text.len(), |end| at + end + 3);
                set.extend_from_slice(&text[at - 1..end]);
                at = end;
            }
            b'\\' => match text.get(at) {
                Some(b']') => (at, close) = (at + 1, true),
                Some(b'-') => (at, dash) = (at + 1, true),
                Some(b'^') => (at, caret) = (at + 1, true),
                Some(_) => {
                    let (byte, length) = escaped(&text[at..]);
                    set.extend(byte);
                    at += length;
                }
                None => set.push(b'\\'),
            },
            _ => set.push(*byte),
        }
    }
    if caret && !not && !close && !dash && set.is_empty() {
        out.extend_from_slice(b"\\^");
        return at;
    }
    out.extend_from_slice(if not { b"[^" } else { b"[" });
    out.extend(close.then_some(b']'));
    out.extend(set);
    out.extend(caret.then_some(b'^'));
    out.extend(dash.then_some(b'-'));
    out.push(b']');
    at
}
