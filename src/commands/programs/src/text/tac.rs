//! `tac` and `rev`: from the last line, and each line from its end.

use super::whole::texts;
use crate::{Work, options, quoted, shown};

/// `tac [-s TEXT] [FILE…]`: the last line first.
pub(crate) fn tac(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let Some(options) = options::read(work, "tac", "s:separator", args) else {
        return 1;
    };
    let end = options
        .value(b's')
        .filter(|bytes| !bytes.is_empty())
        .unwrap_or(b"\n");
    let complaint =
        |path: &[u8], why: &str| format!("failed to open {} for reading: {why}", quoted(path));
    let (texts, status) = texts(work, "tac", &options, complaint);
    for text in texts {
        let mut to = text.len();
        while to > 0 {
            // A record ends with its separator.
            let before = text[..to - 1]
                .windows(end.len())
                .rposition(|bytes| bytes == end);
            let from = before.map_or(0, |at| at + end.len());
            work.out.extend_from_slice(&text[from..to]);
            to = from;
        }
    }
    status
}

/// `rev [FILE…]`: each line from its end.
pub(crate) fn rev(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let Some(options) = options::read(work, "rev", "", args) else {
        return 1;
    };
    let complaint = |path: &[u8], why: &str| format!("cannot open {}: {why}", shown(path));
    let (texts, status) = texts(work, "rev", &options, complaint);
    for line in texts
        .iter()
        .flat_map(|text| text.split_inclusive(|byte| *byte == b'\n'))
    {
        let bare = line.strip_suffix(b"\n").unwrap_or(line);
        let turned: String = shown(bare).chars().rev().collect();
        work.out.extend(turned.into_bytes());
        work.out.extend_from_slice(&line[bare.len()..]);
    }
    status
}
