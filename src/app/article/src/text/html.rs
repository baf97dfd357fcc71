//! A minimal HTML reader for articles: `pre` elements become code blocks, the rest becomes
//! prose and headings, inline commands are put in backticks, and all tags are dropped.

use super::{Block, BlockKind, push_trimmed_block};

/// The elements whose content is not part of the article.
const HIDDEN_TAGS: [&str; 7] = [
    "script", "style", "head", "svg", "button", "template", "noscript",
];

/// The block-level elements, which a browser starts on a new line.
const BLOCK_TAGS: [&str; 26] = [
    "p",
    "div",
    "li",
    "ul",
    "ol",
    "tr",
    "table",
    "h1",
    "h2",
    "h3",
    "h4",
    "h5",
    "h6",
    "section",
    "article",
    "header",
    "footer",
    "main",
    "nav",
    "blockquote",
    "figure",
    "figcaption",
    "dt",
    "dd",
    "hr",
    "details",
];

struct HtmlReader {
    finished_blocks: Vec<Block>,
    current_block: Block,
    current_row: String,
    /// The zero-based number of the file line being read.
    line_number: usize,
    /// The line number at which the current row started.
    row_start_line: usize,
    /// The number of currently open `pre` elements.
    pre_depth: usize,
    /// The name of the element whose content is being skipped, if any.
    hidden_tag: Option<&'static str>,
}

/// Splits HTML into blocks. `first_line` is the line number in the file at which `text` starts.
pub(super) fn parse_blocks(text: &str, first_line: usize) -> Vec<Block> {
    let mut reader = HtmlReader {
        finished_blocks: Vec::new(),
        current_block: Block::default(),
        current_row: String::new(),
        line_number: first_line,
        row_start_line: first_line,
        pre_depth: 0,
        hidden_tag: None,
    };
    let mut rest = text;
    while let Some(ch) = rest.chars().next() {
        if ch == '<'
            && let Some(length) = tag_length(rest)
        {
            let tag = &rest[..length];
            rest = &rest[length..];
            reader.handle_tag(tag);
            reader.line_number += tag.matches('\n').count();
            continue;
        }
        if ch == '&'
            && let Some((decoded, length)) = decode_entity(rest)
        {
            rest = &rest[length..];
            reader.push_char(decoded);
            continue;
        }
        rest = &rest[ch.len_utf8()..];
        reader.push_char(ch);
    }
    reader.start_block(BlockKind::Text);
    reader.finished_blocks
}

/// Returns the byte length of the tag or comment at the start of `text`, or `None` if the `<`
/// doesn't begin one.
fn tag_length(text: &str) -> Option<usize> {
    if text.starts_with("<!--") {
        return Some(text.find("-->").map_or(text.len(), |at| at + 3));
    }
    let inner = text.as_bytes().get(1)?;
    if !inner.is_ascii_alphabetic() && !b"/!?".contains(inner) {
        return None;
    }
    let mut quote = None;
    for (at, ch) in text.char_indices() {
        match (quote, ch) {
            (None, '>') => return Some(at + 1),
            (None, '"' | '\'') => quote = Some(ch),
            (Some(open), _) if open == ch => quote = None,
            _ => {}
        }
    }
    None
}

impl HtmlReader {
    fn push_char(&mut self, ch: char) {
        if ch == '\n' {
            if self.pre_depth > 0 {
                self.end_row();
            } else if !self.current_row.ends_with(' ') && !self.current_row.is_empty() {
                self.current_row.push(' ');
            }
            self.line_number += 1;
            if self.current_row.is_empty() {
                self.row_start_line = self.line_number;
            }
        } else if self.hidden_tag.is_none() {
            let is_collapsible_space = self.pre_depth == 0 && ch.is_whitespace();
            if !is_collapsible_space {
                self.current_row.push(ch);
            } else if !self.current_row.ends_with(' ') && !self.current_row.is_empty() {
                self.current_row.push(' ');
            }
        }
    }

    fn end_row(&mut self) {
        let row = std::mem::take(&mut self.current_row);
        if self.pre_depth > 0 || !row.trim().is_empty() {
            self.current_block.rows.push((self.row_start_line, row));
        }
        self.row_start_line = self.line_number;
    }

    /// Finishes the current block and starts a new one of kind `next`.
    fn start_block(&mut self, next: BlockKind) {
        if !self.current_row.is_empty() {
            self.end_row();
        }
        let block = std::mem::take(&mut self.current_block);
        // Drop the column of line numbers that highlighters put beside code.
        let is_number = |(_, row): &(usize, String)| row.trim().parse::<u32>().is_ok();
        let is_line_number_gutter =
            matches!(block.kind, BlockKind::Code(_)) && block.rows.iter().all(is_number);
        if !is_line_number_gutter {
            push_trimmed_block(&mut self.finished_blocks, block);
        }
        self.current_block.kind = next;
        self.row_start_line = self.line_number;
    }

