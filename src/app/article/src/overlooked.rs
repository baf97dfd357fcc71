//! Lines that look like commands of etcd, and were read as none: nobody should take a text for
//! checked that was not read.

use super::{
    plan::{Item, is_usage},
    text::{Block, BlockKind, Row},
};

/// Languages whose blocks hold any text: one that names a single command may be about it.
const TEXTS: &str = " text txt plain plaintext output none nohighlight ";

/// The first line of a block that looks like a command, if any does.
pub(super) fn overlooked(block: &Block) -> Option<usize> {
    let found = block.rows.iter().filter(|(_, row)| names_command(row));
    let found: Vec<usize> = found.map(|(line, _)| *line).collect();
    let first = found.first().copied()?;
    let any = matches!(&block.kind, BlockKind::Code(text) if TEXTS.contains(&format!(" {text} ")));
    let begins = block.rows.first().is_some_and(|row| row.0 == first);
    (!any || begins || found.len() > 1).then_some(first)
}

/// The first line outside of any code that can only be a command.
pub(super) fn outside(blocks: &[(Block, Vec<Item>)]) -> Vec<usize> {
    let texts = blocks
        .iter()
        .filter(|block| block.0.kind == BlockKind::Text);
    let rows = texts.flat_map(|texts| &texts.0.rows);
    let typed = |row: &&Row| {
        let text = row.1.trim_start_matches(['$', '#', ' ', '.', '/']);
        let sentence = row
            .1
            .trim_end()
            .ends_with(['.', ',', ':', '。', '，', '：']);
        text.starts_with("etcdctl ") && names_command(&row.1) && !sentence
    };
    rows.into_iter()
        .find(typed)
        .map(|row| row.0)
        .into_iter()
        .collect()
}

/// Whether a line has etcdctl with one of its commands or a flag behind it.
fn names_command(row: &str) -> bool {
    let words: Vec<&str> = row.split_whitespace().collect();
    // Items and values of YAML are read by other programs.
    let value = words
        .first()
        .is_some_and(|word| *word == "-" || word.ends_with(':'));
    let usage = row
        .find("etcdctl")
        .is_some_and(|place| is_usage(&row[place..]));
    let program = |word: &str| {
        let name = word
            .rsplit(['/', '$', '#', '%', '>'])
            .next()
            .unwrap_or_default();
        ["etcdctl", "etcdutl"].contains(&name)
    };
    let behind = |word: &str| word.starts_with("--") || ctl::commands().any(|verb| verb == word);
    !value
        && !usage
        && words
            .windows(2)
            .any(|word| program(word[0]) && behind(word[1]))
}
