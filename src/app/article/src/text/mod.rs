//! A published text as blocks: what one reads, and what one types. It must not know commands.

mod html;
mod markdown;

/// A line with its place in the file, from 0.
pub type Row = (usize, String);

/// A part of a text that stands by itself.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Block {
    /// What it is.
    pub kind: BlockKind,
    pub rows: Vec<Row>,
}

/// What a block is.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum BlockKind {
    /// A paragraph, or several.
    #[default]
    Text,
    /// A heading.
    Title,
    /// Code, with the language that the text names.
    Code(String),
}

impl Block {
    /// Its lines as one text.
    pub fn text(&self) -> String {
        let rows: Vec<&str> = self.rows.iter().map(|(_, row)| row.as_str()).collect();
        rows.join("\n")
    }
}

/// The blocks of a text, in order: of Markdown with what Hugo and Jekyll add to it, of HTML, or of
/// a plain text, which may be code from end to end.
pub(super) fn blocks(text: &str) -> Vec<Block> {
    let start = text.trim_start();
    let tag = |name: &str| start.len() >= name.len() && start.is_char_boundary(name.len());
    let tag = |name: &str| tag(name) && start[..name.len()].eq_ignore_ascii_case(name);
    let fenced = markdown::has_fences(text);
    let blocks = if tag("<!doctype") || tag("<html") || (tag("<") && !fenced) {
        html::blocks(text, 0)
    } else {
        markdown::blocks(text)
    };
    let marked = |block: &Block| block.kind != BlockKind::Text;
    let typed = |line: &str| {
        let line = line.trim_start_matches(['$', '#', ' ', '.', '/']);
        line.starts_with("etcdctl ") || line.starts_with("etcdutl ")
    };
    if blocks.iter().any(marked) || !text.lines().any(typed) {
        return blocks;
    }
    let rows = text.lines().enumerate();
    let whole = Block {
        kind: BlockKind::Code(String::new()),
        rows: rows.map(|(at, row)| (at, row.to_owned())).collect(),
    };
    let mut blocks = Vec::new();
    push(&mut blocks, whole);
    blocks
}

/// Adds a block, unless nothing stands in it.
fn push(blocks: &mut Vec<Block>, mut block: Block) {
    let blank = |row: &Row| row.1.trim().is_empty();
    while block.rows.last().is_some_and(blank) {
        block.rows.pop();
    }
    let from = block.rows.iter().take_while(|row| blank(row)).count();
    block.rows.drain(..from);
    if !block.rows.is_empty() {
        blocks.push(block);
    }
}

#[cfg(test)]
mod tests;