    fn handle_tag(&mut self, tag: &str) {
        let inner = tag.trim_start_matches('<');
        let is_closing = inner.starts_with('/');
        let name = inner.trim_start_matches('/');
        let name = name.split(|ch: char| !ch.is_ascii_alphanumeric()).next();
        let name = name.unwrap_or_default().to_ascii_lowercase();
        if let Some(hidden) = self.hidden_tag {
            if is_closing && name == hidden {
                self.hidden_tag = None;
            }
            return;
        }
        let hidden = HIDDEN_TAGS.iter().find(|hidden| **hidden == name);
        if let (false, Some(hidden)) = (is_closing || tag.ends_with("/>"), hidden) {
            self.hidden_tag = Some(hidden);
        } else if name == "pre" {
            self.handle_pre_tag(is_closing, tag);
        } else if self.pre_depth > 0 {
            let row = ["div", "li", "tr", "p"].contains(&name.as_str());
            if name == "br" || (row && is_closing && !self.current_row.is_empty()) {
                self.end_row();
            }
            if name == "code"
                && !is_closing
                && self.current_block.kind == BlockKind::Code(String::new())
            {
                self.current_block.kind = BlockKind::Code(language_from_tag(tag));
            }
        } else if name == "code" {
            self.handle_inline_code_tag(is_closing);
        } else if name == "br" || name == "hr" {
            self.end_row();
        } else if BLOCK_TAGS.contains(&name.as_str()) {
            let title = name.len() == 2 && name.starts_with('h') && name != "hr" && !is_closing;
            self.start_block(if title {
                BlockKind::Title
            } else {
                BlockKind::Text
            });
        }
    }

    /// Keeps the backticks only around code with arguments, which may be a command.
    fn handle_inline_code_tag(&mut self, is_closing: bool) {
        match self.current_row.rfind('`').filter(|_| is_closing) {
            Some(start) if !self.current_row[start..].contains(' ') => {
                self.current_row.remove(start);
            }
            _ => self.push_char('`'),
        }
    }

    fn handle_pre_tag(&mut self, is_closing: bool, tag: &str) {
        if !is_closing {
            if self.pre_depth == 0 {
                self.start_block(BlockKind::Code(language_from_tag(tag)));
            }
            self.pre_depth += 1;
        } else if self.pre_depth > 0 {
            if self.pre_depth == 1 {
                self.start_block(BlockKind::Text);
            }
            self.pre_depth -= 1;
        }
    }
}

/// Returns the language named in a tag's attributes, as in `class="language-bash"`, or an empty
/// string.
fn language_from_tag(tag: &str) -> String {
    let prefixes = [
        "language-",
        "lang-",
        "highlight-source-",
        "data-lang=\"",
        "lang=\"",
    ];
    let after = prefixes
        .iter()
        .find_map(|prefix| Some(tag.split_once(prefix)?.1));
    let name = after.unwrap_or_default().chars();
    let name = name.take_while(|ch| ch.is_alphanumeric());
    name.collect::<String>().to_lowercase()
}

/// Decodes the HTML entity at the start of `text`. Returns the character and the entity's length in
/// bytes.
fn decode_entity(text: &str) -> Option<(char, usize)> {
    const NAMED_ENTITIES: [(&str, char); 16] = [
        ("lt", '<'),
        ("gt", '>'),
        ("amp", '&'),
        ("quot", '"'),
        ("apos", '\''),
        // Copying from a browser also yields a plain space.
        ("nbsp", ' '),
        ("hellip", '…'),
        ("mdash", '—'),
        ("ndash", '–'),
        ("ldquo", '“'),
        ("rdquo", '”'),
        ("lsquo", '‘'),
        ("rsquo", '’'),
        ("times", '×'),
        ("rarr", '→'),
        ("middot", '·'),
    ];
    let end = text.bytes().take(12).position(|byte| byte == b';')?;
    let name = text.get(1..end)?;
    let ch = match name.strip_prefix('#') {
        Some(number) => {
            let hex = number.strip_prefix(['x', 'X']);
            let code = hex.map_or_else(|| number.parse(), |hex| u32::from_str_radix(hex, 16));
            match char::from_u32(code.ok()?)? {
                '\u{a0}' => ' ',
                ch => ch,
            }
        }
        None => NAMED_ENTITIES.iter().find(|(text, _)| *text == name)?.1,
    };
    Some((ch, end + 1))
}
