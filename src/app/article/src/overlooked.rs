//! Finds lines that look like etcdctl commands but weren't parsed as commands, so that the user
//! isn't told that an article passed when parts of it never ran.

use super::{
    plan::BlockSpan,
    text::{Block, BlockKind, Row},
};

/// The languages of code blocks that may hold arbitrary text, where a single mention of a command
/// may just be prose.
const PLAIN_TEXT_LANGUAGES: &str = " text txt plain plaintext output none nohighlight ";

/// Returns the line number of the first line in a block that looks like a command. In a plain text
/// block, a sole command-like line counts only if it is the block's first line.
pub(super) fn first_command_like_line(block: &Block) -> Option<usize> {
    let found = block.rows.iter().filter(|(_, row)| looks_like_command(row));
    let found: Vec<usize> = found.map(|(line, _)| *line).collect();
    let first = found.first().copied()?;
    let is_plain_text = matches!(&block.kind, BlockKind::Code(text) if PLAIN_TEXT_LANGUAGES.contains(&format!(" {text} ")));
    let starts_block = block.rows.first().is_some_and(|row| row.0 == first);
    (!is_plain_text || starts_block || found.len() > 1).then_some(first)
}

/// Returns the number of the first prose line that looks like a typed etcdctl command, as a list of
/// at most one element.
pub(super) fn find_command_in_prose(blocks: &[(Block, Vec<BlockSpan>)]) -> Vec<usize> {
    let texts = blocks
        .iter()
        .filter(|block| block.0.kind == BlockKind::Text);
    let rows = texts.flat_map(|texts| &texts.0.rows);
    let is_command = |row: &&Row| {
        let text = row.1.trim_start_matches(['$', '#', ' ', '.', '/']);
        let is_sentence = row
            .1
            .trim_end()
            .ends_with(['.', ',', ':', '。', '，', '：']);
        text.starts_with("etcdctl ") && looks_like_command(&row.1) && !is_sentence
    };
    rows.into_iter()
        .find(is_command)
        .map(|row| row.0)
        .into_iter()
        .collect()
}

/// Whether a line contains `etcdctl` or `etcdutl` followed by a subcommand or a flag, and is
/// neither YAML nor a usage synopsis.
fn looks_like_command(row: &str) -> bool {
    let words: Vec<&str> = row.split_whitespace().collect();
    // Commands in YAML list items and values are meant for other programs to run.
    let is_yaml = words
        .first()
        .is_some_and(|word| *word == "-" || word.ends_with(':'));
    let usage = row
        .find("etcdctl")
        .is_some_and(|offset| paste::is_usage_synopsis(&row[offset..]));
    let is_etcd_tool = |word: &str| {
        let name = word
            .rsplit(['/', '$', '#', '%', '>'])
            .next()
            .unwrap_or_default();
        ["etcdctl", "etcdutl"].contains(&name)
    };
    let is_subcommand_or_flag =
        |word: &str| word.starts_with("--") || ctl::command_names().any(|verb| verb == word);
    !is_yaml
        && !usage
        && words
            .windows(2)
            .any(|word| is_etcd_tool(word[0]) && is_subcommand_or_flag(word[1]))
}
