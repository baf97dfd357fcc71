//! Whole texts, for programs that are simpler with them.

use bytes::Bytes;

use crate::{Work, options::Options, reason, shown};

/// What the words of a line name; standard input without any. Complaints go out as the program
/// words them.
pub(super) fn texts(
    work: &mut Work<'_>,
    program: &str,
    options: &Options<'_>,
    complaint: fn(&[u8], &str) -> String,
) -> (Vec<Bytes>, u8) {
    let input = [&b"-"[..]];
    let paths = if options.words.is_empty() {
        &input
    } else {
        options.words.as_slice()
    };
    let (mut texts, mut status) = (Vec::new(), 0);
    for path in paths {
        match work.text(path) {
            Ok(text) => texts.push(text),
            Err(error) => {
                work.complain(program, &complaint(path, &reason(error)));
                status = 1;
            }
        }
    }
    (texts, status)
}

/// `FILE: REASON`, as most have it.
pub(super) fn plain(path: &[u8], why: &str) -> String {
    format!("{}: {why}", shown(path))
}

/// The lines of a text, each without its end.
pub(super) fn lines(text: &[u8]) -> impl Iterator<Item = &[u8]> {
    let lines = text.split_inclusive(|byte| *byte == b'\n');
    lines.map(|line| line.strip_suffix(b"\n").unwrap_or(line))
}
