//! HTML as far as a text is read from it: `pre` is code, the rest is text, and no tag survives.

use super::{Block, BlockKind, push};

/// What is no part of the text.
const HIDDEN: [&str; 7] = [
    "script", "style", "head", "svg", "button", "template", "noscript",
];

/// What a browser puts on a line of its own.
const LINES: [&str; 26] = [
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
    blocks: Vec<Block>,
    open: Block,
    row: String,
    /// The line of the file that is read.
    at: usize,
    /// Where the open row began.
    begun: usize,
    /// How many `pre` are open.
    pre: usize,
    /// What is left out until it ends.
    hidden: Option<&'static str>,
}

/// The blocks of a text whose first line is this one of its file.
pub(super) fn blocks(text: &str, first: usize) -> Vec<Block> {
    let mut reader = HtmlReader {
        blocks: Vec::new(),
        open: Block::default(),
        row: String::new(),
        at: first,
        begun: first,
        pre: 0,
        hidden: None,
    };
    let mut rest = text;
    while let Some(letter) = rest.chars().next() {
        if letter == '<'
            && let Some(length) = tag_length(rest)
        {
            let tag = &rest[..length];
            rest = &rest[length..];
            reader.tag(tag);
            reader.at += tag.matches('\n').count();
            continue;
        }
        if letter == '&'
            && let Some((meant, length)) = entity(rest)
        {
            rest = &rest[length..];
            reader.letter(meant);
            continue;
        }
        rest = &rest[letter.len_utf8()..];
        reader.letter(letter);
    }
    reader.flush(BlockKind::Text);
    reader.blocks
}

/// The bytes of the tag or comment that a text begins with.
fn tag_length(text: &str) -> Option<usize> {
    if text.starts_with("<!--") {
        return Some(text.find("-->").map_or(text.len(), |at| at + 3));
    }
    let inner = text.as_bytes().get(1)?;
    if !inner.is_ascii_alphabetic() && !b"/!?".contains(inner) {
        return None;
    }
    let mut quote = None;
    for (at, letter) in text.char_indices() {
        match (quote, letter) {
            (None, '>') => return Some(at + 1),
            (None, '"' | '\'') => quote = Some(letter),
            (Some(open), _) if open == letter => quote = None,
            _ => {}
        }
    }
    None
}

impl HtmlReader {
    fn letter(&mut self, letter: char) {
        if letter == '\n' {
            if self.pre > 0 {
                self.end_row();
            } else if !self.row.ends_with(' ') && !self.row.is_empty() {
                self.row.push(' ');
            }
            self.at += 1;
            if self.row.is_empty() {
                self.begun = self.at;
            }
        } else if self.hidden.is_none() {
            let blank = self.pre == 0 && letter.is_whitespace();
            if !blank {
                self.row.push(letter);
            } else if !self.row.ends_with(' ') && !self.row.is_empty() {
                self.row.push(' ');
            }
        }
    }

    fn end_row(&mut self) {
        let row = std::mem::take(&mut self.row);
        if self.pre > 0 || !row.trim().is_empty() {
            self.open.rows.push((self.begun, row));
        }
        self.begun = self.at;
    }

    /// Ends the block; the next one is of this kind.
    fn flush(&mut self, next: BlockKind) {
        if !self.row.is_empty() {
            self.end_row();
        }
        let block = std::mem::take(&mut self.open);
        // A column of line numbers beside the code.
        let number = |(_, row): &(usize, String)| row.trim().parse::<u32>().is_ok();
        let numbers = matches!(block.kind, BlockKind::Code(_)) && block.rows.iter().all(number);
        if !numbers {
            push(&mut self.blocks, block);
        }
        self.open.kind = next;
        self.begun = self.at;
    }

    fn tag(&mut self, tag: &str) {
        let inner = tag.trim_start_matches('<');
        let closes = inner.starts_with('/');
        let name = inner.trim_start_matches('/');
        let name = name
            .split(|letter: char| !letter.is_ascii_alphanumeric())
            .next();
        let name = name.unwrap_or_default().to_ascii_lowercase();
        if let Some(hidden) = self.hidden {
            if closes && name == hidden {
                self.hidden = None;
            }
            return;
        }
        let hidden = HIDDEN.iter().find(|hidden| **hidden == name);
        if let (false, Some(hidden)) = (closes || tag.ends_with("/>"), hidden) {
            self.hidden = Some(hidden);
        } else if name == "pre" {
            self.pre_tag(closes, tag);
        } else if self.pre > 0 {
            let row = ["div", "li", "tr", "p"].contains(&name.as_str());
            if name == "br" || (row && closes && !self.row.is_empty()) {
                self.end_row();
            }
            if name == "code" && !closes && self.open.kind == BlockKind::Code(String::new()) {
                self.open.kind = BlockKind::Code(language(tag));
            }
        } else if name == "br" || name == "hr" {
            self.end_row();
        } else if LINES.contains(&name.as_str()) {
            let title = name.len() == 2 && name.starts_with('h') && name != "hr" && !closes;
            self.flush(if title {
                BlockKind::Title
            } else {
                BlockKind::Text
            });
        }
    }

    fn pre_tag(&mut self, closes: bool, tag: &str) {
        if !closes {
            if self.pre == 0 {
                self.flush(BlockKind::Code(language(tag)));
            }
            self.pre += 1;
        } else if self.pre > 0 {
            if self.pre == 1 {
                self.flush(BlockKind::Text);
            }
            self.pre -= 1;
        }
    }
}

/// The language that a tag's attributes name, as `class="language-bash"` does.
fn language(tag: &str) -> String {
    let marks = [
        "language-",
        "lang-",
        "highlight-source-",
        "data-lang=\"",
        "lang=\"",
    ];
    let after = marks.iter().find_map(|mark| Some(tag.split_once(mark)?.1));
    let name = after.unwrap_or_default().chars();
    let name = name.take_while(|letter| letter.is_alphanumeric());
    name.collect::<String>().to_lowercase()
}

/// The letter that a text begins with as an entity, and the entity's bytes.
fn entity(text: &str) -> Option<(char, usize)> {
    const NAMED: [(&str, char); 16] = [
        ("lt", '<'),
        ("gt", '>'),
        ("amp", '&'),
        ("quot", '"'),
        ("apos", '\''),
        // Who copies from a browser gets a plain blank, too.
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
    let letter = match name.strip_prefix('#') {
        Some(number) => {
            let hex = number.strip_prefix(['x', 'X']);
            let code = hex.map_or_else(|| number.parse(), |hex| u32::from_str_radix(hex, 16));
            match char::from_u32(code.ok()?)? {
                '\u{a0}' => ' ',
                letter => letter,
            }
        }
        None => NAMED.iter().find(|(text, _)| *text == name)?.1,
    };
    Some((letter, end + 1))
}
