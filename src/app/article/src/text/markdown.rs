//! Markdown as published texts have it: fences, indented code, shortcodes of Hugo and Jekyll.

use super::{Block, BlockKind, html, push};

/// What ends the code that is read.
#[derive(Clone, Debug)]
enum End {
    /// A fence of the same sign, at least so long; how far the first was indented.
    Fence(char, usize, usize),
    /// A shortcode's other half, such as `/highlight`.
    Shortcode(&'static str),
}

/// The shortcodes that hold code, and what ends them.
const SHORTCODES: [(&str, &str); 4] = [
    ("highlight", "/highlight"),
    ("highlight", "endhighlight"),
    ("codeblock", "endcodeblock"),
    ("code", "/code"),
];

#[derive(Default)]
struct MarkdownReader {
    blocks: Vec<Block>,
    open: Block,
    end: Option<End>,
    /// How many quotes stand around the code that is read.
    quotes: usize,
    /// Where the text of the list's item begins, in columns.
    list: usize,
    /// Whether the line before was blank.
    blank: bool,
}

/// Whether a text marks its code as Markdown does.
pub(super) fn has_fences(text: &str) -> bool {
    text.lines()
        .any(|line| opening(bare(unquoted(line, usize::MAX).0).0).is_some())
}

/// The blocks of a text.
pub(super) fn blocks(text: &str) -> Vec<Block> {
    let lines: Vec<&str> = text.lines().collect();
    let mut at = front_matter(&lines);
    let mut reader = MarkdownReader {
        blank: true,
        ..MarkdownReader::default()
    };
    while let Some(line) = lines.get(at) {
        let inner = unquoted(line, usize::MAX).0;
        if reader.end.is_none() && bare(inner).0.starts_with("<pre") {
            let rest = &lines[at..];
            let end = rest.iter().position(|line| line.contains("</pre>"));
            let end = end.map_or(rest.len(), |end| end + 1);
            reader.flush(BlockKind::Text);
            let inside = html::blocks(&rest[..end].join("\n"), at);
            reader.blocks.extend(inside);
            at += end;
            continue;
        }
        reader.line(at, line);
        at += 1;
    }
    reader.flush(BlockKind::Text);
    reader.blocks
}

/// How many lines the settings in front of a text take.
fn front_matter(lines: &[&str]) -> usize {
    let Some(sign) = lines.first().filter(|line| ["---", "+++"].contains(line)) else {
        return 0;
    };
    let end = lines.iter().skip(1).position(|line| line == sign);
    end.map_or(0, |end| end + 2)
}

impl MarkdownReader {
    /// Ends what is open; text becomes a block of this kind.
    fn flush(&mut self, next: BlockKind) {
        let block = std::mem::take(&mut self.open);
        push(&mut self.blocks, block);
        self.open.kind = next;
    }

    fn line(&mut self, at: usize, line: &str) {
        if let Some(end) = &self.end {
            // Within code a `>` may be a prompt or printed.
            let line = unquoted(line, self.quotes).0;
            if ends(end, bare(line).0) {
                self.end = None;
                self.flush(BlockKind::Text);
                self.blank = true;
            } else {
                let most = match end {
                    End::Fence(.., most) => *most,
                    End::Shortcode(_) => 0,
                };
                let row = dedent(line, most);
                self.open.rows.push((at, row));
            }
            return;
        }
        let (text, quotes) = unquoted(line, usize::MAX);
        let (bare, indent) = bare(text);
        if let Some((language, end)) = opening(bare) {
            self.quotes = quotes;
            let end = match end {
                End::Fence(sign, count, _) => End::Fence(sign, count, indent),
                end => end,
            };
            self.flush(BlockKind::Code(language));
            self.end = Some(end);
            return;
        }
        self.plain(at, text, indent);
    }

