//! `fold`: long lines in several.

use super::whole::{plain, texts};
use crate::{Work, options, shown};

/// `fold [-bs] [-w COLUMNS] [FILE…]`.
pub(crate) fn fold(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "b=bytes s=spaces w:width #=";
    let Some(options) = options::read(work, "fold", table, args) else {
        return 1;
    };
    let given = options.value(b'w').or(options.value(b'#'));
    let width: Option<usize> = given.map_or(Some(80), |bytes| shown(bytes).parse().ok());
    let Some(width) = width.filter(|width| *width > 0) else {
        let range = if width.is_some() {
            ": Numerical result out of range"
        } else {
            ""
        };
        let text = shown(given.unwrap_or_default());
        work.complain(
            "fold",
            &format!("invalid number of columns: ‘{text}’{range}"),
        );
        return 1;
    };
    let (texts, status) = texts(work, "fold", &options, plain);
    let after = |column: usize, byte: u8| match byte {
        _ if options.has("b") => column + 1,
        b'\t' => (column / 8 + 1) * 8,
        8 => column.saturating_sub(1),
        b'\r' => 0,
        _ => column + 1,
    };
    for line in texts
        .iter()
        .flat_map(|text| text.split_inclusive(|byte| *byte == b'\n'))
    {
        let (mut from, mut at, mut column) = (0, 0, 0);
        while at < line.len() && line[at] != b'\n' {
            let next = after(column, line[at]);
            if next <= width || at == from {
                (at, column) = (at + 1, next);
                continue;
            }
            let blank = line[from..at]
                .iter()
                .rposition(|byte| b" \t".contains(byte));
            let end = match blank.filter(|_| options.has("s")) {
                Some(blank) => from + blank + 1,
                None => at,
            };
            work.out.extend_from_slice(&line[from..end]);
            work.out.push(b'\n');
            column = line[end..at]
                .iter()
                .fold(0, |column, byte| after(column, *byte));
            from = end;
        }
        work.out.extend_from_slice(&line[from..]);
    }
    status
}
