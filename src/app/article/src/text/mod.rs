//! Splits an article into blocks of prose, headings and code. This module must not parse or
//! interpret the commands in them.

mod html;
mod markdown;

pub(super) use markdown::whole_line_of_inline_code;

/// A line of text with its zero-based line number in the file.
pub type Row = (usize, String);

/// A section of an article: a run of prose, a heading or a code block.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Block {
    /// Whether the block is prose, a heading or code.
    pub kind: BlockKind,
    pub rows: Vec<Row>,
}

/// The type of a block in an article.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum BlockKind {
    /// One or more paragraphs of prose.
    #[default]
    Text,
    /// A heading.
    Title,
    /// A code block, with its declared language. The string is empty if there is none.
    Code(String),
}

impl Block {
    /// Returns the block's lines joined with newlines.
    pub fn text(&self) -> String {
        let rows: Vec<&str> = self.rows.iter().map(|(_, row)| row.as_str()).collect();
        rows.join("\n")
    }
}

/// Returns the trimmed rows of an output, without blank ones and the `^C` that ended it.
pub(super) fn nonblank_rows<'a>(rows: impl Iterator<Item = &'a String>) -> Vec<&'a str> {
    let rows = rows.map(|row| row.trim());
    rows.filter(|row| !["", "^C"].contains(row)).collect()
}

/// Splits Markdown (including Hugo and Jekyll shortcodes), HTML or plain text into blocks. A text
/// with etcdctl commands but no code blocks or headings becomes a single code block.
pub(super) fn parse_blocks(text: &str) -> Vec<Block> {
    let start = text.trim_start();
    let starts_with_tag =
        |name: &str| start.len() >= name.len() && start.is_char_boundary(name.len());
    let starts_with_tag =
        |name: &str| starts_with_tag(name) && start[..name.len()].eq_ignore_ascii_case(name);
    let fenced = markdown::has_code_fence_or_shortcode(text);
    let blocks = if starts_with_tag("<!doctype")
        || starts_with_tag("<html")
        || (starts_with_tag("<") && !fenced)
    {
        html::parse_blocks(text, 0)
    } else {
        markdown::parse_blocks(text)
    };
    let is_code_or_heading = |block: &Block| block.kind != BlockKind::Text;
    let is_command = |line: &str| {
        let line = line.trim_start_matches(['$', '#', ' ', '.', '/']);
        line.starts_with("etcdctl ") || line.starts_with("etcdutl ")
    };
    if blocks.iter().any(is_code_or_heading) || !text.lines().any(is_command) {
        return blocks;
    }
    let rows = text.lines().enumerate();
    let whole = Block {
        kind: BlockKind::Code(String::new()),
        rows: rows
            .map(|(line_number, row)| (line_number, row.to_owned()))
            .collect(),
    };
    let mut blocks = Vec::new();
    push_trimmed_block(&mut blocks, whole);
    blocks
}

/// Trims leading and trailing blank rows from `block`, and appends it to `blocks` unless it is then
/// empty.
fn push_trimmed_block(blocks: &mut Vec<Block>, mut block: Block) {
    let is_blank = |row: &Row| row.1.trim().is_empty();
    while block.rows.last().is_some_and(is_blank) {
        block.rows.pop();
    }
    let leading_blanks = block.rows.iter().take_while(|row| is_blank(row)).count();
    block.rows.drain(..leading_blanks);
    if !block.rows.is_empty() {
        blocks.push(block);
    }
}

#[cfg(test)]
mod tests;
