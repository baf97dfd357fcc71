//! Go as `gofmt` writes it, with its comments.

mod comments;
mod doc;
mod imports;
mod layout;
mod read;
mod sheet;
mod source;
mod stars;
mod tree;
mod write;

use std::collections::BTreeMap;

use super::parse;
use layout::Printer;
use source::{Place, Source};

/// Lengths of what fits on a line, by its first token and its last; none for what doesn't.
type Lengths = BTreeMap<(usize, usize), Option<usize>>;

/// A program as `gofmt` writes it; none for what can't be read.
pub fn formatted(text: &str) -> Option<String> {
    let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
    let (read, faults) = parse::file(&text, 0, &mut 0);
    if read.is_err() || !faults.is_empty() {
        return None;
    }
    let mut source = Source::new(&text)?;
    let file = read::file(&source.pieces)?;
    for (last, close) in file.imports() {
        source.join_lines(last, close);
    }
    let mut printer = Printer::new(&source, Lengths::new());
    printer.file(&file);
    printer.ends = false;
    let end = Place {
        offset: usize::MAX,
        line: usize::MAX,
        column: 0,
    };
    printer.flush(end, "");
    Some(imports::sorted(&printer.sheet.finish()))
}