    /// A line outside of fences: code if it is indented far enough.
    fn plain(&mut self, at: usize, text: &str, indent: usize) {
        if text.trim().is_empty() {
            self.open.rows.push((at, String::new()));
            self.blank = true;
            return;
        }
        let in_code = matches!(self.open.kind, BlockKind::Code(_));
        if indent >= self.list + 4 && (in_code || self.blank) {
            if !in_code {
                self.flush(BlockKind::Code(String::new()));
            }
            self.open.rows.push((at, dedent(text, self.list + 4)));
            return;
        }
        if in_code {
            self.flush(BlockKind::Text);
        }
        let marker = marker(text.trim_start());
        if marker > 0 {
            self.list = width(text) + marker;
        } else if indent < self.list && self.blank {
            self.list = 0;
        }
        self.blank = false;
        let title = text.trim_start_matches('#');
        let signs = text.len() - title.len();
        if (1..=6).contains(&signs) && title.starts_with(' ') {
            self.flush(BlockKind::Title);
            let title = title.trim().trim_end_matches('#').trim_end();
            self.open.rows.push((at, title.to_owned()));
            self.flush(BlockKind::Text);
        } else {
            self.open.rows.push((at, text.to_owned()));
        }
    }
}

/// A line without the signs of so many quotes around it, and how many it had.
fn unquoted(line: &str, most: usize) -> (&str, usize) {
    let (mut rest, mut count) = (line, 0);
    while let Some(inner) = rest.trim_start().strip_prefix('>').filter(|_| count < most) {
        if rest.len() - rest.trim_start().len() > 3 {
            break;
        }
        (rest, count) = (inner.strip_prefix(' ').unwrap_or(inner), count + 1);
    }
    (rest, count)
}

/// A line without lists' marks and blanks in front, and the column where it begins.
fn bare(text: &str) -> (&str, usize) {
    let (mut rest, mut column) = (text.trim_start(), width(text));
    loop {
        let marker = marker(rest);
        let inner = rest.get(marker..).unwrap_or_default();
        // A mark counts only where a fence follows it.
        if marker == 0 || !(inner.starts_with("```") || inner.starts_with("~~~")) {
            return (rest, column);
        }
        (rest, column) = (inner, column + marker);
    }
}

/// The bytes of a list's mark with the blanks behind it; 0 where there is none.
fn marker(text: &str) -> usize {
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let rest = &text[digits..];
    let sign = match digits {
        0 => rest.starts_with(['-', '*', '+']),
        1..=9 => rest.starts_with(['.', ')']),
        _ => false,
    };
    let blanks = rest.get(1..).unwrap_or_default();
    let blanks = blanks.bytes().take_while(|byte| *byte == b' ').count();
    match (sign, blanks) {
        (false, _) | (_, 0) => 0,
        (true, 1..=4) => digits + 1 + blanks,
        (true, _) => digits + 2,
    }
}

/// The columns of blanks in front of a line; a tab goes to the next fourth.
fn width(line: &str) -> usize {
    let mut width = 0;
    for letter in line.chars() {
        match letter {
            ' ' => width += 1,
            '\t' => width = width / 4 * 4 + 4,
            _ => break,
        }
    }
    width
}

/// A line with so many columns of blanks less, or as many as it has.
fn dedent(line: &str, most: usize) -> String {
    let (mut left, mut rest) = (most, line);
    while left > 0 {
        if let Some(inner) = rest.strip_prefix(' ') {
            (rest, left) = (inner, left - 1);
        } else if let Some(inner) = rest.strip_prefix('\t') {
            (rest, left) = (inner, left.saturating_sub(4));
        } else {
            break;
        }
    }
    rest.to_owned()
}

/// The language of the code that begins with a line, and what will end it.
fn opening(line: &str) -> Option<(String, End)> {
    for sign in ['`', '~'] {
        let count = line.chars().take_while(|letter| *letter == sign).count();
        let info = &line[count..];
        if count >= 3 && !info.contains(sign) {
            let language = info.trim().trim_start_matches(['{', '.']);
            let language = language.split([' ', ',', '{', '}', ':']).next();
            let language = language.unwrap_or_default().to_lowercase();
            return Some((language, End::Fence(sign, count, 0)));
        }
    }
    let inner = ["{{<", "{{%", "{%"]
        .iter()
        .find_map(|prefix| line.strip_prefix(prefix))?;
    let mut words = inner.split_whitespace();
    let name = words.next()?;
    let jekyll = line.starts_with("{%");
    let (_, end) = SHORTCODES
        .iter()
        .find(|(begin, end)| *begin == name && end.starts_with("end") == jekyll)?;
    let language = words.next().unwrap_or_default();
    let language = language.trim_start_matches("lang:").trim_matches('"');
    let language = language
        .chars()
        .take_while(|letter| letter.is_alphanumeric());
    Some((
        language.collect::<String>().to_lowercase(),
        End::Shortcode(end),
    ))
}

fn ends(end: &End, line: &str) -> bool {
    match end {
        End::Fence(sign, least, _) => {
            let count = line.chars().take_while(|letter| letter == sign).count();
            count >= *least && line[count..].trim().is_empty()
        }
        End::Shortcode(end) => {
            let inner = line.strip_prefix("{{").or_else(|| line.strip_prefix('{'));
            let inner = inner.map(|inner| inner.trim_start_matches(['<', '%', ' ']));
            inner.is_some_and(|inner| inner.starts_with(end))
        }
    }
}
