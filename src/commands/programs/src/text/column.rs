//! `column`: words in columns.

use super::whole::{lines, plain, texts};
use crate::{
    Work,
    options::{self, Options},
    shown,
};

/// Columns of a page that is no terminal.
const PAGE: usize = 80;

/// `column [-tx] [-s SIGNS] [-o TEXT] [-N NAMES] [FILE…]`.
pub(crate) fn column(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let table = "t=table x=fillrows s:separator o:output-separator N:table-columns";
    let Some(options) = options::read(work, "column", table, args) else {
        return 1;
    };
    let (texts, status) = texts(work, "column", &options, plain);
    let filled = |line: &&[u8]| !line.trim_ascii().is_empty();
    let lines: Vec<&[u8]> = texts
        .iter()
        .flat_map(|text| lines(text))
        .filter(filled)
        .collect();
    if options.has("t") {
        print_table(work, &options, &lines);
        return status;
    }
    let width = |line: &[u8]| shown(line).chars().count();
    let widest = lines
        .iter()
        .map(|line| width(line))
        .max()
        .unwrap_or_default();
    // Each column begins at a tab.
    let step = (widest / 8 + 1) * 8;
    let columns = (PAGE / step).max(1);
    let rows = lines.len().div_ceil(columns);
    for row in 0..rows {
        let place = |column: usize| {
            if options.has("x") {
                row * columns + column
            } else {
                column * rows + row
            }
        };
        let cells = (0..columns).map_while(|column| lines.get(place(column)));
        let cells: Vec<&&[u8]> = cells.collect();
        for (column, cell) in cells.iter().enumerate() {
            work.out.extend_from_slice(cell);
            if column + 1 < cells.len() {
                let tabs = (step - width(cell)).div_ceil(8);
                work.out.extend(vec![b'\t'; tabs]);
            }
        }
        work.out.push(b'\n');
    }
    status
}

fn print_table(work: &mut Work<'_>, options: &Options<'_>, lines: &[&[u8]]) {
    let signs = options.value(b's');
    let cells = |line: &&[u8]| -> Vec<String> {
        match signs {
            Some(signs) => line.split(|byte| signs.contains(byte)).map(shown).collect(),
            None => shown(line)
                .split_ascii_whitespace()
                .map(str::to_owned)
                .collect(),
        }
    };
    let names = options
        .value(b'N')
        .map(|bytes| bytes.split(|byte| *byte == b',').map(shown).collect());
    let rows: Vec<Vec<String>> = names.into_iter().chain(lines.iter().map(cells)).collect();
    let columns = rows.iter().map(Vec::len).max().unwrap_or_default();
    let mut widths = vec![0; columns];
    for (place, cell) in rows.iter().flat_map(|row| row.iter().enumerate()) {
        widths[place] = widths[place].max(cell.chars().count());
    }
    let between = options.value(b'o').unwrap_or(b"  ").to_vec();
    for row in &rows {
        for (place, width) in widths.iter().enumerate() {
            let cell = row.get(place).map_or("", String::as_str);
            work.out.extend_from_slice(cell.as_bytes());
            if place + 1 == columns {
                work.out.push(b'\n');
                continue;
            }
            work.out.extend(vec![b' '; width - cell.chars().count()]);
            work.out.extend_from_slice(&between);
        }
    }
}
