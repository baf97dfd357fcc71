//! `paste`: lines side by side.

use super::whole::{lines, plain, texts};
use crate::{Work, options};

/// `paste [-s] [-d SIGNS] [FILE…]`.
pub(crate) fn paste(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let Some(options) = options::read(work, "paste", "d:delimiters s=serial", args) else {
        return 1;
    };
    let signs = signs(options.value(b'd').unwrap_or(b"\t"));
    let sign = |place: usize| signs[place % signs.len()].as_slice();
    let (texts, status) = texts(work, "paste", &options, plain);
    if status > 0 && !options.has("s") {
        return status;
    }
    if options.has("s") {
        for text in &texts {
            for (place, line) in lines(text).enumerate() {
                if place > 0 {
                    work.out.extend_from_slice(sign(place - 1));
                }
                work.out.extend_from_slice(line);
            }
            work.out.push(b'\n');
        }
        return status;
    }
    // Columns that read standard input take its lines in turn.
    let words = options.words.iter();
    let reads: Vec<bool> = words
        .map(|word| *word == b"-")
        .chain([options.words.is_empty()])
        .collect();
    let first = reads.iter().position(|reads| *reads);
    let mut columns: Vec<_> = texts.iter().map(|text| lines(text).fuse()).collect();
    loop {
        let mut row = Vec::new();
        for (column, reads) in reads.iter().take(texts.len()).enumerate() {
            let from = first.filter(|_| *reads).unwrap_or(column);
            row.push(columns[from].next());
        }
        if row.iter().all(Option::is_none) {
            return status;
        }
        for (place, line) in row.into_iter().enumerate() {
            if place > 0 {
                work.out.extend_from_slice(sign(place - 1));
            }
            work.out.extend_from_slice(line.unwrap_or_default());
        }
        work.out.push(b'\n');
    }
}

/// What stands between columns, one after the other; `\0` is nothing.
fn signs(text: &[u8]) -> Vec<Vec<u8>> {
    let (mut signs, mut rest) = (Vec::new(), text);
    while let Some((byte, after)) = rest.split_first() {
        rest = after;
        let (b'\\', Some((escape, after))) = (byte, rest.split_first()) else {
            signs.push(vec![*byte]);
            continue;
        };
        rest = after;
        signs.push(match escape {
            b'0' => Vec::new(),
            b'n' => b"\n".to_vec(),
            b't' => b"\t".to_vec(),
            other => vec![*other],
        });
    }
    if signs.is_empty() {
        signs.push(Vec::new());
    }
    signs
}
